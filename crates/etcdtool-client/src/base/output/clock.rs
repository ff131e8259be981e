//! Measures how long the process is blocked on its output.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// The output has stalled once a write has been blocked for this time.
const STALL: Duration = Duration::from_secs(1);

static CLOCK: Mutex<Clock> = Mutex::new(Clock { writes: 0, since: None, earlier: Duration::ZERO });

struct Clock {
    /// The number of running writes. A write to stderr can overlap one to stdout.
    writes: usize,
    /// When the first of the running writes began.
    since: Option<Instant>,
    /// The blocked time before `since`.
    earlier: Duration,
}

impl Clock {
    fn lock() -> MutexGuard<'static, Self> {
        CLOCK.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn current(&self) -> Duration {
        self.since.map_or(Duration::ZERO, |since| since.elapsed())
    }
}

/// The total time spent in writes, including a write that is still blocked.
pub(crate) fn blocked_time() -> Duration {
    let clock = Clock::lock();
    clock.earlier + clock.current()
}

/// Whether a write is blocked now, and has been for a second.
pub fn is_stalled() -> bool {
    time_until_stall().is_zero()
}

/// The shortest time after which the output can have stalled.
pub(super) fn time_until_stall() -> Duration {
    STALL.saturating_sub(Clock::lock().current())
}

/// Counts the time as blocked until it is dropped.
pub(super) struct Blocked;

impl Blocked {
    pub(super) fn begin() -> Self {
        let mut clock = Clock::lock();
        clock.writes += 1;
        clock.since.get_or_insert_with(Instant::now);
        Self
    }
}

impl Drop for Blocked {
    fn drop(&mut self) {
        let mut clock = Clock::lock();
        clock.writes -= 1;
        if clock.writes == 0 {
            clock.earlier = clock.earlier + clock.current();
            clock.since = None;
        }
    }
}
