//! When a revision was made. etcd has no times: the receipt of a revision is an upper bound, and the last request that has found
//! the cluster at a lower revision is a lower bound.

use std::time::Duration;

use super::Now;

/// In milliseconds. `--at` has whole seconds, so a state is exact if the cluster had it within the second before.
const RESOLUTION: i64 = 1000;
/// Leaves more than half of that second for the response and the events.
pub const PROBE_INTERVAL: Duration = Duration::from_millis(400);

/// Whether the bounds of a revision are too far apart for an exact state.
pub(super) fn is_late(made_since: i64, received: i64) -> bool {
    received - made_since > RESOLUTION
}

/// Times are uptimes, since the clock can jump between a request and its response.
#[derive(Default)]
pub(super) struct Timing {
    /// No revision after the received ones was made before then.
    complete: Option<Duration>,
    /// A revision that the watch has not reached yet, and when it was asked for.
    pending: Option<(i64, Duration)>,
}

impl Timing {
    pub(super) fn add(&mut self, revision: i64, sent: Duration, received: i64) {
        self.reach(received);
        if revision <= received {
            self.complete = Some(sent);
        } else {
            self.pending.get_or_insert((revision, sent));
        }
    }

    /// The Unix millisecond before which the next revision was not made; 0 if no request shows that.
    pub(super) fn made_since(&mut self, next: i64, now: Now) -> i64 {
        self.reach(next - 1);
        let age = self.complete.map(|sent| now.uptime.saturating_sub(sent));
        age.map_or(0, |age| now.time - age.as_millis() as i64)
    }

    fn reach(&mut self, received: i64) {
        let reached = self.pending.take_if(|(revision, _)| *revision <= received);
        self.complete = self.complete.max(reached.map(|(_, sent)| sent));
    }
}
