//! Hints for a command line that does not parse. A hint never repeats an argument that may be a
//! secret. The general rules suggest another command only if that command is read-only or has the
//! name that was typed.

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, Error, ErrorKind};
use clap::{Arg, Command as Grammar};
use etcdtool_client::base::{nearest, shell_word};

use super::synonyms::{kind_of, synonyms};
use crate::cli::groups::has;
use crate::cli::parse::placement::subcommand;
use crate::cli::parse::words::{Word, classify, find, takes_value};
use crate::cli::row::Fact;
use crate::commands::shared::line::{is_short, suggestion, switch_with_value, text};

/// The key under which the suggestion table lists advice for an extra argument.
const SUPERFLUOUS: &str = "...";
/// Switches whose key or directory may follow as the next word.
const BEFORE_A_WORD: &[&str] = &["--prefix", "--from-key", "--wal"];
/// Scripts pass the output of `lease grant` to `--lease`, but that is a whole sentence.
const LEASE_ID: &str =
    "to get only the ID for --lease, run `etcdtool lease grant TTL -o json | jq -r .id`";
/// The maximum number of commands that a hint lists; a longer list would not help.
const MAX_COMMANDS: usize = 3;

/// The command in a line that does not parse.
struct Typed<'a> {
    program: &'a Grammar,
    command: &'a Grammar,
    /// The unabbreviated command path; empty for the program itself.
    path: String,
    /// The command's own flags and its parents' flags.
    flags: Vec<&'a Arg>,
    /// The words after the command's name.
    words: &'a [OsString],
}

/// Returns a hint for the parse error. `program` must contain all commands, and the command names
/// must come first in `words`.
pub(in crate::cli) fn for_wrong_line(
    error: &Error,
    words: &[OsString],
    program: &Grammar,
) -> Option<String> {
    let typed = Typed::new(program, words);
    let argument = text(error, ContextKind::InvalidArg).unwrap_or_default();
    let value = text(error, ContextKind::InvalidValue).unwrap_or_default();
    if let Some(switch) = switch_with_value(error) {
        return Some(for_switch(&switch, &value));
    }

    match error.kind() {
        ErrorKind::UnknownArgument if argument.starts_with('-') => {
            typed.for_flag(&argument, has(&typed.path, Fact::Secrets))
        }
        ErrorKind::UnknownArgument if typed.path == "put" && typed.has_flag("--lease") => {
            Some(format!("{}; {LEASE_ID}", typed.for_superfluous(&argument)?))
        }
        ErrorKind::UnknownArgument => typed.for_superfluous(&argument),
        ErrorKind::ValueValidation if argument.starts_with("--lease ") => Some(LEASE_ID.to_owned()),
        ErrorKind::InvalidSubcommand => {
            Some(typed.for_subcommand(&text(error, ContextKind::InvalidSubcommand)?))
        }
        ErrorKind::InvalidValue => {
            // In kubectl, -w means --watch, so an invalid --write-out may have been meant as a
            // watch.
            if argument.starts_with("--write-out")
                && let Some(advice) = typed.advice("--watch")
            {
                return Some(advice);
            }
            let flag = argument.split(' ').next().unwrap_or_default();
            if let Some(advice) = typed.advice(&format!("{flag}={value}")) {
                return Some(advice);
            }
            let ContextValue::Strings(known) = error.get(ContextKind::ValidValue)? else {
                return None;
            };
            nearest(&value, known).map(did_you_mean)
        }
        ErrorKind::MissingRequiredArgument => {
            if let Some(advice) = typed.advice(&argument) {
                return Some(advice);
            }
            let has_key = argument.contains("KEY") && words.iter().any(|word| word == "--key");
            has_key.then(|| "--key is the private key for TLS; pass KEY without a flag".to_owned())
        }
        ErrorKind::ArgumentConflict if typed.path == "del" && typed.has_flag("--each") => {
            Some("put all keys directly after --each; it deletes exactly those keys".to_owned())
        }
        ErrorKind::ArgumentConflict if argument == "[RANGE_END]" => Some(
            "a second key is the end of a range; for two prefixes, run the command for each"
                .to_owned(),
        ),
        _ => None,
    }
}

fn for_switch(switch: &str, value: &str) -> String {
    let is_answer = ["", "yes", "no", "y", "n", "on", "off"].contains(&&*value.to_lowercase());
    if BEFORE_A_WORD.contains(&switch) && !is_answer && is_short(value) {
        return format!("write it with a space: {switch} {}", shell_word(value));
    }
    format!("{switch} alone turns it on, {switch}=false turns it off")
}

impl<'a> Typed<'a> {
    fn new(program: &'a Grammar, words: &'a [OsString]) -> Self {
        let mut command = program;
        let mut names = Vec::new();
        let mut flags: Vec<_> = program.get_arguments().collect();
        let mut leading = words.iter().skip(1);
        while let Some(below) = leading.next().and_then(|word| subcommand(command, word)) {
            command = below;
            names.push(command.get_name());
            flags.extend(command.get_arguments());
        }
        flags.retain(|it| !it.is_hide_set() && !it.is_positional());
        let path = names.join(" ");
        let words = words.get(1 + names.len()..).unwrap_or_default();
        Self { program, command, path, flags, words }
    }

    /// Counts the words that are neither flags nor the values of known flags.
    fn count_arguments(&self, words: &[OsString]) -> usize {
        let find = |flag: &str| find(self.command, flag).or_else(|| find(self.program, flag));
        classify(words, find).filter(|word| matches!(word, Word::Argument(_))).count()
    }

    fn has_flag(&self, flag: &str) -> bool {
        self.words.iter().any(|word| is_flag(word, flag))
    }

    /// Whether the line lacks an argument, so that an unknown flag may have been meant as one.
    fn lacks_argument(&self) -> bool {
        let expected = self.command.get_positionals().filter(|it| !it.is_last_set());
        // The flag `--file` of `put` takes the place of the value.
        let files = self.words.iter().filter(|word| is_flag(word, "--file")).count();
        self.count_arguments(self.words) + files < expected.count()
    }

    /// Whether the flag comes after the NAME and the COMMAND of `lock`.
    fn follows_locked_command(&self, flag: &str) -> bool {
        let before = self.words.split(|word| is_flag(word, flag)).next().unwrap_or_default();
        self.path == "lock" && self.count_arguments(before) > 1
    }

    fn advice(&self, word: &str) -> Option<String> {
        suggestion(&self.path, word).map(str::to_owned)
    }

    fn for_flag(&self, flag: &str, may_be_secret: bool) -> Option<String> {
        let advice = self.advice(flag);
        if self.follows_locked_command(flag) {
            let advice = advice.map(|it| it + "; ").unwrap_or_default();
            return Some(advice + "put -- before a command that has its own flags");
        }
        if advice.is_some() {
            return advice;
        }
        let known = flag.strip_prefix("--").and_then(|it| self.as_argument(it));
        if let Some(hint) = known.or_else(|| self.synonym(flag)) {
            return Some(hint);
        }
        let names = self.flags.iter().filter_map(|it| it.get_long());
        let similar = nearest(flag.trim_start_matches('-'), names.chain(["help"]));
        let similar = similar.map(|name| did_you_mean(format!("--{name}")));
        if !may_be_secret || !self.lacks_argument() {
            return similar.or_else(|| self.flag_of_others(flag));
        }
        let similar = similar.map(|it| it + " if not, ").unwrap_or_default();
        Some(format!("{similar}put -- before a value that looks like a flag"))
    }

    /// The hint for an extra argument, which may be the value of a flag that was left out.
    fn for_superfluous(&self, word: &str) -> Option<String> {
        let is_choice = |flag: &&&Arg| {
            takes_value(flag)
                && flag.get_possible_values().into_iter().any(|it| it.matches(word, true))
        };
        let choice = || self.flags.iter().find(is_choice).map(|it| with_help(it));
        let by_kind = || self.synonym(kind_of(word)?);
        self.advice(SUPERFLUOUS).or_else(choice).or_else(by_kind)
    }

    fn for_subcommand(&self, name: &str) -> String {
        let own: Vec<_> = visible(self.command).map(Grammar::get_name).collect();
        let candidates: Vec<_> = own.iter().copied().filter(|it| it.starts_with(name)).collect();
        if candidates.len() > 1 && !name.is_empty() {
            return format!(
                "the abbreviation is ambiguous; write one of: {}",
                candidates.join(", ")
            );
        }

        let synonym = || synonyms(name).find(|it| own.contains(it)).map(did_you_mean);
        let similar = || self.similar_command(name).map(did_you_mean);
        let elsewhere = || {
            let mut all = commands(self.program);
            all.retain(|(path, it)| it.get_name() == name && has(path, Fact::Reads));
            Some(did_you_mean(listed(&all, "or")?))
        };
        let hint = self.advice(name).or_else(synonym).or_else(similar);
        hint.or_else(elsewhere).unwrap_or_else(|| match self.path.as_str() {
            "" => "`etcdtool --help` lists the commands".to_owned(),
            path => format!("the commands of {path} are: {}", own.join(", ")),
        })
    }

    /// Finds the command with the most similar name. At the top level, subcommands count too, so
    /// `member-list` finds `member list`.
    fn similar_command(&self, name: &str) -> Option<String> {
        let mut names: Vec<_> = visible(self.command)
            .flat_map(Grammar::get_name_and_visible_aliases)
            .map(str::to_owned)
            .collect();
        if self.path.is_empty() {
            names.extend(commands(self.program).into_iter().map(|(path, _)| path));
        }
        nearest(name, names)
    }

    /// Suggests the flag or argument of this command that does what `word` does in other tools.
    fn synonym(&self, word: &str) -> Option<String> {
        synonyms(word).find_map(|name| match name.strip_prefix("--") {
            Some(long) => {
                let flag = self.flags.iter().find(|it| it.get_long() == Some(long))?;
                Some(with_help(flag))
            }
            None => self.as_argument(name),
        })
    }

    /// Shows the usage if `name` matches a positional argument. Partial names match too: `id` for
    /// LEASE_ID, `rev` for REVISION.
    fn as_argument(&self, name: &str) -> Option<String> {
        let name = name.to_uppercase().replace('-', "_");
        let has_name = |argument: &&Arg| {
            let whole = value_name(argument);
            let mut parts = whole.split(['_', '|', '[', '=']);
            parts.any(|it| it == name) || name.len() > 2 && whole.starts_with(&name)
        };
        let meant = self.command.get_positionals().find(has_name)?;
        let mut usage = format!("etcdtool {}", self.path);
        for (index, it) in self.command.get_positionals().enumerate() {
            if index == 0 || it.is_required_set() || it.get_id() == meant.get_id() {
                usage += if it.is_last_set() { " -- " } else { " " };
                usage += value_name(it);
            }
        }
        let name = value_name(meant);
        Some(format!("pass {name} without a flag; usage: {usage}"))
    }

    /// Lists other commands that have the flag, preferring those with the same parent or the same
    /// name.
    fn flag_of_others(&self, flag: &str) -> Option<String> {
        let is_namesake = |other: &Grammar| other.get_name() == self.command.get_name();
        let mut all = commands(self.program);
        all.retain(|(path, other)| {
            let has_flag = find(other, flag).is_some_and(|it| !it.is_hide_set());
            has_flag && (has(path, Fact::Reads) || is_namesake(other))
        });
        let mut related = all.clone();
        related.retain(|(path, other)| {
            is_namesake(other) || path.split(' ').next() == self.path.split(' ').next()
        });
        // Search unrelated commands only for long flags, because a short flag means something else
        // in each command.
        let names = match listed(&related, "and") {
            Some(names) => names,
            None if flag.starts_with("--") => listed(&all, "and")?,
            None => return None,
        };
        Some(format!("{flag} is a flag of {names}"))
    }
}

fn did_you_mean(name: impl AsRef<str>) -> String {
    format!("did you mean {}?", name.as_ref())
}

/// Suggests a flag together with its help, because its name differs from what was typed.
fn with_help(flag: &Arg) -> String {
    let mut name = format!("--{}", flag.get_long().unwrap_or_default());
    if takes_value(flag) {
        name += &format!(" {}", value_name(flag));
    }
    let help = flag.get_help().map(ToString::to_string).unwrap_or_default();
    let help = help.split(" [default").next().unwrap_or_default();
    format!("{} {help}", did_you_mean(name))
}

fn value_name(argument: &Arg) -> &str {
    let name = argument.get_value_names().and_then(<[_]>::first);
    name.map_or("VALUE", |it| it.as_str())
}

fn visible(parent: &Grammar) -> impl Iterator<Item = &Grammar> {
    parent.get_subcommands().filter(|it| !it.is_hide_set())
}

/// All commands and subcommands with their full names.
fn commands(program: &Grammar) -> Vec<(String, &Grammar)> {
    let mut all = Vec::new();
    for command in visible(program) {
        let name = command.get_name();
        all.push((name.to_owned(), command));
        all.extend(visible(command).map(|it| (format!("{name} {}", it.get_name()), it)));
    }
    all
}

/// Joins the command names for a hint. Returns `None` if there are none, or more than
/// `MAX_COMMANDS`.
fn listed(commands: &[(String, &Grammar)], conjunction: &str) -> Option<String> {
    let names: Vec<_> = commands.iter().map(|(path, _)| format!("`etcdtool {path}`")).collect();
    match names.as_slice() {
        [name] => Some(name.clone()),
        [first @ .., last] if names.len() <= MAX_COMMANDS => {
            Some(format!("{} {conjunction} {last}", first.join(", ")))
        }
        _ => None,
    }
}

/// Whether the word is this flag, with or without an attached value.
fn is_flag(word: &OsString, flag: &str) -> bool {
    let Some(rest) = word.as_encoded_bytes().strip_prefix(flag.as_bytes()) else {
        return false;
    };
    rest.is_empty() || rest.starts_with(b"=") || !flag.starts_with("--")
}
