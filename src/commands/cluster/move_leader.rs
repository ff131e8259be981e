//! `move-leader`

use std::io::{self, Write};

use clap::Args;
use etcd_client::proto::PbMoveLeaderResponse;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::{MemberStatus, Survey, naming};
use schemars::JsonSchema;
use serde::Serialize;

use super::shared::handover::{Handover, blocker, find_leader};
use crate::output::{Id, Output, Table, Text, etcdctl, table};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, WriteOut};

const EXAMPLES: &str = "\
Examples:
  etcdtool move-leader   # to the follower that responds fastest
  etcdtool move-leader m2
  etcdtool move-leader 8211f1d0f64f3269 -o json | jq -r .from.name

Exit code 0 if the member is already the leader, 5 if it is a learner or down.";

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
    let handover = match &args.target {
        Some(name) => Handover { leader: find_leader(&survey)?, target: survey.find(name)? },
        None => Box::pin(Handover::to_any(&survey, cx)).await?,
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
    let named = |it: &MemberStatus| Leader { id: Id(it.member.id), name: it.member.name.clone() };
    Ok(MoveLeaderOutput::new(named(leader), named(target), response))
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

    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        let from = out.member(&self.from.name, self.from.id.to_string());
        let to = out.member(&self.to.name, self.to.id.to_string());
        if self.moved {
            writeln!(out, "moved the leadership from {from} to {to}")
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
            WriteOut::Simple => {
                let from = self.from.id;
                let to = self.to.id;
                writeln!(out, "Leadership transferred from {from} to {to}")
            }
            _ => etcdctl::response(format, out, &self.response),
        }
    }
}
