//! Edits protobuf. The table of types has the numbers of the fields.

use serde_json::Value;

use super::Edit;
use crate::Error;
use crate::message::Decoder;
use crate::stored::type_of;
use crate::types::{TYPES, ValueType};
use crate::wire::Fields;

const NO_FIELD: Error = Error::Damaged("its type does not have this field");
/// The field of a `runtime.Unknown` that has the object.
const OBJECT: u64 = 2;

/// Edits the object in a `runtime.Unknown`.
pub(super) fn edit_object(unknown: &[u8], path: &[&str], edit: Edit<'_>) -> Result<Vec<u8>, Error> {
    let (_, _, type_name) = type_of(unknown)?;
    replace(unknown, OBJECT, false, |object| edit_message(type_name, object, path, edit).map(Some))
}

fn edit_message(
    type_name: &str,
    message: &[u8],
    path: &[&str],
    edit: Edit<'_>,
) -> Result<Vec<u8>, Error> {
    let (name, rest) = path.split_first().ok_or(NO_FIELD)?;
    let field = TYPES.fields(type_name).iter().find(|it| it.name == *name);
    let field = field.ok_or(NO_FIELD)?;
    let number = field.number;

    match (rest, edit, &field.value) {
        ([_, ..], _, ValueType::Message(inner)) => {
            replace(message, number, edit.creates(), |value| {
                edit_message(inner, value, rest, edit).map(Some)
            })
        }
        ([], Edit::Remove, _) => replace(message, number, false, |_| Ok(None)),
        ([], Edit::Set(text), ValueType::Text) => {
            replace(message, number, true, |_| Ok(Some(text.into())))
        }
        ([], Edit::Append(text), ValueType::List(_)) => {
            Ok([message, &encode(number, text.as_bytes())].concat())
        }
        ([], Edit::RemoveItems(..), ValueType::List(item_type)) => {
            replace(message, number, false, |item| {
                let json: Value = match **item_type {
                    ValueType::Message(inner) => Decoder::default().message(inner, item)?.into(),
                    _ => String::from_utf8_lossy(item).into(),
                };
                Ok((!edit.removes(&json)).then(|| item.to_vec()))
            })
        }
        _ => Err(NO_FIELD),
    }
}

/// Replaces each occurrence of a field with the result of `change`, or removes it if `change`
/// returns `None`. `change` receives an empty slice for a numeric field, and for a missing field
/// that is being created.
fn replace(
    message: &[u8],
    number: u64,
    creates: bool,
    change: impl Fn(&[u8]) -> Result<Option<Vec<u8>>, Error>,
) -> Result<Vec<u8>, Error> {
    let changed = |value: &[u8]| -> Result<_, Error> {
        Ok(match change(value)? {
            Some(new) => encode(number, &new),
            None => Vec::new(),
        })
    };

    let mut fields = Fields::of(message);
    let mut out = Vec::new();
    let mut is_found = false;
    let mut start = 0;
    while let Some(field) = fields.next() {
        let (found, wire) = field?;
        let end = message.len() - fields.remaining();
        if found == number {
            is_found = true;
            out.extend(changed(wire.bytes().unwrap_or_default())?);
        } else {
            out.extend(message.get(start..end).unwrap_or_default());
        }
        start = end;
    }

    if creates && !is_found {
        out.extend(changed(&[])?);
    }
    Ok(out)
}

/// Encodes a length-delimited field.
fn encode(number: u64, value: &[u8]) -> Vec<u8> {
    let mut out = Vec::new();
    for mut varint in [number << 3 | 2, value.len() as u64] {
        while varint >= 0x80 {
            out.push(varint as u8 | 0x80);
            varint >>= 7;
        }
        out.push(varint as u8);
    }
    out.extend(value);
    out
}
