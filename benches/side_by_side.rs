//! Commands that read, compared with the newest installed etcdctl. `startup` has the most common
//! commands.

use crate::measure::side_by_side;
use crate::support::{Cluster, Program, etcdctl, newest, tool};
use crate::table::{self, Row, Targets};

const KEYS: usize = 100_000;
/// The number of puts in a transaction, far below the size limit of a request.
const PUTS: usize = 5_000;

pub(crate) fn main() {
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=5000"]);
    load(&cluster);
    let real = |words: &[&str]| etcdctl(&cluster.version, &cluster, words);
    let ours = |words: &[&str]| tool(&cluster, words);
    let prefix = ["get", "bench/", "--prefix"];
    let json = [&prefix[..], &["-w", "json"]].concat();
    let mut rows = vec![
        row("get --prefix, 10 k keys", 25, &["get", "bench/00", "--prefix"], ours, real),
        row("get --prefix, 100 k keys", 11, &prefix, ours, real),
        row("the same, -w json", 11, &json, ours, real),
    ];
    let lease = prepare(&cluster);
    let lines = READS.iter().map(|line| {
        let words: Vec<_> =
            line.split(' ').map(|word| if word == "LEASE" { &lease } else { word }).collect();
        row(line, 40, &words, ours, real)
    });
    rows.extend(lines);
    table::print(&format!("etcdctl {}", cluster.version), &rows);
}

/// The other commands that only read.
const READS: &[&str] = &[
    "endpoint status",
    "endpoint hashkv",
    "lease list",
    "lease timetolive LEASE",
    "lease timetolive LEASE --keys",
    "alarm list",
    "auth status",
    "user list",
    "user get somebody",
    "role list",
    "role get something",
];

/// Commands that create what `READS` needs.
const PREPARATION: &[&str] = &[
    "user add somebody:secret",
    "role add something",
    "role grant-permission something read bench/ --prefix",
    "user grant-role somebody something",
];

fn row(
    name: &'static str,
    repetitions: usize,
    words: &[&str],
    ours: impl Fn(&[&str]) -> Program,
    real: impl Fn(&[&str]) -> Program,
) -> Row {
    let runs = side_by_side(repetitions, || ours(words), || real(words));
    Row::new(name, Targets::NONE, runs)
}

/// Creates what `READS` needs; returns the ID of a lease with a key.
fn prepare(cluster: &Cluster) -> String {
    for line in PREPARATION {
        etcdctl(&cluster.version, cluster, line.split(' ')).run().expect(0);
    }
    let grant = ["lease", "grant", "100000", "-w", "json"];
    let lease = etcdctl(&cluster.version, cluster, grant).run().expect(0).json();
    let lease = format!("{:x}", lease["ID"].as_u64().unwrap());
    let put = ["put", "leased", "v", "--lease", &lease];
    etcdctl(&cluster.version, cluster, put).run().expect(0);
    lease
}

/// Writes the keys, with values of 100 bytes.
fn load(cluster: &Cluster) {
    let value = "v".repeat(100);
    for chunk in 0..KEYS / PUTS {
        let keys = chunk * PUTS..(chunk + 1) * PUTS;
        let puts: String = keys.map(|key| format!("put bench/{key:06} {value}\n")).collect();
        let txn = format!("\n{puts}\n\n");
        tool(cluster, ["txn", "-o", "json"]).stdin(txn).run().expect(0);
    }
}
