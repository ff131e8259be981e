use etcd_files::{Loss, Salvage};
use fastrand::Rng;

use crate::build::{Builder, PAGE, record};

/// Each key is written once, with its own name as the value. Pages 2 to 11 are leaves with ten keys
/// each, 12 is the branch above them, 13 has the buckets.
fn database() -> Vec<u8> {
    let records = (1..=100).map(|number| {
        let key = format!("key-{number:03}").into_bytes();
        record(number + 1, &key, Some(&key))
    });
    Builder::with_fanout(10).build(&[("key", records.collect())])
}

fn keys(file: &[u8]) -> Vec<(String, String)> {
    let index = Salvage::read(file).unwrap().index;
    let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).unwrap();
    let records = (0..index.len()).map(|number| index.record(file, number).unwrap());
    records.map(|record| (text(record.key), text(record.value))).collect()
}

#[test]
fn only_keys_on_damaged_pages_are_lost() {
    type Case<'a> = (&'a [usize], u64, Option<u64>, usize);
    let cases: [Case<'_>; 9] = [
        (&[], 0, Some(0), 100),
        (&[4], 1, Some(10), 90),
        (&[2, 4], 2, Some(20), 80),
        // Without the last leaf, the branch or a transaction's page, the latest change is not
        // known.
        (&[11], 1, None, 90),
        (&[2, 11], 2, None, 80),
        (&[12], 1, None, 100),
        (&[1], 0, None, 100),
        // Without the list of buckets, the last compaction is not known.
        (&[13], 1, None, 100),
        (&[0, 1, 5, 12, 13], 1, None, 90),
    ];
    for (pages, damaged, changes, left) in cases {
        let mut file = database();
        for page in pages {
            file[page * PAGE..][..PAGE].fill(0);
        }
        let salvage = Salvage::read(&file).unwrap();
        let loss = Loss { damaged, changes };
        assert_eq!((salvage.loss, salvage.index.len()), (loss, left), "{pages:?}");
    }
    let mut file = database();
    file.truncate(7 * PAGE + 500);
    assert!((50..60).contains(&keys(&file).len()));
    assert_eq!(keys(b""), []);
}

#[test]
fn damaged_entry_does_not_hide_the_others() {
    let mut file = database();
    let page = &mut file[4 * PAGE..];
    // The revision of the third key, and the place of the fifth.
    page[16 + 160 + 2 * 37 + 8] = 0;
    page[16 + 4 * 16 + 7] = 0xFF;
    let salvage = Salvage::read(&file).unwrap();
    assert_eq!((salvage.loss.damaged, salvage.index.len()), (2, 98));
}

#[test]
fn older_copies_are_read_only_where_changes_are_missing() {
    let database = || {
        let old = |revision, key: &str| record(revision, key.as_bytes(), Some(b"old"));
        let mut builder = Builder::with_fanout(2);
        builder.add_unused_leaf(&[old(1, "gone"), old(4, "lost"), old(5, "changed")]);
        let new = |revision, key: &str| record(revision, key.as_bytes(), Some(b"new"));
        let records = [(2, "a"), (3, "b"), (6, "lost"), (7, "changed"), (8, "changed"), (9, "c")];
        let records = records.map(|(revision, key)| new(revision, key));
        builder.build(&[("key", records.to_vec())])
    };
    let text = |keys: &[(&str, &str)]| {
        let keys = keys.iter().map(|(key, value)| (key.to_string(), value.to_string()));
        keys.collect::<Vec<_>>()
    };
    let new = [("a", "new"), ("b", "new"), ("c", "new"), ("changed", "new")];
    assert_eq!(keys(&database()), text(&[&new[..], &[("lost", "new")]].concat()));
    // Page 2 is the copy, and page 4 the leaf with the revisions 6 and 7.
    let mut file = database();
    file[4 * PAGE..][..PAGE].fill(0);
    assert_eq!(keys(&file), text(&[&new[..], &[("lost", "old")]].concat()));
}

#[test]
fn no_damage_leads_to_wrong_keys() {
    let sound = database();
    let pages = sound.len() / PAGE;
    let mut random = Rng::with_seed(5);
    for _ in 0..300 {
        let mut file = sound.clone();
        let damaged = random.usize(1..4);
        for _ in 0..damaged {
            let (from, to) = (random.usize(0..pages), random.usize(0..pages));
            file.copy_within(from * PAGE..(from + 1) * PAGE, to * PAGE);
        }
        let found = keys(&file);
        assert!(found.len() >= 100 - 10 * damaged, "{}", found.len());
        assert!(found.iter().all(|(key, value)| key == value));
    }
}
