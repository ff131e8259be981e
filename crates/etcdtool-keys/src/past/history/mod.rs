//! Reads the key changes that the cluster still holds, oldest first.
//!
//! If the history was never compacted, a watch from the first revision returns every change.
//! Otherwise the keys as of the compacted revision come first, because etcd keeps each key's last
//! write. The history ends at the revision that was current when reading started.
//!
//! A watch never signals that it has caught up, and progress notifications do not help: depending
//! on the server, they overtake events or never arrive. But a member sends past events in batches
//! of 1,000 revisions, so a smaller batch is the last one. If no batch arrives, `silence.rs` checks
//! whether one is still to be expected.

mod chosen;
mod file;
mod saved;
mod silence;

use std::time::Duration;

use etcd_client::proto::PbResponseHeader;
use etcd_client::{SortOrder, SortTarget};
use tokio::time::{sleep, timeout};

pub use self::chosen::{ChosenTimeline, NeededSnapshots, Start};
pub use self::file::each_change_in;
pub use self::saved::SavedHistory;
use etcdtool_client::base::error::{Kind, ServerError, Stage};
use etcdtool_client::base::no_response_within;
use etcdtool_client::cluster::{Listing, list_members};
use etcdtool_client::kv::{GetRequest, KeyRange, Sort};
use etcdtool_client::watch::{
    self, Event, Message, RetryPolicy, WatchNumber, WatchRequest, Watcher,
};
use etcdtool_client::{Connection, Error, Result, refusal};

use self::silence::Silence;
use crate::{ReadMode, Scan, ScanOptions};

const FAILED: &str = "reading the history failed";
/// The number of revisions in a full batch, minus the first one, which the watcher may have
/// dropped.
const FULL_BATCH: usize = 999;
/// The time after which a watch counts as silent. Members look for past events ten times a second.
const PAUSE: Duration = Duration::from_millis(200);
/// How often to retry reading the keys as of a compaction. It is limited, because a cluster may
/// compact faster than a slow link can follow.
const MAX_SCAN_RETRIES: u32 = 3;
/// The watch on the requested range. Watches with higher numbers are markers (see `silence.rs`).
const RANGE: WatchNumber = 0;

pub struct History {
    connection: Connection,
    range: KeyRange,
    prev_kv: bool,
    /// Whether the history begins with the last writes before a compaction.
    has_compacted: bool,
    watcher: Watcher,
    /// The scan of the keys as of the compacted revision, while it is in progress.
    compacted: Option<Scan>,
    scan_retries: u32,
    compact_revision: i64,
    /// The response header from the start. The history ends at its revision.
    header: PbResponseHeader,
    /// The first revision that has not been returned completely.
    next_revision: i64,
    batch: Batch,
}

/// How much of the current batch has arrived.
#[derive(Default)]
struct Batch {
    revisions: usize,
    last_revision: i64,
}

impl History {
    /// Reads the changes from `first` on. The connection must have no deadline.
    pub async fn start(
        connection: Connection,
        range: KeyRange,
        first: i64,
        prev_kv: bool,
    ) -> Result<Self> {
        let header = watch::now(&connection.with_command_timeout(), &range).await?;
        let mut history = Self {
            watcher: new_watcher(&connection),
            connection,
            range,
            prev_kv,
            has_compacted: true,
            compacted: None,
            scan_retries: 0,
            compact_revision: 0,
            header,
            next_revision: 0,
            batch: Batch::default(),
        };
        // Revision 1 never has a write, so start at 2.
        history.watch(first.max(2));
        Ok(history)
    }

    /// Reads the changes since `first` or since the last compaction, whichever is later, with their
    /// previous values.
    pub async fn uncompacted(connection: Connection, range: KeyRange, first: i64) -> Result<Self> {
        let mut history = Self::start(connection, range, first, true).await?;
        history.has_compacted = false;
        Ok(history)
    }

    /// Starts a new watch at `revision`. Each batch needs its own stream, because after the first
    /// batch etcd's gRPC proxy merges the watch with another client's watch and drops the remaining
    /// batches.
    fn watch(&mut self, revision: i64) {
        self.watcher = new_watcher(&self.connection);
        // Older members leave out a deletion at the compacted revision, so the history begins after
        // it.
        if self.has_compacted {
            self.watcher.require_all_events();
        }
        self.watcher.add(WatchRequest {
            range: self.range.clone(),
            revision,
            prev_kv: self.prev_kv,
            progress_notify: false,
            only: None,
        });
        self.next_revision = revision;
        self.batch = Batch::default();
    }

    /// The revision of the last compaction that removed requested changes; 0 if there was none.
    pub fn compact_revision(&self) -> i64 {
        self.compact_revision
    }

    /// The response header. The history ends at its revision.
    pub fn header(&self) -> PbResponseHeader {
        self.header
    }

    /// Returns the next events, or `None` after the last one. One revision's events may be split
    /// across calls.
    pub async fn next(&mut self) -> Result<Option<Vec<Event>>> {
        loop {
            if let Some(scan) = &mut self.compacted {
                let Some(chunk) = scan.next().await? else {
                    self.compacted = None;
                    continue;
                };
                if chunk.is_empty() {
                    continue;
                }
                let events = chunk.pairs().map(|pair| {
                    let kv = Some(pair?.into());
                    Ok(Event { kv, ..Event::default() })
                });
                return events.collect::<Result<_>>().map(Some);
            }

            if self.next_revision > self.header.revision {
                return Ok(None);
            }
            let limit = ScanOptions::relaxed(&self.connection).timeout;
            let message = timeout(limit, Box::pin(self.next_message())).await;
            match message.map_err(|_| self.timed_out(limit))?? {
                None => self.next_revision = i64::MAX,
                Some(message) if message.response.canceled => self.restart(&message).await?,
                Some(message) => {
                    let events = self.take_events(message);
                    if !events.is_empty() {
                        return Ok(Some(events));
                    }
                }
            }
        }
    }

    /// The next message for the range, or `None` if there are no more changes.
    async fn next_message(&mut self) -> Result<Option<Message>> {
        if self.batch.revisions > 0 {
            return self.message_of(RANGE).await.map(Some);
        }

        let revisions = self.next_revision..=self.header.revision;
        let silence = async {
            sleep(PAUSE).await;
            let is_proxy = is_proxy(&self.connection).await?;
            let silence = silence::explain(&self.connection, &self.range, revisions, !is_proxy);
            Ok::<_, Error>((silence.await?, is_proxy))
        };
        let (silence, is_proxy) = tokio::select! {
            biased;
            message = self.watcher.next() => return message.map(Some),
            silence = silence => silence?,
        };

        match silence {
            Silence::NoChanges => Ok(None),
            Silence::Changes | Silence::Compacted if is_proxy => {
                self.message_through_proxy().await.map(Some)
            }
            Silence::Changes => self.message_of(RANGE).await.map(Some),
            Silence::Compacted => {
                self.watch(self.next_revision);
                self.message_of(RANGE).await.map(Some)
            }
            Silence::Unknown(marker) => {
                for marker in [marker.clone(), marker] {
                    let number = self.watcher.add(marker);
                    let message = self.message_of(number).await?;
                    if message.watch == RANGE {
                        return Ok(Some(message));
                    }
                    if message.response.canceled {
                        self.compaction_of(&message)?;
                    }
                }
                Ok(None)
            }
        }
    }

    /// Waits for a message through a gRPC proxy, and restarts the watch if none arrives. The proxy
    /// may have merged the watch with another client's watch that a compaction ended. That dead
    /// watch lasts while any client is attached, so detach for a random time.
    async fn message_through_proxy(&mut self) -> Result<Message> {
        let mut wait = PAUSE;
        loop {
            if let Ok(message) = timeout(wait, self.watcher.next()).await {
                return message;
            }
            self.watch(self.next_revision);
            sleep(PAUSE.mul_f64(10.0 * fastrand::f64())).await;
            wait = wait.mul_f64(1.5);
        }
    }

    /// The next message for `watch` or for the range's watch.
    async fn message_of(&mut self, watch: WatchNumber) -> Result<Message> {
        loop {
            let message = self.watcher.next().await?;
            if [watch, RANGE].contains(&message.watch) {
                return Ok(message);
            }
        }
    }

    fn take_events(&mut self, message: Message) -> Vec<Event> {
        let mut response = message.response;
        let end = self.header.revision;
        let revision = |event: &Event| event.kv.as_ref().map_or(0, |kv| kv.mod_revision);
        for revision in response.events.iter().map(revision) {
            self.batch.revisions += usize::from(revision != self.batch.last_revision);
            self.batch.last_revision = revision;
        }
        self.next_revision = message.next_after;
        if !response.fragment && !response.events.is_empty() {
            let has_end = response.header.is_some_and(|it| it.revision >= end);
            if has_end && self.batch.revisions < FULL_BATCH {
                self.next_revision = i64::MAX;
            } else {
                self.watch(message.next_after);
            }
        }
        response.events.retain(|event| revision(event) <= end);
        response.events
    }

    /// Returns the compaction revision that cancelled a watch. Fails if the watch was cancelled for
    /// another reason.
    fn compaction_of(&self, ended: &Message) -> Result<i64> {
        let response = &ended.response;
        match response.compact_revision {
            0 => Err(refusal(FAILED, self.watcher.endpoint(), &response.cancel_reason)),
            compacted => Ok(compacted),
        }
    }

    /// Continues after a compaction.
    async fn restart(&mut self, ended: &Message) -> Result<()> {
        let compacted = self.compaction_of(ended)?;
        self.compact_revision = compacted;
        self.header.revision = self.header.revision.max(compacted);
        if !self.has_compacted {
            // kine refuses to watch from the compacted revision, so start one later there.
            self.watch(compacted + i64::from(self.connection.is_kine().await));
            return Ok(());
        }
        self.watch(compacted.saturating_add(1));
        let request = GetRequest {
            revision: compacted,
            mod_revision: (ended.next_revision, 0),
            sort: Sort { target: SortTarget::Mod, order: SortOrder::Ascend },
            ..GetRequest::of(self.range.clone())
        };
        let options = ScanOptions::relaxed(&self.connection).with_mode(ReadMode::SingleCall);
        match Scan::start(self.connection.clone(), request, options).await {
            // Another compaction came first, so watch again to learn its revision.
            Err(error)
                if error.is(ServerError::Compacted) && self.scan_retries < MAX_SCAN_RETRIES =>
            {
                self.scan_retries += 1;
                self.watch(ended.next_revision);
            }
            scan => self.compacted = Some(scan?),
        }
        Ok(())
    }

    fn timed_out(&self, limit: Duration) -> Error {
        let message = format!("{FAILED} at revision {}", self.next_revision);
        let reason = no_response_within(limit);
        Error::new(Kind::Unreachable, message)
            .cause(Stage::Timeout, self.watcher.endpoint(), reason)
            .hint("start at a later --rev, or increase --command-timeout")
    }
}

/// Whether the endpoint is a gRPC proxy or kine. Neither puts a cluster ID in its member list, and
/// neither supports markers.
async fn is_proxy(connection: &Connection) -> Result<bool> {
    let members = list_members(&connection.with_command_timeout(), Listing::Local).await?;
    Ok(members.header.is_none_or(|header| header.cluster_id == 0))
}

fn new_watcher(connection: &Connection) -> Watcher {
    let reporter = connection.reporter().clone();
    let mut watcher = Watcher::new(connection.clone(), reporter, RetryPolicy::BRIEFLY);
    watcher.divide_revisions();
    watcher
}
