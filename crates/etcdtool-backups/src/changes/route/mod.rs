//! The state at a time or a revision: a snapshot with the changes that follow it.

mod search;

use etcdtool_client::Error;
use etcdtool_client::base::counted;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::time::date_and_time;

use super::content::ReceivedRevision;
use super::{ChangeFile, ChangeFolder};
use crate::catalog::{Backup, BackupName};

/// The state that is asked for; the latest one by default.
#[derive(Clone, Copy, Debug, Default)]
pub struct RouteTarget {
    /// The state at the start of this Unix second.
    pub at: Option<i64>,
    /// The backup whose name was given as `at`. If it is good, it is restored without changes.
    pub backup: Option<BackupName>,
    pub revision: Option<i64>,
    /// The database must have all changes after this revision, with their previous values.
    pub since: Option<i64>,
    /// The ID of the last file, which selects among timelines and followers.
    pub file: Option<u64>,
}

/// A snapshot, and the files that lead from there to a target.
pub struct Route {
    pub(super) folder: ChangeFolder,
    pub base: Backup,
    pub(super) files: Vec<ChangeFile>,
    pub end: ChangeFile,
    target: RouteTarget,
    /// The last revision before the clock was set back. Times up to this revision cannot be
    /// compared with the target's time.
    last_before_clock_reset: i64,
    /// A fallback route from the snapshot before `base`, used if `base` is damaged or has been
    /// removed.
    pub(super) detour: Option<Box<Route>>,
    /// The snapshots after `base` up to the target's time. During a follower outage, one of them
    /// may be closer to the target than the changes.
    later: Vec<Backup>,
    /// The ways in which the state can differ from the cluster's.
    pub(super) warnings: Vec<String>,
}

/// The target's time is in an outage of the follower, whose revisions have no exact times.
pub(super) struct Outage {
    pub(super) warning: String,
    /// A route to a snapshot taken during the outage, if there is one. It gets closer to the target
    /// time than the change files.
    pub(super) nearer: Option<Route>,
}

/// Whether a snapshot contains the late revision, and was started in a second that lies entirely
/// within the outage.
fn is_in_outage(snapshot: &Backup, late: &ReceivedRevision) -> bool {
    let start = snapshot.name.time.as_millisecond();
    snapshot.revision >= Some(late.revision) && late.late_since < start && start + 1000 <= late.time
}

impl Route {
    /// The follower outage that contains the target's time, if any. `next` is the first revision
    /// beyond the target.
    pub(super) fn outage(&self, next: &ReceivedRevision) -> Option<Outage> {
        let at = self.target.at?;
        let is_late_since_before_target =
            next.late_since > 0 && next.late_since < at.saturating_mul(1000);
        if !is_late_since_before_target {
            return None;
        }
        let snapshot = self.later.iter().rfind(|later| is_in_outage(later, next));
        let since = next.late_since / 1000;
        // The second up to which the state is complete.
        let known = snapshot.map_or(since, |snapshot| snapshot.name.time.as_second());
        Some(Outage {
            warning: format!(
                "changes made during the outage from {} to {} may be older than their recorded times, so this state may be missing changes from {} to {}",
                date_and_time(since),
                date_and_time(next.time / 1000),
                date_and_time(known),
                date_and_time(at)
            ),
            nearer: snapshot.map(|snapshot| Self {
                folder: self.folder.clone(),
                base: snapshot.clone(),
                files: Vec::new(),
                detour: None,
                later: Vec::new(),
                warnings: Vec::new(),
                ..*self
            }),
        })
    }

    /// A status line for the state, which has this revision.
    pub(super) fn describe(&self, revision: i64) -> String {
        let second = self.target.at.unwrap_or(self.end.until / 1000);
        let time = match self.target.revision {
            Some(_) => String::new(),
            None => format!(" as of {}", date_and_time(second)),
        };
        let added = revision - self.base.revision.unwrap_or(revision);
        format!(
            "state{time} (revision {revision}): the snapshot of {} and {} after it",
            self.base.name.timestamp(),
            counted(added, "revision", "revisions")
        )
    }

    /// Adds a hint to a damaged file's error: how to restore `revision`, the last one before that
    /// file.
    pub(super) fn name_last_state(&self, error: Error, revision: i64) -> Error {
        if error.kind() != Kind::Unhealthy {
            return error;
        }
        let intact = self.files.iter().rfind(|file| file.last <= revision);
        let time = intact.map_or(self.base.name.time.as_second(), |file| file.until / 1000);
        error.hint(format!(
            "use --at {} to select a state before this file, or --rev {revision} for the latest state before it",
            date_and_time(time)
        ))
    }

    /// The IDs of the files that [`Route::build`] reads for a revision.
    pub(super) fn files_up_to_target(&self) -> impl Iterator<Item = u64> {
        self.files.iter().filter(|file| Some(file.after) < self.target.revision).map(|file| file.id)
    }

    pub(super) fn is_beyond(&self, received: &ReceivedRevision) -> bool {
        let RouteTarget { at, revision, .. } = self.target;
        let is_beyond_revision = revision.is_some_and(|revision| received.revision > revision);
        let is_beyond_time = received.revision > self.last_before_clock_reset
            && at.is_some_and(|at| received.time >= at.saturating_mul(1000));
        is_beyond_revision || is_beyond_time
    }
}
