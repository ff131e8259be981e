//! Binary keys and values, control characters and wide characters in every format.

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;

use serde_json::Value;

use crate::support::{Cluster, Finished, Servers, normalize, run, tool};

static SERVERS: Servers = Servers::new();

/// Binary keys and keys with special characters, with their values.
const ODD: &[(&[u8], &[u8])] = &[
    (b"odd/\xff\xfe", b"\x80"),
    (b"odd/\x1b[31mred", b"bell\x07, back\x08, tab\t"),
    (b"odd/line\nbreak", b"two\nlines\r\n"),
    ("odd/é世🦀".as_bytes(), "zero\u{200b}width, é".as_bytes()),
    (b"odd/\"quotes\"", b"back\\slash \"'"),
    (b"odd/empty", b""),
    (b"odd/nul", b"a\0b\0"),
    (b"odd/ space ", b" - : #"),
];

fn put(server: &Cluster, key: &[u8], value: &[u8]) {
    let arguments = [OsStr::new("put"), OsStr::new("--"), OsStr::from_bytes(key)];
    let words = arguments.into_iter();
    if value.is_empty() {
        tool(server, words.chain([OsStr::new("")])).run().expect(0);
    } else {
        tool(server, words).stdin(value).run().expect(0);
    }
}

fn put_odd(server: &Cluster) {
    for (key, value) in ODD {
        put(server, key, value);
    }
}

#[test]
fn raw_output_has_the_exact_bytes() {
    SERVERS.each(|server| {
        put_odd(server);
        for (key, value) in ODD {
            let raw = ["get", "--raw"].map(OsStr::new).into_iter();
            let got = tool(server, raw.chain([OsStr::from_bytes(key)])).run().expect(0);
            assert_eq!(got.stdout, *value);
        }
        let mut expected: Vec<_> = ODD.to_vec();
        expected.sort_unstable();
        let records = |separator: u8| -> Vec<u8> {
            let parts = expected.iter().flat_map(|(key, value)| [*key, *value]);
            parts.flat_map(|part| [part, &[separator]].concat()).collect()
        };
        assert_eq!(run(server, "get odd/ --prefix").expect(0).stdout, records(b'\n'));
        assert_eq!(run(server, "get odd/ --prefix -o plain").expect(0).stdout, records(b'\n'));
        assert_eq!(run(server, "get odd/ --prefix -0").expect(0).stdout, records(0));
    });
}

/// On a server of its own, since it compares revisions.
#[test]
fn json_has_binary_data_in_base64() {
    let server = &Cluster::start(&crate::support::newest(), 1, &[]);
    put_odd(server);
    let document = run(server, "get odd/ --prefix -o json").expect(0).json();
    let kvs = document["kvs"].as_array().unwrap();
    assert_eq!(kvs.len(), ODD.len());
    for kv in kvs {
        let one = |text: &str, base64: &str| kv.get(text).is_some() != kv.get(base64).is_some();
        assert!(one("key", "key_base64") && one("value", "value_base64"), "{kv}");
    }
    let binary = kvs.iter().find(|kv| kv.get("key_base64").is_some()).unwrap();
    assert_eq!(binary["key_base64"], "b2RkL//+");
    assert_eq!(binary["value_base64"], "gA==");
    let value_of = |key: &str| kvs.iter().find(|kv| kv["key"] == key).unwrap()["value"].clone();
    assert_eq!(value_of("odd/line\nbreak"), "two\nlines\r\n");
    assert_eq!(value_of("odd/nul"), "a\0b\0");
    assert_eq!(value_of("odd/é世🦀"), "zero\u{200b}width, é");

    let lines = run(server, "get odd/ --prefix -o jsonl").expect(0);
    let lines: Vec<Value> =
        lines.stdout_text().lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(lines, *kvs);
}

/// On a server of its own, since the output has revisions.
#[test]
#[expect(clippy::invisible_characters, reason = "a value has one, which YAML shows")]
fn table_and_yaml_escape_control_characters() {
    let server = Cluster::start(&crate::support::newest(), 1, &[]);
    put_odd(&server);
    let shown = |format: &str| {
        let shown = run(&server, &format!("get odd/ --prefix -o {format}")).expect(0);
        assert_no_control_characters(&shown);
        normalize(&shown.snapshot())
    };
    insta::assert_snapshot!(shown("table"), @r#"
    code: 0
    --- stdout
    ┌───────────────────┬─────────────┬─────┬─────────┬─────────────────────────┐
    │ KEY               ┆ CREATED REV ┆ REV ┆ VERSION ┆ VALUE                   │
    ╞═══════════════════╪═════════════╪═════╪═════════╪═════════════════════════╡
    │ "odd/\x1b[31mred" ┆ 3           ┆ 3   ┆ 1       ┆ "bell\a, back\b, tab\t" │
    │ "odd/ space "     ┆ 9           ┆ 9   ┆ 1       ┆ " - : #"                │
    │ odd/"quotes"      ┆ 6           ┆ 6   ┆ 1       ┆ back\slash "'           │
    │ odd/empty         ┆ 7           ┆ 7   ┆ 1       ┆ (empty)                 │
    │ "odd/line\nbreak" ┆ 4           ┆ 4   ┆ 1       ┆ "two\nlines\r\n"        │
    │ odd/nul           ┆ 8           ┆ 8   ┆ 1       ┆ "a\x00b\x00"            │
    │ odd/é世🦀         ┆ 5           ┆ 5   ┆ 1       ┆ "zero\u200bwidth, é"    │
    │ "odd/\xff\xfe"    ┆ 2           ┆ 2   ┆ 1       ┆ "\x80"                  │
    └───────────────────┴─────────────┴─────┴─────────┴─────────────────────────┘
    --- stderr
    "#);
    insta::assert_snapshot!(shown("yaml"), @r#"
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 9
      raft_term: [term]
    kvs:
    - key: "odd/\e[31mred"
      create_revision: 3
      mod_revision: 3
      version: 1
      lease: null
      value: "bell\a, back\b, tab\t"
    - key: "odd/ space "
      create_revision: 9
      mod_revision: 9
      version: 1
      lease: null
      value: " - : #"
    - key: odd/"quotes"
      create_revision: 6
      mod_revision: 6
      version: 1
      lease: null
      value: back\slash "'
    - key: odd/empty
      create_revision: 7
      mod_revision: 7
      version: 1
      lease: null
      value: ""
    - key: |-
        odd/line
        break
      create_revision: 4
      mod_revision: 4
      version: 1
      lease: null
      value: "two\nlines\r\n"
    - key: odd/nul
      create_revision: 8
      mod_revision: 8
      version: 1
      lease: null
      value: "a\0b\0"
    - key: odd/é世🦀
      create_revision: 5
      mod_revision: 5
      version: 1
      lease: null
      value: zero​width, é
    - key_base64: b2RkL//+
      create_revision: 2
      mod_revision: 2
      version: 1
      lease: null
      value_base64: gA==
    count: 8
    more: false
    --- stderr
    "#);
    assert_no_control_characters(&run(&server, "del odd/ --prefix --prev-kv -o table").expect(0));
}

fn assert_no_control_characters(shown: &Finished) {
    let text = shown.stdout_text();
    assert!(!text.chars().any(|c| c.is_control() && c != '\n'), "{shown}");
}

/// Errors contain keys and arguments.
#[test]
fn errors_escape_control_characters() {
    let server = SERVERS.newest();
    let missing = tool(server, ["get", "no\x1b[31m/such\nkey", "--exit-code"]).run().expect(4);
    assert_eq!(missing.stderr_text(), "error: no such key: 'no\\x1b[31m/such\\nkey'\n");
    let refused = tool(server, ["put", "no\x1b[31m", "x", "--if-mod-rev", "1"]).run().expect(5);
    assert!(refused.stderr_text().contains("'no\\x1b[31m' doesn't exist"), "{refused}");
    for words in [
        vec!["get", "a", "--order", "\x1b[31m"],
        vec!["\x1b[31m"],
        vec!["get", "--endpoints", "\x1b[31m"],
    ] {
        let wrong = tool(server, words).run();
        assert_eq!(wrong.code, 2, "{wrong}");
        assert!(!wrong.stderr_text().contains('\x1b'), "{wrong}");
    }
}
