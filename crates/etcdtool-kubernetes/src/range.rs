//! Objects, and the ranges of their keys.

use kube_objects::{
    Error as DecodeError, LabelSelector, Object, ObjectName, Resource, UnknownField,
};
use serde_json::Value;

/// An object as it was found in etcd.
#[derive(Clone, Debug)]
pub struct StoredObject {
    /// The key below the API server's prefix.
    pub key: String,
    pub name: ObjectName,
    /// The revision of the last modification.
    pub revision: i64,
    /// Size of the value, in bytes.
    pub size: usize,
    /// The number of writes since the object was created.
    pub writes: i64,
    /// The object, or the reason why it cannot be decoded.
    pub content: std::result::Result<Value, DecodeError>,
    /// The fields that are missing in `content`, because a newer Kubernetes has written them.
    pub unknown_fields: Vec<UnknownField>,
}

impl StoredObject {
    /// The content with its unknown fields.
    pub fn decoded(self) -> std::result::Result<Object, DecodeError> {
        Ok(Object { json: self.content?, unknown_fields: self.unknown_fields })
    }
}

/// A key or key prefix that selects objects, plus filters for the namespace, name and labels.
#[derive(Clone, Debug, Default)]
pub struct ObjectRange {
    /// The key below the API server's prefix, or the common beginning of several keys.
    pub key: String,
    pub is_single: bool,
    pub(super) namespace: Option<String>,
    pub(super) name: Option<String>,
    pub(super) labels: Option<LabelSelector>,
}

impl ObjectRange {
    pub fn all() -> Self {
        Self { key: "/".to_owned(), ..Self::default() }
    }

    /// The object with this key.
    pub fn single(key: &str) -> Self {
        Self { key: key.to_owned(), is_single: true, ..Self::default() }
    }

    /// Whether the range is limited to one namespace.
    pub fn has_namespace(&self) -> bool {
        self.namespace.is_some()
    }

    /// Every object of a namespace.
    pub fn namespace(name: &str) -> Self {
        Self { namespace: Some(name.to_owned()), ..Self::all() }
    }

    /// Every object of a kind.
    pub fn of(resource: &Resource) -> Self {
        Self { key: resource.key(None, None), ..Self::default() }
    }

    /// Every object of a built-in kind.
    pub(crate) fn of_kind(kind: &str) -> Self {
        let resource = Resource::built_in().find(|it| it.is_named(kind));
        resource.map_or_else(Self::default, Self::of)
    }

    /// Whether a key can belong to a selected object. Keys end with `/NAMESPACE/NAME` or `/NAME`.
    pub fn may_contain(&self, key: &[u8]) -> bool {
        let mut parts = key.rsplit(|byte| *byte == b'/');
        let mut is_next = |expected: &Option<String>| {
            let part = parts.next();
            expected.as_ref().is_none_or(|expected| part == Some(expected.as_bytes()))
        };
        is_next(&self.name) && is_next(&self.namespace)
    }

    /// Whether the object matches the namespace and the labels. An undecodable object matches any
    /// labels, so that it gets reported.
    pub(super) fn contains(&self, object: &StoredObject) -> bool {
        let matches = |labels: &LabelSelector| {
            let content = object.content.as_ref();
            content.map_or(true, |content| labels.matches(content))
        };
        self.namespace
            .as_ref()
            .is_none_or(|namespace| object.name.namespace.as_ref() == Some(namespace))
            && self.labels.as_ref().is_none_or(matches)
    }
}
