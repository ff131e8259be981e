//! Collects one document per interval.

use std::time::Duration;

use etcdtool_client::Result;
use tokio::time::{Instant, sleep};

use super::elections::Elections;
use super::members::Members;
use super::output::TopOutput;
use super::writes::WriteCounter;
use crate::settings::context::Context;

/// The minimum request timeout, so that a short interval does not make members look down.
const MIN_TIMEOUT: Duration = Duration::from_secs(1);

/// What to collect, and how often.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Options {
    pub(super) interval: Duration,
    pub(super) counts_writes: bool,
    /// Number of levels in the prefixes of written keys.
    pub(super) levels: usize,
}

/// Collects the measurements for `top`. On an idle cluster, that costs each member about 7 ms of
/// CPU time per interval.
pub(super) struct Collector<'c> {
    cx: &'c Context,
    members: Members<'c>,
    writes: WriteCounter<'c>,
    /// Start of the last interval; `None` before the first document.
    last: Option<Instant>,
    elections: Elections,
}

impl<'c> Collector<'c> {
    /// Fails if no member can be reached.
    pub(super) async fn start(cx: &'c Context) -> Result<Self> {
        Ok(Self {
            cx,
            members: Members::find(cx).await?,
            writes: WriteCounter::new(cx),
            last: None,
            elections: Elections::default(),
        })
    }

    /// Waits for the end of the interval and returns its document. The first document is returned
    /// at once and has no rates. Cancel-safe.
    pub(super) async fn next(&mut self, options: Options) -> TopOutput {
        if self.last.is_some() && options.counts_writes {
            self.writes.start(self.members.survey());
        } else {
            self.writes.stop();
        }
        let shortest = self.cx.connector().side_timeout(MIN_TIMEOUT);
        let timeout = (options.interval / 2).max(shortest).min(self.cx.command_timeout());
        let last = self.last;
        let members = &mut self.members;
        let collect = async {
            if let Some(last) = last {
                sleep(options.interval.saturating_sub(last.elapsed())).await;
            }
            let now = Instant::now();
            let interval = now.duration_since(last.unwrap_or(now));
            (now, members.observe(interval, timeout).await)
        };
        let (now, seen) = tokio::select! {
            collected = collect => collected,
            never = self.writes.count(options.levels) => never,
        };
        self.last = Some(now);
        self.elections.update(seen.members.as_deref().unwrap_or_default(), now);
        let writes = options.counts_writes.then(|| self.writes.take());
        let mut load = TopOutput::new(&seen, &self.elections, writes);
        for member in &mut load.members {
            self.members.add_usage(member);
        }
        load
    }
}
