//! Finds the workloads that run, or will start, on a new disk although their data is on an older one.

use std::collections::BTreeMap;

use serde_json::json;

use super::facts::{Facts, SetPlace, is_volume};
use crate::wording::{arguments, free_command, policy_command_if_bound, word};

impl Facts {
    /// The keys of the volumes whose claim is gone or was replaced, by the key of that claim.
    pub(super) fn released_volumes(&self) -> BTreeMap<&str, Vec<&str>> {
        let mut released = BTreeMap::<_, Vec<_>>::new();
        for (key, volume) in self.0.iter().filter(|(key, _)| is_volume(key)) {
            if let Some(claim) = volume.partner.as_ref().filter(|_| self.is_released(volume)) {
                released.entry(&*claim.key).or_default().push(&**key);
            }
        }
        released
    }

    /// A warning if a claim has, or is about to get, another volume than its `old` one. Both are given by their keys.
    pub(super) fn new_disk_warning(&self, claim: &str, old: &str) -> Option<String> {
        let name = |key| arguments(&self.name(key));
        let will_start = |state| {
            let (set, claim) = (name(self.set_that_needs(claim)?.set), name(claim));
            Some(format!(
                "{set} will start on a new and empty disk, because {claim} {state}"
            ))
        };
        let state = match self.0.get(claim) {
            None => will_start("is gone")?,
            Some(current) if current.name.is_none() => return None,
            Some(current) if current.partner.as_ref().is_some_and(|it| it.key == old) => {
                will_start("is about to be deleted").filter(|_| self.is_ending(claim))?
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

    /// The steps that put the claim of a manifest in the place of the current one. None unless its `old` volume is released.
    pub(super) fn steps_to_old_disk(&self, claim: &str, old: &str) -> Option<String> {
        let old_volume = self.0.get(old).filter(|it| self.is_released(it))?;
        let reference = old_volume.partner.as_ref().filter(|it| it.key == claim)?;
        let mut commands = Vec::new();
        // This fails once the current claim is gone, so that pasting the commands again cannot delete the restored one.
        let current = self.name(self.partner(claim)?).name;
        commands.push(policy_command_if_bound(&current, "Retain"));
        let set = self.set_that_needs(claim);
        if let Some(SetPlace {
            set,
            scale,
            ordinal,
            ..
        }) = &set
        {
            // A StatefulSet recreates the claim of a wanted pod at once. Without Retain, the scale-down would delete further claims.
            let replicas = ordinal.saturating_sub(scale.ordinals.start);
            let spec = if scale.deletes_claims {
                json!({"replicas": replicas, "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Retain"}})
            } else {
                json!({"replicas": replicas})
            };
            let (set, patch) = (
                arguments(&self.name(set)),
                word(&json!({"spec": spec}).to_string()),
            );
            commands.push(format!("kubectl patch {set} --type merge -p {patch}"));
        }
        commands.push(format!("kubectl delete {}", arguments(&self.name(claim))));
        commands.push(free_command(&self.name(old).name, &reference.uid));
        let commands = commands.join(" && ");
        Some(match set {
            Some(SetPlace { set, scale, .. }) => format!(
                "run `{commands}`, then `kubectl create` this manifest, and then run `kubectl scale {} --replicas {}`",
                arguments(&self.name(set)),
                scale.ordinals.end.saturating_sub(scale.ordinals.start)
            ),
            None => {
                format!("stop its pods, run `{commands}`, and then `kubectl create` this manifest")
            }
        })
    }
}
