//! The log, the `.snap` files and the database of a member. etcd itself shows whether each verdict
//! is right.

use std::fs;
use std::path::{Path, PathBuf};

use rustix::process::Signal;
use serde_json::Value;

use super::Folder;
use super::stopped::interrupt_last_record;
use crate::conventions::schema::check;
use crate::support::{
    EtcdLine, Finished, Program, Running, Version, both, every_version, free_url, newest, offline,
    offline_line, wait_for, words,
};

/// A data directory of a cluster with one member, which makes a raft snapshot after 20 entries.
struct Data {
    version: Version,
    folder: Folder,
    url: String,
}

impl Data {
    fn new(version: &Version) -> Self {
        Self { version: version.clone(), folder: Folder::new(), url: free_url() }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path("data").join(name)
    }

    fn copy(&self) -> Self {
        let copy = Self::new(&self.version);
        let paths = [self.path(""), copy.folder.path("data")];
        let line = ["-a".into()].into_iter().chain(paths);
        Program::new("cp", line).run().expect(0);
        copy
    }

    /// The files in a folder with an extension, the oldest first.
    fn files(&self, extension: &str) -> Vec<PathBuf> {
        let files = self.path("member").join(extension).read_dir().unwrap();
        let mut files: Vec<_> = files.map(|file| file.unwrap().path()).collect();
        files.retain(|file| file.extension().is_some_and(|it| it == extension));
        files.sort();
        files
    }

    fn etcd(&self) -> Running {
        let flags = "--snapshot-count 20 --heartbeat-interval 20 --election-timeout 100 --logger zap --log-level error";
        let line = EtcdLine::new(&self.version, &self.path(""), &self.url);
        Running::start(line.flags(words(flags)).program())
    }

    fn start(&self) -> Running {
        let etcd = self.etcd();
        wait_for("the member", || self.tool("get k").run().code == 0);
        etcd
    }

    fn tool(&self, line: &str) -> Program {
        offline_line(line).env("ETCDTOOL_ENDPOINTS", &self.url)
    }

    fn put(&self, numbers: std::ops::Range<u32>) {
        for number in numbers {
            let line = format!("put k{number} value-{number}-");
            self.tool(&line).run().expect(0);
        }
    }

    fn snapshot(&self, command: &str, flags: &str) -> Finished {
        let line = ["snapshot", command, "data"];
        let program = offline(line.into_iter().chain(words(flags)));
        program.in_folder(&self.folder.path("")).run()
    }

    fn check(&self, code: i32) -> Value {
        let checked = self.snapshot("check", "-o json").expect(code).json();
        check("snapshot-check", &checked);
        assert_eq!(checked["ok"], code == 0);
        checked
    }

    /// Expects that the check passes, and that etcd starts.
    fn assert_sound(&self) {
        self.check(0);
        self.start();
    }

    /// Expects that the check finds this damage, and that etcd does not start.
    fn assert_damaged(&self, message: &str) {
        let checked = self.check(6);
        let damage = checked["damage"]["message"].as_str().unwrap();
        assert!(damage.contains(message), "{checked}");
        self.snapshot("check", "--boot --etcd unused").expect(6);
        assert_ne!(self.etcd().end().0, 0);
    }
}

fn replace(file: &Path, old: &[u8], new: &[u8]) {
    let mut content = fs::read(file).unwrap();
    let place = memchr::memmem::find(&content, old).unwrap();
    content[place..][..new.len()].copy_from_slice(new);
    fs::write(file, content).unwrap();
}

#[test]
fn restore_refuses_to_drop_the_writes_that_only_the_log_has() {
    let data = Data::new(&newest());
    data.start().signal(Signal::TERM);
    let early = data.copy();
    let etcd = data.start();
    data.put(0..2);
    etcd.signal(Signal::TERM);
    data.snapshot("restore", "--skip-hash-check --data-dir complete").expect(0);

    // As after a crash, the database is older than the log.
    fs::copy(early.path("member/snap/db"), data.path("member/snap/db")).unwrap();
    for flags in ["--data-dir new", "--members a=http://127.0.0.1:1"] {
        let refused = data.snapshot("restore", &format!("--skip-hash-check {flags}")).expect(5);
        assert!(refused.stderr_text().contains("`etcdtool member recover data`"), "{refused}");
        assert!(!data.folder.path("new").exists());
    }
    let plan = data.snapshot("restore", "--skip-hash-check --force --members a=http://127.0.0.1:1");
    assert!(plan.stdout_text().contains(" --skip-hash-check --force\n"), "{plan}");
    let forced = data.snapshot("restore", "--skip-hash-check --force --data-dir new").expect(0);
    assert_eq!(forced.stderr_text().matches("2 entries behind").count(), 1, "{forced}");
}

#[test]
#[ignore = "slow: many cases"]
fn healthy_directories_pass() {
    for version in every_version() {
        let data = Data::new(&version);
        let etcd = data.start();
        let check_often = || (0..5).for_each(|_| assert_eq!(data.check(0)["in_use"], true));
        both(|| data.put(0..50), check_often);
        let backup = data.folder.path("backup.db");
        let save = format!("snapshot save {}", backup.display());
        data.tool(&save).run().expect(0);
        etcd.signal(Signal::TERM);
        assert_eq!(data.check(0)["missing_entries"], 0);
        let restored = data.snapshot("restore", "--skip-hash-check").expect(0);
        assert_eq!(restored.stderr_text(), "");

        let etcd = data.start();
        data.put(50..55);
        etcd.signal(Signal::KILL);
        data.check(0);
        interrupt_last_record(&data.files("wal")[0]);
        data.assert_sound();

        // With the whole log, etcd needs no `.snap` file.
        data.files("snap").iter().for_each(|it| fs::remove_file(it).unwrap());
        data.assert_sound();

        let (ours, theirs) = (Data::new(&version), Data::new(&version));
        let restore = format!("snapshot restore {} --data-dir data", backup.display());
        let restore = offline_line(&restore).in_folder(&ours.folder.path(""));
        restore.run().expect(0);
        super::restore(&version, &backup, &theirs.path(""));
        for restored in [ours, theirs] {
            assert_eq!(restored.check(0)["missing_entries"], 0);
        }
    }
}

#[test]
#[ignore = "slow: many cases"]
fn log_and_database_are_compared() {
    for version in every_version() {
        let data = Data::new(&version);
        let database = |data: &Data| data.path("member/snap/db");
        let etcd = data.start();
        data.put(0..3);
        etcd.signal(Signal::TERM);
        let early = data.copy();
        let with_early_database = || {
            let copy = data.copy();
            fs::copy(database(&early), database(&copy)).unwrap();
            copy
        };
        let etcd = data.start();
        data.put(3..8);
        etcd.signal(Signal::TERM);

        // As after a crash: the log has no later snapshot, so that etcd applies the entries.
        let behind = with_early_database();
        assert_eq!(behind.check(0)["missing_entries"], 5);
        let salvaged = behind.snapshot("salvage", "keys.jsonl -o json").expect(0);
        assert_eq!(salvaged.json()["missing_entries"], 5);
        assert_eq!(salvaged.json()["lost_changes"], Value::Null);
        let restored = behind.snapshot("restore", "--skip-hash-check --force -q").expect(0);
        for finished in [salvaged, restored] {
            assert!(finished.stderr_text().contains("5 entries behind"), "{finished}");
        }
        let etcd = behind.start();
        behind.tool("get k7 --raw").run().expect(0);
        drop(etcd);

        let etcd = data.start();
        data.put(8..50);
        etcd.signal(Signal::TERM);
        let salvaged = data.snapshot("salvage", "keys.jsonl -o json").expect(0);
        assert_eq!(salvaged.json()["lost_changes"], 0);
        let behind = with_early_database();
        assert_eq!(behind.check(6)["missing_entries"], 47);
        behind.assert_damaged("the database is older");

        // A snapshot from the leader that was not yet renamed.
        let received = with_early_database();
        let snap = received.files("snap").pop().unwrap();
        let (_, index) = snap.to_str().unwrap().rsplit_once('-').unwrap();
        fs::copy(database(&data), snap.with_file_name(format!("{index}.db"))).unwrap();
        received.assert_sound();

        let changed = data.copy();
        replace(&changed.files("wal")[0], b"value-48-", b"V");
        changed.assert_damaged("wrong checksum");

        fs::copy(database(&data), database(&early)).unwrap();
        let unknown = early.check(1)["unknown"].to_string();
        assert!(unknown.contains("the log ends at entry"), "{unknown}");

        fs::rename(data.path("member/wal"), data.folder.path("log")).unwrap();
        let unknown = data.snapshot("check", "").expect(1);
        assert!(unknown.stdout_text().contains("unknown: there is no log"), "{unknown}");
        assert!(unknown.stderr_text().contains("--wal-dir"), "{unknown}");
        data.snapshot("check", "--wal-dir log").expect(0);
        let restored = data.snapshot("restore", "--skip-hash-check").expect(0);
        assert!(restored.stderr_text().contains("may be missing"), "{restored}");
    }
}

#[test]
#[ignore = "slow: many cases"]
fn missing_files_are_found() {
    for version in every_version() {
        let data = Data::new(&version);
        let etcd = data.start();
        while data.files("wal").len() < 2 {
            let put = data.tool("put large").stdin(vec![b'x'; 1_400_000]);
            put.run().expect(0);
        }
        data.put(0..50);
        etcd.signal(Signal::TERM);
        data.check(0);

        let cut = data.copy();
        let first = fs::File::options().write(true).open(&cut.files("wal")[0]);
        let first = first.unwrap();
        // Only the checksum, the IDs and the first snapshot are left.
        let start = fs::read(&cut.files("wal")[0]).unwrap();
        let end = (0..3).fold(0, |end, _| end + 8 + usize::from(start[end]).next_multiple_of(8));
        first.set_len(end as u64).unwrap();
        cut.assert_damaged("log records are missing");
        drop(cut);

        // etcd removes old files in the same way.
        fs::remove_file(&data.files("wal")[0]).unwrap();
        let snaps = data.files("snap");
        fs::write(snaps.last().unwrap(), "damaged").unwrap();
        data.copy().assert_sound();
        snaps.iter().for_each(|it| fs::remove_file(it).unwrap());
        if version.at_least(&[3, 7]) {
            data.assert_sound();
        } else {
            data.assert_damaged("the .snap file");
        }
    }
}

#[test]
fn salvage_without_the_latest_page_has_an_unknown_loss() {
    let data = Data::new(&newest());
    let etcd = data.start();
    let keys = (1..=130).map(|it| format!("{{\"key\":\"k{it}\",\"value\":\"value-{it}-\"}}\n"));
    let import = data.tool("import -").stdin(keys.collect::<String>());
    import.run().expect(0);
    data.put(999..1000);
    etcd.signal(Signal::TERM);
    let path = data.path("member/snap/db");
    let mut content = fs::read(&path).unwrap();
    while let Some(place) = memchr::memmem::find(&content, b"value-999-") {
        content[place / 4096 * 4096..][..4096].fill(0xFF);
    }
    fs::write(path, content).unwrap();
    let salvaged = data.snapshot("salvage", "keys.jsonl").expect(0);
    assert!(salvaged.stdout_text().contains("an unknown number"), "{salvaged}");
}
