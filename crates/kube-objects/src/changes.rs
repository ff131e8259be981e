//! Differences between two versions of an object.

use std::collections::{BTreeMap, HashSet};

use serde_json::{Map, Value, json};

use crate::UnknownField;

/// Bookkeeping fields of `metadata` that the API server maintains. They are ignored when comparing
/// versions.
const IGNORED: &[&str] =
    &["creationTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid"];
/// kubectl's copy of the whole object.
pub(crate) const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";
/// Fields that identify the items of a list.
pub(crate) const ITEM_NAMES: &[&str] = &["name", "type", "key", "containerPort", "port"];
/// The Secret fields whose values are hidden. Annotations are included, because tools such as kapp
/// copy the object into one.
const SECRET_FIELDS: &[&str] = &["data", "stringData", "metadata.annotations"];
const HIDDEN: &str = "(hidden)";

/// A field that differs.
#[derive(Clone, Debug, PartialEq)]
pub struct FieldChange {
    /// The path of the field: `spec.template.spec.containers[web].image`.
    pub field: String,
    /// None if the field is new.
    pub old: Option<Value>,
    /// None if the field was removed.
    pub new: Option<Value>,
}

/// Compares two versions of an object. The data and the annotations of secrets are hidden.
#[must_use]
pub fn changes(old: &Value, new: &Value, with_status: bool) -> Vec<FieldChange> {
    let is_secret = [old, new].iter().any(|it| it.get("kind").is_some_and(|kind| kind == "Secret"));
    let old = without_ignored_fields(old, with_status);
    let new = without_ignored_fields(new, with_status);
    let mut changes = Vec::new();
    compare(&old, &new, String::new(), &mut changes);
    if is_secret {
        let secrets = changes
            .iter_mut()
            .filter(|change| SECRET_FIELDS.iter().any(|field| overlap(field, &change.field)));
        for change in secrets {
            for value in [&mut change.old, &mut change.new].into_iter().flatten() {
                *value = HIDDEN.into();
            }
        }
    }
    changes
}

/// Compares the unknown fields of two versions by their bytes. Their values are hidden, because
/// they may be secret.
#[must_use]
pub fn unknown_changes(
    old: &[UnknownField],
    new: &[UnknownField],
    with_status: bool,
) -> Vec<FieldChange> {
    // For each path, the old and the new occurrences.
    let mut by_path = BTreeMap::<&str, (Vec<_>, Vec<_>)>::new();
    let is_compared = |it: &&UnknownField| !it.is_bookkeeping() && (with_status || !it.is_status());
    for field in old.iter().filter(is_compared) {
        by_path.entry(&field.path).or_default().0.push(&field.bytes);
    }
    for field in new.iter().filter(is_compared) {
        by_path.entry(&field.path).or_default().1.push(&field.bytes);
    }

    let mut changes = Vec::new();
    for (path, (old, new)) in by_path {
        if old != new {
            let [old, new] = [old, new].map(|it| (!it.is_empty()).then(|| HIDDEN.into()));
            changes.push(FieldChange { field: path.to_owned(), old, new });
        }
    }
    changes
}

/// A copy of an object that has only the fields to compare.
fn without_ignored_fields(object: &Value, with_status: bool) -> Value {
    let mut object = object.clone();
    if let Some(fields) = object.as_object_mut() {
        if !with_status {
            fields.remove("status");
        }
        if let Some(Value::Object(metadata)) = fields.get_mut("metadata") {
            metadata.retain(|name, _| !IGNORED.contains(&name.as_str()));
            if let Some(Value::Object(annotations)) = metadata.get_mut("annotations") {
                annotations.remove(LAST_APPLIED);
            }
            // Drop empty maps, because an object without annotations has no such field.
            metadata.retain(|_, value| value.as_object().is_none_or(|it| !it.is_empty()));
        }
    }
    object
}

fn compare(old: &Value, new: &Value, path: String, changes: &mut Vec<FieldChange>) {
    match (old, new) {
        _ if old == new => {}
        (Value::Object(old), Value::Object(new)) => {
            compare_maps(old, new, |name| field(&path, name), changes);
        }
        (Value::Array(old_items), Value::Array(new_items)) => {
            match (by_name(old_items), by_name(new_items)) {
                (Some(old), Some(new)) => {
                    changes.extend(reordering(&path, &old, &new));
                    let old = Map::from_iter(old);
                    let new = Map::from_iter(new);
                    compare_maps(&old, &new, |name| format!("{path}[{name}]"), changes);
                }
                _ => changes.push(change(path, Some(old), Some(new))),
            }
        }
        _ => changes.push(change(path, Some(old), Some(new))),
    }
}

fn compare_maps(
    old: &Map<String, Value>,
    new: &Map<String, Value>,
    path: impl Fn(&str) -> String,
    changes: &mut Vec<FieldChange>,
) {
    for (name, old) in old {
        match new.get(name) {
            Some(new) => compare(old, new, path(name), changes),
            None => changes.push(change(path(name), Some(old), None)),
        }
    }
    let added = new.iter().filter(|(name, _)| !old.contains_key(*name));
    changes.extend(added.map(|(name, new)| change(path(name), None, Some(new))));
}

fn change(field: String, old: Option<&Value>, new: Option<&Value>) -> FieldChange {
    FieldChange { field, old: old.cloned(), new: new.cloned() }
}

pub(crate) fn field(path: &str, name: &str) -> String {
    if name.contains(['.', '/']) {
        format!("{path}[{name}]")
    } else if path.is_empty() {
        name.to_owned()
    } else {
        format!("{path}.{name}")
    }
}

/// A change with both lists' item names, if the common items were reordered. Order matters: init
/// containers run in order, and an `env` variable can use only earlier ones.
fn reordering(path: &str, old: &[(String, Value)], new: &[(String, Value)]) -> Option<FieldChange> {
    let old: Vec<_> = old.iter().map(|(name, _)| name.as_str()).collect();
    let new: Vec<_> = new.iter().map(|(name, _)| name.as_str()).collect();
    let in_old: HashSet<_> = old.iter().collect();
    let in_new: HashSet<_> = new.iter().collect();
    let kept = old.iter().filter(|name| in_new.contains(name));
    let is_reordered = kept.ne(new.iter().filter(|name| in_old.contains(name)));
    is_reordered.then(|| change(path.to_owned(), Some(&json!(old)), Some(&json!(new))))
}

/// The items of a list with the field that identifies them; none if there is no such field.
fn by_name(items: &[Value]) -> Option<Vec<(String, Value)>> {
    let text = |value: &Value| match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    };
    ITEM_NAMES.iter().find_map(|name| {
        let named: Vec<_> = items
            .iter()
            .map(|item| Some((text(item.get(name)?)?, item.clone())))
            .collect::<Option<_>>()?;
        let names: HashSet<_> = named.iter().map(|(name, _)| name).collect();
        (names.len() == items.len()).then_some(named)
    })
}

/// Whether the fields are the same, or one is a part of the other.
pub(crate) fn overlap(one: &str, other: &str) -> bool {
    let rest = one.strip_prefix(other).or_else(|| other.strip_prefix(one));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(old: &Value, new: &Value, with_status: bool) -> Vec<String> {
        let text =
            |value: Option<Value>| value.map_or("none".to_owned(), |value| value.to_string());
        let changes = changes(old, new, with_status).into_iter();
        let lines = changes.map(|it| format!("{}: {} -> {}", it.field, text(it.old), text(it.new)));
        lines.collect()
    }

    #[test]
    fn only_meaningful_fields_are_compared() {
        let object = |image, phase, annotations| {
            json!({
                "kind": "Pod", "status": {"phase": phase},
                "metadata": {"resourceVersion": phase, "annotations": annotations},
                "spec": {"containers": [{"name": "log", "image": "l"}, {"name": "web", "image": image}], "args": ["a"]},
            })
        };
        let old = object("a:1", "x", json!({LAST_APPLIED: "{}"}));
        let new = object("a:2", "y", json!({}));
        assert_eq!(lines(&old, &new, false), [r#"spec.containers[web].image: "a:1" -> "a:2""#]);
        assert_eq!(lines(&old, &new, true)[1], r#"status.phase: "x" -> "y""#);
        let new = object("a:1", "x", json!({"a.b/c": "1"}));
        assert_eq!(lines(&old, &new, false), [r#"metadata.annotations: none -> {"a.b/c":"1"}"#]);
    }

    #[test]
    fn values_of_secrets_are_hidden() {
        let secret = |data| json!({"kind": "Secret", "data": data});
        let changed =
            lines(&secret(json!({"a": "1"})), &secret(json!({"a": "2", "b.c": "3"})), false);
        assert_eq!(
            changed,
            [r#"data.a: "(hidden)" -> "(hidden)""#, r#"data[b.c]: none -> "(hidden)""#]
        );
    }
}
