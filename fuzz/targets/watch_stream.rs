//! The messages of a watch's stream, each after a byte for its length.

use std::sync::LazyLock;

use etcdtool::internal::commands::{WatchOutput, watch};
use etcdtool::internal::settings::Context;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::{RetryPolicy, WatchRequest, WatchResponse, Watcher};
use prost::Message;

use super::support::{context, show};

pub(super) fn run(mut bytes: &[u8]) {
    let mut responses = Vec::new();
    while let Some((&length, rest)) = bytes.split_first() {
        let (message, rest) = rest.split_at(rest.len().min(usize::from(length)));
        responses.extend(WatchResponse::decode(message));
        bytes = rest;
    }
    static CONTEXT: LazyLock<Context> = LazyLock::new(|| context(Mode::Native, &[]).unwrap());
    for retry_policy in [RetryPolicy::BRIEFLY, RetryPolicy::Etcdctl] {
        let reporter = CONTEXT.reporter().clone();
        let mut watcher = Watcher::new(CONTEXT.endless_connection(), reporter, retry_policy);
        for revision in [0, 7] {
            watcher.add(WatchRequest {
                range: KeyRange::single("k"),
                revision,
                prev_kv: false,
                progress_notify: false,
                only: None,
            });
        }
        for response in responses.iter().cloned() {
            for message in watcher.feed(response) {
                for event in &message.response.events {
                    let _ = watch::variables(i64::MAX, event);
                }
                show(&WatchOutput::seen(message.response), responses.len() as u8);
            }
        }
    }
}
