//! The request in an entry of a member's write-ahead log.

use etcd_files::model::{Model, Origin};
use etcd_files::{Action, Operation, Request};

pub(super) fn run(bytes: &[u8]) {
    if let Some(request) = Request::decode(bytes) {
        for mut model in [Model::of_new_cluster(true), Model::new(Origin::unknown(true), None)] {
            for index in 1..4 {
                model.apply(index, &request, true, &mut |_, _| ());
            }
        }
    }
    if let Some(Request { action: Action::Write(operation), user, .. }) = Request::decode(bytes) {
        // Each part of the request is in another place of the input.
        assert!(user.len() + size(&operation) <= bytes.len());
    }
}

fn size(operation: &Operation<'_>) -> usize {
    match operation {
        Operation::Put { key, value, .. } => 1 + key.len() + value.map_or(0, <[u8]>::len),
        Operation::Delete { key, end } => 1 + key.len() + end.len(),
        Operation::ReadRevision => 1,
        Operation::Txn { conditions, success, failure } => {
            let operations: usize = success.iter().chain(failure).map(size).sum();
            1 + conditions.len() + operations
        }
    }
}
