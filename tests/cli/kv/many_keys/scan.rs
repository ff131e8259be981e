//! The library's `Scan`: it returns the range at one revision, also during writes and compactions.

mod incomplete;
mod progress;

use std::time::Duration;

use etcd_client::CompactionOptions;
use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::{GetRequest, KeyRange, RangeCall};
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Deadline, Result};
use etcdtool_keys::{ReadMode, Scan, ScanOptions};
use fastrand::Rng;
use rustix::process::Signal;

use crate::support::{
    CapturedOutput, Cluster, Member, Servers, SlowProxy, block_on, connection, connection_to,
    newest,
};

/// Separate servers, because the tests compact.
static CHANGING: Servers = Servers::new();
static OVERTAKING: Servers = Servers::new();
static SLOW: Servers = Servers::new();

const LONG: Duration = Duration::from_mins(1);
const ROUNDS: usize = 20;
const KEYS: u32 = 400;

fn request(range: KeyRange, revision: i64) -> GetRequest {
    GetRequest { revision, ..GetRequest::of(range) }
}

/// Puts or deletes a random key.
async fn write(connection: &Connection, random: &mut Rng) {
    let mut kv = connection.kv().await.unwrap();
    let key = format!("k/{:03}", random.u32(0..KEYS));
    if random.u32(0..4) == 0 {
        kv.delete(key, None).await.unwrap();
    } else {
        let value = vec![random.u8(..); random.usize(0..2_000)];
        kv.put(key, value, None).await.unwrap();
    }
}

async fn compact(connection: &Connection, revision: i64) {
    let mut kv = connection.kv().await.unwrap();
    let physical = CompactionOptions::new().with_physical();
    // The revision may be compacted already.
    let _ = kv.compact(revision, Some(physical)).await;
}

async fn revision(connection: &Connection) -> i64 {
    let mut kv = connection.kv().await.unwrap();
    let got = kv.get("any", None).await.unwrap();
    got.header().unwrap().revision()
}

/// Reads the range with a single call.
async fn read_whole(connection: &Connection, request: &GetRequest) -> Vec<PbKeyValue> {
    let answer = connection.range(request, RangeCall::Whole, LONG).await;
    let mut answer = answer.unwrap();
    let mut kvs = Vec::new();
    while let Some(chunk) = answer.next().await.unwrap() {
        kvs.extend(chunk.pairs().map(|pair| pair.unwrap().into()));
    }
    kvs
}

/// Scans a range and calls `meanwhile` after each piece.
async fn scan(
    connection: &Connection,
    request: GetRequest,
    options: ScanOptions,
    mut meanwhile: impl AsyncFnMut(i64),
) -> Result<(i64, Vec<PbKeyValue>)> {
    let mut scan = Scan::start(connection.clone(), request, options).await?;
    let revision = scan.header().revision;
    let mut kvs = Vec::new();
    while let Some(chunk) = scan.next().await? {
        kvs.extend(chunk.pairs().map(|pair| pair.unwrap().into()));
        meanwhile(revision).await;
    }
    assert_eq!(scan.keys(), kvs.len());
    Ok((revision, kvs))
}

fn options(max_page: usize, is_consistent: bool) -> ScanOptions {
    ScanOptions { max_page, is_consistent, ..ScanOptions::new(LONG) }
}

async fn seed(connection: &Connection, random: &mut Rng) {
    for _ in 0..KEYS {
        write(connection, random).await;
    }
}

fn each(servers: &Servers, test: impl AsyncFn(&Connection, &mut Rng)) {
    servers.each(|server: &Cluster| {
        let seed: u64 = fastrand::u64(..);
        println!("seed {seed} on {}", server.version);
        block_on(async {
            let connection = connection(server, LONG);
            test(&connection, &mut Rng::with_seed(seed)).await;
        });
    });
}

#[test]
#[ignore = "slow: many cases"]
fn scan_returns_the_range_at_its_revision() {
    each(&CHANGING, async |connection, random| {
        seed(connection, random).await;
        let range = KeyRange::prefix("k/");
        for _ in 0..ROUNDS {
            let mut options = options(random.usize(1..100), true);
            if random.u32(0..3) == 0 {
                options.mode = ReadMode::SingleCall;
            }
            let limit = if random.bool() { 0 } else { random.i64(1..500) };
            let asked = GetRequest { limit, ..request(range.clone(), 0) };
            let mut others = random.fork();
            let scanned = scan(connection, asked.clone(), options, async |revision| {
                write(connection, &mut others).await;
                compact(connection, others.i64(1..=revision)).await;
            });
            let (revision, kvs) = scanned.await.unwrap();
            let whole = read_whole(connection, &GetRequest { revision, ..asked }).await;
            assert!(kvs == whole, "{options:?} limit {limit}: {} and {}", kvs.len(), whole.len());
        }
    });
}

/// The number of 1 MiB values: more than the client and the connection buffer.
const LARGE: usize = 40;

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn compaction_ends_a_consistent_scan_only() {
    each(&OVERTAKING, async |connection, _| {
        let mut kv = connection.kv().await.unwrap();
        for number in 0..LARGE {
            let value = vec![0; 1 << 20];
            kv.put(format!("large/{number:02}"), value, None).await.unwrap();
        }
        let range = || request(KeyRange::prefix("large/"), 0);
        let overtake = async |_| {
            let mut kv = connection.kv().await.unwrap();
            kv.put("large/00", "later", None).await.unwrap();
            compact(connection, revision(connection).await).await;
        };
        let kept = scan(connection, range(), options(1, true), overtake).await;
        let kept = kept.unwrap_err();
        assert_eq!(kept.message(), "reading keys failed partway through");
        assert_eq!(kept.etcdctl_text(), "etcdserver: mvcc: required revision has been compacted");
        let relaxed = scan(connection, range(), options(1, false), overtake).await;
        let (_, kvs) = relaxed.unwrap();
        assert!(kvs.is_sorted_by(|a, b| a.key < b.key) && kvs.len() == LARGE);
    });
}

/// Each page takes longer than the client waits before it reports a slow member.
#[test]
#[ignore = "full: many cases"]
fn slow_scan_is_reported_once() {
    block_on(async {
        let connection = connection(SLOW.newest(), LONG);
        for key in ["slow/a", "slow/b"] {
            let mut kv = connection.kv().await.unwrap();
            kv.put(key, "", None).await.unwrap();
        }
        let endpoint = connection.endpoint().unwrap();
        let slow = SlowProxy::delaying(&endpoint, &["slow/"], Duration::from_secs(3));
        let output = CapturedOutput::default();
        let reporter = Reporter::new(Box::new(output.clone()), "test", false, 0);
        let connection = connection_to(&[&slow.endpoint()], Deadline::never(), reporter);
        let range = request(KeyRange::prefix("slow/"), 0);
        let kept = scan(&connection, range, options(1, true), async |_| {}).await;
        assert_eq!(kept.unwrap().1.len(), 2);
        let output = output.text();
        let mut lines: Vec<_> = output.lines().collect();
        assert!(output.contains("still reading keys: the member is up"), "{output}");
        lines.sort_unstable();
        assert!(lines.windows(2).all(|two| two[0] != two[1]), "{output}");
    });
}

#[test]
fn scan_waits_for_the_cluster_if_its_retry_policy_allows_it() {
    let mut member = Member::start(&newest(), &[]);
    member.tool(["put", "k/a", "1"]).run().expect(0);
    member.end(Signal::KILL);
    let output = CapturedOutput::default();
    let reporter = Reporter::new(Box::new(output.clone()), "test", false, 1);
    let connection = connection_to(&[&member.url], Deadline::never(), reporter);
    let start = |retry_policy| {
        let options = ScanOptions { retry_policy, ..ScanOptions::relaxed(&connection) };
        let range = request(KeyRange::prefix("k/"), 0);
        Scan::start(connection.clone(), range, options)
    };
    let give_up_after = |time| Some(RetryPolicy::Native { give_up_after: time });
    block_on(async {
        let a_moment = give_up_after(Some(Duration::from_millis(300)));
        for retry_policy in [None, Some(RetryPolicy::NEVER), a_moment] {
            let given_up = start(retry_policy).await.err().unwrap();
            assert_eq!(given_up.kind(), Kind::Unreachable, "{given_up}");
        }
        output.clear();
        let waiting = tokio::spawn(start(give_up_after(None)));
        while !output.text().contains("nothing is listening there: trying again") {
            assert!(!waiting.is_finished(), "{}", output.text());
            tokio::task::yield_now().await;
        }
        member.restart();
        let mut scan = waiting.await.unwrap().unwrap();
        assert_eq!(scan.gather().await.unwrap().kvs.len(), 1);
        assert!(scan.next().await.unwrap().is_none());
    });
}
