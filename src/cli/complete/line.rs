//! Finds the command in an unfinished line, and completes the last word with clap's engine.

use std::ffi::{OsStr, OsString};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use clap::{Arg, Command as Grammar, ValueHint};
use clap_complete::engine::{ArgValueCompleter, CompletionCandidate, complete as complete_word};
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;

use super::expand::Words;
use super::formats::with_formats;
use super::source::UnfinishedLine;
use crate::cli::parse::grammar::grammar_for;
use crate::cli::parse::placement::{command_first, subcommand};
use crate::commands::local::help::topics::PAGES;
use crate::settings::options::Candidates;

/// The candidates for the `current` word. With `leaves_paths`, returns `None` for a path.
pub(super) fn complete(
    words: Words,
    current: OsString,
    leaves_paths: bool,
    environment: Environment,
    mode: Mode,
) -> Option<Vec<CompletionCandidate>> {
    let Words { earlier: mut words, has_unexpanded } = words;
    let is_help = words.get(1).is_some_and(|word| word == "help");
    if is_help {
        // `help` takes command names, so complete the line as if `help` were not there.
        words.remove(1);
    }

    let takes_topic = is_help && words.len() == 1 && mode.is_native();
    let (mut grammar, mut words) = command_in(&words, mode);
    if takes_topic {
        grammar = with_pages(grammar);
    }

    // clap's engine would give the words after `--` to an earlier argument.
    let is_in_command = words.iter().any(|word| word == "--")
        && grammar.get_arguments().any(|it| it.is_last_set() && takes_path(it));
    if leaves_paths && is_in_command {
        return None;
    }

    let source = Arc::new(UnfinishedLine {
        grammar: grammar.clone(),
        words: words.clone(),
        has_unexpanded,
        environment,
        mode,
    });
    let mut grammar = grammar.mut_args(|argument| with_candidates(argument, &source));
    let is_path = Arc::new(AtomicBool::new(false));
    if leaves_paths {
        grammar = grammar.mut_args(|argument| noting_path(argument, &is_path));
    }

    let index = words.len();
    // After one dash, the engine would offer short flags instead of long ones.
    let is_dash = current == "-";
    words.push(if is_dash { "--".into() } else { current.clone() });
    let folder = std::env::current_dir().ok();
    let found = complete_word(&mut grammar, words, index, folder.as_deref());
    let mut found = found.unwrap_or_default();

    found.retain(|candidate| {
        let value = candidate.get_value();
        let is_flag = value.as_encoded_bytes().starts_with(b"-");
        let is_needless = current.is_empty() || candidate.is_hide_set();
        !(is_flag && is_needless) && is_one_line(value)
    });
    if found.is_empty() && is_path.load(Ordering::Relaxed) { None } else { Some(found) }
}

/// Lets an argument that takes a path set `is_path`, instead of offering files.
fn noting_path(argument: Arg, is_path: &Arc<AtomicBool>) -> Arg {
    if !takes_path(&argument) {
        return argument;
    }
    let is_path = Arc::clone(is_path);
    argument.add(ArgValueCompleter::new(move |typed: &OsStr| {
        is_path.fetch_or(!typed.as_encoded_bytes().starts_with(b"-"), Ordering::Relaxed);
        Vec::new()
    }))
}

/// Whether the value is a path, or often has one, as do settings and the words of a command.
fn takes_path(argument: &Arg) -> bool {
    use ValueHint::{AnyPath, DirPath, FilePath};

    let names = argument.get_value_names().unwrap_or_default();
    matches!(argument.get_value_hint(), AnyPath | DirPath | FilePath)
        || names.iter().any(|name| {
            ["FILE", "DIR", "PATH", "COMMAND", "FILTER", "KEY=VALUE"].contains(&name.as_str())
        })
}

/// Whether a shell can insert the value. Keys can be any bytes.
fn is_one_line(value: &OsStr) -> bool {
    let value = value.to_str().filter(|value| !value.is_empty());
    value.is_some_and(|value| !value.contains(char::is_control))
}

/// Returns the grammar of the innermost command in the line, and the words after its name. clap's
/// engine cannot do this: it would build all commands, and it misses abbreviated names and names
/// after flags.
fn command_in(words: &[OsString], mode: Mode) -> (Grammar, Vec<OsString>) {
    let root = grammar_for(words, mode);
    let words = command_first(&root, words, mode);
    let mut command = &root;
    let mut inherited = Vec::new();
    let mut path = Vec::new();
    let mut rest = words.get(1..).unwrap_or_default();
    while let Some((name, others)) = rest.split_first()
        && let Some(found) = subcommand(command, name)
    {
        inherited.extend(command.get_arguments().filter(|it| it.is_global_set()));
        (command, rest) = (found, others);
        path.push(command.get_name());
    }
    let subcommands = command.get_subcommands().filter(|it| !it.is_hide_set());
    let arguments = command.get_arguments().chain(inherited);
    let path = path.join(" ");
    let grammar = Grammar::new(mode.program())
        .args(arguments.map(|it| with_formats(it.clone(), &path, rest)))
        .groups(command.get_groups().cloned())
        .subcommands(subcommands.map(without_arguments))
        .disable_help_subcommand(true);
    let words = [&[mode.program().into()], rest].concat();
    (grammar, words)
}

/// Offers the pages of the manual like commands. A page with the name of a command is skipped,
/// because clap forbids duplicates.
fn with_pages(mut grammar: Grammar) -> Grammar {
    for page in PAGES {
        if grammar.find_subcommand(page.name).is_none() {
            grammar = grammar.subcommand(Grammar::new(page.name).about(page.summary));
        }
    }
    grammar
}

fn without_arguments(command: &Grammar) -> Grammar {
    let about = command.get_about().cloned().unwrap_or_default();
    Grammar::new(command.get_name().to_owned()).about(about)
}

fn with_candidates(argument: Arg, source: &Arc<UnfinishedLine>) -> Arg {
    let Some(&candidates) = argument.get::<Candidates>() else {
        return argument;
    };
    let source = Arc::clone(source);
    let is_positional = argument.is_positional();
    argument.add(ArgValueCompleter::new(move |typed: &OsStr| {
        let typed = typed.to_str().unwrap_or_default();
        // clap's engine also calls a positional argument's completer for a flag, so ignore words
        // that begin with a dash.
        if is_positional && typed.starts_with('-') {
            Vec::new()
        } else {
            source.find(candidates, typed)
        }
    }))
}
