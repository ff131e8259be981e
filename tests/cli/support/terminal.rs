//! A program on a pseudo-terminal.

use std::fs::File;
use std::io::{Read, Write};
use std::process::Child;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

use rustix::fs::{Mode, OFlags};
use rustix::process::{Pid, Signal, kill_process};
use rustix::pty::{OpenptFlags, openpt, ptsname, unlockpt};
use rustix::termios::{LocalModes, OptionalActions, tcgetattr, tcgetpgrp, tcsetattr};

use super::process::TIMEOUT;
use super::program::{Program, code};
use super::wait_for;

/// A program whose standard streams are a terminal without echo.
pub(crate) struct Terminal {
    child: Child,
    master: File,
    output: Receiver<Vec<u8>>,
    /// Output that was received, but not yet returned.
    unread: Vec<u8>,
}

impl Terminal {
    pub(crate) fn start(program: Program) -> Self {
        let (master, child) = spawn(program);
        // A real terminal reads all the time, so that the program never waits for it.
        let (sender, output) = channel();
        let mut reader = master.try_clone().unwrap();
        std::thread::spawn(move || {
            let mut buffer = [0; 4096];
            while let Ok(size @ 1..) = reader.read(&mut buffer)
                && sender.send(buffer[..size].to_vec()).is_ok()
            {}
        });
        Self { child, master, output, unread: Vec::new() }
    }

    /// Closes the terminal once the program has printed the text. Returns the exit code.
    pub(crate) fn hang_up_after(program: Program, text: &str) -> i32 {
        let (mut master, mut child) = spawn(program);
        let mut output = Vec::new();
        while !output.ends_with(text.as_bytes()) {
            let mut byte = [0];
            master.read_exact(&mut byte).unwrap();
            output.extend(byte);
        }

        drop(master);
        code(child.wait().unwrap())
    }

    /// Waits for the text; returns the output before it.
    pub(crate) fn wait_for(&mut self, text: &str) -> String {
        let end = Instant::now() + TIMEOUT;
        loop {
            if let Some(start) = memchr::memmem::find(&self.unread, text.as_bytes()) {
                let before = String::from_utf8_lossy(&self.unread[..start]).into_owned();
                self.unread.drain(..start + text.len());
                return before;
            }
            if let Err(error) = self.receive(end) {
                panic!("{error}: no {text:?} in {:?}", self.take_text());
            }
        }
    }

    fn receive(&mut self, end: Instant) -> Result<(), RecvTimeoutError> {
        let left = end.checked_duration_since(Instant::now());
        let left = left.ok_or(RecvTimeoutError::Timeout)?;
        self.unread.extend(self.output.recv_timeout(left)?);
        Ok(())
    }

    /// Waits until a program [`with_echo`](Program::with_echo) hides the input. etcdctl prints the
    /// prompt for a password before that, and before it handles Ctrl-C.
    pub(crate) fn wait_for_hidden_input(&self) {
        wait_for("a terminal without echo", || {
            let modes = tcgetattr(&self.master).unwrap().local_modes;
            !modes.contains(LocalModes::ECHO)
        });
    }

    /// For the modes and the size of the terminal.
    pub(crate) fn file(&self) -> &File {
        &self.master
    }

    /// The process group in the foreground.
    pub(crate) fn foreground(&self) -> Pid {
        tcgetpgrp(&self.master).unwrap()
    }

    /// The output that there is already.
    pub(crate) fn take_output(&mut self) -> Vec<u8> {
        self.unread.extend(self.output.try_iter().flatten());
        std::mem::take(&mut self.unread)
    }

    fn take_text(&mut self) -> String {
        String::from_utf8_lossy(&self.take_output()).into_owned()
    }

    pub(crate) fn type_text(&mut self, text: &str) {
        self.master.write_all(text.as_bytes()).unwrap();
    }

    pub(crate) fn type_line(&mut self, line: &str) {
        self.type_text(&format!("{line}\n"));
    }

    pub(crate) fn press_control(&mut self, key: char) {
        self.master.write_all(&[key as u8 & 0x1F]).unwrap();
    }

    /// Waits for the program's end; returns the remaining output and the exit code as a shell
    /// reports it.
    pub(crate) fn end(mut self) -> (String, i32) {
        let end = Instant::now() + TIMEOUT;
        while self.receive(end).is_ok() {}
        let rest = self.take_text();
        assert!(Instant::now() < end, "the program does not end: {rest:?}");
        (rest, code(self.child.wait().unwrap()))
    }
}

impl Drop for Terminal {
    /// After SIGKILL alone, a playground would not remove its files.
    fn drop(&mut self) {
        let end = Instant::now() + TIMEOUT;
        while let Ok(None) = self.child.try_wait() {
            let is_late = Instant::now() > end;
            let signal = if is_late { Signal::KILL } else { Signal::TERM };
            let _ = kill_process(Pid::from_child(&self.child), signal);
            std::thread::sleep(Duration::from_millis(100));
        }
    }
}

/// Starts the program on a new terminal, whose other side it returns.
fn spawn(program: Program) -> (File, Child) {
    let (master, slave) = open();
    let child = (program.started_by(&["setsid", "--ctty"]).command())
        .stdin(slave.try_clone().unwrap())
        .stdout(slave.try_clone().unwrap())
        .stderr(slave)
        .spawn()
        .unwrap();
    (master, child)
}

/// Opens both sides of a new terminal. The programs of other tests inherit neither.
fn open() -> (File, File) {
    let master = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC).unwrap();
    unlockpt(&master).unwrap();
    let flags = OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC;
    let slave = rustix::fs::open(ptsname(&master, []).unwrap(), flags, Mode::empty()).unwrap();
    let mut modes = tcgetattr(&slave).unwrap();
    modes.local_modes.remove(LocalModes::ECHO);
    tcsetattr(&slave, OptionalActions::Now, &modes).unwrap();
    (master.into(), slave.into())
}
