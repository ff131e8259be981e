//! Distinguishes a member that is down from one that is only unreachable from here, by checking
//! whether another member receives its messages.

use std::time::Duration;

use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::kv;
use etcdtool_client::{Connection, Connector, Deadline, Error, Result, Via};
use tokio::time::sleep;

use super::{MemberStatus, Presence, client_urls};
use crate::links::CONNECTED;
use crate::metrics::Sample;
use crate::quorum::majority;

/// The bytes of raft messages from each peer.
const RECEIVED: &str = "etcd_network_peer_received_bytes_total";
/// etcd's default election timeout. A member that runs answers a heartbeat much sooner.
const MAX_SILENCE: Duration = Duration::from_secs(1);
const PAUSE: Duration = Duration::from_millis(120);

/// The peers to which a member is connected. A connection does not show that the peer can vote,
/// because it stays open if the peer's disk hangs, or if the peer is cut off from the leader.
#[derive(Clone, Debug)]
pub(crate) struct Connections {
    pub(crate) member: u64,
    pub(crate) peers: Vec<u64>,
}

/// Sets the presence of the members that are not reached. Returns whether the cluster has a quorum
/// although too few voters respond, and the connections of the member whose metrics were used.
pub(super) async fn find(
    members: &mut [MemberStatus],
    connector: &Connector,
    limit: Deadline,
) -> (bool, Option<Connections>) {
    if !members.iter().any(MemberStatus::is_unreached) {
        return (false, None);
    }

    let Some(witness) = Witness::choose(members, connector, limit) else {
        return (false, None);
    };

    let voters = members.iter().filter(|it| !it.member.is_learner);
    let responding = voters.clone().filter(|it| it.is_healthy()).count();
    let unseen = majority(voters.count()).saturating_sub(responding);
    let ids: Vec<_> =
        members.iter().filter(|it| it.is_unreached()).map(|it| it.member.id).collect();
    let (has_quorum, measured) = tokio::join!(
        async { unseen > 0 && kv::read_from_majority(&witness.connection).await.is_ok() },
        witness.presence_of(&ids, limit),
    );

    let without_metrics = if has_quorum { Presence::Unknown } else { Presence::Down };
    let explains_quorum =
        |found: &Vec<_>| found.iter().filter(|it| **it != Presence::Down).count() >= unseen;
    let (found, connections) = match measured {
        Ok((found, sample)) if !has_quorum || explains_quorum(&found) => {
            let mut peers: Vec<_> = members.iter().map(|it| it.member.id).collect();
            peers.retain(|id| sample.value_for_member(CONNECTED, "Remote", *id) > 0.0);
            (found, Some(Connections { member: witness.id, peers }))
        }
        _ => (vec![without_metrics; ids.len()], None),
    };

    // Suggest a single --endpoint-map for all members, because only the last of repeated flags
    // counts.
    let urls: Vec<_> = members
        .iter()
        .filter(|it| it.is_unreached())
        .zip(&found)
        .filter(|(_, presence)| **presence != Presence::Down)
        .filter_map(|(it, _)| it.member.client_ur_ls.first())
        .collect();
    let mut remedy = "add its address to --endpoints".to_owned();
    // A map cannot tell members apart that advertise the same URL.
    let is_shared =
        |url| members.iter().filter(|it| it.member.client_ur_ls.contains(url)).count() > 1;
    if !urls.iter().any(|url| is_shared(*url)) {
        let map: Vec<_> = urls.iter().map(|url| format!("{url}=HOST:PORT")).collect();
        remedy += &format!(", or use --endpoint-map {}", map.join(","));
    }
    // A tunnel to one pod refuses every other address.
    let via = connector.settings().tunnel.as_ref().map(|tunnel| tunnel.via());
    if let Some(service) = via.and_then(Via::service_instead_of_pod) {
        remedy = format!("use a service that covers the pods of all members: --via {service}");
    }

    let missing = members.iter_mut().filter(|it| it.is_unreached());
    for (member, presence) in missing.zip(found) {
        member.presence = presence;
        let url = client_urls(&member.member, connector).next();
        if let (Err(error), Some(url)) = (&mut member.answer, url)
            && presence != Presence::Down
            && !error.is_untried()
        {
            let cause = error.causes().first().map_or(error.message(), |it| &it.message);
            let reason = format!("not reachable from here ({cause}): {remedy}");
            *error = Error::new(Kind::Unreachable, "the member cannot be reached from here").cause(
                Stage::Connect,
                Some(url.to_string()),
                reason,
            );
        }
    }
    (has_quorum, connections)
}

/// Whether another member receives heartbeats from member `id`. False if that cannot be checked.
pub(super) async fn is_up(id: u64, members: &[MemberStatus], connector: &Connector) -> bool {
    let limit = Deadline::after(connector.command_timeout());
    let Some(witness) = Witness::choose(members, connector, limit) else {
        return false;
    };
    witness.presence_of(&[id], limit).await.is_ok_and(|(found, _)| found == [Presence::Up])
}

/// A member that responds and has a leader.
struct Witness {
    connection: Connection,
    id: u64,
    leader: u64,
    is_learner: bool,
}

impl Witness {
    /// Prefers the leader, because only it exchanges heartbeats with every member.
    fn choose(members: &[MemberStatus], connector: &Connector, limit: Deadline) -> Option<Self> {
        let candidates = members.iter().filter_map(|candidate| {
            let (endpoint, status) = candidate.answer.as_ref().ok()?;
            (status.leader != 0).then_some((&candidate.member, endpoint, status.leader))
        });
        let (member, endpoint, leader) = candidates
            .min_by_key(|(member, _, leader)| (member.id != *leader, member.is_learner))?;
        Some(Self {
            connection: connector.connection_to([endpoint.clone()], limit).expecting_denials(),
            id: member.id,
            leader,
            is_learner: member.is_learner,
        })
    }

    /// Returns the presence of each member, and the first sample of the metrics.
    async fn presence_of(&self, ids: &[u64], limit: Deadline) -> Result<(Vec<Presence>, Sample)> {
        let first = Sample::take(&self.connection).await?;
        if first.member().is_none() {
            return Err(Error::failed("these are not the metrics of an etcd member"));
        }

        let is_connected = |id| first.value_for_member(CONNECTED, "Remote", id) > 0.0;
        let sends = |id| self.id == self.leader || id == self.leader;

        let mut silent = ids.to_vec();
        silent.retain(|id| is_connected(*id) && sends(*id));
        let mut has_second_sample = false;
        let wait = async {
            while !silent.is_empty() {
                sleep(PAUSE).await;
                let next = Sample::take(&self.connection).await?;
                has_second_sample = true;
                silent.retain(|id| {
                    next.value_for_member(RECEIVED, "From", *id)
                        <= first.value_for_member(RECEIVED, "From", *id)
                });
            }
            Ok::<_, Error>(())
        };
        let limit = limit.capped(self.connection.side_timeout(MAX_SILENCE));
        tokio::select! {
            biased;
            _ = limit.limit(wait) => {}
            never = Box::pin(self.trigger_heartbeats()) => never,
        }

        // Silence is evidence only if a second sample has arrived in time.
        let is_down = |id| !is_connected(id) || (has_second_sample && silent.contains(&id));
        let has_leader = !ids.contains(&self.leader) || !is_down(self.leader);
        let presence = |id: &u64| {
            if is_down(*id) || !has_leader {
                Presence::Down
            } else if sends(*id) && has_second_sample {
                Presence::Up
            } else {
                Presence::Unknown
            }
        };
        Ok((ids.iter().map(presence).collect(), first))
    }

    /// Causes heartbeats now, because with a long `--heartbeat-interval`, none may be due within
    /// `MAX_SILENCE`. Never returns, so that it neither ends nor prolongs the sampling.
    async fn trigger_heartbeats(&self) -> ! {
        // A learner refuses the read, and would count it as a failed request.
        if !self.is_learner {
            self.connection.trigger_heartbeats().await;
        }
        std::future::pending().await
    }
}
