//! Decides what happens to a record. An import and its preview share this rule.

use etcdtool_client::kv::Pair;

use super::leases::LeaseMode;
use super::options::{ImportOptions, WriteIf};
use crate::records::Record;
use crate::write::decision::{Decision, LeaseProblem};

/// The options, and what the record's file shows about leases.
#[derive(Clone, Copy)]
pub(super) struct Rule<'a> {
    pub(super) options: &'a ImportOptions,
    /// Whether a record without a lease leaves a key with a lease alone.
    pub(super) spares_leased: bool,
}

impl Rule<'_> {
    /// `problem` is set if the record cannot keep its own lease.
    pub(super) fn decide(
        self,
        record: &Record,
        problem: Option<LeaseProblem>,
        current: Option<Pair<'_>>,
    ) -> Decision {
        let options = self.options;
        let has_value = current.is_some_and(|current| current.value == record.value);
        let lease = current.map_or(0, |current| current.lease);
        let revision = current.map_or(0, |current| current.mod_revision);

        let is_skipped_for_lease = options.skips_leased && (record.lease != 0 || lease != 0);
        if is_skipped_for_lease || (options.write_if == WriteIf::Absent && current.is_some()) {
            return Decision::Skip;
        }
        let has_lease = match options.leases {
            LeaseMode::Drop => lease == 0,
            LeaseMode::Live | LeaseMode::Keep(_) => lease == record.lease,
            // No key has the new lease yet.
            LeaseMode::New(_) => lease == 0 && record.lease == 0,
        };
        let is_held = self.spares_leased && record.lease == 0 && lease != 0;
        if has_value && (has_lease || is_held || problem.is_some()) {
            return Decision::Equal;
        }
        if let Some(problem) = problem {
            return Decision::LeftOut(problem);
        }

        let is_changed = options.write_if == WriteIf::Unchanged && revision != record.mod_revision;
        if is_changed || options.confirmed_at.is_some_and(|confirmed| revision > confirmed) {
            return Decision::Conflict;
        }
        if is_held { Decision::LeftOut(LeaseProblem::Held) } else { Decision::Write }
    }
}
