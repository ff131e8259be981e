//! Sums up keys by directory, and finds the largest and most often written ones.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use etcdtool_client::kv::Pair;

use super::Levels;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UsedBy {
    Directory,
    Total,
    /// One of the largest keys.
    Biggest,
    /// One of the keys that were written most often since they were created.
    MostRewritten,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Used {
    pub by: UsedBy,
    /// The key, or the directory including the separator; for the total, the common prefix.
    pub name: Vec<u8>,
    pub keys: u64,
    /// The bytes of keys and values.
    pub bytes: u64,
    /// The sum of the versions: how often the keys were written since they were created.
    pub revisions: u64,
}

/// Sums up sorted keys.
pub struct Usage {
    levels: Levels,
    depth: usize,
    total: Sum,
    /// The innermost open directory.
    path: Vec<u8>,
    /// The directories on this path.
    open: Vec<Sum>,
    biggest: Top,
    most_rewritten: Top,
}

#[derive(Clone, Copy, Debug, Default)]
struct Sum {
    /// The length of the directory's name.
    length: usize,
    keys: u64,
    bytes: u64,
    revisions: u64,
}

impl Usage {
    /// Sums up directories down to `depth` levels, and finds the `top` keys by size and by version.
    pub fn new(levels: Levels, depth: usize, top: usize) -> Self {
        Self {
            path: levels.prefix.clone(),
            total: Sum { length: levels.prefix.len(), ..Sum::default() },
            levels,
            depth,
            open: Vec::new(),
            biggest: Top::new(top),
            most_rewritten: Top::new(top),
        }
    }

    /// Adds a key, and returns the directories that are complete now, the innermost first.
    pub fn add(&mut self, pair: &Pair<'_>) -> Vec<Used> {
        let shared = self.path.iter().zip(pair.key).take_while(|(ours, its)| ours == its).count();
        let mut complete = Vec::new();
        while self.open.last().is_some_and(|last| last.length > shared) {
            complete.extend(self.close());
        }
        while self.open.len() < self.depth {
            let known = self.path.len();
            let Some(directory) = self.levels.below(pair.key, known) else {
                break;
            };
            let length = directory.len();
            let added = directory.get(known..).unwrap_or_default();
            self.path.extend_from_slice(added);
            self.open.push(Sum { length, ..Sum::default() });
        }
        let used = Sum {
            length: pair.key.len(),
            keys: 1,
            bytes: (pair.key.len() + pair.value.len()) as u64,
            revisions: u64::try_from(pair.version).unwrap_or_default(),
        };
        self.innermost().add(used);
        self.biggest.offer(used.bytes, pair.key, used);
        self.most_rewritten.offer(used.revisions, pair.key, used);
        complete
    }

    /// Returns the remaining directories, the total, and the top keys.
    pub fn finish(mut self) -> Vec<Used> {
        let mut complete = Vec::new();
        while let Some(directory) = self.close() {
            complete.push(directory);
        }
        complete.push(self.total.used(UsedBy::Total, self.levels.prefix));
        complete.extend(self.biggest.into_used(UsedBy::Biggest));
        complete.extend(self.most_rewritten.into_used(UsedBy::MostRewritten));
        complete
    }

    /// Closes the innermost directory, and adds it to the one around it.
    fn close(&mut self) -> Option<Used> {
        let closed = self.open.pop()?;
        let name = self.path.clone();
        let around = self.innermost();
        around.add(closed);
        let length = around.length;
        self.path.truncate(length);
        Some(closed.used(UsedBy::Directory, name))
    }

    fn innermost(&mut self) -> &mut Sum {
        self.open.last_mut().unwrap_or(&mut self.total)
    }
}

impl Sum {
    fn add(&mut self, other: Self) {
        self.keys = self.keys.saturating_add(other.keys);
        self.bytes = self.bytes.saturating_add(other.bytes);
        self.revisions = self.revisions.saturating_add(other.revisions);
    }

    fn used(self, by: UsedBy, name: Vec<u8>) -> Used {
        Used { by, name, keys: self.keys, bytes: self.bytes, revisions: self.revisions }
    }
}

/// Keeps the highest-ranked keys. On a tie, the earlier key wins.
struct Top {
    most: usize,
    /// The key with the lowest rank is at the top.
    heap: BinaryHeap<Reverse<Ranked>>,
}

/// Rank, key, bytes and revisions.
type Ranked = (u64, Reverse<Vec<u8>>, u64, u64);

impl Top {
    fn new(most: usize) -> Self {
        let heap = BinaryHeap::new();
        Self { most, heap }
    }

    fn offer(&mut self, rank: u64, key: &[u8], sum: Sum) {
        let is_full = self.heap.len() >= self.most;
        let is_above = |least: &Reverse<Ranked>| rank > least.0.0;
        if is_full && !self.heap.peek().is_some_and(is_above) {
            return;
        }
        if is_full {
            self.heap.pop();
        }
        let name = Reverse(key.to_vec());
        self.heap.push(Reverse((rank, name, sum.bytes, sum.revisions)));
    }

    fn into_used(self, by: UsedBy) -> impl Iterator<Item = Used> {
        self.heap.into_sorted_vec().into_iter().map(
            move |Reverse((_, Reverse(name), bytes, revisions))| Used {
                by,
                name,
                keys: 1,
                bytes,
                revisions,
            },
        )
    }
}
