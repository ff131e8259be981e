//! Replaces the prefix of keys.

use std::sync::{Arc, OnceLock};

use etcdtool_client::base::Reporter;
use etcdtool_client::{Connection, Result, auth};

use crate::kubernetes::moved_value_warning;

#[derive(Clone, Debug, Default)]
pub struct PrefixRewrite {
    from: Vec<u8>,
    to: Vec<u8>,
    /// Shared by all clones, so that a command with several passes warns once.
    warned: Arc<OnceLock<()>>,
    /// Shared in the same way, because etcd logs each such question as a failed login.
    has_authentication: Arc<OnceLock<bool>>,
}

impl PrefixRewrite {
    pub fn new(from: impl Into<Vec<u8>>, to: impl Into<Vec<u8>>) -> Self {
        Self { from: from.into(), to: to.into(), ..Self::default() }
    }

    pub fn from(&self) -> &[u8] {
        &self.from
    }

    pub fn to(&self) -> &[u8] {
        &self.to
    }

    /// Whether both prefixes are empty, so that keys stay as they are.
    pub(crate) fn is_empty(&self) -> bool {
        self.from.is_empty() && self.to.is_empty()
    }

    pub(crate) fn reversed(&self) -> Self {
        Self::new(self.to.clone(), self.from.clone())
    }

    pub fn apply(&self, key: &[u8]) -> Vec<u8> {
        let rest = key.trim_prefix(self.from.as_slice());
        [self.to.as_slice(), rest].concat()
    }

    /// Whether a copy may join the live lease of its original. With authentication, using a lease
    /// needs the permission to write all its keys, so a key with a new name can lock its owner out.
    pub(crate) async fn may_share_lease(&self, connection: &Connection) -> Result<bool> {
        if self.from == self.to {
            return Ok(true);
        }
        if let Some(has_authentication) = self.has_authentication.get() {
            return Ok(!has_authentication);
        }
        let connection = connection.with_command_timeout();
        let is_on = auth::has_authentication(&connection).await? && !connection.is_kine().await;
        Ok(!self.has_authentication.get_or_init(|| is_on))
    }

    /// Warns of the first value that cannot be decrypted under its new key.
    pub(crate) fn warn_if_undecryptable(&self, new_key: &[u8], value: &[u8], reporter: &Reporter) {
        if self.from != self.to
            && self.warned.get().is_none()
            && let Some(warning) = moved_value_warning(new_key, value)
        {
            self.warned.get_or_init(|| reporter.warn_always(&warning));
        }
    }

    /// The key that would become empty, if there is one.
    pub(crate) fn emptied_key(&self) -> Option<&[u8]> {
        (self.to.is_empty() && !self.from.is_empty()).then_some(&self.from)
    }

    /// Whether the old and the new key ranges overlap, assuming that both are in the same cluster.
    pub fn overlaps(&self) -> bool {
        self.from.starts_with(&self.to) || self.to.starts_with(&self.from)
    }
}

/// Whether a prefix that should select keys of a file was probably meant to be added to them.
#[derive(Clone, Copy, Debug, Default)]
pub struct PrefixUse {
    has_keys: bool,
    /// A file with `tenants/a/` may well have nothing for `tenants/b/`.
    has_first_folder: bool,
}

impl PrefixUse {
    /// For an export or a snapshot, whose keys are known to be whole.
    pub(crate) const WHOLE_KEYS: Self = Self { has_keys: false, has_first_folder: true };

    pub(crate) fn add(&mut self, key: &[u8], prefix: &[u8]) {
        self.has_keys = true;
        if !self.has_first_folder {
            let slash = prefix.iter().skip(1).position(|byte| *byte == b'/');
            let folder = slash.and_then(|slash| prefix.get(..slash + 2)).unwrap_or(prefix);
            self.has_first_folder = key.starts_with(folder);
        }
    }

    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self {
            has_keys: self.has_keys || other.has_keys,
            has_first_folder: self.has_first_folder || other.has_first_folder,
        }
    }

    /// Whether there are keys, but none has even the prefix's first folder.
    pub fn is_missed(self) -> bool {
        self.has_keys && !self.has_first_folder
    }
}

#[cfg(test)]
mod tests {
    use super::PrefixRewrite;

    #[test]
    fn prefix_is_replaced_once() {
        let apply = |from: &str, to: &str, key: &[u8]| PrefixRewrite::new(from, to).apply(key);
        assert_eq!(apply("a/", "b/", b"a/a/\xff"), b"b/a/\xff");
        assert_eq!(apply("", "b/", b"x"), b"b/x");
        assert_eq!(apply("a/", "", b"a/"), b"");
    }

    #[test]
    fn prefixes_overlap_if_one_begins_with_the_other() {
        let overlaps = |from: &str, to: &str| PrefixRewrite::new(from, to).overlaps();
        assert!(overlaps("a/", "a/b/") && overlaps("", "b") && overlaps("a/", ""));
        assert!(!overlaps("a/", "b/"));
    }
}
