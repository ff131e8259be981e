//! `backup prune`, and the options for retention that `backup create` has as well.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use clap::Args;

use super::SelectionArgs;
use super::output::BackupPruneOutput;
use crate::backups::catalog::{
    Backup, BackupName, Kept, Location, RetentionPolicy, UNCHECKED, Verdict,
};
use crate::backups::changes::{ChangeFile, ChangeFolder, Changes};
use crate::base::error::{Error, Result};
use crate::base::{Outcome, Reporter, counted};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, positive};

const EXAMPLES: &str = "\
Examples:
  etcdtool backup prune /var/backups/etcd --keep-daily 7 --dry-run
  etcdtool backup prune /var/backups/etcd \\
    --keep-hourly 24 --keep-daily 7 --keep-weekly 4

A backup is kept if one of the options applies to it, as in restic. Periods are in UTC, and those
without a backup do not count. Each cluster has its own backups. The newest good backup is always
kept, and so are backups with a problem, which 'backup list' shows. A backup is removed only after
a newer one has been verified, which reads all of that one.";

/// The number of failed removals after which no more are tried, since each failure takes all its retries.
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
    /// Keep the changes of `backup follow` only for the last DURATION
    #[arg(long, value_name = "DURATION", value_parser = positive)]
    pub(super) keep_changes: Option<Duration>,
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
        };
        // Alone, the limit for changes removes no snapshot.
        if policy.is_empty() && self.keep_changes.is_some() {
            policy.last = u32::MAX;
        }
        policy
    }
}

pub(super) fn run(args: &PruneArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupPruneOutput>()?;
    let policy = args.keep.policy();
    if policy.is_empty() {
        let message = "the policy is empty: it would keep only the newest backup";
        return Err(
            Error::usage(message).hint("for example --keep-daily 7; --keep-last 1 keeps one")
        );
    }
    let catalog = args.selection.catalog(cx)?;
    let (location, backups) = (catalog.location(), catalog.backups().to_vec());
    let mut backups = verified_plan(args, &policy, location, backups, cx)?;
    let changes = Changes::retain(&catalog, &mut backups, args.keep.keep_changes)?;
    let files = counted(changes.len(), "file", "files");
    warn_of_unchecked(&backups, cx.reporter());
    if let Some(problems) = catalog.problems() {
        cx.reporter().warn(&problems);
    }
    let old = removable(&backups);
    let has_old = !old.is_empty() || !changes.is_empty();
    if !args.guard.dry_run && has_old {
        if cx.must_ask(args.guard) {
            for Backup { name, .. } in &old {
                cx.reporter().line(&format!("  {name}"));
            }
            let count = counted(old.len(), "backup", "backups");
            let more = (!changes.is_empty()).then(|| format!(", and {files} of changes"));
            let more = more.unwrap_or_default();
            cx.agree(&format!("Remove {count} of {}{more}?", backups.len()))?;
        }
        remove_all(&backups, &old, &changes, location)?;
    }
    if !changes.is_empty() {
        let action = if args.guard.dry_run {
            "would remove"
        } else {
            "removed"
        };
        cx.reporter()
            .status(&format!("{action} {files} of changes"));
    }
    printer.print(&BackupPruneOutput::new(
        args.guard.dry_run,
        backups,
        changes.len(),
    ))?;
    Ok(Outcome::DONE)
}

/// Applies the policy until each backup that it removes has a newer one that is intact: that may have decayed since it was made.
fn verified_plan(
    args: &PruneArgs,
    policy: &RetentionPolicy,
    location: &Location,
    mut backups: Vec<Backup>,
    cx: &Context,
) -> Result<Vec<Kept>> {
    let mut verified = BTreeSet::new();
    // The verification also checks the pages of the backups of earlier releases.
    let as_checked = |backup: &Backup| Backup {
        checked: Some(0),
        ..backup.clone()
    };
    loop {
        let if_checked = policy.apply(backups.iter().map(as_checked).collect());
        let plan = policy.apply(backups.clone());
        let unverified = successors(&if_checked)
            .chain(successors(&plan))
            .find(|name| !verified.contains(name));
        let Some(backup) = backups.iter_mut().find(|it| Some(it.name) == unverified) else {
            return Ok(plan);
        };
        let verdict = backup.verify(location, &cx.storage())?;
        if let Verdict::Damaged(damage) = &verdict {
            let warning = format!("{} does not count as a good backup: {damage}", backup.name);
            cx.reporter().warn_always(&warning);
        }
        if !args.guard.dry_run {
            backup.record(&verdict, location, cx.reporter());
        }
        backup.apply(&verdict);
        verified.insert(backup.name);
    }
}

/// For each snapshot that the plan removes, the next good one of its cluster that it keeps.
fn successors(plan: &[Kept]) -> impl Iterator<Item = BackupName> {
    let mut next = HashMap::new();
    let good = plan
        .iter()
        .rev()
        .filter(|it| it.backup.problem.is_none() && !it.backup.is_piped);
    good.filter_map(move |Kept { backup, reasons }| {
        if reasons.is_empty() {
            return next.get(&backup.name.cluster).copied();
        }
        next.insert(backup.name.cluster, backup.name);
        None
    })
}

pub(super) fn removable(backups: &[Kept]) -> Vec<Backup> {
    let old = backups.iter().filter(|it| it.reasons.is_empty());
    old.map(|it| it.backup.clone()).collect()
}

pub(super) fn warn_of_unchecked(plan: &[Kept], reporter: &Reporter) {
    let count = plan.iter().filter(|it| it.reasons == [UNCHECKED]).count();
    if count > 0 {
        let backups = counted(count, "backup", "backups");
        reporter.warn_always(&format!(
            "keeping {backups} beyond the policy, because an earlier release has not checked the pages of the next one; `etcdtool backup check` with --all does that"
        ));
    }
}

/// Removes these backups of a plan, and these changes. If one cannot be removed, such as a locked one, the others still are.
pub(super) fn remove_all(
    plan: &[Kept],
    old: &[Backup],
    changes: &[ChangeFile],
    location: &Location,
) -> Result<()> {
    // The removed backups may be the only ones that show a restore of the cluster.
    for Kept { backup, reasons } in plan.iter().filter(|_| !old.is_empty()) {
        if backup.problem.is_none() && !reasons.is_empty() {
            location.record_history(backup).map_err(|error| {
                error.about(&format!(
                    "no backup was removed, since the JSON file of {} must first record a restore of the cluster",
                    backup.name
                ))
            })?;
        }
    }
    let failure = ChangeFolder::of(location).remove(changes).err();
    let errors = old.iter().filter_map(|it| location.remove(it).err());
    let errors = Vec::from_iter(errors.take(MAX_FAILED_REMOVALS));
    errors.into_iter().next().or(failure).map_or(Ok(()), Err)
}
