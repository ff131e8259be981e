//! `move-leader`, and the handover before the leader is removed or defragmented.

use std::cmp::Reverse;
use std::io::{self, Write};
use std::time::Duration;

use clap::Args;
use etcd_client::proto::PbMoveLeaderResponse;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Deadline, Endpoint, Error, Result, majority_hint};
use etcdtool_cluster::{MemberStatus, Presence, Survey, naming};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Id, Output, Table, Text, etcdctl, table};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, WriteOut};

const EXAMPLES: &str = "\
Examples:
  etcdtool move-leader   # to the most up-to-date follower
  etcdtool move-leader m2
  etcdtool move-leader 8211f1d0f64f3269 -o json | jq -r .from.name

Exit code 0 if the member is already the leader, 5 if it is a learner or down.";

const PAUSE: Duration = Duration::from_millis(50);

/// Make another member the leader
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct MoveLeaderArgs {
    /// New leader (name, or ID in hex) [default: a healthy follower]
    #[arg(value_name = "ID|NAME", add = Candidates::Members)]
    pub(crate) target: Option<String>,
}

pub async fn run(args: &MoveLeaderArgs, cx: &Context) -> Result<MoveLeaderOutput> {
    let survey = Survey::before_change(cx.connector(), cx.connector().deadline()).await?;
    let leader = survey.leader().ok_or_else(|| no_leader(&survey))?;
    let target = match &args.target {
        Some(name) => survey.find(name)?,
        None => choose(&survey)?,
    };
    let response = if target.member.id == leader.member.id {
        None
    } else {
        if let Some(problem) = blocker(target) {
            let to = naming::name(&target.member);
            let message = format!("{to} cannot become the leader: {problem}");
            return Err(Error::new(Kind::ConditionNotMet, message));
        }
        let handover = Handover { leader, target };
        // On a terminal, the result names both members, so the status would only repeat it.
        if !cx.reporter().is_human_readable() {
            cx.reporter().status(&format!("leader: {}", handover.describe()));
        }
        Some(handover.send(cx.connector().deadline(), cx).await?)
    };
    let named = |it: &MemberStatus| Leader { id: Id(it.member.id), name: it.member.name.clone() };
    Ok(MoveLeaderOutput::new(named(leader), named(target), response))
}

/// The healthy follower with the longest log.
fn choose(survey: &Survey) -> Result<&MemberStatus> {
    let leader = survey.leader().map(|it| it.member.id);
    let followers =
        survey.members.iter().filter(|it| Some(it.member.id) != leader && blocker(it).is_none());
    let index = |it: &MemberStatus| it.status().map_or(0, |status| status.raft_index);
    let best = followers.max_by_key(|it| (it.is_healthy(), index(it), Reverse(it.member.id)));
    best.ok_or_else(|| {
        let message = "no other voter is healthy, so no other member can become the leader";
        Error::new(Kind::ConditionNotMet, message)
    })
}

/// The reason why a member can't lead.
fn blocker(candidate: &MemberStatus) -> Option<String> {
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

/// A planned move of the leadership.
pub(crate) struct Handover<'a> {
    leader: &'a MemberStatus,
    target: &'a MemberStatus,
}

impl<'a> Handover<'a> {
    /// Chooses a successor for member `id`. Returns nothing if that member does not lead, or is the
    /// only voter.
    pub(crate) fn away_from(id: u64, survey: &'a Survey) -> Result<Option<Self>> {
        let leader = survey.leader().ok_or_else(|| no_leader(survey))?;
        let voters = survey.members.iter().filter(|it| !it.member.is_learner).count();
        if leader.member.id != id || voters == 1 {
            return Ok(None);
        }
        Ok(Some(Self { leader, target: choose(survey)? }))
    }

    /// Whether the leader and its successor have both returned their status.
    pub(crate) fn has_both_statuses(&self) -> bool {
        self.leader.status().is_some() && self.target.status().is_some()
    }

    pub(crate) fn describe(&self) -> String {
        format!("{} → {}", naming::name(&self.leader.member), naming::name(&self.target.member))
    }

    /// Announces and makes the handover as a step of another command, with a deadline of its own.
    pub(crate) async fn run(&self, cx: &Context) -> Result<()> {
        cx.reporter().status(&format!("moving the leadership: {}", self.describe()));
        Box::pin(self.send(cx.connector().fresh_deadline(), cx)).await?;
        Ok(())
    }

    /// Sends the request to the leader, and polls the target (or the old leader, if the target is
    /// unreachable) until the target leads.
    async fn send(&self, deadline: Deadline, cx: &Context) -> Result<PbMoveLeaderResponse> {
        let Self { leader, target } = self;
        let connect = |at: &Endpoint| cx.connector().connection_to([at.clone()], deadline);
        let old = leader.endpoint().map_err(|error| {
            let message = "only the leader accepts the request, and it does not respond";
            Error::new(error.kind(), message).because(&error)
        })?;
        let response = move_leader(&connect(old), target.member.id).await?;
        let connection = connect(target.endpoint().unwrap_or(old));
        let leads = async {
            while maintenance::status(&connection).await?.leader != target.member.id {
                tokio::time::sleep(PAUSE).await;
            }
            Ok(response)
        };
        deadline.limit(leads).await.unwrap_or_else(|| {
            let name = naming::name(&target.member);
            let message =
                format!("the leader accepted the request, but {name} is not the leader yet");
            Err(Error::new(Kind::ConditionNotMet, message))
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

/// The output of `move-leader`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct MoveLeaderOutput {
    /// Whether the leader changed; false if the member was already the leader.
    moved: bool,
    /// The previous leader.
    from: Leader,
    /// The new leader.
    to: Leader,
    #[serde(skip)]
    response: PbMoveLeaderResponse,
}

/// A leader.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Leader {
    /// Member ID in hex.
    pub id: Id,
    /// Member name.
    pub name: String,
}

impl MoveLeaderOutput {
    /// `response` is `None` if the member was already the leader.
    pub fn new(from: Leader, to: Leader, response: Option<PbMoveLeaderResponse>) -> Self {
        Self { moved: response.is_some(), from, to, response: response.unwrap_or_default() }
    }
}

impl Output for MoveLeaderOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::SIMPLE_JSON_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let from = out.member(&self.from.name, self.from.id.to_string());
        let to = out.member(&self.to.name, self.to.id.to_string());
        if self.moved {
            writeln!(out, "Leadership transferred from {from} to {to}")
        } else {
            writeln!(out, "Leadership is at {to} already")
        }
    }

    fn table(&self) -> Table {
        let leaders = [("before", &self.from), ("now", &self.to)];
        table!(leaders, |(when, leader)| {
            "LEADER" => when,
            "ID" => leader.id,
            "NAME" => &leader.name,
        })
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => {
                let from = self.from.id;
                let to = self.to.id;
                writeln!(out, "Leadership transferred from {from} to {to}")
            }
            _ => etcdctl::response(format, out, &self.response),
        }
    }
}
