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
mod start;
#[cfg(test)]
mod tests;
mod transaction;

use std::collections::HashSet;

pub use self::read::last_deletion;
use self::start::parts_of_last;
pub(super) use self::transaction::Deleted;
pub use self::transaction::arrange_for_deletion;
use self::transaction::{MAX_GAP, MAX_MARKED_GAP};

/// Whether a long gap can lie between the last command in `earlier` and its transaction `next`. A
/// few keys are in descending order by chance, so they continue only a command that was cut off.
/// Its end is found by the keys, because a short last transaction overtakes the others.
fn has_room_for(earlier: &[Deleted], next: &Deleted) -> bool {
    let start = earlier.iter().rposition(Deleted::is_beginning).unwrap_or(0);
    let parts = earlier.iter().skip(start).filter(|part| part.is_marked());
    let lowest = parts.min_by_key(|part| part.keys.iter().min());
    next.is_large() || lowest.is_some_and(Deleted::is_full)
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
