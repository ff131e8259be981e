//! Command aliases known from docker, gh and shells. They are kept out of the grammar, so that they
//! neither make an abbreviation ambiguous nor appear in the help.

use std::ffi::OsString;

use clap::Command;

/// Each row has the parent command, the aliases separated by spaces, and the real command name.
#[rustfmt::skip]
const ALIASES: &[(&str, &str, &str)] = &[
    ("etcdtool", "list",                 "ls"),
    ("etcdtool", "rm remove delete",     "del"),
    ("etcdtool", "cp",                   "copy"),
    ("etcdtool", "mv",                   "rename"),
    ("lease",    "ls",                   "list"),
    ("lease",    "ttl",                  "timetolive"),
    ("lease",    "rm remove del delete", "revoke"),
    ("member",   "ls",                   "list"),
    ("member",   "rm del delete",        "remove"),
    ("user",     "ls",                   "list"),
    ("user",     "rm remove",            "delete"),
    ("role",     "ls",                   "list"),
    ("role",     "rm remove",            "delete"),
    ("alarm",    "ls",                   "list"),
    ("backup",   "ls",                   "list"),
    ("config",   "rm remove",            "delete"),
];

/// The subcommand that has this alias.
pub(super) fn aliased<'a>(parent: &'a Command, word: &OsString) -> Option<&'a Command> {
    let (.., name) = ALIASES.iter().find(|(of, aliases, _)| {
        *of == parent.get_name() && aliases.split(' ').any(|alias| word == alias)
    })?;
    parent.find_subcommand(name)
}

#[cfg(test)]
mod tests {
    use etcdtool_client::base::mode::Mode;

    use super::*;
    use crate::cli::{Parsed, parse};

    fn parsed(line: &str, mode: Mode) -> String {
        let words = [mode.program()].into_iter().chain(line.split_whitespace());
        match parse(words.map(OsString::from).collect(), mode, false) {
            Parsed::Run(cli) => format!("{cli:?}"),
            Parsed::Text(text) => text,
            Parsed::Wrong(error) => error.to_string(),
        }
    }

    #[test]
    fn alias_is_its_command_in_each_line() {
        for (parent, aliases, name) in ALIASES {
            let parent = parent.trim_start_matches("etcdtool");
            for alias in aliases.split(' ') {
                for line in ["{}", "{} 1", "-o json {} 1 2", "{} -h", "{} 1 --dry-run"] {
                    let [typed, full] = [alias, name].map(|word| {
                        let line = line.replace("{}", &format!("{parent} {word}"));
                        parsed(&line, Mode::Native)
                    });
                    assert_eq!(typed, full, "{parent} {alias}: {line}");
                }
            }
        }
        assert_ne!(parsed("rm k", Mode::Etcdctl), parsed("del k", Mode::Etcdctl));
        assert_ne!(parsed("user ls", Mode::Etcdctl), parsed("user list", Mode::Etcdctl));
    }
}
