//! The time to live of leases, which events lack.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::{StreamExt, stream};

use crate::base::error::Result;
use crate::client::{Connection, time_to_live};

const CONCURRENT_LOOKUPS: usize = 64;

/// The leases of the next file. They are looked up for each file, since an ID can be granted again.
#[derive(Default)]
pub(super) struct Leases {
    /// In seconds.
    known: BTreeMap<i64, i64>,
    unknown: BTreeSet<i64>,
}

impl Leases {
    pub(super) fn add(&mut self, lease: i64) {
        if !self.known.contains_key(&lease) {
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
            if let ttl @ 1.. = found?.granted_ttl {
                self.known.insert(lease, ttl);
            }
            self.unknown.remove(&lease);
        }
        Ok(())
    }

    /// The times to live for a file. A lease that is still unknown is listed in the next one.
    pub(super) fn take(&mut self) -> BTreeMap<i64, i64> {
        std::mem::take(&mut self.known)
    }
}
