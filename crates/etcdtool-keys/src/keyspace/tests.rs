//! Compares the results with models that have all keys in memory.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::Result;
use etcdtool_client::kv::Pair;
use proptest::prelude::*;

use super::*;

struct Memory {
    keys: Vec<Vec<u8>>,
    /// The position of the next key.
    place: usize,
    /// The number of keys that are read at once.
    page: usize,
    read: usize,
    seeks: usize,
}

impl EntrySource for Memory {
    async fn next(&mut self) -> Result<Option<Vec<KeyInfo>>> {
        let entry =
            |key: &Vec<u8>| KeyInfo { key: key.clone(), size: Some(SIZE), ..KeyInfo::default() };
        let keys = self.keys.iter().skip(self.place).take(self.page);
        let entries: Vec<_> = keys.map(entry).collect();
        self.place += entries.len();
        self.read += entries.len();
        Ok((!entries.is_empty()).then_some(entries))
    }

    async fn seek(&mut self, key: Vec<u8>) -> Result<()> {
        self.place = self.keys.partition_point(|other| *other < key);
        self.seeks += 1;
        Ok(())
    }

    async fn count(&mut self, prefix: &[u8]) -> Result<u64> {
        let keys = self.keys.iter().filter(|key| key.starts_with(prefix));
        Ok(keys.count() as u64)
    }
}

/// The size of each value. Of sixty keys, some directories are skipped by a seek, and some are
/// read.
const SIZE: u64 = 20_000;

fn block_on<T>(future: impl Future<Output = T>) -> T {
    let runtime = tokio::runtime::Builder::new_current_thread().build();
    runtime.unwrap().block_on(future)
}

fn cursor(keys: &BTreeSet<Vec<u8>>, levels: &Levels, page: usize) -> Cursor<Memory> {
    let keys = keys.iter().filter(|key| key.starts_with(&levels.prefix));
    Cursor::new(Memory { keys: keys.cloned().collect(), place: 0, page, read: 0, seeks: 0 })
}

/// The directories of a key below the prefix, the outermost first.
fn directories(key: &[u8], levels: &Levels) -> Vec<Vec<u8>> {
    let mut found = Vec::new();
    let mut place = levels.prefix.len();
    while place + levels.separator.len() <= key.len() {
        if key[place..].starts_with(&levels.separator) {
            place += levels.separator.len();
            found.push(key[..place].to_vec());
        } else {
            place += 1;
        }
    }
    found
}

fn keys() -> impl Strategy<Value = BTreeSet<Vec<u8>>> {
    let byte = prop::sample::select(&b"aab/////\x00\xff"[..]);
    prop::collection::btree_set(prop::collection::vec(byte, 1..7), 0..60)
}

fn levels() -> impl Strategy<Value = Levels> {
    let bytes = |text: &str| text.as_bytes().to_vec();
    (
        prop::sample::select(&["", "", "a", "a/", "/", "//"][..]),
        prop::sample::select(&["/", "/", "//", "a", "\u{ff}"][..]),
    )
        .prop_map(move |(prefix, separator)| Levels {
            prefix: bytes(prefix),
            separator: bytes(separator),
        })
}

fn drawn(
    keys: &BTreeSet<Vec<u8>>,
    levels: &Levels,
    depth: Option<usize>,
    page: usize,
) -> Vec<TreeLine> {
    let mut nodes = Vec::new();
    let mut cursor = cursor(keys, levels, page);
    let show = |node: &TreeLine| {
        nodes.push(node.clone());
        Ok(())
    };
    block_on(draw(&mut cursor, levels, depth, show)).unwrap();
    nodes
}

/// Lists the first level, and returns the number of directories, read keys and seeks.
fn listed(keys: impl Iterator<Item = String>) -> (usize, usize, usize) {
    let levels = Levels { prefix: Vec::new(), separator: b"/".to_vec() };
    let keys = keys.map(String::into_bytes).collect();
    let (mut cursor, mut shown) = (cursor(&keys, &levels, 10), 0);
    let show = |_| {
        shown += 1;
        Ok(())
    };
    block_on(list(&mut cursor, &levels, show)).unwrap();
    (shown, cursor.source().read, cursor.source().seeks)
}

#[test]
fn large_directories_are_not_read_completely() {
    let (shown, read, seeks) = listed((0..5_000).map(|n| format!("{}/{n:04}", n / 2_500)));
    assert_eq!((shown, seeks), (2, 2));
    assert!(read < 50, "{read}");
}

/// The server counts all keys that follow a seek.
#[test]
fn many_directories_need_few_seeks() {
    let (shown, _, seeks) = listed((0..20_000).map(|n| format!("{:05}/{}", n / 10, n % 10)));
    assert_eq!(shown, 2_000);
    assert!(seeks < 20, "{seeks}");
}

#[test]
fn few_long_keys_are_held_to_count_them() {
    let levels = Levels { prefix: Vec::new(), separator: b"/".to_vec() };
    let keys = (0..5_000).map(|n| format!("{n:04000}").into_bytes());
    let mut cursor = cursor(&keys.collect(), &levels, 10);
    assert_eq!(block_on(cursor.count(b"")).unwrap(), 5_000);
    assert!(cursor.source().read < 1_100, "{}", cursor.source().read);
}

proptest! {
    #[test]
    fn list_agrees_with_a_model(keys in keys(), levels in levels(), page in 1..9_usize) {
        let mut wanted: Vec<(Vec<u8>, bool)> = Vec::new();
        for key in keys.iter().filter(|key| key.starts_with(&levels.prefix)) {
            let directory = directories(key, &levels).into_iter().next();
            let is_directory = directory.is_some();
            wanted.push((directory.unwrap_or_else(|| key.clone()), is_directory));
        }
        wanted.dedup();
        let mut got = Vec::new();
        let mut cursor = cursor(&keys, &levels, page);
        let show = |listed| {
            got.push(match listed {
                Listed::Key(entry) => (entry.key, false),
                Listed::Directory(name) => (name, true),
            });
            Ok(())
        };
        block_on(list(&mut cursor, &levels, show)).unwrap();
        prop_assert_eq!(got, wanted);
    }

    #[test]
    fn tree_agrees_with_a_model(
        keys in keys(), levels in levels(), depth in prop::option::of(0..4_usize), page in 1..9_usize,
    ) {
        let most = depth.unwrap_or(usize::MAX);
        // A key and a directory can have the same name.
        let mut wanted = vec![(levels.prefix.clone(), true, 0)];
        for key in keys.iter().filter(|key| key.starts_with(&levels.prefix)) {
            wanted[0].2 += 1;
            let directories = directories(key, &levels);
            for directory in directories.iter().take(most) {
                match wanted.iter_mut().find(|node| node.0 == *directory && node.1) {
                    Some(node) => node.2 += 1,
                    None => wanted.push((directory.clone(), true, 1)),
                }
            }
            if directories.len() < most {
                wanted.push((key.clone(), false, 1));
            }
        }
        let nodes = drawn(&keys, &levels, depth, page);
        let got = nodes.iter().map(|node| (node.name.clone(), node.is_directory, node.keys));
        prop_assert_eq!(got.collect::<Vec<_>>(), wanted);
        // Another node follows on a level if there is one before the next node of a higher level.
        for (place, node) in nodes.iter().enumerate() {
            for (level, followed) in node.followed.iter().enumerate() {
                let depth = level + 1;
                let next = nodes[place + 1..].iter().find(|next| next.followed.len() <= depth);
                prop_assert_eq!(*followed, next.is_some_and(|next| next.followed.len() == depth));
            }
        }
    }

    #[test]
    fn usage_agrees_with_a_model(
        keys in keys(), levels in levels(), depth in 0..4_usize, top in 0..4_usize, seed in 1..99_usize,
    ) {
        let mut usage = Usage::new(levels.clone(), depth, top);
        let (mut got, mut all) = (Vec::new(), Vec::new());
        let mut wanted = BTreeMap::from([(levels.prefix.clone(), (0, 0, 0))]);
        let values = [b'v'; 99];
        let ours = keys.iter().filter(|key| key.starts_with(&levels.prefix));
        for (place, key) in ours.enumerate() {
            let size = place * seed % 7;
            let version = i64::try_from(place * seed % 5 + 1).unwrap();
            let value = &values[..size];
            got.extend(usage.add(&Pair { key, value, version, ..Pair::default() }));
            let (bytes, version) = ((key.len() + size) as u64, version.unsigned_abs());
            all.push((key.clone(), bytes, version));
            let directories = directories(key, &levels);
            let names = directories.into_iter().take(depth);
            for name in names.chain([levels.prefix.clone()]) {
                let sum = wanted.entry(name).or_insert((0, 0, 0));
                *sum = (sum.0 + 1, sum.1 + bytes, sum.2 + version);
            }
        }
        got.extend(usage.finish());
        let of = |by: UsedBy| got.iter().filter(move |used| used.by == by);
        let sums = of(UsedBy::Directory).chain(of(UsedBy::Total));
        let sums: Vec<_> = sums.map(|used| (used.name.clone(), (used.keys, used.bytes, used.revisions))).collect();
        prop_assert_eq!(sums.len(), wanted.len());
        prop_assert_eq!(sums.into_iter().collect::<BTreeMap<_, _>>(), wanted);
        let names = |by| of(by).map(|used| used.name.clone()).collect::<Vec<_>>();
        let mut by_size = all.clone();
        by_size.sort_by_key(|key| std::cmp::Reverse(key.1));
        let first = |sorted: Vec<(Vec<u8>, u64, u64)>| sorted.into_iter().take(top).map(|key| key.0).collect::<Vec<_>>();
        prop_assert_eq!(names(UsedBy::Biggest), first(by_size));
        all.sort_by_key(|key| std::cmp::Reverse(key.2));
        prop_assert_eq!(names(UsedBy::MostRewritten), first(all));
    }
}
