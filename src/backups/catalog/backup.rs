//! One backup: a snapshot and its JSON file.

use std::fs;
use std::path::Path;
use std::time::Duration;

use etcd_files::{Backend, MappedFile};

use super::location::{Files, Found, Location};
use super::name::BackupName;
use super::record::BackupRecord;
use crate::backups::Storage;
use crate::backups::snapshot::Snapshot;
use crate::base::error::{Error, Kind, Result};
use crate::base::files::Form;
use crate::base::time;

/// An unfinished file that has not changed for this long was left by a process that was killed.
const ABANDONED: Duration = Duration::from_secs(24 * 3600);

#[derive(Clone, Debug, Default)]
pub struct Backup {
    pub name: BackupName,
    /// Whether the snapshot was passed to a command, so that only its JSON file is here.
    pub is_piped: bool,
    pub form: Form,
    /// Whether it has a JSON file that can be read.
    pub has_record: bool,
    pub revision: Option<i64>,
    /// Size of the snapshot's file in bytes.
    pub size: Option<u64>,
    pub etcd_version: Option<String>,
    /// Number of the cluster's history.
    pub history: u32,
    /// The number in its JSON file, which is lower if only its neighbours show a restore.
    pub recorded_history: u32,
    /// Whether that number is from a comparison with the backup before.
    pub is_compared: bool,
    /// Why the backup does not count as a good one: the JSON file is the proof that it was complete and checked.
    pub problem: Option<String>,
    /// The damage that its JSON file records.
    pub damage: Option<String>,
    /// The error of the store, if that is the problem. The backup itself may be good then.
    pub failure: Option<Error>,
    /// The Unix time of the last check of all pages; none if only the checksum was verified.
    pub checked: Option<i64>,
    /// The public keys for which it is encrypted, as far as they are recorded.
    pub recipients: Vec<String>,
}

impl Backup {
    /// The name of its snapshot.
    pub fn file(&self) -> String {
        self.name.snapshot(self.form)
    }

    /// Its snapshot. A download with another size is then an error of the store, such as a maintenance page, and no damage.
    pub fn snapshot(&self, location: &Location, storage: &Storage) -> Snapshot {
        let size = self.size.filter(|_| self.problem == self.damage);
        Snapshot::new(&location.address_of(&self.file()), storage).with_size(size)
    }

    /// The failure of the store, unless it is a refusal. That lasts, as for an object in an archive, and takes no retries.
    pub fn outage(&self) -> Option<&Error> {
        self.failure
            .as_ref()
            .filter(|it| it.kind() != Kind::Refused)
    }

    /// Whether it is good, or the store does not return it.
    pub fn may_be_good(&self) -> bool {
        self.problem.is_none() || self.failure.is_some()
    }

    /// Why it cannot be restored from here.
    pub(super) fn obstacle(&self) -> Option<&str> {
        let piped = self.is_piped.then_some("it was piped to a command");
        self.problem.as_deref().or(piped)
    }

    /// Trouble with one backup is no error, since the others may be good.
    pub(super) fn read(location: &Location, name: BackupName, files: &Files) -> Self {
        Self::try_read(location, name, files)
            .unwrap_or_else(|error| Self::unread(name, files, error))
    }

    pub(super) fn unread(name: BackupName, files: &Files, error: Error) -> Self {
        let form = form_in(files, name);
        Self {
            name,
            form,
            size: files.get(&name.snapshot(form)).copied().flatten(),
            problem: Some(problem_of(&error)),
            failure: Some(error),
            ..Self::default()
        }
    }

    fn try_read(location: &Location, name: BackupName, files: &Files) -> Result<Self> {
        let record = match location.read_record(name)? {
            Ok(record) => record,
            Err(problem) => return Self::without_record(location, name, files, problem),
        };
        let end = location.read_end(&name.snapshot(record.form()), files);
        let failure = end.as_ref().err().cloned();
        let problem = match end.unwrap_or(Found::Missing) {
            _ if failure.is_some() => failure.as_ref().map(problem_of),
            Found::Unreadable(reason) => Some(format!("the snapshot cannot be read: {reason}")),
            _ if record.piped => None,
            Found::Missing => Some("the snapshot is missing".to_owned()),
            Found::Content(file) if record.describes(&file) => record.damage.clone(),
            Found::Content(_) => Some("the snapshot differs from its JSON file".to_owned()),
        };
        // It would hide for a long time that there is no newer one.
        let is_in_future = name.is_in_future();
        Ok(Self {
            name,
            is_piped: record.piped,
            form: record.form(),
            has_record: true,
            failure,
            damage: record.damage.clone(),
            checked: record.last_check(),
            recipients: record.recipients().to_vec(),
            revision: Some(record.revision),
            size: Some(record.file_size()),
            etcd_version: Some(record.etcd_version),
            history: record.history,
            recorded_history: record.history,
            is_compared: record.compared,
            problem: problem.or(is_in_future.then(|| "its time is in the future".to_owned())),
        })
    }

    fn without_record(
        location: &Location,
        name: BackupName,
        files: &Files,
        problem: String,
    ) -> Result<Self> {
        let form = form_in(files, name);
        let file = name.snapshot(form);
        let content = match location {
            Location::Directory(directory) => read_snapshot(&directory.join(&file)),
            Location::Bucket(_) => None,
        };
        let (revision, etcd_version) = content.unwrap_or_default();
        let size = match location.read_end(&file, files)? {
            Found::Content(file) => Some(file.size),
            Found::Missing | Found::Unreadable(_) => None,
        };
        Ok(Self {
            name,
            form,
            revision,
            size,
            etcd_version,
            problem: Some(problem),
            ..Self::default()
        })
    }
}

fn problem_of(failure: &Error) -> String {
    format!("the store does not return it: {}", failure.reason())
}

fn form_in(files: &Files, name: BackupName) -> Form {
    let exists = |form: &Form| files.contains_key(&name.snapshot(*form));
    Form::ALL.into_iter().find(exists).unwrap_or_default()
}

/// The revision in a snapshot, and the version of its storage format or of its cluster.
fn read_snapshot(path: &Path) -> Option<(Option<i64>, Option<String>)> {
    let file = MappedFile::open(path).ok()?;
    let backend = Backend::parse(&file).ok()?;
    let version = backend.storage_version().ok().flatten();
    let version = version.or_else(|| backend.cluster_version().ok().flatten());
    Some((backend.revision().ok(), version))
}

impl Location {
    /// The last name of a cluster's backups, except for names that are far in the future.
    pub fn last_name(&self, cluster: u64) -> Result<Option<BackupName>> {
        let files = self.files()?.into_keys();
        let names = files.filter_map(|file| BackupName::of_file(&file));
        let names = names.filter(|it| it.cluster == cluster && !it.is_in_future());
        Ok(names.max())
    }

    /// Writes the JSON file, with which the backup counts as a good one.
    pub fn write_record(&self, name: BackupName, record: &BackupRecord) -> Result<()> {
        self.write(&name.record(), record.to_json()?)
    }

    /// Writes the result of a check into the JSON file, if there is one. With damage, the backup does not count as a good one.
    pub(super) fn record_check(&self, name: BackupName, damage: Option<&str>) -> Result<()> {
        let Ok(mut record) = self.read_record(name)? else {
            return Ok(());
        };
        record.damage = damage.map(ToOwned::to_owned);
        if damage.is_none() {
            record.checked = Some(time::date_and_time(time::now()));
        }
        self.write_record(name, &record)
    }

    /// Reads the whole snapshot of a good backup, and compares it with the checksum in its JSON file.
    pub(super) fn is_intact(&self, backup: &Backup) -> Result<bool> {
        let record = self.read_record(backup.name)?.map_err(Error::failed)?;
        Ok(self.sha256(&backup.file(), record.file_size())? == record.file_sha256())
    }

    /// Writes the number of its history into the JSON file of a backup.
    pub fn record_history(&self, backup: &Backup) -> Result<()> {
        let mut record = self.read_record(backup.name)?.map_err(Error::failed)?;
        record.history = backup.history;
        self.write_record(backup.name, &record)
    }

    /// Removes the files of a backup.
    pub fn remove(&self, backup: &Backup) -> Result<()> {
        self.remove_file(&backup.file())?;
        let removed = self.remove_file(&backup.name.record());
        removed.map_err(|error| {
            error.hint("its snapshot is removed, so delete the JSON file, too: retention keeps it")
        })
    }

    /// Removes the unfinished files of backups whose process was killed long ago, and returns their names.
    pub fn remove_abandoned(&self) -> Result<Vec<String>> {
        let Self::Directory(directory) = self else {
            return Ok(Vec::new());
        };
        let mut names = Vec::from_iter(self.files()?.into_keys());
        names.retain(|name| {
            let target = name
                .strip_suffix(".part")
                .and_then(|name| name.rsplit_once('.'));
            let path = directory.join(name);
            let modified = path.metadata().and_then(|metadata| metadata.modified());
            let age = modified.ok().and_then(|modified| modified.elapsed().ok());
            target.is_some_and(|(target, _)| BackupName::of_file(target).is_some())
                && age.is_some_and(|age| age > ABANDONED)
                && fs::remove_file(path).is_ok()
        });
        Ok(names)
    }

    /// The JSON file, or its problem.
    fn read_record(&self, name: BackupName) -> Result<std::result::Result<BackupRecord, String>> {
        let record = match self.read(&name.record())? {
            Found::Missing => return Ok(Err("the JSON file is missing".to_owned())),
            Found::Unreadable(reason) => Err(reason),
            Found::Content(bytes) => BackupRecord::parse(&bytes),
        };
        Ok(record.map_err(|reason| format!("the JSON file cannot be used: {reason}")))
    }
}
