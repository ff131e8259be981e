//! The number of keys with each prefix on the screen. The server counts once; the watch then keeps
//! the number exact.

use std::collections::HashMap;

/// The prefix of all keys.
pub(super) const ALL: &[u8] = b"";

#[derive(Default)]
pub(super) struct Counts(HashMap<Vec<u8>, Count>);

enum Count {
    /// The count was requested. Collects `(revision, added keys)` for changes meanwhile, which the
    /// response may not include.
    Requested(Vec<(i64, i64)>),
    Known(Counted),
    Failed,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Counted {
    pub keys: i64,
    /// The revision at which the server counted.
    pub revision: i64,
}

impl Counted {
    fn add(&mut self, revision: i64, keys: i64) {
        if revision > self.revision {
            self.keys += keys;
        }
    }
}

impl Counts {
    pub(super) fn get(&self, prefix: &[u8]) -> Option<u64> {
        match self.0.get(prefix)? {
            Count::Known(counted) => u64::try_from(counted.keys).ok(),
            Count::Requested(_) | Count::Failed => None,
        }
    }

    /// Forgets the prefixes that are not visible, and returns the visible ones that still need a
    /// count, each only once.
    pub(super) fn take_missing(&mut self, visible: &[&[u8]]) -> Vec<Vec<u8>> {
        self.0.retain(|it, _| visible.contains(&it.as_slice()));
        let missing: Vec<_> =
            visible.iter().filter(|it| !self.0.contains_key(**it)).map(|it| it.to_vec()).collect();
        for prefix in &missing {
            self.0.insert(prefix.clone(), Count::Requested(Vec::new()));
        }
        missing
    }

    /// Stores the server's count and applies the changes that arrived meanwhile. `counted` is
    /// `None` after an error.
    pub(super) fn set(&mut self, prefix: Vec<u8>, counted: Option<Counted>) {
        let count = match (self.0.remove(&prefix), counted) {
            (Some(Count::Requested(changes)), Some(mut counted)) => {
                for (revision, keys) in changes {
                    counted.add(revision, keys);
                }
                Count::Known(counted)
            }
            _ => Count::Failed,
        };
        self.0.insert(prefix, count);
    }

    /// Adjusts the count of every prefix of `key`. `keys` is 1 for a created key and -1 for a
    /// deleted one.
    pub(super) fn add(&mut self, key: &[u8], revision: i64, keys: i64) {
        if keys == 0 {
            return;
        }
        for (prefix, count) in &mut self.0 {
            if !key.starts_with(prefix) {
                continue;
            }
            match count {
                Count::Requested(changes) => changes.push((revision, keys)),
                Count::Known(counted) => counted.add(revision, keys),
                Count::Failed => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn change_counts_once_whether_it_arrives_before_or_after_the_response() {
        let mut counts = Counts::default();
        assert_eq!(counts.take_missing(&[b"a/", b"b/"]).len(), 2);
        counts.add(b"a/1", 4, 1);
        counts.add(b"a/2", 6, 1);
        assert_eq!(counts.get(b"a/"), None);
        for (prefix, revision) in [("a/", 5), ("b/", 7)] {
            counts.set(prefix.into(), Some(Counted { keys: 10, revision }));
        }
        counts.add(b"b/1", 7, -1);
        counts.add(b"b/2", 8, -1);
        assert_eq!((counts.get(b"a/"), counts.get(b"b/")), (Some(11), Some(9)));
        assert!(counts.take_missing(&[b"a/"]).is_empty());
        assert_eq!(counts.get(b"b/"), None);
    }
}
