//! Reconstructs the keys at a log entry, and records what is uncertain about them.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::fmt::Display;
use std::sync::Arc;

use etcd_files::TemporaryDatabase;
use etcd_files::model::{Candidate, Change, Truth};
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};

use super::history::{AtBackup, may_lack};
use super::{Doubt, LoggedHistory, LoggedWrite};
use crate::past::deletion::{self, Deleted, LastDeletion};
use crate::{KeyFile, KeySource};

/// What the log cannot determine about the keys at an entry.
#[derive(Default)]
pub struct Doubts {
    pub undecided: BTreeMap<Vec<u8>, Undecided>,
    /// Whether the range may have had more keys, which were last written before the log starts.
    pub may_lack: bool,
    /// The time to live of each known lease.
    pub ttls: HashMap<i64, i64>,
    /// The keys that a later entry has deleted, or has probably deleted.
    pub deleted_later: HashSet<Vec<u8>>,
    /// The highest revision that the cluster may have had at the end of the log.
    pub max_revision: i64,
}

/// A key whose state cannot be determined from the log.
#[derive(Clone)]
pub struct Undecided {
    /// The possible states, most likely first.
    pub candidates: Vec<Candidate>,
    /// The index and the value of the next write, if that is a put.
    pub later: Option<(u64, Arc<[u8]>)>,
    pub chosen: Chosen,
}

/// Which value the reconstructed state uses for an undecided key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chosen {
    /// The most likely value.
    Likely,
    /// The value of the backup, which was probably replaced before the log begins.
    Outdated,
    /// The value of the next write.
    Later,
    /// No value, although the key probably existed.
    Lacking,
    /// No value, because the key probably did not exist.
    Absent,
}

/// Lets a command control how each key is rebuilt from the write-ahead log: at which entry, and
/// with which value if in doubt.
pub trait KeyRules: Send + Sync {
    /// The log index at which to read this key; it must not be lower than the index passed to
    /// `keys_at`. With `None`, the key is read at that index and is never reported as undecided.
    fn index(&self, key: &[u8]) -> Option<u64>;

    /// Revises the choice for an undecided key.
    fn choose(&self, key: &[u8], undecided: &Undecided) -> Chosen;
}

/// The revision that each entry created, by index, and the indexes of entries that may not have
/// been applied.
#[derive(Default)]
pub struct Entries {
    pub revisions: HashMap<u64, i64>,
    pub undecided: BTreeSet<u64>,
}

/// A key's state at the requested index, saved before a later entry changes it.
struct Frozen {
    candidates: Vec<Candidate>,
    later: Option<(u64, Arc<[u8]>)>,
    is_replaced: bool,
}

impl LoggedHistory {
    /// The keys of a range after the entry with this index.
    pub(in crate::past) fn keys_at(
        &self,
        range: &KeyRange,
        index: u64,
        rules: Option<&dyn KeyRules>,
    ) -> Result<(KeySource, Doubts)> {
        let index_of = |key: &[u8]| rules.map_or(Some(index), |rules| rules.index(key));
        let mut at_backup = AtBackup::Restart;
        if let Some(later) = self.later_backup(index) {
            let message = format!(
                "the snapshot is not used: it was taken at entry {later}, which is after entry {index}"
            );
            self.log().reporter.warn_always(&message);
            at_backup = AtBackup::Continue;
        }

        // Apply the whole log, because a later write's condition can reveal the earlier state of
        // its key.
        let mut frozen = HashMap::new();
        let mut lacks_keys = None;
        let mut deleted_later = HashSet::new();
        let end = self.log().content.last_index;
        let model = self.each_write_from(range, end, at_backup, &mut |write| {
            if write.index <= index || write.verdict.applied == Truth::No {
                return Ok(());
            }
            lacks_keys.get_or_insert_with(|| may_lack(write.before, range));
            if write.deletes_key() {
                deleted_later.extend(write.keys.iter().map(|key| key.to_vec()));
            }
            let is_late = |key: &&&[u8]| write.index > index_of(key).unwrap_or(index);
            for key in write.keys.iter().filter(is_late) {
                let old = frozen.entry(key.to_vec()).or_insert_with(|| Frozen {
                    candidates: write.before.get(key).into_owned(),
                    later: None,
                    is_replaced: false,
                });
                if write.is_likely() && !old.is_replaced {
                    old.is_replaced = true;
                    old.later = write.value().map(|value| (write.index, value.into()));
                }
            }
            Ok(())
        })?;

        let mut doubts = Doubts {
            undecided: BTreeMap::new(),
            may_lack: lacks_keys.unwrap_or_else(|| may_lack(model.keys(), range)),
            ttls: model.ttls().clone(),
            deleted_later,
            max_revision: model.max_revision(),
        };
        let mut database = TemporaryDatabase::new().map_err(unwritable)?;
        for key in model.keys().named(range.key(), range.end().unwrap_or_default()) {
            let (candidates, later) = match frozen.remove(key) {
                Some(old) => (old.candidates, old.later),
                None => (model.keys().get(key).into_owned(), None),
            };
            let Some(likely) = candidates.first().cloned() else {
                continue;
            };

            let stored = self.outdated_backup().and_then(|it| it.get(key));
            let chosen = match (likely.exists, &likely.value) {
                (false, _) => Chosen::Absent,
                (true, Some(_)) => Chosen::Likely,
                (true, None) if stored.is_some() => Chosen::Outdated,
                (true, None) => Chosen::Lacking,
            };

            let is_decided = matches!(chosen, Chosen::Likely | Chosen::Absent)
                && candidates.iter().all(|it| it.has_same_content(&likely));
            // Any key might predate the log. `may_lack` already covers that, so do not report these
            // keys one by one.
            let is_unseen = !likely.exists && candidates.iter().all(|it| it.value.is_none());
            let is_reported = !is_decided && !is_unseen && index_of(key).is_some();
            let mut undecided = Undecided { candidates, later, chosen };
            if is_reported && let Some(rules) = rules {
                undecided.chosen = rules.choose(key, &undecided);
            }

            let value = match undecided.chosen {
                Chosen::Likely => likely.value.as_deref().map(|it| (it, likely.lease.unwrap_or(0))),
                Chosen::Outdated => stored.map(|it| (it.value, it.lease)),
                Chosen::Later => undecided.later.as_ref().map(|(_, value)| (&**value, 0)),
                Chosen::Lacking | Chosen::Absent => None,
            };
            if value.is_some() {
                database.add(1, key, value).map_err(unwritable)?;
            }
            if is_reported {
                doubts.undecided.insert(key.to_vec(), undecided);
            }
        }

        self.check_backup()?;
        Ok((self.source(database)?, doubts))
    }

    /// Returns the likely changes in a range up to index `until`, as a source that uses log indexes
    /// as revisions. Keys from the backup get index 1, which no write uses.
    pub fn changes(&self, range: &KeyRange, until: u64) -> Result<(KeySource, Entries)> {
        let mut database = TemporaryDatabase::new().map_err(unwritable)?;
        if let Some(backup) = self.backup_keys() {
            for record in backup.records_from(range.key()).take_while(|it| range.contains(it.key)) {
                let value = Some((record.value, record.lease));
                database.add(1, record.key, value).map_err(unwritable)?;
            }
        }

        let mut entries = Entries::default();
        let start = self.later_backup(0).unwrap_or(0);
        let mut entry = 0;
        // Whether each key exists after the earlier writes of the same entry.
        let mut written = HashMap::new();
        self.each_write(range, until, |write| {
            if !write.is_likely() || write.index <= start {
                return Ok(());
            }

            if entry != write.index {
                entry = write.index;
                written = HashMap::new();
            }
            if let Some(revision) = write.revision {
                entries.revisions.insert(write.index, revision);
            }
            if write.doubt().is_some() {
                entries.undecided.insert(write.index);
            }

            for key in write.keys {
                let is_put = matches!(write.change, Change::Put { .. });
                let existed = written
                    .insert(key.to_vec(), is_put)
                    .unwrap_or_else(|| write.before.exists(key).is_likely());
                let value = match write.change {
                    Change::Put { value: None, .. } => continue,
                    Change::Put { value, lease } => value.map(|value| (value, lease)),
                    _ if existed => None,
                    _ => continue,
                };
                database.add(write.index.cast_signed(), key, value).map_err(unwritable)?;
            }
            Ok(())
        })?;

        Ok((self.source(database)?, entries))
    }

    /// Finds the last deletion in a range up to index `until`, using log indexes as revisions. Also
    /// returns the index of the last deletion that may have removed keys unknown to the log, and
    /// the indexes of deletions that etcd may have refused.
    pub fn last_deletion(
        &self,
        range: &KeyRange,
        until: u64,
    ) -> Result<(LastDeletion, u64, BTreeSet<u64>)> {
        let mut undecided = BTreeSet::new();
        let mut deletions = Vec::<Deleted>::new();
        let mut last_incomplete = 0;
        self.each_write(range, until, |write| {
            let is_incomplete = write.is_likely() && deletes_unnamed_keys(write, range);
            if is_incomplete {
                last_incomplete = write.index;
            } else if !write.deletes_key() {
                return Ok(());
            }

            // An idle cluster never records its last entry as committed, so that alone is no reason
            // for doubt.
            let is_usual = write.doubt() == Some(Doubt::Uncommitted) && write.user.is_empty();
            if write.doubt().is_some() && !is_usual {
                undecided.insert(write.index);
            }

            let keys = write.keys.iter().map(|key| key.to_vec());
            let revision = write.index.cast_signed();
            match deletions.last_mut() {
                Some(last) if last.revision == revision => last.keys.extend(keys),
                _ => deletions.push(Deleted {
                    revision,
                    keys: keys.collect(),
                    is_deliberate: range.is_single()
                        || !matches!(write.change, Change::Revoke { .. }),
                    last_created: 0,
                }),
            }
            Ok(())
        })?;

        Ok((deletion::find(deletions, 0).0, last_incomplete, undecided))
    }

    fn source(&self, database: TemporaryDatabase) -> Result<KeySource> {
        let file = database.finish().map_err(unwritable)?;
        let log = self.log();
        let snapshot = Snapshot::of_file(&log.path, file, &log.reporter);
        Ok(KeyFile::new(snapshot).into())
    }
}

fn deletes_unnamed_keys(write: &LoggedWrite<'_>, range: &KeyRange) -> bool {
    let Change::Delete { end } = write.change else {
        return false;
    };
    let deleted = KeyRange::between(write.key, end).common(range);
    let is_unnamed =
        |it: &KeyRange| !it.is_single() || write.before.named(it.key(), &[]).is_empty();
    deleted.is_some_and(|it| is_unnamed(&it) && may_lack(write.before, &it))
}

fn unwritable(error: impl Display) -> Error {
    Error::failed("writing a temporary file failed")
        .local_cause(error.to_string())
        .hint("TMPDIR needs room for twice the selected values")
}
