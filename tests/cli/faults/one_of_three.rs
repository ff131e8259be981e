//! Measures commands with one broken endpoint of three, in turns with the same commands on a
//! healthy cluster.

use super::endpoints::{BlackHole, Frozen, Refusing};
use super::latencies::{Kind, Latencies};
use crate::support::{Cluster, Program, etcdctl, newest, offline};

/// The number of commands and the number of endpoints have no common divisor, so each command runs
/// with the broken endpoint in each position.
const COMMANDS: [&[&str]; 7] = [
    &["get", "k"],
    &["put", "k", "v"],
    &["member", "list"],
    &["get", "", "--prefix", "--keys-only"],
    &["del", "absent"],
    &["lease", "list"],
    &["version"],
];

/// Runs this number of commands of each kind. The first kind has only healthy endpoints.
pub(crate) fn measure(runs: usize) -> Vec<Latencies> {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let stopped = Cluster::start(&newest(), 1, &[]);
    let (refusing, black_hole) = (Refusing::new(), BlackHole::new());
    let _frozen = Frozen::member(stopped.pids[0]);
    let (dead, dropping, frozen) = (refusing.url(), black_hole.url(), stopped.endpoints[0].clone());
    let healthy = &cluster.endpoints;
    let broken_first = [&dead, &dropping, &frozen, &healthy[0]].map(String::clone);
    let kind = |name: &str, every, endpoints: Box<dyn Fn(usize) -> String>| Kind {
        name: name.to_owned(),
        every,
        program: Box::new(move |run| ours(run, &endpoints(run))),
    };
    let all_healthy = healthy.clone();
    let one_broken = |url: &str| -> Box<dyn Fn(usize) -> String> {
        let (healthy, url) = (healthy.clone(), url.to_owned());
        Box::new(move |run| {
            let mut endpoints = healthy.clone();
            endpoints[run % 3].clone_from(&url);
            endpoints.join(",")
        })
    };
    let order = broken_first.to_vec();
    let mut kinds = vec![
        kind("healthy", 1, Box::new(move |_| all_healthy.join(","))),
        kind("1 of 3 dead", 1, one_broken(&dead)),
        kind("1 of 3 a black hole", 1, one_broken(&dropping)),
        kind("1 of 3 frozen", 1, one_broken(&frozen)),
        kind("3 broken, 1 healthy", 5, Box::new(move |run| ordered(&order, run))),
    ];
    kinds.push(Kind {
        name: format!("etcdctl {}, the same", cluster.version),
        every: 50,
        program: Box::new(|run| {
            let words = COMMANDS[run % COMMANDS.len()];
            let program = etcdctl(&cluster.version, &cluster, words);
            program.env("ETCDCTL_ENDPOINTS", ordered(&broken_first, run))
        }),
    });
    Latencies::measure(runs, &kinds)
}

/// Long enough to detect a command that waits for the broken endpoint.
pub(crate) const DIAL_TIMEOUT_SECONDS: u64 = 20;

fn ours(run: usize, endpoints: &str) -> Program {
    let dial_timeout = format!("--dial-timeout={DIAL_TIMEOUT_SECONDS}s");
    let flags = ["--endpoints", endpoints, &dial_timeout, "--command-timeout=60s"];
    offline(COMMANDS[run % COMMANDS.len()].iter().chain(&flags))
}

/// The endpoints in the order number `run`: four endpoints have 24 orders.
fn ordered(endpoints: &[String], mut run: usize) -> String {
    let mut left: Vec<&str> = endpoints.iter().map(String::as_str).collect();
    let mut order = Vec::new();
    while !left.is_empty() {
        order.push(left.remove(run % left.len()));
        run /= left.len() + 1;
    }
    order.join(",")
}
