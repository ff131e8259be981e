//! Programs that keep running during a test, signals, and waiting for conditions.

use std::io::{BufRead, BufReader, Error, ErrorKind, Read};
use std::os::fd::AsFd;
use std::path::Path;
use std::process::{Child, ChildStderr, ChildStdin, ChildStdout, Command, Stdio};
use std::time::{Duration, Instant};

use rustix::fs::{OFlags, fcntl_getfl, fcntl_setfl};
use rustix::process::{Pid, Signal, WaitId, WaitIdOptions, kill_process, waitid};

use super::program::Program;

/// How long to wait for a condition or for output. Far more than anything takes, also on a busy
/// machine.
pub(super) const TIMEOUT: Duration = Duration::from_mins(2);

/// A running program; it is killed when dropped. Its output is read only as a test asks for it, so
/// a test can make the program wait until its output is read.
pub(crate) struct Running {
    child: KilledOnDrop,
    stdout: BufReader<Pipe<ChildStdout>>,
    stderr: BufReader<Pipe<ChildStderr>>,
}

pub(crate) struct KilledOnDrop(pub(crate) Child);

impl Drop for KilledOnDrop {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A pipe whose reads fail after [`TIMEOUT`] without data.
struct Pipe<T>(T);

impl<T: AsFd + Read> Pipe<T> {
    fn new(pipe: T) -> Self {
        let flags = fcntl_getfl(&pipe).unwrap();
        fcntl_setfl(&pipe, flags | OFlags::NONBLOCK).unwrap();
        Self(pipe)
    }
}

impl<T: Read> Read for Pipe<T> {
    fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
        let end = Instant::now() + TIMEOUT;
        loop {
            match self.0.read(buffer) {
                Err(error) if error.kind() == ErrorKind::WouldBlock => {}
                result => return result,
            }
            if Instant::now() > end {
                return Err(Error::new(ErrorKind::TimedOut, "no output"));
            }
            std::thread::sleep(Duration::from_millis(3));
        }
    }
}

impl Running {
    /// Starts the program without input.
    pub(crate) fn start(program: Program) -> Self {
        let mut command = program.command();
        command.stdin(Stdio::null());
        Self::spawn(command)
    }

    /// Starts the program with a pipe as its standard input.
    pub(crate) fn start_with_stdin(program: Program) -> (Self, ChildStdin) {
        let mut command = program.command();
        command.stdin(Stdio::piped());
        let mut running = Self::spawn(command);
        let stdin = running.child.0.stdin.take().unwrap();
        (running, stdin)
    }

    fn spawn(mut command: Command) -> Self {
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = KilledOnDrop(command.spawn().unwrap());
        let stdout = BufReader::new(Pipe::new(child.0.stdout.take().unwrap()));
        let stderr = BufReader::new(Pipe::new(child.0.stderr.take().unwrap()));
        Self { child, stdout, stderr }
    }

    /// Reads the next line of stdout, without its end.
    pub(crate) fn line(&mut self) -> String {
        let mut line = String::new();
        let problem = match self.stdout.read_line(&mut line) {
            Ok(1..) => return line.trim_end_matches('\n').to_owned(),
            Ok(0) => "stdout has ended".to_owned(),
            Err(error) => format!("{error}; stdout has {line:?}"),
        };
        panic!("{problem}, and stderr has {:?}", self.unread_stderr());
    }

    /// Waits for the first byte on stdout.
    pub(crate) fn byte(&mut self) -> u8 {
        let mut byte = [0];
        self.stdout.read_exact(&mut byte).unwrap();
        byte[0]
    }

    /// Reads stderr up to the end of this text.
    pub(crate) fn wait_for_stderr(&mut self, text: &str) {
        let mut stderr = Vec::new();
        while !stderr.ends_with(text.as_bytes()) {
            let mut byte = [0];
            if let Err(error) = self.stderr.read_exact(&mut byte) {
                let stderr = String::from_utf8_lossy(&stderr);
                panic!("{error}: no {text:?} on stderr, but:\n{stderr}");
            }
            stderr.push(byte[0]);
        }
    }

    /// Reads the rest of the current line of stderr.
    pub(crate) fn stderr_line(&mut self) -> String {
        let mut line = String::new();
        self.stderr.read_line(&mut line).unwrap();
        line.trim_end_matches('\n').to_owned()
    }

    /// What the program has written to stderr and no test has read.
    fn unread_stderr(&mut self) -> String {
        let mut text = self.stderr.buffer().to_vec();
        // Stops when the pipe is empty.
        let _ = self.stderr.get_mut().0.read_to_end(&mut text);
        String::from_utf8_lossy(&text).into_owned()
    }

    /// Closes the program's stdout, as `head` does, and waits for its end; returns the exit code
    /// and stderr.
    pub(crate) fn close_stdout(self) -> (i32, String) {
        let Self { mut child, stdout, mut stderr } = self;
        drop(stdout);
        end(&mut child, &mut stderr)
    }

    pub(crate) fn pid(&self) -> i32 {
        self.child.0.id() as i32
    }

    /// Sends the signal without waiting for its effect.
    pub(crate) fn send(&self, number: Signal) {
        signal(self.pid(), number);
    }

    /// Sends the signal and waits for the program's end, like [`Self::end`].
    pub(crate) fn signal(self, number: Signal) -> (i32, String, String) {
        self.send(number);
        self.end()
    }

    /// Waits for the program's end; returns the exit code as a shell reports it, and the rest of
    /// stdout and stderr.
    pub(crate) fn end(mut self) -> (i32, String, String) {
        let mut rest = String::new();
        self.stdout.read_to_string(&mut rest).unwrap();
        let (code, stderr) = end(&mut self.child, &mut self.stderr);
        (code, rest, stderr)
    }
}

fn end(KilledOnDrop(child): &mut KilledOnDrop, stderr: &mut impl Read) -> (i32, String) {
    use std::os::unix::process::ExitStatusExt;
    let mut text = String::new();
    stderr.read_to_string(&mut text).unwrap();
    let status = child.wait().unwrap();
    let code = status.code();
    (code.unwrap_or_else(|| 128 + status.signal().unwrap()), text)
}

/// Sends a signal to a process. After SIGSTOP it waits until the process has stopped, which takes a
/// while on a busy machine.
pub(crate) fn signal(pid: i32, signal: Signal) {
    kill_process(Pid::from_raw(pid).unwrap(), signal).unwrap();
    if signal == Signal::STOP {
        let is_stopped = |status: &str| status.contains("\nState:\tT");
        wait_for("the process to stop", || all_threads(pid, is_stopped));
    }
}

/// Whether the file `status` of every thread of the process meets the condition.
pub(super) fn all_threads(pid: i32, condition: impl Fn(&str) -> bool) -> bool {
    let threads = std::fs::read_dir(format!("/proc/{pid}/task")).unwrap();
    let mut statuses = threads
        .filter_map(|thread| std::fs::read_to_string(thread.unwrap().path().join("status")).ok());
    statuses.all(|status| condition(&status))
}

/// Waits until the condition holds.
pub(crate) fn wait_for(what: &str, condition: impl Fn() -> bool) {
    let start = Instant::now();
    while !condition() {
        let waited = start.elapsed();
        assert!(waited < TIMEOUT, "timeout while waiting for {what}");
        // Most conditions run a program, which would keep a core busy during a long wait.
        std::thread::sleep(
            (waited / 8).clamp(Duration::from_millis(20), Duration::from_millis(200)),
        );
    }
}

/// Like [`wait_for`], but fails at once if the process has ended, because the condition cannot
/// become true any more.
pub(super) fn wait_while_running(process: &Child, what: &str, condition: impl Fn() -> bool) {
    // NOWAIT leaves the exit status for the owner of the process.
    let options = WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
    wait_for(what, || {
        // Check this before the condition, because the process can make the condition true right
        // before its end.
        let status = waitid(WaitId::Pid(Pid::from_child(process)), options).unwrap();
        if condition() {
            return true;
        }
        assert!(status.is_none(), "etcd has ended during the wait for {what}");
        false
    });
}

/// Adds the last lines of a log to the output of a test that is failing.
pub(super) fn print_log_after_failure(log: &Path) {
    const LINES: usize = 20;
    if !std::thread::panicking() {
        return;
    }
    let Ok(bytes) = std::fs::read(log) else {
        return;
    };
    let text = String::from_utf8_lossy(&bytes);
    let lines = Vec::from_iter(text.lines());
    println!("the end of {}:", log.display());
    for line in &lines[lines.len().saturating_sub(LINES)..] {
        println!("  {line}");
    }
}
