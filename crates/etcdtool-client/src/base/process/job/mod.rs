//! A program that a command runs for the user, with all its descendants. Every such program is
//! ended here.
//!
//! A job that exits by itself may leave a daemon behind. A job that is stopped, or that a signal
//! kills, has ended only when all its processes have ended. Only Ctrl-C and a closed output pipe
//! spare its daemons.

mod ending;
mod interrupt;

use std::io::{self, IsTerminal};
use std::pin::pin;
use std::process::ExitStatus;
use std::time::Duration;

use futures_util::FutureExt;
use tokio::process::{Child, ChildStdin, Command};
use tokio::time::{self, Instant};

use self::interrupt::Interrupt;
use super::bound::Guard;
use super::child::{exit_code, signal_of};
use super::family::{self, Family, Process};
use super::sentinel::{GROUP_SIGNAL_DELAY, Sentinel, SpareSentinel};
use super::signals::{JobSignals, Request, Signal, Signals};
use crate::base::Reporter;

/// How long a job may take to end after SIGTERM or SIGHUP, before it is killed.
const GRACE_PERIOD: Duration = Duration::from_secs(10);
/// The longest interval between scans for descendants.
const MAX_TRACKING_INTERVAL: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(20);
const SIGINT: i32 = 2;
const SIGPIPE: i32 = 13;

pub struct Job {
    child: Child,
    family: Family,
    reporter: Reporter,
    /// The last time at which the job has probably started processes: its own start, or a reload.
    busy_since: Instant,
    sentinel: Option<Sentinel>,
    guard: Option<Guard>,
    passed_on: Option<JobSignals>,
    /// Whether a signal may have ended a descendant, so that the child's exit code does not show
    /// that its work is done.
    is_cut_short: bool,
    /// Whether a signal to our process group may have come just before the child existed.
    may_have_missed_signal: bool,
}

/// Which processes have received the signal that ends a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reached {
    NoProcess,
    OurGroup,
}

/// What SIGHUP means for a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnHangup {
    /// The job is stopped, as after SIGTERM.
    Stop,
    /// The signal is only passed on, because many services reload their settings then. If the child
    /// then fails, or exits before one of its earlier steps, its descendants are ended.
    Forward,
}

/// Why [`Job::wait_or`] has returned.
enum Event {
    Exited(ExitStatus),
    Signal(Signal),
}

impl Job {
    /// Starts the command. `reporter` gets the warnings about processes that had to be killed.
    pub(super) fn spawn(command: &mut Command, reporter: &Reporter) -> io::Result<Self> {
        let variable = family::new_variable();
        let child = command.env(&variable, "1").spawn()?;
        Ok(Self {
            family: Family::new(child.id(), variable),
            child,
            reporter: reporter.clone(),
            busy_since: Instant::now(),
            sentinel: None,
            guard: None,
            passed_on: None,
            is_cut_short: false,
            may_have_missed_signal: false,
        })
    }

    /// Starts a job that [`Job::supervise`] waits for.
    pub fn spawn_supervised(command: &mut Command, reporter: &Reporter) -> io::Result<Self> {
        // Listen first, because these signals would otherwise end this process and leave the job
        // running.
        let passed_on = Some(JobSignals::listen()?);
        let sentinel = Sentinel::start();
        Ok(Self { sentinel, passed_on, ..Self::spawn(command, reporter)? })
    }

    /// Starts one of many jobs that [`Job::wait_unless`] waits for.
    pub fn spawn_repeated(
        command: &mut Command,
        reporter: &Reporter,
        spare: &SpareSentinel,
    ) -> io::Result<Self> {
        // The sentinel must run before the child, or it could miss a signal that the child gets.
        let mut sentinel = spare.take_or_start();
        let job = Self::spawn(command, reporter)?;
        let may_have_missed_signal = sentinel.as_mut().is_some_and(Sentinel::has_signal);
        Ok(Self { sentinel, may_have_missed_signal, ..job })
    }

    /// Makes the job end as by [`Job::terminate`] if this process is killed before it has dropped
    /// the job. That needs `sh`.
    pub fn guard(&mut self, timeout: Duration) {
        self.guard = Guard::of_job(self, timeout);
    }

    pub fn take_stdin(&mut self) -> Option<ChildStdin> {
        self.child.stdin.take()
    }

    /// The process ID of the child, and the variable in the environment of all its descendants.
    #[cfg(unix)]
    pub(super) fn identity(&self) -> Option<(u32, &str)> {
        Some((self.child.id()?, self.family.variable()))
    }

    /// Waits for the job, and returns its exit code as a shell would.
    ///
    /// - After SIGTERM, the job has 10 seconds to end. `on_hangup` decides whether SIGHUP is
    ///   treated alike.
    /// - After Ctrl-C, the job decides what to do, without a deadline.
    /// - SIGQUIT, SIGUSR1 and SIGUSR2 are only passed on.
    pub async fn supervise(
        &mut self,
        signals: &mut Signals,
        on_hangup: OnHangup,
    ) -> io::Result<u8> {
        let mut passed_on = match self.passed_on.take() {
            Some(passed_on) => passed_on,
            None => JobSignals::listen()?,
        };

        // The steps at the time of the last SIGHUP that was only passed on. A daemon is no step.
        let mut steps_at_hangup: Option<Vec<Process>> = None;
        let mut interrupted = None;
        let status = loop {
            let event = tokio::select! {
                biased;
                request = passed_on.next() => {
                    self.pass_on(request).await;
                    continue;
                }
                event = self.wait_or(signals.next()) => event?,
            };

            match (event, &interrupted) {
                (Event::Signal(Signal::Interrupt), _) => {
                    interrupted = Some(self.interrupt(interrupted).await);
                }
                (Event::Signal(Signal::Hangup), _) if on_hangup == OnHangup::Forward => {
                    let mut steps = self.family.descendants();
                    steps.retain(Process::is_in_our_session);
                    steps_at_hangup = Some(steps);
                    self.busy_since = Instant::now();
                    self.pass_on(Request::End(Signal::Hangup)).await;
                }
                (Event::Signal(signal), _) => break self.stop(signal).await?,
                (Event::Exited(status), _)
                    if is_ended_by_hangup(status, steps_at_hangup.as_deref()) =>
                {
                    break self.end(Signal::Hangup, Reached::NoProcess, GRACE_PERIOD).await?;
                }
                (Event::Exited(status), Some(interrupt)) => {
                    break self.finish_interrupted(interrupt, status, signals).await?;
                }
                (Event::Exited(status), None) => break self.finish(status).await?,
            }
        };

        self.warn_of_daemons();
        Ok(exit_code(status))
    }

    /// Waits for the job, and stops it if `stop` gives a signal first. Returns `None` if the child
    /// has succeeded although a signal may have ended some of its steps, because a script can
    /// ignore a failed step. Leaves the sentinel in `spare` for the next job.
    pub async fn wait_unless(
        mut self,
        stop: impl Future<Output = Signal>,
        spare: &SpareSentinel,
    ) -> io::Result<Option<ExitStatus>> {
        let status = match self.wait_or(stop).await? {
            Event::Exited(status) => self.finish(status).await?,
            Event::Signal(signal) => self.stop(signal).await?,
        };
        self.warn_of_daemons();
        spare.keep(self.sentinel);
        if status.success() && self.is_cut_short {
            return Ok(None);
        }
        Ok(Some(status))
    }

    /// Waits for the child alone.
    pub async fn wait(&mut self) -> io::Result<ExitStatus> {
        self.child.wait().await
    }

    /// Sends SIGTERM to the job, and kills it after `timeout`.
    pub async fn terminate(&mut self, timeout: Duration) -> io::Result<ExitStatus> {
        // Kill at once on Windows, which cannot ask a single process to exit.
        let timeout = if cfg!(unix) { timeout } else { Duration::ZERO };
        self.family.spares_daemons = false;
        self.end(Signal::Terminate, Reached::NoProcess, timeout).await
    }

    /// Waits for the child or for `signal`, and keeps track of the descendants meanwhile.
    async fn wait_or(&mut self, signal: impl Future<Output = Signal>) -> io::Result<Event> {
        let mut signal = pin!(signal);
        let status = loop {
            // Scan most often after the start and after a reload, when most processes are spawned.
            let interval =
                (self.busy_since.elapsed() / 4).clamp(POLL_INTERVAL, MAX_TRACKING_INTERVAL);
            tokio::select! {
                biased;
                signal = &mut signal => return Ok(Event::Signal(signal)),
                status = self.child.wait() => break status?,
                Some(_) = Sentinel::exited(&mut self.sentinel) => {
                    match time::timeout(GROUP_SIGNAL_DELAY, &mut signal).await {
                        Ok(signal) => return Ok(Event::Signal(signal)),
                        // Only our children were signalled, so replace the sentinel.
                        Err(_) => self.sentinel = Sentinel::start(),
                    }
                }
                () = time::sleep(interval) => self.family.track(),
            }
        };

        // A signal to the process group can end the child before the runtime has reported that
        // signal to us.
        let has_sentinel_signal = self.sentinel.as_mut().is_some_and(Sentinel::has_signal);
        let late_signal = if signal_of(status).is_some() || has_sentinel_signal {
            time::timeout(GROUP_SIGNAL_DELAY, signal).await.ok()
        } else {
            tokio::task::yield_now().await;
            signal.now_or_never()
        };
        Ok(late_signal.map_or(Event::Exited(status), Event::Signal))
    }

    /// Ends the descendants if a signal has killed the child, because they are then the unfinished
    /// steps of a script.
    async fn finish(&mut self, status: ExitStatus) -> io::Result<ExitStatus> {
        self.family.spares_daemons |= matches!(signal_of(status), Some(SIGINT | SIGPIPE));
        match signal_of(status) {
            Some(_) => self.end(Signal::Terminate, Reached::NoProcess, GRACE_PERIOD).await,
            None => Ok(status),
        }
    }

    /// Like [`Job::finish`] after Ctrl-C: waits for the steps first, unless another signal arrives.
    async fn finish_interrupted(
        &mut self,
        interrupt: &Interrupt,
        status: ExitStatus,
        signals: &mut Signals,
    ) -> io::Result<ExitStatus> {
        let signal = tokio::select! {
            biased;
            left = self.wait_for_steps(interrupt, status) => {
                if signal_of(status).is_some() {
                    self.warn_of("the command was killed; sending SIGTERM to its remaining processes", &left);
                } else {
                    self.warn_of("some of the command's processes are still running after Ctrl-C", &left);
                    self.wait_for_unknown_orphans(Instant::now()).await;
                }
                return self.finish(status).await;
            }
            signal = signals.next() => signal,
        };

        // The child's exit code can be 0, which would hide the unfinished work.
        self.reporter.warn_always(
            "stopping the command's remaining processes; their work may be incomplete",
        );
        match signal {
            Signal::Interrupt => {
                self.end(Signal::Terminate, Reached::NoProcess, GRACE_PERIOD).await
            }
            _ => self.stop(signal).await,
        }
    }

    /// Names the spared daemons, because `su` and `sudo` can also run a step in a new session.
    fn warn_of_daemons(&self) {
        let mut daemons = self.family.last_seen().to_vec();
        daemons.retain(|it| self.family.is_spared(it));
        let message = "some of the command's processes are still running in their own session";
        self.warn_of(message, &daemons);
    }

    /// Finds out which processes have received the signal that this process has just received.
    async fn reached_by(&mut self, request: Request) -> Reached {
        // This call records the steps, because the signal may end their parents during the wait.
        self.family.descendants();
        let has_reached_group = match &mut self.sentinel {
            Some(sentinel) => sentinel.has_received(request).await,
            None if request == Request::End(Signal::Interrupt) && io::stdin().is_terminal() => true,
            None => time::timeout(GROUP_SIGNAL_DELAY, self.child.wait()).await.is_ok(),
        };
        if !has_reached_group {
            return Reached::NoProcess;
        }
        self.sentinel = Sentinel::start();
        Reached::OurGroup
    }

    /// Sends a signal that this process has received to the child, unless the child has received
    /// it, too.
    async fn pass_on(&mut self, request: Request) -> Reached {
        let reached = self.reached_by(request).await;
        if self.child.id().is_some_and(|id| !reached.includes(id)) {
            self.send_to_child(request);
        }
        reached
    }

    /// Ends the job after this process has received a signal.
    async fn stop(&mut self, signal: Signal) -> io::Result<ExitStatus> {
        self.family.spares_daemons = signal == Signal::Interrupt;
        let reached = self.reached_by(Request::End(signal)).await;
        let status = self.end(signal, reached, GRACE_PERIOD).await?;
        if reached == Reached::OurGroup {
            self.is_cut_short = true;
        } else if status.success()
            && let Some(sentinel) = &mut self.sentinel
        {
            // The sender of our signal may also have signalled the job's steps during the grace
            // period.
            self.is_cut_short |= sentinel.has_been_signalled().await;
        }
        Ok(status)
    }
}

impl Reached {
    fn includes(self, id: u32) -> bool {
        self == Self::OurGroup && family::is_in_our_group(id)
    }
}

/// Whether the child has exited because of a SIGHUP, instead of finishing its work later.
fn is_ended_by_hangup(status: ExitStatus, steps_at_hangup: Option<&[Process]>) -> bool {
    steps_at_hangup.is_some_and(|steps| !status.success() || steps.iter().any(Process::is_running))
}
