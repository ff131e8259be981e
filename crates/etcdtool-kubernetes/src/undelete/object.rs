//! The facts of one stored object.

use std::collections::BTreeSet;

use kube_objects::{LeftOut, ObjectName, Resource};
use serde_json::Value;

use super::facts::{Facts, Object, Reference, Scale, is_claim, is_volume, parents_of};
use crate::deletion::is_terminating;
use crate::fields::{list, text};
use crate::volumes::destructive_policy;
use crate::{Decryptor, StoredObject};

/// The kinds of a cluster that are not built in.
#[derive(Default)]
pub(super) struct Kinds {
    pub(super) custom: Vec<Resource>,
    /// The groups of aggregated APIs, and of definitions that cannot be decoded.
    pub(super) unread_groups: BTreeSet<String>,
}

impl Kinds {
    /// Extracts the facts of a stored object, and adds placeholders to `facts` for owners that
    /// cannot be read.
    pub(super) fn object(&self, stored: &StoredObject, facts: &mut Facts) -> Object {
        let key = stored.key.as_str();
        let namespace = stored.name.namespace.as_deref();
        let parents = parents_of(key);
        let json = match &stored.content {
            Ok(json) => json,
            Err(error) => {
                let hint = match Decryptor::needed_for(error) {
                    Some(Decryptor::Configuration) => "; pass --encryption-config",
                    Some(Decryptor::Plugin) | None => "",
                };
                return Object {
                    parents,
                    problem: Some(format!("{error}{hint}")),
                    ..Object::default()
                };
            }
        };

        let mut finalizers: Vec<_> = list(json, "/metadata/finalizers").iter().collect();
        let is_namespace = stored.name.kind == "namespace";
        if is_namespace {
            finalizers.extend(list(json, "/spec/finalizers"));
        }
        let owners = list(json, "/metadata/ownerReferences");

        Object {
            name: Some(stored.name.clone()),
            uid: text(json, "/metadata/uid").to_owned(),
            is_deleting: is_terminating(stored),
            finalizers: finalizers.iter().map(|it| text(it, "").to_owned()).collect(),
            parents,
            owners: owners.iter().map(|it| self.owner(it, namespace, facts)).collect(),
            partner: partner(key, json),
            is_bound_by_controller: json
                .pointer("/metadata/annotations/pv.kubernetes.io~1bound-by-controller")
                .is_some(),
            is_provisioned: json
                .pointer("/metadata/annotations/pv.kubernetes.io~1provisioned-by")
                .is_some(),
            created: 0,
            destructive_policy: if is_volume(key) {
                destructive_policy(json).map(str::to_owned)
            } else {
                None
            },
            is_derived: LeftOut::of(json).is_some(),
            problem: None,
            is_untouched: false,
            lacks_finalizer: is_namespace
                && !list(json, "/spec/finalizers").iter().any(|name| name == "kubernetes"),
            wanted_pods: wanted_pods(key, json),
            // DaemonSets are excluded, because a restarted one keeps waiting for its refused pods.
            can_restart: (key.starts_with("/deployments/") || key.starts_with("/statefulsets/"))
                && json.pointer("/spec/paused") != Some(&Value::Bool(true)),
            scale: key.starts_with("/statefulsets/").then(|| scale(json)),
            has_no_retry: key.starts_with("/jobs/") && has_no_retry(json),
        }
    }

    /// Resolves an owner reference to a key. An owner of an unknown kind gets a key that is not in
    /// etcd, so it counts as gone along with its definition, unless its group may have kinds that
    /// are unknown here.
    fn owner(&self, reference: &Value, namespace: Option<&str>, facts: &mut Facts) -> Reference {
        let kind = ObjectName::of(reference).kind;
        let (kind, group) = kind.split_once('.').unwrap_or((&kind, ""));
        let is_kind = |it: &Resource| it.singular == kind && it.group == group;
        let custom = self.custom.iter().find(|it| is_kind(it));
        let resource = custom.or_else(|| Resource::built_in().find(|it| is_kind(it)));
        let name = text(reference, "/name");
        let uid = text(reference, "/uid").to_owned();
        if let Some(resource) = resource.filter(|it| namespace.is_some() || !it.is_namespaced) {
            let key = resource.key(namespace, Some(name));
            return Reference { key, uid };
        }
        let mut key = String::new();
        for part in [group, kind, namespace.unwrap_or_default(), name] {
            if !part.is_empty() {
                key.push('/');
                key.push_str(part);
            }
        }
        let is_built_in = Resource::built_in().any(|it| it.group == group);
        if resource.is_some() || is_built_in || self.unread_groups.contains(group) {
            let unread = Object {
                problem: Some("the storage location of its kind is unknown".to_owned()),
                ..Object::default()
            };
            facts.0.entry(key.clone()).or_insert(unread);
        }
        Reference { key, uid }
    }
}

pub(super) fn partner(key: &str, json: &Value) -> Option<Reference> {
    let volume = text(json, "/spec/volumeName");
    if is_claim(key) && !volume.is_empty() {
        return Some(Reference { key: format!("/persistentvolumes/{volume}"), uid: String::new() });
    }
    if !is_volume(key) {
        return None;
    }
    let claim = json.pointer("/spec/claimRef")?;
    let namespace = text(claim, "/namespace");
    let name = text(claim, "/name");
    Some(Reference {
        key: format!("/persistentvolumeclaims/{namespace}/{name}"),
        uid: text(claim, "/uid").to_owned(),
    })
}

fn number(json: &Value, pointer: &str) -> Option<i64> {
    json.pointer(pointer)?.as_i64()
}

fn wanted_pods(key: &str, json: &Value) -> Option<i64> {
    match key.split('/').nth(1)? {
        "daemonsets" => number(json, "/status/desiredNumberScheduled"),
        "controllers" | "deployments" | "replicasets" | "statefulsets" => {
            number(json, "/spec/replicas")
        }
        _ => None,
    }
}

fn has_no_retry(job: &Value) -> bool {
    let failed = number(job, "/status/failed").unwrap_or(0);
    number(job, "/spec/backoffLimit").is_some_and(|limit| failed >= limit)
        && LeftOut::of(job) != Some(LeftOut::Finished)
}

pub(super) fn scale(set: &Value) -> Scale {
    let first = number(set, "/spec/ordinals/start").unwrap_or(0);
    let replicas = number(set, "/spec/replicas").unwrap_or(1);
    let policy = text(set, "/spec/persistentVolumeClaimRetentionPolicy/whenScaled");
    let templates = list(set, "/spec/volumeClaimTemplates");
    Scale {
        ordinals: first..first.saturating_add(replicas),
        templates: templates
            .iter()
            .map(|template| text(template, "/metadata/name").to_owned())
            .collect(),
        deletes_claims: policy == "Delete",
    }
}
