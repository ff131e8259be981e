//! A refusal: a byte for its code, and its message.

use etcdtool_client::Error;
use etcdtool_client::{CallError, Failure, rpc};
use tonic::{Code, Status};

use super::support::is_reported;

pub(super) fn run(bytes: &[u8]) {
    let (&code, words) = bytes.split_first().unwrap_or((&0, b""));
    let message = String::from_utf8_lossy(words).into_owned();
    let status = Status::new(Code::from_i32(i32::from(code % 20)), &*message);
    is_reported(&Error::from(etcd_client::Error::GRpcStatus(status.clone())));
    is_reported(&etcdtool_client::refusal("the watch ended", None, &message));
    for failure in [
        Failure::Status(status),
        Failure::Unreadable(message.clone()),
        Failure::Lost { sent: true, message },
    ] {
        is_reported(&Error::from(CallError {
            rpc: rpc::KNOWN[usize::from(code) % rpc::KNOWN.len()],
            endpoint: Some("a:1".to_owned()),
            failure,
            notes: None,
        }));
    }
}
