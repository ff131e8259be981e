//! Where a replay ends, and logs that do not continue a backup.

use std::fs;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use super::{Logged, assert_ends};
use crate::support::{Members, Program, newest, put, write_large};

/// Copies the data directory.
fn copy(logged: &Logged, name: &str) {
    let copy = Program::new("cp", ["-a", "m1", name]);
    copy.in_folder(&logged.path("")).run().expect(0);
}

/// The files of the log in a data directory, the oldest first.
fn log_files(logged: &Logged, name: &str) -> Vec<PathBuf> {
    let files = logged.path(name).join("member/wal").read_dir().unwrap();
    let mut files: Vec<_> = files.map(|file| file.unwrap().path()).collect();
    files.retain(|file| file.extension().is_some_and(|it| it == "wal"));
    files.sort();
    files
}

/// Changes the first byte of a text in a file.
fn damage(path: &Path, text: &[u8]) {
    let content = fs::read(path).unwrap();
    let place = content.windows(text.len()).position(|it| it == text);
    let file = fs::OpenOptions::new().write(true).open(path).unwrap();
    file.write_at(b"#", place.unwrap() as u64).unwrap();
}

#[test]
#[ignore = "slow: many cases"]
fn a_damaged_log_is_refused_with_the_entry_that_works() {
    let logged = Logged::start(&newest());
    put(&logged.server, "k", "first");
    logged.run("snapshot save old.db");
    put(&logged.server, "k", "second");
    let good = put(&logged.server, "k", "third");
    let last = put(&logged.server, "k", "fourth");
    logged.flush();
    let index = logged.changes("k")[2]["index"].as_u64().unwrap();

    copy(&logged, "damaged");
    damage(&log_files(&logged, "damaged")[0], b"fourth");
    let hint = format!("--until-index {index}");
    let texts = ["wrong checksum", &hint];
    assert_ends(logged.replay("old.db new.db --wal damaged"), 6, &texts);
    assert_ends(logged.tool("undelete k --from damaged --wal").run(), 6, &texts);
    let history = logged.tool("history k --from damaged --wal").run();
    assert!(assert_ends(history, 6, &texts[..1]).stdout_text().contains("second"));
    assert!(!logged.path("new.db").exists());
    let replayed = logged.replay(&format!("old.db new.db --wal damaged {hint} -o json"));
    assert_eq!(replayed.expect(0).json()["revision"], good);

    copy(&logged, "differing");
    let database = logged.path("differing/member/snap/db");
    // Free pages have earlier copies of the value.
    while fs::read(&database).unwrap().windows(6).any(|it| it == b"fourth") {
        damage(&database, b"fourth");
    }
    let replayed = logged.replay("old.db other.db --wal differing");
    assert_ends(replayed, 6, &[&format!("in revision {last}"), "--wal differing/member/wal"]);
    assert!(!logged.path("other.db").exists());
    let replayed = logged.replay("old.db other.db --wal differing/member/wal");
    assert_ends(replayed, 0, &["could not verify"]);

    for (line, code, text) in [
        ("old.db x.db --wal m1 --until-rev 1", 5, "use an earlier snapshot"),
        ("old.db x.db --wal m1 --until-rev 99", 4, &format!("--until-rev {last} ")),
        ("old.db x.db --wal m1 --until-index 99", 4, "the write-ahead log has entries 1 to"),
        ("old.db x.db --wal .", 2, "there is no log"),
        ("old.db old.db --wal m1", 2, "this command reads from it"),
    ] {
        assert_ends(logged.replay(line), code, &[text]);
    }
}

#[test]
#[ignore = "slow: size"]
fn a_log_that_begins_after_the_backup_is_refused() {
    let logged = Logged::start(&newest());
    logged.run("snapshot save old.db");
    while log_files(&logged, "m1").len() < 2 {
        write_large(&logged.server, "large");
    }
    put(&logged.server, "k", "first");
    logged.run("snapshot save recent.db");
    let last = put(&logged.server, "k", "second");
    logged.flush();
    // Both files are replayed.
    let replayed = logged.replay("old.db new.db --wal m1 -o json").expect(0).json();
    assert!(replayed["revision"] == last && replayed["verified"] == true, "{replayed}");

    let files = log_files(&logged, "m1");
    damage(&files[0], b"large");
    logged.replay("recent.db new.db --wal m1").expect(0);
    fs::remove_file(&files[0]).unwrap();
    let texts = ["does not continue the snapshot", "nothing after revision 1 can be replayed"];
    assert_ends(logged.replay("old.db new.db --wal m1"), 5, &texts);
    let undelete = logged.tool("undelete large10 --from m1 --wal --until-index 1").run();
    assert_ends(undelete, 4, &["the write-ahead log has no entry 1"]);
}

#[test]
#[ignore = "slow: many cases"]
fn a_compacted_result_needs_evidence_for_each_key_of_the_backup() {
    let logged = Logged::start(&newest());
    put(&logged.server, "kept", "value");
    let expected = put(&logged.server, "expected", "value");
    put(&logged.server, "unconfirmed", "value");
    let start = logged.mark();
    logged.run("snapshot save early.db");
    put(&logged.server, "logged", "value");
    logged.run("snapshot save base.db");
    let with_key = logged.mark();
    logged.run("del unconfirmed");
    let without_key = logged.mark();
    let deletion = format!("mod(\"expected\") = \"{expected}\"\n\ndel expected\n\n\n");
    logged.tool("txn").stdin(deletion).run().expect(0);
    logged.run("del logged");
    logged.mark();
    logged.run("compaction --latest --physical");
    logged.mark();
    logged.copy_log("cut", start);
    let is_verified = |backup: &str, log: &str, index: u64, texts: &[&str]| {
        let line = format!("{backup} new.db --wal {log} --until-index {index} -o json");
        assert_ends(logged.replay(&line), 0, texts).json()["verified"] == true
    };
    assert!(is_verified("base.db", "cut", without_key, &[]));
    assert!(is_verified("base.db", "m1", with_key, &[]));
    let texts = ["could not verify", "1 key in the snapshot (first 'unconfirmed')"];
    assert!(!is_verified("base.db", "cut", with_key, &texts));
    let texts = ["could not verify", "confirms that it continues the snapshot"];
    assert!(!is_verified("early.db", "cut", without_key, &texts));
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn a_log_of_another_cluster_is_refused() {
    let logged = Logged::start(&newest());
    logged.run("snapshot save ours.db");
    let mut other = Members::start(&newest(), 1, &[]);
    let (backup, data_dir) = (logged.path("other.db"), other.folder().join("m1"));
    other.tool(["put", "k", "old"]).run().expect(0);
    other.tool(["snapshot", "save", backup.to_str().unwrap()]).run().expect(0);
    let replay = |backup| logged.replay(&format!("{backup} new.db --wal {}", data_dir.display()));
    assert_ends(replay("ours.db"), 5, &["is not in the snapshot"]);

    // With the same flags, a new cluster has the same IDs.
    other.kill(0);
    fs::remove_dir_all(&data_dir).unwrap();
    other.start_one(0, &newest(), &[]);
    for value in ["new", "newer"] {
        other.tool(["put", "k", value, "--wait-for-server", "60s"]).run().expect(0);
    }
    other.stop(0);
    assert_ends(replay("other.db"), 5, &["has different changes in the snapshot"]);
}

#[test]
#[ignore = "slow: many cases"]
fn a_revision_is_found_among_requests_that_make_none() {
    let logged = Logged::start(&newest());
    logged.run("snapshot save old.db");
    let delete_nothing = || (0..5).for_each(|_| drop(logged.run("del missing")));
    delete_nothing();
    let revision = put(&logged.server, "k", "value");
    delete_nothing();
    put(&logged.server, "later", "value");
    logged.flush();
    let line = format!("old.db new.db --wal m1 --until-rev {revision} -o json");
    let replayed = logged.replay(&line).expect(0).json();
    assert_eq!(replayed["index"], logged.changes("k")[0]["index"]);
}
