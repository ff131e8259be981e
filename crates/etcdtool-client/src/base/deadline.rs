//! The time limits of a command, and which one to use.
//!
//! | kind of wait | its limit | function to call |
//! |---|---|---|
//! | a request of a short command | by default 5 s for each request, and ten times that while the member makes progress, or an hour for `Rpc::is_long`. With `--command-timeout` and in the drop-in, all requests share one fixed limit | `Connector::connection` |
//! | the next round of repeated work, or requests after a prompt | the same, starting again | `Connector::fresh_deadline` |
//! | a stream, or long work | none | `Connector::endless_connection` |
//! | one request of long work | the command timeout, or a longer one for a large read; extended like the first row | `Connection::with_command_timeout`, `Connection::with_stall_timeout` |
//! | a request that the command can do without | a short time, or ten round trips if that is longer, except in the drop-in | `Connection::with_capped_timeout`, which stays within the command timeout; `side_timeout` for the time alone |
//! | a measurement, or a step with its own limit | exactly the given time | `Connection::with_fixed_timeout`, [`Deadline::after`] |
//! | a time that the user has chosen, as with `--timeout`, `--wait` or a lease | that time, also while the output is blocked | [`Deadline::in_real_time`] |
//! | work with no limit or a long one, such as a snapshot | `--command-timeout` only if the user has set it | `ConnectionSettings::explicit_timeout` |
//! | an outage during a watch or bulk work | none, or the command's own, counted from the loss | `RetryPolicy::allows` |
//!
//! The connection applies the other limits by itself. A dial has `ConnectionSettings::dial_limit`,
//! and a login `Connection::deadline_of_step`. A tunnel opens before any deadline starts, within
//! the `START_TIMEOUT` of `dial/tunnel/program.rs` for each step, or longer if ssh may prompt.
//!
//! The default of the first row is a *soft* deadline. `Connection::send` restarts it for each
//! request, `call/attempts.rs` after an election, and `call/slow_call.rs` extends it. Any deadline
//! restarts after the prompt of a protected context, and after kubectl has started for a peer port.
//!
//! A deadline stands still while the process is blocked on its own output, because that time says
//! nothing about the server. [`Deadline::in_real_time`] is the exception.

use std::pin::pin;
use std::time::Duration;

use tokio::time::{Instant, timeout_at};

use crate::base::output::blocked_time;

#[derive(Clone, Copy, Debug)]
pub struct Deadline {
    /// `None` for streams and other work without a limit.
    end: Option<Instant>,
    /// The total time allowed, for messages.
    allowed: Duration,
    /// Whether a call may continue past the deadline while its member makes progress.
    is_soft: bool,
    /// The output's blocked time when `end` was set; `None` if the deadline counts real time.
    blocked_before: Option<Duration>,
}

impl Deadline {
    pub fn after(allowed: Duration) -> Self {
        Self { blocked_before: Some(blocked_time()), ..Self::in_real_time(allowed) }
    }

    /// A deadline that also runs while the output is blocked, for limits such as `--timeout`.
    pub fn in_real_time(allowed: Duration) -> Self {
        let end = Instant::now().checked_add(allowed);
        Self { end, allowed, is_soft: false, blocked_before: None }
    }

    pub fn never() -> Self {
        Self { end: None, allowed: Duration::MAX, is_soft: false, blocked_before: None }
    }

    /// A deadline that is extended, up to a limit, while the member makes progress on a call.
    pub fn soft(allowed: Duration) -> Self {
        Self { is_soft: true, ..Self::after(allowed) }
    }

    /// Restarts a soft deadline for the next request. Any other deadline is returned unchanged.
    pub fn renewed(self) -> Self {
        if self.is_soft { Self::soft(self.allowed) } else { self }
    }

    pub fn is_soft(&self) -> bool {
        self.is_soft
    }

    pub fn or(self, allowed: Duration) -> Self {
        match self.end {
            Some(_) => self,
            None => Self::after(allowed),
        }
    }

    pub fn capped(self, allowed: Duration) -> Self {
        match self.left() {
            Some(left) if left <= allowed => self,
            _ => Self::after(allowed),
        }
    }

    pub(crate) fn restarted_at(self, moment: Instant) -> Self {
        let restarted = |end: Instant| Some(end.max(moment.checked_add(self.allowed)?));
        let blocked_before = self.blocked_before.map(|_| blocked_time());
        Self { end: self.end().and_then(restarted), blocked_before, ..self }
    }

    pub fn allowed(&self) -> Duration {
        self.allowed
    }

    /// When the time is up, unless the output blocks before then.
    pub fn end(&self) -> Option<Instant> {
        let end = self.end?;
        match self.blocked_before {
            Some(before) => end.checked_add(blocked_time().saturating_sub(before)),
            None => Some(end),
        }
    }

    /// The remaining time; `None` without a limit.
    pub fn left(&self) -> Option<Duration> {
        let end = self.end()?;
        Some(end.saturating_duration_since(Instant::now()))
    }

    /// Waits until the time is up.
    pub async fn over(&self) {
        self.limit(std::future::pending::<()>()).await;
    }

    /// Waits for `work`; `None` if the time is up before.
    pub async fn limit<F: Future>(&self, work: F) -> Option<F::Output> {
        let mut work = pin!(work);
        while let Some(end) = self.end() {
            if let Ok(output) = timeout_at(end, &mut work).await {
                return Some(output);
            }
            // Check again, because blocked output may have moved the end meanwhile.
            if self.left() == Some(Duration::ZERO) {
                return None;
            }
        }
        Some(work.await)
    }
}
