//! Parses the command line.
//!
//! A line goes through these stages, until one of them has a result:
//!
//! 1. `put --keep-alive -- COMMAND` is split at the `--`, and the first part is parsed ([`parse`]).
//! 2. No arguments, or only `--help` or `--version`, are answered without clap.
//! 3. After values that begin with a dash are marked ([`mark`]), clap tries a trimmed grammar with
//!    only the flags and subcommands that the line may name ([`shortest_for`]).
//! 4. clap tries the command's full grammar ([`grammar_for`]). After each failure, the first repair
//!    that applies is made, and clap tries again:
//!    - Move the command in front of the flags, and replace aliases ([`command_first`]); only once.
//!    - In the drop-in, ignore extra arguments ([`ignoring`]); only once.
//!    - Remove a conflicting switch that `=false` turns off ([`turned_off`]).
//!    - In the drop-in, cut the line at an unknown subcommand, to show its parent's help
//!      ([`unknown_subcommand`]). An error in the line's flags is reported instead.
//! 5. In native mode, four respellings are tried, each on its own ([`readings`]):
//!    - `export shop/ --prefix` as `export --prefix shop/`
//!    - `--wait 2m` as `--wait=2m`
//!    - `--wal DIR` as `--wal --from DIR`
//!    - `--from DIR --wal` as `--wal DIR`
//! 6. The last error of stage 4 becomes the help, the version, or a usage error ([`wrong`]).
//!
//! [`dropped::check`] looks at the line that clap has accepted, and changes nothing in it.
//!
//! Do not add stages: each one makes it harder to predict how a line is read.

pub(super) mod abbreviation;
mod aliases;
mod dropped;
pub(super) mod from_glob;
pub(super) mod grammar;
pub(super) mod help_word;
pub(super) mod lock_command;
mod own_flags;
pub(super) mod placement;
mod respell;
mod time_zone;
pub(super) mod words;
mod yes;

use std::ffi::OsString;

use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, Command as Grammar, FromArgMatches};
use etcdtool_client::Error;
use etcdtool_client::base::mode::Mode;

use self::abbreviation::Abbreviation;
use self::grammar::{grammar_for, shortest_for, whole};
use self::own_flags::has_own_flag;
use self::placement::command_first;
use self::respell::readings;
use super::groups::has;
use super::help::{help_for, version};
use super::hints::for_wrong_line;
use super::row::Fact;
use super::{Cli, Command};
use crate::commands::kv::put::PutArgs;
use crate::commands::shared::line::{
    command, explain, ignoring, is_superfluous, like_cobra, mark, nothing_after_separator, text,
    turned_off,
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
    let Some((line, command)) = split_after_keep_alive(&words) else {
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

/// The words before and after the first `--`, if one of those before it may be `--keep-alive`.
fn split_after_keep_alive(words: &[OsString]) -> Option<(&[OsString], &[OsString])> {
    let separator = words.iter().position(|word| word == "--")?;
    let line = words.get(..separator)?;
    let command = words.get(separator + 1..)?;
    let has_flag = line.iter().any(|word| word.as_encoded_bytes().starts_with(b"--keep-alive"));
    has_flag.then_some((line, command))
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
        && let Ok(parsed) = read(grammar, &words, mode)
    {
        return parsed;
    }

    let is_plain = |word: &OsString| !matches!(word.as_encoded_bytes(), [] | [b'-', ..]);
    // Without flags and aliases, moving the command to the front changes nothing.
    let mut is_sorted = mode.is_drop_in() && words.iter().all(is_plain);
    let mut ignores_extra_words = false;
    loop {
        let mut grammar = grammar_for(&words, mode);
        if ignores_extra_words {
            grammar = ignoring(grammar);
        }
        let error = match read(grammar, &words, mode) {
            Ok(parsed) => return parsed,
            Err(error) => error,
        };

        // Move the command to the front only after a failure, because most lines already begin with
        // it.
        if !is_sorted {
            is_sorted = true;
            let sorted = command_first(&grammar_for(&words, mode), &words, mode);
            if sorted != words {
                words = sorted;
                continue;
            }
        }

        if !ignores_extra_words && is_superfluous(&error, mode) {
            ignores_extra_words = true;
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
            && let Some(parsed) = readings(&words).find_map(reread)
        {
            return parsed;
        }

        return match error.kind() {
            ErrorKind::DisplayVersion => Parsed::Text(version(mode)),
            ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
                let grammar = || without_help(like_cobra(grammar_for(&words, mode), mode));
                match help_word::unknown_flag(grammar, &words, mode) {
                    Some(error) => Parsed::Wrong(error),
                    None => Parsed::Text(help_for(&words, mode, color)),
                }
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
    let explained = explain(error, words, has(&command(error), Fact::Secrets));
    // The drop-in prints no hints.
    if mode.is_native()
        && let Some(hint) = for_wrong_line(error, words, &whole(mode))
    {
        return Parsed::Wrong(explained.hint(hint));
    }
    Parsed::Wrong(explained)
}

/// Parses the words once. After an error of clap, a repair can help; a [`Parsed::Wrong`] is final.
fn read(grammar: Grammar, words: &[OsString], mode: Mode) -> Result<Parsed, clap::Error> {
    let mut grammar = without_help(like_cobra(grammar, mode));
    let mut matches = grammar.try_get_matches_from_mut(words)?;
    let abbreviation =
        if mode.is_native() { Abbreviation::find(&grammar, &matches, words) } else { None };
    let behaviour =
        if mode.is_drop_in() && has_own_flag(&grammar, &matches) { Mode::Native } else { mode };
    let yes = yes::is_given(&matches);
    let dropped = dropped::check(&grammar, &matches, words, mode, behaviour);
    if mode.is_native()
        && let Err(error) = time_zone::check(&matches)
    {
        return Ok(Parsed::Wrong(error));
    }

    let options = GlobalOptions::from_arg_matches_mut(&mut matches)
        .map_err(|error| error.format(&mut grammar))?;
    let command =
        Command::from_arg_matches_mut(&mut matches).map_err(|error| error.format(&mut grammar))?;
    if let Some(error) = missing_command(&command, words) {
        return Ok(Parsed::Wrong(error));
    }

    Ok(match dropped {
        Ok(warnings) => {
            Parsed::Run(Box::new(Cli { options, command, behaviour, warnings, abbreviation, yes }))
        }
        Err(error) => Parsed::Wrong(error),
    })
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
        let mut parents = grammar.get_subcommands().filter(|command| command.has_subcommands());
        word.to_str().is_some_and(|word| parents.any(|parent| parent.get_name().starts_with(word)))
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

/// Rejects a `watch` line that ends in `--` without a command. clap would silently drop the
/// trailing `--`.
fn missing_command(command: &Command, words: &[OsString]) -> Option<Error> {
    let lacks_command = matches!(command, Command::Watch(_)) && words.last()? == "--";
    lacks_command.then(nothing_after_separator)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::table::settings;

    #[test]
    fn short_grammar_has_every_flag_of_the_line() {
        let read = |grammar, line: &[String]| {
            let words: Vec<_> = line.iter().map(OsString::from).collect();
            let Ok(Parsed::Run(cli)) = read(grammar, &words, Mode::Native) else {
                panic!("{line:?} is refused");
            };
            format!("{cli:?}")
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
