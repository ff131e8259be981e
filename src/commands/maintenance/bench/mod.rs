//! `bench`: the latency and throughput of a cluster under load.

mod lease;
mod lock;
pub mod output;
mod requests;
mod session;
mod watch;

use clap::Subcommand;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use crate::output::Printer;
use crate::settings::context::Context;

/// Measure the latency and throughput of the cluster
#[derive(Clone, Debug, Subcommand)]
pub enum BenchCommand {
    Put(requests::PutArgs),
    Get(requests::GetArgs),
    Range(requests::RangeArgs),
    Txn(requests::TxnArgs),
    Watch(watch::WatchArgs),
    Lease(lease::LeaseArgs),
    Lock(lock::LockArgs),
}

impl BenchCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Put(args) => requests::put(args, cx, printer).await,
            Self::Get(args) => requests::get(args, cx, printer).await,
            Self::Range(args) => requests::range(args, cx, printer).await,
            Self::Txn(args) => requests::txn(args, cx, printer).await,
            Self::Watch(args) => watch::run(args, cx, printer).await,
            Self::Lease(args) => lease::run(args, cx, printer).await,
            Self::Lock(args) => lock::run(args, cx, printer).await,
        }
    }
}
