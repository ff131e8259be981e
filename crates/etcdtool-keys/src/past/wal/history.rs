//! A log together with its starting state: a new cluster, a backup, or unknown keys.

use std::sync::Arc;

use etcd_files::model::{Base, Change, Keys, Model, Origin, Write};
use etcd_files::{Alarm, Backend, MappedFile, Request};
use etcdtool_backups::snapshot::error::{cannot_read, damaged, in_use};
use etcdtool_backups::snapshot::{Snapshot, Verify, damage_of};
use etcdtool_client::base::Unit;
use etcdtool_client::base::error::system_reason;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};

use super::continuation::Position;
use super::fit::Fit;
use super::{LoggedWrite, WriteAheadLog};

/// A log's requests, and their results as far as those can be determined.
pub struct LoggedHistory {
    log: WriteAheadLog,
    /// The state before the first entry.
    first: Model,
    backup: Option<Backup>,
}

struct Backup {
    base: Arc<Base>,
    /// The index of the backup's last entry. `None` unless the log continues the backup.
    index: Option<u64>,
}

/// The revision of the member's database at a given log entry.
struct Checkpoint {
    index: u64,
    revision: i64,
}

/// The alarms and the authentication state in the member's database, with the index of the nearest
/// log entry.
struct Settings {
    index: u64,
    alarms: Vec<Alarm>,
    has_auth: bool,
    /// Whether the database can have entries after the end of the log.
    is_later: bool,
}

/// What a preliminary pass over the log found.
struct Survey {
    origin: Origin,
    /// Whether the entries can lead to the revision of the member's database.
    matches_member: bool,
}

/// What happens to the state when a pass over the log reaches the backup's entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AtBackup {
    /// The backup replaces the state.
    Restart,
    /// The backup is ignored.
    Continue,
}

impl LoggedHistory {
    /// Determines the log's starting state. Fails if the backup belongs to a different timeline.
    pub fn open(log: WriteAheadLog, backup: Option<&Snapshot>) -> Result<Self> {
        let (checkpoint, settings) = log.member_state();
        // After a restore, clients still expect revisions from the lost timeline, so their
        // conditions cannot be trusted.
        let mut trusts_clients = log.content.restore_index().is_none();
        let mut is_new = log.is_of_new_cluster();
        let backup = backup.map(|it| log.open_backup(it, checkpoint.as_ref())).transpose()?;
        let mut history = Self { log, first: Model::of_new_cluster(true), backup };
        // Each retry drops one assumption that the previous pass disproved.
        loop {
            history.begin(is_new, Origin::unknown(trusts_clients));
            let survey = history.survey(checkpoint.as_ref(), settings.as_ref())?;
            let reporter = &history.log.reporter;
            let is_continued = history.backup.as_ref().is_some_and(|it| it.index.is_some());
            if trusts_clients && !survey.origin.trusts_clients {
                trusts_clients = false;
            } else if is_continued && !survey.matches_member {
                return Err(history.log.of_other_keys());
            } else if is_new && !survey.matches_member {
                reporter.warn_always(
                    "the member has revisions that its write-ahead log does not explain",
                );
                is_new = false;
            } else {
                history.begin(is_new, survey.origin);
                return Ok(history);
            }
        }
    }

    fn begin(&mut self, is_new: bool, origin: Origin) {
        let outdated = self.backup.as_ref().filter(|it| it.index.is_none());
        self.first = if is_new {
            Model::of_new_cluster(origin.trusts_clients)
        } else {
            Model::new(origin, outdated.map(|it| Arc::clone(&it.base)))
        };
    }

    fn survey(
        &self,
        checkpoint: Option<&Checkpoint>,
        settings: Option<&Settings>,
    ) -> Result<Survey> {
        let mut matches_member = true;
        let after_entry = |model: &mut Model, index| {
            if let Some(backup) = self.backup_at(index) {
                model.restart(backup);
            }
            if let Some(member) = checkpoint.filter(|it| it.index == index) {
                matches_member = model.may_have_revision(member.revision);
                model.learn_revision(member.revision);
            }
            if let Some(member) = settings.filter(|it| it.index == index) {
                model.learn_settings(&member.alarms, member.has_auth, member.is_later);
            }
        };
        let model = self.run(self.log.content.last_index, after_entry, |_, _, _, _| Ok(()))?;
        Ok(Survey { origin: model.origin().clone(), matches_member })
    }

    pub fn log(&self) -> &WriteAheadLog {
        &self.log
    }

    /// Whether the range may contain keys that are in neither the log nor the backup.
    pub fn may_lack(&self, range: &KeyRange) -> bool {
        let is_continued = self.backup.as_ref().is_some_and(|it| it.index.is_some());
        !is_continued && may_lack(self.first.keys(), range)
    }

    fn backup_at(&self, index: u64) -> Option<&Arc<Base>> {
        let backup = self.backup.as_ref().filter(|it| it.index == Some(index));
        backup.map(|it| &it.base)
    }

    /// The backup's index, if the log continues the backup and that index is after `index`.
    pub(super) fn later_backup(&self, index: u64) -> Option<u64> {
        self.backup.as_ref()?.index.filter(|it| *it > index)
    }

    /// The keys of the backup, if there is one.
    pub(super) fn backup_keys(&self) -> Option<&Base> {
        self.backup.as_ref().map(|it| &*it.base)
    }

    /// The backup, if the log does not continue it, so that its values may be outdated.
    pub(super) fn outdated_backup(&self) -> Option<&Base> {
        let backup = self.backup.as_ref().filter(|it| it.index.is_none());
        backup.map(|it| &*it.base)
    }

    /// Calls `handle` for each write in the range up to index `until`, oldest first. Returns the
    /// resulting state.
    pub fn each_write(
        &self,
        range: &KeyRange,
        until: u64,
        mut handle: impl FnMut(&LoggedWrite<'_>) -> Result<()>,
    ) -> Result<Model> {
        self.each_write_from(range, until, AtBackup::Restart, &mut handle)
    }

    /// Like `each_write`, but the caller decides whether the backup replaces the state.
    pub(super) fn each_write_from(
        &self,
        range: &KeyRange,
        until: u64,
        at_backup: AtBackup,
        handle: &mut dyn FnMut(&LoggedWrite<'_>) -> Result<()>,
    ) -> Result<Model> {
        let after_entry = |model: &mut Model, index| {
            if at_backup == AtBackup::Restart
                && let Some(backup) = self.backup_at(index)
            {
                model.restart(backup);
            }
        };

        self.run(until, after_entry, |index, user, write, before| {
            let is_selected = match write.change {
                Change::Delete { end } => KeyRange::between(write.key, end).common(range).is_some(),
                Change::Put { .. } | Change::Revoke { .. } => range.contains(write.key),
            };
            if !is_selected {
                return Ok(());
            }
            let keys = write.keys.iter().map(Vec::as_slice);
            handle(&LoggedWrite {
                index,
                user,
                key: write.key,
                change: write.change,
                keys: &keys.filter(|key| range.contains(key)).collect::<Vec<_>>(),
                verdict: write.verdict,
                revision: write.revision,
                before,
            })
        })
    }

    /// Applies the entries up to index `until`. `handle` receives each write with its index and its
    /// user.
    fn run(
        &self,
        until: u64,
        mut after_entry: impl FnMut(&mut Model, u64),
        mut handle: impl FnMut(u64, &[u8], &Write<'_>, &Keys) -> Result<()>,
    ) -> Result<Model> {
        let log = &self.log;
        let mut model = self.first.clone();
        let entries = until.saturating_sub(log.content.start_index);
        let progress =
            log.reporter.progress("reading the write-ahead log", Some(entries), Unit::Items);

        after_entry(&mut model, log.content.start_index);
        log.each_entry(0, until, |entry| {
            progress.advance(1);
            let index = entry.index;
            let mut handled = Ok(());
            let request = Request::decode(entry.request).unwrap_or_else(|| {
                let message = format!("leaving out entry {index}: it cannot be decoded");
                if !log.reporter.warnings().contains(&message) {
                    log.reporter.warn_always(&message);
                }
                Request::default()
            });

            model.apply(index, &request, index <= log.committed, &mut |write, before| {
                if handled.is_ok() {
                    handled = handle(index, request.user, write, before);
                }
            });
            after_entry(&mut model, index);
            handled
        })?;

        self.check_backup()?;
        Ok(model)
    }

    /// Fails if a part of the backup was unreadable when it was needed.
    pub(super) fn check_backup(&self) -> Result<()> {
        let checked = self.backup.iter().try_for_each(|it| it.base.check_complete());
        checked.map_err(|error| {
            let failed = Error::failed("reading the snapshot failed");
            failed.local_cause(system_reason(&error))
        })
    }
}

impl WriteAheadLog {
    /// Reads the revision and settings from the member's database. The revision is only usable if
    /// the log has that exact entry. Settings rarely change, so the nearest entry is good enough
    /// for them.
    fn member_state(&self) -> (Option<Checkpoint>, Option<Settings>) {
        let first = self.content.start_index;
        let read = |member: &Backend<'_>| {
            let index = member.applied_index()?;
            let revision = member.revision()?;
            // etcd 3.4 records only the index of its last key write, so the database may be further
            // ahead than that index.
            let has_last_writes = || self.writing_entries(index).is_ok_and(|it| it.is_empty());
            let is_vague = self.member.as_ref().is_some_and(|it| it.term.is_none());
            let settings = Settings {
                index: index.min(self.content.last_index).max(first),
                alarms: member.alarms()?,
                has_auth: member.is_auth_enabled()?,
                is_later: index > self.content.last_index || (is_vague && has_last_writes()),
            };
            Ok((Checkpoint { index, revision }, settings))
        };

        let current = self.database.as_ref().and_then(|database| {
            let database = Snapshot::of_member(database, &self.reporter);
            database.read(Verify::PagesRead, read).ok()
        });
        let (current, settings) = current.unzip();

        // A running member may have moved past the log since it was read, so fall back to its
        // earlier position.
        let earlier = self
            .member
            .as_ref()
            .map(|member| Checkpoint { index: member.index, revision: member.revision });
        let is_logged = |it: &Checkpoint| (first..=self.committed).contains(&it.index);
        (current.into_iter().chain(earlier).find(is_logged), settings)
    }

    /// Opens a snapshot of this log's cluster. Its index is `None` unless the log continues it.
    fn open_backup(&self, snapshot: &Snapshot, member: Option<&Checkpoint>) -> Result<Backup> {
        let read = |backup: &Backend<'_>| Ok(Position::of(backup)?);
        let (file, position) = snapshot.inspect(Verify::Checksum, read)?.sound()?;
        let path = snapshot.path();
        if file.is_in_use() {
            return Err(in_use(path));
        }
        let is_compared = self.compare_backup(&file)?;
        let has_gap = position.index < self.content.start_index;
        let is_same_cluster =
            position.has_member(self.content.member) || (is_compared && position.revision > 1);
        if !has_gap {
            self.check_continues(&position)?;
        } else if is_same_cluster {
            self.reporter.warn_always(&format!(
                "the snapshot ends with entry {}, and {}: changes between them are missing",
                position.index,
                self.describe()
            ));
        } else {
            let reason = format!("its member {:x} is not in the snapshot", self.content.member);
            return Err(self.of_other_cluster(reason));
        }
        let base = damage_of(Base::read(file)).map_err(|error| cannot_read(path, &error))?;
        let base = Arc::new(base.map_err(|damage| damaged(path, &damage.to_string()))?);
        let is_checked = is_compared && member.is_some_and(|it| position.index <= it.index);
        let is_continued = !has_gap && self.continues(&base, position.index, is_checked)?;
        let index = is_continued.then_some(position.index);
        Ok(Backup { base, index })
    }

    /// Whether the log continues the backup. Set `is_checked` if the member's database agrees with
    /// the backup.
    fn continues(&self, base: &Base, index: u64, is_checked: bool) -> Result<bool> {
        match self.fit(base, index)?.0 {
            Fit::Whole => Ok(true),
            _ if self.is_of_new_cluster() => Err(self.of_other_keys()),
            Fit::CommonValue => Ok(true),
            Fit::Possible if is_checked => Ok(true),
            Fit::Possible | Fit::OtherRevisions => {
                self.reporter.warn_always(
                    "nothing in the write-ahead log confirms that it continues the snapshot, so the snapshot's keys may be outdated",
                );
                Ok(false)
            }
        }
    }

    /// Fails if the member's database and the backup have different changes. Returns whether the
    /// comparison was possible.
    fn compare_backup(&self, backup: &MappedFile) -> Result<bool> {
        let compare = |member: &Backend<'_>| Backend::parse(backup)?.first_difference(member);
        let compared = self.database.as_ref().and_then(|database| {
            let database = Snapshot::of_member(database, &self.reporter);
            database.read(Verify::PagesRead, compare).ok()
        });
        if let Some(Some(revision)) = compared {
            let reason = format!("revision {revision} has different changes in the snapshot");
            return Err(self.of_other_cluster(reason));
        }
        Ok(compared.is_some())
    }
}

/// Whether the range may contain keys that appear in neither a request nor the backup.
pub(super) fn may_lack(keys: &Keys, range: &KeyRange) -> bool {
    keys.may_lack(range.key(), range.end().unwrap_or_default())
}
