//! Finds the last deletion in a range, also one that took several transactions.
//!
//! etcd does not record which transactions belong to one command, but its history keeps the order
//! of the keys in each transaction. A range deletion lists its keys in ascending order. `del` with
//! a filter or with `--batched` uses a different order as a signature: descending, with the first
//! two keys swapped. No matter how the keys are split into transactions, the first transaction is
//! recognizable, and so is every later one with more than one key.
//!
//! If the last deletion looks like the rest of such a command, and earlier transactions may belong
//! to it, the result is [`LastDeletion::Unclear`], so that the user chooses where it began.

mod read;
#[cfg(test)]
mod simulation;

use std::collections::HashSet;

pub use read::last_deletion;

use etcdtool_client::kv::OPERATIONS;

/// Any two transactions with at most this many revisions between them may belong to one command.
const MAX_GAP: i64 = 100;
/// The limit for two marked transactions, which a busy cluster can separate much further.
const MAX_MARKED_GAP: i64 = 10_000;
/// A transaction with fewer keys is probably a whole command, or has its key order by chance.
const MIN_KEYS_BEFORE_LONG_GAP: usize = 8;
/// A transaction with more key bytes than this may have hit the request size limit, since each key
/// also has a condition.
const MANY_BYTES: usize = 256 << 10;

/// Reorders sorted keys so that [`last_deletion`] recognizes their deletion. The caller must finish
/// the first transaction before it sends the others.
pub fn arrange_for_deletion<T>(keys: &mut [T]) {
    keys.reverse();
    if let [first, second, ..] = keys {
        std::mem::swap(first, second);
    }
}

/// The keys in the range that one revision deleted, in transaction order.
pub(super) struct Deleted {
    pub(super) revision: i64,
    pub(super) keys: Vec<Vec<u8>>,
    /// Whether at least one key had no lease. Deletions of leased keys are usually just expiries.
    pub(super) is_deliberate: bool,
    /// The highest create revision of the keys, or 0 if it is unknown.
    pub(super) last_created: i64,
}

impl Deleted {
    /// Whether the keys have the order of a filtered `del`'s first transaction.
    fn is_beginning(&self) -> bool {
        let [first, rest @ ..] = self.keys.as_slice() else {
            return false;
        };
        is_descending(rest) && rest.first() > Some(first)
    }

    /// Whether the keys have the order of a filtered `del`'s later transactions.
    fn is_continuation(&self) -> bool {
        is_descending(&self.keys)
    }

    /// Whether the key order marks this transaction as part of a filtered `del`.
    fn is_marked(&self) -> bool {
        self.is_beginning() || self.is_continuation()
    }

    /// Whether the transaction may have been cut off by etcd's default limits. Half the operation
    /// limit counts too, because `rename` needs two operations per key.
    fn is_full(&self) -> bool {
        let bytes: usize = self.keys.iter().map(Vec::len).sum();
        [OPERATIONS, OPERATIONS / 2].contains(&self.keys.len()) || bytes > MANY_BYTES
    }

    /// Whether this transaction deletes most of `other`'s keys again, which indicates a separate
    /// command. A single command only repeats the few keys that a client recreated in the meantime.
    fn repeats(&self, other: &Self) -> bool {
        let repeated = other.keys.iter().filter(|key| self.keys.contains(key));
        repeated.count() * 2 > other.keys.len()
    }

    /// Whether this transaction is so close before `next` that both may belong to one command,
    /// whatever their key order.
    fn is_close_to(&self, next: &Self) -> bool {
        next.revision - self.revision <= MAX_GAP
            && self.keys.len().max(next.keys.len()) <= OPERATIONS
    }

    /// Whether `next` may continue this transaction's command after many writes of other clients.
    /// Only a command's last transaction is smaller than the others.
    fn may_continue_after_gap(&self, next: &Self) -> bool {
        next.revision - self.revision <= MAX_MARKED_GAP
            && self.is_marked()
            && next.is_continuation()
            && self.keys.len() >= next.keys.len().max(MIN_KEYS_BEFORE_LONG_GAP)
    }

    /// Whether all keys sort before all of `other`'s keys.
    fn is_below(&self, other: &Self) -> bool {
        self.keys.iter().max() < other.keys.iter().min()
    }

    /// Whether the two key ranges overlap, which those of one command never do.
    fn overlaps(&self, other: &Self) -> bool {
        !self.is_below(other) && !other.is_below(self)
    }

    fn is_large(&self) -> bool {
        self.keys.len() >= MIN_KEYS_BEFORE_LONG_GAP
    }
}

/// Whether a long gap can lie between the last command in `earlier` and its transaction `next`. A
/// few keys are in descending order by chance, so they continue only a command that was cut off.
/// Its end is found by the keys, because a short last transaction overtakes the others.
fn has_room_for(earlier: &[Deleted], next: &Deleted) -> bool {
    let start = earlier.iter().rposition(Deleted::is_beginning).unwrap_or(0);
    let parts = earlier.iter().skip(start).filter(|part| part.is_marked());
    let lowest = parts.min_by_key(|part| part.keys.iter().min());
    next.is_large() || lowest.is_some_and(Deleted::is_full)
}

fn is_descending(keys: &[Vec<u8>]) -> bool {
    keys.len() > 1 && keys.is_sorted_by(|one, next| one > next)
}

pub enum LastDeletion {
    None,
    /// Only leased keys were deleted. Holds the first revision of the last such deletion.
    OnlyWithLease(i64),
    /// The revisions from `earliest` to `last` may be the work of one command, or of several.
    Unclear {
        earliest: i64,
        /// The revision from which on the transactions are most likely one command.
        likely: i64,
        last: i64,
    },
    /// The start of the deletion was compacted. Holds the first revision that remains.
    Compacted(i64),
    Found(Deletion),
}

pub struct Deletion {
    /// The deletion's first and last revision.
    pub revisions: (i64, i64),
    pub keys: HashSet<Vec<u8>>,
    /// Set if the searched history has an earlier deletion.
    pub previous: Option<PreviousDeletion>,
}

/// The last run of consecutive deletions before a [`Deletion`].
#[derive(Debug, PartialEq, Eq)]
pub struct PreviousDeletion {
    /// The run's first and last revision.
    pub revisions: (i64, i64),
    /// Whether the later deletion removed all keys of this one again.
    pub is_repeated: bool,
}

/// Finds the last deletion among `deletions` (oldest first). Also returns the earliest revision
/// that could change the result, which is 0 if no deliberate deletion was found.
pub(super) fn find(mut deletions: Vec<Deleted>, compacted: i64) -> (LastDeletion, i64) {
    if !deletions.iter().any(|deleted| deleted.is_deliberate) {
        return (last_with_lease(&deletions), 0);
    }
    drop_expiries(&mut deletions);
    let candidates = since_last_creation(&deletions);
    let recent = recent_deletions(candidates);
    let (parts, is_clear) = parts_of_last(recent);
    let (Some(first), Some(last)) = (parts.first(), parts.last()) else {
        return (LastDeletion::None, 0);
    };

    let earliest = first.revision;
    let latest = last.revision;
    // The oldest remaining part continues a command, and the compaction is close enough to have
    // removed the parts before it.
    let is_start_compacted = compacted > 0
        && earliest - compacted <= if first.is_large() { MAX_MARKED_GAP } else { MAX_GAP }
        && first.is_continuation()
        && (first.is_full() || !is_clear);

    // If the start is uncertain, the result also depends on the earlier transactions.
    let is_start_known = is_clear && !first.is_continuation();
    let oldest_relevant = if is_start_known { first } else { recent.first().unwrap_or(first) };
    let lacks_beginning = !is_start_known && oldest_continuation(recent).is_some();
    let gap = if lacks_beginning { MAX_MARKED_GAP } else { MAX_GAP };
    let mut depends_on = oldest_relevant.revision - gap;

    let possible =
        possible_earlier_parts(candidates.split_at(candidates.len() - parts.len()).0, parts);
    if let Some(oldest) = possible.last() {
        depends_on = depends_on.min(oldest.revision - MAX_MARKED_GAP);
    }
    let has_large_part = first.is_large() || possible.iter().any(|part| part.is_large());

    let found = if is_start_compacted {
        LastDeletion::Compacted(earliest)
    } else if let Some(oldest) = possible.last()
        && has_large_part
    {
        LastDeletion::Unclear { earliest: oldest.revision, likely: earliest, last: latest }
    } else if is_clear {
        let own_parts = deletions.split_off(deletions.len() - parts.len());
        let earlier = deletions;
        let keys = own_parts.into_iter().flat_map(|part| part.keys).collect();
        let previous = previous_deletion(&earlier, &keys);
        LastDeletion::Found(Deletion { revisions: (earliest, latest), keys, previous })
    } else {
        LastDeletion::Unclear { earliest, likely: earliest, last: latest }
    };
    (found, depends_on)
}

/// Skips the transactions that are older than one of the last transaction's keys, if that one is
/// marked. Our commands delete only keys that existed when they began, so those transactions belong
/// to other commands. The keys of earlier transactions prove nothing, because another client may
/// have deleted them.
fn since_last_creation(deletions: &[Deleted]) -> &[Deleted] {
    let Some(last) = deletions.last().filter(|last| last.is_marked()) else {
        return deletions;
    };
    let older = deletions.iter().take_while(|deleted| deleted.revision < last.last_created);
    deletions.split_at(older.count()).1
}

/// The `earlier` transactions that may belong to the same command as `parts`, newest first. There
/// can be some only if `parts` begin with a continuation.
fn possible_earlier_parts<'a>(earlier: &'a [Deleted], parts: &[Deleted]) -> Vec<&'a Deleted> {
    let mut possible: Vec<&Deleted> = Vec::new();
    let Some(first) = parts.first().filter(|first| first.is_continuation()) else {
        return possible;
    };
    for part in earlier.iter().rev().filter(|part| part.is_marked()) {
        let next = possible.last().map_or(first.revision, |next| next.revision);
        let overlaps = parts.iter().chain(possible.iter().copied()).any(|own| own.overlaps(part));
        if next - part.revision > MAX_MARKED_GAP || overlaps {
            break;
        }
        if part.is_beginning() && !first.is_below(part) {
            // A command deletes its highest keys first, so this is the beginning of another one.
            return Vec::new();
        }
        possible.push(part);
        if part.is_beginning() {
            break;
        }
    }
    possible
}

/// The result for a history in which only keys with a lease were deleted.
fn last_with_lease(deletions: &[Deleted]) -> LastDeletion {
    let (parts, _) = parts_of_last(recent_deletions(since_last_creation(deletions)));
    // Expiries of equal size look like the parts of an unmarked command, so join only marked ones.
    let first = parts.first().filter(|first| first.is_marked()).or(parts.last());
    first.map_or(LastDeletion::None, |first| LastDeletion::OnlyWithLease(first.revision))
}

/// Removes the deletions that are probably lease expiries. One with the key order of a filtered
/// `del` stays if it precedes or continues a deliberate deletion, because both can be parts of one
/// command.
fn drop_expiries(deletions: &mut Vec<Deleted>) {
    deletions.retain(|deleted| deleted.is_deliberate || deleted.is_marked());
    let mut last = deletions.iter().rposition(|deleted| deleted.is_deliberate).unwrap_or(0);
    while let Some([one, next, ..]) = deletions.get(last..)
        && one.is_marked()
        && next.is_continuation()
        && (one.is_close_to(next)
            || (one.may_continue_after_gap(next)
                && has_room_for(deletions.split_at(last + 1).0, next)))
    {
        last += 1;
    }
    deletions.truncate(last + 1);
}

/// The last deletions, back to the earliest one that may belong to the same command as the last.
fn recent_deletions(deletions: &[Deleted]) -> &[Deleted] {
    let mut start = deletions.len();
    let mut candidates = deletions;
    while let Some(run) = candidates.chunk_by(Deleted::is_close_to).next_back() {
        start = candidates.len() - run.len();
        let Some(next) = oldest_continuation(run) else {
            break;
        };

        // Look past other clients' deletions in the gap, but not past another command's beginning.
        let earlier = candidates.split_at(start).0;
        let has_room = has_room_for(earlier, next);
        let is_joined =
            |one: &Deleted| one.may_continue_after_gap(next) && (has_room || one.is_close_to(next));
        let found =
            earlier.iter().enumerate().rfind(|(_, one)| is_joined(one) || one.is_beginning());
        match found {
            Some((index, one)) if is_joined(one) => candidates = earlier.split_at(index + 1).0,
            _ => break,
        }
    }
    deletions.split_at(start).1
}

/// The oldest marked transaction, if its command began before it.
fn oldest_continuation(deletions: &[Deleted]) -> Option<&Deleted> {
    deletions.iter().find(|deleted| deleted.is_marked()).filter(|oldest| oldest.is_continuation())
}

/// The last run of `earlier` with consecutive revisions. `last_keys` are the keys of the deletion
/// that follows.
fn previous_deletion(
    earlier: &[Deleted],
    last_keys: &HashSet<Vec<u8>>,
) -> Option<PreviousDeletion> {
    let run = earlier.chunk_by(|one, next| one.revision + 1 == next.revision).next_back()?;
    let revisions = (run.first()?.revision, run.last()?.revision);
    // A write-ahead log can have a deletion without the names of its keys.
    let is_repeated = run
        .iter()
        .all(|part| !part.keys.is_empty() && part.keys.iter().all(|key| last_keys.contains(key)));
    Some(PreviousDeletion { revisions, is_repeated })
}

/// The transactions that may belong to the same command as the last one, and whether that is
/// certain.
fn parts_of_last(recent: &[Deleted]) -> (&[Deleted], bool) {
    let [.., previous, last] = recent else {
        return (recent, true);
    };
    // A single key cannot show the descending order, so judge it by the previous transaction.
    let is_single_rest = last.keys.len() == 1
        && last.is_below(previous)
        && (previous.is_continuation() || (previous.is_beginning() && previous.is_full()));
    let start = if last.is_beginning() {
        CommandStart { index: recent.len() - 1, is_proven: true }
    } else if last.is_continuation() || is_single_rest {
        start_of_marked(recent)
    } else {
        CommandStart { index: start_of_unmarked(recent), is_proven: false }
    };
    let parts = recent.get(start.index..).unwrap_or_default();
    (parts, start.is_proven || parts.len() == 1)
}

/// A command's first transaction.
struct CommandStart {
    index: usize,
    /// Whether this transaction and all later ones have the key order of a single command.
    is_proven: bool,
}

/// Finds the first transaction of a filtered `del`.
fn start_of_marked(recent: &[Deleted]) -> CommandStart {
    let Some(beginning) = recent.iter().rposition(Deleted::is_beginning) else {
        return CommandStart { index: guess_start_of_marked(recent), is_proven: false };
    };
    let mut parts: Vec<_> = recent.iter().skip(beginning).collect();
    let are_all_marked = parts.iter().skip(1).all(|part| part.is_continuation());
    parts.retain(|part| part.is_marked());
    // Transactions after the first can be applied in any order, so sort them before comparing.
    if let Some(later) = parts.get_mut(1..) {
        later.sort_by(|one, other| other.keys.cmp(&one.keys));
    }
    if parts.is_sorted_by(|one, next| next.is_below(one)) {
        return CommandStart { index: beginning, is_proven: are_all_marked };
    }
    // The key ranges overlap, so several commands ran at the same time.
    let first_marked = recent.iter().position(Deleted::is_marked).unwrap_or(0);
    CommandStart { index: first_marked, is_proven: false }
}

/// Guesses where a filtered `del` starts if no transaction has the order of its first one. That
/// transaction is then outside the range, or was split after a conflict.
fn guess_start_of_marked(recent: &[Deleted]) -> usize {
    let first_marked = recent.iter().position(Deleted::is_continuation).unwrap_or(0);
    let (before, parts) = recent.split_at(first_marked);
    // The command deletes the highest keys first, so a fragment's keys are above all later ones.
    let may_be_fragment = |earlier: &&Deleted| {
        earlier.keys.len() < 3 && parts.iter().all(|part| part.is_below(earlier))
    };
    let fragments = before.iter().rev().take_while(may_be_fragment).count();
    first_marked - fragments
}

/// Finds the first transaction of a command that has no special key order, by looking for full or
/// equally sized transactions.
fn start_of_unmarked(recent: &[Deleted]) -> usize {
    let [before @ .., last] = recent else {
        return 0;
    };
    let may_be_part = |deleted: &&Deleted| deleted.keys.len() > 1 && !deleted.is_marked();
    // Newest first, so that the patterns below begin with the transaction before `last`.
    let earlier: Vec<_> = before.iter().rev().take_while(may_be_part).collect();
    let is_divided = match earlier.as_slice() {
        [previous, ..] if last.repeats(previous) => false,
        [previous, ..] if previous.is_full() || last.is_full() => true,
        [one, other, ..] => one.keys.len().abs_diff(other.keys.len()) <= 1,
        _ => false,
    };
    if is_divided { before.len() - earlier.len() } else { before.len() }
}

#[cfg(test)]
mod tests {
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
        let history =
            vec![deleted(5, "x"), deleted(10, "ghf"), deleted(11, "ed"), deleted(500, "ba")];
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
        for (revision, compacted, is_cause) in
            [(1000, 990, true), (1000, 500, false), (10, 0, false)]
        {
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
}
