//! Finds the words of a valid line that take no effect.
//!
//! As in cobra, the last of two flags wins, and a flag takes any next word as its value. A line
//! that loses a word in this way is a usage error. The messages name flags, but never their values,
//! which can be secrets.

mod overridable;

use std::collections::BTreeMap;
use std::ffi::OsString;

use clap::parser::ValueSource;
use clap::{Arg, ArgAction, ArgMatches, Command as Grammar};
use etcdtool_client::base::golang::list;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::{Error, Result};

use self::overridable::is_overridable;
use super::words::{GivenFlag, Word, classify, find, split_long, takes_value};

/// The arguments that a command does not read in one of its modes: the command, the switches that
/// select such a mode, and the IDs of the arguments.
#[rustfmt::skip]
const UNREAD: &[(&str, &[&str], &[&str])] = &[
    ("elect", &["leader", "listen", "proclaim"], &["wait", "ttl"]),
    ("watch", &["interactive"], &["key", "prefix", "rev", "prev_kv", "progress_notify"]),
];

/// A line that clap has accepted.
struct Line<'a> {
    /// The command's full name, such as `auth apply`.
    name: String,
    command: &'a Grammar,
    matches: &'a ArgMatches,
    /// Each flag with a value, up to the user's own command. `matches` has only the last values.
    flags: Vec<GivenFlag<'a>>,
}

/// Fails for the first word that takes no effect. Under the name etcdctl, returns a warning for
/// each such word instead.
///
/// `called_as` is the program's name. With the `behaviour` of etcdctl, the line has only etcdctl's
/// flags, so it gets a warning only where the original reads it differently.
pub(in crate::cli) fn check(
    root: &Grammar,
    matches: &ArgMatches,
    words: &[OsString],
    called_as: Mode,
    behaviour: Mode,
) -> Result<Vec<String>> {
    let line = Line::new(root, matches, words);
    let mut warnings = Vec::new();
    if called_as.is_drop_in() && line.loses_endpoint() {
        warnings.push(
            "--endpoints after the command replaces --endpoints before it, while the original etcdctl joins them: pass all addresses in a single flag"
                .to_owned(),
        );
    }
    if behaviour.is_drop_in() {
        return Ok(warnings);
    }

    let mut findings = line.swallowed_flags();
    findings.extend(line.replaced_values());
    findings.extend(line.unread_arguments());
    for finding in findings {
        // With a flag of ours, `del` fails under either name, because a lost filter deletes more.
        if called_as.is_native() || line.name == "del" {
            return Err(finding);
        }
        warnings.push(finding.message().to_owned());
    }
    Ok(warnings)
}

impl<'a> Line<'a> {
    fn new(root: &'a Grammar, mut matches: &'a ArgMatches, words: &'a [OsString]) -> Self {
        let mut command = root;
        let mut path = vec![root];
        let mut names = Vec::new();
        while let Some((name, below)) = matches.subcommand()
            && let Some(found) = command.find_subcommand(name)
        {
            command = found;
            matches = below;
            path.push(found);
            names.push(name);
        }

        let mut flags = Vec::new();
        for word in classify(words, |flag| path.iter().rev().find_map(|it| find(it, flag))) {
            match word {
                Word::WithValue(given) if takes_rest_of_line(given.flag) => break,
                Word::WithValue(given) if takes_value(given.flag) => flags.push(given),
                _ => {}
            }
        }
        Self { name: names.join(" "), command, matches, flags }
    }

    /// Whether the line has an address that the command will not use. clap joins repeated flags
    /// only between two command names.
    fn loses_endpoint(&self) -> bool {
        let addresses = |value: &[u8]| {
            let items = list::items(&String::from_utf8_lossy(value));
            Vec::from_iter(items.iter().map(|it| it.rsplit("://").next().unwrap_or(it).to_owned()))
        };
        let mut used = Vec::new();
        for value in self.matches.try_get_raw("endpoints").into_iter().flatten().flatten() {
            used.extend(addresses(value.as_encoded_bytes()));
        }

        let given = self.flags.iter().filter(|it| it.flag.get_id() == "endpoints");
        given.flat_map(|it| addresses(it.value)).any(|it| !it.is_empty() && !used.contains(&it))
    }

    /// Finds flags that became the value of the flag before them, as in `--undo $UNSET --prune`.
    fn swallowed_flags(&self) -> Vec<Error> {
        let mut findings = Vec::new();
        for given in self.flags.iter().filter(|it| it.is_separate) {
            let Some((name, _)) = split_long(given.value) else { continue };
            let Some(swallowed) = find(self.command, &name) else { continue };
            let flag = shown(given.flag);
            let swallowed = shown(swallowed);
            let message =
                format!("{swallowed} has no effect, because {flag} takes it as its value");
            let hint = format!("add the missing value, or write {flag}=VALUE if you meant this");
            findings.push(Error::usage(message).hint(hint));
        }
        findings
    }

    /// Finds flags whose last value replaces a different one.
    fn replaced_values(&self) -> Vec<Error> {
        let mut by_flag: BTreeMap<&str, (&Arg, Vec<&[u8]>)> = BTreeMap::new();
        for GivenFlag { flag, value, .. } in &self.flags {
            if matches!(flag.get_action(), ArgAction::Set) {
                let (_, values) =
                    by_flag.entry(flag.get_id().as_str()).or_insert((flag, Vec::new()));
                values.push(value);
            }
        }

        let mut findings = Vec::new();
        for (flag, values) in by_flag.into_values() {
            let differ = values.iter().any(|value| Some(value) != values.first());
            if differ && !is_overridable(flag) {
                let flag = shown(flag);
                let message = format!(
                    "{flag} is repeated with different values, and only the last one is used"
                );
                let hint = if flag == "--match" {
                    "to select a and b, write --match '{a,b}'; to exclude both, write --match '!{a,b}'"
                        .to_owned()
                } else {
                    format!("pass {flag} only once")
                };
                findings.push(Error::usage(message).hint(hint));
            }
        }
        findings
    }

    /// Finds arguments that the command's mode never reads.
    fn unread_arguments(&self) -> Vec<Error> {
        let Some((_, modes, unread)) = UNREAD.iter().find(|(name, ..)| *name == self.name) else {
            return Vec::new();
        };
        let Some(mode) = modes.iter().find(|mode| self.is_on(mode)) else {
            return Vec::new();
        };

        let mut findings = Vec::new();
        for argument in self.command.get_arguments() {
            let id = argument.get_id().as_str();
            let is_given = self.matches.value_source(id) == Some(ValueSource::CommandLine);
            if is_given && unread.contains(&id) {
                let message = format!("{} has no effect with --{mode}", shown(argument));
                findings.push(Error::usage(message));
            }
        }
        findings
    }

    fn is_on(&self, switch: &str) -> bool {
        matches!(self.matches.try_get_one::<bool>(switch), Ok(Some(true)))
    }
}

/// Whether all further words are the user's own command, as after `elect --exec`.
fn takes_rest_of_line(flag: &Arg) -> bool {
    let takes_many = flag.get_num_args().is_some_and(|count| count.max_values() > 1);
    takes_many && flag.is_allow_hyphen_values_set()
}

/// The name of a flag or of a positional argument, as the help writes it.
fn shown(argument: &Arg) -> String {
    match argument.get_long() {
        Some(long) => format!("--{long}"),
        None => argument.get_id().as_str().to_uppercase(),
    }
}

#[cfg(test)]
mod tests;
