//! Fields that a CRD has dropped from its schema. etcd keeps them until the next write, the API
//! server hides them, and kubectl refuses a manifest that has them.

use serde_json::Value;

use crate::changes::field;

/// The fields that every resource has, whatever its schema lists.
const IMPLICIT: &[&str] = &["apiVersion", "kind", "metadata"];

/// Removes the fields that the API server would prune in this `version` of the definition, and
/// returns their paths. Values are not validated.
pub(super) fn prune(object: &mut Value, definition: &Value, version: &Value) -> Vec<String> {
    let schema = version.get("schema").or_else(|| definition.pointer("/spec/validation"));
    let mut pruned = Vec::new();
    if let Some(schema) = schema.and_then(|it| it.get("openAPIV3Schema"))
        && !is_set(definition, "/spec/preserveUnknownFields")
    {
        prune_below(object, schema, "", &mut pruned);
    }
    pruned
}

fn prune_below(value: &mut Value, schema: &Value, path: &str, pruned: &mut Vec<String>) {
    let keeps_unknown = is_set(schema, "/x-kubernetes-preserve-unknown-fields");
    let is_resource = path.is_empty() || is_set(schema, "/x-kubernetes-embedded-resource");

    match (value, schema.get("items")) {
        (Value::Array(items), Some(item_schema)) if !keeps_unknown => {
            for (index, item) in items.iter_mut().enumerate() {
                prune_below(item, item_schema, &format!("{path}[{index}]"), pruned);
            }
        }
        // A schema can also be `true`, which allows any value.
        (Value::Object(fields), _) if schema.is_object() => fields.retain(|name, inner| {
            if is_resource && IMPLICIT.contains(&name.as_str()) {
                return true;
            }
            let declared = schema.get("properties").and_then(|it| it.get(name));
            if let Some(inner_schema) = declared.or_else(|| schema.get("additionalProperties")) {
                prune_below(inner, inner_schema, &field(path, name), pruned);
                return true;
            }
            if !keeps_unknown {
                pruned.push(field(path, name));
            }
            keeps_unknown
        }),
        _ => {}
    }
}

fn is_set(value: &Value, pointer: &str) -> bool {
    value.pointer(pointer) == Some(&Value::Bool(true))
}
