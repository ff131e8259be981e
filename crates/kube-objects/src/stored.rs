//! Decodes Kubernetes objects from the values that the API server stores in etcd.

use serde_json::{Map, Value};

use crate::compression::inflate;
use crate::magic::{CBOR, PROTOBUF, has_magic};
use crate::message::Decoder;
use crate::types::TYPES;
use crate::wire::bytes_field;
use crate::{Envelope, Error, UnknownField, cbor, parts, unknown};

/// A decoded object.
#[derive(Clone, Debug, PartialEq)]
pub struct Object {
    /// The object as the API server returns it.
    pub json: Value,
    /// The stored protobuf fields that are not in the built-in type table, and are therefore
    /// missing from `json`.
    pub unknown_fields: Vec<UnknownField>,
}

/// Whether the value starts with the prefix of a protobuf, CBOR, compressed or encrypted Kubernetes
/// object. JSON objects are not detected, because other programs store JSON too.
#[must_use]
pub fn is_stored(value: &[u8]) -> bool {
    has_magic(value) || Envelope::of(value).is_some()
}

/// Decodes a value. `revision` is the key's last modification, which becomes the resource version.
pub fn decode(value: &[u8], revision: i64) -> Result<Object, Error> {
    decode_parts(value, revision, &[""])
}

/// Like [`decode`], but faster: only the fields at these JSON pointers are certain to have their
/// values. The others are checked, so that the errors are the same, and
/// [`validate`](crate::validate) finds the same invalid types, quantities and times. `""` is the
/// whole object.
pub fn decode_parts(value: &[u8], revision: i64, pointers: &[&str]) -> Result<Object, Error> {
    if let Some(envelope) = Envelope::of(value) {
        return Err(envelope.into());
    }
    let value = &*inflate(value)?;
    let mut object = if let Some(message) = value.strip_prefix(PROTOBUF) {
        protobuf(message, pointers)?
    } else {
        let json = if value.starts_with(CBOR) {
            cbor::decode(value)?
        } else {
            serde_json::from_slice(value).map_err(|_| Error::NotAnObject)?
        };
        Object { json, unknown_fields: Vec::new() }
    };
    let has_kind = ["apiVersion", "kind"].iter().all(|name| object.json.get(name).is_some());
    if !has_kind {
        return Err(Error::NotAnObject);
    }
    if let Some(Value::Object(metadata)) = object.json.get_mut("metadata") {
        metadata.insert("resourceVersion".to_owned(), revision.to_string().into());
    }
    Ok(object)
}

/// Reads the type of the object in a `runtime.Unknown`. Returns its `apiVersion`, its kind and its
/// protobuf message name.
pub(crate) fn type_of(message: &[u8]) -> Result<(String, String, &'static str), Error> {
    let type_meta = bytes_field(message, 1)?;
    let text = |number| {
        let bytes = bytes_field(type_meta, number);
        bytes.map(|bytes| String::from_utf8_lossy(bytes).into_owned())
    };
    let api_version = text(1)?;
    let kind = text(2)?;
    let name = format!("{api_version}/{kind}");
    let type_name = TYPES.message_of(&name).ok_or(Error::UnknownKind(name))?;
    Ok((api_version, kind, type_name))
}

/// Decodes a `runtime.Unknown`: the type and the object.
fn protobuf(message: &[u8], pointers: &[&str]) -> Result<Object, Error> {
    let raw = bytes_field(message, 2)?;
    // Decode the encoding and the content type only to find errors, because the API server decodes
    // them too without using them.
    bytes_field(message, 3)?;
    bytes_field(message, 4)?;
    let (api_version, kind, type_name) = type_of(message)?;
    let mut decoder = Decoder::default();
    let mut json = Map::new();
    json.insert("apiVersion".to_owned(), api_version.into());
    json.insert("kind".to_owned(), kind.into());
    let parts =
        (!pointers.contains(&"")).then(|| parts::message(&mut decoder, type_name, raw, pointers));
    json.extend(match parts.flatten() {
        Some(parts) => parts,
        None => {
            decoder = Decoder::default();
            decoder.message(type_name, raw)?
        }
    });
    let unknown_fields =
        if decoder.has_unknown_fields { unknown::find(type_name, raw)? } else { Vec::new() };
    Ok(Object { json: json.into(), unknown_fields })
}
