//! `bench put`, `get`, `range` and `txn`: requests that read or write keys.

use clap::Args;
use etcd_client::{GetOptions, KvClient, Txn, TxnOp};
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::load::{Keys, LoadPlan, LoadResult, Until};

use super::session::{KeyOptions, LoadOptions, Report, Session};
use crate::output::Printer;
use crate::settings::context::Context;

const PUT_EXAMPLES: &str = "\
Examples:
  etcdtool bench put
  etcdtool bench put --clients 100 --conns 10 --total 100000 --value-size 1024
  etcdtool bench put --rate 500 --duration 1m -o json | jq .latency.p99_seconds

With --rate, latencies include the time that a request waits for a free client. Exit code 6 if a
request failed, 130 on Ctrl-C. The keys are deleted at the end, even after Ctrl-C.";

/// Measure writes of single keys
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = PUT_EXAMPLES)]
pub struct PutArgs {
    #[command(flatten)]
    load: LoadOptions,
    #[command(flatten)]
    key_space: KeyOptions,
}

const GET_EXAMPLES: &str = "\
Examples:
  etcdtool bench get --clients 100
  etcdtool bench get --serializable --distribution zipf --keys 100000
  etcdtool bench get --rate 1000 --total 20000

The keys are written first, and deleted at the end, even after Ctrl-C. With --rate, latencies
include the time that a request waits for a free client. Exit code 6 if a request failed, 130 on
Ctrl-C.";

/// Measure reads of single keys
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = GET_EXAMPLES)]
pub struct GetArgs {
    #[command(flatten)]
    load: LoadOptions,
    #[command(flatten)]
    key_space: KeyOptions,
    /// Use serializable reads, which each member serves locally
    #[arg(long)]
    serializable: bool,
}

const RANGE_EXAMPLES: &str = "\
Examples:
  etcdtool bench range --length 100
  etcdtool bench range --length 1000 --serializable --distribution uniform

Each request reads a range that starts at one of the keys. The keys are written first, and deleted
at the end, even after Ctrl-C. With --rate, latencies include the time that a request waits for a
free client. Exit code 6 if a request failed, 130 on Ctrl-C.";

/// Measure reads of several keys at once
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = RANGE_EXAMPLES)]
pub struct RangeArgs {
    #[command(flatten)]
    load: LoadOptions,
    #[command(flatten)]
    key_space: KeyOptions,
    /// Number of keys per request
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = clap::value_parser!(u64).range(1..))]
    length: u64,
    /// Use serializable reads, which each member serves locally
    #[arg(long)]
    serializable: bool,
}

const TXN_EXAMPLES: &str = "\
Examples:
  etcdtool bench txn --txn-ops 16
  etcdtool bench txn --txn-ops 128 --clients 8 --total 1000

Servers accept 128 operations per transaction by default. With --rate, latencies include the time
that a request waits for a free client. Exit code 6 if a request failed, 130 on Ctrl-C. The keys
are deleted at the end, even after Ctrl-C.";

/// Measure transactions that write several keys
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = TXN_EXAMPLES)]
pub struct TxnArgs {
    #[command(flatten)]
    load: LoadOptions,
    #[command(flatten)]
    key_space: KeyOptions,
    /// Number of keys per transaction
    #[arg(long, value_name = "N", default_value_t = 8, value_parser = clap::value_parser!(u32).range(1..))]
    txn_ops: u32,
}

pub(super) async fn put(args: &PutArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let keys = args.key_space.keys()?;
    let session = Session::start("put", &args.load, Some(&keys), cx, printer).await?;
    run(session, &keys, false, async |mut kv| {
        kv.put(keys.next_key(), keys.value(), None).await?;
        Ok(())
    })
    .await
}

pub(super) async fn get(args: &GetArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let keys = args.key_space.keys()?;
    let session = Session::start("get", &args.load, Some(&keys), cx, printer).await?;
    run(session, &keys, true, async |mut kv| {
        let options = read_options(args.serializable);
        kv.get(keys.next_key(), Some(options)).await?;
        Ok(())
    })
    .await
}

pub(super) async fn range(
    args: &RangeArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let keys = args.key_space.keys()?;
    let session = Session::start("range", &args.load, Some(&keys), cx, printer).await?;
    run(session, &keys, true, async |mut kv| {
        let (first, end) = keys.next_range(args.length);
        let options = read_options(args.serializable).with_range(end);
        kv.get(first, Some(options)).await?;
        Ok(())
    })
    .await
}

fn read_options(serializable: bool) -> GetOptions {
    if serializable { GetOptions::new().with_serializable() } else { GetOptions::new() }
}

pub(super) async fn txn(args: &TxnArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let keys = args.key_space.keys()?;
    if keys.count < u64::from(args.txn_ops) {
        return Err(Error::usage(
            "--keys is less than --txn-ops, and a transaction can write a key only once",
        ));
    }
    let session = Session::start("txn", &args.load, Some(&keys), cx, printer).await?;
    run(session, &keys, false, async |mut kv| {
        let puts = keys
            .next_distinct(args.txn_ops)
            .into_iter()
            .map(|key| TxnOp::put(key, keys.value(), None));
        kv.txn(Txn::new().and_then(puts.collect::<Vec<_>>())).await?;
        Ok(())
    })
    .await
}

/// Measures the request, and deletes the keys. For reads, all keys are written first.
async fn run(
    mut session: Session<'_>,
    keys: &Keys,
    reads: bool,
    request: impl AsyncFn(KvClient) -> Result<()>,
) -> Result<Outcome> {
    let ended = measure(&mut session, keys, reads, request).await;
    session.finish_keys(ended, keys).await
}

async fn measure(
    session: &mut Session<'_>,
    keys: &Keys,
    reads: bool,
    request: impl AsyncFn(KvClient) -> Result<()>,
) -> LoadResult<Report> {
    if reads {
        write_all(session, keys).await?;
    }
    let measured = session.load.measure(session.plan, async |client| request(client.kv).await);
    Ok(measured.await?.into())
}

async fn write_all(session: &mut Session<'_>, keys: &Keys) -> LoadResult<()> {
    let count = counted(keys.count, "key", "keys");
    let reporter = session.cx.reporter();
    reporter.status(&format!("writing {count} for the benchmark to read"));
    let plan = LoadPlan { rate: None, until: Until::Requests(keys.count), ..session.plan };
    let next = std::cell::Cell::new(0);
    let written = session.load.measure(plan, async |mut client| {
        let key = keys.key(next.replace(next.get() + 1));
        client.kv.put(key, keys.value(), None).await?;
        Ok(())
    });
    match written.await?.failed().next() {
        Some(failed) => Err(failed.error.clone().into()),
        None => Ok(()),
    }
}
