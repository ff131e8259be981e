//! `health --exclude`, on saved measurements of a cluster whose version and disk the test chooses.

use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::conventions::schema::check;
use crate::local::completion::{candidates, request};
use crate::support::{
    Cluster, Finished, Members, Running, installed, newest, offline, offline_line, run, tool, words,
};

const OLD: &str = "etcd 3.4.23 no longer receives fixes";
const ADVICE: &str = "add --exclude versions";

/// Saves the measurements of one member, as if it ran etcd 3.4 and needed this time for a sync.
fn old_cluster(folder: &Path, sync_seconds: &[f64]) -> Vec<PathBuf> {
    let (cluster, path) = (Cluster::start(&newest(), 1, &[]), folder.join("saved.json"));
    run(&cluster, &format!("health --sample 0 --save {}", path.display()));
    let mut saved: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    let save = |seconds: &f64| {
        let member = &mut saved["observation"]["members"]["value"][0];
        member["status"]["value"]["version"] = json!("3.4.23");
        member["metrics"]["value"]["activity"]["wal_fsync_p99"] = json!(seconds);
        // A busy machine must not add a finding.
        member["read_seconds"]["value"] = json!(0.001);
        let path = folder.join(format!("{seconds}.json"));
        std::fs::write(&path, saved.to_string()).unwrap();
        path
    };
    sync_seconds.iter().map(save).collect()
}

fn health(file: &Path, flags: &str) -> Finished {
    offline_line(&format!("health --from {} {flags}", file.display())).run()
}

#[test]
fn excluded_finding_is_marked_in_every_format_and_does_not_count() {
    let folder = tempfile::tempdir().unwrap();
    let files = old_cluster(folder.path(), &[0.001, 0.6]);
    let (old, slow) = (&files[0], &files[1]);

    let counted = health(old, "").expect(6);
    assert_eq!(counted.stdout_text(), format!("degraded\nwarn: {OLD}\n"));
    assert!(counted.stderr_text().contains(ADVICE), "{counted}");
    // Excluding the version would not help here.
    assert_eq!(health(slow, "").expect(6).stderr_text(), "");
    assert_eq!(health(old, "--fail-on critical").expect(0).stderr_text(), "");

    let excluded = |flags: &str| health(old, &format!("--exclude versions {flags}")).expect(0);
    let plain = format!("healthy\nwarn (excluded): {OLD}\n");
    assert_eq!(excluded("").stdout_text(), plain);
    assert_eq!(excluded("").stderr_text(), "");
    assert_eq!(excluded("--exit-codes nagios").stdout_text(), plain);
    for (format, marks) in [
        ("table", &["warn (excluded) ┆ versions"][..]),
        ("yaml", &["verdict: healthy", "excluded: true"]),
        ("jsonl", &[r#""ok":true"#, r#""excluded":true"#]),
        ("metrics", &[r#"{verdict="healthy"} 1"#, r#"level="warn",excluded="true"} 1"#]),
    ] {
        let shown = excluded(&format!("-o {format}"));
        assert!(marks.iter().all(|it| shown.stdout_text().contains(it)), "{shown}");
    }
    let document = excluded("-o json").json();
    check("health", &document);
    let findings = document["findings"].as_array().unwrap().iter();
    let marked = findings.filter(|it| it["excluded"].as_bool().unwrap());
    assert_eq!(Vec::from_iter(marked.map(|it| &it["check"])), ["versions"]);

    let other = health(slow, "--exclude disk --exit-codes nagios").expect(1);
    assert!(other.stdout_text().starts_with(&format!("degraded: {OLD}\n")), "{other}");
    health(slow, "--exclude versions").expect(6);
    health(slow, "--exclude versions,disk").expect(0);
    health(slow, "--exclude versions --exclude disk").expect(0);
}

#[test]
fn wrong_checks_are_refused_and_right_ones_are_completed() {
    for (flags, reason) in [
        ("--exclude versions,quorum", "the quorum cannot be excluded"),
        ("--exclude nothing", "expected members, status, leader, alarms"),
        ("--exclude version", "did you mean versions?"),
        ("--exclude versions --live", "cannot be used with"),
    ] {
        let refused = offline_line(&format!("health {flags}")).run().expect(2);
        assert!(refused.stderr_text().contains(reason), "{refused}");
    }
    let complete =
        |word| candidates(offline(request(&format!("etcdtool health --exclude {word}"))));
    assert_eq!(complete("ver"), ["versions"]);
    assert_eq!(complete("disk,ver"), ["disk,versions"]);
    assert_eq!(complete("quo"), [""; 0]);
}

#[test]
#[ignore = "full: faults and timeouts"]
fn dead_voter_fails_the_check_whatever_is_excluded() {
    let mut members = Members::start(&newest(), 3, &[]);
    members.kill(2);
    let all = candidates(offline(request("etcdtool health --exclude "))).join(",");
    assert!(all.contains("members,"), "{all}");
    let line = format!("health --sample 0 --exclude {all}");
    let failed = members.tool(words(&line)).run().expect(6);
    assert!(failed.stdout_text().contains(": 2 of 3 voters"), "{failed}");
}

#[test]
#[ignore = "full: older etcd"]
fn wait_names_the_flag_at_once_and_ends_with_it() {
    let cluster = Cluster::start(&installed(&[3, 4]), 1, &[]);
    let mut waiting = Running::start(tool(&cluster, words("health --sample 0 --wait")));
    waiting.wait_for_stderr("waiting for a healthy cluster: etcd 3.4");
    waiting.wait_for_stderr(ADVICE);
    run(&cluster, "health --sample 0 --wait --exclude versions").expect(0);
    assert_eq!(waiting.signal(rustix::process::Signal::TERM).0, 143);
}

#[test]
fn endpoints_of_two_clusters_cannot_be_excluded() {
    let [one, other] = [(); 2].map(|()| Cluster::start(&newest(), 1, &[]));
    let endpoints = [one.endpoint_list(), other.endpoint_list()].join(",");
    let line = format!("health --sample 0 --exclude members,versions --endpoints {endpoints}");
    let failed = run(&one, &line).expect(6);
    assert!(failed.stdout_text().contains("critical: the endpoints belong"), "{failed}");
}

#[test]
fn different_versions_get_no_advice_to_exclude_them() {
    let folder = tempfile::tempdir().unwrap();
    let (cluster, path) = (Cluster::start(&newest(), 3, &[]), folder.path().join("saved.json"));
    run(&cluster, &format!("health --sample 0 --save {}", path.display()));
    let mut saved: Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
    saved["observation"]["members"]["value"][0]["status"]["value"]["version"] = json!("3.9.0");
    std::fs::write(&path, saved.to_string()).unwrap();
    let failed = health(&path, "--exclude reads,disk,cpu,network,clock").expect(6);
    assert!(failed.stdout_text().contains("different versions"), "{failed}");
    assert_eq!(failed.stderr_text(), "");
    health(&path, "--exclude reads,disk,cpu,network,clock,versions").expect(0);
}

#[test]
fn failed_read_of_kine_cannot_be_excluded() {
    let folder = tempfile::tempdir().unwrap();
    let path = &old_cluster(folder.path(), &[0.001])[0];
    let mut saved: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    saved["observation"]["is_kine"] = json!(true);
    saved["observation"]["members"]["value"][0]["read_seconds"] =
        json!({"problem": {"kind": "failed", "reason": "database is locked"}});
    std::fs::write(path, saved.to_string()).unwrap();
    let failed = health(path, "--exclude reads").expect(6);
    assert!(failed.stdout_text().starts_with("unhealthy\ncritical: "), "{failed}");
}
