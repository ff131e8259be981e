//! Reads JSON lines: either an export with its header and closing line, or plain records.

use std::borrow::Cow;
use std::io::BufRead;

use etcdtool_client::base::counted;
use etcdtool_client::base::golang::integer;
use serde::Deserialize;

use super::bytes::bytes_of_fields;
use super::digest::Digest;
use super::error::{json_reason, not_utf_8};
use super::lines::LineReader;
use super::{Header, Problem, Reader, Record, RecordError};

pub(super) struct Jsonl<R> {
    lines: LineReader<R>,
    header: Option<Header>,
    /// The running checksum. `None` if the file is not an export, or was already verified.
    digest: Option<Digest>,
    /// The number of records read, including invalid ones.
    keys: u64,
}

/// The fields that can appear in a record or in an export's last line.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Fields<'a> {
    #[serde(borrow)]
    key: Option<Text<'a>>,
    #[serde(borrow)]
    key_base64: Option<Text<'a>>,
    #[serde(borrow)]
    value: Option<Text<'a>>,
    #[serde(borrow)]
    value_base64: Option<Text<'a>>,
    #[serde(borrow)]
    lease: Option<Text<'a>>,
    #[serde(default)]
    create_revision: i64,
    #[serde(default)]
    mod_revision: i64,
    #[serde(default)]
    version: i64,
    keys: Option<u64>,
    sha256: Option<String>,
}

/// A wrapper for borrowed text, because serde does not borrow a `Cow` directly inside an `Option`.
#[derive(Deserialize)]
struct Text<'a>(#[serde(borrow)] Cow<'a, str>);

impl<R: BufRead> Jsonl<R> {
    pub(super) fn open(input: R, is_verified: bool) -> Result<Self, RecordError> {
        let mut lines = LineReader::new(input);
        let Some(line) = lines.next()? else {
            return Err(RecordError::new(1, Problem::Empty));
        };
        let header = Header::parse(line.bytes).map_err(|reason| RecordError::file(1, reason))?;
        let mut digest = (header.is_some() && !is_verified).then(Digest::default);
        match header {
            Some(_) => add(&mut digest, line.bytes)?,
            None => lines.repeat(),
        }
        Ok(Self { lines, header, digest, keys: 0 })
    }

    pub(super) fn header(&self) -> Option<&Header> {
        self.header.as_ref()
    }

    fn verify_end(&mut self, keys: u64, sha256: Option<String>) -> Result<(), RecordError> {
        let number = self.lines.number();
        let modified = |reason| Err(RecordError::new(number, Problem::Modified(reason)));
        if keys != self.keys {
            let found = counted(self.keys, "key", "keys");
            return modified(format!("it has {found}, expected {keys}"));
        }
        if let (Some(sha256), Some(digest)) = (sha256, self.digest.take()) {
            let found = digest.finish();
            if sha256 != found.map_err(|error| RecordError::unreadable(number, error))? {
                return modified("its SHA-256 differs from the one in its last line".to_owned());
            }
        }
        match self.lines.next()? {
            Some(line) => Err(RecordError::file(
                line.number,
                "unexpected text after the last line of the export",
            )),
            None => Ok(()),
        }
    }
}

impl<R: BufRead + Send> Reader for Jsonl<R> {
    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        const NO_END: &str = "the last line, which has the number of keys, is missing";
        let is_export = self.header.is_some();
        loop {
            let number = self.lines.number() + 1;
            let Some(line) = self.lines.next()? else {
                return if is_export {
                    Err(RecordError::truncated(number, NO_END))
                } else {
                    Ok(None)
                };
            };
            if !is_export && line.bytes.trim_ascii().is_empty() {
                continue;
            }

            let number = line.number;
            let record = match Fields::parse(line.bytes) {
                Ok(Fields { key: None, key_base64: None, keys: Some(keys), sha256, .. }) => {
                    if !is_export {
                        let reason = "the first line of this export is missing";
                        return Err(RecordError::file(number, reason));
                    }
                    return self.verify_end(keys, sha256).map(|()| None);
                }
                _ if is_export && !line.is_ended => {
                    return Err(RecordError::truncated(number, NO_END));
                }
                fields => fields.and_then(|fields| fields.record(number)),
            };

            add(&mut self.digest, line.bytes)?;
            self.keys += 1;
            return match record {
                Ok(record) => Ok(Some(record)),
                Err(reason) => Err(RecordError::record(number, reason)),
            };
        }
    }
}

fn add(digest: &mut Option<Digest>, line: &[u8]) -> Result<(), RecordError> {
    let Some(digest) = digest else {
        return Ok(());
    };
    // Ignore a CR in the checksum, because an editor may have saved the file with CRLF.
    let line = line.trim_suffix(b"\r");
    let added = digest.add(line).and_then(|()| digest.add(b"\n"));
    added.map_err(|error| RecordError::unreadable(1, error))
}

impl<'a> Fields<'a> {
    fn parse(line: &'a [u8]) -> Result<Self, String> {
        // Validating UTF-8 once per line is faster than once per string.
        let line = str::from_utf8(line).map_err(|_| not_utf_8("this"))?;
        serde_json::from_str(line).map_err(|error| json_reason(&error))
    }

    pub(super) fn record(self, line: u64) -> Result<Record, String> {
        let bytes = |name, text: Option<Text<'_>>, base64: Option<Text<'_>>| {
            let base64 = base64.as_ref().map(|base64| &*base64.0);
            bytes_of_fields(name, text.map(|text| text.0), base64)
        };
        let key = bytes("key", self.key, self.key_base64)?;
        if key.is_empty() {
            return Err("its key is empty".to_owned());
        }
        Ok(Record {
            key,
            value: bytes("value", self.value, self.value_base64)?,
            lease: self.lease.map_or(Ok(0), |lease| lease_id(&lease.0))?,
            create_revision: self.create_revision,
            mod_revision: self.mod_revision,
            version: self.version,
            line,
        })
    }
}

pub(super) fn lease_id(text: &str) -> Result<i64, String> {
    integer::parse_in(text, 16).map_err(|_| "its lease is not an ID in hex".to_owned())
}
