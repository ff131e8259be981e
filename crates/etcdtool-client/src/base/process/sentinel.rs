//! Detects whether a signal was sent to our whole process group, as by Ctrl-C, systemd or
//! `timeout`. The job then has it already, and a second one could abort its clean-up.

use std::process::{ExitStatus, Stdio};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::process::{Child, ChildStdin, Command};
use tokio::time;

use super::child::signal_of;
use super::family;
use super::signals::{self, Request, Signal};

/// The time within which a signal to the process group reaches all its processes.
pub const GROUP_SIGNAL_DELAY: Duration = Duration::from_millis(100);
/// How long a sentinel with a pending signal may take to exit on a busy machine.
const EXIT_TIMEOUT: Duration = Duration::from_secs(2);

/// An idle shell in our process group, which exits on any signal. It also exits with this process,
/// because its input ends.
pub(super) struct Sentinel {
    shell: Child,
    _input: Option<ChildStdin>,
}

impl Sentinel {
    /// `None` on a system without process groups or without `sh`.
    pub(super) fn start() -> Option<Self> {
        if !cfg!(unix) {
            return None;
        }
        let mut command = Command::new("sh");
        // The trap keeps SIGQUIT from writing a core file.
        command.args(["-c", "trap exit QUIT; read -r line"]);
        // The shell needs none of our variables, which can contain passwords.
        command.env_clear().stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        // With a job's variable, an outer etcdtool sees that the shell is ours, and spares it.
        command.env(family::new_variable(), "1");
        let mut shell = command.kill_on_drop(true).spawn().ok()?;
        let _input = shell.stdin.take();
        Some(Self { shell, _input })
    }

    /// Whether a signal has reached the sentinel so far. On Linux, that includes a pending signal,
    /// because a busy machine can delay the shell's exit.
    pub(super) fn has_signal(&mut self) -> bool {
        let pending = self.shell.id().and_then(|id| signals::mask(id, "ShdPnd"));
        pending.is_some_and(|mask| mask != 0) || matches!(self.shell.try_wait(), Ok(Some(_)))
    }

    /// Whether the signal that we have just received has also reached the sentinel.
    pub(super) async fn has_been_signalled(&mut self) -> bool {
        self.exit_status().await.is_some()
    }

    /// Like [`Sentinel::has_been_signalled`], but for SIGTERM also checks which signal it was.
    pub(super) async fn has_received(&mut self, request: Request) -> bool {
        let Some(status) = self.exit_status().await else {
            return false;
        };
        request != Request::End(Signal::Terminate)
            || signal_of(status) == Some(Signal::Terminate.number().into())
    }

    /// How the sentinel has exited; `None` if no signal reaches it within [`GROUP_SIGNAL_DELAY`].
    async fn exit_status(&mut self) -> Option<ExitStatus> {
        let _ = time::timeout(GROUP_SIGNAL_DELAY, self.shell.wait()).await;
        if !self.has_signal() {
            return None;
        }
        time::timeout(EXIT_TIMEOUT, self.shell.wait()).await.ok()?.ok()
    }

    /// Waits for the sentinel's exit. Returns `None` at once if there is no sentinel.
    pub(super) async fn exited(sentinel: &mut Option<Self>) -> Option<ExitStatus> {
        sentinel.as_mut()?.shell.wait().await.ok()
    }
}

/// Keeps a sentinel from one job to the next, because starting one for each job would double the
/// cost of a watch's short commands.
#[derive(Clone, Default)]
pub struct SpareSentinel(Arc<Mutex<Option<Sentinel>>>);

impl SpareSentinel {
    pub(super) fn take_or_start(&self) -> Option<Sentinel> {
        let spare = self.0.lock().ok().and_then(|mut spare| spare.take());
        if let Some(mut sentinel) = spare
            && !sentinel.has_signal()
        {
            return Some(sentinel);
        }
        Sentinel::start()
    }

    pub(super) fn keep(&self, sentinel: Option<Sentinel>) {
        if let Ok(mut spare) = self.0.lock() {
            *spare = sentinel;
        }
    }
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use rustix::process::{self, Pid, WaitOptions};
    use tokio::signal::unix::{SignalKind, signal};

    use super::*;

    #[tokio::test]
    async fn signal_counts_if_the_sentinel_exits_late() {
        // The sentinel would inherit an ignored SIGTERM, but inherits no handler.
        let _handler = signal(SignalKind::terminate()).unwrap();
        let mut sentinel = Sentinel::start().unwrap();
        let id = sentinel.shell.id().unwrap();
        let pid = Pid::from_raw(id.try_into().unwrap()).unwrap();
        family::send(id, Request::Freeze);
        process::waitpid(Some(pid), WaitOptions::UNTRACED).unwrap();

        let request = Request::End(Signal::Terminate);
        family::send(id, request);
        let resume = async {
            time::sleep(2 * GROUP_SIGNAL_DELAY).await;
            process::kill_process(pid, process::Signal::CONT).unwrap();
        };
        let (has_received, ()) = tokio::join!(sentinel.has_received(request), resume);
        assert!(has_received);
    }
}
