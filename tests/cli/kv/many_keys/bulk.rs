//! `BulkWriter` and atomic batches: server limits, refused entries and lost connections.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use etcdtool_client::base::Reporter;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::kv::{
    Batch, Compare, CompareOperator, CompareTarget, GetRequest, KeyRange, Write,
};
use etcdtool_client::{Connection, Deadline};
use etcdtool_keys::write::bulk::{BulkOptions, BulkWriter, Entry, WriteResult};
use etcdtool_keys::{Scan, ScanOptions};
use rustix::process::Signal;

use crate::support::{
    Action, Cluster, Proxy, Servers, block_on, connection, connection_to, connections, installed,
    newest, require_etcd, signal, successful_calls, wait_for, write_script,
};

static SERVERS: Servers = Servers::new();
static REFUSING: Servers = Servers::new();

const LONG: Duration = Duration::from_mins(1);

fn put<'a>(key: &'a [u8], value: &'a [u8]) -> Write<'a> {
    let lease = 0;
    Write::Put { key, value, lease }
}

fn key(number: u32) -> Vec<u8> {
    format!("bulk/{number:05}").into_bytes()
}

/// A connection with a deadline of 10 seconds.
fn through(proxy: &Proxy) -> Connection {
    let reporter = Reporter::new(Box::new(std::io::sink()), "test", true, 0);
    let deadline = Deadline::after(Duration::from_secs(10));
    connection_to(&[&proxy.endpoint()], deadline, reporter)
}

async fn all_keys(connection: &Connection) -> BTreeMap<Vec<u8>, Vec<u8>> {
    let plan = ScanOptions::new(LONG);
    let request = GetRequest::of(KeyRange::prefix(""));
    let scan = Scan::start(connection.clone(), request, plan).await;
    let got = scan.unwrap().gather().await.unwrap();
    let pairs = got.kvs.into_iter().map(|kv| (kv.key, kv.value));
    pairs.collect()
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn bulk_write_adapts_to_server_limits() {
    for arguments in [
        "--etcd-arg=--max-txn-ops=1",
        "--etcd-arg=--max-txn-ops=7",
        "--etcd-arg=--max-request-bytes=2000",
    ] {
        let server = Cluster::start(&newest(), 1, &[arguments]);
        block_on(async {
            let connection = connection(&server, LONG);
            let mut bulk = BulkWriter::new(connection.clone(), BulkOptions::default());
            let mut wanted = BTreeMap::new();
            for number in 0..600 {
                let (key, value) = (key(number), vec![b'v'; (number % 300) as usize]);
                bulk.write(Entry::of(&[put(&key, &value)]), number).await.unwrap();
                wanted.insert(key, value);
            }
            bulk.finish().await.unwrap();
            let mut done: Vec<_> = bulk.results().collect();
            done.sort_by_key(|(number, _)| *number);
            assert!(done.iter().map(|(number, _)| *number).eq(0..600));
            assert!(done.iter().all(|(_, result)| matches!(result, WriteResult::Written(_))));
            assert!(all_keys(&connection).await == wanted, "{arguments}");
        });
    }
}

/// Nested transactions could hold more, but many versions do not check permissions in them.
#[test]
fn bulk_transactions_have_128_keys() {
    let server = Cluster::start(&newest(), 1, &[]);
    block_on(async {
        let mut bulk = BulkWriter::new(connection(&server, LONG), BulkOptions::default());
        for number in 0..1_000 {
            let key = key(number);
            bulk.write(Entry::of(&[put(&key, b"v")]), ()).await.unwrap();
        }
        bulk.finish().await.unwrap();
        let mut sizes = transactions(&mut bulk);
        sizes.sort_unstable();
        assert_eq!(sizes, [104, 128, 128, 128, 128, 128, 128, 128]);
    });
}

/// More keys than a transaction without nesting may have.
fn many_keys() -> Batch {
    let mut batch = Batch::default();
    for number in 0..200 {
        batch.add(&[], &[put(&key(number), b"v")]);
    }
    batch
}

#[test]
#[ignore = "needs: etcd 3.6 or later"]
fn server_version_is_requested_once_for_nested_transactions() {
    require_etcd(&[3, 6]);
    let mut server = Cluster::start(&newest(), 1, &["--auth"]);
    // A call that takes half of the first time, or a third of the second, asks for the status, too.
    for name in ["ETCDTOOL_DIAL_TIMEOUT", "ETCDTOOL_COMMAND_TIMEOUT"] {
        server.environment.insert(name.to_owned(), "10m".to_owned());
    }
    let connection = connections(&server, 1).remove(0);
    let requests = || successful_calls(&server, "Status");
    let before = requests();
    let mut few = many_keys();
    few.split_off_half();
    block_on(connection.write_atomically(&few)).unwrap();
    assert_eq!(requests(), before);
    for _ in 0..2 {
        let written = block_on(connection.write_atomically(&many_keys()));
        assert!(written.unwrap().succeeded);
        assert_eq!(requests(), before + 1);
    }
}

/// `/etcdserverpb.Maintenance/Status` in HPACK's Huffman code, and the same with an unknown method
/// name.
const STATUS: &[u8] =
    b"\x60\xa9\x24\x88\x2d\x9d\xcb\x65\x71\xaf\xa0\x66\xa9\x25\xa8\x75\x10\xac\x6e\x48\xd3\x6a\x3f";
const UNKNOWN: &[u8] =
    b"\x60\xa9\x24\x88\x2d\x9d\xcb\x65\x71\xaf\xa0\x66\xa9\x25\xa8\x75\x10\xac\x6f\x48\xd3\x6a\x3f";

/// A proxy may not support the call.
#[test]
fn transactions_are_not_nested_if_the_version_is_unknown() {
    let mut server = Cluster::start(&newest(), 1, &["--auth"]);
    let (proxy, requests) = Proxy::replacing(&server.endpoints[0], STATUS, UNKNOWN);
    let endpoint = proxy.endpoint();
    server.environment.insert("ETCDTOOL_ENDPOINTS".to_owned(), endpoint);
    let connection = connections(&server, 1).remove(0);
    for _ in 0..2 {
        let refused = block_on(connection.write_atomically(&many_keys())).unwrap_err();
        assert!(refused.is(ServerError::TooManyOperations), "{refused}");
    }
    assert_eq!(requests.load(Ordering::SeqCst), 1);
}

/// Each member checks permissions when it applies a transaction, and etcd 3.4.23 does not check
/// nested ones.
#[test]
#[ignore = "full: older etcd"]
fn transactions_are_not_nested_beside_an_older_member() {
    let (version, new) = (installed(&[3, 4]), installed(&[3, 5]));
    let folder = tempfile::tempdir().unwrap();
    let either = folder.path().join("etcd");
    let [old, new] = [&version, &new].map(|version| version.program("etcd").display().to_string());
    let script =
        format!("#!/bin/sh\ncase \"$2\" in *1) exec {old} \"$@\";; *) exec {new} \"$@\";; esac\n");
    write_script(&either, &script);
    let flag = either.display().to_string();
    let mut server = Cluster::start(&version, 2, &["--auth", "--etcd", &flag]);
    let newer = server.endpoints[1].clone();
    server.environment.insert("ETCDTOOL_ENDPOINTS".to_owned(), newer);
    let connection = connections(&server, 1).remove(0);
    let refused = block_on(connection.write_atomically(&many_keys())).unwrap_err();
    assert!(refused.is(ServerError::TooManyOperations), "{refused}");
}

#[test]
fn bulk_write_keeps_the_last_entry_of_a_key() {
    SERVERS.each(|server| {
        block_on(async {
            let connection = connection(server, LONG);
            let mut bulk = BulkWriter::new(connection.clone(), BulkOptions::default());
            let mut wanted = BTreeMap::new();
            for number in 0..2_000_u32 {
                let key = key(number * 7919 % 601);
                let value = number.to_string().into_bytes();
                let write = match number % 5 {
                    0 => {
                        wanted.remove(&key);
                        Write::Delete { key: &key }
                    }
                    _ => {
                        wanted.insert(key.clone(), value.clone());
                        put(&key, &value)
                    }
                };
                bulk.write(Entry::of(&[write]), ()).await.unwrap();
            }
            bulk.finish().await.unwrap();
            assert!(all_keys(&connection).await == wanted);
        });
    });
}

#[test]
fn refused_bulk_entry_does_not_affect_others() {
    REFUSING.each(|server| {
        block_on(async {
            let connection = connection(server, LONG);
            let mut bulk = BulkWriter::new(connection.clone(), BulkOptions::default());
            let too_large = vec![b'x'; 3 << 20];
            for number in 0..1_000_u32 {
                let key = key(number);
                let (value, lease) = match number {
                    333 => (&too_large[..], 0),
                    666 => (&b"v"[..], 99),
                    _ => (&b"v"[..], 0),
                };
                let key = if number == 500 { &b""[..] } else { &key };
                let write = Write::Put { key, value, lease };
                // Half of the entries require that the key is absent. The second write of 2
                // therefore fails.
                let absent = Compare {
                    key: key.to_vec(),
                    operator: CompareOperator::Equal,
                    target: CompareTarget::ModRevision(0),
                };
                let conditions = if number % 2 == 0 && number != 500 {
                    std::slice::from_ref(&absent)
                } else {
                    &[]
                };
                for _ in 0..2 {
                    let writes = &[write];
                    let entry = Entry { conditions, writes };
                    bulk.write(entry, number).await.unwrap();
                    if ![2, 3, 333].contains(&number) {
                        break;
                    }
                }
            }
            bulk.finish().await.unwrap();
            let mut unmet = Vec::new();
            let mut refused = BTreeMap::new();
            for (number, result) in bulk.results() {
                match result {
                    WriteResult::Written(revision) => assert!(revision > 1),
                    WriteResult::Unmet { .. } => unmet.push(number),
                    WriteResult::Refused(error) => {
                        refused.insert(number, error.reason());
                    }
                }
            }
            assert_eq!(unmet, [2]);
            assert_eq!(refused.len(), 3, "{refused:?}");
            assert!(refused[&333].contains("larger than"), "{refused:?}");
            assert!(refused[&500].contains("key is not provided"), "{refused:?}");
            assert!(refused[&666].contains("lease"), "{refused:?}");
            assert_eq!(all_keys(&connection).await.len(), 997);
        });
    });
}

#[test]
fn lost_bulk_write_is_unknown_if_the_member_dies() {
    let server = Cluster::start(&newest(), 1, &[]);
    let proxy = Proxy::losing_response_to(&server.endpoints[0], "bulk/lost");
    block_on(async {
        let plan = BulkOptions {
            repeats_lost: true,
            give_up_after: Some(Duration::from_secs(2)),
            ..BulkOptions::default()
        };
        let mut bulk = BulkWriter::new(through(&proxy), plan);
        bulk.write(Entry::of(&[put(b"bulk/lost", b"v")]), ()).await.unwrap();
        let killer = tokio::task::spawn_blocking(move || {
            wait_for("the write", || block_on(all_keys(&connection(&server, LONG))).len() == 1);
            signal(server.pids[0], Signal::KILL);
            server
        });
        let error = bulk.finish().await.unwrap_err();
        killer.await.unwrap();
        assert_eq!(error.kind(), Kind::OutcomeUnknown, "{error}");
    });
}

#[test]
fn failed_bulk_write_returns_the_results_so_far() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=100"]);
    // Refusals are short. The first long response, to a transaction of many entries, is forwarded;
    // the second is not.
    let had_response = Arc::new(AtomicBool::new(false));
    let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
        if chunk.len() > 400 && had_response.swap(true, Ordering::SeqCst) {
            Action::Disconnect
        } else {
            Action::Forward
        }
    });
    block_on(async {
        let plan = BulkOptions { give_up_after: Some(Duration::ZERO), ..BulkOptions::default() };
        let mut bulk = BulkWriter::new(through(&proxy), plan);
        for number in 0..504 {
            let key = key(number);
            let writes = [put(&key, b"v")];
            if bulk.write(Entry::of(&writes), number).await.is_err() {
                break;
            }
        }
        bulk.finish().await.unwrap_err();
        let done: Vec<_> = bulk.results().map(|(number, _)| number).collect();
        assert_eq!(done, (0..64).collect::<Vec<_>>());
    });
}

#[test]
fn bulk_writes_in_progress_finish_after_a_failure() {
    let server = Cluster::start(&newest(), 1, &[]);
    let proxy = Proxy::losing_response_to(&server.endpoints[0], "bulk/00001");
    block_on(async {
        // The second one fails while the third one waits for its turn.
        let plan = BulkOptions {
            in_flight: 2,
            max_entries: Some(1),
            rate: Some(1),
            ..BulkOptions::default()
        };
        let mut bulk = BulkWriter::new(through(&proxy), plan);
        for number in 0..4 {
            let key = key(number);
            let writes = [put(&key, b"v")];
            bulk.write(Entry::of(&writes), number).await.unwrap();
        }
        let error = bulk.finish().await.unwrap_err();
        assert_eq!(error.kind(), Kind::OutcomeUnknown, "{error}");
        let done: Vec<_> = bulk.results().map(|(number, _)| number).collect();
        assert_eq!(done, [0, 2]);
    });
}

#[test]
fn unmet_guard_stops_a_bulk_write() {
    let server = Cluster::start(&newest(), 1, &[]);
    block_on(async {
        let connection = connection(&server, LONG);
        let plan = BulkOptions {
            guard: vec![Compare {
                key: b"guard".to_vec(),
                operator: CompareOperator::Greater,
                target: CompareTarget::Version(0),
            }],
            repeats_lost: true,
            ..BulkOptions::default()
        };
        let mut bulk = BulkWriter::new(connection.clone(), plan);
        let writes = [put(b"a", b"1")];
        bulk.write(Entry::of(&writes), ()).await.unwrap();
        let error = bulk.finish().await.unwrap_err();
        assert!(error.message().contains("has changed"), "{error:?}");
        assert_eq!(bulk.results().count(), 0);
        assert!(all_keys(&connection).await.is_empty());
    });
}

/// A burst has at most the entries of a quarter of a second.
#[test]
fn bulk_write_keeps_the_rate() {
    let server = Cluster::start(&newest(), 1, &[]);
    block_on(async {
        let plan = BulkOptions { rate: Some(400), ..BulkOptions::default() };
        let start = std::time::Instant::now();
        let mut bulk = BulkWriter::new(connection(&server, LONG), plan);
        for number in 0..250 {
            let key = format!("rate/{number}").into_bytes();
            let writes = [put(&key, b"")];
            bulk.write(Entry::of(&writes), ()).await.unwrap();
        }
        bulk.finish().await.unwrap();
        // The first burst is not delayed.
        assert!(start.elapsed() >= Duration::from_millis(490));
        assert_eq!(transactions(&mut bulk), [100, 100, 50]);
    });
}

/// The number of entries in each transaction, in their order.
fn transactions(bulk: &mut BulkWriter<()>) -> Vec<usize> {
    let mut written = BTreeMap::new();
    for (_, result) in bulk.results() {
        match result {
            WriteResult::Written(revision) => *written.entry(revision).or_insert(0) += 1,
            other => panic!("{other:?}"),
        }
    }
    written.into_values().collect()
}
