pub(crate) mod tree;

use std::fmt;

use self::tree::{Leaves, Root};
use crate::Damage;
use crate::leaf::{EntryKind, Leaf};
use crate::meta::{Meta, NO_FREELIST, likely_page_size};
use crate::page::Page;
use crate::page_set::PageSet;

/// A bbolt database at its latest transaction.
#[derive(Clone, Copy)]
pub struct Database<'a> {
    /// All pages of the database. A running etcd's file is longer, because it has reserved space at
    /// the end.
    bytes: &'a [u8],
    meta: Meta,
}

impl fmt::Debug for Database<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.meta.fmt(f)
    }
}

/// A depth that no valid tree reaches. It stops the descent when damaged branches form a cycle.
pub(crate) const MAX_DEPTH: usize = 32;

impl<'a> Database<'a> {
    /// How many bytes to read from the start of a file to cover both meta pages, at any page size.
    pub(crate) const HEAD: u64 = (64 << 10) + 128;

    /// Finds the latest transaction in the content of a file.
    ///
    /// The pages are checked when they are read.
    pub fn parse(file: &'a [u8]) -> Result<Self, Damage> {
        let meta = Self::meta_of(file)?;
        let size = usize::try_from(meta.page_count)
            .ok()
            .and_then(|count| count.checked_mul(meta.page_size));
        let bytes = size
            .and_then(|size| file.get(..size))
            .ok_or_else(|| Damage::of_file("the end of the file is missing"))?;
        Ok(Self { bytes, meta })
    }

    /// Parses the meta page of the latest transaction. Only the first [`HEAD`](Self::HEAD) bytes
    /// are read.
    pub(crate) fn meta_of(file: &[u8]) -> Result<Meta, Damage> {
        Meta::latest(file).ok_or_else(|| {
            Damage::of_file(match file {
                // The magic bytes of gzip and zstd.
                [0x1F, 0x8B, ..] | [0x28, 0xB5, 0x2F, 0xFD, ..] => {
                    "a compressed file: decompress it first"
                }
                _ => "not an etcd database, or its first pages are damaged",
            })
        })
    }

    /// Parses as much of a damaged file as possible. The result may have no pages at all.
    pub(crate) fn parse_damaged(file: &'a [u8]) -> Self {
        let meta = Meta::latest(file).unwrap_or_else(|| Meta {
            page_size: likely_page_size(file),
            root: u64::MAX,
            freelist: NO_FREELIST,
            page_count: u64::MAX,
            transaction: 0,
        });
        let page_count = file.len().div_ceil(meta.page_size) as u64;
        let page_count = meta.page_count.min(page_count);
        let meta = Meta { page_count, ..meta };
        let size = usize::try_from(page_count).unwrap_or(0) * meta.page_size;
        let bytes = file.get(..size).unwrap_or(file);
        Self { bytes, meta }
    }

    pub(crate) fn transaction_of(head: &[u8]) -> Option<u64> {
        Some(Meta::latest(head)?.transaction)
    }

    /// Number of the transaction.
    pub fn transaction(&self) -> u64 {
        self.meta.transaction
    }

    /// Whether a transaction has changed this file. Both meta pages of a snapshot have the same
    /// root, until etcd runs on it.
    pub fn is_changed_since_snapshot(&self) -> bool {
        match Meta::both(self.bytes) {
            [Some(first), Some(second)] => first.root != second.root,
            _ => false,
        }
    }

    /// Size in bytes, without a checksum or reserved space at the end of the file.
    pub fn size(&self) -> u64 {
        self.bytes.len() as u64
    }

    /// Size of a page in bytes.
    pub fn page_size(&self) -> u64 {
        self.meta.page_size as u64
    }

    /// The root page of the bucket list.
    pub(crate) fn root(&self) -> u64 {
        self.meta.root
    }

    /// Number of pages, free ones included.
    pub fn page_count(&self) -> u64 {
        self.meta.page_count
    }

    pub(crate) fn bytes(&self) -> &'a [u8] {
        self.bytes
    }

    /// The page with this number. Only its header is checked.
    pub fn page(&self, id: u64) -> Result<Page<'a>, Damage> {
        match self.bytes_from(id) {
            [] => Err(Damage::of_page(id, "the page is beyond the end of the database")),
            bytes => Page::parse(id, bytes, self.meta.page_size),
        }
    }

    /// The bytes from the start of a page to the end of the database; empty if the page is beyond
    /// the end.
    pub(crate) fn bytes_from(&self, id: u64) -> &'a [u8] {
        let start = usize::try_from(id).ok().and_then(|id| id.checked_mul(self.meta.page_size));
        let bytes = start.and_then(|start| self.bytes.get(start..));
        bytes.unwrap_or_default()
    }

    /// Returns the file offset and the content of the next transaction's meta page. `new_pages` is
    /// the number of pages appended to the database.
    pub(crate) fn next_transaction(&self, root: u64, new_pages: u64) -> (u64, Vec<u8>) {
        let meta = Meta {
            root,
            page_count: self.meta.page_count + new_pages,
            transaction: self.meta.transaction + 1,
            ..self.meta
        };
        (meta.transaction % 2 * self.page_size(), meta.encode())
    }

    /// The buckets, in the order of their names.
    pub fn buckets(&self) -> Result<Vec<Bucket<'a>>, Damage> {
        self.buckets_and_pages().map(|(buckets, _)| buckets)
    }

    /// The buckets, and the pages that hold the bucket list.
    pub(crate) fn buckets_and_pages(&self) -> Result<(Vec<Bucket<'a>>, PageSet), Damage> {
        let pages = PageSet::new(self.meta.page_count);
        let mut leaves = Leaves::new(*self, Root::Page(self.meta.root), EntryKind::Bucket, pages);
        let mut buckets = Vec::new();
        for leaf in &mut leaves {
            let leaf = leaf?;
            for (name, value) in leaf.entries() {
                buckets.push(Bucket {
                    database: *self,
                    name,
                    value,
                    root: Root::parse(leaf.page(), value)?,
                });
            }
        }
        Ok((buckets, leaves.into_used()))
    }

    /// The bucket with this name.
    pub fn bucket(&self, name: &str) -> Result<Option<Bucket<'a>>, Damage> {
        Ok(self.buckets()?.into_iter().find(|bucket| bucket.name == name.as_bytes()))
    }

    /// Checks all pages and the order of the keys. Returns the pages that are in use.
    pub fn check(&self) -> Result<PageSet, Damage> {
        let (buckets, mut used) = self.buckets_and_pages()?;
        for bucket in buckets {
            let mut leaves = bucket.leaves(used);
            leaves.try_for_each(|leaf| leaf.map(drop))?;
            used = leaves.into_used();
        }
        used = self.check_free_pages(used)?;
        // The two meta pages are always in use.
        used.insert(0, 2);
        Ok(used)
    }

    /// Checks that no free page is in use, because bbolt would overwrite it. Returns `used` plus
    /// the free list's own pages.
    pub(crate) fn check_free_pages(&self, used: PageSet) -> Result<PageSet, Damage> {
        if self.meta.freelist == NO_FREELIST {
            return Ok(used);
        }
        let list = self.page(self.meta.freelist)?;
        let free = list.free_pages();
        let free =
            free.ok_or_else(|| Damage::of_page(list.id, "it is not a list of free pages"))?;
        check_free_list(used, list.id, list.span, free)
    }
}

/// Checks that neither the list of free pages nor a page in the list is in use. Returns `used` with
/// the list's own pages.
pub(crate) fn check_free_list(
    mut used: PageSet,
    list: u64,
    span: u64,
    free: impl IntoIterator<Item = u64>,
) -> Result<PageSet, Damage> {
    let in_use = |id| Damage::of_page(id, "a free page is in use");
    if !used.insert(list, span) {
        return Err(in_use(list));
    }
    let mut all = used.clone();
    for id in free {
        if !all.insert(id, 1) {
            return Err(in_use(id));
        }
    }
    Ok(used)
}

/// A bbolt bucket: a named collection of sorted keys and their values.
#[derive(Clone, Copy)]
pub struct Bucket<'a> {
    database: Database<'a>,
    name: &'a [u8],
    /// The bucket's raw value in the bucket list.
    value: &'a [u8],
    root: Root<'a>,
}

impl<'a> Bucket<'a> {
    /// Name of the bucket.
    pub fn name(&self) -> &'a [u8] {
        self.name
    }

    pub(crate) fn value(&self) -> &'a [u8] {
        self.value
    }

    /// The value of a key.
    pub fn get(&self, key: &[u8]) -> Result<Option<&'a [u8]>, Damage> {
        let (_, leaf) = self.descend(|branch| branch.child_with(key))?;
        let mut entries = leaf.entries();
        Ok(entries.find(|(found, _)| *found == key).map(|(_, value)| value))
    }

    /// Iterates over the pages, each branch before its children. Stops at the first damage.
    pub fn pages(&self) -> impl Iterator<Item = Result<Page<'a>, Damage>> + use<'a> {
        let mut leaves = self.leaves(PageSet::new(self.database.meta.page_count));
        std::iter::from_fn(move || leaves.next_page().map(|page| page.map(|(page, _)| page)))
    }

    /// Number of pages from the root to each leaf.
    pub fn depth(&self) -> Result<usize, Damage> {
        let (branches, _) = self.last_leaf()?;
        Ok(branches.len() + 1)
    }

    /// The last leaf, and the branches on the path to it.
    pub(crate) fn last_leaf(&self) -> Result<(Vec<Page<'a>>, Leaf<'a>), Damage> {
        self.descend(Page::last_child)
    }

    /// Descends from the root, with `choose` picking each child. Returns the branches on the path,
    /// and the leaf.
    fn descend(
        &self,
        choose: impl Fn(&Page<'a>) -> Result<u64, Damage>,
    ) -> Result<(Vec<Page<'a>>, Leaf<'a>), Damage> {
        let mut page = match self.root {
            Root::Inline(page) => page,
            Root::Page(page) => self.database.page(page)?,
        };
        let mut branches = Vec::new();
        while page.is_branch() {
            if branches.len() == MAX_DEPTH {
                return Err(Damage::of_page(page.id, "the page is used twice"));
            }
            branches.push(page);
            page = self.database.page(choose(&page)?)?;
        }
        Ok((branches, page.leaf(EntryKind::Value)?))
    }

    /// Iterates over the keys and values in key order. Stops at the first damage.
    pub fn entries(&self) -> impl Iterator<Item = Result<(&'a [u8], &'a [u8]), Damage>> + use<'a> {
        self.decode(|key, value| Some((key, value)))
    }

    pub(crate) fn decode<T>(
        &self,
        decode: fn(&'a [u8], &'a [u8]) -> Option<T>,
    ) -> impl Iterator<Item = Result<T, Damage>> + use<'a, T> {
        let bucket = *self;
        let leaves = bucket.leaves(PageSet::new(bucket.database.meta.page_count));
        leaves.flat_map(move |leaf| {
            let (leaf, damage) = match leaf {
                Ok(leaf) => (Some(leaf), None),
                Err(damage) => (None, Some(Err(damage))),
            };
            let entries = leaf.into_iter().flat_map(move |leaf| {
                let entries = leaf.entries();
                entries.map(move |(key, value)| {
                    decode(key, value).ok_or_else(|| bucket.undecodable(leaf.page(), key))
                })
            });
            entries.chain(damage)
        })
    }

    /// Iterates over the leaves. `pages` holds the pages that other buckets use, so that a shared
    /// page is detected as damage.
    pub(crate) fn leaves(&self, pages: PageSet) -> Leaves<'a> {
        Leaves::new(self.database, self.root, EntryKind::Value, pages)
    }

    pub(crate) fn undecodable(&self, page: u64, key: &[u8]) -> Damage {
        Damage::of_entry(page, self.name, key, "the entry can't be decoded")
    }
}

impl fmt::Debug for Bucket<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Bucket({})", self.name.escape_ascii())
    }
}
