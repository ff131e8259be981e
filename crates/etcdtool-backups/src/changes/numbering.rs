//! Detects restores between backups, from the cluster's position and from a follower's files.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use etcdtool_client::cluster::{Break, Continuity, Position};

use super::{ChangeFile, ChangeListing, Changes};
use crate::catalog::{Backup, BackupName, Catalog, LastWrites, Predecessor, number_timelines_with};

const QUESTION: &str = "was the cluster restored or started empty";
const CONSEQUENCE: &str = "Earlier backups are kept as if they belonged to another cluster";

/// The timeline to which a new backup belongs.
#[derive(Debug, PartialEq, Eq)]
pub struct NextTimeline {
    pub number: u32,
    /// Set if the timeline is a new one.
    pub warning: Option<String>,
    /// None if the timeline is a new one.
    pub predecessor: Option<Predecessor>,
}

impl Catalog {
    /// The last backup that shows the cluster's position.
    pub fn last_known(&self) -> Option<&Backup> {
        self.backups().iter().rfind(|backup| is_known(backup))
    }

    /// The newest recorded sample of last writes in the current timeline, and the backup that has
    /// it.
    pub fn last_writes(&self) -> Option<(BackupName, &LastWrites)> {
        let timeline = self.last_known()?.timeline;
        self.backups()
            .iter()
            .rev()
            .filter(|backup| is_known(backup) && backup.timeline == timeline)
            .find_map(|backup| Some((backup.name, backup.last_writes.as_ref()?)))
    }

    /// Decides whether a new backup continues the current timeline or starts a new one. The catalog
    /// must hold one cluster's recent backups, and both it and `changes` must have been read before
    /// `now`. `writes` is the new snapshot's sample of the revisions in [`Catalog::last_writes`].
    pub fn next_timeline(
        &self,
        changes: Option<&Changes>,
        now: &Position,
        writes: Option<&LastWrites>,
    ) -> NextTimeline {
        let last = self.last_known();
        let number = last.map_or(0, |backup| backup.timeline);
        let warning = self
            .restore_shown_by_backups(number, now)
            .or_else(|| self.restore_shown_by_changes(last, changes?, now))
            .or_else(|| self.restore_shown_by_keys(writes?));
        if warning.is_some() {
            return NextTimeline { number: number.saturating_add(1), warning, predecessor: None };
        }
        let predecessor =
            last.filter(|last| last.shows_timeline()).and_then(|last| as_predecessor(last, writes));
        NextTimeline { number, warning: None, predecessor }
    }

    /// A warning if the position `now` does not continue one of the backups of `timeline`.
    fn restore_shown_by_backups(&self, timeline: u32, now: &Position) -> Option<String> {
        let newest_first = self.backups().iter().rev();
        for backup in newest_first.filter(|backup| is_known(backup) && backup.timeline == timeline)
        {
            let name = backup.name;
            let evidence = match now.continues(&backup.position()) {
                Continuity::No(Break::Revision) => {
                    format!(
                        "the cluster is at revision {}, which is behind the backup {name}",
                        now.revision
                    )
                }
                Continuity::No(_) => {
                    format!("the raft log has started over since the backup {name}")
                }
                Continuity::Yes | Continuity::Unknown => continue,
            };
            return Some(format!(
                "{evidence}: {QUESTION}, or does another cluster have the same ID? {CONSEQUENCE}"
            ));
        }
        None
    }

    /// A warning if the position `now` does not continue the changes after the `last` known backup.
    /// A cluster that was restored from that backup is not behind it, so the backups alone do not
    /// show the restore.
    fn restore_shown_by_changes(
        &self,
        last: Option<&Backup>,
        changes: &Changes,
        now: &Position,
    ) -> Option<String> {
        let since = last.or(self.backups().last())?.name;
        let saved = changes
            .files_since(since)
            .filter(|file| now.has_left(&file.position()))
            .map(|file| file.last)
            .max()?;
        let evidence = if now.revision < saved {
            format!(
                "the cluster is at revision {}, but the saved changes go up to {saved}",
                now.revision
            )
        } else {
            format!("the raft log has started over since revision {saved} of the saved changes")
        };
        Some(format!("{evidence}: {QUESTION}? {CONSEQUENCE}"))
    }

    /// A warning if the new snapshot's `writes` differ from the [`Catalog::last_writes`].
    fn restore_shown_by_keys(&self, writes: &LastWrites) -> Option<String> {
        let (name, saved) = self.last_writes()?;
        let revision = saved.last_difference(writes)?;
        Some(format!(
            "the cluster's keys at revision {revision} differ from those in {name}: {QUESTION}? {CONSEQUENCE}"
        ))
    }

    /// Renumbers the timelines to include the restores that only a follower has detected.
    #[must_use]
    pub fn with_restores_in(mut self, listing: &ChangeListing) -> Self {
        listing.number_timelines(self.backups_mut());
        self
    }
}

fn is_known(backup: &Backup) -> bool {
    backup.problem.is_none() || backup.has_revision_with_problem()
}

/// What a new backup records about the `last` one, which it continues. `writes` are as in
/// [`Catalog::next_timeline`].
fn as_predecessor(last: &Backup, writes: Option<&LastWrites>) -> Option<Predecessor> {
    let recorded_start = last.predecessor.as_ref().map(|predecessor| predecessor.timeline_start);
    let timeline_start = recorded_start.or(last.revision)?;
    let is_confirmed = match (&last.last_writes, writes) {
        (Some(saved), Some(new)) => saved.shares_writes_after(timeline_start, new),
        _ => false,
    };
    Some(Predecessor { name: last.name.to_string(), timeline_start, is_confirmed })
}

impl Changes {
    /// The last position of each timeline that a follower has left.
    pub fn abandoned_positions(&self) -> Vec<Position> {
        let files: Vec<_> = self.nodes.iter().map(|node| node.file).collect();
        breaks(&files).map(|(last, _)| last.position()).collect()
    }

    /// The files after a backup. Files from the same second are excluded, because they may predate
    /// it.
    fn files_since(&self, backup: BackupName) -> impl Iterator<Item = ChangeFile> {
        self.nodes
            .iter()
            .map(|node| node.file)
            .filter(move |file| file.until / 1000 > backup.time.as_second())
    }
}

impl ChangeListing {
    /// Corrects the timeline numbers using a follower's files: an unbroken chain of files rules out
    /// a rollback, and a new chain shows a restore that no position shows. The backups are sorted
    /// by name.
    pub(crate) fn number_timelines(&self, backups: &mut [Backup]) {
        let chained = self.chained_snapshots();
        if !chained.is_empty() {
            number_timelines_with(backups, |name| chained.get(&name).copied());
        }
        let clusters: BTreeSet<_> = backups.iter().map(|backup| backup.name.cluster).collect();
        for cluster in clusters {
            let files: Vec<_> =
                self.files.iter().filter(|file| file.cluster == cluster).copied().collect();
            let mut own: Vec<_> = backups
                .iter_mut()
                .filter(|backup| backup.name.cluster == cluster && backup.shows_timeline())
                .collect();
            for (last, first) in breaks(&files) {
                separate(&mut own, last, first);
            }
        }
    }

    /// Maps each snapshot to the previous one, if a chain of change files connects the two with no
    /// missing revisions.
    fn chained_snapshots(&self) -> BTreeMap<BackupName, BackupName> {
        // The latest snapshot in each chain, keyed by a file's ID and last revision.
        let mut latest = HashMap::<(u64, i64), BackupName>::new();
        let mut chained = BTreeMap::new();
        for file in &self.files {
            let previous = latest.get(&(file.parent, file.after)).copied();
            if let Some(snapshot) = file.snapshot
                && let Some(previous) = previous
            {
                chained.insert(snapshot, previous);
            }
            if let Some(snapshot) = file.snapshot.or(previous) {
                latest.insert((file.id, file.last), snapshot);
            }
        }
        chained
    }
}

/// The last file of each timeline and the first file of the next one, among the files of one
/// cluster.
fn breaks(files: &[ChangeFile]) -> impl Iterator<Item = (&ChangeFile, &ChangeFile)> {
    let parents: HashSet<u64> = files.iter().map(|file| file.parent).collect();
    let pairs = files.iter().zip(files.iter().skip(1));
    // Two followers that start together also share no file. That is no break, because both chains
    // continue.
    pairs.filter(move |(last, first)| {
        let begins_chain = first.parent == 0;
        let ends_chain = !parents.contains(&last.id);
        begins_chain && ends_chain && !first.resumes(last)
    })
}

/// Renumbers the backups so that those after `first`, the new timeline's first file, differ from
/// those before `last`, the old timeline's last file. Backups in between could belong to either
/// timeline, so they get their own number.
fn separate(backups: &mut [&mut Backup], last: &ChangeFile, first: &ChangeFile) {
    let count_before =
        |second| backups.partition_point(|backup| backup.name.time.as_second() < second);
    // The sorted backups form three runs: old, unclear and new. The unclear run can be empty.
    let new_start = count_before(first.until / 1000);
    let unclear_start = count_before(last.until / 1000 + 1).min(new_start);
    let last_old = unclear_start.checked_sub(1).and_then(|index| backups.get(index));
    let (Some(last_old), Some(first_new)) = (last_old, backups.get(new_start)) else {
        return;
    };
    // Require a raft position, because followers of earlier releases also started a new chain when
    // they could not verify a revision.
    let is_missed = last_old.timeline == first_new.timeline && first_new.raft.is_some();
    if !is_missed {
        return;
    }
    let mut begin_timeline_at = |start: usize| {
        for backup in backups.iter_mut().skip(start) {
            backup.timeline = backup.timeline.saturating_add(1);
        }
    };
    if unclear_start < new_start {
        begin_timeline_at(unclear_start);
    }
    begin_timeline_at(new_start);
}
