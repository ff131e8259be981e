//! A chunk of encoded keys from a range response.

use bytes::Bytes;
use prost::encoding::{WireType, encode_key, encode_varint};

use super::pair::KVS;
use super::{Malformed, Pair};

#[derive(Clone, Debug, Default)]
pub struct Chunk {
    /// Encoded fields `kvs` of the response.
    fields: Bytes,
    keys: usize,
    last: usize,
}

impl Chunk {
    pub fn pairs(&self) -> impl Iterator<Item = Result<Pair<'_>, Malformed>> {
        let mut rest: &[u8] = &self.fields;
        std::iter::from_fn(move || (!rest.is_empty()).then(|| Pair::take(&mut rest)))
    }

    pub fn len(&self) -> usize {
        self.keys
    }

    pub fn is_empty(&self) -> bool {
        self.keys == 0
    }

    pub fn last_key(&self) -> Option<&[u8]> {
        let mut last = self.fields.get(self.last..)?;
        Some(Pair::take(&mut last).ok()?.key)
    }

    /// The encoded fields `kvs` of the response.
    pub fn wire(&self) -> &[u8] {
        &self.fields
    }

    /// The keys for which `keep` returns true.
    pub fn retain(&self, mut keep: impl FnMut(&Pair<'_>) -> bool) -> Result<Self, Malformed> {
        let mut kept = Self::default();
        let mut fields = Vec::new();
        for pair in self.pairs() {
            let pair = pair?;
            if keep(&pair) {
                kept.last = fields.len();
                kept.keys += 1;
                fields.extend_from_slice(pair.wire);
            }
        }
        kept.fields = fields.into();
        Ok(kept)
    }

    /// Builds a chunk from encoded keys that did not come from a response. Stops as soon as it has
    /// at least `size` bytes.
    pub fn join<T: AsRef<[u8]>>(keys: impl IntoIterator<Item = T>, size: usize) -> Self {
        let mut chunk = Self::default();
        let mut fields = Vec::new();
        for key in keys {
            let key = key.as_ref();
            chunk.last = fields.len();
            chunk.keys += 1;
            encode_key(KVS, WireType::LengthDelimited, &mut fields);
            encode_varint(key.len() as u64, &mut fields);
            fields.extend_from_slice(key);
            if fields.len() >= size {
                break;
            }
        }
        chunk.fields = fields.into();
        chunk
    }
}

#[derive(Default)]
pub(super) struct Run {
    start: usize,
    last: usize,
    keys: usize,
}

impl Run {
    pub(super) fn add(&mut self, begin: usize) {
        if self.keys == 0 {
            self.start = begin;
        }
        self.last = begin;
        self.keys += 1;
    }

    pub(super) fn end(&mut self, data: &Bytes, end: usize) -> Option<Chunk> {
        let Self { start, last, keys } = std::mem::take(self);
        (keys > 0).then(|| Chunk { fields: data.slice(start..end), keys, last: last - start })
    }
}
