//! Finds the objects to restore, and those that are left out.

use std::collections::{BTreeMap, BTreeSet};

use kube_objects::{LeftOut, Manifest, ObjectName, Resource, VersionProblem, owners};
use serde_json::Value;

use super::conflicts::{Conflicts, Planned, arguments};
use super::deletion::{Part, earlier_deletions, is_losing_objects};
use super::volumes::fate_of_disk;
use super::wording::naming;
use super::{ObjectRange, ObjectReader, Selected, StoredObject, other_prefixes};
use crate::base::error::{Error, Kind, Result};
use crate::base::{Message, Suggestion, counted, message};

/// The longest chain of controllers: a claim belongs to a pod, a job and a cron job.
const MAX_OWNERS: usize = 3;

#[derive(Default)]
pub struct Plan {
    /// In the order of their creation.
    pub objects: Vec<Planned>,
    /// By key.
    pub left_out: BTreeMap<String, (ObjectName, LeftOut)>,
    /// The keys of objects of the namespaces that are below other prefixes.
    pub elsewhere: Vec<String>,
    /// Reasons why objects may be missing, or may be refused.
    pub warnings: Vec<String>,
    /// The controllers that the manifest lacks, by key, each with the keys of the left-out objects that depend on it.
    pub controllers: BTreeMap<String, Vec<String>>,
    /// The earlier definitions of the custom resources, by key.
    definitions: BTreeMap<String, Value>,
    /// The earlier volumes of the claims, by name.
    volumes: BTreeMap<String, Value>,
}

impl Plan {
    /// Calls `inspect` with each selected object, also if the object cannot be decoded. The versions of the `later`
    /// objects are newer than the others, so that their `deletionTimestamp` shows no loss.
    pub async fn read(
        earlier: &mut ObjectReader,
        mut parts: Vec<Part>,
        with_resources: bool,
        later: &[ObjectName],
        mut inspect: impl FnMut(&StoredObject),
    ) -> Result<Self> {
        let mut plan = Self::default();
        let asked = earlier.revision();
        let mut namespaces: BTreeMap<i64, Vec<String>> = BTreeMap::new();
        let mut objects = BTreeMap::new();
        // The parts that have several objects, and whose revision etcdtool has chosen.
        let mut moved = Vec::new();
        parts.reverse();
        while let Some(part) = parts.pop() {
            let (Selected { range, named }, revision) = (&part.selected, part.revision);
            earlier.move_to(revision);
            let found = earlier.each(range, |object| {
                inspect(&object);
                if is_losing_objects(&object) && !later.contains(&object.name) {
                    let name = arguments(&object.name);
                    plan.warnings.push(format!(
                        "{name} was already being deleted, and may have lost objects: use an earlier snapshot"
                    ));
                }
                if object.name.kind == "namespace" {
                    let names = namespaces.entry(revision).or_default();
                    names.push(object.name.name.clone());
                }
                parts.extend(contents(&object, with_resources).map(|range| Part {
                    selected: Selected { range, named: None },
                    revision,
                }));
                plan.select(object, named.is_some(), &mut objects);
                Ok(())
            });
            if let (0, Some(named)) = (found.await?, named) {
                let message = match revision {
                    0 => format!("the snapshot has no {named}"),
                    revision => format!("revision {revision} has no {named}"),
                };
                return Err(Error::new(Kind::NotFound, message).hint(missing_hint(range)));
            }
            if named.is_none() && revision != asked {
                moved.push(part);
            }
        }
        plan.find_earlier_deletions(earlier, &moved, &objects).await;
        plan.find_controllers(earlier, &objects).await?;
        plan.objects = in_order(objects);
        plan.read_definitions(earlier).await?;
        plan.read_volumes(earlier).await?;
        for (revision, names) in namespaces {
            earlier.move_to(revision);
            match other_prefixes::keys(earlier, &names).await {
                Ok(keys) => plan.elsewhere.extend(keys),
                // A user of etcd may be limited to the prefix.
                Err(error) => plan.warnings.push(format!(
                    "objects below other prefixes are unknown: {}",
                    error.reason()
                )),
            }
        }
        Ok(plan)
    }

    /// Adds the object to `objects` or leaves it out. An object that the user has named is always restored, in that version.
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
        if let Some(reason) = LeftOut::of(&content).filter(|_| !is_named) {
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

    async fn find_earlier_deletions(
        &mut self,
        earlier: &ObjectReader,
        parts: &[Part],
        objects: &BTreeMap<String, Planned>,
    ) {
        let mut deleted = earlier_deletions(earlier, parts)
            .await
            .unwrap_or_else(|error| {
                let reason = error.reason();
                let warning = format!("objects that were deleted earlier are unknown: {reason}");
                self.warnings.push(warning);
                BTreeMap::new()
            });
        deleted.retain(|key, _| !objects.contains_key(key));
        for deletion in deleted.values() {
            let name = arguments(&deletion.name);
            let source = match deletion.last_revision {
                Some(revision) => format!("--rev {revision} has it"),
                None => "use an earlier snapshot".to_owned(),
            };
            self.warnings.push(format!(
                "{name} is missing: it was deleted before the others; {source}"
            ));
        }
    }

    /// Follows the owners of each left-out object, such as pod, replica set and deployment, until one is in the manifest.
    async fn find_controllers(
        &mut self,
        earlier: &ObjectReader,
        objects: &BTreeMap<String, Planned>,
    ) -> Result<()> {
        let reasons = self.left_out.iter();
        let mut reasons: BTreeMap<_, _> = reasons
            .map(|(key, (_, reason))| (key.clone(), reason.clone()))
            .collect();
        let mut known_kinds = BTreeSet::new();
        for (key, (name, reason)) in &self.left_out {
            let mut owner = reason.controller(name.namespace.as_deref());
            for _ in 0..MAX_OWNERS {
                // A node registers itself.
                let missing = owner
                    .filter(|(resource, key)| resource.is_namespaced && !objects.contains_key(key));
                let Some((resource, owner_key)) = missing else {
                    break;
                };
                // A whole kind is read at once: each key would cost a search through a whole file.
                if !reasons.contains_key(&owner_key) && known_kinds.insert(&resource.plural) {
                    let range = ObjectRange::of(resource);
                    let read = earlier.each(&range, |object| {
                        let reason = object.content.as_ref().ok().and_then(LeftOut::of);
                        reasons.extend(reason.map(|reason| (object.key, reason)));
                        Ok(())
                    });
                    read.await?;
                }
                let Some(reason) = reasons.get(&owner_key) else {
                    self.controllers
                        .entry(owner_key)
                        .or_default()
                        .push(key.clone());
                    break;
                };
                owner = reason.controller(name.namespace.as_deref());
            }
        }
        Ok(())
    }

    async fn read_definitions(&mut self, earlier: &ObjectReader) -> Result<()> {
        let used: BTreeSet<_> = self
            .objects
            .iter()
            .filter_map(Planned::definition)
            .collect();
        if used.is_empty() {
            return Ok(());
        }
        let range = ObjectRange::of_kind("customresourcedefinitions");
        let read = earlier.each_value(&range, |key, pair| {
            if used.contains(key)
                && let Ok(definition) = earlier.object(pair).content
            {
                self.definitions.insert(key.to_owned(), definition);
            }
            Ok(())
        });
        read.await
    }

    async fn read_volumes(&mut self, earlier: &ObjectReader) -> Result<()> {
        let used = BTreeSet::from_iter(self.objects.iter().filter_map(|it| it.manifest.volume()));
        if used.is_empty() {
            return Ok(());
        }
        let range = ObjectRange::of_kind("persistentvolumes");
        let read = earlier.each(&range, |volume| {
            if let (true, Ok(json)) = (used.contains(volume.name.name.as_str()), volume.content) {
                self.volumes.insert(volume.name.name, json);
            }
            Ok(())
        });
        read.await.map(drop)
    }

    /// Adapts the manifests to the cluster's definitions, or else to the earlier ones, and names the missing volumes and
    /// controllers.
    pub fn complete(&mut self, conflicts: &Conflicts) {
        for name in &conflicts.missing_volumes {
            let key = format!("/persistentvolumes/{name}");
            let restored = self.objects.iter().find(|it| it.key == key);
            let volume = restored
                .map(|it| it.manifest.json())
                .or(self.volumes.get(name));
            self.warnings.push(fate_of_disk(name, volume));
        }
        for object in &mut self.objects {
            let key = object.definition().unwrap_or_default();
            let definition = conflicts.definitions.get(&key);
            let definition = definition.or_else(|| self.definitions.get(&key));
            let Some(problem) = object.manifest.adapt(definition) else {
                continue;
            };
            let name = arguments(&object.manifest.name());
            let version = object.manifest.version();
            self.warnings.push(match problem {
                VersionProblem::Replaced { stored } => {
                    format!("{name} is stored as {stored}, which is not served: the manifest has {version}")
                }
                VersionProblem::NotServed => format!(
                    "{name} is stored as {version}, which is not served: kubectl fails until its definition serves that version"
                ),
                VersionProblem::Superseded => format!(
                    "{name} is stored as {version}: if the cluster does not serve that version, change the manifest with `kubectl convert`"
                ),
            });
        }
        self.controllers
            .retain(|key, _| !conflicts.controllers.contains(key));
        for (key, dependents) in &self.controllers {
            let controller = ObjectName::of_key(key);
            let objects = counted(dependents.len(), "object", "objects");
            self.warnings.push(format!(
                "{} is not restored, and is needed to make {objects} again: restore it, too",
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
            return Error::new(Kind::NotFound, "there were no such objects");
        };
        let message = format!("nothing to restore: {name}: {reason}");
        Error::new(Kind::ConditionNotMet, message)
            .hint("an object that is named is always restored")
    }
}

/// The hint for a named object that the earlier state lacks.
fn missing_hint(range: &ObjectRange) -> Message {
    let mut hint = Message::from("if it was deleted by then, use an earlier state");
    if range.is_single {
        let log = naming(
            Suggestion::on_cluster("kube log"),
            &ObjectName::of_key(&range.key),
        );
        hint.push(message!(
            ": `{}` shows the deletion, also with --backups",
            log
        ));
    }
    if range.namespace.is_some() {
        hint.push("; -n selects another namespace");
    }
    hint
}

/// The order of creation. An object precedes its owner, whose controller would otherwise make it anew.
fn in_order(objects: BTreeMap<String, Planned>) -> Vec<Planned> {
    let mut objects = Vec::from_iter(objects.into_values());
    objects.sort_by_cached_key(|object| (object.manifest.rank(), object.owners.is_empty()));
    objects
}

/// The objects that are restored together with a namespace or a definition.
fn contents(object: &StoredObject, with_resources: bool) -> Option<ObjectRange> {
    if object.name.kind == "namespace" {
        return Some(ObjectRange::namespace(&object.name.name));
    }
    let content = object.content.as_ref().ok();
    let definition = content.filter(|_| with_resources && is_definition(&object.name))?;
    Resource::of_definition(definition).map(|resource| ObjectRange::of(&resource))
}

pub fn is_definition(name: &ObjectName) -> bool {
    name.kind == "customresourcedefinition.apiextensions.k8s.io"
}

#[cfg(test)]
mod tests;
