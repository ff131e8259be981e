//! The history in a location that `history` and `kube log` show. A restored cluster reuses revisions, so they show one history at
//! a time, and name the flags that select the others.

use crate::backups::catalog::{KnownTime, cluster_at};
use crate::backups::changes::{Lineage, Position, Route, Target};
use crate::base::error::{Kind, Result};
use crate::base::time::date_and_time;
use crate::keys::past::Access;
use crate::keys::past::backups::{AllBackups, Backups, CurrentCluster, OwnBackups};

/// Where the shown changes begin.
#[derive(Clone, Copy, Debug)]
pub struct Start {
    /// A Unix time.
    pub at: Option<i64>,
    /// The first revision, without a time; 0 for all.
    pub revision: i64,
    /// Whether the time also selects the history. Otherwise that is the present one.
    pub selects: bool,
}

pub struct ChosenHistory {
    /// Its timeline ends with this history.
    pub backups: OwnBackups,
    pub lineage: Lineage,
    /// The way to the time of the start, if `lineage` has that time.
    pub route: Option<Route>,
    /// Whether the connected cluster continues this history. Otherwise the backups alone are read.
    pub is_live: bool,
    /// The backups up to this Unix second are of an earlier history.
    pub restored_after: Option<i64>,
    /// The changes up to this revision were made before the start.
    pub after: i64,
    at: Option<i64>,
}

/// The connected cluster. It is unreachable without a majority, too.
async fn ask(access: &Access<'_>) -> Result<(CurrentCluster, Option<Position>)> {
    let current = access.current_cluster().await?;
    match Position::ask(&access.connector.endless_connection()).await {
        Err(error) if error.kind() == Kind::Unreachable => Err(error),
        // Some versions allow the status only for root.
        position => Ok((current, position.ok())),
    }
}

impl ChosenHistory {
    pub async fn find(backups: &Backups, start: Start, access: &Access<'_>) -> Result<Self> {
        let (reporter, at) = (access.storage.reporter(), start.at);
        let all = AllBackups::read(backups, at, access)?;
        let (current, position, failure) = match backups.file {
            Some(_) => (None, None, None),
            None => match ask(access).await {
                Ok((current, position)) => (Some(current), position, None),
                Err(error) if error.kind() == Kind::Unreachable && !all.spans.is_empty() => {
                    (None, None, Some(error))
                }
                Err(error) => return Err(error),
            },
        };
        let id = current.map(|it| it.id);
        let cluster = match id.filter(|_| !start.selects && all.named.is_none()) {
            None => all.obvious_cluster()?,
            connected => connected,
        };
        let cluster = cluster.or_else(|| cluster_at(&all.spans, id, at.filter(|_| start.selects)));
        let cluster = cluster.ok_or_else(|| all.undecided(failure.clone()))?;
        let mut own = all.of(cluster);
        let has_start = at.is_some() && own.timeline.last_before(at).is_some();
        if all.named.is_none() && !(has_start && id == Some(cluster)) {
            all.warn_of_others(cluster, reporter);
        }
        let other = current.and_then(|it| own.check_cluster(&it).err());
        let current = current.filter(|_| other.is_none());
        let position = position.filter(|_| other.is_none());

        let target = Target {
            at,
            file: backups.file,
            revision: None,
        };
        let route = at.map(|_| own.changes.route(target)).transpose();
        let route = if start.selects {
            route?
        } else {
            route.unwrap_or(None)
        }
        .flatten();
        // The revision in the status is that of one member, which can be behind.
        let revision = position
            .map(|it| it.revision)
            .or(current.and_then(|it| it.revision));
        let known = at
            .and_then(|_| own.timeline.last_before(at))
            .map(|it| it.chosen);
        let is_ended = |known: &&KnownTime| own.timeline.is_before_restore(known, revision);
        // The last file and the last second of a history that has ended.
        let (last_file, end) = match (backups.file, &route, known.filter(is_ended)) {
            (Some(id), ..) => {
                let file = own.changes.file(id);
                (file, file.map(|it| it.until / 1000))
            }
            _ if !start.selects => (None, None),
            (None, Some(route), known) => {
                let file = own.changes.last_before_restore(route, position.as_ref());
                let end = known.and_then(|it| own.timeline.end_of(it));
                (file, file.map(|it| end.unwrap_or(0).max(it.until / 1000)))
            }
            (None, None, Some(known)) => (
                own.changes.last_file_after(known.name),
                own.timeline.end_of(known),
            ),
            (None, None, None) => (None, None),
        };
        let lineage = match end {
            Some(end) => {
                own.timeline = own.timeline.until(end);
                own.changes.lineage(last_file)
            }
            None => own.changes.present_lineage(position.as_ref()),
        };
        let alone = match (end, failure, other) {
            (Some(_), ..) if backups.file.is_some() => None,
            (Some(end), ..) => Some(format!(
                "the cluster was restored or replaced after {}; a later --at, or none, selects the next history",
                date_and_time(end)
            )),
            (None, Some(failure), _) => Some(format!("cluster unreachable ({})", failure.reason())),
            (None, None, other) => other.map(|it| it.message().to_owned()),
        };
        if let Some(reason) = alone {
            reporter.warn_always(&format!(
                "showing only the changes in the backups: {reason}"
            ));
        }

        let route = route.filter(|_| at.is_some_and(|at| lineage.reaches(at)));
        let newest = own.timeline.times().last();
        let is_restored =
            |it: &&KnownTime| end.is_none() && own.timeline.is_before_restore(it, revision);
        let restored_after = newest
            .filter(is_restored)
            .map(|it| it.name.time.as_second());
        let restored_after = restored_after.max(lineage.restored_after());
        let mut chosen = Self {
            is_live: current.is_some() && end.is_none(),
            after: 0,
            backups: own,
            lineage,
            route,
            restored_after,
            at,
        };
        chosen.after = match (at, &chosen.route) {
            (Some(at), Some(route)) => chosen.lineage.revision_before(at, route),
            (Some(_), None) => chosen
                .own_times()
                .rfind(|it| it.name.is_until(at))
                .map_or(0, |it| it.revision),
            (None, _) => (start.revision - 1).max(0),
        };
        chosen
            .lineage
            .warn(chosen.after, chosen.route.is_some(), reporter);
        Ok(chosen)
    }

    /// The backups that the names show to be of this history, the oldest first.
    pub fn own_times(&self) -> impl DoubleEndedIterator<Item = &KnownTime> {
        let timeline = &self.backups.timeline;
        timeline.times().iter().filter(move |it| {
            !timeline.is_before_restore(it, None)
                && Some(it.name.time.as_second()) > self.restored_after
        })
    }

    /// The last snapshot before the start. It has the previous values, so that earlier backups are not needed.
    pub fn base(&self) -> Option<&KnownTime> {
        let mut snapshots = self.own_times().filter(|it| it.snapshot.is_some());
        snapshots.rfind(|it| it.revision <= self.after && it.name.is_until(self.at))
    }

    /// Whether the files have each change from the start to the newest snapshot and to a revision. No snapshot adds one then.
    pub fn is_complete(&self, revision: i64) -> bool {
        let newest = self.own_times().next_back().map_or(0, |it| it.revision);
        (self.at.is_none() || self.route.is_some())
            && self.lineage.covers(self.after, newest.max(revision))
    }

    /// The last saved revision.
    pub fn last_revision(&self) -> i64 {
        let newest = self.own_times().next_back().map_or(0, |it| it.revision);
        newest.max(self.lineage.last_file().map_or(0, |it| it.last))
    }
}
