//! The files of members with a past: copies, restores, lost leadership, and a log in a directory of
//! its own.

use std::fs;
use std::io::Write;
use std::net::TcpStream;
use std::os::unix::fs::FileExt;

use super::assert_ends;
use crate::support::{
    Finished, Members, Program, Version, every_version, in_parallel, newest, newest_since, offline,
    wait_for, words,
};

/// A cluster, in whose folder commands run.
struct Scene {
    members: Members,
    version: Version,
}

impl Scene {
    fn start(version: &Version, size: usize, flags: &[&str]) -> Self {
        let (members, version) = (Members::start(version, size, flags), version.clone());
        Self { members, version }
    }

    fn tool(&self, line: &str) -> Finished {
        self.in_folder(self.members.tool(words(line)))
    }

    fn in_folder(&self, program: Program) -> Finished {
        program.in_folder(self.members.folder()).run()
    }

    /// Runs commands that are separated by semicolons.
    fn run(&self, lines: &str) {
        for line in lines.split("; ") {
            self.tool(&format!("{line} --wait-for-server 60s")).expect(0);
        }
    }

    fn put(&self, prefix: &str, count: usize) {
        (0..count).for_each(|number| self.run(&format!("put {prefix}{number} value")));
    }

    fn shell(&self, script: &str) {
        self.in_folder(Program::new("sh", ["-ec", script])).expect(0);
    }

    fn replay(&self, line: &str) -> Finished {
        let etcd = self.version.program("etcd");
        let line = words("snapshot replay -o json").chain(words(line));
        self.in_folder(offline(line.chain(["--etcd", etcd.to_str().unwrap()])))
    }

    #[track_caller]
    fn assert_verified(&self, line: &str, revision: i64) -> Finished {
        let replayed = self.replay(line).expect(0);
        let result = replayed.json();
        assert!(result["verified"] == true && result["revision"] == revision, "{replayed}");
        replayed
    }

    /// The index of the first request for a key.
    fn index_of(&self, key: &str) -> u64 {
        let history = self.tool(&format!("history {key} --from m1 --wal -o json"));
        history.json()["changes"][0]["index"].as_u64().unwrap()
    }

    /// Replaces the only member by a restore of `old.db` with the same IDs.
    fn restore(&mut self, bump: i64) {
        self.members.stop(0);
        self.shell("rm -r m1");
        let url = &self.members.peer_urls[0];
        self.in_folder(offline(words(&format!(
            "snapshot restore old.db --bump-revision {bump} --data-dir m1 --name m1 --initial-cluster m1={url} --initial-advertise-peer-urls {url}"
        ))))
        .expect(0);
        self.members.start_one(0, &self.version, &[]);
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn a_copy_whose_database_is_later_than_its_log_is_read() {
    let scene = Scene::start(&newest(), 1, &[]);
    scene.run("snapshot save old.db; put app/a 1; put app/b 2; del app/ --prefix --yes; put k 1");
    scene.shell("mkdir -p copy/member; cp -a m1/member/wal copy/member");
    scene.run("put k 2; put k 3; snapshot save flushed.db");
    scene.shell("cp -a m1/member/snap copy/member");
    let warning = ["the database has later entries"];
    assert_ends(scene.tool("history k --from copy --wal"), 0, &warning);
    let replayed = scene.assert_verified("old.db new.db --wal copy", 5);
    assert_ends(replayed, 0, &warning);
    let undelete = scene.tool("undelete app/ --prefix --from copy --wal --yes");
    assert_ends(undelete, 0, &warning);
    assert_eq!(scene.tool("count app/ --prefix").stdout_text(), "2\n");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn the_log_can_have_a_directory_of_its_own() {
    let (mut members, version) = (Members::planned(1), newest());
    let log = members.folder().join("log");
    members.start_one(0, &version, &["--wal-dir", log.to_str().unwrap()]);
    let scene = Scene { members, version };
    let key = "/registry/namespaces/shop";
    scene.run("snapshot save old.db");
    let namespace = r#"{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}"#;
    let put = scene.members.tool(["put", key, namespace]);
    put.run().expect(0);
    // Only the database shows that the last entry is committed.
    scene.run(&format!("del {key}; snapshot save now.db"));

    assert_ends(scene.replay("old.db new.db --wal m1"), 2, &["--wal-dir"]);
    let misspelt = scene.replay("old.db new.db --wal m2 --wal-dir log");
    assert_ends(misspelt, 2, &["needs a data directory"]);
    scene.assert_verified("old.db new.db --wal m1 --wal-dir log", 3);
    scene.assert_verified("old.db new.db --wal now.db --wal-dir log", 3);
    let flags = "--from m1 --wal --wal-dir log";
    let history = scene.tool(&format!("history {key} {flags} -o json"));
    let deletion = &history.expect(0).json()["changes"][1];
    assert!(deletion["type"] == "delete" && deletion["doubt"].is_null());
    let manifest = scene.tool(&format!("kube restore ns/shop {flags}"));
    assert!(manifest.expect(0).stdout_text().contains("name: shop"));
    scene.run(&format!("undelete {key} {flags}; get {key} --raw"));
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn zeros_before_intact_records_are_damage() {
    let mut scene = Scene::start(&newest(), 1, &[]);
    scene.run("snapshot save old.db; put first value");
    scene.run(&format!("put large {}", "#".repeat(2000)));
    scene.put("later", 2);
    scene.members.stop(0);
    let last = scene.index_of("first");
    let path = "m1/member/wal/0000000000000000-0000000000000000.wal";
    let path = scene.members.folder().join(path);
    let place = memchr::memmem::find(&fs::read(&path).unwrap(), &[b'#'; 2000]).unwrap();
    let file = fs::File::options().write(true).open(path).unwrap();
    let sector = place.next_multiple_of(512) as u64;
    file.write_all_at(&[0; 512], sector).unwrap();

    let hint = format!("--until-index {last}");
    let texts = ["intact records follow", &hint];
    for log in ["m1", "m1/member/wal"] {
        let replayed = scene.replay(&format!("old.db new.db --wal {log}"));
        assert_ends(replayed, 6, &texts);
    }
    scene.assert_verified(&format!("old.db new.db --wal m1 {hint}"), 2);
    let checked = scene.in_folder(offline(words("snapshot check m1")));
    assert!(checked.expect(1).stdout_text().contains(texts[0]));
}

#[test]
#[ignore = "slow, timed: a leader that must keep its role"]
fn entries_that_a_received_snapshot_has_ended_are_not_used() {
    let flags = ["--snapshot-count=10", "--snapshot-catchup-entries=5"];
    let (mut members, version) = (Members::planned(3), newest_since(&[3, 6]));
    // Without followers, the first member stays the leader for this long.
    members.start_one(0, &version, &["--election-timeout=50000"]);
    (1..3).for_each(|place| members.start_one(place, &version, &flags));
    let mut scene = Scene { members, version };
    let urls = scene.members.client_urls.clone();
    scene.run(&format!("put k true --endpoints {}", urls[0]));
    scene.run(&format!("snapshot save old.db --endpoints {}", urls[0]));
    scene.run("move-leader m1");
    (1..3).for_each(|place| scene.members.kill(place));
    let body = r#"{"key":"aw==","value":"bG9zdA=="}"#;
    let length = body.len();
    let put =
        format!("POST /v3/kv/put HTTP/1.1\r\nHost: m1\r\nContent-Length: {length}\r\n\r\n{body}");
    let clients = [(); 60].map(|()| {
        let mut client = TcpStream::connect(urls[0].trim_start_matches("http://")).unwrap();
        client.write_all(put.as_bytes()).unwrap();
        client
    });
    let lost = |scene: &Scene| {
        let history = scene.tool("history k --from m1 --wal").expect(0);
        history.stdout_text().matches("    lost").count()
    };
    wait_for("the entries", || lost(&scene) == clients.len());
    scene.members.kill(0);
    scene.shell("mkdir -p copy/member; cp -a m1/member/wal copy/member");

    (1..3).for_each(|place| scene.members.start_one(place, &scene.version, &flags));
    scene.run(&format!("get k --endpoints {}", urls[1]));
    scene.put("other", 25);
    // A new leader has only the entries since its last snapshot.
    (1..3).for_each(|place| scene.members.stop(place));
    (0..3).for_each(|place| scene.members.start_one(place, &scene.version, &flags));
    scene.run(&format!("get k --endpoints {}", urls[0]));
    scene.run(&format!("snapshot save recent.db --endpoints {}", urls[0]));
    scene.run(&format!("put last value --endpoints {}", urls[0]));
    scene.run(&format!("snapshot save flushed.db --endpoints {}", urls[0]));

    assert_eq!(lost(&scene), 0);
    for log in ["m1", "m1/member/wal"] {
        let replayed = scene.replay(&format!("old.db new.db --wal {log}"));
        assert_ends(replayed, 6, &["the log has a gap"]);
    }
    scene.assert_verified("recent.db new.db --wal m1", 28);
    // The later database is no evidence for the entries of the earlier log.
    scene.shell("cp -a m1/member/snap copy/member");
    let replayed = scene.assert_verified("old.db new.db --wal copy", 2);
    assert_ends(replayed, 0, &["not known to be committed"]);
}

#[test]
#[ignore = "slow: many cases"]
fn a_restored_cluster_continues_only_its_own_backups() {
    for bump in [0, 1000] {
        let mut scene = Scene::start(&newest(), 1, &[]);
        scene.put("old", 8);
        scene.run("snapshot save old.db");
        scene.restore(bump);
        scene.run("del missing; snapshot save unchanged.db");
        scene.put("new", 12);
        scene.run("snapshot save own.db; put last value; compaction --latest");
        scene.run("snapshot save flushed.db");
        for flags in ["m1", "m1 --until-rev 9", "m1/member/wal"] {
            let replayed = scene.replay(&format!("old.db new.db --wal {flags}"));
            assert_ends(replayed, 5, &["does not continue the snapshot"]);
        }
        assert!(!scene.members.folder().join("new.db").exists());
        let revision = 22 + bump;
        scene.assert_verified("own.db new.db --wal m1", revision);
        scene.assert_verified("unchanged.db new.db --wal m1", revision);
        let unproven = scene.replay("own.db new.db --wal m1/member/wal");
        assert_ends(unproven, 0, &["could not verify"]);
    }
}

#[test]
#[ignore = "slow: two restores"]
fn the_backup_of_another_restore_is_not_proven() {
    let mut scene = Scene::start(&newest(), 1, &[]);
    scene.run("put other 0; snapshot save old.db");
    scene.restore(0);
    scene.run("put app/db rehearsal; snapshot save rehearsal.db");
    scene.restore(0);
    scene.run("put app/db production; snapshot save own.db; put other 1; del app/db; put other 2");
    scene.run("compaction --latest --physical; put other 3; snapshot save flushed.db");
    let flags = "new.db --wal m1 --until-rev 4";
    let replayed = scene.replay(&format!("rehearsal.db {flags}"));
    assert_ends(replayed, 5, &["does not continue the snapshot"]);
    scene.assert_verified(&format!("own.db {flags}"), 4);
}

#[test]
#[ignore = "slow: three restores"]
fn one_equal_value_does_not_prove_a_backup() {
    let mut scene = Scene::start(&newest(), 1, &[]);
    scene.run("put app/db old; snapshot save old.db");
    scene.restore(0);
    scene.run(
        "put app/db a; put app/db b; put app/ready 1; put app/ready 1; snapshot save version.db",
    );
    scene.restore(0);
    scene.run("put app/db a; put app/ready 1; put app/ready 1; put app/ready 1; snapshot save revision.db");
    scene.restore(0);
    scene.run("put app/ready 0; put app/ready 0; put app/ready 1; put app/ready 1");
    scene.run("put other 1; del app/ --prefix --yes; put other 2; compaction --latest --physical");
    scene.run("put other 3; snapshot save flushed.db");
    for backup in ["version.db", "revision.db"] {
        let texts = ["does not continue the snapshot"];
        let replayed = scene.replay(&format!("{backup} new.db --wal m1 --until-rev 7"));
        assert_ends(replayed, 5, &texts);
        let line =
            format!("undelete app/ --prefix --from m1 --wal --base {backup} --certain --dry-run");
        assert_ends(scene.tool(&line), 5, &texts);
    }
}

#[test]
#[ignore = "slow: two restores"]
fn a_backup_with_a_write_that_the_log_lacks_is_not_proven() {
    let mut scene = Scene::start(&newest(), 1, &[]);
    scene.run("put app/db old; snapshot save old.db");
    scene.restore(0);
    scene.run("put app/db a; put app/db b; put app/ready 1; snapshot save other.db");
    scene.restore(0);
    scene.run("put lock 1; del lock; put app/ready 1; put other 1; del app/ --prefix --yes");
    scene.run("put other 2; compaction --latest --physical; put other 3; snapshot save flushed.db");
    let texts = ["confirms that it continues the snapshot"];
    let replayed = scene.replay("other.db new.db --wal m1 --until-rev 6");
    assert_eq!(assert_ends(replayed, 0, &texts).json()["verified"], false);
    let undelete =
        scene.tool("undelete app/ --prefix --from m1 --wal --base other.db --certain --dry-run");
    assert!(!assert_ends(undelete, 0, &texts).stdout_text().contains("app/db"));
}

#[test]
#[ignore = "slow: two restores"]
fn a_backup_with_a_deletion_that_the_log_lacks_is_not_proven() {
    let mut scene = Scene::start(&newest(), 1, &[]);
    scene.run("put app/db old; put app/ready 0; snapshot save old.db");
    scene.restore(0);
    scene.run("del app/db; put app/ready 1; snapshot save other.db");
    scene.restore(0);
    scene.run("put app/ready 0; put app/ready 1; put app/x 1; del app/ --prefix --yes");
    scene.run("put other 2; compaction --latest --physical; put other 3; snapshot save flushed.db");
    let texts = ["confirms that it continues the snapshot"];
    let replayed = scene.replay("other.db new.db --wal m1 --until-rev 6");
    assert_eq!(assert_ends(replayed, 0, &texts).json()["verified"], false);
}

#[test]
fn revisions_that_clients_expect_after_a_restore_decide_nothing() {
    let mut scene = Scene::start(&newest(), 1, &[]);
    scene.run("put k old; put mode a; snapshot save old.db");
    scene.restore(0);
    scene.run("put first 1; put k true");
    let stale = "mod(\"k\") = \"9\"\n\nput k refused\n\n\n";
    scene.members.tool(["txn"]).stdin(stale).run();
    scene.run("del k; put last 1");
    let undelete = scene.tool("undelete k --from m1/member/wal --wal --certain --dry-run");
    assert_ends(undelete, 0, &["inconclusive; leaving out"]);
}

#[test]
fn the_backup_of_an_empty_store_needs_the_log_of_its_cluster() {
    in_parallel(&every_version(), |version| {
        let [ours, theirs] = [(); 2].map(|()| Scene::start(version, 1, &[]));
        ours.run("snapshot save empty.db");
        for scene in [&ours, &theirs] {
            scene.run("put k value; snapshot save flushed.db");
        }
        ours.assert_verified("empty.db new.db --wal m1", 2);
        let log = theirs.members.folder().join("m1");
        let replayed = ours.replay(&format!("empty.db new.db --wal {}", log.display()));
        assert_ends(replayed, 5, &["is not in the snapshot"]);
    });
}

#[test]
#[ignore = "slow: many cases"]
fn a_compacted_result_is_proven_or_refuted_at_the_last_entry() {
    let mut scene = Scene::start(&newest(), 1, &[]);
    scene.run("put kept original; put k 1; snapshot save old.db; put k 2; del k; put later 1");
    scene.run("compaction --latest --physical; put later 2");
    scene.members.stop(0);
    let line = "old.db new.db --wal m1 --until-rev 4";
    scene.assert_verified(line, 4);
    let index = scene.index_of("later") - 1;
    scene.assert_verified(&format!("old.db new.db --wal m1 --until-index {index}"), 5);

    scene.shell("rm new.db; LC_ALL=C sed -i s/original/replaced/g m1/member/snap/db");
    assert_ends(scene.replay(line), 5, &["has different changes in the snapshot"]);
    assert!(!scene.members.folder().join("new.db").exists());
}

#[test]
#[cfg(target_os = "linux")]
fn the_program_of_a_running_member_can_replay() {
    let scene = Scene::start(&newest(), 1, &[]);
    scene.run("snapshot save old.db; put k value; snapshot save flushed.db");
    let replay = |flags: &str| {
        let line = format!("snapshot replay old.db new.db --wal m1 {flags}");
        scene.in_folder(offline(words(&line)).env("PATH", "/nonexistent"))
    };
    assert_ends(replay(""), 1, &["/proc/$(pgrep -xo etcd)/exe", "k3s"]);
    replay(&format!("--etcd /proc/{}/exe", scene.members.pid(0))).expect(0);
}
