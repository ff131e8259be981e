//! The members of the cluster, each with its own status.

use std::time::Duration;

use etcd_client::proto::{PbMember, PbMemberListResponse, PbResponseHeader, PbStatusResponse};
use futures_util::future::join_all;

use super::alarms::{Alarm, alarms};
use super::naming;
use super::quorum::Peer;
use crate::base::error::{Error, Result};
use crate::client::Connector;
use crate::client::{self, Connection, Deadline, Endpoint};

/// Older versions list a learner as a voter after an update of its peer URLs, though raft still has a learner.
const KEEPS_LEARNERS_SINCE: [[u32; 3]; 2] = [[3, 5, 31], [3, 6, 12]];
/// Older versions add a member only while all voters are connected.
const ADDS_WITH_QUORUM_SINCE: [[u32; 3]; 2] = [[3, 5, 30], [3, 6, 11]];
const MAX_PEER_DIAL: Duration = Duration::from_secs(2);

#[derive(Clone, Debug)]
pub struct Survey {
    pub header: Option<PbResponseHeader>,
    /// In etcd's order.
    pub members: Vec<MemberStatus>,
    /// The given endpoints that belong to other clusters.
    pub other_clusters: Vec<Endpoint>,
}

#[derive(Clone, Debug)]
pub struct MemberStatus {
    /// As the cluster lists it.
    pub member: PbMember,
    /// The endpoint and the status of the member, or the reason why it doesn't respond.
    pub answer: Result<(Endpoint, PbStatusResponse)>,
}

impl Survey {
    /// Lists the members as the leader knows them, and queries each at its client URLs and at --endpoints: advertised URLs
    /// may be unreachable from here.
    pub async fn of(connector: &Connector, deadline: Deadline) -> Result<Self> {
        Self::query(connector, deadline, true).await
    }

    /// The same before a change. Fails if --endpoints belong to several clusters: any of them could be changed.
    pub async fn before_change(connector: &Connector, deadline: Deadline) -> Result<Self> {
        let survey = Self::of(connector, deadline).await?;
        if survey.other_clusters.is_empty() {
            return Ok(survey);
        }
        Err(Error::usage("the endpoints belong to different clusters")
            .hint("use --endpoints of one cluster only"))
    }

    /// The same without a leader: with the members that the connected one knows.
    pub async fn without_leader(connector: &Connector, deadline: Deadline) -> Result<Self> {
        Self::query(connector, deadline, false).await
    }

    async fn query(connector: &Connector, deadline: Deadline, linearizable: bool) -> Result<Self> {
        let listed =
            client::list_members(&connector.connection_within(deadline), linearizable).await?;
        let endpoints = endpoints(&listed.members, connector);
        // Leaves time for the change itself if a member doesn't respond.
        let timeout = deadline.left().unwrap_or(deadline.allowed()) / 2;
        let ask = async |connection: Connection| {
            client::status(&connection.with_fixed_timeout(timeout)).await
        };
        let answers = connector.ask_each_within(deadline, &endpoints, ask).await;
        let answers = answers.into_iter().map(|(_, answer)| answer);
        let answers: Vec<_> = endpoints.into_iter().zip(answers).collect();
        let mut survey = Self::new(listed, &answers, connector);
        let header = survey.header.as_ref();
        for given in &connector.settings().endpoints {
            let answer = answers.iter().find(|(endpoint, _)| endpoint == given);
            if let Some((_, Ok(status))) = answer
                && is_of_other_cluster(status, header)
            {
                let warning = format!("{given} is not used: it belongs to another cluster");
                connector.reporter().warn(&warning);
                survey.other_clusters.push(given.clone());
            }
        }
        Ok(survey)
    }

    /// Finds the status of each listed member among the responses of the endpoints.
    pub fn new(
        listed: PbMemberListResponse,
        answers: &[(Endpoint, Result<PbStatusResponse>)],
        connector: &Connector,
    ) -> Self {
        let PbMemberListResponse { header, members } = listed;
        let members = members.into_iter().map(|member| MemberStatus {
            answer: answer_of(&member, header.as_ref(), answers, connector),
            member,
        });
        Self {
            members: members.collect(),
            header,
            other_clusters: Vec::new(),
        }
    }

    /// The healthy voters that can't be reached from here at any of their peer URLs. One such member continues to work, since
    /// it connects to the others itself.
    pub async fn unreachable_peers(&self, connector: &Connector) -> Vec<u64> {
        // Leaves time for the change itself if a firewall drops the packets.
        let time = connector
            .deadline()
            .left()
            .unwrap_or(connector.command_timeout())
            / 4;
        let deadline = Deadline::after(time.min(MAX_PEER_DIAL));
        let voters = self.members.iter();
        let voters = voters.filter(|it| it.is_healthy() && !it.member.is_learner);
        let unreachable = join_all(voters.map(async |voter| {
            let urls = voter.member.peer_ur_ls.iter();
            let urls: Vec<_> = urls.flat_map(|url| Endpoint::parse(url, false)).collect();
            let dial = async |connection: Connection| connection.is_listening().await;
            let answers = connector.ask_each_within(deadline, &urls, dial).await;
            let is_open = answers.iter().any(|(_, is_open)| *is_open);
            (!is_open).then_some(voter.member.id)
        }));
        unreachable.await.into_iter().flatten().collect()
    }

    /// Finds a member by ID or name.
    pub fn find(&self, text: &str) -> Result<&MemberStatus> {
        let members: Vec<_> = self.members.iter().map(|it| it.member.clone()).collect();
        let id = naming::find(&members, text)?.id;
        let found = self.members.iter().find(|it| it.member.id == id);
        found.ok_or_else(|| Error::failed("the member is gone"))
    }

    pub fn has_unstarted_learner(&self) -> bool {
        let mut members = self.members.iter();
        members.any(|it| it.member.is_learner && it.member.name.is_empty())
    }

    /// The version of a member that lists learners as voters after an update, if there is one.
    pub fn forgets_learners(&self) -> Option<&str> {
        let mut versions = self.versions();
        versions.find(|version| !client::has_fix(version, &KEEPS_LEARNERS_SINCE))
    }

    /// Whether a member adds others only while all voters are connected.
    pub fn needs_all_to_add(&self) -> bool {
        let mut versions = self.versions();
        versions.any(|version| !client::has_fix(version, &ADDS_WITH_QUORUM_SINCE))
    }

    fn versions(&self) -> impl Iterator<Item = &str> {
        let statuses = self.members.iter().filter_map(MemberStatus::status);
        statuses.map(|status| status.version.as_str())
    }

    pub fn into_list(self) -> PbMemberListResponse {
        let members = self.members.into_iter().map(|it| it.member);
        PbMemberListResponse {
            header: self.header,
            members: members.collect(),
        }
    }

    /// The members that respond: their endpoints and statuses.
    pub fn answers(&self) -> impl Iterator<Item = (&Endpoint, &PbStatusResponse)> {
        let answers = self.members.iter().filter_map(|it| it.answer.as_ref().ok());
        answers.map(|(endpoint, status)| (endpoint, status))
    }

    /// All alarms that the cluster stores. A member that is down can have some, too.
    pub fn alarms(&self) -> Vec<Alarm> {
        let statuses = self.members.iter().filter_map(MemberStatus::status);
        alarms(statuses.flat_map(|status| &status.errors))
    }

    /// Whether the cluster has a member with this ID.
    pub fn has_member(&self, id: u64) -> bool {
        self.members.iter().any(|it| it.member.id == id)
    }

    /// The endpoints of the healthy voters other than `id`; learners refuse most calls.
    pub fn others(&self, id: u64) -> Vec<Endpoint> {
        let members = self.members.iter();
        let others = members
            .filter(|it| it.member.id != id && !it.member.is_learner && it.is_healthy())
            .filter_map(|it| it.answer.as_ref().ok());
        others.map(|(endpoint, _)| endpoint.clone()).collect()
    }

    /// The leader, as reported in the latest term.
    pub fn leader(&self) -> Option<&MemberStatus> {
        let statuses = self.members.iter().filter_map(MemberStatus::status);
        let latest = statuses
            .filter(|status| status.leader != 0)
            .max_by_key(|status| status.raft_term)?;
        let mut members = self.members.iter();
        members.find(|it| it.member.id == latest.leader)
    }

    pub fn peers(&self) -> Vec<Peer> {
        let leader = self.leader().map(|it| it.member.id);
        let peer = |it: &MemberStatus| Peer {
            id: it.member.id,
            votes: !it.member.is_learner,
            healthy: it.is_healthy(),
            leads: Some(it.member.id) == leader,
        };
        self.members.iter().map(peer).collect()
    }
}

impl MemberStatus {
    pub fn status(&self) -> Option<&PbStatusResponse> {
        self.answer.as_ref().ok().map(|(_, status)| status)
    }

    /// Whether it responds and has a leader.
    pub fn is_healthy(&self) -> bool {
        self.problem().is_none()
    }

    /// The reason why it isn't healthy.
    pub fn problem(&self) -> Option<String> {
        match &self.answer {
            Ok((_, status)) if status.leader != 0 => None,
            Ok(_) => Some("it has no leader".to_owned()),
            Err(error) => Some(error.reason()),
        }
    }
}

/// All endpoints at which these members may respond: --endpoints and their client URLs.
pub fn endpoints<'a>(
    members: impl IntoIterator<Item = &'a PbMember>,
    connector: &Connector,
) -> Vec<Endpoint> {
    let settings = &connector.settings();
    settings
        .endpoint_map
        .with_advertised(&settings.endpoints, members)
}

/// The status that the member itself has returned at any endpoint, or the error of its first client URL.
fn answer_of(
    member: &PbMember,
    cluster: Option<&PbResponseHeader>,
    answers: &[(Endpoint, Result<PbStatusResponse>)],
    connector: &Connector,
) -> Result<(Endpoint, PbStatusResponse)> {
    for (endpoint, answer) in answers {
        if let Ok(status) = answer
            && status
                .header
                .as_ref()
                .is_some_and(|it| it.member_id == member.id)
        {
            return Ok((endpoint.clone(), status.clone()));
        }
    }
    let urls: Vec<_> = client_urls(member, connector).collect();
    let is_own = |endpoint: &Endpoint| urls.iter().any(|url| url.is_same_place(endpoint));
    Err(
        match answers.iter().find(|(endpoint, _)| is_own(endpoint)) {
            Some((_, Err(error))) => error.clone(),
            Some((endpoint, Ok(status))) if is_of_other_cluster(status, cluster) => Error::failed(
                format!("a member of another cluster responds at {endpoint}"),
            ),
            Some((endpoint, Ok(_))) => {
                Error::failed(format!("another member responds at {endpoint}"))
            }
            None => Error::failed("it has not started yet"),
        },
    )
}

fn is_of_other_cluster(status: &PbStatusResponse, cluster: Option<&PbResponseHeader>) -> bool {
    let id = |header: &PbResponseHeader| header.cluster_id;
    status.header.as_ref().map(id) != cluster.map(id)
}

/// The client URLs of a member as they are reached from here.
pub fn client_urls(member: &PbMember, connector: &Connector) -> impl Iterator<Item = Endpoint> {
    let map = &connector.settings().endpoint_map;
    let urls = member.client_ur_ls.iter();
    urls.filter_map(|url| map.reach(url).ok())
}
