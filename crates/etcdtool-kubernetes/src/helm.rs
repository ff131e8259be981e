//! What a restore can have left out of a Helm release. Only labels and annotations are read, not
//! the contents of Helm's records.

use std::collections::BTreeSet;

use etcdtool_client::base::shell_word;

use crate::conflicts::Planned;
use crate::fields::text;

const RELEASE: &str = "/metadata/annotations/meta.helm.sh~1release-name";
const NAMESPACE: &str = "/metadata/annotations/meta.helm.sh~1release-namespace";

/// The one warning for a manifest that brings back namespaced objects of Helm releases.
pub fn release_warning(objects: &[Planned]) -> Option<String> {
    let mut releases = BTreeSet::new();
    let mut records = BTreeSet::new();
    let mut has_namespace = false;
    for object in objects {
        let json = object.manifest.json();
        let is_in_namespace = !text(json, "/metadata/namespace").is_empty();
        has_namespace |= text(json, "/kind") == "Namespace";
        if text(json, "/metadata/labels/owner") == "helm" {
            records
                .insert((text(json, "/metadata/namespace"), text(json, "/metadata/labels/name")));
        } else if !object.exists && is_in_namespace && !text(json, RELEASE).is_empty() {
            releases.insert((text(json, NAMESPACE), text(json, RELEASE)));
        }
    }
    if releases.is_empty() {
        return None;
    }

    let names = Vec::from_iter(releases.iter().map(|(_, name)| *name)).join(", ");
    let outside =
        if has_namespace { "in other namespaces" } else { "with other kinds, names or labels" };
    let mut warning = format!(
        "after `helm uninstall` of {names}, this selection may be missing the release's cluster-wide objects and its objects {outside}: `helm get manifest` lists them, and you can restore them by name"
    );
    for (namespace, name) in releases.difference(&records) {
        let namespace = shell_word(namespace);
        let labels = format!("owner=helm,name={name}");
        warning += &format!(
            "; if Helm's record is gone, first restore `secret -n {namespace} -l {}`",
            shell_word(&labels)
        );
    }
    Some(warning)
}
