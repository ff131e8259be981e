//! The rule of the first release, on which scripts depend. It compares only puts, and trusts the
//! newest match.

use std::collections::HashSet;

use etcd_files::{Action, Operation};

use super::{Bytes, Files, Store};

struct Put {
    key: Bytes,
    value: Bytes,
    /// The write-ahead log has none.
    revision: Option<i64>,
}

/// Whether it refuses files that fit the position of the cluster.
pub(super) fn refuses(files: &Files, cluster: &Store) -> bool {
    let applied = files.applied.unwrap_or(0);
    let database = Store::after(&files.entries[..applied]);
    let mut keys = HashSet::new();
    let stored: Vec<_> = database
        .changes
        .iter()
        .rev()
        .map(|(_, record)| record)
        .filter(|record| keys.insert(record.key) && !record.is_deletion)
        .map(|record| Put {
            key: record.key,
            value: record.value,
            revision: Some(record.revision.main),
        })
        .collect();
    let mut logged = Vec::new();
    let committed = files.entries[..files.committed.min(files.readable)].iter();
    for entry in committed.skip(applied.max(files.purged)) {
        if let Action::Write(operation) = entry {
            add(operation, &mut logged);
        }
    }
    if stored.is_empty() && logged.is_empty() && files.applied.is_some() {
        return false;
    }
    let revision = Some(database.revision).filter(|own| *own >= cluster.compacted);
    let counts = count(&stored, revision, cluster).zip(count(&logged, None, cluster));
    counts.is_none_or(|counts| counts == (0, 0))
}

fn add(operation: &Operation<'static>, puts: &mut Vec<Put>) {
    match operation {
        Operation::Put { key, value, .. } => {
            let value = value.unwrap();
            let revision = None;
            let put = Put { key, value, revision };
            puts.insert(0, put);
        }
        Operation::Delete { key, end } => {
            puts.retain(|put| put.key != *key && !(*key..*end).contains(&put.key));
        }
        Operation::Txn { success, .. } => success.iter().for_each(|inner| add(inner, puts)),
        Operation::ReadRevision => {}
    }
}

/// The number of puts that the cluster has at a revision, or now; `None` for an objection.
fn count(puts: &[Put], revision: Option<i64>, cluster: &Store) -> Option<usize> {
    let mut matches = 0;
    let mut overwritten = HashSet::new();
    for put in puts {
        let found = cluster.get(put.key, revision.unwrap_or(cluster.revision));
        let is_equal = found.is_some_and(|found| {
            found.value == put.value && put.revision.is_none_or(|own| own == found.revision.main)
        });
        let is_not_newer = found.is_some_and(|found| put.revision >= Some(found.revision.main));
        let is_lost = !is_equal && (revision.is_some() || is_not_newer);
        let is_undone = found.is_none() || (is_equal && overwritten.contains(put.key));
        if is_lost || (matches == 0 && is_undone) {
            return None;
        }
        if is_equal {
            matches += 1;
        } else {
            overwritten.insert(put.key);
        }
    }
    Some(matches)
}
