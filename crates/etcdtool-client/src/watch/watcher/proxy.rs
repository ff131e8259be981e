//! Watches behind etcd's gRPC proxy, which can drop events without an error.
//!
//! A member sends past events in batches of 1,000 revisions, each with the current revision in its
//! header (etcd's server/storage/mvcc/watchable_store.go, `syncWatchers`). The proxy mistakes that
//! revision for the watch's position (server/proxy/grpcproxy/watch_broadcast.go, `bcast`), merges
//! the watch with another client's (watch_broadcasts.go, `coalesce`), and drops the remaining
//! batches. So the watcher restarts the stream after each batch that may not be the last. Two cases
//! cannot be detected: the rare one where the proxy first merged the watch with a lagging one, and
//! a watch that the proxy fails to resume.

use std::time::Duration;

use super::message::revision;
use super::{Message, Watcher};

/// Timeout for detecting the proxy. Events are held up meanwhile.
const TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProxyHandling {
    /// Do not check whether the server is the proxy.
    None,
    /// Restart the stream after each batch that may not be the last. For callers that detect
    /// missing events themselves.
    Resume,
    /// Like `Resume`, but also warn once that events can be dropped unnoticed.
    Warn,
}

impl Watcher {
    pub fn expect_proxy(&mut self, care: ProxyHandling) {
        self.proxy_care = care;
    }

    /// Checks whether the server is the gRPC proxy, before a connection's first response is read.
    pub(super) async fn check_for_proxy(&mut self) {
        if self.proxy_care == ProxyHandling::None
            || self.is_proxy.is_some()
            || self.stream.is_none()
        {
            return;
        }

        let check = self.proxy_check.get_or_insert_with(|| {
            let connection = self.connection.clone();
            tokio::spawn(async move { connection.is_proxy(TIMEOUT).await })
        });
        let is_proxy = check.await.unwrap_or(false);
        self.proxy_check = None;
        self.is_proxy = Some(is_proxy);
        if !is_proxy {
            return;
        }
        if self.proxy_care == ProxyHandling::Warn {
            self.reporter.warn(
                "the endpoint is etcd's gRPC proxy, which can drop events without an error: connect to the members",
            );
        }
        self.proxy_care = ProxyHandling::Resume;
        // Restart without the event filter, because it could hide a batch. `deliver` filters
        // instead.
        if self.watches.iter().flatten().any(|it| it.request.only.is_some()) {
            self.leave_stream();
        }
    }

    /// Passes on a message with events that were not seen before, or with progress.
    pub(super) fn deliver(&mut self, mut message: Message) {
        let response = &mut message.response;
        if self.is_proxy == Some(true)
            && let Some(last) = response.events.last()
        {
            let may_have_more_batches = !response.fragment
                && response.header.is_some_and(|header| revision(last) < header.revision);
            if may_have_more_batches {
                self.leave_stream();
            }
            let excluded = self.watch(message.watch).and_then(|it| it.request.excluded_type());
            response.events.retain(|event| Some(event.r#type) != excluded);
            if response.events.is_empty() {
                return;
            }
        }
        self.ready.push_back(message);
    }
}
