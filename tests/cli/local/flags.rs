//! A flag has one meaning, and can be written in the same ways in every command.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;

use clap::Command;
use etcdtool::internal::cli::{Parsed, parse};
use etcdtool_client::base::mode::Mode;

use super::help::all_commands;
use crate::support::{Cluster, newest, offline, run, words};

fn parsed(line: &str) -> Parsed {
    let line = ["etcdtool"].into_iter().chain(words(line));
    parse(line.map(OsString::from).collect(), Mode::Native, false)
}

pub(crate) fn is_accepted(line: &str) -> bool {
    !matches!(parsed(line), Parsed::Wrong(_))
}

/// The command as it would run.
fn meaning(line: &str) -> String {
    match parsed(line) {
        Parsed::Run(cli) => format!("{cli:?}"),
        Parsed::Wrong(error) => panic!("{line}: {error}"),
        Parsed::Text(_) => panic!("{line} shows a text"),
    }
}

/// The commands with this flag, also if it is hidden.
fn commands_with(flag: &str) -> Vec<(String, Command)> {
    let mut all = all_commands();
    all.retain(|(_, it)| it.get_arguments().any(|it| it.get_long() == Some(flag)));
    all
}

/// The command with a word for each required argument but the first `given` ones.
fn completed(path: &str, command: &Command, given: usize) -> String {
    let required = command.get_positionals().filter(|it| it.is_required_set());
    path.to_owned() + &" word".repeat(required.count().saturating_sub(given))
}

#[test]
fn a_flag_takes_the_same_value_in_every_command() {
    let mut values: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (_, command) in all_commands() {
        for flag in command.get_arguments().filter(|it| !it.is_hide_set()) {
            let names = flag.get_value_names().filter(|_| flag.get_action().takes_values());
            let name = names.unwrap_or_default().join(" ").replace("BOOL", "");
            if let Some(long) = flag.get_long() {
                values.entry(long.to_owned()).or_default().insert(name);
            }
        }
    }
    values.retain(|_, names| names.len() > 1);
    let values = values.iter().map(|(flag, names)| format!("--{flag} {names:?}\n"));
    // --prefix, --from-key and --wal mean the same in both forms. etcdctl has --keys as a switch
    // and --ttl in seconds. --to is always the destination, and --exclude always leaves something
    // out of a result.
    insta::assert_snapshot!(values.collect::<String>(), @r#"
    --exclude {"CHECK", "PREFIX"}
    --from-key {"", "KEY"}
    --keys {"", "N"}
    --members {"MEMBERS", "N"}
    --prefix {"", "PREFIX"}
    --since {"TIME", "TIME|FILE"}
    --to {"CONTEXT|ENDPOINTS", "VERSION"}
    --ttl {"SECONDS", "TTL"}
    --wal {"", "DATA_DIR"}
    "#);
}

#[test]
fn prefix_can_precede_or_follow_its_text_in_every_command() {
    let all = commands_with("prefix");
    assert!(all.len() > 25, "{}", all.len());
    for (path, command) in all {
        let flag = command.get_arguments().find(|it| it.get_long() == Some("prefix"));
        let is_switch = !flag.unwrap().get_action().takes_values();
        let start = match path.as_str() {
            "diff" => "diff old.db".to_owned(),
            "role grant-permission" => format!("{path} shop read"),
            "auth can-i" | "auth who-can" => format!("{path} read"),
            _ => completed(&path, &command, is_switch.into()),
        };
        assert_eq!(
            meaning(&format!("{start} shop/ --prefix")),
            meaning(&format!("{start} --prefix shop/")),
        );
    }
    for line in ["ls", "tree", "du", "browse", "rename old/", "copy old/"] {
        meaning(&format!("{line} shop/ --prefix"));
    }
}

/// As in `export all.jsonl --prefix $NOT_SET`, which must not succeed without writing the file.
#[test]
fn a_file_is_not_taken_for_a_missing_prefix() {
    for line in
        ["export all.jsonl --prefix", "diff a.db b.db --prefix", "rename a b --prefix --exact"]
    {
        assert!(!is_accepted(line), "{line}");
    }
}

#[test]
fn wait_takes_a_duration_or_none_in_every_command() {
    let all = commands_with("wait");
    assert!(all.len() > 5, "{}", all.len());
    for (path, command) in all {
        let start = match path.as_str() {
            "elect" => "elect name proposal".to_owned(),
            "member replace" => "member replace m3".to_owned(),
            _ => completed(&path, &command, 0),
        };
        let limited = meaning(&format!("{start} --wait 2m -q"));
        assert_eq!(limited, meaning(&format!("{start} --wait=2m -q")));
        assert_ne!(limited, meaning(&format!("{start} --wait -q")));
    }
}

#[test]
fn wal_is_a_switch_or_takes_the_directory_in_every_command() {
    let all = commands_with("wal");
    assert_eq!(all.len(), 5);
    for (path, command) in all {
        let start = completed(&path, &command, 0);
        assert_eq!(
            meaning(&format!("{start} --wal data")),
            meaning(&format!("{start} --from data --wal"))
        );
    }
}

#[test]
fn other_spellings_have_the_same_meaning() {
    for (other, usual) in [
        ("member promote --wait 2m", "member promote 2m --wait"),
        ("kube check --wait=true", "kube check --wait"),
        ("config list", "config get-contexts"),
    ] {
        assert_eq!(meaning(other), meaning(usual));
    }
}

#[test]
fn export_takes_its_prefix_as_get_does() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    run(&cluster, "put shop/a 1").expect(0);
    run(&cluster, "put other 2").expect(0);
    let exported = run(&cluster, "export shop/ --prefix").expect(0);
    let text = exported.stdout_text();
    assert!(text.contains("shop/a") && !text.contains("other"), "{text}");
}

#[test]
fn an_unknown_flag_is_named_unless_it_could_be_a_password() {
    let error = |line: &str| offline(words(line)).run().stderr_text().to_string();
    assert!(error("put k v --if-absnt").contains("unknown flag --if-absnt"));
    assert!(error("user add ann --admin").contains("unknown flag --admin"));
    for word in ["--s3cret", "--Secret", "-secret", "--correct-horse-battery-staple"] {
        let error = error(&format!("user passwd ann {word}"));
        assert!(error.contains("unknown flag\n"), "{error}");
    }
}
