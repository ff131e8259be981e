//! The directories that tests use, and the environment in which they start programs.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use super::default_signals::use_default_signals;

/// The `HOME` of each program. Not even root can create a directory below it, so a test that needs
/// a home must set its own.
pub(crate) const NO_HOME: &str = "/dev/null/home";

/// A path below `target/`, where the scripts install servers and tools. `make test-plain` sets
/// `TEST_TARGET` to another directory, which has only the distribution's etcd.
pub(crate) fn in_target(path: &str) -> PathBuf {
    match std::env::var_os("TEST_TARGET") {
        Some(target) => Path::new(&target).join(path),
        None => super::repository().join("target").join(path),
    }
}

/// The directory for files of the tests. It is below `target/`, so it stays on the disk when the
/// timed tests move `TMPDIR` to memory.
pub(crate) fn scratch() -> &'static Path {
    static SCRATCH: OnceLock<PathBuf> = OnceLock::new();
    SCRATCH.get_or_init(|| {
        let scratch = in_target("tmp");
        std::fs::create_dir_all(scratch.join("cwd")).unwrap();
        scratch
    })
}

/// A command that behaves the same for every user on every machine. It inherits only `PATH` and
/// `TMPDIR`, and no ignored signals. It runs in a directory below [`scratch`], because the rest of
/// the checkout can be read-only.
pub(crate) fn isolated_command(program: impl AsRef<OsStr>) -> Command {
    use_default_signals();
    let mut command = Command::new(program);
    command.current_dir(scratch().join("cwd"));
    command.env_clear();
    for name in ["PATH", "TMPDIR"] {
        if let Some(value) = std::env::var_os(name) {
            command.env(name, value);
        }
    }
    command.envs([("HOME", NO_HOME), ("LANG", "C.UTF-8"), ("TERM", "xterm"), ("TZ", "UTC0")]);
    command
}
