//! etcdtool, the program.

use std::process::ExitCode;

/// Replaces musl's allocator, which would take half of a short command's run time.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: dlmalloc::GlobalDlmalloc = dlmalloc::GlobalDlmalloc;

fn main() -> ExitCode {
    ExitCode::from(etcdtool::run(etcdtool::Process::this()))
}
