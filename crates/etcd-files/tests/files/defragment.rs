//! Databases without their free pages.

use std::assert_matches;
use std::fs::File;
use std::io::{Cursor, ErrorKind, Read, Seek};
use std::os::unix::fs::MetadataExt;
use std::sync::atomic::AtomicBool;

use etcd_files::{Backend, Database, Error, Summary, defragment};
use fastrand::Rng;

use crate::build::{Builder, Entries, record};
use crate::reading::random_entries;

static RUN: AtomicBool = AtomicBool::new(false);

fn entries(database: &Database<'_>) -> Vec<(Vec<u8>, Entries)> {
    let buckets = database.buckets().unwrap().into_iter().map(|bucket| {
        let entries = bucket.entries().map(|entry| {
            let (key, value) = entry.unwrap();
            (key.to_vec(), value.to_vec())
        });
        (bucket.name().to_vec(), entries.collect())
    });
    buckets.collect()
}

#[test]
fn copy_of_any_tree_has_the_same_entries() {
    let mut random = Rng::with_seed(4);
    for _ in 0..100 {
        let buckets = ["a", "b", "c"].map(|name| (name, random_entries(&mut random)));
        let file = Builder::with_fanout(random.usize(2..10)).build(&buckets);
        let database = Database::parse(&file).unwrap();
        let mut copy = Cursor::new(Vec::new());
        let size = database.copy_to(&mut copy).unwrap();
        let copy = copy.into_inner();
        assert_eq!(copy.len() as u64, size);
        let copy = Database::parse(&copy).unwrap();
        assert_eq!(entries(&copy), entries(&database));
    }
}

fn database(revisions: i64) -> Vec<u8> {
    let records = (1..=revisions).map(|revision| record(revision, b"key", Some(&[7; 300])));
    // Small leaves, which waste space.
    Builder::with_fanout(2).build(&[("key", records.collect())])
}

#[test]
fn file_is_replaced_by_a_smaller_one() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("db");
    std::fs::write(&path, database(1000)).unwrap();
    let link = folder.path().join("link");
    std::os::unix::fs::symlink("db", &link).unwrap();
    let mut old = File::open(&path).unwrap();
    let mode = old.metadata().unwrap().mode();
    let before = old.metadata().unwrap().len();
    defragment(&link, &RUN).unwrap();
    let file = std::fs::read(&path).unwrap();
    let after = file.len() as u64;
    assert!(after < before * 3 / 4, "{before} -> {after}");
    let summary = Summary::read(&Backend::parse(&file).unwrap()).unwrap();
    assert_eq!((summary.records, summary.size_in_use), (1000, after));
    assert_eq!(path.metadata().unwrap().mode(), mode);
    assert!(link.is_symlink());
    assert_eq!(folder.path().read_dir().unwrap().count(), 2);

    // An etcd that waited for the old file can't use it.
    let mut content = Vec::new();
    old.rewind().unwrap();
    old.read_to_end(&mut content).unwrap();
    assert!(Database::parse(&content).is_err());
}

#[test]
fn failure_changes_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("db");
    let mut content = database(1000);
    std::fs::write(&path, &content).unwrap();
    let etcd = File::open(&path).unwrap();
    etcd.lock().unwrap();
    let Err(Error::Io(error)) = defragment(&path, &RUN) else { panic!("the file is in use") };
    assert_eq!(error.kind(), ErrorKind::WouldBlock);
    drop(etcd);
    let cancelled = defragment(&path, &AtomicBool::new(true));
    assert_matches!(cancelled, Err(Error::Io(_)));
    // The number of a page in the middle.
    let middle = content.len() / 2 / 1024 * 1024;
    content[middle] ^= 1;
    std::fs::write(&path, &content).unwrap();
    assert_matches!(defragment(&path, &RUN), Err(Error::Damage(_)));
    assert_eq!(std::fs::read(&path).unwrap(), content);
    assert_eq!(folder.path().read_dir().unwrap().count(), 1);
}
