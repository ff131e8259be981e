//! Kills a mirror, its source and its destination repeatedly during writes, then compares the
//! histories of both clusters. No change may be lost. Only with the checkpoint in a file can
//! changes be applied twice. `BENCH_KILLS=N` changes the number.

use std::collections::BTreeMap;
use std::process::{Child, Stdio};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread::sleep;
use std::time::Duration;

use crate::support::{Member, Running, newest, offline};
use fastrand::Rng;
use rustix::process::Signal;

const KEYS: u32 = 200;
/// The maximum number of changes per transaction: more than the destination accepts in one.
const CHANGES: usize = 20;
const MAX_TXN_OPS: &str = "--max-txn-ops=8";

pub(crate) fn main() {
    let kills = std::env::var("BENCH_KILLS").map_or(20, |kills| kills.parse().unwrap());
    run("checkpoint at the destination", kills, None, 0);
    let folder = tempfile::tempdir().unwrap();
    let flag = format!("--checkpoint-file={}", folder.path().join("checkpoint").display());
    // After each kill of the mirror or the destination, the last transaction can be applied twice.
    run("checkpoint in a file", kills, Some(&flag), 2 * kills * 8);
}

fn run(name: &str, kills: usize, flag: Option<&str>, max_repeated: usize) {
    let mut source = Member::start(&newest(), &[]);
    let mut destination = Member::start(&newest(), &[MAX_TXN_OPS]);
    let url = source.url.clone();
    let mut mirror = start(&source, &destination, flag);
    // Keys that exist before the mirror starts are copied without their history.
    while checkpoint(&destination, flag) == 0 {
        sleep(Duration::from_millis(20));
    }
    let (is_over, transactions) = (AtomicBool::new(false), AtomicUsize::new(0));
    std::thread::scope(|scope| {
        scope.spawn(|| {
            let mut random = Rng::new();
            while !is_over.load(Ordering::Relaxed) {
                if write(&url, &mut random) {
                    transactions.fetch_add(1, Ordering::Relaxed);
                }
            }
        });
        let (mut random, mut ended) = (Rng::new(), None);
        for _ in 0..kills {
            for victim in 0..3 {
                sleep(Duration::from_millis(random.u64(50..400)));
                match victim {
                    0 => {
                        mirror.kill().unwrap();
                        mirror.wait().unwrap();
                        mirror = start(&source, &destination, flag);
                    }
                    1 => kill(&mut source),
                    _ => kill(&mut destination),
                }
                ended = ended.or(mirror.try_wait().unwrap());
            }
        }
        is_over.store(true, Ordering::Relaxed);
        assert!(ended.is_none(), "the mirror ended without being killed: {ended:?}");
    });
    source.tool(["put", "k/last", "x"]).run().expect(0);
    let expected = history(&source);
    let mirrored = history(&destination);
    mirror.kill().unwrap();
    mirror.wait().unwrap();
    let (lost, repeated) = (missing(&expected, &mirrored), missing(&mirrored, &expected));
    let changes: usize = expected.values().map(Vec::len).sum();
    let is_same = states(&expected) == states(&mirrored);
    let verdict = if lost > 0 || repeated > max_repeated || !is_same { " MISSED" } else { "" };
    println!(
        "{name}: {kills} kills of the mirror, the source and the destination; {} transactions, {changes} changes: \
         {lost} lost, {repeated} repeated, equal at the end: {is_same}{verdict}",
        transactions.load(Ordering::Relaxed)
    );
}

fn start(source: &Member, destination: &Member, flag: Option<&str>) -> Child {
    let words = ["mirror", "--quiet", "--prefix=k/", &destination.url];
    let mut command = source.tool(words.into_iter().chain(flag)).command();
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::inherit());
    command.spawn().unwrap()
}

/// The revision of the checkpoint.
fn checkpoint(destination: &Member, flag: Option<&str>) -> i64 {
    let bytes = match flag.and_then(|flag| flag.split_once('=')) {
        Some((_, file)) => std::fs::read(file).unwrap_or_default(),
        None => {
            let words = ["get", "__etcdtool/mirror/", "--prefix", "--print-value-only"];
            destination.tool(words).run().stdout
        }
    };
    let checkpoint = serde_json::from_slice::<serde_json::Value>(&bytes);
    checkpoint.map_or(0, |checkpoint| checkpoint["revision"].as_i64().unwrap())
}

fn kill(member: &mut Member) {
    member.end(Signal::KILL);
    member.restart();
    while member.tool(["get", "k"]).run().code != 0 {
        sleep(Duration::from_millis(20));
    }
}

/// Runs a transaction of random puts and deletions; returns whether it succeeded.
fn write(url: &str, random: &mut Rng) -> bool {
    let mut keys: Vec<u32> = (0..KEYS).collect();
    random.shuffle(&mut keys);
    let lines: String = keys[..random.usize(1..=CHANGES)]
        .iter()
        .map(|key| match random.u32(0..4) {
            0 => format!("del k/{key:03}\n"),
            _ => format!("put k/{key:03} {:x}\n", random.u64(..)),
        })
        .collect();
    let txn = offline(["txn"]).env("ETCDTOOL_ENDPOINTS", url);
    txn.stdin(format!("\n{lines}\n\n")).run().code == 0
}

/// All values of each key in their order; `None` for a deletion.
type History = BTreeMap<String, Vec<Option<String>>>;

fn history(member: &Member) -> History {
    let words = ["watch", "k/", "--prefix", "--rev=1", "-o=jsonl"];
    let mut watch = Running::start(member.tool(words));
    let mut history = History::new();
    loop {
        let event: serde_json::Value = serde_json::from_str(&watch.line()).unwrap();
        let key = event["kv"]["key"].as_str().unwrap().to_owned();
        if key == "k/last" {
            return history;
        }
        let value = event["kv"]["value"].as_str();
        let is_put = event["type"] == "put";
        let value = is_put.then(|| value.unwrap().to_owned());
        history.entry(key).or_default().push(value);
    }
}

/// The number of changes that only the first history has.
fn missing(these: &History, others: &History) -> usize {
    let none = Vec::new();
    let of = |key: &String, changes: &Vec<Option<String>>| {
        let mut rest = others.get(key).unwrap_or(&none).clone();
        let mut missing = 0;
        for change in changes {
            match rest.iter().position(|other| other == change) {
                Some(place) => drop(rest.swap_remove(place)),
                None => missing += 1,
            }
        }
        missing
    };
    these.iter().map(|(key, changes)| of(key, changes)).sum()
}

fn states(history: &History) -> BTreeMap<&String, &String> {
    let last = history.iter().filter_map(|(key, changes)| Some((key, changes.last()?.as_ref()?)));
    last.collect()
}
