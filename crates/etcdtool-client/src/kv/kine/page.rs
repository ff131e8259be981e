//! The two reads that are sent to kine as they are: a page of keys, and a count.

use std::time::Duration;

use bytes::Bytes;
use etcd_client::proto::{PbRangeResponse, PbResponseHeader};
use tokio::time::sleep;

use super::Result;
use crate::base::error::{ServerError, Stage};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::kv::KeyRange;
use crate::protocol::RangeRequest;
use crate::rpc;
use crate::{Backoff, Error};

/// How many keys to read at once with their values.
pub(super) const PAGE: usize = 500;

/// How often a read is sent while kine refuses its own latest revision.
const MAX_READS: usize = 6;
const FIRST_PAUSE: Duration = Duration::from_millis(5);

/// kine's own count of a range.
pub(super) struct Counted {
    pub(super) range: KeyRange,
    /// The revision at which the keys were counted.
    pub(super) revision: i64,
    pub(super) header: PbResponseHeader,
    pub(super) keys: usize,
}

impl Connection {
    /// The keys of a range that kine can list, from `start` on, in the order of its database.
    pub(super) async fn page(
        &self,
        range: &KeyRange,
        start: &[u8],
        revision: i64,
        size: usize,
        keys_only: bool,
    ) -> Result<PbRangeResponse> {
        let request = |size: usize, keys_only| RangeRequest {
            limit: i64::try_from(size).unwrap_or(i64::MAX),
            keys_only,
            ..plain(range, start, revision)
        };
        match self.read_kine(request(size, keys_only)).await {
            // kine before 0.14 does not support `keys_only`, so read a smaller page with values.
            Err(error) if keys_only && error.is(ServerError::Unsupported) => {
                self.read_kine(request(size.min(PAGE), false)).await
            }
            page => page,
        }
    }

    /// Counts the keys of a range that kine can list. The revision 0 stands for the current one.
    pub(super) async fn count_in_kine(&self, range: KeyRange, revision: i64) -> Result<Counted> {
        let request = RangeRequest { count_only: true, ..plain(&range, range.key(), revision) };
        let response = self.read_kine(request).await?;
        let header = response.header.unwrap_or_default();
        Ok(Counted {
            range,
            revision: if revision > 0 { revision } else { header.revision },
            header,
            keys: usize::try_from(response.count).unwrap_or_default(),
        })
    }

    /// Sends a read, and repeats it for a moment after "future revision". kine 0.14 checks an empty
    /// list against a cached revision, which can be older than one that it has just reported (kine
    /// 0.14.12's pkg/logstructured/sqllog/sql.go, `List`).
    async fn read_kine(&self, request: RangeRequest) -> Result<PbRangeResponse> {
        let mut backoff = Backoff::new(FIRST_PAUSE);
        for _ in 1..MAX_READS {
            match self.ask_kine(rpc::RANGE, request.clone()).await {
                Err(error) if error.is(ServerError::FutureRevision) => {
                    sleep(backoff.pause(None)).await;
                }
                response => return response,
            }
        }
        self.ask_kine(rpc::RANGE, request).await
    }
}

/// The error for a read that would lack keys.
pub(super) fn missing_keys(counted: usize, listed: usize, endpoint: Option<String>) -> CallError {
    let reason = format!("kine counted {counted} keys, but listed only {listed}");
    let error = Error::failed("reading keys failed")
        .cause(Stage::ServerRefusal, endpoint, reason)
        .hint("try a longer prefix that ends with /, and check kine's log and its database");
    CallError::local(rpc::RANGE, Failure::Local(error))
}

fn plain(range: &KeyRange, start: &[u8], revision: i64) -> RangeRequest {
    RangeRequest {
        key: Bytes::copy_from_slice(start),
        range_end: Bytes::copy_from_slice(range.end().unwrap_or_default()),
        revision,
        ..RangeRequest::default()
    }
}
