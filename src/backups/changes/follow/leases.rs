//! The time to live of leases, which events lack.

use std::collections::{BTreeMap, BTreeSet};

/// The leases of the next file. They are looked up for each file, since an ID can be granted again.
#[derive(Default)]
pub(super) struct Leases {
    /// In seconds.
    known: BTreeMap<i64, i64>,
    unknown: BTreeSet<i64>,
}

impl Leases {
    pub(super) fn add(&mut self, leases: Vec<i64>) {
        let leases = leases.into_iter();
        (self.unknown).extend(leases.filter(|lease| !self.known.contains_key(lease)));
    }

    pub(super) fn unknown(&self) -> impl Iterator<Item = i64> {
        self.unknown.iter().copied()
    }

    pub(super) fn found(&mut self, ttls: Vec<(i64, i64)>) {
        for (lease, ttl) in ttls {
            if ttl > 0 {
                self.known.insert(lease, ttl);
            }
            self.unknown.remove(&lease);
        }
    }

    /// The times to live for a file. A lease that is still unknown is listed in the next one.
    pub(super) fn take(&mut self) -> BTreeMap<i64, i64> {
        std::mem::take(&mut self.known)
    }
}
