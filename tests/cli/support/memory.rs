//! Peak memory of programs.

use std::fs::File;
use std::path::Path;
use std::time::Duration;

use super::program::Program;

/// The peak resident memory of a running process, in bytes; 0 once it has ended. The kernel's
/// figures for an ended child would include the memory that this process held when it started the
/// child.
pub(crate) fn peak_memory(process: u32) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let kilobytes = peak.and_then(|peak| peak.trim().strip_suffix(" kB"));
    kilobytes.map_or(0, |kilobytes| kilobytes.trim().parse::<u64>().unwrap() << 10)
}

/// Runs the program with its output in `file`; returns its peak memory in bytes.
pub(crate) fn measure_memory(file: &Path, program: Program) -> u64 {
    // A busy member may need longer than by default for many keys.
    let program = program.env("ETCDCTL_COMMAND_TIMEOUT", "60s");
    let mut command = program.command();
    let mut child = command.stdout(File::create(file).unwrap()).spawn().unwrap();
    let (mut peak, executable) = (0, format!("/proc/{}/exe", child.id()));
    let status = loop {
        // For a moment, a new process still has the memory of this one.
        if std::fs::read_link(&executable).ok() != std::env::current_exe().ok() {
            peak = peak.max(peak_memory(child.id()));
        }
        if let Some(status) = child.try_wait().unwrap() {
            break status;
        }
        std::thread::sleep(Duration::from_millis(1));
    };
    assert!(status.success(), "{command:?}");
    peak
}
