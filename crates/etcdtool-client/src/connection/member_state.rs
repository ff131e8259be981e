//! The state of a member that does not respond to a call.

use etcd_client::proto::PbStatusResponse;

use crate::base::error::Stage;
use crate::base::{Message, Suggestion, message};
use crate::connection::refusals;
use crate::rpc::Access;

/// A lag of at least this many log entries is reported. A smaller one is normal.
const FAR_BEHIND: u32 = 1000;

/// The state of a member that does not respond to a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberState {
    NoLeader,
    /// The member is the leader, but no majority confirms its requests.
    LeadsAlone,
    /// The member has a leader, but the cluster has not confirmed the request. `behind` counts
    /// unapplied log entries.
    Undecided {
        behind: u32,
        /// The low bits of the index of the last applied entry.
        applied: u32,
    },
    /// The cluster works, but the call is slow or still queued at the member.
    Busy,
    /// The member is defragmenting its database.
    Defragmenting,
    /// The member does not respond to a status request either.
    Silent,
    /// The server is etcd's gRPC proxy, and the members behind it do not respond.
    ProxyAlone,
}

impl MemberState {
    pub(crate) fn of(status: &PbStatusResponse) -> Self {
        let member = status.header.as_ref().map(|header| header.member_id);
        let behind = status.raft_index.saturating_sub(status.raft_applied_index);
        let behind = u32::try_from(behind).unwrap_or(u32::MAX);
        match status.leader {
            0 => Self::NoLeader,
            leader if member != Some(leader) => {
                Self::Undecided { behind, applied: status.raft_applied_index as u32 }
            }
            // A majority has confirmed these entries, so the leader has a quorum and is only busy
            // applying them.
            _ if behind > 0 => Self::Busy,
            _ => Self::LeadsAlone,
        }
    }

    /// This state, unless the defragmentation at the previous probe explains it. Otherwise, metrics
    /// that are late once would turn a defragmentation into a lost quorum.
    pub(crate) fn after(self, before: Option<Self>) -> Self {
        match (before, self) {
            (Some(Self::Defragmenting), Self::Undecided { behind: 0, .. }) => Self::Defragmenting,
            _ => self,
        }
    }

    /// Whether the slow call can still be expected to finish. `before` is the state at the previous
    /// probe.
    pub(crate) fn is_progress(self, before: Option<Self>, access: Access) -> bool {
        match self {
            Self::Busy => true,
            // A read is waiting for the next leader, and the member itself limits that wait.
            Self::Undecided { behind: 0, .. } => access == Access::Read,
            Self::Undecided { applied, .. } => {
                !matches!(before, Some(Self::Undecided { applied: earlier, .. }) if earlier == applied)
            }
            // These states can last for minutes, and another member may be able to answer, so do
            // not wait.
            Self::NoLeader
            | Self::LeadsAlone
            | Self::Defragmenting
            | Self::Silent
            | Self::ProxyAlone => false,
        }
    }

    pub(crate) fn stage(self) -> Stage {
        match self {
            Self::Busy | Self::Defragmenting | Self::Silent | Self::ProxyAlone => Stage::Timeout,
            _ => Stage::Quorum,
        }
    }

    pub(crate) fn description(self) -> String {
        let text = match self {
            Self::NoLeader => "the member is up, but has no leader",
            Self::LeadsAlone => {
                "the member is the leader, but too few members have confirmed the request"
            }
            Self::Undecided { behind, .. } if behind >= FAR_BEHIND => {
                return format!("the member is up, but is {behind} log entries behind");
            }
            Self::Undecided { .. } => {
                "the member is up and has a leader, but the cluster has not confirmed the request"
            }
            Self::Busy => "the member is up, but has not responded to this request yet",
            Self::Defragmenting => {
                "the member is defragmenting its database, and will respond when it is done: do not restart it"
            }
            Self::Silent => {
                "the member is not responding to status requests either: it is frozen, unreachable, or busy with a large change"
            }
            Self::ProxyAlone => {
                "etcd's gRPC proxy is responding, but the members behind it are not"
            }
        };
        text.to_owned()
    }

    pub(crate) fn hint(self) -> Message {
        match self {
            Self::NoLeader | Self::LeadsAlone => refusals::majority_hint(),
            Self::Undecided { .. } => {
                message!(
                    "a disk or the network is slow, or a member has just failed: `{}` shows the members",
                    Suggestion::on_cluster("endpoint status --cluster")
                )
            }
            Self::Busy => {
                "the request may need more time, or the member is overloaded: make smaller requests, or increase --command-timeout".into()
            }
            Self::ProxyAlone => {
                message!(
                    "check the members: set --endpoints to their addresses, and run `{}`",
                    Suggestion::on_cluster("health").without_endpoints()
                )
            }
            Self::Defragmenting => "wait, or add the other members to --endpoints".into(),
            Self::Silent => {
                "add the other members to --endpoints; then check this member's machine and log".into()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::MemberState::{Defragmenting, NoLeader, Undecided};

    #[test]
    fn defragmentation_explains_a_waiting_read_but_not_a_missing_leader() {
        let waiting = Undecided { behind: 0, applied: 0 };
        assert_eq!(waiting.after(Some(Defragmenting)), Defragmenting);
        assert_eq!(waiting.after(None), waiting);
        assert_eq!(NoLeader.after(Some(Defragmenting)), NoLeader);
    }
}
