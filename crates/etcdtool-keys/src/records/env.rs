//! `.env` files: NAME=VALUE lines as shells and dotenv libraries read them.

use std::io::BufRead;

use super::lines::LineReader;
use super::{FileWarning, FirstFew, ReadOptions, Reader, Record, RecordError};

/// A value, or the reason why it is invalid. An invalid value affects only its own record.
type ParsedValue = Result<String, &'static str>;

pub(super) struct Env<R> {
    lines: LineReader<R>,
    /// Whether only the content suggests this format. It can then be another configuration file, in
    /// which `color = #fff` has a value.
    is_guessed: bool,
    /// The lines whose value is empty because a word such as `#fff` was read as a comment.
    emptied_lines: FirstFew,
}

impl<R: BufRead> Env<R> {
    pub(super) fn new(input: R, options: &ReadOptions) -> Self {
        let name = options.name.file_name().unwrap_or_default().to_string_lossy();
        let is_named = name.split('.').skip(1).any(|part| part.eq_ignore_ascii_case("env"));
        Self {
            lines: LineReader::new(input),
            is_guessed: options.format.is_none() && !is_named,
            emptied_lines: FirstFew::default(),
        }
    }

    /// Reads a value that begins with a quote. As in a shell, it can have several parts:
    /// `'it'\''s'`.
    fn quoted(&mut self, start: &str, number: u64) -> Result<ParsedValue, RecordError> {
        let mut text = start.to_owned();
        let mut parsed_bytes = 0;
        // Keep reading after an invalid part, so that the next record starts after this value.
        let mut parts: Vec<ParsedValue> = Vec::new();

        loop {
            let rest = text.get(parsed_bytes..).unwrap_or_default();
            if is_ignored(rest) {
                return Ok(parts.into_iter().collect());
            }

            if let Some((quote, after)) = rest.strip_prefix('\\').and_then(strip_quote) {
                parts.push(Ok(quote.to_string()));
                parsed_bytes = text.len() - after.len();
                continue;
            }

            let Some((quote, inside)) = strip_quote(rest) else {
                return Ok(Err("something follows the closing quote"));
            };
            if let Some((part, after)) = closed(inside, quote) {
                parts.push(part);
                parsed_bytes = text.len() - after.len();
            } else {
                self.read_to_quote(&mut text, quote, number)?;
            }
        }
    }

    /// Appends lines until one contains `quote`. This avoids parsing the value again after every
    /// line, which would be slow.
    fn read_to_quote(
        &mut self,
        rest: &mut String,
        quote: char,
        number: u64,
    ) -> Result<(), RecordError> {
        while let Some(line) = self.lines.next()? {
            let text = line.text()?;
            rest.push('\n');
            rest.push_str(text);
            if text.contains(quote) {
                return Ok(());
            }
        }
        Err(RecordError::file(number, "this value has no closing quote"))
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
                return Err(RecordError::record(number, "expected NAME=VALUE"));
            };
            let start = rest.trim_start();
            let value = if start.starts_with(['"', '\'']) {
                self.quoted(start, number)?
            } else if self.is_guessed && is_hash_word(start) {
                unquoted(start)
            } else {
                unquoted(rest)
            };

            // Keep only the line's number, because the word may be a password.
            if value.as_ref().is_ok_and(String::is_empty) && may_be_value(start) {
                self.emptied_lines.add(|| number.to_string());
            }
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

    fn warning(&self) -> Option<FileWarning> {
        let lines = &self.emptied_lines;
        (lines.count() > 0).then(|| FileWarning::ValuesAsComments(lines.clone()))
    }
}

/// Returns the quote that the text begins with, and the text after it.
fn strip_quote(text: &str) -> Option<(char, &str)> {
    let after = text.strip_prefix(['"', '\''])?;
    Some((text.chars().next()?, after))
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

/// Whether the text begins like `#fff`, and not like `# a comment`.
fn is_hash_word(text: &str) -> bool {
    let word = text.strip_prefix('#').unwrap_or_default();
    word.starts_with(|c: char| !c.is_whitespace())
}

/// Whether a comment may be meant as a value, like `#fff`, and unlike `## a comment`.
fn may_be_value(comment: &str) -> bool {
    is_hash_word(comment)
        && comment.trim_start_matches('#').starts_with(|c: char| !c.is_whitespace())
}

/// Reads a value without quotes. `text` must keep its leading blanks, because `#` begins a comment
/// only after a blank.
fn unquoted(text: &str) -> ParsedValue {
    let comment = text.match_indices('#').find(|(offset, _)| {
        let before = text.get(..*offset).unwrap_or_default();
        before.ends_with([' ', '\t'])
    });
    let text = text.get(..comment.map_or(text.len(), |(offset, _)| offset));
    let text = text.unwrap_or_default().trim();
    if text.starts_with(['\u{201c}', '\u{201d}', '\u{201e}', '\u{2018}', '\u{2019}']) {
        return Err("its value begins with a curly quote: write straight ones (\")");
    }
    if text.ends_with('\\') || text.starts_with("$'") {
        return Err("its value is in a form that only a shell reads: write it in double quotes");
    }
    check_literal(text)?;
    Ok(text.to_owned())
}

/// Returns the value before the closing quote, and the text after it; none if the quote is not
/// closed here.
fn closed(text: &str, quote: char) -> Option<(ParsedValue, &str)> {
    if quote == '\'' {
        let (value, after) = text.split_once(quote)?;
        return Some((Ok(value.to_owned()), after));
    }

    let mut value = String::new();
    // `literal` is the value without escaped characters.
    let mut literal = String::new();
    let mut chars = text.chars();
    loop {
        match chars.next()? {
            '"' => {
                let value = check_literal(&literal).map(|()| value);
                return Some((value, chars.as_str()));
            }
            '\\' => {
                match chars.next()? {
                    'n' => value.push('\n'),
                    'r' => value.push('\r'),
                    't' => value.push('\t'),
                    // The value continues on the next line.
                    '\n' => {}
                    escaped @ ('"' | '\\' | '$' | '`') => value.push(escaped),
                    other => value.extend(['\\', other]),
                }
                literal.push(' ');
            }
            other => {
                value.push(other);
                literal.push(other);
            }
        }
    }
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
    } else {
        Ok(())
    }
}
