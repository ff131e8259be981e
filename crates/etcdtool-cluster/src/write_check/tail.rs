//! The newest writes in a member's files, each with its range of possible revisions.

use std::collections::HashSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use etcd_files::{Action, Operation, Record, Request};
use etcdtool_client::kv::KeyRange;

/// How many writes to take from the database, and how many from the write-ahead log. Repeated
/// writes count once.
const MAX_WRITES: usize = 2000;

/// The most recent part of the history in a member's files.
#[derive(Debug, Default)]
pub(super) struct Tail {
    /// The database's revision, or 0 if it cannot be read.
    pub revision: i64,
    /// The last entry that the database has applied.
    pub applied_index: u64,
    /// The last entry that the write-ahead log records as committed.
    pub commit_index: u64,
    /// Ordered newest first.
    pub writes: Vec<Write>,
    /// Whether the files may hold older writes that are not in `writes`.
    pub is_partial: bool,
    /// Whether the write-ahead log is missing or damaged, so that newer writes may exist.
    pub has_unread_entries: bool,
}

/// A put or a deletion in the files.
#[derive(Debug)]
pub(super) struct Write {
    pub keys: KeyRange,
    pub change: Change,
    pub source: Source,
    /// If the write was applied, any different state of its key must have begun after this
    /// revision.
    pub min_revision: i64,
    /// An upper bound for the write's revision, if it was applied; `None` if the files give no
    /// bound.
    pub max_revision: Option<i64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Change {
    Put {
        /// The hash of the value; `None` if the request keeps the value.
        value: Option<u64>,
        has_lease: bool,
    },
    Delete,
}

/// Where in the files a write was found. This determines whether it is known to have been applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Source {
    /// The database, at this revision.
    Stored(i64),
    /// A committed entry that cannot fail.
    Committed,
    /// A committed entry that may have failed, because it depends on a condition, a lease, a
    /// permission or an alarm.
    Conditional,
    /// The branch of a transaction that runs only if a condition fails.
    Fallback,
    /// An entry after the saved commit index. etcd saves that index late, so the write may still
    /// have been acknowledged.
    Uncommitted,
}

impl Tail {
    /// Whether the files contain a put, or may contain one among the writes that were not kept.
    pub(crate) fn may_have_keys(&self) -> bool {
        self.is_partial || self.writes.iter().any(Write::is_put)
    }
}

impl Write {
    pub(super) fn is_put(&self) -> bool {
        self.change != Change::Delete
    }

    pub(super) fn is_stored(&self) -> bool {
        matches!(self.source, Source::Stored(_))
    }
}

/// Keeps the newest `MAX_WRITES` items of a stream in bounded memory. An item replaces an earlier
/// one with the same ID.
struct Newest<T> {
    /// Ordered oldest first.
    items: Vec<(u64, T)>,
    is_partial: bool,
}

impl<T> Default for Newest<T> {
    fn default() -> Self {
        Self { items: Vec::new(), is_partial: false }
    }
}

impl<T> Newest<T> {
    fn add(&mut self, id: impl Hash, item: T) {
        self.items.push((hash(&id), item));
        if self.items.len() >= 4 * MAX_WRITES {
            self.shrink();
        }
    }

    /// Keeps only the newest item of each ID, and of those only the newest `MAX_WRITES`.
    fn shrink(&mut self) {
        let mut ids = HashSet::new();
        self.items.reverse();
        self.items.retain(|(id, _)| ids.insert(*id));
        self.is_partial |= self.items.len() > MAX_WRITES;
        self.items.truncate(MAX_WRITES);
        self.items.reverse();
    }

    /// Prepends the items to `tail.writes`, which must hold only older writes.
    fn finish(mut self, tail: &mut Tail, to_write: impl Fn(T) -> Write) {
        self.shrink();
        tail.is_partial |= self.is_partial;
        let writes = self.items.into_iter().rev().map(|(_, item)| to_write(item));
        tail.writes.splice(..0, writes);
    }
}

/// Collects the last change of each key in a database.
#[derive(Default)]
pub(super) struct NewestRecords<'a>(Newest<Record<'a>>);

impl<'a> NewestRecords<'a> {
    /// Adds a record. Records must be added in revision order.
    pub(super) fn add(&mut self, record: Record<'a>) {
        // A record with an empty key only marks a raised revision, so skip it.
        if !record.key.is_empty() {
            self.0.add(record.key, record);
        }
    }

    /// Adds the collected changes to `tail`, whose `revision` must already be set.
    pub(super) fn finish(self, tail: &mut Tail) {
        let revision = tail.revision;
        self.0.finish(tail, |record| Write {
            keys: KeyRange::single(record.key),
            change: if record.is_deletion {
                Change::Delete
            } else {
                Change::Put { value: Some(hash(record.value)), has_lease: record.lease != 0 }
            },
            source: Source::Stored(record.revision.main),
            // This is the key's last write, so its state still holds at the database's revision.
            min_revision: revision,
            max_revision: Some(revision),
        });
    }
}

/// Collects the writes in the entries of a write-ahead log.
///
/// The log stores requests but not their results. Any request may have failed, so a write replaces
/// an earlier one only if both are identical and have the same source.
pub(super) struct LoggedWrites {
    writes: Newest<Write>,
    /// Lower and upper bound for the revision after the last added entry.
    min_revision: i64,
    max_revision: Option<i64>,
    /// Whether an alarm or a missing permission can make any write fail.
    may_refuse: bool,
}

/// The member's state before the first entry of its write-ahead log.
#[derive(Clone, Copy)]
pub(super) struct LogStart {
    /// The database's revision, or 0 without a database.
    pub(super) revision: i64,
    /// False if there may be unseen revisions between `revision` and the first entry.
    pub(super) is_continuous: bool,
    /// Whether the database has an alarm or authentication.
    pub(super) may_refuse: bool,
}

impl LoggedWrites {
    pub(super) fn new(LogStart { revision, is_continuous, may_refuse }: LogStart) -> Self {
        // A new cluster has revision 1.
        let revision = revision.max(1);
        Self {
            writes: Newest::default(),
            min_revision: revision,
            max_revision: is_continuous.then_some(revision),
            // The missing entries may have raised an alarm, which would make later writes fail.
            may_refuse: may_refuse || !is_continuous,
        }
    }

    /// Adds the writes of a request. Requests must be added in log order.
    pub(super) fn add(&mut self, request: &Request<'_>, is_committed: bool) {
        let may_lack_permission = request.auth_revision > 1;
        self.may_refuse |= may_lack_permission;
        match &request.action {
            Action::Write(operation) => {
                let source = if !is_committed {
                    Source::Uncommitted
                } else if self.may_refuse || can_fail(operation) {
                    Source::Conditional
                } else {
                    Source::Committed
                };
                self.add_unknown();
                self.add_operation(operation, source);
                // Only a put is sure to create a revision, because a deletion creates none if it
                // finds no key.
                if source == Source::Committed && matches!(operation, Operation::Put { .. }) {
                    self.min_revision = self.min_revision.saturating_add(1);
                }
            }
            // The cluster expires the lease by itself, so the deletion of its keys cannot be lost.
            Action::RevokeLease(_) => self.add_unknown(),
            Action::RaiseAlarm(_) | Action::SetAuth(true) => self.may_refuse = true,
            _ => {}
        }
    }

    /// Raises the upper revision bound for an entry that may have created a revision.
    pub(crate) fn add_unknown(&mut self) {
        self.max_revision = self.max_revision.map(|max| max.saturating_add(1));
    }

    /// Adds a put or a deletion, or the writes in both branches of a transaction, because the log
    /// does not record which branch ran.
    fn add_operation(&mut self, operation: &Operation<'_>, source: Source) {
        let (keys, change) = match *operation {
            Operation::Put { key, value, lease } => {
                let value = value.map(hash);
                let has_lease = lease != Some(0);
                (KeyRange::single(key), Change::Put { value, has_lease })
            }
            Operation::Delete { key, end: [] } => (KeyRange::single(key), Change::Delete),
            Operation::Delete { key, end } => (KeyRange::between(key, end), Change::Delete),
            Operation::Txn { ref success, ref failure, .. } => {
                for operation in failure {
                    self.add_operation(operation, Source::Fallback);
                }
                for operation in success {
                    self.add_operation(operation, source);
                }
                return;
            }
            Operation::ReadRevision => return,
        };

        let id = hash(&(keys.key(), keys.end(), change, source));
        // An applied put creates a revision, but a deletion creates none if it finds no key.
        let min_revision = match change {
            Change::Put { .. } => self.min_revision.saturating_add(1),
            Change::Delete => self.min_revision,
        };
        let write = Write { keys, change, source, min_revision, max_revision: self.max_revision };
        self.writes.add(id, write);
    }

    /// Adds the logged writes to `tail`, which must already hold the database's writes.
    pub(super) fn finish(self, tail: &mut Tail) {
        self.writes.finish(tail, |write| write);
    }
}

/// Whether an operation can fail even without an alarm or a missing permission. Only a deletion and
/// a put that sets a value and no lease are independent of the stored keys and leases.
fn can_fail(operation: &Operation<'_>) -> bool {
    !matches!(
        operation,
        Operation::Put { value: Some(_), lease: Some(0), .. } | Operation::Delete { .. }
    )
}

pub(super) fn hash<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
