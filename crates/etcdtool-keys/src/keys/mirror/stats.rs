//! The progress of a mirror.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    #[default]
    Starting,
    /// Comparing all keys of both clusters.
    Comparing,
    /// Applying each change of the source.
    Following,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct MirrorStats {
    pub phase: Phase,
    pub puts: u64,
    pub deletes: u64,
    /// Whether more keys may have been written: a response was lost, and a comparison found them written.
    pub is_lower_bound: bool,
    pub transactions: u64,
    pub bytes: u64,
    /// The source's last revision that is complete at the destination; 0 during the first copy.
    pub revision: i64,
    pub source_revision: i64,
    /// The number of comparisons of both clusters.
    pub comparisons: u64,
    pub destination_reconnects: u64,
    /// When the oldest change arrived that is not written yet.
    pub behind_since: Option<Instant>,
}

impl MirrorStats {
    /// The number of revisions and the time that the mirror is behind the source.
    pub fn lag(&self) -> (i64, Duration) {
        match self.behind_since {
            Some(since) => {
                let revisions = self.source_revision - self.revision;
                (revisions.max(0), since.elapsed())
            }
            None => Default::default(),
        }
    }
}

/// Statistics that are read while the mirror runs.
#[derive(Debug, Default)]
pub struct SharedStats {
    stats: Mutex<MirrorStats>,
    /// Counted by the watcher.
    pub(super) source_reconnects: Arc<AtomicU64>,
    pub(super) has_warned_of_leases: AtomicBool,
}

impl SharedStats {
    pub fn get(&self) -> MirrorStats {
        *self.stats.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn update(&self, change: impl FnOnce(&mut MirrorStats)) {
        change(&mut self.stats.lock().unwrap_or_else(PoisonError::into_inner));
    }

    pub(super) fn see_source(&self, revision: i64) {
        self.update(|stats| stats.source_revision = stats.source_revision.max(revision));
    }

    /// Returns the statistics in Prometheus's text format.
    pub fn metrics(&self) -> String {
        let MirrorStats {
            phase,
            puts,
            deletes,
            transactions,
            bytes,
            revision,
            source_revision,
            comparisons,
            destination_reconnects,
            ..
        } = self.get();
        let (lag_revisions, lag_time) = self.get().lag();
        let lag_seconds = lag_time.as_secs_f64();
        let source_reconnects = self.source_reconnects.load(Relaxed);
        let is_in = |expected| u8::from(phase == expected);
        let starting = is_in(Phase::Starting);
        let comparing = is_in(Phase::Comparing);
        let following = is_in(Phase::Following);
        format!(
            r#"# HELP etcdtool_mirror_keys_total Number of keys changed at the destination.
# TYPE etcdtool_mirror_keys_total counter
etcdtool_mirror_keys_total{{change="put"}} {puts}
etcdtool_mirror_keys_total{{change="delete"}} {deletes}
# HELP etcdtool_mirror_transactions_total Number of transactions at the destination.
# TYPE etcdtool_mirror_transactions_total counter
etcdtool_mirror_transactions_total {transactions}
# HELP etcdtool_mirror_bytes_total Bytes of the changed keys and values.
# TYPE etcdtool_mirror_bytes_total counter
etcdtool_mirror_bytes_total {bytes}
# HELP etcdtool_mirror_source_revision Last known revision of the source.
# TYPE etcdtool_mirror_source_revision gauge
etcdtool_mirror_source_revision {source_revision}
# HELP etcdtool_mirror_applied_revision Last source revision that is complete at the destination; 0 before the first copy.
# TYPE etcdtool_mirror_applied_revision gauge
etcdtool_mirror_applied_revision {revision}
# HELP etcdtool_mirror_lag_revisions Number of revisions that are still to be applied.
# TYPE etcdtool_mirror_lag_revisions gauge
etcdtool_mirror_lag_revisions {lag_revisions}
# HELP etcdtool_mirror_lag_seconds Age of the oldest change that is still to be applied.
# TYPE etcdtool_mirror_lag_seconds gauge
etcdtool_mirror_lag_seconds {lag_seconds}
# HELP etcdtool_mirror_resyncs_total Number of comparisons of all keys.
# TYPE etcdtool_mirror_resyncs_total counter
etcdtool_mirror_resyncs_total {comparisons}
# HELP etcdtool_mirror_reconnects_total Number of reconnects after a cluster was unreachable.
# TYPE etcdtool_mirror_reconnects_total counter
etcdtool_mirror_reconnects_total{{side="source"}} {source_reconnects}
etcdtool_mirror_reconnects_total{{side="destination"}} {destination_reconnects}
# HELP etcdtool_mirror_phase 1 for the current phase.
# TYPE etcdtool_mirror_phase gauge
etcdtool_mirror_phase{{phase="starting"}} {starting}
etcdtool_mirror_phase{{phase="comparing"}} {comparing}
etcdtool_mirror_phase{{phase="following"}} {following}
"#
        )
    }
}
