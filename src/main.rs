//! etcdtool, the program.

use std::process::ExitCode;

/// Replaces musl's allocator, which would take half of a short command's run time. Each thread has
/// its own heap in mimalloc: an allocator with one lock for all threads takes a quarter of the CPU
/// time of `import`. Other builds keep the system's allocator; glibc's allocator takes about a
/// sixth of that time.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    ExitCode::from(etcdtool::run(etcdtool::Process::this()))
}
