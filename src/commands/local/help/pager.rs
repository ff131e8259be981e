//! Shows a long text in the user's pager.

use std::ffi::OsString;
use std::process::Stdio;

use etcdtool_client::base::Reporter;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::process::{self, Job, OnHangup, Signals};
use tokio::io::AsyncWriteExt;

/// The default options for less: exit at once if the text fits, and leave the text on the screen,
/// as git does.
const LESS: &str = "-FX";

/// Waits until the user has closed the pager. Returns `None` if there is no pager, or if it has
/// failed.
pub(super) async fn show(text: &str, environment: &Environment) -> Option<()> {
    let line = environment.pager()?;
    // Run it through a shell if it has shell syntax, because git and man allow that in the variable
    // too.
    let command = if cfg!(unix) && line.contains(['|', '&', ';', '<', '>', '$', '=', '~']) {
        Vec::from(["sh", "-c", line].map(OsString::from))
    } else {
        process::split_command(line.as_ref())
    };
    let (program, arguments) = command.split_first()?;
    let mut pager = process::command(program, arguments);
    // -R shows the colours.
    let options = environment.named("LESS").unwrap_or(LESS);
    pager.env("LESS", format!("-R {options}"));
    // Catch Ctrl-C, which is meant for the pager. If it ended this process, the terminal would stay
    // in the pager's mode.
    let mut signals = Signals::listen().ok()?;
    let mut pager = Job::spawn_supervised(pager.stdin(Stdio::piped()), &Reporter::silent()).ok()?;
    let mut input = pager.take_stdin()?;
    let write = async move {
        // Ignore write errors, because the user may close the pager before the end of the text.
        let _ = input.write_all(text.as_bytes()).await;
    };
    let ((), code) = tokio::join!(write, pager.supervise(&mut signals, OnHangup::Stop));
    // A code of 128 or more means that a signal ended the pager, which is not a failure.
    matches!(code, Ok(0 | 128..)).then_some(())
}
