//! Counts the round trips of everyday commands, for etcdtool and the newest installed etcdctl.

use std::time::Duration;

use crate::measure::timed;
use crate::support::{
    Cluster, Link, Program, etcdctl, grant_leases, newest, run, tool, txn_from_stdin, words,
    write_keys,
};

const ROUND_TRIP: Duration = Duration::from_millis(200);
const REPETITIONS: usize = 3;

/// Each command with its number of endpoints.
const COMMANDS: [(&str, usize); 11] = [
    ("get app/001", 1),
    ("get app/0 --prefix", 1),
    ("get app/ --prefix", 1),
    ("put k v", 1),
    ("del missing", 1),
    ("del missing/ --prefix", 1),
    ("lease list", 1),
    ("lease grant 3600", 1),
    ("member list", 1),
    ("lock job true", 1),
    ("lock job true", 3),
];

pub(crate) fn main() {
    let plain = Cluster::start(&newest(), 1, &[]);
    let keys = Vec::from_iter((0..1_000).map(|number| format!("app/{number:03}")));
    write_keys(&plain, keys.iter().map(|key| key.clone().into_bytes()), b"v");
    grant_leases(&plain, 200, 3600);

    // The functions that write directly support neither TLS nor passwords.
    let secure = Cluster::start(&newest(), 1, &["--tls", "--auth"]);
    for hundred in keys.chunks(100) {
        let puts = String::from_iter(hundred.iter().map(|key| format!("put {key} v\n")));
        txn_from_stdin(&secure, &format!("\n{puts}\n\n")).expect(0);
    }
    for _ in 0..200 {
        run(&secure, "lease grant 3600").expect(0);
    }

    println!("1,000 keys, 100 of them with the prefix app/0, and 200 leases");
    println!("the second number is with TLS and a password");
    println!("{:<24}{:>10}{:>10}{:>10}", "command", "endpoints", "etcdtool", "etcdctl");
    let cell = |endpoints: usize, program: &dyn Fn(&Cluster) -> Program| {
        let [plain, secure] = [&plain, &secure].map(|it| round_trips(it, endpoints, program));
        format!("{plain}, {secure}")
    };
    for (line, endpoints) in COMMANDS {
        let ours = cell(endpoints, &|cluster| tool(cluster, words(line)));
        let real = cell(endpoints, &|cluster| etcdctl(&cluster.version, cluster, words(line)));
        println!("{line:<24}{endpoints:>10}{ours:>10}{real:>10}");
    }

    // etcdctl has no --each, so it reads the same keys in a transaction.
    let each = format!("get --each {}", keys[..30].join(" "));
    let gets = String::from_iter(keys[..30].iter().map(|key| format!("get {key}\n")));
    let txn = format!("\n{gets}\n\n");
    let ours = cell(1, &|cluster| tool(cluster, words(&each)));
    let real = cell(1, &|cluster| etcdctl(&cluster.version, cluster, ["txn"]).stdin(txn.clone()));
    println!("{:<24}{:>10}{ours:>10}{real:>10}", "get --each of 30 keys", 1);

    let txn = "\nput a 1\nput b 2\n\n\n";
    let ours = cell(1, &|cluster| tool(cluster, ["txn"]).stdin(txn));
    let real = cell(1, &|cluster| etcdctl(&cluster.version, cluster, ["txn"]).stdin(txn));
    println!("{:<24}{:>10}{ours:>10}{real:>10}", "txn with two puts", 1);
}

/// The additional time over a distant link, in round trips.
fn round_trips(cluster: &Cluster, endpoints: usize, program: &dyn Fn(&Cluster) -> Program) -> u32 {
    let member = &cluster.endpoints[0];
    let (scheme, _) = member.split_once("://").unwrap();
    let shortest_time = |round_trip| {
        let links = (0..endpoints).map(|_| Link::new(member, round_trip, None));
        let urls = Vec::from_iter(links.map(|link| format!("{scheme}://{}", link.address())));
        let times = (0..REPETITIONS).map(|_| {
            let program = program(cluster)
                .env("ETCDTOOL_ENDPOINTS", urls.join(","))
                .env("ETCDCTL_ENDPOINTS", urls.join(","));
            timed(|| program.run().expect(0))
        });
        times.min().unwrap()
    };

    let added = shortest_time(ROUND_TRIP).saturating_sub(shortest_time(Duration::ZERO));
    added.div_duration_f64(ROUND_TRIP).round() as u32
}
