//! The causes of failure that a script can branch on.

use schemars::JsonSchema;
use serde::Serialize;

use crate::base::server_error::ServerError;

/// Why a command failed. A cause has the same word in every command, whether the server or the
/// program detected it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// The database has reached its quota.
    NoSpace,
    /// The revision has been compacted.
    Compacted,
    /// The revision does not exist yet.
    FutureRevision,
    /// The key, lease, member, user or role to be created already exists.
    AlreadyExists,
    /// The lease has expired, was revoked, or never existed.
    LeaseNotFound,
    /// Another client holds the lock or the leadership.
    LockHeld,
    /// The changes do not fit into one transaction.
    TooLarge,
    /// Another client has changed the keys since the plan was made.
    Conflict,
}

impl Reason {
    pub(super) fn of(error: ServerError) -> Option<Self> {
        match error {
            ServerError::NoSpace => Some(Self::NoSpace),
            ServerError::Compacted => Some(Self::Compacted),
            ServerError::FutureRevision => Some(Self::FutureRevision),
            ServerError::UserExists
            | ServerError::RoleExists
            | ServerError::LeaseExists
            | ServerError::MemberExists => Some(Self::AlreadyExists),
            ServerError::LeaseNotFound => Some(Self::LeaseNotFound),
            _ => None,
        }
    }
}
