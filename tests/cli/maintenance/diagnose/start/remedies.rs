//! Remedies that are safe on the machine where they are printed.

use std::fs;

use serde_json::{Value, json};

use super::{
    EXISTING, Incident, JSON_LOG, KEYS, M3, assert_keeps_data, assert_no_cause, diagnose,
    only_cause, text,
};
use crate::support::{Finished, Members, newest, require_etcd};

impl Incident {
    /// A cluster whose m3 has failed to start, with these flags, on a damaged write-ahead log.
    fn damaged(flags: &[&str]) -> Self {
        let mut it = Self::start(Members::planned(3), &newest(), &[JSON_LOG]);
        it.write(KEYS);
        it.members.stop(M3);
        it.damage_wal();
        it.fail(flags);
        it.repeat("etcdtool put other value");
        it
    }

    pub(super) fn id(&self, name: &str) -> String {
        let list = self.shell("etcdtool member list -o json").run().json();
        let mut members = list["members"].as_array().unwrap().iter();
        let member = members.find(|it| it["name"] == name).unwrap();
        member["id"].as_str().unwrap().to_owned()
    }

    pub(super) fn set_aside(&self, id: &str, rest: &str) -> Finished {
        let command = format!("etcdtool member set-aside {id} --data-dir {rest}");
        self.shell(&command).run()
    }

    pub(super) fn assert_refused(&self, id: &str, rest: &str, reason: &str) {
        let refused = self.set_aside(id, rest).expect(5);
        assert!(refused.stderr_text().contains(reason), "{refused}");
    }

    /// Restores m1 and m2 from `backup.db` with their first token, and so with their IDs. m3 keeps
    /// its own data.
    fn restore_others(&mut self) {
        let urls = self.members.peer_urls.clone();
        let list = format!("m1={},m2={},m3={}", urls[0], urls[1], urls[2]);
        for (place, name) in ["m1", "m2"].into_iter().enumerate() {
            self.members.stop(place);
            self.run(&format!(
                "rm -r {name}; etcdtool snapshot restore backup.db --data-dir {name} --name {name} --initial-cluster {list} --initial-cluster-token etcd-cluster --bump-revision 0"
            ));
        }
        (0..M3).for_each(|place| self.start_one(place, &[]));
        self.repeat("etcdtool get k");
    }
}

fn assert_has(cause: &Value, part: &str, expected: &str) {
    let steps = cause["remedy"][part].to_string();
    assert!(steps.contains(expected), "expected {expected}: {cause}");
}

#[test]
#[ignore = "slow: incident"]
fn remedy_that_is_pasted_on_another_machine_changes_nothing() {
    let mut it = Incident::damaged(&[]);
    let [m1, m3] = ["m1", "m3"].map(|name| it.id(name));
    let found = it.cluster_shows("--log m3.log", "wal-corrupt");
    assert_keeps_data(&found);
    assert_has(&found, "now", "on m3's machine");
    it.run("cp -a --sparse=always m3 copy");
    assert_keeps_data(&it.cluster_shows("--log m3.log --data-dir copy", "wal-corrupt"));

    let command = "etcdtool diagnose --sample 0s --log m3.log -o plain";
    let printed = it.shell(command).run().expect(6);
    let remedy = printed.stdout_text().split_once("\nnow:").unwrap().1;
    for line in remedy.lines() {
        it.shell(line.trim_start_matches("then:")).run();
    }
    it.run("test -d m1/member; test -d m3/member");
    assert_eq!(it.id("m3"), m3);

    // The keys are compared without their history, too.
    it.run("etcdtool put /app/30 new; etcdtool compaction 33 --physical");
    let found = it.all_show("wal-corrupt");
    assert_has(&found, "now", &format!("member set-aside {m3} --data-dir /"));
    assert_has(&found, "now", &format!("member replace {m3} "));

    it.members.stop(0);
    it.assert_refused(&m3, "m1 --force", &format!("belongs to member {m1}"));
    it.assert_refused(&m3, "m3 --force --command-timeout 2s", "quorum");
}

#[test]
#[ignore = "slow: incident"]
fn data_is_kept_if_the_others_were_restored_with_the_same_ids() {
    // After a restore, etcd 3.4 has no name for a member that has not started.
    require_etcd(&[3, 5]);
    let mut it = Incident::start(Members::planned(3), &newest(), &[]);
    it.write(5);
    it.run("etcdtool snapshot save backup.db --endpoints ${ETCDTOOL_ENDPOINTS%,*}");
    it.write(KEYS);
    let m3 = it.id("m3");
    it.members.stop(M3);
    it.restore_others();
    assert_eq!(it.id("m3"), m3);
    assert_keeps_data(&it.cluster_shows("--data-dir m3", "data-of-other-history"));
    it.assert_refused(&m3, "m3", "but the cluster is only at");

    // The cluster overtakes m3 in both revision and log index.
    it.repeat("etcdtool bench put --total 100 --clients 1 --yes");
    it.assert_refused(&m3, "m3", "may have been restored");
    it.run("for n in $(seq 20); do etcdtool del nothing; done");
    it.assert_refused(&m3, "m3", "is missing the member's last write to key /app/35");
    it.run("etcdtool compaction 100 --physical");
    it.assert_refused(&m3, "m3", "/app/35 was undone");

    // Only its write-ahead log is left.
    it.run("rm m3/member/snap/db");
    let found = it.cluster_shows("--data-dir m3", "db-missing");
    assert_keeps_data(&found);
    assert_has(&found, "now", "/app/35 was undone");
    it.set_aside(&m3, "m3 --force").expect(0);
}

#[test]
#[ignore = "slow: incident"]
fn member_that_would_found_a_cluster_gets_other_flags_first() {
    // etcd 3.4 does not log the --initial-cluster of a member that has data.
    require_etcd(&[3, 5]);
    let mut it = Incident::damaged(&[]);
    let alone = format!("--initial-cluster=m3={}", it.members.peer_urls[M3]);
    it.fail(&[&alone]);
    let found = it.all_show("wal-corrupt");
    assert_keeps_data(&found);
    assert_has(&found, "now", "would make it bootstrap a new, empty cluster");
    assert_has(&found, "now", EXISTING);
    it.fail(&[&alone, EXISTING]);
    it.carry_out(&it.all_show("wal-corrupt"));
}

#[test]
#[ignore = "slow: incident"]
fn copy_of_another_member_is_named() {
    let mut it = Incident::start(Members::planned(3), &newest(), &[JSON_LOG]);
    it.write(KEYS);
    it.members.stop(M3);
    it.members.stop(1);
    // If the copy confirmed an entry to a leader, the real m2 would panic for lack of that entry.
    it.members.stop(0);
    it.run("rm -r m3; cp -a --sparse=always m2 m3");
    it.start_one(M3, &[]);
    it.wait_for_log(M3, 2, &["starting local member"]);
    it.members.kill(M3);
    it.start_one(0, &[]);
    it.start_one(1, &[]);
    it.repeat(&format!("etcdtool get k --endpoints {}", it.members.client_urls[1]));
    let found = it.all_show("data-of-other-member");
    assert_keeps_data(&found);
}

#[test]
#[ignore = "slow: incident"]
fn member_whose_keys_differ_keeps_its_data() {
    let mut it = Incident::start(Members::planned(3), &newest(), &[]);
    it.repeat("etcdtool put old original");
    it.write(KEYS);
    it.members.stop(M3);
    it.repeat("etcdtool get k");
    it.run("LC_ALL=C sed -i s/original/modified/g m3/member/snap/db");
    it.fail(&[if it.version.at_least(&[3, 6]) {
        "--feature-gates=InitialCorruptCheck=true"
    } else {
        "--experimental-initial-corrupt-check"
    }]);
    it.log_shows("data-inconsistent");
    assert_keeps_data(&it.all_show("data-inconsistent"));
}

#[test]
#[ignore = "full: etcd logs a slow start after 10 seconds"]
fn slow_start_is_not_restarted() {
    let mut members = Members::start(&newest(), 1, &[JSON_LOG]);
    members.stop(0);
    let database = fs::File::open(members.database(0)).unwrap();
    database.lock().unwrap();
    members.start_one(0, &newest(), &[JSON_LOG]);
    let (log, data) = (text(&members.log(0)), text(&members.folder().join("m1")));
    crate::support::wait_for("the message of a slow start", || {
        fs::read_to_string(&log).unwrap().contains("taking too long")
    });
    let sources = ["--log", &log, "--data-dir", &data];
    let found = only_cause(diagnose(sources).run(), "slow-start");
    assert_has(&found, "now", "keep waiting as long as m1's process");
    drop(database);
    let read = members.tool(["get", "k", "--wait-for-server", "100s"]);
    read.run().expect(0);
    super::assert_only_stalls(&diagnose(sources).run());
}

#[test]
fn pages_of_a_list_count_once() {
    let list = ["100", "130", "160"].map(|start| {
        let line = json!({
            "level": "warn",
            "ts": "2027-01-31T12:00:00Z",
            "caller": "txn/util.go:93",
            "msg": "apply request took too long",
            "request": format!("key:\"/registry/pods/{start}\" range_end:\"/registry/pods0\" limit:30"),
            "response": "range_response_count:30 size:30001316",
        });
        format!("{line}\n")
    });
    let of_lists = |count| diagnose(["--log", "-"]).stdin(list.concat().repeat(count)).run();
    assert_no_cause(&of_lists(2));
    let found = only_cause(of_lists(3), "large-ranges");
    assert_has(&found, "now", "API server, leave it running");
}
