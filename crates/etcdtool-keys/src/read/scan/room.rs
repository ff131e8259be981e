//! Limits how far a scan reads ahead of its consumer.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use etcdtool_client::base::output;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

/// The maximum number of bytes to read ahead. The connection buffers some more.
const READ_AHEAD: usize = 4 << 20;
/// Replaces `READ_AHEAD` once the output has stalled, so that the scan can finish before the next
/// compaction.
pub(super) const STALLED_READ_AHEAD: usize = 64 << 20;
/// How often a scan that waits for room checks whether the output has stalled.
const CHECK_INTERVAL: Duration = Duration::from_millis(100);

pub(super) struct Room {
    bytes: Arc<Semaphore>,
    state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Fixed,
    Growable,
    Grown,
    /// The scan had to wait although the room had grown.
    Exhausted,
}

impl Room {
    pub(super) fn fixed() -> Self {
        Self { bytes: Arc::new(Semaphore::new(READ_AHEAD)), state: State::Fixed }
    }

    /// Room that grows if the output stalls.
    pub(super) fn growable() -> Self {
        Self { state: State::Growable, ..Self::fixed() }
    }

    /// Whether stalled output has held up the scan for longer than reading ahead could make up for.
    pub(super) fn is_exhausted(&self) -> bool {
        self.state == State::Exhausted
    }

    /// Waits until there is room for this many bytes. Dropping the permit frees it.
    pub(super) async fn take(&mut self, size: usize) -> Option<OwnedSemaphorePermit> {
        let size = size.clamp(1, READ_AHEAD);
        if self.state == State::Grown && self.bytes.available_permits() < size {
            self.state = State::Exhausted;
        }

        let permits = u32::try_from(size).unwrap_or(u32::MAX);
        let mut acquire = pin!(Arc::clone(&self.bytes).acquire_many_owned(permits));
        while self.state == State::Growable {
            if let Ok(permit) = timeout(CHECK_INTERVAL, &mut acquire).await {
                return permit.ok();
            }
            if output::is_stalled() {
                self.bytes.add_permits(STALLED_READ_AHEAD - READ_AHEAD);
                self.state = State::Grown;
            }
        }
        acquire.await.ok()
    }
}
