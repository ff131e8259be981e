//! Derives the ID of a counterpart from the source's lease, so that each run finds it again.

use ring::digest::{SHA256, digest};

use super::LeaseHandling;
use crate::PrefixRewrite;

/// The low bits of an ID identify the source's lease. The 20 bits above them are a checksum, by
/// which a mirror recognizes its counterparts also after the source's lease has ended.
const LEASE_BITS: u32 = 43;
const LEASE_MASK: i64 = (1 << LEASE_BITS) - 1;

/// The lease that a copy should have. Both IDs are 0 for a permanent copy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(in crate::mirror) struct Counterpart {
    /// The ID at the destination.
    pub(in crate::mirror) id: i64,
    pub(super) source_id: i64,
}

#[derive(Clone)]
pub(in crate::mirror) struct LeaseIds {
    /// The source's cluster and both prefixes, with which the input of each hash begins.
    mirror: Vec<u8>,
    pub(super) handling: LeaseHandling,
}

impl LeaseIds {
    pub(in crate::mirror) fn new(
        cluster: u64,
        rewrite: &PrefixRewrite,
        handling: LeaseHandling,
    ) -> Self {
        let mut mirror = cluster.to_be_bytes().to_vec();
        for prefix in [rewrite.from(), rewrite.to()] {
            mirror.extend((prefix.len() as u64).to_be_bytes());
            mirror.extend(prefix);
        }
        Self { mirror, handling }
    }

    /// The lease for the copy of a key that has the lease `source_id`.
    pub(in crate::mirror) fn counterpart(&self, source_id: i64) -> Counterpart {
        let (LeaseHandling::Keep { min_ttl }, true) = (self.handling, source_id != 0) else {
            return Counterpart::default();
        };
        // Include the minimum, because etcd cannot change a TTL. With another `--lease-ttl`, the
        // copies then move to new counterparts.
        let mut id = self.with_checksum(self.hash(&[source_id, min_ttl]));
        // Within one cluster, the source's own ID would keep the original alive.
        while id == source_id || id == 0 {
            id = self.with_checksum(id.wrapping_add(1));
        }
        Counterpart { id, source_id }
    }

    /// Whether a lease at the destination is a counterpart of this mirror.
    pub(in crate::mirror) fn is_own(&self, id: i64) -> bool {
        id != 0 && self.with_checksum(id) == id
    }

    /// Whether a copy with the right value can stay on the lease `id`.
    pub(in crate::mirror) fn is_right(&self, id: i64, wanted: Counterpart) -> bool {
        match self.handling {
            LeaseHandling::Keep { .. } => id == wanted.id,
            LeaseHandling::Drop => !self.is_own(id),
        }
    }

    fn with_checksum(&self, id: i64) -> i64 {
        let lease = id & LEASE_MASK;
        (self.hash(&[lease]) & i64::MAX & !LEASE_MASK) | lease
    }

    fn hash(&self, numbers: &[i64]) -> i64 {
        let mut input = self.mirror.clone();
        input.extend(numbers.iter().flat_map(|number| number.to_be_bytes()));
        digest(&SHA256, &input).as_ref().first_chunk().copied().map_or(0, i64::from_be_bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(cluster: u64, from: &str, to: &str, min_ttl: i64) -> LeaseIds {
        LeaseIds::new(cluster, &PrefixRewrite::new(from, to), LeaseHandling::Keep { min_ttl })
    }

    #[test]
    fn id_is_the_same_in_each_version() {
        assert_eq!(ids(1, "a/", "b/", 60).counterpart(7).id, 0x44f2_169d_cb2e_70eb);
    }

    #[test]
    fn mirror_recognizes_only_its_own_counterparts() {
        let ours = ids(1, "a/", "b/", 60);
        for lease in [1, -1, i64::MAX, i64::MIN] {
            let id = ours.counterpart(lease).id;
            assert!(id > 0 && ours.is_own(id) && !ours.is_own(lease));
            for other in [ids(2, "a/", "b/", 60), ids(1, "a", "/b/", 60), ids(1, "a/", "c/", 60)] {
                assert!(!ours.is_own(other.counterpart(lease).id));
            }
            let longer = ids(1, "a/", "b/", 61).counterpart(lease).id;
            assert!(longer != id && ours.is_own(longer));
        }
        assert_eq!(ours.counterpart(0).id, 0);
    }
}
