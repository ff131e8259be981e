//! `import --atomic`: sends the changes as one transaction.

use etcdtool_client::Result;
use etcdtool_keys::import::atomic::{self, Transaction};
use etcdtool_keys::import::{ImportOptions, ImportPreview, ImportStats};
use etcdtool_keys::records::RecordFormat;
use etcdtool_keys::{CountedKeys, KeyChange};

use super::ImportArgs;
use super::write::Written;
use crate::commands::kv::shared::import_report::report_problems;
use crate::commands::kv::shared::undo_log::start_undo_log;
use crate::output::Printer;
use crate::settings::context::Context;

/// The transaction, and what the comparison has found for the report.
pub(super) struct Atomic {
    pub(super) transaction: Transaction,
    stats: ImportStats,
    removed_leases: CountedKeys,
    formats: Vec<RecordFormat>,
}

impl Atomic {
    /// Takes the changes out of the preview, and adds the deletions of the `stale` keys.
    pub(super) fn plan(preview: &mut ImportPreview, stale: &[KeyChange]) -> Result<Self> {
        Ok(Self {
            transaction: atomic::plan(std::mem::take(&mut preview.changes), stale, &preview.stats)?,
            stats: preview.stats.clone(),
            removed_leases: preview.lease_changes.removed.clone(),
            formats: preview.formats.clone(),
        })
    }

    pub(super) async fn commit(
        self,
        args: &ImportArgs,
        options: &ImportOptions,
        cx: &Context,
        printer: &mut Printer,
    ) -> Result<()> {
        let undo = start_undo_log(args.undo.as_deref(), cx).await?;
        let mut stats = self.stats;
        let (connection, timeout) = (cx.endless_connection(), cx.command_timeout());
        let committed =
            self.transaction.commit(&connection, timeout, options, undo, &mut stats).await;
        let is_done = committed.inspect_err(|_| report_problems(&stats, cx))?;
        if is_done {
            stats.removed_leases = self.removed_leases;
        }
        let written = Written {
            formats: self.formats,
            pruned_prefix: options.prune.clone(),
            is_whole: true,
            is_confirmed: options.confirmed_at.is_some(),
            is_stopped: !is_done,
            ..Written::default()
        };
        written.report(Ok(()), &stats, args, cx, printer)
    }
}
