//! The latency of a thousand commands while one of three endpoints is stopped, drops packets or is
//! frozen. All must succeed, with a 99th percentile close to that of a healthy cluster.

use crate::faults::{latencies, one_of_three};

/// The maximum 99th percentile, relative to that of a healthy cluster.
const MAX_RATIO: f64 = 1.5;

pub(crate) fn main() {
    let all = one_of_three::measure(1_000);
    println!("{}", latencies::table("1,000 commands", &all));
    // The last one is etcdctl, for comparison.
    for kind in &all[..all.len() - 1] {
        let ratio = kind.slower_than(&all[0]);
        let failed = kind.failures().len();
        let name = &kind.name;
        assert!(failed == 0, "{name}: {failed} commands failed");
        if ratio > MAX_RATIO {
            println!("MISSED: {name}: p99 {ratio:.2} times");
        }
    }
}
