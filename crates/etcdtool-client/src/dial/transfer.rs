//! Detects that large messages are still moving over an HTTP/2 connection.
//!
//! Only the server's frames are evidence: its data, and the window updates with which it confirms
//! that it has read ours. A write may have reached only the local socket or a tunnel, and a server
//! that is stuck can still answer pings.

use std::sync::{Arc, Mutex, PoisonError};

use tokio::time::Instant;

/// The lengths of a frame's header, and of the number in a window update.
const HEADER: usize = 9;
const INCREMENT: usize = 4;
/// The types of frames.
const DATA: u8 = 0;
const WINDOW_UPDATE: u8 = 8;

/// This many bytes count as progress. The probes of a slow call must not add up to that.
const STEP: usize = 64 << 10;

/// When the messages of a connection last made progress. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transfer(Arc<Mutex<Option<Instant>>>);

impl Transfer {
    pub(crate) fn last_progress(&self) -> Option<Instant> {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the function that must see all bytes from the server, in their order.
    pub(crate) fn observer(&self) -> impl FnMut(&[u8]) + use<> {
        let transfer = self.clone();
        let mut frames = Frames::default();
        move |bytes| {
            frames.read(bytes);
            if frames.moved >= STEP {
                frames.moved = 0;
                *transfer.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
            }
        }
    }
}

/// Follows the frames from a server.
#[derive(Debug, Default)]
struct Frames {
    /// The start of the current frame, until it is complete.
    head: Vec<u8>,
    /// The bytes of the current frame that follow its head.
    rest: usize,
    is_data: bool,
    /// The bytes that were received or confirmed.
    moved: usize,
}

impl Frames {
    fn read(&mut self, mut bytes: &[u8]) {
        loop {
            let skipped = self.rest.min(bytes.len());
            self.rest -= skipped;
            if self.is_data {
                self.moved = self.moved.saturating_add(skipped);
            }

            let Some((byte, later)) = bytes.get(skipped..).and_then(<[u8]>::split_first) else {
                return;
            };
            bytes = later;
            self.head.push(*byte);
            self.read_head();
        }
    }

    /// Evaluates the head once it is complete.
    fn read_head(&mut self) {
        let Some((header, payload)) = self.head.split_first_chunk::<HEADER>() else {
            return;
        };
        let [high, middle, low, kind, _flags, stream @ ..] = *header;
        let length = u32::from_be_bytes([0, high, middle, low]) as usize;

        // Each byte is confirmed for its stream, too, so count only the connection's updates.
        if kind == WINDOW_UPDATE && stream == [0; 4] && length == INCREMENT {
            let Some(increment) = payload.first_chunk::<INCREMENT>() else {
                return;
            };
            self.moved = self.moved.saturating_add(u32::from_be_bytes(*increment) as usize);
        } else {
            self.rest = length;
            self.is_data = kind == DATA;
        }
        self.head.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn frame(kind: u8, stream: u8, payload: &[u8]) -> Vec<u8> {
        let [_, high, middle, low] = (payload.len() as u32).to_be_bytes();
        [&[high, middle, low, kind, 0, 0, 0, 0, stream], payload].concat()
    }

    #[test]
    fn only_data_and_confirmed_bytes_count_however_the_frames_are_split() {
        let (headers, settings, ping) = (1, 4, 6);
        let bytes = [
            frame(settings, 0, &[]),
            frame(ping, 0, &[0; 8]),
            frame(headers, 1, &[8; 30]),
            frame(DATA, 1, &[8; 300]),
            frame(WINDOW_UPDATE, 0, &5000_u32.to_be_bytes()),
            frame(WINDOW_UPDATE, 1, &5000_u32.to_be_bytes()),
            frame(DATA, 1, &[]),
            frame(DATA, 3, &[0; 20]),
        ]
        .concat();
        for size in 1..=bytes.len() {
            let mut frames = Frames::default();
            bytes.chunks(size).for_each(|chunk| frames.read(chunk));
            assert_eq!(frames.moved, 5320, "{size}");
        }
    }
}
