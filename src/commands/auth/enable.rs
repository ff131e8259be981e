//! `auth enable`, and the user root that it needs.

use clap::Args;
use etcd_client::AuthClient;
use etcdtool_client::auth;
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};

use super::send::create;
use super::user::new_password::ask;
use super::{ROOT, connect, if_found};
use crate::output::{DoneOutput, DoneTextOutput};
use crate::settings::context::Context;

/// Turn authentication on: only users who log in have access
///
/// Needs a root user with the root role. Unless the user exists and has that role, the command asks
/// on a terminal whether to create the user or grant the role. With --yes or without a terminal, it
/// grants the role, but fails if the user is missing.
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
        if cx.can_ask() {
            auth = missing.offer(cx).await?;
        } else if missing.lacks_user {
            let error = "authentication was not enabled: there is no root user";
            let hint = message!("first run `{}`", Suggestion::on_cluster("user add root"));
            return Err(Error::blocked(error).hint(hint));
        }
        missing.grant_role(&mut auth).await?;
        cx.reporter().status("granted the root role to the root user");
    }
    let response = auth.auth_enable().await?;
    let done = DoneOutput::new(response.0.header, "Authentication Enabled");
    Ok(DoneTextOutput(done.on_terminal("enabled authentication".to_owned())))
}

/// What must be created before the user root can get the role root, which etcd requires to turn
/// authentication on.
struct MissingRoot {
    lacks_user: bool,
    lacks_role: bool,
}

impl MissingRoot {
    /// Checks what is missing. Returns `None` if the user root already has the role root.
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

    /// Asks for confirmation, and creates a missing user. Returns the client for further requests.
    async fn offer(&self, cx: &Context) -> Result<AuthClient> {
        cx.agree(if self.lacks_user {
            "There is no root user. Create it with the root role, and turn authentication on?"
        } else {
            "Grant the root role to the root user, and turn authentication on?"
        })?;
        let password = self.lacks_user.then(|| ask(ROOT, cx)).transpose()?;
        let mut auth = cx.connection_after_prompt().auth().await?;
        if self.lacks_user {
            create(ROOT, password, &mut auth).await?;
        }
        Ok(auth)
    }

    async fn grant_role(&self, auth: &mut AuthClient) -> Result<()> {
        if self.lacks_role {
            auth.role_add(ROOT).await?;
        }
        auth.user_grant_role(ROOT, ROOT).await?;
        Ok(())
    }
}

/// For dry runs: fails as etcd does if the user or role root is deleted while authentication is on.
pub(super) async fn check_deletion(name: &str, cx: &Context) -> Result<()> {
    if name == ROOT && auth::has_authentication(&cx.connection()).await? {
        let reason = "invalid auth management";
        return Err(etcdtool_client::refusal("deleting root would fail", None, reason));
    }
    Ok(())
}
