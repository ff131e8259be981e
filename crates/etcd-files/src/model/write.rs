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

/// A request whose conditions have been evaluated. A plain put or deletion has no conditions.
struct Transaction<'a> {
    /// The conditions that may fail.
    open: Vec<&'a Condition<'a>>,
    /// Whether all conditions hold.
    holds: Truth,
    then: Branch<'a>,
    otherwise: Branch<'a>,
}

impl<'a> Transaction<'a> {
    fn branch(&self, is_success: bool) -> &Branch<'a> {
        if is_success { &self.then } else { &self.otherwise }
    }
}

/// A step that may write a key.
struct PossibleWrite<'a> {
    /// Whether the step is in the success branch.
    is_success: bool,
    step: &'a Step<'a>,
}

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
        let changes = self.steps.iter().map(|step| step.runs.applied.and(step.changes));
        Truth::any(changes).and(self.accepted.applied)
    }
}

impl Model {
    /// Applies a put, a deletion or a transaction, and reports the writes of both branches.
    pub(super) fn write(
        &mut self,
        index: u64,
        operation: &Operation<'_>,
        verdict: Verdict,
        report: &mut Report<'_>,
    ) {
        let txn = self.evaluate(operation, verdict);

        let mut writes: BTreeMap<&[u8], Vec<PossibleWrite<'_>>> = BTreeMap::new();
        let mut cleared = Vec::new();
        for is_success in [true, false] {
            let branch = txn.branch(is_success);
            for step in &branch.steps {
                let verdict = branch.verdict(step);
                self.report(step, verdict, report);
                if verdict.applied == Truth::No {
                    continue;
                }
                for key in &step.keys {
                    writes.entry(key).or_default().push(PossibleWrite { is_success, step });
                }
                if verdict.applied == Truth::Yes
                    && let Operation::Delete { key, end } = step.operation
                {
                    cleared.push((key, end));
                }
            }
        }

        // Change the keys only now, because each report must see the state before the request.
        for (key, writes) in writes {
            let candidates = self.candidates_after(key, &txn, &writes, index);
            self.keys.set(key, candidates);
        }
        for (key, end) in cleared {
            self.keys.clear(key, end);
        }
        self.count_revision(txn.holds.select(txn.then.changes(), txn.otherwise.changes()));
    }

    /// Learns what a request reveals about the keys, and then evaluates its conditions and
    /// branches.
    fn evaluate<'a>(&mut self, operation: &'a Operation<'a>, verdict: Verdict) -> Transaction<'a> {
        let (conditions, success, failure) = match operation {
            Operation::Txn { conditions, success, failure } => {
                (&conditions[..], &success[..], &failure[..])
            }
            _ => (&[][..], slice::from_ref(operation), &[][..]),
        };
        self.observe(conditions, success);
        let is_full = self.has_alarm(NOSPACE).and(needs_space(operation));
        let verdict = verdict.requiring(!is_full, Reason::Alarm);
        let mut open = Vec::new();
        let mut holds = Truth::Yes;
        for condition in conditions {
            let is_met = self.keys.meet(condition);
            holds = holds.and(is_met);
            if is_met != Truth::Yes {
                open.push(condition);
            }
        }
        Transaction {
            open,
            holds,
            then: self.branch(success, holds, Reason::Condition, verdict),
            otherwise: self.branch(failure, !holds, Reason::Otherwise, verdict),
        }
    }

    /// The candidates of a key after a request. Tries each combination of an old candidate, a
    /// branch, and etcd accepting or refusing that branch, the most likely one first.
    fn candidates_after(
        &self,
        key: &[u8],
        txn: &Transaction<'_>,
        writes: &[PossibleWrite<'_>],
        index: u64,
    ) -> Vec<Candidate> {
        let mut new = Vec::new();
        for old in self.keys.get(key).iter() {
            for &is_success in txn.holds.cases() {
                let Some(narrowed) = assume(key, old, &txn.open, is_success) else {
                    continue;
                };
                for &is_accepted in txn.branch(is_success).accepted.applied.cases() {
                    let mut states = vec![narrowed.clone()];
                    if is_accepted {
                        for write in writes.iter().filter(|it| it.is_success == is_success) {
                            states = self.run(write.step, &states, index);
                        }
                    }
                    new.extend(states);
                }
            }
        }
        merge(new)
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
            // The revision at which the client has read the key, if this is a compare-and-swap.
            let read = match expected_revision(condition) {
                Some(revision) if success.iter().any(writes_key) => Some(revision),
                _ => None,
            };

            // A request that creates a key does not override an older backup as evidence, but a
            // request that updates the key does.
            let is_update = Candidate::absent(0).meets(condition) == Truth::No;
            let is_first_update = is_update && self.keys.is_unseen(key);
            if self.keys.is_unknown(key) || is_first_update || read.is_some() {
                if let Some(revision) = read {
                    self.assume_put_at(key, revision);
                }
                self.keys.prefer(key, |it| it.meets(condition).is_likely());
            }
        }

        // A client that deletes a key, or keeps its value or lease, expects the key to exist.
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
    fn assume_put_at(&mut self, key: &[u8], revision: i64) {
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
        if !self.keys.is_complete {
            self.note_expected_revision(key, revision);
        }
    }

    /// Records that a request expects the key at `revision`. After [`RISING_REVISIONS`] increases,
    /// concludes that the cluster reached this revision between the first request and now.
    fn note_expected_revision(&mut self, key: &[u8], revision: i64) {
        let (highest, rises) = self.expected.entry(key.to_vec()).or_default();
        if revision <= *highest {
            return;
        }
        *highest = revision;
        *rises += 1;
        if *rises >= RISING_REVISIONS {
            let origin = self.origin.revision.within(1, revision - 1);
            let current = self.revision.within(revision, i64::MAX);
            if let (Some(origin), Some(current)) = (origin, current) {
                self.origin.revision = origin;
                self.revision = current;
            } else {
                self.origin.trusts_clients = false;
            }
        }
    }

    fn branch<'a>(
        &self,
        operations: &'a [Operation<'a>],
        is_taken: Truth,
        reason: Reason,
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
            // etcd checks only the operations that run, so a requirement of any other one is met.
            let mut require = |holds: Truth, reason| {
                to.accepted = to.accepted.requiring(holds.or(!runs.applied), reason);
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
                    let holds = Truth::all(conditions.iter().map(|it| self.keys.meet(it)));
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
            has_keys = has_keys.or(exists);
            if exists != Truth::No {
                keys.push(key.to_vec());
            }
        }
        (keys, has_keys)
    }

    /// Passes a put or a deletion to the callback.
    fn report(&self, step: &Step<'_>, verdict: Verdict, report: &mut Report<'_>) {
        let (key, change) = match *step.operation {
            Operation::Put { key, value, lease } => {
                // `None` keeps the key's lease, which counts as 0 if it is unknown.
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
            revision: self.next_revision(verdict.applied.and(step.changes)),
        };
        report(&write, &self.keys);
    }

    /// The candidates of a key after a step.
    fn run(&self, step: &Step<'_>, old: &[Candidate], index: u64) -> Vec<Candidate> {
        let revision = self.revision.count(Truth::Yes);
        merge(old.iter().flat_map(|old| {
            step.runs.applied.cases().iter().filter_map(move |runs| match *step.operation {
                _ if !runs => Some(old.clone()),
                Operation::Put { value, lease, .. } => old.put(value, lease, index, revision),
                _ => Some(old.deleted(index)),
            })
        }))
    }
}

/// Narrows a key's candidate by assuming that all conditions hold, or that one fails. Returns
/// `None` if that is impossible.
fn assume(
    key: &[u8],
    old: &Candidate,
    conditions: &[&Condition<'_>],
    holds: bool,
) -> Option<Candidate> {
    let is_own = |condition: &Condition<'_>| condition.key == key && condition.end.is_empty();
    if holds {
        let mut own = conditions.iter().filter(|it| is_own(it));
        return own.try_fold(old.clone(), |old, it| old.assume(it, true));
    }
    let mut may_fail = conditions.iter().filter(|it| !is_own(it) || old.meets(it) != Truth::Yes);
    let suspect = may_fail.next()?;
    // If several conditions may have failed, the failure proves nothing about any one of them.
    let is_only_suspect = may_fail.next().is_none();
    if is_only_suspect && is_own(suspect) { old.assume(suspect, false) } else { Some(old.clone()) }
}

/// Whether a NOSPACE alarm blocks the request. A put in either branch counts; a nested put only in
/// recent etcd versions.
fn needs_space(operation: &Operation<'_>) -> Truth {
    let Operation::Txn { success, failure, .. } = operation else {
        return matches!(operation, Operation::Put { .. }).into();
    };
    Truth::any(success.iter().chain(failure).map(|inner| match inner {
        Operation::Txn { .. } => needs_space(inner).and(Truth::Likely),
        _ => needs_space(inner),
    }))
}
