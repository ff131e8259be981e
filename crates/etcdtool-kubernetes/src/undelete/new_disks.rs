//! Finds the workloads that run, or will start, on a new disk although their data is on an older
//! one.

use std::collections::BTreeMap;

use serde_json::json;

use super::facts::{Facts, SetPosition, is_volume};
use crate::wording::{arguments, free_command, policy_command_if_bound, word};

impl Facts {
    /// The keys of the volumes whose claim is gone or was replaced, by the key of that claim.
    pub(super) fn released_volumes(&self) -> BTreeMap<&str, Vec<&str>> {
        let mut released = BTreeMap::<_, Vec<_>>::new();
        for (key, volume) in self.0.iter().filter(|(key, _)| is_volume(key)) {
            if let Some(claim) = &volume.partner
                && self.is_released(volume)
                && !self.was_moved_back(&claim.key, key)
            {
                released.entry(&*claim.key).or_default().push(&**key);
            }
        }
        released
    }

    /// Whether the claim is back on a volume that is older than the `released` one, as after
    /// [`Facts::steps_to_old_disk`]. The released volume is then the empty one, so it must not be
    /// called the old data.
    pub(super) fn was_moved_back(&self, claim: &str, released: &str) -> bool {
        if let Some(claim) = self.0.get(claim)
            && let Some(partner) = &claim.partner
            && let Some(volume) = self.0.get(&partner.key)
            && let Some(released) = self.0.get(released)
        {
            // Kubernetes can also choose an old volume that was never used, if a person has created
            // that volume in advance.
            let was_used = !claim.is_bound_by_controller || volume.is_provisioned;
            was_used && volume.created < released.created
        } else {
            false
        }
    }

    /// A warning if a claim is about to be created on `volume`, although an older volume still
    /// refers to its name.
    pub(super) fn older_disk_warning(&self, claim: &str, volume: &str) -> Option<String> {
        let created = self.0.get(volume)?.created;
        let (older, _) = self.0.iter().find(|(key, other)| {
            is_volume(key)
                && other.created < created
                && other.partner.as_ref().is_some_and(|it| it.key == claim)
        })?;
        let claim = arguments(&self.name(claim));
        let volume = arguments(&self.name(volume));
        let older = arguments(&self.name(older));
        Some(format!(
            "{claim} will be restored on {volume}, but the older {older} also belonged to this PVC: check which disk has your data"
        ))
    }

    /// A warning if a claim has, or is about to get, another volume than its `old` one. Both are
    /// given by their keys.
    pub(super) fn new_disk_warning(&self, claim: &str, old: &str) -> Option<String> {
        let name = |key| arguments(&self.name(key));
        let on_new_disk = |verb, state| {
            let set = name(self.set_that_needs(claim)?.set);
            let claim = name(claim);
            Some(format!("{set} {verb} start on a new, empty disk, because {claim} {state}"))
        };
        let state = match self.0.get(claim) {
            None => on_new_disk("will", "is gone")?,
            Some(current) if current.name.is_none() => return None,
            Some(current) if current.partner.as_ref().is_some_and(|it| it.key == old) => {
                // A scale-up keeps the claim if it comes before the end of the pod.
                let warning = on_new_disk("may", "is about to be deleted")?;
                if !self.is_ending(claim) {
                    return None;
                }
                warning
            }
            Some(_) => format!(
                "{} was replaced by a new PVC, so its pods are running on a new and probably empty disk",
                name(claim)
            ),
        };
        Some(match self.0.get(old) {
            Some(_) => format!("{state}; the old data is on {}", name(old)),
            None => {
                format!(
                    "{state}; the old {} is gone, and its disk may have been destroyed",
                    name(old)
                )
            }
        })
    }

    /// The steps that replace the current claim with the manifest's claim. `None` unless the `old`
    /// volume still refers to the claim.
    pub(super) fn steps_to_old_disk(&self, claim: &str, old: &str) -> Option<String> {
        let old_volume = self.0.get(old)?;
        let reference = old_volume.partner.as_ref().filter(|it| it.key == claim)?;
        let current = self.partner(claim).filter(|current| *current != old)?;

        // Start with a command that fails once the current claim is gone. Otherwise, pasting the
        // commands a second time would delete the restored claim.
        let mut first = policy_command_if_bound(&self.name(current).name, "Retain");
        // Freeing the old volume fails if that volume is gone, so it comes before any pod is
        // stopped.
        if self.is_released(old_volume) {
            first = format!("{first} && {}", free_command(&self.name(old).name, &reference.uid));
        }

        // The deletion comes last: it waits for the pod, so it is the command that gets
        // interrupted, and it finishes anyway.
        let delete = format!("kubectl delete {}", arguments(&self.name(claim)));
        let create = "pass this manifest to `kubectl create -f`";
        let Some(SetPosition { set, scale, ordinal, .. }) = self.set_that_needs(claim) else {
            return Some(format!("stop its pods, run `{first} && {delete}`, and then {create}"));
        };

        // A StatefulSet recreates the claim of a wanted pod at once. Without Retain, the scale-down
        // would delete further claims.
        let set = arguments(&self.name(set));
        let reduced_replicas = ordinal.saturating_sub(scale.ordinals.start);
        let replicas = scale.ordinals.end.saturating_sub(scale.ordinals.start);
        let command = |from: i64, to: i64, policy: &str| {
            // Without the test, a late paste could scale down a StatefulSet that has grown, and
            // delete its claims.
            let mut patch = vec![
                json!({"op": "test", "path": "/spec/replicas", "value": from}),
                json!({"op": "replace", "path": "/spec/replicas", "value": to}),
            ];
            if scale.deletes_claims {
                patch.push(json!({"op": "replace", "path": "/spec/persistentVolumeClaimRetentionPolicy/whenScaled", "value": policy}));
            }
            format!("kubectl patch {set} --type json -p {}", word(&json!(patch).to_string()))
        };

        let down = command(replicas, reduced_replicas, "Retain");
        let up = command(reduced_replicas, replicas, "Delete");
        Some(format!(
            "run `{first} && {down} && {delete}`, which stops the pods from number {ordinal} upwards; then {create}; finally run `{up}`"
        ))
    }
}
