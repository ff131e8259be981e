//! `--debounce`: collects the events for one run of the command.

use std::time::{Duration, Instant};

use etcdtool_client::watch::WatchNumber;
use prost::Message as _;

use super::output::WatchOutput;

/// Steady writes delay the command by at most this many quiet periods.
const MAX_PERIODS: u32 = 10;
/// Once the collected messages reach this many bytes, the command runs at once.
const MAX_SIZE: usize = 8 << 20;

/// A message that was shown. It counts as delivered once the command has run for it.
pub(super) struct Shown {
    pub(super) watch: WatchNumber,
    pub(super) output: WatchOutput,
    pub(super) next_revision: i64,
}

pub(super) struct Burst {
    quiet: Duration,
    /// The collected messages. Those without events are queued too, so that they do not move a
    /// cursor past pending events.
    messages: Vec<Shown>,
    size: usize,
    /// When the first and the last event arrived.
    times: Option<(Instant, Instant)>,
}

impl Burst {
    pub(super) fn new(quiet: Duration) -> Self {
        Self { quiet, messages: Vec::new(), size: 0, times: None }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.messages.is_empty()
    }

    pub(super) fn is_full(&self) -> bool {
        self.size >= MAX_SIZE
    }

    pub(super) fn add(&mut self, shown: Shown) {
        let response = &shown.output.response;
        if !response.events.is_empty() {
            let now = Instant::now();
            let first = self.times.map_or(now, |(first, _)| first);
            self.times = Some((first, now));
        }
        self.size +=
            size_of::<Shown>() + size_of_val(response.events.as_slice()) + response.encoded_len();
        self.messages.push(shown);
    }

    /// The time until the command is due; `None` without events.
    pub(super) fn time_left(&self) -> Option<Duration> {
        let (first, last) = self.times?;
        if self.is_full() {
            return Some(Duration::ZERO);
        }
        let longest = self.quiet.saturating_mul(MAX_PERIODS);
        let until_quiet = self.quiet.saturating_sub(last.elapsed());
        Some(until_quiet.min(longest.saturating_sub(first.elapsed())))
    }

    pub(super) fn take(&mut self) -> Vec<Shown> {
        std::mem::replace(self, Self::new(self.quiet)).messages
    }
}
