//! `-h` of a command fits one screen, and `--help` has all flags under headings.

use std::ffi::OsString;

use etcdtool::internal::cli::{Parsed, parse};
use etcdtool_client::base::mode::Mode;

use super::help::all_commands;
use crate::support::words;

/// The most flags under one heading, and in `-h`.
const MAX_FLAGS: usize = 8;

fn help(line: &str, mode: Mode) -> String {
    let all = [mode.program()].into_iter().chain(words(line));
    match parse(all.map(OsString::from).collect(), mode, false) {
        Parsed::Text(text) => text,
        _ => panic!("{line} shows no help"),
    }
}

/// The long names of the listed flags, without `--help`.
fn flags(help: &str) -> Vec<&str> {
    let (lists, _) = help.split_once("\nExamples:\n").unwrap_or((help, ""));
    let lines = lists.lines().filter(|line| line.starts_with("  "));
    let names = lines.filter_map(|line| line.get(6..)?.strip_prefix("--"));
    let names = names.filter_map(|name| name.split([' ', '[']).next());
    names.filter(|name| *name != "help").collect()
}

#[test]
fn short_help_of_every_command_fits_one_screen() {
    let mut wrong = Vec::new();
    for (path, _) in all_commands() {
        let text = help(&format!("{path} -h"), Mode::Native);
        let is_right = text.lines().count() <= 23
            && text.lines().all(|line| line.chars().count() <= 80)
            && flags(&text).len() <= MAX_FLAGS
            && text.contains("\nExamples:\n  ")
            && text.ends_with(&format!(": etcdtool {path} --help\n"));
        if !is_right {
            wrong.push(text);
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn short_help_of_the_first_commands_mentions_json_and_endpoints() {
    for command in ["get", "put", "del", "watch"] {
        let text = help(&format!("{command} -h"), Mode::Native);
        let last = text.lines().last().unwrap();
        assert!(last.contains("-o json and --endpoints"), "{text}");
    }
}

#[test]
fn short_help_of_get_shows_how_to_detect_a_missing_key() {
    assert!(flags(&help("get -h", Mode::Native)).contains(&"exit-code"));
}

#[test]
fn short_help_of_get_does_not_refer_to_backups_without_listing_the_flag() {
    let text = help("get -h", Mode::Native);
    assert_eq!(text.contains("--backups"), flags(&text).contains(&"backups"), "{text}");
}

#[test]
fn short_help_names_the_partner_of_a_flag() {
    for (command, partner) in [
        ("get", "--raw"),
        ("wait", "--raw"),
        ("del", "--range"),
        ("undelete", "--wal"),
        ("backup create", "--identity"),
        ("backup restore", "--identity"),
        ("snapshot save", "--identity"),
        ("snapshot restore", "--identity"),
    ] {
        let text = help(&format!("{command} -h"), Mode::Native);
        assert!(text.contains(partner), "{partner}: {text}");
    }
}

#[test]
fn short_help_of_watch_points_to_wait() {
    let text = help("watch -h", Mode::Native);
    assert!(text.contains("etcdtool wait -h"), "{text}");
}

#[test]
fn long_help_of_every_command_has_each_flag_once_in_small_groups() {
    for (path, command) in all_commands() {
        let text = help(&format!("{path} --help"), Mode::Native);
        let listed = flags(&text);
        let own = command.get_arguments().filter(|it| !it.is_hide_set());
        for flag in own.filter_map(|it| it.get_long()) {
            let count = listed.iter().filter(|it| **it == flag).count();
            assert_eq!(count, 1, "--{flag} in\n{text}");
        }
        let is_small = |group: &str| flags(group).len() <= MAX_FLAGS;
        let (lists, _) = text.split_once("\nExamples:\n").unwrap();
        assert!(lists.split("\n\n").all(is_small), "{text}");
    }
    let text = help("endpoint status --help", Mode::Native);
    assert_eq!(flags(&text), ["cluster"]);
}

#[test]
fn table_of_groups_names_only_commands_and_flags_that_exist() {
    let all = all_commands();
    let table = include_str!("../../../src/cli/help/flag_groups.txt");
    for block in table.split("\n\n").skip(1) {
        let (paths, lines) = block.split_once('\n').unwrap();
        let mut known = Vec::new();
        for path in paths.split(", ") {
            let (_, command) = all.iter().find(|(it, _)| it == path).expect(path);
            known.extend(command.get_arguments().filter_map(|it| it.get_long()));
        }
        for line in lines.lines() {
            for flag in line.split_once(": ").unwrap().1.split(' ') {
                assert!(known.contains(&flag), "{paths}: --{flag}");
            }
        }
    }
}

#[test]
fn help_as_etcdctl_has_all_flags_in_one_list() {
    let text = help("get -h", Mode::Etcdctl);
    assert_eq!(text, help("get --help", Mode::Etcdctl));
    let native = help("get --help", Mode::Native);
    assert_eq!(flags(&text).len(), flags(&native).len());
    assert!(!text.contains("\nSource:\n"), "{text}");
}

#[test]
fn help_has_one_word_for_one_thing() {
    for (path, _) in all_commands() {
        let text = help(&format!("{path} --help"), Mode::Native);
        let text = Vec::from_iter(text.split_whitespace()).join(" ");
        for word in [" folder", "Folder", " the log ", " the log,", "a backup instead"] {
            let is_output = text.contains(&format!("{word}output"));
            assert!(!text.contains(word) || is_output, "{word}: {text}");
        }
    }
}
