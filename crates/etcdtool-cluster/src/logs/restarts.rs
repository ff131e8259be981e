//! Counts earlier runs that were stopped or killed from outside.

use super::{LogEvent, LogOutput, RETRY, Tally};

/// The latest series of short runs without an error of their own.
#[derive(Debug, Default)]
pub struct Restarts {
    /// Counts the runs. Its time is the time of the last run's last line.
    pub tally: Tally,
    /// The number of runs that have logged a signal. SIGKILL leaves no line.
    pub signals: u64,
    /// The last report about a lack of memory.
    pub no_memory: Option<Tally>,
}

impl Restarts {
    /// Adds the run that `log` has read, before the next one begins.
    pub(super) fn add(&mut self, log: &LogOutput) {
        let has_run = log.id.is_some() || log.has(LogEvent::Ready) || log.has(LogEvent::Stop);
        let no_memory = log.get(LogEvent::NoMemory);
        if log.has_failed() && no_memory.is_none() {
            *self = Self::default();
        } else if (has_run || no_memory.is_some()) && !log.is_of_copy() {
            if self.tally.is_older(RETRY, log.end) {
                *self = Self::default();
            }
            self.tally.add(log.end, 0.0, "");
            self.signals += u64::from(log.has(LogEvent::Stop));
            self.no_memory = no_memory.cloned().or(self.no_memory.take());
        }
    }
}
