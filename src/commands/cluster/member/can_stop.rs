//! `member can-stop`

use std::io::{self, Write};
use std::time::Duration;

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Message, Outcome, Suggestion, message};
use etcdtool_client::{Error, Result, is_transient};
use etcdtool_cluster::stopping::{self, StopFacts, StopVerdict};
use etcdtool_cluster::{Survey, naming};
use schemars::JsonSchema;
use serde::Serialize;

use super::states::{self, MemberState};
use super::waiting::Waiting;
use crate::output::{Cell, Id, Output, Printer, Table, Text, name_order, table};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, not_negative};

const EXAMPLES: &str = "\
Examples:
  etcdtool member can-stop m1
  etcdtool member can-stop m1 --wait 10m && systemctl restart etcd
  etcdtool member can-stop m4 m5       # both at the same time

Prints yes, or no with exit code 5. The answer is yes if the other voters that serve a linearizable
read are a majority of all voters. If the leader is to stop, their metrics must also show that they
are connected to each other. The command changes nothing, and needs no permission.
Exit code 3 if no member responds, 4 if the member is not found.
`etcdtool help members` has the steps of a rolling restart.";

/// Check whether the cluster keeps its quorum if members stop
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CanStopArgs {
    /// Members to stop (name, ID in hex, or peer URL)
    #[arg(value_name = "MEMBER", required = true, add = Candidates::Members)]
    members: Vec<String>,
    /// Wait until the answer is yes, for at most DURATION if given
    #[arg(long, value_name = "DURATION", num_args = 0..=1, value_parser = not_negative)]
    wait: Option<Option<Duration>>,
}

impl CanStopArgs {
    /// How long --wait waits: zero without the flag, and forever without a value.
    pub fn wait_timeout(&self) -> Duration {
        self.wait.map_or(Duration::ZERO, |limit| limit.unwrap_or(Duration::MAX))
    }
}

/// The output of `member can-stop`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct CanStopOutput {
    /// Whether the members can stop.
    ok: bool,
    /// All members of the cluster; empty if the login failed because there is no leader.
    members: Vec<CheckedMember>,
}

/// A member of the cluster.
#[derive(Debug, Serialize, JsonSchema)]
struct CheckedMember {
    /// Member ID.
    id: Id,
    /// Member name; empty if the member has never started.
    name: String,
    /// The member's state as seen from this machine.
    state: MemberState,
    /// Why this remaining voter does not count toward the quorum; null for all other members.
    problem: Option<String>,
}

impl CanStopOutput {
    fn answer(&self) -> &'static str {
        if self.ok { "yes" } else { "no" }
    }
}

impl Output for CanStopOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "{}", self.answer())
    }

    fn table(&self) -> Table {
        table!("CAN STOP" => Cell::verdict(self.answer(), self.ok))
    }

    fn failure(&self) -> Option<Kind> {
        (!self.ok).then_some(Kind::ConditionNotMet)
    }
}

/// The result of one check.
struct Answer {
    output: CanStopOutput,
    /// The reasons for a no, one for each line.
    reasons: Vec<Message>,
    /// What --wait waits for; `None` after a yes, or if waiting cannot help.
    awaited: Option<String>,
}

pub(super) async fn run(
    args: &CanStopArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<CanStopOutput>()?;
    let waited = cx.settings().connection.tunnel.as_ref().map(|tunnel| tunnel.waited());
    let limit = args.wait_timeout().saturating_sub(waited.unwrap_or_default());
    let mut waiting = Waiting::up_to(Some(limit));
    let answer = loop {
        let result = check(args, cx).await;
        let (awaited, advice) = match &result {
            Ok(Answer { awaited: Some(awaited), reasons, .. }) => {
                (awaited.as_str(), Message::join(reasons, "; "))
            }
            Err(error) if is_transient(error) => ("a member to respond", error.reason().into()),
            _ => break result?,
        };
        if !waiting.pause(&format!("waiting for {awaited}"), &advice, cx).await {
            break result?;
        }
    };

    printer.print(&answer.output)?;
    for reason in &answer.reasons {
        // Structured output has no statuses, so the reasons are warnings there.
        if cx.reporter().shows_status() {
            cx.reporter().status(reason);
        } else {
            cx.reporter().warn(reason);
        }
    }
    Outcome::unless(answer.output.failure())
}

async fn check(args: &CanStopArgs, cx: &Context) -> Result<Answer> {
    let connector = cx.connector();
    let survey = match Survey::without_leader(connector, connector.fresh_deadline()).await {
        Err(error) if error.login_lacks_quorum() => return Ok(without_login(&error)),
        survey => survey?,
    };
    let mut ids = Vec::new();
    for name in &args.members {
        ids.push(survey.find(name)?.member.id);
    }
    let facts = stopping::gather(&survey, &ids, connector).await?;

    let mut members = Vec::new();
    for seen in &survey.members {
        let voter = facts.remaining.iter().find(|it| it.id == seen.member.id);
        members.push(CheckedMember {
            id: Id(seen.member.id),
            name: seen.member.name.clone(),
            state: states::of(seen, &survey),
            problem: voter.and_then(|voter| facts.problem(voter)),
        });
    }
    members.sort_by(|one, other| name_order(&one.name).cmp(&name_order(&other.name)));

    let output = CanStopOutput { ok: facts.verdict() == StopVerdict::Yes, members };
    Ok(Answer { output, reasons: reasons(&facts, &survey), awaited: awaited(&facts) })
}

/// The answer if a member responds, but cannot check the password because it has no quorum.
fn without_login(error: &Error) -> Answer {
    Answer {
        output: CanStopOutput { ok: false, members: Vec::new() },
        reasons: vec![error.summary().into()],
        awaited: Some("a quorum".to_owned()),
    }
}

fn reasons(facts: &StopFacts, survey: &Survey) -> Vec<Message> {
    let verdict = facts.verdict();
    let quorum = format!("the quorum needs {} of {} voters", facts.needed(), facts.voters);
    let summary = match verdict {
        StopVerdict::Yes => return Vec::new(),
        StopVerdict::TooFewVoters if facts.voters == 1 => {
            "the cluster cannot work without its only voter".to_owned()
        }
        StopVerdict::TooFewVoters => {
            format!("{quorum}, but {} would remain", only(facts.remaining.len()))
        }
        StopVerdict::TooFewServing => {
            format!(
                "{quorum}, but {} of the remaining ones can serve reads",
                only(facts.serving().len())
            )
        }
        StopVerdict::LinksMissing => "the remaining voters could not elect a leader".to_owned(),
        StopVerdict::LinksUnknown => {
            "cannot check whether the remaining voters could elect a leader".to_owned()
        }
    };

    let mut reasons = vec![summary.into()];
    for voter in &facts.remaining {
        if let Some(problem) = facts.problem(voter) {
            reasons.push(format!("{}: {problem}", voter.name).into());
        }
    }
    if verdict == StopVerdict::LinksUnknown {
        reasons.push(advice_without_metrics(survey));
    }
    reasons
}

fn only(count: usize) -> String {
    if count == 0 { "none".to_owned() } else { format!("only {count}") }
}

fn advice_without_metrics(survey: &Survey) -> Message {
    let command = Suggestion::on_cluster("move-leader --away-from");
    match survey.leader() {
        Some(leader) => {
            let command = command.arg(naming::short_name(&leader.member));
            message!("move the leadership first: `{}`", command)
        }
        None => message!(
            "etcd does not show the leader to this user; as root, run `{}` and then repeat this check",
            command.arg("MEMBER")
        ),
    }
}

/// What --wait waits for. It omits the errors, because their details can differ in every round.
fn awaited(facts: &StopFacts) -> Option<String> {
    let mut names = Vec::new();
    for voter in &facts.remaining {
        if facts.problem(voter).is_some() {
            names.push(voter.name.as_str());
        }
    }
    let names = names.join(", ");
    match facts.verdict() {
        StopVerdict::Yes | StopVerdict::TooFewVoters => None,
        StopVerdict::TooFewServing => Some(format!("{names} to serve reads")),
        StopVerdict::LinksMissing => Some(format!("connections between {names}")),
        StopVerdict::LinksUnknown => Some(format!("the metrics of {names}, or for another leader")),
    }
}
