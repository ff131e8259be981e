use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, Hasher};
use std::io;
use std::ops::Range;

use foldhash::quality::RandomState;

use crate::scratch::{Entry, Scratch, entries};

/// The set of records that hold the current value of their key.
///
/// A database contains older revisions and deleted keys, too, until they are compacted.
#[derive(Clone, Debug)]
pub struct Latest {
    /// A bit for each record, in order.
    bits: Vec<u64>,
    len: u64,
}

impl Latest {
    /// Number of keys.
    pub fn len(&self) -> u64 {
        self.len
    }

    /// Whether there is no key.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Whether the record with this number, from 0, belongs to the set.
    pub fn contains(&self, index: u64) -> bool {
        let word = usize::try_from(index / 64).ok();
        let word = word.and_then(|word| self.bits.get(word));
        word.is_some_and(|word| word >> (index % 64) & 1 == 1)
    }
}

/// Finds the last record of each key.
///
/// Stores a randomly seeded hash of each key, with its record number. The hashes are partitioned by
/// their first byte, so that the hash set for one part fits into the CPU cache.
pub(crate) struct Finder {
    hasher: RandomState,
    parts: Vec<Part>,
    records: u64,
    /// Number of entries in memory.
    len: usize,
    /// At this many entries, they are spilled to the scratch file.
    limit: usize,
    scratch: Scratch,
}

#[derive(Clone, Default)]
struct Part {
    /// Each entry packs the key's hash, the record number and a deletion flag.
    entries: Vec<Entry>,
    /// The ranges in the scratch file that hold this part's spilled entries.
    written: Vec<Range<usize>>,
}

const PARTS: usize = 256;
const LIMIT: usize = 1 << 20;

impl Finder {
    pub(crate) fn new() -> Self {
        Self::with_limit(LIMIT)
    }

    fn with_limit(limit: usize) -> Self {
        Self {
            hasher: RandomState::default(),
            parts: vec![Part::default(); PARTS],
            records: 0,
            len: 0,
            limit,
            scratch: Scratch::default(),
        }
    }

    /// Adds the key of the next record.
    pub(crate) fn add(&mut self, key: &[u8], is_deleted: bool) {
        let hash = self.hasher.hash_one(key);
        let entry = u128::from(hash) << 64 | u128::from(self.records) << 1 | u128::from(is_deleted);
        self.records += 1;
        if let Some(part) = self.parts.get_mut((hash >> 56) as usize) {
            part.entries.push(entry.to_ne_bytes());
            self.len += 1;
        }
        if self.len == self.limit {
            self.write();
        }
    }

    fn write(&mut self) {
        let lists = self.parts.iter().map(|part| &part.entries[..]);
        match self.scratch.add(lists) {
            Ok(written) => {
                for (part, written) in self.parts.iter_mut().zip(written) {
                    part.written.push(written);
                    part.entries.clear();
                }
                self.len = 0;
            }
            // The scratch file can't be written, so keep everything in memory.
            Err(_) => self.limit *= 2,
        }
    }

    /// Returns the set of latest records. Fails if the temporary file can't be read.
    pub(crate) fn finish(self) -> io::Result<Latest> {
        let file = self.scratch.finish()?;
        let written_entries = entries(file.as_deref().unwrap_or_default());

        let words = usize::try_from(self.records.div_ceil(64)).unwrap_or(0);
        let mut bits = vec![0; words];
        let mut len = 0;
        let mut seen = Hashes::default();
        for part in &self.parts {
            let lists = part
                .written
                .iter()
                .filter_map(|range| written_entries.get(range.clone()))
                .chain([&part.entries[..]]);
            seen.clear();
            // Iterate in reverse, so that the first record seen for a key is its latest.
            for entry in lists.rev().flat_map(|list| list.iter().rev()) {
                let record = u128::from_ne_bytes(*entry) as u64;
                let index = record >> 1;
                let is_deleted = record & 1 == 1;
                if seen.insert(hash(entry))
                    && !is_deleted
                    && let Some(word) = bits.get_mut((index / 64) as usize)
                {
                    *word |= 1 << (index % 64);
                    len += 1;
                }
            }
        }

        file.map_or(Ok(()), |file| file.check_complete())?;
        Ok(Latest { bits, len })
    }
}

fn hash(entry: &Entry) -> u64 {
    (u128::from_ne_bytes(*entry) >> 64) as u64
}

/// A set of the hashes in one part.
type Hashes = HashSet<u64, BuildHasherDefault<Rotated>>;

/// A hasher that rotates a hash by one byte. All hashes in a part share their top byte, but
/// `HashSet` needs variation in the highest and the lowest bits.
#[derive(Default)]
struct Rotated(u64);

impl Hasher for Rotated {
    fn write(&mut self, _: &[u8]) {}

    fn write_u64(&mut self, hash: u64) {
        self.0 = hash.rotate_right(8);
    }

    fn finish(&self) -> u64 {
        self.0
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use fastrand::Rng;

    use super::*;

    #[test]
    fn a_temporary_file_does_not_change_the_result() {
        let mut random = Rng::with_seed(1);
        for limit in [30, 1000, 6000] {
            let (mut finder, mut present) = (Finder::with_limit(limit), BTreeMap::new());
            for record in 0..5000 {
                let (key, is_deleted) = ([random.u8(..), random.u8(..8)], random.bool());
                finder.add(&key, is_deleted);
                present.remove(&key);
                if !is_deleted {
                    present.insert(key, record);
                }
            }
            let is_written = finder.parts.iter().any(|part| !part.written.is_empty());
            assert_eq!(is_written, limit < 5000);
            let latest = finder.finish().unwrap();
            let found: BTreeSet<_> = (0..5000).filter(|it| latest.contains(*it)).collect();
            assert_eq!(latest.len(), found.len() as u64);
            assert_eq!(found, present.into_values().collect());
        }
    }
}
