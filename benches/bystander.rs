//! What an application notices of three everyday jobs, with etcdctl and with etcdtool.
//!
//! Each run has a new cluster of three, which m3 leads. The application writes through m1, and
//! holds a lease there with etcdctl. A second lease is renewed at both m2 and m3, so that one of
//! its members always serves clients. `BENCH_KEYS=N` sets the number of keys, and `BENCH_RUNS=N`
//! the number of runs.

use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{scope, sleep};
use std::time::{Duration, Instant};

use crate::load::load;
use crate::measure::{Runs, sizes, with_range};
use crate::support::{
    Cluster, Running, block_on, connection, etcdctl, newest, run, stdout_of, tool, words,
};

const LEASE_TTL: Duration = Duration::from_secs(2);
/// The application gives a write up after this time.
const WRITE_TIMEOUT: Duration = Duration::from_secs(5);
const WRITE_INTERVAL: Duration = Duration::from_millis(20);
const WRITERS: usize = 4;
/// etcd refuses a change of members until they have been connected for 5 seconds.
const SETTLING_TIME: Duration = Duration::from_secs(6);

struct Job {
    /// The line for both programs. `M3` stands for the leader's ID.
    line: &'static str,
    /// What only etcdtool gets.
    flag: &'static str,
    has_keys: bool,
}

const JOBS: [Job; 3] = [
    Job { line: "member remove M3", flag: "", has_keys: false },
    Job { line: "del data/ --prefix", flag: "--batched", has_keys: true },
    Job { line: "defrag --cluster", flag: "", has_keys: true },
];

#[derive(Clone, Copy, Debug)]
enum Client {
    Etcdctl,
    Etcdtool,
}

/// The result of one run.
struct Noticed {
    longest_write: Duration,
    has_lost_lease: bool,
    has_lost_second_lease: bool,
    job_time: Duration,
    /// etcdtool's peak memory in bytes.
    memory: u64,
}

pub(crate) fn main() {
    let [_, keys] = sizes(1_000_000);
    let runs = std::env::var("BENCH_RUNS").map_or(7, |runs| runs.parse().unwrap());
    println!("etcd {}, {keys} keys, {runs} runs", newest());
    for job in &JOBS {
        println!("{} {}", job.line, job.flag);
        for client in [Client::Etcdctl, Client::Etcdtool] {
            let all = Vec::from_iter((0..runs).map(|_| observe(job, client, keys)));
            let writes = with_range(&Vec::from_iter(all.iter().map(|it| it.longest_write)));
            let failed = all.iter().filter(|it| it.longest_write >= WRITE_TIMEOUT).count();
            let lost = all.iter().filter(|it| it.has_lost_lease).count();
            let second = all.iter().filter(|it| it.has_lost_second_lease).count();
            let times = with_range(&Vec::from_iter(all.iter().map(|it| it.job_time)));
            print!(
                "  {client:?}: longest write {writes}, a write failed in {failed} of {runs}, lease lost in {lost}, second lease in {second}, job {times}"
            );
            match all.iter().map(|it| it.memory >> 20).max() {
                Some(memory @ 1..) => println!(", {memory} MiB"),
                _ => println!(),
            }
        }
    }
}

fn observe(job: &Job, client: Client, keys: usize) -> Noticed {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let started = Instant::now();
    if job.has_keys {
        load(&cluster, "data/", keys);
    }
    sleep(SETTLING_TIME.saturating_sub(started.elapsed()));
    let moved = run(&cluster, "move-leader m3 -o json").expect(0).json();
    let line = job.line.replace("M3", moved["to"]["id"].as_str().unwrap());

    let original = |line: &str| etcdctl(&cluster.version, &cluster, words(line));
    let mut renewals = Vec::new();
    for (key, endpoints) in
        [("first", &cluster.endpoints[..1]), ("second", &cluster.endpoints[1..])]
    {
        let granted = run(&cluster, &format!("lease grant {} -o json", LEASE_TTL.as_secs())).json();
        let lease = granted["id"].as_str().unwrap();
        run(&cluster, &format!("put {key} x --lease {lease}")).expect(0);
        for endpoint in endpoints {
            let renew = original(&format!("lease keep-alive {lease}"));
            renewals.push(Running::start(renew.env("ETCDCTL_ENDPOINTS", endpoint)));
        }
    }

    let is_over = AtomicBool::new(false);
    scope(|threads| {
        let writers = [(); WRITERS].map(|()| threads.spawn(|| write_until(&is_over, &cluster)));
        sleep(Duration::from_secs(1));
        let mut runs = Runs::default();
        let start = Instant::now();
        match client {
            Client::Etcdctl => {
                // etcd gives up waiting for a large deletion, but carries it out.
                let done = original(&format!("{line} --command-timeout 5m")).run();
                assert!(done.code == 0 || done.stderr_text().contains("timed out"), "{done}");
            }
            Client::Etcdtool => {
                let program = tool(&cluster, words(&format!("{line} {}", job.flag)));
                runs.measure_time_and_own_memory(program);
            }
        }
        let job_time = start.elapsed();

        // The read waits until the cluster has finished the job. A lease then needs time to end.
        run(&cluster, "get app --wait-for-server 1m").expect(0);
        sleep(LEASE_TTL * 2);
        is_over.store(true, Ordering::Relaxed);
        let longest_write = writers.map(|it| it.join().unwrap()).into_iter().max().unwrap();
        Noticed {
            longest_write,
            has_lost_lease: stdout_of(&cluster, "get first").is_empty(),
            has_lost_second_lease: stdout_of(&cluster, "get second").is_empty(),
            job_time,
            memory: runs.memory(),
        }
    })
}

/// Writes through m1, and returns the longest time of a write. A failed write counts as a timeout.
fn write_until(is_over: &AtomicBool, cluster: &Cluster) -> Duration {
    block_on(async {
        let mut kv = connection(cluster, Duration::from_hours(1)).kv().await.unwrap();
        let mut longest = Duration::ZERO;
        while !is_over.load(Ordering::Relaxed) {
            let start = Instant::now();
            let written = tokio::time::timeout(WRITE_TIMEOUT, kv.put("app", "", None)).await;
            let took = if matches!(written, Ok(Ok(_))) { start.elapsed() } else { WRITE_TIMEOUT };
            longest = longest.max(took);
            tokio::time::sleep(WRITE_INTERVAL).await;
        }
        longest
    })
}
