//! `import --dry-run`: compares the files with the cluster.

use etcdtool_client::Result;
use etcdtool_client::base::{MAX_LISTED_KEYS, Outcome};
use etcdtool_keys::bulk::Stop;
use etcdtool_keys::import::{ImportOptions, ImportPreview, Importer, LeaseMode, WriteIf, atomic};

use super::cluster::check_cluster;
use super::output::ImportDryRunOutput;
use super::prepare::Prepared;
use super::report::{
    check_end, check_exit_code, check_leased, check_tally, most_severe, report_problems,
    warn_left_out, warn_removed_leases,
};
use super::source::{Check, ImportSource, progress, total_keys};
use super::{ImportArgs, parts};
use crate::commands::kv::shared::{expiry, kubernetes};
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    args: &ImportArgs,
    plan: &ImportOptions,
    sources: &[ImportSource],
    prepared: &Prepared,
    cx: &Context,
    printer: &mut Printer,
    stop: &Stop,
) -> Result<Outcome> {
    let Prepared { inspected, stale, .. } = prepared;
    let total = total_keys(sources, inspected);
    let (mut preview, ended) = preview(args, plan, sources, total, cx, stop).await?;
    if args.atomic || preview.failed.allows_pruning() {
        preview.pruned = stale.len() as u64;
        let first = stale.iter().take(MAX_LISTED_KEYS);
        preview.first_pruned = first.map(|it| it.key().to_vec()).collect();
    }

    report_problems(&preview.failed, cx);
    announce(args, plan, &preview, cx).await;
    printer.print(&ImportDryRunOutput::new(&preview, matches!(plan.leases, LeaseMode::New(_))))?;

    ended?;
    prepared.refuse(args, cx)?;
    kubernetes::refuse(&preview.broken_objects, args.force, cx)?;
    if args.atomic {
        for warning in atomic::plan(preview.changes, stale, &preview.failed)?.size_warnings() {
            cx.reporter().warn(&warning);
        }
    }
    most_severe(check_tally(&preview.failed), check_leased(&preview.failed.leased, cx), cx)?;
    check_exit_code(args, preview.new + preview.changed + preview.pruned)
}

/// Reports the effects that the counts do not show, in a preview or before the prompt.
pub(super) async fn announce(
    args: &ImportArgs,
    plan: &ImportOptions,
    preview: &ImportPreview,
    cx: &Context,
) {
    warn_removed_leases(&preview.lease_changes.removed, cx);
    expiry::report_expiring(&preview.lease_changes, cx);
    let effect = "keys with a missing lease would not be written; --lease-ttl creates it";
    expiry::warn_of_missing(preview.needed_leases.clone(), effect, cx).await;
    warn_left_out(args, &preview.failed, &preview.formats, cx);
    if args.prune && !args.atomic && !preview.failed.allows_pruning() {
        cx.reporter().warn("--prune would delete nothing, because not all keys can be written");
    }

    let shared = &preview.shared_keys.keys;
    if shared.count > 0 {
        let winner = match plan.write_if {
            WriteIf::Always | WriteIf::Different => "the later file",
            // The first write makes the condition of the next one fail.
            WriteIf::Absent => "the earlier file",
            WriteIf::Unchanged if plan.is_atomic => "the later file",
            WriteIf::Unchanged => "the first file that changes a key",
        };
        cx.reporter().status(&format!("note: several files have {shared}: {winner} wins"));
    }
}

/// Compares the files with the cluster. Also returns the first error that cut a file short.
pub(super) async fn preview(
    args: &ImportArgs,
    plan: &ImportOptions,
    sources: &[ImportSource],
    total: Option<u64>,
    cx: &Context,
    stop: &Stop,
) -> Result<(ImportPreview, Result<()>)> {
    let connection = cx.endless_connection();
    let mut stop = stop.clone();
    let progress = progress("comparing", total, cx);
    let mut importer = Importer::new(connection, cx.command_timeout(), plan.clone(), None);
    let mut preview = ImportPreview::default();
    let mut ended = Ok(());
    for source in sources {
        let Some(mut feed) = source.open(Check::NotDone, cx, &mut stop).await? else {
            break;
        };
        // A stream was not inspected in advance, so take its header from the opened feed.
        if source.is_stream() {
            let headers = Vec::from_iter(feed.header().cloned());
            parts::check_missing(args, &headers, cx)?;
            check_cluster(plan, &headers, cx).await?;
        }

        importer.begin_file(source.label());
        importer.preview(&mut feed, &mut stop, &progress, &mut preview).await?;
        source.report_warnings_of_stream(&feed, cx);
        ended = ended.and(check_end(args, &source.name(), importer.file_error()));
    }
    preview.failed = importer.stats().clone();
    Ok((preview, ended))
}
