//! An object as the checks receive it.

use etcdtool_client::Result;
use etcdtool_client::kv::Pair;
use kube_objects::{
    EncryptionKeys, Envelope, Error as DecodeError, ObjectName, Unreadable, validate,
};
use serde_json::Value;

use crate::fields::text;
use crate::{KeyResource, ObjectRange, ObjectReader, StoredObject};

pub(super) const OTHER_KIND: DecodeError =
    DecodeError::Damaged("it contains an object of the wrong kind");

const DELETED: &str = "/metadata/deletionTimestamp";
const POD_FIELDS: &[&str] = &[
    DELETED,
    "/metadata/creationTimestamp",
    "/metadata/ownerReferences",
    "/metadata/uid",
    "/spec/nodeName",
    "/spec/volumes",
];

pub(super) struct Item<'a> {
    /// The key below the API server's prefix.
    pub(super) key: &'a str,
    pub(super) name: ObjectName,
    pub(super) resource: KeyResource,
    pub(super) content: std::result::Result<Value, DecodeError>,
    pub(super) envelope: Option<Envelope<'a>>,
    /// Why the API server's configuration refuses the value, if the configuration is known.
    pub(super) refusal: Option<Unreadable>,
    /// The lengths of the whole key and of the value.
    pub(super) key_size: usize,
    pub(super) value_size: usize,
    /// Whether the key is attached to a lease of etcd.
    pub(super) has_lease: bool,
}

impl Item<'_> {
    /// The decoded object; null if it cannot be decoded.
    pub(super) fn json(&self) -> &Value {
        self.content.as_ref().unwrap_or(&Value::Null)
    }

    /// The namespace; empty for cluster-scoped objects.
    pub(super) fn namespace(&self) -> &str {
        self.name.namespace.as_deref().unwrap_or_default()
    }

    /// The plural of a built-in resource; empty for others.
    pub(super) fn plural(&self) -> &str {
        self.resource.built_in.map_or("", |it| &it.plural)
    }

    /// Whether this key holds an API server's address, which that server rewrites every few
    /// seconds.
    pub(super) fn is_server_address(&self) -> bool {
        ["masterleases", "peerserverleases"].contains(&self.resource.name.as_str())
    }

    /// Whether this is one of the API server's internal records. They are not part of its API, and
    /// it recreates missing ones.
    pub(super) fn is_record(&self) -> bool {
        self.is_server_address() || self.resource.name == "ranges"
    }

    /// The `apiVersion` in which the object is stored, also if its type is unknown.
    pub(super) fn api_version(&self) -> &str {
        match &self.content {
            Err(DecodeError::UnknownKind(kind)) => kind.rsplit_once('/').unwrap_or_default().0,
            _ => text(self.json(), "/apiVersion"),
        }
    }
}

pub(super) async fn each_item(
    reader: &ObjectReader,
    config: Option<&EncryptionKeys>,
    mut handle: impl FnMut(&Item<'_>),
) -> Result<()> {
    let handle = |key: &str, pair: &Pair<'_>| {
        let resource = KeyResource::of(key);
        let mut object = decode(reader, pair, &resource);
        if let Ok(json) = &object.content
            && let Err(error) = check_type(json, &resource)
        {
            object.content = Err(error);
            object.name = ObjectName::of_key(key);
        }

        let refusal = config.and_then(|it| it.refusal(&resource.name, pair.key, pair.value));
        // For an unknown resource, the matching configuration entry is a guess, so report a refusal
        // only if decoding failed too.
        let is_refusal_certain = resource.is_known() || object.content.is_err();
        handle(&Item {
            key,
            name: object.name,
            envelope: config.map_or(Envelope::of(pair.value), |it| it.envelope(pair.value)),
            refusal: if is_refusal_certain { refusal } else { None },
            content: object.content,
            key_size: pair.key.len(),
            value_size: pair.value.len(),
            has_lease: pair.lease != 0,
            resource,
        });
        Ok(())
    };
    reader.each_value(&ObjectRange::all(), handle).await
}

/// Decodes an object. For a pod that is not being deleted, decodes only the few fields that the
/// checks need, because pods make up most of a large cluster.
fn decode(reader: &ObjectReader, pair: &Pair<'_>, resource: &KeyResource) -> StoredObject {
    if resource.name == "pods" {
        let pod = reader.parts(pair, POD_FIELDS);
        if pod.content.as_ref().is_ok_and(|it| it.pointer(DELETED).is_none()) {
            return pod;
        }
    }
    reader.object(pair)
}

/// Checks that the API server can decode the object as one of this resource.
fn check_type(json: &Value, resource: &KeyResource) -> std::result::Result<(), DecodeError> {
    let kind = text(json, "/kind");
    let version = text(json, "/apiVersion");
    let (group, _) = version.split_once('/').unwrap_or_default();
    let is_expected = match resource.built_in {
        Some(built_in) => kind.eq_ignore_ascii_case(&built_in.singular),
        None => !resource.is_custom || !kind.is_empty() && group == resource.group(),
    };
    if !is_expected {
        return Err(OTHER_KIND);
    }
    if json.get("metadata").is_some_and(|it| !it.is_object()) {
        return Err(DecodeError::Damaged("its metadata is invalid"));
    }
    if resource.built_in.is_some() { validate(json) } else { Ok(()) }
}
