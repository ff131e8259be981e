//! Reads a million keys of 200 bytes, compared with the newest installed etcdctl, and exports and
//! imports them. `BENCH_KEYS=N` changes their number.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{ChildStdout, Stdio};
use std::time::{Duration, Instant};

use etcdtool_client::kv::{GetRequest, KeyRange, RangeCall};
use futures_util::{StreamExt, TryStreamExt, stream};

use crate::load::load;
use crate::measure::{Runs, side_by_side};
use crate::support::{Cluster, block_on, connection, drop_in, etcdctl, newest, tool, words};
use crate::table::{self, Row, Targets};

const REPETITIONS: usize = 3;
const LONG: Duration = Duration::from_mins(10);
/// The size and the number of concurrent transactions of the loop that an import is compared with.
const OPERATIONS: usize = 512;
const IN_FLIGHT: usize = 8;
/// The minimum rate of an import, relative to that loop.
const MIN_IMPORT_RATE: f64 = 0.9;

/// The maximum time of `get`, relative to a request whose response is dropped.
const MAX_OVERHEAD: f64 = 1.15;

const PLAIN: Targets = Targets { wall: 2.0, cpu: 8.0, memory: 64.0 };
const JSON: Targets = Targets { wall: 3.0, cpu: 10.0, memory: 64.0 };

pub(crate) fn main() {
    let keys = std::env::var("BENCH_KEYS").map_or(1_000_000, |keys| keys.parse().unwrap());
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=8589934592"]);
    load(&cluster, "bench/", keys);
    let rows = read(&cluster);
    let get = rows[0].wall();
    println!("{keys} keys of 200 bytes");
    table::print(&format!("etcdctl {}", cluster.version), &rows);
    measure_overhead(&cluster, get);
    round_trip(&cluster, keys);
}

/// A member that accepts the transactions of the loop.
fn empty() -> Cluster {
    let arguments = ["--etcd-arg=--quota-backend-bytes=8589934592", "--etcd-arg=--max-txn-ops=512"];
    Cluster::start(&newest(), 1, &arguments)
}

/// Exports the keys, imports them into another cluster, and compares the result.
fn round_trip(cluster: &Cluster, keys: usize) {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("keys.jsonl");
    let measure = |cluster: &Cluster, line: &str| {
        let run = Runs::once(tool(cluster, words(line)).in_folder(folder.path()));
        let rate = keys as f64 / run.wall().as_secs_f64();
        let cpu = run.cpu().as_secs_f64() * 1e6 / keys as f64;
        println!("{line}: {rate:.0} keys per second, {cpu:.1} µs of CPU time for each");
        run.wall()
    };
    measure(cluster, "export keys.jsonl");
    measure(cluster, "export keys.jsonl.zst");
    let plain = plain_loop(&empty(), keys);
    let imported = empty();
    let import = measure(&imported, "import keys.jsonl");
    let part = plain.as_secs_f64() / import.as_secs_f64();
    let verdict =
        if part < MIN_IMPORT_RATE { format!(" MISSED {MIN_IMPORT_RATE}") } else { String::new() };
    println!("import: {part:.2} of the rate of plain transactions of {OPERATIONS} puts{verdict}");
    let same = are_same(&file, &imported, keys);
    println!("the imported keys are {}", if same { "equal" } else { "DIFFERENT" });
}

/// The time for writing the keys with etcd-client alone.
fn plain_loop(cluster: &Cluster, keys: usize) -> Duration {
    let value = [b'v'; 200];
    let start = Instant::now();
    block_on(async {
        let client = etcd_client::Client::connect(&cluster.endpoints, None).await.unwrap();
        let batches = (0..keys).step_by(OPERATIONS).map(|first| {
            let mut kv = client.kv_client();
            async move {
                let numbers = first..keys.min(first + OPERATIONS);
                let puts = numbers.map(|number| {
                    etcd_client::TxnOp::put(format!("bench/{number:09}"), value, None)
                });
                let txn = etcd_client::Txn::new().and_then(puts.collect::<Vec<_>>());
                kv.txn(txn).await
            }
        });
        let done = stream::iter(batches).buffer_unordered(IN_FLIGHT);
        done.try_for_each(async |_| Ok(())).await.unwrap();
    });
    start.elapsed()
}

/// Whether the file and the cluster have the same keys and values.
fn are_same(file: &Path, cluster: &Cluster, keys: usize) -> bool {
    let mut export = tool(cluster, ["export"]).command();
    let mut export = export.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let second: ChildStdout = export.stdout.take().unwrap();
    let first = BufReader::new(std::fs::File::open(file).unwrap()).lines();
    let key_value = |line: std::io::Result<String>| {
        let kv: serde_json::Value = serde_json::from_str(&line.unwrap()).unwrap();
        (kv["key"].clone(), kv["value"].clone())
    };
    let pairs = first.zip(BufReader::new(second).lines()).skip(1).take(keys);
    let mut compared = 0;
    let same = pairs
        .map(|(a, b)| (key_value(a), key_value(b)))
        .inspect(|_| compared += 1)
        .all(|(a, b)| a == b);
    drop(export);
    same && compared == keys
}

/// Reads all keys in the formats for many keys.
fn read(cluster: &Cluster) -> Vec<Row> {
    let prefix = ["get", "bench/", "--prefix"];
    let json = [&prefix[..], &["-w", "json"]].concat();
    let jsonl = [&prefix[..], &["-o", "jsonl"]].concat();
    let real = |words: &[&str]| etcdctl(&cluster.version, cluster, words);
    vec![
        Row::new(
            "get --prefix",
            PLAIN,
            side_by_side(REPETITIONS, || tool(cluster, prefix), || real(&prefix)),
        ),
        Row::new(
            "the same as etcdctl, -w json",
            JSON,
            side_by_side(REPETITIONS, || drop_in(cluster, &json), || real(&json)),
        ),
        Row::new(
            "-o jsonl beside -w json",
            JSON,
            side_by_side(REPETITIONS, || tool(cluster, &jsonl), || real(&json)),
        ),
    ]
}

/// Compares `get` with a request for all keys whose response is dropped.
fn measure_overhead(cluster: &Cluster, get: Duration) {
    let request = GetRequest::of(KeyRange::prefix("bench/"));
    let mut times: Vec<_> = (0..REPETITIONS)
        .map(|_| {
            let start = Instant::now();
            block_on(async {
                let connection = connection(cluster, LONG);
                let answer = connection.range(&request, RangeCall::Whole, LONG).await;
                let mut answer = answer.unwrap();
                while answer.next().await.unwrap().is_some() {}
            });
            start.elapsed()
        })
        .collect();
    times.sort();
    let ratio = get.as_secs_f64() / times[REPETITIONS / 2].as_secs_f64();
    let verdict =
        if ratio > MAX_OVERHEAD { format!(" MISSED {MAX_OVERHEAD}x") } else { String::new() };
    println!("get --prefix takes {ratio:.2}x the time of the request alone{verdict}");
}
