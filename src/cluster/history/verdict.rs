//! Decides whether a cluster has the writes of a [`Tail`].
//!
//! The rule: the cluster has a write if the key has the written state at the revision of the write, or at a later one. Each
//! write needs its own evidence. A match shows nothing about earlier writes, because two histories can repeat the same value.

use super::tail::{Change, Source, Tail, Write};
use crate::base::printable;
use crate::cluster::member_files::History;

/// The end of the cluster's history.
#[derive(Clone, Copy, Debug)]
pub(super) struct Position {
    pub revision: i64,
    pub index: u64,
}

/// The key of a write in the cluster; for a range, its first key.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reading {
    /// The revision of [`revision_to_read`], or the current one if that is compacted.
    pub revision: i64,
    pub found: Option<KeyState>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct KeyState {
    /// The hash of the value.
    pub value: u64,
    pub create_revision: i64,
    pub mod_revision: i64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    Present,
    /// The cluster has not applied the write.
    Missing,
    /// The key has a later state, or cannot be read.
    Hidden,
}

/// The verdict if it needs no cluster. `is_foreign` is whether the files have the ID of another cluster.
pub(super) fn of_files(tail: &Tail, is_foreign: bool) -> Option<History> {
    if tail.may_have_keys() {
        is_foreign.then(|| History::Differs("its files have keys of another cluster".to_owned()))
    } else if is_foreign || tail.writes.is_empty() {
        Some(shared(tail, "its files have no keys".to_owned()))
    } else {
        None
    }
}

/// The verdict if the cluster's position cannot follow that of the files.
pub(super) fn of_position(tail: &Tail, position: Position) -> Option<History> {
    let (own, Position { revision, index }) = (tail.revision, position);
    if revision < own {
        return Some(History::Differs(format!(
            "its files have revision {own}, and the cluster only {revision}"
        )));
    }
    // Each revision needs a log entry. A restore keeps the revision, and counts the entries from 1 again.
    let since = if own > 0 { revision.abs_diff(own) } else { 0 };
    let own_index = tail.commit_index.max(tail.applied_index);
    (index < own_index.max(tail.applied_index.saturating_add(since))).then(|| {
        History::Differs(format!(
            "the cluster's revision {revision} at log entry {index} does not continue its entry {own_index}, as after a restore"
        ))
    })
}

/// The earliest revision at which an equal state is not that of an earlier write.
pub(super) fn revision_to_read(write: &Write, position: Position) -> i64 {
    let max = write.max_revision.unwrap_or(i64::MAX);
    max.min(position.revision)
}

/// The verdict from one reading for each write of the tail; `None` for a key that may not be read.
pub(super) fn of_readings(
    tail: &Tail,
    position: Position,
    readings: &[Option<Reading>],
) -> History {
    let comparisons = tail.writes.iter().zip(readings);
    let comparisons = Vec::from_iter(comparisons.map(|(write, reading)| Comparison {
        write,
        reading: *reading,
        outcome: reading.map_or(Outcome::Hidden, |reading| outcome(write, reading)),
    }));
    // Each write without evidence, with the newer and the older ones.
    let open = comparisons.iter().enumerate();
    let open = open.filter(|(_, comparison)| comparison.outcome != Outcome::Present);
    let open = Vec::from_iter(open.map(|(place, own)| (own, comparisons.split_at(place))));

    if let Some((lost, _)) = open.iter().find(|(own, _)| own.is_lost()) {
        return History::Differs(format!("the cluster lacks {}", lost.subject()));
    }
    let mut undone = open.iter();
    if let Some((undone, _)) = undone.find(|(own, (newer, older))| own.seems_undone(newer, older)) {
        let subject = undone.subject();
        return History::Unknown(format!(
            "{subject} was undone, or never reached the cluster"
        ));
    }
    if tail.may_have_keys() && !comparisons.iter().any(Comparison::is_present_put) {
        return History::Unknown(
            "the cluster has none of its newest writes, or has overwritten them".to_owned(),
        );
    }
    let mut missing = open.iter().filter(|(own, _)| own.seems_missing());
    if let Some((missing, _)) = missing.find(|(own, (newer, _))| own.is_last(newer)) {
        return History::Unconfirmed(format!(
            "the cluster seems to lack {}, which may have been confirmed to a client",
            missing.subject()
        ));
    }
    if let Some((newest, _)) = open.first() {
        return History::Incomplete(format!(
            "{} of its {} newest writes cannot be compared with the cluster, such as that of the key {}",
            open.len(),
            comparisons.len(),
            printable(newest.write.keys.key())
        ));
    }
    let revision = position.revision;
    let evidence =
        format!("the cluster is at revision {revision}, and has the newest writes in its files");
    shared(tail, evidence)
}

/// The verdict if the cluster has all writes that were read.
fn shared(tail: &Tail, evidence: String) -> History {
    if tail.has_unread_entries {
        let reason = "the end of its write-ahead log cannot be read, and can have further writes";
        History::Incomplete(reason.to_owned())
    } else {
        History::Shared(evidence)
    }
}

fn outcome(write: &Write, reading: Reading) -> Outcome {
    // The revision since which the cluster is known to have had another state.
    let differs_since = match (write.change, reading.found) {
        (Change::Delete, None) => return Outcome::Present,
        (Change::Delete, Some(key)) => key.create_revision,
        (Change::Put { .. }, None) => reading.revision,
        (Change::Put { value: None, .. }, Some(_)) => return Outcome::Hidden,
        (Change::Put { value, .. }, Some(key)) => {
            let is_other_write =
                matches!(write.source, Source::Stored(own) if own != key.mod_revision);
            if value == Some(key.value) && !is_other_write {
                return Outcome::Present;
            }
            key.mod_revision
        }
    };
    if differs_since <= write.min_revision {
        Outcome::Missing
    } else {
        Outcome::Hidden
    }
}

struct Comparison<'a> {
    write: &'a Write,
    reading: Option<Reading>,
    outcome: Outcome,
}

impl Comparison<'_> {
    fn subject(&self) -> String {
        let key = printable(self.write.keys.key());
        match self.write.change {
            Change::Put { .. } => format!("its last write of the key {key}"),
            Change::Delete if self.write.keys.is_single() => {
                format!("its deletion of the key {key}")
            }
            Change::Delete => format!("its deletion of the keys from {key} on"),
        }
    }

    fn is_present_put(&self) -> bool {
        self.outcome == Outcome::Present && self.write.is_put()
    }

    /// Whether the member has certainly applied the write, and the cluster has not.
    fn is_lost(&self) -> bool {
        let is_applied = matches!(self.write.source, Source::Stored(_) | Source::Committed);
        is_applied && self.outcome == Outcome::Missing
    }

    /// Whether the cluster has not applied the write, or lacks the key at a revision that can be that of the write.
    fn seems_missing(&self) -> bool {
        let is_absent = self.reading.is_some_and(|reading| {
            reading.found.is_none() && Some(reading.revision) <= self.write.max_revision
        });
        self.outcome == Outcome::Missing || is_absent
    }

    fn is_last(&self, newer: &[Self]) -> bool {
        let key = self.write.keys.key();
        !newer.iter().any(|other| other.write.keys.contains(key))
    }

    /// Whether the key has its state from before this put, and no newer put suggests that the cluster has changed it back.
    fn seems_undone(&self, newer: &[Self], older: &[Self]) -> bool {
        let (Change::Put { value, has_lease }, Some(reading)) = (self.write.change, self.reading)
        else {
            return false;
        };
        let is_of_same_file = |other: &&Self| other.write.is_stored() == self.write.is_stored();
        let has_put = |other: &Self, found: u64| {
            other.write.keys == self.write.keys
                && matches!(other.write.change, Change::Put { value, .. } if value == Some(found))
        };
        let has_earlier_state = || match reading.found {
            None => !has_lease,
            Some(key) => {
                let mut older = older.iter().filter(is_of_same_file);
                value.is_some_and(|own| own != key.value)
                    && older.any(|other| has_put(other, key.value))
            }
        };
        self.write.source != Source::Uncommitted
            && !newer
                .iter()
                .filter(is_of_same_file)
                .any(Self::is_present_put)
            && self.is_last(newer)
            && has_earlier_state()
    }
}
