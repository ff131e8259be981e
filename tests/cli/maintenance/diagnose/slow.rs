//! `diagnose` on a running cluster: the quick cases.

mod faults;
mod healthy;
pub(crate) mod lab;
mod load;

use rustix::process::Signal;
use serde_json::{Value, json};

use self::lab::{causes, diagnose, expect_first};
use crate::support::{Cluster, file, folder, newest, offline, offline_line, run, signal, wait_for};

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn dead_member_and_lost_quorum_are_causes() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let diagnose = |incident| diagnose(incident, "--sample 0", |line| run(&cluster, line));
    let wait_for_reads = |succeed: bool| {
        let read = |url| run(&cluster, &format!("get k --command-timeout 1s --endpoints {url}"));
        let others = cluster.endpoints[..2].iter();
        wait_for("the reads", || others.clone().all(|url| (read(url).code == 0) == succeed));
    };
    signal(cluster.pids[2], Signal::KILL);
    wait_for_reads(true);
    expect_first(&diagnose("member-down"), "member-down m3", "connection refused");
    let text = run(&cluster, "diagnose --sample 0").expect(6);
    for line in [
        "cause: m3 is down\n  ",
        "\nnow:  start m3",
        "\nnot checked: why m3 is down\n  add its log",
    ] {
        assert!(text.stdout_text().contains(line), "{text}");
    }
    signal(cluster.pids[1], Signal::KILL);
    wait_for_reads(false);
    let lost = diagnose("no-quorum");
    expect_first(&lost, "no-quorum ", "lost-majority");
    assert_eq!(causes(&lost), ["no-quorum "], "{lost}");
}

#[test]
fn failed_connection_is_the_cause() {
    let failed = offline_line("diagnose --endpoints 127.0.0.1:1 -o json").run().expect(6);
    expect_first(&failed, "connection-failed ", "connection refused");
    assert!(failed.stdout_text().contains("--data-dir"), "{failed}");
}

#[test]
#[ignore = "full, timed: incident"]
fn report_of_health_has_all_that_a_diagnosis_needs() {
    let cluster = Cluster::start(&newest(), 3, &["--auth"]);
    let path = folder("diagnose-report").join("report.json");
    run(&cluster, &format!("health --save {}", path.display()));
    drop(cluster);
    offline_line(&format!("diagnose --from {}", path.display())).run().expect(0);
}

#[test]
fn saved_report_is_diagnosed_without_the_cluster() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/incidents/healthy-idle.json");
    let from = |path: &str| offline(["diagnose", "-o", "json", "--from", path]).run();
    let text = offline(["diagnose", "--from", path]).run().expect(0);
    assert_eq!(text.stdout_text(), "nothing found\n");
    let saved: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    let changed = |change: &dyn Fn(&mut Value)| {
        let mut report = saved.clone();
        let members = report.pointer_mut("/observation/members/value").unwrap();
        members.as_array_mut().unwrap().iter_mut().for_each(change);
        from(file("diagnose-changed.json", &report.to_string()).to_str().unwrap())
    };

    let as_before = |member: &mut Value| {
        for field in ["latency", "peer_urls"] {
            member.as_object_mut().unwrap().remove(field).unwrap();
        }
        let metrics = member["metrics"]["value"].as_object_mut().unwrap();
        metrics.remove("work").unwrap();
    };
    let old = changed(&as_before).expect(6);
    assert_eq!(old.json()["result"], "unknown", "{old}");
    let old = changed(&|member| {
        as_before(member);
        if member["name"] == "m2" {
            member["metrics"]["value"]["activity"]["wal_fsync_mean"] = json!(0.121);
        }
    });
    assert_eq!(causes(&old), ["disk-slow m2"], "{old}");

    let full = changed(&|member| {
        if member["name"] == "m1" {
            member["alarms"] = json!(["NOSPACE"]);
            member["status"]["value"]["db_size"] = json!(3_000_000_000_u64);
        }
    });
    assert_eq!(causes(&full), ["alarm m1"], "{full}");
    assert_eq!(full.json()["causes"][0]["remedy"]["now"][0]["text"], "etcdtool space reclaim");

    let unexplained = changed(&|member| member["latency"]["write"] = json!(0.4)).expect(6);
    assert_eq!(unexplained.json()["result"], "unknown", "{unexplained}");

    // One stall in a year is history.
    let old_stall = changed(&|member| {
        let metrics = &mut member["metrics"]["value"];
        metrics["started"] = json!(metrics["started"].as_f64().unwrap() - 3e7);
        metrics["work"]["stalled_syncs"] = json!(1);
    });
    assert!(old_stall.expect(0).stdout_text().contains("took more than a second"));
}
