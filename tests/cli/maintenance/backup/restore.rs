//! `backup restore` chooses the backup, and `backup check` takes a single one.

use serde_json::Value;

use super::{SERVERS, copy, create, run};
use crate::conventions::schema::check;
use crate::maintenance::snapshot::Folder;
use crate::support::{Finished, offline_line};

const NAMES: [&str; 3] =
    ["etcd-20200101T000000Z-a", "etcd-20200102T000000Z-a", "etcd-20200103T000000Z-a"];

/// A folder with a backup for each of the names.
fn backups() -> Folder {
    let folder = Folder::new();
    let created = create(SERVERS.newest(), &folder, "-o json").run().expect(0).json();
    let made = created["name"].as_str().unwrap();
    NAMES.iter().for_each(|name| copy(&folder, made, name));
    for extension in ["db", "json"] {
        std::fs::remove_file(folder.path(&format!("{made}.{extension}"))).unwrap();
    }
    folder
}

fn restore(folder: &Folder, flags: &str) -> Finished {
    let target = Folder::new();
    let data = target.path("data");
    let restored =
        run("restore", folder, &format!("--data-dir {} -o json {flags}", data.display()));
    assert_eq!(data.exists(), restored.code == 0, "{restored}");
    restored
}

fn assert_restores(folder: &Folder, flags: &str, name: &str) -> String {
    let restored = restore(folder, flags).expect(0);
    check("snapshot-restore", &restored.json());
    assert!(restored.json()["file"].as_str().unwrap().contains(name), "{restored}");
    restored.stderr_text().to_owned()
}

#[test]
fn newest_good_backup_before_the_time_is_restored() {
    let folder = backups();
    assert_restores(&folder, "", NAMES[2]);
    assert_restores(&folder, "--at 2020-01-02T14:02", NAMES[1]);
    restore(&folder, "--at 2019-12-31").expect(4);

    let newest = folder.path(&format!("{}.db", NAMES[2]));
    let mut bytes = std::fs::read(&newest).unwrap();
    bytes[100] ^= 1;
    std::fs::write(&newest, bytes).unwrap();
    let damaged = restore(&folder, "").expect(6);
    assert!(damaged.stderr_text().contains("--at 2020-01-02T00:00:00Z"), "{damaged}");
    offline_line(&format!("backup check {}", newest.display())).run().expect(6);
    let warning = assert_restores(&folder, "", NAMES[1]);
    assert!(warning.contains(&format!("skipping the newer {}", NAMES[2])), "{warning}");
}

#[test]
fn other_clusters_and_timelines_are_not_restored_unnoticed() {
    let folder = backups();
    let path = folder.path(&format!("{}.json", NAMES[2]));
    let mut record: Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
    record["history"] = 1.into();
    std::fs::write(&path, record.to_string()).unwrap();
    let warning = assert_restores(&folder, "", NAMES[2]);
    assert!(warning.contains("--at 2020-01-02T00:00:00Z"), "{warning}");

    copy(&folder, NAMES[0], "etcd-20200104T000000Z-b");
    let refused = restore(&folder, "").expect(2);
    assert!(refused.stderr_text().contains("--cluster-id"), "{refused}");
    assert_restores(&folder, "--cluster-id a", NAMES[2]);
}

#[test]
fn check_takes_one_snapshot() {
    let folder = backups();
    let check = |file: &str| {
        let program = offline_line(&format!("backup check {file} -o json"));
        program.in_folder(&folder.path("")).run().expect(0).json()
    };
    let file = format!("{}.db", NAMES[0]);
    let checked = &check(&file)["backups"];
    assert!(checked[0]["name"] == NAMES[0] && checked[1].is_null(), "{checked}");
    std::fs::rename(folder.path(&file), folder.path("backup.db")).unwrap();
    crate::conventions::schema::check("snapshot-check", &check("backup.db"));
}

#[test]
fn backup_of_an_emptied_cluster_is_restored_only_by_choice() {
    let folder = backups();
    let set = |name: &str, timeline: u32, revision: i64| {
        let path = folder.path(&format!("{name}.json"));
        let mut record: Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
        (record["history"], record["revision"]) = (timeline.into(), revision.into());
        std::fs::write(&path, record.to_string()).unwrap();
    };
    // The cluster has started empty twice.
    set(NAMES[0], 0, 150);
    set(NAMES[1], 1, 1);
    set(NAMES[2], 2, 2);
    for flags in ["", "--yes", "--members a=http://a:1"] {
        let refused = restore(&folder, flags).expect(5);
        for name in [NAMES[0], NAMES[2]] {
            assert!(refused.stderr_text().contains(&format!("--at {name} ")), "{refused}");
        }
    }
    for name in [NAMES[0], NAMES[2]] {
        assert_restores(&folder, &format!("--at {name}"), name);
    }
    let warning = assert_restores(&folder, "--force", NAMES[2]);
    assert!(warning.contains("had reached 150"), "{warning}");

    set(NAMES[2], 2, 1_000_000_150);
    assert_restores(&folder, "", NAMES[2]);
}

#[test]
fn name_never_selects_another_backup() {
    let folder = backups();
    std::fs::write(folder.path(&format!("{}.db", NAMES[2])), "cut").unwrap();
    for flags in ["", "--force"] {
        restore(&folder, &format!("--at {} {flags}", NAMES[2])).expect(6);
    }
    restore(&folder, "--at etcd-20200104T000000Z-a").expect(4);
    assert_restores(&folder, &format!("--at {}", NAMES[1]), NAMES[1]);
}
