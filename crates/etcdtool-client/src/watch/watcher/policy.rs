//! How long a watch tries to reach a member, and after which errors.

use std::time::Duration;

use tonic::Code;

use crate::base::error::ServerError;
use crate::{CallError, Failure};

/// Long enough for an election, which takes less than two seconds by default.
const BRIEFLY: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetryPolicy {
    /// Resumes at any member that has a leader, and gives up after `give_up_after` without one. A
    /// watch that has never connected does not wait for unreachable members, and waits at most 10
    /// seconds for a leader.
    Native { give_up_after: Option<Duration> },
    /// Waits forever for a member, but ends the watch if its member has no leader.
    Etcdctl,
}

impl RetryPolicy {
    pub const NEVER: Self = Self::Native { give_up_after: Some(Duration::ZERO) };
    /// Tolerates a restart or an election.
    pub const BRIEFLY: Self = Self::Native { give_up_after: Some(BRIEFLY) };

    pub(super) fn is_native(self) -> bool {
        self != Self::Etcdctl
    }

    pub fn allows(self, failing_for: Duration) -> bool {
        self.limit(true).is_none_or(|limit| failing_for < limit)
    }

    /// How much longer an outage is tolerated; `None` for no limit.
    pub fn time_left(self, failing_for: Duration) -> Option<Duration> {
        Some(self.limit(true)?.saturating_sub(failing_for))
    }

    /// How long to keep looking for a member; `None` for no limit.
    pub(super) fn limit(self, was_connected: bool) -> Option<Duration> {
        match self {
            Self::Etcdctl => None,
            Self::Native { give_up_after } if was_connected => give_up_after,
            Self::Native { give_up_after } => Some(give_up_after.unwrap_or(BRIEFLY).min(BRIEFLY)),
        }
    }

    /// Whether the error ends the watches like a cancellation by the server.
    pub(super) fn ends_watches(self, error: &CallError) -> bool {
        !self.is_native()
            && matches!(error.failure, Failure::Status(_))
            && (!is_transient_to_etcdctl(error) || error.is(ServerError::NoLeader))
    }

    /// Whether to reconnect after `error`. `was_reached` is true if a member has accepted a
    /// connection, even if no watch began.
    pub(super) fn should_retry(
        self,
        error: &CallError,
        failing_for: Duration,
        was_connected: bool,
        was_reached: bool,
    ) -> bool {
        if !self.is_native() {
            return is_transient_to_etcdctl(error);
        }
        let has_no_member =
            matches!(error.failure, Failure::Dial(_)) || error.is(ServerError::Learner);
        let limit = self.limit(was_connected);
        (is_transient(error) || was_connected && error.awaits_new_token())
            && (was_reached || !has_no_member)
            && limit.is_none_or(|limit| failing_for < limit)
    }
}

fn is_transient_to_etcdctl(error: &CallError) -> bool {
    match &error.failure {
        Failure::Status(status) => match status.code() {
            Code::Unavailable | Code::Internal => true,
            // Retry, because a server that is shutting down cancels its watches (etcd's
            // server/etcdserver/api/v3rpc/watch.go, `Watch`).
            Code::Cancelled => error.is(ServerError::WatchCanceled),
            _ => false,
        },
        _ => is_transient(error),
    }
}

fn is_transient(error: &CallError) -> bool {
    match &error.failure {
        Failure::Lost { .. } | Failure::Dial(_) => true,
        Failure::Status(_) | Failure::Http(_) => !error.refuses_request(),
        Failure::WrongMember(wrong) => wrong.is_of_same_cluster(),
        // A login times out without a quorum, so retry in case the quorum returns.
        Failure::LogIn(error) => {
            is_transient(error) || matches!(error.failure, Failure::Deadline { .. })
        }
        // Do not retry. In particular, a watch cannot resume in another cluster, whose revisions
        // are unrelated.
        Failure::WrongCluster(_)
        | Failure::Local(_)
        | Failure::Deadline { .. }
        | Failure::Denied(_)
        | Failure::OutdatedToken { .. }
        | Failure::Unreadable(_) => false,
    }
}
