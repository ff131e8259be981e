//! `import` of an undo file.

use std::path::Path;

use etcdtool_client::Result;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_keys::undo::file::UndoFile;
use etcdtool_keys::undo::writer::Revert;
use tokio_util::sync::CancellationToken;

use super::ImportArgs;
use super::report::{check_exit_code, check_late_copy, most_severe};
use super::source::progress;
use crate::commands::kv::shared::expiry;
use crate::commands::kv::shared::import_output::ImportOutput;
use crate::commands::kv::shared::import_report::report_restored;
use crate::commands::kv::shared::import_summary::RestoredKeys;
use crate::commands::kv::shared::stoppable::run_until_signal;
use crate::commands::kv::shared::undo_log::cluster_id;
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    args: &ImportArgs,
    path: &Path,
    cx: &Context,
    printer: &mut Printer,
    stop: &CancellationToken,
) -> Result<Outcome> {
    printer.check::<ImportOutput>()?;
    let file = UndoFile::open(path)?;
    file.check_cluster(cluster_id(&cx.connection()).await?)?;
    if file.is_cut() {
        let path = path.display();
        cx.reporter().warn_always(&format!(
            "the last line of {path} is incomplete and was skipped: if the file was truncated, some writes are not undone"
        ));
    }
    if !args.guard.dry_run {
        // Ask first, because the undo deletes the keys that the import created.
        if cx.must_ask(args.guard) {
            let writes = counted(file.lines(), "write", "writes");
            cx.agree(&format!("Undo {writes} from an import?"))?;
        }
        cx.endless_connection().confirm("undoing an import").await?;
    }
    run_until_signal(Box::pin(undo(args, file, cx, printer, stop.clone())), stop, cx).await
}

async fn undo(
    args: &ImportArgs,
    mut file: UndoFile,
    cx: &Context,
    printer: &mut Printer,
    stop: CancellationToken,
) -> Result<()> {
    let connection = cx.endless_connection();
    let is_dry = args.guard.dry_run;
    let lines = Some(file.lines());
    let progress = progress("undoing", lines, cx);
    let mut revert = Revert::new(connection, cx.command_timeout(), args.bulk(&stop), None, is_dry);
    let worked = revert.run(&mut file, &stop, &progress).await;
    drop(progress);

    let is_stopped = stop.is_cancelled();
    if let Some(changes) = revert.lease_changes() {
        expiry::report(changes, cx);
    }
    if is_dry {
        cx.reporter().status("dry run: nothing is written; the import would report:");
    }
    let keys = RestoredKeys::counted(lines);
    let is_finished = worked.is_ok() && !is_stopped;
    let late_copy = if is_finished { check_late_copy(revert.stats()) } else { Ok(()) };
    let reported = report_restored(worked, revert.stats(), is_stopped, keys, cx, printer);
    most_severe(late_copy, reported, cx)?;
    check_exit_code(args, revert.stats().written)?;

    if let Some(path) = args.files.first()
        && !is_dry
        && !is_stopped
    {
        let path = path.display();
        cx.reporter().status(&format!(
            "remove {path}: importing it again would undo later writes of the same values"
        ));
    }
    Ok(())
}
