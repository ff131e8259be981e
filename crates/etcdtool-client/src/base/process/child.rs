//! Child processes: waiting for them, ending them, and their exit codes.

use std::ffi::{OsStr, OsString};
use std::io::{self, IsTerminal};
use std::process::ExitStatus;
use std::time::{Duration, Instant};

#[cfg(unix)]
use rustix::process::{Pid, kill_process_group};
use tokio::process::{Child, Command};
use tokio::time;

use super::family::{self, Family};
use super::program::executable;
use super::signals::{Signal, Signals};
use crate::base::exit;

const END_TIMEOUT: Duration = Duration::from_secs(10);
/// The longest interval between scans for descendants. Scans are spaced out because each one reads all of `/proc`.
const MAX_TRACKING_INTERVAL: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Builds a command that is killed when its handle is dropped. It stays in this process group, so that Ctrl-C reaches it too.
pub fn command(program: &OsStr, arguments: &[OsString]) -> Command {
    let mut command = Command::new(&*executable(program));
    command.args(arguments).kill_on_drop(true);
    command
}

/// Waits for the child and returns its exit code as a shell would. Passes signals on:
///
/// - Ctrl-C on a terminal has already reached the child, which decides what to do.
/// - After any other signal the child has 10 seconds to end.
pub async fn wait(child: &mut Child, signals: &mut Signals) -> io::Result<u8> {
    loop {
        let signal = tokio::select! {
            status = child.wait() => return Ok(exit_code(status?)),
            signal = signals.next() => signal,
        };
        if let Some(code) = pass_on(signal, child).await? {
            return Ok(code);
        }
    }
}

/// Like [`wait`], but SIGHUP is only passed on: many services reload their settings then. If the child ends after that, so
/// do its descendants.
pub async fn wait_for_service(child: &mut Child, signals: &mut Signals) -> io::Result<u8> {
    // Track descendants all along, because closing the terminal kills a script at once, and its children cannot be found
    // afterwards. Scan most often after the start and after SIGHUP, when most of them are spawned.
    let mut family = Family::of(child);
    let (mut since, mut has_hung_up) = (Instant::now(), false);
    loop {
        let interval = (since.elapsed() / 4).clamp(POLL_INTERVAL, MAX_TRACKING_INTERVAL);
        tokio::select! {
            biased;
            signal = signals.next() => {
                if signal == Signal::Hangup {
                    family.update();
                    send(child, signal);
                    (since, has_hung_up) = (Instant::now(), true);
                } else if let Some(code) = pass_on(signal, child).await? {
                    return Ok(code);
                }
            }
            status = child.wait() => {
                let code = exit_code(status?);
                if has_hung_up || code == Signal::Hangup.exit_code() {
                    end_orphans(family).await;
                }
                return Ok(code);
            }
            () = time::sleep(interval) => family.update(),
        }
    }
}

/// Forwards the signal, except for Ctrl-C on a terminal, which the child has already received. After SIGTERM or SIGHUP, waits
/// for the child to end and returns its exit code.
async fn pass_on(signal: Signal, child: &mut Child) -> io::Result<Option<u8>> {
    match signal {
        Signal::Interrupt if io::stdin().is_terminal() => {}
        Signal::Interrupt => send(child, signal),
        Signal::Terminate | Signal::Hangup => {
            return end_by(child, signal, END_TIMEOUT).await.map(Some);
        }
    }
    Ok(None)
}

/// Terminates the processes that a script left behind after SIGHUP. SIGTERM follows for those that only reload on SIGHUP.
async fn end_orphans(mut family: Family) {
    for signal in [Signal::Hangup, Signal::Terminate] {
        family.signal_descendants(Some(signal));
        let _ = time::timeout(END_TIMEOUT / 2, all_ended(&mut family)).await;
    }
    family.signal_descendants(None);
}

async fn all_ended(family: &mut Family) {
    while family.is_running() {
        time::sleep(POLL_INTERVAL).await;
    }
}

/// Terminates the child, and kills it after `timeout`. Returns its exit code as a shell would.
pub async fn end(child: &mut Child, timeout: Duration) -> io::Result<u8> {
    // Kill at once on Windows, which cannot ask a single process to exit.
    let timeout = if cfg!(unix) { timeout } else { Duration::ZERO };
    end_by(child, Signal::Terminate, timeout).await
}

/// Signals the child first, because it may stop its own children in a certain order. The remaining descendants are signalled when
/// the child exits, or after half of `timeout`, because a shell runs its trap only after the current command.
async fn end_by(child: &mut Child, signal: Signal, timeout: Duration) -> io::Result<u8> {
    let mut family = Family::of(child);
    send(child, signal);
    let ended = async {
        // Ignore errors here, because the final wait returns them.
        let _ = time::timeout(timeout / 2, child.wait()).await;
        family.signal_descendants(Some(signal));
        let _ = child.wait().await;
        all_ended(&mut family).await;
    };
    if time::timeout(timeout, ended).await.is_err() {
        // Kill the child first, so that it cannot start another process.
        family.update();
        if child.id().is_some() {
            child.start_kill()?;
        }
        family.signal_descendants(None);
    }
    Ok(exit_code(child.wait().await?))
}

/// Sends a signal to the child. Does nothing once the child has been waited for, because its ID may have been reused.
pub fn send(child: &Child, signal: Signal) {
    if let Some(id) = child.id() {
        family::send(id, Some(signal));
    }
}

/// Puts the process into a new process group, which its children inherit.
#[cfg(unix)]
pub fn separate_group(command: &mut Command) {
    command.process_group(0);
}

#[cfg(not(unix))]
pub fn separate_group(_: &mut Command) {}

/// Kills the processes in the group of the child. Does nothing if the child has no group of its own, or has ended.
#[cfg(unix)]
pub fn kill_group(child: &Child) {
    let pid = child.id().and_then(|id| Pid::from_raw(id.try_into().ok()?));
    let _ = pid.map(|pid| kill_process_group(pid, rustix::process::Signal::KILL));
}

#[cfg(not(unix))]
pub fn kill_group(_: &Child) {}

/// The child's exit code, or 128 plus the signal that ended it.
pub fn exit_code(status: ExitStatus) -> u8 {
    let code = status
        .code()
        .or_else(|| signal_of(status).map(|signal| 128 + signal));
    code.and_then(|code| u8::try_from(code).ok())
        .unwrap_or(exit::FAILED)
}

#[cfg(unix)]
pub(crate) fn signal_of(status: ExitStatus) -> Option<i32> {
    std::os::unix::process::ExitStatusExt::signal(&status)
}

#[cfg(not(unix))]
pub(crate) fn signal_of(_: ExitStatus) -> Option<i32> {
    None
}
