//! `.env` files: NAME=VALUE lines as shells and dotenv libraries read them.

use std::io::BufRead;

use super::lines::{LineReader, MAX_LINE, too_long};
use super::{Reader, Record, RecordError};

/// A value, or the reason why it is invalid. An invalid value affects only its own record.
type ParsedValue = Result<String, &'static str>;

pub(super) struct Env<R> {
    lines: LineReader<R>,
}

impl<R: BufRead> Env<R> {
    pub(super) fn new(input: R) -> Self {
        Self { lines: LineReader::new(input) }
    }

    /// Reads a value that begins with a quote. As in a shell, it can have several parts:
    /// `'it'\''s'`.
    fn quoted(&mut self, start: &str, number: u64) -> Result<ParsedValue, RecordError> {
        let mut line = start.to_owned();
        let mut offset = 0;
        let mut value = String::new();
        // Keep reading after an invalid part, so that the next record starts after this value.
        let mut problem = None;

        loop {
            let rest = line.get(offset..).unwrap_or_default();
            if rest.starts_with('#') {
                return Ok(Err(
                    "# directly follows the closing quote: put a space before a comment, or move the # into the quotes",
                ));
            }
            if is_ignored(rest) {
                return Ok(problem.map_or(Ok(value), Err));
            }
            if let Some(quote) = rest.strip_prefix('\\').and_then(first_quote) {
                value.push(quote);
                offset += 2;
                continue;
            }
            let Some(quote) = first_quote(rest) else {
                return Ok(Err("unexpected text after the closing quote"));
            };

            offset += 1;
            let mut part = String::new();
            loop {
                let rest = line.get(offset..).unwrap_or_default();
                let end = closing_quote(rest, quote);
                part.push_str(rest.get(..end.unwrap_or(rest.len())).unwrap_or_default());
                if value.len() + part.len() > MAX_LINE {
                    let reason = format!("{}: is a quote missing?", too_long("this value"));
                    return Err(RecordError::file(number, reason));
                }
                if let Some(end) = end {
                    offset += end + 1;
                    break;
                }
                let Some(next) = self.lines.next()? else {
                    return Err(RecordError::file(number, "this value has no closing quote"));
                };
                next.text()?.clone_into(&mut line);
                offset = 0;
                part.push('\n');
            }

            match if quote == '"' { unescaped(&part) } else { Ok(part) } {
                Ok(part) => value.push_str(&part),
                Err(reason) => problem = problem.or(Some(reason)),
            }
        }
    }
}

impl<R: BufRead + Send> Reader for Env<R> {
    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        while let Some(line) = self.lines.next()? {
            let number = line.number;
            let text = line.text()?.to_owned();
            let Some((name, rest)) = assignment(&text) else {
                if is_ignored(&text) {
                    continue;
                }
                let reason = "expected NAME=VALUE; if this is not a .env file, pass --format";
                return Err(RecordError::record(number, reason));
            };
            let start = rest.trim_start();
            let value = if start.starts_with(['"', '\'']) {
                self.quoted(start, number)?
            } else {
                unquoted(rest)
            };
            return match value {
                Ok(value) => Ok(Some(Record {
                    key: name.into(),
                    value: value.into_bytes(),
                    line: number,
                    ..Record::default()
                })),
                Err(reason) => Err(RecordError::record(number, reason)),
            };
        }
        Ok(None)
    }
}

/// The quote that the text begins with.
fn first_quote(text: &str) -> Option<char> {
    text.chars().next().filter(|first| matches!(first, '"' | '\''))
}

/// Whether the text is blank or a comment.
fn is_ignored(text: &str) -> bool {
    let text = text.trim_start();
    text.is_empty() || text.starts_with('#')
}

/// Returns the name, and the text after the equals sign.
pub(super) fn assignment(line: &str) -> Option<(&str, &str)> {
    let line = line.trim_start();
    let exported = line.strip_prefix("export").map(str::trim_start);
    let line = exported.filter(|rest| rest.len() + 6 < line.len()).unwrap_or(line);
    let (name, value) = line.split_once('=')?;
    let name = name.trim_end();
    let is_name = |c: char| c.is_alphanumeric() || "_.-/".contains(c);
    let is_valid = !name.is_empty() && name.chars().all(is_name);
    is_valid.then_some((name, value))
}

/// Whether a comment may be meant as a value, like `#fff`, and unlike `## a comment`.
fn may_be_value(text: &str) -> bool {
    let word = text.trim_start_matches('#');
    text.starts_with('#') && word.starts_with(|c: char| !c.is_whitespace())
}

/// Reads a value without quotes. `text` must keep its leading blanks, because `#` begins a comment
/// only after a blank.
fn unquoted(text: &str) -> ParsedValue {
    let comment = text.match_indices('#').find(|(offset, _)| {
        let before = text.get(..*offset).unwrap_or_default();
        before.ends_with([' ', '\t'])
    });
    let (text, comment) = text.split_at(comment.map_or(text.len(), |(offset, _)| offset));
    let text = text.trim();
    if text.is_empty() && may_be_value(comment) {
        return Err(
            "the word after # could be its value or a comment: quote it if it is a value, or put a space after the # if it is a comment",
        );
    }
    if text.starts_with(['\u{201c}', '\u{201d}', '\u{201e}', '\u{2018}', '\u{2019}']) {
        return Err("its value begins with a curly quote: use straight quotes (\")");
    }
    if text.ends_with('\\') || text.starts_with("$'") {
        return Err(
            "its value uses syntax that only a shell understands: write it in double quotes",
        );
    }
    let mut after_backslash = text.match_indices('\\').filter_map(|(at, _)| text.get(at + 1..));
    if after_backslash.any(|rest| rest.starts_with([' ', '\t', '#', '$', '"', '\'', '\\'])) {
        return Err(
            "its value has a backslash that a shell removes and other programs keep: write the value in single quotes, exactly as it should be stored",
        );
    }
    check_literal(text)?;
    Ok(text.to_owned())
}

/// The position of the closing quote in one line of a quoted text.
fn closing_quote(line: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    line.find(|c: char| {
        let is_end = c == quote && !is_escaped;
        is_escaped = quote == '"' && c == '\\' && !is_escaped;
        is_end
    })
}

/// The value of a text between double quotes.
fn unescaped(text: &str) -> ParsedValue {
    let mut value = String::new();
    // `literal` is the value without escaped characters.
    let mut literal = String::new();
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        if c != '\\' {
            value.push(c);
            literal.push(c);
            continue;
        }
        match chars.next() {
            Some('n') => value.push('\n'),
            Some('r') => value.push('\r'),
            Some('t') => value.push('\t'),
            // The value continues on the next line.
            Some('\n') | None => {}
            Some(escaped @ ('"' | '\\' | '$' | '`')) => value.push(escaped),
            Some(other) => value.extend(['\\', other]),
        }
        literal.push(' ');
    }
    check_literal(&literal).map(|()| value)
}

/// Refuses variable and command substitutions, because some programs expand them and others do not.
fn check_literal(text: &str) -> Result<(), &'static str> {
    let mut after_dollar = text.split('$').skip(1);
    let is_variable =
        |rest: &str| rest.starts_with(|c: char| c.is_ascii_alphabetic() || "_{(".contains(c));
    if after_dollar.any(is_variable) || text.contains('`') {
        Err(
            "its value refers to a variable or a command, which import does not evaluate: write the result, or put the value in single quotes to keep it as it is",
        )
    } else if text.contains("$$") {
        Err(
            "its value has $$, which Docker Compose reads as one $ and other programs as two: write the value in single quotes, exactly as it should be stored",
        )
    } else {
        Ok(())
    }
}
