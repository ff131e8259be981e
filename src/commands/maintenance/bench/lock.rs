//! `bench lock`: taking and releasing locks.

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::concurrency;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::load::{Keys, LoadResult, MAX_CONCURRENT, StepTimer, leases_left};
use futures_util::{TryStreamExt, stream};

use super::session::{LoadOptions, Report, Session};
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool bench lock                          # one lock per client
  etcdtool bench lock --locks 1 --clients 20   # all contend for one
  etcdtool bench lock --rate 50 -o json | jq '.parts[] | {name, latency}'

Each request takes a lock and releases it; both are also measured separately. Taking a lock
includes the wait for earlier clients. It works like etcdtool lock, but each client uses one lease
for all its locks. Exit code 6 if a request failed, 130 on Ctrl-C. The test keys and leases are
removed at the end, even after Ctrl-C.";

/// Number of digits in the name of a lock.
const DIGITS: usize = 6;

/// Measure taking and releasing locks
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct LockArgs {
    #[command(flatten)]
    load: LoadOptions,
    /// Number of locks that the clients share [default: one per client]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=100_000))]
    locks: Option<u32>,
    /// Lease TTL in seconds [default: 10, more if there are over 500 clients]
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(i64).range(1..=9_000_000_000))]
    ttl: Option<i64>,
    /// Prefix for the lock names
    #[arg(long, default_value = "/etcdtool-bench/")]
    prefix: String,
}

pub(super) async fn run(args: &LockArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let keys = Keys::new(&args.prefix, DIGITS, 0);
    let mut session = Session::start("lock", &args.load, Some(&keys), cx, printer).await?;
    let clients = session.plan.clients;
    // Leases are renewed three times per TTL, so use a longer TTL for many clients; otherwise the
    // renewals would add load.
    let ttl = args.ttl.unwrap_or_else(|| (clients as i64 / 50).max(10));
    let locks = args.locks.map_or(clients, |locks| locks as usize);
    let mut sessions = Vec::new();
    let ended = measure(&mut session, &keys, locks, ttl, &mut sessions).await;
    let cleaned = session.load.clean_up(close(sessions), |error| leases_left(error, ttl));
    let cleaned = cleaned.await;
    match cleaned.problem {
        Some(_) => session.finish(ended, cleaned),
        None => session.finish_keys(ended, &keys).await,
    }
}

/// Runs the benchmark. Adds one session per client to `sessions`, which the caller must close.
async fn measure(
    session: &mut Session<'_>,
    keys: &Keys,
    locks: usize,
    ttl: i64,
    sessions: &mut Vec<concurrency::Session>,
) -> LoadResult<Report> {
    let connections = session.load.connections().cycle();
    for connection in connections.take(session.plan.clients) {
        sessions.push(concurrency::Session::new(connection.clone())?);
    }
    let open = stream::iter(sessions.iter_mut().map(Ok))
        .try_for_each_concurrent(MAX_CONCURRENT, async |session| session.open(ttl).await);
    session.load.prepare(open).await?;

    let lock = StepTimer::new()?;
    let unlock = StepTimer::new()?;
    let measured = session.load.measure(session.plan, async |client| {
        let session = sessions.get(client.number);
        let session = session.ok_or_else(|| Error::failed("no such client"))?;
        let name = keys.key((client.number % locks.max(1)) as u64);
        let taken = lock.time(async {
            let mut waiter = concurrency::join(session, &name, b"").await?;
            tokio::select! {
                waited = waiter.wait(session) => waited?,
                lost = session.lost() => return Err(lost),
            }
            Ok(waiter)
        });
        unlock.time(taken.await?.leave(session)).await
    });
    let measured = measured.await?;

    let took = measured.took;
    Ok(Report {
        parts: vec![lock.part("lock", took), unlock.part("unlock", took)],
        ..Report::from(measured)
    })
}

/// Revokes the leases of all sessions, which also deletes their keys.
async fn close(sessions: Vec<concurrency::Session>) -> Result<i64> {
    stream::iter(sessions.into_iter().map(Ok))
        .try_for_each_concurrent(MAX_CONCURRENT, async |session| session.close().await.map(drop))
        .await?;
    Ok(0)
}
