//! Reconnects restored claims to their volumes. A volume keeps the deleted claim's UID, and refuses
//! a new claim until that UID is removed. With the reclaim policy Delete, deleting the claim
//! destroys the disk.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::Result;
use kube_objects::{Manifest, ObjectName};
use serde_json::Value;

use crate::deletion::is_terminating;
use crate::fields::{list, text};
use crate::wording::free_command;
use crate::{ObjectRange, ObjectReader, StoredObject};

/// The state of the volume of a claim.
pub(super) enum Volume {
    /// It accepts the claim.
    Free,
    Reserved(Reserved),
    Missing,
    /// It belongs to another claim.
    Taken,
    Unreadable,
}

/// A volume that is reserved for the deleted claim.
pub(super) struct Reserved(Value);

impl Volume {
    pub(super) async fn read(cluster: &ObjectReader, name: &str, claim: &Manifest) -> Result<Self> {
        let Some(volume) = cluster.get(&format!("/persistentvolumes/{name}")).await? else {
            return Ok(Self::Missing);
        };
        let Ok(volume) = volume.content else {
            return Ok(Self::Unreadable);
        };
        let Some(owner) = volume.pointer("/spec/claimRef") else {
            return Ok(Self::Free);
        };
        let claim = claim.name();
        let field = |name| owner.get(name).and_then(Value::as_str);
        let is_owner =
            field("name") == Some(&claim.name) && field("namespace") == claim.namespace.as_deref();
        Ok(match field("uid") {
            _ if !is_owner => Self::Taken,
            Some(_) => Self::Reserved(Reserved(volume)),
            None => Self::Free,
        })
    }
}

impl Reserved {
    pub(super) fn free_command(&self) -> String {
        free_command(text(&self.0, "/metadata/name"), text(&self.0, "/spec/claimRef/uid"))
    }

    /// The manifest that frees the volume. `None` while it is still bound, because it is then about
    /// to change.
    pub(super) fn free_manifest(&self) -> Option<Manifest> {
        (text(&self.0, "/status/phase") == "Released").then(|| Manifest::freeing(&self.0))
    }
}

/// The claims that the pods of some manifests mount.
#[derive(Default)]
pub(super) struct UsedClaims {
    /// The namespace and the name of each claim that a pod template names.
    named: BTreeSet<(Option<String>, String)>,
    /// The namespace and the name without the ordinal, for each claim template of a StatefulSet.
    templates: BTreeSet<(Option<String>, String)>,
}

impl UsedClaims {
    pub(super) fn add(&mut self, manifest: &Manifest) {
        let name = manifest.name();
        let json = manifest.json();
        let pods = ["/spec", "/spec/template/spec", "/spec/jobTemplate/spec/template/spec"];
        let claims = pods
            .iter()
            .flat_map(|pod| list(json, &format!("{pod}/volumes")))
            .map(|volume| text(volume, "/persistentVolumeClaim/claimName"));
        for claim in claims.filter(|claim| !claim.is_empty()) {
            self.named.insert((name.namespace.clone(), claim.to_owned()));
        }
        for template in list(json, "/spec/volumeClaimTemplates") {
            let stem = format!("{}-{}", text(template, "/metadata/name"), name.name);
            self.templates.insert((name.namespace.clone(), stem));
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.named.is_empty() && self.templates.is_empty()
    }

    pub(super) fn contains(&self, claim: &ObjectName) -> bool {
        let entry = |name: &str| (claim.namespace.clone(), name.to_owned());
        let is_ordinal = |(_, ordinal): &(&str, &str)| ordinal.parse::<u64>().is_ok();
        let stem = claim.name.rsplit_once('-').filter(is_ordinal);
        self.named.contains(&entry(&claim.name))
            || stem.is_some_and(|(stem, _)| self.templates.contains(&entry(stem)))
    }
}

/// The reclaim policy of a volume, if it destroys the data once the claim is gone.
pub(super) fn destructive_policy(volume: &Value) -> Option<&str> {
    Some(text(volume, "/spec/persistentVolumeReclaimPolicy"))
        .filter(|it| ["Delete", "Recycle"].contains(it))
}

/// Describes whether the disk of a missing volume can still exist, judging by an earlier version of
/// the volume.
pub(super) fn fate_of_disk(name: &str, volume: Option<&Value>) -> String {
    let fate = match volume.map(destructive_policy) {
        Some(Some(policy)) => {
            format!("had the reclaim policy {policy}, so its data has probably been destroyed")
        }
        Some(None) => "had the reclaim policy Retain, so its disk may still exist".to_owned(),
        None => "had an unknown reclaim policy, so its disk may have been destroyed".to_owned(),
    };
    format!(
        "the volume {name} is gone; it {fate}: check your storage system. A manifest does not restore data, even if the claim shows Bound"
    )
}

/// A volume of the cluster that is being deleted, or whose claim is being deleted or gone.
pub(super) struct EndingVolume {
    pub(super) volume: StoredObject,
    /// The key of its claim.
    pub(super) claim: String,
    /// Whether the claim is gone, so that the reclaim policy applies already.
    pub(super) is_released: bool,
    /// The volume, the claim or its namespace, if that is being deleted.
    pub(super) terminating: Option<StoredObject>,
}

/// Finds the `EndingVolume`s whose own key, claim key or namespace key is in `keys`. The `doomed`
/// claims count as being deleted even before their deletion begins, because their owners are gone
/// or being deleted.
pub(super) async fn ending_volumes(
    cluster: &ObjectReader,
    keys: &BTreeSet<&str>,
    doomed: &BTreeSet<String>,
) -> Result<Vec<EndingVolume>> {
    let mut volumes = Vec::new();
    let range = ObjectRange::of_kind("persistentvolumes");
    let read = cluster.each(&range, |volume| {
        let json = volume.content.as_ref().unwrap_or(&Value::Null);
        let namespace = text(json, "/spec/claimRef/namespace");
        let name = text(json, "/spec/claimRef/name");
        let related = [
            format!("/namespaces/{namespace}"),
            format!("/persistentvolumeclaims/{namespace}/{name}"),
        ];
        if related.iter().chain([&volume.key]).any(|it| keys.contains(it.as_str())) {
            let uid = text(json, "/spec/claimRef/uid").to_owned();
            volumes.push((volume, related, uid));
        }
        Ok(())
    });
    read.await?;

    let related: BTreeSet<_> = volumes.iter().flat_map(|(_, related, _)| related.clone()).collect();
    let related: Vec<_> = related.into_iter().collect();
    let mut found = BTreeMap::new();
    let read = cluster.each_of(&related, |_, object| {
        found.insert(object.key.clone(), object);
    });
    read.await?;

    let ending = volumes.into_iter().map(|(volume, [namespace, claim], uid)| {
        let is_bound = |it: &&StoredObject| {
            it.content.as_ref().ok().is_none_or(|json| text(json, "/metadata/uid") == uid)
        };
        let bound = found.get(&claim).filter(is_bound);
        let all = [bound.and(found.get(&namespace)), bound, Some(&volume)];
        let terminating = all.into_iter().flatten().find(|it| is_terminating(it));
        EndingVolume {
            terminating: terminating.cloned(),
            is_released: bound.is_none() && !uid.is_empty(),
            volume,
            claim,
        }
    });
    Ok(ending
        .filter(|it| it.is_released || it.terminating.is_some() || doomed.contains(&it.claim))
        .collect())
}
