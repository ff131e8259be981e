//! Waits for a server that is still starting.

use std::collections::HashSet;
use std::time::Duration;

use tokio::time::{Instant, sleep};

use crate::base::error::{Cause, DialFailure, Kind, Reason};
use crate::connection::Connection;
use crate::connection::member_state::MemberState;
use crate::maintenance;
use crate::{Backoff, Error, Result};

const FIRST_PAUSE: Duration = Duration::from_millis(100);
/// If an attempt with less time than this runs out of time, that says little about the server.
const SHORT_ATTEMPT: Duration = Duration::from_secs(1);
const METRICS_TIMEOUT: Duration = Duration::from_secs(2);

/// Returns once a member responds and has a leader. When the time is up, returns the last
/// attempt's error, or the previous error if the last attempt had less time than that one took.
pub async fn wait_for_server(connection: &Connection) -> Result<()> {
    let mut previous = None;
    let mut defragmenting = HashSet::new();
    let mut backoff = Backoff::new(FIRST_PAUSE);
    loop {
        let start = Instant::now();
        let error = match maintenance::status(connection).await {
            Ok(status) if status.leader != 0 || connection.is_kine().await => return Ok(()),
            Ok(_) => no_leader(),
            Err(error) if is_transient(&error) => error,
            Err(error) if error.kind() == Kind::Refused => {
                match reason_to_wait(connection, &mut defragmenting).await {
                    Some(error) => error,
                    None => return Ok(()),
                }
            }
            // The server is running, so stop waiting. The command itself will report this error.
            Err(_) => return Ok(()),
        };

        let left = connection.deadline.left().unwrap_or_default();
        if left.is_zero() {
            return Err(previous.unwrap_or(error));
        }
        if left <= FIRST_PAUSE {
            return Err(error);
        }

        connection.log_waiting(&format!("waiting for a server: {}", error.reason()));
        let pause = backoff.pause(Some(left));
        let needed = SHORT_ATTEMPT.max(start.elapsed() + FIRST_PAUSE);
        previous = (left < pause + needed).then_some(error);
        connection.leave_endpoint();
        sleep(pause).await;
    }
}

/// Why a member that has refused its status cannot serve requests yet. With authentication, it
/// refuses at once, also without a leader and during a defragmentation.
///
/// `defragmenting` has the endpoints whose last metrics showed a defragmentation. An endpoint stays
/// there if its metrics cannot be read, as in a last attempt that has too little time.
async fn reason_to_wait(
    connection: &Connection,
    defragmenting: &mut HashSet<String>,
) -> Option<Error> {
    let limit = connection.deadline.capped(connection.command_timeout());
    if !connection.has_leader(limit.left().unwrap_or_default()).await {
        return Some(no_leader());
    }

    let endpoint = connection.endpoint()?;
    let limit = connection.deadline.capped(connection.side_timeout(METRICS_TIMEOUT));
    if let Some(Some(metrics)) = limit.limit(connection.metrics_of(&endpoint)).await {
        if metrics.shows_defragmentation() {
            defragmenting.insert(endpoint.clone());
        } else {
            defragmenting.remove(&endpoint);
        }
    }

    defragmenting
        .contains(&endpoint)
        .then(|| Error::new(Kind::Unreachable, MemberState::Defragmenting.description()))
}

fn no_leader() -> Error {
    Error::new(Kind::Unreachable, "the member has no leader").with_reason(Reason::NoQuorum)
}

/// Whether the error may go away once the server has started. A rejection, such as an untrusted
/// certificate, will not.
pub fn is_transient(error: &Error) -> bool {
    let is_rejection = |cause: &Cause| cause.dial.is_some_and(DialFailure::is_rejection);
    let is_rejected = !error.causes().is_empty() && error.causes().iter().all(is_rejection);
    error.kind() == Kind::Unreachable && !is_rejected
}
