//! A checksum that identifies a command's writes. Revisions alone are not enough, because another
//! or a restored cluster uses the same numbers.

use std::fmt;
use std::str::FromStr;

use ring::digest::{Context, SHA256};

/// The sum of the writes' hashes, so that their order does not matter. Written as 8 hex digits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WriteChecksum(u32);

impl WriteChecksum {
    /// Adds a write as it appears in the history. For a deletion, `value` is `None` and the key
    /// must have existed.
    pub fn add(&mut self, revision: i64, key: &[u8], value: Option<&[u8]>) {
        let mut hash = Context::new(&SHA256);
        hash.update(&revision.to_be_bytes());
        hash.update(&(key.len() as u64).to_be_bytes());
        hash.update(key);
        // Hash only the value's length: the checksum ends up in logs, where a hash of the value
        // would allow guessing a secret.
        let length = value.map_or(u64::MAX, |value| value.len() as u64);
        hash.update(&length.to_be_bytes());
        let start = hash.finish().as_ref().first_chunk().copied();
        self.0 = self.0.wrapping_add(start.map_or(0, u32::from_be_bytes));
    }
}

impl fmt::Display for WriteChecksum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08x}", self.0)
    }
}

impl FromStr for WriteChecksum {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match u32::from_str_radix(text, 16) {
            Ok(sum) if text.len() == 8 => Ok(Self(sum)),
            _ => Err("expected 8 hex digits"),
        }
    }
}
