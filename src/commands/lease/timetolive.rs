//! `lease timetolive`: shows the remaining time of a lease.

use std::ffi::OsString;

use clap::Args;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::golang::integer::hex_form;
use etcdtool_client::base::{Suggestion, message, printable};
use etcdtool_client::lease;
use etcdtool_client::lease::{hex_id, lease_id, no_such_lease};
use etcdtool_client::{Connection, Error, Result};

use super::output::LeaseTimetoliveOutput;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, bytes_of};

const EXAMPLES: &str = "\
Examples:
  etcdtool lease timetolive 694d77aa9e38260f
  etcdtool lease timetolive services/web-1    # the lease of this key
  etcdtool lease timetolive 694d77aa9e38260f --keys -o json | jq '.keys|length'

An argument made of hex digits is read as a lease ID, and anything else as a key. The exit code is 4
if the lease or the key does not exist, or if the key has no lease. When run as etcdctl, only IDs
are accepted.";

/// Show the remaining time of a lease
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct TimetoliveArgs {
    /// Lease ID in hex, or a key that is attached to the lease
    #[arg(value_name = "LEASE_ID|KEY", add = Candidates::Leases)]
    lease_or_key: OsString,
    /// Show the keys attached to the lease
    #[arg(long)]
    pub(crate) keys: bool,
}

impl TimetoliveArgs {
    /// The argument as a lease ID; `None` if it is a key.
    pub(crate) fn lease_id(&self) -> Option<i64> {
        lease_id(self.lease_or_key.to_str()?).ok()
    }
}

pub async fn run(args: &TimetoliveArgs, cx: &Context) -> Result<LeaseTimetoliveOutput> {
    let key = bytes_of(&args.lease_or_key);
    let connection = cx.connection();
    let id = match args.lease_id() {
        Some(id) => id,
        None => lease_of(&key, &connection).await?,
    };
    let lease = lease::time_to_live(&connection, id, args.keys).await?;
    if lease.ttl >= 0 {
        return Ok(LeaseTimetoliveOutput::new(lease, args.keys));
    }
    // A key such as `db` is also a valid hex ID, so add a hint if a key with this name has a lease.
    Err(match lease_of(&key, &connection).await {
        Ok(other) if other != id => no_such_lease(id).hint(message!(
            "'{}' was read as a lease ID; for the key of that name, run `{}`",
            printable(&key),
            Suggestion::on_cluster("lease timetolive").arg(hex_id(other))
        )),
        _ => no_such_lease(id),
    })
}

async fn lease_of(key: &[u8], connection: &Connection) -> Result<i64> {
    if key.is_empty() {
        return Err(Error::usage("the lease ID or key is empty"));
    }
    // Read the value too, because with `keys_only` etcd 3.7 does not return the lease.
    let found = connection.kv().await?.get(key, None).await?.0;
    let key = printable(key);
    let (reason, message) = match found.kvs.first().map(|kv| kv.lease) {
        None => (
            Reason::KeyNotFound,
            format!("'{key}' is neither a lease ID in hex nor an existing key{}", hex_form(&key)),
        ),
        Some(0) => {
            (Reason::LeaseNotFound, format!("the key '{key}' has no lease: it does not expire"))
        }
        Some(lease) => return Ok(lease),
    };
    Err(Error::new(Kind::NotFound, message).with_reason(reason))
}
