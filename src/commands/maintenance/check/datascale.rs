//! `check datascale`: how much memory a member needs to hold data.

use std::io::{self, Write};

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_cluster::load::{self, Cleaned, Keys, Load, LoadPlan, Measured, Until};
use etcdtool_cluster::metrics::Sample;
use schemars::JsonSchema;
use serde::Serialize;

use super::{LoadOptions, Shrinking};
use crate::commands::maintenance::shared::load::{
    CleanUp, Failures, Latency, failed, write_clean_up, write_failures,
};
use crate::output::{Auto, Cell, Output, Printer, Table, Text, View, etcdctl, table};
use crate::settings::context::Context;
use crate::settings::options::WriteOut;

const EXAMPLES: &str = "\
Examples:
  etcdtool check datascale --load m
  etcdtool check datascale --endpoints a:2379,b:2379   # measures a

Loads: s = 10000 keys, m = 100000, l = 1000000, xl = 3000000. Each key is 1 KiB including its value.
The member's memory usage is read from its /metrics before and after. The keys are deleted at the
end, even after Ctrl-C.";

pub(crate) const KEY_SIZE: usize = 512;
pub(crate) const VALUE_SIZE: usize = 512;

/// The metric for a member's resident memory.
pub(crate) const MEMORY: &str = "process_resident_memory_bytes";

/// Measure how much memory a member needs to hold data
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct DatascaleArgs {
    #[command(flatten)]
    pub(crate) load: LoadOptions,
    /// Prefix of the keys that are written, and deleted afterwards
    #[arg(long, default_value = "/etcdctl-check-datascale/")]
    pub(crate) prefix: String,
}

impl DatascaleArgs {
    pub(crate) fn keys_written(&self) -> u64 {
        self.load.pick([10_000, 100_000, 1_000_000, 3_000_000])
    }

    pub(crate) fn plan(&self) -> LoadPlan {
        LoadPlan {
            clients: self.load.pick([50, 200, 500, 1000]),
            rate: None,
            until: Until::Requests(self.keys_written()),
            catches_up: false,
        }
    }

    pub(crate) fn keys(&self) -> Keys {
        Keys::new(&self.prefix, KEY_SIZE, VALUE_SIZE)
    }

    /// Builds the output from the member's memory usage before and after the load.
    pub(crate) fn scale<'a>(
        &self,
        endpoint: &'a str,
        [before, after]: [u64; 2],
        measured: Measured,
        cleaned: Cleaned,
    ) -> CheckDatascaleOutput<'a> {
        CheckDatascaleOutput {
            load: self.load.size_name(),
            endpoint,
            clients: self.plan().clients,
            bytes_per_key: KEY_SIZE + VALUE_SIZE,
            before,
            after,
            measured,
            cleaned,
        }
    }
}

pub(super) async fn run(
    args: &DatascaleArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    // Check the output format now, so that a usage error comes before any write.
    printer.check::<CheckDatascaleOutput<'_>>()?;
    let plan = args.plan();
    let keys = args.keys();
    keys.check_unused(cx.connector()).await?;
    load::count_all_keys(cx.connector()).await?;

    let endpoint = cx.settings().connection.endpoints.first();
    let endpoint = endpoint.ok_or_else(|| Error::usage("there is no endpoint"))?;
    let mut load = Load::connect(cx.connector(), plan.clients).await?;
    let member = cx.connector().endless_connection_to(endpoint.clone());
    let before = memory(&member).await?;

    let count = args.keys_written();
    let bytes = KEY_SIZE + VALUE_SIZE;
    let clients = plan.clients;
    cx.reporter().status(&format!("writing {count} keys of {bytes} bytes with {clients} clients"));
    let after = Box::pin(memory(&member));
    let ended = Box::pin(args.load.run(&mut load, plan, &keys, after, Shrinking::Checked, cx));
    let (measured, cleaned, signal, after) = ended.await?;
    if let Some(signal) = signal {
        cleaned.report(cx.connector());
        return Ok(Outcome::exit_code(signal.exit_code()));
    }

    let scale = args.scale(endpoint.as_str(), [before, after?], measured, cleaned);
    printer.print(&scale)?;
    scale.cleaned.check()?;
    if scale.passed() { Ok(Outcome::DONE) } else { Err(Error::already_reported(Kind::Unhealthy)) }
}

/// The resident memory of the member, in bytes.
pub(crate) async fn memory(member: &Connection) -> Result<u64> {
    let value = Sample::take(member).await?.value(MEMORY);
    let bytes = value.filter(|bytes| *bytes > 0.0).ok_or_else(|| {
        let reason = format!("there is no {MEMORY} in its metrics");
        Error::failed("cannot read the member's memory usage").cause(
            Stage::ServerRefusal,
            None,
            reason,
        )
    })?;
    Ok(bytes as u64)
}

#[derive(Debug)]
pub struct CheckDatascaleOutput<'a> {
    /// The name of the load.
    pub load: &'static str,
    /// The endpoint of the measured member, as on the command line.
    pub endpoint: &'a str,
    /// The number of concurrent writes.
    pub clients: usize,
    /// The size of a key and its value, without the prefix.
    pub bytes_per_key: usize,
    /// The member's memory before the load, in bytes.
    pub before: u64,
    /// The member's memory after the load, in bytes.
    pub after: u64,
    pub measured: Measured,
    pub cleaned: Cleaned,
}

/// The output of `check datascale`.
#[derive(Serialize, JsonSchema)]
pub struct CheckDatascaleDocument<'a> {
    /// Whether all writes succeeded.
    ok: bool,
    /// The load: s, m, l or xl.
    load: &'static str,
    /// Endpoint of the measured member, as on the command line.
    endpoint: &'a str,
    /// Number of concurrent writes.
    clients: usize,
    /// Number of keys written.
    keys: u64,
    /// Size of a key and its value, without the prefix.
    bytes_per_key: usize,
    /// The member's memory before the load, in bytes.
    memory_before_bytes: u64,
    /// The member's memory after the load, in bytes.
    memory_after_bytes: u64,
    /// The difference, in bytes; negative if the member has released memory.
    memory_used_bytes: i64,
    /// Duration of the load.
    seconds: f64,
    /// Successful writes per second.
    writes_per_second: f64,
    /// Latency of the writes.
    latency: Latency,
    /// Failed writes; the check allows none.
    errors: Vec<Failures>,
    /// The clean-up after the load.
    clean_up: CleanUp<'a>,
}

impl CheckDatascaleOutput<'_> {
    pub fn passed(&self) -> bool {
        failed(&self.measured) == 0
    }

    fn used(&self) -> i64 {
        let signed = |bytes: u64| i64::try_from(bytes).unwrap_or(i64::MAX);
        signed(self.after).saturating_sub(signed(self.before))
    }
}

impl View for CheckDatascaleOutput<'_> {
    fn view(&self) -> CheckDatascaleDocument<'_> {
        CheckDatascaleDocument {
            ok: self.passed(),
            load: self.load,
            endpoint: self.endpoint,
            clients: self.clients,
            keys: self.measured.answered(),
            bytes_per_key: self.bytes_per_key,
            memory_before_bytes: self.before,
            memory_after_bytes: self.after,
            memory_used_bytes: self.used(),
            seconds: self.measured.took.as_secs_f64(),
            writes_per_second: self.measured.per_second(),
            latency: Latency::from(&self.measured),
            errors: Failures::of(&self.measured),
            clean_up: CleanUp::from(&self.cleaned),
        }
    }
}

impl Output for CheckDatascaleOutput<'_> {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    /// Writes etcdctl's text.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        write_clean_up(out, &self.cleaned)?;
        if !self.passed() {
            return write_failures(out, &self.measured);
        }
        let used = mebibytes(self.used() as f64);
        writeln!(out, "PASS: Approximate system memory used : {used} MB.")
    }

    fn table(&self) -> Table {
        let in_mib = |bytes: f64| Cell::from(format!("{} MiB", mebibytes(bytes)));
        let failed = failed(&self.measured);
        table!([
            ("member", self.endpoint.into()),
            ("keys written", self.measured.answered().into()),
            ("in a second", format!("{:.1}", self.measured.per_second()).into()),
            ("memory before", in_mib(self.before as f64)),
            ("memory after", in_mib(self.after as f64)),
            ("memory used", in_mib(self.used() as f64)),
            ("failed", Cell::verdict(failed, failed == 0)),
        ], |(figure, value)| { "FIGURE" => figure, "VALUE" => value })
    }
}

fn mebibytes(bytes: f64) -> String {
    format!("{:.2}", bytes / f64::from(1 << 20))
}
