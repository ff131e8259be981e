//! `lease timetolive`: shows the remaining time of a lease.

use clap::Args;

use super::output::LeaseTimetoliveOutput;
use crate::base::error::Result;
use crate::client;
use crate::client::lease::{lease_id, no_such_lease};
use crate::settings::context::Context;
use crate::settings::options::Candidates;

const EXAMPLES: &str = "\
Examples:
  etcdtool lease timetolive 694d77aa9e38260f
  etcdtool lease timetolive 694d77aa9e38260f --keys -o json | jq '.keys|length'

Exit code 4 if the lease does not exist or has expired.";

/// Show the remaining time of a lease
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct TimetoliveArgs {
    /// Lease ID in hex
    #[arg(value_parser = lease_id, add = Candidates::Leases)]
    pub(crate) lease_id: i64,
    /// Show the keys attached to the lease
    #[arg(long)]
    pub(crate) keys: bool,
}

pub async fn run(args: &TimetoliveArgs, cx: &Context) -> Result<LeaseTimetoliveOutput> {
    let lease = client::time_to_live(&cx.connection(), args.lease_id, args.keys).await?;
    if lease.ttl < 0 {
        return Err(no_such_lease(args.lease_id));
    }
    Ok(LeaseTimetoliveOutput::new(lease, args.keys))
}
