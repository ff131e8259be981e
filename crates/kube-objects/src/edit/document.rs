//! Edits JSON and CBOR. A map or a list is split into the bytes of its parts, and joined again.

use minicbor::{Decoder, Encoder};
use serde_json::{Deserializer, Value};

use super::Edit;
use crate::{Error, cbor};

const OTHER_TYPE: Error = Error::Damaged("a field has the wrong type");

#[derive(Clone, Copy)]
pub(super) enum Syntax {
    Json,
    Cbor,
}

/// A JSON or CBOR container. The parts of a map alternate between names and values.
#[derive(Clone, Copy, PartialEq)]
enum Container {
    Map,
    List,
}

impl Syntax {
    /// Edits the field at this path. Empty bytes are an empty map.
    pub(super) fn edit_map(
        self,
        map: &[u8],
        path: &[&str],
        edit: Edit<'_>,
    ) -> Result<Vec<u8>, Error> {
        let (name, rest) = path.split_first().ok_or(OTHER_TYPE)?;
        let edited = |value: &[u8]| match (rest, edit) {
            ([_, ..], _) => self.edit_map(value, rest, edit).map(Some),
            (_, Edit::Remove) => Ok(None),
            (_, Edit::Set(text)) => self.string(text).map(Some),
            _ => self.edit_list(value, edit),
        };
        let mut parts = Vec::new();
        let mut is_found = false;
        for [key, value] in self.split(map, Container::Map)?.as_chunks().0 {
            if self.decode(key)? == *name {
                is_found = true;
                parts.extend(edited(value)?.map(|value| [key.to_vec(), value]));
            } else {
                parts.push([key.to_vec(), value.to_vec()]);
            }
        }
        if !is_found && edit.creates() {
            let key = self.string(name)?;
            parts.extend(edited(&[])?.map(|value| [key, value]));
        }
        self.join(parts.as_flattened(), Container::Map)
    }

    /// Edits a list. Returns `None` if it ends up empty, because the API server omits empty lists.
    fn edit_list(self, list: &[u8], edit: Edit<'_>) -> Result<Option<Vec<u8>>, Error> {
        let mut items = Vec::new();
        for item in self.split(list, Container::List)? {
            if !edit.removes(&self.decode(item)?) {
                items.push(item.to_vec());
            }
        }
        if let Edit::Append(text) = edit {
            items.push(self.string(text)?);
        }
        let list = self.join(&items, Container::List)?;
        Ok((!items.is_empty()).then_some(list))
    }

    fn decode(self, part: &[u8]) -> Result<Value, Error> {
        match self {
            Self::Json => serde_json::from_slice(part).map_err(|_| OTHER_TYPE),
            Self::Cbor => cbor::decode(part),
        }
    }

    fn string(self, text: &str) -> Result<Vec<u8>, Error> {
        if let Self::Json = self {
            return Ok(Value::from(text).to_string().into_bytes());
        }
        let mut out = Encoder::new(Vec::new());
        out.bytes(text.as_bytes()).map_err(|_| OTHER_TYPE)?;
        Ok(out.into_writer())
    }

    fn split(self, bytes: &[u8], container: Container) -> Result<Vec<&[u8]>, Error> {
        let parts = match (self, bytes) {
            (_, []) | (Self::Json, b"null") | (Self::Cbor, b"\xf6") => Some(Vec::new()),
            (Self::Json, _) => split_json(bytes, container),
            (Self::Cbor, _) => split_cbor(bytes, container),
        };
        parts.ok_or(OTHER_TYPE)
    }

    fn join(self, parts: &[Vec<u8>], container: Container) -> Result<Vec<u8>, Error> {
        match (self, container) {
            (Self::Json, Container::List) => Ok([&b"["[..], &parts.join(&b','), b"]"].concat()),
            (Self::Json, Container::Map) => {
                let fields: Vec<_> = parts.chunks(2).map(|field| field.join(&b':')).collect();
                Ok([&b"{"[..], &fields.join(&b','), b"}"].concat())
            }
            (Self::Cbor, _) => {
                let mut out = Encoder::new(Vec::new());
                let count = parts.len() as u64;
                let written = match container {
                    Container::Map => out.map(count / 2),
                    Container::List => out.array(count),
                };
                written.map_err(|_| OTHER_TYPE)?;
                Ok([out.into_writer(), parts.concat()].concat())
            }
        }
    }
}

/// Splits a JSON map or list into its parts. The text must be valid JSON.
fn split_json(text: &[u8], container: Container) -> Option<Vec<&[u8]>> {
    let (start, end) = match container {
        Container::Map => (b"{", b"}"),
        Container::List => (b"[", b"]"),
    };
    let inside = text.trim_ascii().strip_prefix(start)?.strip_suffix(end)?;
    let mut rest = inside.trim_ascii();
    let mut parts = Vec::new();
    while !rest.is_empty() {
        let mut values = Deserializer::from_slice(rest).into_iter::<Value>();
        values.next()?.ok()?;
        let (part, after) = rest.split_at_checked(values.byte_offset())?;
        parts.push(part);
        let after_separator = after.trim_ascii().get(1..).unwrap_or_default();
        rest = after_separator.trim_ascii();
    }
    Some(parts)
}

/// Splits a CBOR map or list into its parts. Indefinite lengths are not supported, because the API
/// server always writes the length.
fn split_cbor(bytes: &[u8], container: Container) -> Option<Vec<&[u8]>> {
    let mut input = Decoder::new(bytes);
    let count = match container {
        Container::Map => input.map().ok()??.checked_mul(2)?,
        Container::List => input.array().ok()??,
    };
    let part = |_| {
        let start = input.position();
        input.skip().ok()?;
        bytes.get(start..input.position())
    };
    (0..count).map(part).collect()
}
