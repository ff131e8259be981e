//! The changes of keys that snapshots and the cluster have together.
//!
//! A snapshot has the changes since its last compaction, so several of them have more than the cluster. A deletion that was
//! compacted before the next snapshot is found because the key is missing there; it gets the revision of that snapshot.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::Path;

use crate::base::Reporter;
use crate::base::error::Result;
use crate::client::request::{GetRequest, KeyRange};
use crate::client::{Connection, DELETE, Event, KeyValue, PUT};
use crate::keys::snapshot_error::damaged;
use crate::keys::snapshot_file::inspect;
use crate::keys::{History, Scan, ScanOptions};

/// All changes are kept in memory, in the order of their revisions.
pub struct SavedHistory {
    range: KeyRange,
    /// By revision and key.
    changes: BTreeMap<(i64, Vec<u8>), Event>,
}

impl SavedHistory {
    pub fn new(range: KeyRange) -> Self {
        Self {
            range,
            changes: BTreeMap::new(),
        }
    }

    /// Adds the changes in a snapshot. Add the oldest snapshot first.
    pub fn add_snapshot(&mut self, path: &Path, reporter: &Reporter) -> Result<()> {
        let range = &self.range;
        let inspected = inspect(path, reporter, false, |backend| {
            let (mut changes, mut present) = (Vec::new(), BTreeSet::new());
            for record in backend.records() {
                let record = record?;
                if !range.contains(record.key) {
                    continue;
                }
                if record.is_deletion {
                    present.remove(record.key);
                } else {
                    present.insert(record.key.to_vec());
                }
                let kv = KeyValue {
                    key: record.key.to_vec().into(),
                    value: record.value.to_vec().into(),
                    create_revision: record.create_revision,
                    mod_revision: record.revision.main,
                    version: record.version,
                    lease: record.lease,
                };
                changes.push(Event {
                    r#type: if record.is_deletion { DELETE } else { PUT },
                    kv: Some(kv),
                    prev_kv: None,
                });
            }
            Ok((changes, present, backend.revision()?))
        })?;
        let content = inspected.content;
        let (changes, present, revision) =
            content.map_err(|damage| damaged(path, &damage.to_string()))?;
        changes.into_iter().for_each(|change| self.add(change));
        self.add_deletions(&present, revision);
        Ok(())
    }

    /// Adds the changes that the cluster still has. Returns their history, which has read everything.
    pub async fn add_cluster(&mut self, connection: Connection) -> Result<History> {
        let mut history = History::start(connection.clone(), self.range.clone(), 0, false).await?;
        let mut is_compacted = false;
        loop {
            let events = history.next().await?;
            let compacted = history.compact_revision();
            if compacted > 0 && !is_compacted {
                is_compacted = true;
                let present = self.keys_at(compacted, &connection).await?;
                self.add_deletions(&present, compacted);
            }
            let Some(events) = events else {
                return Ok(history);
            };
            events.into_iter().for_each(|event| self.add(event));
        }
    }

    async fn keys_at(&self, revision: i64, connection: &Connection) -> Result<BTreeSet<Vec<u8>>> {
        let request = GetRequest {
            revision,
            keys_only: true,
            ..GetRequest::of(self.range.clone())
        };
        let options = ScanOptions::relaxed(connection);
        let mut scan = Scan::start(connection.clone(), request, options).await?;
        let mut keys = BTreeSet::new();
        while let Some(piece) = scan.next().await? {
            for pair in piece.pairs() {
                keys.insert(pair?.key.to_vec());
            }
        }
        Ok(keys)
    }

    fn add(&mut self, event: Event) {
        if let Some(kv) = &event.kv {
            let place = (kv.mod_revision, kv.key.to_vec());
            self.changes.entry(place).or_insert(event);
        }
    }

    /// Adds the deletions of keys that were written last, and do not exist at this revision.
    fn add_deletions(&mut self, present: &BTreeSet<Vec<u8>>, revision: i64) {
        let mut written = HashMap::new();
        for ((changed, key), event) in &self.changes {
            if *changed <= revision {
                written.insert(key.clone(), event.r#type == PUT);
            }
        }
        for (key, _) in written.into_iter().filter(|(_, is_written)| *is_written) {
            if !present.contains(&key) {
                self.add(Event {
                    r#type: DELETE,
                    kv: Some(KeyValue {
                        key: key.into(),
                        mod_revision: revision,
                        ..KeyValue::default()
                    }),
                    prev_kv: None,
                });
            }
        }
    }

    /// The changes from a revision on, each with the previous value.
    pub fn since(self, first: i64) -> impl Iterator<Item = Event> {
        let mut previous: HashMap<Vec<u8>, KeyValue> = HashMap::new();
        let changes = self.changes.into_iter().map(move |((_, key), mut event)| {
            event.prev_kv = previous.remove(&key);
            if event.r#type == PUT {
                previous.extend(event.kv.clone().map(|kv| (key, kv)));
            }
            event
        });
        changes.filter(move |event| {
            let revision = event.kv.as_ref().map_or(0, |kv| kv.mod_revision);
            revision >= first
        })
    }
}
