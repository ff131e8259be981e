//! `import --dry-run`: compares the files with the cluster.

use etcdtool_client::Result;
use etcdtool_client::base::MAX_LISTED_KEYS;
use etcdtool_keys::bulk::Stop;
use etcdtool_keys::import::prune::plan::check_limit;
use etcdtool_keys::import::{ImportOptions, ImportPreview, Importer};

use super::cluster::check_cluster;
use super::output::ImportDryRunOutput;
use super::report::{check_end, check_tally, report_problems, warn_left_out, warn_removed_leases};
use super::source::{Check, ImportSource, overridden, progress, total_keys};
use super::{ImportArgs, parts, prune};
use crate::commands::kv::shared::kubernetes;
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    args: &ImportArgs,
    plan: &ImportOptions,
    sources: &[ImportSource],
    cx: &Context,
    printer: &mut Printer,
    stop: &Stop,
) -> Result<()> {
    printer.check::<ImportDryRunOutput<'_>>()?;

    let mut inspected = Vec::new();
    for source in sources {
        if let Some(file) = source.inspect(plan, cx, stop).await? {
            // With --prune, check the file first, because the keys on unreadable lines would be
            // listed as deleted.
            if args.prune {
                source.check(args, plan, &file, cx)?;
            }
            inspected.push(file);
        }
    }

    let plan = &ImportOptions { overridden: overridden(&mut inspected), ..plan.clone() };
    let headers = parts::headers(&inspected);
    parts::check(&headers)?;
    let stale = prune::find(plan, &inspected, cx).await?;
    parts::warn_missing(&headers, cx);
    check_cluster(plan, &headers, cx).await?;

    let total = total_keys(sources, &inspected);
    let (mut preview, ended) = preview(args, plan, sources, total, cx, stop).await?;
    preview.pruned = stale.len() as u64;
    preview.first_pruned = stale.iter().take(MAX_LISTED_KEYS).map(|it| it.key().to_vec()).collect();

    report_problems(&preview.failed, cx);
    kubernetes::warn(&preview.broken_objects, cx);
    warn_removed_leases(&preview.removed_leases, cx);
    warn_left_out(args, &preview.failed, &preview.formats, cx);
    printer.print(&ImportDryRunOutput(&preview))?;

    ended?;
    check_limit(&stale, args.max_deletes)?;
    check_tally(&preview.failed)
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
        importer.begin_file(source.label());
        importer.preview(&mut feed, &mut stop, &progress, &mut preview).await?;
        source.report_warnings_of_stream(&feed, cx);
        ended = ended.and(check_end(args, &source.name(), importer.file_error()));
    }
    preview.failed = importer.stats().clone();
    Ok((preview, ended))
}
