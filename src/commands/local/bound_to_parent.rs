//! `bound-to-parent`: a hidden launcher, which ends a program when the process that started it
//! ends, even by SIGKILL.

use std::ffi::OsString;
use std::io;

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::{Error, Result};

/// Run a program that is killed when its parent process exits
#[derive(Args, Clone, Debug)]
#[command(hide = true)]
pub struct BoundToParentArgs {
    /// ID of the process that starts this one
    parent: u32,
    /// Send SIGTERM instead of SIGKILL
    #[arg(long)]
    ask: bool,
    /// Program and its arguments
    #[arg(last = true, required = true)]
    command: Vec<OsString>,
}

/// Replaces this process by the program; returns only after a failure.
///
/// The kernel watches the thread that started this process, not the whole parent process. That
/// thread has to live as long as the parent: the main thread or a worker of the runtime, not one of
/// a blocking pool.
pub fn run(args: &BoundToParentArgs) -> Result<Outcome> {
    let Some((program, arguments)) = args.command.split_first() else {
        return Err(Error::usage("no program to run"));
    };
    let error = replace_process(args, program, arguments);
    let failed = Error::failed(format!("cannot run {}", program.display()));
    Err(failed.local_cause(error.to_string()))
}

#[cfg(unix)]
fn replace_process(args: &BoundToParentArgs, program: &OsString, words: &[OsString]) -> io::Error {
    use std::os::unix::process::CommandExt;
    match bind(args) {
        Ok(()) => std::process::Command::new(program).args(words).exec(),
        Err(error) => error,
    }
}

#[cfg(not(unix))]
fn replace_process(_: &BoundToParentArgs, _: &OsString, _: &[OsString]) -> io::Error {
    io::ErrorKind::Unsupported.into()
}

#[cfg(target_os = "linux")]
fn bind(args: &BoundToParentArgs) -> io::Result<()> {
    use rustix::process::{Signal, getppid, set_parent_process_death_signal};
    let signal = if args.ask { Signal::TERM } else { Signal::KILL };
    set_parent_process_death_signal(Some(signal))?;
    // Check that the parent is still the same, because it may have exited before the death signal
    // was set.
    if getppid().is_some_and(|now| now.as_raw_pid().cast_unsigned() == args.parent) {
        return Ok(());
    }
    Err(io::Error::other("the parent process has exited"))
}

/// Does nothing, because only Linux has a parent death signal.
#[cfg(all(unix, not(target_os = "linux")))]
fn bind(_: &BoundToParentArgs) -> io::Result<()> {
    Ok(())
}
