//! What a mirror would do, for `--dry-run` and for the prompts.

use etcdtool_client::Result;
use etcdtool_client::base::error::ServerError;

use super::ContinuousMirror;
use crate::mirror::checkpoint::CheckpointData;
use crate::mirror::comparison::{Delete, Differences};
use crate::mirror::leases::Leases;

impl ContinuousMirror {
    /// Whether an earlier run has completed the first comparison.
    pub async fn is_started(&self) -> Result<bool> {
        let checkpoint = self.read_checkpoint(self.source_cluster().await?).await?;
        Ok(checkpoint.is_started())
    }

    /// Fails as a run would if the source was restored, and records that in the checkpoint. Call it
    /// before the preview for a prompt, whose refusal would leave no record.
    pub async fn record_restored_source(&self) -> Result<()> {
        let mut checkpoint = self.read_checkpoint(self.source_cluster().await?).await?;
        let source = self.source_position().await?;
        if !self.options.force && self.is_source_restored(checkpoint.data(), &source).await? {
            checkpoint.claim().await?;
            self.accept_restored_source(&mut checkpoint).await?;
        }
        Ok(())
    }

    /// Compares both clusters without writing anything. It warns and fails as a run would.
    pub async fn preview(&self) -> Result<Differences> {
        let source_cluster = self.source_cluster().await?;
        self.refuse_other_source(source_cluster).await?;
        let mut checkpoint = self.read_checkpoint(source_cluster).await?;
        let leases = self.leases(source_cluster);
        self.check_start(&checkpoint, &leases).await?;

        let delete = self.planned_deletions(checkpoint.data()).await?;
        let mut differences = match self.compare(delete, &leases).await {
            // A run would no longer know which keys the mirror wrote, and so would delete none.
            Err(error)
                if error.is(ServerError::Compacted)
                    && matches!(delete, Delete::Mirrored { .. }) =>
            {
                checkpoint.note_gap();
                self.compare(Delete::None, &leases).await?
            }
            // The source was restored from a snapshot, after which a run deletes nothing either.
            Err(error) if error.is(ServerError::FutureRevision) => {
                self.compare(Delete::None, &leases).await?
            }
            compared => compared?,
        };
        differences.earlier_extra = self.exceeded_extra(checkpoint.data(), &differences);
        if checkpoint.data().has_gap {
            self.warn_of_missed_deletions(&differences);
        }
        if let Some(mistake) = &differences.mistake {
            self.reporter.warn_always_once(&mistake.danger);
        }
        self.warn_of_leases(differences.leases_dropped);
        Ok(differences)
    }

    pub(super) async fn compare(&self, delete: Delete, leases: &Leases) -> Result<Differences> {
        self.comparison(delete, leases, "comparing").run(None).await
    }

    /// Which keys a run from this checkpoint would delete.
    async fn planned_deletions(&self, saved: &CheckpointData) -> Result<Delete> {
        // Only warn after a failure, because the comparison can work without this check.
        let check = async { self.is_source_restored(saved, &self.source_position().await?).await };
        let checked = check.await;
        if let Err(error) = &checked {
            self.reporter.warn_of_failed_check("the source was restored from a snapshot", error);
        }
        if checked.unwrap_or(false) {
            self.refuse_restored_source()?;
            return Ok(if self.options.prune { Delete::All } else { Delete::None });
        }

        if saved.revision > 0 && !saved.has_gap && !self.options.once && !self.options.prune {
            self.reporter.status(&format!(
                "note: the mirror would copy only the source's changes since revision {}; --once repairs all differences",
                saved.revision
            ));
        }
        Ok(self.deletions(saved))
    }
}
