//! Reads from kine. It neither sorts nor filters, and before 0.16.3 it lists only the keys of a
//! directory: those with a prefix that ends with `/`. Any other range is empty.

use std::cmp::Ordering;

use bytes::Bytes;
use etcd_client::proto::{
    PbKeyValue, PbRangeResponse, PbResponseOp, PbTxnOpRequest, PbTxnOpResponse, PbTxnRequest,
    PbTxnResponse,
};
use etcd_client::{SortOrder, SortTarget};
use prost::Message;

use super::Result;
use crate::Error;
use crate::base::error::{ServerError, Stage};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::kv::KeyRange;
use crate::protocol::RangeRequest;
use crate::rpc;

const PAGE: i64 = 500;
const PAGE_WITHOUT_VALUES: i64 = 10_000;
/// Bounds that cover all keys. They are text, because kine's databases store keys as text.
const FIRST: &str = "\u{1}";
const END: &str = "\u{10ffff}";

impl Connection {
    /// Widens `range` to one that kine can list and watch.
    pub(crate) async fn range_for_kine(&self, range: &KeyRange) -> Result<KeyRange> {
        let key = range.key();
        if range.is_single() {
            return Ok(range.clone());
        }
        let slashes = key.iter().enumerate().filter(|(_, byte)| **byte == b'/');
        let directories =
            slashes.filter_map(|(index, _)| Some(KeyRange::prefix(key.get(..=index)?)));
        if let Some(directory) = directories.rev().find(|it| it.includes(range)) {
            return Ok(directory);
        }
        // kine always has keys of its own, so an empty result means that it cannot list this range.
        let all = KeyRange::between(FIRST, END);
        if !self.page(&all, all.key(), 0, 1, true).await?.kvs.is_empty() {
            return Ok(all);
        }
        let reason = "the server is kine before 0.16.3, which cannot list this range";
        let error = Error::failed("reading keys failed")
            .cause(Stage::ServerRefusal, self.endpoint(), reason)
            .hint("use a prefix that has a /: all keys of Kubernetes have the prefix /");
        Err(CallError::local(rpc::RANGE, Failure::Settings(error)))
    }

    pub(super) async fn range_of_kine(&self, request: RangeRequest) -> Result<PbRangeResponse> {
        let range = KeyRange::between(request.key.clone(), request.range_end.clone());
        let listed = self.range_for_kine(&range).await?;
        if request.count_only && listed == range && !range.is_single() {
            let count =
                RangeRequest { count_only: true, ..plain(&range, range.key(), request.revision) };
            return self.ask_kine(rpc::RANGE, count).await;
        }

        let is_sorted = request.sort_target != 0 || request.sort_order == SortOrder::Descend as i32;
        let limit = usize::try_from(request.limit).ok().filter(|it| *it > 0).unwrap_or(usize::MAX);
        let needs_values = !request.keys_only || request.sort_target == SortTarget::Value as i32;
        let mut result = PbRangeResponse::default();
        let mut start = range.key().max(listed.key()).to_vec();
        let mut revision = request.revision;

        loop {
            let is_full = request.count_only || !is_sorted && result.kvs.len() >= limit;
            let keys_only = is_full || !needs_values;
            let size = if keys_only { PAGE_WITHOUT_VALUES } else { PAGE };
            let page = self.page(&listed, &start, revision, size, keys_only).await?;
            // Before 0.16.3, kine matches a key as a case-insensitive pattern, so retry as a range
            // if other keys came back.
            if range.is_single() && page.kvs.iter().any(|kv| kv.key != range.key()) {
                let range_end = [range.key(), b"\0"].concat().into();
                return Box::pin(self.range_of_kine(RangeRequest { range_end, ..request })).await;
            }

            let header = *result.header.get_or_insert(page.header.unwrap_or_default());
            if revision <= 0 {
                revision = header.revision;
            }

            let mut has_more = false;
            for kv in page.kvs {
                // Skip keys already seen, because before 0.16.3 kine ignores the null byte at the
                // end of the start key.
                if kv.key < start {
                    continue;
                }
                if !range.contains(&kv.key) {
                    has_more = false;
                    break;
                }
                start = [&kv.key, &b"\0"[..]].concat();
                has_more = page.more;
                result.count += 1;
                if !request.count_only && is_within_bounds(&kv, &request) {
                    result.more |= !is_sorted && result.kvs.len() >= limit;
                    if !result.more {
                        result.kvs.push(kv);
                    }
                }
            }
            if !has_more {
                break;
            }
        }

        result.kvs.sort_by(|one, other| order(one, other, &request));
        result.more |= result.kvs.len() > limit;
        result.kvs.truncate(limit);
        if request.keys_only {
            for kv in &mut result.kvs {
                kv.value.clear();
            }
        }
        Ok(result)
    }

    /// Emulates a read-only transaction by running its reads one by one.
    pub(super) async fn ranges_of_kine(&self, txn: PbTxnRequest) -> Result<PbTxnResponse> {
        let mut result = PbTxnResponse { succeeded: true, ..PbTxnResponse::default() };
        for read in txn.success {
            let request = match read.request {
                Some(PbTxnOpRequest::RequestRange(range)) => {
                    RangeRequest::decode(&*range.encode_to_vec()).ok()
                }
                _ => None,
            };
            let mut request = request.ok_or_else(|| self.missing(rpc::READING_TXN))?;
            if request.revision == 0 {
                request.revision = result.header.map_or(0, |header| header.revision);
            }
            let range = self.range_of_kine(request).await?;
            result.header = result.header.or(range.header);
            let response = Some(PbTxnOpResponse::ResponseRange(range));
            result.responses.push(PbResponseOp { response });
        }
        Ok(result)
    }

    /// The keys of a range that kine can list, from `start` on.
    pub(super) async fn page(
        &self,
        range: &KeyRange,
        start: &[u8],
        revision: i64,
        size: i64,
        keys_only: bool,
    ) -> Result<PbRangeResponse> {
        let request = |keys_only| RangeRequest {
            limit: if range.is_single() { 0 } else { size },
            keys_only,
            ..plain(range, start, revision)
        };
        match self.ask_kine(rpc::RANGE, request(keys_only)).await {
            // kine before 0.14 does not support `keys_only`, so read the values too.
            Err(error) if keys_only && error.is(ServerError::Unsupported) => {
                self.ask_kine(rpc::RANGE, request(false)).await
            }
            page => page,
        }
    }
}

fn plain(range: &KeyRange, start: &[u8], revision: i64) -> RangeRequest {
    RangeRequest {
        key: Bytes::copy_from_slice(start),
        range_end: Bytes::copy_from_slice(range.end().unwrap_or_default()),
        revision,
        ..RangeRequest::default()
    }
}

/// Whether the key's revisions are within the request's bounds. A bound of 0 means no bound.
fn is_within_bounds(kv: &PbKeyValue, request: &RangeRequest) -> bool {
    let is_within = |value, min, max| value >= min && (max == 0 || value <= max);
    is_within(kv.mod_revision, request.min_mod_revision, request.max_mod_revision)
        && is_within(kv.create_revision, request.min_create_revision, request.max_create_revision)
}

fn order(one: &PbKeyValue, other: &PbKeyValue, request: &RangeRequest) -> Ordering {
    let order = match SortTarget::try_from(request.sort_target) {
        Ok(SortTarget::Version) => one.version.cmp(&other.version),
        Ok(SortTarget::Create) => one.create_revision.cmp(&other.create_revision),
        Ok(SortTarget::Mod) => one.mod_revision.cmp(&other.mod_revision),
        Ok(SortTarget::Value) => one.value.cmp(&other.value),
        _ => one.key.cmp(&other.key),
    };
    if request.sort_order == SortOrder::Descend as i32 { order.reverse() } else { order }
}
