//! How long a failing request is repeated.

use std::time::{Duration, Instant};

/// The retry time for most requests. It is short because the store may be down, or an old object
/// lost for good.
pub(super) const SHORT: Duration = Duration::from_secs(10);
/// The retry time for uploads, and for downloads that have begun.
pub(super) const LONG: Duration = Duration::from_mins(1);

const FIRST_DELAY: Duration = Duration::from_millis(100);
const MAX_DELAY: Duration = Duration::from_secs(4);

/// The failures since the last progress.
pub(super) struct Retries {
    /// The user's attempt limit. If set, it applies instead of `time`.
    max_attempts: Option<u64>,
    time: Duration,
    failures: u32,
    first_failure: Option<Instant>,
}

impl Retries {
    pub(super) fn new(max_attempts: Option<u64>, time: Duration) -> Self {
        Self { max_attempts, time, failures: 0, first_failure: None }
    }

    /// Counts a failure. Returns the delay before the next attempt; none after the last attempt.
    pub(super) fn next_delay(&mut self) -> Option<Duration> {
        let delay = FIRST_DELAY.saturating_mul(2_u32.saturating_pow(self.failures));
        let delay = delay.min(MAX_DELAY).mul_f64(0.5 + fastrand::f64() / 2.0);
        self.failures = self.failures.saturating_add(1);
        if let Some(max_attempts) = self.max_attempts {
            return (u64::from(self.failures) < max_attempts).then_some(delay);
        }
        let failing = self.first_failure.get_or_insert_with(Instant::now);
        Some(delay.min(self.time.checked_sub(failing.elapsed())?))
    }

    pub(super) fn shorten(&mut self, time: Duration) {
        self.time = self.time.min(time);
    }

    pub(super) fn reset(&mut self) {
        *self = Self::new(self.max_attempts, self.time);
    }
}
