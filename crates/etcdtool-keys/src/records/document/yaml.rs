//! YAML.

use std::borrow::Cow;
use std::io::{self, BufRead};
use std::str::from_utf8;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, Mutex, PoisonError};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcdtool_client::base::yaml::{CURLY_QUOTES, is_like_comment};
use serde_saphyr::granit_parser::{BufferedInput, Event as YamlEvent, Parser, ScalarStyle, Tag};

use super::{Document, Event, Scalar};
use crate::records::RecordError;

pub(super) struct Yaml<R: BufRead> {
    parser: Parser<'static, BufferedInput<Chars<R>>>,
    input: Arc<InputState>,
    /// For each open map, whether a name comes next; `None` for an open list.
    open: Vec<Option<bool>>,
}

/// The facts about the input. They are shared, because the parser owns the character iterator.
#[derive(Default)]
struct InputState {
    /// The I/O error that ended the input.
    failure: Mutex<Option<io::Error>>,
    /// The last line with a no-break space; 0 if there is none.
    no_break_space: AtomicU64,
}

impl<R: BufRead> Yaml<R> {
    pub(super) fn new(input: R) -> Self {
        let state = Arc::default();
        let chars =
            Chars { input, part: String::new(), offset: 0, line: 1, state: Arc::clone(&state) };
        Self { parser: Parser::new_from_iter(chars), input: state, open: Vec::new() }
    }

    fn event(&mut self, event: YamlEvent<'_>) -> Result<Option<Event>, String> {
        let is_name = self.open.last().copied().flatten() == Some(true);
        let event = match event {
            YamlEvent::MappingStart { .. } | YamlEvent::SequenceStart { .. } if is_name => {
                return Err("a map or a list can't be a name".to_owned());
            }
            YamlEvent::MappingStart { tag: None, .. } => Event::Map,
            YamlEvent::SequenceStart { tag: None, .. } => Event::List,
            YamlEvent::MappingStart { .. } | YamlEvent::SequenceStart { .. } => {
                return Err("tags on a map or a list are not supported".to_owned());
            }
            YamlEvent::MappingEnd { .. } | YamlEvent::SequenceEnd { .. } => Event::End,
            YamlEvent::Alias { .. } => return Err("aliases are not supported".to_owned()),
            YamlEvent::Scalar { value, style, tag, .. } => {
                let is_plain = matches!(style, ScalarStyle::Plain { .. }) && tag.is_none();
                if is_plain {
                    check_plain(&value, is_name)?;
                }
                let mut bytes = bytes(value, tag.as_deref())?;
                // The parser reports a blank value as `~`, which would look like a deliberate null.
                if is_plain
                    && !is_name
                    && matches!(style, ScalarStyle::Plain { implicit: true, .. })
                {
                    bytes.clear();
                }
                if is_name { Event::Name(bytes) } else { Event::Scalar(Scalar { bytes, is_plain }) }
            }
            _ => return Ok(None),
        };

        if event == Event::End {
            self.open.pop();
        }
        if let (Some(Some(is_name_next)), false) = (self.open.last_mut(), event == Event::End) {
            *is_name_next = !*is_name_next;
        }
        match event {
            Event::Map => self.open.push(Some(true)),
            Event::List => self.open.push(None),
            _ => {}
        }
        Ok(Some(event))
    }

    fn failure(&self) -> Option<io::Error> {
        let mut failure = self.input.failure.lock().unwrap_or_else(PoisonError::into_inner);
        failure.take()
    }
}

impl<R: BufRead + Send> Document for Yaml<R> {
    fn next(&mut self) -> Result<Option<(Event, u64)>, RecordError> {
        loop {
            let next = self.parser.next();
            let position = match &next {
                Some(Ok((_, span))) => span.start,
                Some(Err(error)) => *error.marker(),
                None => return Ok(None),
            };
            let line = u64::try_from(position.line()).unwrap_or(u64::MAX);
            if let Some(error) = self.failure() {
                return Err(RecordError::unreadable(line, error));
            }
            let event = match next {
                Some(Ok((event, _))) => self.event(event),
                Some(Err(error)) => Err(match self.input.no_break_space.load(Relaxed) {
                    0 => format!("invalid YAML: {}", error.info()),
                    line => format!(
                        "invalid YAML: {}; line {line} contains a non-breaking space, which YAML does not treat as white space",
                        error.info()
                    ),
                }),
                None => Ok(None),
            };
            if let Some(event) = event.map_err(|reason| RecordError::file(line, reason))? {
                return Ok(Some((event, line)));
            }
        }
    }
}

/// Refuses merges and likely mistakes: comments of other languages, and curly quotes.
fn check_plain(text: &str, is_name: bool) -> Result<(), String> {
    if is_name && text == "<<" {
        return Err("merges are not supported: write out the fields, or put quotes around << if it is a name".to_owned());
    }
    if is_name && is_like_comment(text) {
        return Err(
            "a name looks like a comment: YAML comments begin with #, and names that begin with // or /* need quotes"
                .to_owned(),
        );
    }
    let is_quoted = text.starts_with(CURLY_QUOTES) && (is_name || text.ends_with(CURLY_QUOTES));
    if is_quoted {
        Err("YAML does not treat curly quotes as quotes: use straight quotes (\"); if the curly quotes are part of the text, put straight quotes around them".to_owned())
    } else {
        Ok(())
    }
}

fn bytes(text: Cow<'_, str>, tag: Option<&Tag>) -> Result<Vec<u8>, String> {
    // `is_yaml_core_schema` would be false for `!!binary`.
    let name = tag.map(|tag| tag.suffix_in_namespace("tag:yaml.org,2002:").unwrap_or_default());
    match name.as_deref() {
        None | Some("str") => Ok(text.into_owned().into_bytes()),
        Some("binary") => {
            let digits: String = text.split_ascii_whitespace().collect();
            let bytes = STANDARD.decode(digits);
            bytes.map_err(|error| format!("invalid base64: {error}"))
        }
        Some(_) => Err("only the !!str and !!binary tags are supported".to_owned()),
    }
}

/// The characters of a decoded text up to its end or an error.
struct Chars<R> {
    input: R,
    part: String,
    offset: usize,
    /// The line of the next character.
    line: u64,
    state: Arc<InputState>,
}

impl<R: BufRead> Chars<R> {
    /// Reads the next part; false at the end.
    fn refill(&mut self) -> io::Result<bool> {
        self.offset = 0;
        self.part.clear();
        let bytes = self.input.fill_buf()?;
        // The decoder never splits a character, so each buffer is valid UTF-8.
        self.part.push_str(from_utf8(bytes).unwrap_or_default());
        let read = bytes.len();
        self.input.consume(read);
        Ok(read > 0)
    }
}

impl<R: BufRead> Iterator for Chars<R> {
    type Item = char;

    fn next(&mut self) -> Option<char> {
        if self.offset == self.part.len() {
            match self.refill() {
                Ok(true) => {}
                Ok(false) => return None,
                Err(error) => {
                    *self.state.failure.lock().unwrap_or_else(PoisonError::into_inner) =
                        Some(error);
                    return None;
                }
            }
        }
        let next = self.part.get(self.offset..)?.chars().next()?;
        self.offset += next.len_utf8();
        match next {
            '\n' => self.line += 1,
            '\u{a0}' => self.state.no_break_space.store(self.line, Relaxed),
            _ => {}
        }
        Some(next)
    }
}
