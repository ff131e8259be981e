//! Finds the workloads that run, or will start, on a new disk although their data is on an older one.

use std::collections::BTreeMap;

use serde_json::json;

use super::facts::{Facts, SetPosition, is_volume};
use crate::wording::{arguments, free_command, policy_command_if_bound, word};

impl Facts {
    /// The keys of the volumes whose claim is gone or was replaced, by the key of that claim.
    pub(super) fn released_volumes(&self) -> BTreeMap<&str, Vec<&str>> {
        let mut released = BTreeMap::<_, Vec<_>>::new();
        for (key, volume) in self.0.iter().filter(|(key, _)| is_volume(key)) {
            if let Some(claim) = volume.partner.as_ref().filter(|_| self.is_released(volume))
                && !self.was_moved_back(&claim.key, key)
            {
                released.entry(&*claim.key).or_default().push(&**key);
            }
        }
        released
    }

    /// Whether the claim was manually bound to a volume older than `released`, as [`Facts::steps_to_old_disk`] advises. In that
    /// case `released` is the empty replacement disk, so warnings must not say that it holds the old data.
    pub(super) fn was_moved_back(&self, claim: &str, released: &str) -> bool {
        let current = self.0.get(claim).filter(|it| !it.is_bound_by_controller);
        let volume = current.and_then(|it| self.0.get(&it.partner.as_ref()?.key));
        let both = volume.zip(self.0.get(released));
        both.is_some_and(|(volume, released)| volume.created < released.created)
    }

    /// A warning if a claim has, or is about to get, another volume than its `old` one. Both are given by their keys.
    pub(super) fn new_disk_warning(&self, claim: &str, old: &str) -> Option<String> {
        let name = |key| arguments(&self.name(key));
        let on_new_disk = |verb, state| {
            let (set, claim) = (name(self.set_that_needs(claim)?.set), name(claim));
            Some(format!(
                "{set} {verb} start on a new and empty disk, because {claim} {state}"
            ))
        };
        let state = match self.0.get(claim) {
            None => on_new_disk("will", "is gone")?,
            Some(current) if current.name.is_none() => return None,
            Some(current) if current.partner.as_ref().is_some_and(|it| it.key == old) => {
                // A scale-up keeps the claim if it comes before the end of the pod.
                on_new_disk("may", "is about to be deleted").filter(|_| self.is_ending(claim))?
            }
            Some(_) => format!(
                "{} was replaced by a new PVC, so its pods run on a new and probably empty disk",
                name(claim)
            ),
        };
        Some(match self.0.get(old) {
            Some(_) => format!("{state}; the old data is on {}", name(old)),
            None => format!(
                "{state}; the old {} is gone, and its disk may be destroyed",
                name(old)
            ),
        })
    }

    /// The steps that replace the current claim with the manifest's claim. `None` unless its `old` volume is released.
    pub(super) fn steps_to_old_disk(&self, claim: &str, old: &str) -> Option<String> {
        let old_volume = self.0.get(old).filter(|it| self.is_released(it))?;
        let reference = old_volume.partner.as_ref().filter(|it| it.key == claim)?;
        // This fails once the current claim is gone, so that pasting the commands again cannot delete the restored one.
        let retain = policy_command_if_bound(&self.name(self.partner(claim)?).name, "Retain");
        let free = free_command(&self.name(old).name, &reference.uid);
        // The deletion comes last: it waits for the pod, so it is the command that gets interrupted, and it finishes anyway.
        let replace = format!("{free} && kubectl delete {}", arguments(&self.name(claim)));
        let create = "pass this manifest to `kubectl create -f`";
        let Some(SetPosition {
            set,
            scale,
            ordinal,
            ..
        }) = self.set_that_needs(claim)
        else {
            return Some(format!(
                "stop its pods, run `{retain} && {replace}`, and then {create}"
            ));
        };
        // Scale the StatefulSet down first, because it would otherwise recreate the deleted claim at once. Set `whenScaled` to
        // Retain meanwhile, so that the scale-down does not delete the other pods' claims.
        let set = arguments(&self.name(set));
        let scale_to = |end: i64, policy| {
            let replicas = end.saturating_sub(scale.ordinals.start);
            let spec = if scale.deletes_claims {
                json!({"replicas": replicas, "persistentVolumeClaimRetentionPolicy": {"whenScaled": policy}})
            } else {
                json!({"replicas": replicas})
            };
            let patch = word(&json!({"spec": spec}).to_string());
            format!("kubectl patch {set} --type merge -p {patch}")
        };
        let (down, up) = (
            scale_to(ordinal, "Retain"),
            scale_to(scale.ordinals.end, "Delete"),
        );
        Some(format!(
            "run `{retain} && {down} && {replace}`, which stops the pods from number {ordinal} upwards; then {create}; and then run `{up}`"
        ))
    }
}
