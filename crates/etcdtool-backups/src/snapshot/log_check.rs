//! Checks the files next to a member's database: the write-ahead log and the `.snap` files.

use std::io::ErrorKind;
use std::path::Path;

use etcd_files::{DataDir, FileError, Mismatch};
use etcdtool_client::base::counted;
use etcdtool_client::base::error::system_reason;

#[derive(Debug)]
pub struct LogCheck {
    /// Number of entries that the database lacks; none if the log can't be read.
    pub missing_entries: Option<u64>,
    pub verdict: LogVerdict,
}

#[derive(Debug, PartialEq, Eq)]
pub enum LogVerdict {
    Sound,
    /// etcd would not start, for this reason.
    Damaged(String),
    /// The check was inconclusive, for this reason.
    Unknown(String),
}

impl LogCheck {
    pub fn run(data_dir: &Path, wal_dir: Option<&Path>) -> Self {
        let checked = DataDir::check(data_dir, wal_dir);
        Self {
            missing_entries: checked.as_ref().ok().map(|it| it.missing_entries),
            verdict: match checked.map(|it| (it.mismatch, it.log.early_end)) {
                Ok((None | Some(Mismatch::LogBehind(_)), Some(early_end))) => {
                    LogVerdict::Unknown(format!("{early_end}: etcd drops them when it starts"))
                }
                Ok((None, None)) => LogVerdict::Sound,
                Ok((Some(behind @ Mismatch::LogBehind(_)), None)) => LogVerdict::Unknown(format!(
                    "{behind}: the end of the log was lost, or was not written before a crash"
                )),
                Ok((Some(mismatch), _)) => LogVerdict::Damaged(mismatch.to_string()),
                Err(error) => verdict_of(&error),
            },
        }
    }

    /// Describes how many entries the database lacks, if any.
    pub fn lack(&self) -> Option<String> {
        self.missing_entries.filter(|entries| *entries > 0).map(lack)
    }
}

pub(super) fn lack(entries: u64) -> String {
    let entries = counted(entries, "entry", "entries");
    format!("the database is {entries} behind the log")
}

fn verdict_of(error: &FileError) -> LogVerdict {
    match &error.error {
        etcd_files::Error::Damage(_) => LogVerdict::Damaged(reason_of(error)),
        etcd_files::Error::Io(_) => LogVerdict::Unknown(reason_of(error)),
    }
}

/// Describes why a member's files could not be compared.
pub(super) fn reason_of(error: &FileError) -> String {
    let path = error.path.display();
    match &error.error {
        etcd_files::Error::Damage(_) => error.to_string(),
        etcd_files::Error::Io(cause) if cause.kind() == ErrorKind::NotFound => {
            format!("there is no log in {path}")
        }
        etcd_files::Error::Io(cause) => format!("cannot read {path}: {}", system_reason(cause)),
    }
}
