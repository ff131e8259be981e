//! Estimates the bytes written from the current keys, and checks the estimate against the database
//! size.

use crate::space::prefixes::KeySizes;

/// Generous upper bounds on etcd's storage overhead: for an empty database, and per key and
/// revision.
const FIXED_OVERHEAD: u64 = 1 << 20;
const RECORD_OVERHEAD: u64 = 200;
/// The largest history worth reading. For every 1,000 revisions sent, the member loads all later
/// ones, which delays writes.
const MAX_HISTORY_BYTES: u64 = 256 << 20;
const MAX_HISTORY_REVISIONS: u64 = 20_000;

/// Estimates written bytes by counting each write at the size of the key's current value. The
/// result is too low for keys that were deleted or have shrunk, and too high for keys that have
/// grown.
#[derive(Default)]
pub(super) struct Estimate {
    total: KeySizes,
    /// A lower bound of the space in use, if the estimate is right.
    stored: u64,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Fit {
    /// Whether to read the history instead of using the estimate.
    pub(super) reads_history: bool,
    /// What to warn about if the estimate is used anyway.
    pub(super) misfit: Option<Misfit>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Misfit {
    TooHigh,
    TooLow,
}

impl Estimate {
    /// Adds a key with its present size and its number of writes since the oldest revision.
    pub(super) fn add(&mut self, bytes: u64, writes: u64) -> KeySizes {
        let written = bytes.saturating_mul(writes);
        self.total.keys += 1;
        self.total.bytes = self.total.bytes.saturating_add(bytes);
        self.total.written = self.total.written.saturating_add(written);
        self.stored = self.stored.saturating_add(written.max(bytes));
        KeySizes { keys: 1, bytes, written }
    }

    /// Checks the estimate against `in_use`, the used database size (0 if unknown). `revisions` is
    /// the length of the history.
    pub(super) fn fit(&self, in_use: u64, revisions: u64) -> Fit {
        // The most data that the estimate accounts for: the current values plus all writes.
        let explained = self.total.bytes.saturating_add(self.total.written);
        let overhead = FIXED_OVERHEAD + RECORD_OVERHEAD * (self.total.keys + revisions);
        let unexplained = in_use.saturating_sub(explained.saturating_add(overhead));
        let is_too_high = in_use > 0 && self.stored > in_use.saturating_add(FIXED_OVERHEAD);
        // Whether the writes that the estimate missed could outweigh all those that it counted.
        let may_be_too_low = unexplained > self.total.written;
        if revisions == 0 || !(is_too_high || may_be_too_low) {
            return Fit::default();
        }
        let misfit = if is_too_high {
            Some(Misfit::TooHigh)
        } else if unexplained > explained {
            Some(Misfit::TooLow)
        } else {
            // Half-empty pages can explain a gap of this size, so do not warn.
            None
        };
        let reads_history = in_use <= MAX_HISTORY_BYTES && revisions <= MAX_HISTORY_REVISIONS;
        Fit { reads_history, misfit }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MB: u64 = 1_000_000;

    /// Each key is its size and its number of writes.
    fn judge(keys: &[(u64, u64)], in_use: u64, revisions: u64) -> (bool, Option<Misfit>) {
        let mut estimate = Estimate::default();
        for &(bytes, writes) in keys {
            estimate.add(bytes, writes);
        }
        let fit = estimate.fit(in_use, revisions);
        (fit.reads_history, fit.misfit)
    }

    #[test]
    fn estimate_stays_if_nothing_contradicts_it() {
        assert_eq!(judge(&[(MB, 10)], 11 * MB, 10), (false, None));
        assert_eq!(judge(&[(MB, 10)], 0, 10), (false, None), "unknown size");
        assert_eq!(judge(&[(MB, 0)], 90 * MB, 0), (false, None), "no history");
    }

    #[test]
    fn grown_key_is_noticed_beside_larger_unchanged_ones() {
        // The 10 MB that seem written would fit into the database, but not beside the 20 MB of the
        // other key.
        let keys = [(20 * MB, 0), (MB, 10)];
        assert_eq!(judge(&keys, 22 * MB, 10), (true, Some(Misfit::TooHigh)));
    }

    #[test]
    fn deleted_keys_get_a_warning_only_if_they_are_most_of_the_database() {
        let keys = [(20 * MB, 0), (MB, 1)];
        assert_eq!(judge(&keys, 30 * MB, 10), (true, None));
        assert_eq!(judge(&keys, 90 * MB, 10), (true, Some(Misfit::TooLow)));
    }

    #[test]
    fn overhead_of_many_small_keys_does_not_hide_deleted_keys() {
        let keys = vec![(10, 1); 10_000];
        assert_eq!(judge(&keys, 4 * MB, 10_000), (false, None));
        assert_eq!(judge(&keys, 90 * MB, 10_000), (true, Some(Misfit::TooLow)));
    }

    #[test]
    fn long_history_is_not_read() {
        let expected = (false, Some(Misfit::TooLow));
        assert_eq!(judge(&[(MB, 1)], 300 * MB, 10), expected);
        assert_eq!(judge(&[(MB, 1)], 90 * MB, 20_001), expected);
    }
}
