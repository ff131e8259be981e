//! `health --save` and `--from`, and limits that real members do not reach within a test.

use serde_json::{Value, json};

use super::{expect, findings};
use crate::support::{Cluster, Finished, file, folder, newest, offline, run, wait_for};

/// Saves the measurements of a new cluster; returns the document.
fn saved(name: &str, flags: &[&str]) -> Value {
    let cluster = Cluster::start(&newest(), 3, flags);
    run(&cluster, "put the-key the-value").expect(0);
    let path = folder(name).join("bundle.json");
    let words = format!("health --sample 100ms --exclude versions --save {}", path.display());
    wait_for("a healthy cluster", || run(&cluster, &words).code == 0);
    serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap()
}

/// Judges a document, after changes of the first member's values.
fn judge(document: &Value, changes: &[(&str, Value)]) -> Finished {
    let mut document = document.clone();
    for (pointer, value) in changes {
        let pointer = format!("/observation/members/value/0{pointer}");
        let place = document.pointer_mut(&pointer);
        *place.unwrap_or_else(|| panic!("{pointer}")) = value.clone();
    }
    // Tests run at the same time.
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("judged.json");
    std::fs::write(&path, document.to_string()).unwrap();
    offline(["health", "--exclude=versions", "-ojson", "--from", path.to_str().unwrap()]).run()
}

#[test]
fn saved_measurements_are_judged_without_the_cluster() {
    let document = saved("health-bundle", &["--auth"]);
    let text = document.to_string();
    for secret in ["the-key", "the-value", "password", "root"] {
        assert!(!text.contains(secret), "{secret} in {text}");
    }
    let healthy = judge(&document, &[]).expect(0);
    expect(&healthy, "quorum", "ok", "3 of 3 voters respond");

    let metrics = |name: &str| format!("/metrics/value/{name}");
    let activity = |name: &str| format!("/metrics/value/activity/{name}");
    let status = |name: &str| format!("/status/value/{name}");
    for (place, value, check, level, text) in [
        (activity("wal_fsync_p99"), json!(0.6), "disk", "warn", "600ms to sync its log"),
        (activity("backend_commit_p99"), json!(0.3), "disk", "warn", "300ms to commit"),
        (activity("peer_round_trip_p99"), json!(0.2), "network", "warn", "200ms for a round trip"),
        (
            activity("failed_proposals_per_second"),
            json!(9),
            "requests",
            "warn",
            "9.0 failed proposals",
        ),
        (metrics("clock_difference"), json!([4.0, 5.0]), "clock", "warn", " s ahead of "),
        (
            status("db_size"),
            json!(1_700_000_000),
            "space",
            "warn",
            "has used 79% of its quota: 1.7 GB of 2.1 GB",
        ),
        (status("raft_applied_index"), json!(0), "raft_lag", "ok", " log entries"),
    ] {
        let judged = judge(&document, &[(&place, value)]);
        let found = findings(&judged, check);
        let is_expected = |(of, message): &(String, String)| of == level && message.contains(text);
        assert!(found.iter().any(is_expected), "{place}: {found:?}");
    }

    // A very slow disk is critical only at the leader, which can be any of the three.
    let mut is_critical = [0, 1, 2].map(|member| {
        let mut slow = document.clone();
        let place = format!("/observation/members/value/{member}{}", activity("wal_fsync_p99"));
        *slow.pointer_mut(&place).unwrap() = json!(1.5);
        findings(&judge(&slow, &[]), "disk").iter().any(|(level, _)| level == "critical")
    });
    is_critical.sort_unstable();
    assert_eq!(is_critical, [false, false, true]);
}

#[test]
fn health_is_unknown_if_no_member_returns_its_status() {
    let mut document = saved("health-without-status", &[]);
    let refused = json!({"problem": {"kind": "refused", "reason": "permission denied"}});
    let members = document.pointer_mut("/observation/members/value").unwrap();
    for member in members.as_array_mut().unwrap() {
        member["status"] = refused.clone();
    }
    let unknown = judge(&document, &[]).expect(6);
    assert_eq!(unknown.json()["verdict"], "unknown");
    expect(&unknown, "quorum", "ok", "3 of 3 voters respond");
    // Files of earlier versions lack these.
    let observation = document["observation"].as_object_mut().unwrap();
    observation.remove("stray_alarms").unwrap();
    judge(&document, &[]).expect(6);
}

#[test]
fn other_files_are_refused() {
    for (content, reason) in [
        ("", "is damaged, or was not written by 'health --save'"),
        ("{\"format\": \"etcdtool-health\", \"format_version\": 1}", "is damaged"),
        ("{\"format\": \"etcdtool-health\", \"format_version\": 9}", "a newer version"),
        ("{\"format\": \"other\", \"format_version\": 1}", "was not written by 'health --save'"),
    ] {
        let path = file("no-bundle.json", content);
        let words = ["health", "--from", path.to_str().unwrap()];
        let refused = offline(words).run().expect(2);
        assert!(refused.stderr_text().contains(reason), "{content}: {refused}");
    }
    for line in [
        "--from /no/such/file",
        "--from /dev/null --endpoints 127.0.0.1:1",
        "--from /dev/null --save x",
        "--save /no/such/folder/x --endpoints 127.0.0.1:1",
    ] {
        let words = ["health"].into_iter().chain(line.split(' '));
        offline(words).run().expect(2);
    }
}
