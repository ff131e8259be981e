//! The member that sends a snapshot. A member sends what it has applied, which can be seconds
//! behind the cluster.

use etcd_client::proto::PbStatusResponse;
use etcdtool_backups::save;
use etcdtool_client::base::message;
use etcdtool_client::cluster::Position;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Connection, Endpoint, Error, MemberId, Result, maintenance};
use etcdtool_cluster::alarms::{Alarm, alarms};
use etcdtool_cluster::corruption::{self, Corruption, Standing, compare_members};

use crate::output::Id;
use crate::settings::context::Context;

pub(in crate::commands) struct Source {
    pub endpoint: Endpoint,
    pub status: PbStatusResponse,
    /// Whether the alarm CORRUPT is raised for any member.
    pub has_corrupt_alarm: bool,
    /// The leader, if it is a different member and is among the endpoints.
    leader: Option<(Endpoint, PbStatusResponse)>,
    /// Why the snapshot can lack confirmed writes.
    doubt: Option<String>,
}

impl Source {
    /// Chooses the member to take the snapshot from. During the alarm CORRUPT, only the most
    /// trusted members are candidates. Fails if no endpoint responds, or if the endpoints belong to
    /// different clusters.
    pub(in crate::commands) async fn choose(cx: &Context) -> Result<Self> {
        let connector = cx.connector();
        let endpoints = &cx.settings().connection.endpoints;
        let ask = async |connection: Connection| maintenance::status(&connection).await;
        let answers = connector.ask_each_within(connector.fresh_deadline(), endpoints, ask).await;
        etcdtool_client::check_one_cluster(etcdtool_client::headers(&answers))?;

        let statuses = answers
            .iter()
            .zip(endpoints)
            .filter_map(|((_, answer), endpoint)| Some((endpoint, answer.as_ref().ok()?)));
        let errors = statuses.clone().flat_map(|(_, status)| &status.errors);
        let corruption = find_corruption(alarms(errors), cx).await;
        let best = statuses.clone().map(|(_, status)| rank(status, &corruption)).min();
        let mut trusted = statuses.filter(|(_, status)| Some(rank(status, &corruption)) == best);

        let chosen = save::choose(trusted.clone().map(|it| (it, it.1)));
        let Some((endpoint, status)) = chosen else {
            let errors = answers.into_iter().filter_map(|(_, answer)| answer.err());
            let error = errors.reduce(|error, other| error.because(&other));
            return Err(error.unwrap_or_else(|| Error::usage("there is no endpoint")));
        };

        if corruption.has_alarm() {
            warn_of_corruption(endpoint, status, &corruption, cx);
        }
        let member = MemberId::of(status);
        if status.leader == 0 && member.is_some() {
            cx.reporter().warn(&format!("{endpoint} has no leader: its data may be old"));
        }
        let leader = trusted.find(|(_, other)| {
            MemberId::of(other) != member
                && other.header.is_some_and(|header| header.member_id == status.leader)
        });
        Ok(Self {
            endpoint: endpoint.for_member(member),
            status: status.clone(),
            has_corrupt_alarm: corruption.has_alarm(),
            leader: leader
                .map(|(endpoint, it)| (endpoint.for_member(MemberId::of(it)), it.clone())),
            doubt: None,
        })
    }

    /// Chooses a member and, if possible, waits until it has all confirmed writes.
    pub(super) async fn current(cx: &Context) -> Result<Self> {
        let mut source = Self::choose(cx).await?;
        if source.status.leader != 0 {
            // Ignore a failure, because a stale snapshot is better than none.
            let _ = source.catch_up(cx).await;
        }
        Ok(source)
    }

    /// Waits until the member has applied all confirmed writes. If that fails, tries the leader if
    /// it is among the endpoints.
    pub(in crate::commands) async fn catch_up(&mut self, cx: &Context) -> Result<Position> {
        let ask = async |endpoint: &Endpoint| {
            Position::ask(&cx.connector().endless_connection_to(endpoint.clone())).await
        };
        let mut position = ask(&self.endpoint).await;
        if let Some((leader, status)) = self.leader.take()
            && position.is_err()
            && let Ok(current) = ask(&leader).await
        {
            self.endpoint = leader;
            self.status = status;
            position = Ok(current);
        }
        position.inspect_err(|error| self.doubt = Some(error.reason()))
    }

    /// Warns of the alarm CORRUPT in the snapshot, unless [`Source::choose`] has already warned.
    pub(in crate::commands) fn warn_of_alarm_in_snapshot(&self, cx: &Context) {
        if !self.has_corrupt_alarm {
            let endpoint = &self.endpoint;
            cx.reporter().warn_always(&message!(
                "the snapshot from {endpoint} may have wrong values, because the alarm CORRUPT is raised; copy your earlier backups to a safe place, compare the members with `{}`, and save again from a member of the majority",
                compare_members()
            ));
        }
    }

    /// Warns if the member may be behind. Call it after the snapshot, because a snapshot failure is
    /// the more useful message.
    pub(in crate::commands) fn warn_if_old(&self, cx: &Context) {
        if let Some(reason) = &self.doubt {
            cx.reporter().warn_always(&format!(
                "the snapshot may be missing confirmed writes, because {} could not confirm that it is up to date: {reason}",
                self.endpoint
            ));
        }
    }
}

/// Hashes the voters' keys if one of the alarms is CORRUPT. A member whose hash fails is merely not
/// cleared, so this cannot stop a snapshot.
async fn find_corruption(alarms: Vec<Alarm>, cx: &Context) -> Corruption {
    let corrupt = alarms.into_iter().filter(|alarm| alarm.kind == AlarmKind::Corrupt);
    let named: Vec<_> = corrupt.map(|alarm| alarm.member).collect();
    if named.is_empty() {
        return Corruption::default();
    }
    Corruption { named, voters: corruption::hash_voters(cx.connector()).await }
}

fn standing(status: &PbStatusResponse, corruption: &Corruption) -> Standing {
    corruption.standing(Id(status.header.unwrap_or_default().member_id))
}

/// The order of preference. A cleared member without a leader gets no advantage, because a backup
/// from it would fail although another member could send one.
fn rank(status: &PbStatusResponse, corruption: &Corruption) -> Standing {
    match standing(status, corruption) {
        Standing::Cleared if status.leader == 0 => Standing::Unknown,
        standing => standing,
    }
}

fn warn_of_corruption(
    endpoint: &Endpoint,
    status: &PbStatusResponse,
    corruption: &Corruption,
    cx: &Context,
) {
    let result = corruption.describe_majority().unwrap_or_default();
    let standing = standing(status, corruption);
    let warning = match standing {
        Standing::Cleared => message!(
            "the alarm CORRUPT is raised, but {result}; the snapshot comes from that majority. Copy your earlier backups to a safe place anyway"
        ),
        Standing::Outvoted => message!(
            "the snapshot from {endpoint} may have wrong values, because the alarm CORRUPT is raised: {result}; copy your earlier backups to a safe place, and save again with a member of the majority in --endpoints"
        ),
        Standing::Unknown | Standing::Named => {
            let subject = if standing == Standing::Named { " for this member" } else { "" };
            message!(
                "the snapshot from {endpoint} may have wrong values, because the alarm CORRUPT is raised{subject}: {}; copy your earlier backups to a safe place, compare the members with `{}`, and save again from a member of the majority",
                corruption.caveat(),
                compare_members()
            )
        }
    };
    cx.reporter().warn_always(&warning);
}
