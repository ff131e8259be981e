//! The files of `backup follow`: changes of keys that continue snapshots. `name.rs` describes a
//! file's name, and `content.rs` its content. A file is never modified.
//!
//! Revisions and IDs do not identify a timeline, since a restored cluster reuses them. So each file
//! names the file before it, and some files name a snapshot. A follower writes such a link only
//! after it has verified that the timeline is the same, and readers combine only linked files. Each
//! follower writes its own branch.

mod build;
mod content;
mod damage;
mod folder;
pub mod follow;
mod lineage;
mod listing;
mod name;
mod numbering;
mod overview;
mod proof;
mod restore;
mod retention;
mod route;
#[cfg(test)]
mod simulation;
mod status;
mod timelines;

use std::collections::{HashMap, HashSet};

pub use self::build::Damage;
pub use self::content::Content;
pub use self::folder::ChangeFolder;
pub use self::lineage::{Lineage, Receipt, SavedEvents};
pub use self::name::ChangeFile;
pub use self::numbering::NextTimeline;
pub use self::overview::Selection;
pub use self::restore::ChosenBackup;
pub use self::route::{Route, RouteTarget};
pub use self::status::{ChangeStatus, Doubt};
use etcdtool_client::base::time::date_and_time;

use crate::catalog::{Backup, MAX_CLOCK_DIFFERENCE};

/// The names of the change files in a location.
#[derive(Clone)]
pub struct ChangeListing {
    folder: ChangeFolder,
    /// Whether a follower has used the location.
    is_followed: bool,
    /// The files of all clusters, sorted by name.
    files: Vec<ChangeFile>,
    /// The Unix second of the listing.
    time: i64,
}

/// The change files of one cluster, with their links.
pub struct Changes {
    folder: ChangeFolder,
    /// In the order of their times, but each one after its parent.
    nodes: Vec<Node>,
    is_followed: bool,
    /// The IDs of the files that are ignored because their time is in the future.
    future: HashSet<u64>,
    /// The cluster's backups, the oldest first.
    backups: Vec<Backup>,
}

/// A change file with its links. The `usize` fields are indexes into the vectors of [`Changes`].
struct Node {
    file: ChangeFile,
    /// The sort key for files and snapshots: the file's `until`, raised above its parent's `time`
    /// if the clock was set back.
    time: i64,
    /// The parent file, if it is in the listing.
    parent: Option<usize>,
    /// Like `parent`, but `None` if revisions are missing between the two files.
    previous: Option<usize>,
    /// The backup that the file names, if that backup is good and all changes since it exist.
    snapshot: Option<usize>,
    /// The nearest file with a `snapshot`, starting at this one and following `previous`. Without
    /// it, the file cannot be restored.
    base: Option<usize>,
}

/// A time range without a gap, in Unix milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Period {
    pub from: i64,
    pub to: i64,
    pub first_revision: i64,
    pub last_revision: i64,
}

impl Period {
    /// The first and the last whole second. If the period contains no whole second, the first is
    /// after the last.
    pub fn seconds(&self) -> (i64, i64) {
        ((self.from + 999) / 1000, self.to / 1000)
    }
}

impl Changes {
    /// Links the files of a cluster. Files from the future are left out: they would hide that a
    /// follower has stopped.
    pub fn new(listing: &ChangeListing, backups: &[Backup], cluster: u64) -> Self {
        let latest = (listing.time + MAX_CLOCK_DIFFERENCE) * 1000;
        let (files, future): (Vec<_>, Vec<ChangeFile>) = listing
            .files
            .iter()
            .filter(|file| file.cluster == cluster)
            .partition(|file| file.until <= latest);
        let backups =
            backups.iter().filter(|backup| backup.name.cluster == cluster && !backup.is_piped);

        let mut changes = Self {
            folder: listing.folder.clone(),
            nodes: Vec::new(),
            is_followed: listing.is_followed,
            future: future.iter().map(|file| file.id).collect(),
            backups: backups.cloned().collect(),
        };

        let ids: HashSet<u64> = files.iter().map(|file| file.id).collect();
        // After the clock was set back, a file can sort before its parent, so hold it back until
        // the parent is linked.
        let mut indexes = HashMap::new();
        let mut waiting = HashMap::<u64, Vec<_>>::new();
        for file in files {
            if ids.contains(&file.parent) && !indexes.contains_key(&file.parent) {
                waiting.entry(file.parent).or_default().push(file);
                continue;
            }
            let mut ready = vec![file];
            while let Some(file) = ready.pop() {
                let node = changes.link(file, indexes.get(&file.parent).copied());
                indexes.insert(file.id, changes.nodes.len());
                changes.nodes.push(node);
                ready.extend(waiting.remove(&file.id).into_iter().flatten().rev());
            }
        }
        changes
    }

    fn link(&self, file: ChangeFile, parent: Option<usize>) -> Node {
        let previous = parent.filter(|index| {
            self.node(*index).is_some_and(|parent| parent.file.last == file.readable_after())
        });

        let is_continued = |backup: &Backup| {
            let Some(revision) = backup.revision else {
                return false;
            };
            let reaches_back = |file: &ChangeFile| file.readable_after() <= revision;
            revision <= file.last
                && (reaches_back(&file)
                    || self.back_from(previous).any(|(_, node)| reaches_back(&node.file)))
        };
        let snapshot = file.snapshot.and_then(|name| {
            self.backups.iter().position(|backup| {
                backup.name == name && backup.problem.is_none() && is_continued(backup)
            })
        });

        let base = match snapshot {
            Some(_) => Some(self.nodes.len()),
            None => previous.and_then(|previous| self.node(previous)?.base),
        };
        let earliest = parent.and_then(|parent| Some(self.node(parent)?.time + 1));
        Node {
            file,
            time: file.until.max(earliest.unwrap_or_default()),
            parent,
            previous,
            snapshot,
            base,
        }
    }

    fn node(&self, index: usize) -> Option<&Node> {
        self.nodes.get(index)
    }

    /// Iterates backwards from a file through its predecessors, and stops at a gap.
    fn back_from(&self, index: Option<usize>) -> impl Iterator<Item = (usize, &Node)> {
        let at = |index: Option<usize>| Some((index?, self.node(index?)?));
        std::iter::successors(at(index), move |(_, node)| at(node.previous))
    }

    fn snapshot_of(&self, node: &Node) -> Option<&Backup> {
        self.backups.get(node.snapshot?)
    }

    /// The good snapshots with their Unix seconds.
    fn snapshots(&self) -> impl DoubleEndedIterator<Item = (i64, &Backup)> {
        self.backups
            .iter()
            .filter(|it| it.problem.is_none())
            .map(|it| (it.name.time.as_second(), it))
    }

    /// The files that can be restored, each with the time and the revisions that it adds.
    fn spans(&self) -> impl DoubleEndedIterator<Item = (usize, Period)> {
        self.nodes.iter().enumerate().filter_map(|(index, node)| {
            node.base?;
            let previous = node.previous.and_then(|previous| self.node(previous));
            let (from, first_revision) = match previous.filter(|previous| previous.base.is_some()) {
                Some(_) if self.set_back_from(node).is_some() => (node.file.until, node.file.after),
                Some(previous) => (previous.file.until, node.file.after.saturating_add(1)),
                None => (node.file.until, self.snapshot_of(node)?.revision?),
            };
            let span =
                Period { from, to: node.file.until, first_revision, last_revision: node.file.last };
            Some((index, span))
        })
    }

    /// If the clock was set back just before this file, the time that it showed before the jump.
    fn set_back_from(&self, node: &Node) -> Option<i64> {
        Some(self.node(node.parent?)?.file.until).filter(|before| *before > node.file.until)
    }

    /// The file that a new follower continues, and the time that orders it.
    pub fn last_file(&self) -> Option<(ChangeFile, i64)> {
        self.nodes.last().map(|node| (node.file, node.time))
    }

    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// The times that can be restored, the oldest first. A clock that was set back begins a new
    /// period.
    pub fn periods(&self) -> Vec<Period> {
        let jumps: Vec<_> = self
            .nodes
            .iter()
            .enumerate()
            .filter(|(_, node)| self.set_back_from(node).is_some())
            .map(|(index, _)| index)
            .collect();

        // Pair each span with the number of clock jumps up to it, because times are comparable only
        // between two jumps.
        let mut spans: Vec<_> = self
            .spans()
            .map(|(index, span)| (jumps.partition_point(|jump| *jump <= index), span))
            .collect();
        spans.sort_by_key(|(clock, span)| (*clock, span.from));
        spans.dedup_by(|(next_clock, next), (clock, period)| {
            let is_joined = next_clock == clock
                && next.from <= period.to
                && next.first_revision - 1 <= period.last_revision;
            if is_joined {
                period.to = period.to.max(next.to);
                period.last_revision = period.last_revision.max(next.last_revision);
            }
            is_joined
        });

        // Start no earlier than the first backup, because a restore needs a backup from before its
        // target, and a backup's name can be ahead of the clock.
        let first = self.snapshots().next().map_or(0, |(second, _)| second * 1000);
        spans
            .into_iter()
            .map(|(_, period)| Period { from: period.from.max(first), ..period })
            .collect()
    }

    /// A warning if the newest changes cannot be restored.
    pub fn problem(&self) -> Option<String> {
        let newest_unusable = self
            .nodes
            .iter()
            .rev()
            .take_while(|node| node.base.is_none())
            .find(|node| node.file.last > node.file.after)?;
        let ChangeFile { last, until, .. } = newest_unusable.file;
        Some(format!(
            "the saved changes up to {} (revision {last}) cannot be restored: their snapshot or an earlier change file is missing or damaged",
            date_and_time(until / 1000)
        ))
    }

    /// Whether a stored file cannot be restored, because it, its snapshot or an earlier file is
    /// missing or damaged. False if the listing is inconclusive.
    pub fn is_broken_at(&self, id: u64) -> bool {
        let Some(index) = self.nodes.iter().rposition(|node| node.file.id == id) else {
            return !self.future.contains(&id);
        };
        let named = self.back_from(Some(index)).find_map(|(_, node)| node.file.snapshot);
        let is_unread = |backup: &Backup| Some(backup.name) == named && backup.failure.is_some();
        self.node(index).is_some_and(|node| node.base.is_none())
            && !self.backups.iter().any(is_unread)
    }

    /// The number of the cluster's timeline when a file was written.
    fn timeline_of(&self, node: &Node) -> Option<u32> {
        let is_earlier = |it: &Backup| it.name.time.as_millisecond() <= node.time;
        let earlier = self.backups.get(..self.backups.partition_point(is_earlier))?;
        let last = earlier.iter().rfind(|it| it.has_record);
        last.map(|it| it.timeline)
    }
}

#[cfg(test)]
mod tests;
