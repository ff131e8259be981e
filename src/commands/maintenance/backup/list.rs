//! `backup list`

use clap::Args;
use etcdtool_backups::catalog::Backup;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use super::output::BackupListOutput;
use super::{SelectionArgs, mention_foreign};
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool backup list /var/backups/etcd
  etcdtool backup list s3://backups/etcd
  etcdtool backup list /var/backups/etcd -o jsonl | jq -r .name

Snapshots not made by 'backup create' are only mentioned on stderr.";

/// List the backups in a directory or a bucket
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ListArgs {
    #[command(flatten)]
    selection: SelectionArgs,
}

pub(super) fn run(args: &ListArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupListOutput>()?;
    let catalog = args.selection.catalog(cx)?;
    if !catalog.backups().is_empty() {
        mention_foreign(&catalog, cx);
    }
    printer.print(&BackupListOutput::from(catalog.backups().to_vec()))?;
    for warning in catalog.backups().iter().filter_map(Backup::alarm_warning) {
        cx.reporter().warn(&warning);
    }

    // Fail if a store error other than a refusal kept a backup from being read, because its details
    // in the list are incomplete.
    catalog.check_answered()?;
    Ok(Outcome::DONE)
}
