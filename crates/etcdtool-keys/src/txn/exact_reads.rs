//! Adjusts a transaction so that its reads and conditions give the same results as `get`, where
//! etcd's own results would differ.

use etcd_client::proto::{PbTxnOpResponse, PbTxnResponse};
use etcdtool_client::kv::{GetRequest, KeyRange, Operation, TxnRequest};

/// Whether the client must count the keys itself, because the server's count ignores revision
/// bounds.
fn is_counted_here(get: &GetRequest) -> bool {
    get.count_only && get.has_bounds()
}

/// Returns the transaction to send. Set `needs_leases` if the output shows leases, which etcd 3.7
/// returns only along with values.
pub fn widened(request: &TxnRequest, needs_leases: bool) -> TxnRequest {
    let mut sent = request.clone();
    for operation in sent.success.iter_mut().chain(&mut sent.failure) {
        let Operation::Get(get) = operation else {
            continue;
        };
        get.sort = get.sort.explicit();
        get.keys_only &= !needs_leases;
        if is_counted_here(get) {
            get.count_only = false;
            get.keys_only = true;
            get.limit = 0;
        }
    }
    // A member answers a transaction without requests from its own data, which may be stale. So add
    // a read, which makes the transaction linearizable. Reading a condition's key needs no extra
    // permission.
    if let Some(compare) = request.compares.first()
        && request.success.is_empty()
        && request.failure.is_empty()
    {
        sent.failure.push(Operation::Get(GetRequest {
            count_only: true,
            ..GetRequest::of(KeyRange::single(compare.key.as_slice()))
        }));
    }
    sent
}

/// Removes what the original request did not ask for.
pub fn narrow(response: &mut PbTxnResponse, request: &TxnRequest) {
    let operations = if response.succeeded { &request.success } else { &request.failure };
    response.responses.truncate(operations.len());
    for (operation, response) in operations.iter().zip(&mut response.responses) {
        let (Operation::Get(get), Some(PbTxnOpResponse::ResponseRange(found))) =
            (operation, &mut response.response)
        else {
            continue;
        };
        if is_counted_here(get) {
            let keys = std::mem::take(&mut found.kvs).len();
            found.count = i64::try_from(keys).unwrap_or(i64::MAX);
        } else if get.keys_only {
            found.kvs.iter_mut().for_each(|kv| kv.value.clear());
        }
    }
}
