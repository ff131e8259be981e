//! Decides whether a cluster has the writes of a [`Tail`].
//!
//! The cluster has a write if the key has the written state at the write's revision or later. Each
//! write must be verified separately: a match proves nothing about earlier writes, because two
//! timelines can repeat the same value. If some writes cannot be verified but none is provably
//! lost, `suspicion.rs` decides whether to refuse or to warn.

use etcdtool_client::base::printable;

use super::comparison::{Comparison, Outcome, Readings};
use super::suspicion;
use super::tail::Tail;
use crate::member_files::WriteVerdict;

/// The cluster's current revision and raft index.
#[derive(Clone, Copy, Debug)]
pub(super) struct Position {
    pub revision: i64,
    pub index: u64,
}

/// Returns the verdict if the files alone decide it. `is_foreign` means that they carry another
/// cluster's ID.
pub(super) fn of_files(tail: &Tail, is_foreign: bool) -> Option<WriteVerdict> {
    let may_have_keys = tail.may_have_keys();
    if may_have_keys && is_foreign {
        return Some(WriteVerdict::Differs(
            "the member's files contain keys from another cluster".to_owned(),
        ));
    }
    if !may_have_keys && (is_foreign || tail.writes.is_empty()) {
        return Some(shared(tail, "the member's files contain no keys".to_owned()));
    }
    None
}

/// Returns `Differs` if the cluster's revision and raft index cannot be a continuation of the
/// files.
pub(super) fn of_position(tail: &Tail, position: Position) -> Option<WriteVerdict> {
    let Position { revision, index } = position;
    let own_revision = tail.revision;
    if revision < own_revision {
        return Some(WriteVerdict::Differs(format!(
            "the member's files are at revision {own_revision}, but the cluster is only at {revision}"
        )));
    }
    // Each revision needs a log entry, so too low an index reveals a restore, which keeps the
    // revision but restarts the index at 1.
    let has_readable_database = own_revision > 0;
    let new_revisions = if has_readable_database { revision.abs_diff(own_revision) } else { 0 };
    let index_for_new_revisions = tail.applied_index.saturating_add(new_revisions);
    let own_index = tail.commit_index.max(tail.applied_index);
    if index < own_index || index < index_for_new_revisions {
        return Some(WriteVerdict::Differs(format!(
            "the member's log (at entry {own_index}) does not fit the cluster's (at entry {index}), so one of them may have been restored"
        )));
    }
    None
}

/// Returns the verdict from the cluster's `readings`, one per write in `tail`. A reading is `None`
/// if the user may not read the key.
pub(super) fn of_readings(
    tail: &Tail,
    position: Position,
    readings: &[Option<Readings>],
) -> WriteVerdict {
    let comparisons: Vec<_> = tail
        .writes
        .iter()
        .zip(readings)
        .map(|(write, readings)| Comparison::new(write, *readings))
        .collect();
    if let Some(lost) = comparisons.iter().find(|comparison| comparison.is_lost()) {
        return WriteVerdict::Differs(format!("the cluster is missing {}", lost.subject()));
    }
    let unverified: Vec<_> =
        comparisons.iter().filter(|comparison| comparison.outcome != Outcome::Present).collect();

    // A deletion also looks present in a cluster that never had the key, so only a put is evidence.
    let has_evidence = !tail.may_have_keys() || comparisons.iter().any(Comparison::is_present_put);
    let is_proven = unverified.is_empty() && has_evidence && !tail.has_unread_entries;
    if !is_proven && let Some(reason) = suspicion::find(tail, &comparisons) {
        return WriteVerdict::Unknown(reason);
    }
    if let Some(missing) = newest_missing(&comparisons) {
        return WriteVerdict::Unconfirmed(format!(
            "the cluster seems to be missing {}, which may have been acknowledged to a client",
            missing.subject()
        ));
    }
    if let Some(newest) = unverified.first() {
        return WriteVerdict::Incomplete(format!(
            "{} of the member's {} newest writes cannot be compared with the cluster, such as the write to key {}",
            unverified.len(),
            comparisons.len(),
            printable(newest.write.keys.key())
        ));
    }
    let revision = position.revision;
    let evidence = format!(
        "the cluster is at revision {revision}, and has the newest writes from the member's files"
    );
    shared(tail, evidence)
}

/// Returns the newest write that the cluster seems to lack, among those whose key the files do not
/// change again. `comparisons` must be ordered newest first.
fn newest_missing<'a>(comparisons: &'a [Comparison<'a>]) -> Option<&'a Comparison<'a>> {
    for (index, comparison) in comparisons.iter().enumerate() {
        let (newer, _) = comparisons.split_at(index);
        if comparison.outcome != Outcome::Present
            && comparison.seems_missing()
            && comparison.is_last(newer)
        {
            return Some(comparison);
        }
    }
    None
}

/// The verdict if the cluster has all writes that were read.
fn shared(tail: &Tail, evidence: String) -> WriteVerdict {
    if tail.has_unread_entries {
        let reason =
            "the end of the member's write-ahead log cannot be read, and may contain more writes";
        WriteVerdict::Incomplete(reason.to_owned())
    } else {
        WriteVerdict::Shared(evidence)
    }
}
