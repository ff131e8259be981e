//! Shows a long text in the pager of the user.

use std::ffi::OsString;
use std::process::Stdio;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::process::{self, Signals};
use tokio::io::AsyncWriteExt;

/// End at once if the text fits, and leave the text on the screen, as for git.
const LESS: &str = "-FX";

/// Waits until the user has closed the pager. Returns `None` if there is no pager, or if it has failed.
pub(super) async fn show(text: &str, environment: &Environment) -> Option<()> {
    let line = environment.pager()?;
    // As for git and man, the variable can be a command of the shell.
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
    // Ctrl-C belongs to the pager: if it ended this process, the terminal would stay in the pager's mode.
    let mut signals = Signals::listen().ok()?;
    let mut pager = pager.stdin(Stdio::piped()).spawn().ok()?;
    let mut input = pager.stdin.take()?;
    let write = async move {
        // The user can close the pager before the end of the text.
        let _ = input.write_all(text.as_bytes()).await;
    };
    let ((), code) = tokio::join!(write, process::wait(&mut pager, &mut signals));
    // From 128 on, a signal has ended it.
    matches!(code, Ok(0 | 128..)).then_some(())
}
