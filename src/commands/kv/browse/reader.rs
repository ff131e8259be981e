//! Reads pages of a level and values, from a cluster or a file.

use std::time::Duration;

use etcd_client::proto::{PbKeyValue, PbRangeResponse};
use futures_util::future::join_all;

use super::tree::{Page, Wanted};
use crate::base::error::Result;
use crate::client::request::{GetRequest, KeyRange};
use crate::keys::keyspace::Levels;
use crate::keys::{KeySource, ReadMode, Scan, ScanOptions};

/// The maximum number of steps to find the last keys: two for each byte of a key.
const MAX_STEPS: usize = 200;
/// How often the parts of a range are halved in one step.
const HALVINGS: usize = 4;
/// The number of keys that show the content of a directory.
const PREVIEW: i64 = 100;

#[derive(Clone)]
pub(super) struct Reader {
    pub source: KeySource,
    pub levels: Levels,
    /// All keys that can be read.
    pub ranges: Vec<KeyRange>,
    /// Its revision applies to each read.
    pub request: GetRequest,
    pub timeout: Duration,
}

impl Reader {
    /// Reads a part of a gap with one request. Large directories are skipped by the next one.
    pub(super) async fn page(&self, wanted: Wanted) -> Result<Page> {
        let gap = &wanted.gap;
        let range = if wanted.from_end {
            self.last_keys(&gap.range, gap.page).await?
        } else {
            gap.range.clone()
        };
        let response = self.keys(range, gap.page).await?;
        let keys = response.kvs.iter().map(|kv| kv.key.as_slice());
        let revision = response.header.map_or(0, |header| header.revision);
        Ok(Page::new(
            wanted,
            &self.levels,
            keys,
            response.more,
            revision,
        ))
    }

    /// The end of a range with at most `limit` keys. A server that sorts in descending order would read the whole range, so
    /// the keys in smaller and smaller parts of it are counted, with few round trips.
    async fn last_keys(&self, range: &KeyRange, limit: i64) -> Result<KeyRange> {
        let all = self.keys(range.clone(), 1).await?;
        let Some(kv) = all.kvs.into_iter().next().filter(|_| all.count > limit) else {
            return Ok(range.clone());
        };
        let mut rest = range.clone();
        // Most keys of a level begin alike.
        let mut parts = split_at_prefixes(range, &kv.key);
        // If other clients delete the keys meanwhile, the search may not end.
        for _ in 0..MAX_STEPS {
            let counts = parts.iter().map(|part| self.keys(part.clone(), 1));
            let counts = join_all(counts).await;
            let (mut first, mut count) = (None, 0);
            for (part, found) in parts.iter().zip(counts).rev() {
                let found = found?;
                let Some(kv) = found.kvs.into_iter().next() else {
                    continue;
                };
                count += found.count;
                if count > limit {
                    let end = part.end().unwrap_or_default();
                    rest = KeyRange::between(kv.key, end);
                    break;
                }
                first = Some(kv.key);
            }
            parts = split(&rest);
            if let Some(first) = first {
                let end = range.end().unwrap_or_default();
                return Ok(KeyRange::between(first, end));
            }
        }
        Ok(range.clone())
    }

    /// The first keys of a directory, and their number.
    pub(super) async fn preview(&self, directory: &[u8]) -> Result<PbRangeResponse> {
        let all = KeyRange::prefix(directory);
        let mut found = PbRangeResponse::default();
        for range in self.ranges.iter().filter_map(|it| it.common(&all)) {
            let part = self.keys(range, PREVIEW).await?;
            found.count += part.count;
            found.more |= part.more;
            found.kvs.extend(part.kvs);
        }
        Ok(found)
    }

    async fn keys(&self, range: KeyRange, limit: i64) -> Result<PbRangeResponse> {
        self.read(GetRequest {
            range,
            limit,
            keys_only: true,
            ..self.request.clone()
        })
        .await
    }

    pub(super) async fn value(&self, key: &[u8]) -> Result<Option<PbKeyValue>> {
        let request = GetRequest {
            range: KeyRange::single(key),
            ..self.request.clone()
        };
        Ok(self.read(request).await?.kvs.into_iter().next())
    }

    async fn read(&self, request: GetRequest) -> Result<PbRangeResponse> {
        let options = ScanOptions::new(self.timeout).with_mode(ReadMode::SingleCall);
        let mut scan = Scan::start(self.source.clone(), request, options).await?;
        scan.gather().await
    }
}

/// Splits a range after the keys that share each prefix of this one.
fn split_at_prefixes(range: &KeyRange, key: &[u8]) -> Vec<KeyRange> {
    let mut parts = Vec::new();
    let mut start = range.key().to_vec();
    for length in (1..=key.len()).rev() {
        let prefix = KeyRange::prefix(key.get(..length).unwrap_or_default());
        let end = prefix.end().unwrap_or_default();
        if end > start.as_slice() && range.contains(end) {
            parts.push(KeyRange::between(&*start, end));
            start = end.to_vec();
        }
    }
    parts.push(KeyRange::between(start, range.end().unwrap_or_default()));
    parts
}

/// Splits a range at texts that are about equally distant.
fn split(range: &KeyRange) -> Vec<KeyRange> {
    let mut ends = vec![
        range.key().to_vec(),
        range.end().unwrap_or_default().to_vec(),
    ];
    for _ in 0..HALVINGS {
        let pairs = ends.iter().zip(ends.iter().skip(1));
        let halves = pairs.flat_map(|(low, high)| {
            let middle = middle(low, high);
            let is_between = high == b"\0" || middle < *high;
            let middle = is_between.then_some(middle);
            middle.into_iter().chain([high.clone()])
        });
        ends = ends.iter().take(1).cloned().chain(halves).collect();
    }
    let pairs = ends.iter().zip(ends.iter().skip(1));
    pairs
        .map(|(low, high)| KeyRange::between(&**low, &**high))
        .collect()
}

/// A short text between two others, read as fractions. An end of NUL is no bound.
fn middle(low: &[u8], high: &[u8]) -> Vec<u8> {
    let digit = |text: &[u8], place: usize| u16::from(text.get(place).copied().unwrap_or(0));
    let is_unbounded = high == b"\0";
    let mut middle = Vec::new();
    // The remainder of the sum of all earlier digits, divided by two.
    let mut sums = Vec::new();
    for place in 0..=low.len().max(high.len()) {
        let high = if is_unbounded { 0 } else { digit(high, place) };
        sums.push(digit(low, place) + high);
    }
    let mut carry = 0;
    for sum in sums.iter_mut().rev() {
        *sum += carry;
        carry = *sum >> 8;
        *sum &= 0xff;
    }
    let mut rest = carry + u16::from(is_unbounded);
    for sum in sums {
        let value = (rest << 8) + sum;
        middle.push(u8::try_from(value >> 1).unwrap_or(u8::MAX));
        rest = value & 1;
        // The rest of the digits is not needed.
        if middle.as_slice() > low {
            break;
        }
    }
    middle
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_follow_each_other() {
        for (key, end) in [("a/", "a0"), ("\0", "\0"), ("a", "a\0")] {
            let parts = split(&KeyRange::between(key, end));
            assert_eq!(parts[0].key(), key.as_bytes());
            assert_eq!(parts.last().unwrap().end(), Some(end.as_bytes()));
            assert!(parts.is_sorted_by(|a, b| a.end() == Some(b.key()) && a.key() < b.key()));
        }
        let parts = split_at_prefixes(&KeyRange::prefix("a/"), b"a/k1\xff");
        let keys = parts.iter().map(KeyRange::key);
        assert_eq!(Vec::from_iter(keys), [&b"a/"[..], b"a/k2", b"a/l"]);
    }

    #[test]
    fn middle_is_short_and_between_both() {
        for (low, high, expected) in [
            (&b"a"[..], &b"c"[..], &b"b"[..]),
            (b"a", b"b", b"a\x80"),
            (b"\0", b"\0", b"\x80"),
            (b"\xff", b"\0", b"\xff\x80"),
            (b"key-0001", b"key.", b"key-\x98"),
        ] {
            let found = middle(low, high);
            assert_eq!(found, expected, "{low:?} {high:?}");
            assert!(found.as_slice() > low);
        }
    }
}
