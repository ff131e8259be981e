//! `lease keep-alive`: renews a lease.

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::Signals;
use etcdtool_client::lease::{self, Keeper, StreamEnd, lease_id};
use etcdtool_client::{Error, Result};

use super::output::LeaseKeepAliveOutput;
use crate::output::{Printer, Show, reader_gone};
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, WriteOut};

const EXAMPLES: &str = "\
Examples:
  etcdtool lease keep-alive 694d77aa9e38260f
  etcdtool lease keep-alive 694d77aa9e38260f --once

The lease is renewed every third of its TTL. If a member fails, another one is used.
The exit code is 4 if the lease has expired or was revoked.";

/// Renew a lease until a signal or until it expires
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KeepAliveArgs {
    /// Lease ID in hex
    #[arg(value_parser = lease_id, add = Candidates::Leases)]
    pub(crate) lease_id: i64,
    /// Renew it once and exit
    #[arg(long)]
    pub(crate) once: bool,
}

pub async fn run(args: &KeepAliveArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.once {
        return printer.run(renew(args.lease_id, cx)).await;
    }
    let mut show = printer.stream::<LeaseKeepAliveOutput>()?;
    cx.connection().confirm("renewing the lease").await?;
    let mut signals = Signals::for_command()?;
    let ended = tokio::select! {
        ended = signals.until_signal(renew_until_lost(args.lease_id, cx, &mut show)) => ended,
        () = reader_gone() => return Err(Error::already_reported(Kind::ClosedPipe)),
    };
    show.end()?;
    let Err(lost) = ended;
    if lost.kind() != Kind::ClosedPipe && !lost.is_signal() {
        print_end(args.lease_id, printer)?;
    }
    Err(lost)
}

pub(crate) async fn renew(id: i64, cx: &Context) -> Result<LeaseKeepAliveOutput> {
    Ok(lease::renew(&cx.connection(), id, StreamEnd::Awaited).await?.into())
}

pub(crate) async fn renew_until_lost(
    id: i64,
    cx: &Context,
    show: &mut Show<'_, LeaseKeepAliveOutput>,
) -> Result<!> {
    let mut keeper = Keeper::keep(cx.endless_connection(), id).await?;
    loop {
        show.next(&keeper.next().await?.into())?;
    }
}

/// Prints the final "expired or revoked" line, which only `-w simple` has.
pub(crate) fn print_end(id: i64, printer: &mut Printer) -> Result<()> {
    if printer.format() != Format::Etcdctl(WriteOut::Simple) {
        return Ok(());
    }
    let lease = lease::hex_id(id);
    printer.raw(format!("lease {lease} expired or revoked.\n").as_bytes())
}
