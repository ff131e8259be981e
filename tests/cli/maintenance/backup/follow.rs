//! `backup follow`, and the commands that use its changes.

mod connection;
mod faults;
mod listing;
mod other_job;
mod past;
mod proof;
mod quota;
mod reading;
mod recorded;
mod service;
mod timelines;
mod timing;
mod writing;

use std::path::{Path, PathBuf};

use etcd_files::{Backend, MappedFile};
use etcdtool_backups::changes::ChangeFile;
use etcdtool_client::base::time;
use rustix::process::Signal;
use serde_json::{Value, json};

use super::encrypted::Key;
use crate::conventions::schema::check;
use crate::maintenance::snapshot::Folder;
use crate::recovery::assert_ends;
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
        let member = Member::start(&newest(), &[]);
        let folder = Folder::new();
        std::fs::create_dir(folder.path("b")).unwrap();
        Self { member, folder }
    }

    fn tool(&self, line: &str) -> Program {
        self.member.tool(words(line)).in_folder(&self.folder.path(""))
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

    /// Returns the name of the backup.
    fn back_up(&self, flags: &str) -> String {
        let created = self.run(&format!("backup create b -o json {flags}")).expect(0);
        created.json()["name"].as_str().unwrap().to_owned()
    }

    fn value(&self, words: &str) -> String {
        let read = self.run(&format!("get {words} --print-value-only"));
        read.expect(0).stdout_text().trim().to_owned()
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

    /// Waits until a whole second after all earlier writes has begun and is saved; returns that as
    /// a flag.
    fn next_second(&self) -> String {
        // A write is dated when the follower receives it, which can be in a later second than the
        // one in which `put` ended.
        self.wait_until_confirmed(jiff::Timestamp::now().as_millisecond());
        let second = time::now() + 1;
        self.wait_until_confirmed(second * 1000);
        format!("--at @{second}")
    }

    /// Waits until the follower has saved all writes up to this Unix millisecond.
    fn wait_until_confirmed(&self, time: i64) {
        wait_for("a file up to that time", || self.files().iter().any(|it| it.until >= time));
    }

    fn wait_until_saved(&self, revision: i64) {
        wait_for("the revision", || self.files().iter().any(|it| it.last >= revision));
    }

    fn periods(&self) -> Vec<Value> {
        let status = self.run("backup status b -o json").expect(0).json();
        check("backup-status", &status);
        status["clusters"][0]["changes"]["periods"].as_array().unwrap().clone()
    }

    /// The value of a key after a restore.
    fn restored(&self, key: &str, flags: &str) -> String {
        let _ = std::fs::remove_dir_all(self.folder.path("r"));
        self.run(&format!("backup restore b --data-dir r {flags}")).expect(0);
        let value = self.run(&format!("get {key} --from r --print-value-only"));
        value.stdout_text().trim().to_owned()
    }
}

fn files_in(location: &Path) -> Vec<ChangeFile> {
    let entries = std::fs::read_dir(location.join("changes")).into_iter().flatten().flatten();
    let files = entries.filter_map(|it| ChangeFile::parse(it.file_name().to_str()?));
    let mut files = Vec::from_iter(files);
    files.sort_by_key(|it| it.until);
    files
}

/// Runs a follower for a test of another command, in a directory that is not followed yet.
pub(crate) fn while_followed(server: &Cluster, location: &Path, work: impl FnOnce() -> i64) {
    let line = words("backup follow --interval 100ms").chain(location.to_str());
    let follower = Running::start(crate::support::tool(server, line));
    wait_for("a snapshot", || files_in(location).iter().any(|it| it.snapshot.is_some()));
    let revision = work();
    wait_for("the revision", || files_in(location).iter().any(|it| it.last >= revision));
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

    let history = it.run(&format!("history shop/ --prefix {backups} -o json")).expect(0).json();
    check("history", &history);
    let changes = history["changes"].as_array().unwrap();
    let kinds = Vec::from_iter(changes.iter().map(|it| it["type"].as_str().unwrap()));
    assert_eq!(kinds, ["put", "delete", "put"]);
    assert!(changes[0]["time"].as_str().unwrap() < changes[1]["time"].as_str().unwrap());
    let since = it.run(&format!("history shop/ --prefix {backups} {at} -o jsonl")).expect(0);
    assert_eq!(since.stdout_text().lines().count(), 2, "{since}");

    assert_eq!(it.restored("shop/b", &key.identity()), "later");
    assert_eq!(it.restored("shop/a", &format!("{at} {}", key.identity())), "confidential");
    let full = time::date_and_time(at["--at @".len()..].parse().unwrap());
    let undelete = format!("undelete shop/ --prefix --at {} {backups}", &full[11..19]);
    assert_ends(it.run(&undelete), 0, &[&format!("state as of {full}")]);
    assert!(it.run("get shop/a").stdout_text().contains("confidential"));
    assert_ne!(it.run(&format!("get shop/a {at} --backups b")).code, 0);
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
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
    let location =
        concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/maintenance/backup/follow/format-1");
    let run = |line: &str| offline_line(line).in_folder(&folder.path("")).run().expect(0);
    let plan = run(&format!(
        "backup restore {location} --members m=http://localhost:2380 --bump-revision 0 -o json"
    ))
    .json();
    let command = plan["members"][0]["restore_command"].as_array().unwrap();
    let command = Vec::from_iter(command[1..].iter().map(|it| it.as_str().unwrap())).join(" ");
    assert_eq!(run(&command).stderr_text().matches("warning").count(), 0);
    let file = MappedFile::open(folder.path("m.etcd/member/snap/db")).unwrap();
    let backend = Backend::parse(&file).unwrap();
    // The hash of the original cluster.
    assert_eq!(backend.hash_kv(6).unwrap(), 2_141_043_369);
    assert_eq!(Vec::from_iter(backend.leases().map(|it| it.unwrap().ttl)), [600]);
    let at =
        format!("backup restore {location} --at 2026-12-26T20:28:48Z --bump-revision 0 -o json");
    assert_eq!(run(&at).json()["revision"], json!(4));

    let compacted = backend.compacted().unwrap();
    let compacted = Backend::parse(&compacted).unwrap();
    let keys = Vec::from_iter(compacted.records().map(|it| it.unwrap().key));
    assert_eq!((keys, compacted.compact_revision().unwrap()), (vec![&b"l"[..], b"e"], 6));
}

#[test]
#[ignore = "slow: the follower pauses after a failure"]
fn changes_that_could_not_be_stored_are_stored_later() {
    let followed = Followed::start();
    let mut follower = followed.follow("");
    // A failure before the first successful store can end the follower.
    followed.wait_until_saved(followed.write("put a first"));
    let [location, away] = ["b", "away"].map(|name| followed.folder.path(name));
    std::fs::rename(&location, &away).unwrap();
    std::fs::write(&location, "").unwrap();
    let revision = followed.write("put a unsaved");
    follower.wait_for_stderr("will be retried");

    std::fs::remove_file(&location).unwrap();
    std::fs::rename(&away, &location).unwrap();
    followed.wait_until_saved(followed.write("put a later"));
    assert_eq!(followed.restored("a", &format!("--rev {revision}")), "unsaved");
}
