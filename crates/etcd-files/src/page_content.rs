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
    pub(crate) fn leaf<'a>(
        kind: EntryKind,
        entries: impl Iterator<Item = (&'a [u8], &'a [u8])> + Clone,
    ) -> Option<Self> {
        let count = u16::try_from(entries.clone().count()).ok()?;
        let size = |(key, value): (&[u8], &[u8])| ELEMENT + key.len() + value.len();
        let mut bytes = Vec::with_capacity(entries.clone().map(size).sum());
        let mut position = usize::from(count) * ELEMENT;
        for (key, value) in entries.clone() {
            for number in [kind as usize, position, key.len(), value.len()] {
                bytes.extend(u32::try_from(number).ok()?.to_ne_bytes());
            }
            position = position + key.len() + value.len() - ELEMENT;
        }
        for (key, value) in entries {
            bytes.extend(key);
            bytes.extend(value);
        }
        Some(Self { flags: LEAF, count, bytes })
    }

    /// A branch with the first key and the number of each page below it.
    pub(crate) fn branch(children: &[(&[u8], u64)]) -> Option<Self> {
        let count = u16::try_from(children.len()).ok()?;
        let mut bytes = Vec::new();
        let mut position = children.len() * ELEMENT;
        for (key, page) in children {
            for number in [position, key.len()] {
                bytes.extend(u32::try_from(number).ok()?.to_ne_bytes());
            }
            bytes.extend(page.to_ne_bytes());
            position = position + key.len() - ELEMENT;
        }
        bytes.extend(children.iter().flat_map(|(key, _)| *key));
        Some(Self { flags: BRANCH, count, bytes })
    }

    /// Appends the page to `pages`, padded to whole pages. A large page takes overflow pages.
    pub(crate) fn write(&self, id: u64, page_size: usize, pages: &mut Vec<u8>) {
        let span = (HEADER + self.bytes.len()).div_ceil(page_size);
        let end = pages.len() + span * page_size;
        pages.extend(id.to_ne_bytes());
        pages.extend([self.flags, self.count].map(u16::to_ne_bytes).as_flattened());
        pages.extend((span as u32 - 1).to_ne_bytes());
        pages.extend(&self.bytes);
        pages.resize(end, 0);
    }
}
