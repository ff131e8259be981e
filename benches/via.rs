//! Reading 100,000 keys with `--via ssh://`, beside the same through `ssh -L`. `BENCH_KEYS=N` has
//! another number of keys.

use std::net::TcpStream;

use crate::load::load;
use crate::measure::side_by_side;
use crate::support::{
    Bastion, Cluster, Program, Running, free_ports, newest, tool, wait_for, words,
};

const REPETITIONS: usize = 11;
const TARGET: f64 = 1.2;
/// Logs in, runs the command, and ends ssh. `-f` returns when the port is open.
const WITH_LOG_IN: &str = r#"
ssh -fNM -S "$TMPDIR/socket" -o ExitOnForwardFailure=yes -L "$0" bastion &&
"$@" &&
ssh -S "$TMPDIR/socket" -O exit bastion"#;

pub(crate) fn main() {
    let keys = std::env::var("BENCH_KEYS").map_or(100_000, |keys| keys.parse().unwrap());
    let (bastion, cluster) = (Bastion::start(&[]), Cluster::start(&newest(), 1, &[]));
    load(&cluster, "bench/", keys);
    let get = |flags: &str| {
        let line = format!("get bench/ --prefix {flags}");
        bastion.client(tool(&cluster, words(&line)))
    };
    let member = cluster.endpoints[0].trim_start_matches("http://");
    let forward = |port| format!("127.0.0.1:{port}:{member}");
    let get_at = |port| get(&format!("--endpoints 127.0.0.1:{port}"));
    let compare = |name: &str, other: &dyn Fn() -> Program| {
        let (ours, other) = side_by_side(REPETITIONS, || get("--via ssh://bastion"), other);
        let ratio = ours.wall().div_duration_f64(other.wall());
        let (ours, other) = (ours.wall_with_range(), other.wall_with_range());
        println!("--via takes {ours}, {ratio:.2} times as long as {name}: {other}");
        ratio
    };
    println!("{keys} keys");
    let ratio = compare("ssh -L with its log-in", &|| {
        let port = free_ports(1);
        get_at(port).started_by(&["sh", "-c", WITH_LOG_IN, &forward(port)])
    });
    let verdict = if ratio <= TARGET { "met" } else { "MISSED" };
    println!("target: at most {TARGET} times, {verdict}");
    let port = free_ports(1);
    let ssh = Program::new("ssh", ["-N", "-L", &forward(port), "bastion"]);
    let _ssh = Running::start(bastion.client(ssh));
    wait_for("ssh", || TcpStream::connect(("127.0.0.1", port)).is_ok());
    compare("an ssh -L that is already open", &|| get_at(port));
}
