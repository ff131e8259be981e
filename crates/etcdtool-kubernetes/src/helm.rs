//! What a restore can have left out of a Helm release. Only labels and annotations are read, not
//! the contents of Helm's records.

use std::collections::BTreeSet;

use etcdtool_client::base::shell_word;

use crate::conflicts::Planned;
use crate::fields::text;

const RELEASE: &str = "/metadata/annotations/meta.helm.sh~1release-name";
const NAMESPACE: &str = "/metadata/annotations/meta.helm.sh~1release-namespace";

/// The one warning for a manifest that brings back objects of Helm releases.
pub fn release_warning(objects: &[Planned]) -> Option<String> {
    let mut releases = BTreeSet::new();
    let mut records = BTreeSet::new();
    let mut has_namespace = false;
    for object in objects {
        let json = object.manifest.json();
        has_namespace |= text(json, "/kind") == "Namespace";
        if text(json, "/metadata/labels/owner") == "helm" {
            records
                .insert((text(json, "/metadata/namespace"), text(json, "/metadata/labels/name")));
        } else if !object.exists && !text(json, RELEASE).is_empty() {
            releases.insert((text(json, NAMESPACE), text(json, RELEASE)));
        }
    }
    if releases.is_empty() {
        return None;
    }

    let names = Vec::from_iter(releases.iter().map(|(_, name)| *name)).join(", ");
    let outside =
        if has_namespace { "in other namespaces" } else { "of other kinds, names or labels" };
    let mut warning = format!(
        "these objects belong to a Helm release ({names}): after `helm uninstall`, this selection can lack cluster-wide objects, such as ClusterRoles, and objects {outside}; restore them by name, or let `helm upgrade` recreate them"
    );
    if let Some((namespace, name)) = releases.difference(&records).next() {
        let namespace = shell_word(namespace);
        let labels = format!("owner=helm,name={name}");
        warning += &format!(
            ". Helm needs each release's record for that: if it is gone, also restore `secret -n {namespace} -l {}` from the same source",
            shell_word(&labels)
        );
    }
    Some(warning)
}
