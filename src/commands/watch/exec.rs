//! The command that a watch runs for its events.

use std::ffi::OsString;
use std::io;
use std::process::{ExitStatus, Stdio};

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::process::{self, Job, Signal, SpareSentinel};
use etcdtool_client::base::{Outcome, Reporter};
use etcdtool_client::watch::Event;
use etcdtool_client::{Error, Result};
use tokio::io::AsyncWriteExt;
use tokio::process::Command;
use tokio::sync::watch;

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
        cx.reporter()
            .status(&format!("the watch stopped because the command failed with exit code {code}"));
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

/// The signal that ends the watch, once there is one. The watch waits until all receivers are
/// dropped.
pub(super) type StopSignal = watch::Receiver<Option<Signal>>;

/// Runs the command for the events, one run after the other, until one fails. After a stop, the
/// running command has a grace period, and no other one starts; the result is then the signal's
/// error, unless all events were handled.
pub(super) async fn run(
    command: &[OsString],
    outputs: &[&WatchOutput],
    delivery: Delivery,
    mut stop: StopSignal,
    sentinel: &SpareSentinel,
    cx: &Context,
) -> Result<Option<FailedCommand>> {
    if command.is_empty() {
        return Ok(None);
    }

    let mut left: usize = outputs.iter().map(|it| it.response.events.len()).sum();
    let mut input = Vec::new();
    for watched in outputs {
        for (event, line) in watched.response.events.iter().zip(watched.event_lines()) {
            input.extend(line);
            left -= 1;
            if delivery == Delivery::Together && left > 0 {
                continue;
            }

            let lines = std::mem::take(&mut input);
            let stdin = match delivery {
                Delivery::VariablesOnly => None,
                Delivery::EachEvent | Delivery::Together => Some(lines),
            };
            let last = Some((*watched, event));
            if let Some(failed) = run_once(command, last, stdin, &mut stop, sentinel, cx).await? {
                return Ok(Some(failed));
            }
        }
    }
    Ok(None)
}

pub(super) fn check_not_stopped(stop: &StopSignal) -> Result<()> {
    match *stop.borrow() {
        Some(signal) => Err(signal.into()),
        None => Ok(()),
    }
}

async fn stop_signal(stop: &mut StopSignal) -> Signal {
    let signal = stop.wait_for(Option::is_some).await.ok().and_then(|it| *it);
    match signal {
        Some(signal) => signal,
        None => std::future::pending().await,
    }
}

/// Runs the command with the variables of `event`, if there is one.
pub(super) async fn run_once(
    command: &[OsString],
    event: Option<(&WatchOutput, &Event)>,
    input: Option<Vec<u8>>,
    stop: &mut StopSignal,
    sentinel: &SpareSentinel,
    cx: &Context,
) -> Result<Option<FailedCommand>> {
    let [program, arguments @ ..] = command else {
        return Ok(None);
    };
    check_not_stopped(stop)?;
    let mut child = cx.user_command(program, arguments);
    let mut optional = Vec::new();
    if let Some((watched, event)) = event {
        let revision = watched.response.header.map_or(0, |header| header.revision);
        let variables = variables(revision, event);
        child.envs(variables.iter().map(|(name, value)| (name, value)));
        if watched.synthetic {
            child.env("ETCD_WATCH_SYNTHETIC", "true");
        }
        let [_, _, key, value] = variables;
        optional = vec![key, value];
    }

    let ended = wait_for(child, optional, input, stop, sentinel, cx.reporter()).await;
    let status = ended.map_err(|error| {
        let message = format!("cannot run {}", program.to_string_lossy());
        Error::failed(message).local_cause(error.to_string())
    })?;
    if status.is_some_and(|status| status.success()) {
        return Ok(None);
    }
    check_not_stopped(stop)?;
    Ok(status.map(|status| FailedCommand { command: command.to_vec(), status }))
}

/// Starts the command and waits for it. Returns `None` if a stop has cut it short.
async fn wait_for(
    mut command: Command,
    optional: Vec<(&'static str, String)>,
    input: Option<Vec<u8>>,
    stop: &mut StopSignal,
    sentinel: &SpareSentinel,
    reporter: &Reporter,
) -> io::Result<Option<ExitStatus>> {
    let Some(input) = input else {
        // As in etcdctl, the command is not tracked. It gets no input, because `watch -i` reads
        // standard input itself.
        return command.stdin(Stdio::null()).status().await.map(Some);
    };
    let mut job = spawn_within_limits(command.stdin(Stdio::piped()), optional, sentinel, reporter)?;
    if let Some(mut stdin) = job.take_stdin() {
        // Write from a separate task, because the command may never read its input.
        tokio::spawn(async move { stdin.write_all(&input).await });
    }
    job.wait_unless(stop_signal(stop), sentinel).await
}

/// Starts the command. If the environment is too large, retries without the `optional` variables,
/// the longest first.
fn spawn_within_limits(
    command: &mut Command,
    mut optional: Vec<(&'static str, String)>,
    sentinel: &SpareSentinel,
    reporter: &Reporter,
) -> io::Result<Job> {
    optional.sort_by_key(|(_, text)| text.len());
    loop {
        match (Job::spawn_repeated(command, reporter, sentinel), optional.pop()) {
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
