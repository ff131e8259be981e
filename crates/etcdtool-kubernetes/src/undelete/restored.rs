//! Simulates applying the manifest of `kube restore`, and checks the result with the same rules as
//! the current state.

use std::collections::{BTreeMap, BTreeSet};

use kube_objects::ObjectName;

use super::facts::{Facts, Object, Reference, Scale, is_claim, is_volume, parents_of};

/// The parts of a manifest that affect disks, by key.
#[derive(Debug, Default)]
pub(crate) struct Restored {
    /// The StatefulSets that kubectl creates or overwrites.
    pub(super) sets: BTreeMap<String, Scale>,
    /// The volumes that kubectl overwrites. The value is the new reclaim policy if it destroys
    /// data, and otherwise `None`.
    pub(super) volumes: BTreeMap<String, Option<String>>,
    /// The claims that kubectl creates.
    pub(super) new_claims: BTreeSet<String>,
    /// The manifest's claims that already exist in the cluster, where they may be bound to a
    /// different volume.
    pub(super) existing_claims: BTreeSet<String>,
    /// The volume that each claim of the restored objects had in the earlier state.
    pub(super) earlier_volumes: BTreeMap<String, String>,
}

impl Restored {
    /// Shifts the ordinals of a StatefulSet to its current `spec.ordinals.start`, which an apply
    /// keeps if the manifest has none.
    pub(super) fn keep_first_ordinal(&mut self, set: &str, facts: &Facts) {
        let current = facts.0.get(set).and_then(|it| it.scale.as_ref());
        if let (Some(current), Some(scale)) = (current, self.sets.get_mut(set)) {
            let first = current.ordinals.start;
            scale.ordinals = first..first.saturating_add(scale.ordinals.end);
        }
    }
}

impl Facts {
    /// The facts after kubectl has applied the manifest, and before the controllers delete
    /// anything.
    pub(super) fn after(&self, restored: &Restored) -> Self {
        let mut after = self.clone();
        for (key, scale) in &restored.sets {
            let created = || Object {
                name: Some(self.name(key)),
                parents: parents_of(key),
                ..Object::default()
            };
            // Treat a terminating StatefulSet as new, because the printed commands wait for its
            // deletion and then create it.
            let kept = after.0.remove(key).filter(|set| !set.is_deleting);
            let mut set = kept.unwrap_or_else(created);
            set.scale = Some(scale.clone());
            after.0.insert(key.clone(), set);
        }
        // A StatefulSet adopts the pods that have its names and no owner, and then deletes the
        // surplus ones. It can also be faster than the garbage collector for a surplus pod whose
        // owner is gone.
        let orphans = after.0.iter().filter(|(key, pod)| {
            key.starts_with("/pods/") && pod.owners.iter().all(|owner| after.is_gone(owner))
        });
        let adopted = orphans.filter_map(|(key, pod)| {
            let own = restored.sets.keys().map(String::as_str).find(|set| {
                pod.owners.is_empty() && after.is_named_after_set(key, |it| it == *set)
            });
            let set = own.or_else(|| Some(after.surplus_pod(key)?.0))?;
            Some((key.clone(), set.to_owned()))
        });
        for (pod, key) in Vec::from_iter(adopted) {
            let uid = String::new();
            after.0.entry(pod).or_default().owners = vec![Reference { key, uid }];
        }
        for (key, policy) in &restored.volumes {
            if let Some(volume) = after.0.get_mut(key) {
                volume.destructive_policy.clone_from(policy);
            }
        }
        after
    }

    /// Why each volume of the restored objects would be in danger, by its key. `self` is the result
    /// of [`Facts::after`].
    pub(super) fn dangers_of(&self, restored: &Restored) -> BTreeMap<&str, String> {
        let volumes = self.0.iter().filter(|(key, _)| is_volume(key));
        let dangers = volumes.filter_map(|(key, volume)| {
            let claim = &volume.partner.as_ref()?.key;
            let is_restored =
                restored.volumes.contains_key(key) || self.is_of_restored_set(claim, restored);
            let reason = self.danger(volume).filter(|_| is_restored)?;
            let reason = match self.scaled_down_by(claim) {
                Some(set) => {
                    format!("{} scales down with whenScaled: Delete, so {reason}", self.name(set))
                }
                None => reason,
            };
            Some((key.as_str(), reason))
        });
        dangers.collect()
    }

    /// A warning for each claim of the restored objects that does not get its earlier disk back.
    pub(super) fn new_disks_of(&self, restored: &Restored) -> Vec<String> {
        let mut old: BTreeMap<_, _> = restored
            .earlier_volumes
            .iter()
            .map(|(claim, volume)| (&**claim, vec![&**volume]))
            .collect();
        // The claim can be missing from the restore source, such as a write-ahead log, so also look
        // for its old volume among the cluster's released volumes.
        for (claim, volumes) in self.released_volumes() {
            if self.is_of_restored_set(claim, restored) {
                old.entry(claim).or_insert(volumes);
            }
        }
        old.retain(|claim, _| !restored.new_claims.contains(*claim));
        let pairs =
            old.iter().flat_map(|(claim, volumes)| volumes.iter().map(move |it| (claim, it)));
        let warnings = pairs.filter_map(|(claim, volume)| {
            let warning = self.new_disk_warning(claim, volume)?;
            let has_manifest = restored.existing_claims.contains(*claim);
            let steps = self.steps_to_old_disk(claim, volume);
            Some(match steps.filter(|_| has_manifest) {
                Some(steps) => format!("{warning}. To bring the old PVC back, {steps}"),
                None if !self.0.contains_key(*claim) && self.has_lost_claim(volume) => {
                    format!("{warning}. To start on that disk, restore {}, too", self.name(claim))
                }
                None => warning,
            })
        });
        let created = restored
            .earlier_volumes
            .iter()
            .filter(|(claim, _)| restored.new_claims.contains(*claim));
        let doubts = created.filter_map(|(claim, volume)| self.older_disk_warning(claim, volume));
        warnings.chain(doubts).collect()
    }

    /// The claims that a restored StatefulSet needs, and that are about to be deleted.
    pub(super) fn ending_claims_of(&self, restored: &Restored) -> Vec<ObjectName> {
        let needed = restored
            .earlier_volumes
            .keys()
            .filter(|it| self.0.contains_key(*it) && self.set_that_needs(it).is_some());
        let ending = needed.filter(|claim| self.is_ending(claim));
        ending.map(|claim| self.name(claim)).collect()
    }

    fn is_of_restored_set(&self, claim: &str, restored: &Restored) -> bool {
        is_claim(claim) && self.is_named_after_set(claim, |set| restored.sets.contains_key(set))
    }
}
