//! Splits large watch messages into fragments as they arrive.
//!
//! A member sends the events of 1,000 revisions in one message, which can be gigabytes in size.
//! etcd's own fragmentation is not used, because its time per fragment is quadratic in the number
//! of events.

use bytes::{Buf, BufMut, Bytes, BytesMut};

use crate::connection::wire::{FRAME, field};

/// The field number of `WatchResponse.events`, the last field.
const EVENTS: u32 = 11;
/// `WatchResponse.fragment`, set to true.
const FRAGMENT: [u8; 2] = [7 << 3, 1];
/// The maximum size of a fragment with several events.
pub(crate) const MAX_FRAGMENT: usize = 256 << 10;

#[derive(Clone, Copy)]
enum SplitterState {
    Frame,
    /// Passing a message through unchanged, with this many bytes left.
    Whole(usize),
    /// Splitting a message, with this many bytes left after the fields collected so far.
    Split(usize),
}

pub(crate) struct Splitter {
    /// Larger messages are split.
    max_bytes: usize,
    state: SplitterState,
    input: BytesMut,
    /// The fields before the events. Each fragment repeats them.
    head: BytesMut,
    events: BytesMut,
    output: BytesMut,
}

impl Splitter {
    pub(crate) fn new(max_bytes: usize) -> Self {
        Self {
            max_bytes,
            state: SplitterState::Frame,
            input: BytesMut::new(),
            head: BytesMut::new(),
            events: BytesMut::new(),
            output: BytesMut::new(),
        }
    }

    /// Takes the next bytes of the stream, and returns the rewritten bytes that are ready.
    pub(crate) fn push(&mut self, bytes: &[u8]) -> Bytes {
        self.input.extend_from_slice(bytes);
        while let Some(state) = self.step() {
            self.state = state;
        }
        self.output.split().freeze()
    }

    /// Processes the next part of the input and returns the new state; `None` if more bytes are
    /// needed.
    fn step(&mut self) -> Option<SplitterState> {
        match self.state {
            SplitterState::Frame => {
                let &[is_compressed, a, b, c, d] = self.input.first_chunk::<FRAME>()?;
                let length = u32::from_be_bytes([a, b, c, d]) as usize;
                if length <= self.max_bytes || is_compressed != 0 {
                    return Some(SplitterState::Whole(FRAME.saturating_add(length)));
                }
                self.input.advance(FRAME);
                self.head.clear();
                Some(SplitterState::Split(length))
            }
            SplitterState::Whole(0) => Some(SplitterState::Frame),
            SplitterState::Whole(left) => {
                let length = left.min(self.input.len());
                self.output.unsplit(self.input.split_to(length));
                (length > 0).then_some(SplitterState::Whole(left - length))
            }
            SplitterState::Split(left) => {
                let Ok(found) = field(&self.input, left) else {
                    // Pass the rest through: either no field is left, or the decoder will report
                    // the malformed one.
                    self.begin_message(left);
                    return Some(SplitterState::Whole(left));
                };
                let (number, _, length) = found.filter(|(.., end)| *end <= self.input.len())?;

                let size = self.head.len() + self.events.len() + length + FRAGMENT.len();
                if number == EVENTS
                    && !self.events.is_empty()
                    && size > self.max_bytes.min(MAX_FRAGMENT)
                {
                    self.begin_message(FRAGMENT.len());
                    self.output.extend_from_slice(&FRAGMENT);
                }

                let fields = match number {
                    EVENTS => &mut self.events,
                    _ => &mut self.head,
                };
                fields.put((&mut self.input).take(length));
                Some(SplitterState::Split(left - length))
            }
        }
    }

    /// Writes the collected fields as a message that has `rest` more bytes.
    fn begin_message(&mut self, rest: usize) {
        let length = self.head.len() + self.events.len() + rest;
        self.output.put_u8(0);
        self.output.put_u32(u32::try_from(length).unwrap_or(u32::MAX));
        self.output.extend_from_slice(&self.head);
        self.output.extend_from_slice(&self.events);
        self.events.clear();
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use prost::Message;

    use super::*;
    use crate::kv::KeyValue;
    use crate::watch::{Event, WatchResponse};

    fn response(sizes: &[usize]) -> WatchResponse {
        let event = |&size| Event {
            kv: Some(KeyValue { value: vec![b'v'; size].into(), ..KeyValue::default() }),
            ..Event::default()
        };
        WatchResponse {
            watch_id: 7,
            events: sizes.iter().map(event).collect(),
            ..WatchResponse::default()
        }
    }

    proptest! {
        #[test]
        fn fragments_have_the_events_of_their_message(
            messages in prop::collection::vec(prop::collection::vec(0..200_usize, 0..9), 1..4),
            max_bytes in 1..600_usize,
            step in 1..300_usize,
        ) {
            let sent: Vec<_> = messages.iter().map(|sizes| response(sizes)).collect();
            let mut wire = Vec::new();
            for message in &sent {
                wire.push(0);
                wire.put_u32(message.encoded_len() as u32);
                wire.extend(message.encode_to_vec());
            }
            let mut splitter = Splitter::new(max_bytes);
            let split: Vec<u8> = wire.chunks(step).flat_map(|it| splitter.push(it)).collect();
            let (mut split, mut joined, mut events) = (Bytes::from(split), Vec::new(), Vec::new());
            while split.has_remaining() {
                assert_eq!(split.get_u8(), 0);
                let length = split.get_u32() as usize;
                let mut part = WatchResponse::decode(split.split_to(length)).unwrap();
                assert!(length <= max_bytes || part.events.len() <= 1);
                assert_eq!(part.watch_id, 7);
                events.append(&mut part.events);
                if !part.fragment {
                    part.events = std::mem::take(&mut events);
                    joined.push(part);
                }
            }
            assert_eq!(joined, sent);
        }

        #[test]
        fn any_bytes_are_accepted(length: u8, bytes: Vec<u8>) {
            Splitter::new(3).push(&[&[0, 0, 0, 0, length], bytes.as_slice()].concat());
        }
    }
}
