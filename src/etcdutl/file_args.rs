//! The file that a command of etcdutl reads.

use std::path::{Path, PathBuf};

use clap::Args;
use etcdtool_backups::snapshot::Transfer;
use etcdtool_backups::snapshot::error::damaged;
use etcdtool_client::{Error, Result};

#[derive(Args, Clone, Debug)]
pub(super) struct FileArgs {
    /// File to read
    #[arg(value_name = "FILE")]
    files: Vec<PathBuf>,
}

impl FileArgs {
    /// Returns the only file. The count is checked here and not by clap, because etcdutl has its
    /// own exit code for it.
    pub(super) fn only(&self, command: &str) -> Result<&Path> {
        match self.files.as_slice() {
            [file] => Ok(file),
            _ => {
                let message = format!("snapshot {command} requires exactly one argument");
                Err(Error::usage(message))
            }
        }
    }
}

/// Fails if text precedes the snapshot, because the real etcdutl cannot read such a file.
pub(super) fn refuse_leading_text(file: &Path, transfer: &Transfer) -> Result<()> {
    match &transfer.before {
        Some(before) => Err(damaged(file, &format!("it has {before}"))),
        None => Ok(()),
    }
}
