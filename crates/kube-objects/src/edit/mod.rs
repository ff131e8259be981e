//! Changes single fields of a stored object. All other bytes stay, so that fields of a newer
//! Kubernetes survive.

mod document;
mod protobuf;

use serde_json::Value;

use self::document::Syntax;
use crate::compression::inflate;
use crate::magic::{CBOR, PROTOBUF};
use crate::{Error, ObjectName, decode};

/// The finalizer that the deletion of a definition adds, and that deletes its custom resources.
pub const DEFINITION_CLEANUP: &str = "customresourcecleanup.apiextensions.k8s.io";

/// The conditions that the deletion of a namespace sets.
const NAMESPACE_CONDITIONS: &[&str] = &[
    "NamespaceContentRemaining",
    "NamespaceDeletionContentFailure",
    "NamespaceDeletionDiscoveryFailure",
    "NamespaceDeletionGroupVersionParsingFailure",
    "NamespaceFinalizersRemaining",
];

/// The change of a field.
#[derive(Clone, Copy)]
enum Edit<'a> {
    Remove,
    Set(&'a str),
    /// Adds a string to a list.
    Append(&'a str),
    /// Removes the items of a list that have this string at this JSON pointer.
    RemoveItems(&'a str, &'a str),
}

impl Edit<'_> {
    fn removes(self, item: &Value) -> bool {
        matches!(self, Self::RemoveItems(pointer, text) if item.pointer(pointer).is_some_and(|it| it == text))
    }

    /// Whether a missing field is created.
    fn creates(self) -> bool {
        matches!(self, Self::Set(_) | Self::Append(_))
    }
}

/// Removes the deletion fields from an unencrypted value, along with the references to the owners
/// with these UIDs.
pub fn cancel_deletion(value: &[u8], owners: &[String]) -> Result<Vec<u8>, Error> {
    let object = decode(value, 0)?.json;
    let condition = |name| (["status", "conditions"], Edit::RemoveItems("/type", name));
    let mut edits = vec![
        (["metadata", "deletionTimestamp"], Edit::Remove),
        (["metadata", "deletionGracePeriodSeconds"], Edit::Remove),
    ];
    let owners = owners.iter().map(|uid| Edit::RemoveItems("/uid", uid));
    edits.extend(owners.map(|edit| (["metadata", "ownerReferences"], edit)));
    // Reset the phase and the conditions too, because the API server otherwise keeps refusing to
    // create objects.
    match ObjectName::of(&object).kind.as_str() {
        "namespace" => {
            edits.push((["status", "phase"], Edit::Set("Active")));
            edits.extend(NAMESPACE_CONDITIONS.iter().copied().map(condition));
            // Without this finalizer, the next deletion would leave the objects of the namespace
            // behind.
            let finalizers = object.pointer("/spec/finalizers").and_then(Value::as_array);
            if !finalizers.is_some_and(|all| all.iter().any(|it| it == "kubernetes")) {
                edits.push((["spec", "finalizers"], Edit::Append("kubernetes")));
            }
        }
        "customresourcedefinition.apiextensions.k8s.io" => {
            let cleanup = Edit::RemoveItems("", DEFINITION_CLEANUP);
            edits.extend([condition("Terminating"), (["metadata", "finalizers"], cleanup)]);
        }
        _ => {}
    }
    edits.into_iter().try_fold(value.to_vec(), |value, (path, edit)| apply(&value, &path, edit))
}

/// Sets the reclaim policy in the plain value of a volume to `Retain`.
pub fn retain_volume(value: &[u8]) -> Result<Vec<u8>, Error> {
    decode(value, 0)?;
    let path = ["spec", "persistentVolumeReclaimPolicy"];
    apply(value, &path, Edit::Set("Retain"))
}

/// Makes an edit. The result is not compressed, which every API server can read.
fn apply(value: &[u8], path: &[&str], edit: Edit<'_>) -> Result<Vec<u8>, Error> {
    let value = &*inflate(value)?;
    let edited = if let Some(message) = value.strip_prefix(PROTOBUF) {
        [PROTOBUF, &protobuf::edit_object(message, path, edit)?].concat()
    } else if let Some(map) = value.strip_prefix(CBOR) {
        [CBOR, &Syntax::Cbor.edit_map(map, path, edit)?].concat()
    } else {
        let map = value.trim_ascii_end();
        let end = value.get(map.len()..).unwrap_or_default();
        [&Syntax::Json.edit_map(map, path, edit)?, end].concat()
    };
    // Check that the result decodes, because one unreadable object makes the API server fail to
    // list its whole kind.
    decode(&edited, 0)?;
    Ok(edited)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_keeps_its_order_and_its_numbers() {
        let value = br#"{"kind":"CustomResourceDefinition","apiVersion":"apiextensions.k8s.io/v1beta1","metadata":{"z":1.50,"deletionTimestamp":"x","finalizers":["customresourcecleanup.apiextensions.k8s.io"],"deletionGracePeriodSeconds":0},"big":123456789012345678901234567890,"status":{"conditions":[{"type":"Terminating"},{"type":"\u003c"}]}}
"#;
        let expected = r#"{"kind":"CustomResourceDefinition","apiVersion":"apiextensions.k8s.io/v1beta1","metadata":{"z":1.50},"big":123456789012345678901234567890,"status":{"conditions":[{"type":"\u003c"}]}}
"#;
        let edited = cancel_deletion(value, &[]).unwrap();
        assert_eq!(String::from_utf8(edited).unwrap(), expected);
    }

    #[test]
    fn namespace_gets_the_fields_that_it_lacks() {
        let value = br#" { "apiVersion": "v1", "kind": "Namespace", "metadata": {"deletionTimestamp": "x"}, "spec": null }"#;
        let edited = decode(&cancel_deletion(value, &[]).unwrap(), 0).unwrap();
        assert_eq!(edited.json["spec"]["finalizers"][0], "kubernetes");
        assert_eq!(edited.json["status"]["phase"], "Active");
    }

    #[test]
    fn cbor_loses_only_the_marks_and_the_owner() {
        let start =
            &b"\xd9\xd9\xf7\xa4\x44kind\x41W\x4aapiVersion\x41v\x41f\xf9\xbe\x00\x48metadata"[..];
        let before = b"\xa3\x51deletionTimestamp\x41x\x4fownerReferences\x82\xa1\x43uid\x41a\xa1\x43uid\x41b\x41n\x01";
        let after = b"\xa2\x4fownerReferences\x81\xa1\x43uid\x41b\x41n\x01";
        let edited = cancel_deletion(&[start, before].concat(), &["a".to_owned()]);
        assert_eq!(edited.unwrap(), [start, after].concat());
    }

    #[test]
    fn protobuf_keeps_unknown_fields() {
        let start = &b"k8s\0\n\x0f\n\x02v1\x12\x09ConfigMap"[..];
        let before =
            b"\x12\x11\n\x0c\n\x01a\x4a\x02\x08\x01\x50\x00\xf8\x01\x07\xf8\x01\x08\x1a\x00";
        let after = b"\x12\x0b\n\x06\n\x01a\xf8\x01\x07\xf8\x01\x08\x1a\x00";
        let edited = cancel_deletion(&[start, before].concat(), &[]);
        assert_eq!(edited.unwrap(), [start, after].concat());
    }
}
