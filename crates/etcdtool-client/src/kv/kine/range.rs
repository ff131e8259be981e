//! Emulates etcd's reads. kine lists a wider range, which is filtered, sorted and limited here.

use std::cmp::Ordering;

use etcd_client::proto::{
    PbKeyValue, PbRangeResponse, PbRangeStreamResponse, PbResponseOp, PbTxnOpRequest,
    PbTxnOpResponse, PbTxnRequest, PbTxnResponse,
};
use etcd_client::{SortOrder, SortTarget};
use futures_util::{Stream, stream};
use prost::Message;

use super::Result;
use super::listing::Entry;
use super::page::{Counted, PAGE};
use crate::connection::Connection;
use crate::kv::KeyRange;
use crate::protocol::RangeRequest;
use crate::rpc;

/// The keys of a response in their final order.
struct Selection {
    listed: Counted,
    entries: std::vec::IntoIter<Entry>,
    /// Whether the values still have to be read.
    lacks_values: bool,
    count: usize,
    more: bool,
}

impl Selection {
    /// Removes the first `size` keys, and returns them as a response.
    async fn take(&mut self, size: usize, connection: &Connection) -> Result<PbRangeResponse> {
        let mut entries: Vec<_> = self.entries.by_ref().take(size).collect();
        if self.lacks_values {
            connection.read_values(&self.listed, &mut entries).await?;
        }
        Ok(PbRangeResponse {
            header: Some(self.listed.header),
            kvs: entries.into_iter().map(|entry| entry.kv).collect(),
            more: self.more,
            count: i64::try_from(self.count).unwrap_or(i64::MAX),
        })
    }
}

impl Connection {
    pub(super) async fn range_of_kine(&self, request: RangeRequest) -> Result<PbRangeResponse> {
        if request.range_end.is_empty()
            && let Some(response) = self.key_of_kine(&request).await?
        {
            return Ok(response);
        }
        self.select(&request).await?.take(usize::MAX, self).await
    }

    /// Emulates `RangeStream`, so that a scan lists the keys only once for all further values.
    pub(super) async fn stream_of_kine(
        &self,
        request: RangeRequest,
    ) -> Result<impl Stream<Item = Result<PbRangeStreamResponse>> + use<>> {
        let selection = self.select(&request).await?;
        Ok(stream::try_unfold(Some((selection, self.clone())), |state| async move {
            let Some((mut selection, connection)) = state else {
                return Ok(None);
            };
            let response = selection.take(PAGE, &connection.with_command_timeout()).await?;
            let has_more = !selection.entries.as_slice().is_empty();
            let message = PbRangeStreamResponse { range_response: Some(response) };
            Ok(Some((message, has_more.then_some((selection, connection)))))
        }))
    }

    /// Reads a single key. Returns `None` if kine has returned another key, because it can match
    /// keys without regard to case, or as a pattern.
    async fn key_of_kine(&self, request: &RangeRequest) -> Result<Option<PbRangeResponse>> {
        let key = KeyRange::single(request.key.clone());
        let keys_only = request.keys_only || request.count_only;
        let mut response = self.page(&key, key.key(), request.revision, 0, keys_only).await?;
        if response.kvs.iter().any(|kv| kv.key != key.key()) {
            return Ok(None);
        }
        // An older kine takes `^` for an escape character, and so misses such a key.
        if response.kvs.is_empty()
            && key.key().contains(&b'^')
            && self.lists_only_directories().await?
        {
            return Ok(None);
        }

        response.kvs.retain(|kv| !request.count_only && is_within_bounds(kv, request));
        if keys_only {
            response.kvs.iter_mut().for_each(|kv| kv.value.clear());
        }
        Ok(Some(response))
    }

    async fn select(&self, request: &RangeRequest) -> Result<Selection> {
        let range = KeyRange::between(request.key.clone(), request.range_end.clone());
        let listed = match self.count_in_byte_order(&range, request.revision).await? {
            Some(listed) => {
                if listed.range == range
                    && let Some(entries) = self.first_entries(&listed, request).await?
                {
                    let count = listed.keys;
                    let more = !request.count_only && count > entries.len();
                    let entries = entries.into_iter();
                    return Ok(Selection { listed, entries, lacks_values: false, count, more });
                }
                listed
            }
            None => self.count_around(&range, request.revision).await?,
        };
        let mut entries = self.list_all(&listed).await?;

        entries.retain(|entry| range.contains(&entry.kv.key));
        entries.sort_by(|one, other| one.kv.key.cmp(&other.kv.key));
        entries.dedup_by(|one, other| one.kv.key == other.kv.key);
        let count = entries.len();
        entries.retain(|entry| !request.count_only && is_within_bounds(&entry.kv, request));

        let is_sorted_by_value = request.sort_target == SortTarget::Value as i32;
        if is_sorted_by_value {
            self.read_values(&listed, &mut entries).await?;
        }
        entries.sort_by(|one, other| order(&one.kv, &other.kv, request));

        let limit = limit(request);
        let more = entries.len() > limit;
        entries.truncate(limit);
        if request.keys_only {
            entries.iter_mut().for_each(|entry| entry.kv.value.clear());
        }

        let lacks_values = !request.keys_only && !is_sorted_by_value;
        Ok(Selection { listed, entries: entries.into_iter(), lacks_values, count, more })
    }

    /// The complete entries of a response, if they are none or the first page of a range that kine
    /// lists in byte order. Returns `None` if the whole range has to be listed.
    async fn first_entries(
        &self,
        listed: &Counted,
        request: &RangeRequest,
    ) -> Result<Option<Vec<Entry>>> {
        if request.count_only {
            return Ok(Some(Vec::new()));
        }

        let is_sorted = request.sort_target != SortTarget::Key as i32
            || request.sort_order == SortOrder::Descend as i32;
        let bounds = [
            request.min_mod_revision,
            request.max_mod_revision,
            request.min_create_revision,
            request.max_create_revision,
        ];
        let size = limit(request).min(listed.keys.max(1));
        if is_sorted || bounds != [0; 4] || size > PAGE {
            return Ok(None);
        }
        self.list_first(listed, size, request.keys_only).await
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
}

fn limit(request: &RangeRequest) -> usize {
    usize::try_from(request.limit).ok().filter(|it| *it > 0).unwrap_or(usize::MAX)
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
