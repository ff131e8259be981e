//! Counts writes by key prefix, in bounded memory.

use std::collections::HashMap;

use super::output::PrefixWrites;

/// At this many prefixes, the rare ones are dropped. A prefix with at least 1 in 2000 writes is
/// always kept.
const MAX_PREFIXES: usize = 4000;
/// Prefixes are truncated to this length, because a key can be as long as a whole request.
const MAX_LENGTH: usize = 256;

/// Tracks the most frequent prefixes with the Misra-Gries algorithm: when there are too many, the
/// median is subtracted from every count, which drops at least half of them.
#[derive(Debug, Default)]
pub(super) struct PrefixCounts(HashMap<Vec<u8>, Count>);

#[derive(Clone, Copy, Debug, Default)]
struct Count {
    writes: u64,
    bytes: u64,
}

impl PrefixCounts {
    /// Counts a write under the key's prefix of `levels` levels: `a/b/` for `a/b/c` and 2 levels.
    pub(super) fn add(&mut self, key: &[u8], levels: usize, bytes: u64) {
        let prefix = directory(key, levels);
        let prefix = prefix.get(..MAX_LENGTH).unwrap_or(prefix);
        if let Some(count) = self.0.get_mut(prefix) {
            count.writes += 1;
            count.bytes += bytes;
            return;
        }
        if self.0.len() >= MAX_PREFIXES {
            self.drop_rare();
        }
        self.0.insert(prefix.to_vec(), Count { writes: 1, bytes });
    }

    fn drop_rare(&mut self) {
        let mut writes: Vec<_> = self.0.values().map(|count| count.writes).collect();
        let middle = writes.len() / 2;
        let median = *writes.select_nth_unstable(middle).1;
        self.0.retain(|_, count| {
            count.writes = count.writes.saturating_sub(median);
            count.writes > 0
        });
    }

    /// The prefixes with the most writes, as rates over this time.
    pub(super) fn most(&self, number: usize, seconds: f64) -> Vec<PrefixWrites> {
        let mut counts: Vec<_> = self.0.iter().collect();
        counts.sort_by(|(a, one), (b, other)| other.writes.cmp(&one.writes).then(a.cmp(b)));
        counts
            .into_iter()
            .take(number)
            .map(|(prefix, count)| PrefixWrites {
                prefix: prefix.clone(),
                writes_per_second: count.writes as f64 / seconds,
                bytes_per_second: count.bytes as f64 / seconds,
            })
            .collect()
    }
}

/// The key's prefix of at most `levels` levels, up to and including a `/`. A leading `/` does not
/// count as a level.
fn directory(key: &[u8], levels: usize) -> &[u8] {
    let ends = key.iter().enumerate().skip(1).filter(|(_, byte)| **byte == b'/');
    let end = ends
        .take(levels)
        .last()
        .map(|(index, _)| index + 1)
        .unwrap_or_else(|| usize::from(key.starts_with(b"/")));
    key.get(..end).unwrap_or(key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directory_ends_at_a_slash_on_the_level() {
        for (key, levels, prefix) in [
            ("a", 2, ""),
            ("a/b", 2, "a/"),
            ("a/b/c/d", 1, "a/"),
            ("a/b/c/d", 2, "a/b/"),
            ("/registry/pods/default/web", 2, "/registry/pods/"),
            ("/a", 2, "/"),
            ("//a", 2, "//"),
            ("", 1, ""),
        ] {
            assert_eq!(directory(key.as_bytes(), levels), prefix.as_bytes(), "{key}");
        }
    }

    #[test]
    fn frequent_prefixes_are_found_among_millions() {
        let mut counts = PrefixCounts::default();
        for number in 0..1_000_000 {
            counts.add(format!("{number}/key").as_bytes(), 1, 3);
            if number % 100 == 0 {
                counts.add(b"jobs/key", 1, 3);
            }
        }
        assert!(counts.0.len() <= MAX_PREFIXES);
        let most = counts.most(1, 1.0);
        assert_eq!(most[0].prefix, b"jobs/");
        assert!(most[0].writes_per_second > 9000.0, "{most:?}");
    }
}
