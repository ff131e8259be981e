//! `space reclaim`: compacts and defragments all members, and disarms NOSPACE.

mod advice;
pub mod output;

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::cluster::Listing;
use etcdtool_client::kv::CompactRequest;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Connection, Endpoint, Error, Result, cluster, maintenance};
use etcdtool_cluster::defragmentation::{DefragTarget, DefragTargets, OtherRuns};
use etcdtool_cluster::quota::{Quota, Quotas};
use etcdtool_cluster::{Survey, naming};

use super::output::{ReclaimedMember, SpaceReclaimOutput};
use super::read_keys;
use crate::commands::kv::compaction::{compact, has_history_before, revision_to_keep};
use crate::commands::maintenance::defrag::leadership::HandoverOptions;
use crate::commands::maintenance::defrag::sequence::{Sequence, after_change, require_permission};
use crate::commands::maintenance::defrag::{mention_learners, no_answer, warn_of_faults};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, MetricsOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool space reclaim --dry-run
  etcdtool space reclaim
  etcdtool space reclaim --keep 1000 --yes

It drops old revisions, defragments the members one at a time, the leader last, and disarms the
NOSPACE alarm once no member is known to use 90% of its quota. Current keys are kept. It works
while the alarm is raised, and can be interrupted and run again.

A member keeps voting while it defragments, but does not serve clients. If the leader would be
blocked for long, it first hands over the leadership; a new leader restarts the TTL of every lease.

Exit code 6 if the databases are still full, or if a member does not respond; the hint then shows
how to free space on the others.";

/// The alarm stays raised if a member is known to use at least this fraction of its quota.
const MAX_USED: f64 = 0.9;

/// Compact and defragment all members, and disarm the NOSPACE alarm
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub(super) struct ReclaimArgs {
    /// Keep the last N revisions
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = clap::value_parser!(i64).range(0..))]
    keep: i64,
    /// Don't read all keys to find the most written prefixes
    #[arg(long)]
    skip_keys: bool,
    #[command(flatten)]
    handover: HandoverOptions,
    #[command(flatten)]
    metrics: MetricsOptions,
    #[command(flatten)]
    guard: GuardOptions,
}

pub(super) async fn run(
    args: &ReclaimArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<SpaceReclaimOutput>()?;
    let metrics = args.metrics.endpoints()?;
    let mut other_runs = OtherRuns::in_cluster(cx.connector(), &metrics).await;
    let message = "not all members are responding: nothing was changed";
    let targets =
        other_runs.when_idle(async || check_members(args.keep, cx, message).await).await?;
    other_runs.narrow_to(&targets.members);

    let mut reclaim = plan(args, targets, &metrics, cx).await?;
    if args.guard.dry_run {
        for member in &reclaim.members {
            args.handover.preview(&member.target, &other_runs, cx).await?;
        }
        printer.print(&reclaim)?;
        return Ok(Outcome::DONE);
    }
    for line in reclaim.plan() {
        cx.reporter().status(&line);
    }
    if cx.must_ask(args.guard) {
        cx.reporter().line("a member does not serve requests while it is being defragmented");
        cx.agree("Compact and defragment all members?")?;
    }
    let connection = cx.connection_after_prompt();
    connection.confirm("reclaiming space").await?;
    let done = reclaim_and_disarm(&mut reclaim, args, &metrics, &other_runs, cx).await;
    let Databases { full, has_full_voter, unknown } = done.map_err(|error| {
        let error = after_change(error);
        if matches!(error.kind(), Kind::Unhealthy | Kind::OutcomeUnknown) {
            return error.add_hint("run the command again to complete the work");
        }
        error
    })?;
    if !reclaim.disarmed.is_empty() && !unknown.is_empty() {
        let names = unknown.join(", ");
        cx.reporter().status(&format!(
            "the quota of {names} is unknown: if it is still used up, the next write raises the alarm again; use --metrics-url to read the quota from the metrics"
        ));
    }
    printer.print(&reclaim)?;
    if full.is_empty() {
        return Ok(Outcome::DONE);
    }

    let hint = if has_full_voter {
        advice::for_full_voter(&reclaim, args.keep, cx).await
    } else {
        "a learner can't be defragmented: run the command again after 'member promote' or 'member remove'".into()
    };
    let message = format!("the databases are still full: {}", full.join(", "));
    Err(Error::new(Kind::Unhealthy, message).hint(hint))
}

/// Makes all changes, and returns how full the databases are afterwards.
async fn reclaim_and_disarm(
    reclaim: &mut SpaceReclaimOutput,
    args: &ReclaimArgs,
    metrics: &[Endpoint],
    other_runs: &OtherRuns<'_>,
    cx: &Context,
) -> Result<Databases> {
    free_space(reclaim, args, other_runs, cx).await?;
    let databases = other_runs.when_idle(async || compare_with_quotas(metrics, cx).await).await?;
    if databases.full.is_empty() {
        reclaim.disarmed = disarm(&cx.connection_after_prompt()).await?;
    }
    Ok(databases)
}

/// Compacts, then defragments the members one at a time. A signal ends the command, but not a
/// running defragmentation.
async fn free_space(
    reclaim: &mut SpaceReclaimOutput,
    args: &ReclaimArgs,
    other_runs: &OtherRuns<'_>,
    cx: &Context,
) -> Result<()> {
    if let Some(revision) = reclaim.revision {
        let request = CompactRequest { revision, physical: true };
        match compact(request, cx, &cx.endless_connection()).await {
            // Another client has compacted in the meantime, which is just as good.
            Err(error) if error.is(ServerError::Compacted) => {}
            compacted => compacted?,
        }
    }

    let members = reclaim.members.iter().map(|it| it.target.clone()).collect();
    let prepare = async |target: &DefragTarget| {
        let check_and_settle = async || {
            let message =
                "not all members are responding: stopped before defragmenting the next one";
            check_members(args.keep, cx, message).await?;
            target.settled_status(cx.connector()).await.map(drop)
        };
        other_runs.when_idle(check_and_settle).await
    };
    let mut reported = reclaim.members.iter_mut();
    let report = |_, done: Result<_>, _| {
        if let Some(member) = reported.next() {
            member.after = done.ok();
        }
        Ok(())
    };
    let targets = DefragTargets { members, ..DefragTargets::default() };
    let sequence = Sequence::AFTER_CHANGE.with_handover(args.handover);
    sequence.run(targets, other_runs, prepare, report, cx).await
}

/// Fails if a step after the compaction is certain to be refused.
async fn check_later_steps(cx: &Context) -> Result<()> {
    Survey::before_change(cx.connector(), cx.connector().fresh_deadline()).await?;
    require_permission(cx).await
}

async fn plan(
    args: &ReclaimArgs,
    targets: DefragTargets,
    metrics: &[Endpoint],
    cx: &Context,
) -> Result<SpaceReclaimOutput> {
    match check_later_steps(cx).await {
        Err(error) if args.guard.dry_run => {
            cx.reporter().warn(&format!("the command would fail: {}", error.message()))
        }
        checked => checked?,
    }
    mention_learners(&targets, cx);
    warn_of_faults(&targets.members, cx);

    let keys = if args.skip_keys {
        None
    } else {
        match read_keys(cx).await {
            Ok(keys) => Some(keys),
            Err(error) => {
                cx.reporter().warn(&format!("cannot determine the largest prefixes: {error}"));
                None
            }
        }
    };

    let connection = cx.connection_after_prompt();
    let revision = revision_to_keep(&connection, args.keep).await?;
    let has_history = has_history_before(revision, &connection).await?;

    let statuses = targets.members.iter().map(|it| (&it.endpoint, &it.status));
    let quotas = Quotas::read(statuses, metrics, cx.connector()).await;
    let members = targets.members.into_iter().map(|target| ReclaimedMember {
        quota: quotas.of(&target.status),
        target,
        after: None,
    });
    Ok(SpaceReclaimOutput {
        is_dry_run: args.guard.dry_run,
        revision: has_history.then_some(revision),
        keys,
        members: members.collect(),
        disarmed: Vec::new(),
    })
}

/// Returns the members, the leader last. Fails if one doesn't respond, because it would stay
/// full and raise the alarm again.
async fn check_members(keep: i64, cx: &Context, message: &str) -> Result<DefragTargets> {
    let targets = DefragTargets::of_cluster(cx.connector()).await?;
    match no_answer(&targets, message) {
        Some(error) => Err(error.hint(advice::for_missing_members(&targets, keep, cx).await)),
        None => Ok(targets),
    }
}

/// The members for which the alarm may have to stay.
#[derive(Default)]
struct Databases {
    /// A description of each member that still uses most of its quota.
    full: Vec<String>,
    has_full_voter: bool,
    /// The names of the members whose quota is unknown.
    unknown: Vec<String>,
}

async fn compare_with_quotas(metrics: &[Endpoint], cx: &Context) -> Result<Databases> {
    let survey = Survey::before_change(cx.connector(), cx.connector().fresh_deadline()).await?;
    let quotas = Quotas::read(survey.answers(), metrics, cx.connector()).await;
    let mut databases = Databases::default();
    for surveyed in survey.members {
        let member = &surveyed.member;
        // Skip a learner that does not respond, because it gets its data from the others when it
        // starts.
        if member.is_learner && surveyed.answer.is_err() {
            continue;
        }
        let (_, status) = surveyed.answer.map_err(|error| {
            let message = "the sizes cannot be verified, so the alarms stay raised";
            Error::new(Kind::Unhealthy, message).because(&error)
        })?;
        let name = naming::short_name(member);
        let quota = quotas.of(&status);
        let used = quota.used(u64::try_from(status.db_size).unwrap_or(0));
        match used {
            Some(used) if used >= MAX_USED => {
                let full = format!("{name} uses {:.0}% of its quota", used * 100.0);
                databases.full.push(full);
                databases.has_full_voter |= !member.is_learner;
            }
            None if quota == Quota::Unknown => databases.unknown.push(name),
            _ => {}
        }
    }
    Ok(databases)
}

/// Disarms all NOSPACE alarms; returns the names of their members.
async fn disarm(connection: &Connection) -> Result<Vec<String>> {
    let alarms = maintenance::list_alarms(connection).await?.alarms;
    let listed = cluster::list_members(connection, Listing::Local).await?.members;
    let mut names = Vec::new();
    for alarm in
        alarms.iter().filter(|alarm| AlarmKind::of_number(alarm.alarm) == AlarmKind::NoSpace)
    {
        maintenance::disarm_alarm(connection, alarm).await?;
        names.push(match listed.iter().find(|member| member.id == alarm.member_id) {
            Some(member) => naming::short_name(member),
            None => format!("{:x}", alarm.member_id),
        });
    }
    Ok(names)
}
