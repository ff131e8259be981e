//! The output of `snapshot replay`.

use std::io;

use etcdtool_client::base::counted;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Cell, FilePath, Output, Table, Text, table};

/// The output of `snapshot replay`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct SnapshotReplayOutput {
    /// The new snapshot.
    pub(super) file: FilePath,
    /// Its size in bytes.
    pub(super) size: u64,
    /// Its revision.
    pub(super) revision: i64,
    /// Index of the last log entry that it includes.
    pub(super) index: u64,
    /// Revision of the backup.
    pub(super) backup_revision: i64,
    /// Index of the last entry that the backup has.
    pub(super) backup_index: u64,
    /// Whether the replayed keys match the member's database, either at this revision or at the
    /// member's latest one.
    pub(super) verified: bool,
    #[serde(skip)]
    pub(super) is_proven_later: bool,
    /// The warnings on standard error.
    pub(super) warnings: Vec<String>,
}

impl Output for SnapshotReplayOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let entries = counted(self.index.saturating_sub(self.backup_index), "entry", "entries");
        out.sentence(&format!(
            "{}: revision {} at entry {}, {entries} after the backup",
            self.file.0.display(),
            self.revision,
            self.index
        ))?;
        if self.is_proven_later {
            out.sentence("the member has compacted that revision; replaying the later entries on top of it reproduces the member's keys")?;
        } else if self.verified {
            out.sentence("its keys equal those of the member at that revision")?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table!(
            "FILE" => &self.file,
            "REVISION" => self.revision,
            "INDEX" => self.index,
            "VERIFIED" => Cell::flag(self.verified),
        )
    }
}
