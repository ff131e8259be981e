//! The programs that have written an object.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use crate::changes::{FieldChange, ITEM_NAMES, LAST_APPLIED, changes, field, overlap};

/// A program that has written an object, from `metadata.managedFields`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Manager {
    /// For example `kubectl-edit`.
    pub name: String,
    /// The time of its last write, as in the object. None for writes through subresources, such as
    /// `kubectl scale`.
    pub time: Option<String>,
    /// The fields that it currently owns.
    pub fields: Vec<String>,
}

/// The programs that have written an object, by the time of their last write.
#[must_use]
pub fn managers(object: &Value) -> Vec<Manager> {
    let entries = object.pointer("/metadata/managedFields").and_then(Value::as_array);
    let mut managers = Vec::new();
    for entry in entries.into_iter().flatten() {
        let text = |name| entry.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
        let mut fields = Vec::new();
        if let Some(Value::Object(owned)) = entry.get("fieldsV1") {
            add_owned(owned, "", &mut fields);
        }
        managers.push(Manager {
            name: text("manager"),
            time: Some(text("time")).filter(|time| !time.is_empty()),
            fields,
        });
    }
    managers.sort_by(|one, other| one.time.cmp(&other.time));
    managers
}

/// The program that has written a version of an object, given the previous one and their
/// differences.
#[must_use]
pub fn author(old: &Value, new: &Value, changes: &[FieldChange]) -> Option<Manager> {
    let known = managers(old);
    let mut managers = managers(new);
    // Count only a new time or new fields as a write, because an entry also changes when it loses a
    // field to another program.
    let has_written = |manager: &Manager| {
        !known.iter().any(|before| {
            before.name == manager.name
                && before.time == manager.time
                && manager.fields.iter().all(|field| before.fields.contains(field))
        })
    };
    // Fall back to field ownership, because an entry does not change if a program rewrites the same
    // fields within one second.
    let owns_all = |manager: &Manager| {
        let mut changed = changes.iter().filter(|change| change.new.is_some()).peekable();
        let owns =
            |change: &FieldChange| manager.fields.iter().any(|field| overlap(field, &change.field));
        changed.peek().is_some() && changed.all(owns)
    };
    let index = match managers.iter().rposition(has_written) {
        Some(index) => index,
        None if is_rescue(old, new) => return None,
        None => managers.iter().rposition(owns_all)?,
    };
    Some(managers.swap_remove(index))
}

/// Whether the write cancels a deletion or sets the policy Retain. Direct edits in etcd do that
/// without updating any manager's entry.
fn is_rescue(old: &Value, new: &Value) -> bool {
    let mark = "/metadata/deletionTimestamp";
    let policy = "/spec/persistentVolumeReclaimPolicy";
    let is_retained = |object: &Value| object.pointer(policy).is_some_and(|it| it == "Retain");
    old.pointer(mark).is_some() && new.pointer(mark).is_none()
        || is_retained(new) && !is_retained(old)
}

/// Adds the field paths in `fieldsV1`, where `f:` prefixes a field name and `k:` a list item's key.
fn add_owned(owned: &Map<String, Value>, path: &str, fields: &mut Vec<String>) {
    for (name, inner) in owned {
        let path = if let Some(name) = name.strip_prefix("f:") {
            field(path, name)
        } else if let Some(item) = name.strip_prefix("k:") {
            let item: Map<String, Value> = serde_json::from_str(item).unwrap_or_default();
            let names = ITEM_NAMES.iter().find_map(|name| item.get(*name));
            let name = names.map(|name| name.to_string().replace('"', ""));
            format!("{path}[{}]", name.unwrap_or_default())
        } else {
            continue;
        };
        match inner {
            Value::Object(inner) if inner.keys().any(|name| name != ".") => {
                add_owned(inner, &path, fields);
            }
            _ if path.ends_with(&format!("[{LAST_APPLIED}]")) => {}
            _ => fields.push(path),
        }
    }
}

/// The fields that a server-side apply of `applied` would leave in `current`, although `applied`
/// does not contain them.
///
/// An apply merges some lists and maps and replaces others, so extra items survive only in the
/// merged ones. `managed` (the object's `managedFields`) identifies the merged ones, because it
/// lists their items individually. If `managed` is empty, all extra fields are returned.
#[must_use]
pub fn kept_fields(applied: &Value, current: &Value, managed: &[Value]) -> Vec<String> {
    if managed.is_empty() {
        return changes(applied, current, false)
            .into_iter()
            .filter(|it| it.old.is_none())
            .map(|it| it.field)
            .collect();
    }
    let mut kept = BTreeSet::new();
    for owned in managed.iter().filter_map(|it| it.get("fieldsV1")) {
        add_kept(owned, applied, current, "", &mut kept);
    }
    kept.retain(|it| !overlap(it, "status") && !it.contains(LAST_APPLIED));
    kept.into_iter().collect()
}

fn add_kept(
    owned: &Value,
    applied: &Value,
    current: &Value,
    path: &str,
    kept: &mut BTreeSet<String>,
) {
    for (step, inner) in owned.as_object().into_iter().flatten() {
        let Some((current, inner_path)) = child(current, step, path) else {
            continue;
        };
        if let Some((applied, _)) = child(applied, step, path) {
            add_kept(inner, applied, current, &inner_path, kept);
        } else {
            kept.insert(inner_path);
        }
    }
}

/// The field or the item that a name of `fieldsV1` selects, and its path. `v:` prefixes an item's
/// value.
fn child<'a>(parent: &'a Value, step: &str, path: &str) -> Option<(&'a Value, String)> {
    let (kind, name) = step.split_once(':')?;
    if kind == "f" {
        return Some((parent.get(name)?, field(path, name)));
    }
    let identity: Value = serde_json::from_str(name).ok()?;
    let mut items = parent.as_array()?.iter();
    let (item, label) = match identity.as_object() {
        Some(keys) => (
            items.find(|item| keys.iter().all(|(key, it)| item.get(key) == Some(it)))?,
            keys.values().map(Value::to_string).collect::<Vec<_>>().join(","),
        ),
        None => (items.find(|item| **item == identity)?, name.to_owned()),
    };
    Some((item, format!("{path}[{}]", label.replace('"', ""))))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn apply_keeps_only_additions_to_merged_fields() {
        let old = json!({"selector": {"a": "1"}, "rules": [{"key": "a"}], "finalizers": ["a"],
            "mounts": [{"name": "v", "path": "/a"}], "resources": {}});
        let new = json!({"selector": {"a": "1", "b": "2"}, "rules": [{"key": "a"}, {"key": "b"}], "finalizers": ["a", "b"],
            "mounts": [{"name": "v", "path": "/b"}], "resources": {"limits": {"cpu": "1"}}});
        let owned = json!({"f:selector": {}, "f:rules": {}, "f:finalizers": {".": {}, r#"v:"a""#: {}, r#"v:"b""#: {}},
            "f:mounts": {r#"k:{"path":"/b"}"#: {"f:name": {}}}, "f:resources": {"f:limits": {"f:cpu": {}}}, "f:status": {}});
        let kept = kept_fields(&old, &new, &[json!({"fieldsV1": owned})]);
        assert_eq!(kept, ["finalizers[b]", "mounts[/b]", "resources.limits"]);
    }

    #[test]
    fn author_is_the_program_that_gained_or_wrote_a_field() {
        let (apply, scale) = ("kubectl-client-side-apply", "kubectl");
        let version = |replicas: u8, entries: &[(&str, Option<&str>, &[&str])]| {
            let entries = entries.iter().map(|(manager, time, fields)| {
                let fields = fields.iter().map(|field| (format!("f:{field}"), json!({})));
                let fields: Map<_, _> = fields.collect();
                json!({"manager": manager, "time": time, "fieldsV1": {"f:spec": fields}})
            });
            let entries: Vec<_> = entries.collect();
            json!({"metadata": {"managedFields": entries}, "spec": {"replicas": replicas}})
        };
        let (early, late) = (Some("2026-01-01T00:00:00Z"), Some("2026-01-01T00:00:01Z"));
        let applied = version(3, &[(apply, early, &["image", "replicas"])]);
        let scaled = version(2, &[(apply, early, &["image"]), (scale, None, &["replicas"])]);
        let again = version(1, &[(apply, early, &["image"]), (scale, None, &["replicas"])]);
        let reapplied = version(3, &[(apply, late, &["image", "replicas"])]);
        let at_once = version(4, &[(apply, late, &["image", "replicas"])]);
        for (old, new, name, time) in [
            (&applied, &scaled, scale, None),
            (&scaled, &again, scale, None),
            (&again, &reapplied, apply, late),
            (&reapplied, &at_once, apply, late),
        ] {
            let author = author(old, new, &changes(old, new, false)).unwrap();
            assert_eq!((&*author.name, author.time.as_deref()), (name, time));
        }
        assert_eq!(author(&applied, &applied, &[]), None);
    }

    #[test]
    fn managers_are_sorted_by_time() {
        let entry = |manager, time, fields: Value| json!({"manager": manager, "time": time, "fieldsV1": fields});
        let ports = json!({"f:spec": {"f:ports": {r#"k:{"port":80,"protocol":"TCP"}"#: {".": {}, "f:port": {}}}}});
        let fields = json!([
            entry("late", "2026-02-01T00:00:00Z", ports),
            entry("early", "2026-01-01T00:00:00Z", json!({"f:data": {".": {}, "f:a.b": {}}})),
        ]);
        let found = managers(&json!({"metadata": {"managedFields": fields}}));
        let found: Vec<_> = found.iter().map(|it| (&*it.name, it.fields.join(" "))).collect();
        assert_eq!(
            found,
            [("early", "data[a.b]".to_owned()), ("late", "spec.ports[80].port".to_owned())]
        );
    }
}
