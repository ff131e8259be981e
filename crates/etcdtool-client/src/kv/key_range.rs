//! Key ranges: one key, or a half-open range.

/// A key, or the keys `[key, end)` in byte order, in the notation of etcd's API.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyRange {
    key: Vec<u8>,
    end: Option<Vec<u8>>,
}

/// As a range end, this means no upper bound. As a key, it is the lowest one.
const NUL: &[u8] = b"\0";

impl KeyRange {
    pub fn single(key: impl Into<Vec<u8>>) -> Self {
        Self { key: key.into(), end: None }
    }

    pub fn between(key: impl Into<Vec<u8>>, end: impl Into<Vec<u8>>) -> Self {
        Self { key: key.into(), end: Some(end.into()) }
    }

    pub fn from_key(key: impl Into<Vec<u8>>) -> Self {
        Self::between(non_empty(key.into()), NUL)
    }

    /// All keys with this prefix. The empty prefix stands for all keys.
    pub fn prefix(prefix: impl Into<Vec<u8>>) -> Self {
        let prefix = prefix.into();
        let end = prefix_end(&prefix);
        Self::between(non_empty(prefix), end)
    }

    pub fn key(&self) -> &[u8] {
        &self.key
    }

    pub fn end(&self) -> Option<&[u8]> {
        self.end.as_deref()
    }

    pub fn is_single(&self) -> bool {
        // In etcd's API, an empty range end means one key.
        self.end.as_ref().is_none_or(Vec::is_empty)
    }

    pub fn contains(&self, key: &[u8]) -> bool {
        let is_before_end = |end: &[u8]| end == NUL || key < end;
        match self.end() {
            Some(end) if !end.is_empty() => key >= self.key() && is_before_end(end),
            _ => key == self.key(),
        }
    }

    /// Whether all keys of the other range are in this one.
    pub fn includes(&self, other: &Self) -> bool {
        let end = |range: &Self| range.end.clone().filter(|end| end != NUL);
        match (self.is_single(), other.is_single()) {
            (_, true) => self.contains(other.key()),
            (true, false) => false,
            (false, false) => {
                let ends_later = match (end(self), end(other)) {
                    (None, _) => true,
                    (Some(_), None) => false,
                    (Some(end), Some(other)) => end >= other,
                };
                self.key() <= other.key() && ends_later
            }
        }
    }

    /// The keys that are in both ranges.
    pub fn common(&self, other: &Self) -> Option<Self> {
        if other.includes(self) {
            return Some(self.clone());
        }
        if self.includes(other) {
            return Some(other.clone());
        }
        let (first, second) = if self.key <= other.key { (self, other) } else { (other, self) };
        // Neither includes the other one, so the first one ends earlier.
        let is_common = !second.is_single() && first.contains(&second.key);
        is_common.then(|| Self::between(second.key.clone(), first.end.clone().unwrap_or_default()))
    }

    /// This range with an empty start key replaced by the lowest key, because only a watch accepts
    /// the empty key.
    #[must_use]
    pub fn for_reading(&self) -> Self {
        Self { key: non_empty(self.key.clone()), end: self.end.clone() }
    }

    pub fn is_whole_keyspace(&self) -> bool {
        self.key == NUL && self.end() == Some(NUL)
    }
}

/// No key is empty, so a range from the empty key starts at the lowest one.
fn non_empty(key: Vec<u8>) -> Vec<u8> {
    if key.is_empty() { NUL.to_vec() } else { key }
}

/// The first key after all keys with this prefix.
fn prefix_end(prefix: &[u8]) -> Vec<u8> {
    let mut end = prefix.to_vec();
    while let Some(last) = end.pop() {
        if last < 0xff {
            end.push(last + 1);
            return end;
        }
    }
    NUL.to_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_prefix_ends_before_the_next_sibling() {
        let range = KeyRange::prefix("foo");
        assert_eq!((range.key(), range.end()), (&b"foo"[..], Some(&b"fop"[..])));
        assert_eq!(KeyRange::prefix(b"a\xff\xff").end(), Some(&b"b"[..]));
        assert_eq!(KeyRange::prefix(b"\xff\xff").end(), Some(NUL));
        assert!(!KeyRange::prefix(b"\xff").is_whole_keyspace());
    }

    #[test]
    fn a_range_includes_its_parts() {
        let part = KeyRange::between("b", "c");
        for (range, expected) in [
            (KeyRange::prefix(""), true),
            (KeyRange::from_key("b"), true),
            (KeyRange::between("a", "c"), true),
            (KeyRange::between("a", "b"), false),
            (KeyRange::from_key("ba"), false),
            (KeyRange::single("b"), false),
        ] {
            assert_eq!(range.includes(&part), expected, "{range:?}");
            assert!(range.includes(&range));
        }
        assert!(!part.includes(&KeyRange::from_key("b")));
        assert!(part.includes(&KeyRange::single("ba")));
        assert!(!part.includes(&KeyRange::single("c")));
    }

    #[test]
    fn ranges_have_common_keys() {
        let range = KeyRange::between;
        for (one, other, common) in [
            (range("a", "c"), range("b", "d"), Some(range("b", "c"))),
            (range("a", "c"), range("c", "d"), None),
            (range("a", "c"), KeyRange::single("b"), Some(KeyRange::single("b"))),
            (range("a", "c"), KeyRange::single("c"), None),
            (range("a", "c"), KeyRange::from_key("b"), Some(range("b", "c"))),
            (range("a", "c"), KeyRange::prefix(""), Some(range("a", "c"))),
        ] {
            assert_eq!(one.common(&other), common, "{one:?} {other:?}");
            assert_eq!(other.common(&one), common, "{other:?} {one:?}");
        }
    }

    #[test]
    fn an_empty_prefix_or_start_is_the_whole_keyspace() {
        assert!(KeyRange::prefix("").is_whole_keyspace());
        assert!(KeyRange::from_key("").is_whole_keyspace());
        assert!(KeyRange::from_key("\0").is_whole_keyspace());
        assert!(!KeyRange::single("").is_whole_keyspace());
        assert!(!KeyRange::from_key("a").is_whole_keyspace());
    }
}
