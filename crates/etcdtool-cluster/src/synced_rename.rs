//! Renames a member's files so that the renames reach the disk in order.

use std::path::Path;
use std::{fs, io};

use etcdtool_client::base::files::sync_parent;

#[derive(Debug)]
pub(crate) enum RenameError {
    /// Nothing was changed.
    NotRenamed(io::Error),
    /// The file has its new name, but a crash can bring the old name back.
    NotSynced(io::Error),
}

/// Renames `from` to `to`, and syncs both parent directories.
pub(crate) fn rename_and_sync(from: &Path, to: &Path) -> Result<(), RenameError> {
    fs::rename(from, to).map_err(RenameError::NotRenamed)?;
    sync_parent(to).map_err(RenameError::NotSynced)?;
    sync_parent(from).map_err(RenameError::NotSynced)
}
