//! `--from` with a directory of backups, or with a glob that matches several of them.

use std::fs;

use crate::conventions::schema::check;
use crate::recovery::Logged;
use crate::support::{newest, put, stderr_of};

/// Makes two backups in `b`, in which `k` is `old` and `new`. Returns their snapshots.
fn back_up(member: &Logged) -> [String; 2] {
    fs::create_dir(member.path("b")).unwrap();
    ["old", "new"].map(|value| {
        put(&member.server, "k", value);
        let created = member.run("backup create b -o json").json();
        format!("b/{}.db", created["name"].as_str().unwrap())
    })
}

#[test]
fn directory_means_its_newest_good_backup() {
    let member = Logged::start(&newest());
    let [older, newer] = back_up(&member);
    member.run("del k");
    assert!(stderr_of(member.tool("get k --from ."), 2).contains(". has no backups"));
    for command in ["get k", "ls", "export", "auth export", "space", "history k", "undelete k"] {
        let read = member.run(&format!("{command} --from b"));
        assert_eq!(read.stderr_text().matches(&format!("backup: {newer}")).count(), 1, "{read}");
    }
    assert_eq!(member.run("get k --raw").stdout_text(), "new");

    // A data directory keeps its meaning, also with backups in it.
    member.run("backup create m1");
    put(&member.server, "k", "live");
    member.flush();
    assert_eq!(member.run("get k --raw --from m1").stdout_text(), "live");

    fs::write(member.path(&newer), "cut").unwrap();
    let read = member.run("get k --raw --from b");
    assert_eq!(read.stdout_text(), "old");
    assert!(read.stderr_text().contains("skipping the newer"), "{read}");
    fs::remove_file(member.path(&older)).unwrap();
    assert!(stderr_of(member.tool("get k --from b"), 2).contains("b has no good backup"));
}

#[test]
fn glob_is_a_usage_error_and_destroys_no_backup() {
    let member = Logged::start(&newest());
    let [older, newer] = back_up(&member);
    let record = newer.replace(".db", ".json");
    member.run("snapshot save plain.db");
    for line in [
        format!("get k --from {older} {newer}"),
        format!("ls k --from {older} {newer}"),
        format!("export --from {older} {newer} --yes"),
        format!("export --from {older} plain.db"),
        format!("export --from {newer} {record}"),
        format!("auth export --from {older} {newer}"),
    ] {
        assert!(stderr_of(member.tool(&line), 2).contains("a glob probably"), "{line}");
    }
    let health = member.tool(&format!("health --save {record}"));
    assert!(stderr_of(health, 2).contains("it belongs to a backup"));
    let salvage = member.tool(&format!("snapshot salvage {older} {newer}"));
    assert!(stderr_of(salvage, 2).contains("it belongs to a backup"));
    assert_eq!(member.run("get k --raw --from b").stdout_text(), "new");

    member.run(&format!("snapshot save {older}"));
    fs::remove_file(member.path(&record)).unwrap();
    assert!(stderr_of(member.tool(&format!("export {newer}")), 2).contains("it is a snapshot"));
}

#[test]
fn name_of_a_damaged_or_missing_backup_selects_no_other_backup() {
    let member = Logged::start(&newest());
    let [older, newer] = back_up(&member);
    put(&member.server, "k", "piped");
    let piped = member.run("backup create b --pipe cat>/dev/null -o json").json();
    put(&member.server, "k", "live");
    let at = |file: &str| {
        format!("--backups b --at {}", file.trim_start_matches("b/").trim_end_matches(".db"))
    };
    let expect = |code| {
        for command in ["get k", "revert k", "undelete k", "diff"] {
            member.tool(&format!("{command} {}", at(&newer))).run().expect(code);
        }
    };
    fs::write(member.path(&newer), "cut").unwrap();
    expect(6);
    for file in [newer.clone(), newer.replace(".db", ".json")] {
        fs::remove_file(member.path(&file)).unwrap();
    }
    expect(4);

    let piped = at(piped["name"].as_str().unwrap());
    for (flags, value) in [(String::new(), "live"), (at(&older), "old"), (piped, "piped")] {
        assert_eq!(member.run(&format!("get k --raw {flags}")).stdout_text(), value);
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn history_of_a_snapshot_equals_that_of_its_cluster() {
    let member = Logged::start(&newest());
    for line in ["put a 1", "put b 1", "put a 2", "del a", "put a 3"] {
        member.run(line);
    }
    for compaction in [1, 4] {
        member.run(&format!("compaction {compaction} --physical --yes"));
        member.flush();
        for keys in ["a", "b", "a --prefix --rev 5 --diff", "missing"] {
            let live = member.run(&format!("history {keys} -o json")).json();
            let saved = member.run(&format!("history {keys} --from flushed.db -o json")).json();
            check("history", &saved);
            assert_eq!(saved["changes"], live["changes"], "{keys}");
            assert_eq!(saved["warnings"], live["warnings"], "{keys}");
        }
    }
}
