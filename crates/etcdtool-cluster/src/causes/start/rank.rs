//! Where new causes go in the list of a diagnosis.

use std::cmp::Reverse;

use crate::causes::Cause;

/// The position of a cause. The variants are in the order of the output.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// A member has started without its data.
    EmptyStart,
    /// A start with `--force-new-cluster`. It comes early, because it explains removed members.
    /// Among several, the one from the last log comes first.
    ForcedStart { log: Reverse<usize> },
    /// The member's own log or files show the cause. `rule` is an index into `RULES`.
    OwnSources { rule: usize },
    /// Another member's log shows the cause.
    PeerLog,
    /// The causes that the list had before.
    AlreadyListed,
    /// A failed start with `--force-new-cluster`. It comes last, because the flag does not explain
    /// the failure.
    FailedForcedStart,
}

/// Inserts new causes by their rank. Causes of the same rank keep their order.
pub(super) fn insert(causes: &mut Vec<Cause>, mut ranked: Vec<(Rank, Cause)>) {
    ranked.extend(causes.drain(..).map(|cause| (Rank::AlreadyListed, cause)));
    ranked.sort_by_key(|(rank, _)| *rank);
    causes.extend(ranked.into_iter().map(|(_, cause)| cause));
}
