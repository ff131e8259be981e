//! Objects that need no manifest. Having an owner is not enough, because no controller can recreate
//! a claim's data or a generated password.

use std::fmt;

use serde_json::Value;

use crate::{ObjectName, Resource, managers};

/// Pairs of (object kind, owner kind) where the owner's controller creates the object from a
/// template.
const DERIVED: &[(&str, &str)] = &[
    ("controllerrevision.apps", "daemonset.apps"),
    ("controllerrevision.apps", "statefulset.apps"),
    ("job.batch", "cronjob.batch"),
    // Leave an ephemeral volume's claim to be recreated, because its pod does not start with a
    // claim that it does not own.
    ("persistentvolumeclaim", "pod"),
    ("pod", "daemonset.apps"),
    ("pod", "job.batch"),
    ("pod", "node"),
    ("pod", "replicaset.apps"),
    ("pod", "replicationcontroller"),
    ("pod", "statefulset.apps"),
    ("replicaset.apps", "deployment.apps"),
    ("resourceclaim.resource.k8s.io", "pod"),
];

/// The reason why an object needs no manifest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeftOut {
    /// The cluster makes it itself.
    MadeByCluster,
    /// A built-in controller makes it.
    MadeBy {
        /// For example `ReplicaSet`.
        kind: String,
        /// The name of the controller.
        name: String,
    },
    /// The named controller would recreate the object, but is neither in the cluster nor being
    /// restored. [`LeftOut::of`] never returns this variant, because it sees only one object.
    NeedsController(String),
    /// The job or pod has ended, and would run again.
    Finished,
}

impl fmt::Display for LeftOut {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::MadeByCluster => write!(f, "the cluster creates it automatically"),
            Self::MadeBy { kind, name } => write!(f, "it is created by {kind} {name}"),
            Self::NeedsController(name) => write!(f, "it is recreated only if {name} is restored"),
            Self::Finished => write!(f, "it has already finished and would run again"),
        }
    }
}

impl LeftOut {
    /// The reason to leave this object out of a restore; `None` if it needs a manifest.
    #[must_use]
    pub fn of(object: &Value) -> Option<Self> {
        let name = ObjectName::of(object);
        let is_maker = |owner: &&Value| {
            owner.get("controller") == Some(&Value::Bool(true))
                && DERIVED.contains(&(&name.kind, &ObjectName::of(owner).kind))
        };
        if let Some(owner) = list(object, "/metadata/ownerReferences").find(is_maker) {
            let kind = text(owner, "/kind").to_owned();
            let name = text(owner, "/name").to_owned();
            return Some(Self::MadeBy { kind, name });
        }
        if is_made_by_cluster(&name, object) {
            return Some(Self::MadeByCluster);
        }
        has_finished(&name.kind, object).then_some(Self::Finished)
    }

    /// The resource and the key of the controller that makes an object of this namespace.
    #[must_use]
    pub fn controller(&self, namespace: Option<&str>) -> Option<(&'static Resource, String)> {
        let Self::MadeBy { kind, name } = self else {
            return None;
        };
        let resource = super::built_in(kind)?;
        Some((resource, resource.key(namespace, Some(name))))
    }

    /// Whether the cluster recreates the object with all its content.
    #[must_use]
    pub fn is_derived(object: &Value) -> bool {
        Self::of(object).is_some_and(|reason| reason != Self::Finished)
    }
}

/// The owners of an object, for example `StatefulSet db`.
#[must_use]
pub fn owners(object: &Value) -> Vec<String> {
    list(object, "/metadata/ownerReferences").map(describe).collect()
}

fn describe(owner: &Value) -> String {
    format!("{} {}", text(owner, "/kind"), text(owner, "/name"))
}

fn is_made_by_cluster(name: &ObjectName, object: &Value) -> bool {
    let is_api_server = name.namespace.as_deref() == Some("default") && name.name == "kubernetes";
    match name.kind.as_str() {
        "event" | "event.events.k8s.io" | "lease.coordination.k8s.io" | "rangeallocation" => true,
        "endpoints" | "service" if is_api_server => true,
        // Check who wrote it, because users write the endpoints of services without a selector
        // themselves.
        "endpoints" => {
            let trigger = "/metadata/annotations/endpoints.kubernetes.io~1last-change-trigger-time";
            object.pointer(trigger).is_some()
                || managers(object).iter().any(|it| it.name == "kube-controller-manager")
        }
        "endpointslice.discovery.k8s.io" => {
            text(object, "/metadata/labels/endpointslice.kubernetes.io~1managed-by")
                .ends_with(".k8s.io")
        }
        "configmap" => name.name == "kube-root-ca.crt",
        "serviceaccount" => name.name == "default" && !has_settings(object),
        _ => false,
    }
}

/// Whether a service account has settings that a newly created default account does not have.
fn has_settings(account: &Value) -> bool {
    let settings = [
        "/automountServiceAccountToken",
        "/imagePullSecrets",
        "/metadata/annotations",
        "/metadata/labels",
        "/secrets",
    ];
    settings.iter().any(|path| account.pointer(path).is_some())
}

fn has_finished(kind: &str, object: &Value) -> bool {
    match kind {
        "job.batch" => list(object, "/status/conditions").any(|condition| {
            text(condition, "/status") == "True"
                && ["Complete", "Failed"].contains(&text(condition, "/type"))
        }),
        "pod" => ["Succeeded", "Failed"].contains(&text(object, "/status/phase")),
        _ => false,
    }
}

pub(super) fn text<'a>(object: &'a Value, path: &str) -> &'a str {
    object.pointer(path).and_then(Value::as_str).unwrap_or_default()
}

pub(super) fn list<'a>(object: &'a Value, path: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    object.pointer(path).and_then(Value::as_array).into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// `kind` and `owner` are `API-VERSION KIND`.
    fn object(kind: &str, name: &str, owner: Option<&str>) -> Value {
        let typed = |kind: &str| {
            let (version, kind) = kind.split_once(' ').unwrap();
            json!({"apiVersion": version, "kind": kind, "name": "a", "controller": true})
        };
        let mut object = typed(kind);
        object["metadata"] =
            json!({"name": name, "ownerReferences": Vec::from_iter(owner.map(typed))});
        object
    }

    #[test]
    fn only_known_kinds_are_derived() {
        for (kind, name, owner, expected) in [
            ("v1 Pod", "a", Some("apps/v1 ReplicaSet"), true),
            ("v1 Pod", "a", Some("example.com/v1 StatefulSet"), false),
            ("v1 Pod", "a", None, false),
            ("batch/v1 Job", "a", Some("batch/v1 CronJob"), true),
            ("v1 PersistentVolumeClaim", "a", Some("apps/v1 StatefulSet"), false),
            ("v1 Secret", "a", Some("example.com/v1 Database"), false),
            ("v1 ConfigMap", "kube-root-ca.crt", None, true),
            ("v1 ConfigMap", "settings", None, false),
            ("v1 ServiceAccount", "default", None, true),
            ("v1 Event", "a", None, true),
            ("example.com/v1 Event", "a", None, false),
            ("example.com/v1 Lease", "a", None, false),
            ("v1 Endpoints", "database", None, false),
        ] {
            let object = object(kind, name, owner);
            assert_eq!(LeftOut::is_derived(&object), expected, "{object}");
        }
    }

    #[test]
    fn a_finished_job_is_left_out_but_not_derived() {
        let mut job = object("batch/v1 Job", "migrate", None);
        job["status"] = json!({"conditions": [{"type": "Complete", "status": "True"}]});
        assert_eq!(LeftOut::of(&job), Some(LeftOut::Finished));
        assert!(!LeftOut::is_derived(&job));
    }
}
