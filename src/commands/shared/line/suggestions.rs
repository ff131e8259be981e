//! Advice for the commands and flags of other tools.

const TABLE: &str = include_str!("suggestions.txt");

/// The hint for an unknown subcommand or flag of `command`, which is empty at the top level. Hints
/// for top-level flags apply to every command.
pub fn suggestion(command: &str, word: &str) -> Option<&'static str> {
    let word = word.to_lowercase();
    let (.., hint) = rows().find(|(row_command, words, _)| {
        let is_global_flag = row_command.is_empty() && word.starts_with('-');
        (*row_command == command || is_global_flag)
            && words.split_whitespace().any(|known| known == word)
    })?;
    Some(hint)
}

/// Command, words and hint of each line.
fn rows() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    TABLE
        .lines()
        .filter(|line| !line.starts_with('#'))
        .filter_map(|line| line.split_once(" | "))
        .flat_map(|(words, hint)| {
            let (commands, words) = words.split_once(": ").unwrap_or(("", words));
            commands.split(", ").map(move |it| (it, words, hint))
        })
}

#[cfg(test)]
mod tests {
    use std::ffi::OsString;

    use etcdtool_client::base::mode::Mode;

    use super::*;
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
                let word = match word {
                    "..." => "a b c d",
                    missing if missing.starts_with('<') && command == "compaction" => "",
                    missing if missing.starts_with('<') => "a",
                    word => word.trim_end_matches('='),
                };
                let line = format!("{command} {word}");
                assert!(hint_for(&line).unwrap().starts_with(hint), "{line}");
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
        assert!(hint_for("get k --timeout 1s").unwrap().contains("--command-timeout"));
    }

    #[test]
    fn without_a_similar_name_there_is_no_guess() {
        for line in
            ["frobnicate", "snapshot x", "x", "member xyz", "get k --xyz", "get k --sort-by abc"]
        {
            let hint = hint_for(line).unwrap_or_default();
            assert!(!hint.contains("did you mean"), "{line}: {hint}");
        }
    }
}
