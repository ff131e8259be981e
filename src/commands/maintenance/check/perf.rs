//! `check perf`: whether the cluster is fast enough for a load.

use std::time::Duration;

use clap::Args;

use super::LoadOptions;
use crate::base::Outcome;
use crate::base::error::{Error, Kind, Result};
use crate::cluster::load::performance::Performance;
use crate::cluster::load::{self, Cleaned, Keys, Load, Measured, Plan, Until};
use crate::output::Printer;
use crate::output::maintenance::CheckPerfOutput;
use crate::settings::context::Context;
use crate::settings::options::positive;

const EXAMPLES: &str = "\
Examples:
  etcdtool check perf                       # 150 writes per second for a minute
  etcdtool check perf --load m --duration 10s
  etcdtool check perf -o json | jq .latency.p99_seconds

Loads: s = 150 writes per second by 50 clients, m = 1000 by 200, l = 8000 by 500, xl = 15000 by
1000. The check passes if at least 90 % of these writes were done, none failed or took longer than
0.5 s, and the standard deviation is at most 0.1 s. Exit code 6 if it fails.

The keys that are written are removed again, also on Ctrl-C.";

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

    pub(crate) fn plan(&self) -> Plan {
        Plan {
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
            performance: Performance {
                wanted_per_second: self.writes_per_second(),
                measured,
            },
            cleaned,
        }
    }
}

pub(super) async fn run(args: &PerfArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<CheckPerfOutput>()?;
    let (plan, keys) = (args.plan(), args.keys());
    keys.check_unused(cx.connector()).await?;
    load::count_all_keys(cx.connector()).await?;
    let mut load = Load::connect(cx.connector(), plan.clients).await?;
    let ended = args.load.run(&mut load, plan, &keys, async {}, cx).await?;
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
