//! `backup restore`: `snapshot restore` with the newest good backup.

use clap::Args;

use super::SelectionArgs;
use crate::backups::catalog::{Backup, Verdict};
use crate::backups::changes::{Changes, Route, Target};
use crate::base::error::{Error, Kind, Result};
use crate::base::{Outcome, shell_word, time};
use crate::commands::maintenance::snapshot::restore::{RestoreOptions, restore};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::revision;

const EXAMPLES: &str = "\
Examples:
  etcdtool backup restore /var/backups/etcd --data-dir /var/lib/etcd
  etcdtool backup restore s3://backups/etcd --identity key.txt \\
    --data-dir /var/lib/etcd
  etcdtool backup restore s3://backups/etcd --at 'yesterday 14:00'
  # Show what to run on each machine of a cluster
  etcdtool backup restore s3://backups/etcd --data-dir /var/lib/etcd \\
    --members m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380

The options and the output are those of 'snapshot restore'. Exit code 4 if there
is no good backup, and 6 if the chosen one turns out to be damaged. An
encrypted backup needs --identity FILE.

With the changes of 'backup follow', it restores the latest saved state, or that
of --at or --rev. Exit code 4 if that is in a gap.";

/// Make the data directories of a new cluster from the newest good backup
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RestoreArgs {
    #[command(flatten)]
    selection: SelectionArgs,
    /// Restore the last saved state before TIME, in UTC by default
    #[arg(long, value_name = "TIME", value_parser = time::parse)]
    at: Option<i64>,
    /// Restore REVISION, with the changes of `backup follow`
    #[arg(long, value_name = "REVISION", value_parser = revision, conflicts_with = "at")]
    rev: Option<i64>,
    /// Use the changes up to the file with this ID, as a hint names it
    #[arg(long, value_name = "ID", value_parser = file_id)]
    last_file: Option<u64>,
    #[command(flatten)]
    options: RestoreOptions,
}

/// Half of etcd's default quota. A larger database with appended changes is compacted.
const MAX_SIZE: u64 = 1 << 30;

fn file_id(text: &str) -> std::result::Result<u64, String> {
    u64::from_str_radix(text, 16).map_err(|_| "expected an ID in hex".to_owned())
}

pub(super) async fn run(
    args: &RestoreArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let catalog = args.selection.catalog_until(args.at, cx)?;
    let timeline = catalog.restorable(args.at)?;
    let choice = timeline.last_before(None);
    catalog.check_newer(choice.as_ref().map(|it| it.chosen.name), args.at)?;
    let is_chosen = |it: &&Backup| {
        choice
            .as_ref()
            .is_some_and(|choice| choice.chosen.name == it.name)
    };
    let backup = catalog.backups().iter().find(is_chosen);
    let (choice, backup) = choice.zip(backup).ok_or_else(|| nothing_to_restore(args))?;
    let (name, reporter) = (choice.chosen.name, cx.reporter());
    let changes = Changes::read(&catalog, name.cluster)?;
    let target = Target {
        at: args.at,
        revision: args.rev.filter(|it| *it > 0),
        file: args.last_file,
    };
    let route = changes.route(target)?;
    let skipped = catalog.skipped(name, args.at).into_iter();
    for warning in skipped.chain(catalog.archived_cluster(name.cluster)) {
        reporter.warn_always(&warning);
    }
    let is_latest = target.at.or(target.revision).is_none() && target.file.is_none();
    if let Some(loss) = changes.loss(&catalog).filter(|_| is_latest) {
        reporter.warn_always(&loss);
    }
    if let Some(before) = choice.last_before_restore()
        && target.revision.is_none()
        && target.file.is_none()
    {
        let flag = match changes.last_file_after(before.name) {
            Some(file) => format!("--last-file {:016x}", file.id),
            None => format!("--at {}", before.name.timestamp()),
        };
        reporter.warn_always(&format!(
            "the cluster was restored or has started empty before this backup; {flag} selects the last one before that"
        ));
    }
    if let Some(route) = route {
        return restore_changes(args, &route, cx, printer).await;
    }
    // The names do not show whether the snapshot is older than the last changes, or of a restored cluster.
    if let Some(file) = changes.last_file_after(name)
        && is_latest
        && file.last > choice.chosen.revision
    {
        reporter.warn_always(&format!(
            "the saved changes reach revision {}, and the newest snapshot only {}: unless the cluster was restored before that snapshot, --last-file {:016x} selects a later state",
            file.last, choice.chosen.revision, file.id
        ));
    }
    let requested = args.at.map(time::date_and_time);
    let requested = requested.map(|it| format!("; the requested time is {it}"));
    reporter.status(&format!(
        "using the backup of {}{}",
        name.timestamp(),
        requested.unwrap_or_default()
    ));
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
    // An older backup has less data, so the user decides.
    Err(match choice.previous() {
        Some(previous) => {
            let time = previous.name.timestamp();
            error.hint(format!("--at {time} selects the backup before this one"))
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
    args.options.check_early(printer)?;
    let snapshot = route.open(MAX_SIZE, &cx.storage())?;
    // All machines must get the same state, although the follower continues.
    let mut command = ["backup", "restore"].map(str::to_owned).to_vec();
    command.push(args.selection.location.to_string());
    let flags = [
        ("--cluster-id", Some(format!("{:x}", route.end.cluster))),
        ("--last-file", Some(format!("{:016x}", route.end.id))),
        ("--at", args.at.map(time::date_and_time)),
        ("--rev", args.rev.map(|it| it.to_string())),
    ];
    command.extend(
        flags
            .into_iter()
            .filter_map(|(flag, value)| Some([flag.to_owned(), value?]))
            .flatten(),
    );
    restore(&snapshot, Some(&command), &args.options, cx, printer).await
}

fn nothing_to_restore(args: &RestoreArgs) -> Error {
    let location = args.selection.location.to_string();
    let before = args.at.map(time::date_and_time);
    let before = before.map(|time| format!(" from before {time}"));
    let message = format!(
        "{location} has no good backup{}",
        before.unwrap_or_default()
    );
    let location = shell_word(&location);
    Error::new(Kind::NotFound, message).hint(format!(
        "`etcdtool backup list {location}` shows what it has; 'snapshot restore' takes any single snapshot"
    ))
}
