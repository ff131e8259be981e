//! Short forms of common steps.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use super::{Cluster, Finished, Program, Running, offline, run, scratch, tool, words};

/// Our program without a cluster's environment variables.
pub(crate) fn offline_line(line: &str) -> Program {
    offline(words(line))
}

/// Runs the program, expects this exit code and returns its stderr.
pub(crate) fn stderr_of(program: Program, code: i32) -> String {
    program.run().expect(code).stderr_text().to_owned()
}

/// Runs a command line that must succeed; returns its stdout.
pub(crate) fn stdout_of(server: &Cluster, line: &str) -> String {
    run(server, line).expect(0).stdout_text().to_owned()
}

/// Reads the next lines of stdout.
pub(crate) fn lines(running: &mut Running, count: usize) -> Vec<String> {
    (0..count).map(|_| running.line()).collect()
}

/// Runs the program, which must end within the limit; returns the run and its duration. A limit of
/// a few seconds needs a test whose label ends in `timed`.
pub(crate) fn run_within(limit: Duration, program: Program) -> (Finished, Duration) {
    let start = Instant::now();
    let finished = program.run();
    let took = start.elapsed();
    assert!(took < limit, "{took:?}, not {limit:?}: {finished}");
    (finished, took)
}

/// Runs `txn` with this text on standard input.
pub(crate) fn txn_from_stdin(server: &Cluster, text: &str) -> Finished {
    tool(server, ["txn"]).stdin(text).run()
}

/// Runs `txn --file`.
pub(crate) fn txn_from_file(server: &Cluster, path: &Path, flags: &str) -> Finished {
    let words_before = ["txn", "--file", path.to_str().unwrap()];
    tool(server, words_before.into_iter().chain(words(flags))).run()
}

/// Writes a temporary file; returns its path.
pub(crate) fn file(name: &str, text: &(impl AsRef<[u8]> + ?Sized)) -> PathBuf {
    let path = scratch().join(name);
    std::fs::write(&path, text).unwrap();
    path
}

/// Creates or replaces an executable script. A shell writes the file. If this process did, another
/// test's child could inherit the open file, and Linux refuses to run a file that is being written.
pub(crate) fn write_script(path: &Path, script: &str) {
    let write = r#"rm -f "$0"; cat >"$0"; chmod 755 "$0""#;
    Program::new("sh", ["-ec", write, path.to_str().unwrap()]).stdin(script).run().expect(0);
}
