//! Waits for a server that is still starting.

use std::time::Duration;

use tokio::time::sleep;

use crate::base::error::{Cause, DialFailure, Kind};
use crate::connection::Connection;
use crate::maintenance;
use crate::{Error, Result};

const INTERVAL: Duration = Duration::from_millis(100);
/// If an attempt with less time than this runs out of time, that says little about the server.
const SHORT_ATTEMPT: Duration = Duration::from_secs(1);

/// Returns once a member responds and has a leader. When the time is up, returns the last
/// attempt's error, or the previous error if the last attempt had too little time.
pub async fn wait_for_server(connection: &Connection) -> Result<()> {
    let mut previous = None;
    loop {
        let error = match maintenance::status(connection).await {
            Ok(status) if status.leader != 0 || connection.is_kine().await => return Ok(()),
            Ok(_) => no_leader(),
            Err(error) if can_pass(&error) => error,
            // With authentication, the status is refused whether or not the member has a leader.
            Err(error) if error.kind() == Kind::Refused => {
                let within = connection.deadline.capped(connection.command_timeout());
                if connection.has_leader(within.left().unwrap_or_default()).await {
                    return Ok(());
                }
                no_leader()
            }
            // The server is running, so stop waiting. The command itself will report this error.
            Err(_) => return Ok(()),
        };

        let left = connection.deadline.left().unwrap_or_default();
        if left.is_zero() {
            return Err(previous.unwrap_or(error));
        }
        if left <= INTERVAL {
            return Err(error);
        }

        connection.log_waiting(&format!("waiting for a server: {}", error.reason()));
        previous = (left < SHORT_ATTEMPT).then_some(error);
        connection.leave_endpoint();
        sleep(INTERVAL).await;
    }
}

fn no_leader() -> Error {
    Error::new(Kind::Unreachable, "the member has no leader")
}

/// Whether the error may go away once the server has started. A rejection, such as an untrusted
/// certificate, will not.
pub fn can_pass(error: &Error) -> bool {
    let is_rejection = |cause: &Cause| cause.dial.is_some_and(DialFailure::is_rejection);
    let is_rejected = !error.causes().is_empty() && error.causes().iter().all(is_rejection);
    error.kind() == Kind::Unreachable && !is_rejected
}
