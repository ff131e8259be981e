//! Decodes some fields of a protobuf message, and only checks the others. Building a whole pod
//! takes ten times as long.

use serde_json::{Map, Value};

use crate::json_check::is_valid_map;
use crate::message::{Decoder, MAX_DEPTH};
use crate::types::{TYPES, ValueType};
use crate::validation::check;
use crate::wire::{Fields, Wire, bytes_field};

/// Decodes the fields at these JSON pointers. Returns `None` unless all other fields are certainly
/// valid.
pub(crate) fn message(
    decoder: &mut Decoder,
    name: &str,
    bytes: &[u8],
    pointers: &[&str],
) -> Option<Map<String, Value>> {
    let known = TYPES.fields(name);
    let mut wanted = Vec::new();
    let mut inner_objects = Vec::new();
    let mut fields = Fields::of(bytes);
    let mut rest = bytes;
    while let Some(found) = fields.next() {
        let (number, wire) = found.ok()?;
        let encoded;
        (encoded, rest) = rest.split_at_checked(rest.len() - fields.remaining())?;
        let Some(field) = known.iter().find(|field| field.number == number) else {
            decoder.has_unknown_fields = true;
            continue;
        };

        let inner: Vec<_> = pointers.iter().filter_map(|it| below(it, field.name)).collect();
        match &field.value {
            // Always decode an inline message, because its fields appear directly in its parent.
            _ if field.is_inline || inner.contains(&"") => wanted.extend_from_slice(encoded),
            kind if inner.is_empty() => skip(decoder, kind, wire, 1)?,
            ValueType::Message(name) => {
                let object = message(decoder, name, wire.bytes().ok()?, &inner)?;
                inner_objects.push((field.name.to_owned(), object.into()));
            }
            _ => wanted.extend_from_slice(encoded),
        }
    }

    let mut object = decoder.message(name, &wanted).ok()?;
    object.extend(inner_objects);
    Some(object)
}

/// The rest of a pointer that leads through this field.
fn below<'a>(pointer: &'a str, field: &str) -> Option<&'a str> {
    let rest = pointer.strip_prefix('/')?.strip_prefix(field)?;
    (rest.is_empty() || rest.starts_with('/')).then_some(rest)
}

/// Succeeds only if the value would be decoded and validated without an error.
fn skip(decoder: &mut Decoder, kind: &ValueType, wire: Wire<'_>, depth: usize) -> Option<()> {
    match kind {
        ValueType::Text | ValueType::Bytes => wire.bytes().ok().map(drop),
        ValueType::Boolean | ValueType::Integer => wire.integer().ok().map(drop),
        ValueType::Json => {
            let text = bytes_field(wire.bytes().ok()?, 1).ok()?;
            is_valid_map(text).then_some(())
        }
        ValueType::List(item) => skip(decoder, item, wire, depth),
        ValueType::Map(item) => {
            Fields::of(wire.bytes().ok()?).try_for_each(|found| match found.ok()? {
                (1, name) => name.bytes().ok().map(drop),
                (2, value) => skip(decoder, item, value, depth),
                _ => None,
            })
        }
        ValueType::Message(_) if depth > MAX_DEPTH / 2 => None,
        ValueType::Message(name) => {
            let known = TYPES.fields(name);
            for found in Fields::of(wire.bytes().ok()?) {
                let (number, wire) = found.ok()?;
                match known.iter().find(|field| field.number == number) {
                    Some(field) => skip(decoder, &field.value, wire, depth + 1)?,
                    None => decoder.has_unknown_fields = true,
                }
            }
            Some(())
        }
        _ => check(&decoder.value(kind, wire).ok()?, kind).ok(),
    }
}
