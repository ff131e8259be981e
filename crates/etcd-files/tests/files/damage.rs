//! Damage leads to an error that names the place. No file leads to a panic or an endless loop.

use std::io::Cursor;

use etcd_files::{Backend, Edit, Error, Index, Salvage, Summary};
use fastrand::Rng;

use crate::build::{Builder, Entries, PAGE, record, sign};

fn records(number: i64) -> Entries {
    let key = |revision: i64| format!("/key/{:03}", revision % 50).into_bytes();
    let value = |revision: i64| (revision % 7 != 0).then_some(&b"value"[..]);
    let revisions = 1..=number;
    let records = revisions.map(|revision| record(revision, &key(revision), value(revision)));
    records.collect()
}

/// Pages 2 to 11 are leaves with keys, 12 is the branch above them, 13 has the buckets.
fn database() -> Vec<u8> {
    let lease = (5_i64.to_be_bytes().to_vec(), b"\x08\x05\x10\x0A".to_vec());
    let member = br#"{"id":1,"peerURLs":["http://a:1"],"name":"a"}"#;
    let buckets = [
        ("alarm", vec![(b"\x08\x01\x10\x02".to_vec(), Vec::new())]),
        ("authUsers", vec![(b"u".to_vec(), b"\x0A\x01u".to_vec())]),
        ("key", records(100)),
        ("lease", vec![lease]),
        ("members", vec![(b"1".to_vec(), member.to_vec())]),
        ("meta", vec![(b"term".to_vec(), vec![0; 8])]),
    ];
    Builder::with_fanout(10).build(&buckets)
}

/// Reads everything that the library can read.
fn read(file: &[u8]) -> Result<(), Error> {
    let left = Salvage::read(file).unwrap().index;
    assert!((0..left.len()).all(|number| left.record(file, number).is_some()));
    let backend = Backend::parse(file)?;
    let summary = Summary::read(&backend);
    let _ = backend.records().take_while(Result::is_ok).count();
    let _ = backend.leases().take_while(Result::is_ok).count();
    let _ = backend.users().take_while(Result::is_ok).count();
    let _ = backend.roles().take_while(Result::is_ok).count();
    let _ = (backend.members(), backend.alarms());
    let _ = (backend.is_auth_enabled(), backend.compact_revision());
    let _ = (backend.cluster_version(), backend.storage_version());
    let _ = (backend.revision(), backend.hash_kv(50));
    let copied = backend.database().copy_to(&mut Cursor::new(Vec::new()));
    // Entries that can't be decoded are copied, too.
    assert!(copied.is_ok() || summary.is_err());
    let _ = backend.latest_revision();
    let _ = Edit::new(backend.database()).map(|mut edit| {
        let _ = edit.append("key", &[0xFF; 17], b"");
        edit.update("members", |members| members.clear())
    });
    if let Ok(index) = Index::read(&backend, i64::MAX, |_| true) {
        assert!((0..index.len()).all(|number| index.record(file, number).is_some()));
    }
    for bucket in backend.database().buckets()? {
        let _ = bucket.entries().take_while(Result::is_ok).count();
        for page in bucket.pages() {
            let _ = page.map(|page| page.size_in_use());
        }
        let _ = (bucket.get(b"\0\0\0\0\0\0\0\x32_"), bucket.depth());
    }
    assert!(backend.database().check().is_ok() || summary.is_err());
    summary.map(drop)
}

#[test]
fn no_damage_leads_to_a_panic() {
    let number = std::env::var("FUZZ_INPUTS").map_or(1500, |number| number.parse().unwrap());
    let found = read_damaged(3, number);
    assert!(found > number * 2 / 5, "{found} of {number} damaged files");
}

/// Reads damaged databases, and returns the number of those in which damage was found.
pub(crate) fn read_damaged(seed: u64, number: u32) -> u32 {
    let sound = database();
    read(&sound).unwrap();
    let mut random = Rng::with_seed(seed);
    let mut found = 0;
    for _ in 0..number {
        let mut file = sound.clone();
        for _ in 0..random.usize(1..4) {
            // Headers and positions are at the beginning of a page.
            let page = random.usize(0..file.len() / PAGE) * PAGE;
            let part = random.choice([16, 80, 200, PAGE]).unwrap();
            let at = page + random.usize(0..part);
            match random.u8(0..4) {
                0 => file[at] ^= 1 << random.u8(0..8),
                1 => file[at] = random.u8(..),
                2 => file[at] = random.choice([0, 1, 2, 12, 13, 0xFF]).unwrap(),
                _ => {
                    let from = random.usize(0..file.len() / PAGE) * PAGE;
                    file.copy_within(from..from + PAGE, page);
                }
            }
        }
        for meta in 0..2 {
            sign(&mut file[meta * PAGE..]);
        }
        if random.u8(0..10) == 0 {
            file.truncate(random.usize(0..file.len()));
        }
        found += u32::from(read(&file).is_err());
    }
    found
}

#[test]
fn first_damage_is_named() {
    let leaf = 2 * PAGE;
    let branch = 12 * PAGE;
    let root = 13 * PAGE;
    let other = |at: usize, bytes: &'static [u8]| {
        move |file: &mut Vec<u8>| file[at..at + bytes.len()].copy_from_slice(bytes)
    };
    type Change<'a> = &'a dyn Fn(&mut Vec<u8>);
    let cases: [(&str, Change<'_>); 13] = [
        ("the end of the file is missing", &|file| file.truncate(14 * PAGE - 1)),
        ("not an etcd database, or its first pages are damaged", &|file| file[..2 * PAGE].fill(0)),
        ("page 2: the page header has the wrong page number", &other(leaf, &[3])),
        ("page 2: the page has an unexpected type", &other(leaf + 8, &[4])),
        ("page 2: the page is empty", &other(leaf + 10, &[0])),
        ("page 2: the page is cut off", &other(leaf + 12, &[0xFF])),
        ("page 2: an entry has an unexpected type", &other(leaf + 16, &[1])),
        ("page 2: an entry is outside of its page", &other(leaf + 30, &[1])),
        ("page 3: the page is used twice", &other(branch + 16 + 2 * 16 + 8, &[3])),
        ("page 99: the page is beyond the end of the database", &other(branch + 16 + 8, &[99])),
        ("page 13: a bucket can't be decoded", &other(root + 16 + 12, &[15])),
        ("page 12: the page is cut off", &other(branch + 10, &[0xFF])),
        // The first revision becomes the last one.
        ("page 2: the keys are not in order", &other(leaf + 16 + 160, &[1])),
    ];
    for (expected, damage) in cases {
        let mut file = database();
        damage(&mut file);
        assert_eq!(read(&file).unwrap_err().to_string(), expected);
    }
}

#[test]
fn undecodable_entry_is_named() {
    let mut entries = records(3);
    entries[1].1 = b"\x0A\xFF".to_vec();
    let file = Builder::with_fanout(10).build(&[("key", entries)]);
    let message =
        "page 2, bucket key, key 00000000000000025f0000000000000000: the entry can't be decoded";
    assert_eq!(read(&file).unwrap_err().to_string(), message);
    let meta = (b"term".to_vec(), vec![0; 7]);
    let file = Builder::with_fanout(10).build(&[("key", Vec::new()), ("meta", vec![meta])]);
    let message = "page 2, bucket meta, key term: the entry can't be decoded";
    assert_eq!(read(&file).unwrap_err().to_string(), message);
}

#[test]
fn free_page_in_use_is_damage() {
    let database = |free: &[u64]| {
        let mut builder = Builder::with_fanout(10);
        builder.free = Some(free.to_vec());
        builder.build(&[("key", records(100))])
    };
    read(&database(&[])).unwrap();
    let message = "page 5: a free page is in use";
    assert_eq!(read(&database(&[5])).unwrap_err().to_string(), message);
}
