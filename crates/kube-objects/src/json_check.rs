//! Checks JSON without building its value.

use std::fmt;

use serde::de::{Deserialize, Deserializer, Error, MapAccess, Visitor};

/// Whether the text has only maps and strings, as `managedFields` has, and can be parsed into a
/// `Value`. serde's `IgnoredAny` would also accept lone surrogates and any depth.
pub(crate) fn is_valid_map(text: &[u8]) -> bool {
    str::from_utf8(text).is_ok_and(|text| serde_json::from_str::<Checked>(text).is_ok())
}

struct Checked;

impl<'de> Deserialize<'de> for Checked {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        input.deserialize_any(Self)
    }
}

impl<'de> Visitor<'de> for Checked {
    type Value = Self;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a map or a string")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Self, E> {
        // Reject these keys, because `Value` gives some of them a special meaning.
        if text.starts_with("$serde_json") {
            return Err(E::custom("a reserved key"));
        }
        Ok(self)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self, A::Error> {
        while map.next_entry::<Self, Self>()?.is_some() {}
        Ok(self)
    }
}
