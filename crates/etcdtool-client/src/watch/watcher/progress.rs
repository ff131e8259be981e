//! Advances the position of idle watches, so that they can resume even if a compaction happened
//! while they were connected.
//!
//! etcd's own progress notifications come every 10 minutes (etcd's
//! server/etcdserver/api/v3rpc/watch.go, `progressReportInterval`), but Kubernetes compacts every
//! 5. So the watcher also requests them.

use std::time::Duration;

use etcd_client::proto::PbResponseHeader;
use tokio::time::Instant;

use super::{Watch, WatchNumber, Watcher};
use crate::cluster::has_fix;

/// From these versions on, a member sends progress only after all earlier events (etcd's
/// server/storage/mvcc/watchable_store.go, `progressIfSync`); on older ones, progress may overtake
/// events. etcd's changelog names 3.4.25 and 3.5.8 for the fix. Ours are later, to be safe.
const ORDERED_SINCE: [[u32; 3]; 3] = [[3, 4, 31], [3, 5, 13], [3, 6, 0]];
const INTERVAL: Duration = Duration::from_secs(5);
/// The polling interval doubles up to this limit while requests go unanswered or cannot be sent.
const MAX_INTERVAL: Duration = Duration::from_mins(5);
/// Kept short, because events are held up while the status is requested.
const STATUS_TIMEOUT: Duration = Duration::from_secs(1);

/// The state of progress polling on one stream.
pub(super) struct Polling {
    pub(super) due: Instant,
    interval: Duration,
    /// The ID of the stream's member, once its version is known to send progress after all events.
    pub(super) ordered_member: Option<u64>,
}

impl Polling {
    pub(super) fn new() -> Self {
        Self { due: Instant::now() + INTERVAL, interval: INTERVAL, ordered_member: None }
    }
}

impl Watcher {
    /// Polls for progress to keep idle watches up to date, without returning messages for it. Do
    /// not combine with [`Watcher::request_progress`], because the responses cannot be told apart.
    pub fn follow_progress(&mut self) {
        self.polling = Some(Polling::new());
    }

    /// Makes the next call of [`Watcher::next`] request progress at once.
    pub fn poll_progress_now(&mut self) {
        if let Some(polling) = &mut self.polling {
            polling.due = Instant::now();
        }
    }

    /// Whether a watch may still get events up to `revision`; none if the member cannot report its
    /// progress reliably.
    pub fn has_pending_events(&self, revision: i64) -> Option<bool> {
        let mut watches = self.watches.iter().flatten();
        if self.ready.is_empty() && watches.all(|watch| watch.resume_revision() > revision) {
            return Some(false);
        }
        // No event is read during the check for the proxy, so silence means nothing yet.
        if self.proxy_check.is_some() {
            return Some(true);
        }
        self.polling.as_ref()?.ordered_member.map(|_| true)
    }

    /// The revision before which [`Watcher::next`] has returned all events of a watch; none while
    /// messages are waiting.
    pub fn next_revision(&self, number: WatchNumber) -> Option<i64> {
        let watch = self.watches.get(number)?.as_ref()?;
        self.ready.is_empty().then_some(watch.next_revision)
    }

    pub(super) async fn poll_progress(&mut self) {
        let Some(polling) = &mut self.polling else {
            return;
        };
        polling.due = Instant::now() + polling.interval;
        polling.interval = MAX_INTERVAL.min(polling.interval * 2);
        let allowed = self.connection.side_timeout(STATUS_TIMEOUT);
        // Poll only real members, because the gRPC proxy logs each progress request as an error
        // (etcd's server/proxy/grpcproxy/watch.go, `recvLoop`), and old versions crash.
        if polling.ordered_member.is_none() && self.connection.is_member(allowed).await {
            let status = self.connection.status_of_member(allowed).await;
            let status = status.filter(|status| has_fix(&status.version, &ORDERED_SINCE));
            polling.ordered_member = status.and_then(|status| Some(status.header?.member_id));
        }
        if polling.ordered_member.is_some()
            && let Some(stream) = &self.stream
        {
            stream.ask_progress();
        }
    }

    /// Handles the response to a request for progress.
    pub(super) fn advance_all(&mut self, header: &PbResponseHeader) {
        let Some(polling) = &mut self.polling else {
            return;
        };
        if polling.ordered_member != Some(header.member_id) {
            return;
        }
        polling.due = Instant::now() + INTERVAL;
        polling.interval = INTERVAL;
        for watch in self.watches.iter_mut().flatten() {
            watch.advance_to(header.revision);
        }
    }
}

impl Watch {
    fn advance_to(&mut self, revision: i64) {
        // Skip a new watch: its confirmation can overtake the response to an earlier progress
        // request, which does not cover it.
        let is_covered = self.id.is_some() && revision > self.uncovered_until;
        if is_covered && self.returned == 0 && revision >= self.resume_revision() {
            self.next_revision = revision.saturating_add(1);
        }
    }
}
