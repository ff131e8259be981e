//! A file of keys is read as it was meant, or refused with the cause.

use std::fs;

use crate::support::{Program, Servers, count_keys, stderr_of, stdout_of, tool, words};

static SERVERS: Servers = Servers::new();

/// Runs `import` on a file with this name, or on standard input if the name is `-`. Returns its
/// stderr.
fn import(name: &str, content: impl AsRef<[u8]>, flags: &str, code: i32) -> String {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join(name), &content).unwrap();
    let program = tool(SERVERS.newest(), words(format!("import {name} {flags}").trim_end()));
    stderr_of(program.in_folder(folder.path()).stdin(content.as_ref()), code)
}

/// Checks that the file is refused with all of these words, and without its value `s3cret`.
fn refuse(name: &str, content: impl AsRef<[u8]>, flags: &str, expected: &[&str]) {
    let refused = import(name, content, &format!("--add-prefix refused/ {flags}"), 1);
    for words in expected {
        assert!(refused.contains(words), "{name} lacks {words}: {refused}");
    }
    assert!(!refused.contains("s3cret") && !refused.contains("--keep-going"), "{refused}");
    assert_eq!(count_keys(SERVERS.newest(), "refused/"), 0, "{refused}");
}

/// Imports the file below a prefix of its own, and returns its keys and values as `KEY=VALUE`.
fn imported(name: &str, content: impl AsRef<[u8]>, flags: &str) -> String {
    let prefix = format!("{:016x}/", fastrand::u64(..));
    import(name, content, &format!("--add-prefix {prefix} {flags}"), 0);
    let got = stdout_of(SERVERS.newest(), &format!("get {prefix} --prefix -o json"));
    let got: serde_json::Value = serde_json::from_str(&got).unwrap();
    let pairs = got["kvs"].as_array().unwrap().iter().map(|pair| {
        let key = pair["key"].as_str().unwrap().strip_prefix(&prefix).unwrap();
        format!("{key}={}", pair["value"].as_str().unwrap())
    });
    Vec::from_iter(pairs).join(" ")
}

#[test]
fn file_with_two_readings_needs_a_format() {
    #[rustfmt::skip]
    let cases = [
        ("keys.txt", "a/b=C:\\temp\\s3cret\n", [("properties", "a/b=C:\temps3cret"), ("env", "a/b=C:\\temp\\s3cret")]),
        ("-", "a.b='s3cret'\n", [("properties", "a.b='s3cret'"), ("env", "a.b=s3cret")]),
        ("a.json", r#"[{"key":"a","value":"b25lCnR3bw=="},{"key":"b","value":""}]"#, [("consul", "a=one\ntwo b="), ("records", "a=b25lCnR3bw== b=")]),
        ("a.yaml", "- {key: YXBwL2E=, value: MQ==}\n", [("etcdctl-json", "app/a=1"), ("records", "YXBwL2E==MQ==")]),
        ("-", "a/b {\"s3cret\": 1}\n", [("properties", "a/b={\"s3cret\": 1}"), ("tree", "a/b {\"s3cret\"=1}")]),
    ];
    for (name, text, readings) in cases {
        let flags = readings.map(|(format, _)| format!("--format {format}"));
        refuse(name, text, "", &["ambiguous", &flags[0], &flags[1]]);
        for (flag, (_, expected)) in flags.iter().zip(readings) {
            assert_eq!(imported(name, text, flag), expected);
        }
    }

    let routes = r#"{"total":1,"list":[{"key":"a","value":{"id":"s3cret"}}]}"#;
    refuse("a.json", routes, "", &["--format tree", "`jq .list`"]);
    refuse("-", routes.replace("list", "my-list"), "", &[r#"`jq '.["my-list"]'`"#]);
    let tree = "list/0/key=a list/0/value/id=s3cret total=1";
    assert_eq!(imported("a.json", routes, "--format tree"), tree);
}

#[test]
fn file_with_one_reading_needs_no_format() {
    #[rustfmt::skip]
    let cases = [
        ("a.properties", "a.b=\"1\\t\"\n", "a.b=\"1\t\""),
        ("a.txt", "# C:\\temp\n#--- a ---\na.b=it's 5\"\n", "a.b=it's 5\""),
        ("-", "A=\"1\"\nB=C:\\logs\nC={\"a\":1}\nD= # none\n", "A=1 B=C:\\logs C={\"a\":1} D="),
        ("-", r#"[{"key":"a","value":"250m"}]"#, "a=250m"),
        ("-", r#"[{"key":"a","value":"c2hvcC1kYg==","version":1}]"#, "a=c2hvcC1kYg=="),
        ("-", r#"[{"key":"a","value":"c2hvcC1kYg==","flags":0}]"#, "a=shop-db"),
        ("-", r#"{"a":{"b":1},"c":[{"key":"d","value":2}]}"#, "a/b=1 c/0/key=d c/0/value=2"),
        ("-", r#"{"a":[{"key":"b","value":1},{"key":"c"}]}"#, "a/0/key=b a/0/value=1 a/1/key=c"),
        ("-", r#"{"a":1,"b":["c"]}"#, "a=1 b/0=c"),
        ("-", "key,value\ra,1\r", "a=1"),
        ("a.yaml", "a/b c: d\n", "a/b c=d"),
        ("-", "/a b: c\n", "/a b=c"),
        ("-", "a/b c: d\ne/f: g h\n", "a/b c=d e/f=g h"),
    ];
    for (name, text, expected) in cases {
        assert_eq!(imported(name, text, ""), expected, "{text}");
    }
}

#[test]
fn second_reading_is_judged_by_the_whole_file() {
    let properties = String::from_iter((0..9_000).map(|number| format!("a.{number}=1\n")));
    refuse("a.txt", properties + "b=C:\\s3cret\n", "", &["line 9001: ambiguous"]);

    let item = |number| format!(r#"{{"key":"a/{number}","value":"c2hvcC1kYg=="}},"#);
    let items = String::from_iter((0..2_000).map(item));
    let plain = r#"{"key":"b","value":"plain text"}"#;
    refuse("a.json", format!("[{items}]"), "", &["--format consul"]);
    refuse("a.json", format!(r#"{{"list":[{items}]}}"#), "", &["jq .list"]);
    import("a.json", format!("[{items}{plain}]"), "--dry-run", 0);
    import("a.json", format!(r#"{{"list":[{items}],"a":{{"b":1}}}}"#), "--dry-run", 0);
}

#[test]
fn name_with_the_word_env_is_an_env_file() {
    let text = "a.b = \"1\" # old\n";
    for name in [".env.production", ".env-local", "app.ENV.txt", ".env_prod"] {
        assert_eq!(imported(name, text, ""), "a.b=1", "{name}");
    }
    for (name, text, expected) in [
        (".envrc", text, "a/b=1"),
        (".env.toml", text, "a/b=1"),
        (".env.yaml", "a=b: 1\n", "a=b=1"),
        (".env.old", "A=b: 1\n", "A=b: 1"),
        (".env.old", "a:\n  b: c=d\n", "a/b=c=d"),
        (".env.old", "{\n  \"a\": \"c=d\"\n}\n", "a=c=d"),
        (".env.local", "", ""),
    ] {
        assert_eq!(imported(name, text, ""), expected, "{name}: {text}");
    }
}

#[test]
fn env_value_that_programs_read_differently_is_refused() {
    let backslashes = [" ", "#", "$", "\"", "'", "\\"].map(|next| format!("A=s3cret\\{next}1\n"));
    let text = backslashes.concat() + "A=\"s3cret\"#1\nA= #s3cret\n";
    for name in [".env", "-"] {
        let refused = import(name, &text, "--dry-run", 1);
        assert_eq!(refused.matches("has a backslash").count(), 6, "{refused}");
        assert!(refused.contains("line 7: # directly follows"), "{refused}");
        assert!(refused.contains("line 8: the word after #"), "{refused}");
        assert!(!refused.contains("s3cret"), "{refused}");
    }
    let text = "A='1\\#\n'\\''2' # a\nB=\"\\\"\\\n\\\\\"\nC=#fff\nD= ## none\n";
    assert_eq!(imported(".env", text, ""), "A=1\\#\n'2 B=\"\\ C=#fff D=");

    for text in ["A=s3cret$$1\n", "A=\"s3cret$$\"\n"] {
        let refused = import(".env", text, "--dry-run", 1);
        assert!(refused.contains("has $$") && !refused.contains("s3cret"), "{refused}");
    }
    assert_eq!(imported(".env", "A='1$$2'\n", ""), "A=1$$2");
}

#[test]
fn value_or_profile_that_a_format_would_misread_is_refused() {
    let v2 = r#"{"key":"/a","modifiedIndex":1,"value":{"id":"s3cret"}}"#;
    refuse("a.json", v2, "", &["is a map or a list", "--format tree"]);
    refuse("a.json", r#"[{"key":"a","flags":0,"value":5432}]"#, "", &["--format records"]);

    let dump = r#"[{"Key":"a","Flags":0,"Value":"true"},{"Key":"b","Flags":0,"Value":"s3cret"}]"#;
    for flags in ["", "--keep-going"] {
        refuse("a.json", dump, flags, &["--format records"]);
    }
    assert_eq!(imported("a.json", dump, "--format records"), "a=true b=s3cret");

    for separator in ["#---", "!---"] {
        let text = format!("a=1\r\n{separator}\r\na=s3cret\r\n");
        refuse("a.properties", text, "", &["line 2: Spring uses this line"]);
    }
}

#[test]
fn header_decides_the_separator_and_the_further_columns() {
    refuse("a.csv", "Settings, new;\n;\nkey;value\na;1,5\n", "", &["the header on line 3"]);
    refuse("a.csv", "a,s3cret\nb,2\n", "", &["insert the row key,value"]);
    for name in ["leaseId", "valueEncoding", "keyTTL", "ETCDLease", "max ttl"] {
        refuse("a.csv", format!("key,value,{name}\na,s3cret,1\n"), "", &[name, "cannot apply"]);
    }
    for name in ["Release", "RELEASE", "bottle", "Owner, team"] {
        assert_eq!(imported("a.csv", format!("{name};key;value\nb;a;1,5\n"), ""), "a=1,5");
    }
}

#[test]
fn error_of_json_lines_does_not_quote_the_value() {
    let refused = import("a.jsonl", "{\"key\":\"a\",\"value\":73519}\n\"s3cret\"\n", "", 1);
    assert!(refused.contains("invalid type: integer, expected a string"), "{refused}");
    assert!(!refused.contains("73519") && !refused.contains("s3cret"), "{refused}");
}

#[test]
fn utf_16_needs_a_mark_or_its_name() {
    let utf_16 = |text: &str| Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
    for (name, first, second) in [
        ("a.env", "a=1\r\n", "b=2\r\n"),
        ("a.properties", "a=1\r\n", "b=2\r\n"),
        ("a.csv", "key,value\r\n", "a,1\r\nb,2\r\n"),
    ] {
        refuse(name, [first.as_bytes(), &utf_16(second)].concat(), "", &["line 2", "UTF-16"]);
        let whole = utf_16(&format!("{first}{second}"));
        refuse(name, &whole, "", &["--encoding utf-16le"]);
        assert_eq!(imported(name, whole, "--encoding utf-16le"), "a=1 b=2");
    }
    assert_eq!(imported("a.csv", "key,value\na,1\0\n", "--encoding binary"), "a=1\0");
}

#[test]
fn long_env_value_is_read_in_linear_time() {
    let text = format!("A=\"{}\"\n", "\\\"k\\\": 1,\n".repeat(100_000));
    let program = tool(SERVERS.newest(), words("import - --format env --dry-run")).stdin(text);
    with_limits(program, "ulimit -t 5; exec \"$@\"").run().expect(0);
}

/// Starts the program by this script, which gets it as `"$@"`.
fn with_limits(program: Program, script: &str) -> Program {
    program.started_by(&["sh", "-c", &format!("ulimit -c 0; ulimit -v 1500000; {script}"), "sh"])
}

#[test]
#[ignore = "full: size"]
fn endless_value_is_refused_with_its_limit() {
    let text = "x".repeat(999);
    for (format, start, rest, limit) in [
        ("properties", "a=", format!(r"yes '{text}\'"), "64 MiB"),
        ("env", "A=\"", format!("yes {text}"), "64 MiB"),
        ("records", r"- key: a\n  value: |\n", format!("yes '    {text}'"), "64 MiB"),
        ("consul", r#"[{"key":""#, format!(r"yes {text} | tr -d '\n'"), "64 MiB"),
        ("etcd-v2", r#"{"key":1"#, r"yes 1111111 | tr -d '\n'".to_owned(), "64 MiB"),
        ("etcd-v2", "", "yes [".to_owned(), "nested more than 1000 deep"),
        ("records", "- {", "yes 'a: b,'".to_owned(), "more than 1000 fields"),
    ] {
        let line = format!("import - --format {format} --dry-run");
        let script = format!("{{ printf -- '{start}'; {rest}; }} | \"$@\"");
        let refused = stderr_of(with_limits(tool(SERVERS.newest(), words(&line)), &script), 1);
        assert!(refused.contains(limit), "{format}: {refused}");
    }
}
