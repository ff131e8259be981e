//! `hashkv`, `defrag --data-dir` and `migrate`: commands for the files of stopped members.

use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use etcd_files::{Database, Edit};

use super::{Folder, SERVERS, restore, save};
use crate::conventions::schema::check;
use crate::support::{
    Cluster, EtcdLine, Finished, Running, Version, every_version, free_url, installed, offline,
    run, wait_for, words,
};

fn work_on(line: &str, path: &Path, flags: &str) -> Finished {
    let path = path.to_str().unwrap();
    offline(words(line).chain([path]).chain(words(flags))).run()
}

/// Starts etcd on a data directory; returns the URL for clients.
fn start(version: &Version, data: &Path) -> (Running, String) {
    let url = free_url();
    let etcd = EtcdLine::new(version, data, &url).program().env("ETCD_VERIFY", "all");
    (Running::start(etcd), url)
}

#[test]
fn hash_of_a_file_is_that_of_the_member() {
    for version in every_version() {
        // Other tests compact the shared servers.
        let server = &Cluster::start(&version, 1, &[]);
        for line in ["put hashed old", "put hashed new", "put gone x", "del gone"] {
            run(server, line).expect(0);
        }
        let folder = Folder::new();
        let file = folder.path("backup.db");
        let compare = || {
            let hashes = run(server, "endpoint hashkv -o json").expect(0).json();
            save(server, &file, "").run().expect(0);
            let before = std::fs::read(&file).unwrap();
            let theirs = &hashes["endpoints"][0]["hash"];
            let ours = work_on("hashkv", &file, "-o json").expect(0).json();
            assert_eq!(std::fs::read(&file).unwrap(), before);
            check("hashkv", &ours);
            for field in ["hash_revision", "hash", "compact_revision"] {
                assert_eq!(ours[field], theirs[field], "{field}: {ours} {theirs}");
            }
            ours["revision"].as_i64().unwrap()
        };
        let revision = compare();
        run(server, &format!("compaction {} --physical", revision - 1)).expect(0);
        run(server, "put hashed newest").expect(0);
        let latest = compare();
        work_on("hashkv", &file, &format!("--rev {}", revision - 2)).expect(2);
        work_on("hashkv", &file, &format!("--rev {}", revision - 1)).expect(0);
        work_on("hashkv", &file, &format!("--rev {}", latest + 1)).expect(2);
    }
}

#[test]
fn defragmented_member_starts_with_all_data() {
    SERVERS.each(|server| {
        let folder = Folder::new();
        let (file, data) = (folder.path("backup.db"), folder.path("data"));
        let value = "x".repeat(100_000);
        for number in 0..20 {
            run(server, &format!("put defragmented/{} {value}", number % 2)).expect(0);
        }
        let revision = run(server, "get defragmented/1 -o json").expect(0).json();
        let revision = revision["header"]["revision"].as_i64().unwrap();
        run(server, &format!("compaction {revision} --physical")).expect(0);
        run(server, "put defragmented/last kept").expect(0);
        save(server, &file, "").run().expect(0);
        restore(&server.version, &file, &data);

        let status = || {
            let status = work_on("snapshot status", &data, "-o json");
            status.expect(0).json()
        };
        let before = status();
        let leftover = data.join("member/snap/db.tmp.123");
        std::fs::write(&leftover, "of a killed process").unwrap();
        let done = work_on("defrag --data-dir", &data, "-o json").expect(0).json();
        assert!(!leftover.exists());
        check("defrag-data-dir", &done);
        let after = status();
        for field in ["hash", "revision", "keys", "changes", "leases", "members"] {
            assert_eq!(before[field], after[field], "{field}");
        }
        let size = data.join("member/snap/db").metadata().unwrap().len();
        assert_eq!(done["db_size_after"], size);
        assert!(size * 2 < before["size"].as_u64().unwrap(), "{before}");
        assert_eq!(after["size_in_use"], size);

        let (_etcd, url) = start(&server.version, &data);
        let get = format!("get defragmented/last --raw --endpoints {url}");
        wait_for("the defragmented member", || run(server, &get).stdout == b"kept");
        let refused = work_on("defrag --data-dir", &data, "").expect(1);
        assert!(refused.stderr_text().contains("is in use"), "{refused}");
        run(server, &format!("put defragmented/last x --endpoints {url}")).expect(0);
    });
}

/// Sets what `etcdtool downgrade enable` changes in the database of a member.
pub(super) fn set_cluster_version(data: &Path, version: &str) {
    let path = data.join("member/snap/db");
    let content = std::fs::read(&path).unwrap();
    let mut edit = Edit::new(&Database::parse(&content).unwrap()).unwrap();
    edit.update("cluster", |cluster| {
        cluster.insert(b"clusterVersion".to_vec(), version.into());
    })
    .unwrap();
    let file = std::fs::File::options().write(true).open(path).unwrap();
    edit.write(&file).unwrap();
}

/// Adds a record of which only the first part is on the disk, as a crash leaves it.
pub(super) fn interrupt_last_record(path: &Path) {
    let content = std::fs::read(path).unwrap();
    let end = content.iter().rposition(|byte| *byte != 0).unwrap();
    let file = std::fs::File::options().write(true).open(path).unwrap();
    let end = (end as u64 + 1).next_multiple_of(8);
    file.write_all_at(&4000_u64.to_le_bytes(), end).unwrap();
    file.write_all_at(&[8; 100], end + 8).unwrap();
}

/// Migrates a data directory of etcd 3.7 to 3.6, after the mistakes that prevent that.
fn migrated(folder: &Folder) -> PathBuf {
    let newest = installed(&[3, 7]);
    let (file, data) = (folder.path("backup.db"), folder.path("data"));
    let server = &Cluster::start(&newest, 1, &[]);
    run(server, "put migrated yes").expect(0);
    save(server, &file, "").run().expect(0);
    restore(&newest, &file, &data);
    let migrate = |target: &str| {
        let flags = format!("--target-version {target} -o json");
        work_on("migrate --data-dir", &data, &flags)
    };
    let refused = migrate("3.6").expect(1);
    assert!(refused.stderr_text().contains("downgrade enable 3.6"), "{refused}");
    set_cluster_version(&data, "3.6.0");
    for target in ["3", "3.x", "3.6.0", "3.4", "3.8", "4.0"] {
        migrate(target).expect(2);
    }
    let log = data.join("member/wal");
    interrupt_last_record(&log.read_dir().unwrap().next().unwrap().unwrap().path());
    let moved = folder.path("wal");
    std::fs::rename(&log, &moved).unwrap();
    let missing = migrate("3.6").expect(2);
    assert!(missing.stderr_text().contains("--wal-dir"), "{missing}");
    let flags = format!("--target-version 3.6 -o json --wal-dir {}", moved.display());
    let migrated = work_on("migrate --data-dir", &data, &flags);
    let migrated = migrated.expect(0).json();
    std::fs::rename(&moved, &log).unwrap();
    check("migrate", &migrated);
    assert_eq!(migrated["version_before"], "3.7");
    let status = work_on("snapshot status", &data, "-o json").expect(0).json();
    assert_eq!(status["storage_version"], "3.6.0");
    assert_eq!(migrate("3.6").expect(0).json()["version_before"], "3.6");
    data
}

#[test]
#[ignore = "needs: etcd 3.7"]
fn migration_lowers_the_storage_version() {
    migrated(&Folder::new());
}

#[test]
#[ignore = "full: older etcd"]
fn migrated_member_starts_with_the_previous_version() {
    let (older, folder) = (installed(&[3, 6]), Folder::new());
    let data = migrated(&folder);
    let (_etcd, url) = start(&older, &data);
    let get = || offline(["get", "migrated", "--raw", "--endpoints", &url]).run();
    wait_for("the older version", || get().stdout == b"yes");
    let refused = work_on("migrate --data-dir", &data, "--target-version 3.7").expect(1);
    assert!(refused.stderr_text().contains("is in use"), "{refused}");
}

#[test]
fn damaged_or_missing_database_is_not_defragmented() {
    let folder = Folder::new();
    let data = folder.path("data");
    let missing = work_on("defrag --data-dir", &data, "").expect(2);
    assert!(missing.stderr_text().contains("does not exist"), "{missing}");
    let database = data.join("member/snap/db");
    std::fs::create_dir_all(database.parent().unwrap()).unwrap();
    std::fs::write(&database, [7; 100_000]).unwrap();
    let damaged = work_on("defrag --data-dir", &data, "").expect(6);
    assert!(damaged.stderr_text().contains("it was not changed"), "{damaged}");
    assert_eq!(std::fs::read(&database).unwrap(), [7; 100_000]);
    let names = database.parent().unwrap().read_dir().unwrap();
    assert_eq!(names.count(), 1);
    work_on("defrag --cluster --data-dir", &data, "").expect(2);
}
