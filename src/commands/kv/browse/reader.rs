//! Reads pages of a level and values, from a cluster or a file.

use std::collections::VecDeque;
use std::time::Duration;

use etcd_client::proto::{PbKeyValue, PbRangeResponse};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Connection, Result};
use etcdtool_keys::keyspace::Levels;
use etcdtool_keys::{KeySource, ReadMode, Scan, ScanOptions};
use futures_util::future::join_all;

use super::counts::Counted;
use super::filter::Filter;
use super::split::{split, split_at_prefixes};
use super::tree::{Page, Tree, Wanted, end_of};

/// The maximum number of steps to find the last keys: two for each byte of a key.
const MAX_STEPS: usize = 200;
/// How many keys of a directory the pane lists.
const PREVIEW: i64 = 100;
/// A filter that is still being typed reads at most this many keys, values and bytes.
const DRAFT_KEYS: i64 = 10_000;
const DRAFT_VALUES: i64 = 1_000;
const DRAFT_BYTES: usize = 2 << 20;

#[derive(Clone)]
pub(super) struct Reader {
    pub source: KeySource,
    pub levels: Levels,
    /// The sorted ranges that the user may read.
    pub ranges: Vec<KeyRange>,
    /// With a filter, pages contain only the matching keys.
    pub filter: Option<Filter>,
    /// The template for every read, including the revision to read at.
    pub request: GetRequest,
    pub timeout: Duration,
}

impl Reader {
    /// The cluster, if its current keys are shown.
    pub(super) fn live_cluster(&self) -> Option<&Connection> {
        match &self.source {
            KeySource::Cluster(connection) if self.request.revision == 0 => Some(connection),
            _ => None,
        }
    }

    /// A tree without loaded rows.
    pub(super) fn tree(&self) -> Tree {
        Tree::new(self.shown_levels(), self.request.range.clone())
    }

    /// The levels to display. With a filter the keys form a flat list, because a directory would
    /// hide matches, and deleting it would also delete keys that are not shown.
    fn shown_levels(&self) -> Levels {
        let mut levels = self.levels.clone();
        if self.filter.is_some() {
            levels.separator.clear();
        }
        levels
    }

    /// Reads one page of a gap. If the page ends inside a directory, the next request skips the
    /// rest of that directory.
    pub(super) async fn page(&self, mut wanted: Wanted) -> Result<Page> {
        let range = &wanted.gap.range;
        let limit = wanted.gap.page;
        let response = match &self.filter {
            Some(filter) => self.matches(filter, range, limit, wanted.from_end).await?,
            None if wanted.from_end => {
                let end = self.last_keys(range, limit).await?;
                // If the last keys are the whole range, nothing is left before them, so treat the
                // page as read from the start.
                wanted.from_end = end != *range;
                self.keys(end, limit).await?
            }
            None => self.keys(range.clone(), limit).await?,
        };
        let keys = response.kvs.iter().map(|kv| kv.key.as_slice());
        let revision = response.header.map_or(0, |header| header.revision);
        Ok(Page::new(wanted, &self.shown_levels(), keys, response.more, revision))
    }

    /// The first or the last keys of a range that pass the filter, without values.
    async fn matches(
        &self,
        filter: &Filter,
        range: &KeyRange,
        limit: i64,
        from_end: bool,
    ) -> Result<PbRangeResponse> {
        let mut response = PbRangeResponse::default();
        let mut found = VecDeque::new();
        let (mut keys_left, mut bytes_left) = match (filter.is_draft, filter.has_values) {
            (true, true) => (DRAFT_VALUES, DRAFT_BYTES),
            (true, false) => (DRAFT_KEYS, DRAFT_BYTES),
            (false, _) => (i64::MAX, usize::MAX),
        };

        'ranges: for range in self.readable(range) {
            let request = GetRequest {
                range,
                // Read one extra key to detect that the search is incomplete.
                limit: if filter.is_draft { keys_left + 1 } else { 0 },
                keys_only: !filter.has_values,
                ..self.request.clone()
            };
            let options = ScanOptions::new(self.timeout);
            let mut scan = Scan::start(self.source.clone(), request, options).await?;
            response.header.get_or_insert(*scan.header());
            while let Some(chunk) = scan.next().await? {
                for pair in chunk.pairs() {
                    let pair = pair?;
                    if keys_left == 0 || bytes_left == 0 {
                        response.more = true;
                        break 'ranges;
                    }
                    keys_left -= 1;
                    bytes_left = bytes_left.saturating_sub(pair.key.len() + pair.value.len());

                    if !filter.matches(pair.key, pair.value) {
                        continue;
                    }
                    found.push_back(pair.key.to_vec());
                    if from_end && found.len() as i64 > limit {
                        found.pop_front();
                    } else if !from_end && found.len() as i64 == limit {
                        response.more = true;
                        break 'ranges;
                    }
                }
            }
        }

        let without_value = |key| PbKeyValue { key, ..PbKeyValue::default() };
        response.kvs = found.into_iter().map(without_value).collect();
        Ok(response)
    }

    /// The next or the previous match from the row `name`. The search wraps around.
    pub(super) async fn next_match(
        &self,
        filter: &Filter,
        name: &[u8],
        is_backward: bool,
    ) -> Result<Option<Vec<u8>>> {
        let before = KeyRange::between("\0", name);
        let after = KeyRange::from_key(end_of(name, false));
        let near = if is_backward { before } else { after };
        for range in [near, KeyRange::prefix("")] {
            let found = self.matches(filter, &range, 1, is_backward).await?;
            if let Some(kv) = found.kvs.into_iter().next() {
                return Ok(Some(kv.key));
            }
        }
        Ok(None)
    }

    /// Finds the tail of a range that holds at most `limit` keys. A descending sort would make the
    /// server read the whole range, so this counts the keys in ever smaller parts instead, in few
    /// round trips.
    async fn last_keys(&self, range: &KeyRange, limit: i64) -> Result<KeyRange> {
        let all = self.keys(range.clone(), 1).await?;
        if all.count <= limit {
            return Ok(range.clone());
        }
        let Some(kv) = all.kvs.into_iter().next() else {
            return Ok(range.clone());
        };

        let mut rest = range.clone();
        // Most keys of a level share a prefix, so begin by splitting at the prefixes of the first
        // key.
        let mut parts = split_at_prefixes(range, &kv.key);
        // Limit the steps, because the search might never end while other clients delete keys.
        for _ in 0..MAX_STEPS {
            let counts = join_all(parts.iter().map(|part| self.keys(part.clone(), 1))).await;
            let mut first = None;
            let mut count = 0;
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
        self.keys(KeyRange::prefix(directory), PREVIEW).await
    }

    pub(super) async fn count(&self, prefix: &[u8]) -> Result<Counted> {
        let found = self.keys(KeyRange::prefix(prefix), 1).await?;
        Ok(Counted {
            keys: found.count,
            revision: found.header.map_or(0, |header| header.revision),
        })
    }

    /// The parts of a range that can be read.
    fn readable(&self, range: &KeyRange) -> Vec<KeyRange> {
        self.ranges.iter().filter_map(|it| it.common(range)).collect()
    }

    async fn keys(&self, range: KeyRange, limit: i64) -> Result<PbRangeResponse> {
        let mut found = PbRangeResponse::default();
        for range in self.readable(&range) {
            // Read the later parts at the first part's revision, so that the counts are consistent.
            let revision = match found.header {
                Some(first) if self.live_cluster().is_some() => first.revision,
                _ => self.request.revision,
            };
            let request =
                GetRequest { range, revision, limit, keys_only: true, ..self.request.clone() };
            let part = self.read(request).await?;
            found.header = found.header.or(part.header);
            found.count += part.count;
            found.more |= part.more;
            found.kvs.extend(part.kvs);
        }
        // etcd returns the current revision even for a read of an earlier one, so replace it with
        // the requested revision.
        if self.request.revision > 0
            && let Some(header) = &mut found.header
        {
            header.revision = self.request.revision;
        }
        let limit = usize::try_from(limit).unwrap_or(usize::MAX);
        found.more |= found.kvs.len() > limit;
        found.kvs.truncate(limit);
        Ok(found)
    }

    pub(super) async fn value(&self, key: &[u8]) -> Result<Option<PbKeyValue>> {
        let request = GetRequest { range: KeyRange::single(key), ..self.request.clone() };
        Ok(self.read(request).await?.kvs.into_iter().next())
    }

    async fn read(&self, request: GetRequest) -> Result<PbRangeResponse> {
        let options = ScanOptions::new(self.timeout).with_mode(ReadMode::SingleCall);
        let mut scan = Scan::start(self.source.clone(), request, options).await?;
        scan.gather().await
    }
}
