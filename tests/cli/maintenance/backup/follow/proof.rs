//! After random writes and faults, a real etcd on a restore has the original's hash. `FOLLOW_SEED`
//! selects other ones.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use etcd_client::{Client, CompactionOptions, DeleteOptions, PutOptions, Txn, TxnOp};
use etcdtool_client::base::time;
use fastrand::Rng;
use rustix::process::Signal;

use super::Key;
use crate::support::{
    Members, Reply, Running, Store, block_on, newest, offline_line, wait_for, words,
};

const LOCATION: &str = "s3://backups/followed";

/// A revision of the original.
struct Known {
    hash: u32,
    compacted: i64,
    /// It was made between these Unix seconds.
    made: (i64, i64),
}

struct Workload {
    random: Rng,
    /// Of the first member, which is never stopped.
    client: Client,
    leases: Vec<i64>,
    compacted: i64,
    known: BTreeMap<i64, Known>,
    /// A time before the last read of the revision.
    read: i64,
}

/// Repeats a call that fails during an election.
async fn retried<T>(mut call: impl AsyncFnMut() -> Result<T, etcd_client::Error>) -> T {
    let start = Instant::now();
    loop {
        match call().await {
            Ok(response) => return response,
            Err(error) => assert!(start.elapsed() < Duration::from_mins(2), "{error}"),
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Returns once the records are removed, which the hash depends on.
async fn compact(client: &mut Client, revision: i64) {
    retried(async || {
        match client.compact(revision, Some(CompactionOptions::new().with_physical())).await {
            Err(error) if !error.to_string().contains("compacted") => Err(error),
            _ => Ok(()),
        }
    })
    .await;
}

impl Workload {
    /// Returns the last revision, which is a put.
    async fn write(&mut self) -> i64 {
        for _ in 0..10 {
            // A write that fails is as good as any other.
            let _ = self.step().await;
            tokio::time::sleep(Duration::from_millis(15)).await;
        }
        let (client, read) = (&mut self.client, time::now());
        let last = retried(async || client.put("last", "", None).await).await;
        let last = last.header().unwrap().revision();
        for revision in self.known.keys().last().map_or(2, |it| it + 1)..=last {
            let hash = retried(async || client.hash_kv(revision).await).await.hash();
            let (compacted, made) = (self.compacted, (self.read, time::now() + 1));
            self.known.insert(revision, Known { hash, compacted, made });
        }
        self.read = read;
        last
    }

    async fn step(&mut self) -> Result<(), etcd_client::Error> {
        let (random, client) = (&mut self.random, &mut self.client);
        let lease = *random.choice(&self.leases).unwrap();
        match random.u8(0..10) {
            0 => self.leases.push(client.lease_grant(3600, None).await?.id()),
            1 => _ = client.lease_revoke(lease).await?,
            2 => drop(
                client
                    .delete(random.u8(0..4).to_string(), Some(DeleteOptions::new().with_prefix()))
                    .await?,
            ),
            _ => {
                let operations = (0..random.u8(1..5)).map(|prefix| {
                    let key = format!("{prefix}/{}", random.u8(0..4));
                    match random.u8(0..4) {
                        0 => TxnOp::delete(key, None),
                        1 => TxnOp::put(key, "", Some(PutOptions::new().with_lease(lease))),
                        _ => TxnOp::put(key, vec![random.u8(..); random.usize(..6000)], None),
                    }
                });
                client.txn(Txn::new().and_then(Vec::from_iter(operations))).await?;
            }
        }
        Ok(())
    }

    async fn compact(&mut self) {
        let revision = self.write().await;
        // A snapshot of a known revision must not have this compaction, which would change its
        // hash.
        retried(async || self.client.put("last", "", None).await).await;
        compact(&mut self.client, revision).await;
        self.compacted = revision;
    }

    async fn change_leader(&mut self, members: &mut Members) {
        for (place, url) in members.client_urls.clone().iter().enumerate().skip(1) {
            let status = retried(async || Client::connect([url], None).await?.status().await).await;
            let id = status.header().unwrap().member_id();
            if status.leader() == id || self.client.move_leader(id).await.is_ok() {
                members.kill(place);
                return members.start_one(place, &newest(), &[]);
            }
        }
    }
}

#[test]
#[ignore = "slow: MinIO, and a start of etcd for each restore"]
fn restore_has_the_hash_of_the_original_or_names_the_gap() {
    let seed = std::env::var("FOLLOW_SEED").map_or(1, |seed| seed.parse().unwrap());
    let (minio, key, is_away) = (Store::minio(), Key::new(), Arc::new(AtomicBool::new(false)));
    let seen_by_relay = Arc::clone(&is_away);
    let relay =
        minio.relay(move |_| seen_by_relay.load(Ordering::Relaxed).then_some(Reply::Disconnect));
    let mut members = Members::start(&newest(), 3, &[]);
    let line = format!(
        "backup follow {LOCATION} --interval 200ms --snapshot-interval 4s --compress {}",
        key.encrypt()
    );
    let follow =
        |members: &Members| Running::start(minio.serve_through(&relay, members.tool(words(&line))));
    let read = |line: &str| minio.serve(offline_line(&format!("{line} {}", key.identity()))).run();
    let periods = || {
        let status = read(&format!("backup status {LOCATION} -o json")).json();
        status["clusters"][0]["changes"]["periods"].as_array().cloned().unwrap_or_default()
    };
    let wait_until_saved = |revision: i64| {
        wait_for("the follower", || {
            periods().iter().any(|it| it["last_revision"].as_i64() >= Some(revision))
        });
    };

    let (mut lost, start) = (0, time::now());
    let (known, mut random) = block_on(async {
        let client = Client::connect([&members.client_urls[0]], None).await.unwrap();
        let (random, known) = (Rng::with_seed(seed), BTreeMap::new());
        let mut work =
            Workload { random, client, leases: vec![0], compacted: 0, known, read: start };
        let mut follower = follow(&members);
        wait_until_saved(1);
        let mut faults = [0, 1, 2, 3, 4, 5];
        work.random.shuffle(&mut faults);
        for fault in faults {
            work.write().await;
            match fault {
                0 | 1 => {
                    follower.signal(Signal::KILL);
                    let first = work.write().await;
                    if fault == 1 {
                        work.compact().await;
                        lost = first;
                    }
                    follower = follow(&members);
                    if fault == 1 {
                        wait_until_saved(work.write().await);
                    }
                }
                2 => work.compact().await,
                3 => work.change_leader(&mut members).await,
                4 => {
                    is_away.store(true, Ordering::Relaxed);
                    follower.wait_for_stderr("failed and will be retried");
                    work.compact().await;
                    is_away.store(false, Ordering::Relaxed);
                    wait_until_saved(work.write().await);
                }
                _ => {
                    let mut second = follow(&members);
                    second.wait_for_stderr("saved etcd-");
                    work.write().await;
                }
            }
        }
        wait_until_saved(work.write().await);
        follower.signal(Signal::KILL);
        (work.known, work.random)
    });
    drop(members);

    let (last, periods) = (*known.keys().last().unwrap(), periods());
    let mut targets =
        vec![(String::new(), Some(last), None), (format!("--rev {lost}"), Some(lost), None)];
    let end = time::now();
    for _ in 0..3 {
        let (revision, at) = (random.i64(2..=last), random.i64(start + 2..=end));
        targets.extend([
            (format!("--rev {revision}"), Some(revision), None),
            (format!("--at @{at}"), None, Some(at)),
        ]);
    }
    for (flag, wanted, at) in targets {
        let mut new = Members::planned(1);
        let (data, peer) = (new.folder().join("m1"), &new.peer_urls[0]);
        let restored = read(&format!(
            "backup restore {LOCATION} {flag} --name m1 --initial-cluster m1={peer} --bump-revision 0 --data-dir {} -o json",
            data.display()
        ));
        let is_in_period = periods.iter().any(|it| {
            let number = |name: &str| it[name].as_i64().unwrap();
            let second = |name: &str| time::parse(it[name].as_str().unwrap()).unwrap();
            wanted.is_some_and(|it| {
                (number("first_revision")..=number("last_revision")).contains(&it)
            }) || at.is_some_and(|it| (second("from")..=second("to")).contains(&it))
        });
        assert!(wanted != Some(lost) || !is_in_period, "{periods:?}");
        if restored.code == 4 && !is_in_period {
            let texts = ["is in a gap", "has no good backup from before"];
            assert!(texts.iter().any(|it| restored.stderr_text().contains(it)), "{restored}");
            continue;
        }
        let restored = restored.expect(0);
        let revision = restored.json()["revision"].as_i64().unwrap();
        assert!(wanted.is_none_or(|it| it == revision), "{restored}");
        if let Some(at) = at.filter(|_| is_in_period) {
            assert!(known.get(&revision).is_none_or(|it| it.made.0 <= at), "{restored}");
            let is_late = restored.stderr_text().contains("older than their recorded times");
            let is_latest = known.get(&(revision + 1)).is_none_or(|it| it.made.1 + 3 >= at);
            assert!(is_latest || is_late, "{restored}");
        }
        // The first revision has no keys.
        let Some(original) = known.get(&revision) else {
            continue;
        };
        new.start_one(0, &newest(), &["--heartbeat-interval=20", "--election-timeout=200"]);
        block_on(async {
            let url = &new.client_urls[0];
            let mut client = retried(async || Client::connect([url], None).await).await;
            let prefix = etcd_client::GetOptions::new().with_all_keys();
            let keys = retried(async || client.get("", Some(prefix.clone())).await).await;
            for lease in keys.kvs().iter().map(|it| it.lease()).filter(|it| *it != 0) {
                let lease = retried(async || client.lease_time_to_live(lease, None).await).await;
                assert!(lease.granted_ttl() > 0, "{restored}");
            }
            if original.compacted > 0 {
                compact(&mut client, original.compacted).await;
            }
            let hash = retried(async || client.hash_kv(revision).await).await.hash();
            assert_eq!(hash, original.hash, "{restored}");
        });
    }
}
