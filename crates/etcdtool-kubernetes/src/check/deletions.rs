//! Finds deletions that cannot start or are stuck, and their causes.

use etcdtool_client::base::{Message, Suggestion, message};
use kube_objects::metadata_time;
use serde_json::Value;

use super::facts::{Fact, Facts};
use super::findings::{Findings, Problem};
use super::item::Item;
use crate::deletion::can_cancel;
use crate::fields::{list, text};
use crate::wording::{after_retain, arguments, shown, word};

/// A deletion that has been running for longer than this many seconds is reported.
const MAX_TERMINATING: i64 = 300;

/// The limits of a write: the default `--max-request-bytes` of etcd and, if that is raised, the
/// limit of the API server's client.
const REQUEST_LIMITS: [usize; 2] = [1536 * 1024, 2048 * 1024];
/// The bytes that a deletion adds to a write: its metadata fields, and the request framing around
/// the keys and the value.
const DELETION_OVERHEAD: usize = 128;

/// Finalizers that protect data or other objects, each with what it waits for. Kubernetes removes
/// them itself.
const PROTECTIONS: &[(&str, &str)] = &[
    ("kubernetes.io/pvc-protection", "the controller manager"),
    ("kubernetes.io/pv-protection", "the controller manager"),
    ("foregroundDeletion", "the deletion of the objects it owns"),
    ("orphan", "the release of the objects it owns"),
    ("customresourcecleanup.apiextensions.k8s.io", "the deletion of its custom resources"),
];

/// Why a deletion is stuck, and the command to suggest.
type Cause = (String, Message);

pub(super) fn check(item: &Item<'_>, now: i64, facts: &Facts, findings: &mut Findings) {
    let Some(deleted) = metadata_time(item.json(), "deletionTimestamp") else {
        return check_size(item, findings);
    };
    // An object may be waiting for its pods to terminate, so measure from the end of their last
    // grace period. A pod's own `deletionTimestamp` is already the end of its grace period.
    if now - deleted.max(facts.grace_end(item).unwrap_or(deleted)) < MAX_TERMINATING {
        return;
    }

    let object = arguments(&item.name);
    let cause = match item.plural() {
        "namespaces" => of_namespace(item, &object, facts),
        "pods" => of_pod(item, &object, facts),
        "persistentvolumeclaims" => of_claim(item, facts),
        "persistentvolumes" => of_volume(item.json()),
        _ => None,
    };
    let (mut reason, command) = cause.unwrap_or_else(|| of_finalizers(item, &object, facts));

    let volumes = facts.volumes_at_risk(item);
    if let Some(volume) = volumes.first() {
        reason += &format!(
            "; the reclaim policy of the volume {volume} will destroy its data once the claim is gone"
        );
    }
    if volumes.len() > 1 {
        reason += &format!(" ({} volumes are at risk)", volumes.len());
    }

    if can_cancel(item.json()) {
        findings.add_cancellable(&item.name);
    }
    let reason = format!("deleted {} minutes ago: {reason}", (now - deleted) / 60);
    findings.add(Problem::Terminating, &object, &reason, &command);
}

/// Reports an object that is too large to delete. A deletion that is not immediate first writes the
/// object with a `deletionTimestamp`, which fails if the object is just below the request limit. An
/// object above a limit proves that the limit was raised.
fn check_size(item: &Item<'_>, findings: &mut Findings) {
    let is_immediate = list(item.json(), "/metadata/finalizers").is_empty()
        && !["customresourcedefinitions", "namespaces", "pods"].contains(&item.plural());
    // Count the key three times, because it is in the condition and in both branches of the
    // transaction.
    let size = item.value_size + 3 * item.key_size;
    let is_near = |limit: &usize| item.value_size <= *limit && size + DELETION_OVERHEAD > *limit;
    if !is_immediate && REQUEST_LIMITS.iter().any(is_near) {
        let object = arguments(&item.name);
        let reason = format!(
            "it cannot be deleted: at {} bytes, it leaves no room for a deletionTimestamp in an etcd request",
            item.value_size
        );
        let command = format!("# make it smaller: kubectl edit {object}");
        findings.add(Problem::TooLarge, &object, &reason, &command);
    }
}

/// Why a namespace is stuck. The namespace controller writes its blockers into the conditions, and
/// removes only its own finalizer `kubernetes`.
fn of_namespace(item: &Item<'_>, object: &str, facts: &Facts) -> Option<Cause> {
    let finalizers: Vec<_> =
        list(item.json(), "/spec/finalizers").iter().filter_map(Value::as_str).collect();
    if finalizers.is_empty() {
        return None;
    }

    if !finalizers.contains(&"kubernetes") {
        // Use `replace --raw`, because only the `finalize` subresource can change this field, and
        // it accepts no patch.
        let patch = r#"--type merge -p '{"spec":{"finalizers":null}}' --dry-run=client -o json"#;
        let path = word(&format!("/api/v1/namespaces/{}/finalize", item.name.name));
        let command = format!("kubectl patch {object} {patch} | kubectl replace --raw {path} -f -");
        return Some((
            waits_for(&finalizers),
            message!("# if the controller is gone for good: {command}"),
        ));
    }

    let conditions =
        list(item.json(), "/status/conditions").iter().filter(|it| text(it, "/status") == "True");
    let messages: Vec<_> = conditions.clone().map(|it| text(it, "/message")).collect();
    let mut types = conditions.map(|it| text(it, "/type"));
    let command = if types.any(|it| it == "NamespaceDeletionDiscoveryFailure") {
        "kubectl get apiservices".into()
    } else {
        Suggestion::on_cluster("kube get -n").arg(shown(&item.name.name)).into()
    };

    if messages.is_empty() {
        // Look for a remaining pod, because since Kubernetes 1.34 the controller deletes the pods
        // first and writes no condition until they are gone.
        if let Some(pod) = facts.pod_in(&item.name.name) {
            let reason = format!("it is waiting for its pods to terminate, such as {pod}");
            return Some((reason, describe("pod", &item.name.name, pod)));
        }
        let reason =
            "its status conditions do not show a cause: is the controller manager running?";
        return Some((reason.to_owned(), command));
    }
    Some((messages.join("; "), command))
}

/// Why a pod is stuck, if its node is the cause. The kubelet sets the grace period to 0 once the
/// containers have stopped.
fn of_pod(item: &Item<'_>, object: &str, facts: &Facts) -> Option<Cause> {
    let pod = item.json();
    let node = text(item.json(), "/spec/nodeName");
    let grace = pod.pointer("/metadata/deletionGracePeriodSeconds");
    let is_stopped = grace.and_then(Value::as_i64).unwrap_or_default() == 0;
    if node.is_empty() || is_stopped && !list(pod, "/metadata/finalizers").is_empty() {
        return None;
    }
    if facts.has(Fact::ReadyNode(node)) || facts.has(Fact::UnreadName(node)) {
        let reason = format!("the kubelet on node {node} has not stopped it");
        return Some((reason, message!("kubectl describe {object}")));
    }
    let state = if facts.has(Fact::Node(node)) { "is not ready" } else { "no longer exists" };
    // The machine must be off first, because on a node that is only unreachable the pod would keep
    // running beside its replacement.
    let delete = format!("kubectl delete {object} --force");
    let delete = after_retain(facts.volumes_at_risk(item), &delete);
    let command = message!("# once you are sure that the machine is off: {delete}");
    Some((format!("its node {node} {state}"), command))
}

fn of_claim(item: &Item<'_>, facts: &Facts) -> Option<Cause> {
    let pod = facts.user_of_claim(item.namespace(), &item.name.name)?;
    let command = describe("pod", item.namespace(), pod);
    Some((format!("the pod {pod} is still using it"), command))
}

fn of_volume(volume: &Value) -> Option<Cause> {
    let claim = volume.pointer("/spec/claimRef")?;
    let namespace = text(claim, "/namespace");
    let name = text(claim, "/name");
    let reason = format!("it is still bound to the claim {namespace}/{name}");
    let is_bound = text(volume, "/status/phase") == "Bound";
    is_bound.then(|| (reason, describe("pvc", namespace, name)))
}

fn describe(kind: &str, namespace: &str, name: &str) -> Message {
    let name = word(name);
    let namespace = word(namespace);
    message!("kubectl describe {kind}/{name} -n {namespace}")
}

fn of_finalizers(item: &Item<'_>, object: &str, facts: &Facts) -> Cause {
    let safely =
        |command: String| Message::from(after_retain(facts.volumes_at_risk(item), &command));
    let finalizers: Vec<_> =
        list(item.json(), "/metadata/finalizers").iter().filter_map(Value::as_str).collect();
    if let Some((name, awaited)) = PROTECTIONS.iter().find(|it| finalizers.contains(&it.0)) {
        let reason = format!("its finalizer {name} is waiting for {awaited}");
        return (reason, message!("kubectl describe {object}"));
    }
    if finalizers.is_empty() {
        let reason = "it has no finalizers left, but the deletion has not completed".to_owned();
        return (reason, safely(format!("kubectl delete {object}")));
    }
    let patch = r#"--type merge -p '{"metadata":{"finalizers":null}}'"#;
    (waits_for(&finalizers), safely(format!("kubectl patch {object} {patch}")))
}

fn waits_for(finalizers: &[&str]) -> String {
    let finalizers = finalizers.join(", ");
    format!("it waits for the finalizer {finalizers}: is its controller running?")
}
