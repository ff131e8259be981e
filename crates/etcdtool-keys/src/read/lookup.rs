//! Reads the current state of given keys.

use std::collections::HashSet;
use std::iter;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::kv::{GetRequest, KeyRange, OPERATIONS, Pair};
use etcdtool_client::{Backoff, Connection, Error, Result};
use futures_util::{StreamExt, TryStreamExt, stream};
use tokio::time::Instant;

use crate::read::scan::{Scan, ScanOptions, count_keys_with};
use crate::retry::{RETRY_DELAY, is_unreachable, report_and_wait};

/// The number of concurrent transactions.
const CONCURRENT_READS: usize = 4;
/// The target size of one transaction's keys and values, in bytes.
const RESPONSE_SIZE: usize = 1 << 20;
/// The minimum number of keys for which a range read is considered.
const MIN_RANGE: usize = 8;
/// The whole range is read if it has at most this many times the requested keys.
const MAX_DENSITY: usize = 4;

/// Calls `each` with the current state of each item's key, or with the error if the server refuses
/// to return it. The calls are in key order, so that a preview always names the same first keys.
/// Values are passed on rather than collected, because they can be large.
pub async fn read_keys<T>(
    connection: &Connection,
    options: ScanOptions,
    items: &[T],
    key: impl Fn(&T) -> &[u8],
    mut each: impl FnMut(&T, Result<Option<Pair<'_>>>) -> Result<()>,
) -> Result<()> {
    let mut wanted: Vec<_> = items.iter().map(key).zip(0..).collect();
    let mut each = |index: usize, current: Result<Option<Pair<'_>>>| {
        items.get(index).map_or(Ok(()), |item| each(item, current))
    };

    // Use a range read only for sorted input. Chunks of an unsorted file have overlapping ranges,
    // so the server would count the same keys again for each chunk.
    let is_sorted = wanted.is_sorted_by_key(|(key, _)| *key)
        || wanted.is_sorted_by(|(previous, _), (next, _)| previous >= next);
    wanted.sort_unstable_by_key(|(key, _)| *key);

    if is_sorted && let Some(range) = dense_range(connection, options, &wanted).await? {
        let mut scan = Scan::start(connection.clone(), GetRequest::of(range), options).await?;
        let mut wanted = wanted.into_iter().peekable();
        while let Some(chunk) = scan.next().await? {
            for pair in chunk.pairs() {
                let pair = pair?;
                while let Some((key, item)) = wanted.next_if(|(key, _)| *key <= pair.key) {
                    each(item, Ok((key == pair.key).then_some(pair)))?;
                }
            }
        }
        return wanted.try_for_each(|(_, item)| each(item, Ok(None)));
    }

    let size = GroupSize::default();
    let mut rest = wanted.as_slice();
    let groups = iter::from_fn(|| {
        let (group, others) = rest.split_at(size.get().min(rest.len()));
        rest = others;
        (!group.is_empty()).then_some(group)
    });
    let reads = stream::iter(groups).map(|group| read_group(connection, options, group, &size));
    let mut reads = std::pin::pin!(reads.buffered(CONCURRENT_READS));

    while let Some(results) = reads.try_next().await? {
        for (item, current) in results {
            let current = match &current {
                Ok(kv) => Ok(kv.as_ref().map(Pair::from)),
                Err(error) => Err(error.clone()),
            };
            each(item, current)?;
        }
    }
    Ok(())
}

/// The range from the first to the last key, if it is dense enough (see `MAX_DENSITY`) and the user
/// may read it.
async fn dense_range(
    connection: &Connection,
    options: ScanOptions,
    wanted: &[(&[u8], usize)],
) -> Result<Option<KeyRange>> {
    let [(first, _), .., (last, _)] = wanted else {
        return Ok(None);
    };
    if wanted.len() < MIN_RANGE {
        return Ok(None);
    }
    let range = KeyRange::between(*first, [*last, b"\0"].concat());
    let request = GetRequest::of(range.clone());
    match count_keys_with(connection.clone(), request, options).await {
        Err(error) if error.is_denial() => Ok(None),
        counted => {
            let most = wanted.len().saturating_mul(MAX_DENSITY) as u64;
            Ok((counted?.keys <= most).then_some(range))
        }
    }
}

/// The number of keys in the next transaction.
struct GroupSize {
    /// The number of keys that gives a response of about [`RESPONSE_SIZE`].
    wanted: AtomicUsize,
    /// The maximum that the servers allow.
    most: AtomicUsize,
}

impl Default for GroupSize {
    fn default() -> Self {
        Self { wanted: AtomicUsize::new(1), most: AtomicUsize::new(OPERATIONS) }
    }
}

impl GroupSize {
    fn get(&self) -> usize {
        self.wanted.load(Relaxed).min(self.most.load(Relaxed))
    }

    fn adapt(&self, kvs: &[Option<PbKeyValue>]) {
        let bytes =
            kvs.iter().flatten().map(|kv| kv.key.len() + kv.value.len()).sum::<usize>().max(1);
        let wanted = RESPONSE_SIZE.saturating_mul(kvs.len()) / bytes;
        self.wanted.store(wanted.clamp(1, OPERATIONS), Relaxed);
    }
}

type Found = (usize, Result<Option<PbKeyValue>>);

/// Reads the keys with one transaction, or with several if the servers refuse it.
async fn read_group(
    connection: &Connection,
    options: ScanOptions,
    group: &[(&[u8], usize)],
    size: &GroupSize,
) -> Result<Vec<Found>> {
    let mut failing_since = None;
    let mut backoff = Backoff::new(RETRY_DELAY);
    let mut found = Vec::with_capacity(group.len());
    let mut rest = vec![group];
    while let Some(group) = rest.pop() {
        let keys = group.iter().map(|(key, _)| *key);
        let items = group.iter().map(|(_, item)| *item);
        let error = match connection.with_command_timeout().get_each(keys).await {
            Ok(kvs) => {
                failing_since = None;
                backoff.reset();
                size.adapt(&kvs);
                found.extend(items.zip(kvs.into_iter().map(Ok)));
                continue;
            }
            Err(error) => error,
        };

        let is_too_large = error.is_request_too_large();
        if is_too_large {
            size.most.fetch_min((group.len() / 2).max(1), Relaxed);
        }

        let error = Error::from(error);
        let failing_for = failing_since.get_or_insert_with(Instant::now).elapsed();
        if is_unreachable(&error)
            && let Some(policy) = options.retry_policy
            && policy.allows(failing_for)
        {
            connection.log_waiting(&format!("{}: trying again", error.message()));
            let pause = backoff.pause(policy.time_left(failing_for));
            report_and_wait(connection, &error, pause).await;
            rest.push(group);
            continue;
        }

        if !is_too_large && !error.is_denial() {
            return Err(error);
        }
        if group.len() > 1 {
            let (first, second) = group.split_at(group.len() / 2);
            rest.extend([second, first]);
        } else {
            found.extend(items.map(|item| (item, Err(error.clone()))));
        }
    }
    Ok(found)
}

/// Splits the items into parts in which no key occurs twice.
pub(crate) fn without_duplicates<T>(items: &[T], key: impl Fn(&T) -> &[u8]) -> Vec<&[T]> {
    let mut seen = HashSet::new();
    let parts = items.chunk_by(|previous, next| {
        seen.insert(key(previous).to_vec());
        let is_new = !seen.contains(key(next));
        if !is_new {
            seen.clear();
        }
        is_new
    });
    parts.collect()
}

#[cfg(test)]
mod tests {
    use super::without_duplicates;

    #[test]
    fn no_part_has_a_key_twice() {
        let keys = ["a", "b", "a", "c", "c", "a"];
        let parts = without_duplicates(&keys, |key| key.as_bytes());
        assert_eq!(parts, [&["a", "b"][..], &["a", "c"], &["c", "a"]]);
    }
}
