//! Requests for keys and watches as plain data, and their conversion for etcd-client and `raw/`.

mod key_range;
mod kv;
mod range;
mod watch;

pub use key_range::KeyRange;
pub use kv::{
    CompactRequest, Compare, CompareOperator, CompareTarget, DeleteRequest, GetRequest, Operation,
    PutRequest, Sort, TxnRequest,
};
pub use range::HEALTH_KEY;
pub(crate) use range::RangeRequest;
pub use watch::{EventKind, WatchRequest};
