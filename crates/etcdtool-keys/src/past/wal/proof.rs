//! Decides whether the result of a replay is proven to equal the member's data.
//!
//! A compaction may have removed the result's revision from the member. So a scratch copy of the
//! result is replayed up to the member's last entry, and must match the member's revision and keys.
//! That misses keys that were overwritten in between, so the log must confirm any of those that
//! came from the backup.

use super::continuation::Comparison;

/// The evidence for a result.
#[derive(Debug, PartialEq, Eq)]
pub enum Proof {
    /// The member has the same keys at the revision of the result.
    AtRevision,
    /// Replaying a copy of the result further gave the member's keys at a later revision.
    Later,
    /// There is no proof, for this reason.
    Missing(String),
}

/// A mismatch with the member's database, for which the result is rejected.
#[derive(Debug, PartialEq, Eq)]
pub struct Difference {
    /// The first revision that is known to differ.
    pub revision: i64,
    /// Whether a replay that stops before that revision can still be verified.
    pub can_end_before: bool,
}

/// The facts that decide whether a replay's result is proven.
pub struct ReplayFacts {
    /// The result's revision.
    pub revision: i64,
    /// Whether the user asked for that revision, rather than for a log entry.
    pub is_chosen_by_revision: bool,
    /// The result, compared with the member's database.
    pub at_revision: Comparison,
    /// Why the log cannot confirm the backup's keys that were overwritten after the result.
    pub missing_evidence: Option<String>,
    /// The copy that was replayed further, compared with the member's database. `None` if there was
    /// no such replay.
    pub later: Option<Comparison>,
}

impl ReplayFacts {
    /// Whether the caller must fill in `missing_evidence`.
    pub fn needs_log_evidence(&self) -> bool {
        matches!(self.at_revision, Comparison::Incomplete(_))
    }

    /// Whether the caller must fill in `later`, which takes another run of etcd.
    pub fn needs_later_replay(&self) -> bool {
        match self.at_revision {
            Comparison::Differs(_) => false,
            // Keep checking a result that ends at a given entry, because it may still lack the
            // changes of its last entries.
            Comparison::Equal => !self.is_chosen_by_revision,
            Comparison::Incomplete(_) => true,
        }
    }

    /// Returns the evidence for the result, or the difference that disproves it.
    pub fn verdict(self) -> Result<Proof, Difference> {
        use Comparison::{Differs, Equal, Incomplete};

        match (self.at_revision, self.later) {
            (Differs(revision), _) => Err(Difference { revision, can_end_before: true }),
            // The next revision counts too, because the result's last entries may have failed to
            // create it.
            (Equal, Some(Differs(revision))) if revision - 1 <= self.revision => {
                Err(Difference { revision, can_end_before: true })
            }
            (Equal, _) => Ok(Proof::AtRevision),
            (Incomplete(_), Some(Differs(revision))) => {
                Err(Difference { revision, can_end_before: false })
            }
            (Incomplete(_), Some(Equal)) => match self.missing_evidence {
                Some(doubt) => Ok(Proof::Missing(format!(
                    "the member has compacted the result's revision, and {doubt}"
                ))),
                None => Ok(Proof::Later),
            },
            (Incomplete(reason), None) | (Incomplete(_), Some(Incomplete(reason))) => {
                Ok(Proof::Missing(reason))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Comparison::{Differs, Equal, Incomplete};
    use super::*;

    /// A replay with `--until-index` that ends at revision 10.
    fn replay(at_revision: Comparison, later: Option<Comparison>) -> ReplayFacts {
        ReplayFacts {
            revision: 10,
            is_chosen_by_revision: false,
            at_revision,
            missing_evidence: None,
            later,
        }
    }

    fn compacted(later: Option<Comparison>) -> ReplayFacts {
        replay(Incomplete("compacted".into()), later)
    }

    #[test]
    fn equal_keys_at_the_requested_revision_need_no_further_check() {
        let facts = ReplayFacts { is_chosen_by_revision: true, ..replay(Equal, None) };
        assert!(!facts.needs_log_evidence() && !facts.needs_later_replay());
        assert_eq!(facts.verdict(), Ok(Proof::AtRevision));
    }

    #[test]
    fn result_with_other_keys_than_the_member_is_rejected() {
        let facts = replay(Differs(7), None);
        assert!(!facts.needs_later_replay());
        assert_eq!(facts.verdict(), Err(Difference { revision: 7, can_end_before: true }));
    }

    #[test]
    fn result_that_may_lack_its_last_write_is_rejected() {
        let facts = replay(Equal, Some(Differs(11)));
        assert!(facts.needs_later_replay());
        assert_eq!(facts.verdict(), Err(Difference { revision: 11, can_end_before: true }));
    }

    #[test]
    fn equal_result_stays_proven_if_later_entries_fail() {
        for later in [Differs(12), Incomplete("etcd failed".into())] {
            assert_eq!(replay(Equal, Some(later)).verdict(), Ok(Proof::AtRevision));
        }
    }

    #[test]
    fn compacted_revision_is_judged_by_the_later_replay() {
        assert!(compacted(None).needs_later_replay());
        assert_eq!(compacted(Some(Equal)).verdict(), Ok(Proof::Later));

        let difference = Difference { revision: 20, can_end_before: false };
        assert_eq!(compacted(Some(Differs(20))).verdict(), Err(difference));
    }

    #[test]
    fn compacted_revision_is_unproven_without_a_later_replay() {
        assert_eq!(compacted(None).verdict(), Ok(Proof::Missing("compacted".into())));

        let failed = compacted(Some(Incomplete("etcd failed".into())));
        assert_eq!(failed.verdict(), Ok(Proof::Missing("etcd failed".into())));
    }

    #[test]
    fn compacted_revision_is_unproven_if_the_log_cannot_confirm_the_backup() {
        let mut facts = compacted(Some(Equal));
        assert!(facts.needs_log_evidence());

        facts.missing_evidence = Some("a key was overwritten".into());
        let reason = "the member has compacted the result's revision, and a key was overwritten";
        assert_eq!(facts.verdict(), Ok(Proof::Missing(reason.into())));
    }
}
