//! `defrag`: returns unused space of the databases to the disk.

mod conditions;
pub mod data_dir;
pub(super) mod leadership;
pub mod output;
pub(super) mod sequence;

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use etcd_client::proto::PbStatusResponse;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::golang::{duration, humanize};
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::defragmentation::{DefragTarget, DefragTargets, OtherRuns};
use etcdtool_cluster::health::risks_of_defragmenting;

use self::conditions::Conditions;
use self::leadership::HandoverOptions;
use self::output::DefragOutput;
use self::sequence::{ProgressLine, Sequence};
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool defrag --cluster --dry-run
  etcdtool defrag --cluster
  etcdtool defrag --cluster --move-leader=false
  etcdtool defrag --cluster --if-free 20%    # for cron jobs
  etcdtool defrag --cluster --if-size 80%    # only near the quota
  etcdtool defrag --endpoints 10.0.0.1:2379 --timeout 1m
  etcdtool defrag --data-dir /var/lib/etcd   # of a stopped member

A member keeps voting while it defragments, but does not serve clients. So members are
defragmented one at a time, the leader last, and each has to be healthy before and after. There is
no time limit, because the server continues even without the client: after a lost connection, the
command waits until the member serves reads again. After a failure, remaining members are skipped.

The leader renews all leases, so it first hands over the leadership if a lease could expire.
Prefer --cluster to one run per member, which can move the leadership each time. A new leader
restarts the TTL of every lease, and a handover can drop the writes that are in flight. A member's
own clients wait while it defragments, whatever its role, and so do their renewals.";

/// A defragmentation that frees less than this share of the databases has freed little.
const LITTLE_PERCENT: i64 = 10;

/// Defragment members, one at a time
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct DefragArgs {
    /// Defragment all members of the cluster instead of --endpoints
    #[arg(long)]
    pub(crate) cluster: bool,
    #[command(flatten)]
    conditions: Conditions,
    #[command(flatten)]
    handover: HandoverOptions,
    /// Show the order of the members and how much space each could free
    #[arg(long)]
    dry_run: bool,
    /// Continue with the other members after a failure
    #[arg(long)]
    keep_going: bool,
    /// Stop after a member that takes longer than DURATION
    #[arg(long, value_name = "DURATION", value_parser = duration::argument)]
    timeout: Option<Duration>,
    /// Defragment the data directory of a stopped member
    #[arg(
        long,
        value_name = "DIR",
        conflicts_with_all = ["cluster", "if_free", "if_size", "move_leader", "dry_run", "keep_going", "timeout"]
    )]
    data_dir: Option<PathBuf>,
}

impl DefragArgs {
    /// Whether the command works without a cluster.
    pub fn is_local(&self) -> bool {
        self.data_dir.is_some()
    }
}

pub async fn run(args: &DefragArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if let Some(data_dir) = &args.data_dir {
        return data_dir::run(data_dir, printer).await;
    }

    let progress = if printer.is_terminal() && matches!(printer.format(), Format::Ours(_)) {
        ProgressLine::Temporary
    } else {
        ProgressLine::Permanent
    };
    let is_for_person = printer.audience().is_person();
    let mut show = printer.series::<DefragOutput>()?;
    args.conditions.warn_of_missing_unit(cx);

    let connector = cx.connector();
    let mut other_runs;
    let mut targets;
    if args.cluster {
        other_runs = OtherRuns::in_cluster(connector, &[]).await;
        targets = other_runs.when_idle(async || DefragTargets::of_cluster(connector).await).await?;
    } else {
        other_runs = OtherRuns::at_endpoints(connector);
        targets = other_runs.when_idle(async || DefragTargets::of_endpoints(connector).await).await;
    }
    other_runs.narrow_to(&targets.members);
    mention_learners(&targets, cx);
    if targets.members.is_empty() && targets.failed.is_empty() {
        let error = Error::failed("all endpoints are learners: none was defragmented");
        return Err(error.hint("promote the learner, or stop it and use --data-dir on its machine"));
    }

    let is_denied = targets.failed.iter().all(|(_, error)| error.kind() == Kind::Refused);
    let problem = if is_denied {
        "a member denied access".to_owned()
    } else {
        let silent = targets.failed.iter().filter(|(_, error)| error.kind() != Kind::Refused);
        let names = Vec::from_iter(silent.map(|(name, _)| name.as_str())).join(", ");
        format!("no response from {names}")
    };
    let consequence = if args.dry_run { "" } else { ": none was defragmented" };
    let failure = no_answer(&targets, &format!("{problem}{consequence}"));
    let has_response = !targets.members.is_empty();

    targets.members = args.conditions.select(targets.members, cx).await?;
    warn_of_faults(&targets.members, cx);

    if args.dry_run {
        for target in targets.members {
            args.handover.preview(&target, &other_runs, cx).await?;
            show.next(&DefragOutput::planned(target))?;
        }
        show.end()?;
        return failure.map_or(Ok(Outcome::DONE), Err);
    }

    if !args.keep_going
        && let Some(error) = failure
    {
        // If no member responds, --keep-going would not help, so prefer the connection error's own
        // hint.
        if !has_response
            && let Some(hint) = targets.failed.iter().find_map(|(_, it)| it.hint_message())
        {
            return Err(error.hint(hint));
        }
        let hint = "a member keeps voting while it defragments, but its clients need another member; --keep-going defragments the members that respond";
        return Err(error.hint(hint));
    }

    if !targets.members.is_empty() {
        cx.connection().confirm("defragmenting").await?;
    }
    let sequence = Sequence {
        keeps_going: args.keep_going,
        timeout: args.timeout,
        progress,
        handover: args.handover,
        has_changed: false,
    };
    let mut sizes = Sizes::default();
    let report = |target: DefragTarget, done: Result<PbStatusResponse>, took| {
        if let Ok(after) = &done {
            sizes.add(&target.status, after);
        }
        show.next(&DefragOutput::done(target, done, took))
    };
    let result = sequence.run(targets, &other_runs, async |_| Ok(()), report, cx).await;
    show.end()?;
    result?;

    if is_for_person && sizes.has_freed_little() {
        cx.reporter().status(&message!(
            "little space was freed; if old revisions fill the database, `{}` previews a compaction, which drops the history",
            Suggestion::on_cluster("space reclaim --dry-run")
        ));
    }
    Ok(Outcome::DONE)
}

/// The total size of the defragmented databases, in bytes.
#[derive(Default)]
struct Sizes {
    before: i64,
    after: i64,
}

impl Sizes {
    fn add(&mut self, before: &PbStatusResponse, after: &PbStatusResponse) {
        self.before = self.before.saturating_add(before.db_size);
        self.after = self.after.saturating_add(after.db_size);
    }

    /// False if no member was defragmented.
    fn has_freed_little(&self) -> bool {
        self.before.saturating_sub(self.after) < self.before / 100 * LITTLE_PERCENT
    }
}

pub(in crate::commands) fn mention_learners(targets: &DefragTargets, cx: &Context) {
    for learner in &targets.learners {
        cx.reporter().status(&format!("skipping {learner}: a learner can't be defragmented"));
    }
}

/// Warns if a member runs an etcd version that is known to lose data when it defragments.
pub(in crate::commands) fn warn_of_faults(members: &[DefragTarget], cx: &Context) {
    let versions = members.iter().map(|it| it.status.version.as_str());
    for risk in risks_of_defragmenting(versions) {
        cx.reporter().warn(&risk);
    }
}

/// The error for members that didn't respond, if there are any.
pub(in crate::commands) fn no_answer(targets: &DefragTargets, message: &str) -> Option<Error> {
    if targets.failed.is_empty() {
        return None;
    }
    let mut errors = targets.failed.iter().map(|(_, error)| error);
    let kind = if !targets.members.is_empty() {
        Kind::Unhealthy
    } else if errors.any(|error| error.kind() == Kind::Refused) {
        Kind::Refused
    } else {
        Kind::Unreachable
    };
    Some(targets.failed.iter().fold(Error::new(kind, message), add))
}

/// Adds a member's error to `error` as a cause.
fn add(error: Error, (name, other): &(String, Error)) -> Error {
    match other.causes() {
        [] => error.cause(Stage::Connect, Some(name.clone()), other.message()).because(other),
        _ => error.because(other),
    }
}

fn with_cause_and_hint(error: Error, original: &Error) -> Error {
    let error = error.because(original);
    match original.hint_message() {
        Some(hint) => error.hint(hint),
        None => error,
    }
}

fn space(status: &PbStatusResponse) -> String {
    let size = humanize::bytes(status.db_size);
    let used = humanize::bytes(status.db_size_in_use);
    format!("{size}, of which {used} are in use")
}
