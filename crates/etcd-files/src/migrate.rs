use std::fmt;
use std::path::Path;

use crate::protobuf::{self, Value};
use crate::{Backend, Damage, Edit, Error, FileError, LogContent, MappedFile};

/// The version of etcd for which a database is written, without the patch level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StorageVersion {
    /// The first number.
    pub major: u64,
    /// The second number.
    pub minor: u64,
}

/// The first etcd version that records its storage version in the database.
const FIRST_RECORDED: StorageVersion = StorageVersion { major: 3, minor: 6 };

impl StorageVersion {
    /// The first version to which a database can be migrated.
    pub const FIRST: Self = Self { major: 3, minor: 5 };
    /// The last version to which a database can be migrated.
    pub const LAST: Self = Self { major: 3, minor: 7 };

    /// Reads for example `3.6` or `3.6.0`.
    pub fn parse(text: &str) -> Option<Self> {
        let mut numbers = text.split('.').map(|number| number.parse().ok());
        let major = numbers.next()??;
        let minor = numbers.next()??;
        let is_valid = numbers.all(|number| number.is_some());
        is_valid.then_some(Self { major, minor })
    }

    fn of(backend: &Backend<'_>) -> Result<Option<Self>, Damage> {
        if let Some(version) = backend.storage_version()? {
            return Ok(Self::parse(&version));
        }
        // No version is recorded, so check for a term: etcd 3.5 writes one, earlier versions do
        // not.
        Ok(backend.applied_term()?.is_some().then_some(Self::FIRST))
    }
}

impl fmt::Display for StorageVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

/// Why a data directory was not migrated.
#[derive(Debug)]
pub enum MigrateError {
    /// The version of the database is not known: it belongs to etcd 3.4 or earlier.
    UnknownVersion,
    /// There is no migration between these versions.
    Unsupported(StorageVersion, StorageVersion),
    /// The write-ahead log has entries that only this version or a later one can read.
    NewerEntries(StorageVersion),
    /// The database is damaged, or can't be read or written. See also [`Error::failed_sync`].
    Database(Error),
    /// The write-ahead log is damaged, or can't be read.
    Log(FileError),
}

impl<E: Into<Error>> From<E> for MigrateError {
    fn from(error: E) -> Self {
        Self::Database(error.into())
    }
}

/// Changes the storage version in a stopped member's data directory. Returns the previous version.
///
/// `wal_dir` is the directory of the write-ahead log, if it is not in the data directory.
/// With `force`, the version is changed even if the target etcd can't read all the data.
pub fn migrate(
    data_dir: &Path,
    wal_dir: Option<&Path>,
    target: StorageVersion,
    force: bool,
) -> Result<StorageVersion, MigrateError> {
    let file = MappedFile::open_exclusively(&data_dir.join("member/snap/db"))?;
    let backend = Backend::parse(&file)?;
    let current = StorageVersion::of(&backend)?.ok_or(MigrateError::UnknownVersion)?;
    if current == target {
        return Ok(current);
    }

    let default = data_dir.join("member/wal");
    let needed = needed_version(wal_dir.unwrap_or(&default)).map_err(MigrateError::Log)?;
    let known = StorageVersion::FIRST..=StorageVersion::LAST;
    let is_supported = known.contains(&current) && known.contains(&target);
    if !force && !is_supported {
        return Err(MigrateError::Unsupported(current, target));
    }
    if let Some(needed) = needed.filter(|needed| !force && target < current && target < *needed) {
        return Err(MigrateError::NewerEntries(needed));
    }

    let mut edit = Edit::new(backend.database())?;
    edit.update("meta", |meta| {
        let key = b"storageVersion".to_vec();
        if target < FIRST_RECORDED {
            meta.remove(&key)
        } else {
            meta.insert(key, format!("{target}.0").into_bytes())
        };
    })?;

    file.check_complete()?;
    edit.commit(file.file())?;
    file.file().sync_all().map_err(Error::unsynced)?;
    Ok(current)
}

/// The minimum etcd version that can read the log entries since the last snapshot; `None` if no
/// entry requires one.
fn needed_version(log: &Path) -> Result<Option<StorageVersion>, FileError> {
    let log = LogContent::read(log)?;
    let mut needed = None;
    log.entries_after(log.last_snapshot().index, |entry| {
        needed = needed.max(version_of_request(entry.request));
    })?;
    Ok(needed)
}

/// The field number of a request, new in etcd 3.6, that does nothing but state the version required
/// to read the log.
const VERSION_TEST: u64 = 9900;

/// The version that a request needs.
fn version_of_request(request: &[u8]) -> Option<StorageVersion> {
    let mut test = None;
    let mut version = None;
    protobuf::fields(request, |field, value| {
        if let (VERSION_TEST, Value::Bytes(bytes)) = (field, value) {
            test = Some(bytes);
        }
    })?;
    protobuf::fields(test?, |field, value| {
        if let (1, Value::Bytes(bytes)) = (field, value) {
            version = std::str::from_utf8(bytes).ok();
        }
    })?;
    let version = version.and_then(StorageVersion::parse);
    Some(version.unwrap_or(StorageVersion::LAST).max(FIRST_RECORDED))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protobuf::Message;
    use crate::{LogRecord, wal};

    /// A message with another one in a field whose number needs two bytes.
    fn version_test(version: &str) -> Vec<u8> {
        let test = Message::default().bytes(1, version.as_bytes()).0;
        let tag = VERSION_TEST << 3 | 2;
        let tag = [tag as u8 | 0x80, (tag >> 7) as u8 | 0x80, (tag >> 14) as u8];
        [&tag[..], &[test.len() as u8], &test].concat()
    }

    #[test]
    fn only_entries_after_the_last_snapshot_need_a_version() {
        let folder = tempfile::tempdir().unwrap();
        let needed = |snapshot: u64, requests: &[Vec<u8>]| {
            let entries = (5..).zip(requests);
            let entries = entries.map(|(index, request)| {
                let entry = Message::default().number(1, 0).number(2, 1);
                entry.number(3, index).bytes(4, request).0
            });
            let entries: Vec<_> = entries.collect();
            let snapshot = Message::default().number(1, snapshot).number(2, 1).0;
            let records = entries.iter().map(|entry| LogRecord::Entry(entry));
            let state = Message::default().number(1, 1).number(3, 9).0;
            let records = records.chain([LogRecord::Snapshot(&snapshot), LogRecord::State(&state)]);
            std::fs::write(folder.path().join("0-0.wal"), wal::write(records)).unwrap();
            let version = needed_version(folder.path()).unwrap();
            version.map(|version| version.to_string())
        };
        let put = Message::default().bytes(4, b"\x0A\x01k").0;
        assert_eq!(needed(0, &[]), None);
        assert_eq!(needed(0, &[put.clone(), Vec::new()]), None);
        let requests = [version_test("3.7.0"), version_test("3.6.0"), put];
        assert_eq!(needed(4, &requests).as_deref(), Some("3.7"));
        assert_eq!(needed(5, &requests).as_deref(), Some("3.6"));
        assert_eq!(needed(6, &requests), None);
    }

    #[test]
    fn versions_have_at_least_two_numbers() {
        let parse = |text| StorageVersion::parse(text).map(|version| version.to_string());
        for text in ["3.6", "3.6.0"] {
            assert_eq!(parse(text).as_deref(), Some("3.6"));
        }
        for text in ["", "3", "3.x", "3.6.x", "-3.6", "v3.6"] {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
