//! Additional rules for `undelete --wal`. A log holds requests instead of results, and may end
//! before the last deletion.

use std::collections::BTreeSet;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{counted, printable};
use etcdtool_client::kv::Pair;
use etcdtool_client::{Error, Result};

use super::{Selection, Terms, UndeletePlan, describe_keys, is_part_of, list_keys};
use crate::KeyChange;
use crate::Notice;
use crate::past::deletion::Deletion;
use crate::past::earlier::Changes;
use crate::past::wal::{Chosen, Doubts, Undecided};

pub const LOG: Terms = Terms {
    source: "write-ahead log",
    step: "entry",
    steps: "entries",
    flag: "--until-index",
    elsewhere: "the log only has keys written since its first entry; --base FILE adds the keys from a snapshot",
};

/// The warning if the deletion includes one of the entries that etcd may have refused.
pub fn refusal_warning(deletion: &Deletion, doubtful: &BTreeSet<u64>) -> Option<Notice> {
    let (first, last) = deletion.revisions;
    let is_part = |index: &&u64| (first..=last).contains(&index.cast_signed());
    let entry = doubtful.iter().rfind(is_part)?;
    Some(Notice::Risk(format!(
        "etcd may have rejected the deletion in entry {entry}: use --until-index to restore the keys from an earlier deletion"
    )))
}

/// Fails if the cluster lacks keys that still exist at the log's last entry `end`, because
/// `deletion` is then not the last one. `writes` and `doubts` describe the state at `end`.
pub fn check_is_last(
    deletion: &Deletion,
    end: u64,
    writes: &[KeyChange],
    doubts: &Doubts,
) -> Result<Option<Notice>> {
    let is_undecided = |key: &KeyChange| doubts.undecided.contains_key(key.key());
    // Ignore leased keys, because they may simply have expired.
    let is_lost = |key: &&KeyChange| {
        key.current.is_none() && key.wanted.as_ref().is_some_and(|old| old.lease == 0)
    };
    // Prefer a decided key, because only that proves a later deletion.
    let mut lost_keys = writes.iter().filter(is_lost);
    let decided = lost_keys.clone().find(|key| !is_undecided(key));
    let Some(lost) = decided.or_else(|| lost_keys.next()) else {
        return Ok(None);
    };

    let key = printable(lost.key());
    // For a write-ahead log, `revisions` holds entry indexes.
    let (first_index, _) = deletion.revisions;
    let before = first_index - 1;
    let choice = format!(
        "use --until-index {end} to restore keys deleted after the write-ahead log ends, or --until-index {before} to restore the keys that existed before its last deletion"
    );

    // An undecided key may never have been written, so only warn.
    if is_undecided(lost) {
        return Ok(Some(Notice::Risk(format!(
            "'{key}' was probably deleted after the end of the write-ahead log: {choice}"
        ))));
    }
    let message =
        format!("nothing was restored: '{key}' was deleted after the end of the write-ahead log");
    Err(Error::new(Kind::ConditionNotMet, message).hint(choice))
}

/// The state after an entry of the log.
pub struct LogState<'a> {
    pub index: u64,
    /// The differences between this state and the cluster, sorted by key.
    pub changes: Changes,
    pub doubts: &'a Doubts,
    /// The deletion that follows the entry. `None` if the user chose the entry.
    pub deletion: Option<&'a Deletion>,
    /// The index of the last deletion that may have removed keys which never appear in the log; 0
    /// if there is none.
    pub last_incomplete: u64,
    /// A sentence that states the log's first and last entry, for warnings.
    pub extent: String,
}

/// A key with its possible states.
type UndecidedEntry<'a> = (&'a [u8], &'a Undecided);

/// Plans the restore from a log. Also returns the selected keys whose state is uncertain, sorted.
/// With `only_certain`, the plan leaves those keys out.
pub fn plan<'a>(
    selection: &Selection,
    state: LogState<'a>,
    only_certain: bool,
) -> Result<(UndeletePlan, Vec<UndecidedEntry<'a>>)> {
    let index = state.index;
    let doubts = state.doubts;
    let deletion = state.deletion;
    let (keys_then, _) = state.changes.keys;
    if keys_then == 0 {
        let keys = describe_keys(&selection.range);
        let message = format!("the write-ahead log does not have {keys} at entry {index}");
        return Err(Error::new(Kind::NotFound, message).hint(LOG.elsewhere));
    }
    let writes = state.changes.writes;
    // The keys that exist now, but not in the state.
    let existing: Vec<_> =
        writes.iter().filter(|key| key.wanted.is_none()).map(|key| key.key().to_vec()).collect();
    let state_flag = format!("--until-index {index}");
    let mut plan = super::plan(selection, writes, deletion, Some(doubts), &state_flag);

    let has_unnamed_keys = deletion.is_none() || state.last_incomplete > index;
    if doubts.may_lack && has_unnamed_keys && !selection.range.is_single() {
        let extent = state.extent;
        let message = format!("{extent}; keys that were last written before that may be missing");
        plan.notices.insert(0, Notice::Risk(message));
    }

    // The undecided keys that the restore writes, or would write in another of their states.
    let mut selected = Vec::new();
    for (key, undecided) in &doubts.undecided {
        let is_selected = match undecided.chosen {
            // These keys are not in the state and therefore not in the plan, so check the selection
            // here.
            Chosen::Lacking | Chosen::Absent => {
                is_part_of(deletion, key)
                    && existing.binary_search(key).is_err()
                    && may_be_selected(selection, key, undecided)
            }
            Chosen::Likely | Chosen::Outdated | Chosen::Later => {
                plan.writes.binary_search_by_key(&key.as_slice(), KeyChange::key).is_ok()
            }
        };
        if is_selected {
            selected.push((key.as_slice(), undecided));
        }
    }
    if only_certain {
        let is_decided = |key: &KeyChange| !doubts.undecided.contains_key(key.key());
        plan.writes.retain(is_decided);
    }
    plan.notices.extend(describe_undecided(&selected, only_certain));
    Ok((plan, selected))
}

/// The error for uncertain keys that are left out although no flag has chosen that.
pub fn undecided_error(keys: usize) -> Option<Error> {
    if keys == 0 {
        return None;
    }
    let keys = counted(keys, "key", "keys");
    let message = format!("left out {keys} whose value is uncertain in the write-ahead log");
    Some(Error::new(Kind::ConditionNotMet, message).hint(
        "add --base FILE to try to resolve such keys from a snapshot, --certain to accept leaving them out, or --force to write the most likely values",
    ))
}

/// Whether the filter accepts the key with one of its possible values.
fn may_be_selected(selection: &Selection, key: &[u8], undecided: &Undecided) -> bool {
    let accepts = |value: &[u8]| selection.filter.accepts(&Pair { key, value, ..Pair::default() });
    let mut values = undecided.candidates.iter().filter_map(|candidate| candidate.value.as_deref());
    values.any(accepts) || accepts(b"")
}

/// One warning for each kind of doubt, with the first keys, and then a hint on resolving them.
fn describe_undecided(undecided: &[UndecidedEntry<'_>], only_certain: bool) -> Vec<Notice> {
    let guessed = if only_certain {
        "the write-ahead log is inconclusive; leaving out"
    } else {
        "the write-ahead log is inconclusive about the value of"
    };
    let mut notices = Vec::new();
    for (chosen, problem) in [
        (&[Chosen::Likely, Chosen::Outdated][..], guessed),
        (&[Chosen::Lacking], "the write-ahead log has no value for"),
        (&[Chosen::Absent], "assuming the absence of"),
    ] {
        let keys = undecided.iter().filter(|(_, undecided)| chosen.contains(&undecided.chosen));
        let count = keys.clone().count();
        if count == 0 {
            continue;
        }
        let listed = list_keys(keys.map(|(key, _)| *key));
        let total = counted(count, "key", "keys");
        notices.push(Notice::Risk(format!("{problem} {total}: {listed}")));
    }
    if !undecided.is_empty() {
        notices.push(Notice::Status(
            "-o json lists the possible values of these keys; --base FILE uses a snapshot to resolve more of them".to_owned(),
        ));
    }
    notices
}
