//! Compares the commands and flags in the help of the real etcdctl with the drop-in.

use std::collections::BTreeSet;

use clap::{Arg, ArgAction, Command};

use crate::support::{Program, Version};

/// Commands and flags of older versions that etcdctl 3.7 and the drop-in do not have.
const GONE_IN_3_7: &[(&str, &str)] = &[
    ("migrate", "removed in 3.5"),
    ("completion bash --no-descriptions", "a flag of cobra's own completion"),
    ("completion fish --no-descriptions", "the same"),
    ("completion powershell --no-descriptions", "the same"),
    ("completion zsh --no-descriptions", "the same"),
    ("defrag --data-dir", "moved to etcdutl"),
    ("snapshot restore", "moved to etcdutl"),
    ("snapshot status", "moved to etcdutl"),
];

/// A flag in the help of etcdctl.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Flag {
    long: String,
    short: Option<char>,
    takes_value: bool,
}

/// A command of etcdctl with all its flags.
struct RealCommand {
    path: Vec<String>,
    flags: Vec<Flag>,
}

/// The commands and flags of this etcdctl that the drop-in lacks.
pub(super) fn missing(version: &Version) -> Vec<String> {
    let mut ours = etcdtool::internal::cli::command();
    ours.build();
    let real = Real(version);
    let everywhere = real.global_flags();
    let found = real.walk(&[]);
    assert!(found.len() > 40, "only {} commands", found.len());
    let mut missing = BTreeSet::new();
    for RealCommand { path, flags } in &found {
        let name = path.join(" ");
        let Some(command) = descend(&ours, path) else {
            missing.insert(name);
            continue;
        };
        for flag in flags.iter().chain(&everywhere) {
            if let Some(flag) = missing_flag(command, flag) {
                missing.insert(format!("{name} {flag}").trim().to_owned());
            }
        }
    }
    missing.into_iter().collect()
}

/// Removes what 3.7 does not have, and adds wrong entries of `GONE_IN_3_7`.
pub(super) fn unexpected(version: &Version, mut missing: Vec<String>) -> Vec<String> {
    if version.at_least(&[3, 7]) {
        let wrong = GONE_IN_3_7.iter().filter(|(name, _)| covers(name, &missing));
        let wrong: Vec<_> = wrong
            .map(|(name, reason)| format!("{name} is in GONE_IN_3_7 ({reason}), but 3.7 has it"))
            .collect();
        missing.extend(wrong);
        return missing;
    }
    missing.retain(|line| !GONE_IN_3_7.iter().any(|(name, _)| is_below(line, name)));
    missing
}

fn covers(name: &str, missing: &[String]) -> bool {
    missing.iter().any(|line| is_below(line, name))
}

fn is_below(line: &str, name: &str) -> bool {
    let rest = line.strip_prefix(name);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
}

fn descend<'a>(command: &'a Command, path: &[String]) -> Option<&'a Command> {
    // The shell is an argument; etcdctl 3.4 has subcommands.
    let path = match path {
        [first, _] if first == "completion" => &path[..1],
        path => path,
    };
    path.iter().try_fold(command, |command, name| command.find_subcommand(name))
}

fn missing_flag(command: &Command, flag: &Flag) -> Option<String> {
    let long = &flag.long;
    let is_same = |argument: &&Arg| {
        let aliases = argument.get_all_aliases().unwrap_or_default();
        argument.get_long() == Some(long) || aliases.contains(&long.as_str())
    };
    // clap adds it to each command.
    if long == "help" {
        return None;
    }
    let Some(argument) = command.get_arguments().find(is_same) else {
        return Some(format!("--{long}"));
    };
    if let Some(short) = flag.short
        && argument.get_short() != Some(short)
    {
        return Some(format!("-{short} (--{long})"));
    }
    (takes_value(argument) != flag.takes_value).then(|| {
        if flag.takes_value {
            format!("--{long} (takes a value)")
        } else {
            format!("--{long} (takes none)")
        }
    })
}

/// Whether the next argument is the value of the flag. A switch has a value only after `=`.
fn takes_value(argument: &Arg) -> bool {
    let switch =
        matches!(argument.get_action(), ArgAction::SetTrue | ArgAction::Count | ArgAction::Help);
    !switch && !argument.is_require_equals_set()
}

/// The real etcdctl.
struct Real<'a>(&'a Version);

impl Real<'_> {
    fn stdout(&self, words: &[&str]) -> String {
        let program = Program::new(self.0.program("etcdctl"), words);
        program.run().stdout_text().to_owned()
    }

    fn walk(&self, path: &[String]) -> Vec<RealCommand> {
        let words: Vec<_> = path.iter().map(String::as_str).collect();
        let help = self.stdout(&[&words[..], &["--help"]].concat());
        let usage = format!("\tetcdctl {} ", path.join(" "));
        let text = help.replace("\n  etcdctl", "\n\tetcdctl").replace('\n', " \n");
        if !path.is_empty() && !text.contains(&usage) {
            // An argument, not a command.
            return Vec::new();
        }
        let mut found = vec![RealCommand {
            path: path.to_vec(),
            flags: help.lines().filter_map(flag).collect(),
        }];
        let subcommands = self.stdout(&[&["__complete"], &words[..], &[""]].concat());
        let names = subcommands.lines().filter(|line| !line.starts_with(':'));
        for name in names.filter_map(|line| line.split('\t').next()) {
            let below = [path, &[name.to_owned()]].concat();
            found.extend(self.walk(&below));
        }
        found
    }

    /// The global flags. In 3.7 only `options` lists them.
    fn global_flags(&self) -> Vec<Flag> {
        let text = if self.0.at_least(&[3, 7]) {
            self.stdout(&["options"])
        } else {
            self.stdout(&["--help"])
        };
        let flags: Vec<_> = text.lines().filter_map(flag).collect();
        assert!(flags.len() > 15, "{text}");
        flags
    }
}

/// Parses a flag in a help text. The format depends on the version: `-w, --write-out string …`,
/// `--limit=0 …` or `--prefix[=false] …`.
fn flag(line: &str) -> Option<Flag> {
    let words = line.trim_start();
    // The help of txn in 3.6 has a line of dashes.
    if !line.starts_with("  ") || !words.starts_with('-') || words.starts_with("---") {
        return None;
    }
    let (short, words) = match words.split_once(", --") {
        Some((short, words)) if short.len() == 2 => (short.chars().nth(1), words),
        _ => (None, words.strip_prefix("--")?),
    };
    let end = words.find(|c: char| !(c.is_ascii_alphanumeric() || c == '-'));
    let (long, rest) = words.split_at(end.unwrap_or(words.len()));
    let is_typed = rest.starts_with(' ') && !rest.starts_with("  ");
    Some(Flag { long: long.to_owned(), short, takes_value: rest.starts_with('=') || is_typed })
}

/// The flags of each command, in the form of `src/cli/parse/etcdctl_flags.txt`.
pub(super) fn table(version: &Version) -> Vec<String> {
    let commands = Real(version).walk(&[]).into_iter().filter_map(|command| {
        let flags = command.flags.into_iter().map(|flag| flag.long);
        let mut flags: Vec<_> = flags.filter(|flag| flag != "help").collect();
        flags.sort();
        let is_listed = !command.path.is_empty() && !flags.is_empty();
        is_listed.then(|| format!("{} | {}", command.path.join(" "), flags.join(" ")))
    });
    let mut commands: Vec<_> = commands.collect();
    commands.sort();
    commands
}
