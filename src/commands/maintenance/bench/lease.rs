//! `bench lease`: granting, renewing and revoking leases.

use std::cell::RefCell;

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::lease::Renewals;
use etcdtool_client::{Connection, Error, Result};
use etcdtool_cluster::load::{Leases, LoadResult, StepTimer};

use super::session::{LoadOptions, Report, Session};
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool bench lease
  etcdtool bench lease --keep-alives 10 --clients 100 --conns 10
  etcdtool bench lease --rate 100 --keep-alives 0 -o json |
    jq '.parts[] | {name, latency}'

Each request grants a lease, renews it and revokes it; the steps are also measured separately.
Grants and revocations need a majority, renewals only the leader. Exit code 6 if a request failed,
130 on Ctrl-C. All leases are revoked at the end, even after Ctrl-C.";

/// Measure granting, renewing and revoking leases
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct LeaseArgs {
    #[command(flatten)]
    load: LoadOptions,
    /// Number of renewals per lease
    #[arg(long, value_name = "N", default_value_t = 1)]
    keep_alives: u32,
    /// Lease TTL in seconds: how long leases last after a crash
    #[arg(long, value_name = "SECONDS", default_value_t = 60, value_parser = clap::value_parser!(i64).range(1..=9_000_000_000))]
    ttl: i64,
}

pub(super) async fn run(args: &LeaseArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let mut session = Session::start("lease", &args.load, None, cx, printer).await?;
    let leases = Leases::new(args.ttl);
    let ended = measure(&mut session, &leases, args.keep_alives).await;
    let revoke = leases.revoke_all(cx.connector());
    let cleaned = session.load.clean_up(revoke, |error| leases.left(error));
    let cleaned = cleaned.await;
    session.finish(ended, cleaned)
}

async fn measure(
    session: &mut Session<'_>,
    leases: &Leases,
    keep_alives: u32,
) -> LoadResult<Report> {
    let grant = StepTimer::new()?;
    let keep_alive = StepTimer::new()?;
    let revoke = StepTimer::new()?;
    // Each client renews its leases on a stream of its own.
    let streams: Vec<_> = (0..session.plan.clients).map(|_| RefCell::default()).collect();

    let measured = session.load.measure(session.plan, async |client| {
        let connection = client.connection;
        let stream = streams.get(client.number);
        let stream = stream.ok_or_else(|| Error::failed("no such client"))?;
        let id = grant.time(leases.grant(connection)).await?;
        for _ in 0..keep_alives {
            if client.schedule.is_over() {
                break;
            }
            keep_alive.time(renew(connection, stream, id)).await?;
        }
        revoke.time(leases.revoke(connection, id)).await
    });
    let measured = measured.await?;

    let took = measured.took;
    let mut parts = vec![grant.part("grant", took)];
    if keep_alives > 0 {
        parts.push(keep_alive.part("keep-alive", took));
    }
    parts.push(revoke.part("revoke", took));
    Ok(Report { parts, ..Report::from(measured) })
}

/// Renews a lease on the client's stream. A failed stream is dropped, and the next call opens a new
/// one.
async fn renew(connection: &Connection, stream: &RefCell<Option<Renewals>>, id: i64) -> Result<()> {
    let renewals = match stream.take() {
        Some(mut renewals) => {
            renewals.renew_other(id).await?;
            renewals
        }
        None => Renewals::open(connection, id).await?.0,
    };
    stream.replace(Some(renewals));
    Ok(())
}
