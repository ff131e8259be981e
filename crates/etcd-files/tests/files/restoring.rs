//! Changes of databases, and new data directories.

use std::assert_matches;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;

use etcd_files::{
    Backend, Database, EarlyCopy, Edit, Log, LogRecord, MappedFile, NewCluster, RaftSnapshot,
    Restore, RestoreError, Summary,
};
use fastrand::Rng;

use crate::build::{Builder, Entries, PAGE, record, snapshot};

fn entries(database: &Database<'_>, bucket: &str) -> Entries {
    let bucket = database.bucket(bucket).unwrap().unwrap();
    let entries = bucket.entries().map(|entry| {
        let (key, value) = entry.unwrap();
        (key.to_vec(), value.to_vec())
    });
    entries.collect()
}

#[test]
fn changes_are_written_and_the_rest_stays() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("db");
    let mut random = Rng::with_seed(4);
    for _ in 0..40 {
        let mut bucket = || -> Entries {
            let number = random.u32(0..300);
            let entry = |n: u32| (n.to_be_bytes().to_vec(), vec![7; n as usize % 90]);
            (0..number).map(entry).collect()
        };
        let mut expected = [bucket(), bucket(), bucket()];
        let buckets = [("a", expected[0].clone()), ("b", expected[1].clone())];
        let buckets = [&buckets[..], &[("key", expected[2].clone())]].concat();
        let mut file = Builder::with_fanout(random.usize(2..9)).build(&buckets);
        let end = file.len();
        // A live file has reserved space at its end.
        file.resize(end + random.usize(0..3) * PAGE, 0);
        fs::write(&path, &file).unwrap();

        let database = Database::parse(&file).unwrap();
        let mut edit = Edit::new(&database).unwrap();
        edit.update("a", |entries| {
            entries.retain(|key, _| key[3] % 2 == 0);
            entries.insert(b"new".to_vec(), vec![1; 3000]);
        })
        .unwrap();
        edit.append("key", b"\x01last", b"value").unwrap();
        edit.update("c", |entries| assert!(entries.is_empty())).unwrap();
        edit.write(&File::options().write(true).open(&path).unwrap()).unwrap();

        expected[0].retain(|(key, _)| key[3] % 2 == 0);
        expected[0].push((b"new".to_vec(), vec![1; 3000]));
        expected[2].push((b"\x01last".to_vec(), b"value".to_vec()));
        let file = fs::read(&path).unwrap();
        let changed = Database::parse(&file).unwrap();
        assert_eq!(changed.transaction(), database.transaction() + 1);
        for (name, expected) in ["a", "b", "key"].into_iter().zip(&expected) {
            assert_eq!(&entries(&changed, name), expected, "{name}");
        }
        assert!(entries(&changed, "c").is_empty());
        assert_eq!(changed.buckets().unwrap().len(), 4);
    }
}

/// A snapshot of a cluster with other members.
fn backup(folder: &Path) -> PathBuf {
    let key = |revision: i64| format!("key-{revision}").into_bytes();
    let records = (2..500).map(|revision| record(revision, &key(revision), Some(b"value")));
    let old = (b"1".to_vec(), br#"{"id":1,"peerURLs":["http://old:1"]}"#.to_vec());
    let removed = (b"2".to_vec(), b"removed".to_vec());
    let index = (b"consistent_index".to_vec(), 777_u64.to_be_bytes().to_vec());
    let database = Builder::with_fanout(10).build(&[
        ("auth", vec![(b"authEnabled".to_vec(), vec![1])]),
        ("key", records.collect()),
        ("members", vec![old]),
        ("members_removed", vec![removed]),
        ("meta", vec![index]),
    ]);
    let path = folder.join("backup.db");
    fs::write(&path, snapshot(database)).unwrap();
    path
}

fn cluster() -> NewCluster {
    let member = |name: &str, port| (name.to_owned(), vec![format!("http://127.0.0.1:{port}")]);
    let members = [member("m1", 23791), member("m2", 23793), member("m3", 23795)];
    NewCluster::new(members, "etcd-cluster").unwrap()
}

fn names(folder: &Path) -> Vec<String> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        names.push(path.file_name().unwrap().to_str().unwrap().to_owned());
        if path.is_dir() {
            names.extend(self::names(&path));
        }
    }
    names.sort();
    names
}

#[test]
fn restored_directory_belongs_to_the_new_cluster() {
    let folder = tempfile::tempdir().unwrap();
    let source = MappedFile::open(backup(folder.path())).unwrap();
    let cluster = cluster();
    // As etcdutl computes them.
    let ids: Vec<_> = cluster.members().iter().map(|it| format!("{:x}", it.id)).collect();
    assert_eq!(ids, ["54944d8e6137cb1d", "ac7c97ef0ec193b0", "ed2646efc84bb3df"]);
    let data_dir = folder.path().join("new/m1");
    let restore = Restore {
        cluster: &cluster,
        name: "m1",
        data_dir: &data_dir,
        wal_dir: None,
        skip_hash_check: false,
        bump_revision: 1000,
        disable_auth: true,
    };
    restore.run(&source, &AtomicBool::new(false)).unwrap();

    let file = fs::read(data_dir.join("member/snap/db")).unwrap();
    let backend = Backend::parse(&file).unwrap();
    let summary = Summary::read(&backend).unwrap();
    assert_eq!((summary.revision, summary.latest.len()), (1499, 498));
    assert_eq!(backend.compact_revision().unwrap(), 1499);
    assert_eq!(backend.members().unwrap(), cluster.members());
    assert!(!backend.is_auth_enabled().unwrap());
    assert!(entries(backend.database(), "members_removed").is_empty());
    let three = 3_u64.to_be_bytes().to_vec();
    let meta = entries(backend.database(), "meta");
    assert!(meta.contains(&(b"consistent_index".to_vec(), three)));

    let end = RaftSnapshot { index: 3, term: 1 };
    let name = "member/snap/0000000000000001-0000000000000003.snap";
    let raft_snapshot = fs::read(data_dir.join(name)).unwrap();
    assert_eq!(RaftSnapshot::parse(&raft_snapshot), Ok(end));
    let name = "member/wal/0000000000000000-0000000000000000.wal";
    let log = fs::read(data_dir.join(name)).unwrap();
    let log: Result<Vec<_>, _> = Log::new(&log).collect();
    let log = log.unwrap();
    let entries = log.iter().filter(|it| matches!(it, LogRecord::Entry(_)));
    assert_eq!((log.len(), entries.count()), (7, 3));
}

#[test]
fn log_can_be_anywhere() {
    let folder = tempfile::tempdir().unwrap();
    let source = MappedFile::open(backup(folder.path())).unwrap();
    let cluster = cluster();
    let log = "0000000000000000-0000000000000000.wal";
    for (number, (exists, wal_dir)) in [
        (false, "log"),
        (false, "x/data/log"),
        (false, "x/data/member/wal"),
        (false, "x/log"),
        (true, "x/log"),
    ]
    .into_iter()
    .enumerate()
    {
        let root = folder.path().join(number.to_string());
        let (data_dir, wal_dir) = (root.join("x/data"), root.join(wal_dir));
        if exists {
            fs::create_dir_all(&data_dir).unwrap();
            fs::create_dir_all(&wal_dir).unwrap();
        }
        let restore = Restore {
            cluster: &cluster,
            name: "m2",
            data_dir: &data_dir,
            wal_dir: Some(&wal_dir),
            skip_hash_check: false,
            bump_revision: 0,
            disable_auth: false,
        };
        restore.run(&source, &AtomicBool::new(false)).unwrap();
        assert!(wal_dir.join(log).is_file() && data_dir.join("member/snap/db").is_file());
        assert!(names(&root).iter().all(|name| !name.contains("part")), "{number}");
        let again = restore.run(&source, &AtomicBool::new(false));
        assert_matches!(again, Err(RestoreError::NotEmpty(_)));
    }
}

#[test]
fn failure_leaves_nothing_behind() {
    let folder = tempfile::tempdir().unwrap();
    let path = backup(folder.path());
    let sound = fs::read(&path).unwrap();
    let cluster = cluster();
    let (data_dir, wal_dir) = (folder.path().join("a/b/data"), folder.path().join("c/log"));
    let restore = Restore {
        cluster: &cluster,
        name: "m1",
        data_dir: &data_dir,
        wal_dir: Some(&wal_dir),
        skip_hash_check: false,
        bump_revision: 0,
        disable_auth: false,
    };
    let run = |restore: Restore<'_>, content: &[u8], is_cancelled| {
        fs::write(&path, content).unwrap();
        let source = MappedFile::open(&path).unwrap();
        let error = restore.run(&source, &AtomicBool::new(is_cancelled)).unwrap_err();
        assert_eq!(names(folder.path()), ["backup.db"], "{error}");
        error
    };
    let mut flipped = sound.clone();
    let value = sound.windows(5).position(|it| it == b"value").unwrap();
    flipped[value] ^= 1;
    assert_matches!(run(restore, &flipped, false), RestoreError::WrongChecksum);
    let without = &sound[..sound.len() - 32];
    assert_matches!(run(restore, without, false), RestoreError::NoChecksum);
    assert_matches!(run(restore, &sound[..PAGE], false), RestoreError::Damaged(_));
    assert_matches!(run(restore, &sound, true), RestoreError::Cancelled);
    let too_high = Restore { bump_revision: i64::MAX as u64, ..restore };
    assert_matches!(run(too_high, &sound, false), RestoreError::RevisionTooHigh);
    let unknown = Restore { name: "m4", ..restore };
    assert_matches!(run(unknown, &sound, false), RestoreError::UnknownMember);
    let nowhere = folder.path().join("missing/../data");
    let nowhere = Restore { data_dir: &nowhere, ..restore };
    assert_matches!(run(nowhere, &sound, false), RestoreError::Io(_));
}

#[test]
fn early_copy_does_not_change_the_result() {
    let folder = tempfile::tempdir().unwrap();
    let source = MappedFile::open(backup(folder.path())).unwrap();
    let cluster = cluster();
    let restored = ["whole", "incomplete", "none"].map(|name| {
        let data_dir = folder.path().join(name);
        let is_enough = AtomicBool::new(name == "incomplete");
        let early_copy = EarlyCopy::new(&source, &data_dir, &is_enough).ok();
        let restore = Restore {
            cluster: &cluster,
            name: "m1",
            data_dir: &data_dir,
            wal_dir: None,
            skip_hash_check: false,
            bump_revision: 1000,
            disable_auth: false,
        };
        let early_copy = early_copy.filter(|_| name != "none");
        restore.run_with(&source, early_copy, |_| true).unwrap();
        fs::read(data_dir.join("member/snap/db")).unwrap()
    });
    assert!(restored.iter().all(|file| *file == restored[2]));
}

#[cfg(unix)]
#[test]
fn log_is_removed_if_the_data_directory_can_not_be_placed() {
    let folder = tempfile::tempdir().unwrap();
    let source = MappedFile::open(backup(folder.path())).unwrap();
    let (real, link) = (folder.path().join("real"), folder.path().join("link"));
    fs::create_dir(&real).unwrap();
    std::os::unix::fs::symlink(&real, &link).unwrap();
    let cluster = cluster();
    let restore = Restore {
        cluster: &cluster,
        name: "m1",
        // Both need a new directory `new`, which is the same one.
        data_dir: &real.join("new/data"),
        wal_dir: Some(&link.join("new/log")),
        skip_hash_check: false,
        bump_revision: 0,
        disable_auth: false,
    };
    let error = restore.run(&source, &AtomicBool::new(false)).unwrap_err();
    assert!(matches!(error, RestoreError::Io(_)), "{error}");
    assert!(names(&real).is_empty(), "{:?}", names(&real));
}

#[test]
fn members_need_names_and_urls_of_their_own() {
    let member = |name: &str, urls: &[&str]| {
        let urls = urls.iter().map(|&url| url.to_owned());
        (name.to_owned(), urls.collect::<Vec<_>>())
    };
    let ids = |members: Vec<(String, Vec<String>)>| {
        let members = NewCluster::new(members, "token")?.members().to_vec();
        let ids = members.into_iter().map(|member| (member.name, member.id));
        Some(ids.collect::<BTreeMap<_, _>>())
    };
    let both = ids(vec![member("a", &["http://b:1", "http://a:1"]), member("b", &["http://c:1"])]);
    let sorted =
        ids(vec![member("b", &["http://c:1"]), member("a", &["http://a:1", "http://b:1"])]);
    assert!(both.is_some() && both == sorted);
    for wrong in [
        vec![],
        vec![member("a", &[])],
        vec![member("a", &["http://a:1"]), member("a", &["http://b:1"])],
        vec![member("a", &["http://a:1"]), member("b", &["http://b:1", "http://a:1"])],
    ] {
        assert_eq!(ids(wrong), None);
    }
}
