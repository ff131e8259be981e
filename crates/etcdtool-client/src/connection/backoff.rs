//! The pauses between attempts at the same member. Each loop decides by itself what it may repeat.

use std::time::Duration;

/// A member that has recovered is noticed at most this much later.
pub(crate) const LONGEST_PAUSE: Duration = Duration::from_millis(500);

/// Each pause is shortened at random by up to this share, so that clients that failed together do
/// not retry together.
const JITTER: f64 = 0.2;

/// Pauses that double up to half a second, and shrink again before a deadline.
#[derive(Clone, Copy, Debug)]
pub struct Backoff {
    first: Duration,
    longest: Duration,
    next: Duration,
}

impl Backoff {
    pub fn new(first: Duration) -> Self {
        Self { first, longest: LONGEST_PAUSE, next: first }
    }

    /// Stops the doubling at `longest`. The first pause stays as it is.
    pub(crate) fn up_to(self, longest: Duration) -> Self {
        Self { longest, ..self }
    }

    /// Starts again with the first pause.
    pub fn reset(&mut self) {
        self.next = self.first;
    }

    /// The next pause. `left` is the time in which an attempt may still start. The pause takes at
    /// most half of it, so that a member that recovers just before the deadline is still tried.
    pub fn pause(&mut self, left: Option<Duration>) -> Duration {
        let half = left.map_or(Duration::MAX, |left| left / 2);
        let pause = self.next.min(half).max(self.first);
        self.next = self.next.saturating_mul(2).min(self.longest);
        pause.mul_f64(1.0 - JITTER * fastrand::f64())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIRST: Duration = Duration::from_millis(25);

    fn expect_pauses(backoff: &mut Backoff, milliseconds: &[u64]) {
        for full in milliseconds.iter().copied().map(Duration::from_millis) {
            let pause = backoff.pause(None);
            assert!(full * 4 / 5 <= pause && pause <= full, "{pause:?}, not {full:?}");
        }
    }

    #[test]
    fn pauses_double_up_to_their_limit() {
        let mut backoff = Backoff::new(FIRST);
        expect_pauses(&mut backoff, &[25, 50, 100, 200, 400, 500, 500]);
        backoff.reset();
        expect_pauses(&mut backoff, &[25, 50]);
        expect_pauses(&mut Backoff::new(FIRST).up_to(FIRST * 3), &[25, 50, 75, 75]);
        expect_pauses(&mut Backoff::new(FIRST).up_to(Duration::ZERO), &[25, 25]);
    }

    #[test]
    fn clients_pause_for_different_times() {
        let pause = || Backoff::new(FIRST).pause(None);
        assert!((0..10).any(|_| pause() != pause()));
    }

    #[test]
    fn last_attempt_is_within_the_first_pause_of_the_deadline() {
        for allowed in [30, 700, 5000, 60_000].map(Duration::from_millis) {
            let mut backoff = Backoff::new(FIRST);
            let mut left = allowed;
            while let Some(rest) = left.checked_sub(backoff.pause(Some(left))) {
                left = rest;
            }
            assert!(left < FIRST, "{allowed:?}: {left:?}");
        }
    }
}
