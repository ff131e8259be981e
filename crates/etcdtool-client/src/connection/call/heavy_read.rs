//! Keeps a range read at one member while that member answers small reads. The range is then slow
//! because it is large, and each further member would load all of it, too.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::retry::range_request;
use crate::base::error::ServerError;
use crate::connection::Connection;
use crate::connection::open_session::OpenSession;
use crate::rpc::Rpc;

pub(super) struct HeavyRead {
    is_serializable: bool,
    /// The time after which the read would go to another member.
    interval: Duration,
    last_answer: Mutex<Option<Instant>>,
}

impl HeavyRead {
    /// `None` unless the framed request reads a range, and there are other members to spare. The
    /// drop-in sends no probes.
    pub(super) fn of(connection: &Connection, rpc: Rpc, body: &[u8]) -> Option<Self> {
        if !connection.is_native() || connection.shared.endpoints.len() < 2 {
            return None;
        }
        let request = range_request(rpc, body)?;
        (!request.range_end.is_empty()).then(|| Self {
            is_serializable: request.serializable,
            interval: connection.interval(),
            last_answer: Mutex::default(),
        })
    }

    /// Sends small reads to the member. The first is sent after half the interval, so that a failed
    /// member is left as early as without them.
    pub(super) async fn probe(&self, live: &OpenSession) -> ! {
        loop {
            sleep(self.interval / 2).await;
            let read = live.session.read_health_key(live.token.value.clone(), self.is_serializable);
            // etcd checks permissions only when it is ready to read, so a denial counts, too.
            if read.await.err().is_none_or(|error| error.is(ServerError::PermissionDenied)) {
                *self.last_answer() = Some(Instant::now());
            }
        }
    }

    /// Whether a small read has succeeded within the last interval.
    pub(super) fn is_running(&self) -> bool {
        self.last_answer().is_some_and(|time| time.elapsed() < self.interval)
    }

    fn last_answer(&self) -> MutexGuard<'_, Option<Instant>> {
        self.last_answer.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
