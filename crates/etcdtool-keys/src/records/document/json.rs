//! JSON. Comments and trailing commas are allowed.

use std::io::Read;

use struson::reader::{
    JsonReader, JsonReaderPosition, JsonStreamReader, JsonSyntaxError, ReaderError, ReaderSettings,
    SyntaxErrorKind, ValueType,
};

use super::{Document, Event, Scalar};
use crate::records::RecordError;

pub(super) struct Json<R: Read> {
    reader: JsonStreamReader<R>,
    open: Vec<NextPart>,
    has_begun: bool,
}

/// The next part of the innermost map or list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NextPart {
    Name,
    Value,
    Item,
}

impl<R: Read> Json<R> {
    pub(super) fn new(input: R) -> Self {
        let settings = ReaderSettings {
            allow_comments: true,
            allow_trailing_comma: true,
            allow_multiple_top_level: true,
            track_path: false,
            // `Bounded` limits the depth.
            max_nesting_depth: None,
            restrict_number_values: false,
        };
        Self {
            reader: JsonStreamReader::new_custom(input, settings),
            open: Vec::new(),
            has_begun: false,
        }
    }

    fn event(&mut self) -> Result<Option<(Event, u64)>, ReaderError> {
        let next_part = self.open.last().copied();
        // `has_next` fails before the first value and between a name and its value, so do not call
        // it there.
        let can_end = self.has_begun && next_part != Some(NextPart::Value);
        if can_end && !self.reader.has_next()? {
            return self.end(next_part);
        }
        self.has_begun = true;
        if next_part == Some(NextPart::Name) {
            let line = self.line();
            let name = self.reader.next_name_owned()?;
            self.set_next_part(NextPart::Value);
            return Ok(Some((Event::Name(name.into_bytes()), line)));
        }
        let kind = self.reader.peek()?;
        let line = self.line();
        if next_part == Some(NextPart::Value) {
            self.set_next_part(NextPart::Name);
        }
        Ok(Some((self.value(kind)?, line)))
    }

    fn set_next_part(&mut self, next_part: NextPart) {
        if let Some(last) = self.open.last_mut() {
            *last = next_part;
        }
    }

    fn end(&mut self, next_part: Option<NextPart>) -> Result<Option<(Event, u64)>, ReaderError> {
        match next_part {
            None => return Ok(None),
            Some(NextPart::Item) => self.reader.end_array()?,
            Some(_) => self.reader.end_object()?,
        }
        self.open.pop();
        Ok(Some((Event::End, self.line())))
    }

    fn value(&mut self, kind: ValueType) -> Result<Event, ReaderError> {
        let (text, is_plain) = match kind {
            ValueType::Object => {
                self.reader.begin_object()?;
                self.open.push(NextPart::Name);
                return Ok(Event::Map);
            }
            ValueType::Array => {
                self.reader.begin_array()?;
                self.open.push(NextPart::Item);
                return Ok(Event::List);
            }
            ValueType::String => (self.reader.next_string()?, false),
            ValueType::Number => (self.reader.next_number_as_string()?, true),
            ValueType::Boolean => (self.reader.next_bool()?.to_string(), true),
            ValueType::Null => {
                self.reader.next_null()?;
                ("null".to_owned(), true)
            }
        };
        let bytes = text.into_bytes();
        Ok(Event::Scalar(Scalar { bytes, is_plain }))
    }

    fn line(&self) -> u64 {
        line(&self.reader.current_position(false))
    }
}

impl<R: Read + Send> Document for Json<R> {
    fn next(&mut self) -> Result<Option<(Event, u64)>, RecordError> {
        self.event().map_err(explained)
    }
}

/// The line, from 1.
fn line(position: &JsonReaderPosition) -> u64 {
    position.line_pos.map_or(0, |position| position.line) + 1
}

fn explained(error: ReaderError) -> RecordError {
    match error {
        ReaderError::SyntaxError(JsonSyntaxError { kind, location }) => {
            let column = location.line_pos.map_or(0, |position| position.column) + 1;
            RecordError::file(line(&location), format!("{} (column {column})", reason(kind)))
        }
        ReaderError::IoError { error, location } => RecordError::unreadable(line(&location), error),
        other => RecordError::file(1, other.to_string()),
    }
}

fn reason(kind: SyntaxErrorKind) -> &'static str {
    use SyntaxErrorKind as Kind;
    match kind {
        Kind::ExpectingMemberNameOrObjectEnd => {
            "invalid JSON: expected a name in straight double quotes (\")"
        }
        Kind::InvalidLiteral | Kind::MalformedJson | Kind::TrailingDataAfterLiteral => {
            "invalid JSON: expected a value; strings need straight double quotes (\")"
        }
        Kind::MissingComma => "invalid JSON: a comma is missing",
        Kind::MissingColon => "invalid JSON: a colon is missing",
        Kind::UnexpectedComma => "invalid JSON: unexpected comma",
        Kind::UnexpectedColon => "invalid JSON: unexpected colon",
        Kind::UnexpectedClosingBracket => "invalid JSON: unexpected closing bracket",
        Kind::MalformedNumber | Kind::TrailingDataAfterNumber => "invalid JSON: malformed number",
        Kind::IncompleteComment | Kind::BlockCommentNotClosed => {
            "invalid JSON: a comment is not closed"
        }
        Kind::NotEscapedControlCharacter => {
            "invalid JSON: line breaks, tabs and other control characters in a string need an escape, such as \\n"
        }
        Kind::UnknownEscapeSequence
        | Kind::MalformedEscapeSequence
        | Kind::UnpairedSurrogatePairEscapeSequence => "invalid JSON: invalid escape",
        Kind::IncompleteDocument => {
            "the document ends too early: it is cut off, or a quote or bracket is not closed"
        }
        _ => "invalid JSON",
    }
}

/// Whether a document that starts like this is JSON. YAML also uses braces and brackets but rarely
/// double-quotes its names, and TOML uses brackets for tables.
pub(crate) fn is_json(start: &[u8]) -> bool {
    // Treat curly quotes as JSON too, so that the JSON reader can report them as a mistake.
    const QUOTES: [&str; 4] = ["\"", "\u{201c}", "\u{201d}", "\u{201e}"];
    let begins = |text: &[u8], words: &[&str]| {
        text.is_empty() || words.iter().any(|word| text.starts_with(word.as_bytes()))
    };
    let start = without_comments(start);
    let mut inner = start;
    while let Some((b'[', rest)) = inner.split_first() {
        inner = without_comments(rest);
    }
    match inner.split_first() {
        Some((b'{', rest)) => {
            let rest = without_comments(rest);
            begins(rest, &QUOTES) || rest.starts_with(b"}")
        }
        _ if !start.starts_with(b"[") => false,
        Some((b']' | b'-' | b'0'..=b'9', _)) => true,
        _ => begins(inner, &QUOTES) || begins(inner, &["true", "false", "null"]),
    }
}

/// The text after initial blanks and comments.
fn without_comments(mut text: &[u8]) -> &[u8] {
    loop {
        text = text.trim_ascii_start();
        let end = match text {
            [b'/', b'/', ..] => memchr::memchr(b'\n', text),
            [b'/', b'*', ..] => memchr::memmem::find(text, b"*/").map(|end| end + 1),
            _ => return text,
        };
        let rest = end.and_then(|end| text.get(end + 1..));
        text = rest.unwrap_or_default();
    }
}
