//! Problems of an import: the messages, and the error at the end.

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::CountedKeys;
use etcdtool_keys::import::{ImportStats, LeasedKeys};
use etcdtool_keys::records::{RecordError, RecordFormat};

use super::ImportArgs;
use crate::settings::context::Context;

/// Warns that keys lose their lease, even with `--quiet`, because a lease's owner relies on its
/// keys expiring.
pub(super) fn warn_removed_leases(keys: &CountedKeys, cx: &Context) {
    if keys.count > 0 {
        cx.reporter().warn_always(&format!(
            "the import removes the lease from {keys}: keys without a lease never expire; use --skip-leased to skip keys with a lease"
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
        let message = format!("no key has the prefix: --prefix excludes {keys}");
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
            let written = "the keys up to that point were written";
            let hint = match error.hint_message() {
                Some(advice) => message!("{written}; {}", advice),
                None => written.into(),
            };
            Err(if args.guard.dry_run { error } else { error.hint(hint) })
        }
        _ => Ok(()),
    }
}

/// Reports the keys that are left out because of a lease. Fails unless that lease is known to have
/// ended.
pub(super) fn check_leased(leased: &LeasedKeys, cx: &Context) -> Result<()> {
    let ended = &leased.ended;
    if ended.count > 0 {
        cx.reporter().status(&format!(
            "note: skipped {ended} whose lease has ended; use --leases drop to import such keys without a lease"
        ));
    }

    let reasons = leased.reasons();
    if reasons.is_empty() {
        return Ok(());
    }
    Err(leased.error(format!("skipped {}", reasons.join(", and "))))
}

/// Fails if a finished import has repeated a write whose first copy can still arrive.
pub(super) fn check_late_copy(stats: &ImportStats) -> Result<()> {
    if !stats.has_unknown_revisions {
        return Ok(());
    }
    let message = "the import has finished, but the first attempt of a retried write may still arrive and undo later changes";
    Err(Error::new(Kind::OutcomeUnknown, message).hint(message!(
        "wait until all members and tunnels have been working for a minute, then check the latest writes with `{}`",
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
