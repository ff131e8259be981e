//! Crashed members and damaged snapshots: every command that reads keys reports the same findings.

use std::fs;
use std::path::PathBuf;

use ring::digest::{SHA256, digest};
use rustix::process::Signal;
use serde_json::Value;

use super::Folder;
use crate::conventions::schema::check;
use crate::support::{
    EtcdLine, Finished, Program, Running, Version, compressed, every_version, free_url, newest,
    newest_since, offline_line, tool_as, wait_for, words,
};

const BEFORE: &[u8] = b"Defaulted container \"etcd\" out of: etcd, setup (init)\n";
const AFTER: &[u8] = b"pod \"backup\" deleted\n";
/// With this flag, writes reach the database only with a snapshot or a clean stop.
const RARE_COMMITS: &str = "--backend-batch-interval 1h";

/// A folder with the data directory `data` of a cluster's only member.
struct Scene {
    version: Version,
    folder: Folder,
    url: String,
}

impl Scene {
    fn new(version: &Version) -> Self {
        Self { version: version.clone(), folder: Folder::new(), url: free_url() }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path(name)
    }

    fn start(&self, flags: &str) -> Running {
        let line = EtcdLine::new(&self.version, &self.path("data"), &self.url);
        let line = line.flags(words("--heartbeat-interval 20 --election-timeout 100"));
        let line = line.flags(words("--logger zap --log-level error"));
        let etcd = Running::start(line.flags(words(flags)).program());
        wait_for("the member", || self.run("get k").code == 0);
        etcd
    }

    fn run(&self, line: &str) -> Finished {
        let program = offline_line(line).env("ETCDTOOL_ENDPOINTS", &self.url);
        program.in_folder(&self.path("")).run()
    }

    fn run_with_etcd(&self, line: &str) -> Finished {
        let etcd = self.version.program("etcd");
        self.run(&format!("{line} --etcd {}", etcd.display()))
    }

    fn copy(&self, from: &str, to: &str) {
        let copy = Program::new("cp", ["-a", from, to]);
        copy.in_folder(&self.path("")).run().expect(0);
    }

    /// Leaves the data directory `crashed`, in which `app/late` is only in the write-ahead log, and
    /// the snapshot `good.db`.
    fn crash(&self) {
        let etcd = self.start(RARE_COMMITS);
        self.run("put app/a old").expect(0);
        let large = "x".repeat(20_000);
        self.run(&format!("put app/large START{large}")).expect(0);
        self.run("snapshot save good.db").expect(0);
        self.run("put app/a new").expect(0);
        self.run("put app/late new").expect(0);
        etcd.signal(Signal::KILL);
        self.copy("data", "crashed");
    }

    /// Writes the damaged forms of `good.db`.
    fn damage_snapshot(&self) {
        let good = fs::read(self.path("good.db")).unwrap();
        let value = memchr::memmem::find(&good, b"START").unwrap();
        let mut wrong_value = good.clone();
        wrong_value[value + 10_000] = b'y';
        // A member with a damaged disk sends a correct checksum.
        let mut wrong_page = good[..good.len() - 32].to_vec();
        let page_size = u32::from_ne_bytes(good[24..28].try_into().unwrap()) as usize;
        for (place, _) in good.windows(5).enumerate().filter(|(_, it)| it == b"START") {
            wrong_page[place / page_size * page_size..][..16].fill(0);
        }
        let checksum = digest(&SHA256, &wrong_page);
        wrong_page.extend(checksum.as_ref());
        let lines: Vec<_> = good.split(|byte| *byte == b'\n').collect();
        let gzip = |content: &[u8]| compressed("db", content)[0].1.clone();
        for (name, content) in [
            ("before.db", [BEFORE, &good].concat()),
            ("after.db", [&good, AFTER].concat()),
            ("both.db.gz", gzip(&[BEFORE, &good, AFTER].concat())),
            ("value-before.db", [BEFORE, &wrong_value].concat()),
            ("value-after.db", [&wrong_value, AFTER].concat()),
            ("cut.db", wrong_value[..good.len() - 10].to_vec()),
            ("padded.db", [&wrong_value[..], &[0; 480]].concat()),
            ("filled.db", [&wrong_value[..], &[0xff; 480]].concat()),
            ("value.db", wrong_value),
            ("page.db", wrong_page),
            ("crlf.db", lines.join(&b"\r\n"[..])),
            ("twice.db.gz", gzip(&gzip(&good))),
        ] {
            fs::write(self.path(name), content).unwrap();
        }
    }
}

fn assert_reports(finished: &Finished, text: &str) {
    let count = finished.stderr_text().matches(text).count();
    assert_eq!(count, 1, "{text}: {finished}");
}

#[test]
#[ignore = "slow: many cases"]
fn each_command_reports_each_kind_of_damage() {
    let scene = Scene::new(&newest());
    scene.crash();
    scene.damage_snapshot();
    scene.copy("crashed/member", "member.old");
    scene.start("").signal(Signal::TERM);
    scene.copy("data", "stopped");
    let _etcd = scene.start("");
    scene.run("del app/a").expect(0);
    for command in [
        "get app/ --prefix --from FILE",
        "count app/ --prefix --from FILE",
        "ls --from FILE",
        "tree --from FILE",
        "du --from FILE",
        "export keys.jsonl --yes --from FILE",
        "diff FILE",
        "import FILE --dry-run",
        "undelete app/ --prefix --dry-run --from FILE",
        "auth export --from FILE",
        "space --from FILE",
        "kube get pods --from FILE",
        "kube log pods --from FILE",
        "kube check --from FILE",
        "snapshot status FILE",
        "snapshot restore FILE --data-dir restored",
    ] {
        let run = |file: &str| {
            let _ = fs::remove_dir_all(scene.path("restored"));
            let mut line = command.replace("FILE", file);
            if command.contains("restore") && scene.path(file).is_dir() {
                line.push_str(" --skip-hash-check --force");
            }
            scene.run(&line)
        };
        let intact = run("good.db");
        assert_ne!(intact.code, 2, "{intact}");
        for finished in [&intact, &run("stopped")] {
            assert!(!finished.stderr_text().contains("warning"), "{finished}");
        }
        for (file, warning) in [
            ("crashed", "2 entries behind the log"),
            ("crashed/member", "2 entries behind the log"),
            ("member.old", "2 entries behind the log"),
            ("before.db", "54 extra bytes before the snapshot ('Defaulted"),
            ("after.db", "21 extra bytes after the snapshot ('pod"),
            ("both.db.gz", "), and 21 extra bytes after"),
        ] {
            let is_copy = command.starts_with("export") || command.starts_with("import");
            let code = if is_copy && warning.ends_with("behind the log") { 6 } else { intact.code };
            assert_reports(&run(file).expect(code), warning);
        }
        for (file, reason) in [
            ("value.db", "checksum"),
            ("value-before.db", "checksum"),
            ("value-after.db", "checksum"),
            ("page.db", "page"),
            ("crlf.db", "line endings were converted"),
            ("twice.db.gz", "compressed twice"),
        ] {
            // Users and roles are on other pages than the keys.
            if file == "page.db" && command.starts_with("auth") {
                continue;
            }
            let failed = run(file).expect(6);
            assert!(failed.to_string().to_lowercase().contains(reason), "{failed}");
        }
    }
    scene.run("get app/a --from value.db").expect(6);
}

#[test]
fn export_of_a_revision_in_the_database_ignores_later_writes_in_the_log() {
    let scene = Scene::new(&newest());
    scene.crash();
    let exported = scene.run("export --from crashed --rev 2").expect(0);
    assert!(exported.stdout_text().contains(r#""value":"old""#), "{exported}");
    scene.run("export --from crashed --rev 0").expect(6);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn warning_for_a_crashed_member_names_a_command_that_gets_its_writes() {
    for version in every_version() {
        let scene = Scene::new(&version);
        scene.crash();
        let exported = scene.run("export keys.jsonl --from crashed -q").expect(6);
        assert!(fs::read_to_string(scene.path("keys.jsonl")).unwrap().contains("app/large"));
        assert_reports(&exported, "2 entries behind the log");
        let command = exported.stderr_text().split('`').nth(1).unwrap();
        let command = command.strip_prefix("etcdtool ").unwrap();
        scene.run_with_etcd(command).expect(0);
        let complete = words(command).nth(3).unwrap();
        let late = format!("get app/late --raw --from {complete}");
        let late = scene.run(&late).expect(0);
        assert_eq!(late.stdout_text(), "new");

        std::os::unix::fs::symlink("crashed/member/snap/db", scene.path("link.db")).unwrap();
        let linked = scene.run("count --from link.db").expect(0);
        assert_reports(&linked, "2 entries behind the log");

        // etcd 3.4 does not save its applied index after a request that changes no key.
        let etcd = scene.start("");
        scene.run("import crashed --prefix app/a").expect(6);
        assert_eq!(scene.run("get app/a --raw").expect(0).stdout_text(), "old");
        scene.run("put app/last new").expect(0);
        assert_eq!(scene.run("count --from data").expect(0).stderr_text(), "");
        scene.run("lease grant 600").expect(0);
        etcd.signal(Signal::TERM);
        let stopped = scene.run("count --from data").expect(0);
        let stderr = stopped.stderr_text();
        let is_doubt = !version.at_least(&[3, 5]) && stderr.contains("if the member crashed");
        assert!(stderr.is_empty() || is_doubt, "{stopped}");
    }
}

#[test]
fn check_salvage_and_etcdutl_name_the_damage_of_a_snapshot() {
    let scene = Scene::new(&newest());
    scene.crash();
    scene.damage_snapshot();
    for (file, checksum, damage) in [
        ("before.db", "correct", "Defaulted container"),
        ("after.db", "correct", "21 extra bytes after"),
        ("value-after.db", "wrong", "21 extra bytes after"),
        ("padded.db", "missing", "checksum that does not match"),
        ("filled.db", "missing", "checksum that does not match"),
        ("crlf.db", "missing", "line endings were converted"),
        ("twice.db.gz", "missing", "compressed twice"),
    ] {
        let checked = scene.run(&format!("snapshot check {file} -o json"));
        let checked = checked.expect(6).json();
        assert_eq!(checked["checksum"], checksum, "{checked}");
        assert!(checked["damage"].to_string().contains(damage), "{checked}");
    }

    let salvage = |file: &str| {
        let line = format!("snapshot salvage {file} keys.jsonl --yes -o json");
        let salvaged = scene.run(&line).expect(0);
        check("snapshot-salvage", &salvaged.json());
        assert_eq!(salvaged.json()["keys"], 2);
        salvaged
    };
    let intact = salvage("both.db.gz");
    assert_reports(&intact, "extra bytes before");
    assert_eq!(intact.json()["checksum"], "correct");
    assert_eq!(intact.json()["lost_changes"], 0);
    let changed = salvage("value.db");
    assert_reports(&changed, "values may be damaged");
    assert_eq!(changed.json()["checksum"], "wrong");
    assert_eq!(changed.json()["lost_changes"], Value::Null);
    assert_reports(&salvage("cut.db"), "ends in the middle of its checksum");
    assert_eq!(salvage("padded.db").json()["lost_changes"], Value::Null);
    let cut = scene.run("count --from cut.db").expect(0);
    assert_reports(&cut, "ends in the middle of its checksum");
    let padded = scene.run("count --from padded.db").expect(0);
    assert_reports(&padded, "values may be damaged");
    let forced = scene.run("snapshot restore value.db --data-dir forced --skip-hash-check -q");
    assert_reports(&forced.expect(0), "values may be damaged");
    let unverified = scene.run("snapshot salvage crashed keys.jsonl --yes");
    assert_reports(&unverified.expect(0), "has no checksum");

    for (arguments, reason) in [
        ("page.db", "is damaged"),
        ("page.db --skip-hash-check", "is damaged"),
        ("before.db", "is damaged"),
        ("after.db", "snapshot missing hash"),
    ] {
        let line = format!("snapshot restore {arguments} --data-dir new");
        let restore = tool_as("etcdutl", words(&line)).in_folder(&scene.path(""));
        assert_reports(&restore.run().expect(1), reason);
        assert!(!scene.path("new").exists());
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn copy_of_member_is_read_but_not_changed() {
    let scene = Scene::new(&newest());
    scene.crash();
    scene.copy("data/member", "data/member.old");
    let data = scene.path("data").canonicalize().unwrap();
    for directory in ["data/member", "data/member.old"] {
        let run = |line: &str| scene.run(&line.replace("DIR", directory));
        let value = run("get app/a --raw --from DIR").expect(0);
        assert_eq!(value.stdout_text(), "old");
        let history = run("history app/a --wal DIR").expect(0);
        assert!(history.stdout_text().contains("new"), "{history}");
        let checked = run("snapshot check DIR -o json").expect(0).json();
        assert_eq!(checked["missing_entries"], 2);
        for line in [
            "defrag --data-dir DIR",
            "migrate --data-dir DIR --target-version 3.6",
            "member recover DIR --in-place --yes",
            "snapshot restore good.db --data-dir DIR --in-place",
        ] {
            assert_reports(&run(line).expect(2), &format!("pass {}", data.display()));
        }
    }
    fs::remove_file(scene.path("data/member/snap/db")).unwrap();
    let history = scene.run("history app/a --wal data/member").expect(0);
    assert!(history.stdout_text().contains("new"), "{history}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn only_member_with_an_old_database_is_recovered_with_all_keys() {
    let scene = Scene::new(&newest());
    let etcd = scene.start("");
    scene.run("put early 1").expect(0);
    etcd.signal(Signal::TERM);
    scene.copy("data/member/snap/db", "early.db");
    let etcd = scene.start("--snapshot-count 5");
    for number in 0..12 {
        scene.run(&format!("put k{number} 1")).expect(0);
    }
    etcd.signal(Signal::TERM);
    let recover = "member recover data --in-place --yes";
    assert_reports(&scene.run_with_etcd(recover).expect(5), "does not need to be recovered");

    // The disk loses the later writes to the database.
    scene.copy("early.db", "data/member/snap/db");
    let diagnosis = offline_line("diagnose --data-dir data").in_folder(&scene.path(""));
    let diagnosis = diagnosis.env("ETCDTOOL_ENDPOINTS", &scene.url).run();
    let (advice, _) = diagnosis.stdout_text().split_once("restore a backup").unwrap();
    assert!(advice.contains("member recover /"), "{diagnosis}");
    assert_reports(&scene.run_with_etcd(recover).expect(0), "the database is older");
    let _etcd = scene.start("");
    assert_eq!(scene.run("count").expect(0).stdout_text().trim(), "13");
}

/// etcd 3.4 can end with an empty transaction, after which its database looks like a snapshot.
#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn outdated_checksum_in_a_member_is_no_damage() {
    let scene = Scene::new(&newest_since(&[3, 5]));
    let etcd = scene.start("");
    scene.run("put early 1").expect(0);
    scene.run("snapshot save good.db").expect(0);
    scene.run("put late 1").expect(0);
    etcd.signal(Signal::TERM);
    // This is how a member's database ends if the member was started on a copy of a snapshot.
    let snapshot = fs::read(scene.path("good.db")).unwrap();
    let mut database = fs::read(scene.path("data/member/snap/db")).unwrap();
    database.extend(snapshot.last_chunk::<32>().unwrap());
    fs::write(scene.path("data/member/snap/db"), &database).unwrap();
    let counted = scene.run("count --from data").expect(0);
    assert_eq!(counted.stdout_text().trim(), "2");
    assert_eq!(counted.stderr_text(), "");

    // etcd has not yet run on this copy, so its checksum still counts.
    let mut damaged = snapshot;
    let key = memchr::memmem::find(&damaged, b"early").unwrap();
    damaged[key] = b'E';
    fs::write(scene.path("data/member/snap/db"), damaged).unwrap();
    assert_reports(&scene.run("count --from data").expect(6), "checksum");
}
