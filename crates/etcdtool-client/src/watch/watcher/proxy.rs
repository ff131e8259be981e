//! Watches behind etcd's gRPC proxy, which can drop events without an error.
//!
//! A member sends past events in batches of 1,000 revisions, each with its current revision in the header. The proxy takes that
//! revision for the position of the watch, merges the watch with one of another client, and drops the further batches. So the
//! watcher begins again after each batch that can have a successor. It cannot notice the rare case that the proxy has first
//! merged its watch with one that is behind, nor a watch that the proxy fails to resume.

use std::time::Duration;

use super::message::revision;
use super::{Message, Watcher};

/// Events wait while the server is asked.
const TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProxyCare {
    /// The server is not asked whether it is the proxy.
    None,
    /// For a caller that notices a missing event itself.
    Resume,
    /// Also warns once of the case that cannot be noticed.
    Warn,
}

impl Watcher {
    pub fn expect_proxy(&mut self, care: ProxyCare) {
        self.proxy_care = care;
    }

    /// Asks before the first response of a connection is read.
    pub(super) async fn check_for_proxy(&mut self) {
        if self.proxy_care == ProxyCare::None || self.is_proxy.is_some() || self.stream.is_none() {
            return;
        }
        let is_proxy = Box::pin(self.connection.is_proxy(TIMEOUT)).await;
        self.is_proxy = Some(is_proxy);
        if is_proxy && std::mem::replace(&mut self.proxy_care, ProxyCare::Resume) == ProxyCare::Warn
        {
            self.reporter.warn(
                "the endpoint is etcd's gRPC proxy, which can drop events without an error: connect to the members",
            );
        }
        // With a filter, the proxy would hide a batch.
        if is_proxy
            && self
                .watches
                .iter()
                .flatten()
                .any(|it| it.request.only.is_some())
        {
            self.leave_stream();
        }
    }

    /// Passes on a message with events that were not seen before, or with progress.
    pub(super) fn deliver(&mut self, mut message: Message) {
        let response = &mut message.response;
        if let Some(last) = response
            .events
            .last()
            .filter(|_| self.is_proxy == Some(true))
        {
            if !response.fragment
                && response
                    .header
                    .is_some_and(|it| revision(last) < it.revision)
            {
                self.leave_stream();
            }
            let excluded = self
                .watch(message.watch)
                .and_then(|it| it.request.excluded_type());
            response
                .events
                .retain(|event| Some(event.r#type) != excluded);
            if response.events.is_empty() {
                return;
            }
        }
        self.ready.push_back(message);
    }
}
