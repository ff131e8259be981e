//! The command that a watch runs for its events.

use std::ffi::OsString;
use std::io;
use std::process::{ExitStatus, Stdio};

use etcdtool_client::base::error::{Error, Result};
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::{Outcome, Reporter, process};
use etcdtool_client::watch::Event;
use tokio::io::AsyncWriteExt;
use tokio::process::{Child, Command};

use super::output::{WatchOutput, event_type};
use crate::settings::context::Context;

/// The first run of a command that failed.
#[derive(Debug)]
pub(crate) struct FailedCommand {
    pub(crate) command: Vec<OsString>,
    pub(crate) status: ExitStatus,
}

impl FailedCommand {
    /// Reports that the failed command has ended the watch, and returns the command's exit code.
    pub(super) fn outcome(&self, cx: &Context) -> Outcome {
        let code = process::exit_code(self.status);
        cx.reporter().status(&format!(
            "the watch has ended, because the command failed with exit code {code}"
        ));
        Outcome::exit_code(code)
    }
}

/// How a command gets the events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Delivery {
    /// A run for each event, without input, as in etcdctl.
    VariablesOnly,
    /// A run for each event, with its JSON on standard input.
    EachEvent,
    /// One run with the JSON of all events, and the variables of the last one.
    Together,
}

/// Runs the command for the events, one run after the other, until one fails.
pub(super) async fn run(
    command: &[OsString],
    outputs: &[&WatchOutput],
    delivery: Delivery,
    reporter: &Reporter,
) -> Result<Option<FailedCommand>> {
    let [program, arguments @ ..] = command else {
        return Ok(None);
    };
    let mut left: usize = outputs.iter().map(|it| it.response.events.len()).sum();
    let mut input = Vec::new();
    for watched in outputs {
        for (event, line) in watched.response.events.iter().zip(watched.event_lines()) {
            input.extend(line);
            left -= 1;
            if delivery == Delivery::Together && left > 0 {
                continue;
            }
            let input =
                Some(std::mem::take(&mut input)).filter(|_| delivery != Delivery::VariablesOnly);
            let child = process::command(program, arguments);
            let ended = run_once(child, watched, event, input, reporter).await;
            let status = ended.map_err(|error| {
                let message = format!("cannot run {}", program.to_string_lossy());
                Error::failed(message).local_cause(error.to_string())
            })?;
            if !status.success() {
                let command = command.to_vec();
                return Ok(Some(FailedCommand { command, status }));
            }
        }
    }
    Ok(None)
}

/// Runs the command with the variables of an event of `watched`.
async fn run_once(
    mut command: Command,
    watched: &WatchOutput,
    event: &Event,
    input: Option<Vec<u8>>,
    reporter: &Reporter,
) -> io::Result<ExitStatus> {
    let revision = watched.response.header.map_or(0, |header| header.revision);
    let variables = variables(revision, event);
    command.envs(variables.iter().map(|(name, value)| (name, value)));
    if watched.synthetic {
        command.env("ETCD_WATCH_SYNTHETIC", "true");
    }
    let mut child = if input.is_some() {
        spawn_within_limits(command.stdin(Stdio::piped()), variables, reporter)?
    } else {
        // Give the command no input, because `watch -i` reads standard input itself.
        command.stdin(Stdio::null()).spawn()?
    };
    if let (Some(mut stdin), Some(input)) = (child.stdin.take(), input) {
        // Write from a separate task, because the command may never read its input.
        tokio::spawn(async move { stdin.write_all(&input).await });
    }
    child.wait().await
}

/// Starts the command. If the environment is too large, retries without the key's or the value's variable, or both.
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
