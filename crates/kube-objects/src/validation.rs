//! Checks an object against the table of types, as the API server does when it reads the object.
//! This matters because the server accepts JSON for every kind, and people write JSON by hand.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use crate::Error;
use crate::syntax::{decimals_of_time, is_quantity, is_version};
use crate::types::{TYPES, ValueType};

pub(crate) const INVALID_QUANTITY: Error = Error::Damaged("a quantity is invalid");
const INVALID_TIME: Error = Error::Damaged("a time is invalid");
const OTHER_TYPE: Error = Error::Damaged("a field has the wrong type");

/// The kinds of `types/json-only.txt`, with their messages.
const JSON_ONLY: &[(&str, &str)] = &[
    ("apiextensions.k8s.io/v1/CustomResourceDefinition", "ext.Definition"),
    ("apiextensions.k8s.io/v1beta1/CustomResourceDefinition", "ext.Definition"),
    ("apiregistration.k8s.io/v1/APIService", "ext.APIService"),
    ("apiregistration.k8s.io/v1beta1/APIService", "ext.APIService"),
];

/// The annotations that the API server converts to integer fields when it reads an object of this
/// kind.
const INTEGER_ANNOTATIONS: &[(&str, &str)] = &[
    ("apps/v1/DaemonSet", "deprecated.daemonset.template.generation"),
    ("apps/v1/Deployment", "deprecated.deployment.rollback.to"),
];

/// Checks that the API server can read a built-in object: the types of its fields, and the syntax
/// of quantities and times. Like the API server, it ignores unknown fields.
pub fn validate(object: &Value) -> Result<(), Error> {
    let text = |name| object.get(name).and_then(Value::as_str).unwrap_or_default();
    let kind = format!("{}/{}", text("apiVersion"), text("kind"));
    let of_kind = |table: &[(&str, &'static str)]| Some(table.iter().find(|it| it.0 == kind)?.1);
    let Some(message) = TYPES.message_of(&kind).or_else(|| of_kind(JSON_ONLY)) else {
        return Err(Error::UnknownKind(kind));
    };
    check(object, &ValueType::Message(message))?;
    let annotation = of_kind(INTEGER_ANNOTATIONS)
        .and_then(|name| object.pointer("/metadata/annotations")?.get(name)?.as_str());
    require(
        annotation.is_none_or(|it| it.parse::<i64>().is_ok()),
        Error::Damaged("an API server annotation is not a number"),
    )
}

/// Whether `[GROUP/]VERSION/KIND`, as in [`Error::UnknownKind`], is a built-in kind in a version
/// that Kubernetes could have.
#[must_use]
pub fn is_built_in_kind(name: &str) -> bool {
    /// Splits `[GROUP/]VERSION/KIND` into `((group, kind), version)`.
    fn split(name: &str) -> ((Option<&str>, Option<&str>), &str) {
        let mut parts = name.rsplitn(3, '/');
        let kind = parts.next();
        let version = parts.next().unwrap_or_default();
        ((parts.next(), kind), version)
    }
    let (kind, version) = split(name);
    let mut known = TYPES.kinds().chain(JSON_ONLY.iter().map(|it| it.0));
    is_version(version) && known.any(|it| split(it).0 == kind)
}

pub(crate) fn check(value: &Value, expected: &ValueType) -> Result<(), Error> {
    match (expected, value) {
        (_, Value::Null)
        | (ValueType::Json, _)
        | (ValueType::Boolean, Value::Bool(_))
        | (ValueType::Float | ValueType::Quantity, Value::Number(_))
        | (ValueType::Text | ValueType::Duration | ValueType::IntOrString, Value::String(_)) => {
            Ok(())
        }
        (ValueType::Integer | ValueType::IntOrString, _) => require(value.is_i64(), OTHER_TYPE),
        (ValueType::Quantity, Value::String(text)) => {
            require(is_quantity(text.trim()), INVALID_QUANTITY)
        }
        (ValueType::Time, Value::String(text)) => {
            require(decimals_of_time(text).is_some(), INVALID_TIME)
        }
        (ValueType::MicroTime, Value::String(text)) => {
            require(decimals_of_time(text) == Some(6), INVALID_TIME)
        }
        (ValueType::Bytes, Value::String(text)) => require(is_base64(text), OTHER_TYPE),
        (ValueType::List(item) | ValueType::WrappedList(item), Value::Array(items)) => {
            items.iter().try_for_each(|it| check(it, item))
        }
        (ValueType::Map(item), Value::Object(items)) => {
            items.values().try_for_each(|it| check(it, item))
        }
        (ValueType::Message(name), Value::Object(fields)) => {
            TYPES.fields(name).iter().try_for_each(|field| {
                let found = field.is_inline.then_some(value).or(fields.get(field.name));
                found.map_or(Ok(()), |it| check(it, &field.value))
            })
        }
        _ => Err(OTHER_TYPE),
    }
}

fn is_base64(text: &str) -> bool {
    let digits = text.replace(['\r', '\n'], "");
    STANDARD.decode(digits).is_ok()
}

fn require(is_valid: bool, error: Error) -> Result<(), Error> {
    is_valid.then_some(()).ok_or(error)
}
