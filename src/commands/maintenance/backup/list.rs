//! `backup list`

use clap::Args;

use super::SelectionArgs;
use super::output::BackupListOutput;
use crate::base::Outcome;
use crate::base::error::Result;
use crate::output::Printer;

const EXAMPLES: &str = "\
Examples:
  etcdtool backup list /var/backups/etcd
  etcdtool backup list /var/backups/etcd -o jsonl | jq -r .name

Files that 'backup create' has not made are ignored.";

/// List the backups in a directory
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ListArgs {
    #[command(flatten)]
    selection: SelectionArgs,
}

pub(super) fn run(args: &ListArgs, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<BackupListOutput>()?;
    printer.print(&BackupListOutput::from(args.selection.backups()?))?;
    Ok(Outcome::DONE)
}
