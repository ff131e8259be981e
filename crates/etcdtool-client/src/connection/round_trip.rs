//! The distance to a cluster, measured by the calls that a command makes anyway.
//!
//! Only HTTP/2 exchanges count, because behind a tunnel a TCP connection opens at once.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// A longer time is more likely a starved member than a distant one, and must not excuse that
/// member.
const LONGEST: Duration = Duration::from_secs(1);

/// The round trips that a side request gets. A new connection needs up to eight: for TCP, TLS,
/// HTTP/2, the login, the member's identity and the request itself.
const FOR_SIDE_REQUEST: u32 = 10;

/// The shortest round trip to any member of a cluster.
#[derive(Debug, Default)]
pub struct RoundTrip {
    /// From a request to the start of its response.
    of_calls: Shortest,
    /// From the client's HTTP/2 preface to the server's. A server may send its preface without
    /// waiting, so this is only an estimate until a call has been answered.
    of_prefaces: Shortest,
}

impl RoundTrip {
    pub(crate) fn record_call(&self, took: Duration) {
        self.of_calls.record(took);
    }

    pub(crate) fn record_preface(&self, took: Duration) {
        self.of_prefaces.record(took);
    }

    /// Zero before the first response.
    pub fn get(&self) -> Duration {
        self.of_calls.get().or(self.of_prefaces.get()).unwrap_or_default().min(LONGEST)
    }

    /// The time limit for a request that a command can do without: `near`, or enough round trips
    /// for a new connection if that is longer.
    pub(crate) fn side_timeout(&self, near: Duration) -> Duration {
        near.max(self.get() * FOR_SIDE_REQUEST)
    }
}

#[derive(Debug, Default)]
struct Shortest(Mutex<Option<Duration>>);

impl Shortest {
    fn record(&self, time: Duration) {
        let mut shortest = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        *shortest = Some(shortest.map_or(time, |earlier| earlier.min(time)));
    }

    fn get(&self) -> Option<Duration> {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn side_timeout_grows_only_with_the_shortest_round_trip() {
        for (preface, calls, expected) in [
            (None, &[][..], 500),
            (Some(400), &[], 4000),
            (Some(0), &[450, 400], 4000),
            (Some(400), &[900, 1], 500),
            (None, &[30_000], 10_000),
        ] {
            let round_trip = RoundTrip::default();
            if let Some(time) = preface {
                round_trip.record_preface(Duration::from_millis(time));
            }
            for time in calls {
                round_trip.record_call(Duration::from_millis(*time));
            }
            let timeout = round_trip.side_timeout(Duration::from_millis(500));
            assert_eq!(timeout.as_millis(), expected, "{preface:?} {calls:?}");
        }
    }
}
