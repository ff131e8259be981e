//! What a mirror would do, for `--dry-run` and for the prompts.

use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::{Error, Result};

use super::ContinuousMirror;
use crate::mirror::checkpoint::{Checkpoint, CheckpointLocation};
use crate::mirror::comparison::{Delete, Differences};

impl ContinuousMirror {
    /// Whether an earlier run has completed the first comparison.
    pub async fn is_started(&self) -> Result<bool> {
        let checkpoint = self.read_checkpoint(self.source_cluster().await?).await?;
        Ok(checkpoint.data().revision > 0 || checkpoint.is_destination_restored())
    }

    /// Compares both clusters without writing anything, and prints the warnings of a run. Refuses
    /// to prune with a wrong source, as `run` does. Its other refusals are only warnings, because
    /// scripts rely on the preview's exit code.
    pub async fn preview(&self) -> Result<Differences> {
        let source_cluster = self.source_cluster().await?;
        self.refuse_other_source(source_cluster).await?;
        let checkpoint = match self.read_checkpoint(source_cluster).await {
            Ok(checkpoint) => Some(checkpoint),
            Err(error) if self.is_only_a_warning(&error) => {
                self.warn_of_refusal(&error);
                None
            }
            Err(error) => return Err(error),
        };
        self.check_start(checkpoint.as_ref()).await?;

        let delete = self.planned_deletions(checkpoint.as_ref()).await;
        let differences = match self.compare(delete).await {
            // A run would no longer know which keys the mirror wrote, and so would delete none.
            Err(error)
                if error.is(ServerError::Compacted)
                    && matches!(delete, Delete::Mirrored { .. }) =>
            {
                let differences = self.compare(Delete::None).await?;
                self.warn_of_missed_deletions(&differences);
                differences
            }
            // The source was restored from a snapshot, after which a run deletes nothing either.
            Err(error) if error.is(ServerError::FutureRevision) => {
                self.compare(Delete::None).await?
            }
            compared => compared?,
        };
        self.warn_of_leases(differences.leases_dropped);
        Ok(differences)
    }

    pub(super) async fn compare(&self, delete: Delete) -> Result<Differences> {
        self.comparison(delete, "comparing").run(None).await
    }

    /// Which keys a run from this checkpoint would delete.
    async fn planned_deletions(&self, checkpoint: Option<&Checkpoint>) -> Delete {
        let without_checkpoint = if self.options.prune { Delete::All } else { Delete::None };
        let Some(saved) = checkpoint.map(Checkpoint::data) else {
            return without_checkpoint;
        };

        // Only warn after a failure, because the comparison can work without this check.
        let check = async { self.is_source_restored(saved, &self.source_position().await?).await };
        let checked = check.await;
        if let Err(error) = &checked {
            self.reporter.warn_of_failed_check("the source was restored from a snapshot", error);
        }
        if !checked.unwrap_or(false) {
            if saved.revision > 0 && !self.options.once && !self.options.prune {
                self.reporter.status(&format!(
                    "note: the mirror would copy only the source's changes since revision {}; --once repairs all differences",
                    saved.revision
                ));
            }
            return self.deletions(saved);
        }
        if let Err(error) = self.report_restored_source() {
            self.warn_of_refusal(&error);
        }
        without_checkpoint
    }

    /// Whether a preview goes on after it has failed to read the checkpoint. Scripts rely on its
    /// failure if the user may not read the default key.
    fn is_only_a_warning(&self, error: &Error) -> bool {
        match error.kind() {
            Kind::Usage | Kind::ConditionNotMet => true,
            Kind::Refused => !matches!(self.options.checkpoint, CheckpointLocation::DefaultKey),
            _ => false,
        }
    }

    fn warn_of_refusal(&self, error: &Error) {
        self.reporter.warn_always(&format!("the mirror would not start: {}", error.summary()));
    }
}
