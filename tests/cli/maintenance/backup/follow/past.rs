//! Earlier states and changes from the backups: without a cluster, across a restore, and in another
//! time zone.

use std::fs;

use etcdtool_client::base::time;
use rustix::process::Signal;

use super::Followed;
use super::reading::Copied;
use crate::recovery::assert_ends;
use crate::support::{Finished, offline_line, wait_for};

const KEY: &str = "/registry/configmaps/shop/a";

fn put_object(value: &str) -> String {
    format!(
        r#"put {KEY} {{"apiVersion":"v1","kind":"ConfigMap","metadata":{{"name":"a","namespace":"shop"}},"data":{{"v":"{value}"}}}}"#
    )
}

fn assert_shows(finished: Finished, text: &str, lacking: &str) -> Finished {
    let shown = finished.stdout_text();
    assert!(shown.contains(text) && !shown.contains(lacking), "{finished}");
    finished.expect(0)
}

/// The first flag with this name on stderr, with its value.
fn named_flag(finished: &Finished, name: &str) -> String {
    let mut words = finished.stderr_text().split_whitespace();
    assert!(words.any(|word| word == name), "{finished}");
    format!("{name} {}", words.next().unwrap())
}

impl Followed {
    fn without_cluster(&self, line: &str) -> Finished {
        let line =
            format!("{line} --backups b --endpoints unix://gone.sock --command-timeout 300ms");
        offline_line(&line).in_folder(&self.folder.path("")).run()
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn changes_and_revisions_are_read_without_the_cluster_and_after_its_restore() {
    let mut it = Followed::start();
    let follower = it.follow("");
    let mut revisions = Vec::new();
    for value in ["first", "second", "third"] {
        revisions.push(it.write(&put_object(value)));
        it.wait_until_saved(*revisions.last().unwrap());
    }
    let (second, deleted) = (revisions[1], it.write(&format!("del {KEY}")));
    it.wait_until_saved(deleted);
    follower.signal(Signal::KILL);

    let history = it.without_cluster(&format!("history {KEY}"));
    assert_ends(assert_shows(history, "third", "other"), 0, &["using only the backups"]);
    for objects in ["cm/a", "cm"] {
        let log = it.without_cluster(&format!("kube log {objects} -n shop"));
        let log = assert_shows(log, "second -> third", "other");
        assert!(log.stdout_text().ends_with("deleted\n"), "{log}");
    }
    let get = format!("get {KEY} --rev {second}");
    assert_shows(it.without_cluster(&get), "second", "third");
    it.without_cluster(&format!("get {KEY} --rev 99")).expect(4);

    it.run(&format!("compaction {deleted} --yes")).expect(0);
    for line in [
        get.clone(),
        format!("undelete {KEY} --rev {second} --dry-run --values"),
        format!("kube restore cm/a -n shop --rev {second}"),
        format!("diff rev={second} rev={} --values", revisions[0]),
    ] {
        let read = it.run(&format!("{line} --backups b"));
        assert!(read.stdout_text().contains("second"), "{read}");
    }
    it.run(&format!("du --since-rev {second} --backups b")).expect(0);

    // The same ID, and the same revisions with other values.
    it.member.restart_empty();
    it.write(&put_object("other1"));
    it.write(&put_object("other2"));
    let present = assert_shows(it.run(&format!("{get} --backups b")), "other2", "second");
    let flag = named_flag(&present, "--last-file");
    assert_shows(it.run(&format!("{get} --backups b {flag}")), "second", "other");
    let lost = format!("get {KEY} --rev {} --backups b", revisions[2]);
    let flag = named_flag(&assert_ends(it.run(&lost), 4, &["before a restore"]), "--last-file");
    assert_shows(it.run(&format!("{lost} {flag}")), "third", "other");
    for line in [format!("history {KEY}"), "kube log cm/a -n shop".to_owned()] {
        let present = assert_shows(it.run(&format!("{line} --backups b")), "other2", "second");
        let flag = named_flag(&present, "--last-file");
        assert_shows(it.run(&format!("{line} --backups b {flag}")), "third", "other");
    }

    // Neither the snapshot nor earlier files are read.
    fs::write(it.path_of(revisions[0]), "damage").unwrap();
    let snapshot = it.folder.path(&format!("b/{}.db", it.newest_snapshot().unwrap()));
    let mut bytes = fs::read(&snapshot).unwrap();
    bytes[9000] ^= 1;
    fs::write(snapshot, bytes).unwrap();
    let recent = it.without_cluster(&format!("history {KEY} --rev {second}"));
    let recent = assert_shows(recent, "second", "first");
    assert!(!recent.stderr_text().contains("gap"), "{recent}");
}

#[test]
#[ignore = "slow: waits for whole seconds, and restarts etcd"]
fn time_selects_the_cluster_before_a_restore() {
    let mut it = Followed::start();
    let follower = it.follow("");
    let before = it.next_second();
    it.write("put k paid");
    let after = it.next_second();
    it.next_second();
    follower.signal(Signal::KILL);
    it.member.restart_as_other_cluster();
    it.write("put k other");
    it.run("backup create b").expect(0);

    for line in [format!("get k {after}"), format!("history k {before}")] {
        assert_shows(it.run(&format!("{line} --backups b")), "paid", "other");
        assert_shows(it.without_cluster(&line), "paid", "other");
    }
    let revert = format!("revert k {after} --backups b");
    let flag = named_flag(&it.run(&revert).expect(4), "--cluster-id");
    it.run(&format!("{revert} {flag}")).expect(0);
    assert_shows(it.run("get k"), "paid", "other");
}

#[test]
#[ignore = "slow: waits for whole seconds, and restarts etcd"]
fn compacted_revision_is_that_of_the_present_timeline() {
    let mut it = Followed::start();
    // The new timeline is recognised because its raft log is shorter, so make the old one longer.
    for _ in 0..10 {
        it.run("del nothing").expect(0);
    }
    let follower = it.follow("");
    let revision = it.write("put k abandoned");
    it.wait_until_saved(revision);
    it.next_second();
    follower.signal(Signal::KILL);
    it.member.restart_empty();
    assert_eq!(it.write("put k present"), revision);
    let second = time::now() + 1;
    wait_for("the next second", || time::now() >= second);
    it.run("backup create b").expect(0);
    let last = it.write("put k mistake");
    it.run(&format!("compaction {last} --yes")).expect(0);
    let reverted = it.run(&format!("revert k --rev {revision} --backups b"));
    assert_ends(reverted, 0, &["another history", "--last-file"]);
    assert_shows(it.run("get k"), "present", "abandoned");
}

#[test]
fn time_without_a_zone_is_refused_for_a_write_where_the_machine_has_another() {
    let it = Followed::start();
    it.write("put k saved");
    it.run("backup create b").expect(0);
    it.write("put k current");
    let day = time::date(time::now() + 2 * 86_400);
    let in_zone = |line: &str| it.tool(line).env("TZ", "CET-1");
    let (utc, local) = (format!("{day}T14:02:00Z"), format!("{day}T14:02:00+01:00"));
    let revert = format!("revert k --backups b --at {day}T14:02");
    for line in [
        format!("{revert} --yes"),
        format!("{revert} --dry-run"),
        format!("undelete k --backups b --at {day}T14:02"),
        format!("backup restore b --at {day}T14:02"),
    ] {
        assert_ends(in_zone(&line).run(), 2, &[&utc, &local]);
    }
    assert_shows(it.run("get k"), "current", "saved");
    let get = format!("get k --backups b --at {day}T14:02");
    assert_ends(in_zone(&get).run(), 0, &[&utc, &local]);
    // A date without a time of day only gets the warning.
    let date = format!("revert k --backups b --at {day} --dry-run");
    assert_ends(in_zone(&date).run(), 0, &["not as local time"]);
    assert_ends(in_zone(&format!("{revert}Z")).run(), 0, &[&utc]);
    assert_shows(it.run("get k"), "saved", "current");
    let read = in_zone(&format!("get k --backups b --at {day}T14:02local")).run();
    let read = assert_ends(read, 0, &[&format!("{day}T13:02:00Z")]);
    let warnings = read.stderr_text();
    assert!(warnings.contains("is in the future") && !warnings.contains("in UTC"), "{read}");
}

#[test]
fn zone_without_rules_needs_an_offset() {
    let it = Copied::new();
    let run = |time: &str| {
        let program = offline_line(&format!("backup restore b --at 2026-12-25T14:02{time}"));
        program.env("TZ", "Nowhere/Town").in_folder(&it.0.path("")).run()
    };
    assert_ends(run(""), 2, &["rules are missing"]);
    assert_ends(run("local"), 2, &["specify an offset"]);
}

#[test]
fn newest_snapshot_is_not_restored_over_newer_saved_values() {
    let it = Followed::start();
    let mut first = 0;
    for key in ["kept", "outdated", "once", "twice"] {
        first = it.write(&format!("put app/{key} good"));
    }
    let _follower = it.follow("");
    for line in ["outdated new", "created new", "once mistake", "twice new", "twice mistake"] {
        it.write(&format!("put app/{line}"));
    }
    let saved = it.write("put app/lock me --ttl 600");
    it.wait_until_saved(saved);
    for key in ["kept", "outdated", "created", "lock"] {
        it.write(&format!("del app/{key}"));
    }

    for (line, key) in [
        ("undelete app/outdated", "outdated"),
        ("undelete app/created", "created"),
        ("undelete app/ --prefix --dry-run", "created"),
        ("revert app/outdated", "outdated"),
        ("revert app/twice --force", "twice"),
    ] {
        assert_ends(it.run(&format!("{line} --from b")), 5, &[&format!("'app/{key}'")]);
    }
    assert_eq!([it.value("app/outdated"), it.value("app/twice")], ["", "mistake"]);

    it.run("undelete app/ --prefix --match app/[klt]* --from b").expect(0);
    it.run("revert app/once --from b").expect(0);
    it.run(&format!("revert app/twice --from b --rev {first}")).expect(0);
    let refused = it.run("undelete app/outdated --from b").expect(5);
    let (_, snapshot) = refused.stderr_text().trim_end().rsplit_once(' ').unwrap();
    it.run(&format!("undelete app/outdated --from {snapshot}")).expect(0);
    for key in ["kept", "outdated", "once", "twice"] {
        assert_eq!(it.value(&format!("app/{key}")), "good", "{key}");
    }
}
