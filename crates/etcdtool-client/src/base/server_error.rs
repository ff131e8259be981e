//! The server errors that commands handle. `connection/refusals.rs` maps the server's messages to
//! them.

/// Why the server refused a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerError {
    PermissionDenied,
    /// Authentication is on, and the call has no user.
    NoUser,
    /// The user was created without a password, and so cannot log in with one.
    NoPassword,
    /// The user name or the password is wrong.
    WrongPassword,
    /// The token has expired, or its user has changed.
    InvalidToken,
    /// Users or roles changed after the member accepted the call.
    UsersChanged,
    AuthDisabled,
    UserNotFound,
    UserExists,
    RoleExists,
    RoleNotFound,
    RoleNotGranted,
    PermissionNotGranted,
    RootLacksRole,
    /// The change would lock root out, or the range of a permission is empty.
    InvalidAuthChange,
    LeaseNotFound,
    LeaseExists,
    KeyNotFound,
    EmptyKey,
    DuplicateKey,
    Compacted,
    FutureRevision,
    /// The database has reached its quota. etcd applies the write that exceeds the quota, but still
    /// returns this error for it.
    NoSpace,
    /// The CORRUPT alarm is raised.
    Corrupt,
    TooLarge,
    TooManyOperations,
    TooManyRequests,
    /// A membership change was refused because too few members are connected.
    UnhealthyCluster,
    TooFewStartedMembers,
    TooManyLearners,
    MemberNotFound,
    /// A member already has the peer URL, or the ID that etcd derives from it.
    MemberExists,
    /// The learner cannot be promoted yet.
    LearnerBehind,
    /// The member is a learner, which refuses most calls.
    Learner,
    /// The version is malformed, or is not the one before the cluster's.
    InvalidDowngrade,
    DowngradeInProgress,
    NoDowngrade,
    /// An election of clients has no candidate.
    NobodyElected,
    /// The candidate does not lead its election.
    NotElected,
    /// The member has just started.
    NotCapable,
    ProposalDropped,
    NoLeader,
    /// Only the leader accepts the call.
    NotLeader,
    LeaderChanged,
    /// The member has stopped waiting for the cluster, which may still apply the request.
    TimedOut,
    /// The member is shutting down.
    WatchCanceled,
    /// The server lacks the feature: it is older, or not etcd.
    Unsupported,
    /// Like `Unsupported`, and the server is known to be kine.
    Kine,
}

impl ServerError {
    /// Whether the token was missing or invalid, so that logging in again can help.
    pub(crate) fn is_about_token(self) -> bool {
        matches!(self, Self::NoUser | Self::InvalidToken)
    }

    /// Whether a smaller transaction may be accepted.
    pub fn is_about_size(self) -> bool {
        matches!(self, Self::TooLarge | Self::TooManyOperations)
    }
}
