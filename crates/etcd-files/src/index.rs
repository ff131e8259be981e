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

/// The keys of a range as of one revision, in their order.
///
/// The database has them in the order of their changes. The index has only their places in the file, and it is in a
/// temporary file if there are many keys.
#[derive(Clone, Debug)]
pub struct Index {
    places: Places,
}

/// Encoded places in the order of their keys.
#[derive(Clone, Debug)]
enum Places {
    InMemory(Vec<Entry>),
    InFile(Arc<MappedFile>),
}

/// The place of a record, from its revision to the end of its value.
#[derive(Clone, Copy, Debug)]
struct Place {
    start: u64,
    /// 0 if a later change of the key is known.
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

    /// Not generic, so that it is compiled with the optimisation of this crate.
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

    fn places(&self) -> &[Entry] {
        match &self.places {
            Places::InMemory(places) => places,
            Places::InFile(file) => entries(file),
        }
    }

    /// Number of keys.
    pub fn len(&self) -> usize {
        self.places().len()
    }

    /// Whether there is no key.
    pub fn is_empty(&self) -> bool {
        self.places().is_empty()
    }

    /// Fails if a part of the temporary file was unreadable when it was needed. What was read is then wrong.
    pub fn check_complete(&self) -> io::Result<()> {
        match &self.places {
            Places::InMemory(_) => Ok(()),
            Places::InFile(file) => file.check_complete(),
        }
    }

    /// The record of the key with this number, from 0. `file` has the content from which the index was read.
    pub fn record<'a>(&self, file: &'a [u8], number: usize) -> Option<Record<'a>> {
        Record::decode_entry(self.entry(file, number)?)
    }

    /// The same record as etcd has encoded it: a `KeyValue` of its API.
    pub fn encoded<'a>(&self, file: &'a [u8], number: usize) -> &'a [u8] {
        let entry = self.entry(file, number);
        entry
            .and_then(|entry| entry.get(REVISION..))
            .unwrap_or_default()
    }

    /// The number of keys before this one.
    pub fn position(&self, file: &[u8], key: &[u8]) -> usize {
        let is_before = |place: &Entry| Place::decode(*place).key(file) < key;
        self.places().partition_point(is_before)
    }

    fn entry<'a>(&self, file: &'a [u8], number: usize) -> Option<&'a [u8]> {
        let places = self.places().get(number..)?;
        fetch(places, file, 512);
        Place::decode(*places.first()?).entry(file)
    }
}

impl Place {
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

/// Brings the next records into the processor's cache. They are far apart in the file, so that loading one after the other
/// takes much longer.
fn fetch(places: &[Entry], file: &[u8], size: usize) {
    const TOGETHER: usize = 16;
    const CACHE_LINE: usize = 64;
    if places.len().is_multiple_of(TOGETHER) {
        let next = places.iter().take(TOGETHER);
        let next = next.filter_map(|place| Place::decode(*place).entry(file));
        let lines = next.flat_map(|entry| entry.iter().take(size).step_by(CACHE_LINE));
        black_box(lines.fold(0, |sum, byte| sum ^ byte));
    }
}

/// Collects the places of records in any order.
pub(crate) struct Builder<'a> {
    file: &'a [u8],
    places: Vec<SortedPlace>,
    /// The number of places at which older changes are removed or, if that is not enough, all are written to a file.
    limit: usize,
    scratch: Scratch,
    /// Where the file has sorted places.
    runs: Vec<Range<usize>>,
    /// Whether each key follows the one before, as if all were written once and in order.
    is_sorted: bool,
    last: &'a [u8],
    /// The bytes with which all keys begin.
    common: &'a [u8],
    /// The number of places whose heads are not the bytes after `common`.
    outdated: usize,
}

struct SortedPlace {
    /// The part of the key by which it is being sorted.
    head: u128,
    place: Place,
}

const LIMIT: usize = 1 << 20;
/// The number of bytes of a key in [`SortedPlace::head`].
const HEAD: usize = 15;

impl<'a> Builder<'a> {
    pub(crate) fn new(file: &'a [u8]) -> Self {
        Self::with_limit(file, LIMIT)
    }

    fn with_limit(file: &'a [u8], limit: usize) -> Self {
        Self {
            file,
            places: Vec::new(),
            limit,
            scratch: Scratch::default(),
            runs: Vec::new(),
            is_sorted: true,
            last: &[],
            common: &[],
            outdated: 0,
        }
    }

    /// Adds a record with its entry in the file.
    pub(crate) fn add(&mut self, key: &[u8], value: &[u8], record: &Record<'a>) {
        let length = u32::try_from(key.len() + value.len());
        // No client can read the empty key, which a restore with a raised revision adds.
        let (Ok(length), false) = (length, record.key.is_empty()) else {
            return;
        };
        if self.places.is_empty() {
            self.common = record.key;
        } else if !record.key.starts_with(self.common) {
            self.common = common(self.common, record.key);
            self.outdated = self.places.len();
        }
        self.places.push(SortedPlace {
            head: head(record.key, self.common.len()),
            place: Place {
                start: (key.as_ptr().addr() - self.file.as_ptr().addr()) as u64,
                length,
                is_deletion: record.is_deletion,
            },
        });
        self.is_sorted = self.is_sorted && self.last < record.key;
        self.last = record.key;
        if self.places.len() == self.limit {
            self.shrink();
        }
    }

    fn shrink(&mut self) {
        self.sort();
        if self.places.len() <= self.limit / 2 {
            return;
        }
        match self.scratch.add([&self.encoded()[..]].into_iter()) {
            Ok(run) => {
                self.runs.extend(run);
                self.places.clear();
                (self.is_sorted, self.last, self.outdated) = (true, &[], 0);
            }
            // Without space for the file, everything stays in memory.
            Err(_) => self.limit *= 2,
        }
    }

    fn encoded(&self) -> Vec<Entry> {
        self.places.iter().map(|it| it.place.encode()).collect()
    }

    /// Fails if the temporary file can't be read.
    pub(crate) fn finish(mut self) -> io::Result<Index> {
        self.sort();
        if self.runs.is_empty() {
            self.places.retain(|it| !it.place.is_deletion);
            let places = Places::InMemory(self.encoded());
            return Ok(Index { places });
        }
        let last = self.encoded();
        self.places = Vec::new();
        let written = self.scratch.finish()?;
        let places = entries(written.as_deref().unwrap_or_default());
        let runs = self.runs.iter().cloned().map(|run| places.get(run));
        let runs: Vec<_> = runs.flatten().chain([&last[..]]).collect();
        let places = match write(merge(self.file, &runs)) {
            Ok(file) => Places::InFile(file.into()),
            Err(_) => Places::InMemory(merge(self.file, &runs).collect()),
        };
        written.map_or(Ok(()), |file| file.check_complete())?;
        Ok(Index { places })
    }

    /// Sorts the places by their keys, and keeps the last change of each key.
    ///
    /// The keys are far apart in the file. So they are sorted by a few bytes at a time, which are copied beside the places.
    fn sort(&mut self) {
        if self.is_sorted {
            return;
        }
        let file = self.file;
        let set_heads = |places: &mut [SortedPlace], known| {
            for it in places {
                it.head = head(it.place.key(file), known);
            }
        };
        let outdated = self.places.get_mut(..self.outdated);
        set_heads(outdated.unwrap_or_default(), self.common.len());
        // Parts whose keys begin with the same bytes, and the number of these.
        let mut parts = vec![(0, self.places.len(), self.common.len())];
        while let Some((start, end, known)) = parts.pop() {
            let part = self.places.get_mut(start..end).unwrap_or_default();
            part.sort_unstable_by_key(|it| it.head);
            let mut start = start;
            for same in part.chunk_by_mut(|a, b| a.head == b.head) {
                let end = start + same.len();
                match same {
                    [] | [_] => {}
                    [first, ..] if first.head as u8 > HEAD as u8 => {
                        let known = common_length(same, file, known + HEAD);
                        set_heads(same, known);
                        parts.push((start, end, known));
                    }
                    _ => {
                        same.sort_unstable_by_key(|it| Reverse(it.place.entry(file)));
                        let older = same.iter_mut().skip(1);
                        older.for_each(|it| it.place.length = 0);
                    }
                }
                start = end;
            }
        }
        self.places.retain(|it| it.place.length > 0);
        self.outdated = self.places.len();
    }
}

/// The first place of a run that is not merged yet. The greatest one is the next: it has the lowest key, and of its changes
/// the latest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Next<'a> {
    key: Reverse<&'a [u8]>,
    /// Begins with the revision.
    entry: &'a [u8],
    place: Entry,
    run: usize,
}

/// Merges sorted places, and keeps the last change of each key, without deletions.
fn merge<'a>(file: &'a [u8], runs: &[&'a [Entry]]) -> impl Iterator<Item = Entry> + use<'a> {
    let count = runs.len();
    let mut runs: Vec<_> = runs.iter().map(|run| run.iter()).collect();
    let mut next = move |run: usize| {
        let places = runs.get_mut(run)?;
        // Only the key is needed.
        fetch(places.as_slice(), file, 128);
        let place = *places.next()?;
        let found = Place::decode(place);
        Some(Next {
            key: Reverse(found.key(file)),
            entry: found.entry(file)?,
            place,
            run,
        })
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
            if is_latest && !Place::decode(merged.place).is_deletion {
                return Some(merged.place);
            }
        }
    })
}

fn write(places: impl Iterator<Item = Entry>) -> io::Result<MappedFile> {
    let mut out = BufWriter::new(tempfile::tempfile()?);
    for place in places {
        out.write_all(&place)?;
    }
    MappedFile::of_temporary(out.into_inner()?)
}

/// The bytes with which both keys begin.
fn common<'a>(key: &'a [u8], other: &[u8]) -> &'a [u8] {
    let pairs = key.iter().zip(other);
    let length = pairs.take_while(|(a, b)| a == b).count();
    key.get(..length).unwrap_or_default()
}

/// The number of bytes with which all keys begin. At least `known` of them do.
fn common_length(places: &[SortedPlace], file: &[u8], known: usize) -> usize {
    let mut bytes = places.first().map_or(&[][..], |it| it.place.key(file));
    for it in places {
        let key = it.place.key(file);
        if !key.starts_with(bytes) {
            bytes = common(bytes, key);
        }
        if bytes.len() <= known {
            return known;
        }
    }
    bytes.len()
}

/// The next bytes of a key, and after them their number, which is larger if more follow.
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
            let key = [
                b"prefix-of-many-keys/",
                &[random.u8(..), random.u8(..8)][..],
            ]
            .concat();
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
