//! The files of `backup follow`: changes of keys that continue snapshots. docs/formats.md describes the format.
//!
//! Revisions and IDs do not identify a history, since a restored cluster reuses them. So each file names the file before it, and
//! some files name a snapshot. A follower writes such a link only after it has verified that the history is the same, and readers
//! combine only linked files. Each follower writes its own branch.

mod build;
mod content;
mod folder;
pub mod follow;
mod lineage;
mod listing;
mod name;
mod position;
mod proof;
mod restore;
mod retention;
mod route;
mod status;

use std::collections::HashMap;

pub use self::content::Content;
pub use self::folder::ChangeFolder;
pub use self::lineage::{Lineage, Receipt, SavedEvents};
pub use self::name::ChangeFile;
pub use self::position::Position;
pub use self::restore::ChosenBackup;
pub use self::route::{Route, Target};
pub use self::status::ChangeStatus;
use super::catalog::Backup;
use crate::base::time::date_and_time;

/// In seconds, between the machines that write and read the files.
const MAX_CLOCK_DIFFERENCE: i64 = 600;

/// The names of the files of changes in a location.
pub struct ChangeListing {
    folder: ChangeFolder,
    /// Whether a follower has used the location.
    is_followed: bool,
    /// Of all clusters, in the order of their names.
    files: Vec<ChangeFile>,
    /// The Unix second of the listing.
    time: i64,
}

/// The files of changes of one cluster, with their links.
pub struct Changes {
    folder: ChangeFolder,
    /// The oldest first, so that each one follows its parent.
    nodes: Vec<Node>,
    is_followed: bool,
    has_future_files: bool,
    /// The cluster's backups, the oldest first.
    backups: Vec<Backup>,
}

/// A file. The numbers are places in [`Changes`].
struct Node {
    file: ChangeFile,
    /// The file before it, if that exists.
    parent: Option<usize>,
    /// The same, unless revisions are missing between the two.
    previous: Option<usize>,
    /// The backup that it names, if that is good and all changes since then exist.
    snapshot: Option<usize>,
    /// The nearest file with a `snapshot`: itself or one of the `previous` ones. Without one, it cannot be restored.
    base: Option<usize>,
}

/// A time without a gap, in Unix milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Period {
    pub from: i64,
    pub to: i64,
    pub first_revision: i64,
    pub last_revision: i64,
}

impl Period {
    /// Its first and its last whole second. The first one is later if it has none.
    pub fn seconds(&self) -> (i64, i64) {
        ((self.from + 999) / 1000, self.to / 1000)
    }
}

impl Changes {
    /// Links the files of a cluster. Files from the future are left out: they would hide that a follower has stopped.
    pub fn new(listing: &ChangeListing, backups: &[Backup], cluster: u64) -> Self {
        let latest = (listing.time + MAX_CLOCK_DIFFERENCE) * 1000;
        let files = listing.files.iter().filter(|file| file.cluster == cluster);
        let (files, future): (Vec<_>, Vec<ChangeFile>) =
            files.partition(|file| file.until <= latest);
        let backups = backups.iter();
        let backups = backups.filter(|backup| backup.name.cluster == cluster && !backup.is_piped);
        let mut changes = Self {
            folder: listing.folder.clone(),
            nodes: Vec::new(),
            is_followed: listing.is_followed,
            has_future_files: !future.is_empty(),
            backups: backups.cloned().collect(),
        };
        let mut places = HashMap::new();
        for file in files {
            let place = changes.nodes.len();
            let node = changes.link(file, places.get(&file.parent).copied());
            changes.nodes.push(node);
            places.insert(file.id, place);
        }
        changes
    }

    fn link(&self, file: ChangeFile, parent: Option<usize>) -> Node {
        let previous =
            parent.filter(|it| self.node(*it).is_some_and(|it| it.file.last == file.after));
        let is_continued = |backup: &Backup| {
            let mut starts = self.back_from(previous).map(|(_, it)| it.file.after);
            backup.revision.is_some_and(|revision| {
                revision <= file.last && (file.after <= revision || starts.any(|it| it <= revision))
            })
        };
        let snapshot = file.snapshot.and_then(|name| {
            let mut backups = self.backups.iter();
            backups.position(|it| it.name == name && it.problem.is_none() && is_continued(it))
        });
        let inherited = previous.and_then(|it| self.node(it)?.base);
        Node {
            file,
            parent,
            previous,
            snapshot,
            base: snapshot.map(|_| self.nodes.len()).or(inherited),
        }
    }

    fn node(&self, place: usize) -> Option<&Node> {
        self.nodes.get(place)
    }

    /// A file and the ones before it, back to a gap.
    fn back_from(&self, place: Option<usize>) -> impl Iterator<Item = (usize, &Node)> {
        let at = |place: Option<usize>| Some((place?, self.node(place?)?));
        std::iter::successors(at(place), move |(_, node)| at(node.previous))
    }

    fn snapshot_of(&self, node: &Node) -> Option<&Backup> {
        self.backups.get(node.snapshot?)
    }

    /// The files that can be restored, each with the time and the revisions that it adds.
    fn spans(&self) -> impl DoubleEndedIterator<Item = (usize, Period)> {
        self.nodes.iter().enumerate().filter_map(|(place, node)| {
            node.base?;
            let previous = node.previous.and_then(|it| self.node(it));
            let (from, first_revision) = match previous.filter(|it| it.base.is_some()) {
                Some(previous) => (previous.file.until, node.file.after.saturating_add(1)),
                None => (node.file.until, self.snapshot_of(node)?.revision?),
            };
            let span = Period {
                from,
                to: node.file.until,
                first_revision,
                last_revision: node.file.last,
            };
            Some((place, span))
        })
    }

    /// The file that a new follower continues.
    pub fn last_file(&self) -> Option<ChangeFile> {
        self.nodes.last().map(|node| node.file)
    }

    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// The times that can be restored, the oldest first.
    pub fn periods(&self) -> Vec<Period> {
        let mut spans = Vec::from_iter(self.spans().map(|(_, span)| span));
        spans.sort_by_key(|span| span.from);
        spans.dedup_by(|next, period| {
            let is_joined = next.from <= period.to;
            if is_joined && next.to > period.to {
                (period.to, period.last_revision) = (next.to, next.last_revision);
            }
            is_joined
        });
        spans
    }

    /// A warning if the newest changes cannot be restored.
    pub fn problem(&self) -> Option<String> {
        let unusable = self.nodes.iter().rev().take_while(|it| it.base.is_none());
        let mut unusable = unusable.filter(|it| it.file.last > it.file.after);
        let (last, until) = unusable.next().map(|it| (it.file.last, it.file.until))?;
        Some(format!(
            "the saved changes up to {} (revision {last}) cannot be restored: a file before them or their snapshot is missing or damaged",
            date_and_time(until / 1000)
        ))
    }

    /// The number of the cluster's history when a file was written.
    fn history_of(&self, file: &ChangeFile) -> Option<u32> {
        let is_earlier = |it: &Backup| it.name.time.as_millisecond() <= file.until;
        let earlier = self
            .backups
            .get(..self.backups.partition_point(is_earlier))?;
        let last = earlier.iter().rfind(|it| it.has_record);
        last.map(|it| it.history)
    }
}
