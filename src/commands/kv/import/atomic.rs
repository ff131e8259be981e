//! `import --atomic`: sends the changes as one transaction.

use etcdtool_client::Result;
use etcdtool_keys::import::atomic::Transaction;
use etcdtool_keys::import::{ImportOptions, ImportPreview};

use super::ImportArgs;
use super::write::Written;
use crate::commands::kv::shared::import_report::report_problems;
use crate::commands::kv::shared::undo_log::start_undo_log;
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn commit(
    args: &ImportArgs,
    options: &ImportOptions,
    transaction: Transaction,
    preview: ImportPreview,
    cx: &Context,
    printer: &mut Printer,
) -> Result<()> {
    let undo = start_undo_log(args.undo.as_deref(), cx).await?;
    let mut stats = preview.stats;
    let (connection, timeout) = (cx.endless_connection(), cx.command_timeout());
    let committed = transaction.commit(&connection, timeout, options, undo, &mut stats).await;
    let is_done = committed.inspect_err(|_| report_problems(&stats, cx))?;
    if is_done {
        stats.removed_leases = preview.lease_changes.removed;
    }
    let written = Written {
        formats: preview.formats,
        pruned_prefix: options.prune.clone(),
        is_whole: true,
        is_confirmed: options.confirmed_at.is_some(),
        is_stopped: !is_done,
        ..Written::default()
    };
    written.report(Ok(()), &stats, args, cx, printer)
}
