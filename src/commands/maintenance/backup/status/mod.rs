//! `backup status`: checks that the newest backup is recent, for monitoring.

pub mod output;
mod periods;

use std::collections::BTreeSet;
use std::time::Duration;

use clap::Args;
use etcdtool_backups::changes::{ChangeListing, Changes};
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, time};

use self::output::{BackupStatusOutput, NewestBackup};
use self::periods::SavedChanges;
use super::SelectionArgs;
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{OutputChoice, positive};

const EXAMPLES: &str = "\
Examples:
  etcdtool backup status /var/backups/etcd
  etcdtool backup status /var/backups/etcd --max-age 2h
  etcdtool backup status /var/backups/etcd -o json | jq .clusters
  etcdtool backup status /var/backups/etcd -o metrics > etcd-backup.prom

Exit code 6 if a cluster has no good backup that is recent enough. A good backup was complete and
checked, and has not changed since then. If there are several clusters, each needs one. It also
fails if the newest backup was taken during a CORRUPT alarm and not confirmed by a majority.

After 'backup follow', it shows the periods in which any second can be restored. The exit code is
also 6 if the last period ended more than --max-lag ago, or if newer changes cannot be restored.
Without --max-lag, the changes are ignored once 'backup create' has taken over.";

/// Check that the newest backup is recent, for monitoring
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct StatusArgs {
    #[command(flatten)]
    selection: SelectionArgs,
    /// Maximum age of the newest good backup
    #[arg(long, value_name = "DURATION", default_value = "26h", value_parser = positive)]
    max_age: Duration,
    /// Maximum age of the newest changes from `backup follow` [default: 10m]
    #[arg(long, value_name = "DURATION", value_parser = positive)]
    max_lag: Option<Duration>,
}

pub(super) async fn run(args: &StatusArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupStatusOutput>()?;
    report(args, cx, printer).await.inspect_err(|error| {
        // Print the metrics even after an error, because an empty file would not trigger an alert.
        if !error.is_silent() && printer.format() == Format::Ours(OutputChoice::Metrics) {
            let _ = printer.print(&BackupStatusOutput::new(args.max_age, Vec::new()));
        }
    })
}

async fn report(args: &StatusArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let selection = args.selection.of_named_cluster(cx).await?;
    let catalog = selection.catalog(cx)?;
    let mut backups = catalog.backups().to_vec();
    // `NewestBackup::new` expects the newest backup first.
    backups.reverse();
    let clusters: BTreeSet<_> =
        backups.iter().map(|backup| backup.name.cluster).chain(selection.cluster).collect();
    let listing = ChangeListing::of(&catalog)?;
    let newest = |cluster| {
        let own: Vec<_> = backups.iter().filter(|it| it.name.cluster == cluster).collect();
        if let Some(warning) = own.first().and_then(|newest| newest.alarm_warning()) {
            cx.reporter().warn(&warning);
        }

        let changes = Changes::new(&listing, catalog.backups(), cluster);
        let status = changes.status(time::now(), args.max_lag);
        if let Some(warning) = status.as_ref().and_then(|status| status.warning.as_ref()) {
            cx.reporter().warn(warning);
        }
        NewestBackup::new(cluster, &own, args.max_age, status.map(SavedChanges::from))
    };
    let clusters = clusters.into_iter().map(newest).collect();
    let status = BackupStatusOutput::new(args.max_age, clusters);
    let failure = (!status.ok).then_some(Kind::Unhealthy);
    printer.print(&status)?;
    // Print the notes on stderr, because scripts compare the lines on stdout.
    for line in status.notes().chain(status.checks(catalog.location())) {
        cx.reporter().status(&line);
    }
    if let Some(problems) = catalog.problems() {
        cx.reporter().warn(&problems);
    }
    Outcome::unless(failure)
}
