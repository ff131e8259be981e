//! Differences between a cluster and objects that are about to be created in it.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use etcdtool_client::Result;
use etcdtool_client::base::shell_word;
use kube_objects::{LeftOut, Manifest, ObjectName, Ownership, addresses, kept_fields};
use serde_json::Value;

use crate::deletion::{can_cancel, is_terminating};
use crate::fields::{list, text};
use crate::undelete::ending_claims;
use crate::volumes::{Reserved, Volume, destructive_policy, ending_volumes};
use crate::wording::policy_command;
use crate::{ObjectRange, ObjectReader, StoredObject};

/// The annotation of `kubectl rollout restart`.
const RESTARTED: &str = "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt";

/// An object that is about to be created.
pub struct Planned {
    /// The key below the API server's prefix.
    pub key: String,
    pub manifest: Manifest,
    /// The owners that the manifest does not refer to any more.
    pub owners: Vec<String>,
    /// Whether the object exists in the cluster and is not being deleted.
    pub exists: bool,
}

/// The warnings, notes and preparatory steps to show before the objects are created.
#[derive(Default)]
pub struct Conflicts {
    /// Whether the cluster could not be read.
    pub(super) is_unknown: bool,
    /// Warnings about data loss, and reasons why kubectl will fail.
    pub warnings: Vec<String>,
    pub notes: Vec<String>,
    /// Commands that must run first.
    pub commands: Vec<String>,
    /// Manifests that free volumes which are still reserved for deleted claims.
    pub volumes: Vec<Manifest>,
    /// Whether an existing object has fields that `kubectl replace` would drop, such as its owner
    /// or the selector of a job.
    pub needs_merge: bool,
    /// Whether an existing object cannot be reverted, because an immutable field differs.
    pub is_immutable: bool,
    /// Whether one of the objects is a `default` service account that the cluster has recreated.
    pub has_new_account: bool,
    /// The objects whose deletion `kube undelete` can cancel.
    pub cancellable: BTreeSet<ObjectName>,
    /// The existing objects with fields that their manifests lack.
    pub added_fields: BTreeMap<ObjectName, Vec<String>>,
    /// The names of the restored volumes, and of the volumes of restored claims, that the cluster
    /// lacks.
    pub(super) missing_volumes: BTreeSet<String>,
    /// The cluster's definitions of the custom resources, by key.
    pub(super) definitions: BTreeMap<String, Value>,
    /// The current managed fields of the existing objects, by key.
    pub(super) ownerships: BTreeMap<String, Ownership>,
    /// The keys of the left-out objects' controllers that exist in the cluster and are not being
    /// deleted.
    pub(super) controllers: BTreeSet<String>,
    /// The workloads that had a `kubectl rollout restart` since the state being restored. The bool
    /// is true if the manifest has its own `restartedAt` annotation, from an earlier restart.
    pub(super) restarted: Vec<(ObjectName, bool)>,
    /// Whether any existing object holds data that the cluster could not recreate.
    has_current_data: bool,
}

impl Planned {
    /// The keys of its namespace and its definition.
    fn parents(&self) -> impl Iterator<Item = String> + use<> {
        let namespace = self.manifest.name().namespace;
        let namespace = namespace.map(|name| format!("/namespaces/{name}"));
        namespace.into_iter().chain(self.definition())
    }

    /// The key of the definition of a custom resource.
    pub(super) fn definition(&self) -> Option<String> {
        let mut parts = self.key.split('/').skip(1);
        let group = parts.next()?;
        let plural = parts.next()?;
        let is_custom = group.contains('.') && !kube_objects::Resource::has_group(group);
        is_custom
            .then(|| format!("/apiextensions.k8s.io/customresourcedefinitions/{plural}.{group}"))
    }
}

/// The names of the definitions that are created together with their resources.
pub(super) fn new_definitions(objects: &[Planned]) -> Vec<String> {
    let used: BTreeSet<_> = objects.iter().filter_map(Planned::definition).collect();
    objects
        .iter()
        .filter(|it| !it.exists && used.contains(&it.key))
        .map(|it| it.manifest.name().name)
        .collect()
}

/// Finds conflicts between the objects to restore and the cluster. Removes unavailable Service
/// addresses and volume bindings from the manifests, so that the cluster assigns new ones.
///
/// A volume that is still reserved for a deleted claim must be freed first. With `frees_volumes`,
/// an extra manifest does that where possible; otherwise the user gets a kubectl command.
pub async fn resolve(
    cluster: &ObjectReader,
    objects: &mut [Planned],
    controllers: &[String],
    frees_volumes: bool,
) -> Result<Conflicts> {
    let mut conflicts = Conflicts::default();
    let terminating = conflicts.find_existing(cluster, objects).await?;
    let read = cluster.each_of(controllers, |_, controller| {
        // A controller in a terminating namespace counts as missing, because the deletion will
        // reach it later.
        let namespace = controller.name.namespace.as_ref();
        let is_ending = |name| terminating.contains_key(&format!("/namespaces/{name}"));
        if !is_terminating(&controller) && !namespace.is_some_and(is_ending) {
            conflicts.controllers.insert(controller.key);
        }
    });
    read.await?;

    conflicts.check_nodes(cluster, objects).await?;
    conflicts.release_taken_addresses(cluster, objects).await?;
    // Protect the disks first, so that the Retain commands come before any command that waits for a
    // deletion.
    conflicts.protect_disks(cluster, objects, &terminating).await?;
    let reserved = conflicts.check_volumes(cluster, objects).await?;

    for name in terminating.values() {
        conflicts
            .warnings
            .push(format!("{name} is still being deleted: kubectl will fail until it is gone"));
        conflicts.commands.push(format!("kubectl wait --for delete {name} --timeout 10m"));
    }

    // Free volumes by manifest only if that is safe: it needs --force-conflicts, which overwrites
    // existing objects, and it can be applied only once.
    let frees_volumes =
        frees_volumes && !conflicts.has_current_data && new_definitions(objects).is_empty();
    for volume in reserved {
        if frees_volumes && let Some(manifest) = volume.free_manifest() {
            conflicts.volumes.push(manifest);
        } else {
            conflicts.commands.push(volume.free_command());
        }
    }
    Ok(conflicts)
}

/// The object as arguments of kubectl: `configmap/colors -n shop`.
pub fn arguments(name: &ObjectName) -> String {
    let namespace =
        name.namespace.as_deref().map(shell_word).map(|it| format!(" -n {it}")).unwrap_or_default();
    format!("{}{namespace}", shell_word(&name.to_string()))
}

impl Conflicts {
    /// The result if the cluster could not be read. Marks all objects as missing: a partial result
    /// must not lead to a command that overwrites.
    pub fn unknown(objects: &mut [Planned]) -> Self {
        objects.iter_mut().for_each(|object| object.exists = false);
        let note = "could not check for existing objects: kubectl will not overwrite them, but may report errors for them";
        Self { is_unknown: true, notes: vec![note.to_owned()], ..Self::default() }
    }

    /// Sets `exists` on the objects that the cluster has. Returns the terminating objects and
    /// parents that the restore must wait for, as kubectl arguments by key.
    async fn find_existing(
        &mut self,
        cluster: &ObjectReader,
        objects: &mut [Planned],
    ) -> Result<BTreeMap<String, String>> {
        let parents: BTreeSet<_> = objects.iter().flat_map(Planned::parents).collect();
        let parents: Vec<_> = parents.into_iter().collect();
        let mut missing: BTreeSet<_> = parents.iter().collect();
        let mut terminating = BTreeMap::new();
        let read = cluster.each_of(&parents, |_, parent| {
            if is_terminating(&parent) {
                self.add_cancellable(&parent);
                terminating.insert(parent.key, arguments(&parent.name));
            } else {
                missing.remove(&parent.key);
                if parent.name.kind != "namespace"
                    && let Ok(content) = parent.content
                {
                    self.definitions.insert(parent.key, content);
                }
            }
        });
        read.await?;

        let keys: Vec<_> = objects.iter().map(|it| it.key.clone()).collect();
        for key in &keys {
            missing.remove(key);
        }
        for key in missing {
            let name = arguments(&ObjectName::of_key(key));
            self.warnings.push(format!(
                "{name} is needed, but is missing or being deleted: restore it as well"
            ));
        }

        let read = cluster.each_of(&keys, |index, current| {
            let Some(object) = objects.get_mut(index) else {
                return;
            };
            if object.parents().any(|key| terminating.contains_key(&key)) {
                return;
            }
            let name = arguments(&current.name);
            if is_terminating(&current) {
                self.add_cancellable(&current);
                terminating.insert(current.key, name);
                return;
            }

            object.exists = true;
            let is_derived = current.content.as_ref().is_ok_and(LeftOut::is_derived);
            self.has_current_data |= !is_derived;
            self.has_new_account |= is_derived && current.name.kind == "serviceaccount";
            let Ok(current) = current.content else {
                return;
            };

            let current_restart = text(&current, RESTARTED);
            let earlier_restart = text(object.manifest.json(), RESTARTED);
            if !current_restart.is_empty() && current_restart != earlier_restart {
                self.restarted.push((object.manifest.name(), !earlier_restart.is_empty()));
            }

            self.needs_merge |= !Manifest::can_replace(&current);
            if let Some(field) = object.manifest.immutable_difference(&current) {
                self.is_immutable = true;
                self.warnings.push(format!(
                    "{name} already exists with a different {field}: to restore it, you must delete the current one first"
                ));
                let volume = match text(&current, "/kind") {
                    "PersistentVolume" => text(&current, "/metadata/name"),
                    _ => text(&current, "/spec/volumeName"),
                };
                if !volume.is_empty() {
                    let retain = policy_command(volume, "Retain");
                    self.warnings.push(format!(
                        "deleting {name} can destroy its current disk: run `{retain}` first"
                    ));
                }
            }

            let managed = list(&current, "/metadata/managedFields");
            let now = Manifest::of(current.clone());
            self.ownerships.insert(object.key.clone(), now.ownership().clone());
            let kept = kept_fields(object.manifest.json(), now.json(), managed);
            if !kept.is_empty() {
                self.added_fields.insert(object.manifest.name(), kept);
            }
        });
        read.await?;
        Ok(terminating)
    }

    fn add_cancellable(&mut self, object: &StoredObject) {
        if object.content.as_ref().is_ok_and(can_cancel) {
            self.cancellable.insert(object.name.clone());
        }
    }

    /// Warns about disks that a deletion threatens, and adds commands that set Retain. Covers each
    /// restored claim or volume with its partner, the claims in terminating namespaces, and the
    /// claims of deleted owners.
    async fn protect_disks(
        &mut self,
        cluster: &ObjectReader,
        objects: &mut [Planned],
        terminating: &BTreeMap<String, String>,
    ) -> Result<()> {
        let deleted: Vec<_> = objects
            .iter()
            .filter(|it| !it.exists)
            .map(|it| &it.key)
            .chain(terminating.keys())
            .cloned()
            .collect();
        let doomed = Box::pin(ending_claims(cluster, &deleted)).await?;
        for claim in &doomed {
            let name = arguments(&ObjectName::of_key(claim));
            self.warnings.push(format!(
                "{name} will be deleted with its owner: restoring the owner does not prevent that"
            ));
        }

        let mut keys: BTreeSet<_> = objects
            .iter()
            .map(|it| it.key.as_str())
            .filter(|it| it.starts_with("/persistentvolume"))
            .collect();
        keys.extend(doomed.iter().map(String::as_str));
        keys.extend(
            terminating.keys().map(String::as_str).filter(|it| it.starts_with("/namespaces/")),
        );
        if keys.is_empty() {
            return Ok(());
        }

        for ending in ending_volumes(cluster, &keys, &doomed).await? {
            let volume = &ending.volume;
            let name = &ending.volume.name.name;
            if let Some(object) = &ending.terminating {
                self.add_cancellable(object);
            }
            if let Some(policy) = volume.content.as_ref().ok().and_then(destructive_policy) {
                let danger = if ending.is_released {
                    "its PVC is gone, so its data may already have been destroyed"
                } else {
                    "its data is still intact but will be destroyed when the deletion completes"
                };
                self.warnings.push(format!(
                    "the PV {name} has the reclaim policy {policy}, and {danger}; set Retain first"
                ));
                self.commands.push(policy_command(name, "Retain"));
            }

            let has_claim = objects.iter().any(|it| it.key == ending.claim);
            match objects.iter_mut().find(|it| it.key == volume.key) {
                // Set Retain in the manifest too, because applying it would otherwise undo the
                // Retain.
                Some(restored) if destructive_policy(restored.manifest.json()).is_some() => {
                    restored.manifest.retain_volume();
                    self.notes.push(format!(
                        "the PV {name} has the reclaim policy Retain in the manifest"
                    ));
                }
                None if has_claim && is_terminating(volume) => self.warnings.push(format!(
                    "the PV {name} is being deleted and will disappear with its PVC: restore pv/{name} as well"
                )),
                _ => {}
            }
        }
        Ok(())
    }

    async fn check_nodes(&mut self, cluster: &ObjectReader, objects: &[Planned]) -> Result<()> {
        if objects.iter().all(|it| it.manifest.node().is_none()) {
            return Ok(());
        }
        let nodes = cluster.names("/minions/").await?;
        for Planned { manifest, .. } in objects {
            if let Some(node) = manifest.node().filter(|it| !nodes.contains(*it)) {
                self.warnings.push(format!(
                    "{} is pinned to the node {node}, which is not in the cluster: change spec.nodeName",
                    arguments(&manifest.name())
                ));
            }
        }
        Ok(())
    }

    /// Removes the addresses that another Service uses, and adds a note for each.
    async fn release_taken_addresses(
        &mut self,
        cluster: &ObjectReader,
        objects: &mut [Planned],
    ) -> Result<()> {
        if objects.iter().all(|it| it.manifest.addresses().is_empty()) {
            return Ok(());
        }

        let taken = taken_addresses(cluster).await?;
        for Planned { manifest, .. } in objects {
            let name = manifest.name();
            let asked = manifest.addresses();
            let owner = |address| taken.get(address).filter(|owner| **owner != name);
            for address in asked.iter().filter(|it| owner(*it).is_some()) {
                manifest.release_address(address);
            }

            // Releasing the first cluster IP also releases the second, so read the addresses again.
            let kept = manifest.addresses();
            for address in asked.iter().filter(|it| !kept.contains(it)) {
                let reason = match owner(address) {
                    Some(owner) => format!("is taken by Service {}", owner.name),
                    None => "depends on the first address".to_owned(),
                };
                self.notes.push(format!(
                    "Service {}: {address} {reason}; a new address will be assigned",
                    name.name
                ));
            }
        }
        Ok(())
    }

    /// Returns the volumes that must be freed.
    async fn check_volumes(
        &mut self,
        cluster: &ObjectReader,
        objects: &mut [Planned],
    ) -> Result<Vec<Reserved>> {
        let new: BTreeSet<_> = objects
            .iter()
            .filter(|it| !it.exists)
            .filter_map(|it| it.key.strip_prefix("/persistentvolumes/"))
            .map(str::to_owned)
            .collect();
        if !new.is_empty() {
            let current = cluster.names("/persistentvolumes/").await?;
            self.missing_volumes.extend(new.difference(&current).cloned());
        }

        let mut reserved = Vec::new();
        for Planned { manifest, .. } in objects.iter_mut().filter(|it| !it.exists) {
            let Some(volume) = manifest.volume().filter(|it| !new.contains(*it)) else {
                continue;
            };
            let start = format!("PersistentVolumeClaim {}: its PV {volume}", manifest.name().name);
            let empty = "a new, empty one will be assigned";
            match Volume::read(cluster, volume, manifest).await? {
                Volume::Free => {}
                Volume::Reserved(volume) => {
                    self.notes.push(format!("{start} is still reserved for the deleted PVC"));
                    reserved.push(volume);
                }
                Volume::Unreadable => {
                    self.warnings.push(format!(
                        "{start} cannot be decoded, and may be reserved for the deleted PVC"
                    ));
                }
                Volume::Missing => {
                    self.warnings.push(format!(
                        "{start} no longer exists; {empty}. If its disk still exists, restore pv/{volume} as well"
                    ));
                    self.missing_volumes.insert(volume.to_owned());
                    manifest.release_volume();
                }
                Volume::Taken => {
                    self.warnings.push(format!("{start} belongs to another PVC; {empty}"));
                    manifest.release_volume();
                }
            }
        }
        Ok(reserved)
    }
}

/// The owner of each cluster IP and node port.
async fn taken_addresses(cluster: &ObjectReader) -> Result<HashMap<String, ObjectName>> {
    let range = ObjectRange::of_kind("services");
    let mut taken = HashMap::new();
    cluster
        .each(&range, |service| {
            let content = service.content.as_ref().ok();
            let addresses = content.into_iter().flat_map(addresses);
            taken.extend(addresses.map(|address| (address, service.name.clone())));
            Ok(())
        })
        .await?;
    Ok(taken)
}
