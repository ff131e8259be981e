//! Manifests that bring deleted objects back through the API server.

mod definition;
mod left_out;

use serde_json::{Map, Value, json};

pub use self::left_out::{LeftOut, owners};
use crate::{ObjectName, Resource};

/// Fields of `metadata` that the API server sets. An object with the old ones is refused, or deleted again.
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

const BOUND_CLAIM: &[&str] = &[
    "pv.kubernetes.io/bind-completed",
    "pv.kubernetes.io/bound-by-controller",
];

/// The order of creation. A quota refuses objects until the cluster has calculated its usage.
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

/// Fields that differ if an object was created again, and that an update cannot change, or only with a loss of data.
const IMMUTABLE: &[(&str, &str)] = &[
    ("job.batch", "spec.template"),
    ("persistentvolume", "spec.claimRef"),
    ("persistentvolumeclaim", "spec.volumeName"),
    ("service", "spec.clusterIP"),
];

/// An object for `kubectl create`.
#[derive(Clone, Debug, PartialEq)]
pub struct Manifest(Value);

impl Manifest {
    /// Makes a manifest of a decoded object.
    #[must_use]
    pub fn of(mut object: Value) -> Self {
        let assigned = assigned(&object);
        let Some(fields) = object.as_object_mut() else {
            return Self(object);
        };
        fields.remove("status");
        for (path, names) in assigned
            .into_iter()
            .chain([(&["metadata"][..], SET_BY_SERVER)])
        {
            if let Some(parent) = map(fields, path) {
                remove(parent, names);
            }
        }
        definition::convert(fields);
        if fields
            .get("apiVersion")
            .is_some_and(|it| it == "resource.k8s.io/v1beta2")
        {
            fields.insert("apiVersion".to_owned(), "resource.k8s.io/v1".into());
        }
        Self(object)
    }

    /// A manifest for `kubectl apply --server-side` that frees a volume for a new claim with the name of its deleted one. The API
    /// server refuses it once the volume has changed: the new claim would lose its volume.
    #[must_use]
    pub fn freeing(volume: &Value) -> Self {
        let field = |path| volume.pointer(path);
        Self(json!({
            "apiVersion": "v1", "kind": "PersistentVolume",
            "metadata": {"name": field("/metadata/name"), "resourceVersion": field("/metadata/resourceVersion")},
            "spec": {"claimRef": {
                "namespace": field("/spec/claimRef/namespace"), "name": field("/spec/claimRef/name"), "uid": "", "resourceVersion": "",
            }},
        }))
    }

    /// Whether a manifest can replace this object. It cannot if the object needs a field that the cluster has assigned.
    #[must_use]
    pub fn can_replace(current: &Value) -> bool {
        let has = |(path, names): &(&[&str], &[&str])| {
            let parent = path.iter().try_fold(current, |value, name| value.get(name));
            parent.is_some_and(|it| names.iter().any(|name| it.get(name).is_some()))
        };
        // The claim of such a volume is gone.
        let is_released = current
            .pointer("/status/phase")
            .is_some_and(|it| it == "Released");
        is_released || !assigned(current).iter().any(has)
    }

    /// A field in which the current object differs, and which must not be changed.
    #[must_use]
    pub fn immutable_difference(&self, current: &Value) -> Option<&'static str> {
        let kind = self.name().kind;
        let (_, field) = IMMUTABLE.iter().find(|(of, _)| *of == kind)?;
        let path = format!("/{}", field.replace('.', "/"));
        let current = Self::of(current.clone());
        let (earlier, current) = (self.0.pointer(&path)?, current.0.pointer(&path)?);
        (earlier != current).then_some(field)
    }

    /// The identity of the object.
    #[must_use]
    pub fn name(&self) -> ObjectName {
        ObjectName::of(&self.0)
    }

    /// The object.
    #[must_use]
    pub fn json(&self) -> &Value {
        &self.0
    }

    /// The place among other manifests. Objects follow those that they need, and those that their controller would otherwise make
    /// anew: an operator must find its password.
    #[must_use]
    pub fn rank(&self) -> usize {
        let kind = self.name().kind;
        let place = |kind: &str| ORDER.iter().position(|it| *it == kind);
        let is_built_in = || Resource::built_in().any(|it| it.is_named(&kind));
        let other = || {
            place(if is_built_in() {
                "(built-in)"
            } else {
                "(custom)"
            })
        };
        place(&kind).or_else(other).unwrap_or_default()
    }

    /// The finalizers of other programs than Kubernetes. A deletion waits for them.
    #[must_use]
    pub fn finalizers(&self) -> Vec<&str> {
        let finalizers = self
            .0
            .pointer("/metadata/finalizers")
            .and_then(Value::as_array);
        let names = finalizers.into_iter().flatten().filter_map(Value::as_str);
        names
            .filter(|name| !name.starts_with("kubernetes.io/"))
            .collect()
    }

    /// The cluster IPs and node ports that a service asks for.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        addresses(&self.0)
    }

    /// Lets the cluster choose new cluster IPs and node ports.
    pub fn release_addresses(&mut self) {
        let Some(spec) = self.0.get_mut("spec").and_then(Value::as_object_mut) else {
            return;
        };
        remove(spec, &["clusterIP", "clusterIPs", "healthCheckNodePort"]);
        let ports = spec.get_mut("ports").and_then(Value::as_array_mut);
        for port in ports.into_iter().flatten().filter_map(Value::as_object_mut) {
            port.remove("nodePort");
        }
    }

    /// The volume that a claim is bound to.
    #[must_use]
    pub fn volume(&self) -> Option<&str> {
        let is_claim = self.name().kind == "persistentvolumeclaim";
        let volume = self.0.pointer("/spec/volumeName").filter(|_| is_claim);
        volume.and_then(Value::as_str)
    }

    /// Lets the cluster choose another volume for a claim.
    pub fn release_volume(&mut self) {
        if let Some(spec) = self.0.get_mut("spec").and_then(Value::as_object_mut) {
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
    let list = |path| {
        object
            .pointer(path)
            .and_then(Value::as_array)
            .into_iter()
            .flatten()
    };
    let addresses = list("/spec/clusterIPs").filter_map(Value::as_str);
    let addresses = addresses
        .filter(|address| *address != "None")
        .map(str::to_owned);
    let ports = list("/spec/ports").filter_map(|port| port.get("nodePort")?.as_i64());
    let ports = ports
        .filter(|port| *port != 0)
        .map(|port| format!("node port {port}"));
    addresses.chain(ports).collect()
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

/// The fields that the cluster has assigned to this object, as pairs of a path and names. It assigns them again to a new object,
/// and needs them unchanged in an existing one.
fn assigned(object: &Value) -> Vec<(&'static [&'static str], &'static [&'static str])> {
    const ANNOTATIONS: &[&str] = &["metadata", "annotations"];
    let has = |path, value: Value| object.pointer(path) == Some(&value);
    let mut fields: Vec<(&[&str], &[&str])> = match ObjectName::of(object).kind.as_str() {
        "job.batch" if !has("/spec/manualSelector", true.into()) => vec![
            (&["spec"], &["selector"]),
            (&["metadata", "labels"], JOB_LABELS),
            (&["spec", "template", "metadata", "labels"], JOB_LABELS),
        ],
        "persistentvolumeclaim" => vec![(ANNOTATIONS, BOUND_CLAIM)],
        "persistentvolume" => vec![(&["spec", "claimRef"], &["uid", "resourceVersion"])],
        "pod" => vec![(&["spec"], &["nodeName"])],
        "secret" if has("/type", "kubernetes.io/service-account-token".into()) => vec![
            (&[], &["data"]),
            (ANNOTATIONS, &["kubernetes.io/service-account.uid"]),
        ],
        _ => Vec::new(),
    };
    fields.push((&["metadata"], &["ownerReferences"]));
    fields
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
        assert_eq!(
            (manifest.volume(), manifest.finalizers()),
            (Some("pv1"), vec!["a/b"])
        );
        let expected = json!({
            "apiVersion": "v1", "kind": "PersistentVolumeClaim", "spec": {"volumeName": "pv1"},
            "metadata": {"name": "data", "finalizers": ["kubernetes.io/pvc-protection", "a/b"], "annotations": {"team": "shop"}},
        });
        assert_eq!(manifest.json(), &expected);
    }

    #[test]
    fn a_service_can_release_its_addresses() {
        let spec = json!({"clusterIP": "10.0.0.7", "clusterIPs": ["10.0.0.7"], "ports": [{"port": 80, "nodePort": 30001}]});
        let mut service = Manifest::of(
            json!({"apiVersion": "v1", "kind": "Service", "metadata": {}, "spec": spec}),
        );
        assert_eq!(service.addresses(), ["10.0.0.7", "node port 30001"]);
        service.release_addresses();
        assert_eq!(service.json()["spec"], json!({"ports": [{"port": 80}]}));
    }
}
