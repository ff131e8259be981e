//! The progress of a mirror.

use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use etcdtool_client::base::MetricsText;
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
    /// Whether the counts may be too low, because a response was lost and a comparison later found
    /// the keys written.
    pub is_lower_bound: bool,
    /// Whether a write got no response, and the checkpoint key has not been written since. Until
    /// then, that write can still be applied.
    pub has_unfenced_write: bool,
    pub transactions: u64,
    pub bytes: u64,
    /// The last source revision fully applied at the destination; 0 during the first copy.
    pub revision: i64,
    pub source_revision: i64,
    /// The number of comparisons of both clusters.
    pub comparisons: u64,
    /// The number of keys that only the destination had after the last comparison.
    pub extra: Option<u64>,
    /// Whether more such keys than before have remained after a compaction of the source.
    pub may_have_missed_deletions: bool,
    pub destination_reconnects: u64,
    /// When the oldest unwritten change arrived.
    pub behind_since: Option<Instant>,
}

impl MirrorStats {
    /// How far the mirror is behind the source, in revisions and in time.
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
    #[rustfmt::skip]
    pub fn metrics(&self) -> String {
        let stats = self.get();
        let (lag_revisions, lag_time) = stats.lag();
        let mut text = MetricsText::new("etcdtool_mirror_");
        text.family("keys_total", "Number of keys changed at the destination.")
            .sample(&[("change", "put")], stats.puts)
            .sample(&[("change", "delete")], stats.deletes)
            .single("transactions_total", "Number of transactions at the destination.", stats.transactions)
            .single("bytes_total", "Bytes of the changed keys and values.", stats.bytes)
            .single("source_revision", "Last known revision of the source.", stats.source_revision)
            .single("applied_revision", "Last source revision that is complete at the destination; 0 before the first copy.", stats.revision)
            .single("lag_revisions", "Number of revisions that are still to be applied.", lag_revisions)
            .single("lag_seconds", "Age of the oldest change that is still to be applied.", lag_time.as_secs_f64())
            .single("resyncs_total", "Number of comparisons of all keys.", stats.comparisons)
            .single("deletions_missed", "1 if the destination may still have keys that the source deleted before a compaction.", u8::from(stats.may_have_missed_deletions))
            .family("reconnects_total", "Number of reconnects after a cluster was unreachable.")
            .sample(&[("side", "source")], self.source_reconnects.load(Relaxed))
            .sample(&[("side", "destination")], stats.destination_reconnects)
            .family("phase", "1 for the current phase.");
        for (name, phase) in [("starting", Phase::Starting), ("comparing", Phase::Comparing), ("following", Phase::Following)] {
            text.sample(&[("phase", name)], u8::from(stats.phase == phase));
        }
        text.finish()
    }
}
