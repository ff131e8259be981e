//! The member that sends a snapshot. A member sends what it has applied, which can be seconds
//! behind the cluster.

use etcd_client::proto::PbStatusResponse;
use etcdtool_backups::save;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::message;
use etcdtool_client::cluster::Position;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Connection, Endpoint, Error, MemberId, Result, maintenance};
use etcdtool_cluster::Survey;
use etcdtool_cluster::alarms::{Alarm, alarms};
use etcdtool_cluster::corruption::{self, Corruption, Standing, compare_members};

use crate::output::Id;
use crate::settings::context::Context;

pub(in crate::commands) struct Source {
    pub endpoint: Endpoint,
    pub status: PbStatusResponse,
    corruption: Corruption,
    /// The leader, if it is a different member and is among the candidates.
    leader: Option<(Endpoint, PbStatusResponse)>,
    /// Why the snapshot can lack confirmed writes.
    doubt: Option<String>,
}

impl Source {
    /// Chooses the member to take the snapshot from. If the best endpoint has no leader, or no
    /// majority confirms its data during the alarm CORRUPT, tries the member list. Fails if no
    /// endpoint responds, or if the endpoints belong to different clusters.
    pub(in crate::commands) async fn choose(cx: &Context) -> Result<Self> {
        let connector = cx.connector();
        let endpoints = &cx.settings().connection.endpoints;
        let ask = async |connection: Connection| maintenance::status(&connection).await;
        let answers = connector.ask_each_within(connector.fresh_deadline(), endpoints, ask).await;
        etcdtool_client::check_one_cluster(etcdtool_client::headers(&answers))?;

        let statuses: Vec<_> = answers
            .iter()
            .zip(endpoints)
            .filter_map(|((_, answer), endpoint)| Some((endpoint, answer.as_ref().ok()?)))
            .collect();
        let errors = statuses.iter().flat_map(|(_, status)| &status.errors);
        let corruption = find_corruption(alarms(errors), cx).await;
        let Some(mut source) = Self::best_of(statuses, corruption) else {
            let errors = answers.into_iter().filter_map(|(_, answer)| answer.err());
            let error = errors.reduce(|error, other| error.because(&other));
            return Err(error.unwrap_or_else(|| Error::usage("there is no endpoint")));
        };

        if source.doubt.is_some() || source.is_unconfirmed() {
            Box::pin(source.switch_to_listed_member(cx)).await;
        }
        Ok(source)
    }

    /// The best of these members. During the alarm CORRUPT, only the most trusted ones count.
    fn best_of(
        mut candidates: Vec<(&Endpoint, &PbStatusResponse)>,
        corruption: Corruption,
    ) -> Option<Self> {
        let best = candidates.iter().map(|(_, status)| rank(status, &corruption)).min()?;
        candidates.retain(|(_, status)| rank(status, &corruption) == best);
        let (endpoint, status) = save::choose(candidates.iter().map(|it| (*it, it.1)))?;

        let member = MemberId::of(status);
        let leader = candidates.into_iter().find(|(_, other)| {
            MemberId::of(other) != member
                && other.header.is_some_and(|header| header.member_id == status.leader)
        });
        Some(Self {
            endpoint: endpoint.for_member(member),
            status: status.clone(),
            corruption,
            leader: leader
                .map(|(endpoint, it)| (endpoint.for_member(MemberId::of(it)), it.clone())),
            doubt: (status.leader == 0 && member.is_some()).then(|| "it has no leader".to_owned()),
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
    /// it is among the endpoints, and then the member list.
    pub(in crate::commands) async fn catch_up(&mut self, cx: &Context) -> Result<Position> {
        let error = match self.read_position(cx).await {
            Ok(position) => return Ok(position),
            Err(error) => error,
        };
        self.doubt = Some(error.reason());
        // A learner serves no member list, and all members would deny the same user.
        if self.status.is_learner || error.kind() == Kind::Refused {
            return Err(error);
        }
        Box::pin(self.switch_to_listed_member(cx)).await.ok_or(error)
    }

    /// Sends a linearizable read to the member, and switches to the leader if only that responds.
    async fn read_position(&mut self, cx: &Context) -> Result<Position> {
        let ask = async |endpoint: &Endpoint| {
            Position::ask(&cx.connector().endless_connection_to(endpoint.clone())).await
        };
        let position = ask(&self.endpoint).await;
        if let Some((leader, status)) = self.leader.take()
            && position.is_err()
            && let Ok(current) = ask(&leader).await
        {
            self.endpoint = leader;
            self.status = status;
            return Ok(current);
        }
        position
    }

    /// Switches to another voter that is up to date and better than this member, and returns its
    /// position. Changes nothing if there is none.
    async fn switch_to_listed_member(&mut self, cx: &Context) -> Option<Position> {
        let connector = cx.connector();
        let survey = Survey::without_leader(connector, connector.fresh_deadline()).await.ok()?;
        // A member that is cut off may not have received the alarm.
        let corruption = if self.has_corrupt_alarm() {
            self.corruption.clone()
        } else {
            corruption::examine(&survey, connector).await
        };

        // The alarm can name a healthy member, so leave a current member only for a cleared one.
        let worst_allowed =
            if self.doubt.is_some() { rank(&self.status, &corruption) } else { Standing::Cleared };
        let own = self.status.header?;
        let mut candidates = Vec::new();
        for (endpoint, status) in survey.answers() {
            let header = status.header.unwrap_or_default();
            let is_peer = header.cluster_id == own.cluster_id && header.member_id != own.member_id;
            let is_active_voter = status.leader != 0 && !status.is_learner;
            if is_peer && is_active_voter && rank(status, &corruption) <= worst_allowed {
                candidates.push((endpoint, status));
            }
        }

        let mut better = Self::best_of(candidates, corruption)?;
        let position = better.read_position(cx).await.ok()?;
        let reason = self.doubt.as_deref().unwrap_or("its data is not confirmed by a majority");
        cx.reporter().warn(&format!(
            "using {} from the member list instead of {}: {reason}",
            better.endpoint, self.endpoint
        ));
        *self = better;
        Some(position)
    }

    /// Whether the alarm CORRUPT is raised for any member.
    pub(in crate::commands) fn has_corrupt_alarm(&self) -> bool {
        self.corruption.has_alarm()
    }

    /// Whether a majority of the voters was found to have the member's data.
    pub(in crate::commands) fn is_cleared(&self) -> bool {
        standing(&self.status, &self.corruption) == Standing::Cleared
    }

    fn is_unconfirmed(&self) -> bool {
        self.has_corrupt_alarm() && !self.is_cleared()
    }

    /// The failure to report after saving, if the data may be old or wrong. A learner with a leader
    /// passes, because it never serves a linearizable read.
    pub(in crate::commands) fn failure(&self) -> Option<Kind> {
        let is_active_learner = self.status.is_learner && self.status.leader != 0;
        let may_be_old = self.doubt.is_some() && !is_active_learner;
        (may_be_old || self.is_unconfirmed()).then_some(Kind::Unhealthy)
    }

    /// Warns of the alarm CORRUPT in the snapshot, unless [`Source::warn_of_doubts`] does.
    pub(in crate::commands) fn warn_of_alarm_in_snapshot(&self, cx: &Context) {
        if !self.has_corrupt_alarm() {
            let endpoint = &self.endpoint;
            cx.reporter().warn_always(&message!(
                "the snapshot from {endpoint} may have wrong values, because the CORRUPT alarm is raised; copy your earlier backups to a safe place, compare the members with `{}`, and save again from a member of the majority",
                compare_members()
            ));
        }
    }

    /// Warns of the alarm CORRUPT, and if the member may be behind. Call it after the snapshot,
    /// because a snapshot failure is the more useful message.
    pub(in crate::commands) fn warn_of_doubts(&self, cx: &Context) {
        if self.has_corrupt_alarm() {
            warn_of_corruption(&self.endpoint, &self.status, &self.corruption, cx);
        }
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
            "the CORRUPT alarm is raised, but {result}; the snapshot comes from that majority. Copy your earlier backups to a safe place anyway"
        ),
        Standing::Outvoted => message!(
            "the snapshot from {endpoint} may have wrong values, because the CORRUPT alarm is raised: {result}; copy your earlier backups to a safe place, and save again with a member of the majority in --endpoints"
        ),
        Standing::Unknown | Standing::Named => {
            let subject = if standing == Standing::Named { " for this member" } else { "" };
            message!(
                "the snapshot from {endpoint} may have wrong values, because the CORRUPT alarm is raised{subject}: {}; copy your earlier backups to a safe place, compare the members with `{}`, and save again from a member of the majority",
                corruption.caveat(),
                compare_members()
            )
        }
    };
    cx.reporter().warn_always(&warning);
}
