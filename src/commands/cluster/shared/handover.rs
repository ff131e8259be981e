//! Moves the leadership: for `move-leader`, and before the leader is removed or defragmented.

use std::cmp::Reverse;
use std::time::Duration;

use etcd_client::proto::PbMoveLeaderResponse;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Deadline, Endpoint, Error, Result, majority_hint};
use etcdtool_cluster::{MemberStatus, Presence, Survey, comparison, naming};
use futures_util::StreamExt;
use futures_util::future::join_all;
use futures_util::stream::FuturesUnordered;

use crate::settings::context::Context;

/// The pause between two checks for a new leader.
pub(crate) const PAUSE: Duration = Duration::from_millis(50);
/// etcd's default election timeout. A follower that needs longer for a request cannot take over.
const CANDIDATE_TIMEOUT: Duration = Duration::from_secs(1);

/// A planned move of the leadership.
pub(crate) struct Handover<'a> {
    pub(crate) leader: &'a MemberStatus,
    pub(crate) target: &'a MemberStatus,
}

impl<'a> Handover<'a> {
    /// Chooses the follower that is the first to complete a request through raft. Returns nothing
    /// if the leader is unreachable, or if no follower responds in time.
    ///
    /// Every write waits for the leader's disk. A follower's status does not show a slow disk, but
    /// listing the alarms does, because that appends an entry to the log. It changes no key.
    pub(crate) async fn to_fastest(survey: &'a Survey, cx: &Context) -> Option<Self> {
        let leader = survey.leader().filter(|leader| leader.endpoint().is_ok())?;

        // Connect first, so that all requests start at the same time.
        let deadline = Deadline::after(cx.command_timeout());
        let connected = join_all(candidates(survey).map(async |candidate| {
            let endpoint = candidate.endpoint().ok()?.clone();
            let connection = cx.connector().connection_to([endpoint], deadline);
            Box::pin(connection.connect()).await.ok()?;
            Some((candidate, connection))
        }));

        let mut requests = FuturesUnordered::new();
        for (candidate, connection) in connected.await.into_iter().flatten() {
            let connection = connection.expecting_denials().with_fixed_timeout(CANDIDATE_TIMEOUT);
            requests.push(async move { (candidate, maintenance::list_alarms(&connection).await) });
        }
        while let Some((target, response)) = requests.next().await {
            if response.is_ok() {
                return Some(Self { leader, target });
            }
        }
        None
    }

    /// Like [`Self::to_fastest`], but falls back to the healthy follower with the longest log. It
    /// is used if the user has asked for the handover.
    pub(crate) async fn to_any(survey: &'a Survey, cx: &Context) -> Result<Self> {
        let leader = find_leader(survey)?;
        if let Some(handover) = Self::to_fastest(survey, cx).await {
            return Ok(handover);
        }

        let index = |it: &MemberStatus| it.status().map_or(0, |status| status.raft_index);
        let best =
            candidates(survey).max_by_key(|it| (it.is_healthy(), index(it), Reverse(it.member.id)));
        let target = best.ok_or_else(|| {
            let message = "no other voter is healthy, so no other member can become the leader";
            Error::blocked(message)
        })?;
        Ok(Self { leader, target })
    }

    pub(crate) fn describe(&self) -> String {
        format!("{} → {}", naming::name(&self.leader.member), naming::name(&self.target.member))
    }

    /// Announces and makes the handover as a step of a command that needs the root role. Fails
    /// with `Kind::Refused` if the user lacks that role.
    pub(crate) async fn run(&self, cx: &Context) -> Result<()> {
        // etcd 3.4 lets any user move the leadership, so a denied command would otherwise move it.
        let endpoint = self.leader_endpoint()?.clone();
        let leader =
            cx.connector().connection_to([endpoint], Deadline::after(cx.command_timeout()));
        if let Some(denial) = comparison::find_root_denial(&leader).await {
            let error = Error::new(Kind::Refused, "the command needs the root role");
            return Err(error.because(&denial).hint("run it as a user with that role"));
        }

        cx.reporter().status(&format!(
            "transferring leadership: {}; this resets the TTL of every lease",
            self.describe()
        ));
        Box::pin(self.send(cx.connector().fresh_deadline(), cx)).await?;
        Ok(())
    }

    /// Sends the request to the leader, and polls the target (or the old leader, if the target is
    /// unreachable) until the target leads.
    pub(crate) async fn send(
        &self,
        deadline: Deadline,
        cx: &Context,
    ) -> Result<PbMoveLeaderResponse> {
        // Never extend the deadline: etcd gives a transfer up after the election timeout, but does
        // not respond then.
        let deadline =
            if deadline.is_soft() { Deadline::after(deadline.allowed()) } else { deadline };
        let connect = |at: &Endpoint| cx.connector().connection_to([at.clone()], deadline);
        let old = self.leader_endpoint()?;
        let target = self.target.member.id;

        let response = move_leader(&connect(old), target).await?;
        let connection = connect(self.target.endpoint().unwrap_or(old));
        let leads = async {
            while maintenance::status(&connection).await?.leader != target {
                tokio::time::sleep(PAUSE).await;
            }
            Ok(response)
        };
        deadline.limit(leads).await.unwrap_or_else(|| {
            let name = naming::name(&self.target.member);
            let message =
                format!("the leader accepted the request, but {name} is not the leader yet");
            Err(Error::timed_out(message))
        })
    }

    fn leader_endpoint(&self) -> Result<&Endpoint> {
        self.leader.endpoint().map_err(|error| {
            let message = "only the leader can accept the request, and it is not responding";
            Error::new(error.kind(), message).because(&error)
        })
    }
}

pub(crate) async fn move_leader(
    connection: &Connection,
    target: u64,
) -> Result<PbMoveLeaderResponse> {
    let mut maintenance = connection.maintenance().await?;
    Ok(maintenance.move_leader(target).await?.0)
}

/// Whether member `id` leads, and is not the only voter.
pub(crate) fn leads_other_voters(id: u64, survey: &Survey) -> Result<bool> {
    let voters = survey.members.iter().filter(|it| !it.member.is_learner).count();
    Ok(find_leader(survey)?.member.id == id && voters > 1)
}

/// The followers that may be able to lead.
fn candidates(survey: &Survey) -> impl Iterator<Item = &MemberStatus> {
    let leader = survey.leader().map(|it| it.member.id);
    survey.members.iter().filter(move |it| Some(it.member.id) != leader && blocker(it).is_none())
}

/// The reason why a member can't lead.
pub(crate) fn blocker(candidate: &MemberStatus) -> Option<String> {
    if candidate.member.is_learner {
        return Some("it is a learner".to_owned());
    }
    // Try a member whose state is unknown, because the old leader stays if that member turns out to
    // be down.
    if candidate.presence == Presence::Unknown {
        return None;
    }
    candidate.problem()
}

pub(crate) fn find_leader(survey: &Survey) -> Result<&MemberStatus> {
    survey.leader().ok_or_else(|| no_leader(survey))
}

fn no_leader(survey: &Survey) -> Error {
    if survey.behind_proxy.is_some()
        && let Some(hidden) = survey.members.first()
        && let Err(error) = hidden.endpoint()
    {
        return error;
    }
    let mut error =
        Error::new(Kind::Unreachable, "no reachable member has a leader").hint(majority_hint());
    for member in &survey.members {
        error = match &member.answer {
            Ok((at, _)) => error.cause(Stage::Quorum, Some(at.to_string()), "it has no leader"),
            Err(why) if why.causes().is_empty() => error.cause(Stage::Timeout, None, why.message()),
            Err(why) => error.because(why),
        };
    }
    error
}
