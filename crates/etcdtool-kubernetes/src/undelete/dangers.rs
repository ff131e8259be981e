//! What a deletion still threatens: the disks, and the pods of workloads.

use std::collections::BTreeMap;

use super::facts::{Facts, Object, Reference, is_volume};
use crate::wording::{arguments, policy_command};

impl Facts {
    /// Whether the claim of this volume is gone or replaced, so that the reclaim policy applies.
    pub(super) fn is_released(&self, volume: &Object) -> bool {
        let claim = volume.partner.as_ref();
        claim.is_some_and(|claim| !claim.uid.is_empty() && self.is_gone(claim))
    }

    pub fn has_lost_claim(&self, volume: &str) -> bool {
        self.0.get(volume).is_some_and(|volume| self.is_released(volume))
    }

    /// Why a deletion can destroy this volume's data, if it can. This is the only rule for disks.
    pub(super) fn danger(&self, volume: &Object) -> Option<String> {
        // Only a destructive reclaim policy endangers the data.
        volume.destructive_policy.as_ref()?;
        if let Some(claim) = &volume.partner
            && let Some(loss) = self.loss_of_claim(volume, claim)
        {
            return Some(format!("{} {loss}", arguments(&self.name(&claim.key))));
        }
        volume.is_deleting.then(|| "the volume is being deleted".to_owned())
    }

    /// How the volume loses its claim, as the end of a sentence. `None` if it does not.
    fn loss_of_claim(&self, volume: &Object, claim: &Reference) -> Option<&'static str> {
        let is_name_in_use = self.0.contains_key(&claim.key);
        match self.find(claim) {
            Some(found) if found.is_deleting => Some("is being deleted"),
            Some(_) if self.is_ending(&claim.key) => Some("is about to be deleted"),
            Some(_) => None,
            // The volume is only reserved for a future claim.
            None if !self.is_released(volume) => None,
            None if is_name_in_use => Some("was replaced by a new one"),
            None => Some("is gone"),
        }
    }

    pub(super) fn is_disk_in_danger(&self, volume: &Object) -> bool {
        self.danger(volume).is_some()
    }

    /// A warning for each volume that is in danger or cannot be judged, by its key.
    pub fn disk_warnings(&self) -> BTreeMap<&str, String> {
        self.0
            .iter()
            .filter(|(key, _)| is_volume(key))
            .filter_map(|(key, volume)| Some((key.as_str(), self.disk_warning(key, volume)?)))
            .collect()
    }

    fn disk_warning(&self, key: &str, volume: &Object) -> Option<String> {
        let name = self.name(key);
        let object = arguments(&name);
        if let Some(reason) = self.danger(volume) {
            let retain = policy_command(&name.name, "Retain");
            return Some(format!(
                "the disk of {object} is in danger: {reason}; to keep the disk: {retain}"
            ));
        }
        let (unread_key, problem) = self.unreadable_volume_or_claim(key, volume)?;
        let unread_name = arguments(&self.name(unread_key));
        Some(format!(
            "could not check whether the disk of {object} is in danger, because {unread_name} cannot be read: {problem}"
        ))
    }

    /// The key of the unreadable object that prevents judging a volume, and the reason why it is
    /// unreadable.
    fn unreadable_volume_or_claim<'a>(
        &'a self,
        key: &'a str,
        volume: &'a Object,
    ) -> Option<(&'a str, &'a str)> {
        let needed = if volume.is_unreadable() {
            key
        } else if volume.destructive_policy.is_some() {
            &volume.partner.as_ref()?.key
        } else {
            // The policy keeps the disk, so an unreadable claim does not matter.
            return None;
        };
        let unreadable = self.0.get(needed).filter(|object| object.is_unreadable())?;
        Some((needed, unreadable.problem.as_deref()?))
    }

    /// The stopping pods of a namespace that nothing recreates, by key, each with the key of its
    /// Job if it has one.
    pub(super) fn lost_pods(&self, namespace: &str) -> BTreeMap<&str, Option<&str>> {
        let mut lost = BTreeMap::new();
        for (key, pod) in self.contents(namespace) {
            if !key.starts_with("/pods/") || !pod.is_deleting {
                continue;
            }
            let job_without_retry = pod
                .owners
                .iter()
                .find(|owner| self.find(owner).is_some_and(|job| job.has_no_retry));
            if let Some(job) = job_without_retry {
                lost.insert(key.as_str(), Some(job.key.as_str()));
            } else if pod.owners.is_empty() && !pod.is_derived {
                lost.insert(key.as_str(), None);
            }
        }
        lost
    }

    /// The number of pods that are not being deleted, by the key of each direct or indirect owner.
    fn running_pods(&self, namespace: &str) -> BTreeMap<&str, i64> {
        let mut running = BTreeMap::<&str, i64>::new();
        let pods = self.contents(namespace);
        for (key, _) in pods.filter(|(key, pod)| key.starts_with("/pods/") && !pod.is_deleting) {
            for owner in self.ancestors(key).into_iter().filter(|owner| !self.is_gone(owner)) {
                *running.entry(&owner.key).or_default() += 1;
            }
        }
        running
    }

    /// A warning for each workload in the namespace that is missing pods, by its key. A ReplicaSet
    /// does not retry a replacement that a terminating namespace has refused.
    pub(super) fn pod_warnings(&self, namespace: &str) -> BTreeMap<&str, String> {
        let running = self.running_pods(namespace);
        let mut warnings = BTreeMap::new();
        for (key, workload) in self.contents(namespace) {
            let Some(wanted) = workload.wanted_pods else {
                continue;
            };
            let pods = running.get(key.as_str()).copied().unwrap_or_default();
            if pods >= wanted || self.is_ending(key) {
                continue;
            }
            let object = arguments(&self.name(key));
            let remedy = if workload.can_restart {
                format!("to bring them back: kubectl rollout restart {object}")
            } else if workload.owners.iter().any(|owner| owner.key.starts_with("/deployments/")) {
                // The Deployment is checked itself, so skip its ReplicaSet.
                continue;
            } else {
                "restart kube-controller-manager to bring them back".to_owned()
            };
            let warning = format!(
                "{object} has {pods} of {wanted} pods and might not replace the lost ones; {remedy}"
            );
            warnings.insert(key.as_str(), warning);
        }
        warnings
    }
}
