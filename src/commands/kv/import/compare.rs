//! Compares the files with the cluster, for `--dry-run`, `--atomic`, the prompt and the checks.

use std::collections::BTreeSet;

use etcdtool_client::Result;
use etcdtool_keys::import::{ImportOptions, ImportPreview, Importer, Inspected, WriteIf};
use etcdtool_keys::kubernetes::has_objects;
use tokio_util::sync::CancellationToken;

use super::cluster::check_cluster;
use super::prepare::Prepared;
use super::report::check_end;
use super::source::{Check, ImportSource, progress, total_keys};
use super::{ImportArgs, parts};
use crate::settings::context::Context;

pub(super) struct Preview {
    pub(super) keys: ImportPreview,
    /// The first error that has cut a file short.
    pub(super) ended: Result<()>,
}

/// A plain import compares nothing, because that would double its time and need the permission to
/// read. A stream can be read only once.
pub(super) async fn needs_preview(
    args: &ImportArgs,
    options: &ImportOptions,
    sources: &[ImportSource],
    prepared: &Prepared,
    cx: &Context,
) -> bool {
    if args.atomic {
        return true;
    }
    if options.write_if == WriteIf::Absent || sources.iter().any(ImportSource::is_stream) {
        return false;
    }
    cx.must_ask(args.guard) || may_break_objects(&prepared.inspected, cx).await
}

/// Whether the import writes non-Kubernetes data into a folder that holds Kubernetes objects.
async fn may_break_objects(inspected: &[Inspected], cx: &Context) -> bool {
    let folders: BTreeSet<_> = inspected.iter().flat_map(|file| &file.suspicious_folders).collect();
    for folder in folders {
        match has_objects(&cx.endless_connection(), folder).await {
            Ok(true) => return true,
            Ok(false) => {}
            Err(error) => {
                let whether = "the import replaces Kubernetes objects with other data";
                cx.reporter().warn_of_failed_check(whether, &error);
            }
        }
    }
    false
}

pub(super) async fn compare(
    args: &ImportArgs,
    options: &ImportOptions,
    sources: &[ImportSource],
    prepared: &Prepared,
    cx: &Context,
    stop: &CancellationToken,
) -> Result<Preview> {
    let connection = cx.endless_connection();
    let progress = progress("comparing", total_keys(sources, &prepared.inspected), cx);
    let mut importer = Importer::new(connection, cx.command_timeout(), options.clone(), None);
    let mut preview = ImportPreview::default();
    let mut ended = Ok(());
    for source in sources {
        let Some(mut feed) = source.open(Check::NotDone, cx, stop).await? else {
            break;
        };
        // A stream was not inspected in advance, so take its header from the opened feed.
        if source.is_stream() {
            let headers = Vec::from_iter(feed.header().cloned());
            parts::check_missing(args, &headers, cx)?;
            check_cluster(options, &headers, cx).await?;
        }

        importer.begin_file(source.label());
        importer.preview(&mut feed, stop, &progress, &mut preview).await?;
        source.report_warnings_of_stream(&feed, cx);
        source.check_prefix_of_stream(args, &feed, importer.stats(), cx)?;
        ended = ended.and(check_end(args, &source.name(), importer.file_error()));
    }
    preview.stats = importer.stats().clone();
    Ok(Preview { keys: preview, ended })
}
