use std::collections::BTreeMap;

use etcd_files::{Backend, Checksum, Database, MappedFile, PageKind, Summary};
use fastrand::Rng;

use crate::build::{Builder, Entries, record, snapshot};

pub(crate) fn random_entries(random: &mut Rng) -> Entries {
    let mut entries = BTreeMap::new();
    for _ in 0..random.usize(0..200) {
        let mut bytes = |max| {
            let size = random.usize(0..max);
            (0..size).map(|_| random.u8(..)).collect::<Vec<_>>()
        };
        entries.insert(bytes(20), bytes(60));
    }
    if random.bool() {
        entries.insert(b"large".to_vec(), vec![7; 5000]);
    }
    entries.into_iter().collect()
}

#[test]
fn file_that_becomes_shorter_is_detected() {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), [7; 100_000]).unwrap();
    let mapped = MappedFile::open(file.path()).unwrap();
    mapped.check_complete().unwrap();
    #[cfg(unix)]
    etcd_files::install_fault_handler();
    file.as_file().set_len(10_000).unwrap();
    assert_eq!((mapped[0], mapped[90_000]), (7, 0));
    mapped.check_complete().unwrap_err();
    file.as_file().set_len(100_000).unwrap();
    mapped.check_complete().unwrap_err();
}

/// Runs itself in a new process, because another test installs the handler in this one.
#[test]
#[cfg(unix)]
fn fault_handler_is_not_installed_without_a_request() {
    use std::os::unix::process::ExitStatusExt;

    if let Some(path) = std::env::var_os("FILE_TO_SHORTEN") {
        std::fs::write(&path, [7; 100_000]).unwrap();
        let mapped = MappedFile::open(&path).unwrap();
        std::fs::write(&path, []).unwrap();
        std::hint::black_box(mapped[90_000]);
        return;
    }

    let folder = tempfile::tempdir().unwrap();
    let child = std::process::Command::new(std::env::current_exe().unwrap())
        .arg("fault_handler_is_not_installed_without_a_request")
        .env("FILE_TO_SHORTEN", "db")
        .current_dir(&folder)
        .output();
    assert_eq!(child.unwrap().status.signal(), Some(libc::SIGBUS));
}

#[test]
fn entries_of_any_tree_are_read_in_order() {
    let mut random = Rng::with_seed(1);
    for _ in 0..100 {
        let buckets = ["a", "b", "c"].map(|name| (name, random_entries(&mut random)));
        let file = Builder::with_fanout(random.usize(2..10)).build(&buckets);
        let database = Database::parse(&file).unwrap();
        for (name, expected) in &buckets {
            let bucket = database.bucket(name).unwrap().unwrap();
            let read = bucket.entries().map(|entry| {
                let (key, value) = entry.unwrap();
                (key.to_vec(), value.to_vec())
            });
            assert_eq!(&read.collect::<Entries>(), expected);
            for (key, value) in expected {
                assert_eq!(bucket.get(key).unwrap(), Some(&value[..]));
                assert_eq!(bucket.get(&[key, &[0; 20][..]].concat()).unwrap(), None);
            }
            assert_eq!(bucket.get(&[0xFF; 30]).unwrap(), None);
        }
        assert!(database.bucket("d").unwrap().is_none());
    }
}

#[test]
fn present_keys_are_those_that_a_replay_of_all_changes_leaves() {
    let mut random = Rng::with_seed(2);
    for _ in 0..20 {
        let mut present = BTreeMap::new();
        let mut records = Vec::new();
        for revision in 2..random.i64(2..3000) {
            let key = format!("key-{}", random.u16(..200)).into_bytes();
            let value = random.bool().then(|| revision.to_string().into_bytes());
            records.push(record(revision, &key, value.as_deref()));
            match value {
                Some(value) => present.insert(key, value),
                None => present.remove(&key),
            };
        }
        let changes = records.len() as u64;
        let file = Builder::with_fanout(20).build(&[("key", records)]);
        let backend = Backend::parse(&file).unwrap();
        let summary = Summary::read(&backend).unwrap();
        assert_eq!(summary.records, changes);
        assert_eq!(summary.latest.len(), present.len() as u64);
        let read = (0..).zip(backend.records());
        let read = read.filter(|(index, _)| summary.latest.contains(*index));
        let read = read.map(|(_, record)| {
            let record = record.unwrap();
            (record.key.to_vec(), record.value.to_vec())
        });
        assert_eq!(read.collect::<BTreeMap<_, _>>(), present);
    }
}

#[test]
fn checksum_covers_each_byte() {
    let database = Builder::with_fanout(2).build(&[("key", Vec::new())]);
    assert_eq!(Checksum::verify(&database), Checksum::Missing);
    let file = snapshot(database);
    assert_eq!(Checksum::verify(&file), Checksum::Correct);
    for at in [0, file.len() / 2, file.len() - 1] {
        let mut file = file.clone();
        file[at] ^= 1;
        assert_eq!(Checksum::verify(&file), Checksum::Wrong);
    }
    assert_eq!(Checksum::verify(&[]), Checksum::Missing);
}

#[test]
fn a_locked_file_is_in_use_and_changes_with_a_transaction() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("db");
    let mut content = Builder::with_fanout(2).build(&[("key", Vec::new())]);
    std::fs::write(&path, &content).unwrap();
    assert!(!MappedFile::open(&path).unwrap().is_in_use());
    let writer = std::fs::File::open(&path).unwrap();
    writer.lock().unwrap();
    let file = MappedFile::open(&path).unwrap();
    assert!(file.is_in_use());
    let transaction = Database::parse(&file).unwrap().transaction();
    assert!(!file.has_changed(transaction).unwrap());
    content[64..72].copy_from_slice(&(transaction + 2).to_ne_bytes());
    crate::build::sign(&mut content);
    std::fs::write(&path, &content).unwrap();
    assert!(file.has_changed(transaction).unwrap());
}

#[test]
fn other_byte_order_is_named() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let mut content = Builder::with_fanout(2).build(&[("key", Vec::new())]);
    content[16..20].reverse();
    std::fs::write(file.path(), &content).unwrap();
    let error = MappedFile::open(file.path()).unwrap_err();
    assert!(error.to_string().contains("byte order"), "{error}");
}

#[test]
fn pages_are_in_use_unless_no_bucket_needs_them() {
    let entries = (0..30_u8).map(|number| (vec![number], vec![number; 50]));
    let entries: Entries = entries.collect();
    let mut builder = Builder::with_fanout(10);
    builder.add_unused_leaf(&entries[..1]);
    let file = builder.build(&[("large", entries), ("small", Vec::new())]);
    let database = Database::parse(&file).unwrap();
    let in_use = database.check().unwrap();
    // Page 2 is unused, 3 to 5 are leaves below the branch 6, and 7 has the buckets.
    let free = (0..database.page_count()).filter(|page| !in_use.contains(*page));
    assert_eq!(free.collect::<Vec<_>>(), [2]);
    let pages = |name| {
        let bucket = database.bucket(name).unwrap().unwrap();
        let pages = bucket.pages().map(|page| {
            let page = page.unwrap();
            (page.kind(), page.entry_count(), page.size_in_use())
        });
        (bucket.depth().unwrap(), pages.collect::<Vec<_>>())
    };
    let leaf = (PageKind::Leaf, 10, 16 + 10 * (16 + 51));
    let branch = (PageKind::Branch, 3, 16 + 3 * (16 + 1));
    assert_eq!(pages("large"), (2, vec![branch, leaf, leaf, leaf]));
    assert_eq!(pages("small"), (1, vec![(PageKind::Leaf, 0, 16)]));
}
