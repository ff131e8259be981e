//! Output of `etcdctl get`, as plain text and with `-w fields`.

use std::io::BufRead;

use bytes::buf::Reader as BytesReader;
use bytes::{Buf as _, Bytes};
use etcdtool_client::base::golang::quote::unquote;

use super::input::check_encoding;
use super::lines::LineReader;
use super::{FileWarning, Reader, Record, RecordError};

/// Reads a line with the key, then a line with the value.
pub(super) struct Pairs<R> {
    lines: LineReader<R>,
    /// Whether LF alone ends a line, and all other bytes are kept.
    is_binary: bool,
    has_crlf: bool,
    /// The previous key; set only for etcdctl output. A value with line breaks shifts all later
    /// keys, which is detected by checking each key's order and first folder.
    last_key: Option<Vec<u8>>,
}

impl<R: BufRead> Pairs<R> {
    pub(super) fn new(input: R, is_binary: bool) -> Self {
        Self { lines: LineReader::new(input), is_binary, has_crlf: false, last_key: None }
    }

    fn pair(&mut self) -> Result<Option<Record>, RecordError> {
        let Some(key_line) = self.lines.next()? else {
            return Ok(None);
        };
        let mut key = key_line.bytes.to_vec();
        let line = key_line.number;
        let Some(value_line) = self.lines.next()? else {
            return Err(RecordError::record(line, "the line with its value is missing"));
        };
        let mut value = value_line.bytes.to_vec();
        let is_ended = value_line.is_ended;
        if !self.is_binary {
            self.remove_cr(&mut key, &mut value, is_ended)
                .and_then(|()| check_encoding("key", &key))
                .map_err(|reason| RecordError::record(line, reason))?;
            check_encoding("value", &value)
                .map_err(|reason| RecordError::record(line + 1, reason))?;
        }
        if key.is_empty() {
            let reason = "its key is empty: this format cannot hold values with line breaks";
            return Err(RecordError::record(line, reason));
        }
        Ok(Some(Record { key, value, line, ..Record::default() }))
    }

    /// Strips the CR from CRLF line ends. If neither the key nor an earlier pair ended with CRLF, a
    /// trailing CR belongs to the value.
    fn remove_cr(
        &mut self,
        key: &mut Vec<u8>,
        value: &mut Vec<u8>,
        is_ended: bool,
    ) -> Result<(), String> {
        match (key.ends_with(b"\r"), value.ends_with(b"\r")) {
            (true, true) => {
                key.pop();
                value.pop();
            }
            (true, false) if !is_ended => {
                key.pop();
            }
            (false, false) => return Ok(()),
            (false, true) if !self.has_crlf => return Ok(()),
            _ => {
                let reason = "the key and value lines mix CRLF and LF: save the file with one kind of line ending, or use --encoding binary to keep each CR";
                return Err(reason.to_owned());
            }
        }
        self.has_crlf = true;
        Ok(())
    }
}

impl Pairs<BytesReader<Bytes>> {
    pub(super) fn of_etcdctl(text: Bytes, is_binary: bool) -> Self {
        Self { last_key: Some(Vec::new()), ..Self::new(text.reader(), is_binary) }
    }
}

impl<R: BufRead + Send> Reader for Pairs<R> {
    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        let Some(record) = self.pair()? else {
            return Ok(None);
        };
        if let Some(last) = &mut self.last_key {
            let folder = folder(last).or_else(|| folder(&record.key));
            let is_in_folder = |text: &[u8]| folder.is_some_and(|folder| text.starts_with(folder));
            let is_in_order = record.key > *last || is_in_folder(&record.key);
            if !is_likely_key(&record.key) || !is_in_order || is_in_folder(&record.value) {
                let reason = "keys and values do not alternate here: a value may have line breaks, or be missing. Import the output of `etcdctl get -w json`, or use --format lines if each value is one line";
                return Err(RecordError::file(record.line, reason));
            }
            last.clone_from(&record.key);
        }
        Ok(Some(record))
    }
}

/// The key's first part, including the slash after it.
pub(super) fn folder(key: &[u8]) -> Option<&[u8]> {
    let end = key.iter().skip(1).position(|byte| *byte == b'/')?;
    key.get(..end + 2)
}

/// Whether the line looks like a key. Values and other text usually have no slash, or contain
/// spaces or punctuation.
pub(super) fn is_likely_key(line: &[u8]) -> bool {
    let is_usual =
        |byte: &u8| byte.is_ascii_alphanumeric() || !byte.is_ascii() || b"/._-:@+%~".contains(byte);
    line.contains(&b'/') && line.iter().all(is_usual)
}

/// Reads `etcdctl get -w fields`: one field per line, with strings quoted as in Go.
pub(super) struct Fields<R> {
    lines: LineReader<R>,
    /// The key whose fields are being read.
    record: Option<Record>,
    /// Whether the last response is complete.
    is_complete: bool,
    /// `More` of the last response.
    has_more: bool,
}

/// A field's value cannot be parsed.
struct InvalidValue;

impl<R: BufRead> Fields<R> {
    pub(super) fn new(input: R) -> Self {
        Self { lines: LineReader::new(input), record: None, is_complete: true, has_more: false }
    }

    /// Sets a field. Returns the previous record if this field starts a new one.
    fn set(&mut self, name: &str, value: &str, line: u64) -> Result<Option<Record>, InvalidValue> {
        match name {
            "Key" => {
                let key = unquoted(value).filter(|key| !key.is_empty()).ok_or(InvalidValue)?;
                return Ok(self.record.replace(Record { key, line, ..Record::default() }));
            }
            "ClusterID" => self.is_complete = false,
            "More" => self.has_more = value == "true",
            "Count" => self.is_complete = true,
            _ => {}
        }
        if let Some(record) = &mut self.record {
            match name {
                "Value" => record.value = unquoted(value).ok_or(InvalidValue)?,
                "Lease" => record.lease = value.parse().map_err(|_| InvalidValue)?,
                "CreateRevision" => {
                    record.create_revision = value.parse().map_err(|_| InvalidValue)?
                }
                "ModRevision" => record.mod_revision = value.parse().map_err(|_| InvalidValue)?,
                "Version" => record.version = value.parse().map_err(|_| InvalidValue)?,
                _ => {}
            }
        }
        Ok(None)
    }
}

impl<R: BufRead + Send> Reader for Fields<R> {
    fn warning(&self) -> Option<FileWarning> {
        self.has_more.then_some(FileWarning::Partial)
    }

    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        while let Some(line) = self.lines.next()? {
            let number = line.number;
            let text = String::from_utf8_lossy(line.bytes).into_owned();
            if text.trim().is_empty() {
                continue;
            }
            let Some((name, value)) = text.trim().split_once(" : ") else {
                return Err(RecordError::file(number, "expected a field such as \"Key\" : \"…\""));
            };
            match self.set(name.trim_matches('"'), value, number) {
                Err(InvalidValue) => {
                    let reason = format!("the value of {name} is invalid");
                    return Err(RecordError::file(number, reason));
                }
                Ok(None) => {}
                Ok(Some(complete)) => return Ok(Some(complete)),
            }
        }
        if self.is_complete {
            Ok(self.record.take())
        } else {
            Err(RecordError::truncated(
                self.lines.number(),
                "the last line, which has the number of keys, is missing",
            ))
        }
    }
}

fn unquoted(text: &str) -> Option<Vec<u8>> {
    let (bytes, rest) = unquote(text).ok()?;
    rest.is_empty().then_some(bytes)
}
