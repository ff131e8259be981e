//! What a deletion still threatens: the disks, and the pods of workloads.

use std::collections::BTreeMap;

use super::facts::{Facts, Object, is_volume};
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
        volume.destructive_policy.as_ref()?;
        let of_claim = volume.partner.as_ref().and_then(|claim| {
            let state = match (self.find(claim), self.0.contains_key(&claim.key)) {
                (Some(found), _) if found.is_deleting => "is being deleted",
                (Some(_), _) if self.is_ending(&claim.key) => "is about to be deleted",
                (None, true) if self.is_released(volume) => "was replaced by a new one",
                (None, false) if self.is_released(volume) => "is gone",
                _ => return None,
            };
            Some(format!("{} {state}", arguments(&self.name(&claim.key))))
        });
        of_claim.or_else(|| volume.is_deleting.then(|| "the volume is being deleted".to_owned()))
    }

    pub(super) fn is_disk_in_danger(&self, volume: &Object) -> bool {
        self.danger(volume).is_some()
    }

    /// A warning for each volume that is in danger or cannot be judged, by its key.
    pub fn disk_warnings(&self) -> BTreeMap<&str, String> {
        let volumes = self.0.iter().filter(|(key, _)| is_volume(key));
        let warnings = volumes.filter_map(|(key, volume)| {
            let name = self.name(key);
            let object = arguments(&name);
let retain = policy_command(&name.name, "Retain");
            let warning = match self.danger(volume) {
                Some(reason) => format!("the disk of {object} is in danger: {reason}; to keep the disk: {retain}"),
                None => {
                    let (unread, value) = [key].into_iter().chain(volume.partner.iter().map(|claim| &claim.key)).filter_map(|key| self.0.get_key_value(key)).find(|(_, value)| value.name.is_none())?;
                    let is_safe = volume.name.is_some() && volume.destructive_policy.is_none();
                    let unread = arguments(&self.name(unread));
let problem = value.problem.as_ref().filter(|_| !is_safe)?;
                    format!("it is unknown whether the disk of {object} is in danger, because {unread} cannot be read: {problem}")
                }
            };
            Some((key.as_str(), warning))
        });
        warnings.collect()
    }

    /// The stopping pods of a namespace that nothing recreates, by key, each with the key of its
    /// Job if it has one.
    pub(super) fn lost_pods(&self, namespace: &str) -> BTreeMap<&str, Option<&str>> {
        let pods = self.contents(namespace);
        let pods = pods.filter(|(key, pod)| key.starts_with("/pods/") && pod.is_deleting);
        let lost = pods.filter_map(|(key, pod)| {
            let job =
                pod.owners.iter().find(|owner| self.find(owner).is_some_and(|it| it.has_no_retry));
            let is_lost = job.is_some() || pod.owners.is_empty() && !pod.is_derived;
            is_lost.then(|| (key.as_str(), job.map(|job| job.key.as_str())))
        });
        lost.collect()
    }

    /// A warning for each workload in the namespace that is missing pods, by its key. A ReplicaSet
    /// does not retry a replacement that a terminating namespace has refused.
    pub(super) fn pod_warnings(&self, namespace: &str) -> BTreeMap<&str, String> {
        let mut running = BTreeMap::<&str, i64>::new();
        let pods = self.contents(namespace);
        for (key, _) in pods.filter(|(key, pod)| key.starts_with("/pods/") && !pod.is_deleting) {
            for owner in self.ancestors(key).into_iter().filter(|owner| !self.is_gone(owner)) {
                *running.entry(&owner.key).or_default() += 1;
            }
        }
        let warnings = self.contents(namespace).filter_map(|(key, workload)| {
            let pods = running.get(key.as_str()).copied().unwrap_or_default();
            let wanted =
                workload.wanted_pods.filter(|wanted| pods < *wanted && !self.is_ending(key))?;
            let object = arguments(&self.name(key));
            let remedy = if workload.can_restart {
                format!("to bring them back: kubectl rollout restart {object}")
            } else if workload.owners.iter().any(|owner| owner.key.starts_with("/deployments/")) {
                return None;
            } else {
                "a restart of kube-controller-manager brings them back".to_owned()
            };
            let warning = format!(
                "{object} has {pods} of {wanted} pods, and may not replace the lost ones; {remedy}"
            );
            Some((key.as_str(), warning))
        });
        warnings.collect()
    }
}
