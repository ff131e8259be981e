//! Retry helpers for bulk work, which runs longer than a single call's deadline. Each caller
//! resumes in its own way, for as long as its `RetryPolicy` or timeout allows.

use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Error, Result};
use tokio::time::{Instant, sleep};

pub(super) const RETRY_DELAY: Duration = Duration::from_millis(100);

/// Whether a retry can help and is safe: no member was reached, or the response to a repeatable
/// write was lost.
pub(super) fn can_retry(error: &Error, is_repeatable: bool) -> bool {
    match error.kind() {
        Kind::Unreachable => true,
        Kind::OutcomeUnknown => is_repeatable,
        _ => false,
    }
}

/// Prints the new causes of the error, and waits before the retry.
pub(super) async fn report_and_wait(connection: &Connection, error: &Error) {
    connection.report_wait(error);
    sleep(RETRY_DELAY).await;
}

/// Repeats the call while no member is reachable, for as long as `retry_policy` allows.
/// `connection` reports the causes.
pub async fn retry_unreachable<T>(
    connection: &Connection,
    retry_policy: RetryPolicy,
    call: impl AsyncFnMut() -> Result<T>,
) -> Result<T> {
    let should_retry = |error: &Error, elapsed| {
        let should_retry = can_retry(error, false) && retry_policy.allows(elapsed);
        if should_retry {
            connection.report_wait(error);
        }
        should_retry
    };
    retry_while(should_retry, call).await
}

/// Silently retries a write that is safe to apply twice, until a member answers or `timeout` has
/// passed.
pub(crate) async fn retry_repeatable<T>(
    timeout: Duration,
    call: impl AsyncFnMut() -> Result<T>,
) -> Result<T> {
    retry_while(|error, elapsed| can_retry(error, true) && elapsed < timeout, call).await
}

/// `should_retry` receives each error, and the time since the first attempt.
async fn retry_while<T>(
    should_retry: impl Fn(&Error, Duration) -> bool,
    mut call: impl AsyncFnMut() -> Result<T>,
) -> Result<T> {
    let start = Instant::now();
    loop {
        match call().await {
            Err(error) if should_retry(&error, start.elapsed()) => sleep(RETRY_DELAY).await,
            result => return result,
        }
    }
}
