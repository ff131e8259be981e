//! Completes the last word of an unfinished line. On each TAB, the scripts in `completions/` run
//! the program with [`REQUEST`] and the name of the shell before the words of the line.

mod bash;
mod cluster;
mod formats;
mod kube;
mod line;
mod outage;
mod source;

use std::ffi::OsString;

use clap_complete::engine::CompletionCandidate;
use etcdtool_client::base::exit;
use etcdtool_client::base::mode::Mode;

use super::process::{Process, show_text};

const REQUEST: &str = "__complete";
/// Precedes the name of a shell whose script lets the shell complete paths. Other scripts get paths
/// as candidates.
const LEAVE_PATHS: &str = "--leave-paths";
/// The exit code that tells such a script that the word is a path.
const IS_PATH: u8 = 10;

pub(super) fn is_requested(words: &[OsString]) -> bool {
    words.get(1).is_some_and(|word| word == REQUEST)
}

/// Prints one candidate per line. On an error, prints nothing at all.
pub(super) fn run(process: Process, mode: Mode) -> u8 {
    let mut arguments = process.words.into_iter().skip(2).peekable();
    let leaves_paths = arguments.next_if(|word| word == LEAVE_PATHS).is_some();
    let shell = arguments.next().unwrap_or_default();

    let mut is_path = false;
    let complete = |words| {
        let found = line::complete(words, leaves_paths, process.environment, mode);
        is_path = found.is_none();
        found.unwrap_or_default()
    };
    let lines = if shell == "bash" {
        bash::answer(arguments, complete)
    } else {
        words(arguments).map(complete).map(|found| with_help(&found))
    };

    match lines {
        _ if is_path => IS_PATH,
        Some(lines) => show_text(process.stdout, &lines),
        None => exit::USAGE,
    }
}

/// Returns the words up to the cursor. The first argument counts the words before the last one,
/// because PowerShell drops the last word if it is empty.
fn words(mut arguments: impl Iterator<Item = OsString>) -> Option<Vec<OsString>> {
    let count: usize = arguments.next()?.to_str()?.parse().ok()?;
    let mut words: Vec<_> = arguments.take(count.checked_add(1)?).collect();
    if words.len() == count {
        words.push(OsString::new());
    }
    Some(words)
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
