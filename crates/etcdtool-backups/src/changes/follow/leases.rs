//! Tracks the lease data that watch events do not carry: TTLs, and leases without keys.
//!
//! A lease without keys is saved only with the next change of any key. An ID that is granted twice
//! within one interval gets the later TTL.

use std::collections::BTreeSet;

use crate::changes::content::SavedLeases;

#[derive(Default)]
pub(super) struct Leases {
    /// The lease data to write into the next file that has revisions.
    saved: SavedLeases,
    /// Leases in events whose TTL is not known yet. They are looked up again for each file, because
    /// an ID can be reused.
    unknown: BTreeSet<i64>,
    /// The cluster's last lease list. `new` holds the leases in it that are not looked up yet.
    listed: BTreeSet<i64>,
    new: BTreeSet<i64>,
}

impl Leases {
    pub(super) fn add(&mut self, leases: Vec<i64>) {
        for lease in leases {
            if !self.saved.ttls.contains_key(&lease) {
                self.unknown.insert(lease);
            }
        }
    }

    /// Compares the cluster's lease list with the previous one, to find new and ended leases.
    pub(super) fn list(&mut self, leases: BTreeSet<i64>) {
        for ended in self.listed.difference(&leases) {
            // Record the end of a lease only if an earlier file has recorded the lease. A lease
            // that still waits for its lookup or for the next file is dropped instead.
            let was_pending = self.new.remove(ended) || self.saved.listed.remove(ended).is_some();
            if !was_pending {
                self.saved.listed.insert(*ended, 0);
            }
        }
        self.new.extend(leases.difference(&self.listed));
        self.listed = leases;
    }

    pub(super) fn unknown(&self) -> impl Iterator<Item = i64> {
        self.unknown.union(&self.new).copied()
    }

    pub(super) fn found(&mut self, ttls: Vec<(i64, i64)>) {
        for (lease, ttl) in ttls {
            let is_in_events = self.unknown.remove(&lease);
            let is_newly_listed = self.new.remove(&lease);
            if is_in_events && ttl > 0 {
                self.saved.ttls.insert(lease, ttl);
            }
            if is_newly_listed && ttl > 0 {
                self.saved.listed.insert(lease, ttl);
            }
        }
    }

    /// Takes the lease data for the next file. A lease whose TTL is still unknown goes into a later
    /// file.
    pub(super) fn take(&mut self) -> SavedLeases {
        std::mem::take(&mut self.saved)
    }
}
