//! Estimates when a revision was written, because etcd stores no times. Receiving the revision
//! gives an upper bound, and the last request that saw a lower revision gives a lower bound.

use std::time::Duration;

use super::Now;

/// In milliseconds. `--at` has whole seconds, so a state is exact if the cluster had it within the
/// second before.
const RESOLUTION: i64 = 1000;
/// How often the cluster's revision is polled. This leaves more than half of the one-second
/// resolution for the response and the events.
pub const PROBE_INTERVAL: Duration = Duration::from_millis(400);

/// Whether the bounds of a revision are too far apart for an exact state.
pub(super) fn is_late(made_since: i64, received: i64) -> bool {
    received - made_since > RESOLUTION
}

/// The lower bounds from polling.
#[derive(Default)]
pub(super) struct Timing {
    /// All revisions that are not received yet were written after this moment.
    complete: Option<Now>,
    /// A revision that the watch has not reached yet, and when it was asked for.
    pending: Option<(i64, Now)>,
}

impl Timing {
    /// Records that a poll sent at `sent` returned `revision`. `received` is the watch's last
    /// revision.
    pub(super) fn add(&mut self, revision: i64, sent: Now, received: i64) {
        self.reach(received);
        if revision <= received {
            self.complete = Some(sent);
        } else {
            self.pending.get_or_insert((revision, sent));
        }
    }

    /// The earliest Unix millisecond at which revision `next` can have been written; 0 if unknown.
    pub(super) fn made_since(&mut self, next: i64, now: Now) -> i64 {
        self.reach(next - 1);
        let Some(sent) = self.complete else {
            return 0;
        };
        // The wall clock can jump in either direction after a poll, as when the machine was
        // suspended, so use the earlier of the poll's times on the old and on the new clock.
        let age = now.uptime.saturating_sub(sent.uptime);
        sent.time.min(now.time - age.as_millis() as i64)
    }

    /// Uses the pending poll as the lower bound once the watch has received its revision.
    fn reach(&mut self, received: i64) {
        if let Some((_, sent)) = self.pending.take_if(|(revision, _)| *revision <= received)
            && self.complete.is_none_or(|complete| complete.uptime < sent.uptime)
        {
            self.complete = Some(sent);
        }
    }
}
