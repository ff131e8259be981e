//! Chooses which timeline in a backup location `history` and `kube log` show. A restored cluster
//! reuses revision numbers, so these commands show one timeline at a time and print the flags that
//! select the others.

mod database;
mod find;
mod membership;
mod snapshots;

use etcdtool_backups::catalog::{KnownTime, cluster_at};
use etcdtool_backups::changes::{ChangeFile, Lineage, Route, RouteTarget};
use etcdtool_client::base::time::date_and_time;
use etcdtool_client::cluster::Position;
use etcdtool_client::{Error, Result};

pub use self::membership::NeededSnapshots;
use crate::past::backups::{AllBackups, CurrentCluster, OwnBackups};

/// Where the shown changes begin.
#[derive(Clone, Copy, Debug)]
pub struct Start {
    /// A Unix time.
    pub at: Option<i64>,
    /// The first revision to show if `at` is not set; 0 for all.
    pub revision: i64,
    /// Whether `at` also selects the timeline. If false, the current timeline is shown.
    pub selects: bool,
}

impl Start {
    /// The Unix time that selects the timeline, if there is one.
    fn selecting_time(self) -> Option<i64> {
        if self.selects { self.at } else { None }
    }
}

pub struct ChosenTimeline {
    /// The cluster's backups, with the known times cut off at the end of this timeline.
    pub backups: OwnBackups,
    pub lineage: Lineage,
    /// The route to the start time, if `lineage` covers that time.
    pub route: Option<Route>,
    /// Whether the connected cluster continues this timeline. Otherwise the backups alone are read.
    pub is_live: bool,
    /// Backups up to this Unix time belong to an earlier timeline.
    pub restored_after: Option<i64>,
    /// The last revision before the start.
    pub after: i64,
    at: Option<i64>,
    /// Why the live cluster's changes are left out. `None` if they are included, or if
    /// `--last-file` excluded them.
    backups_only_reason: Option<String>,
}

/// What the live cluster reported. Empty with `--last-file`, because the cluster is not contacted
/// then.
#[derive(Default)]
struct Connected {
    current: Option<CurrentCluster>,
    position: Option<Position>,
    /// Why the cluster is unreachable.
    failure: Option<Error>,
}

impl Connected {
    /// The cluster's position, or else the position that a single member has reported.
    fn any_position(&self) -> Option<&Position> {
        let of_member = self.current.as_ref().and_then(|current| current.position.as_ref());
        self.position.as_ref().or(of_member)
    }
}

/// The end of a timeline that the cluster no longer continues, for example after a restore.
struct End {
    /// A Unix time.
    second: i64,
    last_file: Option<ChangeFile>,
}

impl End {
    fn at_file(file: ChangeFile) -> Self {
        Self { second: file.until / 1000, last_file: Some(file) }
    }
}

/// Chooses the cluster whose backups are shown. Also returns whether to warn about other clusters'
/// backups.
fn choose_cluster(
    all: &AllBackups,
    start: Start,
    connected: &Connected,
) -> Result<(OwnBackups, bool)> {
    let connected_id = connected.current.map(|current| current.id);
    let prefers_connected = !start.selects && all.named.is_none();
    let preferred = match connected_id {
        Some(id) if prefers_connected => Some(id),
        _ => all.obvious_cluster()?,
    };
    let cluster = preferred
        .or_else(|| cluster_at(&all.spans, connected_id, start.selecting_time()))
        .ok_or_else(|| all.undecided(connected.failure.clone()))?;
    let own = all.of(cluster);
    let has_backup_before_start =
        start.at.is_some() && own.known_times.last_before(start.at).is_some();
    let is_obvious =
        all.named.is_some() || (has_backup_before_start && connected_id == Some(cluster));
    Ok((own, !is_obvious))
}

/// Finds the end of the timeline that contains the Unix time `at`; `route` leads to that time.
/// `None` for the current timeline.
fn end_after(
    at: i64,
    own: &OwnBackups,
    route: Option<&Route>,
    connected: &Connected,
) -> Option<End> {
    let known_times = &own.known_times;
    // The last backup before `at`, if the cluster was restored after it.
    let abandoned = known_times
        .last_before(Some(at))
        .map(|choice| choice.chosen)
        .filter(|backup| known_times.is_before_restore(backup, connected.any_position()));
    let last_backup_time = abandoned.and_then(|backup| known_times.end_of(backup));
    match route {
        Some(route) => {
            let file = own.changes.last_before_restore(route, connected.position.as_ref())?;
            // The timeline ends with its last backup or its last change file, whichever is later.
            let second = last_backup_time.unwrap_or(0).max(file.until / 1000);
            Some(End { second, last_file: Some(file) })
        }
        None => {
            let second = last_backup_time?;
            let last_file = own.changes.last_file_after(abandoned?.name);
            Some(End { second, last_file })
        }
    }
}

/// The Unix time of the newest backup, if the cluster was restored after it.
fn restored_after_newest(own: &OwnBackups, connected: &Connected) -> Option<i64> {
    let newest = own.known_times.times().last()?;
    let is_abandoned = own.known_times.is_before_restore(newest, connected.any_position());
    is_abandoned.then(|| newest.name.time.as_second())
}

impl ChosenTimeline {
    /// Chooses among one cluster's timelines. `file` is the change file ID from `--last-file`, if
    /// given.
    fn choose(
        mut own: OwnBackups,
        file: Option<u64>,
        start: Start,
        mut connected: Connected,
    ) -> Result<Self> {
        let wrong_cluster = connected.current.and_then(|current| own.check_cluster(&current).err());
        // Another cluster is no evidence about these backups, so continue as if not connected.
        if wrong_cluster.is_some() {
            connected = Connected::default();
        }

        let at = start.at;
        let target = RouteTarget { at, backup: own.named, file, ..RouteTarget::default() };
        let route = match at {
            None => None,
            Some(_) if start.selects => own.changes.route(target)?,
            // This time only limits the changes, so it may be in a gap.
            Some(_) => own.changes.route(target).ok().flatten(),
        };

        // `None` selects the present timeline, which has not ended.
        let end = if let Some(id) = file {
            own.changes.file(id).map(End::at_file)
        } else if let Some(time) = start.selecting_time() {
            end_after(time, &own, route.as_ref(), &connected)
        } else {
            None
        };

        let lineage = match &end {
            Some(end) => {
                let lineage = own.changes.lineage(end.last_file);
                own.known_times = own.known_times.until(end.second, lineage.timeline);
                lineage
            }
            None => own.changes.present_lineage(connected.position.as_ref()),
        };

        let backups_only_reason = match (&end, &connected.failure) {
            (Some(_), _) if file.is_some() => None,
            (Some(end), _) => Some(format!(
                "the cluster was restored or replaced after {}; to select the next history, pass a later --at or omit it",
                date_and_time(end.second)
            )),
            (None, Some(failure)) => Some(format!("cluster unreachable ({})", failure.reason())),
            (None, None) => wrong_cluster.map(|error| error.message().to_owned()),
        };
        let restored_after = match end {
            Some(_) => lineage.restored_after(),
            // If both show a restore, the later one begins this timeline.
            None => lineage.restored_after().max(restored_after_newest(&own, &connected)),
        };

        let is_route_covered = route.is_some() && at.is_some_and(|at| lineage.reaches(at));
        let mut chosen = Self {
            is_live: connected.current.is_some() && end.is_none(),
            // Set below, because `revision_before` needs the other fields.
            after: 0,
            route: if is_route_covered { route } else { None },
            restored_after,
            backups: own,
            lineage,
            at,
            backups_only_reason,
        };
        chosen.after = chosen.revision_before(start);
        Ok(chosen)
    }

    /// The last revision before `start`. For a time without a route, the last backup before it
    /// decides.
    fn revision_before(&self, start: Start) -> i64 {
        match (start.at, &self.route) {
            (Some(at), Some(route)) => self.lineage.revision_before(at, route),
            (Some(_), None) => {
                let last = self.own_times().rfind(|time| time.name.is_until(start.at));
                last.map_or(0, |time| time.revision)
            }
            (None, _) => (start.revision - 1).max(0),
        }
    }

    /// The backups that belong to this timeline, judging by their names. Oldest first.
    pub fn own_times(&self) -> impl DoubleEndedIterator<Item = &KnownTime> {
        let known_times = &self.backups.known_times;
        known_times.times().iter().filter(move |backup| {
            !known_times.is_before_restore(backup, None)
                && self.restored_after.is_none_or(|time| backup.name.time.as_second() > time)
        })
    }

    /// The last snapshot before the start. It supplies the previous values, so earlier backups need
    /// not be read.
    pub fn base(&self) -> Option<&KnownTime> {
        self.own_times()
            .filter(|backup| backup.snapshot.is_some())
            .rfind(|backup| backup.revision <= self.after && backup.name.is_until(self.at))
    }

    /// Whether the change files cover everything from the start up to both the newest snapshot and
    /// `revision`. If so, snapshots add no further changes.
    pub fn is_complete(&self, revision: i64) -> bool {
        let newest = self.own_times().next_back().map_or(0, |backup| backup.revision);
        let reaches_start = self.at.is_none() || self.route.is_some();
        reaches_start && self.lineage.covers(self.after, newest.max(revision))
    }

    /// The last saved revision.
    pub fn last_revision(&self) -> i64 {
        let newest = self.own_times().next_back().map_or(0, |backup| backup.revision);
        newest.max(self.lineage.last_file().map_or(0, |file| file.last))
    }
}

#[cfg(test)]
mod tests;
