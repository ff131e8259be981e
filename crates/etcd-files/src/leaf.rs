//! Pages with keys and values.

use crate::Damage;
use crate::page_layout::{ELEMENT, HEADER, elements, positions, u16_at};

/// Whether a leaf's entries are plain values or buckets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EntryKind {
    Value = 0,
    Bucket = 1,
}

/// A page with keys and values.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Leaf<'a> {
    page: u64,
    bytes: &'a [u8],
    elements: &'a [[u8; ELEMENT]],
    /// All keys and values as one slice, if they are contiguous.
    content: Option<&'a [u8]>,
}

impl<'a> Leaf<'a> {
    /// Parses a leaf, and checks that each key and value lies within the page.
    pub(crate) fn parse(
        page: u64,
        bytes: &'a [u8],
        count: u16,
        kind: EntryKind,
    ) -> Result<Self, Damage> {
        let damage = |problem| Damage::of_page(page, problem);
        let elements = elements(bytes, count).ok_or_else(|| damage("the page is cut off"))?;
        let mut is_contiguous = true;
        let mut start = 0;
        let mut end = 0;
        for (index, element) in elements.iter().enumerate() {
            let (flags, [key, value, next]) = positions(index, element);
            if flags != kind as usize {
                return Err(damage("an entry has an unexpected type"));
            }
            if next > bytes.len() || value > next {
                return Err(damage("an entry is outside of its page"));
            }
            if index == 0 {
                start = key;
            } else {
                is_contiguous &= key == end;
            }
            end = next;
        }
        let content = is_contiguous.then(|| bytes.get(start..end));
        Ok(Self { page, bytes, elements, content: content.flatten() })
    }

    /// Size in bytes, including overflow pages.
    pub(crate) fn size(&self) -> u64 {
        self.bytes.len() as u64
    }

    /// Number of the page.
    pub(crate) fn page(&self) -> u64 {
        self.page
    }

    pub(crate) fn content(&self) -> Option<&'a [u8]> {
        self.content
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = (&'a [u8], &'a [u8])> + use<'a> {
        let bytes = self.bytes;
        self.elements.iter().enumerate().map(move |(index, element)| {
            let (_, [key, value, end]) = positions(index, element);
            // `parse` has checked the positions.
            let part = |range| bytes.get(range).unwrap_or_default();
            (part(key..value), part(value..end))
        })
    }
}

/// Iterates over the entries of a possibly damaged leaf. Yields `None` for each entry that lies
/// outside `page`.
pub(crate) fn damaged_entries(page: &[u8]) -> impl Iterator<Item = Option<(&[u8], &[u8])>> {
    let (elements, _) = page.get(HEADER..).unwrap_or_default().as_chunks();
    let count = u16_at(page, 10).unwrap_or_default();
    elements.iter().take(count.into()).enumerate().map(|(index, element)| {
        let (_, [key, value, end]) = positions(index, element);
        Some((page.get(key..value)?, page.get(value..end)?))
    })
}
