//! Handles logs that are not in time order, as after `cat etcd.log*`, which starts with the newest
//! file.
//!
//! The relevant lines are kept and scanned a second time in time order. A clock that was set back
//! looks the same, so any difference between the two scans is reported.
//!
//! Lines without a timestamp keep their position, and so do files that begin within the same
//! second.

use super::entry::Entry;
use super::{LogEvent, LogOutput, Precision};

/// Lines of different threads can be out of order by this number of seconds.
const SLACK: i64 = 1;
/// The maximum number of bytes to keep for sorting. Only the lines that the scan parses are kept,
/// not the whole log.
const MAX_SIZE: usize = 32 << 20;

/// How the order of the lines affects the result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Order {
    /// The lines are in order, or the scans in file order and in time order agree.
    #[default]
    Certain,
    /// A failure or a data loss appears only when the lines are sorted by time.
    FailedByTime,
    /// The file ends with a failure, but lines with later timestamps show a successful start.
    FailedByPosition,
    /// The lines are out of order, and too many to sort.
    TooLong,
}

/// The lines that were read, in parts that begin at each start and wherever the time goes back.
#[derive(Default)]
pub(super) struct Parts {
    /// The time of the first line, and the lines.
    all: Vec<(Option<i64>, Vec<u8>)>,
    size: usize,
    /// The precision of the first timestamp. Timestamps with another precision are ignored, because
    /// they may be in another zone.
    precision: Option<Precision>,
    /// The first time of the last part.
    begin: Option<i64>,
    goes_back: bool,
}

/// The result of sorting the parts of a log.
pub(super) enum Sorted {
    AlreadyInOrder,
    /// The parts are out of order, but were too large to keep.
    TooLong,
    ByTime(Vec<Vec<u8>>),
}

impl Parts {
    pub(super) fn add(&mut self, line: &[u8], entry: &Entry<'_>, event: Option<LogEvent>) {
        let mut time = None;
        // Prefer the collector's time, because systemd's reports have no other.
        let timestamp = entry.collected.or(entry.time.map(|it| (it, entry.precision)));
        if let Some((seconds, precision)) = timestamp {
            let first_precision = *self.precision.get_or_insert(precision);
            if precision == first_precision {
                time = Some(seconds);
            }
        }
        let is_start = event == Some(LogEvent::Start);
        let goes_back = time.zip(self.begin).is_some_and(|(time, begin)| time + SLACK < begin);
        self.goes_back |= goes_back;
        let is_new = time.is_some() && (goes_back || is_start || self.begin.is_none());
        if is_new {
            self.begin = time;
        }
        self.size = self.size.saturating_add(line.len());
        if self.size > MAX_SIZE {
            self.all = Vec::new();
            return;
        }
        if is_new || self.all.is_empty() {
            self.all.push((time, Vec::new()));
        }
        if let Some((_, lines)) = self.all.last_mut() {
            lines.extend_from_slice(line);
            lines.push(b'\n');
        }
    }

    pub(super) fn sorted(mut self) -> Sorted {
        if !self.goes_back {
            return Sorted::AlreadyInOrder;
        }
        if self.all.is_empty() {
            return Sorted::TooLong;
        }
        self.all.sort_by_key(|(time, _)| *time);
        Sorted::ByTime(self.all.into_iter().map(|(_, lines)| lines).collect())
    }
}

impl LogOutput {
    /// Chooses between this scan, made in file order, and `by_time`, made in time order.
    pub(super) fn or_by_time(self, mut by_time: Self) -> Self {
        let has_ended = |log: &Self| log.has_failed() || log.has(LogEvent::Killed);
        let is_other = self.id.is_some() && by_time.id.is_some() && self.id != by_time.id;
        // A failure is resolved only by a later start of the same member that has a result.
        let has_result = has_ended(&by_time) || (by_time.has(LogEvent::Ready) && !is_other);
        // The logs of several members have no common order.
        if self.is_mixed || (has_ended(&self) && !has_result) {
            return self;
        }
        let has_new_loss = by_time.empty_start().is_some() && self.empty_start().is_none();
        by_time.order = match (has_ended(&self), has_ended(&by_time)) {
            (true, false) => Order::FailedByPosition,
            (false, true) => Order::FailedByTime,
            _ if has_new_loss => Order::FailedByTime,
            _ => Order::Certain,
        };
        by_time.lines = self.lines;
        by_time.is_cut = self.is_cut;
        by_time
    }
}
