//! `import --atomic`: compares the files with the cluster, and sends the changes as one
//! transaction.

use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_keys::import::{ImportOptions, atomic};
use tokio::sync::watch;

use super::ImportArgs;
use super::confirm::ask;
use super::dry_run::preview;
use super::prepare::Prepared;
use super::report::report_problems;
use super::source::{ImportSource, total_keys};
use super::write::{Written, start_undo_log};
use crate::commands::kv::shared::kubernetes;
use crate::commands::kv::shared::stoppable::run_until_signal;
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    args: &ImportArgs,
    plan: &ImportOptions,
    sources: &[ImportSource],
    prepared: &Prepared,
    cx: &Context,
    printer: &mut Printer,
    stopper: watch::Sender<bool>,
) -> Result<Outcome> {
    let Prepared { inspected, stale, .. } = prepared;
    prepared.refuse(args, cx)?;
    let total = total_keys(sources, inspected);
    let (mut preview, ended) =
        preview(args, plan, sources, total, cx, &stopper.subscribe()).await?;
    ended?;
    sources.iter().try_for_each(ImportSource::check_unchanged)?;
    report_problems(&preview.failed, cx);
    kubernetes::refuse(&preview.broken_objects, args.force, cx)?;
    let transaction = atomic::plan(std::mem::take(&mut preview.changes), stale, &preview.failed)?;

    let is_confirmed = ask(args, plan, &preview, stale, cx).await?.is_some();
    let connection = cx.endless_connection();
    connection.confirm("importing").await?;

    let write = async {
        let undo = start_undo_log(args.undo.as_deref(), cx).await?;
        let mut tally = preview.failed;
        let timeout = cx.command_timeout();
        let committed = transaction.commit(&connection, timeout, plan, undo, &mut tally).await;
        let is_done = committed.inspect_err(|_| report_problems(&tally, cx))?;
        if is_done {
            tally.unchanged = preview.equal;
            tally.skipped = preview.skipped;
            tally.removed_leases = preview.lease_changes.removed;
        }
        let written = Written {
            formats: preview.formats,
            pruned_prefix: plan.prune.clone(),
            is_whole: true,
            is_confirmed,
            is_stopped: !is_done,
            ..Written::default()
        };
        written.report(Ok(()), &tally, args, cx, printer)
    };
    run_until_signal(Box::pin(write), stopper, cx).await
}
