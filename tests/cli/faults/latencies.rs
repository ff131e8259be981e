//! Latencies and failures of commands.

use std::fmt::Write as _;
use std::time::{Duration, Instant};

use crate::support::Program;

/// Commands that are measured in turns with others.
pub(crate) struct Kind<'a> {
    pub(crate) name: String,
    /// One run per this number of turns.
    pub(crate) every: usize,
    pub(crate) program: Box<dyn Fn(usize) -> Program + 'a>,
}

/// The results of one kind.
pub(crate) struct Latencies {
    pub(crate) name: String,
    /// Shortest first.
    took: Vec<Duration>,
    failures: Vec<String>,
}

impl Latencies {
    /// Runs all kinds in turns, so that other load on the machine affects all of them.
    pub(crate) fn measure(turns: usize, kinds: &[Kind<'_>]) -> Vec<Self> {
        let empty = |kind: &Kind<'_>| Self {
            name: kind.name.clone(),
            took: Vec::new(),
            failures: Vec::new(),
        };
        let mut all: Vec<Self> = kinds.iter().map(empty).collect();
        for turn in 0..turns {
            for (results, kind) in all.iter_mut().zip(kinds) {
                if turn % kind.every == 0 {
                    results.note((kind.program)(turn / kind.every));
                }
            }
        }
        for results in &mut all {
            results.took.sort();
        }
        all
    }

    fn note(&mut self, program: Program) {
        let start = Instant::now();
        let finished = program.run();
        self.took.push(start.elapsed());
        if finished.code != 0 {
            self.failures.push(finished.to_string());
        }
    }

    /// The output of the failed runs.
    pub(crate) fn failures(&self) -> &[String] {
        &self.failures
    }

    pub(crate) fn longest(&self) -> Duration {
        self.percentile(100)
    }

    /// The ratio of the 99th percentiles.
    pub(crate) fn slower_than(&self, other: &Self) -> f64 {
        self.percentile(99).as_secs_f64() / other.percentile(99).as_secs_f64()
    }

    fn percentile(&self, percent: usize) -> Duration {
        self.took[(self.took.len() * percent).div_ceil(100) - 1]
    }
}

/// A table with the ratio of each kind to the first one.
pub(crate) fn table(title: &str, all: &[Latencies]) -> String {
    let columns = "runs failed      p50      p99      max  p99 ratio";
    let mut text = format!("\n{title:<28} {columns}\n");
    for results in all {
        let [p50, p99, max] = [50, 99, 100]
            .map(|percent| format!("{:.1} ms", results.percentile(percent).as_secs_f64() * 1e3));
        let (name, runs, failed) = (&results.name, results.took.len(), results.failures.len());
        let ratio = results.slower_than(&all[0]);
        let _ = writeln!(
            text,
            "{name:<27} {runs:>5} {failed:>6} {p50:>8} {p99:>8} {max:>8} {ratio:>10.2}"
        );
    }
    text
}
