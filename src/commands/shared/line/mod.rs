//! Parses lines with clap as etcdctl's parser, cobra, would parse them: the command line, the
//! requests of `txn`, and the lines of `watch -i`. Errors exist in plain English and in etcdctl's
//! words.

mod cobra;
mod etcdctl_errors;
mod explain;
mod native_flags;
mod pasted_dash;
mod suggestions;
mod values;

use std::ffi::OsString;

use clap::error::{ContextKind, ErrorKind};
use clap::{Command as Grammar, CommandFactory, FromArgMatches};
use etcdtool_client::Error;
use etcdtool_client::base::exit;
use etcdtool_client::base::golang::boolean;
use etcdtool_client::base::mode::Mode;

use crate::settings::options::superfluous_words;

pub use self::cobra::{like_cobra, needs_value};
pub use self::etcdctl_errors::{command, text};
pub use self::explain::{explain, is_short, reason, switch_with_value};
pub use self::native_flags::with_flags_of;
pub use self::pasted_dash::dash_error;
pub use self::suggestions::suggestion;
pub use self::values::mark;

/// Parses a line of a transaction or of an interactive watch.
pub fn read_line<T: CommandFactory + FromArgMatches>(
    words: &mut Vec<OsString>,
    mode: Mode,
) -> Result<T, clap::Error> {
    values::mark(words, mode);
    let mut ignores = false;
    loop {
        let grammar = if ignores { ignoring(T::command()) } else { T::command() };
        let mut grammar = like_cobra(with_flags_of(mode, grammar), mode);
        let error = match grammar.try_get_matches_from_mut(words.iter()) {
            Ok(matches) => return T::from_arg_matches(&matches),
            Err(error) => error,
        };
        if !ignores && is_superfluous(&error, mode) {
            ignores = true;
        } else if let Some(position) = turned_off(&error, words) {
            words.remove(position);
        } else {
            return Err(error);
        }
    }
}

/// Whether the error is about an extra argument that the drop-in must ignore, as most etcdctl
/// commands do.
pub fn is_superfluous(error: &clap::Error, mode: Mode) -> bool {
    if mode.is_native() || error.kind() != ErrorKind::UnknownArgument {
        return false;
    }
    text(error, ContextKind::InvalidArg).is_some_and(|word| !word.starts_with('-'))
        && !etcdctl_errors::refuses_more_arguments(error)
}

/// The grammar with commands that ignore additional arguments.
pub fn ignoring(grammar: Grammar) -> Grammar {
    if grammar.has_subcommands() {
        return grammar.mut_subcommands(ignoring);
    }
    let words = superfluous_words();
    let position = grammar.get_positionals().count();
    let last = grammar.get_positionals().find(|arg| arg.is_last_set());
    match last.map(|last| (last.get_id().clone(), last.is_required_set())) {
        None => grammar.arg(words),
        // Insert the ignored words before the `--` argument, because the words after the separator
        // must still be parsed.
        Some((last, false)) => {
            grammar.arg(words.index(position)).mut_arg(last, |last| last.index(position + 1))
        }
        Some((_, true)) => grammar,
    }
}

/// After an argument conflict, finds a switch that `=false` turns off, so that the caller can
/// remove it and parse again.
pub fn turned_off(error: &clap::Error, words: &[OsString]) -> Option<usize> {
    if error.kind() != ErrorKind::ArgumentConflict {
        return None;
    }
    let value = |word: &OsString| {
        let (_, value) = word.to_str()?.strip_prefix("--")?.split_once('=')?;
        boolean::parse(value)
    };
    let mut options = words.iter().take_while(|word| *word != "--");
    let position = options.clone().position(|word| value(word) == Some(false))?;
    let name = |word: &OsString| word.to_str()?.split('=').next().map(str::to_owned);
    let switch = words.get(position).and_then(name)?;
    // The last occurrence of a switch wins, so remove earlier ones first.
    let first = options.position(|word| name(word).as_ref() == Some(&switch))?;
    Some(first.min(position))
}

/// etcdctl's message and exit code for an invalid request in a transaction; `None` if etcdctl
/// reports the whole line as invalid.
pub fn request_error(error: &clap::Error, words: &[OsString]) -> Option<(String, u8)> {
    let words = lossy(words);
    let code = etcdctl_code(error, &words);
    let is_line_invalid =
        error.kind() == ErrorKind::MissingRequiredArgument || code == exit::etcdctl::ERROR;
    let message = etcdctl_errors::message(error, &words)?;
    (!is_line_invalid).then_some((message, code))
}

/// etcdctl's message for this clap error, if it has one.
pub fn etcdctl_message(error: &clap::Error, words: &[OsString]) -> Option<String> {
    etcdctl_errors::message(error, &lossy(words))
}

pub fn nothing_after_separator() -> Error {
    Error::usage("bad number of arguments (found separator --, but no commands)")
}

fn lossy(words: &[OsString]) -> Vec<String> {
    words.iter().map(|word| word.to_string_lossy().into_owned()).collect()
}

fn etcdctl_code(error: &clap::Error, words: &[String]) -> u8 {
    let argument = text(error, ContextKind::InvalidArg).unwrap_or_default();
    match error.kind() {
        _ if etcdctl_errors::is_counted_by_cobra(error)
            || etcdctl_errors::lacks_value(error, words) =>
        {
            exit::etcdctl::ERROR
        }
        ErrorKind::MissingRequiredArgument
        | ErrorKind::ArgumentConflict
        | ErrorKind::TooManyValues
        | ErrorKind::WrongNumberOfValues => exit::etcdctl::BAD_ARGS,
        ErrorKind::UnknownArgument
            if etcdctl_errors::refuses_more_arguments(error) && !argument.starts_with('-') =>
        {
            exit::etcdctl::BAD_ARGS
        }
        // cobra refuses an unknown flag before etcdctl checks its value.
        ErrorKind::UnknownArgument => exit::etcdctl::ERROR,
        _ if etcdctl_errors::is_number(&argument) => exit::etcdctl::BAD_ARGS,
        _ if etcdctl_errors::is_checked(&argument) => exit::etcdctl::BAD_FEATURE,
        _ => exit::etcdctl::ERROR,
    }
}
