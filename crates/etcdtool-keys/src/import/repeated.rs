//! Finds duplicate keys in a file, or in several files. Only one value of each duplicate survives
//! the import.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::hash::BuildHasher;

use foldhash::fast::RandomState;

use crate::CountedKeys;
use crate::records::Record;

/// How many keys to track, to limit memory use. Exports can be longer, but they have no duplicates.
const MAX_KEYS: usize = 100_000;

#[derive(Debug, Default)]
pub struct RepeatedKeys {
    pub count: u64,
    pub first: Option<RepeatedKey>,
    hasher: RandomState,
    /// The line of each key, by the key's hash.
    lines: HashMap<u64, u64>,
}

#[derive(Debug)]
pub struct RepeatedKey {
    pub key: Vec<u8>,
    /// The line numbers of the key's first two records.
    pub lines: [u64; 2],
}

impl RepeatedKeys {
    pub(crate) fn add(&mut self, record: &Record) {
        let is_full = self.lines.len() >= MAX_KEYS;
        match self.lines.entry(self.hasher.hash_one(&record.key)) {
            Entry::Occupied(line) => {
                self.count += 1;
                self.first.get_or_insert_with(|| RepeatedKey {
                    key: record.key.clone(),
                    lines: [*line.get(), record.line],
                });
            }
            Entry::Vacant(entry) if !is_full => {
                entry.insert(record.line);
            }
            Entry::Vacant(_) => {}
        }
    }
}

/// The keys that are in more than one file.
#[derive(Clone, Debug, Default)]
pub struct SharedKeys {
    pub keys: CountedKeys,
    hasher: RandomState,
    /// The number of the first file with each key, by the key's hash; `None` once it is counted.
    files: HashMap<u64, Option<usize>>,
}

impl SharedKeys {
    pub(super) fn add(&mut self, key: &[u8], file: usize) {
        let is_full = self.files.len() >= MAX_KEYS;
        match self.files.entry(self.hasher.hash_one(key)) {
            Entry::Occupied(mut first) => {
                if first.get_mut().take_if(|first| *first != file).is_some() {
                    self.keys.add(key);
                }
            }
            Entry::Vacant(entry) if !is_full => {
                entry.insert(Some(file));
            }
            Entry::Vacant(_) => {}
        }
    }
}
