//! Starts, watches and stops the members' processes.

use std::fs::File;
use std::path::Path;
use std::process::{ExitStatus, Stdio};
use std::time::{Duration, Instant};
use std::{io, thread};

use anyhow::{Context, Result};
use etcdtool_client::base::process::{self, Signal};
use futures_util::future;
use tokio::process::{Child, Command};
use tokio::time;

/// How long to wait for a killed process. It takes this long only if it hangs in the kernel.
const KILL_TIMEOUT: Duration = Duration::from_secs(5);

/// Running processes, each with the index of its member. Dropping it kills them.
#[derive(Debug, Default)]
pub(super) struct Processes(Vec<(usize, Child)>);

impl Processes {
    /// Starts a process that writes to this log, and returns its ID.
    pub(super) fn spawn(&mut self, index: usize, mut command: Command, log: &Path) -> Result<u32> {
        let log = File::create(log)?;
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        // Use a separate process group, so that the member does not receive Ctrl-C from the
        // terminal.
        #[cfg(unix)]
        command.process_group(0);
        let child = command.spawn().context("cannot run etcd")?;
        let pid = child.id().unwrap_or_default();
        self.0.push((index, child));
        Ok(pid)
    }

    /// Waits until a process ends, and returns its member; `None` if none is left.
    pub(super) async fn next_ended(&mut self) -> io::Result<Option<(usize, ExitStatus)>> {
        if self.0.is_empty() {
            return Ok(None);
        }
        let waits = self.0.iter_mut().map(|(index, child)| {
            Box::pin(async { child.wait().await.map(|status| (*index, status)) })
        });
        let (index, status) = future::select_all(waits).await.0?;
        self.0.retain(|(other, _)| *other != index);
        Ok(Some((index, status)))
    }

    /// Sends SIGTERM to all, and waits until they have ended or the time is over.
    pub(super) async fn terminate(&mut self, timeout: Duration) {
        for (_, child) in &self.0 {
            process::send(child, Signal::Terminate);
        }
        let all = self.0.iter_mut().map(|(_, child)| child.wait());
        let _ = time::timeout(timeout, future::join_all(all)).await;
    }

    /// Kills all, and waits until they have ended. Not async, because `drop` can't be.
    pub(super) fn kill(&mut self) {
        for (_, child) in &mut self.0 {
            // Fails only if it has ended.
            let _ = child.start_kill();
        }
        let end = Instant::now() + KILL_TIMEOUT;
        for (_, child) in &mut self.0 {
            while matches!(child.try_wait(), Ok(None)) && Instant::now() < end {
                thread::sleep(Duration::from_millis(2));
            }
        }
        self.0.clear();
    }
}

impl Drop for Processes {
    fn drop(&mut self) {
        self.kill();
    }
}
