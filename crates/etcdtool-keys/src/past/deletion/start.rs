//! Finds the first transaction of the command that has made the last one.

use super::transaction::Deleted;

/// The transactions that may belong to the same command as the last one, and whether that is
/// certain.
pub(super) fn parts_of_last(recent: &[Deleted]) -> (&[Deleted], bool) {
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
