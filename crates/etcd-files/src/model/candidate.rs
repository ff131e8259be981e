//! A state that a key may have.

use std::cmp::Ordering;
use std::sync::Arc;

use super::truth::{Span, Truth};
use crate::{Condition, ConditionTarget, Record};

/// Beyond this many candidates per key, new ones are merged into existing ones, which loses their
/// values.
const MAX_CANDIDATES: usize = 8;

/// A state that a key may have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// Whether the key exists.
    pub exists: bool,
    /// The value; `None` if the key does not exist or the value is unknown.
    pub value: Option<Arc<[u8]>>,
    /// ID of the lease; 0 for no lease, and none if it is unknown.
    pub lease: Option<i64>,
    /// Index of the log entry that produced this state; 0 if the state predates the log.
    pub index: u64,
    version: Span,
    created: Span,
    /// The revision of the last put, also of a key that was deleted since.
    modified: Span,
    /// An upper bound for the revisions of all puts before the last one.
    earlier: i64,
}

impl Candidate {
    /// A key that does not exist at a revision of at most `latest`.
    pub(super) fn absent(latest: i64) -> Self {
        Self {
            exists: false,
            value: None,
            lease: Some(0),
            index: 0,
            version: Span::exactly(0),
            created: Span::exactly(0),
            modified: Span::new(0, latest),
            earlier: latest,
        }
    }

    /// A key that exists at a revision of at most `latest`.
    pub(super) fn unknown(latest: i64) -> Self {
        Self {
            exists: true,
            lease: None,
            version: Span::POSITIVE,
            created: Span::new(1, latest),
            modified: Span::new(1, latest),
            ..Self::absent(latest)
        }
    }

    pub(super) fn stored(record: &Record<'_>) -> Self {
        Self {
            exists: true,
            value: Some(record.value.into()),
            lease: Some(record.lease),
            index: 0,
            version: Span::exactly(record.version),
            created: Span::exactly(record.create_revision),
            modified: Span::exactly(record.revision.main),
            earlier: record.revision.main,
        }
    }

    /// The state after a put. Returns `None` if the put fails, because it keeps the value or lease
    /// of a missing key.
    pub(super) fn put(
        &self,
        value: Option<&[u8]>,
        lease: Option<i64>,
        index: u64,
        revision: Span,
    ) -> Option<Self> {
        let keeps_value_or_lease = value.is_none() || lease.is_none();
        if keeps_value_or_lease && !self.exists {
            return None;
        }
        Some(Self {
            exists: true,
            value: value.map(Arc::from).or_else(|| self.value.clone()),
            lease: lease.or(self.lease),
            index,
            version: self.version.count(Truth::Yes),
            created: if self.exists { self.created } else { revision },
            modified: revision,
            earlier: self.modified.max,
        })
    }

    pub(super) fn deleted(&self, index: u64) -> Self {
        Self {
            index: if self.exists { index } else { self.index },
            modified: self.modified,
            ..Self::absent(self.earlier)
        }
    }

    /// Narrows this state by assuming that the condition evaluates to `holds`. Returns `None` if
    /// that is impossible.
    pub(super) fn assume(&self, condition: &Condition<'_>, holds: bool) -> Option<Self> {
        // To assume that the condition fails, invert the orderings that it accepts.
        let accepts = condition.accepts.map(|it| it == holds);
        let [less, equal, greater] = accepts;
        let is_accepted = |order| match order {
            Ordering::Less => less,
            Ordering::Equal => equal,
            Ordering::Greater => greater,
        };

        let mut new = self.clone();
        match condition.target {
            ConditionTarget::Version(operand) => {
                new.version = self.version.accepted(accepts, operand)?
            }
            ConditionTarget::Created(operand) => {
                new.created = self.created.accepted(accepts, operand)?
            }
            ConditionTarget::Modified(operand) if self.exists => {
                new.modified = self.modified.accepted(accepts, operand)?;
            }
            // `modified` still has a deleted key's last put, but etcd compares with 0.
            ConditionTarget::Modified(operand) => {
                return is_accepted(0.cmp(&operand)).then_some(new);
            }
            // In etcd, every value comparison fails on a missing key.
            ConditionTarget::Value(_) if !self.exists => return (!holds).then_some(new),
            ConditionTarget::Value(operand) => {
                let order = self.value.as_deref().map(|value| value.cmp(operand));
                return order.is_none_or(is_accepted).then_some(new);
            }
            ConditionTarget::Lease(operand) => {
                let order = self.lease.map(|lease| lease.cmp(&operand));
                return order.is_none_or(is_accepted).then_some(new);
            }
        }
        Some(new)
    }

    /// Evaluates a condition on this state. An undecidable condition counts as likely, because the
    /// client expected it to hold.
    pub(super) fn meets(&self, condition: &Condition<'_>) -> Truth {
        let can_hold = self.assume(condition, true).is_some();
        let can_fail = self.assume(condition, false).is_some();
        if can_hold && can_fail { Truth::Likely } else { can_hold.into() }
    }

    /// Narrows this state by assuming that the key was once put at `revision`. Returns `None` if
    /// that is impossible.
    pub(super) fn having_had(&self, revision: i64) -> Option<Self> {
        let is_last_put = revision > self.earlier;
        let max = if is_last_put { revision } else { i64::MAX };
        Some(Self { modified: self.modified.within(revision, max)?, ..self.clone() })
    }

    /// Whether this state is consistent with a stored record, or with a missing key if `record` is
    /// `None`.
    pub(super) fn fits(&self, record: Option<&Record<'_>>) -> bool {
        let Some(record) = record else {
            return !self.exists;
        };
        self.exists
            && self.value.as_deref().is_none_or(|it| it == record.value)
            && self.version.contains(record.version)
            && self.created.contains(record.create_revision)
            && self.modified.contains(record.revision.main)
    }

    /// Whether a client would read the same value and lease.
    pub fn has_same_content(&self, other: &Self) -> bool {
        (self.exists, &self.value, self.lease) == (other.exists, &other.value, other.lease)
    }

    /// Widens this state, so that it includes the other one. Both must exist, or both must be
    /// absent.
    fn include(&mut self, other: &Self) {
        self.value.take_if(|it| other.value.as_ref() != Some(it));
        self.lease.take_if(|it| other.lease != Some(*it));
        self.version = self.version.union(other.version);
        self.created = self.created.union(other.created);
        self.modified = self.modified.union(other.modified);
        self.earlier = self.earlier.max(other.earlier);
    }
}

/// Merges equivalent candidates and limits their number. The first, most likely candidate stays
/// first.
pub(super) fn merge(candidates: impl IntoIterator<Item = Candidate>) -> Vec<Candidate> {
    let mut merged: Vec<Candidate> = Vec::with_capacity(1);
    for new in candidates {
        let is_full = merged.len() >= MAX_CANDIDATES;
        let is_same =
            |old: &Candidate| old.has_same_content(&new) && (old.index == new.index || !new.exists);
        let position = merged.iter().position(is_same).or_else(|| {
            let is_similar = |old: &Candidate| is_full && old.exists == new.exists;
            merged.iter().rposition(is_similar)
        });
        match position.and_then(|position| merged.get_mut(position)) {
            Some(old) => old.include(&new),
            None => merged.push(new),
        }
    }
    merged
}

/// Evaluates `holds` on each possible state of a key. If the results differ, the answer is
/// uncertain and leans towards the first.
pub(super) fn judge(candidates: &[Candidate], holds: impl Fn(&Candidate) -> Truth) -> Truth {
    candidates.iter().map(holds).reduce(Truth::or_perhaps).unwrap_or(Truth::No)
}
