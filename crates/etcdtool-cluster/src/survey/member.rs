//! A listed member, and where it responds.

use etcd_client::proto::{PbMember, PbStatusResponse};
use etcdtool_client::base::error::Kind;
use etcdtool_client::maintenance;
use etcdtool_client::{Connector, Deadline, Endpoint, Error, MemberId, Result};
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug)]
pub struct MemberStatus {
    /// The entry in the cluster's list of members.
    pub member: PbMember,
    /// The member's status with an endpoint that is pinned to it, or the reason why it does not
    /// respond.
    pub answer: Result<(Endpoint, PbStatusResponse)>,
    /// The endpoint at which the member has refused to return its status to this user.
    pub(super) refused_at: Option<Endpoint>,
    /// Whether the member appears to be up, if it does not respond here.
    pub presence: Presence,
}

/// The state of a member that does not respond here.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Presence {
    /// Nothing shows that the member runs.
    #[default]
    Down,
    /// The member may run: it is connected to a member that responds, or the quorum needs one of
    /// the unreached members.
    Unknown,
    /// The member exchanges heartbeats with a member that responds.
    Up,
}

impl MemberStatus {
    pub(super) fn new(member: PbMember, answer: Result<(Endpoint, PbStatusResponse)>) -> Self {
        Self { member, answer, refused_at: None, presence: Presence::Down }
    }

    pub fn status(&self) -> Option<&PbStatusResponse> {
        self.answer.as_ref().ok().map(|(_, status)| status)
    }

    /// The endpoint at which the member responds, even if it refuses the user.
    pub fn endpoint(&self) -> Result<&Endpoint> {
        match &self.answer {
            Ok((endpoint, _)) => Ok(endpoint),
            Err(error) => self.refused_at.as_ref().ok_or_else(|| error.clone()),
        }
    }

    /// Whether the member responds and has a leader, or is shown to be up by another member.
    pub fn is_healthy(&self) -> bool {
        self.problem().is_none()
    }

    /// The reason why the member isn't healthy.
    pub fn problem(&self) -> Option<String> {
        match &self.answer {
            Ok((_, status)) if status.leader != 0 => None,
            Ok(_) => Some("it has no leader".to_owned()),
            Err(_) if self.presence == Presence::Up => None,
            Err(error) => Some(error.reason()),
        }
    }

    /// Whether the member's status has timed out because it is defragmenting.
    pub fn is_defragmenting(&self) -> bool {
        self.answer.as_ref().is_err_and(Error::is_defragmenting)
    }

    /// Whether the member may be up or down.
    pub(crate) fn is_unknown(&self) -> bool {
        self.presence == Presence::Unknown
    }

    /// Whether the member has started once, but has not responded.
    pub(super) fn is_missing(&self) -> bool {
        !self.member.client_ur_ls.is_empty() && self.endpoint().is_err()
    }

    /// Whether no connection to the member could be made. If the member accepts connections but
    /// does not respond, the address is not the problem.
    pub(super) fn is_unreached(&self) -> bool {
        self.is_missing() && self.answer.as_ref().is_err_and(Error::is_unconnected)
    }

    /// Tries to reach the member at these endpoints, which may lead to any member.
    pub(super) async fn search(
        &mut self,
        cluster: u64,
        shared: &[Endpoint],
        connector: &Connector,
        limit: Deadline,
    ) {
        let Some(id) = MemberId::new(cluster, self.member.id) else {
            return;
        };
        let mut attempts: FuturesUnordered<_> = shared
            .iter()
            .map(async |address| {
                let endpoint = address.for_member(Some(id));
                let connection = connector.connection_to([endpoint.clone()], limit);
                (endpoint, maintenance::status(&connection).await)
            })
            .collect();

        while self.endpoint().is_err()
            && let Some((endpoint, answer)) = attempts.next().await
        {
            match answer {
                Ok(status) => self.answer = Ok((endpoint, status)),
                Err(error) if error.kind() == Kind::Refused => {
                    self.answer = Err(error);
                    self.refused_at = Some(endpoint);
                }
                Err(_) => {}
            }
        }
    }
}
