//! Tracks the possible states (candidates) of every key while the write-ahead log is replayed.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ops::Bound;
use std::sync::Arc;

use super::base::Base;
use super::candidate::{Candidate, judge};
use super::truth::Truth;
use crate::{Condition, ConditionTarget};

/// The possible states (candidates) of every key. Methods take a range as a start key and a range
/// end, as in etcd's API.
#[derive(Clone, Debug)]
pub struct Keys {
    /// The candidates of each key that a request has named.
    pub(super) seen: BTreeMap<Vec<u8>, Vec<Candidate>>,
    /// The keys in `seen` that may exist. Kept separately, so that a range request need not visit
    /// every deleted key.
    live: BTreeSet<Vec<u8>>,
    pub(super) base: Option<Arc<Base>>,
    /// Whether `base` has the exact state of every key that is not in `seen`.
    pub(super) is_complete: bool,
    /// An upper bound for the revision of every key that is not in `seen`.
    latest: i64,
    /// Ranges that were deleted, and so contain no keys except those in `seen`.
    cleared: BTreeMap<Vec<u8>, Vec<u8>>,
    /// The keys that may be attached to each lease, or to an unknown one.
    pub(super) attached: HashMap<Option<i64>, BTreeSet<Vec<u8>>>,
}

pub(super) fn contains(start: &[u8], end: &[u8], key: &[u8]) -> bool {
    match end {
        [] => key == start,
        [0] => key >= start,
        _ => key >= start && key < end,
    }
}

/// Whether the first range has all keys of the second one.
fn includes((outer_start, outer_end): (&[u8], &[u8]), (start, end): (&[u8], &[u8])) -> bool {
    let is_unbounded = |end: &[u8]| end == [0];
    let ends_within =
        end.is_empty() || is_unbounded(outer_end) || (!is_unbounded(end) && end <= outer_end);
    contains(outer_start, outer_end, start) && ends_within
}

fn from(key: &[u8]) -> (Bound<&[u8]>, Bound<&[u8]>) {
    (Bound::Included(key), Bound::Unbounded)
}

/// The sorted keys of a range, taken from `base` and from `keys`. `keys` must ascend from the start
/// of the range.
fn within<'a>(
    (start, end): (&[u8], &[u8]),
    keys: impl Iterator<Item = &'a Vec<u8>>,
    base: Option<&'a Base>,
) -> Vec<&'a [u8]> {
    let is_within = |key: &&[u8]| contains(start, end, key);
    let mut keys: Vec<_> = keys.map(Vec::as_slice).take_while(is_within).collect();
    if let Some(base) = base {
        let stored = base.records_from(start).map(|it| it.key);
        keys.extend(stored.take_while(is_within));
        keys.sort();
        keys.dedup();
    }
    keys
}

impl Keys {
    pub(super) fn new(base: Option<Arc<Base>>, is_complete: bool, latest: i64) -> Self {
        Self {
            seen: BTreeMap::new(),
            live: BTreeSet::new(),
            base,
            is_complete,
            latest,
            cleared: BTreeMap::new(),
            attached: HashMap::new(),
        }
    }

    /// The states that a key may have, the most likely one first.
    pub fn get(&self, key: &[u8]) -> Cow<'_, [Candidate]> {
        if let Some(candidates) = self.seen.get(key) {
            return candidates.into();
        }
        let stored = self.base.as_ref().and_then(|base| base.get(key));
        let mut candidates: Vec<_> = stored.iter().map(Candidate::stored).collect();
        let is_unknown = self.may_lack(key, &[]);
        if is_unknown || candidates.is_empty() {
            candidates.push(Candidate::absent(self.latest));
        }
        if is_unknown {
            candidates.push(Candidate::unknown(self.latest));
        }
        candidates.into()
    }

    /// The keys of a range that a request or the backup has named, in their order.
    pub fn named(&self, start: &[u8], end: &[u8]) -> Vec<&[u8]> {
        let seen = self.seen.range::<[u8], _>(from(start));
        within((start, end), seen.map(|it| it.0), self.base.as_deref())
    }

    /// Like [`named`](Self::named), but omits most keys that are certainly absent.
    pub(super) fn live(&self, start: &[u8], end: &[u8]) -> Vec<&[u8]> {
        let uses_base = self.base.is_some() && !self.is_cleared(start, end);
        let base = if uses_base { self.base.as_deref() } else { None };
        within((start, end), self.live.range::<[u8], _>(from(start)), base)
    }

    /// Whether the range may contain keys other than the [named](Self::named) ones.
    pub fn may_lack(&self, start: &[u8], end: &[u8]) -> bool {
        !self.is_complete && !self.is_cleared(start, end)
    }

    fn is_cleared(&self, start: &[u8], end: &[u8]) -> bool {
        let before = (Bound::Unbounded, Bound::Included(start));
        let cleared = self.cleared.range::<[u8], _>(before).next_back();
        cleared.is_some_and(|it| includes((it.0, it.1), (start, end)))
    }

    /// Records that a range was deleted. The caller must already have deleted its named keys.
    pub(super) fn clear(&mut self, start: &[u8], end: &[u8]) {
        let is_single_or_empty = end.is_empty() || !contains(start, end, start);
        if is_single_or_empty || self.is_cleared(start, end) {
            return;
        }
        // The new range makes the ranges inside it redundant, so remove them.
        let inner_starts: Vec<_> = self
            .cleared
            .range::<[u8], _>(from(start))
            .take_while(|it| includes((start, end), (it.0, it.1)))
            .map(|(inner_start, _)| inner_start.clone())
            .collect();
        for inner_start in inner_starts {
            self.cleared.remove(&inner_start);
        }
        self.cleared.insert(start.to_vec(), end.to_vec());
    }

    pub(super) fn set(&mut self, key: &[u8], candidates: Vec<Candidate>) {
        for candidate in candidates.iter().filter(|it| it.lease != Some(0)) {
            let keys = self.attached.entry(candidate.lease).or_default();
            keys.insert(key.to_vec());
        }
        if !candidates.iter().any(|it| it.exists) {
            self.live.remove(key);
        } else if !self.live.contains(key) {
            self.live.insert(key.to_vec());
        }
        self.seen.insert(key.to_vec(), candidates);
    }

    /// Makes the first candidate that fits the most likely one.
    pub(super) fn prefer(&mut self, key: &[u8], fits: impl Fn(&Candidate) -> bool) {
        let mut candidates = self.get(key).into_owned();
        if let Some(position) = candidates.iter().position(fits) {
            let preferred = candidates.remove(position);
            candidates.insert(0, preferred);
        }
        self.set(key, candidates);
    }

    /// Whether the key's state is uncertain and no request has named the key. An outdated backup
    /// may still have it.
    pub(super) fn is_unseen(&self, key: &[u8]) -> bool {
        self.may_lack(key, &[]) && !self.seen.contains_key(key)
    }

    /// Whether the key's state is uncertain and neither a request nor the backup has named the key.
    pub(super) fn is_unknown(&self, key: &[u8]) -> bool {
        self.may_lack(key, &[]) && self.named(key, &[]).is_empty()
    }

    /// Whether a key exists.
    pub fn exists(&self, key: &[u8]) -> Truth {
        judge(&self.get(key), |it| it.exists.into())
    }

    /// Evaluates a condition. On a range, it must hold for every key, and an empty range counts as
    /// a missing key.
    pub(super) fn meet(&self, condition: &Condition<'_>) -> Truth {
        let Condition { key, end, .. } = *condition;
        if end.is_empty() {
            return judge(&self.get(key), |it| it.meets(condition));
        }
        // Keys that nothing has named probably do not exist, but could fail the condition.
        let (mut has_keys, mut all_meet) = if self.may_lack(key, end) {
            (Truth::Unlikely, Truth::Likely)
        } else {
            (Truth::No, Truth::Yes)
        };
        for key in self.live(key, end) {
            let meets = |it: &Candidate| if it.exists { it.meets(condition) } else { Truth::Yes };
            has_keys = has_keys.or(self.exists(key));
            all_meet = all_meet.and(judge(&self.get(key), meets));
        }
        has_keys.select(all_meet, Candidate::absent(0).meets(condition))
    }
}

/// Returns R if the condition is `mod(key) = R` on a single key, with R above 0.
pub fn expected_revision(condition: &Condition<'_>) -> Option<i64> {
    let is_equality = condition.accepts == Condition::EQUAL && condition.end.is_empty();
    match condition.target {
        ConditionTarget::Modified(revision @ 1..) if is_equality => Some(revision),
        _ => None,
    }
}
