//! Reports deletions that a compaction of the source may have hidden. Their keys cannot be told
//! from the destination's own keys, so only a growing number of such keys is evidence.

use etcdtool_client::Result;
use etcdtool_client::base::{Refusal, counted};

use super::ContinuousMirror;
use crate::mirror::checkpoint::CheckpointData;
use crate::mirror::comparison::Differences;

impl ContinuousMirror {
    /// The checkpoint's number of extra keys, if `--once` must fail because more of them remain.
    pub(super) fn exceeded_extra(
        &self,
        saved: &CheckpointData,
        differences: &Differences,
    ) -> Option<u64> {
        let is_checked = self.options.once && saved.has_gap;
        saved.extra.filter(|earlier| is_checked && differences.lasting() > *earlier)
    }

    /// Warns of the keys that stay at the destination, unless the mirror fails because of them.
    pub(super) fn warn_of_missed_deletions(&self, differences: &Differences) {
        if differences.kept() > 0 && differences.earlier_extra.is_none() {
            self.reporter
                .warn(&format!("{}; --prune deletes such keys", danger(differences.kept())));
        }
    }

    /// Fails after a run or a preview that has found more extra keys than its checkpoint had.
    pub fn refuse_missed_deletions(&self, differences: &Differences) -> Result<()> {
        let Some(earlier) = differences.earlier_extra else {
            return Ok(());
        };
        let danger = format!("{}, instead of {earlier}", danger(differences.lasting()));
        let remedy =
            "add --prune to delete all keys that only the destination has; 'diff' lists them";
        Refusal::new(danger, remedy).unless_forced(self.options.force, &self.reporter)
    }
}

fn danger(keys: u64) -> String {
    let keys = counted(keys, "key exists", "keys exist");
    format!(
        "deletions may have been missed, because the source has compacted its history: {keys} only at the destination"
    )
}
