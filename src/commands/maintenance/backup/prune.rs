//! `backup prune`, and the retention options that it shares with `backup create`.

use std::collections::BTreeSet;
use std::time::Duration;

use clap::Args;
use etcdtool_backups::catalog::{
    Catalog, Location, PrunePlan, PruneStep, RetentionPolicy, Verdict,
};
use etcdtool_backups::changes::{ChangeFolder, ChangeListing};
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::{Error, Result};

use super::SelectionArgs;
use super::output::BackupPruneOutput;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, positive};

const EXAMPLES: &str = "\
Examples:
  etcdtool backup prune /var/backups/etcd --keep-daily 7 --dry-run
  etcdtool backup prune /var/backups/etcd \\
    --keep-hourly 24 --keep-daily 7 --keep-weekly 4

A backup is kept if one of the options applies to it, as in restic. Periods are in UTC, and those
without a backup do not count. Each cluster is pruned separately. The newest good backup is always
kept, and so are damaged ones, which 'backup list' shows. A backup is removed only after a newer
one has been read in full and verified. The options also apply to archived backups, and to the
leftovers of interrupted jobs. The command fails if a backup cannot be read from the store.";

/// Give up after this many failed removals, because each failure uses up all its retries.
const MAX_FAILED_REMOVALS: usize = 5;

/// Remove old backups
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct PruneArgs {
    #[command(flatten)]
    selection: SelectionArgs,
    #[command(flatten)]
    guard: GuardOptions,
    #[command(flatten)]
    keep: KeepOptions,
}

#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Retention")]
pub(super) struct KeepOptions {
    /// Keep the newest N backups
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
    keep_last: u32,
    /// Keep the newest backup of each of the last N hours
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
    keep_hourly: u32,
    /// Keep the newest backup of each of the last N days
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
    keep_daily: u32,
    /// Keep the newest backup of each of the last N weeks
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
    keep_weekly: u32,
    /// Keep the newest backup of each of the last N months
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
    keep_monthly: u32,
    /// Keep the newest backup of each of the last N years
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
    keep_yearly: u32,
    /// Keep all backups made within DURATION before the newest one
    #[arg(long, value_name = "DURATION", value_parser = positive)]
    keep_within: Option<Duration>,
    /// Keep changes from `backup follow` only for the last DURATION
    #[arg(long, value_name = "DURATION", value_parser = positive)]
    keep_changes: Option<Duration>,
}

impl KeepOptions {
    pub(super) fn policy(&self) -> RetentionPolicy {
        let mut policy = RetentionPolicy {
            last: self.keep_last,
            hourly: self.keep_hourly,
            daily: self.keep_daily,
            weekly: self.keep_weekly,
            monthly: self.keep_monthly,
            yearly: self.keep_yearly,
            within: self.keep_within,
            changes: self.keep_changes,
        };
        // --keep-changes on its own must not remove any snapshot, so keep them all.
        if policy.is_empty() && self.keep_changes.is_some() {
            policy.last = u32::MAX;
        }
        policy
    }
}

pub(super) async fn run(args: &PruneArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupPruneOutput>()?;
    let policy = args.keep.policy();
    if policy.is_empty() {
        let message = "the policy is empty: it would keep only the newest backup";
        return Err(Error::usage(message).hint(
            "add an option such as --keep-daily 7, or --keep-last 1 to keep only one backup",
        ));
    }

    let catalog = args.selection.of_named_cluster(cx).await?.catalog(cx)?;
    let plan = verified_plan(args, &policy, &catalog, cx)?;
    let reporter = cx.reporter();
    if let Some(warning) = plan.warning(catalog.location()) {
        reporter.warn_always(&warning);
    }
    if let Some(problems) = plan.problems(&catalog) {
        reporter.warn_always(&problems);
    }

    let old = plan.removed().count();
    let changes = plan.changes.len();
    let files = counted(changes, "change file", "change files");
    if !args.guard.dry_run && old + changes > 0 {
        if cx.must_ask(args.guard) {
            for backup in plan.removed() {
                reporter.line(&format!("  {}", backup.name));
            }
            let count = counted(old, "backup", "backups");
            let more = if changes > 0 { format!(", and {files}") } else { String::new() };
            cx.agree(&format!("Remove {count} out of {}{more}?", plan.backups.len()))?;
        }
        remove(&plan, catalog.location())?;
    }

    if changes > 0 {
        let action = if args.guard.dry_run { "would remove" } else { "removed" };
        reporter.status(&format!("{action} {files}"));
    }
    let judged = plan.check_judged();
    printer.print(&BackupPruneOutput::new(args.guard.dry_run, plan.backups, changes))?;
    judged?;
    Ok(Outcome::DONE)
}

/// Builds the prune plan, verifying each backup that the policy needs verified first.
fn verified_plan(
    args: &PruneArgs,
    policy: &RetentionPolicy,
    catalog: &Catalog,
    cx: &Context,
) -> Result<PrunePlan> {
    let location = catalog.location();
    let listing = ChangeListing::of(catalog)?;
    let mut backups = catalog.backups().to_vec();
    let mut verified = BTreeSet::new();
    loop {
        let name = match policy.prune(&backups, &verified, &listing) {
            PruneStep::Verify(name) => name,
            PruneStep::Remove(plan) => return Ok(plan),
        };
        for backup in backups.iter_mut().filter(|backup| backup.name == name) {
            let verdict = backup.verify(location, &cx.storage())?;
            if let Verdict::Damaged(damage) = &verdict {
                let warning = format!("{name} does not count as a good backup: {damage}");
                cx.reporter().warn_always(&warning);
            }
            if !args.guard.dry_run {
                backup.record(&verdict, location, cx.reporter());
            }
            backup.apply(&verdict);
        }
        verified.insert(name);
    }
}

/// Carries out a prune plan. If one backup cannot be removed, for example because it is locked, the
/// others still are.
pub(super) fn remove(plan: &PrunePlan, location: &Location) -> Result<()> {
    for backup in plan.unrecorded() {
        location.record_timeline(backup).map_err(|error| {
            error.about(&format!(
                "no backup was removed, because a restore of the cluster must first be recorded in the JSON file of {}",
                backup.name
            ))
        })?;
    }
    let changes_removed = ChangeFolder::of(location).remove(&plan.changes);
    let errors: Vec<_> = plan
        .removed()
        .filter_map(|backup| location.remove(backup).err())
        .take(MAX_FAILED_REMOVALS)
        .collect();
    match errors.into_iter().next() {
        Some(error) => Err(error),
        None => changes_removed,
    }
}
