//! `watch --initial` over keys of 200 bytes, beside `get -o jsonl`.

use crate::load::load;
use crate::measure::Runs;
use crate::support::{Cluster, newest, tool, words};

const REPETITIONS: usize = 3;

pub(crate) fn main() {
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=8589934592"]);
    for keys in [100_000, 1_000_000] {
        let prefix = format!("{keys}/");
        load(&cluster, &prefix, keys);
        let (mut get, mut watch) = (Runs::default(), Runs::default());
        for _ in 0..REPETITIONS {
            let line = format!("get {prefix} --prefix -o jsonl");
            get.measure_time_and_own_memory(tool(&cluster, words(&line)));
            // The watch ends a second after the last key, and that second is part of its time.
            let line = format!("watch {prefix} --prefix --initial --timeout 100ms -o jsonl");
            watch.measure_time_and_own_memory(tool(&cluster, words(&line)));
        }
        for (name, runs) in [("get", get), ("watch --initial", watch)] {
            let (time, memory) = (runs.wall_with_range(), runs.memory() >> 20);
            println!("{keys} keys: {name} {time}, {memory} MiB");
        }
    }
}
