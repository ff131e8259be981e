use crate::leaf::{EntryKind, Leaf};
use crate::page::Page;
use crate::page_layout::u64_at;
use crate::page_set::PageSet;
use crate::{Damage, Database};

/// Where the entries of a bucket are.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Root<'a> {
    /// In the tree with this root page.
    Page(u64),
    /// In a leaf inside of the page with the list of buckets.
    Inline(Page<'a>),
}

impl<'a> Root<'a> {
    /// Parses a bucket's `value` from the bucket list on `page`.
    pub(crate) fn parse(page: u64, value: &'a [u8]) -> Result<Self, Damage> {
        match (u64_at(value, 0), value.get(16..)) {
            (Some(0), Some(inline)) => {
                let inline = Page::parse_inline(page, inline)?;
                inline.leaf(EntryKind::Value)?;
                Ok(Self::Inline(inline))
            }
            (Some(root), Some([])) => Ok(Self::Page(root)),
            _ => Err(Damage::of_page(page, "a bucket can't be decoded")),
        }
    }
}

/// Reads the leaves of one bucket in order, and checks the order of their keys.
///
/// No page is read twice, so the work is bounded by the file size. Iteration stops at the first
/// damage.
pub(crate) struct Leaves<'a> {
    database: Database<'a>,
    root: Option<Root<'a>>,
    kind: EntryKind,
    /// The branches above the next leaf, each with the index of its next child.
    path: Vec<(Page<'a>, usize)>,
    order: Order<'a>,
    used: PageSet,
}

impl<'a> Leaves<'a> {
    pub(crate) fn new(
        database: Database<'a>,
        root: Root<'a>,
        kind: EntryKind,
        used: PageSet,
    ) -> Self {
        Self { database, root: Some(root), kind, path: Vec::new(), order: Order::default(), used }
    }

    /// The pages that have been read, and those that were in the set before.
    pub(crate) fn into_used(self) -> PageSet {
        self.used
    }

    /// The next page, and its entries unless it is a branch. A branch comes before the pages below
    /// it.
    pub(crate) fn next_page(&mut self) -> Option<Result<(Page<'a>, Option<Leaf<'a>>), Damage>> {
        let page = self.read_page();
        if page.is_err() {
            self.path.clear();
        }
        page.transpose()
    }

    fn read_page(&mut self) -> Result<Option<(Page<'a>, Option<Leaf<'a>>)>, Damage> {
        let page = match self.root.take() {
            Some(Root::Inline(page)) => return self.ordered(page).map(Some),
            Some(Root::Page(page)) => page,
            None => match self.next_child()? {
                Some(page) => page,
                None => return Ok(None),
            },
        };
        let page = self.database.page(page)?;
        if !self.used.insert(page.id, page.span) {
            return Err(Damage::of_page(page.id, "the page is used twice"));
        }
        // bbolt removes empty pages, except the only page of a bucket.
        if page.is_empty() && (page.is_branch() || !self.path.is_empty()) {
            return Err(Damage::of_page(page.id, "the page is empty"));
        }
        if page.is_branch() {
            // Check the last child now, because a branch whose elements overflow the page would
            // otherwise seem to have no children.
            page.last_child()?;
            self.path.push((page, 0));
            return Ok(Some((page, None)));
        }
        self.ordered(page).map(Some)
    }

    fn next_child(&mut self) -> Result<Option<u64>, Damage> {
        while let Some((branch, index)) = self.path.last_mut() {
            if let Some(child) = branch.child(*index) {
                let (key, page) = child?;
                *index += 1;
                let id = branch.id;
                return if self.order.accepts_branch(key) {
                    Ok(Some(page))
                } else {
                    Err(Damage::of_page(id, OUT_OF_ORDER))
                };
            }
            self.path.pop();
        }
        Ok(None)
    }

    fn ordered(&mut self, page: Page<'a>) -> Result<(Page<'a>, Option<Leaf<'a>>), Damage> {
        let leaf = page.leaf(self.kind)?;
        if leaf.entries().all(|(key, _)| self.order.accepts(key)) {
            Ok((page, Some(leaf)))
        } else {
            Err(Damage::of_page(page.id, OUT_OF_ORDER))
        }
    }
}

pub(crate) const OUT_OF_ORDER: &str = "the keys are not in order";

impl<'a> Iterator for Leaves<'a> {
    type Item = Result<Leaf<'a>, Damage>;

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            match self.next_page()? {
                Ok((_, None)) => {}
                Ok((_, Some(leaf))) => return Some(Ok(leaf)),
                Err(damage) => return Some(Err(damage)),
            }
        }
    }
}

/// Checks that keys ascend, both within a page and across pages.
#[derive(Default)]
pub(crate) struct Order<'a> {
    /// The last key, and whether it came from a leaf entry rather than a branch.
    last: Option<(&'a [u8], bool)>,
}

impl<'a> Order<'a> {
    pub(crate) fn accepts(&mut self, key: &'a [u8]) -> bool {
        self.follows(key, true)
    }

    /// Checks a branch key. The next key may equal it, because a branch key is at most the first
    /// key of its child.
    pub(crate) fn accepts_branch(&mut self, key: &'a [u8]) -> bool {
        self.follows(key, false)
    }

    fn follows(&mut self, key: &'a [u8], is_entry: bool) -> bool {
        match self.last.replace((key, is_entry)) {
            None => true,
            Some((last, true)) => is_lower(last, key),
            Some((last, false)) => last <= key,
        }
    }
}

/// A faster `one < other`. Most keys are revisions that differ in their first 8 bytes, so compare
/// those as a number; the `memcmp` of a static build compares one byte at a time.
fn is_lower(one: &[u8], other: &[u8]) -> bool {
    let number = |key: &[u8]| key.first_chunk().copied().map(u64::from_be_bytes);
    match (number(one), number(other)) {
        (Some(one), Some(other)) if one != other => one < other,
        _ => one < other,
    }
}
