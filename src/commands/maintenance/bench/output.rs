//! The output of `bench`.

use std::io::{self, Write};

use etcdtool_client::base::counted;
use etcdtool_cluster::load::{Cleaned, Measured, Part};
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::shared::load::{
    CleanUp, Failures, Latency, failed, milliseconds,
};
use crate::output::{Auto, Cell, Output, Table, Text, Tone, View};

/// The length of the longest bar in the histogram.
const BAR_LENGTH: u64 = 40;

#[derive(Debug)]
pub struct BenchOutput {
    /// The subcommand.
    pub work: &'static str,
    /// The number of concurrent requests.
    pub clients: usize,
    pub connections: usize,
    /// `--rate`.
    pub wanted_per_second: Option<u32>,
    pub measured: Measured,
    /// Separately measured parts or effects of the requests.
    pub parts: Vec<Part>,
    pub watching: Option<Watching>,
    pub cleaned: Cleaned,
}

/// The watchers of a load.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
pub struct Watching {
    /// Number of watchers.
    pub watchers: u64,
    /// Number of streams that the watchers shared.
    pub streams: usize,
    /// Number of events that did not arrive.
    pub missing: u64,
}

impl BenchOutput {
    /// Whether a request failed or an event did not arrive.
    pub fn has_failures(&self) -> bool {
        let missing = self.watching.map_or(0, |watching| watching.missing);
        missing > 0 || failed(&self.measured) > 0
    }

    /// All measurements with their names: whole requests first.
    fn measurements(&self) -> impl Iterator<Item = (&str, &Measured)> {
        let parts = self.parts.iter().map(|part| (part.name, &part.measured));
        std::iter::once(("requests", &self.measured)).chain(parts)
    }
}

/// The output of `bench`.
#[derive(Serialize, JsonSchema)]
pub struct BenchDocument<'a> {
    /// The subcommand.
    work: &'static str,
    /// Number of concurrent requests.
    clients: usize,
    /// Number of connections.
    connections: usize,
    /// Duration of the load.
    seconds: f64,
    /// Number of successful requests.
    requests: u64,
    /// Successful requests per second.
    requests_per_second: f64,
    /// `--rate`; null without it.
    wanted_per_second: Option<u32>,
    /// Latency of the requests, with `--rate` from the time at which each was due; null if none
    /// succeeded.
    latency: Option<Latency>,
    /// Histogram of the latencies.
    histogram: Vec<Bucket>,
    /// Separate measurements of what a request consists of or causes: `event` for `watch`, from
    /// sending the put to each watcher; `grant`, `keep-alive` and `revoke` for `lease`; `lock` and
    /// `unlock` for `lock`.
    parts: Vec<PartView>,
    /// The watchers; null except for `watch`.
    watching: Option<Watching>,
    /// Failed requests.
    errors: Vec<Failures>,
    /// The clean-up after the load.
    clean_up: CleanUp<'a>,
}

/// A part or an effect of the requests.
#[derive(Serialize, JsonSchema)]
struct PartView {
    /// Name of the part.
    name: &'static str,
    /// Number of times it succeeded.
    count: u64,
    /// Successes per second.
    per_second: f64,
    /// Latency; null if it never succeeded.
    latency: Option<Latency>,
    /// Histogram of the latencies.
    histogram: Vec<Bucket>,
}

/// A range of latencies.
#[derive(Serialize, JsonSchema)]
struct Bucket {
    /// Upper bound in seconds, exclusive. The lower bound is the previous bucket's upper bound.
    below_seconds: f64,
    /// Number of requests.
    count: u64,
}

fn latency(measured: &Measured) -> Option<Latency> {
    (measured.answered() > 0).then(|| Latency::from(measured))
}

fn histogram(measured: &Measured) -> Vec<Bucket> {
    let buckets = measured.buckets().into_iter();
    let bucket = |(below_seconds, count)| Bucket { below_seconds, count };
    buckets.map(bucket).collect()
}

/// Each bucket's bound, count and bar.
fn bars(measured: &Measured) -> impl Iterator<Item = (String, u64, String)> {
    let buckets = measured.buckets();
    let highest = buckets.iter().map(|(_, count)| *count).max().unwrap_or_default().max(1);
    buckets.into_iter().map(move |(below_seconds, count)| {
        let length = count.saturating_mul(BAR_LENGTH).div_ceil(highest);
        let bar = "#".repeat(usize::try_from(length).unwrap_or_default());
        (format!("< {}", milliseconds(below_seconds)), count, bar)
    })
}

fn latencies(measured: &Measured) -> impl Iterator<Item = (&'static str, String)> {
    let latencies = (measured.answered() > 0).then(|| {
        [
            ("min", measured.quickest()),
            ("mean", measured.mean()),
            ("p50", measured.percentile(50.0)),
            ("p90", measured.percentile(90.0)),
            ("p95", measured.percentile(95.0)),
            ("p99", measured.percentile(99.0)),
            ("p99.9", measured.percentile(99.9)),
            ("max", measured.slowest()),
        ]
    });
    latencies.into_iter().flatten().map(|(name, seconds)| (name, milliseconds(seconds)))
}

impl View for BenchOutput {
    fn view(&self) -> BenchDocument<'_> {
        let measured = &self.measured;
        let parts = self.parts.iter().map(|Part { name, measured }| PartView {
            name,
            count: measured.answered(),
            per_second: measured.per_second(),
            latency: latency(measured),
            histogram: histogram(measured),
        });
        BenchDocument {
            work: self.work,
            clients: self.clients,
            connections: self.connections,
            seconds: measured.took.as_secs_f64(),
            requests: measured.answered(),
            requests_per_second: measured.per_second(),
            wanted_per_second: self.wanted_per_second,
            latency: latency(measured),
            histogram: histogram(measured),
            parts: parts.collect(),
            watching: self.watching,
            errors: Failures::of(measured),
            clean_up: CleanUp::from(&self.cleaned),
        }
    }
}

impl Output for BenchOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let seconds = self.measured.took.as_secs_f64();
        for (name, measured) in self.measurements() {
            let count = measured.answered();
            let per_second = measured.per_second();
            writeln!(out, "{name}: {count} in {seconds:.3} s, {per_second:.1} a second")?;
            for (name, latency) in latencies(measured) {
                writeln!(out, "{name}: {latency}")?;
            }
            for (bound, count, bar) in bars(measured) {
                writeln!(out, "{bound:>14} {count:>9} {bar}")?;
            }
        }
        if let Some(watching) = self.watching {
            writeln!(out, "events missing: {}", watching.missing)?;
        }
        Failures::of(&self.measured).iter().try_for_each(|error| {
            let times = counted(error.count, "time", "times");
            writeln!(out, "failed: {times}: {}", error.reason)
        })
    }

    fn table(&self) -> Table {
        let mut table = Table::new(&["FIGURE", "VALUE", "HISTOGRAM"]);
        let seconds = self.measured.took.as_secs_f64();
        for (name, measured) in self.measurements() {
            let per_second = format!("{:.1}", measured.per_second());
            table.row([name.into(), measured.answered().into(), "".into()]);
            table.row(["a second".into(), per_second.into(), "".into()]);
            table.row(["seconds".into(), format!("{seconds:.3}").into(), "".into()]);
            for (name, latency) in latencies(measured) {
                table.row([name.into(), latency.into(), "".into()]);
            }
            for (bound, count, bar) in bars(measured) {
                table.row([bound.into(), count.into(), bar.into()]);
            }
        }
        if let Some(Watching { missing, .. }) = self.watching {
            table.row(["missing".into(), Cell::verdict(missing, missing == 0), "".into()]);
        }
        for Failures { reason, count } in Failures::of(&self.measured) {
            table.row(["failed".into(), Cell::new(count, Tone::Bad), reason.into()]);
        }
        table
    }
}
