//! Decides which backups and change files to remove, and which backups to verify first.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use etcdtool_client::base::{Message, Suggestion, counted, message};
use etcdtool_client::{Error, Result};

use super::retention::{Kept, RetentionPolicy, UNCHECKED};
use super::{Backup, BackupName, Catalog, Location, OVERLAP, number_timelines_with};
use crate::changes::{ChangeFile, ChangeListing, Changes};
use crate::store::is_archived;

pub enum PruneStep {
    /// Verify this backup first: the plan depends on it, and it may have been damaged since it was
    /// made.
    Verify(BackupName),
    Remove(PrunePlan),
}

#[derive(Debug)]
pub struct PrunePlan {
    /// All backups with the reasons to keep them, the oldest first.
    pub backups: Vec<Kept>,
    /// The files of changes to remove, the oldest first.
    pub changes: Vec<ChangeFile>,
}

impl RetentionPolicy {
    /// The next step of `backup prune`. The caller applies each verification result to `backups`
    /// and calls again, until everything to be removed has a newer intact backup.
    pub fn prune(
        &self,
        backups: &[Backup],
        verified: &BTreeSet<BackupName>,
        listing: &ChangeListing,
    ) -> PruneStep {
        let mut backups: Vec<_> = backups.iter().map(Backup::as_confirmed).collect();
        listing.number_timelines(&mut backups);
        // Verification also checks the pages of unchecked backups from earlier releases, which can
        // make more backups removable. So also plan as if all were checked.
        let as_checked = |backup: &Backup| Backup { checked: Some(0), ..backup.clone() };
        let if_checked = self.apply(backups.iter().map(as_checked).collect());
        let kept = self.apply(backups);
        let mut needed = successors(&if_checked);
        needed.extend(successors(&kept));
        let plan = self.with_changes(kept, listing);
        // Once a change file is removed, its revisions exist only in the next snapshot, so verify
        // that snapshot too.
        for file in plan.changes.iter().filter(|file| file.last > file.after) {
            if let Some(next) = plan.kept_snapshot_after(file) {
                needed.push(next.name);
            }
        }
        match needed.into_iter().find(|name| !verified.contains(name)) {
            Some(name) => PruneStep::Verify(name),
            None => PruneStep::Remove(plan),
        }
    }

    /// The plan after a `new` backup, whose pages have just been checked. `catalog` has only its
    /// cluster.
    pub fn prune_after(
        &self,
        new: BackupName,
        catalog: &Catalog,
        listing: &ChangeListing,
    ) -> Result<PrunePlan> {
        let mut backups: Vec<_> = catalog.backups().iter().map(Backup::as_confirmed).collect();
        // Remove nothing if the store has lost or replaced the new backup. A newer backup is
        // accepted instead, because its job's retention may have removed ours.
        if !backups.iter().any(|backup| backup.problem.is_none() && backup.name >= new) {
            let message = "no old backup was removed, because the new one cannot be read back";
            let list = Suggestion::local("backup list").operand(catalog.location().to_string());
            return Err(Error::failed(message).hint(message!("run `{}` to see the problem", list)));
        }
        listing.number_timelines(&mut backups);
        let mut plan = self.with_changes(self.apply(backups), listing);
        // Always keep the new backup, because it is not the newest by name if the clock was set
        // back.
        for kept in plan.backups.iter_mut().filter(|kept| kept.backup.name == new) {
            kept.reasons.push("new".to_owned());
        }
        Ok(plan)
    }

    /// Completes a plan: finds the change files to remove, and keeps the snapshots that the other
    /// change files need.
    fn with_changes(&self, mut backups: Vec<Kept>, listing: &ChangeListing) -> PrunePlan {
        // An archived snapshot can be brought back, so the changes after it are kept like those
        // after a good one. Clear its problem only in a copy, because the plan must still show it.
        let mut judged = backups.clone();
        for Kept { backup, .. } in judged.iter_mut().filter(|kept| kept.backup.is_archived()) {
            backup.problem = None;
            backup.failure = None;
        }
        let changes = Changes::retain(listing, &mut judged, self.changes);
        for (kept, judged) in backups.iter_mut().zip(judged) {
            kept.reasons = judged.reasons;
        }
        confirm_new_neighbours(&mut backups);
        PrunePlan { backups, changes }
    }
}

/// Confirms the predecessor of each kept backup that would look like a rollback once the backups
/// before it are removed.
fn confirm_new_neighbours(backups: &mut [Kept]) {
    let kept: Vec<_> = backups
        .iter_mut()
        .filter(|kept| !kept.is_removable())
        .map(|kept| &mut kept.backup)
        .collect();
    // Each kept backup's predecessor in its timeline, once the other backups are gone.
    let mut predecessors = BTreeMap::new();
    let mut last_by_timeline = HashMap::new();
    for backup in kept.iter().filter(|backup| backup.shows_timeline()) {
        let timeline = (backup.name.cluster, backup.timeline);
        if let Some(previous) = last_by_timeline.insert(timeline, backup.name) {
            predecessors.insert(backup.name, previous);
        }
    }
    // Number copies of the kept backups as a later run would, because that sets
    // `confirmed_predecessor` only where it is needed to rule out a rollback.
    let mut renumbered: Vec<_> = kept
        .iter()
        .map(|backup| Backup { recorded_timeline: backup.timeline, ..Backup::clone(backup) })
        .collect();
    number_timelines_with(&mut renumbered, |name| predecessors.get(&name).copied());
    for (backup, copy) in kept.into_iter().zip(renumbered) {
        backup.confirmed_predecessor = copy.confirmed_predecessor;
    }
}

/// For each snapshot that the plan removes, the same cluster's next good snapshot that the plan
/// keeps.
fn successors(plan: &[Kept]) -> Vec<BackupName> {
    let mut successors = Vec::new();
    let mut next_by_cluster = HashMap::new();
    for Kept { backup, reasons } in plan.iter().rev().filter(|kept| !kept.backup.is_piped) {
        let is_removed = reasons.is_empty();
        if is_removed {
            successors.extend(next_by_cluster.get(&backup.name.cluster).copied());
        } else if backup.problem.is_none() {
            next_by_cluster.insert(backup.name.cluster, backup.name);
        }
    }
    successors
}

impl PrunePlan {
    /// The backups to remove, the oldest first.
    pub fn removed(&self) -> impl Iterator<Item = &Backup> {
        self.backups.iter().filter(|kept| kept.is_removable()).map(|kept| &kept.backup)
    }

    fn kept(&self) -> impl Iterator<Item = &Backup> {
        self.backups.iter().filter(|kept| !kept.is_removable()).map(|kept| &kept.backup)
    }

    /// The first kept good snapshot that contains the revisions of `file`.
    fn kept_snapshot_after(&self, file: &ChangeFile) -> Option<&Backup> {
        self.kept().find(|backup| {
            let is_good_snapshot = backup.problem.is_none() && !backup.is_piped;
            // Compare the times as well, because an earlier timeline reuses the same revisions.
            let is_later = backup.name.time.as_second() + OVERLAP >= file.until / 1000;
            is_good_snapshot
                && backup.name.cluster == file.cluster
                && is_later
                && backup.revision >= Some(file.last)
        })
    }

    /// A warning about kept backups that have a problem. Problems of backups that the policy
    /// removes anyway are ignored.
    pub fn problems(&self, catalog: &Catalog) -> Option<String> {
        catalog.problems_of(self.kept())
    }

    /// Fails if the store failed to return a kept backup that is not archived, because the policy
    /// then cannot remove it, and perhaps no older one either.
    pub fn check_judged(&self) -> Result<()> {
        // Tolerate archived files, because Azure's lifecycle rules cannot exclude the JSON files.
        let failures = self.kept().filter_map(|backup| backup.failure.clone());
        match failures.filter(|error| !is_archived(error)).last() {
            Some(error) => Err(error.about("the policy was not applied to all backups")),
            None => Ok(()),
        }
    }

    /// The kept backups whose JSON files must first record their timeline: the removed files may be
    /// the only ones that show a restore of the cluster, or that rule one out.
    pub fn unrecorded(&self) -> impl Iterator<Item = &Backup> {
        let removes_files = self.removed().next().is_some() || !self.changes.is_empty();
        self.kept().filter(move |backup| {
            let is_writable = backup.has_record && backup.shows_timeline();
            let has_news = backup.timeline != backup.recorded_timeline
                || backup.confirmed_predecessor.is_some();
            removes_files && is_writable && has_news
        })
    }

    pub fn warning(&self, location: &Location) -> Option<Message> {
        let count = self.backups.iter().filter(|kept| kept.reasons == [UNCHECKED]).count();
        if count == 0 {
            return None;
        }
        let backups = counted(count, "backup", "backups");
        let check = Suggestion::local("backup check").arg(location).words("--all");
        Some(message!(
            "keeping {backups} beyond the policy, because the next backup was saved by a build before 1.0.0, which did not check its pages; run `{}` to check them",
            check
        ))
    }
}
