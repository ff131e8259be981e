//! Completes the last word of an unfinished line. On each TAB, the scripts in `completions/` run
//! the program with [`REQUEST`] and the name of the shell before the words of the line.

mod bash;
mod cluster;
mod expand;
mod formats;
mod kube;
mod line;
mod outage;
mod source;

use std::ffi::OsString;

use clap_complete::engine::CompletionCandidate;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::exit;
use etcdtool_client::base::mode::Mode;

use self::expand::{Shell, Words, earlier_words};
use super::process::{Process, show_text};

const REQUEST: &str = "__complete";
/// Precedes the name of a shell whose script lets the shell complete paths. Other scripts get paths
/// as candidates.
const LEAVE_PATHS: &str = "--leave-paths";
/// The exit code that tells such a script that the word is a path.
const IS_PATH: u8 = 10;
/// Follows the name of a shell whose script passes the line as it was typed, and its last word.
const LINE: &str = "--line";
/// Follows the name of a shell whose script expands the words itself, but has failed to.
const UNEXPANDED: &str = "--unexpanded";

pub(super) fn is_requested(words: &[OsString]) -> bool {
    words.get(1).is_some_and(|word| word == REQUEST)
}

/// Prints one candidate per line. On an error, prints nothing at all.
pub(super) fn run(process: Process, mode: Mode) -> u8 {
    let mut arguments = process.words.into_iter().skip(2).peekable();
    let leaves_paths = arguments.next_if(|word| word == LEAVE_PATHS).is_some();
    let shell = arguments.next().unwrap_or_default();

    let mut is_path = false;
    let environment = &process.environment;
    let mut complete = |words, current| {
        let found = line::complete(words, current, leaves_paths, environment.clone(), mode);
        is_path = found.is_none();
        found.unwrap_or_default()
    };
    let lines = if shell == "bash" {
        bash::answer(arguments, environment, complete)
    } else {
        let given = if arguments.next_if(|word| word == LINE).is_some() {
            let shell = if shell == "fish" { Shell::Fish } else { Shell::Zsh };
            words_of_line(arguments, shell, environment)
        } else {
            let has_unexpanded = arguments.next_if(|word| word == UNEXPANDED).is_some();
            counted_words(arguments, has_unexpanded)
        };
        given.map(|(words, current)| with_help(&complete(words, current)))
    };

    match lines {
        _ if is_path => IS_PATH,
        Some(lines) => show_text(process.stdout, &lines),
        None => exit::USAGE,
    }
}

/// Returns the earlier words and the word at the cursor. The arguments are the line up to the
/// cursor, and that word without its quotes.
fn words_of_line(
    mut arguments: impl Iterator<Item = OsString>,
    shell: Shell,
    environment: &Environment,
) -> Option<(Words, OsString)> {
    let words = earlier_words(&arguments.next()?.to_string_lossy(), shell, environment);
    Some((words, arguments.next()?))
}

/// Returns the earlier words and the word at the cursor. The first argument counts the earlier
/// words, because PowerShell drops the last word if it is empty.
fn counted_words(
    mut arguments: impl Iterator<Item = OsString>,
    has_unexpanded: bool,
) -> Option<(Words, OsString)> {
    let count: usize = arguments.next()?.to_str()?.parse().ok()?;
    let earlier = arguments.by_ref().take(count).collect();
    Some((Words { earlier, has_unexpanded }, arguments.next().unwrap_or_default()))
}

/// Formats each candidate as a line with its value, a tab and its help.
fn with_help(candidates: &[CompletionCandidate]) -> String {
    let line = |candidate: &CompletionCandidate| {
        let help = candidate.get_help().map(ToString::to_string).unwrap_or_default();
        let help = help.lines().next().unwrap_or_default();
        Some(format!("{}\t{help}\n", candidate.get_value().to_str()?))
    };
    candidates.iter().filter_map(line).collect()
}
