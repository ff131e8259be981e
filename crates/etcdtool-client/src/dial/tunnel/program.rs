//! Runs a tunnel's programs, and restarts them when they exit.

use std::io;
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use tokio::time::sleep;

use crate::base::deadline::Deadline;
use crate::base::process::{BoundChild, Log};
use crate::base::{Reporter, no_response_within, printable};
use crate::dial::error::DialError;

/// Timeout for a program that does not prompt. It may need several log-ins, so the dial timeout is
/// too short.
pub(super) const START_TIMEOUT: Duration = Duration::from_secs(30);
/// Minimum time between a failed start and the next one.
pub(super) const RETRY_DELAY: Duration = Duration::from_secs(1);
const POLL_INTERVAL: Duration = Duration::from_millis(2);
/// A starting program's output is shown only after this delay. One that is ready sooner needs
/// nothing from the user.
const RELAY_AFTER: Duration = Duration::from_secs(1);
const SHOWN_LINES: usize = 4;

/// A program that keeps running.
pub(super) trait Daemon {
    /// The address for connecting through the program.
    type Address: Clone + PartialEq;
    const NAME: &'static str;

    /// Returns the process, and the time that it has to become ready.
    fn start(&self) -> io::Result<(BoundChild, Duration)>;
    /// The address to connect to; `None` until the process is ready.
    fn address(child: &BoundChild) -> Option<Self::Address>;
    /// Whether a process that was ready still runs but no longer works.
    fn is_broken(child: &BoundChild) -> bool;
    /// The hint for a failed start, and the delay before the next one.
    fn remedy(&self, message: &str) -> (String, Duration);
}

pub(super) struct Supervisor<D: Daemon> {
    pub(super) daemon: D,
    state: Mutex<State<D::Address>>,
}

enum State<A> {
    Stopped,
    Starting(BoundChild, Deadline),
    Ready(BoundChild, A),
    /// The start failed; holds the earliest time for the next attempt.
    Failed(DialError, Instant),
}

impl<D: Daemon> Supervisor<D> {
    pub(super) fn new(daemon: D) -> Self {
        let state = Mutex::new(State::Stopped);
        Self { daemon, state }
    }

    /// Waits until the program is ready. It goes on starting if the future is dropped, so that a
    /// later dial can use it.
    pub(super) async fn ready(&self) -> Result<(D::Address, Log), DialError> {
        self.ready_with(None).await
    }

    /// Like [`Supervisor::ready`], and shows the messages of a slow start on the terminal.
    pub(super) async fn ready_with(
        &self,
        reporter: Option<&Reporter>,
    ) -> Result<(D::Address, Log), DialError> {
        let mut relay = Relay::new(reporter);
        loop {
            if let Some(result) = self.poll(&mut relay) {
                return result;
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Ends the process with this address, so that the next dial starts another one.
    pub(super) fn stop(&self, address: &D::Address) {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        if matches!(&*state, State::Ready(_, current) if current == address) {
            *state = State::Stopped;
        }
    }

    fn poll(&self, relay: &mut Relay<'_>) -> Option<Result<(D::Address, Log), DialError>> {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        *state = self.next(std::mem::replace(&mut state, State::Stopped));
        match &*state {
            State::Ready(child, address) => Some(Ok((address.clone(), child.log().clone()))),
            State::Failed(error, _) => Some(Err(error.clone())),
            State::Starting(child, _) => {
                relay.show(child.log());
                None
            }
            State::Stopped => None,
        }
    }

    fn next(&self, state: State<D::Address>) -> State<D::Address> {
        match state {
            State::Failed(_, until) if Instant::now() < until => state,
            State::Stopped | State::Failed(..) => match self.daemon.start() {
                Ok((child, allowed)) => State::Starting(child, Deadline::after(allowed)),
                Err(error) => {
                    State::Failed(not_started(D::NAME, &error), Instant::now() + RETRY_DELAY)
                }
            },
            State::Starting(mut child, deadline) => {
                if child.has_ended() {
                    self.failed(child.finish())
                } else if let Some(address) = D::address(&child) {
                    State::Ready(child, address)
                } else if deadline.left().is_some_and(|left| left.is_zero()) {
                    let mut lines = child.log().lines();
                    lines.push(no_response_within(deadline.allowed()));
                    self.failed(lines)
                } else {
                    State::Starting(child, deadline)
                }
            }
            State::Ready(mut child, address) => {
                if child.has_ended() || D::is_broken(&child) {
                    State::Stopped
                } else {
                    State::Ready(child, address)
                }
            }
        }
    }

    fn failed(&self, lines: Vec<String>) -> State<D::Address> {
        let error = failure(D::NAME, lines);
        let (hint, delay) = self.daemon.remedy(&error.message);
        State::Failed(error.hint(&hint), Instant::now() + delay)
    }
}

/// Shows on a terminal what a program prints while it waits, such as the address of a log-in page.
struct Relay<'a> {
    reporter: Option<&'a Reporter>,
    start: Instant,
    /// The time of the last line that was shown.
    shown: Instant,
}

impl<'a> Relay<'a> {
    fn new(reporter: Option<&'a Reporter>) -> Self {
        let reporter = reporter.filter(|it| it.is_terminal());
        let start = Instant::now();
        Self { reporter, start, shown: start }
    }

    fn show(&mut self, log: &Log) {
        let Some(reporter) = self.reporter else {
            return;
        };
        if self.start.elapsed() <= RELAY_AFTER {
            return;
        }
        for (time, line) in log.after(self.shown) {
            reporter.status_verbatim(&printable(line.as_bytes()).into_owned());
            self.shown = time;
        }
    }
}

/// Runs a program to its end, and returns its standard output.
pub(super) async fn output(
    name: &str,
    command: Command,
    reporter: Option<&Reporter>,
) -> Result<Vec<u8>, DialError> {
    let mut relay = Relay::new(reporter);
    let (mut child, reader) =
        BoundChild::with_output(command).map_err(|error| not_started(name, &error))?;
    while !(reader.is_finished() && child.has_ended()) {
        if relay.start.elapsed() > START_TIMEOUT {
            let mut lines = child.log().lines();
            lines.push(no_response_within(START_TIMEOUT));
            return Err(failure(name, lines));
        }
        relay.show(child.log());
        sleep(POLL_INTERVAL).await;
    }
    match reader.join() {
        Ok(Ok(output)) if child.has_succeeded() => Ok(output),
        Ok(Err(error)) => Err(failure(name, [format!("cannot read its output: {error}")])),
        _ => Err(failure(name, child.finish())),
    }
}

/// Whether ssh or kubectl refused the user. Repeating such attempts can get the address banned or
/// the account locked.
pub(super) fn is_refusal(message: &str) -> bool {
    let patterns = [
        "Permission denied",
        "Host key verification",
        "authentication failures",
        "(Forbidden)",
        "is forbidden",
        "(Unauthorized)",
        "must be logged in",
    ];
    patterns.iter().any(|pattern| message.contains(pattern))
}

/// Whether the failure is permanent, so that retrying cannot help.
pub(super) fn is_lasting(error: &DialError) -> bool {
    error.lacks_program || is_refusal(&error.message)
}

/// An error with the last lines of the program.
pub(super) fn failure(name: &str, lines: impl IntoIterator<Item = impl AsRef<str>>) -> DialError {
    let prefix = format!("{name}: ");
    let mut messages = Vec::new();
    for line in lines {
        let line = line.as_ref().trim().trim_start_matches(&prefix);
        if !line.is_empty() {
            messages.push(printable(line.as_bytes()).into_owned());
        }
    }
    messages.dedup();
    let last = messages.split_off(messages.len().saturating_sub(SHOWN_LINES));
    let text =
        if last.is_empty() { "it exited without a message".to_owned() } else { last.join(" ") };
    DialError::of_intermediary(prefix + &text)
}

pub(super) fn not_started(name: &str, error: &io::Error) -> DialError {
    let error = DialError::of_intermediary(format!("cannot run {name}: {error}"));
    DialError { lacks_program: true, ..error }.hint(&format!("--via needs {name} in PATH"))
}

/// The error for a dial whose time is up while the program starts.
pub(super) fn still_starting(name: &str, limit: Deadline) -> DialError {
    let message = format!("{name}: the tunnel did not open within {:?}", limit.allowed());
    DialError::of_intermediary(message).hint("try again, or increase --dial-timeout")
}
