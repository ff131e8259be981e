//! The progress of a search, which can read for a long time without any output.

use etcdtool_client::base::{BAR_DELAY, Progress, Reporter, Unit};
use tokio::time::Instant;

pub(super) struct SearchProgress {
    reporter: Reporter,
    since: Instant,
    total: u64,
    read: u64,
    bar: Option<Progress>,
}

impl SearchProgress {
    pub(super) fn new(reporter: &Reporter) -> Self {
        Self { reporter: reporter.clone(), since: Instant::now(), total: 0, read: 0, bar: None }
    }

    /// Adds the keys of another range to the total.
    pub(super) fn add_range(&mut self, keys: i64) {
        let keys = u64::try_from(keys).unwrap_or_default();
        self.total = self.total.saturating_add(keys);
        self.bar = None;
    }

    pub(super) fn advance(&mut self, keys: u64) {
        self.read += keys;
        if let Some(bar) = &self.bar {
            bar.advance(keys);
        } else if self.read <= self.total && self.since.elapsed() >= BAR_DELAY {
            let total = Some(self.total);
            let bar = self.reporter.progress("searching", total, Unit::Items);
            self.bar.insert(bar).skip(self.read);
        }
    }
}
