//! Members that work, but have started without their data or with `--force-new-cluster`.

use std::fs;
use std::path::PathBuf;

use super::{assert_only_stalls, diagnose, text};
use crate::support::{Finished, Members, Version, installed, versions};

/// Starts the stopped member, and waits until it serves.
fn start(members: &mut Members, version: &Version, flags: &[&str]) {
    members.start_one(0, version, flags);
    let put = members.tool(["put", "k", "v", "--wait-for-server", "100s"]);
    put.run().expect(0);
}

fn of_log(members: &Members) -> Finished {
    diagnose([&*text(&members.log(0))]).run()
}

/// The first cause with the log alone, and with the cluster.
fn assert_first_cause(members: &Members, cause: &str) {
    let log = text(&members.log(0));
    let live = members.tool(["diagnose", &log, "--sample", "0s", "-o", "json"]);
    for finished in [of_log(members), live.run()] {
        let finished = finished.expect(6);
        assert_eq!(finished.json()["causes"][0]["cause"], cause, "{finished}");
    }
}

fn assert_is_open_question(members: &Members, words: &str) {
    let finished = of_log(members).expect(6);
    let gaps = finished.json()["not_checked"].to_string();
    assert!(gaps.contains(words), "{finished}");
}

#[test]
#[ignore = "full: restarts etcd"]
fn start_without_the_earlier_data_is_named() {
    for version in versions() {
        let mut members = Members::planned(1);
        for _ in 0..2 {
            start(&mut members, &version, &[]);
            assert_only_stalls(&of_log(&members));
            members.stop(0);
        }
        fs::remove_dir_all(members.folder().join("m1")).unwrap();
        start(&mut members, &version, &[]);
        assert_first_cause(&members, "empty-start");
        members.stop(0);
        start(&mut members, &version, &[]);
        assert_is_open_question(&members, "started without its data");
    }
}

#[test]
#[ignore = "full: restarts etcd"]
fn forced_new_cluster_is_named() {
    for version in versions() {
        let mut members = Members::start(&version, 1, &[]);
        members.stop(0);
        start(&mut members, &version, &["--force-new-cluster"]);
        assert_first_cause(&members, "forced-new-cluster");
        members.stop(0);
        start(&mut members, &version, &[]);
        assert_is_open_question(&members, "started with --force-new-cluster");

        // k3s starts etcd with that flag on a copy of its data.
        let log = fs::read_to_string(members.log(0)).unwrap();
        let data = text(&members.folder().join("m1"));
        let (earlier, last) = log.split_at(log.rfind("signal").unwrap());
        let log = earlier.replace(&data, "/k3s/db/etcd-tmp") + last;
        assert_only_stalls(&diagnose(["-"]).stdin(log).run());
    }
}

/// etcd 3.5 panics after its refusal, and later versions log a fatal error in other words.
#[test]
#[ignore = "full: restarts etcd"]
fn refusal_to_force_a_new_cluster_names_the_write_ahead_log() {
    for version in [installed(&[3, 5, 37]), installed(&[3, 6, 18]), installed(&[3, 7, 5])] {
        let mut members = Members::start(&version, 1, &[]);
        members.stop(0);
        let mut files = fs::read_dir(members.folder().join("m1/member/wal")).unwrap();
        let is_wal = |path: &PathBuf| path.extension().is_some_and(|it| it == "wal");
        let wal = files.find_map(|it| Some(it.unwrap().path()).filter(is_wal)).unwrap();
        let earlier = members.folder().join("earlier");
        fs::copy(&wal, &earlier).unwrap();
        start(&mut members, &version, &[]);
        members.stop(0);
        fs::rename(&earlier, &wal).unwrap();

        members.start_one(0, &version, &["--force-new-cluster"]);
        members.wait_for_end(0);
        let finished = of_log(&members).expect(6);
        let cause = &finished.json()["causes"][0];
        assert_eq!(cause["cause"], "wal-corrupt", "{version}: {finished}");
        assert!(cause.to_string().contains("ahead of the last WAL entry"), "{finished}");
    }
}
