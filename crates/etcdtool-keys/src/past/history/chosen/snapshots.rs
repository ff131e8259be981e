//! Reads the chosen timeline's snapshots, and warns about those that are left out.

use etcdtool_backups::Storage;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;

use super::ChosenTimeline;
use super::membership::{Membership, NeededSnapshots};
use crate::past::backups::{BEFORE_RESTORE, warn_of_left_out};
use crate::past::history::SavedHistory;

impl ChosenTimeline {
    /// Adds the `needed` snapshots to `saved`. Removes the backups of other timelines from this
    /// one, and warns about them.
    pub fn add_snapshots(
        &mut self,
        saved: &mut SavedHistory,
        needed: NeededSnapshots,
        storage: &Storage,
    ) -> Result<()> {
        let reporter = storage.reporter();
        let has_changes = self.lineage.last_file().is_some();
        let left_out = self.keep_own_backups(saved, needed, |saved, name, address| {
            match saved.add_snapshot(&Snapshot::new(address, storage)) {
                Ok(true) => Ok(Membership::Own),
                Ok(false) => Ok(Membership::OtherTimeline),
                // Skip a damaged snapshot, because the change files may have everything that is
                // needed.
                Err(error) if error.kind() == Kind::Unhealthy && has_changes => {
                    reporter.warn_always(&format!("leaving out a snapshot: {}", error.reason()));
                    Ok(Membership::Unreadable)
                }
                Err(_) if storage.is_gone(address) => {
                    reporter.warn(&format!("leaving out {name}: it was removed in the meantime"));
                    Ok(Membership::Unreadable)
                }
                Err(error) => Err(error),
            }
        })?;

        let mut kind = BEFORE_RESTORE.to_owned();
        if let Some(first) = left_out.start_of_previous {
            kind += &format!("; --at {} selects that history", first.timestamp());
        }
        warn_of_left_out(left_out.count, &kind, reporter);
        Ok(())
    }
}
