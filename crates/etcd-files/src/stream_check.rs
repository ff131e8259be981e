//! Checks a snapshot that arrives as a stream.
//!
//! Only the tree shows which pages are in use, and its root can arrive last. So every block that
//! starts with its own page number is summarised in an outline, even if it lies inside another
//! page. At the end, the tree is checked using the outlines.

use std::collections::BTreeSet;

use crate::database::tree::{OUT_OF_ORDER, Order};
use crate::database::{MAX_DEPTH, check_free_list};
use crate::meta::{Meta, NO_FREELIST};
use crate::page_layout::{elements, positions};
use crate::page_outline::{Budget, Format, Observer, Outline, PREFIX, Values};
use crate::{Damage, Database, Page, PageKind, PageSet, Record};

/// The most bytes of one page to buffer. With etcd's default request size limit, pages are at most
/// 6 MiB.
const MAX_BUFFERED: u64 = 32 << 20;

/// Checks the pages of a snapshot as it streams past, without storing the snapshot.
///
/// Gives the same result as [`Backend::parse`](crate::Backend::parse),
/// [`Summary::read`](crate::Summary::read) and [`Backend::revision`](crate::Backend::revision).
/// Like these functions, the check ignores the checksum and other bytes after the last page.
///
/// # Memory
///
/// The check keeps about 90 bytes for each page, which is 2.2 % of a database with pages of 4 KiB.
/// Free branch pages add 4 bytes for each child. A file of nothing but branches or lists of buckets
/// needs up to a third of the size that its first pages state. A buffer holds up to twice the
/// largest page, and at most 65 MiB. A list of free pages needs at most 32 MiB.
///
/// # Damage that is not detected
///
/// - Keys that are out of order only after their first 19 bytes, unless they are in the same leaf.
///   Revisions are shorter.
/// - A value above 64 KiB that can't be decoded, in another bucket than `key`.
/// - In a leaf above 32 MiB, anything but the header, the last key and the position of the last
///   entry. The same applies to leaves above 4 pages after overlapping leaves have added up to 4
///   times the size of the stream.
/// - Wrong numbers in a list of free pages above 32 MiB.
/// - A key of a branch that does not fit the pages below it, after free branches have added up to
///   more than 65,536 keys and one key for each page. The order of the leaves is still checked.
#[derive(Default)]
pub struct StreamCheck {
    buffer: Vec<u8>,
    /// The number of bytes at the beginning of `buffer` that are no longer needed.
    consumed: usize,
    /// The state of the check; `None` until the meta pages have arrived.
    pages: Option<Result<Pages, Damage>>,
}

/// What a [`StreamCheck`] has found in an intact snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StreamSummary {
    /// The current revision.
    pub revision: i64,
    /// Whether a member has the alarm CORRUPT.
    pub has_corrupt_alarm: bool,
}

impl StreamCheck {
    /// Adds the next chunk of the snapshot. Chunks may have any size.
    ///
    /// `see` receives the records in no particular order. That includes records on free pages,
    /// which can be duplicates or already compacted.
    pub fn add(&mut self, bytes: &[u8], mut see: impl FnMut(&Record<'_>)) {
        for chunk in bytes.chunks(64 << 10) {
            self.buffer.extend_from_slice(chunk);
            if self.pages.is_some() || self.buffer.len() as u64 >= Database::HEAD {
                let pages = self.pages.get_or_insert_with(|| Pages::new(&self.buffer));
                let unread = self.buffer.get(self.consumed..).unwrap_or_default();
                self.consumed +=
                    pages.as_mut().map_or(unread.len(), |pages| pages.read(unread, &mut see));
            }
            // Drain only when half of the buffer is consumed, because draining after every chunk
            // would take quadratic time.
            if self.consumed >= self.buffer.len() / 2 {
                self.buffer.drain(..std::mem::take(&mut self.consumed));
            }
        }
    }

    /// Checks the tree. Returns a summary, or damage. `see` gets the remaining records.
    pub fn finish(self, mut see: impl FnMut(&Record<'_>)) -> Result<StreamSummary, Damage> {
        let mut pages = self.pages.unwrap_or_else(|| Pages::new(&self.buffer))?;
        pages.read(self.buffer.get(self.consumed..).unwrap_or_default(), &mut see);
        pages.check()
    }
}

/// The outlines of the pages received so far.
struct Pages {
    meta: Meta,
    /// Number of the next page.
    next: u64,
    /// Sorted by page number.
    outlines: Vec<OutlinedPage>,
    /// The last keys of oversized leaves that are still to arrive, as (file offset, length, index
    /// in `outlines`).
    awaited_keys: BTreeSet<(u64, usize, usize)>,
    /// The numbers in the list of free pages.
    free: Option<Vec<u64>>,
    budget: Budget,
}

struct OutlinedPage {
    id: u32,
    span: u32,
    outline: Outline,
}

impl Pages {
    fn new(head: &[u8]) -> Result<Self, Damage> {
        let meta = Database::meta_of(head)?;
        if meta.page_count >= u32::MAX.into() {
            return Err(Damage::of_file("the database has too many pages"));
        }
        Ok(Self {
            meta,
            next: 0,
            outlines: Vec::new(),
            awaited_keys: BTreeSet::new(),
            free: None,
            budget: Budget { bytes: MAX_BUFFERED, branch_keys: 2 * meta.page_count + (1 << 16) },
        })
    }

    /// Reads the complete pages at the beginning of `bytes`. Returns the number of bytes that are
    /// no longer needed.
    fn read(&mut self, bytes: &[u8], see: Observer<'_>) -> usize {
        let mut rest = bytes;
        while self.next < self.meta.page_count {
            if self.read_page(rest, see).is_none() {
                return bytes.len() - rest.len();
            }
            self.next += 1;
            rest = rest.get(self.meta.page_size..).unwrap_or_default();
        }
        bytes.len()
    }

    /// Reads the next page. Returns none, and changes nothing, if more bytes are needed.
    fn read_page(&mut self, bytes: &[u8], see: Observer<'_>) -> Option<()> {
        let id = self.next;
        let page_size = self.meta.page_size as u64;
        let pages_left = self.meta.page_count - id;
        // Wait for a few extra bytes, because an awaited key may continue on the next page.
        let start =
            bytes.get(..(page_size + PREFIX as u64).min(pages_left * page_size) as usize)?;

        if let Ok(Page { span, .. }) = Page::parse_start(id, start) {
            let outline = if span > pages_left {
                Err(Damage::of_page(id, "the page is cut off"))
            } else {
                let bytes = bytes.get(..(span * page_size).min(MAX_BUFFERED) as usize)?;
                Page::parse_start(id, bytes).and_then(|page| self.outline(&page, see))
            };
            self.outlines.push(OutlinedPage {
                id: id as u32,
                span: span.min(pages_left) as u32,
                outline: outline.unwrap_or_else(|damage| Outline::Damaged(damage.problem)),
            });
        }

        while let Some(&(position, len, index)) = self.awaited_keys.first()
            && position < (id + 1) * page_size
        {
            self.awaited_keys.pop_first();
            let key = start.get((position - id * page_size) as usize..);
            let key = key.and_then(|key| key.get(..len));
            if let (Some(key), Some(page)) = (key, self.outlines.get_mut(index)) {
                page.outline = Outline::Values(Values::of_last_key(key));
            }
        }

        self.budget.bytes += 4 * page_size;
        Some(())
    }

    fn outline(&mut self, page: &Page<'_>, see: Observer<'_>) -> Result<Outline, Damage> {
        let page_size = self.meta.page_size as u64;
        let is_partial = page.span * page_size > MAX_BUFFERED;
        if page.id == self.meta.freelist && page.kind() == PageKind::Freelist {
            let free = page.free_pages().map(Iterator::collect);
            self.free = free.or(is_partial.then(Vec::new));
        }
        match Outline::of(page, &mut self.budget, see) {
            Ok(Some(outline)) => return Ok(outline),
            Err(damage) if !is_partial || page.kind() != PageKind::Leaf => return Err(damage),
            // The leaf is too large. Its last key is still needed, because that key may be the
            // current revision.
            Ok(None) | Err(_) => {}
        }
        let elements = elements(page.bytes(), page.entry_count()).unwrap_or_default();
        if let Some((last, others)) = elements.split_last()
            && let (_, [key, value, end]) = positions(others.len(), last)
            && end as u64 <= page.span * page_size
        {
            let position = page.id * page_size + key as u64;
            self.awaited_keys.insert((position, PREFIX.min(value - key), self.outlines.len()));
        }
        // This is a placeholder; `read_page` replaces it when the last key arrives.
        Ok(Outline::Damaged("an entry is outside of its page"))
    }

    fn page(&self, id: u64) -> Result<&OutlinedPage, Damage> {
        if id >= self.meta.page_count {
            return Err(Damage::of_page(id, "the page is beyond the end of the database"));
        }
        let index = self.outlines.binary_search_by_key(&id, |page| page.id.into());
        let page = index.ok().and_then(|index| self.outlines.get(index));
        page.ok_or_else(|| Damage::of_page(id, "the page header has the wrong page number"))
    }

    fn check(&self) -> Result<StreamSummary, Damage> {
        if self.next < self.meta.page_count {
            return Err(Damage::of_file("the end of the file is missing"));
        }
        let mut walk = Walk {
            pages: self,
            used: PageSet::new(self.meta.page_count),
            revision: 1,
            has_key_bucket: false,
            has_corrupt_alarm: false,
        };
        walk.check(self.meta.root, None, 0, &mut Order::default())?;
        if !walk.has_key_bucket {
            return Err(Damage::of_file("the database does not belong to etcd"));
        }
        let list = self.meta.freelist;
        if list != NO_FREELIST {
            let span = self.page(list)?.span.into();
            let free = self.free.as_ref();
            let free =
                free.ok_or_else(|| Damage::of_page(list, "it is not a list of free pages"))?;
            check_free_list(walk.used, list, span, free.iter().copied())?;
        }
        Ok(StreamSummary { revision: walk.revision, has_corrupt_alarm: walk.has_corrupt_alarm })
    }
}

/// One pass over the pages that are in use.
struct Walk<'a> {
    pages: &'a Pages,
    used: PageSet,
    revision: i64,
    has_key_bucket: bool,
    has_corrupt_alarm: bool,
}

impl<'a> Walk<'a> {
    /// Checks a page and the pages below it. `bucket` is none for the list of buckets.
    fn check(
        &mut self,
        id: u64,
        bucket: Option<Format>,
        depth: usize,
        order: &mut Order<'a>,
    ) -> Result<(), Damage> {
        let damage = |problem| Err(Damage::of_page(id, problem));
        let page = self.pages.page(id)?;
        if let Outline::Damaged(problem) = page.outline {
            return damage(problem);
        }
        if depth > MAX_DEPTH || !self.used.insert(id, page.span.into()) {
            return damage("the page is used twice");
        }

        let (range, revision) = match (&page.outline, bucket) {
            (Outline::Branch { children, keys }, _) => {
                for (index, child) in children.iter().enumerate() {
                    if !keys.get(index).is_none_or(|key| order.accepts_branch(key.bytes())) {
                        return damage(OUT_OF_ORDER);
                    }
                    self.check((*child).into(), bucket, depth + 1, order)?;
                }
                return Ok(());
            }
            (Outline::Values(values), Some(format)) => {
                self.has_corrupt_alarm |= values.has_corrupt_alarm(format);
                (&values.range, values.check(id, format)?)
            }
            (Outline::Buckets(buckets), None) => {
                self.has_key_bucket |= buckets.has_key_bucket;
                self.has_corrupt_alarm |= buckets.has_corrupt_alarm;
                for &(format, root) in &buckets.roots {
                    self.check(root.into(), Some(format), 0, &mut Order::default())?;
                }
                (&buckets.range, buckets.revision)
            }
            _ => return damage("an entry has an unexpected type"),
        };

        self.revision = self.revision.max(revision);
        match range {
            // bbolt removes empty pages, except the only page of a bucket.
            None if depth > 0 => damage("the page is empty"),
            Some([first, last])
                if !(order.accepts_branch(first.bytes()) && last.follows(order)) =>
            {
                damage(OUT_OF_ORDER)
            }
            _ => Ok(()),
        }
    }
}
