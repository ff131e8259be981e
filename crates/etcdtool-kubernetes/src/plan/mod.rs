//! Finds the objects to restore, and those that are left out.

mod read;

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::Error;
use etcdtool_client::base::counted;
use etcdtool_client::base::error::Kind;
use kube_objects::{LeftOut, Manifest, ObjectName, Resource, VersionProblem, owners};
use serde_json::Value;

use crate::conflicts::{Conflicts, Planned, arguments};
use crate::kubectl::{KubectlPlan, Verb};
use crate::volumes::fate_of_disk;
use crate::{ObjectRange, StoredObject};

/// How many levels of owners to follow. The longest chain leads from a claim to a pod, a Job and a
/// CronJob.
const MAX_OWNERS: usize = 3;

#[derive(Default)]
pub struct KubeRestorePlan {
    /// The objects to restore, in creation order.
    pub objects: Vec<Planned>,
    /// The objects that are left out, by key, each with the reason.
    pub left_out: BTreeMap<String, (ObjectName, LeftOut)>,
    /// The keys of the namespaces' objects that are stored below other prefixes.
    pub elsewhere: Vec<String>,
    /// Reasons why objects may be missing, or may be refused.
    pub warnings: Vec<String>,
    /// The controllers that the manifest lacks, by key, each with the keys of the left-out objects
    /// that depend on it.
    pub controllers: BTreeMap<String, Vec<String>>,
    /// The volume that each restored or mounted claim had in the earlier state: its name, by claim
    /// key.
    pub earlier_volumes: BTreeMap<String, String>,
    /// The earlier definitions of the custom resources, by key.
    definitions: BTreeMap<String, Value>,
    /// The earlier volumes of the claims, by name.
    volumes: BTreeMap<String, Value>,
}

/// The owners of left-out objects that have been read so far.
struct Owners {
    /// Why a plan would leave an object out, by key.
    left_out: BTreeMap<String, LeftOut>,
    /// The plurals of the kinds whose objects were all read.
    read_kinds: BTreeSet<&'static str>,
}

impl Owners {
    fn of(plan: &KubeRestorePlan) -> Self {
        Self {
            left_out: plan
                .left_out
                .iter()
                .map(|(key, (_, reason))| (key.clone(), reason.clone()))
                .collect(),
            read_kinds: BTreeSet::new(),
        }
    }
}

impl KubeRestorePlan {
    /// Adds the object to `objects` or leaves it out. An object that the user has named is always
    /// restored, in that version.
    fn select(
        &mut self,
        object: StoredObject,
        is_named: bool,
        objects: &mut BTreeMap<String, Planned>,
    ) {
        let Ok(content) = object.content else {
            return;
        };
        if !is_named && objects.contains_key(&object.key) {
            return;
        }
        if !is_named && let Some(reason) = LeftOut::of(&content) {
            self.left_out.insert(object.key, (object.name, reason));
            return;
        }
        self.left_out.remove(&object.key);
        let planned = Planned {
            key: object.key.clone(),
            owners: owners(&content),
            manifest: Manifest::of(content),
            exists: false,
        };
        objects.insert(object.key, planned);
    }

    /// Finds the missing controllers by following the owners of each left-out object (pod,
    /// ReplicaSet, Deployment) until one is in the manifest. `Err` names a kind that the caller
    /// must read before calling this again.
    fn follow_owners(
        &mut self,
        objects: &BTreeMap<String, Planned>,
        owners: &Owners,
    ) -> Result<(), &'static Resource> {
        let mut controllers = BTreeMap::<_, Vec<_>>::new();
        for (key, (name, reason)) in &self.left_out {
            let mut owner = reason.controller(name.namespace.as_deref());
            for _ in 0..MAX_OWNERS {
                let Some((resource, owner_key)) = owner else {
                    break;
                };
                // Ignore cluster-scoped owners, because a node registers itself.
                if !resource.is_namespaced || objects.contains_key(&owner_key) {
                    break;
                }
                match owners.left_out.get(&owner_key) {
                    // The owner is left out too, so continue with its controller.
                    Some(reason) => owner = reason.controller(name.namespace.as_deref()),
                    // The owner is neither restored nor left out, so the manifest lacks it.
                    None if owners.read_kinds.contains(&*resource.plural) => {
                        controllers.entry(owner_key).or_default().push(key.clone());
                        break;
                    }
                    None => return Err(resource),
                }
            }
        }

        self.controllers = controllers;
        Ok(())
    }

    /// Adapts the manifests to the cluster's CRDs, falling back to the earlier CRDs. Also warns
    /// about missing volumes and controllers.
    pub fn complete(&mut self, conflicts: &Conflicts) {
        self.warn_of_missing_volumes(conflicts);
        self.adapt_manifests(conflicts);
        self.warn_of_missing_controllers(conflicts);
    }

    fn warn_of_missing_volumes(&mut self, conflicts: &Conflicts) {
        for name in &conflicts.missing_volumes {
            let key = format!("/persistentvolumes/{name}");
            let volume = match self.objects.iter().find(|object| object.key == key) {
                Some(restored) => Some(restored.manifest.json()),
                None => self.volumes.get(name),
            };
            self.warnings.push(fate_of_disk(name, volume));
        }
    }

    /// Adapts each manifest to the CRD that applies after the restore. Warns if that CRD lacks a
    /// stored field, or may not serve the stored version.
    fn adapt_manifests(&mut self, conflicts: &Conflicts) {
        let verb = KubectlPlan::new(&self.objects, conflicts).verb;
        let mut current: BTreeMap<_, _> = conflicts.definitions.iter().collect();
        if matches!(verb, Some(Verb::Overwrite | Verb::Replace)) {
            for object in &self.objects {
                current.remove(&object.key);
            }
        }

        for object in &mut self.objects {
            let key = object.definition().unwrap_or_default();
            let definition = current.get(&key).copied().or_else(|| self.definitions.get(&key));
            let problem = object.manifest.adapt(definition);

            let name = arguments(&object.manifest.name());
            if !object.manifest.pruned().is_empty() {
                let fields = object.manifest.pruned().join(", ");
                self.warnings.push(format!(
                    "{name}: the manifest omits {fields}, which the CRD no longer has"
                ));
            }

            let Some(problem) = problem else {
                continue;
            };
            let version = object.manifest.version();
            self.warnings.push(match problem {
                VersionProblem::Replaced { stored } => {
                    format!("{name} is stored as {stored}, which is not served: the manifest uses {version}")
                }
                VersionProblem::NotServed => format!(
                    "{name} is stored as {version}, which is not served: kubectl will fail until its CRD serves that version"
                ),
                VersionProblem::Superseded => format!(
                    "{name} is stored as {version}: if the cluster does not serve that version, change the manifest with `kubectl convert`"
                ),
            });
        }
    }

    /// Warns of each controller that neither the manifest nor the cluster has, and records it as
    /// the reason why its dependents are left out.
    fn warn_of_missing_controllers(&mut self, conflicts: &Conflicts) {
        self.controllers.retain(|key, _| !conflicts.controllers.contains(key));
        for (key, dependents) in &self.controllers {
            let controller = ObjectName::of_key(key);
            let objects = counted(dependents.len(), "object", "objects");
            self.warnings.push(format!(
                "{} is not being restored, but is needed to recreate {objects}: restore it as well",
                arguments(&controller)
            ));
            for key in dependents {
                if let Some((_, reason)) = self.left_out.get_mut(key) {
                    *reason = LeftOut::NeedsController(controller.to_string());
                }
            }
        }
    }

    pub fn nothing_to_restore(&self) -> Error {
        let Some((name, reason)) = self.left_out.values().next() else {
            return Error::new(Kind::NotFound, "there were no matching objects");
        };
        let message = format!("nothing to restore: {name}: {reason}");
        Error::new(Kind::ConditionNotMet, message)
            .hint("to restore an object anyway, name it explicitly")
    }
}

/// Sorts the objects into creation order. An object precedes its owner, whose controller would
/// otherwise recreate it.
fn in_order(objects: BTreeMap<String, Planned>) -> Vec<Planned> {
    let mut objects: Vec<_> = objects.into_values().collect();
    // `false` sorts first, so within a rank the objects with an owner come first.
    objects.sort_by_cached_key(|object| (object.manifest.rank(), object.owners.is_empty()));
    objects
}

/// The objects that are restored together with a namespace or a definition.
fn contents(object: &StoredObject, with_resources: bool) -> Option<ObjectRange> {
    if object.name.kind == "namespace" {
        return Some(ObjectRange::namespace(&object.name.name));
    }
    if !with_resources || !is_definition(&object.name) {
        return None;
    }
    let definition = object.content.as_ref().ok()?;
    Resource::of_definition(definition).map(|resource| ObjectRange::of(&resource))
}

pub fn is_definition(name: &ObjectName) -> bool {
    name.kind == "customresourcedefinition.apiextensions.k8s.io"
}

#[cfg(test)]
mod tests;
