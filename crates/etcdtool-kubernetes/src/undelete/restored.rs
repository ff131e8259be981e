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
        for (pod, set) in after.adopted_pods(restored) {
            after.0.entry(pod).or_default().owners =
                vec![Reference { key: set, uid: String::new() }];
        }
        for (key, policy) in &restored.volumes {
            if let Some(volume) = after.0.get_mut(key) {
                volume.destructive_policy.clone_from(policy);
            }
        }
        after
    }

    /// The keys of the orphaned pods that a StatefulSet takes over, each with that set's key.
    ///
    /// A StatefulSet adopts the pods that have its names and no owner, and then deletes the surplus
    /// ones. It can also be faster than the garbage collector for a surplus pod whose owner is
    /// gone.
    fn adopted_pods(&self, restored: &Restored) -> Vec<(String, String)> {
        let mut adopted = Vec::new();
        for (key, pod) in self.0.iter().filter(|(key, _)| key.starts_with("/pods/")) {
            let is_orphan = pod.owners.iter().all(|owner| self.is_gone(owner));
            if !is_orphan {
                continue;
            }
            let adopts = |set: &&String| {
                pod.owners.is_empty() && self.is_named_after_set(key, |candidate| candidate == *set)
            };
            if let Some(set) = restored.sets.keys().find(adopts) {
                adopted.push((key.clone(), set.clone()));
            } else if let Some((set, _)) = self.surplus_pod(key) {
                adopted.push((key.clone(), set.to_owned()));
            }
        }
        adopted
    }

    /// Why each volume of the restored objects would be in danger, by its key. `self` is the result
    /// of [`Facts::after`].
    pub(super) fn dangers_of(&self, restored: &Restored) -> BTreeMap<&str, String> {
        let mut dangers = BTreeMap::new();
        for (key, volume) in self.0.iter().filter(|(key, _)| is_volume(key)) {
            let Some(claim) = &volume.partner else {
                continue;
            };
            let is_restored =
                restored.volumes.contains_key(key) || self.is_of_restored_set(&claim.key, restored);
            if is_restored && let Some(mut reason) = self.danger(volume) {
                if let Some(set) = self.scaled_down_by(&claim.key) {
                    let set = self.name(set);
                    reason = format!("{set} is scaling down with whenScaled: Delete, so {reason}");
                }
                dangers.insert(key.as_str(), reason);
            }
        }
        dangers
    }

    /// A warning for each claim of the restored objects that does not get its earlier disk back.
    pub(super) fn new_disks_of(&self, restored: &Restored) -> Vec<String> {
        let mut warnings = Vec::new();
        for (claim, volumes) in self.old_volumes_of(restored) {
            let is_in_manifest_and_cluster = restored.existing_claims.contains(claim);
            let is_claim_gone = !self.0.contains_key(claim);
            for volume in volumes {
                let Some(mut warning) = self.new_disk_warning(claim, volume) else {
                    continue;
                };
                if is_in_manifest_and_cluster
                    && let Some(steps) = self.steps_to_old_disk(claim, volume)
                {
                    warning += &format!(". To bring the old PVC back, {steps}");
                } else if is_claim_gone && self.has_lost_claim(volume) {
                    warning +=
                        &format!(". To start on that disk, restore {} as well", self.name(claim));
                }
                warnings.push(warning);
            }
        }
        // A new claim gets its earlier volume, but an older volume may have the data, so warn.
        for (claim, volume) in &restored.earlier_volumes {
            if restored.new_claims.contains(claim)
                && let Some(warning) = self.older_disk_warning(claim, volume)
            {
                warnings.push(warning);
            }
        }
        warnings
    }

    /// The earlier volumes of each claim that the restored objects use but kubectl does not create.
    fn old_volumes_of<'a>(&'a self, restored: &'a Restored) -> BTreeMap<&'a str, Vec<&'a str>> {
        let mut old: BTreeMap<_, _> = restored
            .earlier_volumes
            .iter()
            .map(|(claim, volume)| (claim.as_str(), vec![volume.as_str()]))
            .collect();
        // The claim can be missing from the restore source, such as a write-ahead log, so also look
        // for its old volume among the cluster's released volumes.
        for (claim, volumes) in self.released_volumes() {
            if self.is_of_restored_set(claim, restored) {
                old.entry(claim).or_insert(volumes);
            }
        }
        old.retain(|claim, _| !restored.new_claims.contains(*claim));
        old
    }

    /// The claims that a restored StatefulSet needs, and that are about to be deleted.
    pub(super) fn ending_claims_of(&self, restored: &Restored) -> Vec<ObjectName> {
        restored
            .earlier_volumes
            .keys()
            .filter(|claim| self.0.contains_key(*claim) && self.set_that_needs(claim).is_some())
            .filter(|claim| self.is_ending(claim))
            .map(|claim| self.name(claim))
            .collect()
    }

    fn is_of_restored_set(&self, claim: &str, restored: &Restored) -> bool {
        is_claim(claim) && self.is_named_after_set(claim, |set| restored.sets.contains_key(set))
    }
}
