//! Pages of a bbolt file.

use std::fmt;

use crate::Damage;
use crate::leaf::{EntryKind, Leaf};
use crate::page_content::PageContent;
use crate::page_layout::{
    BRANCH, ELEMENT, FREELIST, HEADER, LEAF, META, elements, number, position, positions, u16_at,
    u32_at, u64_at,
};

/// A page of a database. A large one continues on the pages that follow it.
#[derive(Clone, Copy)]
pub struct Page<'a> {
    pub(crate) id: u64,
    /// Number of pages; 0 for an inline page.
    pub(crate) span: u64,
    flags: u16,
    count: u16,
    bytes: &'a [u8],
}

/// The type of a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageKind {
    /// A meta page, which describes a transaction.
    Meta,
    /// Has the first key and the number of each page below it.
    Branch,
    /// Has keys and values.
    Leaf,
    /// Has the numbers of the free pages.
    Freelist,
    /// A type that bbolt does not write.
    Unknown(u16),
}

impl fmt::Debug for Page<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Page({}, {:?})", self.id, self.kind())
    }
}

impl<'a> Page<'a> {
    /// The type.
    pub fn kind(&self) -> PageKind {
        match self.flags {
            META => PageKind::Meta,
            BRANCH => PageKind::Branch,
            LEAF => PageKind::Leaf,
            FREELIST => PageKind::Freelist,
            flags => PageKind::Unknown(flags),
        }
    }

    /// Whether the page is embedded in the bucket list, as bbolt does for small buckets.
    pub fn is_inline(&self) -> bool {
        self.span == 0
    }

    /// Number of entries: keys or free pages. For a free list, 65535 means 65535 or more.
    pub fn entry_count(&self) -> u16 {
        self.count
    }

    /// Number of overflow pages that follow this page.
    pub fn overflow(&self) -> u64 {
        self.span.saturating_sub(1)
    }

    /// Size in bytes up to the end of the last key or value. The rest is unused.
    pub fn size_in_use(&self) -> usize {
        let elements = elements(self.bytes, self.count).unwrap_or_default();
        let Some((last, others)) = elements.split_last() else {
            return HEADER;
        };
        if self.is_branch() {
            position(others.len(), last, 0).saturating_add(number(last, 1))
        } else {
            let (_, [_, _, end]) = positions(others.len(), last);
            end
        }
    }

    /// Parses a page. `bytes` must run from the start of the page to the end of the database.
    pub(crate) fn parse(id: u64, bytes: &'a [u8], page_size: usize) -> Result<Self, Damage> {
        let page = Self::parse_start(id, bytes)?;
        let size = usize::try_from(page.span).ok().and_then(|span| span.checked_mul(page_size));
        let bytes = size
            .and_then(|size| bytes.get(..size))
            .ok_or_else(|| Damage::of_page(id, "the page is cut off"))?;
        Ok(Self { bytes, ..page })
    }

    /// Parses a page from its first bytes, without checking the length that its header states.
    pub(crate) fn parse_start(id: u64, bytes: &'a [u8]) -> Result<Self, Damage> {
        let header =
            || Some((u64_at(bytes, 0)?, u16_at(bytes, 8)?, u16_at(bytes, 10)?, u32_at(bytes, 12)?));
        let damage = |problem| Damage::of_page(id, problem);
        let (number, flags, count, overflow) =
            header().ok_or_else(|| damage("the page is cut off"))?;
        if number != id {
            return Err(damage("the page header has the wrong page number"));
        }
        Ok(Self { id, span: u64::from(overflow) + 1, flags, count, bytes })
    }

    /// Parses the inline page of a small bucket, which is embedded in the bucket list on page `id`.
    pub(crate) fn parse_inline(id: u64, bytes: &'a [u8]) -> Result<Self, Damage> {
        let (Some(LEAF), Some(count)) = (u16_at(bytes, 8), u16_at(bytes, 10)) else {
            return Err(Damage::of_page(id, "a small bucket has an unexpected type"));
        };
        Ok(Self { id, span: 0, flags: LEAF, count, bytes })
    }

    /// Whether the page has other pages below it.
    pub fn is_branch(&self) -> bool {
        self.flags == BRANCH
    }

    /// The first key and the page number of the child at `index`; `None` past the last child.
    pub(crate) fn child(&self, index: usize) -> Option<Result<(&'a [u8], u64), Damage>> {
        let element = elements(self.bytes, self.count)?.get(index)?;
        let start = position(index, element, 0);
        let key = self.bytes.get(start..start.saturating_add(number(element, 1)));
        let key = key.ok_or_else(|| Damage::of_page(self.id, "a key is outside of its page"));
        let page = u64_at(element, 8).unwrap_or_default();
        Some(key.map(|key| (key, page)))
    }

    /// The child page whose key range covers `wanted`.
    pub(crate) fn child_with(&self, wanted: &[u8]) -> Result<u64, Damage> {
        let mut children = (0..).map_while(|index| self.child(index));
        let first = children.next();
        let (_, mut page) =
            first.ok_or_else(|| Damage::of_page(self.id, "the page is empty"))??;
        for child in children {
            match child? {
                (key, next) if key <= wanted => page = next,
                _ => break,
            }
        }
        Ok(page)
    }

    /// The page number of this branch's last child.
    pub(crate) fn last_child(&self) -> Result<u64, Damage> {
        let last = usize::from(self.count).checked_sub(1);
        let last = last.and_then(|last| self.child(last));
        let (_, page) = last.ok_or_else(|| Damage::of_page(self.id, "the page is cut off"))??;
        Ok(page)
    }

    /// A copy of this branch whose last child is replaced by `page`.
    pub(crate) fn with_last_child(&self, page: u64) -> PageContent {
        let mut bytes = self.bytes.get(HEADER..).unwrap_or_default().to_vec();
        let number = (usize::from(self.count) * ELEMENT).saturating_sub(8);
        let number = bytes.get_mut(number..).and_then(<[u8]>::first_chunk_mut);
        if let Some(number) = number {
            *number = page.to_ne_bytes();
        }
        PageContent { flags: BRANCH, count: self.count, bytes }
    }

    pub(crate) fn leaf(&self, kind: EntryKind) -> Result<Leaf<'a>, Damage> {
        if self.flags != LEAF {
            return Err(Damage::of_page(self.id, "the page has an unexpected type"));
        }
        Leaf::parse(self.id, self.bytes, self.count, kind)
    }

    pub(crate) fn bytes(&self) -> &'a [u8] {
        self.bytes
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.count == 0
    }

    pub(crate) fn free_pages(&self) -> Option<impl Iterator<Item = u64> + use<'a>> {
        let (ids, _) = self.bytes.get(HEADER..)?.as_chunks::<8>();
        let ids = match self.count {
            // The count does not fit into the header, so it is stored as the first element.
            u16::MAX => {
                let (count, ids) = ids.split_first()?;
                ids.get(..usize::try_from(u64::from_ne_bytes(*count)).ok()?)?
            }
            count => ids.get(..usize::from(count))?,
        };
        let ids = ids.iter().map(|id| u64::from_ne_bytes(*id));
        (self.flags == FREELIST).then_some(ids)
    }
}
