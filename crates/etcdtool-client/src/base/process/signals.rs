//! Signals that ask the program to end.

use std::fmt::Display;
use std::io;

use crate::base::error::{Error, Result};

#[cfg(unix)]
use tokio::signal::unix::{Signal as Stream, SignalKind, signal};
#[cfg(windows)]
use tokio::signal::windows;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signal {
    /// Ctrl-C. In a terminal all processes in the foreground receive it.
    Interrupt,
    Terminate,
    Hangup,
}

impl Signal {
    pub fn number(self) -> u8 {
        match self {
            Self::Hangup => 1,
            Self::Interrupt => 2,
            Self::Terminate => 15,
        }
    }

    /// The exit code of a process that this signal ended.
    pub fn exit_code(self) -> u8 {
        128 + self.number()
    }
}

/// A signal that we send to another process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(not(unix), expect(dead_code, reason = "only Unix has these signals"))]
pub(super) enum Request {
    End(Signal),
    Quit,
    User1,
    User2,
    /// SIGSTOP, which cannot be caught.
    Freeze,
    Kill,
}

impl From<Signal> for Error {
    fn from(signal: Signal) -> Self {
        Self::of_signal(signal.exit_code())
    }
}

/// Receives signals. Once a `Signals` exists, signals no longer end the process: create one before
/// starting anything that needs cleaning up.
#[derive(Debug)]
#[cfg(unix)]
pub struct Signals {
    interrupt: Stream,
    terminate: Stream,
    hangup: Option<Stream>,
}

#[cfg(unix)]
impl Signals {
    /// Starts listening. Signals that arrive between two calls of [`Signals::next`] are not lost.
    pub fn listen() -> io::Result<Self> {
        Ok(Self {
            interrupt: signal(SignalKind::interrupt())?,
            terminate: signal(SignalKind::terminate())?,
            hangup: unless_ignored(SignalKind::hangup())?,
        })
    }

    pub async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.interrupt.recv() => Signal::Interrupt,
            _ = self.terminate.recv() => Signal::Terminate,
            () = received(&mut self.hangup) => Signal::Hangup,
        }
    }
}

/// Reads a set of signals from Linux's `/proc/PROCESS/status`, with a bit for each signal.
pub(super) fn mask(process: impl Display, field: &str) -> Option<u64> {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let mask = status.lines().find_map(|line| line.strip_prefix(field)?.strip_prefix(':'))?;
    u64::from_str_radix(mask.trim(), 16).ok()
}

/// Listens for a signal, unless it is ignored, as SIGHUP is under `nohup`. Without a handler, it
/// stays ignored.
#[cfg(unix)]
fn unless_ignored(kind: SignalKind) -> io::Result<Option<Stream>> {
    if is_ignored(kind) {
        return Ok(None);
    }
    signal(kind).map(Some)
}

#[cfg(unix)]
#[allow(unsafe_code, reason = "the dependencies have no safe way to read a signal's action")]
fn is_ignored(kind: SignalKind) -> bool {
    // SAFETY: all zeros are a valid `sigaction`. Without a new action, the call changes nothing,
    // and only writes the current action to `current`.
    unsafe {
        let mut current: libc::sigaction = std::mem::zeroed();
        let code = libc::sigaction(kind.as_raw_value(), std::ptr::null(), &raw mut current);
        code == 0 && current.sa_sigaction == libc::SIG_IGN
    }
}

#[cfg(unix)]
async fn received(stream: &mut Option<Stream>) {
    match stream {
        Some(stream) => stream.recv().await.unwrap_or_default(),
        None => std::future::pending().await,
    }
}

/// Receives the signals that are only passed on to a job. From then on, they no longer end this
/// process.
#[cfg(unix)]
pub(super) struct JobSignals {
    quit: Option<Stream>,
    user1: Option<Stream>,
    user2: Option<Stream>,
}

#[cfg(unix)]
impl JobSignals {
    pub(super) fn listen() -> io::Result<Self> {
        Ok(Self {
            quit: unless_ignored(SignalKind::quit())?,
            user1: unless_ignored(SignalKind::user_defined1())?,
            user2: unless_ignored(SignalKind::user_defined2())?,
        })
    }

    pub(super) async fn next(&mut self) -> Request {
        tokio::select! {
            () = received(&mut self.quit) => Request::Quit,
            () = received(&mut self.user1) => Request::User1,
            () = received(&mut self.user2) => Request::User2,
        }
    }
}

/// Windows has no such signals.
#[cfg(not(unix))]
pub(super) struct JobSignals;

#[cfg(not(unix))]
impl JobSignals {
    pub(super) fn listen() -> io::Result<Self> {
        Ok(Self)
    }

    pub(super) async fn next(&mut self) -> Request {
        std::future::pending().await
    }
}

/// Makes a write beyond `ulimit -f` fail like a full disk, instead of killing the process. Uses a
/// handler, because child processes would inherit `SIG_IGN`.
#[cfg(unix)]
pub(crate) fn survive_full_files() {
    let _ = signal(SignalKind::from_raw(rustix::process::Signal::XFSZ.as_raw()));
}

#[cfg(not(unix))]
pub(crate) fn survive_full_files() {}

impl Signals {
    /// Like [`Signals::listen`], with an error for the user.
    pub fn for_command() -> Result<Self> {
        Self::listen().map_err(|error| {
            Error::failed("cannot listen for signals").local_cause(error.to_string())
        })
    }

    /// Runs `work` until it ends or a signal arrives. A signal drops `work` and becomes an error
    /// without a message, which ends the command with the signal's exit code. Callers that add
    /// hints or retry must skip that error: [`Error::is_signal`].
    pub fn until_signal<T, E: From<Error>>(
        &mut self,
        work: impl Future<Output = std::result::Result<T, E>>,
    ) -> impl Future<Output = std::result::Result<T, E>> {
        // Boxed, or the returned future would have twice the size of `work`.
        let work = Box::pin(work);
        async move {
            tokio::select! {
                // The signal comes first, because the work's next step can block on slow output.
                biased;
                signal = self.next() => Err(Error::from(signal).into()),
                done = work => done,
            }
        }
    }
}

/// The events of a console, which all its processes receive.
#[derive(Debug)]
#[cfg(windows)]
pub struct Signals {
    interrupt: windows::CtrlC,
    pause: windows::CtrlBreak,
    close: windows::CtrlClose,
    shutdown: windows::CtrlShutdown,
}

#[cfg(windows)]
impl Signals {
    pub fn listen() -> io::Result<Self> {
        Ok(Self {
            interrupt: windows::ctrl_c()?,
            pause: windows::ctrl_break()?,
            close: windows::ctrl_close()?,
            shutdown: windows::ctrl_shutdown()?,
        })
    }

    /// After [`Signal::Terminate`], Windows ends the process within 5 seconds.
    pub async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.interrupt.recv() => Signal::Interrupt,
            _ = self.pause.recv() => Signal::Interrupt,
            _ = self.close.recv() => Signal::Terminate,
            _ = self.shutdown.recv() => Signal::Terminate,
        }
    }
}
