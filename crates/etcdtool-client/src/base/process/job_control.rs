//! Ctrl-Z and `fg`, for programs that change the terminal.

use std::io;

#[cfg(unix)]
use tokio::signal::unix::{Signal as Stream, SignalKind, signal};

/// Receives SIGCONT.
#[derive(Debug)]
#[cfg(unix)]
pub struct JobControl(Stream);

#[cfg(unix)]
impl JobControl {
    pub fn listen() -> io::Result<Self> {
        let number = rustix::process::Signal::CONT.as_raw();
        signal(SignalKind::from_raw(number)).map(Self)
    }

    /// Waits until the process was stopped and runs again.
    pub async fn continued(&mut self) {
        if self.0.recv().await.is_none() {
            std::future::pending().await
        }
    }

    /// Stops the job as Ctrl-Z does, and waits until it runs again.
    pub async fn stop(&mut self) {
        use rustix::process::{Signal, kill_current_process_group};
        // Wait only briefly, because the system ignores the signal if no shell could resume the
        // job.
        let stops_within = std::time::Duration::from_millis(200);
        if kill_current_process_group(Signal::TSTP).is_ok() {
            let _ = tokio::time::timeout(stops_within, self.continued()).await;
        }
    }
}

/// Windows has no job control.
#[derive(Debug)]
#[cfg(not(unix))]
pub struct JobControl(());

#[cfg(not(unix))]
impl JobControl {
    pub fn listen() -> io::Result<Self> {
        Ok(Self(()))
    }

    pub async fn continued(&mut self) {
        std::future::pending().await
    }

    pub async fn stop(&mut self) {}
}
