//! Benchmarks on real etcd servers. `make bench` runs all of them, `cargo bench -- NAME...` some.

// A benchmark fails with a panic.
#![allow(
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::print_stdout,
    clippy::unwrap_used
)]

mod bucket;
mod bulk;
mod bystander;
mod diff;
mod failing;
mod files;
mod follow;
mod formats;
mod history;
mod initial;
mod keyspace;
mod kubernetes;
mod leases;
mod mirror;
mod mirror_kills;
mod mirror_leases;
mod restore;
mod round_trips;
mod side_by_side;
mod snapshot;
mod startup;
mod via;
mod watch;

#[path = "support/builds.rs"]
mod builds;
#[path = "support/load.rs"]
mod load;
#[path = "support/measure.rs"]
mod measure;
#[path = "support/table.rs"]
mod table;

// Shared with the tests, which use more of it.
#[allow(dead_code)]
#[path = "../tests/cli/faults"]
mod faults {
    pub(crate) mod endpoints;
    pub(crate) mod latencies;
    pub(crate) mod one_of_three;
}
#[allow(dead_code, unused_imports)]
#[path = "../tests/cli/support/mod.rs"]
mod support;

const BENCHMARKS: [(&str, fn()); 23] = [
    ("bucket", bucket::main),
    ("bulk", bulk::main),
    ("bystander", bystander::main),
    ("diff", diff::main),
    ("failing", failing::main),
    ("files", files::main),
    ("follow", follow::main),
    ("formats", formats::main),
    ("history", history::main),
    ("initial", initial::main),
    ("keyspace", keyspace::main),
    ("kubernetes", kubernetes::main),
    ("leases", leases::main),
    ("mirror", mirror::main),
    ("mirror_kills", mirror_kills::main),
    ("mirror_leases", mirror_leases::main),
    ("restore", restore::main),
    ("round_trips", round_trips::main),
    ("side_by_side", side_by_side::main),
    ("snapshot", snapshot::main),
    ("startup", startup::main),
    ("via", via::main),
    ("watch", watch::main),
];

fn main() {
    // Cargo adds flags.
    let names = std::env::args().skip(1).filter(|word| !word.starts_with('-'));
    let names: Vec<_> = names.collect();
    for (name, run) in BENCHMARKS {
        if names.is_empty() || names.iter().any(|wanted| wanted == name) {
            println!("== {name}");
            run();
        }
    }
}
