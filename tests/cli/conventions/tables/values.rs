//! Different values look different in every form on a terminal.

use std::collections::HashSet;

use super::screens::screen;
use crate::support::{Cluster, Running, file, newest, put, stdout_of, tool, words};

const VALUES: [&str; 15] = [
    "",
    "(empty)",
    "{\n  \"a\": 1\n}",
    "a",
    "a ",
    "a\n",
    "a\nb",
    "a \nb",
    "a ¶\nb",
    "a\r\nb",
    "a\\r\nb",
    "a\nb\n",
    r#"{"a":1}"#,
    r#"{"a": 1}"#,
    "{\"a\":1}\n",
];

/// Checks the text below each line that names a key.
fn assert_all_differ(shown: &str) {
    let mut values: Vec<String> = Vec::new();
    for line in shown.lines().map(str::trim_end) {
        if let Some((_, rest)) = line.split_once("/value") {
            values.push(rest.to_owned());
        } else if let Some(value) = values.last_mut() {
            *value += &format!("\n{line}");
        }
    }
    let different: HashSet<_> = values.iter().collect();
    assert_eq!(different.len(), VALUES.len(), "{shown}");
}

#[test]
fn spaces_and_line_breaks_are_visible() {
    let server = Cluster::start(&newest(), 1, &[]);
    let show = |line: &str| screen(tool(&server, words(line).chain(["--quiet"])), 20);
    let mut singly = String::new();
    for (index, value) in VALUES.iter().enumerate() {
        put(&server, &format!("/{index}/value"), value);
        singly += &show(&format!("get /{index}/value"));
    }
    assert_all_differ(&singly);

    for line in [
        "get / --prefix",
        "history / --prefix",
        "history / --prefix --diff",
        "del / --prefix --prev-kv --yes",
    ] {
        assert_all_differ(&show(line));
    }

    let watch = tool(&server, words("watch / --prefix --rev 1 --force-tty"));
    let mut watch = Running::start(watch.env("COLUMNS", "20"));
    let puts: Vec<_> =
        std::iter::repeat_with(|| watch.line()).take_while(|it| !it.contains("delete")).collect();
    assert_all_differ(&puts.join("\n"));
}

#[test]
fn protobuf_without_invalid_bytes_is_binary() {
    let server = Cluster::start(&newest(), 1, &[]);
    put(&server, "cell", "\n\x04host\x12\x01/");
    for line in [
        "get cell",
        "get cell --prefix",
        "get cell -o table",
        "history cell",
        "history cell --diff",
    ] {
        let shown = screen(tool(&server, words(line)), 80);
        assert!(shown.contains("(binary, 9 B)"), "{line}: {shown}");
    }
}

#[test]
fn text_with_tabs_can_be_copied_from_the_screen() {
    let server = Cluster::start(&newest(), 1, &[]);
    let text = "server {\n\troot \"/srv\";\n}";
    put(&server, "site", text);
    assert_eq!(screen(tool(&server, ["get", "site"]), 80), format!("site\n{text}\n"));
}

#[test]
fn large_binary_value_is_shortened_unless_the_command_removes_it() {
    let server = Cluster::start(&newest(), 1, &[]);
    let blob = format!("begin{}end", "\x01".repeat(10_000));
    for value in [&blob, &blob] {
        put(&server, "app/blob", value);
    }
    put(&server, "app/last", "1");

    let watch = tool(&server, words("watch app/ --prefix --rev 3 --prev-kv --force-tty"));
    let mut watch = Running::start(watch);
    let events: Vec<_> =
        std::iter::repeat_with(|| watch.line()).take_while(|it| !it.contains("app/last")).collect();
    let show = |line: &str| screen(tool(&server, words(line)), 80);
    let events = events.join("\n");
    assert!(events.contains("--rev 3 --raw") && events.contains("--rev 2 --raw"), "{events}");
    let transaction = file("binary-read.txt", "\nget app/blob\n");
    let read = show(&format!("txn --file {}", transaction.display()));
    for shown in [show("get app/ --prefix"), show("get app/blob"), events, read] {
        assert!(shown.len() < 1000, "{shown}");
        assert!(shown.contains(r#"B) "begin\x01"#) && shown.contains("--raw"), "{shown}");
    }

    assert_eq!(stdout_of(&server, "get app/blob"), format!("app/blob\n{blob}\n"));
    assert!(show("del app/blob --prev-kv").contains(r#"\x01end""#));
}
