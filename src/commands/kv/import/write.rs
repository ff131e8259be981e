//! Writes the keys of the files.

use std::path::Path;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::{Error, Result};
use etcdtool_keys::bulk::Stop;
use etcdtool_keys::import::prune::plan::check_limit;
use etcdtool_keys::import::{ImportOptions, Importer, UndoLog, WriteIf};
use tokio::sync::watch;

use super::cluster::{check_cluster, cluster_id};
use super::confirm::confirm;
use super::output::ImportOutput;
use super::prepare::Prepared;
use super::report::{
    check_end, check_tally, report_formats, report_problems, warn_left_out, warn_removed_leases,
};
use super::source::{Check, ImportSource, progress, total_keys};
use super::{ImportArgs, parts, prune};
use crate::commands::kv::shared::OVERWRITE_HINT;
use crate::commands::kv::shared::stoppable::{report_interruption, run_until_signal};
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    args: &ImportArgs,
    mut plan: ImportOptions,
    sources: &[ImportSource],
    prepared: Prepared,
    cx: &Context,
    printer: &mut Printer,
    stopper: watch::Sender<bool>,
) -> Result<Outcome> {
    let stop = stopper.subscribe();
    check_limit(&prepared.stale, args.max_deletes)?;
    plan.confirmed_at = confirm(args, &plan, sources, &prepared, cx, &stop).await?;
    cx.endless_connection().confirm("importing").await?;
    let work = write(args, plan, sources, prepared, cx, printer, stop);
    run_until_signal(Box::pin(work), stopper, cx).await
}

async fn write(
    args: &ImportArgs,
    plan: ImportOptions,
    sources: &[ImportSource],
    Prepared { inspected, stale, mut lacks_parts }: Prepared,
    cx: &Context,
    printer: &mut Printer,
    mut stop: Stop,
) -> Result<()> {
    let Some(source) = sources.first() else {
        return Ok(());
    };
    let Some(first) = source.open(Check::Done, cx, &mut stop).await? else {
        return Ok(());
    };

    let total = total_keys(sources, &inspected).map(|keys| keys + stale.len() as u64);
    // A stream was not inspected in advance, so take its header from the opened feed.
    if source.is_stream() {
        let headers = Vec::from_iter(first.header().cloned());
        lacks_parts = parts::warn_missing(&headers, cx);
        check_cluster(&plan, &headers, cx).await?;
    }

    let undo = start_undo_log(args.undo.as_deref(), cx).await?;
    let progress = progress("importing", total, cx);
    let connection = cx.endless_connection();
    let pruned_prefix = if args.undo.is_none() { plan.prune.clone() } else { None };
    let is_confirmed = plan.confirmed_at.is_some();
    let is_guarded_by_prompt = is_confirmed && plan.write_if != WriteIf::Unchanged;
    let mut importer = Importer::new(connection, cx.command_timeout(), plan, undo);

    let mut first = Some(first);
    let mut formats = Vec::new();
    let mut is_whole = true;
    let mut has_kept_later_write = false;
    // The outer error aborts the import. The inner one means that a file is broken; the keys before
    // that point are written.
    let written: Result<Result<()>> = async {
        for source in sources {
            let feed = match first.take() {
                Some(feed) => Some(feed),
                None => source.open(Check::Done, cx, &mut stop).await?,
            };
            let Some(mut feed) = feed else {
                break;
            };

            importer.begin_file(source.label());
            formats.push(feed.format());
            importer.run(&mut feed, &mut stop, &progress).await?;
            source.report_warnings_of_stream(&feed, cx);
            let broken = importer.file_error();
            let ended = check_end(args, &source.name(), broken).and(source.check_unchanged());
            is_whole &= broken.is_none() && ended.is_ok();
            if ended.is_err() {
                return Ok(ended);
            }
        }

        has_kept_later_write = is_guarded_by_prompt && importer.stats().conflicts > 0;
        if stale.is_empty() || *stop.borrow() {
            return Ok(Ok(()));
        }
        // Prune only if all keys were written, because an unwritten key may be the replacement for
        // a stale one.
        if check_tally(importer.stats()).is_ok() {
            Box::pin(importer.prune(stale, &mut stop, &progress)).await?;
        } else {
            cx.reporter().warn_always("nothing was deleted, because not all keys were written");
        }
        Ok(Ok(()))
    }
    .await;
    drop(progress);

    let is_stopped = *stop.borrow();
    let tally = importer.stats().clone();
    report_problems(&tally, cx);
    // If the user was asked, the warnings were already shown before the prompt.
    if !is_confirmed {
        warn_removed_leases(&tally.removed_leases, cx);
    }
    if tally.has_unchecked_leases && tally.written > 0 {
        cx.reporter().warn("leases could not be checked, because a read was refused: overwritten keys may have lost their lease");
    }
    if let Some(prefix) = pruned_prefix {
        prune::report_undo(&prefix, &tally, cx);
    }

    let ended = match written {
        Ok(ended) => ended,
        // After a signal the writer stops waiting for the cluster, so report the interruption
        // instead of this error.
        Err(error) if is_stopped && error.kind() == Kind::Unreachable => Ok(()),
        Err(error) => return Err(error.after_writing(tally.written)),
    };

    if !is_stopped && !is_confirmed {
        warn_left_out(args, &tally, &formats, cx);
    }
    if args.reading.format.is_none() {
        report_formats(&formats, cx);
    }
    printer.print(&ImportOutput {
        restored: None,
        is_complete: !is_stopped && is_whole && !lacks_parts,
        tally: tally.clone(),
        formats,
        warnings: cx.reporter().warnings(),
    })?;

    if is_stopped {
        let (keys, done) = match tally.unchanged + tally.skipped {
            0 => (tally.written, "written"),
            others => (tally.written + others, "written or skipped"),
        };
        report_interruption(keys, total, done, cx);
        return Ok(());
    }
    ended?;
    match check_tally(&tally) {
        Err(error) if has_kept_later_write && error.kind() == Kind::ConditionNotMet => {
            Err(error.hint(OVERWRITE_HINT))
        }
        checked => checked,
    }
}

pub(in crate::commands::kv) async fn start_undo_log(
    path: Option<&Path>,
    cx: &Context,
) -> Result<Option<UndoLog>> {
    let Some(path) = path else {
        return Ok(None);
    };
    if path == Path::new("-") {
        return Err(Error::usage("--undo needs a file, not standard output"));
    }
    let cluster_id = cluster_id(&cx.connection()).await?;
    let log = UndoLog::open(path, cluster_id)?;
    if log.earlier > 0 {
        let path = path.display();
        let writes = counted(log.earlier, "earlier write", "earlier writes");
        let message = format!("appending to {path}: importing it also undoes {writes}");
        cx.reporter().status(&message);
    }
    Ok(Some(log))
}
