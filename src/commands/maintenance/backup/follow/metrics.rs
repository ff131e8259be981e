//! The progress of a follower, for Prometheus.

use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use etcdtool_backups::changes::ChangeFile;
use etcdtool_client::base::MetricsText;
use jiff::Timestamp;

/// The work that is retried after a failure.
#[derive(Clone, Copy)]
pub(super) enum Work {
    Watch,
    Changes,
    Snapshot,
    Retention,
    Check,
}

/// The metric label for each [`Work`] variant, in the same order.
const WORK_LABELS: [&str; 5] = ["watch", "changes", "snapshot", "retention", "check"];

impl fmt::Display for Work {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Watch => "following the cluster",
            Self::Changes => "storing changes",
            Self::Snapshot => "saving a snapshot",
            Self::Retention => "removing old backups",
            Self::Check => "checking the saved changes",
        })
    }
}

#[derive(Default)]
pub(super) struct Progress {
    pub(super) received_revision: i64,
    pub(super) waiting_files: usize,
    pub(super) snapshots: u64,
    failures: [u64; WORK_LABELS.len()],
    gaps: u64,
    /// The last stored change file that can be restored from a snapshot and an unbroken chain of
    /// files.
    restorable: Option<ChangeFile>,
    /// Whether the files after `restorable` cannot be restored.
    is_in_gap: bool,
}

pub(super) struct Metrics {
    started: Instant,
    progress: Mutex<Progress>,
}

impl Progress {
    pub(super) fn add_failure(&mut self, work: Work) {
        if let Some(count) = self.failures.get_mut(work as usize) {
            *count += 1;
        }
    }

    pub(super) fn begin_gap(&mut self) {
        if !self.is_in_gap {
            self.gaps += 1;
            self.is_in_gap = true;
        }
    }

    pub(super) fn add_stored(&mut self, file: ChangeFile) {
        if let Some(last) = self.restorable
            && (last.id, last.last) != (file.parent, file.after)
        {
            self.begin_gap();
        }
        if file.snapshot.is_some() || (self.restorable.is_some() && !self.is_in_gap) {
            self.restorable = Some(file);
            self.is_in_gap = false;
        }
    }
}

impl Metrics {
    pub(super) fn new() -> Self {
        Self { started: Instant::now(), progress: Mutex::default() }
    }

    pub(super) fn progress(&self) -> MutexGuard<'_, Progress> {
        self.progress.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Renders the metrics in Prometheus's text format.
    #[rustfmt::skip]
    pub(super) fn text(&self) -> String {
        let progress = self.progress();
        let lag = match progress.restorable {
            Some(file) => (Timestamp::now().as_millisecond() - file.until).max(0) as f64 / 1000.0,
            None => self.started.elapsed().as_secs_f64(),
        };
        let is_restorable = progress.restorable.is_some() && !progress.is_in_gap;
        let mut text = MetricsText::new("etcdtool_follow_");
        text.single("lag_seconds", "Age of the newest state that can be restored, or of the process if there is none yet.", lag)
            .single("restorable", "Whether the last stored file can be restored from a snapshot and its changes.", u8::from(is_restorable))
            .single("saved_revision", "Last revision that can be restored; 0 before the first snapshot.", progress.restorable.map_or(0, |file| file.last))
            .single("received_revision", "Last revision that the cluster has sent.", progress.received_revision)
            .single("waiting_files", "Number of change files waiting to be stored.", progress.waiting_files)
            .single("snapshots_total", "Number of saved snapshots.", progress.snapshots)
            .single("gaps_total", "Number of gaps since the first snapshot.", progress.gaps)
            .family("failures_total", "Number of failed attempts.");
        for (work, count) in WORK_LABELS.iter().zip(progress.failures) {
            text.sample(&[("work", work)], count);
        }
        text.finish()
    }
}
