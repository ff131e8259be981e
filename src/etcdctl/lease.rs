//! The commands for leases.

use etcdtool_client::Error;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, exit};
use etcdtool_client::lease;

use super::{Failure, Result};
use crate::commands::lease::grant::GrantArgs;
use crate::commands::lease::keep_alive::{KeepAliveArgs, print_end, renew, renew_until_lost};
use crate::commands::lease::output::{
    LeaseGrantOutput, LeaseKeepAliveOutput, LeaseRevokeOutput, LeaseTimetoliveOutput,
};
use crate::commands::lease::revoke::RevokeArgs;
use crate::commands::lease::timetolive::TimetoliveArgs;
use crate::output::{Printer, reader_gone};
use crate::settings::context::Context;

/// `lease grant`. The server chooses the ID.
pub async fn grant(args: &GrantArgs, cx: &Context) -> Result<LeaseGrantOutput> {
    let ttl = args.ttl.as_etcdctl_reads_it()?;
    let lease = lease::grant_lease(&cx.connection(), ttl, args.id).await;
    let lease = lease.map_err(|error| {
        let reason = error.etcdctl_text();
        Failure::new(format!("failed to grant lease ({reason})"))
    })?;
    Ok(lease.into())
}

pub async fn revoke(args: &RevokeArgs, cx: &Context) -> Result<LeaseRevokeOutput> {
    let id = args.single_id();
    let id = id.ok_or_else(|| Failure::usage("lease revoke command needs 1 argument"))?;
    let revoked = lease::revoke_lease(&cx.connection(), id).await;
    let revoked = revoked.map_err(|error| {
        let reason = error.etcdctl_text();
        Failure::new(format!("failed to revoke lease ({reason})"))
    })?;
    Ok(LeaseRevokeOutput::new(id, &revoked))
}

/// `lease timetolive`. An expired lease is a normal result, not an error.
pub async fn timetolive(args: &TimetoliveArgs, cx: &Context) -> Result<LeaseTimetoliveOutput> {
    let id = args.lease_id().ok_or_else(|| Failure::usage("bad lease ID, expecting ID in Hex"))?;
    let lease = lease::time_to_live(&cx.connection(), id, args.keys).await;
    let lease = lease.map_err(bad_connection)?;
    Ok(LeaseTimetoliveOutput::new(lease, args.keys))
}

/// `lease keep-alive`. Losing the lease still exits with code 0, and a signal ends the program at
/// once.
pub async fn keep_alive(args: &KeepAliveArgs, cx: &Context, printer: &mut Printer) -> Result {
    if args.once {
        let renewed = async { renew(args.lease_id, cx).await.map_err(bad_connection) };
        return printer.run(renewed).await;
    }
    let mut show = printer.stream::<LeaseKeepAliveOutput>()?;
    cx.connection().confirm("renewing the lease").await?;
    let ended = tokio::select! {
        ended = renew_until_lost(args.lease_id, cx, &mut show) => ended,
        () = reader_gone() => Err(Error::already_reported(Kind::ClosedPipe)),
    };
    show.end()?;
    let Err(lost) = ended;
    if lost.kind() == Kind::ClosedPipe {
        return Err(lost.into());
    }
    print_end(args.lease_id, printer)?;
    if lost.kind() != Kind::NotFound {
        cx.reporter().line(&lost.etcdctl_text());
    }
    Ok(Outcome::DONE)
}

fn bad_connection(error: Error) -> Failure {
    Failure::from(error).with_code(exit::etcdctl::BAD_CONNECTION)
}
