//! `txn` with lines, JSON and interactive input.

mod mistakes;

use crate::support::{
    Cluster, Servers, Terminal, Transcript, etcdctl, file, newest, run, tool, txn_from_file,
    txn_from_stdin, words,
};

static SERVERS: Servers = Servers::new();

/// Whether the condition holds.
fn holds(server: &Cluster, condition: &str) -> bool {
    let finished = txn_from_stdin(server, &format!("{condition}\n\n\n\n"));
    let (code, stdout) = (finished.code, finished.stdout_text());
    assert!(matches!((code, stdout), (0, "SUCCESS\n") | (5, "FAILURE\n")), "{finished}");
    code == 0
}

#[test]
fn txn_runs_the_branch_of_its_condition() {
    SERVERS.each(|server| {
        let text =
            "ver(\"lines/a\") = \"0\"\n\nput lines/a \"one two\"\nget lines/a\n\nput lines/b x\n\n";
        let done = txn_from_stdin(server, text).expect(0);
        assert_eq!(done.stdout_text(), "SUCCESS\n\nOK\n\nlines/a\none two\n");
        let done = txn_from_stdin(server, text).expect(5);
        assert_eq!((done.stdout_text(), done.stderr_text()), ("FAILURE\n\nOK\n", ""));
        let done = txn_from_stdin(
            server,
            "\nput lines/a 2 --prev-kv\ndel lines/b lines/z --range --prev-kv\n\n\n",
        )
        .expect(0);
        assert_eq!(done.stdout_text(), "SUCCESS\n\nOK\nlines/a\none two\n\n1\nlines/b\nx\n");
    });
}

#[test]
fn txn_conditions_with_every_target_and_operator() {
    SERVERS.each(|server| {
        let granted = etcdctl(&server.version, server, ["lease", "grant", "600"]).run();
        let lease = granted.stdout_text().split_whitespace().nth(1).unwrap();
        run(server, &format!("put target 1 --lease {lease}")).expect(0);
        run(server, &format!("put target b --lease {lease}")).expect(0);
        let key = run(server, "get target -o json").json()["kvs"][0].clone();
        let number = |field: &str| key[field].as_i64().unwrap();
        for (names, field) in [
            (["ver", "version"], "version"),
            (["c", "create"], "create_revision"),
            (["m", "mod"], "mod_revision"),
        ] {
            let is = number(field);
            for name in names {
                for (operator, against, expected) in [
                    ("=", is, true),
                    ("=", is + 1, false),
                    ("!=", is, false),
                    ("<", is + 1, true),
                    ("<", is, false),
                    (">", is - 1, true),
                    (">", is, false),
                ] {
                    let condition = format!("{name}(\"target\") {operator} \"{against}\"");
                    assert_eq!(holds(server, &condition), expected, "{condition}");
                }
            }
        }
        for (condition, expected) in [
            ("val(\"target\") = \"b\"".to_owned(), true),
            ("value(\"target\") > \"a\"".to_owned(), true),
            ("val(\"target\") < \"b\"".to_owned(), false),
            ("val(\"target\") != \"b\"".to_owned(), false),
            (format!("lease(\"target\") = \"{lease}\""), true),
            (format!("lease(\"target\") = {lease}"), true),
            ("lease(\"target\") = \"0\"".to_owned(), false),
            ("lease(\"target/none\") = \"0\"".to_owned(), true),
            ("ver(\"target/none\") = 0".to_owned(), true),
            ("val(\"target/none\") = \"\"".to_owned(), false),
        ] {
            assert_eq!(holds(server, &condition), expected, "{condition}");
        }
    });
}

#[test]
fn txn_accepts_escaped_bytes() {
    let server = SERVERS.newest();
    txn_from_stdin(server, "\nput \"esc/\\xff\" \"a\\x00\\n\\u00e9\"\n\n\n").expect(0);
    let got = run(server, "get esc/ --prefix -0").expect(0);
    assert_eq!(got.stdout, b"esc/\xff\0a\0\n\xc3\xa9\0");
    assert!(holds(server, "val(\"esc/\\xff\") = \"a\\x00\\n\\xc3\\xa9\""));
    let json = file(
        "bytes.json",
        r#"{"compare": [{"key_base64": "ZXNjL/8=", "target": "version", "operator": "=", "value": 1}],
        "success": [{"put": {"key": "esc/2", "value_base64": "/w=="}}]}"#,
    );
    txn_from_file(server, &json, "").expect(0);
    assert_eq!(run(server, "get esc/2 --raw").stdout, b"\xff");
    let wrong = tool(server, ["txn"]).stdin(b"val(\"\xff\") = \"x\"\n".as_slice()).run().expect(2);
    assert!(wrong.stderr_text().contains("not UTF-8"), "{wrong}");
}

#[test]
fn txn_file_has_lines_or_json() {
    SERVERS.each(|server| {
        let lines = file("lines.txn", "# only once\nver(\"file/a\") = 0\n\nput file/a 1\n\nget file/a\n");
        txn_from_file(server, &lines, "").expect(0);
        let utf_16 = "\u{feff}ver(\"file/a\") = 1\r\n\r\nget file/a\r\n".encode_utf16().flat_map(u16::to_le_bytes);
        let utf_16: Vec<_> = utf_16.collect();
        let piped = tool(server, ["txn"]).stdin([&utf_16[..], b"\r\0\n\0\r\0\n\0"].concat());
        assert_eq!(piped.run().expect(0).stdout_text(), "SUCCESS\n\nfile/a\n1\n");
        let utf_16 = file("utf-16.txn", &utf_16);
        assert_eq!(txn_from_file(server, &utf_16, "").expect(0).stdout_text(), "SUCCESS\n\nfile/a\n1\n");
        assert_eq!(txn_from_file(server, &lines, "").expect(5).stdout_text(), "FAILURE\n\nfile/a\n1\n");
        let json = file("one.json", r#"{
            "compare": [{"key": "file/a", "target": "value", "operator": "=", "value": "1"}],
            "success": [{"put": {"key": "file/a", "value": "2", "prev_kv": true}}, {"get": {"key": "file/", "prefix": true}}],
            "failure": [{"delete": {"key": "file/a"}}]}"#);
        let done = txn_from_file(server, &json, "").expect(0);
        assert_eq!(done.stdout_text(), "SUCCESS\n\nOK\nfile/a\n1\n\nfile/a\n2\n");
        assert_eq!(txn_from_file(server, &json, "").expect(5).stdout_text(), "FAILURE\n\n1\n");
    });
    let server = SERVERS.newest();
    let missing = run(server, "txn --file /no/such").expect(2);
    assert!(missing.stderr_text().contains("cannot read /no/such"), "{missing}");
    run(server, "txn --file /dev/null -i").expect(2);
}

/// The output contains revisions, so the test needs a new server.
#[test]
fn txn_in_every_format() {
    let server = Cluster::start(&newest(), 1, &[]);
    let text =
        "ver(\"a\") > 0\n\nput a 2 --prev-kv\nget a\ndel b c --range --prev-kv\n\nput a 1\nget b\n";
    let path = file("formats.txn", text);
    let twice = |format: &str| {
        let mut transcript = Transcript::default();
        for _ in 0..2 {
            let done = txn_from_file(&server, &path, &format!("-o {format}"));
            transcript.record("txn --file", &done);
        }
        transcript.text().to_owned()
    };
    insta::assert_snapshot!(twice("plain"), @r#"
    $ etcdtool txn --file
    code: 5
    --- stdout
    FAILURE

    OK

    --- stderr

    $ etcdtool txn --file
    code: 0
    --- stdout
    SUCCESS

    OK
    a
    1

    a
    2

    0
    --- stderr
    "#);
    insta::assert_snapshot!(twice("table"), @r#"
    $ etcdtool txn --file
    code: 0
    --- stdout
    the conditions held; revision 4
    ┌─────────┬─────────────┬────────────────┐
    │ REQUEST ┆ KEY         ┆ RESULT         │
    ╞═════════╪═════════════╪════════════════╡
    │ put     ┆ a           ┆ written        │
    │ was     ┆ a           ┆ 2              │
    │ get     ┆ a           ┆ 2              │
    │ del     ┆ b* (prefix) ┆ deleted 0 keys │
    └─────────┴─────────────┴────────────────┘
    --- stderr

    $ etcdtool txn --file
    code: 0
    --- stdout
    the conditions held; revision 5
    ┌─────────┬─────────────┬────────────────┐
    │ REQUEST ┆ KEY         ┆ RESULT         │
    ╞═════════╪═════════════╪════════════════╡
    │ put     ┆ a           ┆ written        │
    │ was     ┆ a           ┆ 2              │
    │ get     ┆ a           ┆ 2              │
    │ del     ┆ b* (prefix) ┆ deleted 0 keys │
    └─────────┴─────────────┴────────────────┘
    --- stderr
    "#);
    insta::assert_snapshot!(twice("json"), @r#"
    $ etcdtool txn --file
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 6,
        "raft_term": [term]
      },
      "succeeded": true,
      "responses": [
        {
          "type": "put",
          "prev_kv": {
            "key": "a",
            "create_revision": 2,
            "mod_revision": 5,
            "version": 4,
            "lease": null,
            "value": "2"
          }
        },
        {
          "type": "get",
          "kvs": [
            {
              "key": "a",
              "create_revision": 2,
              "mod_revision": 6,
              "version": 5,
              "lease": null,
              "value": "2"
            }
          ],
          "count": 1,
          "more": false
        },
        {
          "type": "delete",
          "deleted": 0,
          "prev_kvs": []
        }
      ]
    }
    --- stderr

    $ etcdtool txn --file
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 7,
        "raft_term": [term]
      },
      "succeeded": true,
      "responses": [
        {
          "type": "put",
          "prev_kv": {
            "key": "a",
            "create_revision": 2,
            "mod_revision": 6,
            "version": 5,
            "lease": null,
            "value": "2"
          }
        },
        {
          "type": "get",
          "kvs": [
            {
              "key": "a",
              "create_revision": 2,
              "mod_revision": 7,
              "version": 6,
              "lease": null,
              "value": "2"
            }
          ],
          "count": 1,
          "more": false
        },
        {
          "type": "delete",
          "deleted": 0,
          "prev_kvs": []
        }
      ]
    }
    --- stderr
    "#);
    insta::assert_snapshot!(twice("jsonl"), @r#"
    $ etcdtool txn --file
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":8,"raft_term":[term]},"succeeded":true,"responses":[{"type":"put","prev_kv":{"key":"a","create_revision":2,"mod_revision":7,"version":6,"lease":null,"value":"2"}},{"type":"get","kvs":[{"key":"a","create_revision":2,"mod_revision":8,"version":7,"lease":null,"value":"2"}],"count":1,"more":false},{"type":"delete","deleted":0,"prev_kvs":[]}]}
    --- stderr

    $ etcdtool txn --file
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":9,"raft_term":[term]},"succeeded":true,"responses":[{"type":"put","prev_kv":{"key":"a","create_revision":2,"mod_revision":8,"version":7,"lease":null,"value":"2"}},{"type":"get","kvs":[{"key":"a","create_revision":2,"mod_revision":9,"version":8,"lease":null,"value":"2"}],"count":1,"more":false},{"type":"delete","deleted":0,"prev_kvs":[]}]}
    --- stderr
    "#);
    insta::assert_snapshot!(twice("yaml"), @r#"
    $ etcdtool txn --file
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 10
      raft_term: [term]
    succeeded: true
    responses:
    - type: put
      prev_kv:
        key: a
        create_revision: 2
        mod_revision: 9
        version: 8
        lease: null
        value: "2"
    - type: get
      kvs:
      - key: a
        create_revision: 2
        mod_revision: 10
        version: 9
        lease: null
        value: "2"
      count: 1
      more: false
    - type: delete
      deleted: 0
      prev_kvs: []
    --- stderr

    $ etcdtool txn --file
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 11
      raft_term: [term]
    succeeded: true
    responses:
    - type: put
      prev_kv:
        key: a
        create_revision: 2
        mod_revision: 10
        version: 9
        lease: null
        value: "2"
    - type: get
      kvs:
      - key: a
        create_revision: 2
        mod_revision: 11
        version: 10
        lease: null
        value: "2"
      count: 1
      more: false
    - type: delete
      deleted: 0
      prev_kvs: []
    --- stderr
    "#);
}

#[test]
fn interactive_txn_prints_prompts() {
    let server = SERVERS.newest();
    let mut terminal = Terminal::start(tool(server, words("txn -i")));
    terminal.wait_for("compares:");
    terminal.type_line("ver(\"typed\") = \"0\"");
    terminal.type_line("");
    terminal.wait_for("success requests (get, put, del):");
    terminal.type_line("put typed yes");
    terminal.type_line("");
    terminal.wait_for("failure requests (get, put, del):");
    terminal.type_line("get typed");
    terminal.type_line("");
    terminal.wait_for("the conditions held");
    terminal.wait_for("written");
    assert_eq!(terminal.end().1, 0);
    assert_eq!(run(server, "get typed --raw").stdout_text(), "yes");
}

#[test]
fn interactive_txn_accepts_a_corrected_line() {
    let server = SERVERS.newest();
    let mut terminal = Terminal::start(tool(server, words("txn")));
    terminal.wait_for("compares:");
    terminal.type_line("ver(retyped) = 0");
    terminal.wait_for("column 5");
    // A blank line would end the conditions without this one.
    terminal.type_line("");
    terminal.wait_for("type it again");
    terminal.type_line("ver(\"retyped\") = 0");
    terminal.type_line("");
    terminal.wait_for("success requests (get, put, del):");
    terminal.type_line("put retyped yes");
    terminal.type_line("");
    terminal.type_line("");
    terminal.wait_for("the conditions held");
    assert_eq!(terminal.end().1, 0);
    assert_eq!(run(server, "get retyped --raw").stdout_text(), "yes");
}

#[test]
fn txn_refuses_flags_without_effect() {
    let server = SERVERS.newest();
    run(server, "put guarded yes").expect(0);
    for line in ["del guarded --dry-run", "del guarded --yes", "get guarded --raw"] {
        let refused = tool(server, ["txn"]).stdin(format!("\n{line}\n\n\n")).run().expect(2);
        assert!(refused.stderr_text().contains("has no effect inside"), "{refused}");
    }
    for everything in ["del \"\" --prefix", "del \"\" --from-key"] {
        let lines = format!("\n{everything}\n\n\n");
        let refused = tool(server, ["txn"]).stdin(lines).run().expect(2);
        assert!(refused.stderr_text().contains("needs --all"), "{refused}");
    }
    let path = file("everything.json", r#"{"success": [{"delete": {"key": "", "prefix": true}}]}"#);
    txn_from_file(server, &path, "").expect(2);
    assert_eq!(run(server, "get guarded --raw").stdout_text(), "yes");
}

#[test]
fn reads_have_the_results_of_get() {
    let server = SERVERS.newest();
    run(server, "put exact/d secret --ttl 10m").expect(0);
    let revisions =
        ["c", "b", "a"].map(|key| crate::support::put(server, &format!("exact/{key}"), "1"));
    let script = format!(
        "\nget exact/ --prefix --sort-by create --limit 1 --keys-only\n\
         get exact/ --prefix --count-only --min-mod-rev {}\n\n\n",
        revisions[1]
    );
    let done = tool(server, ["txn", "-o", "json"]).stdin(script).run();
    let done = done.expect(0);
    let responses = &done.json()["responses"];
    assert_eq!(responses[0]["kvs"][0]["key"], "exact/d", "{done}");
    assert!(responses[0]["kvs"][0]["lease"].is_string(), "{done}");
    assert!(!done.stdout_text().contains("secret"), "{done}");
    assert_eq!(responses[1]["count"], 2, "{done}");
}
