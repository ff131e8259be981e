//! One watch of all keys. It starts by checking that it continues the saved timeline, and ends when
//! its connection is lost.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use etcdtool_backups::changes::follow::{FollowState, Start, WatchedRevision};
use etcdtool_client::base::Reporter;
use etcdtool_client::base::error::ServerError;
use etcdtool_client::cluster::Position;
use etcdtool_client::kv::{GetRequest, HEALTH_KEY, KeyRange};
use etcdtool_client::watch::{ProxyHandling, RetryPolicy, WatchRequest, WatchResponse, Watcher};
use etcdtool_client::{Connection, Result, refusal};
use etcdtool_keys::{ScanOptions, count_keys};
use tokio::time::timeout;

/// How long to wait for the events of the last saved revision. None arrive if that revision had
/// only deletions and was compacted.
const VERIFICATION: Duration = Duration::from_secs(15);
/// How long to wait for a new watch's first events. If none arrive, the first file merely lacks a
/// fingerprint.
const FIRST_EVENTS: Duration = Duration::from_secs(1);

pub(super) struct Session {
    watcher: Watcher,
    reconnects: Arc<AtomicU64>,
    /// The first message, read ahead by `start` and not yet returned by `next`.
    first: Option<Received>,
    /// The last revision of a fragment, which can continue in the next one.
    partial: Option<WatchedRevision>,
    /// The member's revision when it sent the last message.
    member_revision: i64,
}

pub(super) enum Received {
    /// One or more complete revisions.
    Revisions(Vec<WatchedRevision>),
    Compacted,
    /// The watch has reconnected, so the cluster may have been restored in the meantime.
    Reconnected,
}

impl Session {
    /// Resumes from the last saved revision if the cluster has the same events there, and otherwise
    /// watches from `position`. Returns `None` if the connection was lost in the meantime.
    pub(super) async fn start(
        cluster: &Connection,
        state: &FollowState,
        position: &Position,
        reporter: &Reporter,
    ) -> Result<Option<(Self, Start)>> {
        let resumed = state.resume_revision(position);
        let mut start = resumed.err().unwrap_or(Start::Unrelated);
        // A cluster that has never been written to sends no events, so don't wait for any.
        let is_empty = position.revision == 1;

        if let Ok(revision) = resumed {
            let wait = (!is_empty).then_some(VERIFICATION);
            let session = Self::watch(cluster, revision, wait, reporter).await?;
            match &session.first {
                Some(Received::Reconnected) => return Ok(None),
                Some(Received::Compacted) => start = Start::Compacted,
                None if is_empty => return Ok(Some((session, Start::Continued))),
                Some(Received::Revisions(revisions)) => match revisions.first() {
                    Some(first) if state.is_continued_by(first) => {
                        return Ok(Some((session, Start::Continued)));
                    }
                    // Every revision has events, so a skipped revision means that a compaction has
                    // removed its deletions.
                    Some(first) if first.number > revision => start = Start::Compacted,
                    Some(_) if is_compacted(revision - 1, cluster).await? => {
                        start = Start::Compacted
                    }
                    _ => {}
                },
                None if position.revision == revision => start = Start::Compacted,
                None => {}
            }
        }

        let wait = (!is_empty).then_some(FIRST_EVENTS);
        // Skip a partly compacted revision, because its remaining events would give it a different
        // fingerprint.
        let is_partial = start == Start::Compacted && resumed == Ok(position.revision);
        let first = position.revision + i64::from(is_partial);
        let session = Self::watch(cluster, first, wait, reporter).await?;
        Ok(Some((session, start)))
    }

    async fn watch(
        cluster: &Connection,
        revision: i64,
        wait: Option<Duration>,
        reporter: &Reporter,
    ) -> Result<Self> {
        let mut watcher = Watcher::new(cluster.clone(), reporter.clone(), RetryPolicy::BRIEFLY);
        let reconnects = Arc::default();
        watcher.count_reconnects(Arc::clone(&reconnects));
        watcher.divide_revisions();
        watcher.expect_proxy(ProxyHandling::Resume);
        watcher.add(WatchRequest {
            range: KeyRange::prefix(""),
            revision,
            prev_kv: false,
            progress_notify: false,
            only: None,
        });
        let mut session =
            Self { watcher, reconnects, first: None, partial: None, member_revision: 0 };
        if let Some(wait) = wait {
            session.first = match timeout(wait, session.next()).await {
                Ok(received) => Some(received?),
                Err(_) if session.has_reconnected() => Some(Received::Reconnected),
                Err(_) => None,
            };
        }
        Ok(session)
    }

    pub(super) fn has_message(&self) -> bool {
        self.first.is_some()
    }

    pub(super) fn has_reconnected(&self) -> bool {
        self.reconnects.load(Ordering::Relaxed) > 0
    }

    /// Waits for the next complete revisions. Cancel-safe: no message is lost.
    pub(super) async fn next(&mut self) -> Result<Received> {
        if let Some(first) = self.first.take() {
            return Ok(first);
        }
        loop {
            let response = self.watcher.next().await?.response;
            if self.has_reconnected() {
                return Ok(Received::Reconnected);
            } else if response.compact_revision > 0 {
                return Ok(Received::Compacted);
            } else if response.canceled {
                let reason = &response.cancel_reason;
                return Err(refusal("watching failed", self.watcher.endpoint(), reason));
            }
            let revisions = self.whole_revisions(&response);
            if !revisions.is_empty() {
                return Ok(Received::Revisions(revisions));
            }
        }
    }

    fn whole_revisions(&mut self, response: &WatchResponse) -> Vec<WatchedRevision> {
        let mut revisions: Vec<_> = self.partial.take().into_iter().collect();
        let now = response.header.map_or(0, |it| it.revision);
        let before = std::mem::replace(&mut self.member_revision, now);
        for event in &response.events {
            let (number, lease) =
                event.kv.as_ref().map_or((0, 0), |it| (it.mod_revision, it.lease));
            if revisions.last().is_none_or(|it| it.number != number) {
                revisions.push(WatchedRevision {
                    number,
                    is_first_of_read: revisions.is_empty() && (number < now || number <= before),
                    ..WatchedRevision::default()
                });
            }
            if let Some(revision) = revisions.last_mut() {
                revision.events.add(event);
                if lease != 0 {
                    revision.leases.push(lease);
                }
            }
        }
        if response.fragment {
            self.partial = revisions.pop();
        }
        revisions
    }
}

/// Whether a compaction may have removed deletions from this revision. Before 3.6, etcd resumes a
/// watch at the compacted revision itself, and silently omits its deletions. That can't have
/// happened if the previous revision is still readable.
pub(super) async fn may_lack_deletions(
    revision: &WatchedRevision,
    cluster: &Connection,
) -> Result<bool> {
    Ok(revision.is_first_of_read && is_compacted(revision.number - 1, cluster).await?)
}

async fn is_compacted(revision: i64, cluster: &Connection) -> Result<bool> {
    let request = GetRequest { revision, ..GetRequest::of(KeyRange::single(HEALTH_KEY)) };
    match count_keys(cluster.clone(), request, ScanOptions::relaxed(cluster).timeout).await {
        Err(error) if error.is(ServerError::Compacted) => Ok(true),
        counted => counted.map(|_| false),
    }
}
