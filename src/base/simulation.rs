//! Runs the seeded simulations of the rules that can lose data.

use std::panic::{AssertUnwindSafe, catch_unwind};

use fastrand::Rng;

/// Calls `simulate` with `count` seeds, and names the seed of a failure. `SIMULATION_RUNS` replaces the count, and
/// `SIMULATION_SEED` is tried before all others.
pub fn for_each_seed(count: u64, mut simulate: impl FnMut(&mut Rng)) {
    let number = |name| std::env::var(name).ok().map(|text| text.parse().unwrap());
    let count = number("SIMULATION_RUNS").unwrap_or(count);
    for seed in number("SIMULATION_SEED").into_iter().chain(0..count) {
        let run = AssertUnwindSafe(|| simulate(&mut Rng::with_seed(seed)));
        assert!(
            catch_unwind(run).is_ok(),
            "the simulation fails with SIMULATION_SEED={seed}"
        );
    }
}
