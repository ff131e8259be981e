//! `reason` in a JSON error: a cause has the same word in every command.

use serde_json::{Value, json};

use super::report;
use crate::support::{Cluster, Program, newest, run, tool, words};

fn json_tool(server: &Cluster, line: &str) -> Program {
    tool(server, ["-o", "json"].into_iter().chain(words(line)))
}

/// Runs each line with its standard input, and compares the reasons.
fn assert_reasons(server: &Cluster, cases: &[(&str, &str, &str)]) {
    let mut wrong = Vec::new();
    for (expected, line, stdin) in cases {
        let failed = json_tool(server, line).stdin(*stdin).run();
        if report(&failed)["reason"] != json!(expected) {
            wrong.push(format!("expected {expected}: {failed}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn missing_revision_is_compacted_or_in_the_future() {
    let server = Cluster::start(&newest(), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path().display();
    for line in ["put a 1", "put a 2", "put a 3", "compaction 4"] {
        run(&server, line).expect(0);
    }
    run(&server, &format!("snapshot save {folder}/s.db")).expect(0);
    #[rustfmt::skip]
    assert_reasons(&server, &[
        ("compacted", "get a --rev 2", ""),
        ("compacted", &format!("get a --rev 2 --from {folder}/s.db"), ""),
        ("compacted", "watch a --rev 2", ""),
        ("compacted", "export --rev 2", ""),
        ("compacted", "txn", "\nget a --rev 2\n\n\n"),
        ("compacted", "compaction 3", ""),
        ("compacted", "revert a", ""),
        ("compacted", "revert a --rev 2", ""),
        ("compacted", "revert a --changes 3", ""),
        ("compacted", "undelete a --rev 2", ""),
        ("future_revision", "get a --rev 99", ""),
        ("future_revision", &format!("get a --rev 99 --from {folder}/s.db"), ""),
        ("future_revision", &format!("watch a --rev 99 --cursor {folder}/cursor"), ""),
        ("future_revision", "compaction 99", ""),
        ("future_revision", "revert a --rev 99", ""),
        ("future_revision", "revert a --changes 99", ""),
    ]);
}

#[test]
fn existing_object_missing_lease_and_held_lock_have_their_words() {
    let server = Cluster::start(&newest(), 1, &[]);
    for line in [
        "put a 1",
        "put b 1",
        "role add r",
        "user add u --no-password",
        "lease grant 600 --id 11",
        "lock job --detach --ttl 600",
    ] {
        run(&server, line).expect(0);
    }
    let members = run(&server, "member list -o json").expect(0).json();
    let name = members["members"][0]["name"].as_str().unwrap();
    let url = members["members"][0]["peer_urls"][0].as_str().unwrap();
    let leased = r#"{"key":"c","value":"1","lease":"77"}"#;
    #[rustfmt::skip]
    assert_reasons(&server, &[
        ("already_exists", "role add r", ""),
        ("already_exists", &format!("member add {name} --peer-urls http://127.0.0.1:1 --learner"), ""),
        ("already_exists", "user add u --no-password", ""),
        ("already_exists", "user add u --no-password --read a", ""),
        ("already_exists", "lease grant 600 --id 11", ""),
        ("already_exists", "put a 2 --if-absent", ""),
        ("already_exists", "put a 2 --if-absent --dry-run", ""),
        ("already_exists", "rename a b", ""),
        ("already_exists", &format!("member add m2 --learner --peer-urls {url} --dry-run"), ""),
        ("lease_not_found", "put a 2 --lease 77", ""),
        ("lease_not_found", "txn", "\nput a 2 --lease 77\n\n\n"),
        ("lease_not_found", "import -", leased),
        ("lease_not_found", "import - --leases keep", leased),
        ("lease_not_found", "lease timetolive 77", ""),
        ("lease_not_found", "lease keep-alive 77", ""),
        ("lease_not_found", "lease revoke 77", ""),
        ("lease_not_found", "lock --renew job/77", ""),
        ("lock_held", "lock job --wait 0 -- true", ""),
        ("lock_held", "lock job --wait 0 --detach --ttl 5", ""),
        ("lock_held", "elect job me --wait 0", ""),
    ]);
    let other = json_tool(&server, "put a 2 --if-value 3").run().expect(5);
    assert_eq!(report(&other)["reason"], Value::Null);
}

#[test]
fn full_database_has_no_space() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=1048576"]);
    run(&server, "put a 1").expect(0);
    json_tool(&server, "put large").stdin("x".repeat(1_200_000)).run().expect(1);
    #[rustfmt::skip]
    assert_reasons(&server, &[
        ("no_space", "put b 1", ""),
        ("no_space", "txn", "\nput b 1\n\n\n"),
        ("no_space", "import -", r#"{"key":"b","value":"1"}"#),
        ("no_space", "copy a b", ""),
        ("no_space", "rename a b", ""),
        ("no_space", "lease grant 60", ""),
        ("no_space", "lock job -- true", ""),
    ]);
}
