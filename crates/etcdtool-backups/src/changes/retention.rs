//! Which change files to keep, and which snapshots they need.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::time::Duration;

use super::{ChangeFile, ChangeListing, Changes, Node};
use crate::catalog::Kept;

const NEEDED: &str = "kept changes begin with it";
const LATER: &str = "kept changes will begin with it";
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

    fn removable(
        &self,
        cluster: u64,
        plan: &mut [Kept],
        limit: Option<Duration>,
    ) -> Vec<ChangeFile> {
        // The limit counts from the latest state that can be restored, so that it never removes
        // that one.
        let last_restorable = self.nodes.iter().rfind(|node| node.base.is_some());
        let Some(newest) = last_restorable.or(self.nodes.last()) else {
            return Vec::new();
        };
        let mut plan: Vec<_> =
            plan.iter_mut().filter(|it| it.backup.name.cluster == cluster).collect();
        // Keep all files if the store failed to return a backup, because that snapshot may be the
        // only base for some changes.
        let is_unclear = self.backups.iter().any(|it| it.failure.is_some());
        let starts = self.starts(&plan);
        let period = limit.map(|limit| i64::try_from(limit.as_millis()).unwrap_or(i64::MAX));
        let cutoff = period.map(|period| newest.time.saturating_sub(period));
        let parents: HashSet<usize> = self.nodes.iter().filter_map(|node| node.parent).collect();
        // A file covers the time since the previous file's end, so keep the previous file of each
        // recent one too.
        let before_recent: HashSet<usize> = self
            .nodes
            .iter()
            .filter(|node| cutoff.is_some_and(|cutoff| node.time > cutoff))
            .filter_map(|node| node.previous)
            .collect();
        let is_wanted = |index: usize, node: &Node| {
            let grace = if parents.contains(&index) { 0 } else { GRACE };
            let own_start = self.timeline_of(node).and_then(|timeline| starts.get(&timeline));
            let start = own_start.or(starts.values().min()).copied();
            let is_recent = cutoff.or(start).is_none_or(|since| node.time + grace >= since);
            is_unclear || is_recent || before_recent.contains(&index)
        };
        let mut kept = HashSet::new();
        let mut restorable = HashSet::new();
        // The reasons to keep snapshots, keyed by the index of the file that names the snapshot.
        let mut needed = HashMap::new();
        for (index, node) in self.nodes.iter().enumerate() {
            if !is_wanted(index, node) {
                continue;
            }
            kept.insert(index);
            let Some(base) = node.base else { continue };
            restorable.insert(index);
            if let Some(previous) = node.previous
                && restorable.contains(&previous)
            {
                let is_own_base = base == index;
                if is_own_base
                    && let Some(previous_base) = self.node(previous).and_then(|it| it.base)
                {
                    self.keep_further_start(previous_base, index, period, &mut needed);
                }
                continue;
            }
            let Some(snapshot) = self.node(base).and_then(|it| self.snapshot_of(it)) else {
                continue;
            };
            // Keep the files back to the one that names the snapshot, and before that all files
            // with revisions that the snapshot lacks.
            for (earlier_index, earlier) in self.back_from(Some(index)) {
                if earlier_index < base && Some(earlier.file.last) <= snapshot.revision {
                    break;
                }
                kept.insert(earlier_index);
            }
            needed.insert(base, NEEDED);
        }
        for (index, reason) in needed {
            if let Some(name) = self.node(index).and_then(|node| node.file.snapshot)
                && let Some(entry) = plan
                    .iter_mut()
                    .find(|entry| entry.reasons.is_empty() && entry.backup.name == name)
            {
                entry.reasons.push(reason.to_owned());
            }
        }
        // Remove only the oldest files of a timeline, because readers would report a hole as a
        // loss.
        let mut begun = HashSet::new();
        let mut old = Vec::new();
        for (index, node) in self.nodes.iter().enumerate() {
            let timeline = self.timeline_of(node);
            if kept.contains(&index) {
                begun.insert(timeline);
            } else if !begun.contains(&timeline) {
                old.push(node.file);
            }
        }
        old
    }

    /// Given two consecutive snapshots with kept change files between them, adds any reasons to
    /// keep them to `needed`. `earlier` and `later` are the indexes of the change files that name
    /// the two snapshots.
    fn keep_further_start(
        &self,
        earlier: usize,
        later: usize,
        period: Option<i64>,
        needed: &mut HashMap<usize, &str>,
    ) {
        let (Some(before), Some(node)) = (self.node(earlier), self.node(later)) else {
            return;
        };
        let is_in_same_part = |part: i64| before.file.until / part == node.file.until / part;
        // Change files do not contain users and roles, so keep a snapshot when they change, but at
        // most one per hour to limit space.
        if before.file.auth_marker != node.file.auth_marker {
            if is_in_same_part(HOUR) && needed.get(&earlier) == Some(&USERS) {
                needed.remove(&earlier);
            }
            needed.insert(later, USERS);
        }
        // Keep the first snapshot with a new encryption key, so that later changes do not depend on
        // the retired key.
        let recipients = |node| self.snapshot_of(node).map(|it| &it.recipients);
        if recipients(before) != recipients(node) {
            needed.insert(later, KEY);
        }
        if period.is_some_and(|period| !is_in_same_part((period / PARTS).max(1))) {
            needed.entry(earlier).or_insert(LATER);
        }
    }

    /// For each timeline, the time from which its oldest kept snapshot can be continued.
    fn starts(&self, plan: &[&mut Kept]) -> HashMap<u32, i64> {
        let named: BTreeMap<_, _> =
            self.nodes.iter().filter_map(|node| Some((node.file.snapshot?, node.time))).collect();
        let mut starts = HashMap::new();
        for Kept { backup, reasons } in plan.iter().map(|it| &**it) {
            if !reasons.is_empty() && backup.problem.is_none() && !backup.is_piped {
                let time = named.get(&backup.name).copied();
                starts
                    .entry(backup.timeline)
                    .or_insert(time.unwrap_or(backup.name.time.as_millisecond()));
            }
        }
        // In a timeline without a good snapshot, the changes are the only copy of its last writes.
        for Kept { backup, reasons } in plan.iter().map(|it| &**it) {
            if !reasons.is_empty() && !backup.is_piped {
                let time = backup.name.time.as_millisecond();
                starts.entry(backup.timeline).or_insert(time);
            }
        }
        starts
    }
}
