//! Makes the output of a child a part of the test's, which is shown only if the test fails.

use std::io::{BufRead, BufReader};
use std::process::Command;

/// Captures a child's stdout and stderr by default, so that the child does not inherit the test
/// run's streams.
pub(super) fn capture(command: &mut Command) {
    let (reader, writer) = std::io::pipe().unwrap();
    command.stdout(writer.try_clone().unwrap()).stderr(writer);
    // The harness also captures the threads that a test starts.
    std::thread::spawn(move || {
        for line in BufReader::new(reader).split(b'\n').map_while(Result::ok) {
            println!("{}", String::from_utf8_lossy(&line));
        }
    });
}
