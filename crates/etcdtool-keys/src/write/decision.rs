//! The possible results for one key of an import, a prune or a revert.

/// What happens to a change, given the current state of its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Decision {
    Write,
    /// The key has the value already.
    Equal,
    /// An option leaves the key alone.
    Skip,
    LeftOut(LeaseProblem),
    /// Another client has changed the key.
    Conflict,
}

/// Why a key is left out by default. [`LeasedKeys`](super::stats::LeasedKeys) explains each case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LeaseProblem {
    Ended,
    Foreign,
    Renamed,
    Held,
}
