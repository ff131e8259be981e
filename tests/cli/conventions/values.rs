//! Arguments with any text; messages never repeat a value.

use crate::support::{
    Program, Servers, file, run, stdout_of, tool, txn_from_file, txn_from_stdin, words,
};

static SERVERS: Servers = Servers::new();

const KEY: &str =
    "-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkqhkiG9w0B=\n-----END PRIVATE KEY-----";

#[test]
fn values_may_begin_with_a_dash() {
    let server = SERVERS.newest();
    for value in [KEY, "- a\n- b", "--user nobody", "-5"] {
        tool(server, ["put", "dash/value", value]).run().expect(0);
        assert_eq!(stdout_of(server, "get dash/value --raw"), value);
        let condition = ["put", "dash/value", "x", "--if-value", value];
        tool(server, condition).run().expect(0);
    }
    let line = "\nput dash/txn \"- a\\n- b\"\nput \"- key\" '-5'\n\n\n";
    txn_from_stdin(server, line).expect(0);
    assert_eq!(stdout_of(server, "get dash/txn --raw"), "- a\n- b");
    let got = tool(server, ["get", "- key", "--raw"]).run().expect(0);
    assert_eq!(got.stdout_text(), "-5");
    let locked = tool(server, ["lock", "- my lock", "true"]);
    locked.run().expect(0);
    let watched = tool(server, ["watch", "-i", "--", "sh", "-c", "exit 42"]);
    let watched = watched.stdin("watch '- key' --rev 1\n").run();
    watched.expect(42);
}

#[test]
fn txn_values_may_begin_with_a_nul_byte() {
    let server = SERVERS.newest();
    txn_from_stdin(server, "\nput nul \"\\x00- a\"\n\n\n").expect(0);
    assert_eq!(stdout_of(server, "get nul --raw"), "\0- a");
}

#[test]
#[ignore = "slow: many cases"]
fn errors_never_contain_a_value() {
    const SECRET: &str = "hunter2";
    let server = SERVERS.newest();
    let check = |program: Program| {
        let refused = program.run();
        assert_eq!(refused.code, 2, "{refused}");
        assert!(!refused.stderr_text().contains(SECRET), "{refused}");
    };
    for line in [
        &["put", "k", "v", SECRET][..],
        &["put", "k", "--hunter2"],
        &["put", "k", "--hunter2=x"],
        &["put", "k", "v", "-----BEGIN hunter2"],
        &["put", "k", SECRET, "--file", "x"],
        &["put", "k", "v", "--lease", "my hunter2"],
        &["put k hunter2"],
        &["get", "k", "--prefix hunter2"],
        &["elect", "n", "p", SECRET],
        &["elect", "n", "--hunter2"],
        &["user", "add", "ann", SECRET],
        &["user", "passwd", "ann", "--hunter2"],
    ] {
        check(tool(server, line));
        check(tool(server, line.iter().chain(&["-o", "json"])));
    }
    for text in [
        "\nput k v hunter2\n\n\n",
        "\nput k --hunter2\n\n\n",
        "\nput k \"hunter2\n\n\n",
        "val(\"k\") = \"hunter2\" x\n",
        "ver(\"k\") = \"hunter2\"\n",
        "lease(\"k\") = \"hunter2\"\n",
        "hunter2\n",
    ] {
        check(tool(server, ["txn"]).stdin(text));
        check(tool(server, ["watch", "-i"]).stdin(text.trim_start()));
    }
    for json in [
        r#"{"success": [{"put": {"key": "k", "value": "hunter2", "prev_kv": "hunter2"}}]}"#,
        r#"{"success": [{"put": {"key": "k", "value": "hunter2" "x"}}]}"#,
        r#"{"compare": [{"key": "k", "target": "version", "operator": "=", "value": "hunter2"}]}"#,
    ] {
        let refused = txn_from_file(server, &file("secret.json", json), "").expect(2);
        assert!(!refused.stderr_text().contains(SECRET), "{refused}");
    }
}

#[test]
fn txn_names_its_duplicate_keys() {
    let server = SERVERS.newest();
    let json = r#"{"failure": [{"put": {"key": "twice", "value": ""}}, {"delete": {"key": "t", "prefix": true}}]}"#;
    for refused in [
        txn_from_stdin(server, "\nput twice x\nput twice y\n\n\n"),
        txn_from_file(server, &file("twice.json", json), ""),
        txn_from_file(server, &file("twice.txn", "\nput twice x\ndel twice\n"), ""),
    ] {
        let refused = refused.expect(1);
        let message = "writes the key 'twice' more than once";
        assert!(refused.stderr_text().contains(message), "{refused}");
    }
}

#[test]
fn missing_programs_are_usage_errors() {
    let server = SERVERS.newest();
    for (line, stdin) in [
        ("watch k -- ./no-such-hook", ""),
        ("watch -i -- ./no-such-hook", ""),
        ("watch -i", "watch k -- ./no-such-hook\n"),
        ("lock l -- ./no-such-hook", ""),
        ("elect l p --exec ./no-such-hook", ""),
        ("playground -- ./no-such-hook", ""),
    ] {
        let refused = tool(server, words(line)).stdin(stdin).run().expect(2);
        let message = "cannot run ./no-such-hook: there is no such file";
        assert!(refused.stderr_text().contains(message), "{line}: {refused}");
    }
}

#[test]
fn ids_accept_a_0x_prefix() {
    let server = SERVERS.newest();
    run(server, "lease grant 100 --id 0xabc1").expect(0);
    run(server, "put hex v --lease 0xabc1").expect(0);
    txn_from_stdin(server, "lease(\"hex\") = 0xabc1\n\nput hex w --lease=0xabc1\n\n\n").expect(0);
    assert_eq!(
        stdout_of(server, "lease timetolive 0xABC1 --keys -o json").matches("hex").count(),
        1
    );
    run(server, "lease keep-alive 0xabc1 --once").expect(0);
    run(server, "lease revoke 0xabc1").expect(0);
    let members = run(server, "member list -o json").expect(0).json();
    let id = members["members"][0]["id"].as_str().unwrap().to_owned();
    run(server, &format!("move-leader 0x{id}")).expect(0);
}
