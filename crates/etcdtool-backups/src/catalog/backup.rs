//! One backup: a snapshot and its JSON file.

use std::fs;
use std::path::Path;
use std::time::Duration;

use etcd_files::{Backend, MappedFile};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::Form;
use etcdtool_client::cluster::Position;
use etcdtool_client::{Error, Result};

use super::last_writes::LastWrites;
use super::location::{Files, Found, Location};
use super::name::BackupName;
use super::record::{BackupRecord, Predecessor, RaftPosition};
use crate::Storage;
use crate::save::Stored;
use crate::snapshot::Snapshot;
use crate::store::is_archived;

/// The age after which an unfinished file or backup counts as abandoned by its job.
pub(super) const ABANDONED: Duration = Duration::from_hours(24);
pub(super) const NO_RECORD: &str = "the JSON file is missing";
pub(super) const UNCONFIRMED: &str =
    "its data was not confirmed by a majority during a CORRUPT alarm";

/// A backup that is not good, but is provably ours and has a known timeline, so that retention can
/// remove it. The more useful kinds come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Remnant {
    /// The store has moved its snapshot to an archive class.
    Archived,
    /// An upload of `backup create` without a JSON file, as after an interrupted job.
    Snapshot,
    /// A JSON file without its snapshot, as after an interrupted removal or a lifecycle rule.
    Record,
}

#[derive(Clone, Debug, Default)]
pub struct Backup {
    pub name: BackupName,
    /// Whether the snapshot was passed to a command, so that only its JSON file is here.
    pub is_piped: bool,
    /// Whether the backup was taken during a CORRUPT alarm, and may have wrong values. `None` if
    /// its JSON file does not say.
    pub has_corrupt_alarm: Option<bool>,
    /// Whether no majority confirmed its data during that alarm. That is its `problem`, unless it
    /// has another one.
    pub is_unconfirmed: bool,
    pub form: Form,
    /// Whether it has a JSON file that can be read.
    pub has_record: bool,
    pub revision: Option<i64>,
    pub raft: Option<RaftPosition>,
    pub last_writes: Option<LastWrites>,
    pub predecessor: Option<Predecessor>,
    /// The previous backup, if only other files, such as change files, prove that both have the
    /// same timeline.
    pub confirmed_predecessor: Option<BackupName>,
    /// Whether the cluster may have been rolled back to its pre-restore data since the previous
    /// backup. This backup still counts as part of the same timeline, but retention keeps the
    /// preceding good backup in case there was a rollback.
    pub may_follow_rollback: bool,
    /// Size of the snapshot's file in bytes.
    pub size: Option<u64>,
    pub etcd_version: Option<String>,
    /// Number of the cluster's timeline.
    pub timeline: u32,
    /// The timeline number in its JSON file. Lower than `timeline` if only the neighbouring backups
    /// reveal a restore.
    pub recorded_timeline: u32,
    /// Whether `recorded_timeline` was determined by a comparison with the previous backup.
    pub is_compared: bool,
    /// Why the backup does not count as good. A good backup needs its JSON file, which proves that
    /// it was complete and checked.
    pub problem: Option<String>,
    /// Set if retention can remove it in spite of its problem.
    pub remnant: Option<Remnant>,
    /// The damage that its JSON file records.
    pub damage: Option<String>,
    /// The store's error, if reading the backup failed. The backup itself may still be good.
    pub failure: Option<Error>,
    /// The Unix time of the last check of all pages; none if only the checksum was verified.
    pub checked: Option<i64>,
    /// The public keys for which it is encrypted, as far as they are recorded.
    pub recipients: Vec<String>,
}

impl Backup {
    /// The warning for a backup whose JSON file records the alarm CORRUPT.
    pub fn alarm_warning(&self) -> Option<String> {
        let has_alarm = self.has_corrupt_alarm?;
        has_alarm.then(|| format!("{} was taken during a CORRUPT alarm", self.name))
    }

    /// Whether the only problem is that no majority confirmed its data.
    pub fn is_only_unconfirmed(&self) -> bool {
        self.problem.as_deref() == Some(UNCONFIRMED)
    }

    /// A copy that counts as good even if no majority confirmed its data. Retention and the
    /// numbering of timelines need that, because such backups would otherwise pile up.
    #[must_use]
    pub(super) fn as_confirmed(&self) -> Self {
        let problem = if self.is_only_unconfirmed() { None } else { self.problem.clone() };
        Self { problem, is_unconfirmed: false, ..self.clone() }
    }

    /// The name of its snapshot.
    pub fn file(&self) -> String {
        self.name.snapshot(self.form)
    }

    /// The cluster's position at the time of the backup, as far as it was recorded.
    pub(crate) fn position(&self) -> Position {
        let revision = self.revision.unwrap_or_default();
        let mut position = self.raft.unwrap_or_default().at(self.name.cluster, revision);
        // Backups from earlier releases do not record the surplus (raft index minus revision).
        // Assume raft index 0 as a lower bound, so that a later restore that bumps the revision can
        // still be detected.
        position.min_surplus = position.min_surplus.or(self.revision.map(i64::saturating_neg));
        position
    }

    /// The predecessor to record in its JSON file. `confirmed_predecessor` takes precedence over
    /// the recorded one.
    pub(crate) fn known_predecessor(&self) -> Option<Predecessor> {
        let Some(name) = self.confirmed_predecessor else {
            return self.predecessor.clone();
        };
        let recorded_start = self.predecessor.as_ref().map(|it| it.timeline_start);
        Some(Predecessor {
            name: name.to_string(),
            timeline_start: recorded_start.or(self.revision)?,
            is_confirmed: true,
        })
    }

    /// Its snapshot, with the expected size unless the backup has a problem other than recorded
    /// damage. A download of another size, such as a maintenance page, then counts as a store error
    /// and not as damage.
    pub fn snapshot(&self, location: &Location, storage: &Storage) -> Snapshot {
        let has_its_size = self.problem == self.damage || self.is_only_unconfirmed();
        let size = if has_its_size { self.size } else { None };
        Snapshot::new(&location.address_of(&self.file()), storage).with_size(size)
    }

    /// The store's error, unless it is a refusal. A refusal, as for an archived object, is
    /// permanent and is not retried.
    pub fn outage(&self) -> Option<&Error> {
        self.failure.as_ref().filter(|it| it.kind() != Kind::Refused)
    }

    /// Whether it is good, or its state is unknown because the store failed to return it.
    pub fn may_be_good(&self) -> bool {
        self.problem.is_none() || self.failure.is_some()
    }

    /// Whether it has a problem, but its revision is known: it can be the last backup before a
    /// restore.
    pub(crate) fn has_revision_with_problem(&self) -> bool {
        (self.problem.is_some() && self.shows_timeline()) || self.remnant == Some(Remnant::Snapshot)
    }

    pub fn is_archived(&self) -> bool {
        self.remnant == Some(Remnant::Archived)
    }

    /// Whether it is evidence of the cluster's revision at its time, even if its snapshot is
    /// unusable. If the JSON file is archived, the snapshot's label provides the revision.
    pub(crate) fn shows_timeline(&self) -> bool {
        let has_label = self.failure.is_some() && self.revision.is_some();
        (self.has_record || has_label) && !self.name.is_in_future()
    }

    /// Whether it is half a backup, left by an interrupted job or a lifecycle rule, and `all` has a
    /// newer good one. Lifecycle rules remove the oldest snapshots first, so a snapshot that is
    /// missing between others counts as lost instead.
    pub fn is_leftover(&self, all: &[Self]) -> bool {
        let own = all.iter().filter(|it| it.name.cluster == self.name.cluster && !it.is_piped);
        let is_record = |it: &Self| it.remnant == Some(Remnant::Record);
        let is_expired = own.clone().all(|it| it.name > self.name || is_record(it));
        let is_replaced = own.clone().any(|it| it.name > self.name && it.problem.is_none());
        is_replaced && (is_expired || self.problem.as_deref() == Some(NO_RECORD))
    }

    /// Why it cannot be restored from here.
    pub(crate) fn unusable_reason(&self) -> Option<&str> {
        match &self.problem {
            Some(problem) => Some(problem),
            None if self.is_piped => Some("it was piped to a command"),
            None => None,
        }
    }

    /// Reads one backup. An error is stored as the backup's problem and not returned, because the
    /// other backups may be good.
    pub(super) fn read(location: &Location, name: BackupName, files: &Files) -> Self {
        Self::try_read(location, name, files).unwrap_or_else(|error| {
            // The metadata of an archived object is still readable, so take the timeline and the
            // revision from the label.
            let label = if is_archived(&error) {
                location.uploaded_timeline(&name.snapshot(form_in(files, name)))
            } else {
                None
            };
            let timeline = label.map_or(0, |(timeline, _)| timeline);
            Self {
                timeline,
                recorded_timeline: timeline,
                revision: label.map(|(_, revision)| revision),
                is_compared: label.is_some(),
                ..Self::unread(name, files, error)
            }
        })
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
        let problem = match location.read_record(name)? {
            Ok(record) => {
                let end = location.read_end(&name.snapshot(record.form()), files);
                return Ok(Self::with_record(name, files, record, end));
            }
            Err(problem) => problem,
        };
        let file = name.snapshot(form_in(files, name));
        let timeline = location.uploaded_timeline(&file);
        let mut backup = Self::without_record(name, files, problem, timeline);
        if let Location::Directory(directory) = location {
            let path = directory.join(&file);
            (backup.revision, backup.etcd_version) = read_snapshot(&path).unwrap_or_default();
            backup.size = path.metadata().ok().map(|it| it.len());
        }
        Ok(backup)
    }

    /// Builds a backup from its JSON file. `end` is the result of reading the snapshot's size and
    /// last bytes.
    pub(super) fn with_record(
        name: BackupName,
        files: &Files,
        record: BackupRecord,
        end: Result<Found<Stored>>,
    ) -> Self {
        // A backup dated in the future is a problem, because it would hide for a long time that no
        // new backups are made.
        let is_in_future = name.is_in_future();
        let listed_size = files.get(&name.snapshot(record.form())).copied().flatten();
        let is_unchanged = record.damage.is_none() && listed_size == Some(record.file_size());
        let remnant = match &end {
            _ if record.piped || is_in_future => None,
            Ok(Found::Missing) => Some(Remnant::Record),
            Err(error) if is_archived(error) && is_unchanged => Some(Remnant::Archived),
            _ => None,
        };

        let failure = end.as_ref().err().cloned();
        let mut problem = match end {
            Err(error) => Some(problem_of(&error)),
            Ok(Found::Unreadable(reason)) => Some(format!("the snapshot cannot be read: {reason}")),
            Ok(_) if record.piped => None,
            Ok(Found::Missing) => Some("the snapshot is missing".to_owned()),
            Ok(Found::Content(file)) if record.describes(&file) => record.damage.clone(),
            Ok(Found::Content(_)) => Some("the snapshot does not match its JSON file".to_owned()),
        };
        if problem.is_none() && is_in_future {
            problem = Some("its time is in the future".to_owned());
        }
        if problem.is_none() && record.unconfirmed {
            problem = Some(UNCONFIRMED.to_owned());
        }

        Self {
            name,
            remnant,
            is_piped: record.piped,
            has_corrupt_alarm: record.corrupt_alarm,
            is_unconfirmed: record.unconfirmed,
            form: record.form(),
            has_record: true,
            failure,
            damage: record.damage.clone(),
            checked: record.last_check(),
            recipients: record.recipients().to_vec(),
            revision: Some(record.revision),
            raft: record.raft,
            last_writes: record.last_writes.clone(),
            predecessor: record.predecessor.clone(),
            confirmed_predecessor: None,
            may_follow_rollback: false,
            size: Some(record.file_size()),
            etcd_version: Some(record.etcd_version),
            timeline: record.timeline,
            recorded_timeline: record.timeline,
            is_compared: record.compared,
            problem,
        }
    }

    /// Builds a backup that has no usable JSON file. `uploaded_timeline` comes from the snapshot's
    /// metadata: the timeline number and a lower bound of the revision.
    pub(super) fn without_record(
        name: BackupName,
        files: &Files,
        problem: String,
        uploaded_timeline: Option<(u32, i64)>,
    ) -> Self {
        let form = form_in(files, name);
        // Use the label only if the JSON file is missing, because an unusable JSON file may come
        // from a later release.
        let label = if problem == NO_RECORD { uploaded_timeline } else { None };
        Self {
            name,
            form,
            size: files.get(&name.snapshot(form)).copied().flatten(),
            timeline: label.map_or(0, |(timeline, _)| timeline),
            revision: label.map(|(_, revision)| revision),
            remnant: label.map(|_| Remnant::Snapshot),
            problem: Some(problem),
            ..Self::default()
        }
    }
}

fn problem_of(failure: &Error) -> String {
    format!("it cannot be read from the store: {}", failure.reason())
}

fn form_in(files: &Files, name: BackupName) -> Form {
    let exists = |form: &Form| files.contains_key(&name.snapshot(*form));
    Form::ALL.into_iter().find(exists).unwrap_or_default()
}

/// The revision in a snapshot, and the version of its storage format or of its cluster.
fn read_snapshot(path: &Path) -> Option<(Option<i64>, Option<String>)> {
    let file = MappedFile::open(path).ok()?;
    let backend = Backend::parse(&file).ok()?;
    let version = backend
        .storage_version()
        .ok()
        .flatten()
        .or_else(|| backend.cluster_version().ok().flatten());
    Some((backend.revision().ok(), version))
}

/// A backup's JSON file, or the reason why it is missing or unusable.
type RecordOrProblem = std::result::Result<BackupRecord, String>;

impl Location {
    /// The newest backup name of a cluster, ignoring names that are far in the future.
    pub fn last_name(&self, cluster: u64) -> Result<Option<BackupName>> {
        let names = self
            .files()?
            .into_keys()
            .filter_map(|file| BackupName::of_file(&file))
            .filter(|it| it.cluster == cluster && !it.is_in_future());
        Ok(names.max())
    }

    /// Writes the JSON file, which makes the backup count as good.
    pub fn write_record(&self, name: BackupName, record: &BackupRecord) -> Result<()> {
        self.write(&name.record(), record.to_json()?)
    }

    /// Changes the JSON file of a backup, if there is one.
    pub(super) fn update_record(
        &self,
        name: BackupName,
        change: impl FnOnce(&mut BackupRecord),
    ) -> Result<()> {
        let Ok(mut record) = self.read_record(name)? else {
            return Ok(());
        };
        change(&mut record);
        self.write_record(name, &record)
    }

    /// Reads the whole snapshot of a good backup, and compares it with the checksum in its JSON
    /// file.
    pub(super) fn is_intact(&self, backup: &Backup) -> Result<bool> {
        let record = self.read_record(backup.name)?.map_err(Error::failed)?;
        Ok(self.sha256(&backup.file(), record.file_size())? == record.file_sha256())
    }

    /// Writes the number of its timeline and its predecessor into the JSON file of a backup.
    pub fn record_timeline(&self, backup: &Backup) -> Result<()> {
        let mut record = self.read_record(backup.name)?.map_err(Error::failed)?;
        record.timeline = backup.timeline;
        record.predecessor = backup.known_predecessor();
        self.write_record(backup.name, &record)
    }

    /// Removes a backup's files. The JSON file goes last, because after an interruption it proves
    /// that the rest can be removed.
    pub fn remove(&self, backup: &Backup) -> Result<()> {
        self.remove_file(&backup.file())?;
        self.remove_file(&backup.name.record())
    }

    /// Removes the unfinished files of backups whose process was killed long ago, and returns their
    /// names.
    pub fn remove_abandoned(&self) -> Result<Vec<String>> {
        let Self::Directory(directory) = self else {
            return Ok(Vec::new());
        };
        let mut removed = Vec::new();
        for name in self.files()?.into_keys() {
            let is_unfinished_backup = name
                .strip_suffix(".part")
                .and_then(|rest| rest.rsplit_once('.'))
                .is_some_and(|(target, _)| BackupName::of_file(target).is_some());
            let path = directory.join(&name);
            let modified = path.metadata().and_then(|metadata| metadata.modified());
            let age = modified.ok().and_then(|modified| modified.elapsed().ok());
            let is_abandoned = age.is_some_and(|age| age > ABANDONED);
            if is_unfinished_backup && is_abandoned && fs::remove_file(path).is_ok() {
                removed.push(name);
            }
        }
        Ok(removed)
    }

    /// Reads the JSON file.
    fn read_record(&self, name: BackupName) -> Result<RecordOrProblem> {
        let record = match self.read(&name.record())? {
            Found::Missing => return Ok(Err(NO_RECORD.to_owned())),
            Found::Unreadable(reason) => Err(reason),
            Found::Content(bytes) => BackupRecord::parse(&bytes),
        };
        Ok(record.map_err(|reason| format!("the JSON file cannot be used: {reason}")))
    }
}
