//! The part of `backup status` about the changes of `backup follow`.

use std::time::Duration;

use etcdtool_backups::changes::{ChangeStatus, Doubt, Period};
use etcdtool_client::base::{counted, go_duration, time};
use schemars::JsonSchema;
use serde::Serialize;

const MAX_NOTES: usize = 3;

/// The changes of a cluster.
#[derive(Debug, Serialize, JsonSchema)]
pub struct SavedChanges {
    /// Whether the lag is at most `--max-lag`, and the newest changes can be restored.
    pub(super) ok: bool,
    /// Seconds since the end of the last period; null without one.
    pub(super) lag_seconds: Option<u64>,
    /// The periods in which each second can be restored, the oldest first. Between them are gaps.
    periods: Vec<RestorablePeriod>,
    /// The times for which `--at` may return the state of a different time, with a warning.
    inexact: Vec<InexactTime>,
    #[serde(skip)]
    ahead: Option<Duration>,
    /// The ends of the last period, for the metrics.
    #[serde(skip)]
    pub(super) last_seconds: Option<(i64, i64)>,
    #[serde(skip)]
    max_lag: Duration,
    /// Whether `ok` counts for the exit code.
    #[serde(skip)]
    pub(super) is_required: bool,
}

/// A period without gaps.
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

/// A period for which `--at` is not exact.
#[derive(Debug, Serialize, JsonSchema)]
struct InexactTime {
    /// The first second, in UTC.
    from: String,
    /// The last second, in UTC.
    to: String,
    /// The cause.
    reason: Doubt,
}

impl From<ChangeStatus> for SavedChanges {
    fn from(status: ChangeStatus) -> Self {
        let periods = status.periods.iter().map(|period| RestorablePeriod {
            from: time::date_and_time(period.seconds().0),
            to: time::date_and_time(period.seconds().1),
            first_revision: period.first_revision,
            last_revision: period.last_revision,
        });
        let inexact = status.inexact.iter().map(|&(from, to, reason)| InexactTime {
            from: time::date_and_time(from),
            to: time::date_and_time(to),
            reason,
        });
        Self {
            inexact: inexact.collect(),
            ahead: status.ahead,
            ok: status.is_ok,
            lag_seconds: status.lag,
            periods: periods.collect(),
            last_seconds: status.periods.last().map(Period::seconds),
            max_lag: status.max_lag,
            is_required: status.is_required,
        }
    }
}

impl SavedChanges {
    pub(super) fn gaps(&self) -> usize {
        self.periods.len().saturating_sub(1)
    }

    /// A line for each of the last inexact times.
    pub(super) fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        let earlier = self.inexact.len().saturating_sub(MAX_NOTES);
        if earlier > 0 {
            let times = counted(earlier, "earlier time is", "earlier times are");
            notes.push(format!("{times} not exact; -o json lists them all"));
        }
        for InexactTime { from, to, reason } in self.inexact.iter().skip(earlier) {
            let reason = match reason {
                Doubt::Outage => "`backup follow` had an outage",
                Doubt::Clock => "the clock of `backup follow` was set back",
            };
            notes.push(format!("--at is not exact from {from} to {to}: {reason}"));
        }
        notes
    }

    /// A line for each period, and whether it reports success.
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
            return vec![("no changes can be restored".to_owned(), false)];
        };
        let mut line = match self.ahead {
            Some(ahead) => format!("{}, {} in the future", describe(last), go_duration(ahead)),
            None => format!("{}, {} behind", describe(last), go_duration(Duration::from_secs(lag))),
        };
        if lag > self.max_lag.as_secs() {
            line += &format!(": more than {}", go_duration(self.max_lag));
        } else if !self.ok && self.ahead.is_none() {
            line += ": newer changes cannot be restored";
        }
        earlier
            .iter()
            .map(|it| (format!("{}, then a gap", describe(it)), true))
            .chain([(line, self.ok)])
            .collect()
    }
}
