//! Finds a command by one of the aliases in its row.

use std::ffi::OsString;

use clap::Command;

use crate::cli::groups::{row_of, rows};
use crate::cli::row::Row;

/// The subcommand that has this alias.
pub(in crate::cli) fn aliased<'a>(parent: &'a Command, word: &OsString) -> Option<&'a Command> {
    let has_alias = |row: &&Row| row.aliases.iter().any(|alias| word == alias);
    let row = match parent.get_name() {
        "etcdtool" => rows().find(has_alias),
        name => row_of(name)?.subcommands.iter().find(has_alias),
    };
    parent.find_subcommand(row?.name)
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
        let below = rows().flat_map(|row| row.subcommands.iter().map(|it| (row.name, it)));
        for (parent, Row { name, aliases, .. }) in rows().map(|row| ("", row)).chain(below) {
            for alias in *aliases {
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
