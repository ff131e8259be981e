//! Detects changes that a watch would miss: deletions at a compacted revision, and clusters that were restored.
//!
//! A deletion at the very revision that was compacted is sent since etcd 3.6. Older members leave it out without an
//! error. So a watch that must not miss it starts one revision earlier, at one that it has seen. If a member refuses
//! that because its history begins at the next revision, the watch continues only if the member's version sends such
//! deletions; else it ends as after any compaction.
//!
//! A cluster that was restored from a snapshot has other changes under the revisions that were seen.

use etcd_client::proto::PbResponseHeader;

use super::{Watch, WatchNumber, Watcher, current_state, reconnect};
use crate::base::error::{Kind, Result};
use crate::client::{CallError, WatchResponse, status, version_numbers};

/// Some patches of older versions send deletions too. Treating them as older costs a comparison of all keys. After an
/// upgrade, a deletion that the older version left out is still missed.
const DELETIONS_SENT_SINCE: [u32; 2] = [3, 6];

pub(super) struct AtCompaction {
    pub(super) watch: WatchNumber,
    pub(super) refusal: WatchResponse,
}

/// The latest known revision and term. A restored cluster begins with the first term.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Furthest {
    revision: i64,
    term: u64,
}

impl Furthest {
    pub(super) fn add(&mut self, header: &PbResponseHeader) {
        self.revision = self.revision.max(header.revision);
        self.term = self.term.max(header.raft_term);
    }

    fn is_beyond(&self, header: &PbResponseHeader) -> bool {
        header.revision < self.revision || header.raft_term < self.term
    }
}

impl Watcher {
    /// Watches end, as after any compaction, if the member may leave out a deletion. Watches that continue after a lost
    /// connection do so anyway, except in the drop-in.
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
            // Another member may have more history.
            Err(error) if error.kind() == Kind::Unreachable => {
                return self.reconnect(reconnect::ended()).await;
            }
            Err(_) => false,
        };
        let Some(AtCompaction { watch, refusal }) = self.at_compaction.take() else {
            return Ok(());
        };
        match self.watch(watch) {
            // The same stream, and so the same member.
            Some(resumed) if sends_deletions => {
                (resumed.is_exact, resumed.id) = (true, None);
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

    pub(super) fn note_state(&mut self, header: &PbResponseHeader) {
        self.is_behind |= self.policy.is_native() && self.furthest.is_beyond(header);
        self.furthest.add(header);
    }

    /// Finds out whether the whole cluster is behind, or only this member.
    pub(super) async fn check_rollback(&mut self) -> std::result::Result<(), CallError> {
        let Some(watch) = self.watches.iter().flatten().next() else {
            return Ok(());
        };
        let now = current_state(&self.connection, &watch.request.range).await?;
        self.is_behind = false;
        self.is_rolled_back = self.furthest.is_beyond(&now);
        if self.is_rolled_back {
            Err(reconnect::rolled_back(self.furthest.revision, now.revision))
        } else {
            Ok(())
        }
    }
}

impl Watch {
    /// Whether it was refused only because it started one revision earlier.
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
