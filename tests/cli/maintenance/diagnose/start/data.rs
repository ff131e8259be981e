//! Data that is damaged, lost, or of the wrong member.

use std::fs::{self, File};
use std::os::unix::fs::FileExt;

use super::{
    EXISTING, Incident, KEYS, M3, assert_keeps_data, assert_no_cause, assert_only_stalls, diagnose,
    each, only_cause, text,
};
use crate::support::{Members, newest, versions};

const SLOW: &str = "--election-timeout=5000";

impl Incident {
    fn first_wal(&self) -> File {
        let path = self.data_dir().join("member/wal/0000000000000000-0000000000000000.wal");
        File::options().read(true).write(true).open(path).unwrap()
    }

    /// The start of the write-ahead log, up to the end of its records.
    fn records(&self) -> Vec<u8> {
        let mut bytes = vec![0; 1 << 20];
        self.first_wal().read_at(&mut bytes, 0).unwrap();
        let end = bytes.iter().rposition(|byte| *byte != 0).unwrap() + 1;
        bytes.truncate(end.next_multiple_of(8));
        bytes
    }

    pub(super) fn damage_wal(&self) {
        let place = self.records().windows(6).position(|it| it == b"/app/9").unwrap();
        self.first_wal().write_at(b"X", place as u64).unwrap();
    }

    /// Copies the data of m3 to `old`, and then writes more.
    fn keep_old_copy(&mut self) {
        self.run("cp -a m3 old");
        self.start_one(M3, &[]);
        self.write(2 * KEYS);
        self.members.stop(M3);
    }

    /// Each source alone must show the cause, and all together a remedy that works.
    fn fails_with(&mut self, in_log: &str, cause: &str) {
        self.fail(&[]);
        self.record(cause);
        let found = self.log_shows(in_log);
        assert!(found["remedy"].to_string().contains("etcdtool help lost-majority"), "{found}");
        self.files_show(cause);
        self.carry_out(&self.all_show(cause));
    }
}

#[test]
#[ignore = "slow: incident"]
fn a_damaged_log_is_replaced_only_while_the_others_have_a_quorum() {
    let mut it = Incident::start(Members::planned(3), &newest(), &[]);
    it.write(KEYS);
    it.members.stop(M3);
    // Healthy members: at their first start, running and stopped.
    for sources in
        [["--log", &it.log(0)], ["--log", &it.log(M3)], ["--data-dir", &text(&it.data_dir())]]
    {
        assert_only_stalls(&diagnose(sources).run());
    }
    it.damage_wal();
    it.fail(&[]);
    it.run("find m3 -type f -printf '%p %s %T@\\n' > before");
    it.log_shows("wal-corrupt");
    it.files_show("wal-corrupt");
    it.run("find m3 -type f -printf '%p %s %T@\\n' | cmp - before");

    it.members.stop(1);
    let command =
        "etcdtool diagnose --sample 0s --command-timeout 2s --log m3.log --data-dir m3 -o json";
    let found = it.shell(command).run().expect(6).json()["causes"][0].clone();
    assert_eq!(found["cause"], "wal-corrupt");
    assert_keeps_data(&found);
    assert!(found["remedy"].to_string().contains("member recover"));

    it.start_one(1, &[]);
    it.repeat("etcdtool put other value");
    // Neither the directory of a member that runs nor any other one is moved.
    for other in ["m1", "."] {
        let found = it.cluster_shows(&format!("--log m3.log --data-dir {other}"), "wal-corrupt");
        assert_keeps_data(&found);
    }
    it.run("mkdir m3/member.old");
    it.carry_out(&it.all_show("wal-corrupt"));
    it.run("test -d m3/member.old2/wal");
}

/// etcd takes a record with a wrong length for the end of the log.
#[test]
fn a_log_that_ends_before_the_database_is_damaged() {
    let mut it = Incident::start(Members::planned(3), &newest(), &[]);
    it.write(KEYS);
    it.members.stop(M3);
    let (half, zeros) =
        ((it.records().len() / 2).next_multiple_of(512), vec![0; it.records().len()]);
    it.first_wal().write_at(&zeros, half as u64).unwrap();
    it.files_show("wal-corrupt");
}

#[test]
#[ignore = "full: incident"]
fn wal_corrupt() {
    each(|it| {
        it.damage_wal();
        it.fails_with("wal-corrupt", "wal-corrupt");
    });
}

#[test]
#[ignore = "full: incident"]
fn wal_torn() {
    each(|it| {
        let half =
            [&4096_u64.to_le_bytes()[..], &[0x08, 0x02, 0x10, 0x01, 0x1a, 0xf0, 0x1f, 7]].concat();
        it.first_wal().write_at(&half, it.records().len() as u64).unwrap();
        assert_no_cause(&diagnose(["--data-dir", &text(&it.data_dir())]).run().expect(0));
        it.start_one(M3, &[]);
        it.wait_until_healthy();
        it.record("wal-torn");
        it.log_shows("wal-torn");
    });
}

#[test]
#[ignore = "full: incident"]
fn wal_missing() {
    each(|it| {
        it.run("rm m3/member/wal/*.wal");
        it.fails_with("data-wiped", "wal-missing");
    });
}

#[test]
#[ignore = "full: incident"]
fn data_wiped() {
    each(|it| {
        it.run("rm -r m3");
        it.fail(&[]);
        it.record("data-wiped");
        it.log_shows("data-wiped");
        // A new member has no data, either.
        let alone = diagnose(["--data-dir", &text(&it.data_dir())]).run().expect(6);
        assert_eq!(alone.json()["result"], "unknown");
        it.cluster_shows("--data-dir m3", "data-wiped");
        it.carry_out(&it.all_show("data-wiped"));
    });
}

/// Only a leader that remembers the entries of m3 makes it fail.
fn with_lasting_leader(test: impl Fn(&mut Incident)) {
    for version in versions() {
        let mut it = Incident::start(Members::planned(3), &version, &[SLOW]);
        it.repeat("etcdtool move-leader m1");
        it.write(KEYS);
        it.members.stop(M3);
        test(&mut it);
    }
}

#[test]
#[ignore = "full: incident"]
fn data_wiped_existing() {
    with_lasting_leader(|it| {
        it.run("rm -r m3");
        it.fail(&[EXISTING]);
        it.record("data-wiped-existing");
        it.log_shows("data-wiped");
        it.carry_out(&it.all_show("data-wiped"));
    });
}

#[test]
#[ignore = "full: incident"]
fn data_rolled_back() {
    with_lasting_leader(|it| {
        it.keep_old_copy();
        it.run("rm -r m3; mv old m3");
        it.fail(&[]);
        it.record("data-rolled-back");
        it.log_shows("data-rolled-back");
        it.carry_out(&it.all_show("data-rolled-back"));
    });
}

#[test]
#[ignore = "full: incident"]
fn snap_missing() {
    each(|it| {
        it.start_one(M3, &[]);
        // More than one file of the write-ahead log.
        it.repeat("for n in $(seq 48); do head -c 1400000 /dev/zero | tr '\\0' x | etcdtool put large; done");
        it.write(KEYS);
        it.members.stop(M3);
        it.run("rm -f m3/member/snap/*.snap m3/member/wal/0000000000000000-*.wal");
        if it.version.at_least(&[3, 7]) {
            assert_no_cause(&diagnose(["--data-dir", &text(&it.data_dir())]).run().expect(0));
            it.start_one(M3, &[]);
            it.assert_recovered();
        } else {
            it.fails_with("snap-missing", "snap-missing");
        }
    });
}

#[test]
#[ignore = "full: incident"]
fn db_missing() {
    each(|it| {
        it.run("rm m3/member/snap/db");
        it.files_show("db-missing");
        it.fails_with("db-old", "db-missing");
    });
}

#[test]
#[ignore = "full: incident"]
fn db_old() {
    each(|it| {
        it.keep_old_copy();
        it.run("cp old/member/snap/db m3/member/snap/db");
        it.fails_with("db-old", "db-old");
    });
}

#[test]
#[ignore = "full: incident"]
fn db_corrupt() {
    each(|it| {
        // All but the first two pages of 4 KiB.
        let mut bytes = fs::read(it.members.database(M3)).unwrap();
        bytes[2 * 4096..].fill(0);
        fs::write(it.members.database(M3), bytes).unwrap();
        it.fails_with("db-corrupt", "db-corrupt");
    });
}

#[test]
#[ignore = "full: incident"]
fn member_removed() {
    each(|it| {
        it.repeat("etcdtool member remove m3 --yes");
        it.fail(&[]);
        it.log_shows("member-removed");
        it.record("member-removed");
        it.cluster_shows("--data-dir m3", "member-removed");
        it.carry_out(&it.all_show("member-removed"));
    });
}

#[test]
#[ignore = "full: incident"]
fn added_with_old_data() {
    each(|it| {
        it.repeat("etcdtool member remove m3 --yes");
        it.repeat(&format!(
            "etcdtool member add m3 --yes --peer-urls {}",
            it.members.peer_urls[M3]
        ));
        it.fail(&[]);
        it.log_shows("member-removed");
        it.record("added-with-old-data");
        it.cluster_shows("--data-dir m3", "added-with-old-data");
        it.carry_out(&it.all_show("added-with-old-data"));
    });
}

#[test]
#[ignore = "full: incident"]
fn cluster_id_mismatch() {
    each(|it| {
        it.run("rm -r m3");
        it.start_one(M3, &[&format!("--initial-cluster=m3={}", it.members.peer_urls[M3])]);
        it.wait_for_log(M3, 2, &["ready to serve client requests"]);
        it.wait_for_log(M3, 1, &["request cluster ID mismatch"]);
        it.wait_for_log(0, 1, &["request sent was ignored"]);
        it.record("cluster-id-mismatch");
        it.log_shows("cluster-id-mismatch");
        let of_peer = diagnose(["--log", &it.log(0), &it.log(M3)]).run();
        assert_eq!(only_cause(of_peer, "cluster-id-mismatch")["member"], "m3");
        // Its own cluster is no quorum of the others.
        let own = format!("--log m3.log --endpoints {}", it.members.client_urls[M3]);
        assert_keeps_data(&it.cluster_shows(&own, "cluster-id-mismatch"));
        it.cluster_shows("--data-dir m3", "cluster-id-mismatch");
        assert_keeps_data(&it.all_show("cluster-id-mismatch"));
        // Its flags would found another cluster again.
        it.members.stop(M3);
        assert_keeps_data(&it.all_show("cluster-id-mismatch"));
        it.start_one(M3, &[EXISTING]);
        it.wait_for_log(M3, 3, &["ready to serve client requests"]);
        it.members.stop(M3);
        it.carry_out(&it.all_show("cluster-id-mismatch"));
    });
}
