//! Checks the files next to a member's database: the write-ahead log and the `.snap` files.

use std::io::ErrorKind;
use std::path::Path;

use etcd_files::{DataDir, FileError, Mismatch};
use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::{Reporter, counted};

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
                    "{behind}: the end of the log is lost, or was not written before a crash"
                )),
                Ok((Some(mismatch), _)) => LogVerdict::Damaged(mismatch.to_string()),
                Err(error) => verdict_of(&error),
            },
        }
    }

    /// Warns if the database lacks log entries, or may lack some. For commands that read only the database. Returns `None` if the
    /// file is not in a data directory.
    pub fn warn_of_loss(database: &Path, reporter: &Reporter) -> Option<Self> {
        let data_dir = database.ancestors().nth(3);
        let data_dir = data_dir.filter(|_| database.ends_with("member/snap/db"))?;
        let check = Self::run(data_dir, None);
        match (check.lack(), &check.verdict) {
            (Some(lack), _) => reporter.warn_always(&format!(
                "{lack}, so those writes are missing from the result"
            )),
            (None, LogVerdict::Damaged(reason) | LogVerdict::Unknown(reason)) => {
                reporter.warn_always(&format!("the latest writes can be missing: {reason}"));
            }
            (None, LogVerdict::Sound) => {}
        }
        Some(check)
    }

    /// Whether the database has all writes of the member.
    pub fn is_complete(&self) -> bool {
        self.verdict == LogVerdict::Sound && self.missing_entries == Some(0)
    }

    /// Describes how many entries the database lacks, if any.
    pub fn lack(&self) -> Option<String> {
        let entries = self.missing_entries.filter(|entries| *entries > 0)?;
        let entries = counted(entries, "entry", "entries");
        Some(format!("the database lacks {entries} of the log"))
    }
}

fn verdict_of(error: &FileError) -> LogVerdict {
    let path = error.path.display();
    match &error.error {
        etcd_files::Error::Damage(_) => LogVerdict::Damaged(error.to_string()),
        etcd_files::Error::Io(cause) if cause.kind() == ErrorKind::NotFound => {
            LogVerdict::Unknown(format!("there is no log in {path}"))
        }
        etcd_files::Error::Io(cause) => {
            LogVerdict::Unknown(format!("cannot read {path}: {}", system_reason(cause)))
        }
    }
}
