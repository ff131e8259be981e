//! `auth disable`

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use super::status::{AuthStatusOutput, status};
use crate::output::{DoneOutput, DoneTextOutput, Printer};
use crate::settings::context::Context;
use crate::settings::options::GuardOptions;

/// Turn authentication off: every client has full access
///
/// Users and roles are kept. Asks for confirmation on a terminal.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool auth disable --dry-run     # show whether it is on
  etcdtool auth disable --yes         # without confirmation")]
pub struct DisableArgs {
    #[command(flatten)]
    guard: GuardOptions,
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
            "authentication would be disabled; users and roles would be kept"
        } else {
            "authentication is already disabled"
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
        connection = cx.connection_after_prompt();
    }
    let mut auth = connection.auth().await?;
    let response = auth.auth_disable().await?;
    let done = DoneOutput::new(response.0.header, "Authentication Disabled")
        .on_terminal("disabled authentication".to_owned());
    printer.print(&DoneTextOutput(done))?;
    Ok(Outcome::DONE)
}
