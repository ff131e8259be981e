//! Child processes: starting them, signalling them, and their exit codes.

use std::ffi::{OsStr, OsString};
use std::process::ExitStatus;

use tokio::process::{Child, Command};

use super::family;
use super::program::executable;
use super::signals::{Request, Signal};
use crate::base::exit;

/// Builds a command that is killed when its handle is dropped. It stays in this process group, so
/// that Ctrl-C reaches it too.
pub fn command(program: &OsStr, arguments: &[OsString]) -> Command {
    let mut command = Command::new(&*executable(program));
    command.args(arguments).kill_on_drop(true);
    command
}

/// Sends a signal to the child. Does nothing once the child has been waited for, because its ID may
/// have been reused.
pub fn send(child: &Child, signal: Signal) {
    if let Some(id) = child.id() {
        family::send(id, Request::End(signal));
    }
}

/// Puts the process into a new process group, which its children inherit.
pub fn separate_group(command: &mut Command) {
    detach(command.as_std_mut());
}

/// Keeps terminal signals from reaching the program, because a command may still need it to clean
/// up after Ctrl-C.
#[cfg(unix)]
pub fn detach(command: &mut std::process::Command) {
    std::os::unix::process::CommandExt::process_group(command, 0);
}

#[cfg(not(unix))]
pub fn detach(_: &mut std::process::Command) {}

/// The child's exit code, or 128 plus the signal that ended it.
pub fn exit_code(status: ExitStatus) -> u8 {
    let code = status.code().or_else(|| signal_of(status).map(|signal| 128 + signal));
    code.and_then(|code| u8::try_from(code).ok()).unwrap_or(exit::FAILED)
}

#[cfg(unix)]
pub(crate) fn signal_of(status: ExitStatus) -> Option<i32> {
    std::os::unix::process::ExitStatusExt::signal(&status)
}

#[cfg(not(unix))]
pub(crate) fn signal_of(_: ExitStatus) -> Option<i32> {
    None
}
