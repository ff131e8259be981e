use std::ffi::OsString;
use std::fs;
use std::path::Path;

use etcdtool_client::base::Suggestion;
use etcdtool_client::base::mode::Mode;
use etcdtool_keys::txn::words;

use crate::cli::description::Target;
use crate::cli::{Parsed, parse};

fn read(command: &str) -> Parsed {
    let words = words::split(command).unwrap();
    let words = words.into_iter().map(|word| String::from_utf8(word).unwrap());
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

/// The code of all files, without comments and unit tests.
fn code() -> Vec<String> {
    let mut all = Vec::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    texts(&root.join("src"), &mut all);
    for folder in fs::read_dir(root.join("crates")).unwrap() {
        texts(&folder.unwrap().path().join("src"), &mut all);
    }
    let without_comments = |text: &String| {
        let lines = text.split("\nmod tests {").next().unwrap().lines();
        let lines = lines.map(str::trim_start);
        Vec::from_iter(lines.filter(|line| !line.starts_with("//"))).join("\n")
    };
    all.iter().map(without_comments).collect()
}

/// Parses a command, which may be mentioned without its arguments.
fn check_grammar(command: &str) -> Parsed {
    let is_placeholder =
        |word: &&str| word.len() > 2 && word.chars().all(|c| c.is_ascii_uppercase());
    let mut words = command.split(' ').filter(|word| *word != "BACKUP");
    assert_eq!(words.find(is_placeholder), None, "{command}");
    let parsed = read(&format!("etcdtool {command}"));
    if let Parsed::Wrong(error) = &parsed {
        // The placeholder for a value does not have the form of every flag.
        let mentions = ["required arguments", "needs a value", "invalid value '1'"];
        let is_mention = mentions.iter().any(|text| error.message().contains(text));
        assert!(is_mention, "{command}: {error}");
    }
    parsed
}

/// The sources have placeholders in braces where a text names a topic or a command.
#[test]
fn each_command_in_a_help_text_can_be_run() {
    let mut count = 0;
    for code in code() {
        for command in code.split("`etcdtool ").skip(1) {
            let parts = command.split('`').next().unwrap().split(['{', '}']);
            let parts =
                parts.enumerate().map(|(place, part)| if place % 2 == 0 { part } else { "1" });
            check_grammar(&String::from_iter(parts));
            count += 1;
        }
        assert!(!code.contains(concat!("'etcd", "tool ")), "commands in hints stand in backquotes");
    }
    assert!(count > 50, "{count}");
}

/// The arguments of the suggestion whose first words begin `code`, with `1` for each value. It
/// reads one chain of calls.
fn arguments_of_suggestion(code: &str) -> String {
    let (mut command, mut rest) = (String::new(), code);
    let mut is_value = false;
    loop {
        let mut depth = 1;
        let end = rest.find(|c| {
            depth += i32::from(c == '(') - i32::from(c == ')');
            depth == 0
        });
        let (argument, after) = rest.split_at(end.unwrap());
        match argument.trim().strip_prefix('"').filter(|_| !is_value) {
            Some(words) => command += words.split('"').next().unwrap(),
            None if is_value => command += "1",
            None => return command,
        }
        command += " ";
        match after[1..].trim_start().split_once('(') {
            Some((".arg" | ".bytes" | ".operand", next)) => (rest, is_value) = (next, true),
            Some((".words", next)) => (rest, is_value) = (next, false),
            _ => return command,
        }
    }
}

#[test]
fn each_suggestion_can_be_run_and_needs_its_flags() {
    let mut count = 0;
    for code in code() {
        for constructor in ["on_cluster", "on_config", "local"] {
            for call in code.split(&format!("Suggestion::{constructor}(")).skip(1) {
                let command = arguments_of_suggestion(call);
                // Without a command in this chain of calls, the grammar has nothing to check.
                if command.is_empty() || command.starts_with("--") {
                    continue;
                }
                let is_config = command.starts_with("config ");
                assert_eq!(is_config, constructor == "on_config", "{command}");
                if let Parsed::Run(cli) = check_grammar(&command) {
                    // Such a command refuses connection flags.
                    let reads_file = cli.command.describe().target == Target::Files;
                    assert!(!reads_file || constructor == "local", "{command}");
                    let is_local = cli.command.describe().is_local();
                    assert!(!is_local || constructor != "on_cluster", "{command}");
                }
                count += 1;
            }
        }
    }
    assert!(count > 100, "{count}");
}

#[test]
fn suggestions_repeat_the_flags_of_the_cluster_and_no_secret() {
    let render = |line: &str, suggestion: Suggestion| {
        let Parsed::Run(cli) = read(&format!("etcdtool {line}")) else {
            panic!("{line}");
        };
        suggestion.render(&cli.options.settings.connection_flags(false))
    };
    assert_eq!(
        render("--config c.toml --context a get a", Suggestion::on_config("config view")),
        "etcdtool --config c.toml config view"
    );
    let hidden = "--key-passphrase-file '(hidden: the content of a file instead of its name?)' ";
    #[rustfmt::skip]
    let cases = [
        ("get a", ""),
        ("get a --context 'my prod' --user ann:secret --password pw", "--context 'my prod' "),
        ("get a --auth-jwt-token secret", ""),
        ("get a --key-passphrase-file secret", hidden),
        ("--endpoints a:1,b:1 get a --command-timeout 1s", "--endpoints a:1,b:1 "),
        ("get a --insecure-skip-tls-verify --endpoint-map a:1=b:1", "--endpoint-map a:1=b:1 --insecure-skip-tls-verify=true "),
    ];
    for (line, flags) in cases {
        let defrag = Suggestion::on_cluster("defrag");
        assert_eq!(render(line, defrag), format!("etcdtool {flags}defrag"));
        assert_eq!(render(line, Suggestion::local("help")), "etcdtool help");
    }
}
