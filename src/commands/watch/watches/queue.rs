//! The messages that wait for a command. Several prefixes can share a queue, and their oldest event
//! comes first.

use std::collections::VecDeque;

use etcdtool_client::watch::Message;
use jiff::Timestamp;

/// Maximum number of the server's messages that wait before reading stops.
const MAX_WAITING: usize = 16;

#[derive(Default)]
pub(super) struct Queue {
    parts: VecDeque<Part>,
    /// The number of the server's messages that have a part in the queue.
    messages: usize,
}

struct Part {
    message: Message,
    received: Timestamp,
    /// Whether this is the last part of a message from the server.
    is_last: bool,
}

impl Queue {
    /// Counts whole messages, because one busy prefix would otherwise keep the other prefixes from
    /// being read.
    pub(super) fn is_full(&self) -> bool {
        self.messages >= MAX_WAITING
    }

    /// Adds the parts of a message that has just arrived. A part goes before the newer events of
    /// other watches, but stays behind its own watch.
    pub(super) fn add(&mut self, parts: impl IntoIterator<Item = Message>) {
        let received = Timestamp::now();
        let mut parts = parts.into_iter().peekable();
        while let Some(message) = parts.next() {
            let is_last = parts.peek().is_none();
            self.messages += usize::from(is_last);
            let stays_ahead = |other: &Part| match (revision(&other.message), revision(&message)) {
                _ if other.message.watch == message.watch => true,
                (Some(theirs), Some(ours)) => theirs <= ours,
                (None, Some(_)) => false,
                (_, None) => true,
            };
            let index = self.parts.iter().rposition(stays_ahead).map_or(0, |it| it + 1);
            self.parts.insert(index, Part { message, received, is_last });
        }
    }

    /// Returns the next message, and the time of its arrival.
    pub(super) fn take_next(&mut self) -> Option<(Message, Timestamp)> {
        let Part { message, received, is_last } = self.parts.pop_front()?;
        self.messages -= usize::from(is_last);
        Some((message, received))
    }

    /// Returns a message that was just taken to the front.
    pub(super) fn put_back(&mut self, message: Message, received: Timestamp) {
        self.parts.push_front(Part { message, received, is_last: false });
    }

    pub(super) fn drain(&mut self) -> impl Iterator<Item = Message> {
        self.messages = 0;
        self.parts.drain(..).map(|part| part.message)
    }
}

/// The revision of the first event.
fn revision(message: &Message) -> Option<i64> {
    Some(message.response.events.first()?.kv.as_ref()?.mod_revision)
}
