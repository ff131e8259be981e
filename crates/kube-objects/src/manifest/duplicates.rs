//! Lists with two items of the same identity. `kubectl create` accepts them, and
//! `kubectl apply --server-side` does not.

use std::collections::HashSet;

use serde_json::Value;

use super::Manifest;
use crate::changes::field;

/// The lists of a pod's `spec` whose duplicates pass the validation, and the fields that identify
/// an item.
const LISTS: &[(&str, &[&str])] = &[
    ("env", &["name"]),
    ("hostAliases", &["ip"]),
    ("imagePullSecrets", &["name"]),
    ("ports", &["containerPort", "protocol"]),
];

impl Manifest {
    /// A duplicate item that server-side apply refuses, for example `spec.containers.env[MODE]`.
    #[must_use]
    pub fn duplicate(&self) -> Option<String> {
        // Check only built-in kinds, because a custom resource's validation rejects the same
        // duplicates as apply.
        super::built_in(&self.name().kind)?;
        find(self.json.get("spec")?, "spec")
    }
}

fn find(value: &Value, path: &str) -> Option<String> {
    match value {
        Value::Array(items) => items.iter().find_map(|item| find(item, path)),
        Value::Object(fields) => fields.iter().find_map(|(name, value)| {
            let path = field(path, name);
            let item = repeated_item(name, value).map(|item| format!("{path}[{item}]"));
            item.or_else(|| find(value, &path))
        }),
        _ => None,
    }
}

fn repeated_item(name: &str, list: &Value) -> Option<String> {
    let (_, keys) = LISTS.iter().find(|(list, _)| *list == name)?;
    let mut identities = list.as_array()?.iter().filter_map(|item| {
        let parts = keys.iter().map(|key| Some(item.get(key)?.to_string()));
        Some(parts.collect::<Option<Vec<_>>>()?.join("/").replace('"', ""))
    });
    let mut seen = HashSet::new();
    identities.find(|it| !seen.insert(it.clone()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn items_with_the_same_identity_are_found() {
        let port = |protocol| json!({"containerPort": 53, "protocol": protocol});
        let mode = json!({"name": "MODE"});
        for (containers, expected) in [
            (json!([{"env": [mode, mode]}]), Some("env[MODE]")),
            (json!([{"env": [mode]}, {"env": [mode]}]), None),
            (json!([{"ports": [port("TCP"), port("TCP")]}]), Some("ports[53/TCP]")),
            (json!([{"ports": [port("TCP"), port("UDP")]}]), None),
        ] {
            let pod =
                json!({"apiVersion": "v1", "kind": "Pod", "spec": {"containers": containers}});
            let expected = expected.map(|it| format!("spec.containers.{it}"));
            assert_eq!(Manifest::of(pod).duplicate(), expected);
        }
    }
}
