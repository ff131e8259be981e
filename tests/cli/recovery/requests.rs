//! `history --wal` and `undelete --wal`: requests whose outcome the log does not have.

use etcd_client::{AlarmAction, AlarmType, Client};

use super::{Logged, assert_ends};
use crate::support::{block_on, newest, put, tool, versions, write_keys};

fn alarm(logged: &Logged, action: AlarmAction) {
    block_on(async {
        let client = Client::connect(&logged.server.endpoints, None).await;
        client.unwrap().alarm(action, AlarmType::Nospace, None).await.unwrap();
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn requests_that_have_failed_are_marked() {
    for version in versions() {
        let logged = Logged::start(&version);
        let txn = |script: String| logged.tool("txn").stdin(script).run();
        let revision = put(&logged.server, "app/a", "first");
        for value in ["second", "stale"] {
            txn(format!("mod(\"app/a\") = \"{revision}\"\n\nput app/a {value}\n\n\n"));
        }
        txn("val(\"x\") = \"y\"\n\n\nput app/else value\n\n".to_owned());
        alarm(&logged, AlarmAction::Activate);
        assert_ne!(logged.tool("put app/a full").run().code, 0);
        alarm(&logged, AlarmAction::Deactivate);
        logged.run("lease grant 600 --id 5");
        logged.run("put app/leased value --lease 5");
        logged.run("lease revoke 5");
        write_keys(&logged.server, [b"app/\xff".to_vec()].into_iter(), b"\xfe");
        logged.run("del app/ --prefix --yes");
        logged.run("compaction --latest");
        logged.flush();

        let changes = logged.changes("app/ --prefix");
        let summary = changes.iter().map(|change| {
            let fields = ["type", "key", "key_base64", "value", "value_base64", "doubt"];
            let fields = fields.iter().filter_map(|field| change[field].as_str());
            fields.collect::<Vec<_>>().join(" ")
        });
        let expected = [
            "put app/a first",
            "put app/a second",
            "put app/a stale conflict",
            "put app/else value",
            "put app/a full alarm",
            "put app/leased value",
            "delete app/leased",
            "put YXBwL/8= /g==",
            "delete app/",
        ];
        assert_eq!(summary.collect::<Vec<_>>(), expected, "{version}");
        assert_eq!(logged.changes("app/a").last().unwrap()["range_end"]["key"], "app0");

        let restored = logged.tool("undelete app/ --prefix --from m1 --wal").run();
        assert!(!restored.expect(0).stderr_text().contains("warning"));
        assert_eq!(
            logged.run("get app/ --prefix").stdout,
            b"app/a\nsecond\napp/else\nvalue\napp/\xff\n\xfe\n"
        );

        logged.run("del app/a");
        let first = &changes[0]["index"];
        logged.run(&format!("undelete app/a --from m1 --wal --until-index {first}"));
        assert_eq!(logged.run("get app/a").stdout_text(), "app/a\nfirst\n");
        let missing = logged.tool("undelete other --from m1 --wal").run();
        assert_ends(missing, 4, &["the write-ahead log has no deletion"]);
    }
}

#[test]
fn an_alarm_of_a_database_that_is_later_than_the_log_leaves_writes_undecided() {
    for version in versions() {
        check_later_alarm(&Logged::start(&version));
    }
}

fn check_later_alarm(logged: &Logged) {
    let start = logged.mark();
    logged.run("put k applied");
    logged.run("del k");
    logged.copy_log("before", start);
    alarm(logged, AlarmAction::Activate);
    logged.flush();
    let line = "undelete k --from flushed.db --wal --wal-dir before/member/wal --dry-run --values";
    assert_ends(logged.tool(line).run(), 5, &["left out 1 key whose value is uncertain"]);
    let forced = logged.tool(&format!("{line} --force"));
    let likely = assert_ends(forced.run(), 0, &["inconclusive about the value of 1 key"]);
    assert!(likely.stdout_text().contains("+applied"), "{likely}");
    let certain = logged.run(&format!("{line} --certain"));
    assert!(!certain.stdout_text().contains("+applied"), "{certain}");

    // A database that the log reaches shows that the alarm is older than the log.
    logged.run("del other");
    let start = logged.changes("other")[0]["index"].as_u64().unwrap();
    assert_ne!(logged.tool("put k refused").run().code, 0);
    logged.run("del other");
    logged.copy_log("after", start);
    let history = logged.run("history k --from after --wal");
    assert!(history.stdout_text().contains("not applied: alarm"), "{history}");
}

/// With etcd 3.4, a backup's index is the index of the last key write.
#[test]
fn a_backup_can_lack_an_alarm_from_before_the_log() {
    for version in versions() {
        let logged = Logged::start(&version);
        logged.run("put k old");
        logged.run("put first 1");
        logged.run("put second 1");
        alarm(&logged, AlarmAction::Activate);
        logged.run("del first");
        let start = logged.changes("first")[1]["index"].as_u64().unwrap();
        assert_ne!(logged.tool("put k refused").run().code, 0);
        logged.run("del second");
        alarm(&logged, AlarmAction::Deactivate);
        logged.run("snapshot save base.db");
        logged.run("del k");
        logged.mark();
        logged.copy_log("cut", start);
        let planned = logged.run("undelete k --from cut --wal --base base.db --dry-run --values");
        assert!(planned.stdout_text().contains("+old"), "{planned}");
    }
}

#[test]
fn requests_that_may_lack_a_permission_are_reported() {
    let logged = Logged::start(&newest());
    for line in [
        "put app/a true",
        "put app/b true",
        "user add root:secret",
        "user add bob:secret",
        "role add root",
        "user grant-role root root",
        "auth enable",
    ] {
        logged.run(line);
    }
    let as_root = |line: &str| logged.run(&format!("{line} --user root:secret"));
    let refuse = |line: &str| logged.tool(line).run().expect(7);
    let undelete = |text: &str| {
        as_root("snapshot save flushed.db --yes");
        let undelete = as_root("undelete app/ --prefix --from m1 --wal --force --dry-run --quiet");
        assert_ends(undelete, 0, &[text]);
    };
    refuse("auth disable --user bob:secret");
    refuse("put app/a refused");
    as_root("del app/a");
    undelete("inconclusive about the value of 1 key: app/a");
    refuse("del app/b --user bob:secret");
    undelete("may have rejected the deletion");
}

#[test]
fn a_failed_deletion_does_not_hide_later_writes() {
    let logged = Logged::start(&newest());
    put(&logged.server, "k", "first");
    let revision = put(&logged.server, "k", "second");
    for (expected, operation) in [(revision - 1, "del k"), (revision, "put k third")] {
        let script = format!("mod(\"k\") = \"{expected}\"\n\n{operation}\n\n\n");
        logged.tool("txn").stdin(script).run();
    }
    logged.run("del k");
    logged.flush();
    logged.run("undelete k --from m1 --wal");
    assert_eq!(logged.run("get k").stdout_text(), "k\nthird\n");
}

#[test]
fn users_are_shown_and_passwords_are_not() {
    for version in versions() {
        let logged = Logged::start(&version);
        for line in [
            "user add root:hunter2",
            "user add bob:hunter2",
            "role add root",
            "user grant-role root root",
            "auth enable",
        ] {
            logged.run(line);
        }
        logged.run("put k allowed --user root:hunter2");
        logged.tool("put k denied --user bob:hunter2").run().expect(7);
        logged.run("snapshot save flushed.db --user root:hunter2");
        let history = logged.run("history '' --prefix --from m1 --wal");
        let lines = history.stdout_text().lines();
        let lines: Vec<_> = lines
            .map(|line| line.split_once(": ").map_or(line.trim(), |(_, write)| write))
            .collect();
        let expected =
            ["put k (by root)", "allowed", "put k (by bob, if the user had permission)", "denied"];
        assert_eq!(lines, expected, "{version}");
    }
}

#[test]
fn a_deletion_in_several_transactions_is_restored_as_a_whole() {
    let logged = Logged::start(&newest());
    let keys = (0..3000).map(|number| format!("many/{number}").into_bytes());
    write_keys(&logged.server, keys, b"value");
    logged.run("del many/7");
    put(&logged.server, "other", "value");
    tool(&logged.server, ["del", "many/", "--prefix", "--grep", "value", "--yes"]).run().expect(0);
    logged.flush();
    logged.run("undelete many/ --prefix --from m1 --wal");
    assert_eq!(logged.run("count many/ --prefix").stdout_text(), "2999\n");
}
