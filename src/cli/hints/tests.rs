use std::ffi::OsString;
use std::fs;
use std::path::Path;

use super::*;
use crate::base::mode::Mode;
use crate::cli::{Parsed, parse};
use crate::keys::txn::words;

fn read(command: &str) -> Parsed {
    let words = words::split(command).unwrap();
    let words = words
        .into_iter()
        .map(|word| String::from_utf8(word).unwrap());
    parse(words.map(OsString::from).collect(), Mode::Native, false)
}

/// All files of a folder and those below it.
fn texts(folder: &Path, found: &mut Vec<String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.file_stem().is_some_and(|name| name == "hints") {
            continue;
        }
        if path.is_dir() {
            texts(&path, found);
        } else {
            found.push(fs::read_to_string(path).unwrap());
        }
    }
}

/// The sources have placeholders in braces where a hint names a key, a user, a member or the connection flags.
#[test]
fn each_command_in_a_hint_can_be_run() {
    let mut all = Vec::new();
    texts(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"), &mut all);
    let mut count = 0;
    for text in &all {
        let lines = text.lines().map(str::trim_start);
        let code = lines
            .filter(|line| !line.starts_with("//"))
            .collect::<Vec<_>>()
            .join("\n");
        for command in code.split("`etcdtool ").skip(1) {
            let command = command.split('`').next().unwrap();
            let command = command.replace("{flags}", "--endpoints a:1 ");
            let mut filled = String::new();
            for (place, part) in command.split(['{', '}']).enumerate() {
                filled += if place % 2 == 0 { part } else { "1" };
            }
            let placeholder =
                |word: &&str| word.len() > 2 && word.chars().all(|c| c.is_ascii_uppercase());
            assert_eq!(filled.split(' ').find(placeholder), None, "{command}");
            let Parsed::Wrong(error) = read(&format!("etcdtool {filled}")) else {
                count += 1;
                continue;
            };
            // A command may be mentioned without its arguments.
            let is_mention = ["required arguments", "needs a value"];
            let is_mention = is_mention
                .iter()
                .any(|expected| error.message().contains(expected));
            assert!(is_mention, "{command}: {error}");
            count += 1;
        }
        assert!(
            !code.contains(concat!("'etcd", "tool ")),
            "commands in hints stand in backquotes"
        );
    }
    assert!(count > 100, "{count}");
}

#[test]
fn commands_in_hints_reach_the_same_cluster() {
    let hint = |line: &str, hint: &str| {
        let Parsed::Run(cli) = read(line) else {
            panic!("{line}");
        };
        let error = with_connection(Error::failed("x").hint(hint), &cli.options);
        error.hint_text().unwrap().to_owned()
    };
    let create = "`etcdtool config set a endpoints=b`";
    assert_eq!(
        hint("etcdtool --config c.toml --context a get a", create),
        "`etcdtool --config c.toml config set a endpoints=b`"
    );
    let shown = "`etcdtool member list`, or `etcdtool help`";
    assert_eq!(hint("etcdtool get a", shown), shown);
    assert_eq!(
        hint(
            "etcdtool get a --context 'my prod' --user ann:secret --password pw",
            shown
        ),
        "`etcdtool --context 'my prod' member list`, or `etcdtool help`"
    );
    assert_eq!(
        hint(
            "etcdtool --endpoints a:1,b:1 get a --command-timeout 1s",
            "`etcdtool defrag`"
        ),
        "`etcdtool --endpoints a:1,b:1 defrag`"
    );
    assert_eq!(
        hint(
            "etcdtool get a --insecure-skip-tls-verify --endpoint-map a:1=b:1",
            "`etcdtool defrag`"
        ),
        "`etcdtool --endpoint-map a:1=b:1 --insecure-skip-tls-verify=true defrag`"
    );
}
