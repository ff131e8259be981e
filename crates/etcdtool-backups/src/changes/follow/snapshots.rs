//! When a follower needs a snapshot, and which snapshots its files may name.

use std::time::Duration;

use etcdtool_client::cluster::Position;

use crate::catalog::BackupName;

/// A complete snapshot.
#[derive(Clone, Copy, Debug)]
pub struct SavedSnapshot {
    /// The period in which it was requested.
    pub period: u64,
    pub name: BackupName,
    pub revision: i64,
}

#[derive(Default)]
pub(super) struct Snapshots {
    /// The number of gaps so far. A snapshot continues only the files of the period in which it was
    /// requested.
    period: u64,
    /// The revision at which the current gap-free period began. Snapshots with a lower revision are
    /// rejected.
    start: i64,
    /// If the watch was restarted since the last request, the revision up to which the timeline is
    /// verified. A snapshot with a higher revision may be from before a restore.
    resumed_at: Option<i64>,
    /// The uptime of the last request; none if a snapshot is due.
    requested: Option<Duration>,
    is_running: bool,
    /// Whether a file of this period names a snapshot.
    is_named: bool,
    /// The uptime of the last request or check.
    checked: Duration,
    /// A snapshot that no file names yet.
    complete: Option<SavedSnapshot>,
    /// The cluster's auth marker. `requested_auth_marker` is its value at the last snapshot
    /// request.
    auth_marker: u64,
    requested_auth_marker: u64,
}

impl Snapshots {
    pub(super) fn begin_period(&mut self, revision: i64) {
        self.period += 1;
        self.start = revision;
        self.requested = None;
        self.is_named = false;
    }

    pub(super) fn auth_marker(&self) -> u64 {
        self.auth_marker
    }

    /// The current period, if one of its files names a snapshot.
    pub(super) fn named_period(&self) -> Option<u64> {
        self.is_named.then_some(self.period)
    }

    /// If it is time to check that the store still has the change files written since the last gap,
    /// returns their period number.
    pub(super) fn check_if_due(&mut self, uptime: Duration, interval: Duration) -> Option<u64> {
        let is_idle = self.is_named && !self.is_running && self.complete.is_none();
        if !is_idle || uptime.saturating_sub(self.checked) < interval {
            return None;
        }
        self.checked = uptime;
        Some(self.period)
    }

    pub(super) fn resume(&mut self, revision: i64) {
        self.resumed_at.get_or_insert(revision);
    }

    /// If a snapshot is due, records the request and returns the current period.
    pub(super) fn request_if_due(
        &mut self,
        auth_marker: Option<u64>,
        uptime: Duration,
        interval: Duration,
    ) -> Option<u64> {
        // Watch events do not include users and roles, so any change to them needs a new snapshot.
        if let Some(auth_marker) = auth_marker
            && auth_marker != self.auth_marker
        {
            self.auth_marker = auth_marker;
            self.requested = None;
        }
        let is_due = self.requested.is_none_or(|last| uptime.saturating_sub(last) >= interval);
        if !is_due || self.is_running || self.complete.is_some() {
            return None;
        }
        self.requested = Some(uptime);
        self.is_running = true;
        self.checked = uptime;
        self.requested_auth_marker = self.auth_marker;
        self.resumed_at = None;
        Some(self.period)
    }

    pub(super) fn finish(&mut self, snapshot: SavedSnapshot) {
        self.is_running = false;
        self.complete = Some(snapshot);
    }

    pub(super) fn complete(&self) -> Option<SavedSnapshot> {
        self.complete
    }

    /// Accepts a saved snapshot if it belongs to the watch's timeline at the later `position`, and
    /// returns its auth marker. Otherwise makes another snapshot due.
    pub(super) fn accept(&mut self, saved: &SavedSnapshot, position: &Position) -> Option<u64> {
        self.complete = None;
        let is_same_timeline = saved.period == self.period
            && saved.name.cluster == position.cluster
            && self.resumed_at.is_none_or(|verified| saved.revision <= verified)
            && (self.start..=position.revision).contains(&saved.revision);
        if !is_same_timeline {
            self.requested = None;
            return None;
        }
        self.is_named = true;
        Some(self.requested_auth_marker)
    }
}
