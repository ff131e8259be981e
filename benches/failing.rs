//! The latency of a thousand commands while one of three endpoints is stopped, drops packets or is
//! frozen. All must succeed, and the 99th percentile must be about as low as on a healthy cluster.

use crate::faults::{latencies, one_of_three};

/// The maximum ratio of the 99th percentile to a healthy cluster's 99th percentile.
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
