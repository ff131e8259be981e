//! `auth enable`, and the user root that it needs.

use clap::Args;
use etcd_client::AuthClient;

use super::user::add::create;
use super::user::new_password::ask;
use super::{ROOT, connect, if_found};
use crate::base::error::{Error, Kind, Result};
use crate::base::{Message, Suggestion, message};
use crate::client;
use crate::output::{DoneOutput, DoneTextOutput};
use crate::settings::context::Context;

/// Turn authentication on: only users who log in have access
///
/// It needs a user root with the role root. On a terminal, it offers to create them.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool auth enable
  etcdtool user add root --role root --new-password-file root.txt # in a script
  etcdtool get greeting --user root            # prompts for the password")]
pub struct EnableArgs {}

pub(super) async fn enable(cx: &Context) -> Result<DoneTextOutput> {
    let mut auth = connect(cx).await?;
    if let Some(missing) = MissingRoot::find(&mut auth).await? {
        if !cx.is_interactive() {
            return Err(missing.error());
        }
        auth = missing.offer(cx).await?;
    }
    let response = auth.auth_enable().await?;
    let done = DoneOutput::new(response.0.header, "Authentication Enabled");
    Ok(DoneTextOutput(done))
}

/// What etcd needs before it turns authentication on, beside granting the role root to the user root.
struct MissingRoot {
    lacks_user: bool,
    lacks_role: bool,
}

impl MissingRoot {
    /// Returns none if the user root has the role root.
    async fn find(auth: &mut AuthClient) -> Result<Option<Self>> {
        let user = if_found(auth.user_get(ROOT).await)?;
        let mut roles = user.iter().flat_map(|user| user.roles());
        if roles.any(|role| role == ROOT) {
            return Ok(None);
        }
        Ok(Some(Self {
            lacks_user: user.is_none(),
            lacks_role: if_found(auth.role_get(ROOT).await)?.is_none(),
        }))
    }

    fn error(&self) -> Error {
        let mut commands = Vec::new();
        commands.extend(self.lacks_user.then_some("user add root"));
        commands.extend(self.lacks_role.then_some("role add root"));
        commands.push("user grant-role root root");
        let commands = commands
            .into_iter()
            .map(|words| message!("`{}`", Suggestion::on_cluster(words)));
        let problem = if self.lacks_user {
            "there is no user root"
        } else {
            "the user root doesn't have the role root"
        };
        let message = format!("authentication was not enabled: {problem}");
        let hint = message!("first run {}", Message::join(commands, ", "));
        Error::new(Kind::ConditionNotMet, message).hint(hint)
    }

    /// Creates what is missing if the user agrees. Returns the client for further requests.
    async fn offer(&self, cx: &Context) -> Result<AuthClient> {
        cx.agree(if self.lacks_user {
            "There is no user root. Create it with the role root, and turn authentication on?"
        } else {
            "Grant the role root to the user root, and turn authentication on?"
        })?;
        let password = self.lacks_user.then(|| ask(ROOT, cx)).transpose()?;
        let mut auth = cx.connection_after_question().client().await?.auth_client();
        if self.lacks_user {
            create(ROOT, password, &mut auth).await?;
        }
        if self.lacks_role {
            auth.role_add(ROOT).await?;
        }
        auth.user_grant_role(ROOT, ROOT).await?;
        Ok(auth)
    }
}

/// For dry runs: fails as etcd does if the user or role root is deleted while authentication is on.
pub(super) async fn check_deletion(name: &str, cx: &Context) -> Result<()> {
    if name == ROOT && client::has_authentication(&cx.connection()).await? {
        let reason = "invalid auth management";
        return Err(client::refusal("deleting root would fail", None, reason));
    }
    Ok(())
}
