//! The records that a later record of the same key overrides. `--skip-equal` and `--prune` leave
//! them out, because watchers would otherwise see the overridden value on every run. `--atomic`
//! does, because a transaction can write each key only once.

use std::collections::HashMap;

use ring::digest::{SHA256, digest};

/// Identifies a key in 16 bytes. The hash is cryptographic, because a collision would lose a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KeyHash([u8; 16]);

impl KeyHash {
    pub(super) fn of(key: &[u8]) -> Self {
        let digest = digest(&SHA256, key);
        Self(digest.as_ref().first_chunk().copied().unwrap_or_default())
    }
}

/// For each key with several records, how many of its next records are overridden.
#[derive(Clone, Debug, Default)]
pub struct OverriddenRecords(HashMap<KeyHash, usize>);

impl OverriddenRecords {
    /// `keys` has an entry for each record of all files.
    pub fn find(mut keys: Vec<KeyHash>) -> Self {
        keys.sort_unstable();
        let mut counts = HashMap::new();
        for records in keys.chunk_by(PartialEq::eq) {
            if let [key, earlier @ ..] = records
                && !earlier.is_empty()
            {
                counts.insert(*key, earlier.len());
            }
        }
        Self(counts)
    }

    /// Whether a later record overrides this one, or an earlier one if `first_wins`. Call it once
    /// for each record, in the order of the files.
    pub(super) fn is_overridden(&mut self, key: &[u8], first_wins: bool) -> bool {
        if self.0.is_empty() {
            return false;
        }
        match self.0.get_mut(&KeyHash::of(key)) {
            Some(left) if first_wins => std::mem::take(left) == 0,
            Some(left @ 1..) => {
                *left -= 1;
                true
            }
            _ => false,
        }
    }
}
