//! `lease grant`: creates a lease.

use clap::Args;
use etcd_client::proto::PbLeaseGrantResponse;
use etcdtool_client::lease;
use etcdtool_client::lease::{lease_id, new_id};
use etcdtool_client::{Connection, Result};

use super::output::LeaseGrantOutput;
use crate::commands::shared::lost_response;
use crate::settings::context::Context;
use crate::settings::options::Ttl;

const EXAMPLES: &str = "\
Examples:
  etcdtool lease grant 60
  etcdtool lease grant 1m30s
  lease=$(etcdtool lease grant 60 -o json | jq -r .id)
  etcdtool put worker/7 here --lease $lease";

/// Create a lease
///
/// If the lease is not renewed within its TTL, it expires and its keys are deleted.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct GrantArgs {
    /// Time to live in seconds, or a duration such as 1m30s
    pub(crate) ttl: Ttl,
    /// Lease ID in hex [default: random]
    #[arg(long, value_name = "ID", default_value = "0", value_parser = lease_id, hide_default_value = true)]
    pub(crate) id: i64,
}

pub async fn run(args: &GrantArgs, cx: &Context) -> Result<LeaseGrantOutput> {
    let ttl = args.ttl.seconds()?;
    // Choose the random ID on the client, so that the lease can be looked up if the response is
    // lost.
    let is_random = args.id == 0;
    let id = if is_random { new_id()? } else { args.id };

    let connection = cx.connection();
    let granted = lease::grant_lease(&connection, ttl, id).await;

    let find_applied = async |reading: &Connection| {
        let lease = lease::time_to_live(reading, id, false).await?;
        // Trust only a random ID, because a lease with a user-chosen ID may belong to another
        // client.
        if lease.ttl < 0 || !is_random {
            return Ok(None);
        }
        Ok(Some(PbLeaseGrantResponse {
            header: lease.header,
            id,
            ttl: lease.granted_ttl,
            error: String::new(),
        }))
    };
    let lease = lost_response::recover(cx, &connection, granted, find_applied).await?;

    if lease.ttl != ttl {
        let least = lease.ttl;
        cx.reporter().status(&format!("the cluster set the TTL to its minimum of {least}s"));
    }
    Ok(lease.into())
}
