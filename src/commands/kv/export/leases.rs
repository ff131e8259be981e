//! Keys with a lease in a format that cannot hold leases.

use clap::ValueEnum;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Suggestion, counted, message};
use etcdtool_client::{Error, Result};

use super::format::ExportFormat;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum LeaseChoice {
    /// Write the keys without their lease, so that an import makes them permanent
    Drop,
}

/// Fails if the finished export lacks keys because of their lease.
pub(super) fn check_left_out(keys: u64, format: ExportFormat) -> Result<()> {
    if keys == 0 {
        return Ok(());
    }
    let keys = counted(keys, "key", "keys");
    let format = if format == ExportFormat::Files { "files" } else { "a tree" };
    let message = format!("skipped {keys} with a lease, because {format} cannot hold leases");
    Err(Error::new(Kind::ConditionNotMet, message).hint(message!(
        "add --skip-leased to accept this, and also pass it to `{}`; or use --leases drop to export keys without their lease, so that an import makes them permanent",
        Suggestion::on_cluster("diff")
    )))
}
