//! Compares a backup's keys with the log entries up to that backup.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use etcd_files::model::{Base, Change, Model, Origin, Report, Truth, expected_revision};
use etcd_files::{Action, Backend, MappedFile, Operation, Request};
use etcdtool_backups::snapshot::{Snapshot, Verify};
use etcdtool_client::base::{counted, printable};
use etcdtool_client::{Error, Result};

use super::WriteAheadLog;
use super::continuation::Position;

/// How strong the evidence is that a backup and a log share a timeline, from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    /// The entries produce different revisions. This does not prove a mismatch, because
    /// `--force-new-cluster` can overwrite an applied entry.
    OtherRevisions,
    /// Nothing contradicts the backup, but no entry writes one of its values.
    Possible,
    /// An entry writes a value that the backup has.
    CommonValue,
    /// The entries lead from a new cluster to the backup.
    Whole,
}

impl WriteAheadLog {
    /// Whether the log begins with a cluster that was never restored.
    pub(super) fn is_of_new_cluster(&self) -> bool {
        self.content.start_index == 0 && self.content.restore_index().is_none()
    }

    /// Applies the entries up to the backup's `index` and rates the match. Fails if they produce
    /// different keys.
    pub(super) fn fit(&self, base: &Base, index: u64) -> Result<(Fit, Model)> {
        let apply = |mut model: Model, report: &mut Report<'_>| -> Result<Model> {
            self.each_entry(0, index, |entry| {
                let request = Request::decode(entry.request).unwrap_or_default();
                model.apply(entry.index, &request, true, report);
                Ok(())
            })?;
            Ok(model)
        };

        if self.is_of_new_cluster() {
            let model = apply(Model::of_new_cluster(false), &mut |_, _| {})?;
            if model.matches(base) != Truth::No {
                return Ok((Fit::Whole, model));
            }
        }

        let unknown = Origin::unknown(false);
        let mut model = apply(Model::new(unknown.clone(), None), &mut |_, _| {})?;
        // Take alarms and authentication from the backup, because they may predate the log and
        // explain refused writes.
        model.learn_settings(&base.alarms, base.has_auth, false);
        self.apply_later_alarms(&mut model, index)?;
        if *model.origin() != unknown {
            model = apply(Model::new(model.origin().clone(), None), &mut |_, _| {})?;
        }
        if model.matches(base) == Truth::No && base.check_complete().is_ok() {
            return Err(self.of_other_keys());
        }

        // With the backup's revision known, a new pass can work out the revision of each write and
        // of the log's start.
        model.learn_revision(base.revision);
        let mut puts = BTreeSet::new();
        model = apply(Model::new(model.origin().clone(), None), &mut |write, _| {
            if write.verdict.applied == Truth::Yes && matches!(write.change, Change::Put { .. }) {
                puts.extend(write.revision.map(|it| (it, write.key.to_vec())));
            }
        })?;

        let fit = match model.matches(base) {
            Truth::No => Fit::OtherRevisions,
            // Check the revision of each put too, because another timeline may have used it to
            // delete a key that the log never mentions.
            _ if !base.has_changes(puts).unwrap_or(false) => Fit::OtherRevisions,
            Truth::Unlikely => Fit::Possible,
            Truth::Likely | Truth::Yes => Fit::CommonValue,
        };
        Ok((fit, model))
    }

    /// Applies the alarm entries after `index`. etcd 3.4 records only the index of its last key
    /// write, so a backup may already reflect a later entry that disarms an alarm.
    fn apply_later_alarms(&self, model: &mut Model, index: u64) -> Result<()> {
        self.each_entry(index, self.committed, |entry| {
            let request = Request::decode(entry.request).unwrap_or_default();
            if matches!(request.action, Action::RaiseAlarm(_) | Action::DisarmAlarm(_)) {
                model.apply(entry.index, &request, true, &mut |_, _| {});
            }
            Ok(())
        })
    }

    pub(super) fn of_other_keys(&self) -> Error {
        self.of_other_cluster("the entries produce different keys or revisions".to_owned())
    }

    /// Explains why the keys that a replay's `result` inherits from the backup are unconfirmed.
    /// `None` if the log or the member's database confirms them all. Fails if the entries up to the
    /// backup produce different keys.
    pub fn missing_evidence(
        &self,
        (file, backup): (&Arc<MappedFile>, &Position),
        result: &[u8],
    ) -> Result<Option<String>> {
        let no_evidence =
            "nothing in the write-ahead log confirms that it continues the snapshot".to_owned();
        let Ok(base) = Base::read(Arc::clone(file)) else {
            return Ok(Some(no_evidence));
        };

        let (fit, model) = self.fit(&base, backup.index)?;
        if fit < Fit::CommonValue || base.check_complete().is_err() {
            return Ok(Some(no_evidence));
        }
        if fit == Fit::Whole {
            return Ok(None);
        }

        let Some(database) = &self.database else {
            return Ok(None);
        };
        let read = |member: &Backend<'_>| {
            let mut keys = BTreeMap::new();
            Backend::parse(result)?.each_key_missing_from(member, |record| {
                if record.revision.main <= backup.revision && !model.has_written(record) {
                    keys.insert(record.key.to_vec(), record.revision.main);
                }
            })?;
            Ok(keys)
        };
        let member = Snapshot::of_member(database, &self.reporter);
        let mut unconfirmed = match member.read(Verify::PagesRead, read) {
            Ok(keys) => keys,
            Err(error) => return Ok(Some(error.message().to_owned())),
        };
        self.remove_expected(&mut unconfirmed)?;

        let Some(example) = unconfirmed.keys().next() else {
            return Ok(None);
        };
        let keys = counted(unconfirmed.len(), "key", "keys");
        let key = printable(example);
        Ok(Some(format!(
            "neither the member nor the write-ahead log confirms {keys} in the snapshot (first '{key}')"
        )))
    }

    /// Removes the keys whose revision is confirmed by a transaction's condition. Kubernetes sends
    /// one with every update and deletion.
    fn remove_expected(&self, keys: &mut BTreeMap<Vec<u8>, i64>) -> Result<()> {
        // After a restore, clients still expect revisions from the lost timeline, so their
        // conditions prove nothing.
        if keys.is_empty() || self.content.restore_index().is_some() {
            return Ok(());
        }
        self.each_entry(0, self.committed, |entry| {
            let request = Request::decode(entry.request).unwrap_or_default();
            if let Action::Write(Operation::Txn { conditions, .. }) = &request.action {
                for condition in conditions {
                    if keys.get(condition.key).copied() == expected_revision(condition) {
                        keys.remove(condition.key);
                    }
                }
            }
            Ok(())
        })
    }
}
