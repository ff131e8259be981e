//! The verdict of `backup status` on the changes of a cluster.

use std::time::Duration;

use etcdtool_client::base::go_duration;
use schemars::JsonSchema;
use serde::Serialize;

use super::name::{RECEIVED_LATE, UNCONFIRMED};
use super::{Changes, Period};

const DEFAULT_LAG: Duration = Duration::from_secs(600);
/// Clock skew up to this many seconds is not reported.
const CLOCK_TOLERANCE: u64 = 5;
const STOPPED: &str =
    "`backup follow` has stopped, and only snapshots are saved; with --max-lag, that is a failure";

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
        let is_far_ahead = seconds_ahead > Some(max_lag.as_secs() + 1);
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
                "the time of the newest changes is {} in the future, so their age is unknown: check the clocks",
                go_duration(ahead)
            ))
        } else {
            self.loss()
        };
        let inexact = self.inexact_seconds();
        Some(ChangeStatus { periods, inexact, ahead, lag, max_lag, is_ok, is_required, warning })
    }

    fn inexact_seconds(&self) -> Vec<(i64, i64, Doubt)> {
        let mut times = Vec::new();
        // For each file, whether late revisions have arrived since the last confirmed time.
        let mut in_outage = Vec::with_capacity(self.nodes.len());
        for node in &self.nodes {
            let parent = node.parent.and_then(|parent| self.node(parent));
            let from = parent.map_or(0, |parent| parent.file.until);
            let to = node.file.until;
            let is_parent_in_outage =
                node.parent.and_then(|parent| in_outage.get(parent)) == Some(&true);
            let is_late = to - from == RECEIVED_LATE || is_parent_in_outage;
            in_outage.push(is_late && matches!(to - from, UNCONFIRMED | RECEIVED_LATE));
            if to < from {
                times.push((Doubt::Clock, to, from));
            } else if node.base.is_some() && is_late {
                times.push((Doubt::Outage, from, to));
            }
        }
        times.sort_unstable();
        times.dedup_by(|(next_doubt, next_from, next_to), (doubt, _, to)| {
            let is_joined = next_doubt == doubt && next_from <= to;
            if is_joined {
                *to = (*to).max(*next_to);
            }
            is_joined
        });
        let mut seconds: Vec<_> = times
            .into_iter()
            .map(|(doubt, from, to)| ((from + 999) / 1000, to / 1000, doubt))
            .filter(|(from, to, _)| from <= to)
            .collect();
        seconds.sort_unstable();
        seconds
    }
}
