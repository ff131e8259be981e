//! Decides which copies of leased keys a repair writes.

use etcd_client::proto::PbKeyValue;

use super::{Counterpart, LeaseIds};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::mirror) enum Action {
    Keep,
    Write,
    /// Another client has written the key at the destination, for example after a failover.
    Spare,
    /// The key has no lease at the source, is gone there, or has a change that the watch delivers.
    Skip,
}

/// The facts that decide what the repair does with a key.
pub(in crate::mirror) struct Rules {
    pub(in crate::mirror) ids: LeaseIds,
    /// The source's last revision with a change that the mirror has written.
    pub(in crate::mirror) applied: i64,
    /// Whether the mirror can have left permanent copies of leased keys.
    pub(in crate::mirror) has_permanent_copies: bool,
}

impl Rules {
    fn action(&self, original: &PbKeyValue, copy: Option<&PbKeyValue>) -> Action {
        if original.lease == 0 || original.mod_revision > self.applied {
            return Action::Skip;
        }
        let Some(copy) = copy else {
            return Action::Write;
        };

        if copy.value != original.value {
            Action::Spare
        } else if self.ids.is_right(copy.lease, self.ids.counterpart(original.lease)) {
            Action::Keep
        } else if self.ids.is_own(copy.lease) || copy.lease == 0 && self.has_permanent_copies {
            Action::Write
        } else {
            Action::Spare
        }
    }

    /// Returns `None` if the key has nothing to do with leases.
    pub(in crate::mirror) fn finding(
        &self,
        original: Option<PbKeyValue>,
        copy: Option<PbKeyValue>,
    ) -> Option<Finding> {
        let action =
            original.as_ref().map_or(Action::Skip, |original| self.action(original, copy.as_ref()));
        let (original, copy) = (original.unwrap_or_default(), copy.unwrap_or_default());
        let current = if self.ids.is_own(copy.lease) { copy.lease } else { 0 };
        (action != Action::Skip || current != 0).then(|| Finding {
            action,
            wanted: self.ids.counterpart(original.lease),
            current,
            mod_revision: copy.mod_revision,
            key: original.key,
            value: if action == Action::Write { original.value } else { Vec::new() },
        })
    }
}

/// What the repair has read about a key.
pub(in crate::mirror) struct Finding {
    pub(in crate::mirror) action: Action,
    pub(in crate::mirror) key: Vec<u8>,
    pub(in crate::mirror) value: Vec<u8>,
    pub(in crate::mirror) wanted: Counterpart,
    /// The counterpart that the copy has; 0 for none.
    pub(in crate::mirror) current: i64,
    /// The copy's revision at the destination; 0 if it is missing.
    pub(in crate::mirror) mod_revision: i64,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::PrefixRewrite;
    use crate::mirror::LeaseHandling;

    #[test]
    fn repair_writes_only_missing_copies_and_its_own() {
        use Action::{Keep, Skip, Spare, Write};
        let ids = |handling| LeaseIds::new(1, &PrefixRewrite::new("a/", "a/"), handling);
        let (keep, drop) = (LeaseHandling::Keep { min_ttl: 60 }, LeaseHandling::Drop);
        let [right, old] = [7, 8].map(|lease| ids(keep).counterpart(lease).id);
        let kv = |value: &str, lease, mod_revision| PbKeyValue {
            value: value.into(),
            lease,
            mod_revision,
            ..PbKeyValue::default()
        };

        // The actions after a restart, after an upgrade, and after a change to `--leases drop`.
        for (original, copy, expected) in [
            (kv("v", 7, 5), None, [Write, Write, Write]),
            (kv("v", 7, 6), None, [Skip, Skip, Skip]),
            (kv("v", 0, 5), None, [Skip, Skip, Skip]),
            (kv("v", 7, 5), Some(kv("v", right, 1)), [Keep, Keep, Write]),
            (kv("v", 7, 5), Some(kv("v", old, 1)), [Write, Write, Write]),
            (kv("v", 7, 5), Some(kv("v", 0, 1)), [Spare, Write, Keep]),
            (kv("v", 7, 5), Some(kv("v", 99, 1)), [Spare, Spare, Keep]),
            (kv("v", 7, 5), Some(kv("other", 0, 1)), [Spare, Spare, Spare]),
            (kv("v", 7, 5), Some(kv("other", right, 1)), [Spare, Spare, Spare]),
        ] {
            let actions = [(keep, false), (keep, true), (drop, true)].map(
                |(handling, has_permanent_copies)| {
                    let rules = Rules { ids: ids(handling), applied: 5, has_permanent_copies };
                    rules.action(&original, copy.as_ref())
                },
            );
            assert_eq!(actions, expected, "{original:?} {copy:?}");
        }
    }
}
