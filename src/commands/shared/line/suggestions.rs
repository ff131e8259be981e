//! Hints for unknown commands and flags: those of other tools, and mistyped ones.

use clap::Command as Grammar;

use crate::base::nearest;

const TABLE: &str = include_str!("suggestions.txt");

/// The hint for an unknown subcommand or flag of `command`, which is empty for the program itself. Every command has the
/// flags of the program.
pub fn suggestion(command: &str, word: &str) -> Option<&'static str> {
    let word = word.to_lowercase();
    let mut rows = rows();
    let (.., hint) = rows.find(|(of, words, _)| {
        (*of == command || of.is_empty() && word.starts_with('-'))
            && words.split_whitespace().any(|known| known == word)
    })?;
    Some(hint)
}

/// The subcommand of `parent` that was most likely meant. For the program itself it may be one below, as in `member list`.
pub(super) fn similar_command(program: &Grammar, parent: &str, name: &str) -> Option<String> {
    let group = command_named(program, parent)?;
    let mut names: Vec<String> = visible_names(group).map(str::to_owned).collect();
    if parent.is_empty() {
        let groups = program.get_subcommands().filter(|it| !it.is_hide_set());
        names.extend(groups.flat_map(|group| {
            visible_names(group).map(|name| format!("{} {name}", group.get_name()))
        }));
    }
    nearest(name, names)
}

/// The flag of `command` that was most likely meant.
pub(super) fn similar_flag(program: &Grammar, command: &str, flag: &str) -> Option<String> {
    let flags = command_named(program, command)?.get_arguments();
    let names = flags.filter(|it| !it.is_hide_set());
    let names = names.filter_map(|it| it.get_long());
    let name = nearest(flag.trim_start_matches('-'), names)?;
    Some(format!("--{name}"))
}

/// The command with these names, or the program without any.
fn command_named<'a>(program: &'a Grammar, names: &str) -> Option<&'a Grammar> {
    let mut names = names.split_whitespace();
    names.try_fold(program, |parent, name| parent.find_subcommand(name))
}

/// The names of the subcommands, without hidden ones and hidden aliases.
fn visible_names(parent: &Grammar) -> impl Iterator<Item = &str> {
    let visible = parent.get_subcommands().filter(|it| !it.is_hide_set());
    visible.flat_map(Grammar::get_name_and_visible_aliases)
}

/// Command, words and hint of each line.
fn rows() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    let lines = TABLE.lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| {
        let (words, hint) = line.split_once(" | ")?;
        let (command, words) = words.split_once(": ").unwrap_or(("", words));
        Some((command, words, hint))
    })
}

#[cfg(test)]
mod tests {
    use std::ffi::OsString;

    use super::*;
    use crate::base::mode::Mode;
    use crate::cli::{Parsed, parse};

    fn hint_for(line: &str) -> Option<String> {
        let words = ["etcdtool"].into_iter().chain(line.split_whitespace());
        match parse(words.map(OsString::from).collect(), Mode::Native, false) {
            Parsed::Wrong(error) => error.hint_text().map(str::to_owned),
            _ => panic!("{line} is known"),
        }
    }

    #[test]
    fn each_word_of_the_table_gets_its_hint() {
        let mut count = 0;
        for (command, words, hint) in rows() {
            for word in words.split_whitespace() {
                let line = format!("{command} {word}");
                assert_eq!(hint_for(&line).as_deref(), Some(hint), "{line}");
                count += 1;
            }
        }
        assert!(count > 150, "{count}");
    }

    #[test]
    fn the_nearest_visible_name_is_suggested() {
        for (line, name) in [
            ("endpont", "endpoint"),
            ("heath", "health"),
            ("gte k", "get"),
            ("member-list", "member list"),
            ("snapshot sve", "save"),
            ("snapshot savee f", "save"),
            ("member remve", "remove"),
            ("role grant-permision", "grant-permission"),
            ("user lst", "list"),
            ("get k --prefx", "--prefix"),
            ("get k --endpoint a", "--endpoints"),
            ("get k --comand-timeout 1s", "--command-timeout"),
            ("get k --sort-by vlue", "value"),
        ] {
            let expected = format!("did you mean {name}?");
            assert_eq!(hint_for(line), Some(expected), "{line}");
        }
        assert!(
            hint_for("get k --timeout 1s")
                .unwrap()
                .contains("--command-timeout")
        );
    }

    #[test]
    fn without_a_similar_name_there_is_no_guess() {
        for line in [
            "frobnicate",
            "snapshot x",
            "x",
            "member xyz",
            "get k --xyz",
            "get k --sort-by abc",
        ] {
            let hint = hint_for(line).unwrap_or_default();
            assert!(!hint.contains("did you mean"), "{line}: {hint}");
        }
    }
}
