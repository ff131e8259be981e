//! Manifests that bring deleted objects back through the API server.

mod definition;
mod duplicates;
mod left_out;
mod pruning;
mod version;

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

pub use self::left_out::{LeftOut, owners};
pub use self::version::VersionProblem;
use crate::changes::field;
use crate::{ObjectName, Ownership, Resource, managers};

/// Fields of `metadata` that the API server sets, so a manifest omits them. For example, a create
/// request that contains `resourceVersion` is rejected.
const SET_BY_SERVER: &[&str] = &[
    "uid",
    "resourceVersion",
    "generation",
    "creationTimestamp",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
    "selfLink",
    "managedFields",
];

/// Labels that connect a job with its pods.
const JOB_LABELS: &[&str] = &[
    "controller-uid",
    "job-name",
    "batch.kubernetes.io/controller-uid",
    "batch.kubernetes.io/job-name",
];

const BOUND_CLAIM: &[&str] =
    &["pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller"];

/// The creation order of kinds. Quotas come last, because a quota rejects objects until the cluster
/// has calculated its usage.
const ORDER: &[&str] = &[
    "namespace",
    "customresourcedefinition.apiextensions.k8s.io",
    "serviceaccount",
    "secret",
    "configmap",
    "persistentvolume",
    "persistentvolumeclaim",
    "clusterrole.rbac.authorization.k8s.io",
    "role.rbac.authorization.k8s.io",
    "(built-in)",
    "(custom)",
    "resourcequota",
];

/// Fields that differ in a recreated object, and that an update cannot change at all or not without
/// losing data.
const IMMUTABLE: &[(&str, &str)] = &[
    ("job.batch", "spec.template"),
    ("persistentvolume", "spec.claimRef"),
    ("persistentvolumeclaim", "spec.volumeName"),
    ("service", "spec.clusterIP"),
];

/// An object for `kubectl create`.
#[derive(Clone, Debug, PartialEq)]
pub struct Manifest {
    json: Value,
    dropped: Vec<String>,
    pruned: Vec<String>,
    ownership: Ownership,
}

impl Manifest {
    /// Makes a manifest of a decoded object. A custom resource keeps its status until
    /// [`Manifest::adapt`] finds the subresource.
    #[must_use]
    pub fn of(object: Value) -> Self {
        let assigned = assigned(&object);
        let mut manifest = Self::unchanged(object);
        for (path, names) in assigned {
            manifest.drop_fields(path, names);
        }
        // Drop the field, because the API server rejects `true` in a new definition.
        let preserves = manifest.json.pointer("/spec/preserveUnknownFields");
        let is_built_in = built_in(&manifest.name().kind).is_some();
        if is_built_in && preserves == Some(&Value::Bool(true)) {
            manifest.drop_fields(&["spec"], &["preserveUnknownFields"]);
        }
        let Some(fields) = manifest.json.as_object_mut() else {
            return manifest;
        };
        if is_built_in {
            fields.remove("status");
        }
        if let Some(metadata) = map(fields, &["metadata"]) {
            remove(metadata, SET_BY_SERVER);
            metadata.remove("ownerReferences");
        }
        definition::convert(fields);
        if fields.get("apiVersion").is_some_and(|it| it == "resource.k8s.io/v1beta2") {
            fields.insert("apiVersion".to_owned(), "resource.k8s.io/v1".into());
        }
        manifest
    }

    fn unchanged(json: Value) -> Self {
        let ownership = Ownership::of(&json);
        Self { json, dropped: Vec::new(), pruned: Vec::new(), ownership }
    }

    /// Removes fields of the map at this path, and records those that it had.
    fn drop_fields(&mut self, path: &[&str], names: &[&str]) {
        let Some(parent) = self.json.as_object_mut().and_then(|it| map(it, path)) else {
            return;
        };
        let removed: Vec<_> =
            names.iter().filter(|name| parent.remove(**name).is_some()).copied().collect();
        let path = path.join(".");
        match removed.as_slice() {
            [] => {}
            [name] => self.dropped.push(field(&path, name)),
            names => self.dropped.push(format!("{path}[{}]", names.join(","))),
        }
    }

    /// The stored fields that were dropped from the manifest, not counting owners, server-set
    /// metadata and the status of built-in kinds.
    #[must_use]
    pub fn dropped(&self) -> &[String] {
        &self.dropped
    }

    /// The stored fields that [`Manifest::adapt`] has removed, because the schema lacks them.
    #[must_use]
    pub fn pruned(&self) -> &[String] {
        &self.pruned
    }

    /// The managed fields of the stored object, which the manifest omits.
    #[must_use]
    pub fn ownership(&self) -> &Ownership {
        &self.ownership
    }

    /// A manifest for `kubectl apply --server-side` that frees a volume for a new claim with the
    /// deleted claim's name. The API server rejects it once the volume has changed, so it cannot
    /// take the volume from the new claim.
    #[must_use]
    pub fn freeing(volume: &Value) -> Self {
        let field = |path| volume.pointer(path);
        let json = json!({
            "apiVersion": "v1", "kind": "PersistentVolume",
            "metadata": {"name": field("/metadata/name"), "resourceVersion": field("/metadata/resourceVersion")},
            "spec": {"claimRef": {
                "namespace": field("/spec/claimRef/namespace"), "name": field("/spec/claimRef/name"), "uid": "", "resourceVersion": "",
            }},
        });
        Self::unchanged(json)
    }

    /// Whether a manifest can replace this object. It cannot if the object needs a field that the
    /// cluster has assigned.
    #[must_use]
    pub fn can_replace(current: &Value) -> bool {
        let has = |(path, names): &(&[&str], &[&str])| {
            let parent = path.iter().try_fold(current, |value, name| value.get(name));
            parent.is_some_and(|it| names.iter().any(|name| it.get(name).is_some()))
        };
        // A released volume can be replaced, because its claim is gone.
        let is_released = current.pointer("/status/phase").is_some_and(|it| it == "Released");
        let has_owners = current.pointer("/metadata/ownerReferences").is_some();
        is_released || !(has_owners || assigned(current).iter().any(has))
    }

    /// A field in which the current object differs, and which must not be changed.
    #[must_use]
    pub fn immutable_difference(&self, current: &Value) -> Option<&'static str> {
        let kind = self.name().kind;
        let (_, field) = IMMUTABLE.iter().find(|(of, _)| *of == kind)?;
        let path = format!("/{}", field.replace('.', "/"));
        let current = Self::of(current.clone());
        let earlier = self.json.pointer(&path)?;
        let current = current.json.pointer(&path)?;
        (earlier != current).then_some(field)
    }

    /// The identity of the object.
    #[must_use]
    pub fn name(&self) -> ObjectName {
        ObjectName::of(&self.json)
    }

    /// The manifest as JSON.
    #[must_use]
    pub fn json(&self) -> &Value {
        &self.json
    }

    /// The sort key for creation order. An object comes after the objects that it needs, and after
    /// the objects that its controller would otherwise recreate. For example, an operator must find
    /// its existing password.
    #[must_use]
    pub fn rank(&self) -> usize {
        let kind = self.name().kind;
        let index = |kind: &str| ORDER.iter().position(|it| *it == kind);
        let other = || index(if built_in(&kind).is_some() { "(built-in)" } else { "(custom)" });
        index(&kind).or_else(other).unwrap_or_default()
    }

    /// The finalizers of programs other than Kubernetes. A deletion waits for them.
    #[must_use]
    pub fn finalizers(&self) -> Vec<&str> {
        let finalizers = self.json.pointer("/metadata/finalizers").and_then(Value::as_array);
        let names = finalizers.into_iter().flatten().filter_map(Value::as_str);
        names.filter(|name| !name.starts_with("kubernetes.io/")).collect()
    }

    /// The cluster IPs and node ports that a service asks for.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        addresses(&self.json)
    }

    /// Lets the cluster choose a new value for one of the [addresses](Self::addresses). The others
    /// stay, except a secondary cluster IP, which cannot be requested without the primary one.
    pub fn release_address(&mut self, address: &str) {
        let Some(spec) = self.json.get_mut("spec").and_then(Value::as_object_mut) else {
            return;
        };
        let ips = spec.get_mut("clusterIPs").and_then(Value::as_array_mut);
        if let Some(ips) = ips {
            match ips.iter().position(|it| it == address) {
                Some(0) => remove(spec, &["clusterIP", "clusterIPs"]),
                Some(index) => ips.truncate(index),
                None => {}
            }
        }
        let release = |fields: &mut Map<String, Value>, name| {
            if fields.get(name).and_then(node_port).as_deref() == Some(address) {
                fields.remove(name);
            }
        };
        release(spec, "healthCheckNodePort");
        let ports = spec.get_mut("ports").and_then(Value::as_array_mut);
        for port in ports.into_iter().flatten().filter_map(Value::as_object_mut) {
            release(port, "nodePort");
        }
    }

    /// The node that the author of a pod has chosen.
    #[must_use]
    pub fn node(&self) -> Option<&str> {
        let node = self.json.pointer("/spec/nodeName")?.as_str()?;
        let is_pod = self.name().kind == "pod";
        is_pod.then_some(node)
    }

    /// The volume that a claim is bound to.
    #[must_use]
    pub fn volume(&self) -> Option<&str> {
        if self.name().kind != "persistentvolumeclaim" {
            return None;
        }
        self.json.pointer("/spec/volumeName")?.as_str()
    }

    /// Sets the reclaim policy of a volume to `Retain`.
    pub fn retain_volume(&mut self) {
        if let Some(policy) = self.json.pointer_mut("/spec/persistentVolumeReclaimPolicy") {
            *policy = "Retain".into();
        }
    }

    /// Lets the cluster choose another volume for a claim.
    pub fn release_volume(&mut self) {
        if let Some(spec) = self.json.get_mut("spec").and_then(Value::as_object_mut) {
            spec.remove("volumeName");
        }
    }
}

/// The cluster IPs and node ports of a service; none for other kinds and for headless services.
#[must_use]
pub fn addresses(object: &Value) -> Vec<String> {
    if ObjectName::of(object).kind != "service" {
        return Vec::new();
    }
    let list = |path| object.pointer(path).and_then(Value::as_array).into_iter().flatten();
    let addresses = list("/spec/clusterIPs")
        .filter_map(Value::as_str)
        .filter(|address| *address != "None")
        .map(str::to_owned);
    let ports = list("/spec/ports")
        .filter_map(|port| port.get("nodePort"))
        .chain(object.pointer("/spec/healthCheckNodePort"));
    // TCP and UDP can share a port.
    let ports: BTreeSet<_> = ports.filter_map(node_port).collect();
    addresses.chain(ports).collect()
}

fn node_port(port: &Value) -> Option<String> {
    let port = port.as_i64().filter(|port| *port != 0)?;
    Some(format!("node port {port}"))
}

fn built_in(kind: &str) -> Option<&'static Resource> {
    Resource::built_in().find(|it| it.is_named(kind))
}

/// Whether the author of a pod has chosen its node. The binding by a scheduler leaves no entry in
/// `managedFields`.
fn is_pinned(pod: &Value) -> bool {
    managers(pod).into_iter().flat_map(|it| it.fields).any(|field| field == "spec.nodeName")
}

/// The map at this path.
fn map<'a>(
    fields: &'a mut Map<String, Value>,
    path: &[&str],
) -> Option<&'a mut Map<String, Value>> {
    let Some((name, rest)) = path.split_first() else {
        return Some(fields);
    };
    map(fields.get_mut(*name)?.as_object_mut()?, rest)
}

fn remove(fields: &mut Map<String, Value>, names: &[&str]) {
    for name in names {
        fields.remove(*name);
    }
}

/// The fields that the cluster has assigned to this object, as pairs of a path and names. It
/// assigns them again to a new object, and needs them unchanged in an existing one.
fn assigned(object: &Value) -> Vec<(&'static [&'static str], &'static [&'static str])> {
    const ANNOTATIONS: &[&str] = &["metadata", "annotations"];
    let has = |path, value: Value| object.pointer(path) == Some(&value);
    match ObjectName::of(object).kind.as_str() {
        "job.batch" if !has("/spec/manualSelector", true.into()) => vec![
            (&["spec"], &["selector"]),
            (&["metadata", "labels"], JOB_LABELS),
            (&["spec", "template", "metadata", "labels"], JOB_LABELS),
        ],
        "persistentvolumeclaim" => vec![(ANNOTATIONS, BOUND_CLAIM)],
        "persistentvolume" => vec![(&["spec", "claimRef"], &["uid", "resourceVersion"])],
        // Drop ephemeral containers, because they can be added only to an existing pod, through a
        // subresource.
        "pod" if is_pinned(object) => vec![(&["spec"], &["ephemeralContainers"])],
        "pod" => vec![(&["spec"], &["nodeName"]), (&["spec"], &["ephemeralContainers"])],
        "secret" if has("/type", "kubernetes.io/service-account-token".into()) => {
            vec![(&[], &["data"]), (ANNOTATIONS, &["kubernetes.io/service-account.uid"])]
        }
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_of_the_deleted_object_are_removed() {
        let object = json!({
            "apiVersion": "v1", "kind": "PersistentVolumeClaim", "status": {"phase": "Bound"},
            "metadata": {"name": "data", "uid": "1", "resourceVersion": "7", "finalizers": ["kubernetes.io/pvc-protection", "a/b"],
                "ownerReferences": [{"kind": "App", "name": "a", "uid": "2"}],
                "annotations": {"pv.kubernetes.io/bind-completed": "yes", "team": "shop"}},
            "spec": {"volumeName": "pv1"},
        });
        let manifest = Manifest::of(object);
        assert_eq!((manifest.volume(), manifest.finalizers()), (Some("pv1"), vec!["a/b"]));
        let expected = json!({
            "apiVersion": "v1", "kind": "PersistentVolumeClaim", "spec": {"volumeName": "pv1"},
            "metadata": {"name": "data", "finalizers": ["kubernetes.io/pvc-protection", "a/b"], "annotations": {"team": "shop"}},
        });
        assert_eq!(manifest.json(), &expected);
        let annotation = "metadata.annotations[pv.kubernetes.io/bind-completed]";
        assert_eq!(manifest.dropped(), [annotation]);
    }

    #[test]
    fn a_service_releases_only_the_given_address() {
        let ports = json!([{"nodePort": 30001}, {"nodePort": 30001}, {"nodePort": 30002}]);
        let spec = json!({"clusterIP": "10.0.0.7", "clusterIPs": ["10.0.0.7", "fd00::7"], "ports": ports, "healthCheckNodePort": 30003});
        let service = Manifest::of(json!({"apiVersion": "v1", "kind": "Service", "spec": spec}));
        let all = service.addresses();
        assert_eq!(all.len(), 5);
        for address in &all {
            let mut service = service.clone();
            service.release_address(address);
            let is_primary = address == "10.0.0.7";
            let mut expected = all.clone();
            expected.retain(|it| it != address && !(is_primary && it == "fd00::7"));
            assert_eq!(service.addresses(), expected);
            assert_eq!(service.json()["spec"]["clusterIP"].is_null(), is_primary);
        }
    }

    #[test]
    fn a_pod_keeps_only_the_node_that_its_author_has_chosen() {
        for (owned, node, dropped) in [
            ("f:nodeName", Some("n1"), "spec.ephemeralContainers"),
            ("f:containers", None, "spec.nodeName spec.ephemeralContainers"),
        ] {
            let managers = json!([{"manager": "kubectl", "fieldsV1": {"f:spec": {owned: {}}}}]);
            let spec = json!({"nodeName": "n1", "ephemeralContainers": [{"name": "debugger"}]});
            let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"managedFields": managers}, "spec": spec});
            let pod = Manifest::of(pod);
            assert_eq!((pod.node(), &*pod.dropped().join(" ")), (node, dropped));
        }
    }
}
