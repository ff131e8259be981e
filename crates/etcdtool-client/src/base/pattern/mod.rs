//! Regular expressions and globs for keys and values, which need not be text.
//!
//! Both match characters. A byte that is not a part of valid UTF-8 counts as one character, so that
//! `.*` passes it.

mod constant;
mod glob;

use std::borrow::Cow;

use regex::bytes::{Regex, RegexBuilder};

pub use self::constant::constant_regex;
pub use self::glob::Glob;

/// The limit for a compiled expression, as in ripgrep: classes such as `\w` are large in Unicode.
const MAX_SIZE: usize = 100 << 20;
/// Invalid bytes are mapped to the last 256 Unicode code points, which are not used in normal text.
const INVALID_BYTES: u32 = 0x10_ff00;

/// A regular expression.
#[derive(Clone, Debug)]
pub struct Pattern {
    regex: Regex,
    /// Whether to match the raw bytes instead of decoded characters.
    is_raw: bool,
}

impl Pattern {
    /// Parses a regular expression. It matches raw bytes if it contains a byte escape above `\x7f`,
    /// or turns Unicode off.
    pub fn parse(text: &str) -> Result<Self, String> {
        let unpaired = text.replace(r"\\", "");
        let mut escapes = unpaired.split(r"\x").skip(1);
        let has_byte = escapes.any(|hex| hex.starts_with(|it: char| it.to_digit(16) >= Some(8)));
        let regex = RegexBuilder::new(text).unicode(!has_byte).size_limit(MAX_SIZE).build();
        Ok(Self {
            regex: regex.map_err(|error| error.to_string())?,
            // Also match a literal as raw bytes, because the result is the same and it is faster.
            is_raw: has_byte || text.contains("(?-u") || regex::escape(text) == text,
        })
    }

    pub fn matches(&self, bytes: &[u8]) -> bool {
        if self.is_raw {
            return self.regex.is_match(bytes);
        }
        self.regex.is_match(characters(bytes).as_bytes())
    }

    /// Whether it matches texts of every kind, as `done|` and `.*` do.
    pub fn matches_all(&self) -> bool {
        self.matches(b"") && samples().all(|sample| self.matches(sample.as_bytes()))
    }
}

/// Sample texts for detecting a pattern that matches everything. A selective pattern rejects at
/// least one of them.
fn samples() -> impl Iterator<Item = String> {
    let characters = (' '..='~').chain(['\0', '\t', 'ü', 'я', '中']);
    let long = characters.clone().collect::<String>().repeat(100);
    characters.map(String::from).chain([long])
}

fn characters(bytes: &[u8]) -> Cow<'_, str> {
    if let Ok(text) = str::from_utf8(bytes) {
        return text.into();
    }
    let mut text = String::with_capacity(2 * bytes.len());
    for chunk in bytes.utf8_chunks() {
        text += chunk.valid();
        for byte in chunk.invalid() {
            text.extend(char::from_u32(INVALID_BYTES + u32::from(*byte)));
        }
    }
    text.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expressions_match_characters_and_pass_other_bytes() {
        for (pattern, value, expected) in [
            ("M.ller", "Müller".as_bytes(), true),
            ("M..ller", "Müller".as_bytes(), false),
            ("(?i)ошибка", "ОШИБКА".as_bytes(), true),
            (r"\bcaf\b", "café".as_bytes(), false),
            ("^[üu]$", "ü".as_bytes(), true),
            ("foo.*bar", b"foo\xff\x00\xc3bar", true),
            ("(?i)ü.{2}x", b"\xc3\x9c\xe2\x82x", true),
            (r"[^\x00-\x7f]", b"\xff", true),
            (r"^\xff\x00", b"\xff\x00", true),
            (r"\xc3\xbc", "ü".as_bytes(), true),
            (r"(?i)ä|\\xff", "Ä".as_bytes(), true),
            ("^(?-u:.)$", b"\xff", true),
        ] {
            let found = Pattern::parse(pattern).unwrap().matches(value);
            assert_eq!(found, expected, "{pattern}");
        }
    }

    #[test]
    fn expressions_that_select_nothing_are_recognized() {
        for all in ["", "done|", "|x", ".*", "^", "^.*$", "(a)?", "x*"] {
            assert!(Pattern::parse(all).unwrap().matches_all(), "{all}");
        }
        for some in ["done", "^$", ".", "^[^x]*$", "^.{0,80}$", r"^\d*$"] {
            assert!(!Pattern::parse(some).unwrap().matches_all(), "{some}");
        }
    }
}
