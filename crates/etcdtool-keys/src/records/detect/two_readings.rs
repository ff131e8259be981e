//! Finds the files that have a second reading. A guessed format is used only if there is none.

use std::io::{self, BufReader, Cursor, ErrorKind, Read};
use std::path::Path;

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::{printable, shell_word};

use super::sample::{Events, SAMPLE};
use crate::records::document::{self, Event, Scalar};
use crate::records::format::{COMPRESSIONS, extension};
use crate::records::tree::MAX_TEXT;
use crate::records::warning::is_base64_text;
use crate::records::{Input, ReadOptions, RecordError};

/// A shorter word, such as `250m`, is often base64 of text by chance.
const MIN_BASE64: usize = 8;

/// Fails if a text that is guessed to be a tree has a second reading.
pub(in crate::records) fn check_guessed_tree(text: &[u8], name: &Path) -> Result<(), RecordError> {
    let ambiguity = if document::is_json(text) {
        // Search first, because that is much faster than parsing a large document.
        memchr::memmem::find(text, b"\"key\"").and_then(|_| wrapped_list(text))
    } else if matches!(extension(name, COMPRESSIONS).as_deref(), Some("yaml" | "yml")) {
        None
    } else {
        keys_before_blanks(text)
    };
    ambiguity.map_or(Ok(()), Err)
}

/// Fails if a list that is guessed to be `records` has a second reading, and otherwise returns the
/// whole input. A list can be of any size, so this reads only until a second reading is ruled out.
pub(super) fn check_guessed_list(input: Input<'_>) -> Result<Input<'_>, RecordError> {
    let mut recorder = Recorder { input, text: Vec::new(), error: None };
    let ambiguity = list_in_base64(Box::new(BufReader::with_capacity(SAMPLE, &mut recorder)));
    match recorder.error.map(|error| RecordError::unreadable(1, error)).or(ambiguity) {
        Some(error) => Err(error),
        None => Ok(Box::new(Cursor::new(recorder.text).chain(recorder.input))),
    }
}

/// Keeps the text that is read, so that it can be read again. Ends after [`MAX_TEXT`] bytes.
struct Recorder<'r> {
    input: Input<'r>,
    text: Vec<u8>,
    error: Option<io::Error>,
}

impl Read for Recorder<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.text.len() < MAX_TEXT && self.error.is_none() {
            match self.input.read(buffer) {
                Ok(read) => {
                    self.text.extend_from_slice(buffer.get(..read).unwrap_or_default());
                    return Ok(read);
                }
                Err(error) if error.kind() == ErrorKind::Interrupted => {}
                // Leave truncated compressed data to the reader, which returns the keys before it.
                Err(error) if error.kind() == ErrorKind::UnexpectedEof => break,
                Err(error) => self.error = Some(error),
            }
        }
        Ok(0)
    }
}

/// Whether only the content suggests that a file is Java properties.
pub(in crate::records) fn are_properties_guessed(options: &ReadOptions) -> bool {
    let extension = extension(&options.name, COMPRESSIONS);
    options.format.is_none() && extension.as_deref() != Some("properties")
}

/// Fails if a line that is guessed to be a property means something else in a .env file.
pub(in crate::records) fn check_guessed_property(
    text: &str,
    value: &str,
    line: u64,
) -> Result<(), RecordError> {
    let is_in = |quote| value.strip_prefix(quote).is_some_and(|rest| rest.contains(quote));
    let reason = if text.contains('\\') {
        "ambiguous: a backslash could begin an escape or be part of the text"
    } else if is_in('"') || is_in('\'') {
        "ambiguous: the quotes could surround the value or be part of it"
    } else {
        return Ok(());
    };
    let hint = "--format properties reads escapes such as \\t and keeps quotes; --format env keeps unquoted backslashes and removes quotes";
    Err(RecordError::other_format(line, reason, hint))
}

/// Finds a list whose keys or values may be in base64, such as a file of Consul without `flags`.
/// The output of `get` has further fields, so it never matches.
fn list_in_base64(input: Input<'_>) -> Option<RecordError> {
    let mut events = Events::of(input);
    let mut first = events.next()?;
    if first == Event::Map && events.next()? == Event::Name(b"kvs".into()) {
        first = events.next()?;
    }
    if first != Event::List {
        return None;
    }

    let mut keys = Column::default();
    let mut values = Column::default();
    while !(keys.has_plain && values.has_plain) && events.next() == Some(Event::Map) {
        while let Some(Event::Name(name)) = events.next() {
            match (&*name, events.next()) {
                (b"key", Some(Event::Scalar(key))) => keys.add(&key),
                (b"value", Some(Event::Scalar(value))) => values.add(&value),
                (b"flags", Some(Event::Scalar(_))) | (_, None) => {}
                _ => return None,
            }
        }
    }

    let (reason, hint) = if keys.is_base64() {
        (
            "ambiguous: all keys in this list look like base64",
            "--format etcdctl-json decodes keys and values; --format records imports them as they are",
        )
    } else if values.is_base64() {
        (
            "ambiguous: all values in this list look like base64",
            "--format consul decodes the values; --format records imports them as they are",
        )
    } else {
        return None;
    };
    Some(RecordError::other_format(1, reason, hint))
}

/// The keys or the values of a list.
#[derive(Default)]
struct Column {
    /// Whether one of them is not base64 of text.
    has_plain: bool,
    has_long: bool,
}

impl Column {
    fn add(&mut self, scalar: &Scalar) {
        // Consul writes null for an empty value.
        self.has_plain = self.has_plain || !scalar.is_null() && !is_base64_text(&scalar.bytes);
        self.has_long |= scalar.bytes.len() >= MIN_BASE64;
    }

    fn is_base64(&self) -> bool {
        self.has_long && !self.has_plain
    }
}

/// Finds a JSON object with only plain values and one list of keys, as APISIX saves its routes.
fn wrapped_list(text: &[u8]) -> Option<RecordError> {
    let mut events = Events::of(Box::new(text));
    let mut list = None;
    if events.next()? != Event::Map {
        return None;
    }
    while let Event::Name(name) = events.next()? {
        match events.next()? {
            Event::Scalar(_) => {}
            Event::List if list.is_none() && count_keys(&mut events)? > 0 => list = Some(name),
            _ => return None,
        }
    }

    let name = list?;
    let is_word = name.iter().all(|byte| byte.is_ascii_alphanumeric() || *byte == b'_');
    let filter = match printable(&name) {
        name if is_word && name.starts_with(|c: char| !c.is_ascii_digit()) => format!(".{name}"),
        name => shell_word(&format!(".[{}]", quote(name.as_bytes()))).to_string(),
    };
    let reason = "ambiguous: this could be a tree of settings or a wrapper around a list of keys";
    let hint = format!(
        "--format tree imports each field as a key; `jq {filter}` extracts the list for --format records, whose values must be text"
    );
    Some(RecordError::other_format(1, reason, hint))
}

/// Reads the rest of a list and counts its items. `None` if one of them lacks `key` or `value`.
fn count_keys(events: &mut Events<'_>) -> Option<u64> {
    let mut count = 0;
    loop {
        match events.next()? {
            Event::Map => count += 1,
            Event::End => return Some(count),
            _ => return None,
        }
        let mut has_key = false;
        let mut has_value = false;
        while let Event::Name(name) = events.next()? {
            has_key |= name == b"key";
            has_value |= name == b"value";
            events.skip_value()?;
        }
        if !(has_key && has_value) {
            return None;
        }
    }
}

/// Finds a text in which every line is like `a/b c: d`, so that the key may end at the first blank.
fn keys_before_blanks(text: &[u8]) -> Option<RecordError> {
    let mut first = None;
    for (line, number) in text.split(|byte| *byte == b'\n').zip(1..) {
        let line = String::from_utf8_lossy(line.trim_ascii());
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let (name, _) = line.split_once(": ")?;
        let (word, _) = name.trim_end().split_once([' ', '\t'])?;
        if word.starts_with(['"', '\'', '{']) || !word.chars().skip(1).any(|c| c == '/') {
            return None;
        }
        first = first.or(Some(number));
    }
    let reason = "ambiguous: in each line, the key could end at the first space or at the colon";
    let hint = "--format properties ends the key at the first space, and reads backslashes as escapes; --format tree ends it at the colon, as in YAML";
    Some(RecordError::other_format(first?, reason, hint))
}
