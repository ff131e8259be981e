//! Protobuf messages as the JSON that Go's `encoding/json` writes for the same object.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value, json};
use time::OffsetDateTime;

use crate::Error;
use crate::duration;
use crate::types::{Field, TYPES, ValueType};
use crate::validation::INVALID_QUANTITY;
use crate::wire::{Fields, Wire, bytes_field, integer_field, last_field};

/// The nesting limit for recursive types. Real objects are only a few levels deep.
pub(crate) const MAX_DEPTH: usize = 100;

#[derive(Default)]
pub(crate) struct Decoder {
    depth: usize,
    /// Whether the table lacks a field. Finding its path takes a second pass.
    pub(crate) has_unknown_fields: bool,
}

impl Decoder {
    pub(crate) fn message(
        &mut self,
        name: &str,
        bytes: &[u8],
    ) -> Result<Map<String, Value>, Error> {
        if self.depth == MAX_DEPTH {
            return Err(Error::Damaged("it is nested too deeply"));
        }
        self.depth += 1;
        let object = self.object(name, bytes);
        self.depth -= 1;
        object
    }

    fn object(&mut self, name: &str, bytes: &[u8]) -> Result<Map<String, Value>, Error> {
        let fields = TYPES.fields(name);
        let mut values = vec![None; fields.len()];
        for field in Fields::of(bytes) {
            let (number, wire) = field?;
            let mut known = fields.iter().zip(&mut values);
            match known.find(|(field, _)| field.number == number) {
                Some((field, value)) => self.add(&field.value, wire, value)?,
                None => self.has_unknown_fields = true,
            }
        }

        let mut object = Map::new();
        for (field, value) in fields.iter().zip(values) {
            if is_omitted(field, value.as_ref()) {
                continue;
            }
            let value = match value {
                Some(value) => value,
                None if field.is_pointer => Value::Null,
                None => self.zero(&field.value)?,
            };
            match value {
                Value::Object(inner) if field.is_inline => object.extend(inner),
                Value::Null if field.is_inline => {}
                value => {
                    object.insert(field.name.to_owned(), value);
                }
            }
        }
        Ok(object)
    }

    /// Adds an occurrence of a field to its value.
    fn add(
        &mut self,
        kind: &ValueType,
        wire: Wire<'_>,
        value: &mut Option<Value>,
    ) -> Result<(), Error> {
        match kind {
            ValueType::List(item) => {
                let item = self.value(item, wire)?;
                if let Value::Array(items) = value.get_or_insert_with(|| json!([])) {
                    items.push(item);
                }
            }
            ValueType::Map(item) => {
                let (name, item) = self.entry(item, wire.bytes()?)?;
                if let Value::Object(items) = value.get_or_insert_with(|| json!({})) {
                    items.insert(name, item);
                }
            }
            kind => *value = Some(self.value(kind, wire)?),
        }
        Ok(())
    }

    fn entry(&mut self, item: &ValueType, bytes: &[u8]) -> Result<(String, Value), Error> {
        let mut name = String::new();
        let mut value = None;
        for field in Fields::of(bytes) {
            match field? {
                (1, wire) => name = wire.text()?,
                (2, wire) => value = Some(self.value(item, wire)?),
                _ => self.has_unknown_fields = true,
            }
        }
        let value = match value {
            Some(value) => value,
            None => self.zero(item)?,
        };
        Ok((name, value))
    }

    pub(crate) fn value(&mut self, kind: &ValueType, wire: Wire<'_>) -> Result<Value, Error> {
        Ok(match kind {
            ValueType::Text => wire.text()?.into(),
            ValueType::Boolean => (wire.integer()? != 0).into(),
            ValueType::Integer => wire.integer()?.into(),
            ValueType::Float => float(wire.float()?),
            ValueType::Bytes => STANDARD.encode(wire.bytes()?).into(),
            ValueType::Time => time(wire.bytes()?, false)?,
            ValueType::MicroTime => time(wire.bytes()?, true)?,
            ValueType::Duration => duration::format(integer_field(wire.bytes()?, 1)?).into(),
            ValueType::Quantity => quantity(wire.bytes()?)?,
            ValueType::IntOrString => int_or_string(wire.bytes()?)?,
            ValueType::Json => match bytes_field(wire.bytes()?, 1)? {
                b"" => Value::Null,
                text => serde_json::from_slice(text)
                    .map_err(|_| Error::Damaged("a field contains invalid JSON"))?,
            },
            ValueType::WrappedList(item) => {
                let mut items = Vec::new();
                for field in Fields::of(wire.bytes()?) {
                    match field? {
                        (1, wire) => items.push(self.value(item, wire)?),
                        _ => self.has_unknown_fields = true,
                    }
                }
                items.into()
            }
            ValueType::Message(name) => self.message(name, wire.bytes()?)?.into(),
            // No list has lists or maps as items.
            ValueType::List(_) | ValueType::Map(_) => Value::Null,
        })
    }

    /// The JSON of a field that is not stored.
    fn zero(&mut self, kind: &ValueType) -> Result<Value, Error> {
        Ok(match kind {
            ValueType::Text => "".into(),
            ValueType::Boolean => false.into(),
            ValueType::Integer | ValueType::Float | ValueType::IntOrString => 0.into(),
            ValueType::Duration => "0s".into(),
            ValueType::Quantity => "0".into(),
            ValueType::Message(name) => self.message(name, &[])?.into(),
            _ => Value::Null,
        })
    }
}

/// Whether Go's JSON omits the field. `omitempty` drops empty values, but not structs or non-nil
/// pointers.
fn is_omitted(field: &Field, value: Option<&Value>) -> bool {
    let Some(value) = value else {
        return field.omit_empty;
    };
    if value.is_null() && field.omit_null_time {
        return true;
    }
    let is_empty = match (&field.value, value) {
        (ValueType::Message(_) | ValueType::Quantity | ValueType::IntOrString, _) => false,
        (_, Value::Bool(flag)) => !flag,
        (_, Value::Number(number)) => number.as_f64() == Some(0.0),
        (_, Value::String(text)) => text.is_empty(),
        (_, Value::Array(items)) => items.is_empty(),
        (_, Value::Object(items)) => items.is_empty(),
        (_, Value::Null) => false,
    };
    field.omit_empty && !field.is_pointer && is_empty
}

/// Converts a float to JSON. A whole number becomes an integer, because Go prints it without a
/// decimal point.
pub(crate) fn float(number: f64) -> Value {
    const MAX_EXACT: f64 = 9_007_199_254_740_992.0;
    #[expect(clippy::cast_possible_truncation, reason = "the number is exact")]
    if number.fract() == 0.0 && number.abs() < MAX_EXACT {
        return (number as i64).into();
    }
    number.into()
}

/// Decodes a quantity. Its syntax is left to `validate`, so that an object with an invalid quantity
/// can be shown and repaired.
fn quantity(bytes: &[u8]) -> Result<Value, Error> {
    match last_field(bytes, 1, Wire::text)? {
        None => Ok("0".into()),
        // Reject surrounding spaces here, because `validate` must accept them: JSON allows them and
        // protobuf does not.
        Some(text) if text.trim() != text => Err(INVALID_QUANTITY),
        Some(text) => Ok(text.into()),
    }
}

fn int_or_string(bytes: &[u8]) -> Result<Value, Error> {
    let number = integer_field(bytes, 2)?;
    let text = bytes_field(bytes, 3)?;
    match integer_field(bytes, 1)? {
        0 => Ok(number.into()),
        1 => Ok(String::from_utf8_lossy(text).into()),
        _ => Err(Error::Damaged("a field is neither a number nor a string")),
    }
}

fn time(bytes: &[u8], with_micros: bool) -> Result<Value, Error> {
    if bytes.is_empty() {
        return Ok(Value::Null);
    }
    let seconds = integer_field(bytes, 1)?;
    let nanos = integer_field(bytes, 2)?;
    let at = OffsetDateTime::from_unix_timestamp(seconds)
        .map_err(|_| Error::Damaged("a time is out of range"))?;
    let year = at.year();
    let month = u8::from(at.month());
    let day = at.day();
    let (hour, minute, second) = at.to_hms();
    let fraction = if with_micros { format!(".{:06}", nanos / 1000) } else { String::new() };
    let text =
        format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}{fraction}Z");
    Ok(text.into())
}
