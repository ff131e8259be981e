//! Reports a typographic dash before a flag on the command line.

use std::ffi::OsString;

use etcdtool_client::Error;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::mode::Mode;

use super::grammar::grammar_for;
use crate::commands::shared::line::dash_warning;

pub(super) fn warning(words: &[OsString], mode: Mode) -> Option<String> {
    if !mode.is_native() {
        return None;
    }
    dash_warning(words, || grammar_for(words, mode))
}

/// Replaces the hint of a usage error, which would build on the misread line.
pub(super) fn correct_hint(error: Error, words: &[OsString], mode: Mode) -> Error {
    match warning(words, mode) {
        Some(hint) if error.kind() == Kind::Usage => error.hint(hint),
        _ => error,
    }
}
