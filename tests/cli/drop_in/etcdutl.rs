//! The drop-in against the real etcdutl: both run the same lines on copies of the same files.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use etcd_files::{Log, RaftSnapshot};
use serde_json::Value;

use crate::support::{
    Cluster, Finished, Program, Version, compressed, in_parallel, installed, newest_since, run,
    tool, tool_as, words,
};

/// `snap.db` is a snapshot, `data` a data directory. `cut.db` has only the first two pages of the
/// snapshot; `changed.db` has another value.
const LINES: &[&str] = &[
    "snapshot status snap.db",
    "snapshot status snap.db -w simple",
    "snapshot status snap.db -w fields",
    "snapshot status snap.db -w json",
    "snapshot status snap.db -wtable",
    "snapshot status snap.db -w protobuf",
    "snapshot status snap.db -w xml",
    "-w json snapshot status snap.db --timeout 1s",
    "sn st snap.db",
    "snapshot status data/member/snap/db",
    "snapshot status absent",
    "snapshot status",
    "snapshot status snap.db snap.db",
    "snapshot status cut.db",
    "snapshot status changed.db",
    "snapshot status snap.db --bogus",
    "snapshot status snap.db --timeout x",
    "snapshot --bogus",
    "hashkv snap.db",
    "hashkv snap.db -w fields",
    "hashkv snap.db -w json",
    "hashkv snap.db -w table",
    "hashkv snap.db -w protobuf",
    "hashkv snap.db -w xml",
    "hashkv data/member/snap/db",
    "hashkv snap.db --rev 5",
    "hashkv snap.db --rev=0x6",
    "hashkv snap.db --rev 5 --rev 7",
    "hashkv snap.db --rev 4",
    "hashkv snap.db --rev 1",
    "hashkv snap.db --rev 100",
    "hashkv snap.db --rev -5",
    "hashkv snap.db --rev x",
    "hashkv absent",
    "hashkv cut.db",
    "hashkv",
    "hashkv snap.db snap.db",
    "ha snap.db",
    "h snap.db",
    "defrag --data-dir data",
    "defrag --data-dir data superfluous",
    "defrag --data-dir absent",
    "defrag",
    "migrate --data-dir data --target-version 3.7",
    "migrate --data-dir data --target-version 3.6",
    "migrate --data-dir data --target-version=3.5 superfluous",
    "migrate --data-dir data --target-version 3.8",
    "migrate --data-dir data --target-version 3.8 --force",
    "migrate --data-dir data --target-version 4.0",
    "migrate --data-dir data --target-version 3.4",
    "migrate --data-dir data --target-version 3",
    "migrate --data-dir data --target-version 3.x",
    "migrate --data-dir data --target-version 3.6.0",
    "migrate --data-dir data",
    "migrate --target-version 3.6",
    "migrate --data-dir absent --target-version 3.6",
    "snapshot restore snap.db",
    "snapshot restore snap.db --data-dir new --wal-dir log",
    "snapshot restore snap.db --data-dir new --wal-dir new/log",
    "snapshot restore snap.db --name m1 --initial-cluster m1=http://127.0.0.1:1,m2=http://127.0.0.1:2 \
     --initial-advertise-peer-urls http://127.0.0.1:1 --initial-cluster-token t",
    "snapshot restore snap.db --bump-revision 1000 --mark-compacted",
    "snapshot restore snap.db --initial-memory-map-size 0",
    "snapshot restore snap.db --initial-advertise-peer-urls http://127.0.0.1:2380",
    "snapshot restore data/member/snap/db --skip-hash-check",
    "snapshot restore data/member/snap/db",
    "snapshot restore cut.db",
    "snapshot restore snap.db --data-dir data",
    "snapshot restore snap.db --wal-dir data/member/wal",
    "snapshot restore snap.db --name other",
    "snapshot restore snap.db --initial-cluster default=http://127.0.0.1:1",
    "snapshot restore snap.db --initial-cluster default",
    "snapshot restore snap.db --bump-revision 1",
    "snapshot restore snap.db --mark-compacted",
    "snapshot restore",
    "snapshot restore snap.db snap.db",
    "snapshot restore absent",
    "snapshot restore changed.db",
    "--data-dir new snapshot restore snap.db",
    "--skip-hash-check snapshot restore snap.db",
    "--data-dir=data defrag",
    "version",
    "version superfluous",
    "help bogus",
    "bogus",
    "--bogus",
    "-w",
    "completion",
    "completion tcsh",
    "completion bash zsh",
];

/// Lines with another result, and the reason.
const EXCEPTIONS: &[(&str, &str)] = &[
    ("snapshot status cut.db", "etcdutl panics"),
    ("hashkv cut.db", "etcdutl panics"),
    ("snapshot status changed.db", "etcdutl does not verify the checksum"),
    ("hashkv snap.db --rev -5", "no revision is negative"),
    ("help bogus", "the command does not exist"),
    (
        "snapshot restore snap.db --initial-advertise-peer-urls http://127.0.0.1:2380",
        "etcdutl does not resolve localhost",
    ),
    ("snapshot restore data/member/snap/db", "etcdutl leaves a part of the directory"),
    ("snapshot restore cut.db", "etcdutl leaves a part of the directory"),
    ("snapshot restore changed.db", "etcdutl leaves a part of the directory"),
];

/// Lines with the same result, whose error has other words.
const OTHER_WORDS: &[&str] = &[
    "snapshot status snap.db --timeout x",
    "migrate --data-dir data --target-version 3.x",
    "snapshot restore snap.db --initial-cluster default",
    "snapshot restore snap.db --initial-cluster default=http://127.0.0.1:1",
];

/// Files with their names in a folder that is the working directory.
struct Files(tempfile::TempDir);

impl Files {
    /// A snapshot with a compaction, and a data directory that the real etcdutl made of it.
    fn new(version: &Version) -> Self {
        let files = Self(tempfile::tempdir().unwrap());
        let cluster = Cluster::start(version, 1, &[]);
        for line in ["put a 1", "put a 2", "put b 1", "del b", "put c changed", "compaction 5"] {
            run(&cluster, line).expect(0);
        }
        let snapshot = files.path("snap.db");
        tool(&cluster, ["snapshot", "save", snapshot.to_str().unwrap()]).run().expect(0);
        // A raised revision adds a record without a key.
        let line = "snapshot restore snap.db --data-dir data --bump-revision 9 --mark-compacted";
        files.run(Program::new(version.program("etcdutl"), words(line))).expect(0);
        // Reserved space, which would only be copied.
        let log = files.path("data/member/wal/0000000000000000-0000000000000000.wal");
        let records = std::fs::read(&log).unwrap();
        let end = records.iter().rposition(|byte| *byte != 0).unwrap();
        let log = std::fs::OpenOptions::new().write(true).open(log).unwrap();
        log.set_len((end as u64 + 1).next_multiple_of(8)).unwrap();
        let whole = std::fs::read(&snapshot).unwrap();
        std::fs::write(files.path("cut.db"), &whole[..8192]).unwrap();
        let mut changed = whole;
        let value = changed.windows(7).position(|it| it == b"changed");
        changed[value.unwrap()] = b'C';
        std::fs::write(files.path("changed.db"), changed).unwrap();
        files
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn run(&self, program: Program) -> Finished {
        program.in_folder(self.0.path()).run()
    }

    fn copy(&self) -> Self {
        let copy = Self(tempfile::tempdir().unwrap());
        let all = self.path(".");
        let copied = Command::new("cp").arg("-a").arg(all).arg(copy.0.path()).status();
        assert!(copied.unwrap().success());
        copy
    }

    /// The contents of all files.
    fn contents(&self) -> BTreeMap<PathBuf, Vec<u8>> {
        let mut contents = BTreeMap::new();
        let mut folders = vec![self.path("")];
        while let Some(folder) = folders.pop() {
            for entry in std::fs::read_dir(folder).unwrap() {
                let path = entry.unwrap().path();
                if path.is_dir() {
                    folders.push(path);
                } else {
                    let name = path.strip_prefix(self.0.path()).unwrap().to_owned();
                    contents.insert(name, std::fs::read(path).unwrap());
                }
            }
        }
        contents
    }

    /// What a database contains, whatever the order of its pages.
    fn status(&self, version: &Version, database: &Path) -> Value {
        let line = ["snapshot", "status", database.to_str().unwrap(), "-w", "json"];
        let status = self.run(Program::new(version.program("etcdutl"), line));
        let mut status = status.expect(0).json();
        status["totalSize"].take();
        status
    }
}

/// The log lines and the error on stderr, without bbolt's log lines. Each line has its level, its
/// message, and the values of its fields that are not measured.
fn messages(finished: &Finished) -> Vec<String> {
    let mut messages = Vec::new();
    for line in finished.stderr_text().lines() {
        match line.split('\t').collect::<Vec<_>>()[..] {
            [_, _, "bbolt", ..] => {}
            [_, level, _, message, ref fields @ ..] => {
                let fields = fields.first().map(|text| serde_json::from_str(text).unwrap());
                let mut fields: BTreeMap<String, Value> = fields.unwrap_or_default();
                fields.retain(|name, _| {
                    let measured = ["took", "initial-memory-map-size"];
                    !measured.contains(&name.as_str()) && !name.starts_with("current-db-size")
                });
                messages.push(format!("{level} {message} {fields:?}"));
            }
            _ if line.starts_with("Error: ") => {
                messages.push(line.to_owned());
                // The original repeats it after the usage.
                break;
            }
            _ => {}
        }
    }
    messages
}

/// The first difference between the results of two programs.
fn difference(version: &Version, files: &Files, line: &str) -> Option<String> {
    let [theirs, ours] = [(); 2].map(|()| files.copy());
    let expected = theirs.run(Program::new(version.program("etcdutl"), words(line)));
    let found = ours.run(tool_as("etcdutl", words(line)));
    if (expected.code, &expected.stdout) != (found.code, &found.stdout) {
        return Some(format!("{expected}\n{found}"));
    }
    if messages(&expected) != messages(&found) && !OTHER_WORDS.contains(&line) {
        return Some(format!("{expected}\n{found}"));
    }
    // The original changes the file that it hashes.
    let theirs = if line.starts_with("ha") { files } else { &theirs };
    let (expected, found) = (theirs.contents(), ours.contents());
    let is_equal = |name: &&PathBuf| {
        let (Some(expected), Some(found)) = (expected.get(*name), found.get(*name)) else {
            return false;
        };
        let is = |suffix| name.extension().is_some_and(|it| it == suffix);
        // Pages can have another order, and messages fields with their default.
        expected == found
            || name.ends_with("snap/db")
                && theirs.status(version, name) == ours.status(version, name)
            || is("wal") && Log::new(expected).next() == Log::new(found).next()
            || is("snap") && RaftSnapshot::parse(expected) == RaftSnapshot::parse(found)
    };
    let name = expected.keys().chain(found.keys()).find(|name| !is_equal(name))?;
    Some(format!("$ {line}\nthe file {} differs", name.display()))
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn etcdutl_is_replaced() {
    let version = newest_since(&[3, 7]);
    let files = Files::new(&version);
    let differences = in_parallel(LINES, |line| difference(&version, &files, line));
    let mut failures = Vec::new();
    for (line, difference) in LINES.iter().zip(differences) {
        let exception = EXCEPTIONS.iter().find(|(known, _)| known == line);
        match (difference, exception) {
            (Some(difference), None) => failures.push(difference),
            (None, Some((_, reason))) => {
                failures.push(format!("{line} is equal in spite of its exception: {reason}"));
            }
            _ => {}
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Lines of etcdctl 3.5, which had these commands, too.
const MOVED: &[&str] = &[
    "snapshot status snap.db",
    "--endpoints=127.0.0.1:1 snapshot status snap.db -w json",
    "snapshot st absent",
    "snapshot status",
    "snapshot status snap.db --nope",
    "snapshot restore snap.db --name default",
    "--data-dir new snapshot restore snap.db",
    "snapshot restore changed.db",
    "snapshot restore data/member/snap/db",
];

#[test]
#[ignore = "full: older etcd"]
fn etcdctl_checks_and_restores_snapshots_as_before_3_6() {
    let files = Files::new(&newest_since(&[3, 7]));
    let original = installed(&[3, 5]);
    for line in MOVED {
        let copy = files.copy();
        let found = copy.run(tool_as("etcdctl", words(line)));
        let theirs = files.copy();
        let expected = theirs.run(Program::new(original.program("etcdctl"), words(line)));
        assert_eq!(messages(&found), messages(&expected), "{found}");
        assert_eq!(found.code, expected.code, "{found}");
        let succeeds = line.contains(" snap.db") && !line.contains("--nope");
        assert_eq!(found.code == 0, succeeds, "{found}");
        let is_restored = copy.path("default.etcd").exists() || copy.path("new").exists();
        assert_eq!(is_restored, succeeds && line.contains("restore"), "{found}");
    }
    for damaged in ["cut.db", "changed.db"] {
        let line = ["snapshot", "status", damaged];
        files.run(tool_as("etcdctl", line)).expect(1);
    }
}

/// The original refuses them.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn compressed_snapshots_are_restored() {
    let files = Files::new(&newest_since(&[3, 7]));
    let content = std::fs::read(files.path("snap.db")).unwrap();
    for (kind, content) in compressed("snap.db", &content) {
        std::fs::write(files.path(&format!("snap.{kind}")), content).unwrap();
        let line = format!("snapshot restore snap.{kind} --data-dir {kind}");
        files.run(tool_as("etcdutl", words(&line))).expect(0);
        assert!(files.path(kind).join("member/snap/db").exists(), "{kind}");
    }
}

#[test]
fn locked_database_is_waited_for() {
    let folder = tempfile::tempdir().unwrap();
    let database = folder.path().join("data/member/snap/db");
    std::fs::create_dir_all(database.parent().unwrap()).unwrap();
    let locked = std::fs::File::create(&database).unwrap();
    locked.lock().unwrap();
    let defragment = |timeout| {
        let line = ["defrag", "--data-dir", "data", "--timeout", timeout];
        tool_as("etcdutl", line).in_folder(folder.path())
    };
    let refused = defragment("1ms").run().expect(1);
    assert!(refused.stderr_text().contains("is in use"), "{refused}");
    let mut waiting = defragment("0").command().stderr(Stdio::piped()).spawn().unwrap();
    assert!(waiting.try_wait().unwrap().is_none());
    drop(locked);
    let ended = waiting.wait_with_output().unwrap();
    let error = String::from_utf8(ended.stderr).unwrap();
    assert!(error.contains("is damaged"), "{error}");
}
