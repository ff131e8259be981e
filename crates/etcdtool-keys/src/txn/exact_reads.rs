//! Gives the reads and conditions of a transaction the results of `get`, where etcd's own ones differ.

use etcd_client::proto::{PbTxnOpResponse, PbTxnResponse};
use etcdtool_client::kv::{GetRequest, KeyRange, Operation, TxnRequest};

/// The server's count ignores bounds on revisions.
fn is_counted_here(get: &GetRequest) -> bool {
    get.count_only && get.has_bounds()
}

/// The transaction to send. `needs_leases`: the output has the lease of each key, which etcd 3.7 returns only with the value.
pub fn widened(request: &TxnRequest, needs_leases: bool) -> TxnRequest {
    let mut sent = request.clone();
    for operation in sent.success.iter_mut().chain(&mut sent.failure) {
        let Operation::Get(get) = operation else {
            continue;
        };
        get.sort = get.sort.explicit();
        get.keys_only &= !needs_leases;
        if is_counted_here(get) {
            (get.count_only, get.keys_only, get.limit) = (false, true, 0);
        }
    }
    // A member answers a transaction without requests from its own data, which can be outdated. One read in either part makes
    // the transaction linearizable, and a condition's key needs no further permission.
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
    let operations = if response.succeeded {
        &request.success
    } else {
        &request.failure
    };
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
