//! What a follower's files give after outages, restores, lost files and jumps of the clock.

use super::*;

#[test]
#[ignore = "slow: waits for several whole seconds"]
fn outage_is_bridged_and_compaction_is_a_named_gap() {
    let it = Followed::start();
    let follower = it.follow("");
    it.wait_until_saved(it.write("put k 1"));
    follower.signal(Signal::KILL);
    let pause = || {
        let second = time::now() + 1;
        wait_for("the next second", || time::now() >= second);
        format!("--at @{second}")
    };
    it.write("put k 2");
    let in_outage = pause();
    let follower = it.follow("");
    it.next_second();
    follower.signal(Signal::KILL);
    assert_eq!(it.periods().len(), 1);
    assert_ends(it.run("backup status b"), 0, &["`backup follow` had an outage"]);
    assert_ends(
        it.run(&format!("get k {in_outage} --backups b")),
        0,
        &["older than their recorded times"],
    );
    let history = it.run("history k --backups b").expect(0);
    assert!(history.stdout_text().contains("revision 3: put k (at or before "), "{history}");

    let lost = it.write("put k 3");
    let in_gap = pause();
    let last = it.write("put k 4");
    it.run(&format!("compaction {last} --yes")).expect(0);
    // The time of a snapshot is not in a gap.
    pause();
    let mut follower = it.follow("");
    follower.wait_for_stderr("were compacted");
    it.next_second();
    follower.signal(Signal::KILL);
    let periods = it.periods();
    assert_eq!(periods.len(), 2);
    let before = format!("--at {}", periods[0]["to"].as_str().unwrap());
    for line in ["get k --backups b", "history k --backups b", "backup restore b"] {
        assert_ends(it.run(&format!("{line} {in_gap}")), 4, &["is in a gap", &before]);
    }
    assert_eq!(it.restored("k", &before), "2");
    let nearest = format!("--rev {} and --rev {last}", lost - 1);
    assert_ends(it.run(&format!("backup restore b --rev {lost}")), 4, &[&nearest]);
    let metrics = it.run("backup status b -o metrics").expect(0);
    let gaps = metrics.stdout_text().lines().find(|it| it.starts_with("etcdtool_backup_gaps"));
    assert!(gaps.unwrap().ends_with(" 1"), "{metrics}");
    pause();
    it.run("backup status b --max-lag 1ms").expect(6);
}

#[test]
#[ignore = "slow: restarts etcd"]
fn changes_of_a_replaced_cluster_do_not_continue_the_old_ones() {
    let mut it = Followed::start();
    let follower = it.follow("");
    it.write("put k old");
    it.wait_until_saved(it.write("put other old"));
    follower.signal(Signal::KILL);
    let old = it.files().last().unwrap().id;
    it.member.restart_empty();
    // Only the events differ: the ID is the same, and both the revision and the raft index are
    // further.
    it.write("put k new");
    it.write("put other new");
    it.write("put third new");
    crate::support::block_on(async {
        let mut client = etcd_client::Client::connect([&it.member.url], None).await.unwrap();
        for _ in 0..=it.files().last().unwrap().surplus {
            client.delete("missing", None).await.unwrap();
        }
    });
    let mut follower = it.follow("");
    follower.wait_for_stderr("history does not match");
    assert_eq!(it.periods().len(), 2);
    assert_eq!(it.restored("k", ""), "new");
    assert_eq!(it.restored("third", &format!("--last-file {old:x}")), "");
    let history = it.run("history k --backups b").expect(0);
    assert!(!history.stdout_text().contains("old"), "{history}");

    // A running follower notices it, too.
    let before = it.newest_snapshot();
    it.member.restart_empty();
    wait_for("a snapshot", || it.newest_snapshot() > before);
    it.write("put k newest");
    it.next_second();
    assert_eq!(it.restored("k", "--force"), "newest");
    assert_ends(it.run("backup restore b --rev 2"), 2, &["--last-file "]);

    let before = it.files()[0].cluster;
    it.member.restart_as_other_cluster();
    wait_for("the other cluster", || {
        it.files().iter().any(|it| it.snapshot.is_some() && it.cluster != before)
    });
}

#[test]
#[ignore = "slow: each snapshot needs a second of its own"]
fn check_proves_changes_and_retention_keeps_them() {
    let it = Followed::start();
    let mut revisions = Vec::new();
    for round in 0..3 {
        let follower = it.follow("--compress");
        revisions.push(it.write(&format!("put k {round}")));
        it.next_second();
        follower.signal(Signal::KILL);
    }
    assert_ends(it.run("backup check b --all"), 0, &["with its changes matches"]);
    // The oldest and the newest snapshot stay, unless a year has just begun.
    let pruned = it.run("backup prune b --keep-yearly 3 --yes -o json").expect(0).json();
    check("backup-prune", &pruned);
    assert_eq!(pruned["backups"][1]["keep"], false);
    assert_eq!(it.restored("k", &format!("--rev {}", revisions[1])), "1");
    assert_ends(it.run("backup check b"), 0, &["with its changes matches"]);

    let path = it.path_of(revisions[1]);
    let bytes = std::fs::read(&path).unwrap();
    std::fs::write(&path, &bytes[1..]).unwrap();
    assert_ends(it.run("backup check b"), 6, &["the checksum is wrong"]);
    // The next snapshot has that revision, too.
    assert_eq!(it.restored("k", &format!("--rev {}", revisions[1])), "1");
    std::fs::remove_file(&path).unwrap();
    assert_ends(it.run("backup check b --all"), 6, &["is missing"]);
    assert_eq!(it.periods().len(), 2);
    std::fs::write(&path, bytes).unwrap();
    it.run("backup check b --all").expect(0);

    let pruned = it.run("backup prune b --keep-changes 1ms --yes -o json").expect(0).json();
    assert!(pruned["backups"][0]["keep"] == true && pruned["removed_changes"] != 0);
    it.run(&format!("backup restore b --rev {}", revisions[0])).expect(4);
    assert_eq!(it.restored("k", ""), "2");

    let mut follower = it.follow("--keep-last 1");
    follower.wait_for_stderr("removed etcd-");
    it.wait_until_saved(it.write("put k 3"));
    assert_eq!(it.restored("k", ""), "3");
}

#[test]
#[ignore = "slow: waits for several whole seconds"]
fn follower_continues_after_a_clock_that_was_ahead() {
    let it = Followed::start();
    it.write("put k old");
    it.follow("").signal(Signal::KILL);
    // Only the name of a file without revisions is read here.
    let last = *it.files().last().unwrap();
    let ahead = ChangeFile {
        until: last.until + 300_000,
        parent: last.id,
        id: 1,
        snapshot: None,
        auth_marker: 0,
        ..last
    };
    std::fs::write(it.folder.path(&format!("b/changes/{ahead}")), "").unwrap();
    assert_ends(it.run("backup status b --max-lag 1m"), 6, &["in the future"]);
    let status = assert_ends(it.run("backup status b"), 0, &["their age is unknown"]);
    assert!(!status.stdout_text().contains("behind"), "{status}");

    let mut follower = it.follow("");
    follower.wait_for_stderr("check the clock");
    it.wait_until_saved(it.write("put k good"));
    let second = time::now() + 1;
    wait_for("the next second", || time::now() >= second);
    it.wait_until_saved(it.write("put k mistake"));
    let is_saved = |file: &ChangeFile| (second * 1000..ahead.until).contains(&file.until);
    wait_for("the second", || it.files().iter().any(is_saved));
    let read = it.run(&format!("get k --at @{second} --backups b --print-value-only"));
    assert_eq!(assert_ends(read, 0, &["was set back"]).stdout_text(), "good\n");
    assert_eq!(it.restored("k", ""), "mistake");
    assert_ends(it.run("backup status b --max-lag 1m"), 0, &["is not exact"]);
}

#[test]
#[ignore = "slow: MinIO"]
fn changes_in_a_bucket_are_found_after_their_sign_has_expired() {
    let (it, minio) = (Followed::start(), Store::minio());
    let run = |line: &str| minio.serve(it.tool(line)).run();
    let location = minio.url("expired");
    let mut follower =
        Running::start(minio.serve(it.tool(&format!("backup follow {location} --interval 100ms"))));
    follower.wait_for_stderr("saved etcd-");
    let revision = it.write("put k 1");
    wait_for("the revision", || {
        let status = run(&format!("backup status {location} -o json")).json();
        status["clusters"][0]["changes"]["periods"][0]["last_revision"] == revision
    });
    follower.signal(Signal::KILL);
    assert!(minio.names("expired").contains(&"changes.json".to_owned()));
    minio.remove("expired/changes.json");
    let restored = run(&format!("backup restore {location} --bump-revision 0 -o json")).expect(0);
    assert_eq!(restored.json()["revision"], revision);
}

#[test]
#[ignore = "slow: MinIO, and restarts etcd"]
fn upload_without_its_json_file_shows_that_the_cluster_has_started_empty() {
    let (mut it, minio) = (Followed::start(), Store::minio());
    let location = minio.url("emptied");
    let create = format!("backup create {location} -o json");
    it.write("put k precious");
    let created = minio.serve(it.tool(&create)).run().expect(0).json();
    minio.remove(&format!("emptied/{}.json", created["name"].as_str().unwrap()));
    it.member.restart_empty();
    let created = minio.serve(it.tool(&create)).run();
    // Retention keeps the last backup of each timeline.
    assert_eq!(assert_ends(created, 0, &["started empty"]).json()["backup"]["history"], 1);
    let restored = minio.serve(it.tool(&format!("backup restore {location}")));
    assert_ends(restored.run(), 5, &["started empty", "the JSON file is missing"]);
}

#[test]
#[ignore = "slow: MinIO, and restarts etcd"]
fn archived_json_file_does_not_hide_that_the_cluster_has_started_empty() {
    let (mut it, minio) = (Followed::start(), Store::minio());
    let location = minio.url("emptied-archive");
    let create = format!("backup create {location} -o json");
    it.write("put k precious");
    let created = minio.serve(it.tool(&create)).run().expect(0).json();
    let name = created["name"].as_str().unwrap().to_owned();
    let relay = minio.relay(move |head| {
        let is_archived = head.starts_with("GET") && head.contains(&name);
        is_archived.then(|| crate::support::Reply::error(403, "InvalidObjectState"))
    });
    it.member.restart_empty();
    for (line, code) in [(create, 0), (format!("backup restore {location}"), 5)] {
        let finished = minio.serve_through(&relay, it.tool(&line)).run();
        assert_ends(finished, code, &["started empty"]);
    }
}

/// A stopped follower has saved a write after its only snapshot. Returns the revision, and the path
/// of the snapshot.
fn with_saved_write() -> (Followed, i64, std::path::PathBuf) {
    let it = Followed::start();
    it.write("put k saved");
    let follower = it.follow("");
    let revision = it.write("put k precious");
    it.wait_until_saved(revision);
    it.next_second();
    follower.signal(Signal::KILL);
    let snapshot = format!("b/{}.db", it.newest_snapshot().unwrap());
    let snapshot = it.folder.path(&snapshot);
    (it, revision, snapshot)
}

fn damage(snapshot: &std::path::Path) {
    let mut bytes = std::fs::read(snapshot).unwrap();
    bytes[9000] ^= 1;
    std::fs::write(snapshot, bytes).unwrap();
}

#[test]
#[ignore = "slow: waits for whole seconds, and restarts etcd"]
fn changes_after_a_damaged_snapshot_stay_when_the_cluster_starts_empty() {
    let faults: [fn(&std::path::Path); 3] = [
        damage,
        |snapshot| std::fs::write(snapshot, "cut").unwrap(),
        |snapshot| std::fs::remove_file(snapshot).unwrap(),
    ];
    for (place, fault) in faults.into_iter().enumerate() {
        let (mut it, revision, snapshot) = with_saved_write();
        fault(&snapshot);
        it.run("backup check b").expect(6);
        it.member.restart_empty();
        if place == 0 {
            // The cluster is at the snapshot's revision again, so only the changes show the loss.
            it.write("put k new");
        }
        let second = time::now() + 1;
        wait_for("the next second", || time::now() >= second);
        assert_ends(it.run("backup create b --keep-last 5"), 0, &["started empty"]);
        assert!(it.files().iter().any(|file| file.after < revision && revision <= file.last));
        assert_ends(it.run("backup restore b --force"), 0, &["started empty"]);
    }
}

#[test]
#[ignore = "slow: waits for whole seconds"]
fn history_needs_no_good_snapshot() {
    let (mut it, revision, snapshot) = with_saved_write();
    damage(&snapshot);
    it.run("backup check b").expect(6);
    let mut files = it.files().into_iter();
    let file = files.rfind(|file| file.last == revision).unwrap();
    let last_file = format!("--last-file {:016x}", file.id);
    it.member.end(Signal::KILL);
    for flags in ["", &last_file] {
        let line = format!("history k --backups b --command-timeout 1s {flags}");
        let shown = it.run(&line).expect(0);
        assert!(shown.stdout_text().contains("precious"), "{shown}");
    }
}

#[test]
fn newest_backup_is_read_with_a_warning_of_later_changes() {
    let it = Followed::start();
    let _follower = it.follow("");
    // The first write can still be in the snapshot.
    it.wait_until_saved(it.write("put k 1"));
    it.wait_until_saved(it.write("put k 2"));
    assert_ends(it.run("get k --from b -q"), 0, &["has saved later changes"]);
}
