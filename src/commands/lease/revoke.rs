//! `lease revoke`: revokes a lease.

use clap::Args;
use etcd_client::proto::PbLeaseRevokeResponse;

use super::output::{LeaseRevokeOutput, LeaseTimetoliveOutput};
use crate::base::error::Result;
use crate::base::{Outcome, counted};
use crate::client::lease::{hex_id, lease_id, no_such_lease};
use crate::client::{self, Connection};
use crate::commands::shared::lost_response;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool lease revoke 694d77aa9e38260f
  etcdtool lease revoke 694d77aa9e38260f --dry-run   # show its keys";

/// Revoke a lease and delete its keys
///
/// Asks for confirmation on a terminal before it deletes more than one key.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RevokeArgs {
    /// Lease ID in hex
    #[arg(value_parser = lease_id, add = Candidates::Leases)]
    pub(crate) lease_id: i64,
    #[command(flatten)]
    guard: GuardOptions,
}

pub async fn run(args: &RevokeArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.guard.dry_run {
        return printer.run(dry_run(args.lease_id, cx)).await;
    }
    printer.run(revoke(args, cx)).await
}

async fn revoke(args: &RevokeArgs, cx: &Context) -> Result<LeaseRevokeOutput> {
    let mut connection = cx.connection();
    if cx.must_ask(args.guard) && ask(args.lease_id, &connection, cx).await? {
        connection = cx.connection_after_question();
    }
    let revoked = client::revoke_lease(&connection, args.lease_id).await;
    let find_applied = async |reading: &Connection| {
        let lease = client::time_to_live(reading, args.lease_id, false).await?;
        Ok((lease.ttl < 0).then_some(PbLeaseRevokeResponse {
            header: lease.header,
        }))
    };
    let revoked = lost_response::recover(cx, &connection, revoked, find_applied).await?;
    Ok(LeaseRevokeOutput::new(args.lease_id, &revoked))
}

async fn dry_run(id: i64, cx: &Context) -> Result<LeaseTimetoliveOutput> {
    let lease = client::time_to_live(&cx.connection(), id, true).await?;
    if lease.ttl < 0 {
        return Err(no_such_lease(id));
    }
    let keys = counted(lease.keys.len(), "key", "keys");
    cx.reporter()
        .status(&format!("the lease would be revoked, and {keys} deleted"));
    Ok(LeaseTimetoliveOutput::new(lease, true))
}

/// Asks before it deletes more than one key. Returns whether it asked.
async fn ask(id: i64, connection: &Connection, cx: &Context) -> Result<bool> {
    let keys = client::time_to_live(connection, id, true).await?.keys;
    if keys.len() <= 1 {
        return Ok(false);
    }
    let all = keys.iter().map(Vec::as_slice);
    cx.reporter().some_keys(all, keys.len());
    let (lease, keys) = (hex_id(id), counted(keys.len(), "key", "keys"));
    cx.agree(&format!("Revoke the lease {lease} and delete {keys}?"))?;
    Ok(true)
}
