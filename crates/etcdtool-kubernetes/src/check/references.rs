//! Finds references to namespaces, owners and services that are gone.

use kube_objects::metadata_time;
use serde_json::{Value, json};

use super::facts::{Fact, Facts};
use super::findings::{Findings, Problem};
use super::identity::is_stray;
use super::item::Item;
use crate::fields::{list, text};
use crate::wording::{after_retain, arguments, word};

/// Reports an object whose namespace is gone, as after its finalizer was removed by force. The API
/// server refuses to change such objects.
pub(super) fn check_namespace(item: &Item<'_>, facts: &Facts, findings: &mut Findings) {
    let is_namespaced = facts.resource_of(item).is_some_and(|it| it.is_namespaced);
    // Ignore events, because one can arrive after its namespace was emptied, and expires by itself.
    if !is_namespaced || item.plural() == "events" || is_stray(item, facts) {
        return;
    }
    let namespace = item.namespace();
    if facts.has(Fact::Stored("namespaces")) && !facts.has(Fact::Namespace(namespace)) {
        let state = format!("in the namespace {namespace}, which does not exist");
        let command = format!(
            "# to use them, or to delete them all at once: kubectl create namespace {}",
            word(namespace)
        );
        findings.add_to_group(Problem::NoNamespace, item, state, command);
    }
}

/// Warns about an object that the garbage collector is about to delete because all its owners are
/// gone. That is intended after deleting the owner, but not after a restore. Terminating objects
/// are skipped, because no patch stops their deletion; `deletions.rs` reports them once they are
/// stuck.
pub(super) fn check_owners(item: &Item<'_>, facts: &Facts, findings: &mut Findings) {
    let owners = list(item.json(), "/metadata/ownerReferences");
    let is_deleting = metadata_time(item.json(), "deletionTimestamp").is_some();
    if is_deleting || owners.is_empty() || !owners.iter().all(|owner| is_gone(owner, facts)) {
        return;
    }
    let names: Vec<_> = owners.iter().map(|owner| text(owner, "/name")).collect();
    let names = names.join(", ");
    let object = arguments(&item.name);
    let reason =
        format!("its owner {names} no longer exists: it will be deleted unless you keep it");
    // The patch also succeeds if the garbage collector was faster.
    let patch = r#"--type merge -p '{"metadata":{"ownerReferences":null}}'"#;
    let command = format!("kubectl patch {object} {patch}");
    let command = after_retain(facts.volumes_at_risk(item), &command);
    findings.add(Problem::NoOwner, &object, &reason, &command);
}

/// Whether the owner is certainly gone. An owner from an aggregated API never counts as gone,
/// because it is stored elsewhere.
fn is_gone(owner: &Value, facts: &Facts) -> bool {
    let version = text(owner, "/apiVersion");
    let (group, _) = version.split_once('/').unwrap_or_default();
    !facts.has(Fact::Uid(text(owner, "/uid")))
        && !facts.has(Fact::UnreadName(text(owner, "/name")))
        && !facts.has(Fact::Aggregated(group))
}

/// Checks the services that the API server calls while it handles requests.
pub(super) fn check_services(item: &Item<'_>, facts: &Facts, findings: &mut Findings) {
    let json = item.json();
    let mut report = |effect: &str, cause: String, command: &str| {
        let reason = format!("{effect}, because its service {cause}");
        let object = arguments(&item.name);
        findings.add(Problem::NoEndpoints, &object, &reason, command);
    };
    let cause = |value: &Value, pointer| unreachable(value.pointer(pointer)?, facts);

    match item.plural() {
        "mutatingwebhookconfigurations" | "validatingwebhookconfigurations" => {
            for webhook in list(json, "/webhooks") {
                let can_block = text(webhook, "/failurePolicy") == "Fail"
                    && !list(webhook, "/rules").is_empty();
                if !can_block {
                    continue;
                }
                let Some(cause) = cause(webhook, "/clientConfig/service") else {
                    continue;
                };

                let name = text(webhook, "/name");
                let effect = format!("the webhook {name} rejects every request that it matches");
                let patch = json!({"webhooks": [{"name": name, "failurePolicy": "Ignore"}]});
                let object = arguments(&item.name);
                let patch = word(&patch.to_string());
                let command = format!("kubectl patch {object} -p {patch}");
                report(&effect, cause, &command);
            }
        }
        "apiservices" => {
            if let Some(cause) = cause(json, "/spec/service") {
                let file = word(&format!("apiservice-{}.yaml", item.name.name));
                let object = arguments(&item.name);
                let save = format!("kubectl get {object} -o yaml > {file}");
                let advice = "# start the service's pods; if it was uninstalled";
                let command = format!("{advice}: {save} && kubectl delete {object}");
                report("requests to its API and namespace deletions fail", cause, &command);
            }
        }
        // A CRD with a single version needs no conversion, so its webhook does not matter.
        "customresourcedefinitions" if list(json, "/spec/versions").len() > 1 => {
            let cause = cause(json, "/spec/conversion/webhookClientConfig/service")
                .or_else(|| cause(json, "/spec/conversion/webhook/clientConfig/service"));
            if let Some(cause) = cause {
                let command =
                    "# start the service's pods: without the webhook, writes can lose fields";
                report("conversion between its versions fails", cause, command);
            }
        }
        _ => {}
    }
}

/// The name of a service that certainly cannot be called, with the reason.
fn unreachable(service: &Value, facts: &Facts) -> Option<String> {
    let namespace = text(service, "/namespace");
    let name = text(service, "/name");
    let resources = ["services", "endpoints", "endpointslices"];
    let is_unknown = resources.iter().any(|it| facts.has(Fact::UnreadResource(it)));
    // The `kubernetes` service is always reachable, because the API server calls itself directly.
    if is_unknown || name.is_empty() || (namespace, name) == ("default", "kubernetes") {
        return None;
    }
    if !facts.has(Fact::Service(namespace, name)) {
        return Some(format!("{namespace}/{name} does not exist"));
    }
    let is_reachable = facts.has(Fact::ReachableService(namespace, name));
    (!is_reachable).then(|| format!("{namespace}/{name} has no ready endpoints"))
}
