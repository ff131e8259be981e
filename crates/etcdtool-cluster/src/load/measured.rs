//! What was measured in a load: latencies and failures.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::time::Duration;

use etcdtool_client::{Error, Result};
use hdrhistogram::Histogram;
use tokio::time::Instant;

/// Significant digits of a latency.
const DIGITS: u8 = 3;
const MICROSECOND: f64 = 1e-6;

/// Latencies of successful requests, and the reasons of failed ones. Times are in seconds.
#[derive(Debug)]
pub struct Measured {
    /// In microseconds.
    latencies: Histogram<u64>,
    failed: BTreeMap<String, Failed>,
    /// From the start of the first request to the end of the last one.
    pub took: Duration,
}

/// Requests that failed for the same reason.
#[derive(Clone, Debug)]
pub struct Failed {
    /// The error of the first one.
    pub error: Error,
    pub count: u64,
}

impl Measured {
    pub fn new() -> Result<Self> {
        let latencies = Histogram::new(DIGITS);
        Ok(Self {
            latencies: latencies.map_err(|error| Error::failed(error.to_string()))?,
            failed: BTreeMap::new(),
            took: Duration::ZERO,
        })
    }

    /// Records a request's latency or its failure.
    pub fn note(&mut self, latency: Duration, answer: Result<()>) {
        if let Err(error) = answer {
            let failed = self.failed.entry(error.etcdctl_text());
            failed.or_insert(Failed { error, count: 0 }).count += 1;
            return;
        }
        let microseconds = u64::try_from(latency.as_micros()).unwrap_or(u64::MAX);
        // The histogram grows as needed, so this can't fail.
        let _ = self.latencies.record(microseconds);
    }

    /// The number of successful requests.
    pub fn answered(&self) -> u64 {
        self.latencies.len()
    }

    /// The failures, by reason.
    pub fn failed(&self) -> impl Iterator<Item = &Failed> {
        self.failed.values()
    }

    /// Successful requests per second.
    pub fn per_second(&self) -> f64 {
        match self.took.as_secs_f64() {
            0.0 => 0.0,
            seconds => self.answered() as f64 / seconds,
        }
    }

    pub fn mean(&self) -> f64 {
        self.latencies.mean() * MICROSECOND
    }

    pub fn stddev(&self) -> f64 {
        self.latencies.stdev() * MICROSECOND
    }

    pub fn percentile(&self, percent: f64) -> f64 {
        self.latencies.value_at_percentile(percent) as f64 * MICROSECOND
    }

    pub fn quickest(&self) -> f64 {
        if self.latencies.is_empty() { 0.0 } else { self.latencies.min() as f64 * MICROSECOND }
    }

    pub fn slowest(&self) -> f64 {
        self.latencies.max() as f64 * MICROSECOND
    }

    /// Returns a histogram with power-of-two buckets, as pairs of upper limit in seconds and count.
    /// Leading empty buckets are omitted.
    pub fn buckets(&self) -> Vec<(f64, u64)> {
        let buckets = self.latencies.iter_log(1, 2.0).map(|bucket| {
            let limit = bucket.value_iterated_to().saturating_add(1);
            (limit as f64 * MICROSECOND, bucket.count_since_last_iteration())
        });
        buckets.skip_while(|(_, count)| *count == 0).collect()
    }
}

/// A part of the requests that was measured separately.
#[derive(Debug)]
pub struct Part {
    pub name: &'static str,
    pub measured: Measured,
}

/// Measures one step of a multi-step request.
#[derive(Debug)]
pub struct StepTimer(RefCell<Measured>);

impl StepTimer {
    pub fn new() -> Result<Self> {
        Ok(Self(RefCell::new(Measured::new()?)))
    }

    /// Runs `step` and records its latency. An error is returned but not recorded here; it is
    /// counted for the whole request.
    pub async fn time<T>(&self, step: impl Future<Output = Result<T>>) -> Result<T> {
        let start = Instant::now();
        let answer = step.await?;
        self.0.borrow_mut().note(start.elapsed(), Ok(()));
        Ok(answer)
    }

    /// Returns what was measured in a load of this duration.
    pub fn part(self, name: &'static str, took: Duration) -> Part {
        let mut measured = self.0.into_inner();
        measured.took = took;
        Part { name, measured }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_hold_every_latency() {
        let mut measured = Measured::new().unwrap();
        assert_eq!(measured.buckets(), vec![]);
        for microseconds in [700, 800, 3000, 3001] {
            measured.note(Duration::from_micros(microseconds), Ok(()));
        }
        let buckets = measured.buckets();
        let counts: Vec<_> = buckets.iter().map(|(_, count)| *count).collect();
        assert_eq!(counts, [2, 0, 2]);
        assert!((buckets[0].0 - 0.001_024).abs() < 1e-5, "{buckets:?}");
    }
}
