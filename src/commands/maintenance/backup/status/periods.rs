//! The part of `backup status` about the changes of `backup follow`.

use std::time::Duration;

use schemars::JsonSchema;
use serde::Serialize;

use crate::backups::changes::Period;
use crate::base::{go_duration, time};

/// The changes of a cluster.
#[derive(Debug, Serialize, JsonSchema)]
pub struct SavedChanges {
    /// Whether the lag is at most `--max-lag`.
    pub(super) ok: bool,
    /// Seconds since the end of the last period; null without one.
    pub(super) lag_seconds: Option<u64>,
    /// The periods in which each second can be restored, the oldest first. Between them are gaps.
    periods: Vec<RestorablePeriod>,
    /// The ends of the last period, for the metrics.
    #[serde(skip)]
    pub(super) last_seconds: Option<(i64, i64)>,
    #[serde(skip)]
    max_lag: Duration,
}

/// A time without a gap.
#[derive(Debug, Serialize, JsonSchema)]
struct RestorablePeriod {
    /// The first time for `--at`, in UTC. It is after `to` in a period without a whole second.
    from: String,
    /// The last time for `--at`, in UTC.
    to: String,
    /// The first revision for `backup restore --rev`.
    first_revision: i64,
    /// The last revision.
    last_revision: i64,
}

impl SavedChanges {
    pub(super) fn new(periods: &[Period], max_lag: Duration) -> Self {
        let last_seconds = periods.last().map(Period::seconds);
        let lag_seconds = last_seconds.map(|(_, to)| u64::try_from(time::now() - to).unwrap_or(0));
        let periods = periods.iter().map(|it| RestorablePeriod {
            from: time::date_and_time(it.seconds().0),
            to: time::date_and_time(it.seconds().1),
            first_revision: it.first_revision,
            last_revision: it.last_revision,
        });
        Self {
            ok: lag_seconds.is_some_and(|lag| lag <= max_lag.as_secs()),
            lag_seconds,
            periods: periods.collect(),
            last_seconds,
            max_lag,
        }
    }

    pub(super) fn gaps(&self) -> usize {
        self.periods.len().saturating_sub(1)
    }

    /// A line for each period, and whether it is good news.
    pub(super) fn lines(&self) -> Vec<(String, bool)> {
        let describe = |it: &RestorablePeriod| {
            if it.from > it.to {
                format!("restorable only at revision {}", it.last_revision)
            } else {
                format!("restorable from {} to {}", it.from, it.to)
            }
        };
        let (Some((last, earlier)), Some(lag)) = (self.periods.split_last(), self.lag_seconds)
        else {
            return vec![("the changes have no snapshot".to_owned(), false)];
        };
        let mut line = format!(
            "{}, {} behind",
            describe(last),
            go_duration(Duration::from_secs(lag))
        );
        if !self.ok {
            line += &format!(": more than {}", go_duration(self.max_lag));
        }
        let earlier = earlier
            .iter()
            .map(|it| (format!("{}, then a gap", describe(it)), true));
        earlier.chain([(line, self.ok)]).collect()
    }
}
