//! Regular expressions that are part of the source code.

use std::str::FromStr;

/// Compiles a constant pattern into a [`regex::Regex`] or a [`regex::bytes::Regex`].
///
/// # Panics
///
/// If the pattern is invalid. So it must contain no external input, and a test must reach it.
#[track_caller]
#[expect(clippy::expect_used, reason = "an invalid constant must not silently match nothing")]
pub fn constant_regex<R: FromStr<Err = regex::Error>>(pattern: &str) -> R {
    pattern.parse().expect("a constant regular expression should compile")
}
