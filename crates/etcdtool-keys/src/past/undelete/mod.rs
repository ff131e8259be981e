//! The rules of `undelete`: which deletion to undo, and which keys to restore.

pub mod log;
pub mod recreated;
#[cfg(test)]
mod tests;

use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{MAX_LISTED_KEYS, counted, printable};
use etcdtool_client::kv::{KeyRange, Pair};
use etcdtool_client::{Error, Result};

use self::recreated::Recreated;
use super::deletion::{Deletion, LastDeletion};
use super::earlier::Changes;
use super::restoration::EndedLeases;
use super::wal::Doubts;
use crate::KeyChange;
use crate::{KeyFilter, Notice};

/// The keys that the user has asked for.
pub struct Selection {
    pub range: KeyRange,
    pub filter: KeyFilter,
    pub ended_leases: Option<EndedLeases>,
}

impl Selection {
    /// Whether the user has asked for keys with a lease, by name or with `--ended-leases`.
    fn asks_for_leased_keys(&self) -> bool {
        self.range.is_single()
            || matches!(self.ended_leases, Some(EndedLeases::Renew | EndedLeases::Permanent))
    }
}

/// The keys to restore.
#[derive(Debug)]
pub struct UndeletePlan {
    pub writes: Vec<KeyChange>,
    /// The keys that are left out because they were created again with another value.
    pub recreated: Recreated,
    /// The keys of the last deletion that are left out because they had a lease.
    pub leased: Vec<KeyChange>,
    pub notices: Vec<Notice>,
}

/// The terms that messages use for a source of deletions: the cluster's history or a write-ahead
/// log.
pub struct Terms {
    source: &'static str,
    step: &'static str,
    steps: &'static str,
    /// The flag that selects the state after a step.
    flag: &'static str,
    /// The hint if the source has no deletion.
    elsewhere: &'static str,
}

pub const HISTORY: Terms = Terms {
    source: "history",
    step: "revision",
    steps: "revisions",
    flag: "--rev",
    elsewhere: "after a compaction, --from FILE restores keys from a snapshot, and --from DATA_DIR --wal from a member's write-ahead log",
};

/// Returns the found deletion and a notice that describes it. Turns every other search result into
/// an error.
pub fn accept(found: LastDeletion, range: &KeyRange, terms: &Terms) -> Result<(Deletion, Notice)> {
    let Terms { source, step, flag, .. } = terms;
    let reason = matches!(found, LastDeletion::Compacted(_)).then_some(Reason::Compacted);
    let (kind, message, hint) = match found {
        LastDeletion::Found(deletion) => {
            let notice = describe_deletion(&deletion, terms);
            return Ok((deletion, notice));
        }
        LastDeletion::Unclear { earliest, likely, last } => (
            Kind::ConditionNotMet,
            format!("nothing was restored: the last deletion may have begun before {step} {last}"),
            offer_beginnings(earliest, likely, last, terms),
        ),
        LastDeletion::Compacted(first) => (
            Kind::ConditionNotMet,
            "nothing was restored: the start of the last deletion was compacted".to_owned(),
            format!(
                "--from FILE restores all keys from a snapshot, and --rev {} restores those that are still in the history",
                first - 1
            ),
        ),
        LastDeletion::OnlyWithLease(revision) => (
            Kind::NotFound,
            format!(
                "all deleted keys with the prefix '{}' had a lease; the last deletion began in {step} {revision}",
                printable(range.key())
            ),
            format!(
                "most of them have expired; {flag} {} restores those whose lease still exists, and adding --ended-leases permanent also restores the others",
                revision - 1
            ),
        ),
        LastDeletion::None => (
            Kind::NotFound,
            format!("the {source} has no deletion of {}", describe_keys(range)),
            terms.elsewhere.to_owned(),
        ),
    };
    Err(Error::new(kind, message).with_reason(reason).hint(hint))
}

/// The hint for [`LastDeletion::Unclear`], with the flag for each possible beginning.
fn offer_beginnings(earliest: i64, likely: i64, last: i64, terms: &Terms) -> String {
    let Terms { step, flag, .. } = terms;
    let mut hint = format!(
        "if it began at {step} {earliest}, use {flag} {} to restore its keys",
        earliest - 1
    );
    if earliest < likely && likely < last {
        hint += &format!("; if it began at {step} {likely}, use {flag} {} instead", likely - 1);
    }
    format!(
        "{hint}; if it was only {step} {last}, use {flag} {} instead; --dry-run lists the keys",
        last - 1
    )
}

fn describe_deletion(deletion: &Deletion, terms: &Terms) -> Notice {
    let Terms { step, steps, flag, .. } = terms;
    let (first, last) = deletion.revisions;
    let mut message = if first < last {
        format!("last deletion: {steps} {first} to {last}")
    } else {
        format!("last deletion: {step} {last}")
    };
    if let Some(previous) = &deletion.previous {
        let (previous_first, previous_last) = previous.revisions;
        let before = previous_first - 1;
        let advice = if previous.is_repeated {
            format!("its keys were created again, and {flag} {before} has their older values")
        } else {
            format!("to restore its missing keys too, run again with {flag} {before}")
        };
        message += &format!("; the previous one is {step} {previous_last}: {advice}");
    }
    Notice::Status(message)
}

pub fn describe_keys(range: &KeyRange) -> String {
    let key = printable(range.key());
    if range.is_single() { format!("'{key}'") } else { format!("keys with the prefix '{key}'") }
}

/// The first keys, separated by commas.
fn list_keys<'a>(mut keys: impl Iterator<Item = &'a [u8]>) -> String {
    let names: Vec<_> = keys.by_ref().take(MAX_LISTED_KEYS).map(printable).collect();
    let more = if keys.next().is_some() { ", …" } else { "" };
    format!("{}{more}", names.join(", "))
}

/// Whether `undelete` must fail because none of the requested keys existed in the earlier state. A
/// request for a single key that exists now succeeds anyway, because the command only has to ensure
/// that the key exists.
pub fn lacks_keys(range: &KeyRange, changes: &Changes) -> bool {
    let (then, now) = changes.keys;
    then == 0 && (now == 0 || !range.is_single())
}

/// Plans to restore the selected keys that are missing now; with a `deletion`, only the keys that
/// it deleted. `log` is set if the earlier state comes from a write-ahead log. `state_flag` is the
/// flag and value that would restore the whole earlier state, for a warning.
pub fn plan(
    selection: &Selection,
    mut writes: Vec<KeyChange>,
    deletion: Option<&Deletion>,
    log: Option<&Doubts>,
    state_flag: &str,
) -> UndeletePlan {
    let recreated = recreated::find(selection, &writes, deletion, log);

    let filter = &selection.filter;
    let mut notices = Vec::new();
    writes.retain(|change| match (&change.wanted, &change.current) {
        (Some(old), None) => filter.accepts(&Pair::from(old)) && is_part_of(deletion, &old.key),
        _ => false,
    });

    if writes.is_empty() {
        let selected = if filter.is_empty() { "" } else { "selected " };
        let message = format!("no {selected}keys from that state are missing");
        notices.push(Notice::Status(message));
    }

    // Skip leased keys, because they belong to a running process such as a lock holder.
    let skips_leased = deletion.is_some() && !selection.asks_for_leased_keys();
    let (leased, writes): (Vec<_>, Vec<_>) = writes
        .into_iter()
        .partition(|key| skips_leased && key.wanted.as_ref().is_some_and(|old| old.lease != 0));
    if !leased.is_empty() {
        let keys = counted(leased.len(), "key", "keys");
        notices.push(Notice::Warning(format!(
            "leaving out {keys} with a lease: {state_flag} --ended-leases permanent restores all missing keys"
        )));
    }
    UndeletePlan { writes, recreated, leased, notices }
}

/// Whether `deletion` deleted the key. Always true for `None`, which means that the user restores
/// the missing keys from an earlier state instead of undoing one deletion.
fn is_part_of(deletion: Option<&Deletion>, key: &[u8]) -> bool {
    deletion.is_none_or(|deletion| deletion.keys.contains(key))
}
