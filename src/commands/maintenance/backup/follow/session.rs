//! One watch of all keys, from the check that it continues a history to the loss of its connection.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::time::timeout;

use crate::backups::changes::{ChangeFile, Position, mark_of};
use crate::base::Reporter;
use crate::base::error::{Error, Result};
use crate::client::request::{KeyRange, WatchRequest};
use crate::client::watcher::{RetryPolicy, Watcher};
use crate::client::{Connection, Event};

/// The wait for the events of a saved revision. After a compaction at a deletion there are none.
const VERIFICATION: Duration = Duration::from_secs(15);
/// The same where a file without a mark is the only loss.
const FIRST_EVENTS: Duration = Duration::from_secs(1);

pub(super) struct Session {
    watcher: Watcher,
    reconnects: Arc<AtomicU64>,
    /// A message that was read for the check.
    first: Option<Received>,
}

pub(super) enum Received {
    /// Whole revisions.
    Events(Vec<Event>),
    Compacted,
    /// The cluster can have been restored meanwhile.
    Reconnected,
}

/// How a session relates to the last file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Start {
    Continued,
    Compacted,
    /// The cluster has another history, or nothing shows that it has the same.
    Unrelated,
}

impl Session {
    /// Watches from the last revision of `tip` if the cluster has the same events there, and else from `position`. None if the
    /// connection was lost meanwhile.
    pub(super) async fn start(
        cluster: &Connection,
        tip: Option<&ChangeFile>,
        position: &Position,
        reporter: &Reporter,
    ) -> Result<Option<(Self, Start)>> {
        let mut start = Start::Unrelated;
        if let Some(tip) =
            tip.filter(|it| position.can_follow(it) && (it.mark != 0 || it.last == 1))
        {
            let session = Self::watch(cluster, tip.last, VERIFICATION, reporter).await?;
            match &session.first {
                Some(Received::Reconnected) => return Ok(None),
                Some(Received::Compacted) => start = Start::Compacted,
                // All histories begin without keys.
                None if tip.last == 1 => return Ok(Some((session, Start::Continued))),
                Some(Received::Events(events)) if has_mark(events, tip) => {
                    return Ok(Some((session, Start::Continued)));
                }
                _ => {}
            }
        }
        let session = Self::watch(cluster, position.revision, FIRST_EVENTS, reporter).await?;
        Ok(Some((session, start)))
    }

    async fn watch(
        cluster: &Connection,
        revision: i64,
        wait: Duration,
        reporter: &Reporter,
    ) -> Result<Self> {
        let mut watcher = Watcher::new(cluster.clone(), reporter.clone(), RetryPolicy::BRIEFLY);
        let reconnects = Arc::default();
        watcher.count_reconnects(Arc::clone(&reconnects));
        watcher.add(WatchRequest {
            range: KeyRange::prefix(""),
            revision,
            prev_kv: false,
            progress_notify: false,
            only: None,
        });
        let mut session = Self {
            watcher,
            reconnects,
            first: None,
        };
        if revision > 1 {
            let first = timeout(wait, session.next()).await.ok().transpose()?;
            session.first =
                first.or_else(|| session.has_reconnected().then_some(Received::Reconnected));
        }
        Ok(session)
    }

    pub(super) fn has_reconnected(&self) -> bool {
        self.reconnects.load(Ordering::Relaxed) > 0
    }

    /// Cancelling the call loses no message.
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
                return Err(canceled(&response.cancel_reason));
            } else if !response.events.is_empty() {
                return Ok(Received::Events(response.events));
            }
        }
    }
}

fn canceled(reason: &str) -> Error {
    Error::failed(format!("the server has ended the watch: {reason}"))
}

pub(super) fn revision_of(event: &Event) -> i64 {
    event.kv.as_ref().map_or(0, |kv| kv.mod_revision)
}

fn has_mark(events: &[Event], tip: &ChangeFile) -> bool {
    let first = events
        .chunk_by(|a, b| revision_of(a) == revision_of(b))
        .next();
    first.is_some_and(|it| it.first().map(revision_of) == Some(tip.last) && mark_of(it) == tip.mark)
}
