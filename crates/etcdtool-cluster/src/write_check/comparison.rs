//! Compares one write with its key in the cluster.

use etcdtool_client::base::printable;

use super::tail::{Change, Source, Write};

/// The cluster's state of a written key at one revision. For a range deletion, the first key in the
/// range is read.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reading {
    pub revision: i64,
    pub found: Option<KeyState>,
}

/// What the cluster shows about one write.
#[derive(Clone, Copy, Debug)]
pub(super) struct Readings {
    pub current: Reading,
    /// The reading at [`earlier_revision`]; `None` if it is not needed or that revision was
    /// compacted.
    pub earlier: Option<Reading>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct KeyState {
    /// The hash of the value.
    pub value: u64,
    pub create_revision: i64,
    pub mod_revision: i64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Present,
    /// The cluster has not applied the write.
    Missing,
    /// The write cannot be verified, because its key changed later or cannot be read.
    Hidden,
}

/// Returns the revision to read when the key's current state is inconclusive. This is the earliest
/// revision at which a matching state cannot come from an earlier write.
pub(super) fn earlier_revision(write: &Write, current: Reading) -> Option<i64> {
    if outcome(write, current) != Outcome::Hidden {
        return None;
    }
    write.max_revision.filter(|max| *max < current.revision)
}

/// Compares a write with one reading of its key.
///
/// If the key's state differs from the write, its age decides. A state that began by the write's
/// `min_revision` would have been replaced by the write, so the write is missing. A later state may
/// have overwritten the write, and so hides it.
pub(super) fn outcome(write: &Write, reading: Reading) -> Outcome {
    // The revision since which the key's state in the cluster is known to differ from the write.
    let differs_since = match (write.change, reading.found) {
        (Change::Delete, None) => return Outcome::Present,
        (Change::Delete, Some(key)) => key.create_revision,
        (Change::Put { .. }, None) => reading.revision,
        // The request keeps the key's value, so there is no value to compare.
        (Change::Put { value: None, .. }, Some(_)) => return Outcome::Hidden,
        (Change::Put { value, .. }, Some(key)) => {
            let is_other_write =
                matches!(write.source, Source::Stored(revision) if revision != key.mod_revision);
            if value == Some(key.value) && !is_other_write {
                return Outcome::Present;
            }
            key.mod_revision
        }
    };
    if differs_since <= write.min_revision { Outcome::Missing } else { Outcome::Hidden }
}

pub(super) struct Comparison<'a> {
    pub write: &'a Write,
    pub readings: Option<Readings>,
    pub outcome: Outcome,
}

impl Readings {
    /// The reading that is nearest to the write.
    pub(super) fn nearest(self) -> Reading {
        self.earlier.unwrap_or(self.current)
    }
}

impl<'a> Comparison<'a> {
    pub(super) fn new(write: &'a Write, readings: Option<Readings>) -> Self {
        let outcome = match readings {
            Some(readings) => outcome(write, readings.nearest()),
            None => Outcome::Hidden,
        };
        Self { write, readings, outcome }
    }

    pub(super) fn subject(&self) -> String {
        let key = printable(self.write.keys.key());
        match self.write.change {
            Change::Put { .. } => format!("the member's last write to key {key}"),
            Change::Delete if self.write.keys.is_single() => {
                format!("the member's deletion of key {key}")
            }
            Change::Delete => format!("the member's deletion of the range starting at {key}"),
        }
    }

    pub(crate) fn is_present_put(&self) -> bool {
        self.outcome == Outcome::Present && self.write.is_put()
    }

    /// Whether the member has certainly applied the write, and the cluster has not.
    pub(super) fn is_lost(&self) -> bool {
        let is_applied = matches!(self.write.source, Source::Stored(_) | Source::Committed);
        is_applied && self.outcome == Outcome::Missing
    }

    /// Whether the write is missing, or its key is absent at a revision no higher than the write's
    /// `max_revision`, which must be known for that.
    pub(crate) fn seems_missing(&self) -> bool {
        let is_absent = self.readings.map(Readings::nearest).is_some_and(|reading| {
            reading.found.is_none()
                && self.write.max_revision.is_some_and(|max| reading.revision <= max)
        });
        self.outcome == Outcome::Missing || is_absent
    }

    /// Whether none of the `newer` writes changes this write's key.
    pub(crate) fn is_last(&self, newer: &[Self]) -> bool {
        let key = self.write.keys.key();
        !newer.iter().any(|other| other.write.keys.contains(key))
    }
}
