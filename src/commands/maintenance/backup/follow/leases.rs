//! The time to live of leases, which events lack.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use futures_util::{StreamExt, stream};

use crate::base::error::Result;
use crate::client::{Connection, time_to_live};

const CONCURRENT_LOOKUPS: usize = 64;
/// The number of leases from which on they are asked for again, which limits the memory.
const MAX_KNOWN: usize = 100_000;

#[derive(Default)]
pub(super) struct Leases {
    /// In seconds; 0 for a lease that had ended.
    known: HashMap<i64, i64>,
    unknown: BTreeSet<i64>,
    /// Those of the next file.
    used: BTreeSet<i64>,
}

impl Leases {
    pub(super) fn add(&mut self, lease: i64) {
        if lease != 0 && self.used.insert(lease) && !self.known.contains_key(&lease) {
            self.unknown.insert(lease);
        }
    }

    pub(super) fn has_unknown(&self) -> bool {
        !self.unknown.is_empty()
    }

    pub(super) async fn look_up(&mut self, cluster: &Connection) -> Result<()> {
        let lookups = stream::iter(self.unknown.clone()).map(async |lease| {
            (
                lease,
                time_to_live(&cluster.with_command_timeout(), lease, false).await,
            )
        });
        let mut lookups = lookups.buffer_unordered(CONCURRENT_LOOKUPS);
        while let Some((lease, found)) = lookups.next().await {
            self.known.insert(lease, found?.granted_ttl);
            self.unknown.remove(&lease);
        }
        Ok(())
    }

    /// The times to live for a file. A lease that is still unknown is listed in the next one.
    pub(super) fn take(&mut self) -> BTreeMap<i64, i64> {
        let used = std::mem::replace(&mut self.used, self.unknown.clone());
        let ttls = used
            .into_iter()
            .filter_map(|it| Some((it, *self.known.get(&it)?)));
        let ttls = ttls.filter(|(_, ttl)| *ttl > 0).collect();
        if self.known.len() > MAX_KNOWN {
            self.known.clear();
        }
        ttls
    }
}
