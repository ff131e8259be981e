//! Retry helpers for bulk work, which runs longer than a single call's deadline. Each caller
//! resumes in its own way, for as long as its `RetryPolicy` or timeout allows.

use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Backoff, Connection, Error, Result};
use tokio::time::{Instant, sleep};

pub(super) const RETRY_DELAY: Duration = Duration::from_millis(100);

const LATE_COPY: &str = "retrying a write that got no response: the first attempt may still arrive later and undo newer changes or bring back deleted keys. Once all members and tunnels are working again, wait a minute, then check the keys with 'history', or a mirror's destination with 'diff'";

/// Whether a write that got no response is repeated.
///
/// The first copy of such a write can still be waiting in a frozen member, in a follower that is
/// cut off, or in a tunnel, and be applied after later writes. A condition on the written key does
/// not prevent all harm, because a deleted key looks unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Repetition {
    Never,
    /// A late copy changes no key, because a checkpoint key fences it or it only grants a lease.
    Harmless,
    WithWarning,
}

impl Repetition {
    /// Whether the write may be sent again after this error.
    pub(crate) fn allows(self, error: &Error) -> bool {
        is_unreachable(error) || self != Self::Never && error.kind() == Kind::OutcomeUnknown
    }

    /// Reports the error, and waits before the write is sent again. Warns once if the failed
    /// attempt can still do harm.
    pub(crate) async fn prepare(self, connection: &Connection, error: &Error, pause: Duration) {
        if self == Self::WithWarning && error.kind() == Kind::OutcomeUnknown {
            connection.reporter().warn_always_once(LATE_COPY);
        }
        report_and_wait(connection, error, pause).await;
    }
}

/// Whether a call has changed nothing, and can succeed once a member responds.
pub(super) fn is_unreachable(error: &Error) -> bool {
    error.kind() == Kind::Unreachable
}

/// Prints the new causes of the error, and waits before the retry.
pub(super) async fn report_and_wait(connection: &Connection, error: &Error, pause: Duration) {
    connection.report_wait(error);
    sleep(pause).await;
}

/// Repeats the call while no member is reachable, for as long as `retry_policy` allows.
/// `connection` reports the causes.
pub async fn retry_unreachable<T>(
    connection: &Connection,
    retry_policy: RetryPolicy,
    call: impl AsyncFnMut() -> Result<T>,
) -> Result<T> {
    let should_retry = |error: &Error| {
        let should_retry = is_unreachable(error);
        if should_retry {
            connection.report_wait(error);
        }
        should_retry
    };
    retry_while(retry_policy, should_retry, call).await
}

/// Silently retries a write whose late copy is harmless, until a member answers or `timeout` has
/// passed.
pub(crate) async fn retry_repeatable<T>(
    timeout: Duration,
    call: impl AsyncFnMut() -> Result<T>,
) -> Result<T> {
    let policy = RetryPolicy::Native { give_up_after: Some(timeout) };
    retry_while(policy, |error| Repetition::Harmless.allows(error), call).await
}

/// `should_retry` receives each error while `policy` allows another attempt.
async fn retry_while<T>(
    policy: RetryPolicy,
    should_retry: impl Fn(&Error) -> bool,
    mut call: impl AsyncFnMut() -> Result<T>,
) -> Result<T> {
    let start = Instant::now();
    let mut backoff = Backoff::new(RETRY_DELAY);
    loop {
        match call().await {
            Err(error) if policy.allows(start.elapsed()) && should_retry(&error) => {
                sleep(backoff.pause(policy.time_left(start.elapsed()))).await;
            }
            result => return result,
        }
    }
}
