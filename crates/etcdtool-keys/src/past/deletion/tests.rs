use std::ops::Range;

use super::*;

type Transactions = Vec<Vec<u32>>;

/// The transactions of `del` with a filter.
fn marked(keys: impl Iterator<Item = u32>, size: usize) -> Transactions {
    let mut keys = Vec::from_iter(keys);
    arrange_for_deletion(&mut keys);
    keys.chunks(size).map(<[u32]>::to_vec).collect()
}

fn range(keys: Range<u32>) -> Transactions {
    vec![keys.collect()]
}

/// The revisions count from 10.
fn search(commands: &[Transactions], compacted: i64) -> LastDeletion {
    let deletions = commands.concat().into_iter().zip(10..);
    let deletions = deletions.map(|(keys, revision)| Deleted {
        revision,
        keys: keys.iter().map(|key| key.to_be_bytes().to_vec()).collect(),
        is_deliberate: true,
        last_created: 0,
    });
    find(deletions.collect(), compacted).0
}

/// The first revision and the number of keys, which is none if that is unclear.
fn found(commands: &[Transactions]) -> (i64, Option<usize>) {
    match search(commands, 0) {
        LastDeletion::Found(it) => (it.revisions.0, Some(it.keys.len())),
        LastDeletion::Unclear { earliest, .. } => (earliest, None),
        _ => panic!("no deletion"),
    }
}

#[test]
fn marked_deletions_are_found_whole() {
    for size in [3, 16, 52, 128] {
        for earlier in [range(0..128), marked(2000..2128, 128), range(0..1)] {
            let mut parts = marked(200..1199, size);
            // Transactions overtake each other.
            parts.swap(1, 3);
            assert_eq!(found(&[earlier, parts]), (11, Some(999)), "{size}");
        }
    }
}

#[test]
fn separate_commands_are_not_joined() {
    for (earlier, last) in [
        (range(0..1), range(1..2)),
        (range(0..30), range(30..32)),
        ([range(0..3), range(0..3)].concat(), range(0..3)),
        ([range(0..20), range(0..20)].concat(), range(0..18)),
        (range(0..128), range(0..128)),
        ([range(0..2), range(0..3)].concat(), range(0..4)),
        (range(0..128), range(128..900)),
        (range(0..1), vec![vec![5, 4]]),
        (marked(10..300, 128), range(0..5)),
        (marked(10..300, 128), range(400..401)),
        (marked(10..20, 128), range(0..1)),
        (marked(10..300, 128), marked(0..2, 128)),
        (range(0..1), marked(10..20, 128)),
        ([range(0..1), range(1..2)].concat(), range(2..3)),
    ] {
        let expected = (10 + earlier.len() as i64, Some(last[0].len()));
        assert_eq!(found(&[earlier, last]), expected);
    }
}

#[test]
fn unclear_deletions_have_a_revision_before_all_their_parts() {
    let unmarked = |size| Vec::from_iter(0..300).chunks(size).map(<[u32]>::to_vec).collect();
    let mut interrupted = marked(0..300, 128);
    interrupted.insert(2, vec![999]);
    let mut seen_in_part = marked(0..300, 128);
    seen_in_part.truncate(2);
    seen_in_part.iter_mut().for_each(|keys| keys.retain(|key| (165..=172).contains(key)));
    let [even, odd] = [0, 1].map(|first| marked((first..900).step_by(2), 128));
    let at_once = even.into_iter().zip(odd).flat_map(<[_; 2]>::from).collect();
    let with_conflict = vec![vec![8], vec![7, 6], vec![5], vec![3, 2, 1]];
    let single_rest = marked(0..257, 128);
    for parts in [
        unmarked(128),
        unmarked(8),
        // `rename` fills a transaction with half as many keys.
        [range(0..64), range(64..70)].concat(),
        // A client has created one key again.
        [range(0..128), range(127..200)].concat(),
        interrupted,
        seen_in_part,
        at_once,
        with_conflict,
        single_rest,
    ] {
        assert_eq!(found(&[range(1000..1500), parts.clone()]), (11, None), "{parts:?}");
    }
}

#[test]
fn compacted_beginning_is_reported() {
    let rest = marked(0..256, 128).split_off(1);
    assert!(matches!(search(&[rest], 9), LastDeletion::Compacted(10)));
}

/// A transaction that deletes one key for each letter.
fn deleted(revision: i64, letters: &str) -> Deleted {
    let keys = letters.bytes().map(|letter| vec![letter]).collect();
    Deleted { revision, keys, is_deliberate: true, last_created: 0 }
}

fn clear_deletion(deletions: Vec<Deleted>) -> Deletion {
    let (LastDeletion::Found(deletion), _) = find(deletions, 0) else {
        panic!("no clear deletion");
    };
    deletion
}

#[test]
fn expired_keys_neither_split_nor_hide_a_deletion() {
    let expired = |revision| Deleted { is_deliberate: false, ..deleted(revision, "x") };
    let history = vec![deleted(10, "efd"), expired(11), deleted(12, "cba"), expired(13)];
    assert_eq!(clear_deletion(history).revisions, (10, 12));
    assert!(matches!(find(vec![expired(11)], 0).0, LastDeletion::OnlyWithLease(11)));
}

/// The first revision of the last deletion, and whether that is certain.
fn start(history: Vec<Deleted>) -> (i64, bool) {
    match find(history, 0).0 {
        LastDeletion::Found(deletion) => (deletion.revisions.0, true),
        LastDeletion::Unclear { earliest, .. } => (earliest, false),
        _ => panic!("no deletion"),
    }
}

#[test]
fn marked_transaction_is_followed_over_a_long_gap() {
    for (earlier, gap, last, expected) in [
        ("yzxwvuts", 101, "ba", (10, false)),
        ("yzxwvuts", 10_000, "hgfedcba", (10, true)),
        ("yzxwvuts", 10_001, "hgfedcba", (10_011, true)),
        ("yzxwvuts", 101, "ihgfedcba", (10, false)),
        ("yzxwvut", 101, "ba", (111, true)),
        ("yzxwvut", 100, "ba", (10, true)),
        ("stuvwxyz", 101, "ba", (111, true)),
        ("yzxwvuts", 101, "bca", (111, true)),
    ] {
        let history = vec![deleted(10, earlier), deleted(10 + gap, last)];
        assert_eq!(start(history), expected, "{earlier} {gap} {last}");
    }
}

#[test]
fn few_keys_after_a_long_gap_are_joined_only_to_a_command_that_was_cut_off() {
    let cut_off = marked(10..266, 128);
    let mut overtaken = marked(10..268, 128);
    overtaken.swap(1, 2);
    for (earlier, is_clear) in [(cut_off, true), (overtaken, false)] {
        let transactions = earlier.into_iter().zip(10..).chain([(vec![2, 1], 3000)]);
        let history = transactions.map(|(keys, revision)| Deleted {
            keys: keys.iter().map(|key| key.to_be_bytes().to_vec()).collect(),
            ..deleted(revision, "")
        });
        assert_eq!(start(history.collect()), (10, is_clear));
    }
}

#[test]
fn continuation_is_unclear_if_earlier_transactions_may_belong_to_it() {
    for (transactions, expected) in [
        // The search goes back to the beginning, and no further.
        (["ZYXWVUTS", "yzxwvuts", "rqp", "ba"], (1200, false)),
        // The beginning is outside the range.
        (["m", "zyxwvuts", "rqp", "ba"], (1200, false)),
        // Only the last transaction is large.
        (["m", "zy", "xw", "hgfedcba"], (1200, false)),
        (["m", "zy", "xw", "ba"], (1600, true)),
        // Another command has deleted the same range before.
        (["m", "yzxwvuts", "hgfedcba", "cb"], (1600, true)),
        (["m", "yzxwvuts", "vu", "ba"], (1600, true)),
        // The beginning is below the last keys, so it belongs to another command.
        (["m", "jkihgfed", "cba", "zy"], (1600, true)),
    ] {
        let revisions = (1000..).step_by(200);
        let history = revisions.zip(transactions).map(|(at, keys)| deleted(at, keys));
        assert_eq!(start(history.collect()), expected, "{transactions:?}");
    }
}

#[test]
fn deletion_of_another_client_in_a_long_gap_does_not_hide_the_beginning() {
    let history = vec![deleted(10, "yzxwvuts"), deleted(500, "m"), deleted(1000, "hgfedcba")];
    let (found, _) = find(history, 0);
    assert!(matches!(found, LastDeletion::Unclear { earliest: 10, last: 1000, .. }));
}

#[test]
fn command_began_after_the_keys_of_its_last_transaction_were_created() {
    let history = |[first, second]: [i64; 2]| {
        vec![
            deleted(10, "zyxwvuts"),
            Deleted { last_created: first, ..deleted(500, "rqponmlk") },
            Deleted { last_created: second, ..deleted(501, "hgfedcba") },
        ]
    };
    assert_eq!(start(history([5, 400])), (500, false));
    // Another client may have deleted the newer keys in the middle of the command.
    assert_eq!(start(history([400, 5])), (10, false));
}

#[test]
fn beginning_of_the_found_parts_is_offered_beside_an_earlier_one() {
    let history = vec![deleted(10, "zy"), deleted(500, "rqponmlk"), deleted(501, "hgfedcba")];
    let (found, _) = find(history, 0);
    assert!(matches!(found, LastDeletion::Unclear { earliest: 10, likely: 500, last: 501 }));
}

#[test]
fn transactions_with_only_leased_keys_belong_to_their_deletion() {
    let leased = |revision, keys| Deleted { is_deliberate: false, ..deleted(revision, keys) };
    let mixed = clear_deletion(vec![deleted(10, "efd"), leased(11, "cba")]);
    assert_eq!(mixed.revisions, (10, 11));
    let (found, _) = find(vec![leased(9, "x"), leased(10, "efd"), leased(11, "cba")], 0);
    assert!(matches!(found, LastDeletion::OnlyWithLease(10)));
}

#[test]
fn much_earlier_transactions_are_offered_as_the_previous_deletion() {
    let history = vec![deleted(5, "x"), deleted(10, "ghf"), deleted(11, "ed"), deleted(500, "ba")];
    let deletion = clear_deletion(history);
    let previous = PreviousDeletion { revisions: (10, 11), is_repeated: false };
    assert_eq!((deletion.revisions, deletion.previous), ((500, 500), Some(previous)));
}

#[test]
fn previous_deletion_is_repeated_only_if_all_its_keys_were_deleted_again() {
    for (first, second, is_repeated) in
        [("a", "b", true), ("a", "bx", false), ("x", "b", false), ("a", "", false)]
    {
        let history = vec![deleted(10, first), deleted(11, second), deleted(500, "abc")];
        let previous = clear_deletion(history).previous.unwrap();
        assert_eq!(previous.is_repeated, is_repeated, "{first} {second}");
    }
}

#[test]
fn transaction_with_huge_keys_may_have_been_split() {
    let keys = vec![vec![b'a'; 200_000], vec![b'b'; 200_000]];
    let (found, _) = find(vec![Deleted { keys, ..deleted(10, "") }, deleted(11, "c")], 0);
    assert!(matches!(found, LastDeletion::Unclear { earliest: 10, last: 11, .. }));
}

#[test]
fn only_a_recent_compaction_explains_a_missing_beginning() {
    for (revision, compacted, is_cause) in [(1000, 990, true), (1000, 500, false), (10, 0, false)] {
        let (found, _) =
            find(vec![deleted(revision, "dc"), deleted(revision + 1, "ba")], compacted);
        assert_eq!(matches!(found, LastDeletion::Compacted(_)), is_cause, "{compacted}");
    }
    assert!(matches!(search(&[marked(0..256, 128)], 9), LastDeletion::Found(_)));
}

#[test]
fn search_reads_further_back_if_the_beginning_is_missing() {
    let needed_revision = |last| find(vec![deleted(950, "a"), deleted(1000, last)], 0).1;
    assert_eq!(needed_revision("cdb"), 1000 - MAX_GAP);
    assert_eq!(needed_revision("dcb"), 950 - MAX_MARKED_GAP);
    let (_, needed) = find(vec![deleted(500, "zy"), deleted(1000, "ba")], 0);
    assert_eq!(needed, 500 - MAX_MARKED_GAP);
}
