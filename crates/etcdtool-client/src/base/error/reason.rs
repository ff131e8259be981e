//! The causes of failure that a script can branch on.

use schemars::JsonSchema;
use serde::Serialize;

use super::{Error, Kind};
use crate::base::server_error::ServerError;

/// Why a command failed. A cause has the same word in every command, whether the server or the
/// program detected it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// The database has reached its quota.
    NoSpace,
    /// The CORRUPT alarm is raised, so the cluster refuses writes.
    Corrupt,
    /// The revision has been compacted.
    Compacted,
    /// The revision does not exist yet.
    FutureRevision,
    /// The key, lease, member, user, role or file to be created already exists.
    AlreadyExists,
    /// The lease has expired, was revoked, or never existed, or the key has no lease.
    LeaseNotFound,
    /// Another client holds the lock or the leadership.
    LockHeld,
    /// The request is too large, or has too many operations.
    TooLarge,
    /// Another client has changed the keys since the command read them.
    Conflict,
    /// A member has responded, but no majority has confirmed the request.
    NoQuorum,
    /// Any other cause of exit code 3.
    Unreachable,
    /// The key does not exist.
    KeyNotFound,
    /// The user does not exist.
    UserNotFound,
    /// The role does not exist.
    RoleNotFound,
    /// The cluster has no such member.
    MemberNotFound,
    /// The role or the permission to be revoked was not granted.
    NotGranted,
    /// Nobody holds the lock or the leadership, or the given key does not.
    LockNotHeld,
    /// A condition of a write or a deletion did not hold.
    ComparisonFailed,
    /// A check by etcdtool or by etcd has stopped the change.
    Blocked,
    /// The user has not confirmed the change.
    Declined,
    /// A wait has reached its time limit.
    TimedOut,
    /// Authentication is on, and the command has no user.
    LoginRequired,
    /// The user name, the password or the token is not valid.
    LoginFailed,
    /// The user lacks a permission.
    PermissionDenied,
}

impl Reason {
    /// The word for a refusal that keeps its meaning inside any other error.
    pub(super) fn of(error: ServerError) -> Option<Self> {
        match error {
            ServerError::NoSpace => Some(Self::NoSpace),
            ServerError::Corrupt => Some(Self::Corrupt),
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

    pub(super) fn for_report(error: &Error) -> Option<Self> {
        // These two words explain exit code 3, so they do not pass from a cause to another code.
        let fits = |own: &Self| {
            error.kind() == Kind::Unreachable || !matches!(own, Self::NoQuorum | Self::Unreachable)
        };
        error.reason_code().filter(fits).or_else(|| Self::derived_from(error))
    }

    /// The word for an error that has none of its own. It is derived only for the report, because
    /// it depends on the final exit code, and must not hide a word that a cause has brought along.
    fn derived_from(error: &Error) -> Option<Self> {
        use ServerError as Etcd;
        if error.kind() == Kind::Unreachable {
            let lacks_quorum = error.lacks_quorum() && !error.is(Etcd::TooManyRequests);
            return Some(if lacks_quorum { Self::NoQuorum } else { Self::Unreachable });
        }
        if error.is_declined() {
            return Some(Self::Declined);
        }

        Some(match (error.kind(), error.server_error()?) {
            (Kind::Failed, Etcd::TooLarge | Etcd::TooManyOperations) => Self::TooLarge,
            (Kind::NotFound, Etcd::KeyNotFound) => Self::KeyNotFound,
            (Kind::NotFound, Etcd::UserNotFound) => Self::UserNotFound,
            (Kind::NotFound, Etcd::RoleNotFound) => Self::RoleNotFound,
            (Kind::NotFound, Etcd::MemberNotFound) => Self::MemberNotFound,
            (Kind::NotFound, Etcd::RoleNotGranted | Etcd::PermissionNotGranted) => Self::NotGranted,
            (Kind::NotFound, Etcd::NobodyElected) | (Kind::ConditionNotMet, Etcd::NotElected) => {
                Self::LockNotHeld
            }
            (
                Kind::ConditionNotMet,
                Etcd::UnhealthyCluster
                | Etcd::TooFewStartedMembers
                | Etcd::TooManyLearners
                | Etcd::LearnerBehind
                | Etcd::DowngradeInProgress
                | Etcd::NoDowngrade,
            ) => Self::Blocked,
            (Kind::Refused, Etcd::NoUser) => Self::LoginRequired,
            (Kind::Refused, Etcd::WrongPassword | Etcd::NoPassword | Etcd::InvalidToken) => {
                Self::LoginFailed
            }
            // The missing user is the caller, whom a client certificate names.
            (Kind::Refused, Etcd::PermissionDenied | Etcd::UserNotFound) => Self::PermissionDenied,
            _ => return None,
        })
    }
}
