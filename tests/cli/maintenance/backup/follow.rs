//! `backup follow`, and the commands that use its changes.

mod past;
mod proof;
mod quota;
mod reading;
mod recorded;
mod service;
mod writing;

use std::path::{Path, PathBuf};

use etcd_files::{Backend, MappedFile};
use etcdtool::internal::backups::ChangeFile;
use etcdtool::internal::base::time;
use rustix::process::Signal;
use serde_json::{Value, json};

use super::encrypted::Key;
use crate::maintenance::snapshot::Folder;
use crate::recovery::assert_ends;
use crate::schema::check;
use crate::support::{
    Cluster, Finished, Member, Program, Running, Store, newest, offline_line, wait_for, words,
};

/// A member, and a folder in which commands run. The backups are in `b`.
struct Followed {
    member: Member,
    folder: Folder,
}

impl Followed {
    fn start() -> Self {
        let member = Member::start(
            &newest(),
            &["--heartbeat-interval=20", "--election-timeout=200"],
        );
        let folder = Folder::new();
        std::fs::create_dir(folder.path("b")).unwrap();
        Self { member, folder }
    }

    fn tool(&self, line: &str) -> Program {
        self.member
            .tool(words(line))
            .in_folder(&self.folder.path(""))
    }

    fn run(&self, line: &str) -> Finished {
        self.tool(line).run()
    }

    /// Returns the revision.
    fn write(&self, line: &str) -> i64 {
        let written = self.run(&format!("{line} -o json")).expect(0).json();
        written["header"]["revision"].as_i64().unwrap()
    }

    /// Starts a follower, and waits until a file names its snapshot.
    fn follow(&self, flags: &str) -> Running {
        let before = self.newest_snapshot();
        let follower =
            Running::start(self.tool(&format!("backup follow b --interval 100ms {flags}")));
        wait_for("a snapshot", || self.newest_snapshot() > before);
        follower
    }

    fn newest_snapshot(&self) -> Option<String> {
        let names = self.files().into_iter().filter_map(|it| it.snapshot);
        names.map(|it| it.to_string()).max()
    }

    fn files(&self) -> Vec<ChangeFile> {
        files_in(&self.folder.path("b"))
    }

    fn path_of(&self, revision: i64) -> PathBuf {
        let mut files = self.files().into_iter();
        let file = files.find(|it| it.after < revision && revision <= it.last);
        self.folder.path(&format!("b/changes/{}", file.unwrap()))
    }

    /// Waits until a whole second has begun and is saved; returns that as a flag.
    fn next_second(&self) -> String {
        let second = time::now() + 1;
        wait_for("the next second", || {
            self.files().iter().any(|it| it.until >= second * 1000)
        });
        format!("--at @{second}")
    }

    fn wait_until_saved(&self, revision: i64) {
        wait_for("the revision", || {
            self.files().iter().any(|it| it.last >= revision)
        });
    }

    fn periods(&self) -> Vec<Value> {
        let status = self.run("backup status b -o json").expect(0).json();
        check("backup-status", &status);
        status["clusters"][0]["changes"]["periods"]
            .as_array()
            .unwrap()
            .clone()
    }

    /// The value of a key after a restore.
    fn restored(&self, key: &str, flags: &str) -> String {
        let _ = std::fs::remove_dir_all(self.folder.path("r"));
        self.run(&format!("backup restore b --data-dir r {flags}"))
            .expect(0);
        let value = self.run(&format!("get {key} --from r --print-value-only"));
        value.stdout_text().trim().to_owned()
    }
}

fn files_in(location: &Path) -> Vec<ChangeFile> {
    let entries = std::fs::read_dir(location.join("changes"))
        .into_iter()
        .flatten()
        .flatten();
    let files = entries.filter_map(|it| ChangeFile::parse(it.file_name().to_str()?));
    let mut files = Vec::from_iter(files);
    files.sort_by_key(|it| it.until);
    files
}

/// Runs a follower for a test of another command, in a directory that is not followed yet.
pub(crate) fn while_followed(server: &Cluster, location: &Path, work: impl FnOnce() -> i64) {
    let line = words("backup follow --interval 100ms").chain(location.to_str());
    let follower = Running::start(crate::support::tool(server, line));
    wait_for("a snapshot", || {
        files_in(location).iter().any(|it| it.snapshot.is_some())
    });
    let revision = work();
    wait_for("the revision", || {
        files_in(location).iter().any(|it| it.last >= revision)
    });
    follower.signal(Signal::TERM);
}

#[test]
fn any_second_is_read_and_restored_from_encrypted_changes() {
    let (it, key) = (Followed::start(), Key::new());
    let follower = it.follow(&key.encrypt());
    let backups = format!("--backups b {}", key.identity());
    it.wait_until_saved(it.write("put shop/a confidential"));
    let at = it.next_second();
    it.write("del shop/a");
    let last = it.write("put shop/b later");
    it.wait_until_saved(last);
    assert_eq!(follower.signal(Signal::TERM).0, 143);
    it.run(&format!("compaction {last} --yes")).expect(0);
    for file in it.files() {
        let bytes = std::fs::read(it.folder.path(&format!("b/changes/{file}"))).unwrap();
        assert!(bytes.starts_with(b"age-encryption.org/"));
    }

    let history = it
        .run(&format!("history shop/ --prefix {backups} -o json"))
        .expect(0)
        .json();
    check("history", &history);
    let changes = history["changes"].as_array().unwrap();
    let kinds = Vec::from_iter(changes.iter().map(|it| it["type"].as_str().unwrap()));
    assert_eq!(kinds, ["put", "delete", "put"]);
    assert!(changes[0]["time"].as_str().unwrap() < changes[1]["time"].as_str().unwrap());
    let since = it
        .run(&format!("history shop/ --prefix {backups} {at} -o jsonl"))
        .expect(0);
    assert_eq!(since.stdout_text().lines().count(), 2, "{since}");

    assert_eq!(it.restored("shop/b", &key.identity()), "later");
    assert_eq!(
        it.restored("shop/a", &format!("{at} {}", key.identity())),
        "confidential"
    );
    let full = time::date_and_time(at["--at @".len()..].parse().unwrap());
    let undelete = format!("undelete shop/ --prefix --at {} {backups}", &full[11..19]);
    assert_ends(it.run(&undelete), 0, &[&format!("state of {full}")]);
    assert!(it.run("get shop/a").stdout_text().contains("confidential"));
    assert_ne!(it.run(&format!("get shop/a {at} --backups b")).code, 0);
}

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
    assert_ends(
        it.run("backup status b"),
        0,
        &["the follower had an outage"],
    );
    assert_ends(
        it.run(&format!("get k {in_outage} --backups b")),
        0,
        &["upper bounds"],
    );
    let history = it.run("history k --backups b").expect(0);
    assert!(
        history.stdout_text().contains("3 put k (at or before "),
        "{history}"
    );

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
    for line in [
        "get k --backups b",
        "history k --backups b",
        "backup restore b",
    ] {
        assert_ends(
            it.run(&format!("{line} {in_gap}")),
            4,
            &["is in a gap", &before],
        );
    }
    assert_eq!(it.restored("k", &before), "2");
    let nearest = format!("--rev {} and --rev {last}", lost - 1);
    assert_ends(
        it.run(&format!("backup restore b --rev {lost}")),
        4,
        &[&nearest],
    );
    let metrics = it.run("backup status b -o metrics").expect(0);
    let gaps = metrics
        .stdout_text()
        .lines()
        .find(|it| it.starts_with("etcdtool_backup_gaps"));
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
    // Only the events differ: the ID is the same, and both the revision and the raft index are further.
    it.write("put k new");
    it.write("put other new");
    it.write("put third new");
    crate::support::block_on(async {
        let mut client = etcd_client::Client::connect([&it.member.url], None)
            .await
            .unwrap();
        for _ in 0..=it.files().last().unwrap().surplus {
            client.delete("missing", None).await.unwrap();
        }
    });
    let mut follower = it.follow("");
    follower.wait_for_stderr("as after a restore");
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
    assert_eq!(it.restored("k", ""), "newest");
    assert_ends(it.run("backup restore b --rev 2"), 2, &["--last-file "]);

    let before = it.files()[0].cluster;
    it.member.restart_as_other_cluster();
    wait_for("the other cluster", || {
        it.files()
            .iter()
            .any(|it| it.snapshot.is_some() && it.cluster != before)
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
    assert_ends(
        it.run("backup check b --all"),
        0,
        &["with its changes gives"],
    );
    // The oldest and the newest snapshot stay, unless a year has just begun.
    let pruned = it
        .run("backup prune b --keep-yearly 3 --yes -o json")
        .expect(0)
        .json();
    check("backup-prune", &pruned);
    assert_eq!(pruned["backups"][1]["keep"], false);
    assert_eq!(it.restored("k", &format!("--rev {}", revisions[1])), "1");
    assert_ends(it.run("backup check b"), 0, &["with its changes gives"]);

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

    let pruned = it
        .run("backup prune b --keep-changes 1ms --yes -o json")
        .expect(0)
        .json();
    assert!(pruned["backups"][0]["keep"] == true && pruned["removed_changes"] != 0);
    it.run(&format!("backup restore b --rev {}", revisions[0]))
        .expect(4);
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
        users: 0,
        ..last
    };
    std::fs::write(it.folder.path(&format!("b/changes/{ahead}")), "").unwrap();
    assert_ends(
        it.run("backup status b --max-lag 1m"),
        6,
        &["in the future"],
    );
    let status = assert_ends(it.run("backup status b"), 0, &["their age is unknown"]);
    assert!(!status.stdout_text().contains("behind"), "{status}");

    let mut follower = it.follow("");
    follower.wait_for_stderr("check the clock");
    it.write("put k good");
    let second = time::now() + 1;
    wait_for("the next second", || time::now() >= second);
    it.wait_until_saved(it.write("put k mistake"));
    let is_saved = |file: &ChangeFile| (second * 1000..ahead.until).contains(&file.until);
    wait_for("the second", || it.files().iter().any(is_saved));
    let read = it.run(&format!(
        "get k --at @{second} --backups b --print-value-only"
    ));
    assert_eq!(
        assert_ends(read, 0, &["was set back"]).stdout_text(),
        "good\n"
    );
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
    let restored = run(&format!("backup restore {location} -o json")).expect(0);
    assert_eq!(restored.json()["revision"], revision);
}

#[test]
fn change_of_users_leads_to_a_snapshot() {
    crate::support::require_etcd(&[3, 5]);
    let it = Followed::start();
    let _follower = it.follow("");
    let before = it.newest_snapshot();
    it.run("user add alice:secret").expect(0);
    wait_for("a snapshot", || it.newest_snapshot() > before);
    it.restored("k", "");
    let file = MappedFile::open(it.folder.path("r/member/snap/db")).unwrap();
    assert_eq!(Backend::parse(&file).unwrap().users().count(), 1);
}

/// Every later release must read these files.
#[test]
fn first_format_is_restored() {
    let folder = Folder::new();
    let location = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/cli/maintenance/backup/follow/format-1"
    );
    let run = |line: &str| {
        offline_line(line)
            .in_folder(&folder.path(""))
            .run()
            .expect(0)
    };
    let plan = run(&format!(
        "backup restore {location} --members m=http://localhost:2380 -o json"
    ))
    .json();
    let command = plan["members"][0]["restore_command"].as_array().unwrap();
    let command = Vec::from_iter(command[1..].iter().map(|it| it.as_str().unwrap())).join(" ");
    assert_eq!(run(&command).stderr_text().matches("warning").count(), 0);
    let file = MappedFile::open(folder.path("m.etcd/member/snap/db")).unwrap();
    let backend = Backend::parse(&file).unwrap();
    // The hash of the original cluster.
    assert_eq!(backend.hash_kv(6).unwrap(), 2_141_043_369);
    assert_eq!(
        Vec::from_iter(backend.leases().map(|it| it.unwrap().ttl)),
        [600]
    );
    let at = format!("backup restore {location} --at 2026-12-26T20:28:48Z -o json");
    assert_eq!(run(&at).json()["revision"], json!(4));

    let compacted = backend.compacted().unwrap();
    let compacted = Backend::parse(&compacted).unwrap();
    let keys = Vec::from_iter(compacted.records().map(|it| it.unwrap().key));
    assert_eq!(
        (keys, compacted.compact_revision().unwrap()),
        (vec![&b"l"[..], b"e"], 6)
    );
}

#[test]
#[ignore = "slow: MinIO"]
fn documented_unit_and_deployment_follow() {
    let page = ["etcd-follow.service", "follow-deployment.yaml"];
    let page = page
        .map(|name| crate::manual::file(&format!("examples/{name}")))
        .concat();
    let (it, key, minio) = (Followed::start(), Key::new(), Store::minio());
    let unit = page
        .lines()
        .find_map(|it| it.strip_prefix("ExecStart=/usr/bin/etcdtool "));
    let arguments = page.split_once("args:\n").unwrap().1.lines();
    let arguments =
        Vec::from_iter(arguments.map_while(|it| it.trim().strip_prefix("- "))).join(" ");
    for line in [unit.unwrap(), &arguments] {
        let line = line
            .replace("/var/backups/etcd", "b")
            .replace("PUBLIC_KEY", &key.public);
        let line = line.replace("backups/etcd", "backups/deployment");
        Running::start(minio.serve(it.tool(&line))).wait_for_stderr("saved etcd-");
    }
}
