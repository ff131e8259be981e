//! `import --dry-run`: shows the comparison, and exits as the run would.

use etcdtool_client::Result;
use etcdtool_client::base::{MAX_LISTED_KEYS, Outcome};
use etcdtool_keys::import::{ImportOptions, ImportPreview, LeaseMode, WriteIf};

use super::ImportArgs;
use super::atomic::Atomic;
use super::output::ImportDryRunOutput;
use super::prepare::Prepared;
use super::report::{
    check_exit_code, check_leased, most_severe, warn_left_out, warn_removed_leases,
};
use super::source::ImportSource;
use crate::commands::kv::shared::expiry;
use crate::commands::kv::shared::import_report::{check_stats, report_problems};
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) fn show(
    args: &ImportArgs,
    options: &ImportOptions,
    Prepared { stale, .. }: &Prepared,
    preview: &mut ImportPreview,
    cx: &Context,
    printer: &mut Printer,
) -> Result<()> {
    if args.atomic || preview.stats.allows_pruning() {
        preview.pruned = stale.len() as u64;
        let first = stale.iter().take(MAX_LISTED_KEYS);
        preview.first_pruned = first.map(|it| it.key().to_vec()).collect();
    }
    report_problems(&preview.stats, cx);
    announce(args, options, preview, cx);
    let replaces_leases = matches!(options.leases, LeaseMode::New(_));
    printer.print(&ImportDryRunOutput::new(preview, replaces_leases, args.values))
}

/// The result that the run would have after its writes.
pub(super) fn verdict(
    args: &ImportArgs,
    preview: &ImportPreview,
    atomic: Option<&Atomic>,
    sources: &[ImportSource],
    cx: &Context,
) -> Result<Outcome> {
    for warning in atomic.iter().flat_map(|it| it.transaction.size_warnings()) {
        cx.reporter().warn(&warning);
    }
    let stats = &preview.stats;
    most_severe(check_stats(stats, true), check_leased(&stats.leased, cx), cx)?;
    sources.iter().try_for_each(ImportSource::check_complete)?;
    check_exit_code(args, preview.new + preview.changed + preview.pruned)
}

/// Reports the effects that the counts do not show, in a preview or before the prompt.
pub(super) fn announce(
    args: &ImportArgs,
    options: &ImportOptions,
    preview: &ImportPreview,
    cx: &Context,
) {
    warn_removed_leases(&preview.lease_changes.removed, cx);
    expiry::report_expiring(&preview.lease_changes, cx);
    warn_left_out(args, &preview.stats, &preview.formats, cx);
    if args.prune && !args.atomic && !preview.stats.allows_pruning() {
        cx.reporter().warn("--prune would delete nothing, because not all keys can be written");
    }

    let shared = &preview.shared_keys.keys;
    if shared.count > 0 {
        let winner = match options.write_if {
            WriteIf::Always | WriteIf::Different => "the later file",
            WriteIf::Absent => "the earlier file",
            WriteIf::Unchanged if options.is_atomic => "the later file",
            WriteIf::Unchanged => "the first file that changes a key",
        };
        cx.reporter().status(&format!("note: several files contain {shared}: {winner} wins"));
    }
}
