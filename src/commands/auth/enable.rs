//! `auth enable`, and the user root that it needs.

use clap::Args;
use etcd_client::AuthClient;

use super::connect;
use super::status::status;
use crate::base::error::{Error, Kind, Result};
use crate::client;
use crate::output::{DoneOutput, DoneTextOutput};
use crate::settings::context::Context;

/// etcd requires a user and a role of this name.
const ROOT: &str = "root";

/// Turn authentication on: only users who log in have access
///
/// It needs a user root with the role root.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool user add root                       # prompts for a password
  etcdtool role add root
  etcdtool user grant-role root root
  etcdtool auth enable
  etcdtool get greeting --user root            # prompts for the password")]
pub struct EnableArgs {}

pub(super) async fn enable(cx: &Context) -> Result<DoneTextOutput> {
    let mut auth = connect(cx).await?;
    check_root(&mut auth).await?;
    let response = auth.auth_enable().await?;
    let done = DoneOutput::new(response.0.header, "Authentication Enabled");
    Ok(DoneTextOutput(done))
}

/// Checks what the server would refuse, to explain how to fix it.
async fn check_root(auth: &mut AuthClient) -> Result<()> {
    let mut commands = Vec::new();
    let problem = match auth.user_get(ROOT).await.map_err(Error::from) {
        Ok(user) if user.roles().iter().any(|role| role == ROOT) => return Ok(()),
        Ok(_) => "the user root doesn't have the role root",
        Err(error) if error.kind() == Kind::NotFound => {
            commands.push("`etcdtool user add root`");
            "there is no user root"
        }
        Err(error) => return Err(error),
    };
    if auth
        .role_list()
        .await?
        .roles()
        .iter()
        .all(|role| role != ROOT)
    {
        commands.push("`etcdtool role add root`");
    }
    commands.push("`etcdtool user grant-role root root`");
    let message = format!("authentication was not enabled: {problem}");
    let hint = format!("first run {}", commands.join(", "));
    Err(Error::new(Kind::ConditionNotMet, message).hint(hint))
}

/// For dry runs: fails as etcd does if the user or role root is deleted while authentication is on.
pub(super) async fn check_deletion(name: &str, cx: &Context) -> Result<()> {
    // etcd 3.4 has no status.
    if name == ROOT && status(cx).await.is_ok_and(|status| status.enabled) {
        let reason = "invalid auth management";
        return Err(client::refusal("deleting root would fail", None, reason));
    }
    Ok(())
}
