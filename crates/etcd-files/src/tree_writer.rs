//! Writes trees of pages, one page after the other, in constant memory.

use std::io::{self, Write};

use crate::leaf::EntryKind;
use crate::page_content::PageContent;
use crate::page_layout::{ELEMENT, HEADER};

/// The buffer is flushed when it reaches this size.
const BUFFER: usize = 1 << 20;

pub(crate) struct PageWriter<'w> {
    out: &'w mut dyn Write,
    page_size: usize,
    buffer: Vec<u8>,
    /// Number of the next page.
    next: u64,
}

impl<'w> PageWriter<'w> {
    /// Creates a writer. `out` must be positioned at the start of page `next`.
    pub(crate) fn new(out: &'w mut dyn Write, page_size: usize, next: u64) -> Self {
        Self { out, page_size, buffer: Vec::with_capacity(BUFFER * 2), next }
    }

    /// Adds a page and returns its number.
    fn add(&mut self, page: Option<PageContent>) -> io::Result<u64> {
        let id = self.next;
        let start = self.buffer.len();
        let page = page.ok_or_else(too_large)?;
        page.write(id, self.page_size, &mut self.buffer);
        self.next += ((self.buffer.len() - start) / self.page_size) as u64;
        if self.buffer.len() >= BUFFER {
            self.out.write_all(&self.buffer)?;
            self.buffer.clear();
        }
        Ok(id)
    }

    /// Flushes the buffer, and returns the page number after the last page.
    pub(crate) fn finish(self) -> io::Result<u64> {
        self.out.write_all(&self.buffer)?;
        Ok(self.next)
    }
}

fn too_large() -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, "an entry is too large")
}

/// The unwritten elements of one tree level: keys with values for a leaf, or keys with page numbers
/// for a branch.
struct Level<'a, T> {
    elements: Vec<(&'a [u8], T)>,
    /// The size of a page that holds these elements.
    size: usize,
}

impl<T> Default for Level<'_, T> {
    fn default() -> Self {
        Self { elements: Vec::new(), size: HEADER }
    }
}

impl<'a, T> Level<'a, T> {
    /// Adds an element of this size. If the page is full, returns its elements, except `remaining`
    /// ones for the next page.
    fn add(
        &mut self,
        element: (&'a [u8], T),
        size: usize,
        page_size: usize,
        remaining: usize,
    ) -> Option<Vec<(&'a [u8], T)>> {
        let mut full = None;
        // Put at least two elements on a page, because two large values waste less space together
        // than apart.
        if self.size + size > self.size.next_multiple_of(page_size)
            && self.elements.len() >= 2 + remaining
        {
            let rest = self.elements.split_off(self.elements.len() - remaining);
            self.size = HEADER + rest.iter().map(|(key, _)| ELEMENT + key.len()).sum::<usize>();
            full = Some(std::mem::replace(&mut self.elements, rest));
        }
        self.size += size;
        self.elements.push(element);
        full
    }
}

/// Writes the tree of a bucket, or of the bucket list.
pub(crate) struct TreeWriter<'a> {
    kind: EntryKind,
    leaf: Level<'a, &'a [u8]>,
    /// The branches, up to the root.
    branches: Vec<Level<'a, u64>>,
}

impl<'a> TreeWriter<'a> {
    pub(crate) fn new(kind: EntryKind) -> Self {
        Self { kind, leaf: Level::default(), branches: Vec::new() }
    }

    /// Adds an entry. Entries must be in the order of their keys.
    pub(crate) fn add(
        &mut self,
        key: &'a [u8],
        value: &'a [u8],
        pages: &mut PageWriter<'_>,
    ) -> io::Result<()> {
        let size = ELEMENT + key.len() + value.len();
        match self.leaf.add((key, value), size, pages.page_size, 0) {
            Some(entries) => self.write_leaf(&entries, pages),
            None => Ok(()),
        }
    }

    fn write_leaf(
        &mut self,
        entries: &[(&'a [u8], &'a [u8])],
        pages: &mut PageWriter<'_>,
    ) -> io::Result<()> {
        let page = pages.add(PageContent::leaf(self.kind, entries.iter().copied()))?;
        self.add_child(0, first_key(entries), page, pages)
    }

    fn add_child(
        &mut self,
        level: usize,
        key: &'a [u8],
        page: u64,
        pages: &mut PageWriter<'_>,
    ) -> io::Result<()> {
        if level == self.branches.len() {
            self.branches.push(Level::default());
        }
        let size = ELEMENT + key.len();
        let branch = self.branches.get_mut(level);
        // Carry one child over to the next page, because a bbolt branch never has only one child.
        let full = branch.and_then(|branch| branch.add((key, page), size, pages.page_size, 1));
        let Some(children) = full else {
            return Ok(());
        };
        let page = pages.add(PageContent::branch(&children))?;
        self.add_child(level + 1, first_key(&children), page, pages)
    }

    /// Writes the rest, and returns the number of the root.
    pub(crate) fn finish(mut self, pages: &mut PageWriter<'_>) -> io::Result<u64> {
        let entries = std::mem::take(&mut self.leaf).elements;
        if self.branches.is_empty() {
            return pages.add(PageContent::leaf(self.kind, entries.into_iter()));
        }
        self.write_leaf(&entries, pages)?;
        let mut level = 0;
        loop {
            let branch = self.branches.get_mut(level).map(std::mem::take);
            let children = branch.unwrap_or_default().elements;
            let page = pages.add(PageContent::branch(&children))?;
            level += 1;
            if level == self.branches.len() {
                return Ok(page);
            }
            self.add_child(level, first_key(&children), page, pages)?;
        }
    }

    /// Writes the remaining pages, and returns this bucket's value for the bucket list.
    pub(crate) fn finish_bucket(self, pages: &mut PageWriter<'_>) -> io::Result<Vec<u8>> {
        // A small bucket is stored inline in the bucket list.
        let is_small = self.branches.is_empty() && self.leaf.size <= pages.page_size / 4;
        if is_small {
            let entries = self.leaf.elements.iter().copied();
            let page = PageContent::leaf(self.kind, entries).ok_or_else(too_large)?;
            let mut value = vec![0; 16];
            page.write(0, pages.page_size, &mut value);
            value.truncate(16 + self.leaf.size);
            return Ok(value);
        }
        let root = self.finish(pages)?;
        Ok([root.to_ne_bytes(), [0; 8]].concat())
    }
}

fn first_key<'a, T>(elements: &[(&'a [u8], T)]) -> &'a [u8] {
    elements.first().map_or(&[], |(key, _)| key)
}
