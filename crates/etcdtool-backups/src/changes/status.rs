//! The verdict of `backup status` on the changes of a cluster.

use std::collections::HashSet;
use std::time::Duration;

use etcdtool_client::base::go_duration;
use schemars::JsonSchema;
use serde::Serialize;

use super::name::{RECEIVED_LATE, UNCONFIRMED};
use super::{Changes, Period};

const DEFAULT_LAG: Duration = Duration::from_mins(10);
/// Clock skew up to this many seconds is not reported.
const CLOCK_TOLERANCE: u64 = 5;
const STOPPED: &str = "`backup follow` has stopped, and only snapshots are being saved; with --max-lag, this counts as a failure";

/// Why the state of a time is not exact.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Doubt {
    /// The follower received the changes late, so some may be missing from the state.
    Outage,
    /// The follower's clock was set back, so the time has occurred twice.
    Clock,
}

#[derive(Debug)]
pub struct ChangeStatus {
    /// The times that can be restored, the oldest first.
    pub periods: Vec<Period>,
    /// The times whose states are not exact: the first and the last Unix second, and the cause.
    pub inexact: Vec<(i64, i64, Doubt)>,
    /// How far the end of the last period is in the future, if it is. A stopped follower goes
    /// unnoticed for that long.
    pub ahead: Option<Duration>,
    /// Seconds since the end of the last period.
    pub lag: Option<u64>,
    pub max_lag: Duration,
    pub is_ok: bool,
    /// Whether `is_ok` counts for the exit code.
    pub is_required: bool,
    pub warning: Option<String>,
}

/// A range of Unix milliseconds whose states are not exact. Ranges sort by cause, then by time.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct InexactRange {
    doubt: Doubt,
    from: i64,
    to: i64,
}

impl Changes {
    /// Evaluates the changes at Unix second `now`. Returns `None` if there are none and `max_lag`
    /// does not require any.
    ///
    /// Only file names are read, so damage counts only after `backup check` has found it. Times
    /// from a clock that was more than 10 minutes ahead can go unreported once the clock is
    /// corrected and `backup follow` has restarted.
    pub fn status(&self, now: i64, max_lag: Option<Duration>) -> Option<ChangeStatus> {
        if self.is_empty() && max_lag.is_none() {
            return None;
        }

        let is_required = max_lag.is_some() || !self.is_abandoned();
        let periods = self.periods();
        let max_lag = max_lag.unwrap_or(DEFAULT_LAG);
        let end = periods.last().map(|period| period.seconds().1);
        let lag = end.map(|end| u64::try_from(now - end).unwrap_or(0));
        let seconds_ahead = end.and_then(|end| u64::try_from(end - now).ok());

        // A time in the future gives a lag of 0, which would hide a stopped follower. So fail if
        // the time is further ahead than the allowed lag.
        let is_far_ahead = seconds_ahead.is_some_and(|seconds| seconds > max_lag.as_secs() + 1);
        let ahead = seconds_ahead
            .filter(|seconds| is_far_ahead || *seconds > CLOCK_TOLERANCE)
            .map(Duration::from_secs);

        let problem = self.problem();
        let is_recent = !is_far_ahead && lag.is_some_and(|lag| lag <= max_lag.as_secs());
        let is_ok = problem.is_none() && is_recent;
        let warning = if !is_required {
            Some(STOPPED.to_owned())
        } else if problem.is_some() {
            problem
        } else if let Some(ahead) = ahead {
            Some(format!(
                "the newest changes are dated {} in the future, so their age is unknown: check the clocks",
                go_duration(ahead)
            ))
        } else {
            self.loss()
        };

        let inexact = self.inexact_seconds();
        Some(ChangeStatus { periods, inexact, ahead, lag, max_lag, is_ok, is_required, warning })
    }

    /// The value of [`ChangeStatus::inexact`], the oldest first. A range that contains the start of
    /// no second is left out, because `--at` cannot select it.
    fn inexact_seconds(&self) -> Vec<(i64, i64, Doubt)> {
        let mut seconds = Vec::new();
        for range in merge_overlapping(self.inexact_ranges()) {
            let first_second = (range.from + 999) / 1000;
            let last_second = range.to / 1000;
            if first_second <= last_second {
                seconds.push((first_second, last_second, range.doubt));
            }
        }
        seconds.sort_unstable();
        seconds
    }

    /// One range for each file whose time since its parent is not exact. An outage counts only for
    /// files that can be restored.
    ///
    /// A file's name encodes its status in the distance to its parent's time: [`RECEIVED_LATE`]
    /// begins an outage, [`UNCONFIRMED`] continues one, and any other distance is a confirmed time.
    /// The first file with a confirmed time is the last one of the outage.
    fn inexact_ranges(&self) -> Vec<InexactRange> {
        let mut ranges = Vec::new();
        // The indexes of the files after which an outage continues.
        let mut open_outages = HashSet::new();
        for (index, node) in self.nodes.iter().enumerate() {
            let parent = node.parent.and_then(|parent| self.node(parent));
            let parent_time = parent.map_or(0, |parent| parent.file.until);
            let time = node.file.until;
            let distance = time - parent_time;
            let begins_outage = distance == RECEIVED_LATE;
            let is_time_confirmed = !matches!(distance, UNCONFIRMED | RECEIVED_LATE);
            let is_in_outage =
                begins_outage || node.parent.is_some_and(|parent| open_outages.contains(&parent));
            if is_in_outage && !is_time_confirmed {
                open_outages.insert(index);
            }
            let is_restorable = node.base.is_some();
            if time < parent_time {
                ranges.push(InexactRange { doubt: Doubt::Clock, from: time, to: parent_time });
            } else if is_restorable && is_in_outage {
                ranges.push(InexactRange { doubt: Doubt::Outage, from: parent_time, to: time });
            }
        }
        ranges
    }
}

/// Merges the ranges that have the same cause and overlap or touch.
fn merge_overlapping(mut ranges: Vec<InexactRange>) -> Vec<InexactRange> {
    ranges.sort_unstable();
    let mut merged = Vec::<InexactRange>::new();
    for range in ranges {
        match merged.last_mut() {
            Some(last) if last.doubt == range.doubt && range.from <= last.to => {
                last.to = last.to.max(range.to);
            }
            _ => merged.push(range),
        }
    }
    merged
}
