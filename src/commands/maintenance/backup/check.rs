//! `backup check`: reads backups completely.

use std::collections::HashSet;

use clap::Args;
use etcdtool_backups::Address;
use etcdtool_backups::catalog::{Backup, Catalog, Location, Verdict};
use etcdtool_backups::changes::Changes;
use etcdtool_backups::snapshot::Snapshot;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::Form;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::{Error, Result};

use super::SelectionArgs;
use super::output::BackupCheckOutput;
use crate::commands::maintenance::snapshot::check::{BootOptions, check_file};
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool backup check /var/backups/etcd
  etcdtool backup check /var/backups/etcd --all
  etcdtool backup check /var/backups/etcd --boot
  etcdtool backup check s3://backups/etcd --identity key.txt

Checks each snapshot as 'snapshot check' does. With --boot, etcd runs on a restored copy in a
temporary directory until all keys have been read from it. Exit code 6 if there is a problem, or
no snapshot. LOCATION can also be one snapshot, or end with a name that 'backup list' prints. Without
--identity FILE, only the checksum of an encrypted snapshot can be verified, and the exit code is
not 0.

After 'backup follow', each checked snapshot must match the previous snapshot plus the changes in
between. Any later changes are read in full.";

/// The maximum number of attempts, if another job keeps removing the backups that are being
/// checked.
const MAX_REPEATS: usize = 5;

/// Check the newest backup of each cluster for damage
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CheckArgs {
    #[command(flatten)]
    selection: SelectionArgs,
    /// Check all backups, not only the newest
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    boot: BootOptions,
}

pub(super) async fn run(args: &CheckArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupCheckOutput>()?;
    for _ in 0..MAX_REPEATS {
        if let Some(outcome) = Box::pin(check_location(args, cx, printer)).await? {
            return Ok(outcome);
        }
    }
    Err(Error::failed("the backups were removed faster than they could be checked")
        .hint("configure the other job to keep more backups"))
}

/// Checks the selected backups once. Returns `None` if another job replaced all backups of a
/// cluster during the check.
async fn check_location(
    args: &CheckArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Option<Outcome>> {
    let address = &args.selection.location;
    let mut whole = None;
    let (location, mut backups) = match split_snapshot(address, cx) {
        None => {
            let catalog = whole.insert(args.selection.catalog(cx)?);
            (catalog.location().clone(), catalog.backups().to_vec())
        }
        Some((directory, file)) => {
            let location = Location::new(&directory, &cx.storage())?;
            let Some(backup) = Catalog::backup_of(&location, file)? else {
                // No backup's JSON record describes this file, so check it as a plain snapshot.
                let snapshot = Snapshot::new(address, &cx.storage());
                let checked = check_file(&snapshot, None, None, &args.boot, cx).await?;
                printer.print(&checked)?;
                return Outcome::unless(checked.failure()).map(Some);
            };
            (location, vec![backup])
        }
    };

    backups.retain(|it| !it.is_piped);
    if !args.all {
        retain_newest(&mut backups);
    }

    // Collect the errors, so that one uncheckable backup (encrypted for an older key, say) does not
    // stop the other checks.
    let mut unchecked = Vec::new();
    for backup in &mut backups {
        match check(backup, &location, args, cx).await {
            Ok(()) => {}
            Err(error) if error.is_signal() => return Err(error),
            Err(error) => unchecked.push((backup.name, error)),
        }
    }

    if let Some(catalog) = &whole {
        let has_failed = |it: &&Backup| {
            it.problem.is_some() || unchecked.iter().any(|(name, _)| *name == it.name)
        };
        for name in catalog.removed_since(backups.iter().filter(has_failed)) {
            cx.reporter().status(&format!("{name} was removed during the check"));
            backups.retain(|it| it.name != name);
            unchecked.retain(|(other, _)| *other != name);
            if backups.iter().all(|it| it.name.cluster != name.cluster) {
                return Ok(None);
            }
        }
    }

    if backups.is_empty() {
        let directory = address.to_string();
        let message = format!("{directory} has no snapshot");
        let create = Suggestion::on_cluster("backup create").operand(directory);
        return Err(Error::new(Kind::Unhealthy, message).hint(message!(
            "`{}` saves one; with --pipe, snapshots are stored elsewhere",
            create
        )));
    }

    let mut is_good = true;
    for backup in backups.iter().filter(|it| !it.may_be_good()) {
        let is_newer_and_good = |it: &Backup| {
            it.name.cluster == backup.name.cluster && it.name > backup.name && it.problem.is_none()
        };
        // An unconfirmed backup is intact, so it fails the check only until a good one follows it.
        if backup.is_only_unconfirmed() && backups.iter().any(is_newer_and_good) {
            continue;
        }
        if let Some(problem) = &backup.problem
            && backup.is_leftover(&backups)
        {
            cx.reporter().warn_always(&format!(
                "{} is incomplete, and a newer backup replaces it: {problem}",
                backup.name
            ));
        } else {
            is_good = false;
        }
    }

    if let Some(catalog) = &whole {
        for cluster in catalog.clusters() {
            let own: Vec<_> =
                backups.iter().filter(|it| it.name.cluster == cluster).cloned().collect();
            let Some(name) = own.last().map(|newest| newest.name) else { continue };
            // Skip the changes if the newest snapshot could not be checked: they would fail for the
            // same reason, such as a missing key.
            if unchecked.iter().any(|(other, _)| *other == name) {
                continue;
            }
            match Changes::check(catalog, cluster, &own, &cx.storage()) {
                Ok(problems) => {
                    is_good &= problems.is_empty();
                    for problem in &problems {
                        cx.reporter().warn_always(problem);
                    }
                }
                Err(error) => unchecked.push((name, error.about("checking the changes"))),
            }
        }
    }

    let fatal = if is_good { unchecked.pop() } else { None };
    for (name, error) in &unchecked {
        cx.reporter().warn_always(&format!("{name} was not checked: {}", error.reason()));
    }
    if let Some((_, error)) = fatal {
        return Err(error);
    }
    let failure = (!is_good).then_some(Kind::Unhealthy);
    printer.print(&BackupCheckOutput { ok: is_good, list: backups.into() })?;
    Outcome::unless(failure).map(Some)
}

/// Keeps each cluster's newest good backup and all newer ones, because a backup with a problem may
/// have a wrong time. `backups` is sorted oldest first.
fn retain_newest(backups: &mut Vec<Backup>) {
    let mut clusters_with_good = HashSet::new();
    backups.reverse();
    backups.retain(|backup| {
        let has_newer_good = clusters_with_good.contains(&backup.name.cluster);
        if backup.problem.is_none() {
            clusters_with_good.insert(backup.name.cluster);
        }
        !has_newer_good
    });
    backups.reverse();
}

/// Splits the address into directory and file name, if it refers to a single snapshot rather than a
/// backup location.
fn split_snapshot<'a>(address: &'a Address, cx: &Context) -> Option<(Address, &'a str)> {
    let (directory, name) = address.split()?;
    let has_form = |form: &Form| name.ends_with(&format!(".db{}", form.suffix()));
    let is_named = address.backup_name().is_some();
    let is_one = match cx.storage().bucket(address).ok()? {
        None => address.as_written().is_file() || (is_named && !address.as_written().exists()),
        Some(_) if Form::ALL.iter().any(has_form) => true,
        // An object at this address need not be a snapshot: some programs create an empty object
        // for a folder, and an object can share its name with a prefix that holds backups.
        Some(object) => {
            (is_named || matches!(object.size(), Ok(Some(1..))))
                && !Location::Bucket(Box::new(object)).has_backups()
        }
    };
    is_one.then_some((directory, name))
}

/// Checks one backup, updates `backup` with the verdict, and records the verdict in the store. An
/// error means that there is no verdict.
async fn check(
    backup: &mut Backup,
    location: &Location,
    args: &CheckArgs,
    cx: &Context,
) -> Result<()> {
    if let Some(error) = &backup.failure {
        return Err(error.clone());
    }
    if backup.problem.is_some() && !location.files()?.contains_key(&backup.file()) {
        return Ok(());
    }

    let snapshot = backup.snapshot(location, &cx.storage());
    let checked = check_file(&snapshot, None, None, &args.boot, cx).await;
    let verdict = match checked.map_err(|error| backup.explain(error, location)) {
        Ok(checked) if checked.failure().is_none() => {
            let message = format!("{}: {}", backup.name, checked.verdict());
            cx.reporter().status(&message);
            Verdict::Good { has_corrupt_alarm: snapshot.has_corrupt_alarm() }
        }
        Ok(checked) => Verdict::Damaged(checked.verdict()),
        Err(error) if error.kind() == Kind::Unhealthy => Verdict::Damaged(error.to_string()),
        Err(error) => return Err(error),
    };

    // Don't record a failure with --boot, because the installed etcd may be at fault rather than
    // the backup.
    if matches!(verdict, Verdict::Good { .. }) || !args.boot.is_given() {
        backup.record(&verdict, location, cx.reporter());
    }
    backup.apply(&verdict);
    Ok(())
}
