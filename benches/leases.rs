//! `lease list` with many leases, compared with the newest installed etcdctl, which prints only
//! their IDs.

use std::process::Stdio;
use std::time::Instant;

use crate::support::{Cluster, Program, drop_in, etcdctl, grant_leases, newest, tool};
use wait4::Wait4;

const LEASES: usize = 100_000;
/// In seconds; longer than the benchmark takes.
const TTL: i64 = 100_000;

pub(crate) fn main() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    grant_leases(&cluster, LEASES, TTL);
    println!("lease list of {LEASES}            wall       CPU   memory");
    let list = ["lease", "list"];
    measure("etcdctl, IDs", etcdctl(&cluster.version, &cluster, list));
    measure("drop-in, IDs", drop_in(&cluster, list));
    for format in ["plain", "jsonl", "json", "table"] {
        let program = tool(&cluster, ["lease", "list", "-o", format]);
        measure(&format!("etcdtool, {format}"), program);
    }
}

fn measure(name: &str, program: Program) {
    let mut command = program.command();
    command.stdin(Stdio::null()).stdout(Stdio::null());
    let start = Instant::now();
    let ended = command.spawn().unwrap().wait4().unwrap();
    let (wall, used) = (start.elapsed(), ended.rusage);
    assert!(ended.status.success(), "{name}");
    let cpu = used.utime + used.stime;
    let memory = used.maxrss >> 20;
    println!("{name:<26} {wall:>9.2?} {cpu:>9.2?} {memory:>4} MiB");
}
