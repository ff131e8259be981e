use std::io;

use crate::index::Builder;
use crate::leaf::damaged_entries;
use crate::meta::Meta;
use crate::page_layout::{ELEMENT, LEAF, u16_at, u64_at};
use crate::page_set::PageSet;
use crate::{Backend, Database, Index, Record, Revision};

/// The keys that can still be read from a damaged database.
///
/// Where the tree is damaged, other pages are searched for the missing changes. Some of these pages
/// are older copies, which bbolt leaves in the file until it needs the space. So a key can have an
/// older value, and a deleted key can appear again.
#[derive(Clone, Debug)]
pub struct Salvage {
    /// The latest values that were found.
    pub index: Index,
    /// The latest revision that was found.
    pub revision: i64,
    /// What was not found.
    pub loss: Loss,
}

/// What is missing in a damaged database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loss {
    /// Number of unreadable pages and entries that held keys.
    pub damaged: u64,
    /// Number of changes missing since the last compaction, counted from gaps in the revisions. It
    /// is a lower bound, because a transaction does not record its size. `None` if the last
    /// compaction or the latest change is unknown, or if there is damage but no visible gap.
    pub changes: Option<u64>,
}

impl Salvage {
    /// Salvages keys from any file; a file without etcd pages yields none. Fails if a temporary
    /// file can't be read.
    pub fn read(file: &[u8]) -> io::Result<Self> {
        let database = Database::parse_damaged(file);
        let mut reader = Reader {
            database,
            index: Builder::new(database.bytes()),
            revisions: Vec::new(),
            last: Revision::default(),
            damaged: 0,
            gaps: Vec::new(),
        };
        reader.read_all();
        let mut revisions = reader.revisions;
        revisions.sort_unstable();
        revisions.dedup();
        let compacted = Backend::of_damaged(database).compact_revision().ok();
        // If a meta page is damaged, the tree may belong to the previous transaction, so the latest
        // change is unknown.
        let has_end = Meta::both(file).iter().all(Option::is_some)
            && reader.gaps.last().is_none_or(|(_, end)| end.is_some());
        let changes = compacted.map(|compacted| missing(&revisions, compacted));
        Ok(Self {
            index: reader.index.finish()?,
            revision: revisions.last().map_or(1, |last| last.main),
            loss: Loss {
                damaged: reader.damaged,
                changes: changes.filter(|count| has_end && (*count > 0 || reader.damaged == 0)),
            },
        })
    }
}

/// An entry of a bucket; none for a page or an entry that can't be read.
type Entry<'a> = Option<(&'a [u8], &'a [u8])>;

struct Reader<'a> {
    database: Database<'a>,
    index: Builder<'a>,
    /// The revisions that were found.
    revisions: Vec<Revision>,
    /// The last revision read from the tree so far.
    last: Revision,
    damaged: u64,
    /// For each damaged stretch, the last revision before it and the first one after it.
    gaps: Vec<(Revision, Option<Revision>)>,
}

impl<'a> Reader<'a> {
    fn read_all(&mut self) {
        let database = self.database;
        let mut used = PageSet::new(database.page_count());
        let mut bucket = None;
        walk(database, database.root(), &mut used, |entry| {
            bucket = bucket.or(entry.filter(|(name, _)| *name == b"key"));
        });
        let bucket = bucket.and_then(|(_, value)| Some((u64_at(value, 0)?, value.get(16..)?)));
        match bucket {
            // Root 0 means a small bucket that is inline in the bucket list.
            Some((0, page)) => damaged_entries(page).for_each(|entry| self.read(entry)),
            Some((root, _)) => walk(database, root, &mut used, |entry| self.read(entry)),
            None => self.read(None),
        }
        if !self.gaps.is_empty() {
            self.search(&used);
        }
    }

    /// Reads the next entry of the tree.
    fn read(&mut self, entry: Entry<'a>) {
        let gap = self.gaps.last_mut().filter(|(_, end)| end.is_none());
        let record = entry.and_then(|(key, value)| Some((key, value, Record::decode(key, value)?)));
        let Some((key, value, record)) = record else {
            self.damaged += 1;
            if gap.is_none() {
                self.gaps.push((self.last, None));
            }
            return;
        };
        if let Some((_, end)) = gap {
            *end = Some(record.revision);
        }
        self.last = record.revision;
        self.add(key, value, &record);
    }

    /// Searches the pages outside the tree for the missing changes.
    fn search(&mut self, used: &PageSet) {
        // Limit the entries per page, because no real bbolt leaf has more.
        let max_entries = self.database.page_size() as usize / ELEMENT;
        for id in (2..self.database.page_count()).filter(|id| !used.contains(*id)) {
            let page = self.database.bytes_from(id);
            if u64_at(page, 0) != Some(id) && u16_at(page, 8) != Some(LEAF) {
                continue;
            }
            for (key, value) in damaged_entries(page).take(max_entries).flatten() {
                let record = Record::decode(key, value);
                if let Some(record) = record.filter(|record| self.is_missing(record.revision)) {
                    self.add(key, value, &record);
                }
            }
        }
    }

    fn is_missing(&self, revision: Revision) -> bool {
        let before = self.gaps.partition_point(|(start, _)| *start < revision);
        let gap = before.checked_sub(1).and_then(|gap| self.gaps.get(gap));
        gap.is_some_and(|(_, end)| end.is_none_or(|end| revision < end))
    }

    fn add(&mut self, key: &'a [u8], value: &'a [u8], record: &Record<'a>) {
        self.revisions.push(record.revision);
        self.index.add(key, value, record);
    }
}

/// Passes the entries below a page to `read`, in their order.
fn walk<'a>(
    database: Database<'a>,
    root: u64,
    used: &mut PageSet,
    mut read: impl FnMut(Entry<'a>),
) {
    let mut open = vec![root];
    while let Some(id) = open.pop() {
        let page = database.page(id).ok();
        let Some(page) = page.filter(|page| used.insert(id, page.span)) else {
            read(None);
            continue;
        };
        // Only the root leaf of a bucket may be empty, so count any other empty page as damage.
        if page.is_empty() && (page.is_branch() || id != root) {
            read(None);
        }
        if !page.is_branch() {
            damaged_entries(page.bytes()).for_each(&mut read);
            continue;
        }
        let children = (0..)
            .map_while(|index| page.child(index))
            .map(|child| child.map_or(u64::MAX, |(_, id)| id));
        let first = open.len();
        open.extend(children);
        open.get_mut(first..).unwrap_or_default().reverse();
    }
}

/// Counts the changes missing after the compaction. `revisions` must be sorted. etcd numbers `main`
/// and `sub` without gaps.
fn missing(revisions: &[Revision], compacted: i64) -> u64 {
    // A new cluster's first change has revision 2, so revision 1 is never missing.
    let main = compacted.max(1);
    let mut last = Revision { main, sub: 0 };
    let later = revisions.iter().filter(|it| it.main > main);
    let gaps = later.map(|next| {
        let last = std::mem::replace(&mut last, *next);
        match next.main.abs_diff(last.main) {
            0 => next.sub.abs_diff(last.sub) - 1,
            distance => (distance - 1).saturating_add(next.sub.unsigned_abs()),
        }
    });
    gaps.fold(0, u64::saturating_add)
}
