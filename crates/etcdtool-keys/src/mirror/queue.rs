//! Queues changes, and groups them into transactions that end at source revision boundaries.

use std::collections::{HashSet, VecDeque};

use bytes::Bytes;
use etcdtool_client::kv::Write;
use tokio::time::Instant;

use super::leases::Counterpart;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct QueuedChange {
    /// The source's revision.
    pub(super) revision: i64,
    /// The key at the destination.
    pub(super) key: Vec<u8>,
    /// None if the key was deleted.
    pub(super) value: Option<Bytes>,
    pub(super) lease: Counterpart,
    /// When the change arrived.
    pub(super) since: Instant,
}

impl QueuedChange {
    pub(super) fn write(&self) -> Write<'_> {
        match &self.value {
            Some(value) => Write::Put { key: &self.key, value, lease: self.lease.id },
            None => Write::Delete { key: &self.key },
        }
    }

    pub(super) fn size(&self) -> usize {
        self.write().size()
    }
}

/// Pending changes, oldest first. The newest revision is always complete.
#[derive(Debug, Default)]
pub(super) struct Queue {
    changes: VecDeque<QueuedChange>,
    bytes: usize,
}

/// The maximum number of changes when several revisions are merged into one transaction. Larger
/// transactions are no faster.
const MAX_JOINED: usize = 1_024;

/// The changes of the next transaction, and the mirror's position after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Transaction {
    pub(super) changes: usize,
    /// The last complete revision.
    pub(super) revision: i64,
    /// How many changes of the next revision are written so far.
    pub(super) within: usize,
}

impl Queue {
    pub(super) fn push(&mut self, change: QueuedChange) {
        self.bytes += change.size();
        self.changes.push_back(change);
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    /// When the first change arrived.
    pub(super) fn since(&self) -> Option<Instant> {
        self.changes.front().map(|change| change.since)
    }

    pub(super) fn first(&self, count: usize) -> impl Iterator<Item = &QueuedChange> {
        self.changes.iter().take(count)
    }

    pub(super) fn drop_first(&mut self, count: usize) {
        for change in self.changes.drain(..count.min(self.changes.len())) {
            self.bytes -= change.size();
        }
    }

    /// Returns as many whole revisions as fit into a transaction of `most` changes and `bytes`
    /// bytes without repeating a key, which etcd forbids. An oversized revision is split; `within`
    /// is how many of its changes are already written.
    pub(super) fn next(&self, most: usize, bytes: usize, within: usize) -> Option<Transaction> {
        let first = self.changes.front()?.revision;
        let mut keys = HashSet::new();
        let mut sum = 0;
        let mut whole = None;
        let mut count = 0;
        let mut last = first;
        for change in &self.changes {
            if change.revision != last {
                whole = Some((count, last));
                last = change.revision;
            }
            sum += change.size();
            let most = if last == first { most } else { most.min(MAX_JOINED) };
            let has_room = count < most.max(1) && (sum <= bytes || count == 0);
            if !has_room || !keys.insert(change.key.as_slice()) {
                break;
            }
            count += 1;
        }
        if count == self.changes.len() {
            whole = Some((count, last));
        }
        Some(match whole {
            Some((changes, revision)) => Transaction { changes, revision, within: 0 },
            None => Transaction { changes: count, revision: first - 1, within: within + count },
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn queue(changes: &[(i64, &str)]) -> Queue {
        let mut queue = Queue::default();
        for (revision, key) in changes {
            queue.push(QueuedChange {
                revision: *revision,
                key: key.as_bytes().to_vec(),
                value: Some(vec![b'v'; 9].into()),
                lease: Counterpart::default(),
                since: Instant::now(),
            });
        }
        queue
    }

    fn transaction(changes: usize, revision: i64, within: usize) -> Option<Transaction> {
        Some(Transaction { changes, revision, within })
    }

    #[test]
    fn revisions_are_not_split_if_they_fit() {
        let three = queue(&[(5, "a"), (5, "b"), (6, "c"), (9, "d")]);
        assert_eq!(three.next(10, 1000, 0), transaction(4, 9, 0));
        assert_eq!(three.next(3, 1000, 0), transaction(3, 6, 0));
        assert_eq!(three.next(10, 29, 0), transaction(2, 5, 0));
        assert_eq!(three.next(1, 1000, 0), transaction(1, 4, 1));
        assert_eq!(queue(&[]).next(1, 1, 0), None);
    }

    #[test]
    fn transaction_has_each_key_once() {
        let twice = queue(&[(5, "a"), (6, "b"), (7, "a"), (8, "c")]);
        assert_eq!(twice.next(10, 1000, 0), transaction(2, 6, 0));
        let twice = queue(&[(5, "a"), (6, "b"), (6, "a")]);
        assert_eq!(twice.next(10, 1000, 0), transaction(1, 5, 0));
    }

    #[test]
    fn large_revision_is_split() {
        let mut large = queue(&[(5, "a"), (5, "b"), (5, "c"), (6, "d")]);
        assert_eq!(large.next(2, 1000, 0), transaction(2, 4, 2));
        large.drop_first(2);
        assert_eq!(large.next(2, 1000, 2), transaction(2, 6, 0));
        // A single change can be larger than the limit.
        assert_eq!(large.next(2, 5, 2), transaction(1, 5, 0));
        large.drop_first(5);
        assert_eq!((large.next(2, 5, 0), large.bytes()), (None, 0));
    }
}
