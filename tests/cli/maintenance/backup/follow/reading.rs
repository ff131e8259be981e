//! Reading a location whose files are incomplete, or that `backup create` uses, too.

use std::fs;
use std::path::Path;

use etcdtool_backups::changes::ChangeFile;
use etcdtool_client::base::time;
use rustix::process::Signal;

use super::{Followed, files_in};
use crate::maintenance::snapshot::Folder;
use crate::recovery::assert_ends;
use crate::support::{Finished, offline_line, wait_for};

const SNAPSHOT: &str = "etcd-20261226T202843Z-cdf818194e3a8c32";

/// A copy of the files of the first format in `b`: a snapshot of revision 2, and changes up to
/// revision 6.
pub(super) struct Copied(pub(super) Folder);

impl Copied {
    pub(super) fn new() -> Self {
        let source = Path::new(env!("CARGO_MANIFEST_DIR"));
        let source = source.join("tests/cli/maintenance/backup/follow/format-1");
        let folder = Folder::new();
        fs::create_dir_all(folder.path("b/changes")).unwrap();
        for part in ["", "changes"] {
            let files = fs::read_dir(source.join(part)).unwrap().flatten();
            for file in files.filter(|it| it.path().is_file()) {
                let copy = folder.path("b").join(part).join(file.file_name());
                fs::copy(file.path(), copy).unwrap();
            }
        }
        Self(folder)
    }

    pub(super) fn run(&self, line: &str) -> Finished {
        let _ = fs::remove_dir_all(self.0.path("default.etcd"));
        offline_line(line).in_folder(&self.0.path("")).run()
    }

    /// Adds the same snapshot with another time of that day.
    pub(super) fn add_snapshot(&self, time: &str) {
        let name = SNAPSHOT.replace("202843", &time.replace(':', ""));
        let path = |name: &str, end: &str| self.0.path(&format!("b/{name}.{end}"));
        fs::copy(path(SNAPSHOT, "db.zst"), path(&name, "db.zst")).unwrap();
        let record = fs::read_to_string(path(SNAPSHOT, "json")).unwrap();
        fs::write(path(&name, "json"), record.replace("20:28:43", time)).unwrap();
    }
}

fn wait_for_next_second() -> i64 {
    let second = time::now() + 1;
    wait_for("the next second", || time::now() >= second);
    second
}

#[test]
fn stopped_follower_fails_the_status_until_snapshots_take_over() {
    let it = Copied::new();
    let status = "backup status b --max-age 1000000h";
    it.run(status).expect(6);
    it.add_snapshot("20:40:00");
    assert_ends(it.run(status), 0, &["has stopped"]);
    it.run(&format!("{status} --max-lag 1m")).expect(6);
    let at = "2026-12-26T20:41:00Z";
    let restored = it.run(&format!("backup restore b --at {at}"));
    assert_ends(restored, 0, &["20:40:00Z", at]);

    fs::remove_dir_all(it.0.path("b/changes")).unwrap();
    it.run(status).expect(0);
    it.run(&format!("{status} --max-lag 1000000h")).expect(6);
    assert_ends(it.run("backup restore b"), 0, &["changes/ has no file"]);
}

#[test]
fn status_knows_the_damage_that_a_check_has_found() {
    let it = Copied::new();
    let status = "backup status b --max-age 1000000h --max-lag 1000000h";
    let last = files_in(&it.0.path("b")).into_iter().rfind(|file| file.last > file.after);
    let path = it.0.path(&format!("b/changes/{}", last.unwrap()));
    let bytes = fs::read(&path).unwrap();
    fs::write(&path, "damage").unwrap();
    it.run(status).expect(0);
    it.run("backup restore b").expect(6);
    for _ in 0..2 {
        assert_ends(it.run("backup check b"), 6, &["the checksum is wrong"]);
        assert_ends(it.run(status), 6, &["cannot be restored"]);
    }
    assert_ends(it.run("backup restore b"), 0, &["(revision 6) cannot be restored"]);

    fs::write(&path, bytes).unwrap();
    it.run("backup check b").expect(0);
    it.run(status).expect(0);
}

#[test]
fn restore_names_the_changes_that_it_leaves_out() {
    let it = Copied::new();
    let files = files_in(&it.0.path("b"));
    let last = format!("--last-file {:016x}", files.last().unwrap().id);
    let late = format!("backup restore b {last} --at 2026-12-26T20:35:00Z");
    it.run(&late).expect(4);
    it.add_snapshot("20:30:00");
    assert_ends(it.run("backup restore b"), 0, &["go up to revision 6", &last]);
    let restored = it.run(&format!("backup restore b {last}"));
    assert_ends(restored, 0, &["(revision 6)"]);
}

#[test]
fn highest_revision_of_two_followers_is_restored() {
    let it = Copied::new();
    let files = files_in(&it.0.path("b"));
    let (named, last) = (files[1], files.last().unwrap());
    // A follower that has confirmed a later time, but has received less.
    let other = ChangeFile {
        until: last.until + 1,
        after: named.last,
        parent: named.id,
        id: 1,
        snapshot: None,
        ..named
    };
    fs::write(it.0.path(&format!("b/changes/{other}")), "").unwrap();
    assert_ends(it.run("backup restore b"), 0, &["(revision 6)"]);

    let until = (time::now() + 3600) * 1000;
    let future = ChangeFile { until, ..other };
    fs::write(it.0.path(&format!("b/changes/{future}")), "").unwrap();
    assert_ends(it.run("backup restore b"), 0, &["check the clock"]);
}

#[test]
#[ignore = "slow: each snapshot needs a second of its own"]
fn lost_and_damaged_files_are_named_and_bypassed() {
    let it = Followed::start();
    let (mut revisions, mut times) = (Vec::new(), Vec::new());
    for round in 0..2 {
        let follower = it.follow("");
        times.push(it.next_second());
        for step in 0..3 {
            revisions.push(it.write(&format!("put k {round}{step}")));
            it.wait_until_saved(*revisions.last().unwrap());
        }
        follower.signal(Signal::KILL);
    }
    let line = format!("compaction {} --yes", revisions[5]);
    it.run(&line).expect(0);
    let with = |revision: i64, content: Option<&str>, test: &dyn Fn()| {
        let path = it.path_of(revision);
        let bytes = fs::read(&path).unwrap();
        match content {
            Some(content) => fs::write(&path, content).unwrap(),
            None => fs::remove_file(&path).unwrap(),
        }
        test();
        fs::write(&path, bytes).unwrap();
    };
    let history = || {
        let history = it.run(&format!("history k --backups b {} -o json", times[0]));
        let history = assert_ends(history, 0, &["have a gap"]).json();
        assert_eq!(history["changes"].as_array().unwrap().len(), 6, "{history}");
        assert!(history["changes"][0]["time"].is_string(), "{history}");
    };
    with(revisions[1], None, &|| {
        assert_ends(it.run("backup check b"), 6, &["is missing"]);
        history();
    });
    with(revisions[1], Some("damage"), &history);
    with(revisions[4], None, &|| {
        assert_ends(it.run("backup status b"), 6, &["cannot be restored"]);
    });
    with(revisions[5], Some("damage"), &|| {
        let flag = format!("--rev {}", revisions[4]);
        assert_ends(it.run("backup restore b"), 6, &[&flag]);
        assert_eq!(it.restored("k", &flag), "11");
    });

    let snapshot = format!("b/{}.db", it.newest_snapshot().unwrap());
    let snapshot = it.folder.path(&snapshot);
    let mut bytes = fs::read(&snapshot).unwrap();
    bytes[9000] ^= 1;
    fs::write(&snapshot, bytes).unwrap();
    let history = it.run("history k --backups b --diff");
    assert!(history.expect(0).stdout_text().contains(" +12\n"));
    assert_eq!(it.restored("k", ""), "12");
    assert_ends(it.run("backup status b"), 0, &["has a problem"]);
}

#[test]
#[ignore = "slow: waits for several whole seconds, and restarts etcd"]
fn nearest_state_is_used_in_an_outage_and_before_a_restore() {
    let mut it = Followed::start();
    it.follow("").signal(Signal::KILL);
    it.write("put k in-snapshot");
    wait_for_next_second();
    it.run("backup create b").expect(0);
    let at = wait_for_next_second();
    it.write("put k later");
    let follower = it.follow("");
    it.wait_until_saved(it.write("put k last"));
    follower.signal(Signal::KILL);
    assert_eq!(it.restored("k", &format!("--at @{at}")), "in-snapshot");

    let last = format!("--last-file {:016x}", it.files().last().unwrap().id);
    it.member.restart_empty();
    it.run("backup create b").expect(0);
    assert_ends(it.run("backup restore b"), 5, &["started empty", &last]);
    assert_eq!(it.restored("k", &last), "last");
}
