//! Detects changes that a watch would miss: deletions at a compacted revision, and restores of the
//! cluster.
//!
//! Since etcd 3.6, a deletion at exactly the compacted revision is sent. 3.5.18 and 3.4.36 send it
//! too, but early patch releases silently drop it (etcd 3.5.12's server/mvcc/key_index.go,
//! `compact`). So a watch that must not miss it starts one revision earlier, at a revision that it
//! has already seen. If the member refuses because its history begins at the next revision (etcd's
//! server/storage/mvcc/watcher_group.go, `chooseAll`), the watch continues only if the member has
//! 3.6 or later. Otherwise it ends as after any compaction.
//!
//! A cluster that was restored from a snapshot reuses revisions that were already seen for
//! different changes.

use std::time::Duration;

use etcd_client::proto::PbResponseHeader;
use tokio::time::{Instant, timeout};

use super::{Message, Watch, WatchNumber, Watcher, Witness, current_state, reconnect};
use crate::base::error::Kind;
use crate::cluster::{Break, Continuity, Position, version_numbers};
use crate::kv::KeyRange;
use crate::maintenance::status;
use crate::watch::WatchResponse;
use crate::{CallError, Result};

/// The first version that sends a deletion at the compacted revision. Some older patch releases do
/// too; treating them as old costs a comparison of all keys. After an upgrade, a deletion that the
/// older version dropped is still missed.
const DELETIONS_SENT_SINCE: [u32; 2] = [3, 6];

const CHECK_INTERVAL: Duration = Duration::from_secs(5);
/// Kept short, because events are held up during a check.
const CHECK_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) struct AtCompaction {
    pub(super) watch: WatchNumber,
    pub(super) refusal: WatchResponse,
}

impl Watcher {
    /// Ends watches, as after any compaction, if the member may have dropped a deletion. Watches
    /// that resume after a lost connection always do this, except in drop-in mode.
    pub fn require_all_events(&mut self) {
        self.needs_all_events = true;
    }

    pub(super) async fn resolve_compaction(&mut self) -> Result<()> {
        let Some(AtCompaction { refusal, .. }) = &self.at_compaction else {
            return Ok(());
        };

        let member = |header: Option<PbResponseHeader>| header.map(|header| header.member_id);
        let sends_deletions = match status(&self.connection.with_command_timeout()).await {
            Ok(status) => {
                let is_same = member(status.header) == member(refusal.header);
                is_same && version_numbers(&status.version)[..] >= DELETIONS_SENT_SINCE[..]
            }
            // Reconnect instead of ending the watch, because another member may have more history.
            Err(error) if error.kind() == Kind::Unreachable => {
                return self.reconnect(reconnect::ended()).await;
            }
            Err(_) => false,
        };

        let Some(AtCompaction { watch, refusal }) = self.at_compaction.take() else {
            return Ok(());
        };
        match self.watch(watch) {
            // Request the watch again on the same stream, so that it goes to the member whose
            // version was checked.
            Some(resumed) if sends_deletions => {
                resumed.is_exact = true;
                resumed.id = None;
                self.confirmed_before = self.confirmed_before.min(watch);
            }
            Some(_) => self.end(watch, refusal),
            None => {}
        }
        Ok(())
    }

    pub fn is_rolled_back(&self) -> bool {
        self.is_rolled_back
    }

    /// Records the header of a watch confirmation, and schedules a rollback check if needed. If the
    /// surplus is tracked, each reconnect needs one, because a restore that raises the revision
    /// shows only in the surplus.
    pub(super) fn note_state(&mut self, header: &PbResponseHeader) {
        let position = Position::from(header);
        let may_be_raised = self.loss.is_some() && self.furthest.min_surplus.is_some();
        self.needs_rollback_check |=
            self.policy.is_native() && (may_be_raised || position.has_left(&self.furthest));
        if !self.needs_rollback_check {
            self.furthest.advance(&position);
        }
    }

    /// Fails if the whole cluster was rolled back, as opposed to only this member lagging.
    pub(super) async fn check_rollback(&mut self) -> std::result::Result<(), CallError> {
        let Some(watch) = self.watches.iter().flatten().next() else {
            return Ok(());
        };
        let range = &watch.request.range;
        let mut now = Position::from(&current_state(&self.connection, range).await?);
        let has_surplus = self.furthest.min_surplus.is_some();
        // Read the full position, because only the member's status has the surplus and shows
        // whether a lower term is current.
        if has_surplus || now.continues(&self.furthest) == Continuity::No(Break::Term) {
            let exact = Box::pin(Position::ask_for(&self.connection, range)).await;
            now = exact.map_err(|_| reconnect::ended())?;
            // Drop a surplus that was not tracked before, because it would turn on the periodic
            // checks.
            if !has_surplus {
                now.min_surplus = None;
            }
        }
        let missing = Box::pin(self.missing_write()).await.map_err(|_| reconnect::ended())?;
        self.needs_rollback_check = false;
        self.compare(&now, missing)
    }

    /// Returns a witness with a write that the watcher has seen but the cluster does not have.
    async fn missing_write(&mut self) -> Result<Option<Witness>> {
        for witness in self.unchecked.iter().chain(&self.witness) {
            if witness.is_missing_in(&self.connection).await? {
                return Ok(Some(witness.clone()));
            }
        }
        self.unchecked = None;
        Ok(None)
    }

    /// Adds writes that the caller has seen in this timeline.
    pub fn expect_write(&mut self, witness: Option<&Witness>) {
        Witness::note(&mut self.witness, witness);
    }

    /// The newest writes so far, for a caller that saves its position.
    pub fn witness(&self) -> Option<&Witness> {
        self.witness.as_ref()
    }

    /// Records the message's newest writes, but only if the surplus is tracked, which enables the
    /// check after a reconnect.
    pub(super) fn keep_witness(&mut self, message: &Message) {
        if self.furthest.min_surplus.is_none() || message.response.fragment {
            return;
        }
        // Keep the old witness until the next check: a proxy reconnects silently, so newer writes
        // may be from another timeline.
        if self.is_proxy == Some(true) && self.unchecked.is_none() {
            self.unchecked.clone_from(&self.witness);
        }
        let request =
            self.watches.get(message.watch).and_then(Option::as_ref).map(|watch| &watch.request);
        let whole = request.filter(|request| request.only.is_none());
        Witness::note_message(&mut self.witness, message, whole.map(|request| &request.range));
    }

    /// Fails if the cluster's timeline differs from the events seen so far. A restore that raises
    /// the revision can look like a compaction, so call this before continuing after one.
    pub async fn check_timeline(&mut self, range: &KeyRange) -> Result<()> {
        Ok(self.check_briefly(range).await?)
    }

    /// When the next periodic check is due. Checks keep the surplus up to date, and detect a
    /// restore behind a proxy, which reconnects silently (etcd's
    /// server/proxy/grpcproxy/watch_broadcast.go, `newWatchBroadcast`).
    pub(super) fn next_check(&self) -> Option<Instant> {
        let is_needed = self.furthest.min_surplus.is_some() || self.is_proxy == Some(true);
        is_needed.then(|| self.checked + CHECK_INTERVAL)
    }

    pub(super) async fn check_if_due(&mut self) -> std::result::Result<(), CallError> {
        let Some(watch) = self.watches.iter().flatten().next() else {
            return Ok(());
        };
        let is_due = self.next_check().is_some_and(|due| due <= Instant::now());
        if !is_due {
            return Ok(());
        }
        let range = watch.request.range.clone();
        self.check_briefly(&range).await
    }

    /// Checks the timeline with a short timeout. Failed calls are ignored, because the stream
    /// itself detects a failed member.
    async fn check_briefly(&mut self, range: &KeyRange) -> std::result::Result<(), CallError> {
        let ask = Position::ask_for(&self.connection, range);
        let allowed = self.connection.side_timeout(CHECK_TIMEOUT);
        let now = timeout(allowed, Box::pin(ask)).await;
        let mut missing = None;
        // Only a proxy needs this. Without one, a restore breaks the connection, and the writes are
        // compared on reconnect.
        if self.is_proxy == Some(true) {
            let found = timeout(allowed, Box::pin(self.missing_write())).await;
            missing = found.ok().and_then(Result::ok).flatten();
        }
        self.checked = Instant::now();
        match now {
            Ok(Ok(now)) => self.compare(&now, missing),
            Ok(Err(_)) | Err(_) => Ok(()),
        }
    }

    fn compare(
        &mut self,
        now: &Position,
        missing: Option<Witness>,
    ) -> std::result::Result<(), CallError> {
        let has_left = now.has_left(&self.furthest);
        self.is_rolled_back = has_left || missing.is_some();
        if has_left {
            return Err(reconnect::rolled_back(self.furthest.revision, now.revision));
        }
        if let Some(witness) = missing {
            return Err(reconnect::other_timeline(witness.reason()));
        }
        self.furthest.advance(now);
        Ok(())
    }

    /// The best known lower bound on the cluster's surplus (raft index minus revision). Callers
    /// save it to detect a restore.
    pub fn min_surplus(&self) -> Option<i64> {
        self.furthest.min_surplus
    }
}

impl Watch {
    /// Whether the watch was refused as compacted only because it started one revision early.
    pub(super) fn is_at_compaction(&self, response: &WatchResponse) -> bool {
        let is_refused = response.canceled && response.compact_revision > 0;
        is_refused && !self.is_exact && response.compact_revision == self.resume_revision()
    }

    /// Whether to start one revision earlier. A new watch starts at the requested revision.
    pub(super) fn starts_earlier(&self, needs_all_events: bool, is_native: bool) -> bool {
        let has_progressed = self.was_confirmed && self.next_revision > self.request.revision;
        self.next_revision > 1
            && !self.is_exact
            && (needs_all_events || is_native && has_progressed)
    }
}
