//! The refusals of a server that commands react to. `connection/refusals.rs` has their words.

/// Why the server refused a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerError {
    PermissionDenied,
    /// Authentication is on, and the call has no user.
    NoUser,
    /// The user of a log-in was added without a password.
    NoPassword,
    /// The token has expired, or its user has changed.
    InvalidToken,
    /// Users or roles changed after the member accepted the call.
    UsersChanged,
    AuthDisabled,
    UserNotFound,
    UserExists,
    RoleExists,
    RootLacksRole,
    LeaseNotFound,
    LeaseExists,
    EmptyKey,
    DuplicateKey,
    Compacted,
    FutureRevision,
    /// The database has reached its quota. etcd refuses the write that exceeds it only after applying it.
    NoSpace,
    TooLarge,
    TooManyOperations,
    TooManyRequests,
    /// A change of members needs more connected members.
    UnhealthyCluster,
    /// The learner cannot be promoted yet.
    LearnerBehind,
    /// The member is a learner, which refuses most calls.
    Learner,
    /// The member has just started.
    NotCapable,
    ProposalDropped,
    NoLeader,
    /// Only the leader accepts the call.
    NotLeader,
    LeaderChanged,
    /// The member has stopped waiting for the cluster, which may still apply the request.
    TimedOut,
    /// The member shuts down.
    WatchCanceled,
    /// The server lacks the feature: it is older, or not etcd.
    Unsupported,
    /// The same, and the server is kine.
    Kine,
}

impl ServerError {
    /// Whether a new log-in replaces the refused token.
    pub(crate) fn is_about_token(self) -> bool {
        matches!(self, Self::NoUser | Self::InvalidToken)
    }

    /// Whether a smaller transaction may be accepted.
    pub fn is_about_size(self) -> bool {
        matches!(self, Self::TooLarge | Self::TooManyOperations)
    }
}
