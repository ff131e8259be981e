//! Cluster health thresholds. Most come from the alerts in etcd's monitoring mixin.

use std::time::Duration;

/// How bad a value is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    Normal,
    Warning,
    Critical,
}

/// The values at which a measurement becomes a warning or critical.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Threshold {
    pub warning: f64,
    /// Infinite if the measurement alone is never critical.
    pub critical: f64,
}

impl Threshold {
    pub fn severity(self, value: f64) -> Severity {
        if value >= self.critical {
            Severity::Critical
        } else if value >= self.warning {
            Severity::Warning
        } else {
            Severity::Normal
        }
    }
}

const fn threshold(warning: f64, critical: f64) -> Threshold {
    Threshold { warning, critical }
}

/// Size of the database in percent of the quota.
pub const QUOTA_USED_PERCENT: Threshold = threshold(75.0, 85.0);
/// Log entries that a member has not applied. etcd refuses requests from 5000 on.
pub const RAFT_LAG: Threshold = threshold(1000.0, 5000.0);
/// 99th percentile, in seconds.
pub const WAL_FSYNC: Threshold = threshold(0.5, 1.0);
/// In seconds: what etcd recommends for the 99th percentile.
pub const RECOMMENDED_WAL_FSYNC: f64 = 0.01;
/// In seconds: twice what etcd recommends for the 99th percentile.
pub(crate) const WAL_FSYNC_MEAN: Threshold = threshold(0.02, f64::INFINITY);
/// The time that most syncs exceed, in seconds.
pub(crate) const WAL_FSYNC_FLOOR: Threshold = threshold(0.25, f64::INFINITY);
/// Replaces `WAL_FSYNC_FLOOR` for the leader, because every write waits for its disk.
pub(crate) const LEADER_WAL_FSYNC_FLOOR: Threshold = threshold(0.064, f64::INFINITY);
/// 99th percentile, in seconds.
pub const BACKEND_COMMIT: Threshold = threshold(0.25, f64::INFINITY);
/// 99th percentile, in seconds.
pub const PEER_ROUND_TRIP: Threshold = threshold(0.15, f64::INFINITY);
/// Duration of a linearizable read, in seconds.
pub const READ: Threshold = threshold(1.0, f64::INFINITY);
/// Median delay of a member's responses, in seconds.
pub const DELAY: Threshold = threshold(0.01, f64::INFINITY);
/// Failed requests in percent of all.
pub(crate) const FAILED_REQUESTS_PERCENT: Threshold = threshold(1.0, 5.0);
/// Failed proposals per second.
pub(crate) const FAILED_PROPOSALS: Threshold = threshold(5.0, f64::INFINITY);
/// Elections within 15 minutes.
pub const ELECTIONS: Threshold = threshold(4.0, f64::INFINITY);

/// The thresholds that the user can move with `health --threshold`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Limits {
    /// Size of the database in percent of the quota.
    pub space: Threshold,
    /// The time before its expiry from which a certificate is a warning; `None` to derive that time
    /// from the certificate's lifetime.
    pub certificates: Option<Duration>,
    /// Round trip between members, in seconds.
    pub network: Threshold,
    /// Maximum age of the newest backup.
    pub backups: Duration,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            space: QUOTA_USED_PERCENT,
            certificates: None,
            network: PEER_ROUND_TRIP,
            // A day, plus time for the backup itself. `backup status` has the same default.
            backups: Duration::from_hours(26),
        }
    }
}
