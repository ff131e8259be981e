//! A cluster's position in its timeline, for detecting restores.
//!
//! A restored cluster can keep its ID, and reuses its revisions. But three numbers never decrease
//! within one timeline:
//!
//! | number | decreases after |
//! |---|---|
//! | the revision | a restore that does not raise it, until the cluster has caught up |
//! | the raft term | any restore, if there was an election before |
//! | the surplus: raft index minus revision | any restore, which restarts the index at 1. An entry creates at most one revision |
//!
//! A member reports the term and the index of its last applied entry. After it has caught up from a
//! raft snapshot, both are stale until the next write, so a term is used only if the member's
//! status shows that it is current.

mod ask;
mod witness;

use etcd_client::proto::{PbResponseHeader, PbStatusResponse};

pub use self::witness::Witness;

/// How far a cluster has come in its timeline. A field is `None` if the server or the file did not
/// provide it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Position {
    /// The cluster ID; 0 if unknown.
    pub cluster: u64,
    pub revision: i64,
    pub term: Option<u64>,
    /// Bounds of the surplus (raft index minus revision). It is not exact, because the two numbers
    /// come from different responses.
    pub min_surplus: Option<i64>,
    pub max_surplus: Option<i64>,
}

/// Whether a position continues an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Continuity {
    /// No number has decreased. Only comparing keys could still reveal a restore.
    Yes,
    No(Break),
    /// The surplus is unknown, and the other numbers have not decreased.
    Unknown,
}

/// The first number that shows that the cluster is in a different timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Break {
    Cluster,
    Revision,
    Term,
    Surplus,
}

impl Position {
    /// The position at a linearizable read. `before` is any member's status before the read, and
    /// `after` is the status of the member that served the read.
    pub fn of_read(
        before: &PbStatusResponse,
        read: &PbResponseHeader,
        after: Option<&PbStatusResponse>,
    ) -> Self {
        let surplus = |index: u64| index.cast_signed().saturating_sub(read.revision);
        // A member reports the term of its last applied entry, so trust that term if all entries
        // are applied. Under load that never happens, so also trust the term if the member has
        // caught up with `before` meanwhile.
        let has_current_term = |after: &PbStatusResponse| {
            let applied = after.raft_applied_index;
            let has_applied_all = applied >= after.raft_index;
            let has_caught_up = applied >= before.raft_index && applied > before.raft_applied_index;
            has_applied_all || has_caught_up
        };
        let mut position = Self::from(read);
        position.min_surplus = Some(surplus(before.raft_index));
        if let Some(after) = after {
            position.term = if has_current_term(after) { Some(after.raft_term) } else { None };
            position.max_surplus = Some(surplus(after.raft_index));
        }
        position
    }

    /// Whether this position is in the same timeline as `earlier`, which must have been read before
    /// this one was requested.
    ///
    /// A user who may not read the status can compare only the revision and the term, and so can
    /// get a false alarm from a member that has caught up from a raft snapshot.
    pub fn continues(&self, earlier: &Self) -> Continuity {
        let are_clusters_known = self.cluster != 0 && earlier.cluster != 0;
        if are_clusters_known && self.cluster != earlier.cluster {
            return Continuity::No(Break::Cluster);
        }
        if self.revision < earlier.revision {
            return Continuity::No(Break::Revision);
        }
        if let Some(term) = self.term
            && let Some(earlier_term) = earlier.term
            && term < earlier_term
        {
            return Continuity::No(Break::Term);
        }
        match (self.max_surplus, earlier.min_surplus) {
            (Some(now), Some(then)) if now < then => Continuity::No(Break::Surplus),
            (Some(_), Some(_)) => Continuity::Yes,
            _ => Continuity::Unknown,
        }
    }

    /// Whether the cluster was certainly restored or replaced since `earlier`.
    pub fn has_left(&self, earlier: &Self) -> bool {
        matches!(self.continues(earlier), Continuity::No(_))
    }

    /// The newest writes of a full read, if they are worth remembering. A watcher keeps them up to
    /// date only if the server has shown its raft log, and outdated ones would look like a restore.
    pub fn usable_witness<'a>(&self, newest: Option<&'a Witness>) -> Option<&'a Witness> {
        if self.min_surplus.is_some() { newest } else { None }
    }

    /// Merges in another position from the same timeline, keeping the higher numbers.
    pub fn advance(&mut self, other: &Self) {
        self.revision = self.revision.max(other.revision);
        self.term = self.term.max(other.term);
        self.min_surplus = self.min_surplus.max(other.min_surplus);
    }
}

impl From<&PbResponseHeader> for Position {
    fn from(header: &PbResponseHeader) -> Self {
        Self {
            cluster: header.cluster_id,
            revision: header.revision,
            // A member that has applied no entry since it started reports term 0, so treat that as
            // unknown.
            term: Some(header.raft_term).filter(|term| *term > 0),
            ..Self::default()
        }
    }
}

/// The position of one member, which can be behind the cluster.
impl From<&PbStatusResponse> for Position {
    fn from(status: &PbStatusResponse) -> Self {
        let header = status.header.unwrap_or_default();
        let mut position = Self::from(&header);
        let has_applied_all = status.raft_applied_index >= status.raft_index;
        if !has_applied_all {
            position.term = None;
        }
        let index = status.raft_index.cast_signed();
        if index > 0 {
            position.max_surplus = Some(index.saturating_sub(header.revision));
        }
        position
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(revision: i64, term: u64, index: i64) -> Position {
        Position {
            cluster: 1,
            revision,
            term: Some(term),
            min_surplus: Some(index - revision),
            max_surplus: Some(index - revision),
        }
    }

    #[test]
    fn each_number_can_show_a_restore() {
        let earlier = at(100, 3, 120);
        for (later, expected) in [
            (earlier, Continuity::Yes),
            (at(150, 4, 171), Continuity::Yes),
            (at(99, 3, 500), Continuity::No(Break::Revision)),
            (at(150, 2, 500), Continuity::No(Break::Term)),
            (at(1_000_100, 3, 5), Continuity::No(Break::Surplus)),
            (Position { cluster: 2, ..earlier }, Continuity::No(Break::Cluster)),
        ] {
            assert_eq!(later.continues(&earlier), expected, "{later:?}");
        }
    }

    #[test]
    fn term_counts_only_if_the_member_applies_entries() {
        let status = |(applied, committed)| PbStatusResponse {
            raft_term: 2,
            raft_applied_index: applied,
            raft_index: committed,
            ..PbStatusResponse::default()
        };
        for (before, after, is_current) in [
            ((900, 900), (900, 900), true),
            ((898, 900), (903, 905), true),
            // The raft snapshot has arrived before the read, and during the read.
            ((10, 900), (10, 900), false),
            ((10, 10), (10, 900), false),
        ] {
            let read = PbResponseHeader::default();
            let position = Position::of_read(&status(before), &read, Some(&status(after)));
            assert_eq!(position.term.is_some(), is_current, "{before:?} {after:?}");
        }
    }

    #[test]
    fn response_header_shows_a_restore_by_its_term_unless_that_is_unknown() {
        for (raft_term, is_restored) in [(2, true), (3, false), (0, false)] {
            let header =
                PbResponseHeader { revision: 150, raft_term, ..PbResponseHeader::default() };
            let status = PbStatusResponse { header: Some(header), ..PbStatusResponse::default() };
            for position in [Position::from(&header), Position::from(&status)] {
                assert_eq!(position.has_left(&at(100, 3, 120)), is_restored, "{position:?}");
            }
        }
    }

    #[test]
    fn revision_alone_is_no_evidence_of_the_same_timeline() {
        let known = at(100, 3, 120);
        let only = |revision| Position { revision, ..Position::default() };
        assert_eq!(only(100).continues(&known), Continuity::Unknown);
        assert_eq!(known.continues(&only(100)), Continuity::Unknown);
        assert!(only(99).has_left(&known) && known.has_left(&only(101)));
    }
}
