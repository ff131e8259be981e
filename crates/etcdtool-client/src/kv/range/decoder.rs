//! Decodes a range response while it arrives, so that it is never held as a whole.

use std::collections::VecDeque;

use bytes::{Buf, Bytes, BytesMut};
use etcd_client::proto::PbResponseHeader;
use prost::Message;

use super::chunk::{Chunk, Run};
use super::pair::{KVS, number};
use super::{DecodeFailure, Malformed};
use crate::connection::wire::{FRAME, field};

/// The most bytes to preallocate for an announced length; about the servers' default request limit.
/// Beyond it, the buffer grows as data arrives.
const RESERVED: usize = 2 << 20;
/// Field numbers of `RangeResponse` and `RangeStreamResponse`.
const HEADER: u32 = 1;
const MORE: u32 = 3;
const COUNT: u32 = 4;
const RANGE_RESPONSE: u32 = 1;

/// A range response without its keys, as far as it has arrived.
#[derive(Clone, Debug, Default)]
pub struct RangeSummary {
    pub header: Option<PbResponseHeader>,
    pub more: bool,
    /// Number of keys in the range, regardless of the limit.
    pub count: i64,
}

/// What the next byte belongs to. Each number is the bytes left in the message.
#[derive(Clone, Copy, Debug)]
enum DecoderState {
    Frame,
    Wrapper(usize),
    Field(usize),
}

/// A complete unit, or the minimum number of bytes that it lacks.
type UnitOrMissing = Result<Unit, usize>;

/// A part of the stream that is processed as a whole.
enum Unit {
    /// The length of a frame or message header, and the state after it.
    Step(usize, DecoderState),
    /// A field: its number, the offset of its content, and its end.
    Field(u32, usize, usize),
}

pub(super) struct Decoder {
    wrapped: bool,
    max_bytes: usize,
    state: DecoderState,
    partial: BytesMut,
    summary: RangeSummary,
}

impl Decoder {
    /// Decodes `RangeStreamResponse` messages if `wrapped`, else `RangeResponse`, of at most
    /// `max_bytes` bytes.
    pub(super) fn new(wrapped: bool, max_bytes: usize) -> Self {
        Self {
            wrapped,
            max_bytes,
            state: DecoderState::Frame,
            partial: BytesMut::new(),
            summary: RangeSummary::default(),
        }
    }

    pub(super) fn summary(&self) -> &RangeSummary {
        &self.summary
    }

    /// Processes received bytes. A key is copied only if its bytes arrive in several parts.
    pub(super) fn take(
        &mut self,
        mut data: Bytes,
        chunks: &mut VecDeque<Chunk>,
    ) -> Result<(), DecodeFailure> {
        while !data.is_empty() {
            if self.partial.is_empty() {
                let taken = self.take_whole(&data, chunks)?;
                data.advance(taken);
                self.partial.extend_from_slice(&data);
                return Ok(());
            }
            let missing = self.missing()?;
            // Reserve the space up front. Otherwise the buffer would keep doubling, with a copy
            // each time.
            self.partial.reserve(missing.min(RESERVED));
            let part = data.split_to(missing.min(data.len()));
            self.partial.extend_from_slice(&part);
            if part.len() < missing {
                return Ok(());
            }
            let known = self.partial.split().freeze();
            let taken = self.take_whole(&known, chunks)?;
            self.partial.extend_from_slice(known.get(taken..).unwrap_or_default());
        }
        Ok(())
    }

    pub(super) fn is_between_messages(&self) -> bool {
        matches!(self.state, DecoderState::Frame) && self.partial.is_empty()
    }

    fn take_whole(
        &mut self,
        data: &Bytes,
        chunks: &mut VecDeque<Chunk>,
    ) -> Result<usize, DecodeFailure> {
        let mut taken = 0;
        let mut run = Run::default();
        loop {
            let rest = data.get(taken..).unwrap_or_default();
            let Ok(unit) = self.unit(rest)? else { break };
            match unit {
                Unit::Field(KVS, _, length) => {
                    run.add(taken);
                    self.pass(length);
                    taken += length;
                    continue;
                }
                Unit::Field(tag, content, length) => {
                    chunks.extend(run.end(data, taken));
                    self.read(tag, rest.get(content..length).unwrap_or_default())?;
                    self.pass(length);
                    taken += length;
                }
                Unit::Step(length, state) => {
                    chunks.extend(run.end(data, taken));
                    self.state = state;
                    taken += length;
                }
            }
        }

        chunks.extend(run.end(data, taken));
        Ok(taken)
    }

    /// The first unit in `rest`.
    fn unit(&self, rest: &[u8]) -> Result<UnitOrMissing, DecodeFailure> {
        match self.state {
            DecoderState::Frame => self.message(rest),
            DecoderState::Wrapper(0) | DecoderState::Field(0) => {
                Ok(Ok(Unit::Step(0, DecoderState::Frame)))
            }
            DecoderState::Wrapper(left) => {
                let Some((tag, content, end)) = field(rest, left)? else {
                    return Ok(Err(1));
                };
                if tag != RANGE_RESPONSE || end != left {
                    return Err(Malformed.into());
                }
                Ok(Ok(Unit::Step(content, DecoderState::Field(end - content))))
            }
            DecoderState::Field(left) => Ok(match field(rest, left)? {
                None => Err(1),
                Some((_, _, end)) if end > rest.len() => Err(end - rest.len()),
                Some((tag, content, end)) => Ok(Unit::Field(tag, content, end)),
            }),
        }
    }

    fn message(&self, rest: &[u8]) -> Result<UnitOrMissing, DecodeFailure> {
        let Some((&[flag, a, b, c, d], _)) = rest.split_first_chunk::<FRAME>() else {
            return Ok(Err(FRAME - rest.len()));
        };
        let length = u32::from_be_bytes([a, b, c, d]) as usize;
        if flag != 0 {
            return Err(Malformed.into());
        }
        if length > self.max_bytes {
            return Err(DecodeFailure::TooLarge(length));
        }
        let state =
            if self.wrapped { DecoderState::Wrapper(length) } else { DecoderState::Field(length) };
        Ok(Ok(Unit::Step(FRAME, state)))
    }

    /// The minimum number of bytes that the current unit lacks.
    fn missing(&self) -> Result<usize, DecodeFailure> {
        Ok(self.unit(&self.partial)?.err().unwrap_or(1))
    }

    fn pass(&mut self, length: usize) {
        if let DecoderState::Field(left) = &mut self.state {
            *left = left.saturating_sub(length);
        }
    }

    fn read(&mut self, tag: u32, mut content: &[u8]) -> Result<(), DecodeFailure> {
        let known = &mut self.summary;
        match tag {
            HEADER => {
                let header = PbResponseHeader::decode(content).map_err(Malformed::from)?;
                known.header = Some(header);
            }
            MORE => known.more = number(&mut content)? != 0,
            COUNT => known.count = number(&mut content)?,
            _ => {}
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
