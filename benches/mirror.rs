//! The throughput of `mirror`, compared with `make-mirror` of the newest installed etcdctl.
//! `BENCH_KEYS=N` changes the number of keys.

use std::process::{Child, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::load::{load, load_singly};
use crate::support::{Cluster, Program, etcdctl, newest, run, signal, tool};
use rustix::process::Signal;
use wait4::Wait4;

/// The time limit for etcdctl, which would take minutes.
const TIME_LIMIT: Duration = Duration::from_secs(15);
/// The number of keys written while the mirror is paused, many or one per transaction.
const LIVE: usize = 100_000;
const SINGLE: usize = 15_000;
/// The minimum throughput, relative to etcdctl.
const INITIAL_MIN: f64 = 50.0;
const LIVE_MIN: f64 = 10.0;

pub(crate) fn main() {
    let keys = std::env::var("BENCH_KEYS").map_or(1_000_000, |keys| keys.parse().unwrap());
    let source = cluster();
    load(&source, "first/", keys);

    let destination = cluster();
    let start = Instant::now();
    let words = ["mirror", "--once", "--prefix", "first/", &destination.endpoints[0]];
    let ours = spawn(tool(&source, words));
    let ended = ours.wait4().unwrap();
    assert!(ended.status.success());
    let ours = keys as f64 / start.elapsed().as_secs_f64();
    let memory = ended.rusage.maxrss as f64 / f64::from(1 << 20);

    let destination = cluster();
    let words = ["make-mirror", "--prefix", "first/", &destination.endpoints[0]];
    let real =
        rate(etcdctl(&source.version, &source, words), &destination, "first/", keys, TIME_LIMIT);
    report("first copy", ours, real, INITIAL_MIN);
    println!("peak memory: {memory:.1} MiB");

    for changes in [
        Changes { name: "changes of many keys per revision", load, keys: LIVE },
        Changes { name: "changes of one key per revision", load: load_singly, keys: SINGLE },
    ] {
        let ours = live(&source, &changes, |prefix, destination| {
            tool(&source, ["mirror", "--prefix", prefix, destination])
        });
        let real = live(&source, &changes, |prefix, destination| {
            let words = ["make-mirror", "--prefix", prefix, destination];
            etcdctl(&source.version, &source, words)
        });
        report(changes.name, ours, real, LIVE_MIN);
    }
}

/// Changes that are written while the mirror is paused.
struct Changes {
    name: &'static str,
    load: fn(&Cluster, &str, usize),
    keys: usize,
}

fn cluster() -> Cluster {
    Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=8589934592"])
}

fn report(name: &str, ours: f64, real: f64, min: f64) {
    let ratio = ours / real;
    let verdict = if ratio < min { format!(" MISSED {min}x") } else { String::new() };
    println!("{name}: {ours:.0} keys per second, etcdctl {real:.0}: {ratio:.1}x{verdict}");
}

fn spawn(program: Program) -> Child {
    let mut command = program.command();
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    command.spawn().unwrap()
}

/// The number of keys per second that arrive at the destination.
fn rate(
    program: Program,
    destination: &Cluster,
    prefix: &str,
    keys: usize,
    time_limit: Duration,
) -> f64 {
    let start = Instant::now();
    let mut child = spawn(program);
    let mut arrived = 0;
    while arrived < keys && start.elapsed() < time_limit {
        sleep(Duration::from_millis(50));
        arrived = count(destination, prefix);
    }
    let rate = arrived as f64 / start.elapsed().as_secs_f64();
    child.kill().unwrap();
    child.wait().unwrap();
    rate
}

/// The number of changes per second that arrive at the destination. The mirror is paused while they
/// are written, because the writer is hardly faster. All of them must fit into the buffers of the
/// connection: to a watch that has fallen behind, etcd sends at most 1,000 revisions ten times per
/// second.
fn live(source: &Cluster, changes: &Changes, program: impl Fn(&str, &str) -> Program) -> f64 {
    let destination = cluster();
    let prefix = format!("live/{:x}/", fastrand::u64(..));
    let mut child = spawn(program(&prefix, &destination.endpoints[0]));
    while count(&destination, &prefix) == 0 {
        run(source, &format!("put {prefix}first x")).expect(0);
    }
    let pid = child.id() as i32;
    signal(pid, Signal::STOP);
    (changes.load)(source, &prefix, changes.keys);
    let start = Instant::now();
    signal(pid, Signal::CONT);
    let mut arrived = 0;
    while arrived <= changes.keys && start.elapsed() < TIME_LIMIT {
        sleep(Duration::from_millis(10));
        arrived = count(&destination, &prefix);
    }
    let rate = arrived as f64 / start.elapsed().as_secs_f64();
    child.kill().unwrap();
    child.wait().unwrap();
    rate
}

fn count(cluster: &Cluster, prefix: &str) -> usize {
    let counted = run(cluster, &format!("count {prefix} --prefix")).expect(0);
    counted.stdout_text().trim().parse().unwrap()
}
