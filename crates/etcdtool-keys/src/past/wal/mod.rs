//! Reads a member's write-ahead log. The log holds requests rather than their results, and is not
//! affected by compaction.

pub mod continuation;
mod fit;
mod history;
pub mod proof;
mod state;
mod writes;

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use etcd_files::{Backend, FileError, LogContent, LogEntry, Mismatch, member_dir};

use self::continuation::Position;
pub use self::history::LoggedHistory;
pub use self::state::{Chosen, Doubts, Entries, KeyRules, Undecided};
pub use self::writes::{Doubt, LoggedWrite, WriteOutcome};
use etcdtool_backups::database_path;
use etcdtool_backups::snapshot::{Snapshot, Verify};
use etcdtool_client::base::Reporter;
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::{Error, Result};

/// How often to try reading the log. A running etcd can append to or remove a file mid-read; real
/// damage shows up every time.
const ATTEMPTS: usize = 3;

/// The paths to a member's files, as the user gave them.
#[derive(Clone, Copy, Debug)]
pub struct LogPaths<'a> {
    /// A data directory, or the directory of a log. With `wal_dir`: a data directory, or a
    /// database.
    pub path: &'a Path,
    pub wal_dir: Option<&'a Path>,
}

impl LogPaths<'_> {
    /// The directory of the log, and the database if there is one.
    fn resolve(self) -> Result<(PathBuf, Option<PathBuf>)> {
        let Self { path, wal_dir } = self;
        let member = member_dir(path);
        let is_data_dir = member.is_dir();
        match wal_dir {
            Some(wal_dir) if is_data_dir || path.is_file() => {
                Ok((wal_dir.to_owned(), Some(database_path(path))))
            }
            Some(_) => Err(Error::usage(format!(
                "--wal-dir needs a data directory, and {} is not one",
                path.display()
            ))
            .hint("if you have no data directory, pass the write-ahead log's directory instead")),
            None if is_data_dir => Ok((member.join("wal"), Some(database_path(path)))),
            None => Ok((path.to_owned(), None)),
        }
    }
}

/// A write-ahead log opened read-only, so its member may still be running.
pub struct WriteAheadLog {
    /// The path as the user gave it.
    path: PathBuf,
    /// The directory with the files of the log.
    directory: PathBuf,
    content: LogContent,
    /// The database of the member, if the user has named a data directory.
    database: Option<PathBuf>,
    /// The database's position just before the log was read, if the database is readable.
    member: Option<Position>,
    /// Index of the last entry that is known to be committed.
    committed: u64,
    /// The damage at which reading the log stopped, if any. In a damaged log, `end` refuses an
    /// index after `committed`.
    damage: Option<String>,
    reporter: Reporter,
}

impl WriteAheadLog {
    /// Opens and verifies the log in a data directory or a separate WAL directory. `needed` is the
    /// first index the caller needs.
    pub fn open(paths: LogPaths<'_>, needed: Option<u64>, reporter: &Reporter) -> Result<Self> {
        let read = || Self::read(paths, needed, reporter);
        let intact = (1..ATTEMPTS).filter_map(|_| read().ok()).find(|log| log.damage.is_none());
        let log = match intact {
            Some(log) => log,
            None => read()?,
        };
        let last = log.content.last_index;
        if log.damage.is_none() && log.member.as_ref().is_some_and(|it| it.index > last) {
            let behind = Mismatch::LogBehind(last);
            reporter.warn_always(&format!(
                "{behind}, as happens when a running member is copied: the changes in those entries are missing"
            ));
        }
        Ok(log)
    }

    fn read(paths: LogPaths<'_>, needed: Option<u64>, reporter: &Reporter) -> Result<Self> {
        let (directory, database) = paths.resolve()?;
        let member = database.as_ref().and_then(|database| {
            let read = |it: &Backend<'_>| Ok(Position::of(it)?);
            Snapshot::of_member(database, reporter).read(Verify::PagesRead, read).ok()
        });

        let content = LogContent::read_intact(&directory, needed).map_err(|it| unreadable(&it))?;
        let damage =
            content.damage.as_ref().or(content.early_end.as_ref()).map(ToString::to_string);

        // etcd records a commit only with the next entry, so the database may be the only proof
        // that an entry was committed. But the database may also be newer than the log and have
        // different entries at the same indexes, so check that first.
        let applied = member.as_ref().and_then(|member| {
            let index = member.index.min(content.last_index);
            let has_same_entries = match member.term {
                Some(term) => content.term_of(index) == Some(term),
                None => index == member.index && damage.is_none(),
            };
            has_same_entries.then_some(index)
        });
        let recorded = content.commit_index.min(content.last_index);

        Ok(Self {
            path: paths.path.to_owned(),
            directory,
            content,
            database,
            member,
            committed: recorded.max(applied.unwrap_or(0)),
            damage,
            reporter: reporter.clone(),
        })
    }

    pub fn content(&self) -> &LogContent {
        &self.content
    }

    pub fn first_index(&self) -> u64 {
        self.content.start_index.saturating_add(1)
    }

    /// Index of the last entry that is known to be committed.
    pub fn committed(&self) -> u64 {
        self.committed
    }

    /// Describes the log's range of entries, for messages.
    pub fn describe(&self) -> String {
        let first = self.first_index();
        let last = self.content.last_index;
        if first > last {
            return "the write-ahead log has no entries".to_owned();
        }
        format!("the write-ahead log has entries {first} to {last}")
    }

    /// Fails if the end of the log is lost.
    pub fn check_intact(&self) -> Result<()> {
        let Some(damage) = &self.damage else {
            return Ok(());
        };
        let path = self.directory.display();
        let committed = self.committed;
        let message =
            format!("the write-ahead log in {path} cannot be read beyond entry {committed}");
        let error = Error::new(Kind::Unhealthy, message).local_cause(damage);
        Err(error.hint(if committed < self.first_index() {
            "use the write-ahead log of another member".to_owned()
        } else {
            format!("use the write-ahead log of another member, or an earlier entry: --until-index {committed} is the last one that works")
        }))
    }

    /// The index of the last entry to use: `until` if given, otherwise the last committed entry.
    pub fn end(&self, until: Option<u64>) -> Result<u64> {
        let committed = self.committed;
        let last = self.content.last_index;
        if until.is_none_or(|until| until > committed) {
            self.check_intact()?;
        }
        match until {
            Some(until) if until > last || until < self.content.start_index => {
                let error = Error::new(Kind::NotFound, format!("the write-ahead log has no entry {until}"));
                return Err(error.hint(self.describe()));
            }
            Some(until) if until > committed => self.reporter.warn_always(&format!(
                "the entries after {committed} are not known to be committed: the cluster may have dropped them"
            )),
            None if last > committed => self.reporter.warn_always(&format!(
                "leaving out the entries after {committed}, which are not known to be committed: --until-index {last} includes them"
            )),
            _ => {}
        }
        Ok(until.unwrap_or(committed))
    }

    /// The index of the very last entry, committed or not. In an idle cluster, that entry is never
    /// recorded as committed.
    pub fn end_with_tail(&self) -> Result<u64> {
        self.check_intact()?;
        Ok(self.content.last_index)
    }

    /// Calls `handle` with each entry after index `after`, up to `until`.
    fn each_entry(
        &self,
        after: u64,
        until: u64,
        mut handle: impl FnMut(LogEntry<'_>) -> Result<()>,
    ) -> Result<()> {
        let mut handled = Ok(());
        let read = self.content.entries_after(after, |entry| {
            if entry.index <= until && handled.is_ok() {
                handled = handle(entry);
            }
        });
        handled?;
        read.map_err(|error| {
            Error::failed("the write-ahead log changed while it was being read")
                .local_cause(error.to_string())
                .hint("a running member removes its oldest file: use a copy of the directory")
        })
    }
}

fn unreadable(error: &FileError) -> Error {
    let path = error.path.display();
    let reason = match &error.error {
        etcd_files::Error::Io(cause) if cause.kind() == ErrorKind::NotFound => {
            return Error::usage(format!("there is no log in {path}"))
                .hint("pass a member's data directory; if etcd runs with --wal-dir, use that flag here too");
        }
        etcd_files::Error::Io(cause) if cause.kind() == ErrorKind::NotADirectory => {
            return Error::usage(format!("there is no log in {path}: it is a file"))
                .hint("pass a member's data directory; if this is an archive, unpack it first");
        }
        etcd_files::Error::Io(cause) => system_reason(cause),
        etcd_files::Error::Damage(damage) => damage.to_string(),
    };
    Error::usage(format!("cannot read a write-ahead log in {path}")).local_cause(reason)
}
