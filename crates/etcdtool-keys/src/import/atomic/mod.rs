//! `import --atomic`: all changes and deletions in one transaction.
//!
//! The preview collects the changes, [`plan`] turns them into a [`Transaction`], and
//! [`Transaction::commit`] sends it once.

mod commit;
#[cfg(test)]
mod tests;

use etcdtool_client::base::counted;
use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::{Batch, OPERATIONS, Pair, Write};
use etcdtool_client::{Error, Result};

use crate::KeyChange;
use crate::at_revision;
use crate::records::Record;
use crate::write::request_size::{DEFAULT_BYTES, MAX_BYTES, RequestSize};
use crate::write::stats::ImportStats;

const WITHOUT_ATOMIC: &str = "run it without --atomic to write in several revisions";

/// A put or a deletion.
#[derive(Clone, Debug)]
struct Change {
    line: u64,
    key: Vec<u8>,
    /// `None` for a deletion.
    value: Option<Vec<u8>>,
    lease: i64,
    /// The key's modification revision when it was read; 0 if it did not exist.
    revision: i64,
}

impl Change {
    fn write(&self) -> Write<'_> {
        match &self.value {
            Some(value) => Write::Put { key: &self.key, value, lease: self.lease },
            None => Write::Delete { key: &self.key },
        }
    }
}

/// The collected changes. Above `MAX_BYTES`, only their size is added up.
#[derive(Clone, Debug, Default)]
pub struct CollectedChanges {
    kept: Vec<Change>,
    size: RequestSize,
}

impl CollectedChanges {
    /// Adds a record that differs from `current`. Each key may be added only once.
    pub(super) fn put(&mut self, record: &Record, current: Option<Pair<'_>>) {
        self.add(Change {
            line: record.line,
            key: record.key.clone(),
            value: Some(record.value.clone()),
            lease: record.lease,
            revision: current.map_or(0, |current| current.mod_revision),
        });
    }

    fn add(&mut self, change: Change) {
        self.size.add(&change.write());
        if self.size.bytes <= MAX_BYTES {
            self.kept.push(change);
        }
    }
}

/// Changes that are applied together, if none of their keys has changed since it was read.
#[derive(Debug)]
pub struct Transaction {
    changes: Vec<Change>,
    size: RequestSize,
}

/// Plans the transaction for `changes` and the deletion of the `stale` keys. Fails if it would lack
/// a key of the files. `compared` has the keys that the comparison has left out.
pub fn plan(
    mut changes: CollectedChanges,
    stale: &[KeyChange],
    compared: &ImportStats,
) -> Result<Transaction> {
    check_complete(compared)?;
    for deletion in stale {
        let key = deletion.key().to_vec();
        changes.add(Change { line: 0, key, value: None, lease: 0, revision: deletion.revision() });
    }
    changes.size.check(WITHOUT_ATOMIC)?;

    // Sort the keys, because `undelete` would mistake a descending order for a filtered `del`.
    changes.kept.sort_by(|one, other| one.key.cmp(&other.key));
    Ok(Transaction { changes: changes.kept, size: changes.size })
}

fn check_complete(compared: &ImportStats) -> Result<()> {
    if compared.failed > 0 {
        let lines = counted(compared.failed, "line", "lines");
        return Err(Error::failed(format!(
            "nothing was written: {lines} could not be compared with the cluster"
        )));
    }
    if compared.conflicts > 0 {
        return Err(conflict(compared.conflicts));
    }

    let leased = &compared.leased;
    let mut reasons = leased.reasons();
    if leased.ended.count > 0 {
        reasons.push(format!("{} whose lease has ended", leased.ended));
    }
    if reasons.is_empty() {
        return Ok(());
    }
    let reasons = reasons.join(", and ");
    Err(leased.error(format!("nothing was written: the import would leave out {reasons}")))
}

/// The error for keys that other clients have changed. `keys` is 0 if their number is unknown.
fn conflict(keys: u64) -> Error {
    let keys = if keys == 0 { "a key".to_owned() } else { counted(keys, "key", "keys") };
    let message = format!("nothing was written: other clients have changed {keys}");
    Error::new(Kind::ConditionNotMet, message)
}

impl Transaction {
    /// Warnings about the default limits that the transaction exceeds. Servers do not report their
    /// limits, so it may still fit.
    pub fn size_warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        if self.changes.len() > OPERATIONS {
            let changes = counted(self.changes.len(), "change", "changes");
            warnings.push(format!(
                "the transaction has {changes}: it fails unless the servers' --max-txn-ops is raised from {OPERATIONS}"
            ));
        }
        warnings.extend(self.size.oversized());
        if self.batch().bytes() > DEFAULT_BYTES {
            warnings.push(
                "the transaction is larger than 1.5 MiB: it fails unless the servers' --max-request-bytes is raised"
                    .to_owned(),
            );
        }
        warnings
    }

    fn batch(&self) -> Batch {
        let mut batch = Batch::default();
        for change in &self.changes {
            batch.add(&[at_revision(&change.key, change.revision)], &[change.write()]);
        }
        batch
    }
}
