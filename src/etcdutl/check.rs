//! `etcdutl check v2store` of etcd 3.5, which its upgrade guide uses.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use etcd_files::V2Data;
use etcdtool_client::base::Outcome;
use etcdtool_client::{Error, Result};

use crate::output::Printer;

#[derive(Debug, Subcommand)]
pub(super) enum CheckCommand {
    /// Search an etcd 3.5 member's data for v2 API keys, which prevent 3.6 from starting
    #[command(after_help = "Examples:\n  etcdutl check v2store --data-dir /var/lib/etcd")]
    V2store(V2StoreArgs),
}

#[derive(Args, Debug)]
pub(super) struct V2StoreArgs {
    /// Data directory
    #[arg(long, value_name = "DIR")]
    data_dir: PathBuf,
    /// Write-ahead log directory, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR")]
    wal_dir: Option<PathBuf>,
}

impl CheckCommand {
    pub(super) fn run(&self, printer: &mut Printer) -> Result<Outcome> {
        let Self::V2store(args) = self;
        let found = V2Data::find(&args.data_dir, args.wal_dir.as_deref()).map_err(|error| {
            let message = format!("cannot read {}", error.path.display());
            Error::failed(message).local_cause(error.error.to_string())
        })?;
        let problem = match (found.in_snapshot, found.in_log) {
            (false, false) => {
                printer.raw(b"No custom content found in both v2store and WAL records.\n")?;
                return Ok(Outcome::DONE);
            }
            (true, false) => "detected custom content in v2store",
            (false, true) => "detected custom v2 content in WAL records",
            (true, true) => "detected custom v2 content in both v2store and WAL records",
        };
        Err(Error::failed(problem))
    }
}
