//! `reason` in a JSON error: a cause has the same word in every command.

use etcd_client::{AlarmAction, AlarmType, Client};
use rustix::process::Signal;
use serde_json::json;

use super::report;
use crate::support::{
    Cluster, Program, block_on, count_keys, free_url, newest, run, signal, tool, versions,
    wait_for, words,
};

pub(super) fn json_tool(server: &Cluster, line: &str) -> Program {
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

/// Runs each line, and compares its exit code and its reason. The error's message must contain each
/// of the subjects, which are separated by spaces. An empty reason stands for null. A `<` separates
/// a line from its standard input.
pub(super) fn assert_failures(server: &Cluster, cases: &[(i32, &str, &str, &str)]) {
    let mut wrong = Vec::new();
    for (code, reason, subjects, line) in cases {
        let (line, stdin) = line.split_once(" < ").unwrap_or((line, ""));
        let failed = json_tool(server, line).stdin(stdin).run();
        let last_line = failed.stderr_text().lines().next_back().unwrap_or_default();
        let error: serde_json::Value = serde_json::from_str(last_line).unwrap_or_default();
        let message = error["message"].as_str().unwrap_or_default();
        let names_all = words(subjects).all(|subject| message.contains(subject));
        if failed.code != *code
            || error["reason"].as_str().unwrap_or_default() != *reason
            || !names_all
        {
            wrong.push(format!("expected {code}, {reason} and {subjects:?}: {failed}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

pub(super) fn hint_of(server: &Cluster, line: &str) -> String {
    report(&json_tool(server, line).run())["hint"].as_str().unwrap_or_default().to_owned()
}

#[test]
fn failures_about_keys_leases_and_locks_name_their_subject() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &[]);
        let folder = tempfile::tempdir().unwrap();
        let snapshot = folder.path().join("s.db").display().to_string();
        for _ in 0..20 {
            run(&server, "put k 1").expect(0);
        }
        for line in ["compaction 15", "lease grant 600 --id 77", "put leased 1 --lease 77"] {
            run(&server, line).expect(0);
        }
        run(&server, &format!("snapshot save {snapshot}")).expect(0);
        let large = format!("put big < {}", "x".repeat(1_700_000));
        let many = format!("txn < \n{}\n\n", "get k\n".repeat(200));
        #[rustfmt::skip]
        assert_failures(&server, &[
            (1, "future_revision", "100", "get k --rev 100"),
            (1, "future_revision", "100", "compaction 100"),
            (1, "compacted", "12", "get k --rev 12"),
            (1, "compacted", "12", "compaction 12"),
            (1, "compacted", "12", "watch k --rev 12"),
            (1, "compacted", "12", "txn < \nget k --rev 12\n\n\n"),
            (1, "too_large", "'big' MB", &large),
            (1, "too_large", "", &many),
            (1, "already_exists", "0077", "lease grant 60 --id 77"),
            (4, "key_not_found", "'absent'", "put absent --ignore-value"),
            (4, "key_not_found", "'absent'", "put absent --ignore-value --dry-run"),
            (4, "key_not_found", "'absent'", "get absent --exit-code"),
            (4, "key_not_found", "'absent' 'gone'", "get --each absent k gone --exit-code"),
            (4, "key_not_found", "'absent'", "get --each k absent --grep 2 --exit-code"),
            (4, "key_not_found", "'jobs/'", "get jobs/ --prefix --exit-code"),
            (4, "key_not_found", "'absent'", "get absent --min-mod-rev 99 --exit-code"),
            (4, "key_not_found", "'k'", "get k --prefix --match kz* --grep 1 --exit-code"),
            (4, "", "'k' exists", "get k --grep 2 --exit-code"),
            (4, "", "'k' exists", "get k --min-mod-rev 99 --exit-code"),
            (4, "", "'k' exists", &format!("get k --min-mod-rev 99 --exit-code --from {snapshot}")),
            (4, "", "'k' filters", "get k --prefix --match k* --grep 2 --exit-code"),
            (4, "", "filters", "get --each k leased --grep 2 --exit-code"),
            (4, "key_not_found", "'nokey'", "lease timetolive nokey"),
            (4, "lease_not_found", "'k'", "lease timetolive k"),
            (4, "lease_not_found", "1234", "put k v --lease 1234"),
            (4, "lease_not_found", "1234", "lease revoke 1234"),
            (4, "lease_not_found", "1234", "lease timetolive 1234"),
            (4, "lease_not_found", "1234", "txn < \nput a b --lease 1234\n\n\n"),
            (4, "lock_not_held", "'free'", "lock free --status"),
            (4, "lock_not_held", "free/77", "lock --renew free/77"),
            (4, "lock_not_held", "free/77", "lock --release free/77"),
            (4, "lock_not_held", "'primary'", "elect primary --leader"),
            (5, "lock_not_held", "free/1234", "put k 2 --fence free/1234"),
            (5, "comparison_failed", "'k'", "put k 2 --if-value 9"),
            (5, "comparison_failed", "'k'", "del k --if-value 9"),
            (5, "timed_out", "'absent'", "wait absent --timeout 100ms"),
            (5, "already_exists", "s.db", &format!("snapshot save {snapshot} --no-overwrite")),
            (5, "blocked", "root", "auth enable"),
            (5, "blocked", "", "move-leader"),
            (4, "member_not_found", "'m9'", "member remove m9"),
            (4, "member_not_found", "'m9'", "move-leader m9"),
        ]);
        for line in ["get k --rev 100", "compaction 12"] {
            assert!(hint_of(&server, line).contains("revision is 22"), "{line}");
        }

        // etcd does not say which of the two leases is missing.
        let two = "\nput a 1 --lease 77\nput b 1 --lease 1234\n\n\n";
        let failed = report(&json_tool(&server, "txn").stdin(two).run().expect(4));
        assert!(!failed["message"].as_str().unwrap().contains("0000"), "{failed}");
    }
}

#[test]
fn failures_about_users_and_logins_name_their_subject() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &["--etcd-arg=--bcrypt-cost=4"]);
        for line in ["user add alice:pw", "user add root:pw --role root", "role add readers"] {
            run(&server, line).expect(0);
        }
        #[rustfmt::skip]
        assert_failures(&server, &[
            (4, "user_not_found", "'bob'", "user get bob"),
            (4, "user_not_found", "'bob'", "user delete bob"),
            (4, "user_not_found", "'bob'", "user passwd bob --new-password-stdin < pw"),
            (4, "user_not_found", "'bob'", "user grant-role bob readers"),
            (4, "role_not_found", "'nope'", "user grant-role alice nope"),
            (4, "role_not_found", "'nope'", "user add bob:pw --role nope"),
            (4, "role_not_found", "'nope'", "role get nope"),
            (4, "role_not_found", "'nope'", "role grant-permission nope read a"),
            (4, "not_granted", "'alice' 'readers'", "user revoke-role alice readers"),
            (4, "not_granted", "'readers' 'app/'", "role revoke-permission readers app/ --prefix"),
            (1, "already_exists", "'alice'", "user add alice:pw"),
            (1, "already_exists", "'alice'", "user add alice:pw --role readers"),
            (1, "already_exists", "'readers'", "role add readers"),
            (2, "", "empty", "user add '' --no-password"),
            (2, "", "empty", "user add '' --no-password --dry-run"),
        ]);
        run(&server, "role grant-permission readers read app/ --prefix").expect(0);
        let narrower = "role revoke-permission readers app/secret/ --prefix";
        assert_failures(&server, &[(4, "not_granted", "exactly 'app/secret/'", narrower)]);
        assert!(hint_of(&server, narrower).contains("readers app/ --prefix`"));
        assert!(hint_of(&server, "user get alise").contains("'alice'"));
        assert!(hint_of(&server, "role delete reader").contains("'readers'"));
        assert!(hint_of(&server, "role delete zzz").contains("role list"));

        run(&server, "auth enable").expect(0);
        for line in ["get k", "user list", "watch k", "defrag", "lock job --detach --ttl 5"] {
            #[rustfmt::skip]
            assert_failures(&server, &[
                (7, "login_required", "", line),
                (7, "login_failed", "", &format!("{line} --user alice:wrong")),
                (7, "permission_denied", "", &format!("{line} --user alice:pw")),
            ]);
        }
        #[rustfmt::skip]
        assert_failures(&server, &[
            (7, "login_failed", "'alice'", "get k --user alice:wrong"),
            (7, "login_failed", "'alice'", "lock job --user alice:wrong -- true"),
            (7, "permission_denied", "'job'", "lock job --user alice:pw -- true"),
            (7, "permission_denied", "'primary'", "elect primary me --user alice:pw"),
            (7, "permission_denied", "'alice'", "get k --readable --user alice:pw"),
            (7, "permission_denied", "'alice' 'k'", "get k --user alice:pw"),
            (7, "permission_denied", "'alice' 'k'", "put k v --user alice:pw"),
            (7, "permission_denied", "'alice' 'k'", "del k --user alice:pw"),
            (7, "permission_denied", "'alice' 'k'", "watch k --rev 1 --user alice:pw"),
            (7, "permission_denied", "'alice' prefix 'app/'", "watch app/ --prefix --user alice:pw"),
        ]);
        let hint = hint_of(&server, "user list --user alice:pw");
        assert!(hint.contains("root role") && !hint.contains("grant-permission"), "{hint}");
    }
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn failures_of_a_cluster_have_their_words() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    run(&cluster, "move-leader m1").expect(0);
    signal(cluster.pids[2], Signal::KILL);
    wait_for("m3 to be gone", || run(&cluster, "move-leader m3").code == 5);
    #[rustfmt::skip]
    assert_failures(&cluster, &[
        (5, "blocked", "m2", "member remove m2"),
        (5, "blocked", "m3", "move-leader m3"),
        (5, "blocked", "m4", &format!("member add m4 --peer-urls {}", free_url())),
        (5, "blocked", "", "downgrade enable 3.6"),
        (6, "", "m3", "defrag --cluster"),
    ]);

    signal(cluster.pids[1], Signal::KILL);
    let has_leader = || run(&cluster, "move-leader m1 --command-timeout 1s").code == 0;
    wait_for("m1 to step down", || !has_leader());
    let lines = ["get k", "member list", "watch k --timeout 1s", "watch k --initial --timeout 1s"];
    for line in lines {
        assert_failures(&cluster, &[(3, "no_quorum", "", line)]);
    }

    assert_failures(&cluster, &[(3, "no_quorum", "", "get k --wait-for-server 1s")]);

    signal(cluster.pids[0], Signal::KILL);
    for line in lines.into_iter().chain(["put k v", "defrag", "lock job -- true"]) {
        assert_failures(&cluster, &[(3, "unreachable", "", line)]);
    }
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

#[test]
fn limit_of_the_proxy_and_corrupt_alarm_have_their_words() {
    let version = newest();
    let mut server = Cluster::start(&version, 1, &[]);
    let proxy =
        format!("--endpoints {}", server.start_proxy(&version, &["--max-send-bytes=300000"]));
    let large = format!("put big {proxy} < {}", "x".repeat(400_000));
    assert_failures(&server, &[(1, "too_large", "'big'", &large)]);
    let record = |number| {
        format!("{}\n", json!({"key": format!("p/{number}"), "value": "x".repeat(100_000)}))
    };
    let records: String = (0..8).map(record).collect();
    json_tool(&server, &format!("import - {proxy}")).stdin(records).run().expect(0);
    assert_eq!(count_keys(&server, "p/"), 8);

    block_on(async {
        let mut client = Client::connect(&server.endpoints, None).await.unwrap();
        client.alarm(AlarmAction::Activate, AlarmType::Corrupt, None).await.unwrap();
    });
    assert_failures(
        &server,
        &[(1, "corrupt", "", "put k v"), (1, "corrupt", "", "lease grant 60")],
    );
    assert!(hint_of(&server, "put k v").contains("diagnose"));
    // This alarm has the member ID 0, like the proxy in its own list.
    assert_failures(&server, &[(4, "member_not_found", "'m9'", "alarm disarm --member m9")]);
}

#[test]
fn member_that_may_exist_is_not_reported_as_not_found() {
    let version = newest();
    let mut server = Cluster::start(&version, 1, &[]);
    run(&server, &format!("member add db2 --learner --peer-urls {}", free_url())).expect(0);
    let proxy = format!("--endpoints {}", server.start_proxy(&version, &[]));
    #[rustfmt::skip]
    assert_failures(&server, &[
        (4, "", "'db2'", "member remove db2"),
        (4, "member_not_found", "", "member remove 1234567890abcdef"),
        (4, "member_not_found", "", "member remove http://127.0.0.1:1"),
        (4, "", "proxy", &format!("member remove m1 {proxy}")),
        (4, "", "proxy", &format!("alarm disarm --member m1 {proxy}")),
    ]);
    assert!(
        hint_of(&server, "member add m3 --peer-urls 10.0.0.4:2390")
            .contains("http://10.0.0.4:2390")
    );
}
