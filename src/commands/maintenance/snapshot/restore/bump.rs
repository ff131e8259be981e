//! How much a restore raises the revision, so that clients notice that the data has changed.

use std::time::{Duration, SystemTime};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bump {
    pub revisions: u64,
    pub(super) kind: BumpKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BumpKind {
    /// The amount comes from the user.
    Given,
    /// The amount is the same for every restore.
    Fixed,
    /// The amount grows with time, so a later restore gets a higher revision.
    Rising,
}

/// The bump that etcd's documentation recommends for Kubernetes: more revisions than any cluster
/// creates between backups.
const MINIMUM: u64 = 1_000_000_000;
/// How fast the target revision grows. No cluster sustains a higher write rate.
const PER_MILLISECOND: u64 = 10;
const YEAR_2020: Duration = Duration::from_hours(438288);

impl Bump {
    /// A bump by an explicit amount.
    pub(super) const fn of(revisions: u64) -> Self {
        Self { revisions, kind: BumpKind::Given }
    }

    /// Raises `revision` to a time-based target that grows faster than any cluster's revision. So
    /// each restore ends up above every revision that clients saw after earlier restores, whichever
    /// backups those used.
    pub fn rising(revision: i64) -> Self {
        let now = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH);
        Self {
            revisions: raise_at(now.unwrap_or_default(), revision.unsigned_abs()),
            kind: BumpKind::Rising,
        }
    }

    /// The next round amount that raises the revision by `missing` more than this bump does. It is
    /// round, so that members whose old revisions differ a little get the same one.
    pub(super) fn raised_by(self, missing: u64) -> u64 {
        (self.revisions.saturating_add(missing) / MINIMUM + 1).saturating_mul(MINIMUM)
    }

    /// A bump that is the same on every machine, because members with different revisions would
    /// hold different data.
    pub(super) const fn fixed() -> Self {
        Self { revisions: MINIMUM, kind: BumpKind::Fixed }
    }
}

fn raise_at(now: Duration, revision: u64) -> u64 {
    let time = u64::try_from(now.saturating_sub(YEAR_2020).as_millis()).unwrap_or(u64::MAX);
    match time.saturating_mul(PER_MILLISECOND).saturating_sub(revision) {
        // The revision is already beyond the target, because the clock is wrong or an earlier bump
        // was larger.
        0 => MINIMUM,
        raise => raise,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn revision_is_raised_to_the_target_of_the_time() {
        let now = YEAR_2020 + Duration::from_secs(200_000_000);
        let target = 2_000_000_000_000;
        for revision in [1, MINIMUM, target - 1] {
            assert_eq!(revision + raise_at(now, revision), target);
        }
        assert_eq!(raise_at(now, target), MINIMUM);
        assert_eq!(raise_at(Duration::ZERO, 1), MINIMUM);
    }
}
