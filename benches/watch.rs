//! The CPU time of `watch` per event, at 10,000 events per second, compared with the newest
//! installed etcdctl.

use std::io::{BufRead, BufReader};
use std::process::Stdio;
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::support::{Cluster, Program, drop_in, etcdctl, newest, tool};
use wait4::Wait4;

const EVENTS_PER_SECOND: usize = 10_000;
const SECONDS: usize = 10;
const EVENTS: usize = EVENTS_PER_SECOND * SECONDS;
/// The number of puts in a transaction. Their events arrive in one message.
const PUTS: usize = 100;
const VALUE: usize = 100;
/// The minimum CPU time of etcdctl, relative to etcdtool.
const MIN_RATIO: f64 = 4.0;
const MIB: f64 = 1024.0 * 1024.0;

/// The measurements of a watch.
struct Cost {
    /// CPU time per event, with a share of the start.
    cpu: Duration,
    /// Peak memory, in bytes.
    memory: u64,
    /// Events per second, as fast as they were written.
    rate: f64,
}

/// Writes the keys that are watched.
type Load = fn(&Cluster);

pub(crate) fn main() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    println!(
        "watch, CPU time per event         etcdctl etcdtool    ratio |       memory   events/s"
    );
    rows(&cluster, "one event per message", write_singly);
    rows(&cluster, "100 events per message", write_together);
}

fn rows(cluster: &Cluster, name: &str, load: Load) {
    let real = |words: &[&str]| etcdctl(&cluster.version, cluster, words);
    let ours = |words: &[&str]| drop_in(cluster, words);
    let native = |words: &[&str]| tool(cluster, words);
    let [simple, json, jsonl] = [["-w", "simple"], ["-w", "json"], ["-o", "jsonl"]];
    println!("{name}");
    let real_simple = cost(cluster, &simple, &real, load);
    let real_json = cost(cluster, &json, &real, load);
    row("-w simple", &real_simple, &cost(cluster, &simple, &ours, load));
    row("-w json", &real_json, &cost(cluster, &json, &ours, load));
    row("-o jsonl beside -w json", &real_json, &cost(cluster, &jsonl, &native, load));
}

fn row(name: &str, real: &Cost, ours: &Cost) {
    let ratio = real.cpu.as_secs_f64() / ours.cpu.as_secs_f64();
    let verdict = if ratio < MIN_RATIO { format!(" MISSED {MIN_RATIO}x") } else { String::new() };
    let (real, cpu, rate) = (real.cpu, ours.cpu, ours.rate);
    let memory = ours.memory as f64 / MIB;
    println!(
        "  {name:<29} {real:>9.1?} {cpu:>8.1?} {ratio:>7.1}x | {memory:>8.1} MiB {rate:>10.0}{verdict}"
    );
}

/// Measures a watch from its start to the last event.
fn cost(
    cluster: &Cluster,
    format: &[&str],
    program: &impl Fn(&[&str]) -> Program,
    load: Load,
) -> Cost {
    let words = [&["watch", "w/", "--prefix"], format].concat();
    let mut command = program(&words).command();
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
    // The first event shows that the watch has started.
    let first = std::thread::spawn(move || {
        lines.next().unwrap().unwrap();
        lines
    });
    while !first.is_finished() {
        tool(cluster, ["put", "w/first", "v"]).run().expect(0);
    }
    let mut lines = first.join().unwrap();
    let reading = std::thread::spawn(move || {
        // "w/last" in each format: as a line, in quotes, and in base64.
        while let Some(Ok(line)) = lines.next() {
            if line == "w/last" || ["\"w/last\"", "dy9sYXN0"].iter().any(|last| line.contains(last))
            {
                break;
            }
        }
    });
    let start = Instant::now();
    load(cluster);
    let rate = EVENTS as f64 / start.elapsed().as_secs_f64();
    tool(cluster, ["put", "w/last", "v"]).run().expect(0);
    reading.join().unwrap();
    child.kill().unwrap();
    let used = child.wait4().unwrap().rusage;
    Cost {
        cpu: (used.utime + used.stime) / u32::try_from(EVENTS).unwrap(),
        memory: used.maxrss,
        rate,
    }
}

/// Writes each key in its own transaction.
fn write_singly(cluster: &Cluster) {
    let (rate, total) = (EVENTS_PER_SECOND.to_string(), EVENTS.to_string());
    let (value, keys) = (VALUE.to_string(), "100");
    let words = ["bench", "put", "--yes", "--prefix", "w/load/", "--clients", "64", "--conns", "4"];
    let load = ["--rate", &rate, "--total", &total, "--value-size", &value, "--keys", keys];
    tool(cluster, [&words[..], &load].concat()).run().expect(0);
}

/// Writes 100 keys per transaction.
fn write_together(cluster: &Cluster) {
    let start = Instant::now();
    for transaction in 0..EVENTS / PUTS {
        let due = Duration::from_secs_f64((transaction * PUTS) as f64 / EVENTS_PER_SECOND as f64);
        sleep(due.saturating_sub(start.elapsed()));
        let puts: String =
            (0..PUTS).map(|number| format!("put w/{number:03} {}\n", "v".repeat(VALUE))).collect();
        let txn = format!("\n{puts}\n\n");
        tool(cluster, ["txn"]).stdin(txn).run().expect(0);
    }
}
