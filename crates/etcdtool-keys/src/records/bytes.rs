//! Encodes bytes in JSON: UTF-8 text goes in the field `name`, anything else in `name_base64`.
//! Cluster IDs are in hex.

use std::borrow::Cow;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::ser::SerializeMap;

pub(crate) fn serialize_bytes<M: SerializeMap>(
    map: &mut M,
    name: &str,
    bytes: &[u8],
) -> Result<(), M::Error> {
    match std::str::from_utf8(bytes) {
        Ok(text) => map.serialize_entry(name, text),
        Err(_) => serialize_base64(map, name, bytes),
    }
}

pub(super) fn serialize_base64<M: SerializeMap>(
    map: &mut M,
    name: &str,
    bytes: &[u8],
) -> Result<(), M::Error> {
    map.serialize_entry(&format!("{name}_base64"), &STANDARD.encode(bytes))
}

/// The bytes of the fields `name` and `name_base64`, of which exactly one must be present.
pub(crate) fn bytes_of_fields<'a>(
    name: &str,
    text: Option<impl Into<Cow<'a, str>>>,
    base64: Option<&str>,
) -> Result<Vec<u8>, String> {
    match (text, base64) {
        (Some(text), None) => Ok(text.into().into_owned().into_bytes()),
        (None, Some(base64)) => {
            let bytes = STANDARD.decode(base64);
            bytes.map_err(|error| format!("{name}_base64 is not base64: {error}"))
        }
        (None, None) => Err(format!("it has neither {name} nor {name}_base64")),
        (Some(_), Some(_)) => Err(format!("it has both {name} and {name}_base64")),
    }
}

/// For `#[serde(with)]`.
pub(crate) mod hex {
    use serde::de::Error as _;
    use serde::{Deserialize, Deserializer, Serializer};

    pub(crate) fn serialize<S: Serializer>(id: &u64, out: S) -> Result<S::Ok, S::Error> {
        out.collect_str(&format_args!("{id:x}"))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(input: D) -> Result<u64, D::Error> {
        let id = u64::from_str_radix(&String::deserialize(input)?, 16);
        id.map_err(|_| D::Error::custom("an ID is not a hex number"))
    }
}
