//! `lease` and its subcommands.

mod elect;
mod grant;
mod keep_alive;
mod list;
mod lock;
mod revoke;
mod timetolive;

use crate::support::{Cluster, Servers, Transcript, newest, run, tool};

static SERVERS: Servers = Servers::new();

/// Grants a lease; returns its ID.
fn grant(server: &Cluster, ttl: &str) -> String {
    let granted = run(server, &format!("lease grant {ttl} -o json")).expect(0);
    granted.json()["id"].as_str().unwrap().to_owned()
}

/// Grants a lease with this number of keys; returns its ID.
fn grant_with_keys(server: &Cluster, prefix: &str, keys: usize) -> String {
    let lease = grant(server, "1000");
    for number in 0..keys {
        run(server, &format!("put {prefix}{number} v --lease {lease}")).expect(0);
    }
    lease
}

#[test]
fn invalid_lease_ids_are_usage_errors() {
    let server = SERVERS.newest();
    for line in [
        "revoke zz",
        "revoke",
        "revoke 1 zz",
        "timetolive ''",
        "keep-alive ''",
        "keep-alive 99999999999999999",
        "keep-alive 1234 -o table",
        "revoke 1234 -w protobuf",
    ] {
        run(server, &format!("lease {line}")).expect(2);
    }
}

#[test]
fn lease_commands_in_every_format() {
    let server = Cluster::start(&newest(), 1, &[]);
    let mut transcript = Transcript::default();
    run(&server, "lease grant 100000 --id 1111222233334444").expect(0);
    for key in ["Ключ", "a\nb"] {
        tool(&server, ["put", key, "v", "--lease", "1111222233334444"]).run().expect(0);
    }
    for format in ["plain", "table", "json", "jsonl", "yaml"] {
        for line in [
            "lease grant 1m30s --id 2aaabbbbccccdddd",
            "lease timetolive 1111222233334444",
            "lease timetolive 1111222233334444 --keys",
            "lease keep-alive --once 2aaabbbbccccdddd",
            "lease revoke 2aaabbbbccccdddd",
            "lease list",
        ] {
            let line = format!("{line} -o {format}");
            let shown = run(&server, &line).expect(0).snapshot();
            // The remaining time differs between runs.
            let shown = (99_900..99_999)
                .fold(shown, |shown, left: u32| shown.replace(&left.to_string(), "99999"));
            transcript.record_text(&line, &shown);
        }
    }
    insta::assert_snapshot!(transcript.text(), @r#"
    $ etcdtool lease grant 1m30s --id 2aaabbbbccccdddd -o plain
    code: 0
    --- stdout
    lease [id] granted with TTL([time])
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 -o plain
    code: 0
    --- stdout
    lease [id] granted with TTL([time]), remaining([time])
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 --keys -o plain
    code: 0
    --- stdout
    lease [id] granted with TTL([time]), remaining([time]), attached keys([a
    b Ключ])
    --- stderr

    $ etcdtool lease keep-alive --once 2aaabbbbccccdddd -o plain
    code: 0
    --- stdout
    lease [id] keepalived with TTL(90)
    --- stderr

    $ etcdtool lease revoke 2aaabbbbccccdddd -o plain
    code: 0
    --- stdout
    lease [id] revoked
    --- stderr

    $ etcdtool lease list -o plain
    code: 0
    --- stdout
    lease [id] granted with TTL([time]), remaining([time]), attached keys(2)
    --- stderr

    $ etcdtool lease grant 1m30s --id 2aaabbbbccccdddd -o table
    code: 0
    --- stdout
    ┌──────────────────┬────────┐
    │ LEASE            ┆ TTL    │
    ╞══════════════════╪════════╡
    │ [id] ┆ 1m [time] │
    └──────────────────┴────────┘
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 -o table
    code: 0
    --- stdout
    ┌──────────────────┬───────┬─────────────┐
    │ LEASE            ┆ TTL   ┆ GRANTED TTL │
    ╞══════════════════╪═══════╪═════════════╡
    │ [id] ┆ 1d 4h ┆ 1d 4h       │
    └──────────────────┴───────┴─────────────┘
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 --keys -o table
    code: 0
    --- stdout
    ┌──────────────────┬───────┬─────────────┬──────┐
    │ LEASE            ┆ TTL   ┆ GRANTED TTL ┆ KEYS │
    ╞══════════════════╪═══════╪═════════════╪══════╡
    │ [id] ┆ 1d 4h ┆ 1d 4h       ┆ a\nb │
    │                  ┆       ┆             ┆ Ключ │
    └──────────────────┴───────┴─────────────┴──────┘
    --- stderr

    $ etcdtool lease keep-alive --once 2aaabbbbccccdddd -o table
    code: 0
    --- stdout
    ┌──────────────────┬────────┐
    │ LEASE            ┆ TTL    │
    ╞══════════════════╪════════╡
    │ [id] ┆ 1m [time] │
    └──────────────────┴────────┘
    --- stderr

    $ etcdtool lease revoke 2aaabbbbccccdddd -o table
    code: 0
    --- stdout
    ┌──────────────────┐
    │ REVOKED LEASE    │
    ╞══════════════════╡
    │ [id] │
    └──────────────────┘
    --- stderr

    $ etcdtool lease list -o table
    code: 0
    --- stdout
    ┌──────────────────┬───────┬─────────────┬──────┐
    │ LEASE            ┆ TTL   ┆ GRANTED TTL ┆ KEYS │
    ╞══════════════════╪═══════╪═════════════╪══════╡
    │ [id] ┆ 1d 4h ┆ 1d 4h       ┆ a\nb │
    │                  ┆       ┆             ┆ Ключ │
    └──────────────────┴───────┴─────────────┴──────┘
    --- stderr

    $ etcdtool lease grant 1m30s --id 2aaabbbbccccdddd -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 3,
        "raft_term": [term]
      },
      "id": "[id]",
      "ttl": 90
    }
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 3,
        "raft_term": [term]
      },
      "id": "[id]",
      "ttl": 99999,
      "granted_ttl": 100000,
      "keys": null
    }
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 --keys -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 3,
        "raft_term": [term]
      },
      "id": "[id]",
      "ttl": 99999,
      "granted_ttl": 100000,
      "keys": [
        {
          "key": "a\nb"
        },
        {
          "key": "Ключ"
        }
      ]
    }
    --- stderr

    $ etcdtool lease keep-alive --once 2aaabbbbccccdddd -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 3,
        "raft_term": [term]
      },
      "id": "[id]",
      "ttl": 90
    }
    --- stderr

    $ etcdtool lease revoke 2aaabbbbccccdddd -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 3,
        "raft_term": [term]
      },
      "id": "[id]"
    }
    --- stderr

    $ etcdtool lease list -o json
    code: 0
    --- stdout
    {
      "header": {
        "cluster_id": "[id]",
        "member_id": "[id]",
        "revision": 3,
        "raft_term": [term]
      },
      "leases": [
        {
          "id": "[id]",
          "ttl": 99999,
          "granted_ttl": 100000,
          "keys": 2
        }
      ]
    }
    --- stderr

    $ etcdtool lease grant 1m30s --id 2aaabbbbccccdddd -o jsonl
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":3,"raft_term":[term]},"id":"[id]","ttl":90}
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 -o jsonl
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":3,"raft_term":[term]},"id":"[id]","ttl":99999,"granted_ttl":100000,"keys":null}
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 --keys -o jsonl
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":3,"raft_term":[term]},"id":"[id]","ttl":99999,"granted_ttl":100000,"keys":[{"key":"a\nb"},{"key":"Ключ"}]}
    --- stderr

    $ etcdtool lease keep-alive --once 2aaabbbbccccdddd -o jsonl
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":3,"raft_term":[term]},"id":"[id]","ttl":90}
    --- stderr

    $ etcdtool lease revoke 2aaabbbbccccdddd -o jsonl
    code: 0
    --- stdout
    {"header":{"cluster_id":"[id]","member_id":"[id]","revision":3,"raft_term":[term]},"id":"[id]"}
    --- stderr

    $ etcdtool lease list -o jsonl
    code: 0
    --- stdout
    {"id":"[id]","ttl":99999,"granted_ttl":100000,"keys":2}
    --- stderr

    $ etcdtool lease grant 1m30s --id 2aaabbbbccccdddd -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 3
      raft_term: [term]
    id: [id]
    ttl: 90
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 3
      raft_term: [term]
    id: [id]
    ttl: 99999
    granted_ttl: 100000
    keys: null
    --- stderr

    $ etcdtool lease timetolive 1111222233334444 --keys -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 3
      raft_term: [term]
    id: [id]
    ttl: 99999
    granted_ttl: 100000
    keys:
    - key: |-
        a
        b
    - key: Ключ
    --- stderr

    $ etcdtool lease keep-alive --once 2aaabbbbccccdddd -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 3
      raft_term: [term]
    id: [id]
    ttl: 90
    --- stderr

    $ etcdtool lease revoke 2aaabbbbccccdddd -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 3
      raft_term: [term]
    id: [id]
    --- stderr

    $ etcdtool lease list -o yaml
    code: 0
    --- stdout
    header:
      cluster_id: [id]
      member_id: [id]
      revision: 3
      raft_term: [term]
    leases:
    - id: [id]
      ttl: 99999
      granted_ttl: 100000
      keys: 2
    --- stderr
    "#);
}
