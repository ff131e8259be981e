//! Finds the deleted keys that `undelete` leaves out because a client has created them again.

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::counted;
use etcdtool_client::kv::Pair;

use super::{Selection, is_part_of, list_keys};
use crate::KeyChange;
use crate::past::deletion::Deletion;
use crate::past::wal::Doubts;

/// The selected keys that were deleted, and now exist with another value.
#[derive(Debug, Default)]
pub struct Recreated {
    pub keys: Vec<Vec<u8>>,
    /// The first key without a lease. A key with a lease belongs to a running process, such as an
    /// elected leader, so no hint may suggest overwriting it.
    pub revertible: Option<Vec<u8>>,
}

pub(super) fn find(
    selection: &Selection,
    writes: &[KeyChange],
    deletion: Option<&Deletion>,
    log: Option<&Doubts>,
) -> Recreated {
    let mut found = Recreated::default();
    for change in writes {
        let (Some(old), Some(new)) = (&change.wanted, &change.current) else {
            continue;
        };
        // Ignore keys that always have a lease by default, because locks and registrations expire
        // and return in ordinary use.
        let is_always_leased = old.lease != 0 && new.lease != 0;
        let is_selected = (!is_always_leased || selection.asks_for_leased_keys())
            && selection.filter.accepts(&Pair::from(old))
            && is_part_of(deletion, &old.key);
        if !is_selected || old.value == new.value || !was_deleted(old, new, log) {
            continue;
        }

        found.keys.push(old.key.to_vec());
        if new.lease == 0 {
            found.revertible.get_or_insert_with(|| old.key.to_vec());
        }
    }
    found
}

/// Whether a deletion or a restore lies between the key's two states, and not only updates.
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
    let count = counted(keys.len(), "key that has", "keys that have");
    let names = list_keys(keys.iter().map(Vec::as_slice));
    Some(format!(
        "leaving out {count} had a different value since a deletion or a restore: {names}"
    ))
}
