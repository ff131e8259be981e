//! A background program that does not outlive this process. It is not tied to an async runtime,
//! because a command starts several runtimes in turn.

use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, Read};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use tempfile::TempDir;

use super::family;
use super::signals::{Request, Signal};
use crate::base::files::{MEDIUM, read_at_most};

const MAX_LINES: usize = 64;
const MAX_LINE_BYTES: u64 = 2048;
/// Time for a program to end after SIGTERM, and for its last output to arrive.
const GRACE: Duration = Duration::from_millis(300);
const LOG_INTERVAL: Duration = Duration::from_millis(10);

/// The program ends when this is dropped, and on Unix also when this process is killed. Its
/// children get SIGTERM, too, such as a `ProxyCommand` or a credential plugin. Their children do
/// not: one of them may be the user's browser.
pub(crate) struct BoundChild {
    child: Child,
    guard: Option<Guard>,
    log: Log,
    readers: Vec<JoinHandle<()>>,
    folder: Option<TempDir>,
}

/// Terminates a program and its children if this process dies before the guard is dropped.
pub(crate) struct Guard(Child);

/// The latest lines of a program's stdout and stderr.
#[derive(Clone, Debug, Default)]
pub struct Log(Arc<Mutex<VecDeque<(Instant, String)>>>);

impl BoundChild {
    /// Starts the program without input. `folder` is removed when it has ended.
    pub(crate) fn spawn(command: Command, folder: Option<TempDir>) -> io::Result<Self> {
        let mut bound = Self::start(command, folder)?;
        if let Some(pipe) = bound.child.stdout.take() {
            bound.readers.push(bound.log.record(pipe)?);
        }
        Ok(bound)
    }

    /// Like [`BoundChild::spawn`], but a thread collects the standard output, and the log has only
    /// stderr.
    pub(crate) fn with_output(
        command: Command,
    ) -> io::Result<(Self, JoinHandle<io::Result<Vec<u8>>>)> {
        let mut bound = Self::start(command, None)?;
        let pipe = bound.child.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?;
        let reader = thread::Builder::new().spawn(move || read_at_most(MEDIUM, pipe))?;
        Ok((bound, reader))
    }

    fn start(mut command: Command, folder: Option<TempDir>) -> io::Result<Self> {
        command.stdin(Stdio::null());
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let child = command.spawn()?;
        let mut bound = Self {
            guard: Guard::start(child.id(), folder.as_ref()),
            child,
            log: Log::default(),
            readers: Vec::new(),
            folder,
        };
        if let Some(pipe) = bound.child.stderr.take() {
            bound.readers.push(bound.log.record(pipe)?);
        }
        Ok(bound)
    }

    pub(crate) fn log(&self) -> &Log {
        &self.log
    }

    pub(crate) fn folder(&self) -> Option<&TempDir> {
        self.folder.as_ref()
    }

    /// Whether the program has exited. If so, drop this at once, because the system can reuse the
    /// process ID that the guard holds.
    pub(crate) fn has_ended(&mut self) -> bool {
        !matches!(self.child.try_wait(), Ok(None))
    }

    pub(crate) fn has_succeeded(&mut self) -> bool {
        matches!(self.child.try_wait(), Ok(Some(status)) if status.success())
    }

    /// Ends the program, and returns its last lines.
    pub(crate) fn finish(mut self) -> Vec<String> {
        let log = self.log.clone();
        let readers = std::mem::take(&mut self.readers);
        drop(self);
        wait_briefly(|| readers.iter().all(JoinHandle::is_finished));
        log.lines()
    }
}

impl Drop for BoundChild {
    fn drop(&mut self) {
        // SIGTERM comes first, so that a program at a prompt restores the terminal.
        if cfg!(unix) && !self.has_ended() {
            let id = self.child.id();
            // Children are found only on Linux. Elsewhere, a `ProxyCommand` or a credential plugin
            // can outlive a timeout.
            for id in [id].into_iter().chain(family::children_of(id)) {
                family::send(id, Request::End(Signal::Terminate));
            }
            wait_briefly(|| self.has_ended());
        }
        kill(&mut self.child);
        drop(self.guard.take());
    }
}

impl Guard {
    /// Starts the guard, which also removes `folder` when it terminates the program. `None` on a
    /// system without `sh`.
    pub(crate) fn start(id: u32, folder: Option<&TempDir>) -> Option<Self> {
        start_guard(id, folder).map(Self)
    }

    /// Starts a guard that keeps `input` open until it has killed all processes of the job, so that
    /// they never see the end of their input if this process is killed. `None` on a system without
    /// `sh`.
    #[cfg(unix)]
    pub(super) fn of_input(job: &super::Job, input: std::os::fd::OwnedFd) -> Option<Self> {
        let mut command = job_guard(job, "")?;
        command.stdout(input).spawn().ok().map(Self)
    }

    /// Starts a guard that ends the job as [`Job::terminate`](super::Job::terminate) does, if this
    /// process is killed. `None` on a system without `sh`.
    #[cfg(unix)]
    pub(super) fn of_job(job: &super::Job, timeout: Duration) -> Option<Self> {
        // The steps are listed before the first signal, because later processes are the clean-up.
        const TERMINATE: &str = r#"steps=$(members | grep -vx "$child")
sleep "$2" & halfway=$!
sleep "$3" & end=$!
kill -s TERM "$child"
while kill -0 "$halfway" && kill -0 "$child"; do sleep 0.05; done
kill -s TERM $steps
while kill -0 "$end" && { kill -0 "$child" || [ -n "$(members)" ]; }; do sleep 0.05; done
kill -0 "$child" || child="#;
        let mut command = job_guard(job, TERMINATE)?;
        command.args([timeout / 2, timeout].map(|time| format!("{:.2}", time.as_secs_f64())));
        // With a job's variable, an outer etcdtool sees that the guard is ours, and spares it.
        command.env(family::new_variable(), "1");
        command.stdout(Stdio::null()).spawn().ok().map(Self)
    }

    #[cfg(not(unix))]
    pub(super) fn of_job(_: &super::Job, _: Duration) -> Option<Self> {
        None
    }
}

/// A shell that waits for the end of this process, runs `first`, and kills what is left of the job.
#[cfg(unix)]
fn job_guard(job: &super::Job, first: &str) -> Option<Command> {
    // The processes are found by their variable, and by the process groups that they lead, which
    // also works without `/proc`. The second round freezes those that have started during the first
    // one.
    let script = format!(
        r#"trap '' HUP INT QUIT TERM; read -r line
child=$0 variable=$1
members() {{ grep -lsF "$variable=1" /proc/[0-9]*/environ | cut -d / -f 3; }}
{first}
for signal in STOP STOP KILL; do
    for id in $(members) $child; do kill -s $signal -- "-$id"; kill -s $signal "$id"; done
done"#
    );
    let (id, variable) = job.identity()?;
    let mut command = Command::new("sh");
    command.args(["-c", &script, &id.to_string(), variable]);
    super::child::detach(&mut command);
    command.stdin(Stdio::piped()).stderr(Stdio::null());
    Some(command)
}

impl Drop for Guard {
    fn drop(&mut self) {
        kill(&mut self.0);
    }
}

fn kill(process: &mut Child) {
    let _ = process.kill();
    let _ = process.wait();
}

fn wait_briefly(mut is_done: impl FnMut() -> bool) {
    let start = Instant::now();
    while !is_done() && start.elapsed() < GRACE {
        thread::sleep(Duration::from_micros(500));
    }
}

/// Starts a process that cleans up when its standard input closes, that is, when this process ends.
#[cfg(unix)]
fn start_guard(id: u32, folder: Option<&TempDir>) -> Option<Child> {
    // Without `pgrep`, the children of the program, such as a `ProxyCommand` or a credential
    // plugin, keep running.
    const SCRIPT: &str = r#"trap '' HUP INT TERM; read -r line; kill "$0" $(pgrep -P "$0"); [ -z "$1" ] || rm -rf -- "$1""#;
    let mut command = Command::new("sh");
    command.args(["-c", SCRIPT, &id.to_string()]);
    command.args(folder.map(TempDir::path));
    super::child::detach(&mut command);
    command.stdout(Stdio::null()).stderr(Stdio::null());
    command.stdin(Stdio::piped()).spawn().ok()
}

#[cfg(not(unix))]
fn start_guard(_: u32, _: Option<&TempDir>) -> Option<Child> {
    None
}

impl Log {
    fn lock(&self) -> MutexGuard<'_, VecDeque<(Instant, String)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn record(&self, pipe: impl Read + Send + 'static) -> io::Result<JoinHandle<()>> {
        let log = self.clone();
        let mut pipe = BufReader::new(pipe);
        thread::Builder::new().spawn(move || {
            let mut line = Vec::new();
            while let Ok(1..) = (&mut pipe).take(MAX_LINE_BYTES).read_until(b'\n', &mut line) {
                log.add(String::from_utf8_lossy(&line).trim());
                line.clear();
            }
        })
    }

    pub(crate) fn add(&self, line: &str) {
        let mut lines = self.lock();
        lines.truncate(MAX_LINES);
        lines.push_front((Instant::now(), line.to_owned()));
    }

    pub fn lines(&self) -> Vec<String> {
        self.lock().iter().rev().map(|(_, line)| line.clone()).collect()
    }

    /// The lines that have arrived after `since`, with their times.
    pub fn after(&self, since: Instant) -> Vec<(Instant, String)> {
        let lines = self.lock();
        lines.iter().rev().filter(|(time, _)| *time > since).cloned().collect()
    }

    /// Returns the latest line that `is_wanted` accepts, given its time and its text. Waits briefly
    /// for such a line, because the reader thread can be behind what the program has printed.
    pub(crate) async fn find(&self, is_wanted: impl Fn(Instant, &str) -> bool) -> Option<String> {
        for _ in 0..GRACE.as_millis() / LOG_INTERVAL.as_millis() {
            if let Some((_, line)) = self.lock().iter().find(|(time, line)| is_wanted(*time, line))
            {
                return Some(line.clone());
            }
            tokio::time::sleep(LOG_INTERVAL).await;
        }
        None
    }
}
