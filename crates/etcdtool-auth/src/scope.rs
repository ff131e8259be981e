//! The forms of a permission's keys, and the likely mistakes in them.

use etcdtool_client::base::{printable, shell_bytes};
use etcdtool_client::kv::KeyRange;
use schemars::JsonSchema;
use serde::Serialize;

use crate::Keys;

/// The keys of a permission.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// Only `key`; `range_end` is empty.
    Key,
    /// All keys with the prefix `key`.
    Prefix,
    /// `key` and all later keys; `range_end` is a NUL.
    FromKey,
    /// All keys: `key` is a NUL or, for the root role, empty; `range_end` is a NUL.
    All,
    /// From `key` up to, but not including, `range_end`.
    Range,
}

impl Scope {
    pub fn of(key: &[u8], range_end: &[u8]) -> Self {
        if range_end.is_empty() {
            return Self::Key;
        }
        // The range of the root role starts at the empty key.
        let first = if key.is_empty() { b"\0" } else { key };
        let range = KeyRange::between(first, range_end);
        if range.is_whole_keyspace() {
            Self::All
        } else if KeyRange::prefix(key) == range {
            Self::Prefix
        } else if KeyRange::from_key(key) == range {
            Self::FromKey
        } else {
            Self::Range
        }
    }

    pub fn describe(self, key: &[u8], end: &[u8]) -> String {
        let key = printable(key);
        let end = printable(end);
        match self {
            Self::Key => key.into_owned(),
            Self::Prefix => format!("{key}* (prefix)"),
            Self::FromKey => format!("from {key} on"),
            Self::All => "all keys".to_owned(),
            Self::Range => format!("from {key} up to {end}"),
        }
    }
}

/// A warning if a permission in the file probably covers fewer or more keys than intended.
pub(super) fn likely_mistake(Keys { key, end }: &Keys) -> Option<String> {
    let shown = printable(key);
    match Scope::of(key, end) {
        _ if key.contains(&b'*') => Some(format!("the * in '{shown}' is not a wildcard")),
        Scope::Key if key.ends_with(b"/") => Some(format!(
            "'{shown}' is only one key: for the keys under it, write 'prefix' instead of 'key'"
        )),
        Scope::Prefix if str::from_utf8(key).is_ok() => wide_prefix_warning(key),
        _ => None,
    }
}

/// The warning for a prefix that ends inside a name, and so includes longer names.
pub fn wide_prefix_warning(prefix: &[u8]) -> Option<String> {
    let is_inside_name = String::from_utf8_lossy(prefix).ends_with(char::is_alphanumeric);
    if !is_inside_name {
        return None;
    }
    let shown = printable(prefix);
    let below = [prefix, b"/"].concat();
    Some(format!(
        "the prefix '{shown}' also includes keys such as '{shown}2/a': to match only the keys under it, use {}",
        shell_bytes(&below)
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scope_describes_key_and_range_end() {
        assert_eq!(Scope::of(b"k", b""), Scope::Key);
        assert_eq!(Scope::of(b"\0", b""), Scope::Key);
        assert_eq!(Scope::of(b"p/", b"p0"), Scope::Prefix);
        assert_eq!(Scope::of(b"\xff\xff", b"\0"), Scope::Prefix);
        assert_eq!(Scope::of(b"k", b"\0"), Scope::FromKey);
        assert_eq!(Scope::of(b"\0", b"\0"), Scope::All);
        assert_eq!(Scope::of(b"", b"\0"), Scope::All);
        assert_eq!(Scope::of(b"a", b"c"), Scope::Range);
    }

    #[test]
    fn keys_that_are_probably_not_meant_get_a_warning() {
        let warning = |key: &[u8], end: &[u8]| {
            let (key, end) = (key.to_vec(), end.to_vec());
            likely_mistake(&Keys { key, end })
        };
        assert!(warning(b"shop/*", b"").unwrap().contains("not a wildcard"));
        assert!(warning(b"shop/", b"").unwrap().contains("only one key"));
        assert!(warning(b"shop", b"shoq").unwrap().contains("'shop2/a'"));
        assert_eq!(warning(b"shop/", b"shop0"), None);
        assert_eq!(warning(b"shop", b""), None);
        assert_eq!(warning(b"\xffa", b"\xffb"), None);
    }
}
