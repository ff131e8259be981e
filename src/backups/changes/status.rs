//! The verdict of `backup status` on the changes of a cluster.

use std::time::Duration;

use super::{Changes, Period};

const DEFAULT_LAG: Duration = Duration::from_secs(600);

#[derive(Debug)]
pub struct ChangeStatus {
    /// The times that can be restored, the oldest first.
    pub periods: Vec<Period>,
    /// Seconds since the end of the last period.
    pub lag: Option<u64>,
    pub max_lag: Duration,
    pub is_ok: bool,
    /// Whether `is_ok` counts for the exit code.
    pub is_required: bool,
    pub warning: Option<String>,
}

impl Changes {
    /// None without changes, unless `max_lag` demands them. `now` is a Unix second.
    pub fn status(&self, now: i64, max_lag: Option<Duration>) -> Option<ChangeStatus> {
        if self.is_empty() && max_lag.is_none() {
            return None;
        }
        let is_required = max_lag.is_some() || !self.is_abandoned();
        let (periods, max_lag) = (self.periods(), max_lag.unwrap_or(DEFAULT_LAG));
        let end = periods.last().map(|period| period.seconds().1);
        let lag = end.map(|end| u64::try_from(now - end).unwrap_or(0));
        let problem = self.problem();
        let stopped = "`backup follow` has stopped, and only snapshots are saved; with --max-lag, that is a failure";
        Some(ChangeStatus {
            periods,
            lag,
            max_lag,
            is_ok: problem.is_none() && lag.is_some_and(|lag| lag <= max_lag.as_secs()),
            is_required,
            warning: (!is_required).then(|| stopped.to_owned()).or(problem),
        })
    }
}
