//! Waits for a server that is still starting.

use std::time::Duration;

use tokio::time::sleep;

use crate::base::error::{Kind, Stage};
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
            Ok(_) => Error::new(Kind::Unreachable, "the member has no leader"),
            Err(error) if can_pass(&error) => error,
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

/// Whether the error may go away once the server has started. A TLS error, such as an untrusted
/// certificate, will not.
pub fn can_pass(error: &Error) -> bool {
    let causes = error.causes();
    let is_tls = !causes.is_empty() && causes.iter().all(|cause| cause.stage == Stage::Tls);
    error.kind() == Kind::Unreachable && !is_tls
}
