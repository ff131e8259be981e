//! Definitions of custom resources are stored in a version that the API server does not accept any
//! more.

use serde_json::{Map, Value, json};

use super::{map, remove};

/// Converts a definition to `v1`. In `v1beta1`, the fields that all versions share are directly in
/// `spec`.
pub(super) fn convert(fields: &mut Map<String, Value>) {
    if fields.get("apiVersion").is_none_or(|it| it != "apiextensions.k8s.io/v1beta1") {
        return;
    }
    fields.insert("apiVersion".to_owned(), "apiextensions.k8s.io/v1".into());
    let Some(spec) = map(fields, &["spec"]) else {
        return;
    };

    remove(spec, &["version", "preserveUnknownFields"]);
    let common = [
        ("schema", spec.remove("validation")),
        ("selectableFields", spec.remove("selectableFields")),
        ("subresources", spec.remove("subresources")),
        ("additionalPrinterColumns", spec.remove("additionalPrinterColumns")),
    ];

    if let Some(conversion) = map(spec, &["conversion"]) {
        let client = conversion.remove("webhookClientConfig");
        let versions = conversion.remove("conversionReviewVersions");
        if let Some(client) = client {
            let webhook = json!({"clientConfig": client, "conversionReviewVersions": versions});
            conversion.insert("webhook".to_owned(), webhook);
        }
    }

    let versions = spec.get_mut("versions").and_then(Value::as_array_mut);
    for version in versions.into_iter().flatten().filter_map(Value::as_object_mut) {
        for (name, value) in &common {
            if let Some(value) = value {
                version.entry(*name).or_insert_with(|| value.clone());
            }
        }

        let columns = version.get_mut("additionalPrinterColumns").and_then(Value::as_array_mut);
        for column in columns.into_iter().flatten().filter_map(Value::as_object_mut) {
            if let Some(path) = column.remove("JSONPath") {
                column.insert("jsonPath".to_owned(), path);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Manifest;

    #[test]
    fn stored_definitions_become_those_of_the_api() {
        let columns = json!([{"name": "Size", "type": "integer", "JSONPath": ".spec.size"}]);
        let spec = json!({
            "group": "example.com", "version": "v1", "validation": {"openAPIV3Schema": {"type": "object"}},
            "subresources": {"status": {}}, "selectableFields": [{"jsonPath": ".spec.size"}],
            "additionalPrinterColumns": columns, "preserveUnknownFields": false,
            "conversion": {"strategy": "None"}, "versions": [{"name": "v1", "served": true, "storage": true}],
        });
        let stored = json!({"apiVersion": "apiextensions.k8s.io/v1beta1", "kind": "CustomResourceDefinition", "spec": spec});
        let manifest = Manifest::of(stored);
        let columns = json!([{"name": "Size", "type": "integer", "jsonPath": ".spec.size"}]);
        let version = json!({
            "name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}},
            "subresources": {"status": {}}, "selectableFields": [{"jsonPath": ".spec.size"}],
            "additionalPrinterColumns": columns,
        });
        let spec = json!({"group": "example.com", "conversion": {"strategy": "None"}, "versions": [version]});
        assert_eq!(manifest.json()["spec"], spec);
        assert_eq!(manifest.json()["apiVersion"], "apiextensions.k8s.io/v1");
    }
}
