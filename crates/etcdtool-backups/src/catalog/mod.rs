//! The backups in a directory or a bucket: each is a snapshot plus a JSON file, both named after
//! the time and the cluster ID.

mod backup;
mod choice;
mod encryption;
mod known_times;
mod last_writes;
mod location;
mod name;
mod prune;
mod record;
mod retention;
mod timelines;
mod verification;

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};
use std::thread;

pub use self::backup::Backup;
use self::backup::NO_RECORD;
pub use self::known_times::{ClusterSpan, KnownTime, KnownTimes, cluster_at};
pub use self::last_writes::{LastWrites, Samples};
pub use self::location::{Files, Location};
pub use self::name::BackupName;
pub(crate) use self::name::MAX_CLOCK_DIFFERENCE;
pub use self::prune::{PrunePlan, PruneStep};
pub use self::record::{BackupRecord, Predecessor, RaftPosition};
pub use self::retention::{Kept, RetentionPolicy};
use self::timelines::number_timelines;
pub(crate) use self::timelines::number_timelines_with;
pub use self::verification::Verdict;
use etcdtool_client::Result;

use crate::snapshot::open::Content;
use crate::{Address, Storage};

/// The number of backups that are read at the same time: in a bucket, each needs two requests.
const READERS: usize = 8;
/// After this many failed reads, the remaining backups are skipped, because each failure runs
/// through all retries.
const MAX_FAILURES: usize = 8;
/// The number of foreign files that are opened to find snapshots among them.
const MAX_OPENED: usize = 100;
/// The maximum difference, in seconds, between the backup names of two concurrent jobs, including
/// clock skew. Concurrent jobs do not see each other's backups, so the later name can have the
/// lower revision.
const OVERLAP: i64 = 600;

/// The backups of a location, and queries about them. It prints nothing.
#[derive(Clone)]
pub struct Catalog {
    location: Location,
    /// The oldest first.
    backups: Vec<Backup>,
    files: Files,
}

impl Catalog {
    /// Reads all backups. Fails only if the listing fails; an unreadable backup is returned with
    /// its `problem` set.
    pub fn read(location: &Location) -> Result<Self> {
        Self::read_first(location, |_| true)
    }

    /// Like [`Catalog::read`]. The needed backups are tried first, so that failures for others
    /// cannot use up the attempts.
    pub fn read_first(location: &Location, is_needed: impl Fn(BackupName) -> bool) -> Result<Self> {
        let files = location.files()?;
        // Names are popped from the end, so sort the needed ones last.
        let mut names = names(location, &files);
        names.sort_by_key(|name| is_needed(*name));
        let work = Mutex::new((names, Vec::<Backup>::new()));
        let lock = || work.lock().unwrap_or_else(PoisonError::into_inner);
        let next = || {
            let (names, backups) = &mut *lock();
            let mut failures = backups.iter().filter_map(Backup::outage);
            Some((names.pop()?, failures.nth(MAX_FAILURES - 1).cloned()))
        };
        let read = || {
            while let Some((name, failure)) = next() {
                let backup = match failure {
                    Some(error) => Backup::unread(name, &files, error),
                    None => Backup::read(location, name, &files),
                };
                lock().1.push(backup);
            }
        };
        thread::scope(|scope| {
            for _ in 0..READERS {
                scope.spawn(read);
            }
        });
        let backups = std::mem::take(&mut lock().1);
        Ok(Self::new(location, backups, files))
    }

    /// Reads a cluster's backups from the newest backwards, and stops at the first good one or at a
    /// store outage.
    pub fn recent(location: &Location, cluster: u64) -> Result<Self> {
        let files = location.files()?;
        let names = names(location, &files).into_iter().rev();
        let mut backups = Vec::new();
        for name in names.filter(|name| name.cluster == cluster) {
            let backup = Backup::read(location, name, &files).as_confirmed();
            let is_last = backup.problem.is_none() || backup.outage().is_some();
            backups.push(backup);
            if is_last {
                break;
            }
        }
        Ok(Self::new(location, backups, files))
    }

    pub fn new(location: &Location, mut backups: Vec<Backup>, files: Files) -> Self {
        backups.sort_by_key(|backup| backup.name);
        number_timelines(&mut backups);
        Self { location: location.clone(), backups, files }
    }

    /// The newest good backup.
    pub fn newest(&self) -> Option<&Backup> {
        self.backups.iter().rfind(|it| it.problem.is_none())
    }

    /// Reads only the backup with this snapshot file name or backup name. `None` if it has no JSON
    /// file or was piped.
    pub fn backup_of(location: &Location, snapshot: &str) -> Result<Option<Backup>> {
        let Some(name) = BackupName::of_argument(snapshot) else {
            return Ok(None);
        };
        let files = location.files()?;
        if !files.contains_key(&name.record()) {
            return Ok(None);
        }
        let backup = Backup::read(location, name, &files);
        let is_named = snapshot == backup.file() || snapshot == name.to_string();
        Ok((!backup.is_piped && is_named).then_some(backup))
    }

    pub fn location(&self) -> &Location {
        &self.location
    }

    /// All backups, the oldest first.
    pub fn backups(&self) -> &[Backup] {
        &self.backups
    }

    pub(crate) fn backups_mut(&mut self) -> &mut [Backup] {
        &mut self.backups
    }

    pub(crate) fn has_file(&self, file: &str) -> bool {
        self.files.contains_key(file)
    }

    /// Drops the backups after `last` from the catalog.
    pub fn end_with(&mut self, last: BackupName) {
        self.backups.retain(|it| it.name <= last);
        self.files.retain(|file, _| BackupName::of_file(file).is_none_or(|name| name <= last));
    }

    /// Leaves out the backups of other clusters, if one is named.
    #[must_use]
    pub fn of_cluster(mut self, cluster: Option<u64>) -> Self {
        let is_selected = |name: BackupName| cluster.is_none_or(|id| name.cluster == id);
        self.backups.retain(|it| is_selected(it.name));
        self.files.retain(|file, _| BackupName::of_file(file).is_none_or(is_selected));
        self
    }

    /// Returns those `backups` that another job's retention has removed since the listing. A backup
    /// counts as removed if one of its listed files has vanished, its snapshot does not exist now,
    /// and its cluster has a newer backup.
    pub fn removed_since<'a>(&self, backups: impl Iterator<Item = &'a Backup>) -> Vec<BackupName> {
        let mut backups = backups.peekable();
        if backups.peek().is_none() {
            return Vec::new();
        }
        let Ok(now) = self.location.files() else {
            return Vec::new();
        };
        let names = names(&self.location, &now);
        let is_removed = |backup: &&Backup| {
            let has_vanished = |file: String| self.has_file(&file) && !now.contains_key(&file);
            let is_newer = |it: &BackupName| it.cluster == backup.name.cluster && *it > backup.name;
            (has_vanished(backup.file()) || has_vanished(backup.name.record()))
                && !now.contains_key(&backup.file())
                && names.iter().any(is_newer)
        };
        backups.filter(is_removed).map(|it| it.name).collect()
    }

    /// Fails if reading any backup hit a store error other than a refusal.
    pub fn check_answered(&self) -> Result<()> {
        match self.backups.iter().rev().find_map(Backup::outage) {
            Some(error) => Err(error.clone()),
            None => Ok(()),
        }
    }

    /// The last good snapshot of any cluster up to a time.
    pub fn last_snapshot(&self, until: i64) -> Option<Address> {
        let last = self
            .backups
            .iter()
            .rfind(|it| it.name.is_until(Some(until)) && it.unusable_reason().is_none());
        Some(self.location.address_of(&last?.file()))
    }

    /// The clusters that have a good backup, or a backup that the store failed to return.
    pub fn clusters(&self) -> BTreeSet<u64> {
        self.backups
            .iter()
            .filter(|backup| backup.may_be_good())
            .map(|it| it.name.cluster)
            .collect()
    }

    /// A warning about the backups that have a problem, if there are any.
    pub fn problems(&self) -> Option<String> {
        self.problems_of(self.backups.iter())
    }

    /// A warning about the problems of `backups`. Ignores archived backups, and snapshots from the
    /// last hour without a JSON file, because another job may be about to write it.
    fn problems_of<'a>(&self, backups: impl Iterator<Item = &'a Backup>) -> Option<String> {
        let is_unfinished =
            |it: &Backup| !self.has_file(&it.name.record()) && it.name.age().as_secs() < 3600;
        let problems: Vec<_> = backups
            .filter(|backup| !is_unfinished(backup) && !backup.is_archived())
            .filter_map(|backup| Some((backup.name, backup.problem.as_ref()?)))
            .collect();
        Some(match problems.as_slice() {
            [] => return None,
            [(name, problem)] => format!("{name} has a problem: {problem}"),
            [.., (name, problem)] => {
                format!("{} backups have a problem, such as {name}: {problem}", problems.len())
            }
        })
    }

    /// A warning for each backup up to a time that is newer than the chosen one, and cannot be
    /// used.
    pub fn skipped(&self, chosen: BackupName, until: Option<i64>) -> Vec<String> {
        let mut unused = Vec::new();
        for backup in &self.backups {
            if let Some(reason) = backup.unusable_reason() {
                unused.push((backup.name, reason));
            } else if backup.name.cluster == chosen.cluster {
                // A good backup of the same cluster is skipped only if its revision is lower, so
                // give that as the reason.
                unused.push((backup.name, "it has a lower revision"));
            }
        }
        for name in self.unlisted().into_iter().filter_map(BackupName::of_file) {
            unused.push((name, NO_RECORD));
        }
        unused
            .into_iter()
            .filter(|(name, _)| *name > chosen && name.is_until(until))
            .map(|(name, reason)| format!("skipping the newer {name}: {reason}"))
            .collect()
    }

    /// The files that belong to no backup and may be snapshots, such as other programs' files.
    /// Their cluster is unknown.
    fn unlisted(&self) -> Vec<&str> {
        let names = names(&self.location, &self.files);
        let is_listed = |file: &str| {
            BackupName::of_file(file).is_some_and(|name| names.binary_search(&name).is_ok())
        };
        // An unfinished snapshot, a description of one, or a folder of a bucket.
        let is_other =
            |file: &str| [".part", ".json", ".sha256", "/"].iter().any(|end| file.ends_with(end));
        self.files
            .keys()
            .map(String::as_str)
            .filter(|file| !is_listed(file) && !is_other(file))
            .collect()
    }

    /// The locations one level further down that have backups.
    pub fn locations_below(&self) -> Vec<Location> {
        self.location.children_with_backups(&self.files)
    }

    /// The number of unlisted files that [`Catalog::foreign_snapshots`] does not open.
    pub fn unopened(&self) -> usize {
        self.unlisted().len().saturating_sub(MAX_OPENED)
    }

    /// The snapshots among the unlisted files, the last name first. Encrypted files count as
    /// snapshots, and so do files that cannot be read.
    pub fn foreign_snapshots(&self) -> Vec<&str> {
        let last = self.unlisted().into_iter().rev().take(MAX_OPENED);
        let mut is_answering = true;
        let is_snapshot = |file: &&str| {
            if !is_answering || BackupName::of_file(file).is_some() {
                return true;
            }
            let content = self.location.content_of(file);
            is_answering = content.is_ok() || !self.location.is_bucket();
            !matches!(content, Ok(Content::Other))
        };
        last.filter(is_snapshot).collect()
    }

    /// The snapshots that may belong to the cluster's current timeline: all except those whose JSON
    /// file shows otherwise.
    pub fn snapshots(&self, cluster: u64, storage: &Storage) -> Snapshots {
        let timeline = self.known_times(cluster).timeline();
        let mut found = Snapshots::default();
        let mut files = self.unlisted();
        let listed: Vec<_> = self.backups.iter().map(|it| (it, it.file())).collect();
        for (backup, file) in listed.iter().filter(|(_, file)| self.has_file(file)) {
            if backup.has_record && backup.name.cluster != cluster {
                continue;
            }
            if backup.has_record && timeline.is_some_and(|it| backup.timeline < it) {
                found.before_restore += 1;
            } else if backup.damage.is_some() || backup.failure.is_some() {
                found.unreadable.push(self.location.address_of(file));
            } else {
                files.push(file);
            }
        }

        files.sort_unstable();
        for file in files {
            let content = if file.ends_with(".db") {
                Ok(Content::Snapshot)
            } else {
                self.location.content_of(file)
            };
            let address = self.location.address_of(file);
            match content {
                Ok(content) if content.is_snapshot(storage) => found.addresses.push(address),
                Ok(Content::Other) if !file.contains(".db.") => {}
                _ => found.unreadable.push(address),
            }
        }
        found
    }
}

/// The result of [`Catalog::snapshots`].
#[derive(Debug, Default)]
pub struct Snapshots {
    pub addresses: Vec<Address>,
    /// Files that may be snapshots, and cannot be read as such.
    pub unreadable: Vec<Address>,
    /// How many backups were left out because they predate the cluster's last restore.
    pub before_restore: usize,
}

/// The names of the backups, the oldest first.
fn names(location: &Location, files: &Files) -> Vec<BackupName> {
    // In a directory, ignore a compressed or encrypted file without a JSON file, because `--pipe`
    // or another program may have written it.
    let is_ours = |file: &&String| {
        location.is_bucket() || [".db", ".json"].iter().any(|end| file.ends_with(end))
    };
    let names: BTreeSet<_> =
        files.keys().filter(is_ours).filter_map(|file| BackupName::of_file(file)).collect();
    names.into_iter().collect()
}

#[cfg(test)]
mod simulation;
#[cfg(test)]
mod tests;
