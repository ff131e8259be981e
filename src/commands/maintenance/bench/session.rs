//! The common parts of the benchmarks: flags, confirmation, and the output after the clean-up.

use std::time::Duration;

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::load::{
    self, Cleaned, Distribution, Keys, Load, LoadPlan, LoadResult, Measured, Part, Stop, Until,
};

use super::output::{BenchOutput, Watching};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, positive};

/// The size of a load.
#[derive(Args, Clone, Debug)]
pub(super) struct LoadOptions {
    /// Number of concurrent requests
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    clients: u32,
    /// Number of connections, spread over the endpoints
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=100))]
    conns: u32,
    /// Send N requests per second [default: as many as possible]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    rate: Option<u32>,
    /// Duration of the load [default: 10s]
    #[arg(long, value_name = "DURATION", value_parser = positive, conflicts_with = "total")]
    duration: Option<Duration>,
    /// Stop after N requests
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    total: Option<u64>,
    /// Don't ask for confirmation if the cluster has keys
    #[arg(short, long)]
    yes: bool,
}

/// The keys of a load.
#[derive(Args, Clone, Debug)]
pub(super) struct KeyOptions {
    /// Size of a key after the prefix, in bytes
    #[arg(long, value_name = "BYTES", default_value_t = 16, value_parser = clap::value_parser!(u32).range(1..=32_768))]
    key_size: u32,
    /// Size of a value in bytes
    #[arg(long, value_name = "BYTES", default_value_t = 256)]
    value_size: u32,
    /// Number of different keys
    #[arg(long, value_name = "N", default_value_t = 10_000, value_parser = clap::value_parser!(u64).range(1..))]
    keys: u64,
    /// Distribution of the requests over the keys
    #[arg(long, value_name = "HOW", value_enum, default_value_t = Distribution::Sequential)]
    distribution: Distribution,
    /// Prefix of the keys that are written, and deleted afterwards
    #[arg(long, default_value = "/etcdtool-bench/")]
    prefix: String,
}

impl LoadOptions {
    pub(super) fn plan(&self) -> LoadPlan {
        LoadPlan {
            clients: self.clients as usize,
            rate: self.rate,
            until: match self.total {
                Some(total) => Until::Requests(total),
                None => Until::Elapsed(self.duration.unwrap_or(Duration::from_secs(10))),
            },
            catches_up: true,
        }
    }
}

impl KeyOptions {
    pub(super) fn keys(&self) -> Result<Keys> {
        let digits = (self.keys - 1).checked_ilog10().unwrap_or(0) + 1;
        if digits > self.key_size {
            let keys = self.keys;
            let message = format!("{keys} keys need a --key-size of at least {digits}");
            return Err(Error::usage(message));
        }
        let key_size = self.key_size as usize;
        let value_size = self.value_size as usize;
        Ok(Keys {
            count: self.keys,
            distribution: self.distribution,
            ..Keys::new(&self.prefix, key_size, value_size)
        })
    }
}

/// A benchmark that is ready to start.
pub(super) struct Session<'a> {
    pub(super) cx: &'a Context,
    pub(super) load: Load<'a>,
    pub(super) plan: LoadPlan,
    name: &'static str,
    printer: &'a mut Printer,
}

/// The result of a load.
pub(super) struct Report {
    pub(super) measured: Measured,
    pub(super) parts: Vec<Part>,
    pub(super) watching: Option<Watching>,
}

impl From<Measured> for Report {
    fn from(measured: Measured) -> Self {
        Self { measured, parts: Vec::new(), watching: None }
    }
}

impl<'a> Session<'a> {
    /// Checks that the keys are unused, asks for confirmation if the cluster has other keys, and
    /// connects.
    pub(super) async fn start(
        name: &'static str,
        options: &LoadOptions,
        keys: Option<&Keys>,
        cx: &'a Context,
        printer: &'a mut Printer,
    ) -> Result<Self> {
        printer.check::<BenchOutput>()?;
        if let Some(keys) = keys {
            keys.check_unused(cx.connector()).await?;
        }
        let key_status = match load::count_all_keys(cx.connector()).await? {
            Some(0) => None,
            Some(others) => Some(format!("holds {}", counted(others, "key", "keys"))),
            None => Some("may hold keys".to_owned()),
        };
        let guard = GuardOptions { yes: options.yes, dry_run: false };
        if let Some(key_status) = key_status
            && cx.must_ask(guard)
        {
            cx.agree(&format!("Run the benchmark on a cluster that {key_status}?"))?;
        }
        Ok(Self {
            cx,
            load: Load::connect(cx.connector(), options.conns as usize).await?,
            plan: options.plan(),
            name,
            printer,
        })
    }

    /// Deletes the benchmark's keys, and prints the result.
    pub(super) async fn finish_keys(
        mut self,
        ended: LoadResult<Report>,
        keys: &Keys,
    ) -> Result<Outcome> {
        let delete = keys.delete(self.cx.connector());
        let cleaned = self.load.clean_up(delete, |error| keys.left(error)).await;
        self.finish(ended, cleaned)
    }

    /// Prints the result and returns the outcome, or reports why the load stopped early.
    pub(super) fn finish(self, ended: LoadResult<Report>, cleaned: Cleaned) -> Result<Outcome> {
        let report = match ended {
            Ok(report) => report,
            Err(stop) => {
                cleaned.report(self.cx.connector());
                return match stop {
                    Stop::Signal(signal) => Ok(Outcome::exit_code(signal.exit_code())),
                    Stop::Failed(error) => Err(error),
                };
            }
        };
        let bench = BenchOutput {
            work: self.name,
            clients: self.plan.clients,
            connections: self.load.connections().count(),
            wanted_per_second: self.plan.rate,
            measured: report.measured,
            parts: report.parts,
            watching: report.watching,
            cleaned,
        };
        self.printer.print(&bench)?;
        bench.cleaned.check()?;
        if bench.has_failures() {
            return Err(Error::already_reported(Kind::Unhealthy));
        }
        Ok(Outcome::DONE)
    }
}
