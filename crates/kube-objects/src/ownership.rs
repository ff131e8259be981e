//! Which manager owns which field. A server-side apply may change only its own fields, and removes
//! only those that no other manager owns.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

/// The name in `fieldsV1` with which a manager owns a map itself, besides some of its fields.
const ITSELF: &str = ".";

/// The names that lead to a field in `fieldsV1`.
type Path = Vec<String>;

/// The entries of `metadata.managedFields`, without those for the status.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ownership(Vec<Map<String, Value>>);

impl Ownership {
    /// The ownership of an object; empty unless a server-side apply manages it.
    #[must_use]
    pub fn of(object: &Value) -> Self {
        let entries = object.pointer("/metadata/managedFields").and_then(Value::as_array);
        let entries = entries
            .into_iter()
            .flatten()
            .filter_map(Value::as_object)
            .filter(|entry| text(entry, "subresource") != "status");
        if !entries.clone().any(is_apply) {
            return Self::default();
        }
        Self(entries.cloned().collect())
    }

    /// The managers that have used a server-side apply.
    #[must_use]
    pub fn appliers(&self) -> BTreeSet<&str> {
        self.0.iter().filter(|entry| is_apply(entry)).map(|entry| text(entry, "manager")).collect()
    }

    /// Removes the managers whose names begin with `prefix`.
    #[must_use]
    pub fn without(mut self, prefix: &str) -> Self {
        self.0.retain(|entry| !text(entry, "manager").starts_with(prefix));
        self
    }

    /// Gives each field that has no owner here to its owners in `other`.
    #[must_use]
    pub fn or(mut self, other: &Self) -> Self {
        let owned: BTreeSet<Path> = self.0.iter().flat_map(paths).collect();
        for entry in &other.0 {
            let mut fields = &paths(entry) - &owned;
            if fields.is_empty() {
                continue;
            }

            let mut merged = match self.0.iter().position(|it| identity(it) == identity(entry)) {
                Some(index) => {
                    let own = self.0.remove(index);
                    fields.extend(paths(&own));
                    own
                }
                None => entry.clone(),
            };
            merged.insert("fieldsV1".to_owned(), tree(&fields));
            self.0.push(merged);
        }
        self
    }

    /// Moves the entries whose version is not `served` to `replacement`. An entry with a version
    /// that its CRD has removed makes every later apply fail.
    pub(crate) fn replace_versions(&mut self, served: &[String], replacement: &str) {
        for entry in &mut self.0 {
            if !served.iter().any(|version| version == text(entry, "apiVersion")) {
                entry.insert("apiVersion".to_owned(), replacement.into());
            }
        }
    }

    /// The value for `metadata.managedFields`.
    #[must_use]
    pub fn json(&self) -> Value {
        json!(self.0)
    }
}

fn text<'a>(entry: &'a Map<String, Value>, name: &str) -> &'a str {
    entry.get(name).and_then(Value::as_str).unwrap_or_default()
}

fn is_apply(entry: &Map<String, Value>) -> bool {
    text(entry, "operation") == "Apply"
}

fn identity(entry: &Map<String, Value>) -> [&str; 3] {
    ["manager", "operation", "subresource"].map(|name| text(entry, name))
}

/// The fields that an entry owns.
fn paths(entry: &Map<String, Value>) -> BTreeSet<Path> {
    let mut paths = BTreeSet::new();
    let mut pending = Vec::from_iter(entry.get("fieldsV1").map(|root| (Path::new(), root)));
    while let Some((path, node)) = pending.pop() {
        let Some(children) = node.as_object() else {
            continue;
        };
        for (name, child) in children.iter().filter(|(name, _)| *name != ITSELF) {
            let mut child_path = path.clone();
            child_path.push(name.clone());
            pending.push((child_path, child));
        }
        if !path.is_empty() && (children.is_empty() || children.contains_key(ITSELF)) {
            paths.insert(path);
        }
    }
    paths
}

/// The `fieldsV1` with these fields.
fn tree(paths: &BTreeSet<Path>) -> Value {
    let mut root = json!({});
    // Insert a map after its fields, because it needs `ITSELF` only if it has any.
    for path in paths.iter().rev() {
        insert(&mut root, path);
    }
    root
}

fn insert(node: &mut Value, path: &[String]) {
    let Some(children) = node.as_object_mut() else {
        return;
    };
    if let Some((name, rest)) = path.split_first() {
        insert(children.entry(name).or_insert_with(|| json!({})), rest);
    } else if !children.is_empty() {
        children.insert(ITSELF.to_owned(), json!({}));
    }
}
