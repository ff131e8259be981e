//! What a test reports to `scripts/test`, which reads the captured output.

/// False in the benchmarks.
pub(super) const IS_TEST: bool = matches!(env!("CARGO_CRATE_NAME").as_bytes(), b"cli");

/// Ends a test that this machine cannot run. `scripts/test` lists it as skipped, and `cargo test`
/// as failed: it never passes. So a quick test that calls this has `#[ignore = "needs: REASON"]`.
pub(crate) fn skip(reason: &str) -> ! {
    panic!("skipped: {reason}")
}

pub(super) fn log_for_runner(fact: &str) {
    if IS_TEST {
        println!("[test] {fact}");
    }
}
