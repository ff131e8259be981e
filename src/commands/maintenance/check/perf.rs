//! `check perf`: whether the cluster is fast enough for a load.

use std::io::{self, Write};
use std::time::Duration;

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::load::performance::{MAX_LATENCY, MAX_STDDEV, MIN_THROUGHPUT, Performance};
use etcdtool_cluster::load::{self, Cleaned, Keys, Load, LoadPlan, Measured, Until};
use schemars::JsonSchema;
use serde::Serialize;

use super::{LoadOptions, Shrinking};
use crate::commands::maintenance::shared::load::{
    CleanUp, Failures, Latency, failed, milliseconds, write_clean_up, write_failures,
};
use crate::output::{Auto, Cell, Output, Printer, Table, Text, View, etcdctl, table};
use crate::settings::context::Context;
use crate::settings::options::{WriteOut, positive};

const EXAMPLES: &str = "\
Examples:
  etcdtool check perf                       # 150 writes per second for a minute
  etcdtool check perf --load m --duration 10s
  etcdtool check perf -o json | jq .latency.p99_seconds

Loads: s = 150 writes per second by 50 clients, m = 1000 by 200, l = 8000 by 500, xl = 15000 by
1000. The check passes if at least 90 % of these writes were done, none failed or took longer than
0.5 s, and the standard deviation is at most 0.1 s. Exit code 6 if it fails.

The test keys are deleted at the end, even after Ctrl-C.";

const KEY_SIZE: usize = 256;
const VALUE_SIZE: usize = 1024;

/// Check whether the cluster is fast enough for a load
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct PerfArgs {
    #[command(flatten)]
    pub(crate) load: LoadOptions,
    /// Prefix of the keys that are written, and deleted afterwards
    #[arg(long, default_value = "/etcdctl-check-perf/")]
    pub(crate) prefix: String,
    /// Duration of the load
    #[arg(long, value_name = "DURATION", default_value = "60s", value_parser = positive)]
    duration: Duration,
}

impl PerfArgs {
    fn writes_per_second(&self) -> u32 {
        self.load.pick([150, 1000, 8000, 15_000])
    }

    pub(crate) fn plan(&self) -> LoadPlan {
        LoadPlan {
            clients: self.load.pick([50, 200, 500, 1000]),
            rate: Some(self.writes_per_second()),
            until: Until::Elapsed(self.duration),
            catches_up: false,
        }
    }

    pub(crate) fn keys(&self) -> Keys {
        Keys::new(&self.prefix, KEY_SIZE, VALUE_SIZE)
    }

    pub(crate) fn performance(&self, measured: Measured, cleaned: Cleaned) -> CheckPerfOutput {
        CheckPerfOutput {
            load: self.load.size_name(),
            clients: self.plan().clients,
            performance: Performance { wanted_per_second: self.writes_per_second(), measured },
            cleaned,
        }
    }
}

pub(super) async fn run(args: &PerfArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<CheckPerfOutput>()?;
    let plan = args.plan();
    let keys = args.keys();
    keys.check_unused(cx.connector()).await?;
    load::count_all_keys(cx.connector()).await?;
    let mut load = Load::connect(cx.connector(), plan.clients).await?;
    let ended = args.load.run(&mut load, plan, &keys, async {}, Shrinking::Checked, cx).await?;
    let (measured, cleaned, signal, ()) = ended;
    if let Some(signal) = signal {
        cleaned.report(cx.connector());
        return Ok(Outcome::exit_code(signal.exit_code()));
    }
    let output = args.performance(measured, cleaned);
    printer.print(&output)?;
    output.cleaned.check()?;
    if output.performance.passed() {
        Ok(Outcome::DONE)
    } else {
        Err(Error::already_reported(Kind::Unhealthy))
    }
}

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
    ok: bool,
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

impl View for CheckPerfOutput {
    fn view(&self) -> CheckPerfDocument<'_> {
        CheckPerfDocument {
            ok: self.performance.passed(),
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
}

impl Output for CheckPerfOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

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
        writeln!(out, "{}", if self.performance.passed() { "PASS" } else { "FAIL" })
    }

    fn table(&self) -> Table {
        let measured = &self.performance.measured;
        let throughput = format!("{:.1}", measured.per_second());
        let wanted = f64::from(self.performance.wanted_per_second) * MIN_THROUGHPUT;
        let slowest = measured.slowest();
        let stddev = measured.stddev();
        let percentile = |percent| Cell::from(milliseconds(measured.percentile(percent)));
        let verdict = if self.performance.passed() { "PASS" } else { "FAIL" };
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
