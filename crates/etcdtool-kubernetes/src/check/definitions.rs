//! Finds objects whose definition or version is gone.

use std::collections::BTreeSet;

use etcdtool_client::base::{Suggestion, message};
use kube_objects::EncryptionKeys;
use serde_json::json;

use super::facts::{Fact, Facts};
use super::findings::{Findings, Problem};
use super::item::Item;
use crate::fields::text;
use crate::wording::{APPLY, rewrite_command, shown, word};

/// Resources that Kubernetes removed before 1.30, the oldest release in our type table. Each entry
/// has the name used in keys and the last API version with that resource. Their objects stay in
/// etcd after an upgrade.
const REMOVED: &[(&str, &str)] = &[
    ("auditsinks", "auditregistration.k8s.io/v1alpha1"),
    ("clustercidrs", "networking.k8s.io/v1alpha1"),
    ("initializerconfigurations", "admissionregistration.k8s.io/v1alpha1"),
    ("podpresets", "settings.k8s.io/v1alpha1"),
    ("podschedulings", "resource.k8s.io/v1alpha1"),
    ("podsecuritypolicy", "policy/v1beta1"),
    ("thirdpartyresources", "extensions/v1beta1"),
];

/// Whether the item belongs to a removed resource, which the API server never reads.
pub(super) fn is_leftover(item: &Item<'_>, facts: &Facts) -> bool {
    REMOVED.iter().any(|(name, version)| *name == item.resource.name && !facts.is_served(version))
}

pub(super) fn check(
    item: &Item<'_>,
    config: Option<&EncryptionKeys>,
    facts: &Facts,
    findings: &mut Findings,
) {
    if !item.resource.is_custom {
        return check_built_in(item, facts, findings);
    }

    let resource = &item.resource.name;
    let definition = || format!("crd/{resource}");
    let (problem, state, command) = match (facts.definitions.get(resource), &item.content) {
        (None, _) if !facts.has(Fact::Aggregated(item.resource.group())) => {
            let restore = Suggestion::on_cluster("kube restore").arg(shown(&definition()));
            let command = message!("{} | kubectl {APPLY} -f -", restore.words("--from BACKUP"));
            let state = "without a definition".to_owned();
            (Problem::NoDefinition, state, command)
        }
        (Some(Some(defined)), Ok(json)) => {
            let version = text(json, "/apiVersion").rsplit('/').next();
            let version = version.unwrap_or_default();
            let storage = &defined.storage;
            if version == storage {
                return;
            }
            if defined.versions.iter().any(|it| it == version) {
                let state = format!("stored as {version}, but the storage version is {storage}");
                (Problem::OldVersion, state, rewrite_advice(resource, config, facts).into())
            } else {
                let state = format!("stored as {version}, which is missing from the definition");
                let definition = word(&definition());
                let patch = word(&adding_patch(version));
                let command = message!("kubectl patch {definition} --type json -p {patch}");
                (Problem::NoVersion, state, command)
            }
        }
        _ => return,
    };

    findings.add_to_group(problem, item, state, command);
}

/// The command that stores a resource's objects in the storage version, or what to do first if that
/// command would decrypt them.
fn rewrite_advice(resource: &str, config: Option<&EncryptionKeys>, facts: &Facts) -> String {
    let writes_plain_text = config.is_some_and(|config| !config.encrypts(resource));
    if writes_plain_text && facts.has(Fact::Encrypted(resource)) {
        return "# a rewrite would decrypt objects: first put a provider with a key at the top of the resource's providers, then check again".to_owned();
    }
    rewrite_command(resource)
}

/// Whether the item is a custom resource that may be stored in another version than the storage
/// version.
pub(super) fn may_be_old(item: &Item<'_>, facts: &Facts) -> bool {
    let version = text(item.json(), "/apiVersion").rsplit('/').next();
    facts.definition_of(item).is_some_and(|it| version != Some(&it.storage))
}

/// Notes on old versions that are still in `status.storedVersions`, because the API server refuses
/// to remove such a version even if no object uses it. `with_old_objects` are the definitions that
/// still need their old versions.
pub(super) fn stored_version_notes(
    facts: &Facts,
    with_old_objects: &BTreeSet<String>,
) -> Vec<String> {
    let mut notes = BTreeSet::new();
    for (name, definition) in &facts.definitions {
        let Some(definition) = definition else {
            continue;
        };
        if with_old_objects.contains(name) || definition.old_stored.is_empty() {
            continue;
        }
        let object = word(&format!("crd/{name}"));
        let old = shown(&definition.old_stored.join(", "));
        let patch = word(&json!({"status": {"storedVersions": [definition.storage]}}).to_string());
        notes.insert(format!(
            "{object}: no object is stored as {old}; before you remove that version: kubectl patch {object} --subresource status --type merge -p {patch}"
        ));
    }
    notes.into_iter().collect()
}

/// Reports a built-in object in an unserved alpha version as unchecked. Kubernetes still decodes
/// unserved beta versions but removes alpha versions completely, and only the API server can
/// distinguish a removed version from a disabled one.
fn check_built_in(item: &Item<'_>, facts: &Facts, findings: &mut Findings) {
    let stored = text(item.json(), "/apiVersion");
    if stored.rsplit('/').next().is_some_and(|it| it.contains("alpha")) && !facts.is_served(stored)
    {
        let state = format!("not checked, because the API server does not serve {stored}");
        let command = "# if `kubectl get` fails, rewrite them with a Kubernetes release that has both this version and a later one";
        findings.add_to_group(Problem::Unchecked, item, state, command.to_owned());
    }
}

/// The patch that adds a version to a definition. Its schema keeps all fields.
fn adding_patch(version: &str) -> String {
    let schema = json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true});
    let value = json!({"name": version, "served": false, "storage": false, "schema": {"openAPIV3Schema": schema}});
    json!([{"op": "add", "path": "/spec/versions/-", "value": value}]).to_string()
}
