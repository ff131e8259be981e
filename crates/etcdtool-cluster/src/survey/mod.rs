//! The members of the cluster, each with its own status.

mod member;
mod places;
mod presence;
mod twins;

use std::time::Duration;

use etcd_client::proto::{PbMember, PbMemberListResponse, PbResponseHeader, PbStatusResponse};
use futures_util::future::join_all;

pub use self::member::{MemberStatus, Presence};
pub(crate) use self::places::OTHER_CLUSTER;
pub use self::places::{client_urls, endpoints, endpoints_of_members};
use self::presence::Connections;
pub(crate) use self::twins::Twins;
pub use self::twins::describe_copy;
use etcdtool_client::base::error::Kind;
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::kv;
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Connector, Deadline, Endpoint, Error, MemberId, Result};

use crate::alarms::{Alarm, alarms};
use crate::quorum::{Peer, Quorum};
use crate::{Id, naming};

/// The first fixed patches. Older versions list a learner as a voter after its peer URLs are
/// updated, although raft still treats it as a learner.
const KEEPS_LEARNERS_SINCE: [[u32; 3]; 2] = [[3, 5, 31], [3, 6, 12]];
/// The first patches that need only a quorum to add a member. Older versions need all voters to be
/// connected.
const ADDS_WITH_QUORUM_SINCE: [[u32; 3]; 2] = [[3, 5, 30], [3, 6, 11]];
const MAX_PEER_DIAL: Duration = Duration::from_secs(2);

#[derive(Clone, Debug)]
pub struct Survey {
    pub header: Option<PbResponseHeader>,
    /// The members in etcd's order. etcd's gRPC proxy lists only itself, and appears here as an
    /// unreachable member.
    pub members: Vec<MemberStatus>,
    /// The given endpoints that belong to other clusters.
    pub other_clusters: Vec<Endpoint>,
    /// The given endpoints that respond with the IDs of a member, but may be another server.
    pub twins: Vec<Twins>,
    /// The given endpoints whose status request failed, with the errors. Omits `Kind::Refused` and
    /// errors reported for a member. If one of these endpoints returned the member list, it is
    /// pinned to the cluster ID and member ID of that response.
    pub unanswered: Vec<(Endpoint, Error)>,
    /// The member that has answered through the gRPC proxy, if that has listed the members.
    pub behind_proxy: Option<MemberStatus>,
    /// Whether a linearizable read has shown a quorum, although too few voters respond here.
    has_unseen_quorum: bool,
    /// The connections of the member whose metrics have shown the presence of the others.
    pub(crate) connections: Option<Connections>,
    /// The endpoints that may lead to any member.
    shared: Vec<Endpoint>,
}

impl Survey {
    /// Lists the members as the leader knows them, and queries each at its client URLs and at
    /// --endpoints: advertised URLs may be unreachable from here.
    pub async fn of(connector: &Connector, deadline: Deadline) -> Result<Self> {
        let survey = Self::query(connector, deadline, Listing::Linearizable).await?;
        Ok(survey.warn_of_copies(connector))
    }

    /// Like `of`, but fails if --endpoints belong to several clusters, because a change could then
    /// hit any of them.
    pub async fn before_change(connector: &Connector, deadline: Deadline) -> Result<Self> {
        let survey = Self::of(connector, deadline).await?;
        if survey.other_clusters.is_empty() {
            return Ok(survey);
        }
        Err(Error::usage("the endpoints belong to different clusters")
            .hint("make sure that all --endpoints belong to the same cluster"))
    }

    /// Like `of`, but works without a leader by using the connected member's own member list.
    pub async fn without_leader(connector: &Connector, deadline: Deadline) -> Result<Self> {
        let survey = Self::for_findings(connector, deadline).await?;
        Ok(survey.warn_of_copies(connector))
    }

    /// Like `without_leader`, but leaves it to the caller to report separate servers with the same
    /// IDs.
    pub(crate) async fn for_findings(connector: &Connector, deadline: Deadline) -> Result<Self> {
        Self::query(connector, deadline, Listing::Local).await
    }

    /// Queries the members that `lister` has listed. Each of the three steps gives up after
    /// `step_timeout`, so [`Presence::Down`] can also mean that the time was too short.
    pub async fn brief(
        listed: PbMemberListResponse,
        lister: Option<&str>,
        connector: &Connector,
        step_timeout: Duration,
    ) -> Self {
        let endpoints = endpoints(&listed.members, connector);
        let ask = async |connection: Connection| maintenance::status(&connection).await;
        let results =
            connector.ask_each_within(Deadline::after(step_timeout), &endpoints, ask).await;
        let statuses = results.into_iter().map(|(_, status)| status);
        let answers: Vec<_> = endpoints.into_iter().zip(statuses).collect();
        let mut survey = Self::new(listed, &answers, lister, connector);
        let deadline = Deadline::after(step_timeout.saturating_mul(2));
        Box::pin(survey.complete(connector, deadline)).await;
        survey
    }

    fn warn_of_copies(self, connector: &Connector) -> Self {
        for Twins { first, other, .. } in self.copies() {
            let warning = describe_copy(first.as_str(), other.as_str());
            connector.reporter().warn_once(&warning);
        }
        self
    }

    async fn query(connector: &Connector, deadline: Deadline, listing: Listing) -> Result<Self> {
        let connection = connector.connection_within(deadline);
        let listed = cluster::list_members(&connection, listing).await?;
        if kv::is_of_kine(&listed) {
            return Err(kv::missing_in_kine("checking the members", connection.endpoint()));
        }

        let endpoints = endpoints(&listed.members, connector);
        let timeout = time_for_step(deadline, connector);
        let ask = async |connection: Connection| {
            maintenance::status(&connection.with_fixed_timeout(timeout)).await
        };
        let results = connector.ask_each_within(deadline, &endpoints, ask).await;
        let statuses = results.into_iter().map(|(_, status)| status);
        let answers: Vec<_> = endpoints.into_iter().zip(statuses).collect();

        let lister = connection.endpoint();
        let mut survey = Self::new(listed, &answers, lister.as_deref(), connector);
        Box::pin(survey.complete(connector, deadline)).await;
        Box::pin(survey.find_twins(&answers, connector, deadline)).await;

        let header = survey.header.as_ref();
        for given in &connector.settings().endpoints {
            let answer = answers.iter().find(|(endpoint, _)| endpoint == given);
            if let Some((_, Ok(status))) = answer
                && places::is_of_other_cluster(status, header)
            {
                let warning = format!("ignoring {given}: it belongs to another cluster");
                connector.reporter().warn_once(&warning);
                survey.other_clusters.push(given.clone());
            }

            if let Some((_, Err(error))) = answer
                && error.kind() != Kind::Refused
                && !survey.covers(given, connector)
            {
                let id = match header {
                    Some(header) if lister.as_deref() == Some(given.as_str()) => {
                        MemberId::new(header.cluster_id, header.member_id)
                    }
                    _ => None,
                };
                let endpoint = given.for_member(id);
                survey.unanswered.push((endpoint, error.clone()));
            }
        }
        Ok(survey)
    }

    /// Whether a member's result already accounts for this endpoint.
    fn covers(&self, endpoint: &Endpoint, connector: &Connector) -> bool {
        self.visible().iter().any(|listed| match listed.endpoint() {
            Ok(at) => at.is_same_address(endpoint),
            Err(_) => {
                client_urls(&listed.member, connector).any(|url| url.is_same_address(endpoint))
            }
        })
    }

    /// A warning for each of [`Self::unanswered`].
    pub fn describe_unanswered(&self) -> impl Iterator<Item = String> {
        self.unanswered.iter().map(|(endpoint, error)| {
            format!("{endpoint} did not return its status: {}", error.reason())
        })
    }

    /// Finds the status of each listed member among the responses of the endpoints. `lister` has
    /// returned the list.
    pub fn new(
        listed: PbMemberListResponse,
        answers: &[(Endpoint, Result<PbStatusResponse>)],
        lister: Option<&str>,
        connector: &Connector,
    ) -> Self {
        let places = places::Places::new(&listed, answers, connector);
        let behind_proxy = cluster::is_of_proxy(&listed).then(|| places.behind_proxy(lister));
        let members = listed.members.iter().map(|it| places.status_of(it)).collect();
        let shared = places.shared(lister);
        let status = behind_proxy.as_ref().and_then(MemberStatus::status);
        Self {
            header: listed.header.or(status.and_then(|it| it.header)),
            members,
            other_clusters: Vec::new(),
            twins: Vec::new(),
            unanswered: Vec::new(),
            behind_proxy,
            has_unseen_quorum: false,
            connections: None,
            shared,
        }
    }

    /// Looks for unresponsive members at the shared endpoints, then asks another member about any
    /// that are still missing.
    pub async fn complete(&mut self, connector: &Connector, deadline: Deadline) {
        if self.behind_proxy.is_some() {
            return;
        }
        let cluster = self.header.unwrap_or_default().cluster_id;
        let limit = Deadline::after(time_for_step(deadline, connector));
        let missing = self.members.iter_mut().filter(|it| it.is_missing());
        join_all(missing.map(|it| it.search(cluster, &self.shared, connector, limit))).await;
        let limit = Deadline::after(time_for_step(deadline, connector));
        (self.has_unseen_quorum, self.connections) =
            presence::find(&mut self.members, connector, limit).await;
    }

    /// Marks member `id` as up if its client port is silent while another member still receives
    /// its heartbeats, as behind a broken proxy. [`Self::complete`] checks only the members that
    /// accept no connection.
    pub async fn check_silent_member(&mut self, id: u64, connector: &Connector) {
        let is_silent = |it: &MemberStatus| {
            it.member.id == id && it.is_missing() && !it.is_unreached() && !it.is_defragmenting()
        };
        if self.members.iter().any(is_silent)
            && Box::pin(presence::is_up(id, &self.members, connector)).await
            && let Some(silent) = self.members.iter_mut().find(|it| it.member.id == id)
        {
            silent.presence = Presence::Up;
        }
    }

    /// Finds endpoints that respond with the same IDs. `answers` is the value passed to
    /// [`Self::new`]. Only given endpoints count, because a member that advertises `localhost` can
    /// have a twin on this machine that no client uses.
    pub async fn find_twins(
        &mut self,
        answers: &[(Endpoint, Result<PbStatusResponse>)],
        connector: &Connector,
        deadline: Deadline,
    ) {
        let given = &connector.settings().endpoints;
        let pairs = answers.iter().filter_map(|(other, answer)| {
            let id = MemberId::of(answer.as_ref().ok()?)?;
            let (first, _) = self.answers().find(|(at, _)| at.member() == Some(id))?;
            let is_given = given.iter().any(|it| it.is_same_address(other));
            (is_given && !first.is_same_address(other)).then(|| (first, other.for_member(Some(id))))
        });
        let comparisons =
            pairs.map(async |(first, other)| Twins::find(first, &other, connector, deadline).await);
        let found = join_all(comparisons).await;
        self.twins = found.into_iter().flatten().collect();
    }

    /// The twins that were shown to be separate servers.
    pub fn copies(&self) -> impl Iterator<Item = &Twins> {
        self.twins.iter().filter(|it| it.are_separate)
    }

    /// Returns the healthy voters whose peer URLs are all unreachable from here. A single voter
    /// with this problem keeps working, because it opens the connections to the others itself.
    pub async fn unreachable_peers(&self, connector: &Connector, deadline: Deadline) -> Vec<u64> {
        // Leaves time for the change itself if a firewall drops the packets.
        let time = deadline.left().unwrap_or(connector.command_timeout()) / 4;
        let deadline = Deadline::after(time.min(MAX_PEER_DIAL));
        let voters = self
            .members
            .iter()
            .filter(|it| it.status().is_some() && it.is_healthy() && !it.member.is_learner);
        let unreachable = join_all(voters.map(async |voter| {
            let urls: Vec<_> = voter
                .member
                .peer_ur_ls
                .iter()
                .flat_map(|url| Endpoint::parse(url, false))
                .collect();
            let dial = async |connection: Connection| connection.is_listening().await;
            let answers = connector.ask_each_within(deadline, &urls, dial).await;
            let is_open = answers.iter().any(|(_, is_open)| *is_open);
            (!is_open).then_some(voter.member.id)
        }));
        unreachable.await.into_iter().flatten().collect()
    }

    /// Finds a member by ID or name.
    pub fn find(&self, text: &str) -> Result<&MemberStatus> {
        if self.behind_proxy.is_some() {
            return Err(naming::hidden_by_proxy());
        }
        let members: Vec<_> = self.members.iter().map(|it| it.member.clone()).collect();
        let id = naming::find(&members, text)?.id;
        let found = self.members.iter().find(|it| it.member.id == id);
        found.ok_or_else(|| Error::failed("the member is gone"))
    }

    /// The member to change. Through the gRPC proxy only its ID is known, and the server decides
    /// whether it is a learner.
    pub fn member_to_change(&self, text: &str) -> Result<PbMember> {
        match naming::parse_id(text) {
            Some(id) if self.behind_proxy.is_some() => {
                Ok(PbMember { id, is_learner: true, ..PbMember::default() })
            }
            _ => Ok(self.find(text)?.member.clone()),
        }
    }

    /// The members that can be measured.
    pub fn visible(&self) -> &[MemberStatus] {
        let behind_proxy = self.behind_proxy.as_ref();
        behind_proxy.map_or(&self.members, std::slice::from_ref)
    }

    pub fn has_unstarted_learner(&self) -> bool {
        self.members.iter().any(|it| it.member.is_learner && it.member.name.is_empty())
    }

    /// The version of a member that lists learners as voters after an update, if there is one.
    pub fn forgets_learners(&self) -> Option<&str> {
        self.versions().find(|version| !cluster::has_fix(version, &KEEPS_LEARNERS_SINCE))
    }

    /// Whether a member adds others only while all voters are connected.
    pub(crate) fn needs_all_to_add(&self) -> bool {
        self.versions().any(|version| !cluster::has_fix(version, &ADDS_WITH_QUORUM_SINCE))
    }

    fn versions(&self) -> impl Iterator<Item = &str> {
        self.members.iter().filter_map(MemberStatus::status).map(|status| status.version.as_str())
    }

    pub fn into_list(self) -> PbMemberListResponse {
        let members = self.members.into_iter().map(|it| it.member);
        PbMemberListResponse { header: self.header, members: members.collect() }
    }

    /// The members that respond: their endpoints and statuses.
    pub fn answers(&self) -> impl Iterator<Item = (&Endpoint, &PbStatusResponse)> {
        self.members
            .iter()
            .filter_map(|it| it.answer.as_ref().ok())
            .map(|(endpoint, status)| (endpoint, status))
    }

    /// All alarms that the cluster stores, including alarms for members that are down.
    pub fn alarms(&self) -> Vec<Alarm> {
        let statuses = self.visible().iter().filter_map(MemberStatus::status);
        alarms(statuses.flat_map(|status| &status.errors))
    }

    /// Whether the cluster has a member with this ID.
    pub fn has_member(&self, id: Id) -> bool {
        self.visible().iter().any(|it| it.member.id == id.0)
    }

    /// The endpoints of the healthy voters other than `id`; learners refuse most calls.
    pub fn others(&self, id: u64) -> Vec<Endpoint> {
        self.members
            .iter()
            .filter(|it| it.member.id != id && !it.member.is_learner && it.is_healthy())
            .filter_map(|it| it.answer.as_ref().ok())
            .map(|(endpoint, _)| endpoint.clone())
            .collect()
    }

    /// The leader, as reported in the latest term.
    pub fn leader(&self) -> Option<&MemberStatus> {
        let statuses = self.members.iter().filter_map(MemberStatus::status);
        let latest =
            statuses.filter(|status| status.leader != 0).max_by_key(|status| status.raft_term)?;
        self.members.iter().find(|it| it.member.id == latest.leader)
    }

    /// Returns the members for the quorum check before changing member `changed`. If the quorum
    /// depends on members in an unknown state, assumes the worst case: that `changed` is one of
    /// them.
    pub fn peers(&self, changed: u64) -> Vec<Peer> {
        let leader = self.leader().map(|it| it.member.id);
        let peer = |listed: &MemberStatus| Peer {
            id: listed.member.id,
            votes: !listed.member.is_learner,
            healthy: listed.is_healthy(),
            leads: Some(listed.member.id) == leader,
        };
        let mut peers: Vec<_> = self.members.iter().map(peer).collect();
        let quorum = Quorum::of(&peers);
        if self.has_unseen_quorum {
            let mut unknown: Vec<_> = peers
                .iter_mut()
                .zip(&self.members)
                .filter(|(peer, it)| peer.votes && it.presence == Presence::Unknown)
                .map(|(peer, _)| peer)
                .collect();
            unknown.sort_by_key(|peer| peer.id != changed);
            let unseen = quorum.needed().saturating_sub(quorum.healthy);
            for peer in unknown.into_iter().take(unseen) {
                peer.healthy = true;
            }
        }
        peers
    }
}

/// Returns the timeout for one step: half of the remaining time, or half of the full timeout if the
/// deadline is soft. This leaves time for the next step and for the change itself if a member does
/// not respond. With a soft deadline, a distant cluster gets enough round trips.
fn time_for_step(deadline: Deadline, connector: &Connector) -> Duration {
    match deadline.left() {
        Some(left) if !deadline.is_soft() => left / 2,
        _ => connector.side_timeout(deadline.allowed() / 2),
    }
}
