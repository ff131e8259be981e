//! A job that reads a stream, and publishes it when its input ends, such as an upload.

use std::io;
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use tokio::io::AsyncWriteExt;
use tokio::process::{ChildStdin, Command};

use super::Job;
use super::bound::Guard;
use crate::base::Reporter;

const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// Only [`Consumer::finish`] lets the job see the end of its input. If the consumer is dropped
/// before that, or this process is killed, all processes of the job are killed first, because they
/// would otherwise publish an incomplete stream.
pub struct Consumer {
    job: Job,
    input: Option<ChildStdin>,
    guard: Option<Guard>,
    has_succeeded: bool,
}

/// Why the job has not consumed the stream.
#[derive(Debug)]
pub enum ConsumerError {
    Failed(ExitStatus),
    /// The job has exited successfully without reading all of its input.
    Unread,
    Io(io::Error),
}

impl Consumer {
    pub fn spawn(command: &mut Command, reporter: &Reporter) -> io::Result<Self> {
        let mut job = Job::spawn(command.stdin(Stdio::piped()), reporter)?;
        let input = job.take_stdin();
        let guard = input.as_ref().and_then(|input| guard(&job, input));
        Ok(Self { job, input, guard, has_succeeded: false })
    }

    pub async fn write(&mut self, bytes: &[u8]) -> Result<(), ConsumerError> {
        if let Some(input) = &mut self.input
            && input.write_all(bytes).await.is_ok()
        {
            return Ok(());
        }
        Err(stopped_reading(self.job.wait().await))
    }

    /// Waits until the job has read everything, ends its input, and waits for its exit.
    pub async fn finish(mut self) -> Result<(), ConsumerError> {
        // A small stream fits into the pipe's buffer, so a successful write does not show that the
        // job has read it.
        while self.has_unread_input() {
            if let Ok(status) = tokio::time::timeout(POLL_INTERVAL, self.job.wait()).await
                && self.has_unread_input()
            {
                return Err(stopped_reading(status));
            }
        }
        self.guard = None;
        self.input = None;
        let status = self.job.wait().await.map_err(ConsumerError::Io)?;
        self.has_succeeded = status.success();
        if self.has_succeeded { Ok(()) } else { Err(ConsumerError::Failed(status)) }
    }

    #[cfg(unix)]
    fn has_unread_input(&self) -> bool {
        let unread = self.input.as_ref().map(rustix::io::ioctl_fionread);
        matches!(unread, Some(Ok(1..)))
    }

    #[cfg(not(unix))]
    fn has_unread_input(&self) -> bool {
        false
    }
}

impl Drop for Consumer {
    fn drop(&mut self) {
        // A job that has succeeded may leave a daemon behind, such as an agent for its keys.
        if !self.has_succeeded {
            self.job.kill();
        }
    }
}

/// The error for a job that has exited before the end of its input.
fn stopped_reading(status: io::Result<ExitStatus>) -> ConsumerError {
    match status {
        Ok(status) if status.success() => ConsumerError::Unread,
        Ok(status) => ConsumerError::Failed(status),
        Err(error) => ConsumerError::Io(error),
    }
}

#[cfg(unix)]
fn guard(job: &Job, input: &ChildStdin) -> Option<Guard> {
    use std::os::fd::AsFd;
    Guard::of_input(job, input.as_fd().try_clone_to_owned().ok()?)
}

#[cfg(not(unix))]
fn guard(_: &Job, _: &ChildStdin) -> Option<Guard> {
    None
}
