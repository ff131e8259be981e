//! Filters for keys and values.

use std::ffi::OsString;

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use fast_glob::glob_match;
use regex::bytes::Regex;

use super::pattern;
use crate::base::error::{Error, Result};
use crate::base::printable;
use crate::client::Pair;
use crate::client::request::KeyRange;

/// Options that select keys of a range as they arrive.
#[derive(Args, Clone, Debug, Default)]
pub struct FilterOptions {
    /// Only keys that match GLOB, such as 'jobs/*/state'
    #[arg(long = "match", value_name = "GLOB", value_parser = OsStringValueParser::new().try_map(Glob::parse))]
    glob: Option<Glob>,
    /// Only keys with a value that matches REGEX
    #[arg(long, value_name = "REGEX", value_parser = pattern)]
    grep: Option<Regex>,
}

impl FilterOptions {
    pub fn is_empty(&self) -> bool {
        self.glob.is_none() && self.grep.is_none()
    }

    /// Whether it accepts every key, as with a variable that is not set: `--grep "$PATTERN"`, `--match "$START**"`.
    pub fn accepts_all(&self) -> bool {
        self.glob.as_ref().is_none_or(|glob| glob.0 == "**")
            && self.grep.as_ref().is_none_or(|it| it.as_str().is_empty())
    }

    pub fn needs_values(&self) -> bool {
        self.grep.is_some()
    }

    /// Refuses a pattern that cannot match the only key of the range.
    pub fn check_range(&self, range: &KeyRange) -> Result<()> {
        match &self.glob {
            Some(glob) if range.is_single() && !glob.matches(range.key()) => {
                let key = printable(range.key());
                let message = format!("--match selects none of the keys: '{key}' is a single key");
                Err(Error::usage(message).hint("add --prefix to search the keys below it"))
            }
            _ => Ok(()),
        }
    }

    pub fn accepts(&self, pair: &Pair<'_>) -> bool {
        self.glob.as_ref().is_none_or(|glob| glob.matches(pair.key))
            && self
                .grep
                .as_ref()
                .is_none_or(|grep| grep.is_match(pair.value))
    }
}

/// A pattern for keys.
#[derive(Clone, Debug)]
pub struct Glob(OsString);

impl Glob {
    fn matches(&self, key: &[u8]) -> bool {
        glob_match(self.0.as_encoded_bytes(), key)
    }

    /// Refuses open brackets, with which it would match nothing.
    pub fn parse(glob: OsString) -> std::result::Result<Self, &'static str> {
        let (mut braces, mut is_class, mut is_escaped) = (0, false, false);
        for byte in glob.as_encoded_bytes() {
            match byte {
                _ if std::mem::take(&mut is_escaped) => {}
                b'\\' => is_escaped = true,
                b']' => is_class = false,
                _ if is_class => {}
                b'[' => is_class = true,
                b'{' => braces += 1,
                b'}' if braces > 0 => braces -= 1,
                _ => {}
            }
        }
        match (is_class, braces) {
            (false, 0) => Ok(Self(glob)),
            (true, _) => Err("a [ has no ]"),
            _ => Err("a { has no }"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_with_open_brackets_are_refused() {
        for right in [
            "app/*",
            "[a-c]?",
            "{a,b{c,d}}/**",
            r"\[a",
            "[{]",
            r"\{",
            "a}",
        ] {
            assert!(Glob::parse(right.into()).is_ok(), "{right}");
        }
        for wrong in ["app/[", "{a", "[a", r"[a\]"] {
            assert!(Glob::parse(wrong.into()).is_err(), "{wrong}");
        }
    }
}
