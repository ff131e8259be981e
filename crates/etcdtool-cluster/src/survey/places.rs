//! Decides which address leads to which member. Only the IDs in a response can show this, because
//! advertised addresses may belong to a load balancer, be the same for all members, or be
//! unreachable from here.

use etcd_client::proto::{PbMember, PbMemberListResponse, PbResponseHeader, PbStatusResponse};
use etcdtool_client::base::error::Kind;
use etcdtool_client::cluster;
use etcdtool_client::{Connector, Endpoint, Error, MemberId, Result};

use super::{MemberStatus, Presence, Survey};

use crate::naming::{HIDDEN, HIDDEN_HINT};

/// The beginning of the error for a member at whose address another cluster responds. Saved reports
/// have only this text, so `diagnose` searches for it.
pub(crate) const OTHER_CLUSTER: &str = "a member of another cluster";

type Answer = (Endpoint, Result<PbStatusResponse>);

/// The listed members, and the response at each address.
pub(super) struct Places<'a> {
    list: &'a PbMemberListResponse,
    answers: &'a [Answer],
    connector: &'a Connector,
}

impl<'a> Places<'a> {
    pub(super) fn new(
        list: &'a PbMemberListResponse,
        answers: &'a [Answer],
        connector: &'a Connector,
    ) -> Self {
        Self { list, answers, connector }
    }

    /// The status that the member itself has returned, or the error at its first client URL.
    pub(super) fn status_of(&self, member: &PbMember) -> MemberStatus {
        if cluster::is_of_proxy(self.list) {
            let error = Error::new(Kind::Unreachable, HIDDEN).hint(HIDDEN_HINT);
            return MemberStatus {
                presence: Presence::Unknown,
                ..MemberStatus::new(member.clone(), Err(error))
            };
        }

        let id = MemberId::listed(self.list, member.id);
        let answers = self.answers.iter().filter_map(|(endpoint, answer)| {
            let status = answer.as_ref().ok().filter(|it| self.is_from(it, member))?;
            Some((endpoint.for_member(id), status.clone()))
        });
        // With a single member, prefer the given endpoint, because default settings give the same
        // IDs and address on every machine.
        let has_others = self.list.members.len() > 1;
        let best = answers.min_by_key(|(at, _)| has_others && !self.is_own(at, member));
        if let Some(answer) = best {
            return MemberStatus::new(member.clone(), Ok(answer));
        }

        let mut tried = self.answers.iter().filter(|(endpoint, _)| {
            self.advertises(member, endpoint) && endpoint.member().is_none_or(|it| Some(it) == id)
        });
        let own = tried.clone().find(|(at, _)| self.is_own(at, member));
        // `top` asks a shared address only once, pinned to the member that has responded there.
        let taken = self.answers.iter().find(|(at, _)| self.advertises(member, at));
        let (error, refused_at) = match own.or_else(|| tried.next()) {
            Some((at, Err(error))) => {
                let is_own_refusal = error.kind() == Kind::Refused && own.is_some();
                (error.clone(), is_own_refusal.then(|| at.for_member(id)))
            }
            Some((at, Ok(status))) if is_of_other_cluster(status, self.list.header.as_ref()) => {
                let message = format!("{OTHER_CLUSTER} responds at {at}");
                (Error::failed(message).unconnected(), None)
            }
            _ => match own.or(taken) {
                Some((at, _)) => {
                    let message = format!("only other members respond at {at}");
                    (Error::failed(message).unconnected(), None)
                }
                None => (Error::failed("it has not started yet"), None),
            },
        };
        MemberStatus { refused_at, ..MemberStatus::new(member.clone(), Err(error)) }
    }

    /// Any member that has answered through the gRPC proxy at `lister`. The next request may reach
    /// another one.
    pub(super) fn behind_proxy(&self, lister: Option<&str>) -> MemberStatus {
        let answer = self.answers.iter().find(|(at, _)| lister.is_none_or(|it| it == at.as_str()));
        let Some((endpoint, answer)) = answer else {
            return MemberStatus::new(PbMember::default(), Err(Error::failed(HIDDEN)));
        };
        let id = answer.as_ref().ok().and_then(MemberId::of);
        let member = PbMember { id: id.map_or(0, |id| id.member), ..PbMember::default() };
        let is_refused = answer.as_ref().is_err_and(|it| it.kind() == Kind::Refused);
        MemberStatus {
            refused_at: is_refused.then(|| endpoint.clone()),
            ..MemberStatus::new(member, answer.clone().map(|it| (endpoint.clone(), it)))
        }
    }

    /// Returns the working addresses that are not known to belong to a single member. `lister` is
    /// an address at which the cluster has already answered.
    pub(super) fn shared(&self, lister: Option<&str>) -> Vec<Endpoint> {
        let mut shared: Vec<Endpoint> = Vec::new();
        for (endpoint, answer) in self.answers {
            let owner = self.list.members.iter().find(|it| self.is_own(endpoint, it));
            let is_shared = match answer {
                Ok(status) if is_of_other_cluster(status, self.list.header.as_ref()) => false,
                Ok(status) => owner.is_none_or(|owner| !self.is_from(status, owner)),
                Err(error) => {
                    let works = error.kind() == Kind::Refused || lister == Some(endpoint.as_str());
                    works && owner.is_none()
                }
            };
            if is_shared && !shared.iter().any(|it| it.is_same_address(endpoint)) {
                shared.push(endpoint.for_member(None));
            }
        }
        shared
    }

    fn is_from(&self, status: &PbStatusResponse, member: &PbMember) -> bool {
        let is_member = status.header.is_some_and(|it| it.member_id == member.id);
        // If the user may not list the members, the list is built from the statuses and has no
        // header.
        let cluster = self.list.header.as_ref();
        is_member && (cluster.is_none() || !is_of_other_cluster(status, cluster))
    }

    fn advertises(&self, member: &PbMember, endpoint: &Endpoint) -> bool {
        client_urls(member, self.connector).any(|url| url.is_same_address(endpoint))
    }

    /// Whether this member advertises the address, and no other one does.
    fn is_own(&self, endpoint: &Endpoint, member: &PbMember) -> bool {
        self.list.members.iter().all(|it| self.advertises(it, endpoint) == (it.id == member.id))
    }
}

pub(super) fn is_of_other_cluster(
    status: &PbStatusResponse,
    cluster: Option<&PbResponseHeader>,
) -> bool {
    let id = |header: &PbResponseHeader| header.cluster_id;
    status.header.as_ref().map(id) != cluster.map(id)
}

/// All endpoints at which these members may respond: --endpoints and their client URLs.
pub fn endpoints<'a>(
    members: impl IntoIterator<Item = &'a PbMember>,
    connector: &Connector,
) -> Vec<Endpoint> {
    let settings = &connector.settings();
    settings.endpoint_map.with_advertised(&settings.endpoints, members)
}

/// The client URLs of a member as they are reached from here.
pub fn client_urls(member: &PbMember, connector: &Connector) -> impl Iterator<Item = Endpoint> {
    let map = &connector.settings().endpoint_map;
    member.client_ur_ls.iter().filter_map(|url| map.reach(url).ok())
}

/// Returns the client URLs of all listed members, each pinned to its member. A member that
/// advertises no address of its own gets the endpoint at which it responds instead, if there is
/// one.
pub async fn endpoints_of_members(
    list: &PbMemberListResponse,
    connector: &Connector,
) -> Result<Vec<Endpoint>> {
    let places = Places::new(list, &[], connector);
    let has_none = |member: &PbMember| {
        let mut urls = client_urls(member, connector);
        !member.client_ur_ls.is_empty() && !urls.any(|url| places.is_own(&url, member))
    };
    let survey = if list.members.iter().any(has_none) {
        Some(Survey::without_leader(connector, connector.deadline()).await?)
    } else {
        None
    };
    let map = &connector.settings().endpoint_map;
    let mut endpoints = Vec::new();
    for member in &list.members {
        let found = survey
            .iter()
            .flat_map(|survey| &survey.members)
            .find(|it| it.member.id == member.id && has_none(member));
        match found.and_then(|it| it.endpoint().ok()) {
            Some(at) if !places.advertises(member, at) => endpoints.push(Ok(at.clone())),
            _ => endpoints.extend(map.client_urls(list, member)),
        }
    }
    endpoints.into_iter().collect()
}
