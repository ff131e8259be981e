//! The user's editor.

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitStatus;
use std::time::Duration;
use std::{env, fs, io};

use etcdtool_client::base::process::{self, Signal, Signals};
use etcdtool_client::{Error, Result};
use tokio::process::Child;
use tokio::time::{sleep, timeout};

/// The editor to use if VISUAL and EDITOR are not set.
const DEFAULT: &str = if cfg!(windows) { "notepad" } else { "vi" };
/// How long the editor gets after a signal to finish saving and to restore the terminal.
const GRACE_PERIOD: Duration = Duration::from_secs(2);
const SIGNAL_DELAY: Duration = Duration::from_millis(50);

pub(super) struct Editor {
    command: Vec<OsString>,
}

impl Editor {
    /// Finds the user's editor.
    pub(super) fn find() -> Result<Self> {
        let mut variables = ["VISUAL", "EDITOR"]
            .into_iter()
            .filter_map(env::var_os)
            .filter(|command| !command.is_empty());
        let line = variables.next().unwrap_or_else(|| DEFAULT.into());
        let command = process::split_command(&line);
        process::check_command(&command)
            .map_err(|error| error.hint("set VISUAL or EDITOR to your editor"))?;
        Ok(Self { command })
    }

    /// Opens the file in the editor, and returns the saved text. Ctrl-C is an error only if it ends
    /// the editor. Other signals are passed on to the editor, and are errors.
    pub(super) async fn edit(&self, path: &Path, signals: &mut Signals) -> Result<String> {
        let [program, arguments @ ..] = self.command.as_slice() else {
            return Err(Error::usage("neither VISUAL nor EDITOR contains a command"));
        };
        let name = program.to_string_lossy();
        let cannot_run = |error| failed(&format!("cannot run {name}"), &error);
        let mut child =
            process::command(program, arguments).arg(path).spawn().map_err(cannot_run)?;

        let status = loop {
            let signal = tokio::select! {
                // Take signals first, so that the editor's Ctrl-C does not cancel the next step.
                biased;
                signal = signals.next() => signal,
                status = wait_for_exit(&mut child) => break status.map_err(cannot_run)?,
            };
            if signal != Signal::Interrupt {
                process::send(&child, signal);
                let _ = timeout(GRACE_PERIOD, child.wait()).await;
                return Err(signal.into());
            }
        };

        let code = process::exit_code(status);
        if status.code().is_none() && code == Signal::Interrupt.exit_code() {
            return Err(Signal::Interrupt.into());
        }
        if !status.success() {
            let message = format!("nothing was written: {name} exited with code {code}");
            return Err(Error::failed(message));
        }

        let saved = fs::read(path);
        let saved = saved.map_err(|it| failed(&format!("cannot read {}", path.display()), &it))?;
        String::from_utf8(saved)
            .map_err(|_| Error::failed("nothing was written: the saved text is not UTF-8"))
    }
}

/// Waits a little longer than for the exit, because the runtime can report the exit before a signal
/// that both processes have received.
async fn wait_for_exit(child: &mut Child) -> io::Result<ExitStatus> {
    let status = child.wait().await?;
    sleep(SIGNAL_DELAY).await;
    Ok(status)
}

pub(super) fn failed(message: &str, error: &io::Error) -> Error {
    Error::failed(message).local_cause(error.to_string())
}
