//! TOML.

use std::ops::Range;
use std::str::from_utf8;
use std::vec;

use memchr::memchr_iter;
use toml_edit::{Document as TomlDocument, Item, TableLike, Value};

use super::{Document, Event, Scalar};
use crate::records::RecordError;
use crate::records::detect::Sample;
use crate::records::error::not_utf_8;

/// The maximum size of a document, in bytes. The parser needs many times that in memory.
const MAX_TEXT: usize = 1 << 20;

/// Events of a parsed document.
impl Document for vec::IntoIter<(Event, u64)> {
    fn next(&mut self) -> Result<Option<(Event, u64)>, RecordError> {
        Ok(Iterator::next(self))
    }
}

pub(in crate::records) fn open_toml(text: &[u8]) -> Result<Box<dyn Document>, RecordError> {
    if text.len() > MAX_TEXT {
        let reason = format!("TOML files larger than {} MiB are not supported", MAX_TEXT >> 20);
        return Err(RecordError::file(1, reason));
    }
    let text = from_utf8(text).map_err(|error| {
        let before = text.get(..error.valid_up_to()).unwrap_or_default();
        RecordError::file(line_after(before), not_utf_8("this"))
    })?;
    let document = TomlDocument::parse(text).map_err(|error| {
        let reason = error.message().trim_end().replace('\n', "; ");
        let start = error.span().map_or(0, |span| span.start);
        let before = text.as_bytes().get(..start).unwrap_or_default();
        let line = line_after(before);
        let rest = text.get(start..).unwrap_or_default();
        let hint = if rest.starts_with('\u{a0}') {
            "; this is a non-breaking space, which TOML does not treat as white space"
        } else {
            ""
        };
        RecordError::file(line, format!("invalid TOML: {reason}{hint}"))
    })?;
    let mut events = Events { text, events: Vec::new(), offset: 0, line: 1 };
    events.table(document.as_table());
    Ok(Box::new(events.events.into_iter()))
}

fn line_after(text: &[u8]) -> u64 {
    1 + memchr_iter(b'\n', text).count() as u64
}

/// Converts a parsed document to events.
struct Events<'a> {
    text: &'a str,
    events: Vec<(Event, u64)>,
    /// The position of the last event, and its line.
    offset: usize,
    line: u64,
}

impl Events<'_> {
    fn add(&mut self, event: Event, span: Option<Range<usize>>) {
        if let Some(span) = span {
            let bytes = self.text.as_bytes();
            if span.start < self.offset {
                self.offset = 0;
                self.line = 1;
            }
            let between = bytes.get(self.offset..span.start).unwrap_or_default();
            self.line += memchr_iter(b'\n', between).count() as u64;
            self.offset = span.start;
        }
        self.events.push((event, self.line));
    }

    fn table(&mut self, table: &dyn TableLike) {
        self.add(Event::Map, None);
        for (name, item) in table.iter() {
            let span = table.key(name).and_then(toml_edit::Key::span);
            self.add(Event::Name(name.into()), span);
            self.item(item);
        }
        self.add(Event::End, None);
    }

    fn item(&mut self, item: &Item) {
        match item {
            Item::None => {}
            Item::Table(table) => self.table(table),
            Item::ArrayOfTables(tables) => {
                self.add(Event::List, None);
                tables.iter().for_each(|table| self.table(table));
                self.add(Event::End, None);
            }
            Item::Value(value) => self.value(value),
        }
    }

    fn value(&mut self, value: &Value) {
        let (text, is_plain) = match value {
            Value::InlineTable(table) => return self.table(table),
            Value::Array(values) => {
                self.add(Event::List, values.span());
                values.iter().for_each(|value| self.value(value));
                return self.add(Event::End, None);
            }
            Value::String(text) => (text.value().as_str(), false),
            // Keep numbers and dates exactly as written.
            other => {
                let written = other.span().and_then(|span| self.text.get(span));
                (written.unwrap_or_default(), true)
            }
        };
        let bytes = text.into();
        self.add(Event::Scalar(Scalar { bytes, is_plain }), value.span());
    }
}

/// Whether the text is TOML with tables, or with blanks around its equals signs.
pub(in crate::records) fn is_toml(sample: &Sample<'_>) -> bool {
    let first = sample.first_line();
    let is_like = first.starts_with(b"[") || memchr::memmem::find(first, b" = ").is_some();
    let text = String::from_utf8_lossy(sample.text);
    // The sample may end in the middle of a table, so leave out the last table.
    let end = if sample.is_whole() { None } else { text.rfind("\n[") };
    let text = text.get(..end.unwrap_or(text.len())).unwrap_or_default();
    is_like && TomlDocument::parse(text).is_ok()
}
