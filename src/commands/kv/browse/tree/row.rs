//! The rows of the tree, which are sorted.

use etcdtool_client::kv::KeyRange;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::commands::kv::browse) struct Row {
    /// The key, or the last directory of a chain including the separator; for a gap, the first
    /// possible key.
    pub name: Vec<u8>,
    /// The length of the parent directory's name.
    pub known: usize,
    pub depth: usize,
    pub kind: Kind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::commands::kv::browse) enum Kind {
    Directory { is_open: bool },
    Gap(Gap),
    Key,
}

/// Keys of one level that are not loaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::commands::kv::browse) struct Gap {
    pub range: KeyRange,
    /// The number of keys to load at a time.
    pub page: i64,
}

impl Row {
    /// The sort key: the name, then a rank that puts a directory before its content, which can
    /// start with a key of the same name.
    pub(super) fn order(&self) -> (&[u8], u8) {
        let rank = match self.kind {
            Kind::Directory { .. } => DIRECTORY,
            Kind::Gap(_) => 1,
            Kind::Key => KEY,
        };
        (&self.name, rank)
    }

    pub(in crate::commands::kv::browse) fn is_directory(&self) -> bool {
        matches!(self.kind, Kind::Directory { .. })
    }

    pub(in crate::commands::kv::browse) fn is_gap(&self) -> bool {
        matches!(self.kind, Kind::Gap(_))
    }

    /// The first key after the row and its content.
    pub(super) fn end(&self) -> Vec<u8> {
        end_of(&self.name, self.is_directory())
    }
}

pub(super) const DIRECTORY: u8 = 0;
pub(super) const KEY: u8 = 2;

/// The first possible key after a key or a directory.
pub(in crate::commands::kv::browse) fn end_of(name: &[u8], is_directory: bool) -> Vec<u8> {
    if is_directory {
        KeyRange::prefix(name).end().unwrap_or_default().to_vec()
    } else {
        [name, b"\0"].concat()
    }
}

/// The part of the range from this key on; none if it is empty.
pub(super) fn range_from(range: &KeyRange, start: &[u8]) -> Option<KeyRange> {
    // A `start` of NUL is the end of an unbounded range, so nothing follows it.
    let is_inside = start != b"\0" && range.contains(start);
    is_inside.then(|| KeyRange::between(start, range.end().unwrap_or_default()))
}

/// The part of the range before this key; none if it is empty.
pub(super) fn range_before(range: &KeyRange, end: &[u8]) -> Option<KeyRange> {
    (range.key() < end).then(|| KeyRange::between(range.key(), end))
}
