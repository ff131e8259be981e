//! Which change files to keep, and which snapshots they need.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::time::Duration;

use super::{ChangeFile, ChangeListing, Changes, Node};
use crate::catalog::Kept;

const NEEDED: &str = "kept changes begin with it";
const FUTURE_START: &str = "kept changes will begin with it";
const KEY: &str = "the encryption key has changed";
const USERS: &str = "users or roles have changed";
/// In milliseconds.
const HOUR: i64 = 3_600_000;
/// Extra time, in milliseconds, to keep a file that has no successor yet, such as a follower's last
/// file.
const GRACE: i64 = 600_000;
/// The `--keep-changes` period is split into this many parts, each of which keeps a snapshot.
/// Otherwise the kept changes would always start at the same snapshot, and none could be removed.
const PARTS: i64 = 7;

/// The reasons to keep snapshots, keyed by the index of the change file that names the snapshot.
type SnapshotReasons = HashMap<usize, &'static str>;

/// The change files to keep, and the snapshots that they need.
#[derive(Default)]
struct Needed {
    /// The indexes of the files.
    files: HashSet<usize>,
    snapshots: SnapshotReasons,
}

impl Changes {
    /// Returns the change files to remove, and updates `plan` to keep the snapshots that the
    /// remaining files need.
    ///
    /// By default, each timeline keeps the changes since its oldest kept snapshot. With a `limit`,
    /// the changes in that time window are kept instead, plus the earlier ones back to the last
    /// snapshot before the window.
    pub fn retain(
        listing: &ChangeListing,
        plan: &mut [Kept],
        limit: Option<Duration>,
    ) -> Vec<ChangeFile> {
        // Take the backups from the plan, because it includes the verification results.
        let backups: Vec<_> = plan.iter().map(|kept| kept.backup.clone()).collect();
        let clusters: BTreeSet<_> = backups
            .iter()
            .filter(|backup| backup.may_be_good())
            .map(|backup| backup.name.cluster)
            .collect();
        let mut old = Vec::new();
        for cluster in clusters {
            let changes = Self::new(listing, &backups, cluster);
            old.extend(changes.removable(cluster, plan, limit));
        }
        old
    }

    /// Like [`Changes::retain`], for the files of one cluster.
    fn removable(
        &self,
        cluster: u64,
        plan: &mut [Kept],
        limit: Option<Duration>,
    ) -> Vec<ChangeFile> {
        let mut plan: Vec<_> =
            plan.iter_mut().filter(|kept| kept.backup.name.cluster == cluster).collect();
        let period = limit.map(|limit| i64::try_from(limit.as_millis()).unwrap_or(i64::MAX));
        let wanted = self.wanted_files(&plan, period);
        let needed = self.needed_to_restore(&wanted, period);
        for (index, reason) in needed.snapshots {
            if let Some(name) = self.node(index).and_then(|node| node.file.snapshot)
                && let Some(entry) =
                    plan.iter_mut().find(|entry| entry.is_removable() && entry.backup.name == name)
            {
                entry.reasons.push(reason.to_owned());
            }
        }
        self.files_before_first_kept(&needed.files)
    }

    /// The files whose states must stay restorable, with their indexes, the oldest first. `period`
    /// is `--keep-changes` in milliseconds.
    fn wanted_files(&self, plan: &[&mut Kept], period: Option<i64>) -> Vec<(usize, &Node)> {
        // Keep all files if the store failed to return a backup, because that snapshot may be the
        // only base for some changes.
        if self.backups.iter().any(|backup| backup.failure.is_some()) {
            return self.nodes.iter().enumerate().collect();
        }

        // The period counts from the latest state that can be restored, so that it never removes
        // that one.
        let last_restorable = self.nodes.iter().rfind(|node| node.base.is_some());
        let Some(newest) = last_restorable.or(self.nodes.last()) else {
            return Vec::new();
        };

        let cutoff = period.map(|period| newest.time.saturating_sub(period));
        let starts = self.starts(plan);
        let parents: HashSet<usize> = self.nodes.iter().filter_map(|node| node.parent).collect();
        // A file covers the time since the previous file's end, so keep the previous file of each
        // recent one too.
        let before_recent: HashSet<usize> = self
            .nodes
            .iter()
            .filter(|node| cutoff.is_some_and(|cutoff| node.time > cutoff))
            .filter_map(|node| node.previous)
            .collect();

        let mut wanted = Vec::new();
        for (index, node) in self.nodes.iter().enumerate() {
            let own_start = self.timeline_of(node).and_then(|timeline| starts.get(&timeline));
            let start = own_start.or(starts.values().min()).copied();
            let keep_since = cutoff.or(start);
            let grace = if parents.contains(&index) { 0 } else { GRACE };
            let is_recent = keep_since.is_none_or(|since| node.time + grace >= since);
            if is_recent || before_recent.contains(&index) {
                wanted.push((index, node));
            }
        }
        wanted
    }

    /// The `wanted` files, plus the earlier files and the snapshots that restoring them requires.
    fn needed_to_restore(&self, wanted: &[(usize, &Node)], period: Option<i64>) -> Needed {
        let mut needed = Needed::default();
        // The wanted files so far that can be restored.
        let mut restorable = HashSet::new();
        for &(index, node) in wanted {
            needed.files.insert(index);
            let Some(base) = node.base else { continue };
            restorable.insert(index);

            if let Some(previous) = node.previous
                && restorable.contains(&previous)
            {
                // The previous file's snapshot leads to this file too, so a snapshot that this file
                // names is kept only for other reasons.
                let names_snapshot = base == index;
                if names_snapshot
                    && let Some(previous_base) = self.node(previous).and_then(|node| node.base)
                {
                    self.update_snapshot_reasons(
                        previous_base,
                        index,
                        period,
                        &mut needed.snapshots,
                    );
                }
            } else if let Some(snapshot) = self.node(base).and_then(|node| self.snapshot_of(node)) {
                // This file begins a run of wanted files, so keep its snapshot, the files back to
                // the one that names it, and before that all files with revisions that it lacks.
                for (earlier_index, earlier) in self.back_from(Some(index)) {
                    let is_covered_by_snapshot = Some(earlier.file.last) <= snapshot.revision;
                    if earlier_index < base && is_covered_by_snapshot {
                        break;
                    }
                    needed.files.insert(earlier_index);
                }
                needed.snapshots.insert(base, NEEDED);
            }
        }
        needed
    }

    /// The files that precede the first `kept` file of their timeline. Only these can be removed,
    /// because readers would report a hole as a loss.
    fn files_before_first_kept(&self, kept: &HashSet<usize>) -> Vec<ChangeFile> {
        let mut timelines_with_kept_file = HashSet::new();
        let mut old = Vec::new();
        for (index, node) in self.nodes.iter().enumerate() {
            let timeline = self.timeline_of(node);
            if kept.contains(&index) {
                timelines_with_kept_file.insert(timeline);
            } else if !timelines_with_kept_file.contains(&timeline) {
                old.push(node.file);
            }
        }
        old
    }

    /// Given two consecutive snapshots with kept change files between them, updates the reasons to
    /// keep them in `needed`. `earlier` and `later` are the indexes of the change files that name
    /// the two snapshots.
    fn update_snapshot_reasons(
        &self,
        earlier: usize,
        later: usize,
        period: Option<i64>,
        needed: &mut SnapshotReasons,
    ) {
        let (Some(earlier_node), Some(later_node)) = (self.node(earlier), self.node(later)) else {
            return;
        };
        let is_in_same_interval =
            |millis: i64| earlier_node.file.until / millis == later_node.file.until / millis;

        // Change files do not contain users and roles, so keep a snapshot when they change, but at
        // most one per hour to limit space.
        if earlier_node.file.auth_marker != later_node.file.auth_marker {
            if is_in_same_interval(HOUR) && needed.get(&earlier) == Some(&USERS) {
                needed.remove(&earlier);
            }
            needed.insert(later, USERS);
        }

        // Keep the first snapshot with a new encryption key, so that later changes do not depend on
        // the retired key.
        let recipients = |node| self.snapshot_of(node).map(|snapshot| &snapshot.recipients);
        if recipients(earlier_node) != recipients(later_node) {
            needed.insert(later, KEY);
        }

        // Keep the last snapshot of each part of the period, so that older changes can be removed
        // later.
        if period.is_some_and(|period| !is_in_same_interval((period / PARTS).max(1))) {
            needed.entry(earlier).or_insert(FUTURE_START);
        }
    }

    /// For each timeline, the time from which its oldest kept snapshot can be continued.
    fn starts(&self, plan: &[&mut Kept]) -> HashMap<u32, i64> {
        let named: BTreeMap<_, _> =
            self.nodes.iter().filter_map(|node| Some((node.file.snapshot?, node.time))).collect();
        let mut starts = HashMap::new();
        for Kept { backup, reasons } in plan.iter().map(|kept| &**kept) {
            if !reasons.is_empty() && backup.problem.is_none() && !backup.is_piped {
                let time = named.get(&backup.name).copied();
                starts
                    .entry(backup.timeline)
                    .or_insert(time.unwrap_or(backup.name.time.as_millisecond()));
            }
        }
        // In a timeline without a good snapshot, the changes are the only copy of its last writes.
        for Kept { backup, reasons } in plan.iter().map(|kept| &**kept) {
            if !reasons.is_empty() && !backup.is_piped {
                let time = backup.name.time.as_millisecond();
                starts.entry(backup.timeline).or_insert(time);
            }
        }
        starts
    }
}
