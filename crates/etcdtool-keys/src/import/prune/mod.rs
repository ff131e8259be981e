//! Finds the keys below a prefix that the files of an import do not have.

mod delete;
mod mistakes;
pub mod plan;
#[cfg(test)]
mod tests;

use std::time::Duration;

use etcdtool_client::kv::{GetRequest, KeyRange, Pair};
use etcdtool_client::{Connection, Result};

pub(super) use self::delete::delete;
use super::inspect::Inspected;
use crate::KeyChange;
use crate::mirror::is_checkpoint;
use crate::read::scan::{Scan, ScanOptions};

#[derive(Debug, Default)]
pub struct StaleKeys {
    /// The keys to delete.
    keys: Vec<KeyChange>,
    /// The number of keys kept because they have a lease, and so belong to a running process such
    /// as a lock holder.
    leased: u64,
    /// The number of existing keys that are also in the files.
    imported: u64,
}

impl StaleKeys {
    fn names(&self) -> impl Iterator<Item = &[u8]> {
        self.keys.iter().map(KeyChange::key)
    }

    /// Classifies an existing key below the prefix. Only keys to delete are kept in memory.
    fn add(&mut self, pair: Pair<'_>, files: &[Inspected]) {
        let is_imported = files.iter().any(|file| file.names.contains(pair.key));
        self.imported += u64::from(is_imported);
        if is_imported || is_checkpoint(pair.value) {
            return;
        }
        if pair.lease == 0 {
            self.keys.push(KeyChange { current: Some(pair.into()), wanted: None });
        } else {
            self.leased += 1;
        }
    }
}

/// Finds the keys to prune. The connection must have no deadline; `timeout` applies to each
/// response.
pub async fn find_stale(
    connection: Connection,
    timeout: Duration,
    prefix: &[u8],
    files: &[Inspected],
) -> Result<StaleKeys> {
    let request = GetRequest::of(KeyRange::prefix(prefix));
    let mut scan = Scan::start(connection, request, ScanOptions::new(timeout)).await?;
    let mut stale = StaleKeys::default();
    while let Some(chunk) = scan.next().await? {
        for pair in chunk.pairs() {
            stale.add(pair?, files);
        }
    }
    Ok(stale)
}
