//! The lag of `mirror` while the source gets new leases, with a distant link to each cluster.
//! `BENCH_SECONDS=N` changes the duration, which by default includes renewals and revocations.

use std::cell::RefCell;
use std::collections::HashMap;
use std::time::{Duration, Instant};

use etcd_client::{Client, EventType, PutOptions, WatchOptions};
use futures_util::future::join_all;
use tokio::time::{sleep, timeout};

use crate::support::{Cluster, Link, Running, block_on, newest, tool, words};

const LEASES_PER_SECOND: u32 = 200;
const ROUND_TRIP: Duration = Duration::from_millis(100);
/// The time after which every second lease is revoked. The others stay, and must be renewed.
const HELD: Duration = Duration::from_secs(2);
const MAX_LAG: Duration = Duration::from_secs(1);

pub(crate) fn main() {
    let seconds = std::env::var("BENCH_SECONDS").map_or(40, |seconds| seconds.parse().unwrap());
    println!("{LEASES_PER_SECOND} new leases per second, round trip {ROUND_TRIP:?}");
    println!("--leases    median       99%   maximum");
    for leases in ["keep", "drop"] {
        let clusters = [(); 2].map(|()| Cluster::start(&newest(), 1, &[]));
        let [source, destination] = &clusters;
        let [from, to] =
            clusters.each_ref().map(|cluster| Link::new(&cluster.endpoints[0], ROUND_TRIP, None));
        let line = format!(
            "mirror {} --endpoints {} --prefix k/ --leases {leases}",
            to.address(),
            from.address()
        );
        let mut mirror = Running::start(tool(source, words(&line)));
        mirror.wait_for_stderr("copied all keys");

        let mut lags = block_on(lags(source, destination, seconds * LEASES_PER_SECOND));
        lags.sort_unstable();
        let [median, high, max] = [50, 99, 100].map(|share| lags[(lags.len() - 1) * share / 100]);
        let verdict = if max < MAX_LAG { String::new() } else { format!(" MISSED {MAX_LAG:?}") };
        println!("{leases:<8} {median:>9.0?} {high:>9.0?} {max:>9.0?}{verdict}");
    }
}

/// Writes keys with a new lease each. Returns the times from their puts to their copies.
async fn lags(source: &Cluster, destination: &Cluster, keys: u32) -> Vec<Duration> {
    let source = Client::connect(&source.endpoints, None).await.unwrap();
    let mut destination = Client::connect(&destination.endpoints, None).await.unwrap();
    let mut copies =
        destination.watch("k/", Some(WatchOptions::new().with_prefix())).await.unwrap();
    let sent = RefCell::new(HashMap::new());

    let writes = (0..keys).map(async |number| {
        sleep(Duration::from_secs(1) * number / LEASES_PER_SECOND).await;
        let mut source = source.clone();
        let lease = source.lease_grant(60, None).await.unwrap().id();
        let key = format!("k/{number}").into_bytes();
        sent.borrow_mut().insert(key.clone(), Instant::now());
        source.put(key, "v", Some(PutOptions::new().with_lease(lease))).await.unwrap();
        if number % 2 == 0 {
            sleep(HELD).await;
            source.lease_revoke(lease).await.unwrap();
        }
    });
    let arrivals = async {
        let mut lags = Vec::new();
        while lags.len() < keys as usize {
            let response = timeout(Duration::from_mins(1), copies.message()).await;
            let response = response.unwrap().unwrap().unwrap();
            for event in
                response.events().iter().filter(|event| event.event_type() == EventType::Put)
            {
                lags.push(sent.borrow()[event.kv().unwrap().key()].elapsed());
            }
        }
        lags
    };
    tokio::join!(join_all(writes), arrivals).1
}
