//! `auth enable`, `disable` and `status`.

use clap::Args;
use etcd_client::AuthClient;

use super::connect;
use crate::base::Outcome;
use crate::base::error::{Error, Kind, Result};
use crate::client;
use crate::output::auth::AuthStatusOutput;
use crate::output::{DoneOutput, DoneTextOutput, Printer};
use crate::settings::context::Context;
use crate::settings::options::GuardOptions;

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

/// Turn authentication off: every client has full access
///
/// Users and roles stay. Asks for confirmation on a terminal.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool auth disable --dry-run     # show whether it is on
  etcdtool auth disable --yes         # without confirmation")]
pub struct DisableArgs {
    #[command(flatten)]
    guard: GuardOptions,
}

/// Show whether authentication is on
///
/// Exit code 0 in both cases. Needs etcd 3.5 or later.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool auth status
  etcdtool auth status -o json | jq .enabled")]
pub struct StatusArgs {}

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

pub(super) async fn disable(
    args: &DisableArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if args.guard.dry_run {
        printer.check::<AuthStatusOutput>()?;
        let status = status(cx).await?;
        cx.reporter().status(if status.enabled {
            "authentication would be disabled; users and roles would stay"
        } else {
            "authentication is disabled already"
        });
        printer.print(&status)?;
        return Ok(Outcome::DONE);
    }
    printer.check::<DoneTextOutput>()?;
    let mut connection = cx.connection();
    if cx.must_ask(args.guard) {
        cx.agree(
            "Disable authentication? Every client will then be able to read and write everything.",
        )?;
        connection = cx.connection_after_question();
    }
    let mut auth = connection.client().await?.auth_client();
    let response = auth.auth_disable().await?;
    let done = DoneOutput::new(response.0.header, "Authentication Disabled");
    printer.print(&DoneTextOutput(done))?;
    Ok(Outcome::DONE)
}

pub(super) async fn status(cx: &Context) -> Result<AuthStatusOutput> {
    Ok(client::auth_status(&cx.connection()).await?.into())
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
