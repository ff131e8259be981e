//! A slow disk without a special kernel: strace delays system calls.

use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::Duration;

use super::spawn;

/// Delays system calls of a process while it exists.
pub(crate) struct SlowDisk(Child);

impl SlowDisk {
    /// Delays each sync. `None` if this machine cannot trace processes.
    pub(crate) fn of(pid: i32, delay: &str) -> Option<Self> {
        Self::of_calls(pid, "fdatasync", delay)
    }

    /// The same for other calls, in the notation of strace.
    pub(crate) fn of_calls(pid: i32, calls: &str, delay: &str) -> Option<Self> {
        Command::new("strace").arg("-V").output().ok()?;
        let mut strace = Self(spawn(|command| {
            command
                .args(["strace", "-f", "-qq", "-o", "/dev/null"])
                .args(["-e", &format!("trace={calls}")])
                .args(["-e", &format!("inject={calls}:delay_enter={delay}")])
                .args(["-p", &pid.to_string()])
                .stderr(Stdio::null());
        }));
        loop {
            let status = std::fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
            if !status.contains("TracerPid:\t0") {
                return Some(strace);
            }
            if strace.0.try_wait().unwrap().is_some() {
                return None;
            }
            sleep(Duration::from_millis(20));
        }
    }
}

impl Drop for SlowDisk {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
