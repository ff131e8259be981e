//! `lease revoke`: revokes leases.

use clap::Args;
use etcdtool_client::base::error::Reason;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::lease;
use etcdtool_client::lease::{hex_id, no_such_lease};
use etcdtool_client::{Connection, Result};

use super::output::{LeaseRevokeOutput, LeaseTimetoliveOutput};
use super::revoke_many::{self, revoke_lease};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, LeaseArgument};

const EXAMPLES: &str = "\
Examples:
  etcdtool lease revoke 694d77aa9e38260f
  etcdtool lease revoke 694d77aa9e38260f --dry-run   # show its keys
  etcdtool lease list --empty | etcdtool lease revoke -

With several IDs or -, leases that no longer exist are not an error. Leases that have keys are kept
and the exit code is 5, unless you pass --with-keys. Even an empty lease may belong to a running
client, which will then need a new one.";

/// Revoke leases and delete their keys
///
/// Asks for confirmation on a terminal before it deletes more than one key.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RevokeArgs {
    /// Lease ID in hex; - reads IDs, or the lines of `lease list`, from standard input
    #[arg(required = true, value_name = "LEASE_ID", value_parser = LeaseArgument::parse, add = Candidates::Leases)]
    leases: Vec<LeaseArgument>,
    /// With several IDs, also revoke leases that have keys
    #[arg(long)]
    with_keys: bool,
    /// Succeed if the lease has already expired or been revoked
    #[arg(long)]
    if_exists: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

impl RevokeArgs {
    /// The ID, if it is the only argument.
    pub(crate) fn single_id(&self) -> Option<i64> {
        match self.leases.as_slice() {
            [LeaseArgument::Id(id)] => Some(*id),
            _ => None,
        }
    }
}

pub async fn run(args: &RevokeArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let Some(id) = args.single_id() else {
        return revoke_many::run(&args.leases, args.with_keys, args.guard, cx, printer).await;
    };
    let revoked = if args.guard.dry_run {
        printer.run(dry_run(id, cx)).await
    } else {
        printer.run(revoke(id, args.guard, cx)).await
    };
    match revoked {
        Err(error) if args.if_exists && error.reported_reason() == Some(Reason::LeaseNotFound) => {
            printer.run(already_gone(id, cx)).await
        }
        revoked => revoked,
    }
}

async fn already_gone(id: i64, cx: &Context) -> Result<LeaseRevokeOutput> {
    // etcd's error has no header, so take one from another request.
    let lease = lease::time_to_live(&cx.connection().with_command_timeout(), id, false).await?;
    Ok(LeaseRevokeOutput::already_gone(id, lease.header))
}

async fn revoke(id: i64, guard: GuardOptions, cx: &Context) -> Result<LeaseRevokeOutput> {
    let mut connection = cx.connection();
    if cx.must_ask(guard) && ask(id, &connection, cx).await? {
        connection = cx.connection_after_prompt();
    }
    let revoked = revoke_lease(id, &connection, cx).await?;
    Ok(LeaseRevokeOutput::new(id, &revoked))
}

async fn dry_run(id: i64, cx: &Context) -> Result<LeaseTimetoliveOutput> {
    let lease = lease::time_to_live(&cx.connection(), id, true).await?;
    if lease.ttl < 0 {
        return Err(no_such_lease(id));
    }
    let keys = counted(lease.keys.len(), "key", "keys");
    cx.reporter().status(&format!("the lease would be revoked, and {keys} deleted"));
    Ok(LeaseTimetoliveOutput::new(lease, true))
}

/// Asks for confirmation if the lease has more than one key. Returns whether it asked.
async fn ask(id: i64, connection: &Connection, cx: &Context) -> Result<bool> {
    let keys = lease::time_to_live(connection, id, true).await?.keys;
    if keys.len() <= 1 {
        return Ok(false);
    }
    let all = keys.iter().map(Vec::as_slice);
    cx.reporter().some_keys(all, keys.len());
    let lease = hex_id(id);
    let keys = counted(keys.len(), "key", "keys");
    cx.agree(&format!("Revoke the lease {lease} and delete {keys}?"))?;
    Ok(true)
}
