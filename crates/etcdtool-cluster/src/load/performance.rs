//! The verdict of `check perf`, with the thresholds of etcdctl.

use super::Measured;

/// The required part of the requested throughput.
pub const MIN_THROUGHPUT: f64 = 0.9;
/// The highest allowed latency, in seconds.
pub const MAX_LATENCY: f64 = 0.5;
/// The highest allowed standard deviation of the latency, in seconds.
pub const MAX_STDDEV: f64 = 0.1;

#[derive(Debug)]
pub struct Performance {
    pub wanted_per_second: u32,
    pub measured: Measured,
}

impl Performance {
    pub fn passed(&self) -> bool {
        let is_fast = self.has_throughput() && !self.is_slow() && !self.is_uneven();
        is_fast && self.measured.failed().next().is_none()
    }

    pub fn has_throughput(&self) -> bool {
        self.measured.per_second() / f64::from(self.wanted_per_second) > MIN_THROUGHPUT
    }

    pub fn is_slow(&self) -> bool {
        self.measured.slowest() > MAX_LATENCY
    }

    pub fn is_uneven(&self) -> bool {
        self.measured.stddev() > MAX_STDDEV
    }
}
