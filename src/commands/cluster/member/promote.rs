//! `member promote`: makes a learner a voter, as soon as it has caught up.

use std::time::Duration;

use clap::Args;
use etcd_client::proto::{PbMember, PbMemberListResponse};
use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::base::golang::duration;
use etcdtool_client::base::{Outcome, Refusal, Suggestion, message, printable};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_cluster::links::is_closed_to_peers;
use etcdtool_cluster::plan::MembershipPlan;
use etcdtool_cluster::{Presence, Survey, naming};
use tokio::time::Instant;

use super::change::{ChangeOptions, find_again, finish};
use super::output::{MemberChange, MemberChangeOutput};
use super::waiting::Waiting;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::Candidates;

const EXAMPLES: &str = "\
Examples:
  etcdtool member promote m4
  etcdtool member promote m4 --wait          # until it has caught up
  etcdtool member promote m4 --wait 2m

Exit code 0 if the member is already a voter, 5 if the learner has not caught up, if the other
members cannot connect to it, or if the cluster could lose its quorum.";

/// How long an etcd 3.4 member may still return the old member list after a change.
const LAG: Duration = Duration::from_secs(10);
/// How long `--wait` gives the other members to connect to a running learner. A new host name can
/// take 30 seconds to resolve, as in Kubernetes.
const MAX_TIME_TO_CONNECT: Duration = Duration::from_secs(40);

/// Promote a learner to a voting member
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct PromoteArgs {
    /// Learner (name, ID in hex, or peer URL)
    #[arg(value_name = "ID|NAME", add = Candidates::Members)]
    pub(crate) member: String,
    /// Wait until the learner has caught up, for at most DURATION if given
    #[arg(long, value_name = "DURATION", num_args = 0..=1, require_equals = true, value_parser = duration::argument, conflicts_with = "dry_run")]
    pub(super) wait: Option<Option<Duration>>,
    /// Whether the learner has just been added.
    #[arg(skip)]
    pub(super) is_added: bool,
    /// Whether its settings are in a unit of systemd, which reads an edited unit only on request.
    #[arg(skip)]
    pub(super) has_unit: bool,
    #[command(flatten)]
    pub(super) change: ChangeOptions,
}

pub(super) async fn run(
    args: &PromoteArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    run_after(async || Ok(()), args, cx, printer).await
}

/// Promotes the learner, if `check` passes once the learner has started.
pub(super) async fn run_after(
    check: impl AsyncFnOnce() -> Result<()>,
    args: &PromoteArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let mut waiting = match args.wait {
        Some(limit) => Waiting::up_to(limit),
        None => Waiting::off(),
    };
    args.change.check_format::<MemberChangeOutput>(printer)?;

    let survey = started(args, &mut waiting, cx).await?;
    let member = survey.member_to_change(&args.member)?;
    let id = member.id;
    if !member.is_learner {
        return already_voter(survey, &member, cx, printer);
    }

    if may_be_running(id, &survey) {
        check().await?;
        check_links(&member, &survey, args.change, &mut waiting, cx).await?;
    }

    let is_awaited = args.is_added && args.change.is_dry_run();
    let mut plan = MembershipPlan::promote(survey, member, is_awaited);
    let plan_again = async |survey: Survey| {
        let member = find_again(id, &survey)?;
        if may_be_running(id, &survey) {
            check_links(&member, &survey, args.change, &mut Waiting::off(), cx).await?;
        }
        Ok(MembershipPlan::promote(survey, member, is_awaited))
    };
    if args.change.check_and_confirm(&mut plan, plan_again, cx, printer).await?.is_none() {
        return Ok(Outcome::DONE);
    }

    let (answer, connection) = promote_when_ready(id, &plan.survey, &mut waiting, cx).await;
    let is_voter =
        |members: &[PbMember]| members.iter().any(|member| member.id == id && !member.is_learner);
    finish(MemberChange::Promoted, id, answer, is_voter, &connection, cx, printer).await
}

fn may_be_running(id: u64, survey: &Survey) -> bool {
    let learner = survey.members.iter().find(|it| it.member.id == id);
    learner.is_some_and(|it| it.is_healthy() || it.presence == Presence::Unknown)
}

/// Refuses the promotion if the other members report that they cannot connect to the learner.
async fn check_links(
    learner: &PbMember,
    survey: &Survey,
    options: ChangeOptions,
    waiting: &mut Waiting,
    cx: &Context,
) -> Result<()> {
    let start = Instant::now();
    let remedy = message!("check its --listen-peer-urls, its firewall and its peer certificate");
    while is_closed_to_peers(learner.id, &survey.others(learner.id), cx.connector()).await {
        let may_wait = !options.is_forced() && start.elapsed() < MAX_TIME_TO_CONNECT;
        let message = "waiting for the other members to connect to the learner";
        if may_wait && waiting.pause(message, &remedy, cx).await {
            continue;
        }

        let danger = format!(
            "the other members cannot connect to {} at its peer URL {}, so the cluster may tolerate fewer failures if it becomes a voter",
            naming::short_name(learner),
            learner.peer_ur_ls.join(",")
        );
        let refusal = Refusal::new(printable(danger.as_bytes()), remedy);
        return refusal.unless_forced(options.is_forced(), cx.reporter());
    }
    Ok(())
}

fn already_voter(
    survey: Survey,
    member: &PbMember,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if let Some(version) = survey.forgets_learners() {
        let name = naming::name(member);
        cx.reporter().status(&format!(
            "note: etcd {version} lists a learner as a voter after an update of its peer URLs: if {name} was updated, remove it and add it again"
        ));
    }
    let PbMemberListResponse { header, members } = survey.into_list();
    printer.print(&MemberChangeOutput::new(
        MemberChange::VotedAlready,
        member.id,
        header,
        members,
    ))?;
    Ok(Outcome::DONE)
}

/// Waits until the learner is healthy, if that was requested. A member has no name before its first
/// start.
async fn started(args: &PromoteArgs, waiting: &mut Waiting, cx: &Context) -> Result<Survey> {
    let start = Instant::now();
    let reload = if args.has_unit { "run `systemctl daemon-reload`, and " } else { "" };
    let advice = message!(
        "{reload}start etcd on the learner's machine. If etcd exits, look for an old member's files in its --data-dir and --wal-dir. If etcd is already running, check that it listens at its peer URLs, and pass its log output to `{}`",
        Suggestion::on_cluster("diagnose --log").arg("FILE")
    );

    loop {
        let survey = Survey::of(cx.connector(), cx.connector().fresh_deadline()).await?;
        let is_started = match survey.find(&args.member) {
            // Stop waiting, because the learner's state cannot be seen from here. The plan reports
            // it as unknown.
            Ok(learner) if learner.presence == Presence::Unknown => true,
            Ok(learner) => learner.is_healthy() || !learner.member.is_learner,
            Err(error) if error.kind() == Kind::NotFound => {
                let is_outdated = args.is_added && start.elapsed() < LAG;
                !is_outdated && !survey.has_unstarted_learner()
            }
            Err(error) => return Err(error),
        };
        if is_started {
            return Ok(survey);
        }

        let mut learners = survey.members.iter().filter(|it| it.member.is_learner);
        if learners.any(|it| !it.member.name.is_empty() && it.status().is_none()) {
            // Log in again, because a learner that has received a snapshot lacks the old token and
            // accepts no login itself.
            cx.connector().renew_log_in();
        }

        if !waiting.pause("waiting for the learner to start", &advice, cx).await {
            // Report a timeout only if the learner was found. Before its first start it has no
            // name, so the lookup can fail; the caller reports that.
            return if waiting.is_on() && survey.find(&args.member).is_ok() {
                let message = "the learner did not start in time";
                Err(Error::timed_out(message).hint(
                    "check that its etcd is listening at its peer URLs; by default, etcd listens only on localhost (see --listen-peer-urls)",
                ))
            } else {
                Ok(survey)
            };
        }
    }
}

/// Repeats the request until the learner has caught up. Returns the last answer, and a connection
/// to all endpoints.
///
/// The request goes to the leader if that can be reached, because older versions of etcd drop the
/// user's token when a follower forwards the request, which then times out.
async fn promote_when_ready(
    id: u64,
    survey: &Survey,
    waiting: &mut Waiting,
    cx: &Context,
) -> (Result<PbMemberListResponse>, Connection) {
    let advice = message!(
        "a large database takes minutes to transfer; `{}` shows whether the learner is making progress",
        Suggestion::on_cluster("endpoint status --cluster")
    );

    let mut leader = survey.leader().and_then(|it| it.endpoint().ok());
    loop {
        // Use a fresh deadline, because the learner may have taken longer to start than the command
        // timeout.
        let deadline = cx.connector().fresh_deadline();
        let connection = cx.connector().connection_within(deadline);
        let to_leader = leader.map(|it| cx.connector().connection_to([it.clone()], deadline));
        match promote(id, to_leader.as_ref().unwrap_or(&connection)).await {
            Err(error) if error.kind() == Kind::Unreachable && leader.is_some() => leader = None,
            Err(error) if is_behind(&error) => {
                let message = "waiting for the learner to catch up";
                if !waiting.pause(message, &advice, cx).await {
                    let error = error.with_reason(waiting.is_on().then_some(Reason::TimedOut));
                    return (Err(error), connection);
                }
            }
            Err(error) if error.kind() == Kind::OutcomeUnknown && leader.is_none() => {
                return (Err(with_leader_hint(error, survey)), connection);
            }
            answer => return (answer, connection),
        }
    }
}

/// Adds a hint with the leader's endpoint to the error of a request that a follower had to forward.
fn with_leader_hint(error: Error, survey: &Survey) -> Error {
    let Some(leader) = survey.leader().map(|it| &it.member) else {
        return error;
    };
    let name = naming::short_name(leader);
    let urls = leader.client_ur_ls.join(",");
    let hint = format!(
        "with authentication, older versions of etcd can promote a learner only through the leader: connect to {name}, which advertises {urls}"
    );
    error.add_hint(printable(hint.as_bytes()).into_owned())
}

async fn promote(id: u64, connection: &Connection) -> Result<PbMemberListResponse> {
    let mut cluster = connection.cluster().await?;
    let answer = cluster.member_promote(id).await?.0;
    Ok(PbMemberListResponse { header: answer.header, members: answer.members })
}

/// Whether the learner has to catch up first.
fn is_behind(error: &Error) -> bool {
    error.is(ServerError::LearnerBehind)
}
