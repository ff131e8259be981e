//! The output of `check perf`.

use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use super::load::{
    CleanUp, Failures, Latency, failed, milliseconds, write_clean_up, write_failures,
};
use crate::cluster::load::Cleaned;
use crate::cluster::load::performance::{MAX_LATENCY, MAX_STDDEV, MIN_THROUGHPUT, Performance};
use crate::output::etcdctl;
use crate::output::{Auto, Cell, Output, Table, Text, table};
use crate::settings::options::WriteOut;

#[derive(Debug)]
pub struct CheckPerfOutput {
    /// The name of the load.
    pub load: &'static str,
    /// The number of concurrent writes.
    pub clients: usize,
    pub performance: Performance,
    pub cleaned: Cleaned,
}

/// The output of `check perf`.
#[derive(Serialize, JsonSchema)]
pub struct CheckPerfDocument<'a> {
    /// Whether the check passed.
    passed: bool,
    /// The load: s, m, l or xl.
    load: &'static str,
    /// Number of concurrent writes.
    clients: usize,
    /// Duration of the load.
    seconds: f64,
    /// Number of successful writes.
    writes: u64,
    /// Successful writes per second.
    writes_per_second: f64,
    /// Writes per second of the load; the check requires 90 % of them.
    wanted_per_second: u32,
    /// Latency of the writes; the check allows 0.5 s, and a standard deviation of 0.1 s.
    latency: Latency,
    /// Failed writes; the check allows none.
    errors: Vec<Failures>,
    /// The clean-up after the load.
    clean_up: CleanUp<'a>,
}

impl Output for CheckPerfOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn view(&self) -> CheckPerfDocument<'_> {
        CheckPerfDocument {
            passed: self.performance.passed(),
            load: self.load,
            clients: self.clients,
            seconds: self.performance.measured.took.as_secs_f64(),
            writes: self.performance.measured.answered(),
            writes_per_second: self.performance.measured.per_second(),
            wanted_per_second: self.performance.wanted_per_second,
            latency: Latency::from(&self.performance.measured),
            errors: Failures::of(&self.performance.measured),
            clean_up: CleanUp::from(&self.cleaned),
        }
    }

    /// Writes etcdctl's text.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        write_clean_up(out, &self.cleaned)?;
        write_failures(out, &self.performance.measured)?;
        let writes = self.performance.measured.per_second() as u64 + 1;
        if self.performance.has_throughput() {
            writeln!(out, "PASS: Throughput is {writes} writes/s")?
        } else {
            writeln!(out, "FAIL: Throughput too low: {writes} writes/s")?
        }
        let slowest = self.performance.measured.slowest();
        if self.performance.is_slow() {
            writeln!(out, "Slowest request took too long: {slowest:.6}s")?
        } else {
            writeln!(out, "PASS: Slowest request took {slowest:.6}s")?
        }
        let stddev = self.performance.measured.stddev();
        if self.performance.is_uneven() {
            writeln!(out, "Stddev too high: {stddev:.6}s")?
        } else {
            writeln!(out, "PASS: Stddev is {stddev:.6}s")?
        }
        writeln!(
            out,
            "{}",
            if self.performance.passed() {
                "PASS"
            } else {
                "FAIL"
            }
        )
    }

    fn table(&self) -> Table {
        let measured = &self.performance.measured;
        let throughput = format!("{:.1}", measured.per_second());
        let wanted = f64::from(self.performance.wanted_per_second) * MIN_THROUGHPUT;
        let (slowest, stddev) = (measured.slowest(), measured.stddev());
        let percentile = |percent| Cell::from(milliseconds(measured.percentile(percent)));
        let verdict = if self.performance.passed() {
            "PASS"
        } else {
            "FAIL"
        };
        table!([
            (
                "writes a second",
                Cell::verdict(throughput, self.performance.has_throughput()),
                format!("over {wanted:.1}"),
            ),
            (
                "failed",
                Cell::verdict(failed(measured), failed(measured) == 0),
                "0".to_owned(),
            ),
            (
                "slowest",
                Cell::verdict(milliseconds(slowest), !self.performance.is_slow()),
                format!("up to {}", milliseconds(MAX_LATENCY)),
            ),
            (
                "standard deviation",
                Cell::verdict(milliseconds(stddev), !self.performance.is_uneven()),
                format!("up to {}", milliseconds(MAX_STDDEV)),
            ),
            ("mean", milliseconds(measured.mean()).into(), String::new()),
            ("50 %", percentile(50.0), String::new()),
            ("90 %", percentile(90.0), String::new()),
            ("95 %", percentile(95.0), String::new()),
            ("99 %", percentile(99.0), String::new()),
            ("99.9 %", percentile(99.9), String::new()),
            ("verdict", Cell::verdict(verdict, self.performance.passed()), String::new()),
        ], |(figure, value, enough)| { "FIGURE" => figure, "VALUE" => value, "ENOUGH" => enough })
    }
}
