//! The metrics of a member, reduced to the numbers that the checks need.

use serde::{Deserialize, Serialize};

use super::work::Work;
use crate::activity::Activity;
use crate::failed_calls::{self, FailedCall};
use crate::links::Links;
use crate::metrics::Sample;

const LEADER_CHANGES: &str = "etcd_server_leader_changes_seen_total";
const IN_USE: &str = "etcd_mvcc_db_total_size_in_use_in_bytes";

/// Values from the last sample, and changes since the first one. A field is `None` if the member
/// lacks the metric; a change is also `None` if there was only one sample.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Metrics {
    /// Unix time at which the process started.
    pub started: Option<f64>,
    /// Number of leader changes since the process started.
    pub leader_changes: Option<f64>,
    /// Number of leader changes between the samples.
    pub recent_leader_changes: Option<f64>,
    /// Number of raft snapshots that it has saved since it started.
    pub raft_snapshots: Option<f64>,
    /// Growth of the space in use, in bytes per second.
    pub growth: Option<f64>,
    /// Lower and upper bound for the member's clock minus the local clock, in seconds.
    pub clock_difference: Option<[f64; 2]>,
    pub activity: Activity,
    #[serde(default)]
    pub work: Option<Work>,
    #[serde(default)]
    pub links: Option<Links>,
    /// The call that has failed most often between the samples.
    #[serde(default)]
    pub most_failed: Option<FailedCall>,
}

impl Metrics {
    pub fn new(first: Option<&Sample>, last: &Sample) -> Self {
        let increase = |name| Some(last.value(name)? - first?.value(name)?);
        let seconds = first.map_or(0.0, |first| last.seconds_since(first));
        let growth = increase(IN_USE).map(|bytes| bytes / seconds);
        Self {
            started: last.value("process_start_time_seconds"),
            leader_changes: last.value(LEADER_CHANGES),
            recent_leader_changes: increase(LEADER_CHANGES),
            raft_snapshots: last.value("etcd_snap_fsync_duration_seconds_count"),
            growth: growth.filter(|growth| growth.is_finite()),
            clock_difference: last.clock_difference(),
            activity: Activity::new(last, first),
            work: first.and_then(|first| Work::new(first, last)),
            links: Links::new(first, last),
            most_failed: first.and_then(|first| failed_calls::most_frequent(first, last)),
        }
    }
}
