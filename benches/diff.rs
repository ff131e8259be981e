//! `diff` of two clusters with the same million keys of 200 bytes, beside `etcdctl get` of both and
//! the system's diff. `BENCH_KEYS=N` has fewer keys.

use std::path::Path;

use crate::load::load;
use crate::measure::{Runs, side_by_side};
use crate::support::{Cluster, Program, etcdctl, measure_memory, newest, tool};

const REPETITIONS: usize = 3;
const SCRIPT: &str = r#"
"$0" get bench/ --prefix --command-timeout 60s --endpoints "$1" > old &&
"$0" get bench/ --prefix --command-timeout 60s --endpoints "$2" > new &&
diff old new"#;

pub(crate) fn main() {
    let keys = std::env::var("BENCH_KEYS").map_or(1_000_000, |keys| keys.parse().unwrap());
    let [old, new] = [(); 2].map(|()| {
        let flags = ["--etcd-arg=--quota-backend-bytes=8589934592"];
        let cluster = Cluster::start(&newest(), 1, &flags);
        load(&cluster, "bench/", keys);
        cluster
    });
    let folder = tempfile::tempdir().unwrap();
    let program = new.version.program("etcdctl").display().to_string();
    let endpoints = [&old, &new].map(|cluster| cluster.endpoints[0].as_str());
    let script = || {
        let words = ["-c", SCRIPT, &program, endpoints[0], endpoints[1]];
        Program::new("sh", words).in_folder(folder.path())
    };
    let ours = || tool(&new, ["diff", endpoints[0], "--command-timeout", "60s"]);
    let (ours, theirs) = side_by_side(REPETITIONS, ours, script);
    let get = etcdctl(&new.version, &new, ["get", "bench/", "--prefix"]);
    let memory = measure_memory(Path::new("/dev/null"), get);
    println!("{keys} keys in both clusters");
    print("etcdtool diff", &ours, ours.memory());
    print("etcdctl get of both, and diff", &theirs, memory);
}

fn print(name: &str, runs: &Runs, memory: u64) {
    let (wall, cpu) = (runs.wall().as_secs_f64(), runs.cpu().as_secs_f64());
    let memory = memory >> 20;
    println!("{name:<32}{wall:>8.2} s{cpu:>8.2} s CPU{memory:>8} MiB");
}
