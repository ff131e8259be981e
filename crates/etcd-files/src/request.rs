//! The request in an entry of the write-ahead log: etcd's `InternalRaftRequest`.

use crate::Alarm;
use crate::protobuf::{Value, take_field};
use crate::v2_data::v2_request;

/// A request that raft has accepted. etcd may still have refused it. Passwords and their hashes are
/// not decoded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Request<'a> {
    /// Name of the user, or the common name of the client's certificate; empty for none.
    pub user: &'a [u8],
    /// The auth revision that the request was made with. It is above 1 once any user or role has
    /// existed.
    pub auth_revision: u64,
    /// What was requested.
    pub action: Action<'a>,
}

/// The effect of a request, if it succeeds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Action<'a> {
    /// A put, a deletion or a transaction.
    Write(Operation<'a>),
    /// Creates a lease.
    GrantLease {
        /// ID of the lease.
        id: i64,
        /// Time to live, in seconds.
        ttl: i64,
    },
    /// Ends the lease with this ID, and deletes its keys.
    RevokeLease(i64),
    /// Raises an alarm.
    RaiseAlarm(Alarm),
    /// Disarms an alarm.
    DisarmAlarm(Alarm),
    /// Turns authentication on or off.
    SetAuth(bool),
    /// Changes a user or a role.
    ChangeAuth,
    /// Another request for the database, for example for a compaction.
    Other,
    /// A request that is not needed to bring a snapshot up to date: a new leader, a login, a v2
    /// request, or a member or cluster version update.
    #[default]
    None,
}

/// A write of keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operation<'a> {
    /// Writes a key.
    Put {
        /// The key.
        key: &'a [u8],
        /// The new value; `None` keeps the current value.
        value: Option<&'a [u8]>,
        /// The lease ID, or 0 for no lease; `None` keeps the current lease.
        lease: Option<i64>,
    },
    /// Deletes a range of keys.
    Delete {
        /// The first key.
        key: &'a [u8],
        /// The key after the last one; empty for a single key, and `\0` for no limit.
        end: &'a [u8],
    },
    /// Reads a given revision. If etcd lacks that revision, it refuses the whole transaction.
    ReadRevision,
    /// A transaction. Its reads at the current revision are omitted.
    Txn {
        /// The comparisons.
        conditions: Vec<Condition<'a>>,
        /// The writes if all conditions hold.
        success: Vec<Operation<'a>>,
        /// The writes otherwise.
        failure: Vec<Operation<'a>>,
    },
}

/// A comparison of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Condition<'a> {
    /// The first key.
    pub key: &'a [u8],
    /// The key after the last one; empty for a single key, and `\0` for no limit.
    pub end: &'a [u8],
    /// The compared property, and the operand.
    pub target: ConditionTarget<'a>,
    /// Whether the condition holds when the property is less than, equal to, or greater than the
    /// operand.
    pub accepts: [bool; 3],
}

/// A property of a key, with the operand of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConditionTarget<'a> {
    /// The number of writes since the creation.
    Version(i64),
    /// The revision of the creation.
    Created(i64),
    /// The revision of the last write.
    Modified(i64),
    /// The value.
    Value(&'a [u8]),
    /// The ID of the lease.
    Lease(i64),
}

impl Condition<'_> {
    pub(crate) const EQUAL: [bool; 3] = [false, true, false];
}

/// The deepest transaction nesting that is decoded, to limit recursion. By default, etcd accepts
/// half as many levels.
const MAX_DEPTH: usize = 256;

impl<'a> Request<'a> {
    /// Decodes [`LogEntry::request`](crate::LogEntry::request). Returns none if it is malformed.
    pub fn decode(message: &'a [u8]) -> Option<Self> {
        let mut request = Self::default();
        if v2_request(message).is_some() {
            return Some(request);
        }
        for (field, value) in Fields::of(message)?.0 {
            let Value::Bytes(content) = value else {
                continue;
            };
            if field == 100 {
                let header = Fields::of(content)?;
                request.user = header.bytes(2);
                request.auth_revision = header.number(3);
            } else {
                request.action = Action::decode(field, content)?;
            }
        }
        Some(request)
    }
}

impl<'a> Action<'a> {
    fn decode(field: u64, message: &'a [u8]) -> Option<Self> {
        let fields = Fields::of(message)?;
        Some(match field {
            4 => Self::Write(fields.put()),
            5 => Self::Write(fields.delete()),
            6 => Self::Write(fields.txn(0)?),
            8 => Self::GrantLease {
                id: fields.number(2).cast_signed(),
                ttl: fields.number(1).cast_signed(),
            },
            9 => Self::RevokeLease(fields.number(1).cast_signed()),
            10 => {
                let member = fields.number(2);
                let kind = fields.number(3) as i32;
                match fields.number(1) {
                    1 => Self::RaiseAlarm(Alarm { member, kind }),
                    2 => Self::DisarmAlarm(Alarm { member, kind }),
                    _ => Self::None,
                }
            }
            1000 => Self::SetAuth(true),
            1011 => Self::SetAuth(false),
            1100 | 1101 | 1103..=1105 | 1200 | 1201 | 1203 | 1204 => Self::ChangeAuth,
            2 | 1012 | 1300..=1302 => Self::None,
            _ => Self::Other,
        })
    }
}

/// The fields of a message with their numbers.
struct Fields<'a>(Vec<(u64, Value<'a>)>);

impl<'a> Fields<'a> {
    fn of(mut message: &'a [u8]) -> Option<Self> {
        let mut fields = Vec::new();
        while !message.is_empty() {
            fields.push(take_field(&mut message)?);
        }
        Some(Self(fields))
    }

    fn number(&self, wanted: u64) -> u64 {
        let found = self.0.iter().rev().find_map(|field| match *field {
            (field, Value::Number(number)) if field == wanted => Some(number),
            _ => None,
        });
        found.unwrap_or(0)
    }

    fn repeated(&self, wanted: u64) -> impl Iterator<Item = &'a [u8]> {
        self.0.iter().filter_map(move |field| match *field {
            (field, Value::Bytes(bytes)) if field == wanted => Some(bytes),
            _ => None,
        })
    }

    fn bytes(&self, wanted: u64) -> &'a [u8] {
        self.repeated(wanted).last().unwrap_or_default()
    }

    fn put(&self) -> Operation<'a> {
        Operation::Put {
            key: self.bytes(1),
            value: (self.number(5) == 0).then(|| self.bytes(2)),
            lease: (self.number(6) == 0).then(|| self.number(3).cast_signed()),
        }
    }

    fn delete(&self) -> Operation<'a> {
        Operation::Delete { key: self.bytes(1), end: self.bytes(2) }
    }

    fn txn(&self, depth: usize) -> Option<Operation<'a>> {
        if depth == MAX_DEPTH {
            return None;
        }
        let conditions = self.repeated(1).map(|it| Some(Self::of(it)?.condition()));
        Some(Operation::Txn {
            conditions: conditions.collect::<Option<_>>()?,
            success: self.branch(2, depth)?,
            failure: self.branch(3, depth)?,
        })
    }

    fn branch(&self, wanted: u64, depth: usize) -> Option<Vec<Operation<'a>>> {
        let mut operations = Vec::new();
        for operation in self.repeated(wanted) {
            match Self::of(operation)?.0.pop() {
                Some((1, Value::Bytes(read))) if Self::of(read)?.number(4) != 0 => {
                    operations.push(Operation::ReadRevision);
                }
                Some((2, Value::Bytes(put))) => operations.push(Self::of(put)?.put()),
                Some((3, Value::Bytes(delete))) => operations.push(Self::of(delete)?.delete()),
                Some((4, Value::Bytes(txn))) => operations.push(Self::of(txn)?.txn(depth + 1)?),
                _ => {}
            }
        }
        Some(operations)
    }

    fn condition(&self) -> Condition<'a> {
        let number = |field| self.number(field).cast_signed();
        let accepts = match self.number(1) {
            0 => Condition::EQUAL,
            1 => [false, false, true],
            2 => [true, false, false],
            3 => [true, false, true],
            _ => [true; 3],
        };
        let [_, accepts_equal, _] = accepts;
        let (target, accepts) = match self.number(2) {
            0 => (ConditionTarget::Version(number(4)), accepts),
            1 => (ConditionTarget::Created(number(5)), accepts),
            2 => (ConditionTarget::Modified(number(6)), accepts),
            3 => (ConditionTarget::Value(self.bytes(7)), accepts),
            4 => (ConditionTarget::Lease(number(8)), accepts),
            // etcd treats an unknown property as equal to any operand.
            _ => (ConditionTarget::Version(0), [accepts_equal; 3]),
        };
        Condition { key: self.bytes(3), end: self.bytes(64), target, accepts }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protobuf::Message;

    #[test]
    fn nesting_of_transactions_is_limited() {
        let nested = |levels| {
            let wrap = |txn: Vec<u8>, _| {
                let operation = Message::default().bytes(4, &txn);
                Message::default().bytes(2, &operation.0).0
            };
            let txn = (1..levels).fold(Vec::new(), wrap);
            Request::decode(&Message::default().bytes(6, &txn).0).is_some()
        };
        assert!(nested(MAX_DEPTH));
        assert!(!nested(MAX_DEPTH + 1));
    }
}
