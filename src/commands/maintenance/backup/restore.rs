//! `backup restore`: `snapshot restore` with the newest good backup.

use clap::Args;
use etcdtool_backups::catalog::{BackupName, Verdict};
use etcdtool_backups::changes::{
    ChangeListing, Changes, ChosenBackup, Damage, Route, RouteTarget, Selection,
};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::typed_time::TypedTime;
use etcdtool_client::base::{Outcome, Suggestion, message, time};
use etcdtool_client::{Error, Result};

use super::SelectionArgs;
use crate::commands::maintenance::snapshot::restore::{RestoreOptions, restore};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, file_id, revision};

const EXAMPLES: &str = "\
Examples:
  etcdtool backup restore /var/backups/etcd --data-dir /var/lib/etcd
  etcdtool backup restore s3://backups/etcd --identity key.txt \\
    --data-dir /var/lib/etcd --in-place
  etcdtool backup restore s3://backups/etcd --at 'yesterday 14:00 UTC'
  # Show what to run on each machine of a cluster
  etcdtool backup restore s3://backups/etcd --data-dir /var/lib/etcd \\
    --members m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380

Options and output are the same as for 'snapshot restore'. Exit code 4 if there
is no good backup, 5 if you must choose between clusters or timelines, and 6 if
the chosen backup is damaged. An encrypted backup needs --identity FILE.

If 'backup follow' has saved changes, it restores the latest saved state, or the
state at --at or --rev. Exit code 4 if that is in a gap.";

/// Create a new cluster's data directories from the newest good backup
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RestoreArgs {
    #[command(flatten)]
    selection: SelectionArgs,
    /// Restore the last saved state before TIME
    ///
    /// Unless this machine is in UTC, a time of day needs a time zone, for example '14:02 UTC',
    /// '14:02 local' or 14:02+01:00. You can also pass the name of a backup to select it.
    #[arg(long, value_name = "TIME", value_parser = TypedTime::parse)]
    at: Option<TypedTime>,
    /// Restore REVISION, using the changes from `backup follow`
    #[arg(long, value_name = "REVISION", value_parser = revision, conflicts_with = "at")]
    rev: Option<i64>,
    /// Use changes up to the file with this ID, as shown in a hint
    #[arg(long, value_name = "ID", value_parser = file_id)]
    last_file: Option<u64>,
    /// Don't ask about a TIME in the future, or a date without a zone
    #[arg(short, long)]
    yes: bool,
    #[command(flatten)]
    options: RestoreOptions,
}

impl RestoreArgs {
    fn at(&self) -> Option<i64> {
        self.at.as_ref().map(|it| it.seconds)
    }

    /// Warns if the user probably meant a different time, and asks for confirmation on a terminal.
    fn confirm_time(&self, cx: &Context) -> Result<()> {
        let Some(at) = &self.at else {
            return Ok(());
        };
        let Some(warning) = &at.warning else {
            return Ok(());
        };
        cx.reporter().warn_always(warning);
        if cx.must_ask(GuardOptions { yes: self.yes, dry_run: false }) {
            let state = if at.is_in_future() {
                "the newest state".to_owned()
            } else {
                format!("the state as of {}", time::date_and_time(at.seconds))
            };
            cx.agree(&format!("Restore {state}?"))?;
        }
        Ok(())
    }
}

/// A database with appended changes is compacted if it exceeds this size, which is half of etcd's
/// default quota.
const MAX_SIZE: u64 = 1 << 30;

pub(super) async fn run(
    args: &RestoreArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let has_target = args.at.is_some() || args.rev.is_some() || args.last_file.is_some();
    if !has_target && let Some(snapshot) = args.selection.named_snapshot(cx) {
        return restore(&snapshot, None, &args.options, cx, printer).await;
    }

    // The name of a backup has its cluster's ID, so no cluster needs to be asked.
    let named = args.at.as_ref().and_then(BackupName::of_time);
    let named_cluster =
        if named.is_none() { args.selection.named_cluster(cx).await? } else { None };

    args.confirm_time(cx)?;
    let catalog = args.selection.all_until(args.at(), cx)?;
    if let Some(named_cluster) = named_cluster {
        catalog.require_only_cluster(named_cluster.id, args.at())?;
    }
    let cluster = catalog.selected_cluster(args.selection.cluster, named)?;
    let listing = ChangeListing::of(&catalog)?;
    let all = catalog.with_restores_in(&listing);
    let catalog = all.clone().of_cluster(cluster);
    let chosen = match named {
        Some(name) => ChosenBackup::named(&catalog, name)?,
        None => ChosenBackup::of(&catalog, args.at())?.ok_or_else(|| nothing_to_restore(args))?,
    };
    let backup = chosen.backup;
    let name = chosen.backup.name;
    let reporter = cx.reporter();

    let target = RouteTarget {
        at: args.at(),
        revision: args.rev.filter(|it| *it > 0),
        file: args.last_file,
        backup: named,
        since: None,
    };
    let plan = chosen.plan(&Changes::new(&listing, catalog.backups(), name.cluster), target)?;

    if let Some(refusal) = plan.refusal {
        refusal.unless_forced(args.options.force, reporter)?;
    }
    for warning in &plan.warnings {
        reporter.warn_always(warning);
    }
    let read = plan.route.as_ref().map_or(name, |route| route.base.name);
    // An unconfirmed backup is in no timeline, so the description would claim an unknown one.
    if !backup.is_only_unconfirmed() {
        for line in all.describe_timelines(&listing, Some(read), Selection::Restore) {
            reporter.status(&line);
        }
    }
    if let Some(route) = plan.route {
        return restore_changes(args, &route, cx, printer).await;
    }

    let mut status = format!("using the backup of {}", name.timestamp());
    if let Some(at) = args.at() {
        status += &format!("; the requested time is {}", time::date_and_time(at));
    }
    reporter.status(&status);
    let snapshot = backup.snapshot(catalog.location(), &cx.storage());
    let error = match restore(&snapshot, None, &args.options, cx, printer).await {
        Err(error) => backup.explain(error, catalog.location()),
        restored => return restored,
    };

    if error.kind() != Kind::Unhealthy {
        return Err(error);
    }
    let verdict = Verdict::Damaged(error.reason());
    backup.record(&verdict, catalog.location(), reporter);
    // Don't fall back to an older backup automatically: it has less data, so the user must decide.
    Err(match chosen.previous {
        Some(previous) => {
            let time = previous.timestamp();
            error.hint(format!("use --at {time} to restore the previous backup"))
        }
        None => error,
    })
}

async fn restore_changes(
    args: &RestoreArgs,
    route: &Route,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    args.options.check_early(cx.reporter(), printer)?;
    let snapshot = route.open(MAX_SIZE, Damage::Record, &cx.storage())?;
    // Pin the last file in the printed command, so that all machines restore the same state while
    // `backup follow` keeps running.
    let mut command =
        vec!["backup".to_owned(), "restore".to_owned(), args.selection.location.to_string()];
    command.extend(["--cluster-id".to_owned(), format!("{:x}", route.end.cluster)]);
    command.extend(["--last-file".to_owned(), format!("{:016x}", route.end.id)]);
    if let Some(at) = args.at() {
        command.extend(["--at".to_owned(), time::date_and_time(at)]);
    }
    if let Some(revision) = args.rev {
        command.extend(["--rev".to_owned(), revision.to_string()]);
    }
    restore(&snapshot, Some(&command), &args.options, cx, printer).await
}

fn nothing_to_restore(args: &RestoreArgs) -> Error {
    let location = args.selection.location.to_string();
    let mut message = format!("{location} has no good backup");
    if let Some(cluster) = args.selection.cluster {
        message += &format!(" of cluster {cluster:x}");
    }
    if let Some(at) = args.at() {
        message += &format!(" from before {}", time::date_and_time(at));
    }
    let list = Suggestion::local("backup list").operand(location);
    Error::new(Kind::NotFound, message).hint(message!(
        "`{}` lists its backups; 'snapshot restore' accepts any single snapshot",
        list
    ))
}
