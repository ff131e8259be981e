//! The layout of bbolt pages. Numbers are stored in native byte order.

pub(crate) fn u16_at(bytes: &[u8], at: usize) -> Option<u16> {
    Some(u16::from_ne_bytes(*bytes.get(at..)?.first_chunk()?))
}

pub(crate) fn u32_at(bytes: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_ne_bytes(*bytes.get(at..)?.first_chunk()?))
}

pub(crate) fn u64_at(bytes: &[u8], at: usize) -> Option<u64> {
    Some(u64::from_ne_bytes(*bytes.get(at..)?.first_chunk()?))
}

pub(crate) const HEADER: usize = 16;

pub(crate) const ELEMENT: usize = 16;

pub(crate) const BRANCH: u16 = 1;

pub(crate) const LEAF: u16 = 2;

pub(crate) const META: u16 = 4;

pub(crate) const FREELIST: u16 = 0x10;

pub(crate) fn elements(page: &[u8], count: u16) -> Option<&[[u8; ELEMENT]]> {
    let (elements, _) = page.get(HEADER..)?.as_chunks();
    elements.get(..usize::from(count))
}

/// The type of an entry, and where in the page its key begins, its value begins and its value ends.
pub(crate) fn positions(index: usize, element: &[u8; ELEMENT]) -> (usize, [usize; 3]) {
    let key = position(index, element, 1);
    let value = key.saturating_add(number(element, 2));
    let end = value.saturating_add(number(element, 3));
    (number(element, 0), [key, value, end])
}

/// Converts the offset in field `at` of an element, which is relative to the element, into a
/// position in the page.
pub(crate) fn position(index: usize, element: &[u8; ELEMENT], at: usize) -> usize {
    (HEADER + ELEMENT * index).saturating_add(number(element, at))
}

/// Reads the 32-bit field number `at` of an element. A leaf element has four such fields; a branch
/// element has two, followed by a 64-bit page number.
pub(crate) fn number(element: &[u8; ELEMENT], at: usize) -> usize {
    u32_at(element, 4 * at).unwrap_or_default() as usize
}
