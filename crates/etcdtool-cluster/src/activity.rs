//! What a member did between two samples of its metrics.

use serde::{Deserialize, Serialize};

use crate::failed_calls::{REQUESTS, is_failure, is_request};
use crate::metrics::Sample;

pub(super) const WAL_FSYNC: &str = "etcd_disk_wal_fsync_duration_seconds";
/// The gauge that is 1 while a member defragments.
pub(super) const DEFRAG_IN_FLIGHT: &str = "etcd_disk_defrag_inflight";
/// Minimum number of syncs for a mean, so that a single slow sync does not dominate it.
const MIN_SYNCS: f64 = 5.0;

/// A member's latencies and request rates between two samples. Percentiles are in seconds. A value
/// is `None` if the member lacks the metric, has restarted, or recorded no event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Activity {
    pub wal_fsync_p99: Option<f64>,
    /// Mean sync time. Also `None` if there were fewer than five syncs.
    #[serde(default)]
    pub wal_fsync_mean: Option<f64>,
    /// A time that at least two, and more than half, of the syncs have exceeded.
    #[serde(default)]
    pub wal_fsync_floor: Option<f64>,
    /// Mean sync time, limited to the histogram's bucket above `wal_fsync_floor`. A single slow
    /// sync cannot dominate it, so it needs only two syncs. A slow disk completes few more.
    #[serde(default)]
    pub wal_fsync_typical: Option<f64>,
    pub backend_commit_p99: Option<f64>,
    /// The member measures round trips only every 30 seconds.
    pub peer_round_trip_p99: Option<f64>,
    pub requests_per_second: Option<f64>,
    pub failed_requests_per_second: Option<f64>,
    pub failed_proposals_per_second: Option<f64>,
    pub watchers: Option<f64>,
    /// Maximum size of the database in bytes.
    pub quota: Option<f64>,
}

impl Activity {
    /// Computes the activity since `earlier`. Without an earlier sample, only the gauges are set.
    pub fn new(sample: &Sample, earlier: Option<&Sample>) -> Self {
        let p99 = |name| sample.p99_since(earlier?, name);
        let mean = |min_count| sample.mean_since(earlier?, WAL_FSYNC, min_count);
        let bucket = earlier.and_then(|it| sample.majority_bucket_since(it, WAL_FSYNC));
        Self {
            wal_fsync_p99: p99(WAL_FSYNC),
            wal_fsync_mean: mean(MIN_SYNCS),
            wal_fsync_floor: bucket.map(|[from, _]| from),
            wal_fsync_typical: bucket.and_then(|[from, to]| Some(mean(1.0)?.max(from).min(to))),
            backend_commit_p99: p99("etcd_disk_backend_commit_duration_seconds"),
            peer_round_trip_p99: p99("etcd_network_peer_round_trip_time_seconds"),
            requests_per_second: earlier
                .and_then(|earlier| sample.rate_since_where(earlier, REQUESTS, is_request)),
            failed_requests_per_second: earlier
                .and_then(|earlier| sample.rate_since_where(earlier, REQUESTS, is_failure)),
            failed_proposals_per_second: earlier.and_then(|earlier| {
                sample.rate_since(earlier, "etcd_server_proposals_failed_total")
            }),
            watchers: sample.value("etcd_debugging_mvcc_watcher_total"),
            quota: sample.value("etcd_server_quota_backend_bytes"),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::{Duration, Instant};

    use super::*;

    fn sample(start: Instant, seconds: u64, calls: [u64; 3]) -> Sample {
        let [good, failed, streams] = calls;
        let text = format!(
            "grpc_server_handled_total{{grpc_code=\"OK\",grpc_type=\"unary\"}} {good}\n\
             grpc_server_handled_total{{grpc_code=\"Unavailable\",grpc_type=\"unary\"}} {failed}\n\
             grpc_server_handled_total{{grpc_code=\"Unavailable\",grpc_type=\"bidi_stream\"}} {streams}\n\
             etcd_debugging_mvcc_watcher_total 7\n"
        );
        Sample::new(text, start + Duration::from_secs(seconds))
    }

    #[test]
    fn ended_streams_are_neither_requests_nor_failures() {
        let start = Instant::now();
        let (before, after) = (sample(start, 0, [10, 0, 5]), sample(start, 2, [30, 4, 50]));
        let activity = Activity::new(&after, Some(&before));
        assert_eq!(activity.requests_per_second, Some(12.0));
        assert_eq!(activity.failed_requests_per_second, Some(2.0));
        assert_eq!(activity.wal_fsync_p99, None);
        let first = Activity::new(&after, None);
        assert_eq!((first.requests_per_second, first.watchers), (None, Some(7.0)));
    }
}
