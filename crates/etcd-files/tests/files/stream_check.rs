//! The check of a stream has the same result as the check of a whole file.

use etcd_files::{Backend, Damage, StreamCheck, Summary};
use fastrand::Rng;

use crate::build::{Builder, Entries, LEAF, PAGE, branch, page, record, sign, snapshot};

fn check_file(file: &[u8]) -> Option<i64> {
    let backend = Backend::parse(file).ok()?;
    Summary::read(&backend).ok()?;
    backend.revision().ok()
}

fn check_stream(mut file: &[u8], random: &mut Rng) -> Result<i64, Damage> {
    let mut check = StreamCheck::default();
    let largest = random.choice([100, PAGE, 5000, 1 << 20]).unwrap();
    while !file.is_empty() {
        let size = random.usize(0..=largest).min(file.len());
        check.add(file.split_off(..size).unwrap(), |_| {});
    }
    check.finish(|_| {}).map(|summary| summary.revision)
}

#[test]
fn corrupt_alarm_counts_only_in_the_alarm_bucket() {
    // One alarm is stored inline, and 40 have pages of their own.
    for count in [1, 40] {
        for (bucket, kind, expected) in [("alarm", 2, true), ("alarm", 1, false), ("b", 2, false)] {
            let alarms = (1..=count).map(|member| {
                let kind = if member == count { kind } else { 1 };
                (vec![0x08, member, 0x10, kind], Vec::new())
            });
            let buckets = [(bucket, alarms.collect()), ("key", Entries::new())];
            let mut check = StreamCheck::default();
            check.add(&Builder::with_fanout(8).build(&buckets), |_| {});
            let summary = check.finish(|_| {}).unwrap();
            assert_eq!(summary.has_corrupt_alarm, expected, "{count} {bucket} {kind}");
        }
    }
}

/// One page that has its own number, and any length in its header.
fn numbered(mut page: Vec<u8>, id: u64, overflow: u32) -> Vec<u8> {
    page[..8].copy_from_slice(&id.to_ne_bytes());
    page[12..16].copy_from_slice(&overflow.to_ne_bytes());
    page.resize(PAGE, 0);
    page
}

/// A record whose value may have any size.
fn large_record(main: i64, value: &[u8]) -> (Vec<u8>, Vec<u8>) {
    let (revision, mut message) = record(main, b"large", Some(b""));
    message.push(5 << 3 | 2);
    message.extend([0, 7, 14].map(|shift| (value.len() >> shift) as u8 | 0x80));
    message.push((value.len() >> 21) as u8);
    message.extend(value);
    (revision, message)
}

/// Replaces each page that lies within a value of 0xEE with a leaf that has the number of its
/// position.
fn imitate_pages(file: &mut [u8], random: &mut Rng) {
    for (id, bytes) in (0..).zip(file.chunks_mut(PAGE)) {
        if bytes == [0xEE; PAGE] {
            let leaf = page(0, LEAF, 0, &[record(9999, b"imitated", None)]);
            bytes.copy_from_slice(&numbered(leaf, id, random.u32(0..5)));
        }
    }
}

fn database(random: &mut Rng) -> Vec<u8> {
    let mut builder = Builder::with_fanout(random.usize(3..12));
    builder.free = random.bool().then(Vec::new);
    for _ in 0..random.usize(0..6) {
        let stale = match random.u8(0..3) {
            0 => page(0, LEAF, 0, &[record(9999, b"stale", None)]),
            1 => branch(&[(b"a".to_vec(), 5), (b"b".to_vec(), 9)]),
            _ => (0..PAGE).map(|_| random.u8(..)).collect(),
        };
        let overflow = random.choice([0, 1, 7, 30, u32::MAX]).unwrap();
        builder.add_free_pages(|id| numbered(stale, id, overflow));
    }
    let mut count = || random.choice([0, 1, 2, 30, 120]).unwrap();
    let [records, leases, users] = [count(), count(), count()];
    let records = (2..records + 2).map(|main| match random.u8(0..20) {
        0 => large_record(main, &[0xEE; 3 * PAGE]),
        1..4 => record(main, b"deleted", None),
        _ => record(main, b"key", Some(b"value")),
    });
    let records = records.collect();
    let leases = (0..leases).map(|id| (id.to_be_bytes().to_vec(), b"\x08\x05\x10\x0A".to_vec()));
    let users = (0..users).map(|id| (format!("user{id:03}").into_bytes(), b"\x0A\x01u".to_vec()));
    let users: Entries = users.collect();
    let member = br#"{"id":1,"peerURLs":["http://a:1"],"name":"a"}"#;
    let mut compaction = |name: &[u8]| (name.to_vec(), record(random.i64(0..60), b"", Some(b"")).0);
    let meta = vec![
        compaction(b"finishedCompactRev"),
        compaction(b"scheduledCompactRev"),
        (b"term".to_vec(), vec![0; 8]),
        (b"unknown".to_vec(), vec![0; random.usize(0..200)]),
    ];
    let mut file = builder.build(&[
        ("alarm", vec![(b"\x08\x01\x10\x02".to_vec(), Vec::new())]),
        ("authRoles", users.clone()),
        ("authUsers", users),
        ("key", records),
        ("lease", leases.collect()),
        ("members", vec![(b"1".to_vec(), member.to_vec())]),
        ("meta", meta),
    ]);
    imitate_pages(&mut file, random);
    snapshot(file)
}

fn damage(file: &mut Vec<u8>, random: &mut Rng) {
    let [page, other] = [(); 2].map(|()| random.usize(0..file.len() / PAGE) * PAGE);
    // Headers and positions are at the beginning of a page.
    let part = random.choice([16, 80, 200, PAGE]).unwrap();
    let at = page + random.usize(0..part);
    match random.u8(0..12) {
        0 => file[page..page + PAGE].fill(0),
        1 => (0..PAGE).for_each(|at| file.swap(page + at, other + at)),
        // The pages keep their numbers.
        2 => (8..PAGE).for_each(|at| file.swap(page + at, other + at)),
        3 => file.truncate(at.max(2 * PAGE)),
        4 => drop(file.drain(page.max(2 * PAGE).min(file.len())..(page + PAGE).max(2 * PAGE))),
        5 => {
            file[PAGE + random.usize(16..72)] ^= 1 << random.u8(0..8);
            sign(&mut file[PAGE..]);
        }
        6 | 7 => file[at] = random.u8(..),
        _ => file[at] ^= 1 << random.u8(0..8),
    }
}

#[test]
fn stream_and_file_have_the_same_result() {
    let number = std::env::var("FUZZ_INPUTS").map_or(1000, |number| number.parse().unwrap());
    let mut rejected = 0;
    for seed in 0..number / 20 {
        let random = &mut Rng::with_seed(seed);
        let intact = database(random);
        assert_eq!(check_stream(&intact, random), Ok(check_file(&intact).unwrap()), "seed {seed}");
        for _ in 0..20 {
            let mut file = intact.clone();
            (0..random.u8(1..3)).for_each(|_| damage(&mut file, random));
            let result = check_stream(&file, random);
            assert_eq!(result.clone().ok(), check_file(&file), "seed {seed}: {result:?}");
            rejected += u64::from(result.is_err());
        }
    }
    assert!((number / 3..number * 9 / 10).contains(&rejected), "{rejected} of {number}");
}

#[test]
fn other_files_are_rejected() {
    let without_keys = Builder::with_fanout(10).build(&[("other", Vec::new())]);
    for file in [Vec::new(), vec![7; 200_000], without_keys] {
        assert_eq!(
            check_stream(&file, &mut Rng::with_seed(1)),
            Err(Backend::parse(&file).unwrap_err())
        );
    }
}

#[test]
fn long_keys_may_have_the_same_prefix() {
    let users = (0..100).map(|id| (format!("{id:040}").into_bytes(), Vec::new()));
    let buckets = [("authUsers", users.collect()), ("key", Vec::new())];
    let file = Builder::with_fanout(4).build(&buckets);
    assert_eq!(check_stream(&file, &mut Rng::with_seed(1)), Ok(1));
}

#[test]
fn revision_is_found_in_a_leaf_that_exceeds_the_buffer() {
    // The last key begins 5 bytes before the end of a page.
    let size = (33 << 20) - 5 - 3 * 16 - 17 - large_record(2, b"").1.len();
    let records = vec![large_record(2, &vec![0; size]), record(3, b"key", None)];
    let file = Builder::with_fanout(10).build(&[("key", records)]);
    assert_eq!(check_stream(&file, &mut Rng::with_seed(1)), Ok(3));
}

#[test]
fn free_pages_that_exhaust_the_budget_are_no_damage() {
    let mut builder = Builder::with_fanout(3);
    let children: Vec<_> = (0..59).map(|key| (vec![key], 2)).collect();
    // Each leaf has a value that covers the next 999 pages.
    let mut leaf = page(0, LEAF, 0, &[record(9999, b"stale", None)]);
    leaf[28..32].copy_from_slice(&(999 * PAGE as u32).to_ne_bytes());
    for _ in 0..2000 {
        builder.add_free_pages(|id| numbered(branch(&children), id, 0));
        builder.add_free_pages(|id| numbered(leaf.clone(), id, 999));
    }
    let records = (2..12).map(|main| large_record(main, &vec![0; 200 * PAGE]));
    let mut file = builder.build(&[("key", records.collect())]);
    let random = &mut Rng::with_seed(1);
    assert_eq!(check_stream(&file, random), Ok(11));
    file[4002 * PAGE..4003 * PAGE].fill(0);
    assert_eq!(check_stream(&file, random).unwrap_err().page, Some(4002));
}
