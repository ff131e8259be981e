use crate::leaf::EntryKind;
use crate::page_layout::{BRANCH, ELEMENT, HEADER, LEAF};

/// A new page without its number.
pub(crate) struct PageContent {
    pub(crate) flags: u16,
    pub(crate) count: u16,
    /// What follows the header.
    pub(crate) bytes: Vec<u8>,
}

impl PageContent {
    /// A leaf of any size. Returns none if there are more entries or bytes than a page can have.
    ///
    /// The page has a fixed-size header for each element, followed by all keys and values. Each
    /// header stores the distance from its own start, not the page's, to its key.
    pub(crate) fn leaf<'a>(
        kind: EntryKind,
        entries: impl Iterator<Item = (&'a [u8], &'a [u8])> + Clone,
    ) -> Option<Self> {
        let count = u16::try_from(entries.clone().count()).ok()?;
        let size = |(key, value): (&[u8], &[u8])| ELEMENT + key.len() + value.len();
        let mut bytes = Vec::with_capacity(entries.clone().map(size).sum());
        let mut key_start = usize::from(count) * ELEMENT;
        for (key, value) in entries.clone() {
            let header_start = bytes.len();
            push_u32(&mut bytes, kind as usize)?;
            push_u32(&mut bytes, key_start - header_start)?;
            push_u32(&mut bytes, key.len())?;
            push_u32(&mut bytes, value.len())?;
            key_start += key.len() + value.len();
        }
        for (key, value) in entries {
            bytes.extend(key);
            bytes.extend(value);
        }
        Some(Self { flags: LEAF, count, bytes })
    }

    /// A branch with the first key and the number of each page below it. As in a leaf, the element
    /// headers come first, and each stores the distance from its own start to its key.
    pub(crate) fn branch(children: &[(&[u8], u64)]) -> Option<Self> {
        let count = u16::try_from(children.len()).ok()?;
        let mut bytes = Vec::new();
        let mut key_start = children.len() * ELEMENT;
        for (key, page) in children {
            let header_start = bytes.len();
            push_u32(&mut bytes, key_start - header_start)?;
            push_u32(&mut bytes, key.len())?;
            bytes.extend(page.to_ne_bytes());
            key_start += key.len();
        }
        bytes.extend(children.iter().flat_map(|(key, _)| *key));
        Some(Self { flags: BRANCH, count, bytes })
    }

    /// Appends the page to `pages`, padded to whole pages. A large page takes overflow pages.
    pub(crate) fn write(&self, id: u64, page_size: usize, pages: &mut Vec<u8>) {
        let span = (HEADER + self.bytes.len()).div_ceil(page_size);
        let end = pages.len() + span * page_size;
        pages.extend(id.to_ne_bytes());
        pages.extend(self.flags.to_ne_bytes());
        pages.extend(self.count.to_ne_bytes());
        let overflow_pages = span as u32 - 1;
        pages.extend(overflow_pages.to_ne_bytes());
        pages.extend(&self.bytes);
        pages.resize(end, 0);
    }
}

/// Appends a 32-bit field. Returns `None` if the number does not fit.
fn push_u32(bytes: &mut Vec<u8>, number: usize) -> Option<()> {
    bytes.extend(u32::try_from(number).ok()?.to_ne_bytes());
    Some(())
}
