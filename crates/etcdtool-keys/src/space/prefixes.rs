//! Sums up keys by prefix, in bounded memory.

use std::collections::HashMap;
use std::ops::AddAssign;

use foldhash::fast::RandomState;

const SEPARATOR: u8 = b'/';
/// The number of prefixes that are shown.
const LARGEST: usize = 10;
/// The maximum number of prefixes to track. Beyond that, they are merged into shorter ones.
const MOST: usize = 10_000;

/// Totals for a set of keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeySizes {
    pub keys: u64,
    /// The bytes of keys and values.
    pub bytes: u64,
    /// The bytes that were written since the oldest revision that can be read. 0 if that was not
    /// determined.
    pub written: u64,
}

/// The keys with a common prefix.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prefix {
    /// A directory with all keys below it, as `du` shows it: up to the first or the second
    /// separator. Empty for the keys without a directory.
    pub name: Vec<u8>,
    pub sizes: KeySizes,
}

pub struct Prefixes {
    /// The maximum number of separators in a prefix, not counting a leading one.
    depth: usize,
    sums: HashMap<Vec<u8>, KeySizes, RandomState>,
}

/// The lengths of the directories that contain the key, outermost first. A leading separator does
/// not end a directory.
fn directory_ends(key: &[u8]) -> impl Iterator<Item = usize> {
    let separators = memchr::memchr_iter(SEPARATOR, key).filter(|at| *at > 0);
    separators.map(|at| at + 1)
}

impl AddAssign for KeySizes {
    fn add_assign(&mut self, other: Self) {
        self.keys += other.keys;
        self.bytes += other.bytes;
        self.written += other.written;
    }
}

impl Default for Prefixes {
    fn default() -> Self {
        Self { depth: 2, sums: HashMap::default() }
    }
}

impl Prefixes {
    pub fn add(&mut self, key: &[u8], sizes: KeySizes) {
        self.add_sum(key, sizes);
        while self.sums.len() > MOST {
            self.depth -= 1;
            for (prefix, sum) in std::mem::take(&mut self.sums) {
                self.add_sum(&prefix, sum);
            }
        }
    }

    fn add_sum(&mut self, key: &[u8], sizes: KeySizes) {
        let end = directory_ends(key).take(self.depth).last().unwrap_or(0);
        let prefix = key.get(..end).unwrap_or_default();
        match self.sums.get_mut(prefix) {
            Some(sum) => *sum += sizes,
            None => drop(self.sums.insert(prefix.to_vec(), sizes)),
        }
    }

    /// The sum of all keys.
    pub fn total(&self) -> KeySizes {
        let mut total = KeySizes::default();
        self.sums.values().for_each(|sum| total += *sum);
        total
    }

    /// The prefixes with the most current or written bytes, sorted by current bytes. Empty if there
    /// are too many top-level prefixes.
    pub fn largest(self) -> Vec<Prefix> {
        if self.depth == 0 {
            return Vec::new();
        }
        let mut directories: HashMap<_, KeySizes, RandomState> = HashMap::default();
        for (name, sizes) in &self.sums {
            if name.is_empty() {
                *directories.entry(&name[..]).or_default() += *sizes;
            }
            for directory in directory_ends(name).filter_map(|end| name.get(..end)) {
                *directories.entry(directory).or_default() += *sizes;
            }
        }
        let mut prefixes: Vec<_> = directories
            .into_iter()
            .map(|(name, sizes)| Prefix { name: name.to_vec(), sizes })
            .collect();
        let sort = |prefixes: &mut Vec<Prefix>, size: fn(&KeySizes) -> u64| {
            prefixes.sort_by(|a, b| {
                let by_size = size(&b.sizes).cmp(&size(&a.sizes));
                by_size.then_with(|| a.name.cmp(&b.name))
            });
        };
        sort(&mut prefixes, |sizes| sizes.bytes.max(sizes.written));
        prefixes.truncate(LARGEST);
        sort(&mut prefixes, |sizes| sizes.bytes);
        prefixes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn largest(keys: &[String]) -> Vec<(String, u64, u64)> {
        let mut prefixes = Prefixes::default();
        for key in keys {
            let sizes = KeySizes { keys: 1, bytes: 10, written: 0 };
            prefixes.add(key.as_bytes(), sizes);
        }
        let prefixes = prefixes.largest().into_iter();
        let text = |name| String::from_utf8(name).unwrap();
        prefixes.map(|it| (text(it.name), it.sizes.keys, it.sizes.bytes)).collect()
    }

    #[test]
    fn directories_are_summed_up_to_the_second_separator() {
        let keys = ["/a/b/c/d", "/a/b/e", "/a/x", "/a/x/", "plain", "a/b", "/"];
        let expected =
            [("/a/", 4, 40), ("/a/b/", 2, 20), ("", 2, 20), ("/a/x/", 1, 10), ("a/", 1, 10)];
        let expected = expected.map(|(name, keys, bytes)| (name.to_owned(), keys, bytes));
        let mut found = largest(&keys.map(str::to_owned));
        found.sort();
        let mut expected = expected.to_vec();
        expected.sort();
        assert_eq!(found, expected);
    }

    #[test]
    fn too_many_prefixes_are_summed_up_by_shorter_ones() {
        let many =
            |template: fn(usize) -> String| largest(&Vec::from_iter((0..=MOST).map(template)));
        let all = MOST as u64 + 1;
        let two_levels = many(|n| format!("/users/{n}/name"));
        assert_eq!(two_levels, [("/users/".to_owned(), all, all * 10)]);
        let one_level = many(|n| format!("{n}/name"));
        assert_eq!(one_level, []);
    }
}
