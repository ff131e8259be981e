//! Builds the clap grammar. Usually it contains only the command being run, because building all
//! commands takes longer than running a short one.

use std::ffi::OsString;

use clap::{Args, Command as Grammar};
use etcdtool_client::base::mode::Mode;

use super::placement::first_argument;
use super::words::find;
use super::yes::with_yes;
use crate::cli::groups::rows;
use crate::cli::row::{Origin, Row};
use crate::commands::shared::line::with_flags_of;
use crate::settings::options::GlobalOptions;
use crate::settings::table::{self, Setting};

/// Flags that the drop-in refuses.
const OUR_FLAGS: &[&str] = &["config", "confirm_context", "context", "identity", "via"];

/// The grammar with all commands.
pub(in crate::cli) fn whole(mode: Mode) -> Grammar {
    root(mode).subcommands(available(mode).map(|row| build(row, mode)))
}

/// The grammar with only the command that the line names, or with all commands if it names none.
pub(in crate::cli) fn grammar_for(words: &[OsString], mode: Mode) -> Grammar {
    let root = root(mode);
    match command_in(words, &root, mode) {
        Some(row) => root.subcommand(build(row, mode)),
        None => whole(mode),
    }
}

/// The smallest grammar that can parse a valid line: its command, and only the settings and
/// subcommands that the line may name. clap copies every setting's flag into each subcommand, which
/// takes longer than running a short command.
pub(in crate::cli) fn shortest_for(words: &[OsString], mode: Mode) -> Option<Grammar> {
    let root = root_with(|setting| setting.may_be_in(words), mode);
    let row = command_in(words, &root, mode)?;
    let command = build(row, mode).mut_subcommands(|below| {
        if may_be_named(&below, words) { below } else { Grammar::new(below.get_name().to_owned()) }
    });
    Some(root.subcommand(command))
}

/// Whether one of the words may be the command's name, which can be abbreviated.
fn may_be_named(command: &Grammar, words: &[OsString]) -> bool {
    command.get_all_aliases().chain([command.get_name()]).any(|name| {
        let name = name.as_bytes();
        words.iter().map(|word| word.as_encoded_bytes()).any(|word| name.starts_with(word))
    })
}

/// The program with the options that every command takes, without any command.
pub(in crate::cli) fn root(mode: Mode) -> Grammar {
    root_with(|_| true, mode)
}

fn root_with(has_flag: impl Fn(&Setting) -> bool, mode: Mode) -> Grammar {
    let root = Grammar::new(mode.program()).args(table::flags(has_flag));
    let root = GlobalOptions::augment_args(root)
        .version(env!("CARGO_PKG_VERSION"))
        .about("One tool for etcd: keys, watches, leases, members, users, maintenance")
        .infer_subcommands(true)
        .subcommand_required(true)
        .disable_help_subcommand(true)
        .arg_required_else_help(true);
    if mode.is_native() {
        return root;
    }
    let root = root.bin_name(mode.program());
    root.mut_args(
        |flag| {
            if OUR_FLAGS.contains(&flag.get_id().as_str()) { flag.hide(true) } else { flag }
        },
    )
}

/// The top-level commands that exist in this mode.
fn available(mode: Mode) -> impl Iterator<Item = &'static Row> {
    rows().filter(move |row| mode.is_native() || row.origin != Origin::Ours)
}

/// The grammar of one command.
fn build(row: &Row, mode: Mode) -> Grammar {
    let command = with_yes((row.augment)(Grammar::new(row.name)), row, mode);
    let command = with_flags_of(mode, command);
    // A command whose arguments conflict with its subcommands can run without a subcommand.
    let is_runnable = command.is_args_conflicts_with_subcommands_set();
    if !command.has_subcommands() || is_runnable {
        return command;
    }
    let command = command.subcommand_required(true).arg_required_else_help(true);
    if mode.is_native() {
        return command;
    }
    // clap cannot remove a subcommand, so give it a name that cannot be typed. Abbreviations of the
    // others then stay unambiguous.
    let remove = |command: Grammar, ours: &str| {
        command.mut_subcommand(ours, |it| it.name(format!("\0{ours}")).hide(true))
    };
    let ours = row.subcommands.iter().filter(|below| below.origin == Origin::Ours);
    ours.fold(command, |command, ours| remove(command, ours.name))
}

/// Finds the command that a line names, possibly abbreviated. Only top-level flags may precede it.
fn command_in(words: &[OsString], root: &Grammar, mode: Mode) -> Option<&'static Row> {
    let words = words.get(1..)?;
    let index = first_argument(words, |flag| find(root, flag))?;
    let (before, rest) = words.split_at_checked(index)?;
    // Give up on an empty word, because clap would treat it as an abbreviation of the only command
    // in the grammar.
    if before.iter().any(|word| word.is_empty()) {
        return None;
    }
    let word = rest.first()?.to_str()?;
    if let Some(exact) = available(mode).find(|row| row.name == word) {
        return Some(exact);
    }
    let mut candidates = available(mode).filter(|row| row.name.starts_with(word));
    match (candidates.next(), candidates.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}
