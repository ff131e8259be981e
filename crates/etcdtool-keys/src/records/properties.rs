//! Java's `.properties` files.

use std::io::BufRead;

use super::detect::two_readings::check_guessed_property;
use super::lines::{LineReader, MAX_LINE, too_long};
use super::{Reader, Record, RecordError};

pub(super) struct Properties<R> {
    lines: LineReader<R>,
    /// Whether neither the file name nor the user has named this format.
    is_guessed: bool,
}

impl<R: BufRead> Properties<R> {
    pub(super) fn new(input: R, is_guessed: bool) -> Self {
        let lines = LineReader::new(input);
        Self { lines, is_guessed }
    }

    /// Reads a line together with its continuation lines, and returns its number and text. Comments
    /// cannot be continued.
    fn logical_line(&mut self) -> Result<Option<(u64, String)>, RecordError> {
        let mut text = String::new();
        let mut first = None;
        let mut size = 0;
        while let Some(line) = self.lines.next()? {
            let whole = line.text()?;
            if first.is_none() && matches!(whole, "#---" | "!---") {
                let reason = "Spring uses this line to separate documents, so profiles would be mixed up: import one document at a time, or delete the line";
                return Err(RecordError::file(line.number, reason));
            }
            let part = whole.trim_start_matches(is_blank);
            let is_comment = first.is_none() && part.starts_with(['#', '!']);
            if self.is_guessed && !is_comment {
                check_guessed_property(part, split(part).1, line.number)?;
            }
            let first = *first.get_or_insert(line.number);
            size += whole.len();
            if size > MAX_LINE {
                return Err(RecordError::file(first, too_long("this line with its continuations")));
            }
            let backslashes = part.len() - part.trim_end_matches('\\').len();
            let is_continued = backslashes % 2 == 1 && !is_comment;
            let length = part.len() - usize::from(is_continued);
            text.push_str(part.get(..length).unwrap_or_default());
            if !is_continued {
                return Ok(Some((first, text)));
            }
        }
        Ok(first.map(|first| (first, text)))
    }
}

impl<R: BufRead + Send> Reader for Properties<R> {
    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        while let Some((line, text)) = self.logical_line()? {
            if text.is_empty() || text.starts_with(['#', '!']) {
                continue;
            }
            let record = record(&text, line);
            return record.map(Some).map_err(|reason| RecordError::record(line, reason));
        }
        Ok(None)
    }
}

fn record(text: &str, line: u64) -> Result<Record, &'static str> {
    let (name, value) = split(text);
    if name.ends_with('\u{a0}') || value.starts_with('\u{a0}') {
        return Err(
            "there is a non-breaking space between the name and the value: replace it, or write \\u00a0 if it belongs to one of them",
        );
    }
    let key = unescaped(name)?.into_bytes();
    if key.is_empty() {
        return Err("its key is empty");
    }
    Ok(Record { key, value: unescaped(value)?.into_bytes(), line, ..Record::default() })
}

/// Returns name and value. The name ends at the first blank, `=` or `:` without a backslash before
/// it.
fn split(text: &str) -> (&str, &str) {
    let mut is_escaped = false;
    let end = text.find(|c: char| {
        let is_end = !is_escaped && (is_blank(c) || c == '=' || c == ':');
        is_escaped = c == '\\' && !is_escaped;
        is_end
    });
    let (name, rest) = text.split_at(end.unwrap_or(text.len()));
    let rest = rest.trim_start_matches(is_blank);
    let value = rest.trim_prefix(['=', ':']);
    (name, value.trim_start_matches(is_blank))
}

fn is_blank(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\x0c')
}

fn unescaped(text: &str) -> Result<String, &'static str> {
    const INVALID: &str = "invalid \\u escape";
    let mut units = Vec::new();
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        let c = match (c, c == '\\') {
            (c, false) => c,
            _ => match chars.next() {
                Some('u') => {
                    let (digits, rest) = chars.as_str().split_at_checked(4).ok_or(INVALID)?;
                    units.push(u16::from_str_radix(digits, 16).map_err(|_| INVALID)?);
                    chars = rest.chars();
                    continue;
                }
                Some('n') => '\n',
                Some('r') => '\r',
                Some('t') => '\t',
                Some('f') => '\x0c',
                Some(other) => other,
                None => break,
            },
        };
        units.extend_from_slice(c.encode_utf16(&mut [0; 2]));
    }
    String::from_utf16(&units).map_err(|_| INVALID)
}
