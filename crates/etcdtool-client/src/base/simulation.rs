//! Runs the seeded simulations of the rules that can lose data. The tests of several crates use
//! this module, so it has no `cfg(test)`.

use std::num::NonZero;
use std::panic::{AssertUnwindSafe, catch_unwind};

use fastrand::Rng;

/// Calls `simulate` with `count` seeds, and names the seed of a failure. `SIMULATION_RUNS` replaces
/// the count, and `SIMULATION_SEED` is tried before all others.
pub fn for_each_seed(count: u64, mut simulate: impl FnMut(&mut Rng)) {
    for seed in seeds(count) {
        run(seed, &mut simulate);
    }
}

/// Divides the seeds of [`for_each_seed`] among the cores. Each thread counts in a `T` of its own.
pub fn for_each_seed_in_parallel<T: Default + Send>(
    count: u64,
    simulate: impl Fn(&mut Rng, &mut T) + Sync,
) -> Vec<T> {
    let threads = std::thread::available_parallelism().map_or(1, NonZero::get);
    let mut counts: Vec<_> = (0..threads).map(|_| T::default()).collect();
    let simulate = &simulate;
    std::thread::scope(|scope| {
        for (first, counts) in counts.iter_mut().enumerate() {
            scope.spawn(move || {
                for seed in seeds(count).skip(first).step_by(threads) {
                    run(seed, |rng| simulate(rng, counts));
                }
            });
        }
    });
    counts
}

fn seeds(count: u64) -> impl Iterator<Item = u64> {
    let count = number_in("SIMULATION_RUNS").unwrap_or(count);
    number_in("SIMULATION_SEED").into_iter().chain(0..count)
}

fn number_in(variable: &str) -> Option<u64> {
    let number = std::env::var(variable).ok()?.parse().ok();
    assert!(number.is_some(), "{variable} is not a number");
    number
}

fn run(seed: u64, simulate: impl FnOnce(&mut Rng)) {
    let run = AssertUnwindSafe(|| simulate(&mut Rng::with_seed(seed)));
    assert!(catch_unwind(run).is_ok(), "the simulation fails with SIMULATION_SEED={seed}");
}
