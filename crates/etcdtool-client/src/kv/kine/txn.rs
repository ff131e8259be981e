//! Transactions on kine. It recognises the API server's requests by their shape, and ignores most
//! of their keys and options (kine's pkg/server/limited.go, `Txn`). Newer versions accept more
//! shapes, so a transaction that writes is sent only if its shape is known to be safe.

use etcd_client::CompareOp;
use etcd_client::proto::{
    PbCompare, PbKeyValue, PbRangeResponse, PbResponseOp, PbTargetUnion, PbTxnOpRequest,
    PbTxnOpResponse, PbTxnRequest, PbTxnResponse,
};
use http::Response;
use http_body_util::BodyExt;
use prost::Message;
use tonic::body::Body;

use super::{Result, decode, response_of};
use crate::Error;
use crate::base::error::{ServerError, Stage};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::kv::KeyRange;
use crate::rpc::{self, Rpc};

/// The only key whose version kine compares (kine's pkg/server/compact.go, `isCompact`).
const COMPACTION_KEY: &[u8] = b"compact_rev_key";

/// How kine's result of a transaction differs from etcd's.
enum Difference {
    /// kine has the same result, or refuses the transaction itself.
    None,
    /// kine may refuse the transaction or misread it, depending on its version.
    Unknown,
    /// kine would do something else, which the text describes.
    Effect(&'static str),
    /// kine would remove the lease despite `ignore_lease`, so the put has to name the lease.
    Lease(Change),
    /// The response has to be corrected with the key's previous state.
    Response(Change),
}

/// A put or a deletion of a key that must have this modification revision.
struct Change {
    key: Vec<u8>,
    revision: i64,
    is_deletion: bool,
    prev_kv: bool,
    /// Whether the transaction gets the key if the condition fails.
    has_get: bool,
}

impl Connection {
    /// Returns the result of `send`, which sends the transaction in `message`. On kine, it refuses
    /// the transaction or corrects the response if etcd's result would be different.
    pub(super) async fn send_txn(
        &self,
        rpc: Rpc,
        message: &[u8],
        send: impl Future<Output = Result<Response<Body>>>,
    ) -> Result<Response<Body>> {
        let mut txn: PbTxnRequest = decode(rpc, message)?;
        let change = match difference(&txn) {
            Difference::Effect(effect) if self.connects_to_kine(rpc).await? => {
                return Err(self.refusal(rpc, effect));
            }
            Difference::Unknown if self.connects_to_kine(rpc).await? => {
                return Err(self.missing(rpc));
            }
            Difference::Lease(change) if self.connects_to_kine(rpc).await? => {
                let response = self.put_with_current_lease(rpc, txn, &change).await?;
                return Ok(response_of(&response.encode_to_vec()));
            }
            Difference::None
            | Difference::Unknown
            | Difference::Effect(_)
            | Difference::Lease(_) => return send.await,
            Difference::Response(change) => change,
        };

        // Leave `prev_kv` out, because kine 0.17.6 crashes on it if the key is missing (kine's
        // pkg/server/delete.go, `delete`).
        let response = if change.is_deletion && change.prev_kv && self.connects_to_kine(rpc).await?
        {
            for operation in &mut txn.success {
                if let Some(PbTxnOpRequest::RequestDeleteRange(delete)) = &mut operation.request {
                    delete.prev_kv = false;
                }
            }
            self.ask_kine(rpc, txn).await?
        } else {
            let sent = send.await?;
            if !self.is_kine().await {
                return Ok(sent);
            }
            let body = sent.into_body().collect().await;
            let body = body.map_err(|status| CallError::from_status(rpc, status))?.to_bytes();
            decode(rpc, body.get(rpc::FRAME_HEAD..).unwrap_or_default())?
        };

        // Report a failed read as the transaction's failure, because the key may have changed.
        let corrected = self.correct(response, &change).await;
        let corrected = corrected.map_err(|error| CallError { rpc, ..error })?;
        Ok(response_of(&corrected.encode_to_vec()))
    }

    /// Emulates `ignore_lease`. The condition fails if the lease changes after it was read.
    async fn put_with_current_lease(
        &self,
        rpc: Rpc,
        mut txn: PbTxnRequest,
        change: &Change,
    ) -> Result<PbTxnResponse> {
        let key = KeyRange::single(change.key.clone());
        let mut read = self.page(&key, key.key(), 0, 0, false).await?;
        read.kvs.retain(|kv| kv.key == change.key);
        let Some(current) = read.kvs.pop_if(|kv| kv.mod_revision == change.revision) else {
            return Ok(failed_condition(change, read));
        };

        for operation in &mut txn.success {
            if let Some(PbTxnOpRequest::RequestPut(put)) = &mut operation.request {
                put.lease = current.lease;
                put.ignore_lease = false;
            }
        }
        let mut response: PbTxnResponse = self.ask_kine(rpc, txn).await?;

        let first = response.responses.first_mut().and_then(|it| it.response.as_mut());
        if let Some(PbTxnOpResponse::ResponsePut(put)) = first {
            put.prev_kv = change.prev_kv.then_some(current);
        }
        Ok(response)
    }

    /// Adds the previous key if it was requested. Older versions of kine also confirm the deletion
    /// of a key that does not exist (kine 0.17.6's pkg/logstructured/logstructured.go, `Delete`),
    /// so that becomes a failed condition.
    async fn correct(&self, mut response: PbTxnResponse, change: &Change) -> Result<PbTxnResponse> {
        if !response.succeeded {
            return Ok(response);
        }

        let header = response.header;
        let previous = self.key_before(change, header.map_or(0, |it| it.revision)).await?;
        if change.is_deletion && previous.is_none() {
            let read = PbRangeResponse { header, ..PbRangeResponse::default() };
            return Ok(failed_condition(change, read));
        }

        let previous = previous.filter(|_| change.prev_kv);
        match response.responses.first_mut().and_then(|it| it.response.as_mut()) {
            Some(PbTxnOpResponse::ResponsePut(put)) => put.prev_kv = previous,
            Some(PbTxnOpResponse::ResponseDeleteRange(deleted)) => {
                deleted.prev_kvs = previous.into_iter().collect();
            }
            _ => {}
        }
        Ok(response)
    }

    /// The key just before `revision`, if it met the condition then.
    async fn key_before(&self, change: &Change, revision: i64) -> Result<Option<PbKeyValue>> {
        let key = KeyRange::single(change.key.clone());
        let mut read = self.page(&key, key.key(), revision - 1, 0, !change.prev_kv).await?;
        Ok(read.kvs.pop().filter(|kv| kv.mod_revision == change.revision))
    }

    fn refusal(&self, rpc: Rpc, effect: &str) -> CallError {
        let reason = format!("the server is kine, which would {effect}");
        let error = Error::failed("the transaction was not sent")
            .cause(Stage::ServerRefusal, self.endpoint(), reason)
            .with_server_error(ServerError::Kine)
            .hint("kine can compare the mod revision of one key, then put or delete that key, and otherwise get it");
        CallError::local(rpc, Failure::Local(error))
    }
}

/// The response to a transaction whose condition failed, with the result of its get if it has one.
fn failed_condition(change: &Change, read: PbRangeResponse) -> PbTxnResponse {
    let mut response = PbTxnResponse { header: read.header, ..PbTxnResponse::default() };
    if change.has_get {
        let read = PbTxnOpResponse::ResponseRange(read);
        response.responses.push(PbResponseOp { response: Some(read) });
    }
    response
}

fn difference(txn: &PbTxnRequest) -> Difference {
    use PbTxnOpRequest::RequestRange;

    let success: Vec<_> = txn.success.iter().filter_map(|it| it.request.as_ref()).collect();
    let failure: Vec<_> = txn.failure.iter().filter_map(|it| it.request.as_ref()).collect();
    let only_reads = success.iter().chain(&failure).all(|it| matches!(it, RequestRange(_)));
    // kine refuses the condition of `--fence`, so etcd need not be asked first whether it is kine.
    let is_fenced =
        txn.compare.iter().any(|it| matches!(it.target_union, Some(PbTargetUnion::Lease(_))));
    if only_reads || is_fenced {
        return Difference::None;
    }

    match (&txn.compare[..], &success[..], &failure[..]) {
        (compares, [write], [get @ RequestRange(_)]) if kine_refuses(compares, write, get) => {
            Difference::None
        }
        ([compare], [write], [get @ RequestRange(_)]) => {
            difference_of_change(compare, write, Some(get))
        }
        ([compare], [write], []) => difference_of_change(compare, write, None),
        _ => Difference::Unknown,
    }
}

/// Whether kine itself refuses the transaction: it is on a single key, and compares more than its
/// mod revision, as with `--if-absent`. Sending it unchecked saves a round trip on etcd.
fn kine_refuses(compares: &[PbCompare], write: &PbTxnOpRequest, get: &PbTxnOpRequest) -> bool {
    let key = match write {
        PbTxnOpRequest::RequestPut(put) => &put.key,
        PbTxnOpRequest::RequestDeleteRange(delete) if delete.range_end.is_empty() => &delete.key,
        _ => return false,
    };
    let is_on_one_key = compares.iter().all(|it| is_only_on(it, key)) && gets_only(get, key);
    let compares_only_mod_revision =
        compares.iter().all(|it| matches!(it.target_union, Some(PbTargetUnion::ModRevision(_))));
    is_on_one_key && !compares_only_mod_revision && key != COMPACTION_KEY
}

fn difference_of_change(
    compare: &PbCompare,
    write: &PbTxnOpRequest,
    get: Option<&PbTxnOpRequest>,
) -> Difference {
    let Some(revision) = required_revision(compare) else {
        return Difference::Unknown;
    };
    let (key, is_deletion, prev_kv) = match write {
        PbTxnOpRequest::RequestPut(put) if put.ignore_value => {
            return Difference::Effect("empty the value despite --ignore-value");
        }
        PbTxnOpRequest::RequestPut(put)
            if put.ignore_lease && (revision == 0 || put.lease != 0) =>
        {
            return Difference::Effect("ignore --ignore-lease and write the key");
        }
        PbTxnOpRequest::RequestPut(put) => (&put.key, false, put.prev_kv),
        PbTxnOpRequest::RequestDeleteRange(delete) if !delete.range_end.is_empty() => {
            return Difference::Effect("delete only one key of the range");
        }
        PbTxnOpRequest::RequestDeleteRange(_) if revision == 0 => {
            return Difference::Effect("ignore a condition on revision 0");
        }
        PbTxnOpRequest::RequestDeleteRange(delete) => (&delete.key, true, delete.prev_kv),
        PbTxnOpRequest::RequestRange(_) | PbTxnOpRequest::RequestTxn(_) => {
            return Difference::Unknown;
        }
    };

    if !is_only_on(compare, key) || get.is_some_and(|get| !gets_only(get, key)) {
        return Difference::Effect("ignore all but one of the keys in the transaction");
    }
    if get.is_some_and(has_options) {
        return Difference::Effect("ignore the options of the get");
    }

    let change =
        Change { key: key.clone(), revision, is_deletion, prev_kv, has_get: get.is_some() };
    if matches!(write, PbTxnOpRequest::RequestPut(put) if put.ignore_lease) {
        return Difference::Lease(change);
    }
    if is_deletion || prev_kv {
        return Difference::Response(change);
    }
    Difference::None
}

/// The number that the condition requires; `None` if kine does not support the condition.
fn required_revision(compare: &PbCompare) -> Option<i64> {
    if compare.result != CompareOp::Equal as i32 {
        return None;
    }
    match compare.target_union {
        Some(PbTargetUnion::ModRevision(revision)) => Some(revision),
        Some(PbTargetUnion::Version(version)) if compare.key == COMPACTION_KEY => Some(version),
        _ => None,
    }
}

fn is_only_on(compare: &PbCompare, key: &[u8]) -> bool {
    compare.key == key && compare.range_end.is_empty()
}

fn gets_only(read: &PbTxnOpRequest, key: &[u8]) -> bool {
    matches!(read, PbTxnOpRequest::RequestRange(get) if get.key == key && get.range_end.is_empty())
}

fn has_options(read: &PbTxnOpRequest) -> bool {
    let PbTxnOpRequest::RequestRange(get) = read else {
        return false;
    };
    let revisions = [
        get.revision,
        get.min_mod_revision,
        get.max_mod_revision,
        get.min_create_revision,
        get.max_create_revision,
    ];
    get.count_only || revisions.iter().any(|it| *it != 0)
}
