//! Reports the keys that `import`, `revert` or `undelete` could not write.

use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{counted, printable};
use etcdtool_client::{Error, Result};
use etcdtool_keys::import::{ImportStats, LineProblem};

use super::import_output::ImportOutput;
use super::import_summary::RestoredKeys;
use super::stoppable::report_interruption;
use crate::output::Printer;
use crate::settings::context::Context;

/// Reports the lines that were not written, also with `--quiet`.
pub fn report_problems(stats: &ImportStats, cx: &Context) {
    for LineProblem { file, line, key, reason, .. } in stats.problems() {
        let file = file.as_ref().map(|file| format!("{file}: ")).unwrap_or_default();
        let location = match (line, key.as_slice()) {
            (0, key) => printable(key).into_owned(),
            (line, []) => format!("line {line}"),
            (line, key) => format!("line {line} ({})", printable(key)),
        };
        cx.reporter().problem(&format!("{file}{location}: {reason}"));
    }
    let shown = u64::try_from(stats.problems().len()).unwrap_or(u64::MAX);
    let others = (stats.failed + stats.conflicts).saturating_sub(shown);
    if others > 0 {
        cx.reporter().problem(&format!("… and {others} more"));
    }
    if stats.perhaps_written > 0 {
        let keys = counted(stats.perhaps_written, "unchanged key", "unchanged keys");
        cx.reporter().problem(&format!(
            "{keys} may have been written by this command: a response was lost, and the retry found the data already written"
        ));
    }
}

/// Fails if lines were not written.
pub fn check_stats(stats: &ImportStats, is_preview: bool) -> Result<()> {
    if stats.failed > 0 {
        let message = if is_preview {
            format!("{} cannot be imported", counted(stats.failed, "line", "lines"))
        } else {
            format!("{} not written", counted(stats.failed, "line was", "lines were"))
        };
        if stats.denied == stats.failed && stats.written == 0 {
            return Err(Error::new(Kind::Refused, message).with_reason(Reason::PermissionDenied));
        }
        let reason = (stats.without_lease == stats.failed).then_some(Reason::LeaseNotFound);
        return Err(Error::failed(message).with_reason(reason));
    }
    if stats.conflicts > 0 {
        let keys = counted(stats.conflicts, "key was", "keys were");
        let cause = if stats.conflicts == 1 {
            "another client has changed it"
        } else {
            "other clients have changed them"
        };
        let message = format!("{keys} not written, because {cause}");
        return Err(Error::new(Kind::ConditionNotMet, message));
    }
    Ok(())
}

/// Reports the result of restoring earlier values, whether the work finished or a signal stopped
/// it.
pub fn report_restored(
    restored: Result<()>,
    stats: &ImportStats,
    is_stopped: bool,
    keys: RestoredKeys,
    cx: &Context,
    printer: &mut Printer,
) -> Result<()> {
    report_problems(stats, cx);
    match restored {
        // After a signal the writer stops waiting for the cluster, so report the interruption
        // instead of this error.
        Err(error) if is_stopped && error.kind() == Kind::Unreachable => {}
        restored => restored.map_err(|error| error.after_writing(stats.written))?,
    }
    let total = keys.total;
    printer.print(&ImportOutput {
        is_complete: !is_stopped,
        stats: stats.clone(),
        formats: Vec::new(),
        restored: Some(keys),
        undo_command: None,
        warnings: cx.reporter().warnings(),
    })?;
    if is_stopped {
        report_interruption(stats.written + stats.equal, total, "restored", cx);
        return Ok(());
    }
    check_stats(stats, false)
}
