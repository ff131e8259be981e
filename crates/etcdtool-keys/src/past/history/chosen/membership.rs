//! Decides which backups belong to the chosen timeline. Their names do not reveal every restore, so
//! the snapshots that are read must also agree with the later changes.

use etcdtool_backups::Address;
use etcdtool_backups::catalog::BackupName;
use etcdtool_client::Result;

use super::ChosenTimeline;
use crate::past::history::SavedHistory;

/// The snapshots that have to be read in addition to the change files.
#[derive(Clone, Copy, Debug)]
pub enum NeededSnapshots {
    /// The change files are incomplete, so any snapshot may add changes.
    All,
    /// Only the last snapshot before the start, for the previous values.
    Base,
    /// The change files have everything.
    None,
}

/// Whether a backup belongs to the chosen timeline.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Membership {
    Own,
    /// The later changes do not continue this backup, so a restore came between them.
    OtherTimeline,
    /// The snapshot is damaged or was removed.
    Unreadable,
}

/// The backups of other timelines that the user should be warned about.
pub(super) struct LeftOut {
    pub(super) count: usize,
    /// The previous timeline's first backup. Set only if this timeline has no snapshot before the
    /// start.
    pub(super) start_of_previous: Option<BackupName>,
}

impl ChosenTimeline {
    /// Goes through the backups from the newest back to the last snapshot before the start, and
    /// keeps those that the later changes continue. `add_snapshot` is called for each `needed`
    /// snapshot, to add it to `saved`.
    pub(super) fn keep_own_backups(
        &mut self,
        saved: &mut SavedHistory,
        needed: NeededSnapshots,
        mut add_snapshot: impl FnMut(&mut SavedHistory, BackupName, &Address) -> Result<Membership>,
    ) -> Result<LeftOut> {
        let base = self.base().map(|backup| backup.name);
        let known_times = &self.backups.known_times;
        let mut has_reached_base = false;
        let mut of_other_timelines = 0;
        let mut unreadable = 0;

        // The closure gets the backups newest first, and returns whether to keep each one.
        let kept = known_times.since_last_restore(|backup| {
            // The base supplies all previous values, so drop the backups before it.
            if has_reached_base {
                return Ok(false);
            }

            // If the base is left out, the snapshot before it becomes the base.
            let can_be_base = base.is_some_and(|base| backup.name <= base);
            let is_needed = match needed {
                NeededSnapshots::All => true,
                NeededSnapshots::Base => can_be_base,
                NeededSnapshots::None => false,
            };
            let membership = match &backup.snapshot {
                Some(address) if is_needed => add_snapshot(saved, backup.name, address)?,
                Some(_) => Membership::Own,
                // Without a snapshot, only the revision can show a restore: it cannot be higher
                // than the revision of a later state.
                None if backup.revision <= saved.oldest_revision() => Membership::Own,
                None => Membership::OtherTimeline,
            };

            match membership {
                Membership::Own => has_reached_base = can_be_base && backup.snapshot.is_some(),
                Membership::OtherTimeline => of_other_timelines += 1,
                Membership::Unreadable => unreadable += 1,
            }
            Ok(membership == Membership::Own)
        })?;

        let left_out = if has_reached_base {
            // The backups before the base are not needed, so do not count them.
            LeftOut { count: of_other_timelines, start_of_previous: None }
        } else {
            // The closure has not seen the backups before a known restore, so count by subtraction.
            LeftOut {
                count: known_times.times().len() - kept.times().len() - unreadable,
                start_of_previous: known_times.start_of_previous(),
            }
        };
        self.backups.known_times = kept;
        Ok(left_out)
    }
}
