//! The command that a watch runs for each event.

use std::ffi::OsString;
use std::io;
use std::process::{ExitStatus, Stdio};

use tokio::io::AsyncWriteExt;

use crate::base::Outcome;
use crate::base::error::{Error, Result, Stage};
use crate::base::golang::quote::quote;
use crate::base::process;
use crate::client::Event;
use crate::output::watch::{WatchOutput, event_type};
use crate::settings::context::Context;

const TOO_LARGE: &str = "the value is too large for ETCD_WATCH_VALUE: run the watch without a command, and read its output with -o jsonl";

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
) -> Result<Option<FailedCommand>> {
    let [program, arguments @ ..] = command else {
        return Ok(None);
    };
    let response = &watched.response;
    let synthetic = watched
        .synthetic
        .then_some(("ETCD_WATCH_SYNTHETIC", "true"));
    let revision = response.header.map_or(0, |header| header.revision);
    for (event, line) in response.events.iter().zip(watched.event_lines()) {
        let failed = |error: io::Error| {
            let program = program.to_string_lossy();
            let message = format!("cannot run {program}");
            let failed = Error::failed(message).cause(Stage::Local, None, error.to_string());
            match error.kind() {
                io::ErrorKind::ArgumentListTooLong => failed.hint(TOO_LARGE),
                _ => failed,
            }
        };
        let mut child = process::command(program, arguments)
            .envs(variables(revision, event))
            .envs(synthetic)
            // `watch -i` reads standard input.
            .stdin(if has_input {
                Stdio::piped()
            } else {
                Stdio::null()
            })
            .spawn()
            .map_err(failed)?;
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
