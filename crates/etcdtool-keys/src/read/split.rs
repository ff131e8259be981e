//! Splits a range into parts with about the same number of keys.

use std::collections::BTreeMap;
use std::time::Duration;

use etcdtool_client::Result;
use etcdtool_client::kv::{GetRequest, KeyRange};

use crate::read::scan::{KeyCount, KeySource, count_keys};

/// The maximum number of count requests per part. If that is not enough, the parts differ in size.
const MAX_COUNTS: usize = 100;
/// A split point may miss its target by 1/TOLERANCE of the keys per part, because an exact split
/// needs more count requests.
const TOLERANCE: u64 = 16;
/// The maximum number of bytes to examine after two keys' common prefix.
const MAX_EXAMINED: usize = 256;

/// Returns at most `parts` ranges and their total key count. No part is empty unless the whole
/// range is.
pub async fn split(
    source: &KeySource,
    request: &GetRequest,
    parts: u64,
    timeout: Duration,
) -> Result<(Vec<KeyRange>, KeyCount)> {
    let all = count_keys(source.clone(), request.clone(), timeout).await?;
    let end = request.range.end().unwrap_or_default();
    let count = async |start: &[u8], end: &[u8]| {
        let request = GetRequest {
            range: KeyRange::between(start, end),
            revision: all.revision,
            ..request.clone()
        };
        let part = count_keys(source.clone(), request, timeout).await?;
        Ok((part.keys, part.first_key))
    };
    let first = all.first_key.clone().unwrap_or_default();
    let starts = part_starts(first, end, all.keys, parts, count).await?;
    Ok((ranges(&request.range, starts), all))
}

/// Returns the first key of every part but the first. `count` returns a range's key count and first
/// key. The server visits every key that it counts, so the search narrows the range with each
/// count.
async fn part_starts(
    first: Vec<u8>,
    end: &[u8],
    keys: u64,
    parts: u64,
    count: impl AsyncFn(&[u8], &[u8]) -> Result<(u64, Option<Vec<u8>>)>,
) -> Result<Vec<Vec<u8>>> {
    let parts = parts.clamp(1, keys.max(1));
    let tolerance = keys / parts / TOLERANCE;
    // Known keys, and the number of keys before each.
    let mut positions = BTreeMap::from([(first, 0)]);
    let mut starts = Vec::new();
    let mut last = 0;

    for number in 1..parts {
        let target = u128::from(keys) * u128::from(number) / u128::from(parts);
        let target = u64::try_from(target).unwrap_or(u64::MAX);
        let is_close = |before: u64| before <= target && before + tolerance >= target;
        let mut counts = 0;
        loop {
            let (low, before) = closest(&positions, target);
            let next = positions.iter().find(|(_, before)| **before > target);
            let (mut high, mut up_to) =
                next.map_or((end.to_vec(), keys), |(key, before)| (key.clone(), *before));
            let separators = separators(&low, &high);
            let mut from = 0;
            let mut to = separators.len();
            let mut reached = before;

            while !is_close(reached) && from < to && counts < MAX_COUNTS {
                let middle = from.midpoint(to);
                let separator = separators
                    .get(middle)
                    .map(|separator| separator.after(&low))
                    .unwrap_or_default();
                let (rest, next) = count(&separator, &high).await?;
                counts += 1;
                let position = up_to.saturating_sub(rest);
                positions.extend(next.map(|key| (key, position)));
                if position <= target {
                    from = middle + 1;
                    reached = position;
                } else {
                    to = middle;
                    high = separator;
                    up_to = position;
                }
            }
            if reached == before || is_close(reached) || counts == MAX_COUNTS {
                break;
            }
        }

        let (start, before) = closest(&positions, target);
        if before > last {
            starts.push(start);
            last = before;
        }
    }
    Ok(starts)
}

/// The last known key that is not after the target, and its position.
fn closest(positions: &BTreeMap<Vec<u8>, u64>, target: u64) -> (Vec<u8>, u64) {
    match positions.iter().rfind(|(_, position)| **position <= target) {
        Some((key, position)) => (key.clone(), *position),
        None => (Vec::new(), 0),
    }
}

/// A split point between two keys: the first `length` bytes of the lower key, followed by a larger
/// `byte`.
struct Separator {
    length: usize,
    byte: u8,
}

impl Separator {
    fn after(&self, low: &[u8]) -> Vec<u8> {
        let start = low.get(..self.length).unwrap_or(low);
        [start, &[self.byte]].concat()
    }
}

/// The candidate split points between `low` and `high`, sorted. `high` may be NUL, meaning the end
/// of the keyspace. Other keys mostly share a prefix with `low` and then differ in one character,
/// so a few candidates split any keys well.
fn separators(low: &[u8], high: &[u8]) -> Vec<Separator> {
    let is_unlimited = high == b"\0";
    let common = if is_unlimited {
        0
    } else {
        low.iter().zip(high).take_while(|(low, high)| low == high).count()
    };
    let longest = low.len().min(common + MAX_EXAMINED);
    let separators = (common..=longest).rev().flat_map(|length| {
        let bytes = match low.get(length) {
            None => 0..=u8::MAX,
            // Bytes above the ASCII letters are rare, so one split point covers them all.
            Some(&byte) if byte < b'{' => byte + 1..=b'{',
            Some(&byte) => byte.saturating_add(1)..=u8::MAX,
        };
        bytes.map(move |byte| Separator { length, byte })
    });
    let is_between = |candidate: &Separator| {
        let separator = candidate.after(low);
        *separator > *low && (is_unlimited || *separator < *high)
    };
    separators.filter(is_between).collect()
}

fn ranges(whole: &KeyRange, starts: Vec<Vec<u8>>) -> Vec<KeyRange> {
    let end = match whole.end() {
        Some(end) if !starts.is_empty() => end,
        _ => return vec![whole.clone()],
    };
    let ends = starts.clone().into_iter().chain([end.to_vec()]);
    std::iter::once(whole.key().to_vec())
        .chain(starts)
        .zip(ends)
        .map(|(start, end)| KeyRange::between(start, end))
        .collect()
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;
    use std::collections::BTreeSet;

    use super::*;

    /// The number of keys in each part, and the number of counts.
    async fn sizes(keys: BTreeSet<Vec<u8>>, end: &[u8], parts: u64) -> (Vec<usize>, usize) {
        let counts = Cell::new(0);
        let count = async |start: &[u8], end: &[u8]| {
            counts.set(counts.get() + 1);
            let range = keys.range(start.to_vec()..);
            let mut range = range.take_while(|key| end == b"\0" || key.as_slice() < end);
            Ok((range.clone().count() as u64, range.next().cloned()))
        };
        let first = keys.first().cloned().unwrap_or_default();
        let starts = part_starts(first, end, keys.len() as u64, parts, count);
        let whole = KeyRange::between(b"\0".to_vec(), end.to_vec());
        let parts = ranges(&whole, starts.await.unwrap());
        let sizes = parts.into_iter().map(|part| {
            let keys = keys.iter().filter(|key| {
                let end = part.end().unwrap();
                key.as_slice() >= part.key() && (end == b"\0" || key.as_slice() < end)
            });
            keys.count()
        });
        (sizes.collect(), counts.get())
    }

    fn numbered(count: u32) -> BTreeSet<Vec<u8>> {
        (0..count).map(|number| format!("app/jobs/{number:09}").into_bytes()).collect()
    }

    #[tokio::test]
    async fn parts_have_about_the_same_size() {
        let (parts, counts) = sizes(numbered(10_000), b"app0", 4).await;
        assert_eq!(parts.iter().sum::<usize>(), 10_000);
        assert_eq!(parts.len(), 4);
        assert!(parts.iter().all(|keys| (2000..3000).contains(keys)), "{parts:?}");
        assert!(counts < 50, "{counts}");
        fastrand::seed(3);
        for _ in 0..20 {
            let start = vec![0xff; fastrand::usize(0..4)];
            let key = || (0..=fastrand::usize(0..9)).map(|_| fastrand::u8(..));
            let keys = (0..2000).map(|_| start.iter().copied().chain(key()).collect());
            let keys: BTreeSet<Vec<u8>> = keys.collect();
            let (all, share) = (keys.len(), keys.len() / 5);
            let (parts, _) = sizes(keys, b"\0", 5).await;
            assert_eq!(parts.iter().sum::<usize>(), all);
            let is_even = |keys: &usize| keys.abs_diff(share) <= share / 4;
            assert!(parts.iter().all(is_even), "{parts:?}");
        }
    }

    #[tokio::test]
    async fn long_names_and_small_directories_are_no_obstacle() {
        let long = |number| format!("/services/production/eu-west-1/instances/{number:08}/state");
        let short = (0..1_300).map(|number| format!("a/{number}"));
        let keys = short.chain((0..8_700).map(long)).map(String::into_bytes);
        let (parts, counts) = sizes(keys.collect(), b"\0", 4).await;
        let is_even = |keys: &usize| (2300..2700).contains(keys);
        assert!(parts.iter().all(is_even), "{parts:?}");
        assert!(counts < 80, "{counts}");
    }

    #[tokio::test]
    async fn there_are_no_more_parts_than_keys() {
        assert_eq!(sizes(BTreeSet::new(), b"\0", 4).await.0, [0]);
        assert_eq!(sizes(numbered(1), b"\0", 4).await.0, [1]);
        assert_eq!(sizes(numbered(3), b"b", 4).await.0, [1, 1, 1]);
        assert_eq!(sizes(numbered(9), b"b", 1).await.0, [9]);
    }

    #[tokio::test]
    async fn no_key_is_lost_if_each_is_the_prefix_of_the_next() {
        let keys = (1..500).map(|length| vec![b'a'; length]).collect();
        let (parts, counts) = sizes(keys, b"\0", 3).await;
        assert_eq!(parts.iter().sum::<usize>(), 499);
        assert!(counts <= 2 * MAX_COUNTS, "{counts}");
    }
}
