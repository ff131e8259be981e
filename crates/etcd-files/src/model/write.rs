//! Applies puts, deletions and transactions.

use std::collections::BTreeMap;
use std::slice;

use super::candidate::{Candidate, merge};
use super::keys::{contains, expected_revision};
use super::truth::Truth;
use super::{Change, Model, NOSPACE, Reason, Report, Verdict, Write};
use crate::{Condition, Operation};

/// Once requests have compared one key with this many increasing revisions, assume that the latest
/// of them was created after the first request. Otherwise that many clients would each have held a
/// different stale revision, and sent them in ascending order.
const RISING_REVISIONS: usize = 16;

/// One of the two branches of a request, with its nested transactions resolved.
struct Branch<'a> {
    /// Whether the conditions select this branch.
    taken: Verdict,
    /// Whether etcd accepts the branch if it is taken. etcd checks all operations before it applies
    /// any.
    accepted: Verdict,
    steps: Vec<Step<'a>>,
}

/// An operation other than a transaction.
struct Step<'a> {
    operation: &'a Operation<'a>,
    /// Whether the nested conditions select it.
    runs: Verdict,
    keys: Vec<Vec<u8>>,
    /// Whether the operation changes a key if it runs.
    changes: Truth,
}

impl Branch<'_> {
    fn verdict(&self, step: &Step<'_>) -> Verdict {
        self.taken.and(self.accepted).and(step.runs)
    }

    /// Whether the branch makes a revision if it is taken.
    fn changes(&self) -> Truth {
        self.steps
            .iter()
            .map(|it| it.runs.applied.min(it.changes))
            .max()
            .unwrap_or(Truth::No)
            .min(self.accepted.applied)
    }
}

impl Model {
    pub(super) fn write(
        &mut self,
        index: u64,
        operation: &Operation<'_>,
        verdict: Verdict,
        report: &mut Report<'_>,
    ) {
        let (conditions, success, failure) = match operation {
            Operation::Txn { conditions, success, failure } => {
                (&conditions[..], &success[..], &failure[..])
            }
            _ => (&[][..], slice::from_ref(operation), &[][..]),
        };
        self.observe(conditions, success);
        let is_full = self.has_alarm(NOSPACE).min(needs_space(operation));
        let verdict = verdict.requiring(!is_full, Reason::Alarm);
        let open: Vec<_> = conditions
            .iter()
            .map(|it| (it, self.keys.meet(it)))
            .filter(|(_, holds)| *holds != Truth::Yes)
            .collect();
        let holds = all(open.iter().map(|(_, holds)| *holds));
        let then = self.branch(success, (holds, Reason::Condition), verdict);
        let otherwise = self.branch(failure, (!holds, Reason::Otherwise), verdict);

        let mut writes: BTreeMap<&[u8], Vec<(bool, &Step<'_>)>> = BTreeMap::new();
        let mut cleared = Vec::new();
        for (is_success, branch) in [(true, &then), (false, &otherwise)] {
            for step in &branch.steps {
                let verdict = branch.verdict(step);
                self.report(step, verdict, report);
                if verdict.applied == Truth::No {
                    continue;
                }
                for key in &step.keys {
                    writes.entry(key).or_default().push((is_success, step));
                }
                if let (Operation::Delete { key, end }, Truth::Yes) =
                    (step.operation, verdict.applied)
                {
                    cleared.push((key, end));
                }
            }
        }
        for (key, steps) in writes {
            let mut new = Vec::new();
            for old in self.keys.get(key).iter() {
                for &is_success in holds.cases() {
                    let Some(old) = assume(key, old, &open, is_success) else {
                        continue;
                    };
                    let branch = if is_success { &then } else { &otherwise };
                    for &is_accepted in branch.accepted.applied.cases() {
                        let steps = steps.iter().filter(|it| is_accepted && it.0 == is_success);
                        let run =
                            |old: Vec<_>, (_, step): &(_, &Step<'_>)| self.run(step, &old, index);
                        new.extend(steps.fold(vec![old.clone()], run));
                    }
                }
            }
            self.keys.set(key, merge(new));
        }
        for (key, end) in cleared {
            self.keys.clear(key, end);
        }
        self.count_revision(holds.select(then.changes(), otherwise.changes()));
    }

    /// Infers the state of keys before a request, by assuming that its client expected the request
    /// to succeed.
    fn observe(&mut self, conditions: &[Condition<'_>], success: &[Operation<'_>]) {
        for condition in conditions.iter().filter(|it| it.end.is_empty()) {
            let key = condition.key;
            let writes_key = |operation: &Operation<'_>| match operation {
                Operation::Put { key: written, .. } | Operation::Delete { key: written, .. } => {
                    *written == key
                }
                _ => false,
            };
            let mut read = expected_revision(condition);
            if read.is_some() && !success.iter().any(writes_key) {
                read = None;
            }
            // A request that creates a key does not override an older backup as evidence, but a
            // request that updates the key does.
            let is_update = Candidate::absent(0).meets(condition) == Truth::No;
            let is_first_update = is_update && self.keys.is_unseen(key);
            if self.keys.is_unknown(key) || is_first_update || read.is_some() {
                if let Some(revision) = read {
                    self.date(key, revision);
                }
                self.keys.prefer(key, |it| it.meets(condition).is_likely());
            }
        }
        for operation in success {
            if let Operation::Delete { key, end: [] }
            | Operation::Put { key, value: None, .. }
            | Operation::Put { key, lease: None, .. } = operation
                && self.keys.is_unknown(key)
            {
                self.keys.prefer(key, |it| it.exists);
            }
        }
    }

    /// Keeps only the candidates that are consistent with a put of the key at `revision`. If there
    /// are none, stops trusting clients.
    fn date(&mut self, key: &[u8], revision: i64) {
        if !self.origin.trusts_clients {
            return;
        }
        let old = self.keys.get(key);
        let new: Vec<_> = old.iter().filter_map(|it| it.having_had(revision)).collect();
        if new.is_empty() {
            self.origin.trusts_clients = false;
            return;
        }
        self.keys.set(key, new);
        if self.keys.is_complete {
            return;
        }
        let (highest, rises) = self.expected.entry(key.to_vec()).or_default();
        if revision <= *highest {
            return;
        }
        *highest = revision;
        *rises += 1;
        if *rises >= RISING_REVISIONS {
            let origin = self.origin.revision.within(1, revision - 1);
            match origin.zip(self.revision.within(revision, i64::MAX)) {
                Some(narrowed) => (self.origin.revision, self.revision) = narrowed,
                None => self.origin.trusts_clients = false,
            }
        }
    }

    fn branch<'a>(
        &self,
        operations: &'a [Operation<'a>],
        (is_taken, reason): (Truth, Reason),
        accepted: Verdict,
    ) -> Branch<'a> {
        let mut branch = Branch {
            taken: Verdict::APPLIED.requiring(is_taken, reason),
            accepted,
            steps: Vec::new(),
        };
        self.add_steps(operations, Verdict::APPLIED, &mut branch);
        branch
    }

    /// Flattens nested transactions into steps. This is valid because etcd evaluates all nested
    /// conditions before any write.
    fn add_steps<'a>(&self, operations: &'a [Operation<'a>], runs: Verdict, to: &mut Branch<'a>) {
        for operation in operations {
            let mut require = |holds: Truth, reason| {
                to.accepted = to.accepted.requiring(holds.max(!runs.applied), reason);
            };
            let (keys, changes) = match *operation {
                Operation::Put { key, value, lease } => {
                    if value.is_none() || lease.is_none() {
                        require(self.keys.exists(key), Reason::Condition);
                    }
                    if let Some(lease) = lease.filter(|it| *it != 0) {
                        require(self.has_lease(lease), Reason::Lease);
                    }
                    (vec![key.to_vec()], Truth::Yes)
                }
                Operation::Delete { key, end } => {
                    let (mut keys, changes) = self.deleted_keys(key, end);
                    // Also delete keys that this request has put, because etcd allows that overlap
                    // if the range is open-ended.
                    let puts = to.steps.iter().filter_map(|step| match *step.operation {
                        Operation::Put { key, .. } if step.runs.applied != Truth::No => Some(key),
                        _ => None,
                    });
                    keys.extend(puts.filter(|it| contains(key, end, it)).map(<[u8]>::to_vec));
                    keys.sort();
                    keys.dedup();
                    (keys, changes)
                }
                Operation::ReadRevision => {
                    require(Truth::Likely, Reason::Condition);
                    continue;
                }
                Operation::Txn { ref conditions, ref success, ref failure } => {
                    let holds = all(conditions.iter().map(|it| self.keys.meet(it)));
                    self.add_steps(success, runs.requiring(holds, Reason::Condition), to);
                    self.add_steps(failure, runs.requiring(!holds, Reason::Otherwise), to);
                    continue;
                }
            };
            to.steps.push(Step { operation, runs, keys, changes });
        }
    }

    /// The named keys of a range that may exist, and whether the range has any key.
    fn deleted_keys(&self, key: &[u8], end: &[u8]) -> (Vec<Vec<u8>>, Truth) {
        let (named, mut has_keys) = match end {
            [] => (vec![key], Truth::No),
            _ if self.keys.may_lack(key, end) => (self.keys.live(key, end), Truth::Likely),
            _ => (self.keys.live(key, end), Truth::No),
        };
        let mut keys = Vec::new();
        for key in named {
            let exists = self.keys.exists(key);
            has_keys = has_keys.max(exists);
            if exists != Truth::No {
                keys.push(key.to_vec());
            }
        }
        (keys, has_keys)
    }

    fn report(&self, step: &Step<'_>, verdict: Verdict, report: &mut Report<'_>) {
        let (key, change) = match *step.operation {
            Operation::Put { key, value, lease } => {
                let lease = lease.or_else(|| self.keys.get(key).first()?.lease);
                let lease = lease.unwrap_or(0);
                (key, Change::Put { value, lease })
            }
            Operation::Delete { key, end } => (key, Change::Delete { end }),
            Operation::ReadRevision | Operation::Txn { .. } => return,
        };
        let write = Write {
            key,
            change,
            keys: &step.keys,
            verdict,
            revision: self.next_revision(verdict.applied.min(step.changes)),
        };
        report(&write, &self.keys);
    }

    /// The candidates of a key after a step.
    fn run(&self, step: &Step<'_>, old: &[Candidate], index: u64) -> Vec<Candidate> {
        let revision = self.revision.count(Truth::Yes);
        merge(old.iter().flat_map(|old| {
            step.runs.applied.cases().iter().filter_map(move |runs| match *step.operation {
                _ if !runs => Some(old.clone()),
                Operation::Put { value, lease, .. } => old.put((value, lease), index, revision),
                _ => Some(old.deleted(index)),
            })
        }))
    }
}

fn all(results: impl Iterator<Item = Truth>) -> Truth {
    results.min().unwrap_or(Truth::Yes)
}

/// Narrows a key's candidate by assuming that all conditions hold, or that one fails. Returns
/// `None` if that is impossible.
fn assume(
    key: &[u8],
    old: &Candidate,
    conditions: &[(&Condition<'_>, Truth)],
    holds: bool,
) -> Option<Candidate> {
    let is_own = |condition: &Condition<'_>| condition.key == key && condition.end.is_empty();
    let mut conditions = conditions.iter().map(|(condition, _)| *condition);
    if holds {
        let mut own = conditions.filter(|it| is_own(it));
        return own.try_fold(old.clone(), |old, it| old.assume(it, true));
    }
    let mut may_fail = |it: &&Condition<'_>| !is_own(it) || old.meets(it) != Truth::Yes;
    match (conditions.find(&mut may_fail)?, conditions.find(may_fail)) {
        (only, None) if is_own(only) => old.assume(only, false),
        _ => Some(old.clone()),
    }
}

/// Whether a NOSPACE alarm blocks the request. A put in either branch counts; a nested put only in
/// recent etcd versions.
fn needs_space(operation: &Operation<'_>) -> Truth {
    let Operation::Txn { success, failure, .. } = operation else {
        return matches!(operation, Operation::Put { .. }).into();
    };
    success
        .iter()
        .chain(failure)
        .map(|it| match it {
            Operation::Txn { .. } => needs_space(it).min(Truth::Likely),
            _ => needs_space(it),
        })
        .max()
        .unwrap_or(Truth::No)
}
