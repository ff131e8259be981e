//! Finds the deleted keys that `undelete` leaves out because a client has created them again.

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::counted;
use etcdtool_client::kv::Pair;

use super::{Selection, is_part_of, list_keys};
use crate::diff::KeyDifference;
use crate::past::deletion::Deletion;
use crate::past::wal::Doubts;

/// The selected keys that were deleted, and now exist with another value.
pub(super) fn find(
    selection: &Selection,
    differences: &[KeyDifference],
    deletion: Option<&Deletion>,
    log: Option<&Doubts>,
) -> Vec<Vec<u8>> {
    let mut keys = Vec::new();
    for difference in differences {
        let (Some(old), Some(new)) = (&difference.old, &difference.new) else {
            continue;
        };
        // Ignore leased keys by default, because locks and registrations expire and return in
        // ordinary use.
        let is_selected = (old.lease == 0 || selection.asks_for_leased_keys())
            && selection.filter.accepts(&Pair::from(old))
            && is_part_of(deletion, &old.key);
        if is_selected && old.value != new.value && was_deleted(old, new, log) {
            keys.push(old.key.to_vec());
        }
    }
    keys
}

/// Whether the key was deleted between its two states, and not only updated.
fn was_deleted(old: &PbKeyValue, new: &PbKeyValue, log: Option<&Doubts>) -> bool {
    match log {
        // A rebuilt cluster counts from 1 again, so it can create the key in the same revision. An
        // update would have raised the revision of the last write.
        None => old.create_revision != new.create_revision || new.mod_revision <= old.mod_revision,
        // A state from a log has no revisions, so look for a deletion in the log or after its end.
        Some(log) => {
            log.deleted_later.contains(old.key.as_slice()) || new.create_revision > log.max_revision
        }
    }
}

/// The text of the warning about these keys; `None` if there are none.
pub fn describe(keys: &[Vec<u8>]) -> Option<String> {
    if keys.is_empty() {
        return None;
    }
    let count = counted(keys.len(), "key that was", "keys that were");
    let names = list_keys(keys.iter().map(Vec::as_slice));
    Some(format!("leaving out {count} deleted and created again with another value: {names}"))
}
