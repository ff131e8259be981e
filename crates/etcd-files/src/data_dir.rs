//! Checks that a member's files are consistent with each other, using the rules that etcd applies
//! at startup.

use std::path::{Path, PathBuf};
use std::{fmt, fs, io};

use crate::protobuf;
use crate::v2_data::v2_request;
use crate::{
    Backend, Error, FileError, LogContent, LogEntry, MappedFile, RaftSnapshot, StorageVersion,
};

/// The result of comparing the log, the `.snap` files and the database of a member.
#[derive(Debug)]
pub struct DataDir {
    /// The write-ahead log.
    pub log: LogContent,
    /// Index of the last entry that the database has applied.
    pub applied_index: u64,
    /// Number of log entries that the database has not applied. Among the entries still in the log,
    /// only writes to keys, leases, users and roles count. It is above 0 after most crashes; etcd
    /// applies these entries at its next start.
    pub missing_entries: u64,
    /// The first contradiction between the files.
    pub mismatch: Option<Mismatch>,
}

/// A contradiction between the files of a member. The numbers are raft indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mismatch {
    /// The log records a snapshot at this index, but there is no readable `.snap` file that the log
    /// can continue from.
    SnapFileMissing(u64),
    /// The log lacks entries that follow this one.
    EntriesMissing(u64),
    /// The database is older than this snapshot.
    DatabaseBehind(u64),
    /// The log ends at this entry, but the database has applied later ones. etcd still starts.
    /// Either the member crashed before the log was synced, or the end of the log was lost.
    LogBehind(u64),
}

/// How many times to try the check. A running etcd can append to or remove a file during the read,
/// so one failure may be transient.
const ATTEMPTS: usize = 3;
/// The first version that starts without `.snap` files.
const WITHOUT_SNAP_FILES: StorageVersion = StorageVersion { major: 3, minor: 7 };
/// The first version that saves its applied index after every entry.
const SAVES_EACH_INDEX: StorageVersion = StorageVersion { major: 3, minor: 5 };

/// Whether the path is not a data directory, but the directory `member` inside one, or a copy of it
/// with any name.
pub fn is_member_dir(path: &Path) -> bool {
    // The database may be lost. `wal` alone proves nothing, because etcd's --wal-dir can be inside
    // its data directory.
    let has_log = path.join("snap").is_dir() && path.join("wal").is_dir();
    !path.join("member").exists() && (has_log || path.join("snap/db").is_file())
}

/// The directory with `snap` and `wal`. `path` is a data directory, or already that directory.
pub fn member_dir(path: &Path) -> PathBuf {
    if is_member_dir(path) { path.to_owned() } else { path.join("member") }
}

impl DataDir {
    /// Checks the files of a member, which may be running. `wal_dir` is the directory of the log,
    /// if it is not in the data directory. Fails if the log is damaged or missing, or if the
    /// database can't be read.
    ///
    /// Reads only the applied index and the version from the database; [`Summary`](crate::Summary)
    /// checks all pages.
    pub fn check(data_dir: &Path, wal_dir: Option<&Path>) -> Result<Self, FileError> {
        let member = member_dir(data_dir);
        let snap_dir = member.join("snap");
        let default = member.join("wal");
        let check = || Self::compare(&snap_dir, wal_dir.unwrap_or(&default));
        for _ in 1..ATTEMPTS {
            if let Ok(checked) = check()
                && checked.mismatch.is_none()
                && checked.log.early_end.is_none()
            {
                return Ok(checked);
            }
        }
        check()
    }

    fn compare(snap_dir: &Path, wal_dir: &Path) -> Result<Self, FileError> {
        // Read the log first. etcd commits the database before it logs a snapshot, so the database
        // can't wrongly seem behind.
        let log = LogContent::read(wal_dir)?;
        let path = snap_dir.join("db");
        let database = DatabaseState::read(&path).map_err(|it| FileError::new(&path, it))?;
        let applied_index = database.applied_index;
        let mut missing_entries = log.start_index.saturating_sub(applied_index);
        log.entries_after(applied_index, |entry| {
            missing_entries = missing_entries.saturating_add(is_write(entry).into());
        })?;
        Ok(Self {
            mismatch: find_mismatch(&log, &database, snap_dir)?,
            log,
            applied_index,
            missing_entries,
        })
    }
}

pub(crate) struct DatabaseState {
    pub(crate) applied_index: u64,
    pub(crate) saves_each_index: bool,
    needs_snap_file: bool,
    pub(crate) is_in_use: bool,
}

impl DatabaseState {
    pub(crate) fn read(path: &Path) -> Result<Self, Error> {
        let file = MappedFile::open(path)?;
        let backend = Backend::parse(&file)?;
        let applied_index = backend.applied_index();
        // Fall back to the cluster version, because a new cluster records its storage version only
        // after a few seconds.
        let version = match backend.storage_version() {
            Ok(None) => backend.cluster_version(),
            version => version,
        };
        file.check_complete()?;
        if file.is_in_use() && file.has_changed(backend.database().transaction())? {
            return Err(io::Error::other("it changed while it was being read").into());
        }
        let version = version?.as_deref().and_then(StorageVersion::parse);
        Ok(Self {
            applied_index: applied_index?,
            saves_each_index: version >= Some(SAVES_EACH_INDEX),
            needs_snap_file: version < Some(WITHOUT_SNAP_FILES),
            is_in_use: file.is_in_use(),
        })
    }
}

fn find_mismatch(
    log: &LogContent,
    database: &DatabaseState,
    snap_dir: &Path,
) -> Result<Option<Mismatch>, FileError> {
    let newest = log.last_snapshot().index;
    let start = if database.needs_snap_file { newest_snap_file(log, snap_dir)? } else { newest };
    let is_continued = |index| log.first_file_index().max(log.start_index) <= index;
    // An outdated database is fine if one from the leader is waiting, because etcd switches to that
    // one.
    let has_received = || snap_dir.join(format!("{start:016x}.snap.db")).exists();
    Ok(if !is_continued(newest) {
        Some(Mismatch::EntriesMissing(newest))
    } else if !is_continued(start) {
        Some(Mismatch::SnapFileMissing(newest))
    } else if log.last_index < log.commit_index {
        Some(Mismatch::EntriesMissing(log.last_index))
    } else if database.applied_index < start && !has_received() {
        Some(Mismatch::DatabaseBehind(start))
    } else if log.last_index < database.applied_index && !database.is_in_use {
        Some(Mismatch::LogBehind(log.last_index))
    } else {
        None
    })
}

/// The index of the newest logged snapshot that has an intact `.snap` file; 0 if there is none.
fn newest_snap_file(log: &LogContent, snap_dir: &Path) -> Result<u64, FileError> {
    for snapshot in log.snapshots.iter().rev() {
        let path = snap_dir.join(snapshot.file_name());
        match fs::read(&path) {
            Ok(file) if RaftSnapshot::parse(&file) == Ok(*snapshot) => return Ok(snapshot.index),
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                return Err(FileError::new(&path, error.into()));
            }
            _ => {}
        }
    }
    Ok(0)
}

/// Whether the request writes keys, leases, users or roles. After other requests, etcd does not
/// always save its applied index.
pub(crate) fn is_write(entry: LogEntry<'_>) -> bool {
    let mut is_write = false;
    protobuf::fields(entry.request, |field, _| {
        let is_data = matches!(field, 4..=6 | 8 | 9);
        let is_user = matches!(field, 1000 | 1011 | 1100 | 1101 | 1103..=1105);
        let is_role = matches!(field, 1200 | 1201 | 1203 | 1204);
        is_write |= is_data || is_user || is_role;
    });
    // Exclude v2 requests, because they use the same field numbers.
    is_write && v2_request(entry.request).is_none()
}

impl fmt::Display for Mismatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SnapFileMissing(index) => {
                write!(f, "the .snap file of entry {index} is missing or damaged")
            }
            Self::EntriesMissing(index) => {
                write!(f, "the log is missing entries after entry {index}")
            }
            Self::DatabaseBehind(index) => {
                write!(f, "the database is older than the log's snapshot at entry {index}")
            }
            Self::LogBehind(index) => {
                write!(f, "the log ends at entry {index}, but the database has later entries")
            }
        }
    }
}
