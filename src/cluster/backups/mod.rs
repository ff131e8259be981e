//! Backups in a directory: for each a snapshot and a JSON file, whose name has the time and the cluster.

mod name;
mod record;
mod retention;

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom};
use std::path::Path;
use std::time::Duration;

use etcd_files::{Backend, MappedFile};

use crate::base::error::{Error, Result, Stage, system_reason};
use crate::base::files::Draft;
use crate::base::to_hex;

pub use name::BackupName;
pub use record::BackupRecord;
pub use retention::{Kept, RetentionPolicy};

/// The extension of a snapshot.
pub const SNAPSHOT: &str = "db";
/// The extension of a JSON file.
pub const RECORD: &str = "json";

/// An unfinished file that has not changed for this long was left by a process that was killed.
const ABANDONED: Duration = Duration::from_secs(24 * 3600);

/// A backup in a directory.
#[derive(Clone, Debug)]
pub struct Backup {
    pub name: BackupName,
    /// Whether the snapshot was passed to a command, so that only its JSON file is here.
    pub is_piped: bool,
    pub revision: Option<i64>,
    /// Size of the snapshot in bytes.
    pub size: Option<u64>,
    pub etcd_version: Option<String>,
    /// Number of the cluster's history.
    pub history: u32,
    /// Why the backup does not count as a good one: the JSON file is the proof that it was complete and checked.
    pub problem: Option<String>,
}

/// Lists the backups in a directory, the oldest first. Files with other names are ignored.
pub fn list(directory: &Path) -> Result<Vec<Backup>> {
    let names = BTreeSet::from_iter(file_names(directory)?.iter().filter_map(|it| name_of(it)));
    Ok(names
        .into_iter()
        .map(|name| Backup::read(directory, name))
        .collect())
}

/// The newest good backup of a cluster.
pub fn newest(directory: &Path, cluster: u64) -> Result<Option<Backup>> {
    let mut backups = list(directory)?.into_iter().rev();
    Ok(backups.find(|it| it.name.cluster == cluster && it.problem.is_none()))
}

/// Writes into the JSON file whether the snapshot is damaged, so that it does not count as a good backup.
pub fn record_damage(directory: &Path, name: BackupName, damage: Option<&str>) -> Result<()> {
    let path = name.path(directory, RECORD);
    let Ok(Some(mut record)) = BackupRecord::read(&path) else {
        return Ok(());
    };
    if record.damage.as_deref() == damage {
        return Ok(());
    }
    record.damage = damage.map(ToOwned::to_owned);
    let mut file = Draft::beside(&path)?;
    file.write(&record.to_json().map_err(anyhow::Error::from)?)?;
    file.finish()
}

/// Removes the files of a backup.
pub fn remove(directory: &Path, name: BackupName) -> Result<()> {
    for path in [SNAPSHOT, RECORD].map(|extension| name.path(directory, extension)) {
        match fs::remove_file(&path) {
            Err(error) if error.kind() != ErrorKind::NotFound => {
                let message = format!("removing {} failed", path.display());
                return Err(Error::failed(message).cause(
                    Stage::Local,
                    None,
                    system_reason(&error),
                ));
            }
            _ => {}
        }
    }
    Ok(())
}

/// Removes the unfinished files of backups whose process was killed long ago, and returns their names.
pub fn remove_abandoned(directory: &Path) -> Result<Vec<String>> {
    let mut names = file_names(directory)?;
    names.retain(|name| {
        let target = name
            .strip_suffix(".part")
            .and_then(|name| name.rsplit_once('.'));
        let path = directory.join(name);
        let modified = path.metadata().and_then(|metadata| metadata.modified());
        let age = modified.ok().and_then(|modified| modified.elapsed().ok());
        target.is_some_and(|(target, _)| name_of(target).is_some())
            && age.is_some_and(|age| age > ABANDONED)
            && fs::remove_file(path).is_ok()
    });
    Ok(names)
}

fn file_names(directory: &Path) -> Result<Vec<String>> {
    let entries = fs::read_dir(directory).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let entries = entries.map_err(|error| {
        let message = format!("cannot read the directory {}", directory.display());
        Error::usage(message).cause(Stage::Local, None, system_reason(&error))
    })?;
    let names = entries
        .into_iter()
        .filter_map(|entry| entry.file_name().into_string().ok());
    Ok(names.collect())
}

fn name_of(file: &str) -> Option<BackupName> {
    let (name, extension) = file.rsplit_once('.')?;
    [SNAPSHOT, RECORD]
        .contains(&extension)
        .then(|| name.parse().ok())?
}

impl Backup {
    fn read(directory: &Path, name: BackupName) -> Self {
        let file = |extension| name.path(directory, extension);
        let end = read_end(&file(SNAPSHOT));
        let (record, problem) = match (BackupRecord::read(&file(RECORD)), &end) {
            (Err(reason), _) => (
                None,
                Some(format!("the JSON file cannot be used: {reason}")),
            ),
            (Ok(None), _) => (None, Some("the JSON file is missing".to_owned())),
            (Ok(Some(record)), Ok(_)) if record.piped => (Some(record), None),
            (Ok(Some(record)), Ok(None)) => {
                (Some(record), Some("the snapshot is missing".to_owned()))
            }
            (Ok(Some(record)), Ok(Some((size, sha256)))) => {
                let is_same = *size == record.size && *sha256 == record.sha256;
                let differs = "the snapshot differs from its JSON file".to_owned();
                let problem = if is_same {
                    record.damage.clone()
                } else {
                    Some(differs)
                };
                (Some(record), problem)
            }
            (Ok(Some(record)), Err(error)) => {
                let reason = system_reason(error);
                (
                    Some(record),
                    Some(format!("the snapshot cannot be read: {reason}")),
                )
            }
        };
        // It would hide for a long time that there is no newer one.
        let is_in_future = name.is_in_future();
        let problem = problem.or(is_in_future.then(|| "its time is in the future".to_owned()));
        if let Some(record) = record {
            return Self {
                name,
                is_piped: record.piped,
                revision: Some(record.revision),
                size: Some(record.size),
                etcd_version: Some(record.etcd_version),
                history: record.history,
                problem,
            };
        }
        let (revision, etcd_version) = read_snapshot(&file(SNAPSHOT)).unwrap_or_default();
        Self {
            name,
            is_piped: false,
            revision,
            size: end.ok().flatten().map(|(size, _)| size),
            etcd_version,
            history: 0,
            problem,
        }
    }
}

/// The size of a snapshot, and the checksum at its end. Returns none if the file does not exist.
fn read_end(path: &Path) -> io::Result<Option<(u64, String)>> {
    let mut file = match File::open(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        file => file?,
    };
    let size = file.metadata()?.len();
    let mut checksum = [0; 32];
    file.seek(SeekFrom::Start(size.saturating_sub(32)))?;
    match file.read_exact(&mut checksum) {
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => Ok(Some((size, String::new()))),
        read => read.map(|()| Some((size, to_hex(&checksum)))),
    }
}

/// The revision in a snapshot, and the version of its storage format or of its cluster.
fn read_snapshot(path: &Path) -> Option<(Option<i64>, Option<String>)> {
    let file = MappedFile::open(path).ok()?;
    let backend = Backend::parse(&file).ok()?;
    let version = backend.storage_version().ok().flatten();
    let version = version.or_else(|| backend.cluster_version().ok().flatten());
    Some((backend.revision().ok(), version))
}
