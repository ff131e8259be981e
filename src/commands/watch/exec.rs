//! The command that a watch runs for each event.

use std::ffi::OsString;
use std::io;
use std::process::{ExitStatus, Stdio};

use tokio::io::AsyncWriteExt;
use tokio::process::{Child, Command};

use super::output::{WatchOutput, event_type};
use crate::base::error::{Error, Result, Stage};
use crate::base::golang::quote::quote;
use crate::base::{Outcome, Reporter, process};
use crate::client::Event;
use crate::settings::context::Context;

/// The first run of a command that failed.
#[derive(Debug)]
pub(crate) struct FailedCommand {
    pub(crate) command: Vec<OsString>,
    pub(crate) status: ExitStatus,
}

impl FailedCommand {
    /// The exit code of the watch, which ends with the command.
    pub(super) fn outcome(&self, cx: &Context) -> Outcome {
        let code = process::exit_code(self.status);
        cx.reporter().status(&format!(
            "the watch has ended, because the command failed with exit code {code}"
        ));
        Outcome::exit_code(code)
    }
}

/// Runs the command for each event, one after the other, until a run fails. `has_input`: it gets the event as JSON.
pub(super) async fn run_for_each(
    command: &[OsString],
    watched: &WatchOutput,
    has_input: bool,
    reporter: &Reporter,
) -> Result<Option<FailedCommand>> {
    let [program, arguments @ ..] = command else {
        return Ok(None);
    };
    let response = &watched.response;
    let revision = response.header.map_or(0, |header| header.revision);
    for (event, line) in response.events.iter().zip(watched.event_lines()) {
        let failed = |error: io::Error| {
            let program = program.to_string_lossy();
            let message = format!("cannot run {program}");
            Error::failed(message).cause(Stage::Local, None, error.to_string())
        };
        let variables = variables(revision, event);
        let mut child = process::command(program, arguments);
        child.envs(variables.iter().map(|(name, value)| (name, value)));
        if watched.synthetic {
            child.env("ETCD_WATCH_SYNTHETIC", "true");
        }
        let child = if has_input {
            spawn_within_limits(child.stdin(Stdio::piped()), variables, reporter)
        } else {
            // `watch -i` reads standard input.
            child.stdin(Stdio::null()).spawn()
        };
        let mut child = child.map_err(failed)?;
        if let Some(mut stdin) = child.stdin.take() {
            // The command need not read it.
            tokio::spawn(async move { stdin.write_all(&line).await });
        }
        let status = child.wait().await.map_err(failed)?;
        if !status.success() {
            let command = command.to_vec();
            return Ok(Some(FailedCommand { command, status }));
        }
    }
    Ok(None)
}

/// Starts the command. If the system refuses the size of its environment, the key or the value or both are left out.
fn spawn_within_limits(
    command: &mut Command,
    [_, _, key, value]: [(&'static str, String); 4],
    reporter: &Reporter,
) -> io::Result<Child> {
    let mut optional = vec![key, value];
    optional.sort_by_key(|(_, text)| text.len());
    loop {
        match (command.spawn(), optional.pop()) {
            (Err(error), Some((name, _))) if error.kind() == io::ErrorKind::ArgumentListTooLong => {
                command.env_remove(name);
                reporter.warn(&format!(
                    "{name} is too large for the environment, and is not set: read the event from standard input"
                ));
            }
            (spawned, _) => return spawned,
        }
    }
}

/// The environment variables of the command.
pub fn variables(revision: i64, event: &Event) -> [(&'static str, String); 4] {
    let kv = event.kv.as_ref();
    [
        ("ETCD_WATCH_REVISION", revision.to_string()),
        ("ETCD_WATCH_EVENT_TYPE", quote(event_type(event).as_bytes())),
        ("ETCD_WATCH_KEY", quote(kv.map_or(&[], |kv| &kv.key))),
        ("ETCD_WATCH_VALUE", quote(kv.map_or(&[], |kv| &kv.value))),
    ]
}
