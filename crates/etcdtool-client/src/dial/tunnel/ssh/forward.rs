//! One socket through the SSH host: the standard input and output of an `ssh -W`.

use std::io;
use std::pin::Pin;
use std::process::{Command, Stdio};
use std::task::{Context, Poll};

use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, BufReader, ReadBuf};
use tokio::process::Child;

use super::command::SSH;
use crate::base::process::Guard;
use crate::dial::error::DialError;
use crate::dial::read_ahead::ReadAhead;
use crate::dial::stream::Stream;
use crate::dial::tunnel::program;

/// ssh's debug messages for an opened socket, with and without a master. ssh has no other way to
/// report success.
const OPENED: [&str; 2] = ["master session id", "open confirm"];
/// The limit for what ssh prints before it has connected, which is usually a few KiB.
const MAX_MESSAGES: u64 = 1 << 20;

/// Starts an `ssh -W`, and waits until the host has connected.
pub(super) async fn forward(
    mut command: Command,
    ends_with_master: bool,
) -> Result<Box<dyn Stream>, DialError> {
    command.stdin(Stdio::piped()).stderr(Stdio::piped());
    let mut command = tokio::process::Command::from(command);
    command.kill_on_drop(true);
    let started = spawn_with_output(command);
    let (mut child, stdout) = started.map_err(|error| program::not_started(SSH, &error))?;

    let guard = match child.id() {
        Some(id) if !ends_with_master => Guard::start(id, None),
        _ => None,
    };
    let (Some(stdin), Some(mut stderr)) = (child.stdin.take(), child.stderr.take()) else {
        return Err(program::failure(SSH, ["it has no pipes"]));
    };

    let mut lines = BufReader::new((&mut stderr).take(MAX_MESSAGES)).split(b'\n');
    let mut messages = Vec::new();
    while let Ok(Some(line)) = lines.next_segment().await {
        let line = String::from_utf8_lossy_owned(line);
        if !line.starts_with("debug") && !line.starts_with("OpenSSH") {
            messages.push(line);
        } else if OPENED.iter().any(|text| line.contains(text)) {
            tokio::spawn(async move { tokio::io::copy(&mut stderr, &mut tokio::io::sink()).await });
            let output = Output { stdout, _guard: guard, _child: child };
            return Ok(Box::new(ReadAhead::new(tokio::io::join(output, stdin))));
        }
    }

    Err(program::failure(SSH, messages))
}

#[cfg(unix)]
type Stdout = tokio::net::UnixStream;
#[cfg(not(unix))]
type Stdout = tokio::process::ChildStdout;

/// Uses a socket with a large buffer. With the 64 KiB of a pipe, ssh and this program would wait
/// for each other.
#[cfg(unix)]
fn spawn_with_output(mut command: tokio::process::Command) -> io::Result<(Child, Stdout)> {
    use std::os::fd::OwnedFd;
    let (ours, theirs) = std::os::unix::net::UnixStream::pair()?;
    let theirs = OwnedFd::from(theirs);
    // Wrap it as a `TcpSocket` only to set the buffer size, which works for any kind of socket.
    let options = tokio::net::TcpSocket::from_std_stream(theirs.try_clone()?.into());
    let _ = options.set_send_buffer_size(2 << 20);
    ours.set_nonblocking(true)?;
    Ok((command.stdout(theirs).spawn()?, Stdout::from_std(ours)?))
}

#[cfg(not(unix))]
fn spawn_with_output(mut command: tokio::process::Command) -> io::Result<(Child, Stdout)> {
    let mut child = command.stdout(Stdio::piped()).spawn()?;
    let stdout = child.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?;
    Ok((child, stdout))
}

/// A process's stdout, which kills the process when dropped. Closing the pipes would not end it if
/// the member is frozen.
struct Output {
    stdout: Stdout,
    _guard: Option<Guard>,
    _child: Child,
}

impl AsyncRead for Output {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stdout).poll_read(cx, buffer)
    }
}
