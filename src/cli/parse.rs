//! Parses the command line.

use std::ffi::OsString;

use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, Command as Grammar, FromArgMatches};
use etcdtool_client::Error;
use etcdtool_client::base::mode::Mode;

use super::abbreviation::Abbreviation;
use super::grammar::{grammar_for, shortest_for, whole};
use super::help::{help_for, version};
use super::hints::for_wrong_line;
use super::own_flags::has_own_flag;
use super::placement::command_first;
use super::respell::readings;
use super::{Cli, Command, yes};
use crate::commands::kv::put::PutArgs;
use crate::commands::shared::line::{
    explain, ignoring, is_superfluous, like_cobra, mark, nothing_after_separator, text, turned_off,
};
use crate::settings::options::GlobalOptions;

pub enum Parsed {
    Run(Box<Cli>),
    /// Help, or the version.
    Text(String),
    Wrong(Error),
}

/// Parses the words, the first of which is the program name.
pub fn parse(words: Vec<OsString>, mode: Mode, color: bool) -> Parsed {
    // In `put`, `--` starts a command only with --keep-alive, which the grammar cannot express.
    let separator = words.iter().position(|word| word == "--");
    let parts = separator.and_then(|index| words.split_at_checked(index));
    let is_flag = |word: &OsString| word.as_encoded_bytes().starts_with(b"--keep-alive");
    let Some((line, [_, command @ ..])) = parts.filter(|(line, _)| line.iter().any(is_flag)) else {
        return parse_line(words, mode, color);
    };
    let mut before = parse_line(line.to_vec(), mode, color);
    if let Some(put) = put_with_keep_alive(&mut before) {
        if command.is_empty() {
            return Parsed::Wrong(nothing_after_separator());
        }
        put.command = command.to_vec();
        return before;
    }
    // This is not `put --keep-alive`: the word may be another flag's value, so parse the whole
    // line.
    let mut whole = parse_line(words, mode, color);
    let is_valid = matches!(whole, Parsed::Run(_)) && put_with_keep_alive(&mut whole).is_none();
    if is_valid || matches!(before, Parsed::Run(_)) { whole } else { before }
}

fn put_with_keep_alive(parsed: &mut Parsed) -> Option<&mut PutArgs> {
    let Parsed::Run(cli) = parsed else {
        return None;
    };
    match &mut cli.command {
        Command::Put(put) if put.keep_alive => Some(put),
        _ => None,
    }
}

fn parse_line(mut words: Vec<OsString>, mode: Mode, color: bool) -> Parsed {
    // Answer these lines without clap, because starting the parser takes longer than printing the
    // answer.
    match words.get(1..) {
        None | Some([]) => return Parsed::Text(help_for(&words, mode, color)),
        Some([flag]) if flag == "-h" || flag == "--help" => {
            return Parsed::Text(help_for(&words, mode, color));
        }
        Some([flag]) if flag == "-V" || flag == "--version" => {
            return Parsed::Text(version(mode));
        }
        _ => {}
    }
    mark(&mut words, mode);
    if let Some(grammar) = shortest_for(&words, mode)
        && let Ok(cli) = read(grammar, &words, mode)
    {
        return checked(cli, &words);
    }
    let is_plain = |word: &OsString| !matches!(word.as_encoded_bytes(), [] | [b'-', ..]);
    // Without flags and aliases, moving the command to the front changes nothing.
    let mut is_sorted = mode.is_drop_in() && words.iter().all(is_plain);
    let mut ignores = false;
    loop {
        let mut grammar = grammar_for(&words, mode);
        if ignores {
            grammar = ignoring(grammar);
        }
        let error = match read(grammar, &words, mode) {
            Ok(cli) => return checked(cli, &words),
            Err(error) => error,
        };
        // Move the command to the front only after a failure, because most lines already begin with
        // it.
        if !std::mem::replace(&mut is_sorted, true) {
            let sorted = command_first(&grammar_for(&words, mode), &words, mode);
            if sorted != words {
                words = sorted;
                continue;
            }
        }
        if !ignores && is_superfluous(&error, mode) {
            ignores = true;
            continue;
        }
        if let Some(index) = turned_off(&error, &words) {
            words.remove(index);
            continue;
        }
        if let Some(index) = unknown_subcommand(&error, &words, mode) {
            if let Some(error) = flag_error(&words, mode) {
                return wrong(&error, &words, mode);
            }
            words.truncate(index);
            continue;
        }
        let reread = |words: Vec<_>| read(grammar_for(&words, mode), &words, mode).ok();
        if mode.is_native()
            && let Some(cli) = readings(&words).find_map(reread)
        {
            return checked(cli, &words);
        }
        return match error.kind() {
            ErrorKind::DisplayVersion => Parsed::Text(version(mode)),
            ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
                Parsed::Text(help_for(&words, mode, color))
            }
            ErrorKind::MissingSubcommand if mode.is_drop_in() => {
                words.truncate(1);
                Parsed::Text(help_for(&words, mode, color))
            }
            _ => wrong(&error, &words, mode),
        };
    }
}

fn wrong(error: &clap::Error, words: &[OsString], mode: Mode) -> Parsed {
    let explained = explain(error, words);
    // The drop-in prints no hints.
    let hint = mode.is_native().then(|| for_wrong_line(error, words, &whole(mode)));
    Parsed::Wrong(match hint.flatten() {
        Some(hint) => explained.hint(hint),
        None => explained,
    })
}

fn read(grammar: Grammar, words: &[OsString], mode: Mode) -> Result<Cli, clap::Error> {
    let mut grammar = without_help(like_cobra(grammar, mode));
    let mut matches = grammar.try_get_matches_from_mut(words)?;
    let abbreviation = Abbreviation::find(&grammar, &matches, words).filter(|_| mode.is_native());
    let behaviour =
        if mode.is_drop_in() && has_own_flag(&grammar, &matches) { Mode::Native } else { mode };
    let yes = yes::is_given(&matches);
    let options = GlobalOptions::from_arg_matches_mut(&mut matches);
    let command = Command::from_arg_matches_mut(&mut matches);
    options
        .and_then(|options| Ok(Cli { options, command: command?, behaviour, abbreviation, yes }))
        .map_err(|error| error.format(&mut grammar))
}

/// Stops clap from rendering the help, because `help_for` renders it instead.
fn without_help(command: Grammar) -> Grammar {
    command.help_template("").mut_subcommands(without_help)
}

/// The index of an unknown subcommand below the root, which cobra answers with the help of its
/// parent.
fn unknown_subcommand(error: &clap::Error, words: &[OsString], mode: Mode) -> Option<usize> {
    if !mode.is_drop_in() || error.kind() != ErrorKind::InvalidSubcommand {
        return None;
    }
    let unknown = text(error, ContextKind::InvalidSubcommand)?;
    let index = words.iter().position(|word| *word == *unknown)?;
    let grammar = whole(mode);
    let is_parent = |word: &OsString| {
        let mut all = grammar.get_subcommands().filter(|command| command.has_subcommands());
        word.to_str().is_some_and(|word| all.any(|command| command.get_name().starts_with(word)))
    };
    words.get(1..index)?.iter().any(is_parent).then_some(index)
}

/// Checks the flags of a line with an unknown subcommand. An error in them is reported instead of
/// the parent's help.
fn flag_error(words: &[OsString], mode: Mode) -> Option<clap::Error> {
    let childless = |parent: Grammar| {
        if !parent.has_subcommands() {
            return parent;
        }
        let any = Arg::new("\0words").num_args(0..);
        Grammar::new(parent.get_name().to_owned()).args(parent.get_arguments().cloned()).arg(any)
    };
    let grammar = grammar_for(words, mode).mut_subcommands(childless);
    let error = like_cobra(grammar, mode).try_get_matches_from(words).err()?;
    (error.kind() != ErrorKind::DisplayHelp).then_some(error)
}

fn checked(cli: Cli, words: &[OsString]) -> Parsed {
    match missing_command(&cli, words) {
        Some(error) => Parsed::Wrong(error),
        None => Parsed::Run(Box::new(cli)),
    }
}

/// Rejects a `watch` line that ends in `--` without a command. clap would silently drop the
/// trailing `--`.
fn missing_command(cli: &Cli, words: &[OsString]) -> Option<Error> {
    let open = matches!(cli.command, Command::Watch(_)) && words.last()? == "--";
    open.then(nothing_after_separator)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::table::settings;

    #[test]
    fn short_grammar_has_every_flag_of_the_line() {
        let read = |grammar, line: &[String]| {
            let words: Vec<_> = line.iter().map(OsString::from).collect();
            let cli = read(grammar, &words, Mode::Native);
            format!("{:?}", cli.unwrap_or_else(|error| panic!("{line:?}: {error}")))
        };
        for setting in settings().filter(|setting| setting.sources.flag) {
            let long = format!("--{}=1", setting.name);
            let short = setting.short().map(|letter| format!("-q{letter}1"));
            for flag in [Some(long), short].into_iter().flatten() {
                for line in [["etcdtool", &flag, "member", "l"], ["etcdtool", "mem", "list", &flag]]
                {
                    let line = line.map(str::to_owned);
                    let words = line.each_ref().map(OsString::from);
                    let short = shortest_for(&words, Mode::Native).unwrap();
                    let full = grammar_for(&words, Mode::Native);
                    assert_eq!(read(short, &line), read(full, &line));
                }
            }
        }
    }

    /// Removing them one by one would take minutes.
    #[test]
    fn any_number_of_superfluous_words_is_ignored() {
        let words = ["etcdctl", "get", "a", "b", "KEY", "--sort-by", "KEY"];
        let many = std::iter::repeat_n("word", 30_000);
        let words = || words.into_iter().chain(many.clone()).map(OsString::from);
        let read = |mode| parse(words().collect(), mode, false);
        assert!(matches!(read(Mode::Etcdctl), Parsed::Run(_)));
        assert!(matches!(read(Mode::Native), Parsed::Wrong(_)));
    }
}
