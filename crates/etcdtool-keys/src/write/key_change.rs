//! A planned write of one key.

use etcd_client::proto::PbKeyValue;
use etcdtool_client::kv::{Compare, Write};

use crate::at_revision;
use crate::diff::KeyDifference;

/// Takes a key from its `current` state to the `wanted` one. `None` means that the key does not
/// exist.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyChange {
    pub current: Option<PbKeyValue>,
    pub wanted: Option<PbKeyValue>,
}

impl KeyChange {
    pub fn key(&self) -> &[u8] {
        let kv = self.current.as_ref().or(self.wanted.as_ref());
        kv.map_or(&[], |kv| &kv.key)
    }

    /// Whether the two states differ in their value, lease or existence.
    pub fn is_needed(&self) -> bool {
        let [current, wanted] =
            [&self.current, &self.wanted].map(|kv| kv.as_ref().map(|kv| (&kv.value, kv.lease)));
        current != wanted
    }

    pub fn write(&self) -> Write<'_> {
        match &self.wanted {
            Some(kv) => Write::Put { key: &kv.key, value: &kv.value, lease: kv.lease },
            None => Write::Delete { key: self.key() },
        }
    }

    /// The revision of the key's last write, which is 0 for a missing key.
    pub fn revision(&self) -> i64 {
        self.current.as_ref().map_or(0, |kv| kv.mod_revision)
    }

    /// The condition that the key is still in its `current` state.
    pub fn condition(&self) -> Compare {
        at_revision(self.key(), self.revision())
    }

    /// The key after its sign in a plan: `+` to create it, `~` to overwrite it, or `-` to delete
    /// it.
    pub fn signed_key(&self) -> Vec<u8> {
        let sign = match (&self.current, &self.wanted) {
            (None, _) => b"+ ",
            (_, None) => b"- ",
            _ => b"~ ",
        };
        [sign, self.key()].concat()
    }
}

/// A change is displayed as the difference from its current state to the wanted one.
impl From<KeyChange> for KeyDifference {
    fn from(change: KeyChange) -> Self {
        Self { old: change.current, new: change.wanted }
    }
}
