//! Runs each fuzz target on its corpus and on inputs derived from it. The inputs are the same in
//! every run; `FUZZ_INPUTS` sets their number, and `FUZZ_TARGET` selects one target.

use std::panic::catch_unwind;
use std::path::Path;

use fastrand::Rng;

use crate::support::{in_parallel, repeats};

#[path = "../../../fuzz/targets/mod.rs"]
mod targets;

/// Fragments at the limits of numbers and encodings.
const EDGES: [&[u8]; 8] = [
    b"-1",
    b"9223372036854775808",
    b"18446744073709551616",
    b"\0",
    b"\n",
    b"\"",
    b"\xff",
    b"\xe2\x80\xae",
];

/// Returns an input of the corpus with a few fragments removed, inserted or replaced.
fn mutate(random: &mut Rng, corpus: &[Vec<u8>]) -> Vec<u8> {
    let mut input = random.choice(corpus).unwrap().clone();
    for _ in 0..random.usize(1..5) {
        let start = random.usize(0..=input.len());
        let end = random.usize(start..=input.len().min(start + 8));
        let other = random.choice(corpus).unwrap();
        let from = random.usize(0..=other.len());
        let byte = [random.u8(..)];
        let chunk = match random.u8(0..4) {
            0 => &[],
            1 => &byte[..],
            2 => random.choice(EDGES).unwrap(),
            _ => &other[from..random.usize(from..=other.len())],
        };
        input.splice(start..end, chunk.iter().copied());
    }
    input
}

#[test]
fn fuzz_targets_do_not_panic() {
    let number =
        std::env::var("FUZZ_INPUTS").map_or(repeats(40, 100), |number| number.parse().unwrap());
    let mut chosen = targets::TARGETS.to_vec();
    if let Ok(wanted) = std::env::var("FUZZ_TARGET") {
        chosen.retain(|(name, _)| *name == wanted);
        assert!(!chosen.is_empty(), "there is no target {wanted}");
    }

    let failures = in_parallel(&chosen, |(name, read)| {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("fuzz/corpus").join(name);
        let files = std::fs::read_dir(folder).unwrap();
        let mut paths: Vec<_> = files.map(|file| file.unwrap().path()).collect();
        paths.sort();
        let corpus: Vec<_> = paths.iter().map(|path| std::fs::read(path).unwrap()).collect();
        let mut random = Rng::with_seed(1);
        let derived = (0..number).map(|_| mutate(&mut random, &corpus));
        let mut inputs = corpus.iter().cloned().chain(derived);
        let failed = inputs.find(|input| catch_unwind(|| read(input)).is_err());
        failed.map(|input| format!("{name}: b\"{}\"", input.escape_ascii()))
    });
    let failures: Vec<_> = failures.into_iter().flatten().collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
