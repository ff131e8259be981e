//! Retries of work on many keys, which outlasts the deadline of a single call. Each caller resumes in its own way, for as long
//! as its `RetryPolicy` or timeout allows.

use std::time::Duration;

use etcdtool_client::Connection;
use etcdtool_client::base::error::{Error, Kind, Result};
use etcdtool_client::watch::RetryPolicy;
use tokio::time::{Instant, sleep};

pub(super) const RETRY_DELAY: Duration = Duration::from_millis(100);

/// Whether a retry can help and is safe: no member was reached, or the response to a repeatable write was lost.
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

/// Repeats the call while no member is reachable, for as long as `retry_policy` allows. `connection` reports the causes.
pub async fn retry_unreachable<T>(
    connection: &Connection,
    retry_policy: RetryPolicy,
    mut call: impl AsyncFnMut() -> Result<T>,
) -> Result<T> {
    let start = Instant::now();
    loop {
        match call().await {
            Err(error) if can_retry(&error, false) && retry_policy.allows(start.elapsed()) => {
                report_and_wait(connection, &error).await;
            }
            result => return result,
        }
    }
}
