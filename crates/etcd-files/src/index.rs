use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::collections::binary_heap::PeekMut;
use std::hint::black_box;
use std::io::{self, BufWriter, Write};
use std::iter;
use std::mem;
use std::ops::Range;
use std::sync::Arc;

use crate::page_set::PageSet;
use crate::record::REVISION;
use crate::scratch::{Entry, Scratch, entries};
use crate::{Backend, Error, MappedFile, Record};

/// A sorted index of the keys in a range, as of one revision.
///
/// The database orders its records by revision, not by key. The index stores only each record's
/// location in the file, and spills to a temporary file if there are many keys.
#[derive(Clone, Debug)]
pub struct Index {
    locations: Locations,
}

/// Encoded locations, sorted by key.
#[derive(Clone, Debug)]
enum Locations {
    InMemory(Vec<Entry>),
    InFile(Arc<MappedFile>),
}

/// Where a record is in the file, from its revision to the end of its value.
#[derive(Clone, Copy, Debug)]
struct Location {
    start: u64,
    /// Set to 0 when a later change of the key supersedes this record.
    length: u32,
    is_deletion: bool,
}

impl Index {
    /// Reads all changes up to the revision. `is_wanted` selects the keys.
    pub fn read(
        backend: &Backend<'_>,
        revision: i64,
        is_wanted: impl Fn(&[u8]) -> bool,
    ) -> Result<Self, Error> {
        Self::read_wanted(backend, revision, &is_wanted)
    }

    /// Implements `read`. Not generic, so that it is compiled with this crate's optimisation level.
    fn read_wanted(
        backend: &Backend<'_>,
        revision: i64,
        is_wanted: &dyn Fn(&[u8]) -> bool,
    ) -> Result<Self, Error> {
        let database = backend.database();
        let mut builder = Builder::new(database.bytes());
        let Some(bucket) = database.bucket("key")? else {
            return Ok(builder.finish()?);
        };
        for leaf in bucket.leaves(PageSet::new(database.page_count())) {
            let leaf = leaf?;
            for (key, value) in leaf.entries() {
                let record = Record::decode(key, value);
                let record = record.ok_or_else(|| bucket.undecodable(leaf.page(), key))?;
                if record.revision.main > revision {
                    return Ok(builder.finish()?);
                }
                if is_wanted(record.key) {
                    builder.add(key, value, &record);
                }
            }
        }
        Ok(builder.finish()?)
    }

    fn locations(&self) -> &[Entry] {
        match &self.locations {
            Locations::InMemory(locations) => locations,
            Locations::InFile(file) => entries(file),
        }
    }

    /// Number of keys.
    pub fn len(&self) -> usize {
        self.locations().len()
    }

    /// Whether there is no key.
    pub fn is_empty(&self) -> bool {
        self.locations().is_empty()
    }

    /// Fails if part of the temporary file was unreadable when it was accessed. In that case,
    /// discard everything read from it.
    pub fn check_complete(&self) -> io::Result<()> {
        match &self.locations {
            Locations::InMemory(_) => Ok(()),
            Locations::InFile(file) => file.check_complete(),
        }
    }

    /// The record at position `number` in key order, counting from 0. `file` must be the content
    /// that the index was built from.
    pub fn record<'a>(&self, file: &'a [u8], number: usize) -> Option<Record<'a>> {
        Record::decode_entry(self.entry(file, number)?)
    }

    /// Like [`record`](Self::record), but returns the record still encoded, as a `KeyValue` message
    /// of etcd's API.
    pub fn encoded<'a>(&self, file: &'a [u8], number: usize) -> &'a [u8] {
        let entry = self.entry(file, number);
        entry.and_then(|entry| entry.get(REVISION..)).unwrap_or_default()
    }

    /// The number of keys that sort before `key`.
    pub fn position(&self, file: &[u8], key: &[u8]) -> usize {
        let is_before = |location: &Entry| Location::decode(*location).key(file) < key;
        self.locations().partition_point(is_before)
    }

    fn entry<'a>(&self, file: &'a [u8], number: usize) -> Option<&'a [u8]> {
        let locations = self.locations().get(number..)?;
        fetch(locations, file, 512);
        Location::decode(*locations.first()?).entry(file)
    }
}

impl Location {
    fn encode(&self) -> Entry {
        let end = u64::from(self.length) << 1 | u64::from(self.is_deletion);
        (u128::from(self.start) << 64 | u128::from(end)).to_ne_bytes()
    }

    fn decode(entry: Entry) -> Self {
        let number = u128::from_ne_bytes(entry);
        Self {
            start: (number >> 64) as u64,
            length: (number >> 1) as u32,
            is_deletion: number & 1 == 1,
        }
    }

    fn entry<'a>(&self, file: &'a [u8]) -> Option<&'a [u8]> {
        let start = usize::try_from(self.start).ok()?;
        file.get(start..)?.get(..self.length as usize)
    }

    fn key<'a>(&self, file: &'a [u8]) -> &'a [u8] {
        let key = self.entry(file).and_then(Record::key_of_entry);
        key.unwrap_or_default()
    }
}

/// Prefetches the next records into the CPU cache. They are scattered over the file, so loading
/// them one at a time is much slower.
fn fetch(locations: &[Entry], file: &[u8], size: usize) {
    const TOGETHER: usize = 16;
    const CACHE_LINE: usize = 64;
    if locations.len().is_multiple_of(TOGETHER) {
        let next = locations
            .iter()
            .take(TOGETHER)
            .filter_map(|location| Location::decode(*location).entry(file));
        let lines = next.flat_map(|entry| entry.iter().take(size).step_by(CACHE_LINE));
        black_box(lines.fold(0, |sum, byte| sum ^ byte));
    }
}

/// Builds an [`Index`] from records that arrive in any order.
pub(crate) struct Builder<'a> {
    file: &'a [u8],
    locations: Vec<SortedLocation>,
    /// At this many locations, superseded changes are dropped. If that frees too little, the rest
    /// is spilled to a file.
    limit: usize,
    scratch: Scratch,
    /// The range of each sorted run in the scratch file.
    runs: Vec<Range<usize>>,
    /// Whether the keys have arrived in strictly ascending order, so that sorting can be skipped.
    is_sorted: bool,
    last: &'a [u8],
    /// The common prefix of all keys.
    common: &'a [u8],
    /// How many leading locations have a stale `head`, which no longer holds the bytes right after
    /// `common`.
    outdated: usize,
}

struct SortedLocation {
    /// The part of the key that the current sorting pass compares.
    head: u128,
    location: Location,
}

const LIMIT: usize = 1 << 20;
/// The number of bytes of a key in [`SortedLocation::head`].
const HEAD: usize = 15;

impl<'a> Builder<'a> {
    pub(crate) fn new(file: &'a [u8]) -> Self {
        Self::with_limit(file, LIMIT)
    }

    fn with_limit(file: &'a [u8], limit: usize) -> Self {
        Self {
            file,
            locations: Vec::new(),
            limit,
            scratch: Scratch::default(),
            runs: Vec::new(),
            is_sorted: true,
            last: &[],
            common: &[],
            outdated: 0,
        }
    }

    /// Adds a record. `key` and `value` are its raw entry, and must be slices of the file.
    pub(crate) fn add(&mut self, key: &[u8], value: &[u8], record: &Record<'a>) {
        let length = u32::try_from(key.len() + value.len());
        // Skip the empty key that a restore adds to bump the revision, because no client can read
        // it.
        let (Ok(length), false) = (length, record.key.is_empty()) else {
            return;
        };
        if self.locations.is_empty() {
            self.common = record.key;
        } else if !record.key.starts_with(self.common) {
            self.common = common(self.common, record.key);
            self.outdated = self.locations.len();
        }
        self.locations.push(SortedLocation {
            head: head(record.key, self.common.len()),
            location: Location {
                start: (key.as_ptr().addr() - self.file.as_ptr().addr()) as u64,
                length,
                is_deletion: record.is_deletion,
            },
        });
        self.is_sorted = self.is_sorted && self.last < record.key;
        self.last = record.key;
        if self.locations.len() == self.limit {
            self.shrink();
        }
    }

    fn shrink(&mut self) {
        self.sort();
        if self.locations.len() <= self.limit / 2 {
            return;
        }
        match self.scratch.add([&self.encoded()[..]].into_iter()) {
            Ok(run) => {
                self.runs.extend(run);
                self.locations.clear();
                self.is_sorted = true;
                self.last = &[];
                self.outdated = 0;
            }
            // The scratch file can't be written, so keep everything in memory.
            Err(_) => self.limit *= 2,
        }
    }

    fn encoded(&self) -> Vec<Entry> {
        self.locations.iter().map(|it| it.location.encode()).collect()
    }

    /// Sorts and merges the locations into an index. Fails if the temporary file can't be read.
    pub(crate) fn finish(mut self) -> io::Result<Index> {
        self.sort();
        if !self.runs.is_empty() {
            return self.merge_runs();
        }
        self.locations.retain(|it| !it.location.is_deletion);
        Ok(Index { locations: Locations::InMemory(self.encoded()) })
    }

    /// Merges the runs in the scratch file with the sorted locations that are still in memory.
    fn merge_runs(self) -> io::Result<Index> {
        let last_run = self.encoded();
        // Free the locations now, because the merge may need their memory.
        drop(self.locations);

        let scratch_file = self.scratch.finish()?;
        let spilled = entries(scratch_file.as_deref().unwrap_or_default());
        let mut runs: Vec<_> = self.runs.into_iter().filter_map(|run| spilled.get(run)).collect();
        runs.push(&last_run);

        let locations = match write(merge(self.file, &runs)) {
            Ok(file) => Locations::InFile(file.into()),
            // The result can't be written to a temporary file, so merge again into memory.
            Err(_) => Locations::InMemory(merge(self.file, &runs).collect()),
        };

        // Check after the merge, because a mapped file's read errors only occur on access.
        if let Some(file) = scratch_file {
            file.check_complete()?;
        }
        Ok(Index { locations })
    }

    /// Sorts the locations by key, and keeps the last change of each key.
    ///
    /// Keys are scattered over the file, so each pass compares only a few key bytes, which are
    /// copied next to the location.
    fn sort(&mut self) {
        if self.is_sorted {
            return;
        }

        let file = self.file;
        let set_heads = |locations: &mut [SortedLocation], known| {
            for it in locations {
                it.head = head(it.location.key(file), known);
            }
        };
        let outdated = self.locations.get_mut(..self.outdated);
        set_heads(outdated.unwrap_or_default(), self.common.len());

        // The ranges still to sort, each with the length of its keys' common prefix.
        let mut parts = vec![(0, self.locations.len(), self.common.len())];
        while let Some((start, end, known)) = parts.pop() {
            let part = self.locations.get_mut(start..end).unwrap_or_default();
            part.sort_unstable_by_key(|it| it.head);
            let mut start = start;
            for same in part.chunk_by_mut(|a, b| a.head == b.head) {
                let end = start + same.len();
                match same {
                    [] | [_] => {}
                    // The length in the lowest byte shows that the keys continue after the head.
                    [first, ..] if first.head as u8 > HEAD as u8 => {
                        let known = common_length(same, file, known + HEAD);
                        set_heads(same, known);
                        parts.push((start, end, known));
                    }
                    // The keys are equal. An entry starts with its revision, so the newest sorts
                    // first. Give the others length 0, so that `retain` removes them below.
                    _ => {
                        same.sort_unstable_by_key(|it| Reverse(it.location.entry(file)));
                        for older in same.iter_mut().skip(1) {
                            older.location.length = 0;
                        }
                    }
                }
                start = end;
            }
        }

        self.locations.retain(|it| it.location.length > 0);
        self.outdated = self.locations.len();
    }
}

/// The first unmerged location of a run. Ordered so that a max-heap yields the lowest key first,
/// and its latest change first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Next<'a> {
    key: Reverse<&'a [u8]>,
    /// Starts with the revision, so later changes compare as greater.
    entry: &'a [u8],
    location: Entry,
    run: usize,
}

/// Merges sorted runs of locations, and keeps the last change of each key, without deletions.
fn merge<'a>(file: &'a [u8], runs: &[&'a [Entry]]) -> impl Iterator<Item = Entry> + use<'a> {
    let count = runs.len();
    let mut runs: Vec<_> = runs.iter().map(|run| run.iter()).collect();
    let mut next = move |run: usize| {
        let locations = runs.get_mut(run)?;
        // Prefetch fewer bytes, because only the key is needed.
        fetch(locations.as_slice(), file, 128);
        let location = *locations.next()?;
        let found = Location::decode(location);
        Some(Next { key: Reverse(found.key(file)), entry: found.entry(file)?, location, run })
    };
    let mut heap: BinaryHeap<_> = (0..count).filter_map(&mut next).collect();
    let mut last: &[u8] = &[];
    iter::from_fn(move || {
        loop {
            let mut top = heap.peek_mut()?;
            let merged = match next(top.run) {
                Some(next) => mem::replace(&mut *top, next),
                None => PeekMut::pop(top),
            };
            let is_latest = mem::replace(&mut last, merged.key.0) != merged.key.0;
            if is_latest && !Location::decode(merged.location).is_deletion {
                return Some(merged.location);
            }
        }
    })
}

fn write(locations: impl Iterator<Item = Entry>) -> io::Result<MappedFile> {
    let mut out = BufWriter::new(tempfile::tempfile()?);
    for location in locations {
        out.write_all(&location)?;
    }
    MappedFile::of_temporary(out.into_inner()?)
}

/// The common prefix of two keys.
fn common<'a>(key: &'a [u8], other: &[u8]) -> &'a [u8] {
    let length = key.iter().zip(other).take_while(|(a, b)| a == b).count();
    key.get(..length).unwrap_or_default()
}

/// The length of the keys' common prefix, which must be at least `known` bytes.
fn common_length(locations: &[SortedLocation], file: &[u8], known: usize) -> usize {
    let mut bytes = locations.first().map_or(&[][..], |it| it.location.key(file));
    for it in locations {
        let key = it.location.key(file);
        if !key.starts_with(bytes) {
            bytes = common(bytes, key);
        }
        if bytes.len() <= known {
            return known;
        }
    }
    bytes.len()
}

/// Packs a sort key: up to `HEAD` key bytes after the first `known`, then their count, or
/// `HEAD + 1` if more bytes follow.
fn head(key: &[u8], known: usize) -> u128 {
    let rest = key.get(known..).unwrap_or_default();
    let head = rest.first_chunk().copied().unwrap_or_else(|| {
        let mut head = [0; HEAD + 1];
        head.iter_mut().zip(rest).for_each(|(to, from)| *to = *from);
        head
    });
    u128::from_be_bytes(head) & !0xFF | rest.len().min(HEAD + 1) as u128
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use fastrand::Rng;

    use super::*;
    use crate::Revision;
    use crate::protobuf::Message;

    #[test]
    fn a_temporary_file_does_not_change_the_result() {
        let mut random = Rng::with_seed(1);
        let (mut file, mut ends, mut present) = (Vec::new(), Vec::new(), BTreeMap::new());
        for main in 1..5000 {
            let key = [b"prefix-of-many-keys/", &[random.u8(..), random.u8(..8)][..]].concat();
            file.extend(Revision { main, sub: 0 }.encode());
            present.remove(&key);
            if random.bool() {
                present.insert(key.clone(), main);
            } else {
                file.push(b't');
            }
            let start = file.len();
            file.extend(Message::default().bytes(1, &key).0);
            ends.push((start, file.len()));
        }
        for limit in [30, 100, 5000] {
            let (mut builder, mut begin) = (Builder::with_limit(&file, limit), 0);
            for (start, end) in &ends {
                let (revision, value) = (&file[begin..*start], &file[*start..*end]);
                let record = Record::decode(revision, value).unwrap();
                builder.add(revision, value, &record);
                begin = *end;
            }
            assert_eq!(builder.runs.is_empty(), limit == 5000);
            let index = builder.finish().unwrap();
            let found = (0..index.len()).map(|number| {
                let record = index.record(&file, number).unwrap();
                assert_eq!(index.position(&file, record.key), number);
                (record.key.to_vec(), record.revision.main)
            });
            assert!(found.eq(present.clone()), "{limit}");
        }
    }
}
