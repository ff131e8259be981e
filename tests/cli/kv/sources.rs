//! Each command that reads an earlier state, with each source of one.

use std::fs;
use std::path::Path;

use crate::recovery::Logged;
use crate::support::{newest, put};

const KEY: &str = "/registry/configmaps/shop/a";
const PREFIX: &str = "/registry/configmaps/";

/// The values of the key: in another cluster, in the backup, and in that with a changed byte.
const FOREIGN: &str = "of-others";
const SAVED: &str = "as-saved";
const CHANGED: &str = "as-sXved";

/// The flags of each source. `REVISION` stands for the backup's revision.
const SOURCES: [&str; 7] = [
    "--rev REVISION",
    "--from intact.db",
    "--from changed.db",
    "--at 2100-01-01 --backups intact",
    "--at 2100-01-01 --backups changed",
    "--at 2100-01-01 --backups foreign",
    "--from m1 --wal",
];

/// What a command does with a source.
#[derive(Clone, Copy, Debug)]
enum Expected {
    /// It shows the value of the backup.
    Saved,
    /// It shows the value of the other cluster, with a warning.
    Foreign,
    /// It refuses the backup of the other cluster.
    Refused,
    /// It refuses the backup for its checksum.
    Damaged,
    /// The command has no such source.
    Usage,
}

use Expected::{Damaged, Foreign, Refused, Saved, Usage};

const SHOWN: [Expected; 7] = [Saved, Saved, Damaged, Saved, Damaged, Foreign, Usage];
const REVERTED: [Expected; 7] = [Saved, Saved, Damaged, Saved, Damaged, Refused, Usage];
const WRITTEN: [Expected; 7] = [Saved, Saved, Damaged, Saved, Damaged, Foreign, Saved];

/// The command, the text that shows the key if the output has no values, and the result for each of
/// [`SOURCES`].
#[rustfmt::skip]
const COMMANDS: &[(&str, Option<&str>, [Expected; 7])] = &[
    ("get KEY",                         None,          SHOWN),
    ("kube get cm/a -n shop",           None,          SHOWN),
    ("get PREFIX --prefix",             None,          SHOWN),
    ("export --prefix PREFIX",          None,          SHOWN),
    ("kube get cm -A -o yaml",          None,          SHOWN),
    ("count PREFIX --prefix",           Some("1"),     SHOWN),
    ("ls PREFIX",                       Some("shop/"), SHOWN),
    ("tree PREFIX",                     Some("shop"),  SHOWN),
    ("du PREFIX",                       Some("shop/"), SHOWN),
    ("revert KEY --dry-run --values",   None,          REVERTED),
    ("undelete KEY --dry-run --values", None,          WRITTEN),
    ("kube restore cm/a -n shop",       None,          WRITTEN),
];

/// Commands with a notation of their own: the line, its exit code, a text of its output, and a text
/// that it lacks.
#[rustfmt::skip]
const OTHERS: &[(&str, i32, &str, &str)] = &[
    ("diff rev=REVISION --values",                      5, SAVED, CHANGED),
    ("diff intact.db --values",                         5, SAVED, CHANGED),
    ("diff changed.db --values",                        6, WRONG, CHANGED),
    ("diff --at 2100-01-01 --backups intact --values",  5, SAVED, CHANGED),
    ("diff --at 2100-01-01 --backups changed --values", 6, WRONG, CHANGED),
    ("diff --at 2100-01-01 --backups foreign --values", 5, OTHER, SAVED),
    ("history PREFIX --prefix --backups intact",        0, SAVED, CHANGED),
    ("history PREFIX --prefix --backups changed",       6, WRONG, CHANGED),
    ("get KEY --rev REVISION --backups missing",        0, SAVED, CHANGED),
    ("history KEY --backups changed",                   6, WRONG, CHANGED),
    ("history PREFIX --prefix --backups foreign",       0, OTHER, SAVED),
    ("history PREFIX --prefix --from m1 --wal",         0, SAVED, CHANGED),
    ("kube log cm/a -n shop --backups changed",         6, WRONG, CHANGED),
    ("kube log cm/a -n shop --backups foreign",         0, "1 backup from other clusters", FOREIGN),
    ("kube log cm/a -n shop --backups unlisted",        0, FOREIGN, "leaving out"),
    ("kube log cm/a -n shop --backups unlisted",        0, FOREIGN, "skipping"),
];

const WRONG: &str = "the checksum is wrong";
const OTHER: &str = "the backups belong to cluster 1,";

fn object(value: &str) -> String {
    format!(
        r#"{{"apiVersion":"v1","kind":"ConfigMap","metadata":{{"name":"a","namespace":"shop"}},"data":{{"v":"{value}"}}}}"#
    )
}

/// Makes the sources, and then deletes the key. Returns the revision of the backup.
fn prepare(member: &Logged) -> i64 {
    for directory in ["intact", "changed", "foreign", "unlisted"] {
        fs::create_dir(member.path(directory)).unwrap();
    }
    let back_up = |directory: &str| {
        let created = member.run(&format!("backup create {directory} -o json"));
        created.json()["name"].as_str().unwrap().to_owned()
    };
    let file =
        |directory: &str, name: &str, end: &str| member.path(&format!("{directory}/{name}.{end}"));

    put(&member.server, KEY, &object(FOREIGN));
    let name = back_up("foreign");
    fs::copy(file("foreign", &name, "db"), member.path("unlisted/etcd-snapshot-1")).unwrap();
    let other = format!("{}-1", name.rsplit_once('-').unwrap().0);
    for end in ["db", "json"] {
        fs::rename(file("foreign", &name, end), file("foreign", &other, end)).unwrap();
    }

    let revision = put(&member.server, KEY, &object(SAVED));
    member.run(&format!("compaction {revision} --physical --yes"));
    let name = back_up("intact");
    fs::copy(file("intact", &name, "db"), member.path("intact.db")).unwrap();
    fs::copy(file("intact", &name, "json"), file("changed", &name, "json")).unwrap();
    for changed in [member.path("changed.db"), file("changed", &name, "db")] {
        change_value(&member.path("intact.db"), &changed);
    }
    member.run(&format!("del {KEY}"));
    member.flush();
    revision
}

fn change_value(intact: &Path, changed: &Path) {
    let mut bytes = fs::read(intact).unwrap();
    // Free pages can have the value, too.
    for place in Vec::from_iter(memchr::memmem::find_iter(&bytes, SAVED)) {
        bytes[place..][..SAVED.len()].copy_from_slice(CHANGED.as_bytes());
    }
    fs::write(changed, bytes).unwrap();
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn each_command_has_each_source_with_the_checks_of_its_purpose() {
    let member = Logged::start(&newest());
    let revision = prepare(&member).to_string();
    let mut wrong = Vec::new();
    let mut check = |line: &str, code: i32, texts: &[&str], lacking: &str| {
        let line = line.replace("KEY", KEY).replace("PREFIX", PREFIX);
        let finished = member.tool(&line.replace("REVISION", &revision)).run();
        let output = [finished.stdout_text(), finished.stderr_text()].concat();
        let has_texts = texts.iter().all(|text| output.contains(text));
        if finished.code != code || !has_texts || output.contains(lacking) {
            wrong.push(format!("expected {code} and {texts:?}: {finished}"));
        }
    };
    for (command, shown, results) in COMMANDS {
        for (source, expected) in SOURCES.iter().zip(results) {
            let line = format!("{command} {source}");
            match expected {
                Saved => check(&line, 0, &[shown.unwrap_or(SAVED)], FOREIGN),
                Refused => check(&line, 5, &[OTHER], FOREIGN),
                Foreign => check(&line, 0, &[shown.unwrap_or(FOREIGN), OTHER], SAVED),
                Damaged => check(&line, 6, &[WRONG], CHANGED),
                Usage => check(&line, 2, &["--wal"], SAVED),
            }
        }
    }
    for (line, code, text, lacking) in OTHERS {
        check(line, *code, &[text], lacking);
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
