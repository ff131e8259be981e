//! The checks of every command that deletes the keys which its source lacks: `import --prune`,
//! `mirror --prune` and `revert`. Each command decides between a refusal and a warning.

use etcdtool_client::base::printable;

/// The keys that a pruning can delete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reach {
    Prefix,
    /// All keys, and the source is a whole store, too.
    WholeStore,
    /// All keys, although the source is only a prefix.
    BeyondSource,
}

impl Reach {
    pub(crate) fn of(source_prefix: &[u8], target_prefix: &[u8]) -> Self {
        if !target_prefix.is_empty() {
            Self::Prefix
        } else if source_prefix.is_empty() {
            Self::WholeStore
        } else {
            Self::BeyondSource
        }
    }
}

/// The warning for a prefix that maps to an empty one.
pub fn reach_warning(source_prefix: &[u8], target_prefix: &[u8]) -> Option<String> {
    if Reach::of(source_prefix, target_prefix) != Reach::BeyondSource {
        return None;
    }
    let prefix = printable(source_prefix);
    Some(format!(
        "the destination has no prefix, so --prune deletes every key in its store that does not come from '{prefix}'"
    ))
}

/// Whether the pruning would only empty its target, which usually means a wrong source.
/// `target_keys` is `None` if they have not been counted.
pub(crate) fn empties_target(source_keys: u64, target_keys: Option<u64>) -> bool {
    source_keys == 0 && target_keys != Some(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_prefix_that_maps_to_the_whole_store_gets_a_warning() {
        assert!(reach_warning(b"app/", b"").unwrap().contains("'app/'"));
        for (source, target) in [("", ""), ("", "copy/"), ("app/", "copy/")] {
            assert_eq!(reach_warning(source.as_bytes(), target.as_bytes()), None);
        }
    }

    #[test]
    fn empty_source_is_harmless_only_if_the_target_is_known_to_be_empty() {
        assert!(empties_target(0, None) && empties_target(0, Some(1)));
        assert!(!empties_target(0, Some(0)) && !empties_target(1, Some(1)));
    }
}
