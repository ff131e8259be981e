//! The stack that Go prints after a crash.

use super::entry::{Entry, Origin, has_any};
use super::events::LogEvent;

const MAX_LINES: usize = 60;
/// The functions that parse the write-ahead log.
const WAL_READERS: [&str; 4] = [").ReadAll(", "ecoder).", "wal.ValidSnap", "walpb."];

/// A crash whose stack is being read.
#[derive(Debug)]
pub(super) struct Crash {
    /// The crash's first line.
    pub text: String,
    lines: usize,
    goroutines: usize,
}

impl Crash {
    pub(super) fn of(entry: &Entry<'_>) -> Option<Self> {
        entry.is_crash().then(|| Self { text: entry.message.clone(), lines: 0, goroutines: 0 })
    }

    /// Whether the next line can belong to the goroutine that has crashed.
    pub(super) fn is_open(&self) -> bool {
        self.lines < MAX_LINES && self.goroutines < 2
    }

    /// Reads the next stack line. Classifies the crash once the stack reaches a function of etcd or
    /// bbolt.
    pub(super) fn read(&mut self, entry: &Entry<'_>, is_ready: bool) -> Option<LogEvent> {
        let line = entry.message.as_str();
        self.lines += 1;
        self.goroutines += usize::from(line.contains("goroutine ") && line.ends_with("]:"));
        if matches!(entry.origin, Origin::Package | Origin::Form) {
            self.lines = MAX_LINES;
        }
        let is_function = line.ends_with(')') && self.goroutines == 1 && self.is_open();
        if !is_function || !has_any(line, &["go.etcd.io/", "coreos/etcd/", "bolt."]) {
            return None;
        }
        // Blame the files for a runtime error only during startup, because a running member can
        // also crash from a bug.
        let is_bad_read = self.text.ends_with("fatal error: fault")
            || (!is_ready
                && self.text.contains("runtime error")
                && !self.text.contains("nil pointer"));
        Some(if is_bad_read && has_any(line, &["bolt.", "bolt/"]) {
            LogEvent::DatabaseCorrupt
        } else if is_bad_read && has_any(line, &WAL_READERS) {
            LogEvent::WalCorrupt
        } else {
            LogEvent::Fatal
        })
    }
}
