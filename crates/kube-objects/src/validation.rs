//! Checks JSON against the table of types. The API server reads JSON for every kind, and people write it by hand.

use serde_json::Value;

use crate::Error;
use crate::types::{TYPES, ValueType};

/// Checks that the fields of a built-in object have the types that the API server expects. Unknown fields are ignored, as there.
pub fn validate(object: &Value) -> Result<(), Error> {
    let text = |name| object.get(name).and_then(Value::as_str).unwrap_or_default();
    let kind = format!("{}/{}", text("apiVersion"), text("kind"));
    let message = TYPES.message_of(&kind).ok_or(Error::UnknownKind(kind))?;
    let is_valid = has_type(object, &ValueType::Message(message));
    let wrong = Error::Damaged("a field has another type");
    is_valid.then_some(()).ok_or(wrong)
}

fn has_type(value: &Value, expected: &ValueType) -> bool {
    match (expected, value) {
        (_, Value::Null) | (ValueType::Json, _) => true,
        (ValueType::Boolean, _) => value.is_boolean(),
        (ValueType::Integer, _) => value.is_i64(),
        (ValueType::Float, _) => value.is_number(),
        (ValueType::IntOrString | ValueType::Quantity, _) => value.is_number() || value.is_string(),
        (ValueType::Text | ValueType::Time | ValueType::MicroTime | ValueType::Duration, _) => {
            value.is_string()
        }
        (ValueType::Bytes, Value::String(text)) => {
            let digits = text.replace(['\r', '\n'], "");
            base64_simd::STANDARD.check(digits.as_bytes()).is_ok()
        }
        (ValueType::List(item) | ValueType::WrappedList(item), Value::Array(items)) => {
            items.iter().all(|it| has_type(it, item))
        }
        (ValueType::Map(item), Value::Object(items)) => items.values().all(|it| has_type(it, item)),
        (ValueType::Message(name), Value::Object(fields)) => {
            TYPES.fields(name).iter().all(|field| {
                let found = field.is_inline.then_some(value).or(fields.get(field.name));
                found.is_none_or(|it| has_type(it, &field.value))
            })
        }
        _ => false,
    }
}
