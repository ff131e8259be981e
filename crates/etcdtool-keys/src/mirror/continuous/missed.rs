//! Reports deletions that a compaction of the source may have hidden. Their keys cannot be told
//! from the destination's own keys, so only a growing number of such keys is evidence.
//!
//! The checkpoint keeps its mark of the gap until a comparison finds no such evidence, or until
//! `--force` accepts the keys.

use etcdtool_client::Result;
use etcdtool_client::base::{Refusal, counted};

use super::ContinuousMirror;
use crate::mirror::checkpoint::CheckpointData;
use crate::mirror::comparison::Differences;

impl ContinuousMirror {
    /// The checkpoint's number of extra keys, if more of them remain after a gap.
    pub(super) fn exceeded_extra(
        &self,
        saved: &CheckpointData,
        differences: &Differences,
    ) -> Option<u64> {
        saved.extra.filter(|earlier| saved.has_gap && differences.lasting() > *earlier)
    }

    /// Warns of the keys that stay at the destination, unless the mirror fails because of them.
    pub(super) fn warn_of_missed_deletions(&self, differences: &Differences) {
        let is_marked = differences.earlier_extra.is_some();
        if differences.kept() == 0 || (is_marked && self.options.once) {
            return;
        }
        let mut warning = format!("{}; --prune deletes such keys", danger(differences.kept()));
        if is_marked && !self.options.force {
            warning += ", and --force accepts them";
        }
        self.reporter.warn(&warning);
    }

    /// Fails if `--once` or its preview has found more extra keys than the checkpoint had.
    pub fn refuse_missed_deletions(&self, differences: &Differences) -> Result<()> {
        let (Some(earlier), true) = (differences.earlier_extra, self.options.once) else {
            return Ok(());
        };
        let danger = format!("{}, up from {earlier}", danger(differences.lasting()));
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
