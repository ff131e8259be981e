//! The common parts of the output of `check perf`, `check datascale` and `bench`.

use std::collections::BTreeMap;
use std::io::{self, Write};

use etcdtool_client::base::golang::quote::quote;
use etcdtool_cluster::load::{Cleaned, Measured};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::Text;

/// Latencies in seconds.
#[derive(Serialize, JsonSchema)]
pub(crate) struct Latency {
    /// Average.
    mean_seconds: f64,
    /// Standard deviation.
    stddev_seconds: f64,
    /// Minimum.
    min_seconds: f64,
    /// 50th percentile.
    p50_seconds: f64,
    /// 90th percentile.
    p90_seconds: f64,
    /// 95th percentile.
    p95_seconds: f64,
    /// 99th percentile.
    p99_seconds: f64,
    /// 99.9th percentile.
    p999_seconds: f64,
    /// Maximum.
    max_seconds: f64,
}

impl From<&Measured> for Latency {
    fn from(measured: &Measured) -> Self {
        Self {
            mean_seconds: measured.mean(),
            stddev_seconds: measured.stddev(),
            min_seconds: measured.quickest(),
            p50_seconds: measured.percentile(50.0),
            p90_seconds: measured.percentile(90.0),
            p95_seconds: measured.percentile(95.0),
            p99_seconds: measured.percentile(99.0),
            p999_seconds: measured.percentile(99.9),
            max_seconds: measured.slowest(),
        }
    }
}

/// Requests that failed for the same reason.
#[derive(Serialize, JsonSchema)]
pub(crate) struct Failures {
    /// The reason.
    pub(crate) reason: String,
    /// Number of failed requests.
    pub(crate) count: u64,
}

impl Failures {
    /// Groups the failures by our own error reason, which gives fewer groups than etcdctl's texts.
    pub(crate) fn of(measured: &Measured) -> Vec<Self> {
        let mut counts = BTreeMap::new();
        for failed in measured.failed() {
            *counts.entry(failed.error.reason()).or_default() += failed.count;
        }
        counts.into_iter().map(|(reason, count)| Self { reason, count }).collect()
    }
}

pub(crate) fn failed(measured: &Measured) -> u64 {
    measured.failed().map(|failed| failed.count).sum()
}

/// The clean-up after the load.
#[derive(Serialize, JsonSchema)]
pub(crate) struct CleanUp<'a> {
    /// Whether the keys were deleted.
    removed: bool,
    /// Revision of the compaction; null without `--auto-compact`.
    compacted_revision: Option<i64>,
    /// Endpoints of the defragmented members.
    defragmented: &'a [String],
}

impl<'a> From<&'a Cleaned> for CleanUp<'a> {
    fn from(cleaned: &'a Cleaned) -> Self {
        Self {
            removed: cleaned.problem.is_none(),
            compacted_revision: cleaned.compacted,
            defragmented: &cleaned.defragmented,
        }
    }
}

/// Writes etcdctl's lines about the clean-up.
pub(crate) fn write_clean_up(out: &mut Text<'_>, cleaned: &Cleaned) -> io::Result<()> {
    if let Some(problem) = &cleaned.problem {
        let reason = problem.etcdctl_text();
        writeln!(out, "FAIL: Cleanup failed during key deletion: ERROR({reason})")?;
    }
    if let Some(revision) = cleaned.compacted {
        writeln!(out, "Compacting with revision {revision}")?;
        writeln!(out, "Compacted with revision {revision}")?;
    }
    cleaned.defragmented.iter().try_for_each(|endpoint| {
        let endpoint = quote(endpoint.as_bytes());
        writeln!(out, "Defragmenting {endpoint}")?;
        writeln!(out, "Defragmented {endpoint}")
    })
}

/// Writes etcdctl's lines about failed requests.
pub(crate) fn write_failures(out: &mut Text<'_>, measured: &Measured) -> io::Result<()> {
    for (index, failed) in measured.failed().enumerate() {
        if index == 0 {
            writeln!(out, "FAIL: too many errors")?;
        }
        let reason = failed.error.etcdctl_text();
        writeln!(out, "FAIL: ERROR({reason}) -> {}", failed.count)?;
    }
    Ok(())
}

pub(crate) fn milliseconds(seconds: f64) -> String {
    format!("{:.3} ms", seconds * 1e3)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use etcdtool_client::Error;

    use super::*;

    #[test]
    fn failures_are_grouped_by_our_reasons() {
        let mut measured = Measured::new().unwrap();
        for words in ["one", "two", "one"] {
            let error = Error::failed("connection lost").etcdctl_message(words);
            measured.note(Duration::ZERO, Err(error));
        }
        assert_eq!(measured.failed().count(), 2);
        let failures = Failures::of(&measured).into_iter();
        let failures: Vec<_> = failures.map(|it| (it.reason, it.count)).collect();
        assert_eq!(failures, [("connection lost".to_owned(), 3)]);
    }
}
