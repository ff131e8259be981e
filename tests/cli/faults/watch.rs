//! A running `watch`.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader};
use std::process::{Child, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, TryRecvError, channel};
use std::time::Duration;

use crate::support::Program;

/// Longer than any event takes.
const PATIENCE: Duration = Duration::from_mins(1);

/// A running program whose lines are read as they arrive; killed when dropped.
pub(super) struct Watch {
    child: Child,
    lines: Receiver<String>,
    line_count: Arc<AtomicUsize>,
}

impl Watch {
    pub(super) fn start(program: Program) -> Self {
        let mut command = program.command();
        let piped = command.stdin(Stdio::null()).stdout(Stdio::piped());
        let mut child = piped.spawn().unwrap();
        let stdout = BufReader::new(child.stdout.take().unwrap());
        let (sender, lines) = channel();
        let line_count = Arc::new(AtomicUsize::new(0));
        let count = Arc::clone(&line_count);
        std::thread::spawn(move || {
            for line in stdout.lines().map_while(Result::ok) {
                count.fetch_add(1, Ordering::SeqCst);
                let _ = sender.send(line);
            }
        });
        Self { child, lines, line_count }
    }

    /// Fails the test unless these are the next lines.
    pub(super) fn expect(&self, lines: &[&str]) {
        for expected in lines {
            let line = self.lines.recv_timeout(PATIENCE);
            assert_eq!(line.as_deref(), Ok(*expected));
        }
    }

    pub(super) fn pid(&self) -> i32 {
        self.child.id() as i32
    }

    /// The number of lines so far.
    pub(super) fn line_count(&self) -> usize {
        self.line_count.load(Ordering::SeqCst)
    }

    /// Compares the events up to the last key with the keys; returns a summary.
    pub(super) fn check(&self, keys: &[String]) -> String {
        let mut events = Vec::new();
        while events.last() != keys.last() {
            let line = self.lines.recv_timeout(PATIENCE);
            let line = line.unwrap_or_else(|_| panic!("no more after {:?}", events.last()));
            if line.contains('/') {
                events.push(line);
            }
        }
        // The value of the last key.
        self.expect(&["v"]);
        let once: BTreeSet<_> = events.iter().collect();
        let lost = keys.iter().filter(|key| !once.contains(key)).count();
        let duplicates = events.len() - once.len();
        let text = format!("{} events: {lost} lost, {duplicates} duplicates\n", events.len());
        assert_eq!((lost, duplicates), (0, 0), "{text}");
        assert_eq!(events, keys, "not in order");
        self.expect_nothing();
        text
    }

    /// Fails the test if there was another line.
    pub(super) fn expect_nothing(&self) {
        assert_eq!(self.lines.try_recv(), Err(TryRecvError::Empty));
    }

    /// Waits for the end; returns the exit code.
    pub(super) fn code(mut self) -> i32 {
        let more = self.lines.recv_timeout(PATIENCE);
        assert_eq!(more, Err(RecvTimeoutError::Disconnected));
        self.child.wait().unwrap().code().unwrap()
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
