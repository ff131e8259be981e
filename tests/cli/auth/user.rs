//! `user`.

mod account;
mod details;
mod if_absent;
mod new_password;

use crate::support::{Servers, Terminal, Transcript, offline_line, run, tool, words};

static SERVERS: Servers = Servers::new();

#[test]
fn user_add_grant_revoke_and_delete() {
    SERVERS.each(|server| {
        let add = tool(server, words("user add ann --new-password-stdin"));
        let added = add.stdin("pw\nrest").run().expect(0);
        assert_eq!(added.stdout_text(), "User ann created\n");
        run(server, "user add ann --no-password").expect(1);
        run(server, "role add anns").expect(0);
        let granted = run(server, "user grant-role ann anns").expect(0);
        assert_eq!(granted.stdout_text(), "Role anns is granted to user ann\n");
        let got = run(server, "user get ann").expect(0);
        assert_eq!(got.stdout_text(), "User: ann\nRoles: anns\n");
        run(server, "user revoke-role ann anns").expect(0);
        let got = run(server, "user get ann -o json").expect(0).json();
        assert_eq!(got["roles"], serde_json::json!([]));
        assert!(got["permissions"].is_null());
        assert!(run(server, "user list").stdout_text().lines().any(|name| name == "ann"));
        run(server, "user delete ann").expect(0);
        run(server, "user get ann").expect(4);
    });
}

#[test]
fn missing_user_or_role_exits_with_4() {
    SERVERS.each(|server| {
        run(server, "user add known --no-password").expect(0);
        run(server, "role add given").expect(0);
        for line in [
            "user get unknown",
            "user get unknown --detail",
            "user delete unknown",
            "user delete unknown --dry-run",
            "user grant-role unknown given",
            "user grant-role known unknown",
            "role get unknown",
            "role delete unknown",
            "role delete unknown --dry-run",
            "role grant-permission unknown read a",
            "role revoke-permission unknown a",
        ] {
            let missing = run(server, line).expect(4);
            assert!(missing.stderr_text().contains("server refusal at"), "{missing}");
        }
        let passwd = tool(server, words("user passwd unknown --new-password-stdin"));
        passwd.stdin("pw").run().expect(4);
        for line in ["user revoke-role known given", "role revoke-permission given a"] {
            run(server, line).expect(4);
        }
    });
}

#[test]
fn user_and_role_in_every_format() {
    let server = SERVERS.newest();
    for line in [
        "role add shown",
        "role grant-permission shown read app/ --prefix",
        "role grant-permission shown readwrite one",
        "role grant-permission shown write a c",
        "role grant-permission shown read z --from-key",
        "user add zoe --no-password",
        "user grant-role zoe shown",
    ] {
        run(server, line).expect(0);
    }
    let mut transcript = Transcript::default();
    for line in ["user get zoe", "user get zoe --detail", "role get shown"] {
        for format in ["plain", "table", "json", "jsonl", "yaml"] {
            transcript.run(server, &format!("{line} -o {format}"));
        }
    }
    transcript.run(server, "user add yan --no-password -o json");
    transcript.run(server, "user delete yan -o table");
    insta::assert_snapshot!(transcript.text(), @r#"
    $ etcdtool user get zoe -o plain
    code: 0
    --- stdout
    User: zoe
    Roles: shown
    --- stderr

    $ etcdtool user get zoe -o table
    code: 0
    --- stdout
    ┌───────┬───────────┬────────────────┐
    │ ROLE  ┆ MAY       ┆ KEYS           │
    ╞═══════╪═══════════╪════════════════╡
    │ shown ┆ write     ┆ from a up to c │
    │ shown ┆ read      ┆ app/* (prefix) │
    │ shown ┆ readwrite ┆ one            │
    │ shown ┆ read      ┆ from z on      │
    └───────┴───────────┴────────────────┘
    --- stderr

    $ etcdtool user get zoe -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 1,
        "raft_term": [term]
      },
      "user": "zoe",
      "roles": [
        "shown"
      ],
      "permissions": null
    }
    --- stderr

    $ etcdtool user get zoe -o jsonl
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":1,"raft_term":[term]},"user":"zoe","roles":["shown"],"permissions":null}
    --- stderr

    $ etcdtool user get zoe -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 1
      raft_term: [term]
    user: zoe
    roles:
    - shown
    permissions: null
    --- stderr

    $ etcdtool user get zoe --detail -o plain
    code: 0
    --- stdout
    User: zoe

    Role shown
    KV Read:
    	[app/, app0) (prefix app/)
    	one
    	[z, <open ended>
    KV Write:
    	[a, c)
    	one
    --- stderr

    $ etcdtool user get zoe --detail -o table
    code: 0
    --- stdout
    ┌───────┬───────────┬────────────────┐
    │ ROLE  ┆ MAY       ┆ KEYS           │
    ╞═══════╪═══════════╪════════════════╡
    │ shown ┆ write     ┆ from a up to c │
    │ shown ┆ read      ┆ app/* (prefix) │
    │ shown ┆ readwrite ┆ one            │
    │ shown ┆ read      ┆ from z on      │
    └───────┴───────────┴────────────────┘
    --- stderr

    $ etcdtool user get zoe --detail -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 1,
        "raft_term": [term]
      },
      "user": "zoe",
      "roles": [
        "shown"
      ],
      "permissions": [
        {
          "role": "shown",
          "type": "write",
          "scope": "range",
          "key": "a",
          "range_end": "c"
        },
        {
          "role": "shown",
          "type": "read",
          "scope": "prefix",
          "key": "app/",
          "range_end": "app0"
        },
        {
          "role": "shown",
          "type": "readwrite",
          "scope": "key",
          "key": "one",
          "range_end": ""
        },
        {
          "role": "shown",
          "type": "read",
          "scope": "from_key",
          "key": "z",
          "range_end": "\u0000"
        }
      ]
    }
    --- stderr

    $ etcdtool user get zoe --detail -o jsonl
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":1,"raft_term":[term]},"user":"zoe","roles":["shown"],"permissions":[{"role":"shown","type":"write","scope":"range","key":"a","range_end":"c"},{"role":"shown","type":"read","scope":"prefix","key":"app/","range_end":"app0"},{"role":"shown","type":"readwrite","scope":"key","key":"one","range_end":""},{"role":"shown","type":"read","scope":"from_key","key":"z","range_end":"\u0000"}]}
    --- stderr

    $ etcdtool user get zoe --detail -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 1
      raft_term: [term]
    user: zoe
    roles:
    - shown
    permissions:
    - role: shown
      type: write
      scope: range
      key: a
      range_end: c
    - role: shown
      type: read
      scope: prefix
      key: app/
      range_end: app0
    - role: shown
      type: readwrite
      scope: key
      key: one
      range_end: ""
    - role: shown
      type: read
      scope: from_key
      key: z
      range_end: "\0"
    --- stderr

    $ etcdtool role get shown -o plain
    code: 0
    --- stdout
    Role shown
    KV Read:
    	[app/, app0) (prefix app/)
    	one
    	[z, <open ended>
    KV Write:
    	[a, c)
    	one
    --- stderr

    $ etcdtool role get shown -o table
    code: 0
    --- stdout
    ┌───────┬───────────┬────────────────┐
    │ ROLE  ┆ MAY       ┆ KEYS           │
    ╞═══════╪═══════════╪════════════════╡
    │ shown ┆ write     ┆ from a up to c │
    │ shown ┆ read      ┆ app/* (prefix) │
    │ shown ┆ readwrite ┆ one            │
    │ shown ┆ read      ┆ from z on      │
    └───────┴───────────┴────────────────┘
    --- stderr

    $ etcdtool role get shown -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 1,
        "raft_term": [term]
      },
      "role": "shown",
      "permissions": [
        {
          "type": "write",
          "scope": "range",
          "key": "a",
          "range_end": "c"
        },
        {
          "type": "read",
          "scope": "prefix",
          "key": "app/",
          "range_end": "app0"
        },
        {
          "type": "readwrite",
          "scope": "key",
          "key": "one",
          "range_end": ""
        },
        {
          "type": "read",
          "scope": "from_key",
          "key": "z",
          "range_end": "\u0000"
        }
      ]
    }
    --- stderr

    $ etcdtool role get shown -o jsonl
    code: 0
    --- stdout
    {"type":"write","scope":"range","key":"a","range_end":"c"}
    {"type":"read","scope":"prefix","key":"app/","range_end":"app0"}
    {"type":"readwrite","scope":"key","key":"one","range_end":""}
    {"type":"read","scope":"from_key","key":"z","range_end":"\u0000"}
    --- stderr

    $ etcdtool role get shown -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 1
      raft_term: [term]
    role: shown
    permissions:
    - type: write
      scope: range
      key: a
      range_end: c
    - type: read
      scope: prefix
      key: app/
      range_end: app0
    - type: readwrite
      scope: key
      key: one
      range_end: ""
    - type: read
      scope: from_key
      key: z
      range_end: "\0"
    --- stderr

    $ etcdtool user add yan --no-password -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 1,
        "raft_term": [term]
      },
      "message": "User yan created"
    }
    --- stderr

    $ etcdtool user delete yan -o table
    code: 0
    --- stdout
    ┌──────────────────┐
    │ DONE             │
    ╞══════════════════╡
    │ User yan deleted │
    └──────────────────┘
    --- stderr
    "#);
}

/// Only what could be a part of a password is left out.
#[test]
fn unknown_flags_and_commands_are_named() {
    for (line, name) in [
        ("user list --roles", "unknown flag --roles"),
        ("user lst", "unknown command 'lst'"),
        ("auth status --all", "unknown flag --all"),
    ] {
        let unknown = offline_line(line).run().expect_unknown(2);
        assert!(unknown.stderr_text().contains(name), "{unknown}");
    }
}

#[test]
fn user_delete_asks_for_confirmation() {
    let server = SERVERS.newest();
    run(server, "user add doomed --no-password").expect(0);
    run(server, "role add dooms").expect(0);
    run(server, "user grant-role doomed dooms").expect(0);
    let dry = run(server, "user delete doomed --dry-run").expect(0);
    assert_eq!(dry.stdout_text(), "User: doomed\nRoles: dooms\n");
    let answer = |line: &str, answer: &str| {
        let mut terminal = Terminal::start(tool(server, words(line)));
        terminal.wait_for("[y/N] ");
        terminal.type_line(answer);
        terminal.end()
    };
    assert_eq!(answer("user delete doomed", "n").1, 5);
    assert_eq!(answer("role delete dooms", "n").1, 5);
    let dry = run(server, "role delete dooms --dry-run").expect(0);
    assert_eq!(dry.stdout_text(), "doomed\n");
    assert_eq!(answer("role delete dooms", "y").1, 0);
    assert_eq!(run(server, "user get doomed").stdout_text(), "User: doomed\nRoles:\n");
    assert_eq!(answer("user delete doomed", "yes").1, 0);
    run(server, "user get doomed").expect(4);

    run(server, "user add doomed --no-password").expect(0);
    let terminal = Terminal::start(tool(server, words("user delete doomed --yes")));
    assert_eq!(terminal.end().1, 0);
}
