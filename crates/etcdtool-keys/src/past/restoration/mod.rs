//! The writes that restore an earlier state, and the rule for keys whose lease has ended since.

#[cfg(test)]
mod tests;

use std::collections::{HashMap, HashSet};

use clap::ValueEnum;
use etcdtool_client::Error;
use etcdtool_client::base::counted;
use etcdtool_client::base::error::{Kind, Reason};

use crate::KeyChange;
use crate::Notice;

/// What happens to a key whose earlier lease has ended, and that has no lease now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum EndedLeases {
    /// Leave the key out
    Skip,
    /// Give the key a new lease with the old TTL
    Renew,
    /// Write the key without a lease, so that it never expires
    Permanent,
}

/// The plan of `undelete` and `revert`.
#[derive(Debug, Default)]
pub struct Restoration {
    pub writes: Vec<KeyChange>,
    /// The keys to skip because other clients have changed them.
    pub conflicts: Vec<KeyChange>,
    /// The keys that `undelete` leaves out because they were created again; `None` for `revert`.
    pub recreated: Option<Vec<Vec<u8>>>,
    /// The TTL of each ended lease that is replaced by a new one.
    pub renewals: HashMap<i64, i64>,
    pub notice: Option<Notice>,
    /// A warning that never causes a prompt.
    pub risk: Option<Notice>,
    /// The keys that are left out because of their lease.
    pub left_out: LeftOut,
    /// The number of keys that `revert` keeps, because they have a lease now.
    pub spared: u64,
    /// The error to end with after the other keys are written or shown, because keys are left out.
    pub incomplete: Option<Error>,
}

/// The numbers of keys that are left out because of their earlier lease.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LeftOut {
    /// The cluster has the lease. Only `undelete` of the last deletion leaves such keys out.
    pub alive: usize,
    /// The cluster does not have the lease.
    pub ended: usize,
}

impl Restoration {
    /// The error for the keys in `left_out`; `None` if the user has chosen to skip them, or if they
    /// would have expired anyway and other keys are restored. Only the cluster's own history proves
    /// that, because a lease in a file can still be alive in another cluster.
    pub fn lease_error(&self, choice: Option<EndedLeases>, is_own_history: bool) -> Option<Error> {
        let LeftOut { alive, ended } = self.left_out;
        if alive + ended == 0 || choice == Some(EndedLeases::Skip) {
            return None;
        }

        let keys = counted(alive + ended, "key", "keys");
        let message = if alive > 0 {
            format!("left out {keys} with a lease")
        } else if !is_own_history {
            format!("left out {keys} whose lease does not exist in this cluster")
        } else if self.writes.is_empty() {
            format!("nothing to restore except {keys} whose lease has ended")
        } else {
            return None;
        };
        let reason = (alive == 0).then_some(Reason::LeaseNotFound);
        Some(Error::new(Kind::ConditionNotMet, message).with_reason(reason).hint(
            "use --ended-leases skip to accept this, or --ended-leases permanent to restore such keys; those whose lease has ended will then never expire",
        ))
    }
}

/// Handles keys whose old lease is in `ended`. A key that differs only by that lease is dropped. A
/// key that has a lease now keeps it. The remaining keys are removed from `writes` and
/// returned, still with their old lease.
pub(crate) fn take_unleased(writes: &mut Vec<KeyChange>, ended: &HashSet<i64>) -> Vec<KeyChange> {
    let mut unleased = Vec::new();
    writes.retain_mut(|change| {
        let Some(old) = &mut change.wanted else {
            return true;
        };
        if !ended.contains(&old.lease) {
            return true;
        }
        match &change.current {
            // Only the ended lease differs, so there is nothing to restore.
            Some(current) if current.value == old.value => false,
            Some(current) if current.lease != 0 => {
                old.lease = current.lease;
                true
            }
            _ => {
                unleased.push(change.clone());
                false
            }
        }
    });
    unleased
}

/// Applies `choice` to the result of `take_unleased`. `ttls` has the TTL of each lease in the
/// earlier state, if known.
pub fn plan(
    mut writes: Vec<KeyChange>,
    mut unleased: Vec<KeyChange>,
    choice: EndedLeases,
    ttls: &HashMap<i64, i64>,
) -> Restoration {
    let total = unleased.len();
    let keys = counted(total, "key", "keys");
    let mut renewals = HashMap::new();
    let notice = match choice {
        _ if total == 0 => None,
        EndedLeases::Permanent => {
            for old in unleased.iter_mut().filter_map(|key| key.wanted.as_mut()) {
                old.lease = 0;
            }
            Some(Notice::Warning(format!(
                "{keys} had a lease that has ended; such keys are restored without a lease and do not expire"
            )))
        }
        EndedLeases::Skip => {
            unleased.clear();
            let message = format!(
                "leaving out {keys} whose lease has ended; --ended-leases permanent restores such keys"
            );
            Some(Notice::Warning(message))
        }
        EndedLeases::Renew => {
            let lease_and_ttl = |key: &KeyChange| ttls.get_key_value(&key.wanted.as_ref()?.lease);
            unleased.retain(|key| lease_and_ttl(key).is_some());
            renewals.extend(unleased.iter().filter_map(lease_and_ttl));
            let without_ttl = total - unleased.len();
            if without_ttl == 0 {
                None
            } else {
                let left_out = counted(without_ttl, "key", "keys");
                Some(Notice::Risk(format!(
                    "leaving out {left_out} whose lease has ended: only a snapshot or a write-ahead log from that time has the TTL"
                )))
            }
        }
    };

    let left_out = LeftOut { alive: 0, ended: total - unleased.len() };
    writes.extend(unleased);
    writes.sort_by(|one, other| one.key().cmp(other.key()));
    Restoration { writes, renewals, notice, left_out, ..Restoration::default() }
}
