//! `bench watch`: how long events take from a put to the watchers.

use clap::Args;
use etcd_client::{GetOptions, KvClient};
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::watch::{RetryPolicy, WatchRequest, Watcher};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::load::{Events, Keys, LoadResult};
use futures_util::future::try_join_all;
use futures_util::{TryStreamExt, stream};

use super::output::Watching;
use super::session::{KeyOptions, LoadOptions, Report, Session};
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool bench watch --watchers 100 --rate 200
  etcdtool bench watch --watchers 1000 --streams 10 --per-key --keys 1000
  etcdtool bench watch --rate 50 --duration 1m -o json |
    jq '.parts[0].latency.p99_seconds'

The latency of an event is the time from sending its put to its arrival at each watcher. Without
--rate, puts are sent as fast as possible, which shows how many events per second can be
delivered. Exit code 6 if a put failed or an event is missing, 130 on Ctrl-C. The keys are deleted
at the end, even after Ctrl-C.";

/// Number of concurrent puts before the load.
const MAX_CONCURRENT: usize = 32;

/// Measure how long it takes for a put to reach the watchers
///
/// Don't run it on a production cluster: it slows down other clients.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct WatchArgs {
    #[command(flatten)]
    load: LoadOptions,
    #[command(flatten)]
    key_space: KeyOptions,
    /// Number of concurrent watchers
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    watchers: u32,
    /// Number of streams that the watchers share
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    streams: u32,
    /// Each watcher watches one key instead of all
    #[arg(long)]
    per_key: bool,
}

pub(super) async fn run(args: &WatchArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let keys = args.key_space.keys()?;
    if keys.value_size < Events::STAMP {
        return Err(Error::usage(format!(
            "--value-size must be at least {}, because each value contains its send time",
            Events::STAMP
        )));
    }
    let mut session = Session::start("watch", &args.load, Some(&keys), cx, printer).await?;
    let ended = measure(&mut session, &keys, args).await;
    session.finish_keys(ended, &keys).await
}

async fn measure(session: &mut Session<'_>, keys: &Keys, args: &WatchArgs) -> LoadResult<Report> {
    let puts = Puts { keys, args, events: Events::new()? };
    let kv = session.cx.endless_connection().kv().await?;
    let mut watchers = puts.watchers(session, kv.clone()).await?;
    let reporter = session.cx.reporter();
    reporter.status(&format!("waiting for {}", counted(args.watchers, "watch", "watches")));

    let load = async {
        session.load.prepare(puts.reach_each_watcher(&kv)).await?;
        let measured = session
            .load
            .measure(session.plan, async |client| puts.send(client.kv, keys.next_number()).await);
        let measured = measured.await?;
        let settled = async {
            puts.events.settle().await;
            Ok(())
        };
        session.load.prepare(settled).await?;

        let watching = Watching {
            watchers: u64::from(args.watchers),
            streams: args.streams(),
            missing: puts.events.missing(),
        };
        Ok(Report {
            parts: vec![puts.events.take(measured.took)?],
            watching: Some(watching),
            ..Report::from(measured)
        })
    };

    let receiving = watchers.iter_mut().map(|it| receive(it, &puts.events));
    tokio::select! {
        report = load => report,
        Err(error) = try_join_all(receiving) => Err(error.into()),
    }
}

impl WatchArgs {
    fn streams(&self) -> usize {
        self.streams.min(self.watchers) as usize
    }

    /// How many watchers receive the events of `key`, out of `keys` keys in total.
    fn watchers_of(&self, key: u64, keys: u64) -> u64 {
        let watchers = u64::from(self.watchers);
        if self.per_key { watchers / keys + u64::from(key < watchers % keys) } else { watchers }
    }
}

/// The puts whose events are measured.
struct Puts<'a> {
    keys: &'a Keys,
    args: &'a WatchArgs,
    events: Events,
}

impl Puts<'_> {
    /// Creates the watchers, starting after the current revision, and returns the streams that they
    /// are spread over.
    async fn watchers(&self, session: &Session<'_>, mut kv: KvClient) -> Result<Vec<Watcher>> {
        let count = GetOptions::new().with_count_only();
        let present = kv.get(self.keys.key(0), Some(count)).await?;
        let revision = present.header().map_or(0, |header| header.revision());
        let mut streams = Vec::new();
        for connection in session.load.connections().cycle().take(self.args.streams()) {
            let reporter = session.cx.reporter().clone();
            streams.push(Watcher::new(connection.clone(), reporter, RetryPolicy::BRIEFLY));
        }
        for number in 0..self.args.watchers as usize {
            let range = if self.args.per_key {
                KeyRange::single(self.keys.key(number as u64 % self.keys.count))
            } else {
                KeyRange::between(self.keys.key(0), self.keys.end())
            };
            let request = WatchRequest {
                range,
                revision: revision.saturating_add(1),
                prev_kv: false,
                progress_notify: false,
                only: None,
            };
            let stream = number % self.args.streams();
            if let Some(watcher) = streams.get_mut(stream) {
                watcher.add(request);
            }
        }
        Ok(streams)
    }

    /// Sends every watcher one event and waits for it to arrive, so that all watches are active
    /// before the measurement.
    async fn reach_each_watcher(&self, kv: &KvClient) -> Result<()> {
        let keys =
            if self.args.per_key { self.keys.count.min(u64::from(self.args.watchers)) } else { 1 };
        stream::iter((0..keys).map(Ok))
            .try_for_each_concurrent(MAX_CONCURRENT, async |key| self.send(kv.clone(), key).await)
            .await?;
        self.events.settle().await;
        match self.events.missing() {
            0 => self.events.take(std::time::Duration::ZERO).map(drop),
            missing => {
                let missing = counted(missing, "watch", "watches");
                Err(Error::new(Kind::Unreachable, format!("{missing} did not start")))
            }
        }
    }

    async fn send(&self, mut kv: KvClient, key: u64) -> Result<()> {
        let mut value = self.keys.value();
        self.events.stamp(&mut value);
        kv.put(self.keys.key(key), value, None).await?;
        let watchers = self.args.watchers_of(key, self.keys.count);
        self.events.expect(watchers);
        Ok(())
    }
}

/// Counts the events of a stream, until it fails permanently.
async fn receive(watcher: &mut Watcher, events: &Events) -> Result<!> {
    loop {
        let message = watcher.next().await?;
        for event in &message.response.events {
            if let Some(kv) = &event.kv {
                events.receive(&kv.value);
            }
        }
        if message.response.canceled {
            let reason = message.failure.unwrap_or(message.response.cancel_reason);
            let error = Error::new(Kind::Unreachable, "the server ended a watch");
            return Err(error.cause(Stage::ServerRefusal, None, reason));
        }
    }
}
