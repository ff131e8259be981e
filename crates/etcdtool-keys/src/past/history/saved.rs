//! Merges the key changes from several snapshots and the cluster.
//!
//! Each snapshot holds the changes since its last compaction, so together they reach further back
//! than the cluster. A deletion that was compacted before the next snapshot is inferred from the
//! missing key, and gets that snapshot's revision.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use bytes::Bytes;
use etcd_files::Backend;
use etcdtool_backups::snapshot::{Snapshot, Verify};
use etcdtool_client::Result;
use etcdtool_client::kv::{KeyRange, KeyValue};
use etcdtool_client::watch::{DELETE, Event, PUT};

use super::History;
use super::file::key_value;

/// The merged changes. All are kept in memory, sorted by revision.
pub struct SavedHistory {
    range: KeyRange,
    /// By revision and key.
    changes: BTreeMap<(i64, Bytes), Event>,
    /// The revisions for which the newest source has every change.
    uncompacted: Option<RangeInclusive<i64>>,
    /// The source that was added last.
    oldest: Option<Period>,
}

/// The changes from one source: a snapshot or the cluster.
struct Period {
    /// Oldest first.
    changes: Vec<Event>,
    revision: i64,
    compact_revision: i64,
    /// The revision to assign to inferred deletions, whose real revision was compacted.
    deletion_revision: i64,
}

impl SavedHistory {
    /// Creates an empty history, for reading without a cluster.
    pub fn new(range: KeyRange) -> Self {
        Self { range, changes: BTreeMap::new(), uncompacted: None, oldest: None }
    }

    /// Begins with the changes that the cluster still has.
    pub async fn of_cluster(history: &mut History) -> Result<Self> {
        let mut changes = Vec::new();
        while let Some(events) = history.next().await? {
            changes.extend(events);
        }
        Ok(Self {
            range: history.range.clone(),
            changes: by_revision(changes.iter().cloned()).collect(),
            uncompacted: Some(history.compact_revision() + 1..=history.header().revision),
            oldest: Some(Period {
                changes,
                revision: history.header().revision,
                compact_revision: history.compact_revision(),
                deletion_revision: history.compact_revision(),
            }),
        })
    }

    /// Reads the changes of one snapshot. Also returns the revisions from its last compaction to
    /// its end.
    pub fn of_snapshot(
        snapshot: &Snapshot,
        range: KeyRange,
    ) -> Result<(Self, RangeInclusive<i64>)> {
        let period = Period::read(snapshot, &range)?;
        let changes = by_revision(period.changes.into_iter()).collect();
        Ok((Self { changes, ..Self::new(range) }, period.compact_revision..=period.revision))
    }

    /// The revision of the source that was added last.
    pub(super) fn oldest_revision(&self) -> i64 {
        self.oldest.as_ref().map_or(i64::MAX, |it| it.revision)
    }

    /// Adds a snapshot's changes. Snapshots must be added newest first. Returns false and adds
    /// nothing if the newer changes do not continue this snapshot, which means that the cluster was
    /// restored to an earlier state.
    pub(super) fn add_snapshot(&mut self, snapshot: &Snapshot) -> Result<bool> {
        let snapshot = Period::read(snapshot, &self.range)?;
        if self.oldest.as_ref().is_some_and(|it| !it.continues(&snapshot)) {
            return Ok(false);
        }
        let deletions = self.oldest.iter().flat_map(|it| it.deletions_since(&snapshot));
        for (change_id, change) in by_revision(snapshot.changes.iter().cloned().chain(deletions)) {
            self.changes.entry(change_id).or_insert(change);
        }
        self.uncompacted.get_or_insert(snapshot.compact_revision + 1..=snapshot.revision);
        self.oldest = Some(snapshot);
        Ok(true)
    }

    /// Whether these events, saved by `backup follow`, are consistent with the known changes.
    pub fn agrees_with(&self, events: &[Event]) -> bool {
        let written = |event: &Event| if event.r#type == PUT { event.kv.clone() } else { None };
        by_revision(events.iter().cloned()).all(|(change_id, event)| {
            match self.changes.get(&change_id) {
                Some(known) => written(known) == written(&event),
                None => self.uncompacted.as_ref().is_none_or(|it| !it.contains(&change_id.0)),
            }
        })
    }

    /// Adds events saved by `backup follow`. Returns false and adds nothing if they contradict the
    /// known changes.
    pub fn add_events(&mut self, events: Vec<Event>) -> bool {
        if !self.agrees_with(&events) {
            return false;
        }
        self.changes.extend(by_revision(events.into_iter()));
        true
    }

    /// The changes from a revision on, each with the previous value.
    pub fn since(self, first: i64) -> impl Iterator<Item = Event> {
        let mut previous = BTreeMap::new();
        let mut deleted = BTreeSet::new();
        self.changes.into_iter().filter_map(move |((revision, key), mut event)| {
            event.prev_kv = previous.remove(&key);
            if event.r#type == PUT {
                deleted.remove(&key);
                if let Some(kv) = &event.kv {
                    previous.insert(key, kv.clone());
                }
            } else if !deleted.insert(key) {
                // Skip the duplicate: this deletion was inferred from a snapshot, and the saved
                // events have the real one.
                return None;
            }
            (revision >= first).then_some(event)
        })
    }
}

fn by_revision(
    changes: impl Iterator<Item = Event>,
) -> impl Iterator<Item = ((i64, Bytes), Event)> {
    changes.filter_map(|event| {
        let kv = event.kv.as_ref()?;
        Some(((kv.mod_revision, kv.key.clone()), event))
    })
}

impl Period {
    fn read(snapshot: &Snapshot, range: &KeyRange) -> Result<Self> {
        snapshot.read(Verify::Checksum, |backend: &Backend<'_>| {
            let mut changes = Vec::new();
            for record in backend.records() {
                let record = record?;
                if !range.contains(record.key) {
                    continue;
                }
                changes.push(Event {
                    r#type: if record.is_deletion { DELETE } else { PUT },
                    kv: Some(key_value(&record)),
                    prev_kv: None,
                });
            }
            let revision = backend.revision()?;
            Ok(Self {
                changes,
                revision,
                compact_revision: backend.compact_revision()?,
                deletion_revision: revision,
            })
        })
    }

    /// Each key's last change up to `revision`: its new state, or `None` for a deletion.
    fn last_changes(&self, revision: i64) -> BTreeMap<&Bytes, Option<&KeyValue>> {
        let mut last = BTreeMap::new();
        for event in &self.changes {
            if let Some(kv) = event.kv.as_ref().filter(|kv| kv.mod_revision <= revision) {
                last.insert(&kv.key, (event.r#type == PUT).then_some(kv));
            }
        }
        last
    }

    /// The keys at `revision`. If that revision is compacted, only the keys that were unchanged
    /// until the compaction are known.
    fn keys_at(&self, revision: i64) -> BTreeMap<&Bytes, &KeyValue> {
        self.last_changes(revision).into_iter().filter_map(|(key, kv)| Some((key, kv?))).collect()
    }

    /// Whether this source and `older` agree on the state at `older`'s revision.
    fn continues(&self, older: &Self) -> bool {
        let known = self.keys_at(older.revision);
        let all = older.keys_at(older.revision);
        let is_complete = self.compact_revision <= older.revision;
        older.revision <= self.revision
            && known.iter().all(|(key, kv)| all.get(key) == Some(kv))
            && (!is_complete || known.len() == all.len())
    }

    /// Infers compacted deletions: one event for each key in `older` of which this source has no
    /// record up to `deletion_revision`.
    fn deletions_since(&self, older: &Self) -> Vec<Event> {
        if self.compact_revision <= older.revision {
            return Vec::new();
        }
        let known = self.last_changes(self.deletion_revision);
        let keys = older.keys_at(older.revision).into_keys();
        let deletion = |key: &Bytes| Event {
            r#type: DELETE,
            kv: Some(KeyValue {
                key: key.clone(),
                mod_revision: self.deletion_revision,
                ..KeyValue::default()
            }),
            prev_kv: None,
        };
        keys.filter(|key| !known.contains_key(key)).map(deletion).collect()
    }
}
