//! `move-leader`

use std::io::{self, Write};

use clap::Args;
use etcd_client::proto::PbMoveLeaderResponse;
use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::{MemberStatus, Survey, naming};
use schemars::JsonSchema;
use serde::Serialize;
use tokio::time::sleep;

use super::shared::handover::{Handover, PAUSE, blocker, find_leader};
use crate::output::{Id, Output, Table, Text, etcdctl, table};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, WriteOut};

const EXAMPLES: &str = "\
Examples:
  etcdtool move-leader   # to the follower that responds fastest
  etcdtool move-leader m2
  etcdtool move-leader --away-from m1   # before m1 is rebooted
  etcdtool move-leader 8211f1d0f64f3269 -o json | jq -r .from.name

Exit code 0 if the member is already the leader, 5 if it is a learner or down.
With --away-from: 0 if that member is not the leader, 5 if nobody can take over.";

/// Make another member the leader
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct MoveLeaderArgs {
    /// New leader (name, or ID in hex) [default: a healthy follower]
    #[arg(value_name = "ID|NAME", add = Candidates::Members)]
    pub(crate) target: Option<String>,
    /// Move the leadership only if this member is the leader
    #[arg(long, value_name = "MEMBER", conflicts_with = "target", add = Candidates::Members)]
    away_from: Option<String>,
}

pub async fn run(args: &MoveLeaderArgs, cx: &Context) -> Result<MoveLeaderOutput> {
    let survey = Survey::before_change(cx.connector(), cx.connector().deadline()).await?;
    let Some(name) = &args.away_from else {
        return hand_over(args.target.as_deref(), &survey, cx).await;
    };
    let survey = Box::pin(await_election(name, survey, cx)).await?;
    if let Some(output) = if_follower(name, &survey)? {
        return Ok(output);
    }

    let error = match hand_over(None, &survey, cx).await {
        Err(error)
            if error.is(ServerError::NotLeader)
                || error.kind() == Kind::OutcomeUnknown
                || error.reason_code() == Some(Reason::TimedOut) =>
        {
            error
        }
        moved => return moved,
    };
    // Another run may have moved the leadership at the same time, perhaps to another member.
    let survey = Survey::before_change(cx.connector(), cx.connector().fresh_deadline()).await;
    survey.ok().and_then(|survey| if_follower(name, &survey).ok()?).ok_or(error)
}

/// Repeats the survey until the command's timeout while no member leads, or while the member to be
/// left leads but does not respond. etcd 3.4 lists the members without a leader, so the first
/// survey can precede the election that replaces a failed one.
async fn await_election(name: &str, first: Survey, cx: &Context) -> Result<Survey> {
    let id = first.find(name)?.member.id;
    let has_working_leader = |survey: &Survey| {
        survey.leader().is_some_and(|leader| leader.member.id != id || leader.endpoint().is_ok())
    };
    if has_working_leader(&first) {
        return Ok(first);
    }

    cx.reporter().status("waiting for a leader that responds");
    let deadline = cx.connector().deadline();
    while deadline.limit(sleep(PAUSE)).await.is_some() {
        match Survey::before_change(cx.connector(), deadline).await {
            Ok(survey) if has_working_leader(&survey) => return Ok(survey),
            Err(error) if error.kind() != Kind::Unreachable => return Err(error),
            _ => {}
        }
    }
    // The later surveys had less and less time, so their timeouts would not explain the failure.
    Ok(first)
}

/// The output for `--away-from`, unless the member is the leader.
fn if_follower(name: &str, survey: &Survey) -> Result<Option<MoveLeaderOutput>> {
    let member = &survey.find(name)?.member;
    let leader = find_leader(survey)?;
    Ok((leader.member.id != member.id).then(|| MoveLeaderOutput {
        follower: Some(naming::short_name(member)),
        ..MoveLeaderOutput::new(named(leader), named(leader), None)
    }))
}

fn named(status: &MemberStatus) -> Leader {
    Leader { id: Id(status.member.id), name: status.member.name.clone() }
}

async fn hand_over(
    target: Option<&str>,
    survey: &Survey,
    cx: &Context,
) -> Result<MoveLeaderOutput> {
    let handover = match target {
        Some(name) => Handover { leader: find_leader(survey)?, target: survey.find(name)? },
        None => Box::pin(Handover::to_any(survey, cx)).await?,
    };
    let Handover { leader, target } = handover;
    let response = if target.member.id == leader.member.id {
        None
    } else {
        if let Some(problem) = blocker(target) {
            let to = naming::name(&target.member);
            let message = format!("{to} cannot become the leader: {problem}");
            return Err(Error::blocked(message));
        }
        // On a terminal, the result names both members, so the status would only repeat it.
        if !cx.reporter().is_human_readable() {
            cx.reporter().status(&format!("leader: {}", handover.describe()));
        }
        Some(handover.send(cx.connector().deadline(), cx).await?)
    };
    Ok(MoveLeaderOutput::new(named(leader), named(target), response))
}

/// The output of `move-leader`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct MoveLeaderOutput {
    /// Whether the leader changed; false if the member was already the leader, or if the member of
    /// `--away-from` was not.
    moved: bool,
    /// The previous leader.
    from: Leader,
    /// The new leader.
    to: Leader,
    #[serde(skip)]
    response: PbMoveLeaderResponse,
    /// The member of `--away-from`, if it was not the leader.
    #[serde(skip)]
    follower: Option<String>,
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
        Self {
            moved: response.is_some(),
            from,
            to,
            response: response.unwrap_or_default(),
            follower: None,
        }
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

    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        let from = out.member(&self.from.name, self.from.id.to_string());
        let to = out.member(&self.to.name, self.to.id.to_string());
        if self.moved {
            writeln!(out, "moved the leadership from {from} to {to}")
        } else if let Some(follower) = &self.follower {
            writeln!(out, "{follower} is not the leader, so the leadership stays at {to}")
        } else {
            writeln!(out, "{to} is already the leader")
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
            // etcdctl reports a transfer even to the current leader, but has no --away-from.
            WriteOut::Simple if self.follower.is_some() => self.plain(out),
            WriteOut::Simple => {
                let from = self.from.id;
                let to = self.to.id;
                writeln!(out, "Leadership transferred from {from} to {to}")
            }
            _ => etcdctl::response(format, out, &self.response),
        }
    }
}
