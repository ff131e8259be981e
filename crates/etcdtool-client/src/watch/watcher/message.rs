//! Messages of a watch. A message that arrives in fragments is joined.

use etcd_client::proto::PbResponseHeader;

use super::WatchNumber;
use crate::watch::{Event, WatchResponse};
use crate::{CallError, Failure};

#[derive(Clone, Debug)]
pub struct Message {
    pub watch: WatchNumber,
    /// The last message of a watch is `canceled`.
    pub response: WatchResponse,
    /// The first revision that the watch had not seen before this message.
    pub next_revision: i64,
    /// The first unseen revision after this message. A revision's events are all in one message,
    /// unless revisions are divided.
    pub next_after: i64,
    /// The server's reason, if the stream itself has ended.
    pub failure: Option<String>,
}

impl Message {
    /// Splits the message into one for each revision.
    pub fn by_revision(mut self) -> Vec<Self> {
        let events = std::mem::take(&mut self.response.events);
        let chunks = events.chunk_by(|a, b| revision(a) == revision(b));
        let mut messages: Vec<_> = chunks
            .map(|events| {
                let mut message = self.clone();
                message.next_after = events.first().map_or(0, revision) + 1;
                message.response.events = events.to_vec();
                message
            })
            .collect();
        match messages.last_mut() {
            Some(last) => last.next_after = self.next_after,
            None => messages.push(self),
        }
        messages
    }

    pub(super) fn without_events(
        watch: WatchNumber,
        next_revision: i64,
        response: WatchResponse,
    ) -> Self {
        Self { watch, response, next_revision, next_after: next_revision, failure: None }
    }

    pub(super) fn failed(watch: WatchNumber, next_revision: i64, error: &CallError) -> Self {
        let reason = match &error.failure {
            Failure::Status(status) => status.message().to_owned(),
            _ => error.to_string(),
        };
        let response = WatchResponse {
            header: Some(PbResponseHeader::default()),
            canceled: true,
            ..WatchResponse::default()
        };
        Self { failure: Some(reason), ..Self::without_events(watch, next_revision, response) }
    }
}

/// The first revision after the response. Without events it is a progress notification.
pub(super) fn next_after(response: &WatchResponse) -> i64 {
    let header = response.header.map_or(0, |header| header.revision);
    let last = response.events.last().map_or(header, revision);
    last.saturating_add(1)
}

pub(super) fn revision(event: &Event) -> i64 {
    event.kv.as_ref().map_or(0, |kv| kv.mod_revision)
}

/// Buffered events of the last revision, which may continue in the next fragment.
#[derive(Debug, Default)]
pub(super) struct Fragments(Vec<Event>);

impl Fragments {
    pub(super) fn join(&mut self, mut response: WatchResponse) -> Option<WatchResponse> {
        if !self.0.is_empty() {
            let mut events = std::mem::take(&mut self.0);
            events.append(&mut response.events);
            response.events = events;
        }
        if !std::mem::take(&mut response.fragment) {
            return Some(response);
        }
        let last = response.events.last().map_or(0, revision);
        let complete = response.events.partition_point(|event| revision(event) < last);
        self.0 = response.events.split_off(complete);
        (complete > 0).then_some(response)
    }
}
