//! Predicts how applying the manifest of `kube restore` would affect disks.

use std::collections::BTreeMap;

use etcdtool_client::Result;
use kube_objects::ObjectName;

use super::facts::{is_claim, is_volume};
use super::object::scale;
use super::owned::Scope;
use super::read::Reading;
use super::restored::Restored;
use crate::ObjectReader;
use crate::conflicts::Planned;
use crate::fields::text;
use crate::kubectl::Verb;
use crate::volumes::destructive_policy;

/// What a manifest would do to the disks of a cluster.
#[derive(Default)]
pub(crate) struct Outlook {
    /// Why each volume would be in danger, by its name.
    pub(crate) dangers: BTreeMap<String, String>,
    /// A warning for each claim that does not get its earlier disk back.
    pub(crate) new_disks: Vec<String>,
    /// The claims that still have their earlier disk, but are about to be deleted and recreated.
    pub(crate) ending_claims: Vec<ObjectName>,
}

impl Outlook {
    /// Predicts the manifest's effect on disks. `earlier_volumes` maps the key of each earlier
    /// claim to its volume's name.
    pub(crate) async fn read(
        cluster: &ObjectReader,
        objects: &[Planned],
        verb: Option<Verb>,
        earlier_volumes: &BTreeMap<String, String>,
    ) -> Result<Self> {
        let mut restored = Restored::default();
        let mut claims = Vec::new();
        // Every verb but `create` overwrites, because even `kubectl apply` without
        // --force-conflicts changes fields that have no manager.
        let overwrites = verb.is_some_and(|verb| verb != Verb::Create);
        let mut keeping_ordinals = Vec::new();
        for object in objects.iter().filter(|it| overwrites || !it.exists) {
            let key = object.key.clone();
            let json = object.manifest.json();
            if key.starts_with("/statefulsets/") {
                let is_merged = object.exists && verb != Some(Verb::Replace);
                if is_merged && json.pointer("/spec/ordinals").is_none() {
                    keeping_ordinals.push(key.clone());
                }
                restored.sets.insert(key, scale(json));
            } else if is_volume(&key) && object.exists {
                let namespace = text(json, "/spec/claimRef/namespace");
                let name = text(json, "/spec/claimRef/name");
                claims.push(format!("/persistentvolumeclaims/{namespace}/{name}"));
                restored.volumes.insert(key, destructive_policy(json).map(str::to_owned));
            } else if is_claim(&key) && !object.exists {
                restored.new_claims.insert(key);
            }
        }

        restored.existing_claims = objects
            .iter()
            .filter(|it| it.exists && is_claim(&it.key))
            .map(|it| it.key.clone())
            .collect();
        restored.earlier_volumes = earlier_volumes
            .iter()
            .map(|(claim, name)| (claim.clone(), format!("/persistentvolumes/{name}")))
            .collect();

        let scope =
            Scope::around(restored.sets.keys().chain(&claims).chain(earlier_volumes.keys()));
        if scope.is_empty() {
            return Ok(Self::default());
        }

        let mut reading = Reading::start(cluster).await?;
        let wanted = restored.earlier_volumes.values().chain(restored.volumes.keys());
        reading.follow(cluster, &scope, wanted.cloned().collect()).await?;
        for set in keeping_ordinals {
            restored.keep_first_ordinal(&set, &reading.facts);
        }

        // Also read the pods that the manifest would scale away, because nothing has referred to
        // them yet.
        let preliminary = reading.facts.after(&restored);
        let pods =
            preliminary.0.keys().filter_map(|key| preliminary.surplus_pod(key)).map(|(_, pod)| pod);
        reading.read_related(cluster, pods.collect()).await?;

        let after = reading.facts.after(&restored);
        let dangers = after.dangers_of(&restored);
        Ok(Self {
            dangers: dangers
                .into_iter()
                .map(|(key, reason)| (after.name(key).name, reason))
                .collect(),
            new_disks: after.new_disks_of(&restored),
            ending_claims: after.ending_claims_of(&restored),
        })
    }
}
