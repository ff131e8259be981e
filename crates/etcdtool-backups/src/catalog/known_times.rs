//! The good backups of one cluster. etcd stores no timestamps, but each backup links a time to a
//! revision.

use etcdtool_client::Result;
use etcdtool_client::cluster::Position;

use super::Catalog;
use super::backup::Backup;
use super::location::Location;
use super::name::BackupName;
use crate::Address;

/// The time at which the cluster had a revision.
#[derive(Clone, Debug)]
pub struct KnownTime {
    pub name: BackupName,
    pub revision: i64,
    /// The timeline number, which grows with each restore.
    timeline: u32,
    position: Position,
    /// The snapshot's address; `None` if it was piped to another program.
    pub snapshot: Option<Address>,
}

/// The good backups of one cluster, the oldest first.
#[derive(Debug)]
pub struct KnownTimes(Vec<KnownTime>);

/// A backup with its neighbours.
#[derive(Debug)]
pub struct Choice<'a> {
    pub chosen: &'a KnownTime,
    earlier: &'a [KnownTime],
    pub next: Option<&'a KnownTime>,
}

/// The Unix seconds of the first and the last backup of a cluster.
#[derive(Clone, Copy, Debug)]
pub struct ClusterSpan {
    pub cluster: u64,
    pub first: i64,
    pub last: i64,
}

impl Catalog {
    /// The time span of each cluster that has a backup that may be good, ordered by the cluster's
    /// first backup.
    pub fn spans(&self) -> Vec<ClusterSpan> {
        let good = self.backups().iter().filter(|backup| backup.may_be_good());
        ClusterSpan::of(good.map(|backup| (backup.name.cluster, backup.name.time.as_second())))
    }
}

impl ClusterSpan {
    /// Computes each cluster's span from pairs of cluster ID and Unix second, sorted oldest first.
    pub fn of(files: impl Iterator<Item = (u64, i64)>) -> Vec<Self> {
        let mut spans = Vec::<Self>::new();
        for (cluster, time) in files {
            match spans.iter_mut().find(|span| span.cluster == cluster) {
                Some(span) => span.last = time,
                None => spans.push(Self { cluster, first: time, last: time }),
            }
        }
        spans
    }
}

/// Chooses the cluster whose backups to use for time `at`, or for the latest state. Prefers the
/// connected cluster if its backups had started by then. Next comes the last cluster to start by
/// then, such as the one before a restore, unless its span overlaps another cluster's. The last
/// resort is the connected cluster, if it has any backups.
pub fn cluster_at(spans: &[ClusterSpan], connected: Option<u64>, at: Option<i64>) -> Option<u64> {
    let has_begun = |span: &ClusterSpan| at.is_none_or(|at| span.first <= at);
    let is_alone = |span: &ClusterSpan| {
        spans
            .iter()
            .filter(|other| other.cluster != span.cluster)
            .all(|other| other.last < span.first || span.last < other.first)
    };
    let own = spans.iter().find(|span| Some(span.cluster) == connected);
    if let Some(own) = own
        && has_begun(own)
    {
        return Some(own.cluster);
    }
    if let Some(last_begun) = spans.iter().rfind(|span| has_begun(span))
        && is_alone(last_begun)
    {
        return Some(last_begun.cluster);
    }
    own.map(|span| span.cluster)
}

impl KnownTimes {
    pub(super) fn new<'a>(backups: impl Iterator<Item = &'a Backup>, location: &Location) -> Self {
        let mut times = Vec::new();
        for backup in backups.filter(|backup| backup.problem.is_none()) {
            let Some(revision) = backup.revision else { continue };
            times.push(KnownTime {
                name: backup.name,
                revision,
                timeline: backup.timeline,
                position: backup.position(),
                snapshot: (!backup.is_piped).then(|| location.address_of(&backup.file())),
            });
        }
        // Drop a backup whose revision is below the previous one's: of two concurrent jobs, the
        // later name can have the older state.
        times.dedup_by(|later, earlier| {
            later.timeline == earlier.timeline && later.revision < earlier.revision
        });
        Self(times)
    }

    pub fn times(&self) -> &[KnownTime] {
        &self.0
    }

    /// The number of the cluster's present timeline.
    pub(super) fn timeline(&self) -> Option<u32> {
        self.0.last().map(|newest| newest.timeline)
    }

    /// The last backup up to a Unix time, or the newest one.
    pub fn last_before(&self, time: Option<i64>) -> Option<Choice<'_>> {
        let count = self.0.partition_point(|known| known.name.is_until(time));
        let (before, after) = self.0.split_at(count);
        let (chosen, earlier) = before.split_last()?;
        Some(Choice { chosen, earlier, next: after.first() })
    }

    /// Whether the cluster was restored after `backup`, so that the same revision numbers now mean
    /// other changes. `now` is the cluster's current position, if known.
    pub fn is_before_restore(&self, backup: &KnownTime, now: Option<&Position>) -> bool {
        let Some(newest) = self.0.last() else {
            return false;
        };
        newest.timeline != backup.timeline || now.is_some_and(|now| now.has_left(&newest.position))
    }

    /// The backups up to a Unix second. `timeline` also limits them, as the next timeline can
    /// begin in the same second.
    #[must_use]
    pub fn until(&self, second: i64, timeline: Option<u32>) -> Self {
        let times = self.0.iter().filter(|time| {
            time.name.is_until(Some(second)) && timeline.is_none_or(|last| time.timeline <= last)
        });
        Self(times.cloned().collect())
    }

    /// The Unix second of the last backup in the same timeline as `backup`.
    pub fn end_of(&self, backup: &KnownTime) -> Option<i64> {
        let last = self.0.iter().rfind(|known| known.timeline == backup.timeline)?;
        Some(last.name.time.as_second())
    }

    /// The first backup of the timeline before the present one.
    pub fn start_of_previous(&self) -> Option<BackupName> {
        let previous = self.last_before(None)?.last_before_restore()?;
        let first = self.0.iter().find(|known| known.timeline == previous.timeline)?;
        Some(first.name)
    }

    /// For each timeline, the first snapshot at or after `revision`. It contains that revision
    /// unless it was compacted.
    pub fn reaching(&self, revision: i64) -> Vec<&KnownTime> {
        let mut found: Vec<_> = self
            .0
            .iter()
            .filter(|known| known.revision >= revision && known.snapshot.is_some())
            .collect();
        found.dedup_by_key(|known| known.timeline);
        found
    }

    /// The backups since the last restore. `is_continued` is called for each of them, newest first,
    /// and returns false for a backup that turns out to predate a restore too.
    pub fn since_last_restore(
        &self,
        mut is_continued: impl FnMut(&KnownTime) -> Result<bool>,
    ) -> Result<Self> {
        let mut kept = Vec::new();
        for time in self.0.iter().rev() {
            if !self.is_before_restore(time, None) && is_continued(time)? {
                kept.push(time.clone());
            }
        }
        kept.reverse();
        Ok(Self(kept))
    }
}

impl<'a> Choice<'a> {
    pub fn previous(&self) -> Option<&'a KnownTime> {
        self.earlier.last()
    }

    /// The last backup before a restore that precedes the chosen one.
    pub fn last_before_restore(&self) -> Option<&'a KnownTime> {
        self.earlier.iter().rfind(|known| known.timeline < self.chosen.timeline)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_selects_a_predecessor_but_no_cluster_that_shares_the_location() {
        let span = |(cluster, first, last)| ClusterSpan { cluster, first, last };
        let restored = [(1, 10, 20), (2, 30, 40)].map(span);
        let shared = [(1, 10, 35), (2, 30, 40)].map(span);
        for (spans, connected, at, expected) in [
            (restored, Some(2), Some(25), Some(1)),
            (restored, Some(2), Some(30), Some(2)),
            (restored, Some(2), Some(5), Some(2)),
            (restored, Some(1), None, Some(1)),
            (restored, Some(3), None, Some(2)),
            (restored, None, Some(25), Some(1)),
            (shared, Some(2), Some(25), Some(2)),
            (shared, Some(3), Some(25), None),
            (shared, None, None, None),
        ] {
            assert_eq!(
                cluster_at(&spans, connected, at),
                expected,
                "{spans:?} {connected:?} {at:?}"
            );
        }
    }
}
