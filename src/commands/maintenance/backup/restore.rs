//! `backup restore`: `snapshot restore` with the newest good backup.

use clap::Args;

use super::SelectionArgs;
use crate::backups::catalog::{Backup, Verdict};
use crate::base::error::{Error, Kind, Result};
use crate::base::{Outcome, shell_word, time};
use crate::commands::maintenance::snapshot::restore::{RestoreOptions, restore};
use crate::output::Printer;
use crate::settings::context::Context;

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
encrypted backup needs --identity FILE.";

/// Make the data directories of a new cluster from the newest good backup
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RestoreArgs {
    #[command(flatten)]
    selection: SelectionArgs,
    /// Use the last good backup before TIME, in UTC by default
    #[arg(long, value_name = "TIME", value_parser = time::parse)]
    at: Option<i64>,
    #[command(flatten)]
    options: RestoreOptions,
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
    let skipped = catalog.skipped(name, args.at).into_iter();
    for warning in skipped.chain(catalog.archived_cluster(name.cluster)) {
        reporter.warn_always(&warning);
    }
    if let Some(before) = choice.last_before_restore() {
        reporter.warn_always(&format!(
            "the cluster was restored or has started empty before this backup; --at {} selects the last one before that",
            before.name.timestamp()
        ));
    }
    reporter.status(&format!("using the backup of {}", name.timestamp()));
    let snapshot = backup.snapshot(catalog.location(), &cx.storage());
    let error = match restore(&snapshot, &args.options, cx, printer).await {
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
