//! The request in an entry of the write-ahead log: etcd's `InternalRaftRequest`.
//!
//! The protobuf numbers are from etcd's api/etcdserverpb/raft_internal.proto and rpc.proto.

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

// The fields of `InternalRaftRequest`.
const V2: u64 = 2;
const PUT: u64 = 4;
const DELETE_RANGE: u64 = 5;
const TXN: u64 = 6;
const LEASE_GRANT: u64 = 8;
const LEASE_REVOKE: u64 = 9;
const ALARM: u64 = 10;
const HEADER: u64 = 100;
const AUTH_ENABLE: u64 = 1000;
const AUTH_DISABLE: u64 = 1011;
const AUTHENTICATE: u64 = 1012;
/// Adding and deleting a user, changing its password, and granting and revoking its roles.
const USER_CHANGES: [u64; 5] = [1100, 1101, 1103, 1104, 1105];
/// Adding and deleting a role, and granting and revoking its permissions.
const ROLE_CHANGES: [u64; 4] = [1200, 1201, 1203, 1204];
/// Setting the cluster's version, a member's attributes, and the state of a downgrade.
const MEMBERSHIP_CHANGES: [u64; 3] = [1300, 1301, 1302];

// The fields of `RequestOp`.
const OP_RANGE: u64 = 1;
const OP_PUT: u64 = 2;
const OP_DELETE_RANGE: u64 = 3;
const OP_TXN: u64 = 4;

// The values of `AlarmAction`.
const ACTIVATE: u64 = 1;
const DEACTIVATE: u64 = 2;

// The values of `CompareResult`.
const EQUAL: u64 = 0;
const GREATER: u64 = 1;
const LESS: u64 = 2;
const NOT_EQUAL: u64 = 3;

// The values of `CompareTarget`.
const VERSION: u64 = 0;
const CREATE: u64 = 1;
const MOD: u64 = 2;
const VALUE: u64 = 3;
const LEASE: u64 = 4;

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
            if field == HEADER {
                let header = Fields::of(content)?;
                let (username, auth_revision) = (2, 3);
                request.user = header.bytes(username);
                request.auth_revision = header.number(auth_revision);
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
            PUT => Self::Write(fields.put()),
            DELETE_RANGE => Self::Write(fields.delete()),
            TXN => Self::Write(fields.txn(0)?),
            LEASE_GRANT => {
                let (ttl, id) = (1, 2);
                Self::GrantLease { id: fields.signed(id), ttl: fields.signed(ttl) }
            }
            LEASE_REVOKE => {
                let id = 1;
                Self::RevokeLease(fields.signed(id))
            }
            ALARM => {
                let (action, member, kind) = (1, 2, 3);
                let alarm =
                    Alarm { member: fields.number(member), kind: fields.number(kind) as i32 };
                match fields.number(action) {
                    ACTIVATE => Self::RaiseAlarm(alarm),
                    DEACTIVATE => Self::DisarmAlarm(alarm),
                    _ => Self::None,
                }
            }
            AUTH_ENABLE => Self::SetAuth(true),
            AUTH_DISABLE => Self::SetAuth(false),
            _ if USER_CHANGES.contains(&field) || ROLE_CHANGES.contains(&field) => Self::ChangeAuth,
            V2 | AUTHENTICATE => Self::None,
            _ if MEMBERSHIP_CHANGES.contains(&field) => Self::None,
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

    fn signed(&self, wanted: u64) -> i64 {
        self.number(wanted).cast_signed()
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
        let (key, value, lease, ignore_value, ignore_lease) = (1, 2, 3, 5, 6);
        Operation::Put {
            key: self.bytes(key),
            value: (self.number(ignore_value) == 0).then(|| self.bytes(value)),
            lease: (self.number(ignore_lease) == 0).then(|| self.signed(lease)),
        }
    }

    fn delete(&self) -> Operation<'a> {
        let (key, range_end) = (1, 2);
        Operation::Delete { key: self.bytes(key), end: self.bytes(range_end) }
    }

    fn txn(&self, depth: usize) -> Option<Operation<'a>> {
        if depth == MAX_DEPTH {
            return None;
        }
        let (compare, success, failure) = (1, 2, 3);
        let conditions = self.repeated(compare).map(|it| Some(Self::of(it)?.condition()));
        Some(Operation::Txn {
            conditions: conditions.collect::<Option<_>>()?,
            success: self.branch(success, depth)?,
            failure: self.branch(failure, depth)?,
        })
    }

    fn branch(&self, wanted: u64, depth: usize) -> Option<Vec<Operation<'a>>> {
        let revision = 4;
        let mut operations = Vec::new();
        for operation in self.repeated(wanted) {
            let Some((field, Value::Bytes(request))) = Self::of(operation)?.0.pop() else {
                continue;
            };
            operations.push(match field {
                OP_RANGE if Self::of(request)?.number(revision) != 0 => Operation::ReadRevision,
                OP_PUT => Self::of(request)?.put(),
                OP_DELETE_RANGE => Self::of(request)?.delete(),
                OP_TXN => Self::of(request)?.txn(depth + 1)?,
                _ => continue,
            });
        }
        Some(operations)
    }

    fn condition(&self) -> Condition<'a> {
        let (result, target, key, range_end) = (1, 2, 3, 64);
        let (version, create_revision, mod_revision, value, lease) = (4, 5, 6, 7, 8);
        let accepts = match self.number(result) {
            EQUAL => Condition::EQUAL,
            GREATER => [false, false, true],
            LESS => [true, false, false],
            NOT_EQUAL => [true, false, true],
            _ => [true; 3],
        };
        let [_, accepts_equal, _] = accepts;
        let (target, accepts) = match self.number(target) {
            VERSION => (ConditionTarget::Version(self.signed(version)), accepts),
            CREATE => (ConditionTarget::Created(self.signed(create_revision)), accepts),
            MOD => (ConditionTarget::Modified(self.signed(mod_revision)), accepts),
            VALUE => (ConditionTarget::Value(self.bytes(value)), accepts),
            LEASE => (ConditionTarget::Lease(self.signed(lease)), accepts),
            // etcd treats an unknown property as equal to any operand.
            _ => (ConditionTarget::Version(0), [accepts_equal; 3]),
        };
        Condition { key: self.bytes(key), end: self.bytes(range_end), target, accepts }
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
