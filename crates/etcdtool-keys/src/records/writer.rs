//! Writes exports: a header, a line for each key with the fields of `get -o jsonl`, and a line with
//! the checksum.

use std::io::{self, Write};

use etcdtool_client::base::printable;
use etcdtool_client::kv::Pair;
use etcdtool_client::lease::hex_id;
use serde::ser::SerializeMap as _;
use serde::{Serialize, Serializer};

use super::Header;
use super::bytes::{serialize_base64, serialize_bytes};
use super::digest::Digest;
use super::lines::{MAX_LINE, too_long};

pub struct RecordWriter<W> {
    out: W,
    line: Vec<u8>,
    digest: Digest,
    keys: u64,
    bytes: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Written {
    pub keys: u64,
    /// The number of bytes before compression.
    pub bytes: u64,
    /// SHA-256 of all lines but the last one, in hex.
    pub sha256: String,
}

#[derive(Serialize)]
struct LastLine<'a> {
    keys: u64,
    sha256: &'a str,
}

struct KeyLine<'a>(Pair<'a>, Base64);

/// The fields that are written in base64 even if they are text.
#[derive(Clone, Copy)]
enum Base64 {
    Neither,
    Value,
    Both,
}

impl KeyLine<'_> {
    // Not generic, so that it is compiled in this crate, at this crate's optimisation level.
    fn append_to(&self, line: &mut Vec<u8>) -> serde_json::Result<()> {
        serde_json::to_writer(line, self)
    }
}

impl Serialize for KeyLine<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(pair, base64) = self;
        let mut map = serializer.serialize_map(None)?;
        match base64 {
            Base64::Neither | Base64::Value => serialize_bytes(&mut map, "key", pair.key)?,
            Base64::Both => serialize_base64(&mut map, "key", pair.key)?,
        }
        map.serialize_entry("create_revision", &pair.create_revision)?;
        map.serialize_entry("mod_revision", &pair.mod_revision)?;
        map.serialize_entry("version", &pair.version)?;
        let lease = (pair.lease != 0).then(|| hex_id(pair.lease));
        map.serialize_entry("lease", &lease)?;
        match base64 {
            Base64::Neither => serialize_bytes(&mut map, "value", pair.value)?,
            Base64::Value | Base64::Both => serialize_base64(&mut map, "value", pair.value)?,
        }
        map.end()
    }
}

impl<W: Write> RecordWriter<W> {
    pub fn begin(out: W, header: &Header) -> io::Result<Self> {
        let mut writer =
            Self { out, line: header.to_line()?, digest: Digest::default(), keys: 0, bytes: 0 };
        writer.write_line()?;
        Ok(writer)
    }

    /// Writes a key. Fails if its line is too long for `import` even in base64.
    pub fn pair(&mut self, pair: Pair<'_>) -> io::Result<()> {
        // JSON needs six bytes for a control character, so base64 can be much shorter.
        for base64 in [Base64::Neither, Base64::Value, Base64::Both] {
            self.line.clear();
            KeyLine(pair, base64).append_to(&mut self.line)?;
            if self.line.len() <= MAX_LINE {
                self.keys += 1;
                return self.write_line();
            }
        }
        let reason = too_long(&format!("the line for '{}'", printable(pair.key)));
        Err(io::Error::other(format!(
            "{reason}, so import could not read it; save a snapshot instead"
        )))
    }

    /// Writes the last line, and returns the output.
    pub fn end(mut self) -> io::Result<(W, Written)> {
        let sha256 = std::mem::take(&mut self.digest).finish()?;
        self.line = serde_json::to_vec(&LastLine { keys: self.keys, sha256: &sha256 })?;
        self.write_line()?;
        let written = Written { keys: self.keys, bytes: self.bytes, sha256 };
        Ok((self.out, written))
    }

    pub fn get_mut(&mut self) -> &mut W {
        &mut self.out
    }

    fn write_line(&mut self) -> io::Result<()> {
        self.line.push(b'\n');
        self.digest.add(&self.line)?;
        self.bytes += self.line.len() as u64;
        self.out.write_all(&self.line)
    }
}
