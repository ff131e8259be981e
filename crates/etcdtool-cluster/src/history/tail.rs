//! The newest writes in the files of a member, each with the revisions that it can have.

use std::collections::HashSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use etcd_files::{Action, Operation, Record, Request};
use etcdtool_client::kv::KeyRange;

/// The number of writes that are taken from the database, and from the write-ahead log. Repeated writes count once.
const MAX_WRITES: usize = 2000;

/// The end of the history in the files.
#[derive(Debug, Default)]
pub(super) struct Tail {
    /// The revision of the database; 0 if that cannot be read.
    pub revision: i64,
    /// The last entry that the database has applied.
    pub applied_index: u64,
    /// The last entry that the write-ahead log records as committed.
    pub commit_index: u64,
    /// The newest first.
    pub writes: Vec<Write>,
    /// Whether the files can have older writes.
    pub is_partial: bool,
    /// Whether the write-ahead log is missing or damaged, so that there can be newer writes.
    pub has_unread_entries: bool,
}

/// A put or a deletion in the files.
#[derive(Debug)]
pub(super) struct Write {
    pub keys: KeyRange,
    pub change: Change,
    pub source: Source,
    /// If the write was applied, its key has no other state that began at or before this revision.
    pub min_revision: i64,
    /// A revision at which the write, if it was applied, has happened; `None` if the files do not show one.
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

/// Where the files have a write, which decides whether it is known to be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Source {
    /// The database, at this revision.
    Stored(i64),
    /// A committed entry that cannot fail.
    Committed,
    /// A committed entry that can have failed: it depends on a condition, a lease, a permission or an alarm.
    Conditional,
    /// The branch of a committed transaction that runs only if a condition fails.
    Fallback,
    /// An entry after the saved commit index. etcd saves that index late, so a client can have received a confirmation.
    Uncommitted,
}

impl Tail {
    /// Whether the files have a put, or can have one.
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

/// The last of a series of items, in constant memory. An item replaces an earlier one with the same ID.
struct Newest<T> {
    /// The oldest first.
    items: Vec<(u64, T)>,
    is_partial: bool,
}

impl<T> Default for Newest<T> {
    fn default() -> Self {
        let (items, is_partial) = (Vec::new(), false);
        Self { items, is_partial }
    }
}

impl<T> Newest<T> {
    fn add(&mut self, id: impl Hash, item: T) {
        self.items.push((hash(&id), item));
        if self.items.len() >= 4 * MAX_WRITES {
            self.shrink();
        }
    }

    fn shrink(&mut self) {
        let mut ids = HashSet::new();
        self.items.reverse();
        self.items.retain(|(id, _)| ids.insert(*id));
        self.is_partial |= self.items.len() > MAX_WRITES;
        self.items.truncate(MAX_WRITES);
        self.items.reverse();
    }

    /// Puts the items before the writes of the tail, which must be older.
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
    /// Records must be added in the order of their revisions.
    pub(super) fn add(&mut self, record: Record<'a>) {
        // The empty key is the mark of a raised revision.
        if !record.key.is_empty() {
            self.0.add(record.key, record);
        }
    }

    /// Adds the changes to a tail that has the revision of the database.
    pub(super) fn finish(self, tail: &mut Tail) {
        let revision = tail.revision;
        self.0.finish(tail, |record| Write {
            keys: KeyRange::single(record.key),
            change: if record.is_deletion {
                Change::Delete
            } else {
                Change::Put {
                    value: Some(hash(record.value)),
                    has_lease: record.lease != 0,
                }
            },
            source: Source::Stored(record.revision.main),
            // The key is unchanged from its last write to the revision of the database.
            min_revision: revision,
            max_revision: Some(revision),
        });
    }
}

/// Collects the writes in the entries of a write-ahead log.
///
/// The log has requests without their results. A request can have failed, so it replaces only an equal one from the same source.
pub(super) struct LoggedWrites {
    writes: Newest<Write>,
    /// The bounds of the revision after the last entry.
    min_revision: i64,
    max_revision: Option<i64>,
    /// Whether an alarm or a missing permission can make any write fail.
    may_refuse: bool,
}

impl LoggedWrites {
    /// `revision` is that of the database, or 0. `is_continuous` is false if there can be revisions between it and the first entry.
    pub(super) fn new(revision: i64, is_continuous: bool, may_refuse: bool) -> Self {
        // A new cluster has revision 1.
        let revision = revision.max(1);
        Self {
            writes: Newest::default(),
            min_revision: revision,
            max_revision: is_continuous.then_some(revision),
            // The missing entries can have raised an alarm.
            may_refuse: may_refuse || !is_continuous,
        }
    }

    /// Requests must be added in the order of their entries.
    pub(super) fn add(&mut self, request: &Request<'_>, is_committed: bool) {
        self.may_refuse |= request.auth_revision > 1;
        match &request.action {
            Action::Write(operation) => {
                let source = match operation {
                    _ if !is_committed => Source::Uncommitted,
                    _ if self.may_refuse => Source::Conditional,
                    Operation::Put {
                        value: Some(_),
                        lease: Some(0),
                        ..
                    }
                    | Operation::Delete { .. } => Source::Committed,
                    _ => Source::Conditional,
                };
                self.add_unknown();
                self.add_operation(operation, source);
                // A deletion makes no revision if it finds no key.
                if source == Source::Committed && matches!(operation, Operation::Put { .. }) {
                    self.min_revision = self.min_revision.saturating_add(1);
                }
            }
            // The cluster ends the lease by itself, so the deletion of its keys cannot be lost.
            Action::RevokeLease(_) => self.add_unknown(),
            Action::RaiseAlarm(_) | Action::SetAuth(true) => self.may_refuse = true,
            _ => {}
        }
    }

    /// Counts an entry that can have made a revision.
    pub(crate) fn add_unknown(&mut self) {
        self.max_revision = self.max_revision.map(|max| max.saturating_add(1));
    }

    fn add_operation(&mut self, operation: &Operation<'_>, source: Source) {
        let (keys, change) = match *operation {
            Operation::Put { key, value, lease } => {
                let (value, has_lease) = (value.map(hash), lease != Some(0));
                (KeyRange::single(key), Change::Put { value, has_lease })
            }
            Operation::Delete { key, end: [] } => (KeyRange::single(key), Change::Delete),
            Operation::Delete { key, end } => (KeyRange::between(key, end), Change::Delete),
            Operation::Txn {
                ref success,
                ref failure,
                ..
            } => {
                let fallback = match source {
                    Source::Uncommitted => source,
                    _ => Source::Fallback,
                };
                for (branch, source) in [(failure, fallback), (success, source)] {
                    for operation in branch {
                        self.add_operation(operation, source);
                    }
                }
                return;
            }
            Operation::ReadRevision => return,
        };
        let id = hash(&(keys.key(), keys.end(), change, source));
        let own_revision = i64::from(change != Change::Delete);
        let write = Write {
            keys,
            change,
            source,
            min_revision: self.min_revision.saturating_add(own_revision),
            max_revision: self.max_revision,
        };
        self.writes.add(id, write);
    }

    /// Adds the writes to a tail that has those of the database.
    pub(super) fn finish(self, tail: &mut Tail) {
        self.writes.finish(tail, |write| write);
    }
}

pub(super) fn hash<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
