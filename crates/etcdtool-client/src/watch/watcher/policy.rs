//! How long a watch tries to reach a member, and after which errors.

use std::time::Duration;

use tonic::Code;

use crate::base::error::ServerError;
use crate::{CallError, Failure};

/// An election takes less than two seconds by default.
const BRIEFLY: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetryPolicy {
    /// Continues at any member that has a leader, and gives up when none was reached for this time. A watch that never
    /// began does not wait for members, and at most 10 seconds for a leader.
    Native { give_up_after: Option<Duration> },
    /// Waits forever for a member, but ends the watch if its member has no leader.
    Etcdctl,
}

impl RetryPolicy {
    pub const NEVER: Self = Self::Native {
        give_up_after: Some(Duration::ZERO),
    };
    /// Tolerates a restart or an election.
    pub const BRIEFLY: Self = Self::Native {
        give_up_after: Some(BRIEFLY),
    };

    pub(super) fn is_native(self) -> bool {
        self != Self::Etcdctl
    }

    pub fn allows(self, failing_for: Duration) -> bool {
        self.limit(true).is_none_or(|limit| failing_for < limit)
    }

    /// The time to find a member; `None` for any time.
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

    /// `was_reached` is whether a member has accepted a connection, also if the watch has not begun.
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
        is_transient(error)
            && (was_reached || !has_no_member)
            && limit.is_none_or(|limit| failing_for < limit)
    }
}

fn is_transient_to_etcdctl(error: &CallError) -> bool {
    match &error.failure {
        Failure::Status(status) => match status.code() {
            Code::Unavailable | Code::Internal => true,
            // A server that shuts down cancels its watches.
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
        // A log-in needs a majority, which may return.
        Failure::LogIn(error) => {
            is_transient(error) || matches!(error.failure, Failure::Deadline { .. })
        }
        // Revisions of another cluster are unrelated.
        Failure::WrongCluster(_)
        | Failure::Settings(_)
        | Failure::Deadline { .. }
        | Failure::Denied(_)
        | Failure::Unreadable(_) => false,
    }
}
