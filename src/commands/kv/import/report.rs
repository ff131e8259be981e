//! Problems of an import: the messages, and the error at the end.

use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Outcome, Suggestion, counted, message, printable};
use etcdtool_client::{Error, Result};
use etcdtool_keys::import::{ImportStats, LeasedKeys, LineProblem, RepeatedKey, RepeatedKeys};
use etcdtool_keys::records::{RecordError, RecordFormat};
use etcdtool_keys::{CountedKeys, Notice};

use super::ImportArgs;
use super::output::ImportOutput;
use super::summary::RestoredKeys;
use crate::commands::kv::shared::stoppable::report_interruption;
use crate::output::Printer;
use crate::settings::context::Context;

pub(in crate::commands::kv) fn report_notices<'a>(
    notices: impl IntoIterator<Item = &'a Notice>,
    cx: &Context,
) {
    for notice in notices {
        match notice {
            Notice::Status(message) => cx.reporter().status(message),
            Notice::Warning(message) => cx.reporter().warn(message),
            Notice::Risk(message) => cx.reporter().warn_always(message),
        }
    }
}

/// Reports the lines that were not written, also with `--quiet`.
pub(super) fn report_problems(stats: &ImportStats, cx: &Context) {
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
            "{keys} may have been written by this command: a response was lost, and the retry found them written"
        ));
    }
}

/// Reports duplicate keys in a file, even with `--quiet`.
pub(in crate::commands::kv) fn report_repeated(file: &str, repeated: &RepeatedKeys, cx: &Context) {
    let Some(RepeatedKey { key, lines }) = &repeated.first else {
        return;
    };
    let key = printable(key);
    let location = match lines {
        [first, second] if first == second => "twice".to_owned(),
        [first, second] => format!("on lines {first} and {second}"),
    };
    let others = match repeated.count - 1 {
        0 => String::new(),
        others => format!(", and {}", counted(others, "more repeated key", "more repeated keys")),
    };
    cx.reporter().warn_always(&format!(
        "{file} has '{key}' {location}{others}: one value of each key remains"
    ));
}

/// Warns that keys lose their lease, even with `--quiet`, because a lease's owner relies on its
/// keys expiring.
pub(super) fn warn_removed_leases(keys: &CountedKeys, cx: &Context) {
    if keys.count > 0 {
        cx.reporter().warn_always(&format!(
            "the import removes the lease of {keys}: keys without a lease never expire; --skip-leased skips keys with a lease"
        ));
    }
}

/// Warns if the prefix selects no key of the files, or only a part of a tree.
pub(super) fn warn_left_out(
    args: &ImportArgs,
    stats: &ImportStats,
    formats: &[RecordFormat],
    cx: &Context,
) {
    let keys = &stats.left_out;
    if keys.count == 0 {
        return;
    }
    if stats.selected == 0 {
        let message = format!("no key has the prefix: --prefix leaves out {keys}");
        cx.reporter().warn(&message);
    } else if formats.contains(&RecordFormat::Tree) && !args.prune {
        // Skip this with --prune, which has already warned before the first write.
        cx.reporter().warn(&keys.left_out_warning("the file"));
    }
}

pub(super) fn report_formats(formats: &[RecordFormat], cx: &Context) {
    let mut names: Vec<_> = formats.iter().map(|format| format.name()).collect();
    names.dedup();
    cx.reporter().status(&format!("format: {}", names.join(", ")));
}

/// Fails if the file could not be read to its end, unless `--partial` allows that.
pub(super) fn check_end(args: &ImportArgs, file: &str, broken: Option<&RecordError>) -> Result<()> {
    match broken {
        Some(error) if !(args.partial && error.is_truncated()) => {
            let error = error.explained(file);
            let written = "the keys before that were written";
            let hint = match error.hint_message() {
                Some(advice) => message!("{written}; {}", advice),
                None => written.into(),
            };
            Err(if args.guard.dry_run { error } else { error.hint(hint) })
        }
        _ => Ok(()),
    }
}

/// Fails if lines were not written.
pub(super) fn check_stats(stats: &ImportStats, is_preview: bool) -> Result<()> {
    if stats.failed > 0 {
        let message = if is_preview {
            format!("{} cannot be imported", counted(stats.failed, "line", "lines"))
        } else {
            format!("{} not written", counted(stats.failed, "line was", "lines were"))
        };
        let kind = if stats.denied == stats.failed && stats.written == 0 {
            Kind::Refused
        } else {
            Kind::Failed
        };
        let reason = (stats.without_lease == stats.failed).then_some(Reason::LeaseNotFound);
        return Err(Error::new(kind, message).with_reason(reason));
    }
    if stats.conflicts > 0 {
        let keys = counted(stats.conflicts, "key was", "keys were");
        let message = format!("{keys} not written, because other clients have changed them");
        return Err(Error::new(Kind::ConditionNotMet, message));
    }
    Ok(())
}

/// Reports the keys that are left out because of a lease. Fails unless that lease is known to have
/// ended.
pub(super) fn check_leased(leased: &LeasedKeys, cx: &Context) -> Result<()> {
    let ended = &leased.ended;
    if ended.count > 0 {
        cx.reporter().status(&format!(
            "note: left out {ended} whose lease has ended; --leases drop imports such keys without a lease"
        ));
    }

    let reasons = leased.reasons();
    if reasons.is_empty() {
        return Ok(());
    }
    Err(leased.error(format!("left out {}", reasons.join(", and "))))
}

/// Fails if a finished import has repeated a write whose first copy can still arrive.
pub(super) fn check_late_copy(stats: &ImportStats) -> Result<()> {
    if !stats.has_unknown_revisions {
        return Ok(());
    }
    let message = "the import has finished, but the first copy of a repeated write can still arrive and undo later changes";
    Err(Error::new(Kind::OutcomeUnknown, message).hint(message!(
        "a minute after all members and tunnels work again, check the latest writes with `{}`",
        Suggestion::on_cluster("history --prefix").operand(b"")
    )))
}

/// Fails without a message if `--exit-code` is given and the preview has shown `changes`.
pub(super) fn check_exit_code(args: &ImportArgs, changes: u64) -> Result<Outcome> {
    Outcome::unless((args.exit_code && changes > 0).then_some(Kind::ConditionNotMet))
}

/// Returns the first error, which decides the exit code. Prints the other one if both have failed.
pub(super) fn most_severe(first: Result<()>, second: Result<()>, cx: &Context) -> Result<()> {
    if let (Err(_), Err(other)) = (&first, &second) {
        cx.reporter().problem(&other.summary());
    }
    first.and(second)
}

/// Reports the result of restoring earlier values, whether the work finished or a signal stopped
/// it.
pub(in crate::commands::kv) fn report_restored(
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
