//! One transaction that has deleted keys, and what the order of its keys tells about its command.

use etcdtool_client::kv::OPERATIONS;

/// Any two transactions with at most this many revisions between them may belong to one command.
pub(super) const MAX_GAP: i64 = 100;
/// The limit for two marked transactions, which a busy cluster can separate much further.
pub(super) const MAX_MARKED_GAP: i64 = 10_000;
/// A transaction with fewer keys is probably a whole command, or has its key order by chance.
const MIN_KEYS_BEFORE_LONG_GAP: usize = 8;
/// A transaction with more key bytes than this may have hit the request size limit, since each key
/// also has a condition.
const MANY_BYTES: usize = 256 << 10;

/// Reorders sorted keys so that [`last_deletion`](super::last_deletion) recognizes their deletion.
/// The caller must finish the first transaction before it sends the others.
pub fn arrange_for_deletion<T>(keys: &mut [T]) {
    keys.reverse();
    if let [first, second, ..] = keys {
        std::mem::swap(first, second);
    }
}

/// The keys in the range that one revision deleted, in transaction order.
pub(crate) struct Deleted {
    pub(crate) revision: i64,
    pub(crate) keys: Vec<Vec<u8>>,
    /// Whether at least one key had no lease. Deletions of leased keys are usually just expiries.
    pub(crate) is_deliberate: bool,
    /// The highest create revision of the keys, or 0 if it is unknown.
    pub(crate) last_created: i64,
}

impl Deleted {
    /// Whether the keys have the order of a filtered `del`'s first transaction.
    pub(super) fn is_beginning(&self) -> bool {
        let [first, rest @ ..] = self.keys.as_slice() else {
            return false;
        };
        is_descending(rest) && rest.first() > Some(first)
    }

    /// Whether the keys have the order of a filtered `del`'s later transactions.
    pub(super) fn is_continuation(&self) -> bool {
        is_descending(&self.keys)
    }

    /// Whether the key order marks this transaction as part of a filtered `del`.
    pub(super) fn is_marked(&self) -> bool {
        self.is_beginning() || self.is_continuation()
    }

    /// Whether the transaction may have been cut off by etcd's default limits. Half the operation
    /// limit counts too, because `rename` needs two operations per key.
    pub(super) fn is_full(&self) -> bool {
        let bytes: usize = self.keys.iter().map(Vec::len).sum();
        [OPERATIONS, OPERATIONS / 2].contains(&self.keys.len()) || bytes > MANY_BYTES
    }

    /// Whether this transaction deletes most of `other`'s keys again, which indicates a separate
    /// command. A single command only repeats the few keys that a client recreated in the meantime.
    pub(super) fn repeats(&self, other: &Self) -> bool {
        let repeated = other.keys.iter().filter(|key| self.keys.contains(key));
        repeated.count() * 2 > other.keys.len()
    }

    /// Whether this transaction is so close before `next` that both may belong to one command,
    /// whatever their key order.
    pub(super) fn is_close_to(&self, next: &Self) -> bool {
        next.revision - self.revision <= MAX_GAP
            && self.keys.len().max(next.keys.len()) <= OPERATIONS
    }

    /// Whether `next` may continue this transaction's command after many writes of other clients.
    /// Only a command's last transaction is smaller than the others.
    pub(super) fn may_continue_after_gap(&self, next: &Self) -> bool {
        next.revision - self.revision <= MAX_MARKED_GAP
            && self.is_marked()
            && next.is_continuation()
            && self.keys.len() >= next.keys.len().max(MIN_KEYS_BEFORE_LONG_GAP)
    }

    /// Whether all keys sort before all of `other`'s keys.
    pub(super) fn is_below(&self, other: &Self) -> bool {
        self.keys.iter().max() < other.keys.iter().min()
    }

    /// Whether the two key ranges overlap. The batches of one command never overlap.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        !self.is_below(other) && !other.is_below(self)
    }

    pub(super) fn is_large(&self) -> bool {
        self.keys.len() >= MIN_KEYS_BEFORE_LONG_GAP
    }
}

fn is_descending(keys: &[Vec<u8>]) -> bool {
    keys.len() > 1 && keys.is_sorted_by(|one, next| one > next)
}
