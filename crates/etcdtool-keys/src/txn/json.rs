//! A transaction as a JSON document.

use std::fmt;
use std::marker::PhantomData;

use etcdtool_client::kv::{Compare, Operation, TxnRequest};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserialize, Deserializer, Error, MapAccess, SeqAccess, Visitor};

use super::SyntaxError;

mod convert;
mod input;

use input::{CompareInput, OperationInput};

/// The maximum number of items in a list. A short request needs about ten times its size in memory,
/// so a limit on the bytes is not enough.
const MAX_ITEMS: usize = 1_000_000;

/// A transaction: if all conditions hold, the requests in `success` are executed, otherwise those
/// in `failure`.
///
/// Every list is optional, and so are most fields:
///
/// ```json
/// {
///   "compare": [
///     {"key": "a", "target": "version", "operator": "=", "value": 1},
///     {"key": "a", "target": "create_revision", "operator": "!=", "value": "1"},
///     {"key": "a", "target": "mod_revision", "operator": "<", "value": 10},
///     {"key": "a", "target": "value", "operator": ">", "value": "text"},
///     {"key": "a", "target": "lease", "operator": "=", "value": "1f"}
///   ],
///   "success": [
///     {"put": {"key": "a", "value": "b", "lease": "1f", "prev_kv": true}},
///     {"put": {"key": "a", "ignore_value": true, "lease": "1f"}},
///     {"put": {"key": "a", "value": "b", "ignore_lease": true}},
///     {"get": {
///       "key": "a", "prefix": true, "limit": 10, "revision": 7, "sort_by": "mod_revision", "order": "descend",
///       "serializable": true, "keys_only": true, "count_only": false, "min_mod_revision": 1,
///       "max_mod_revision": 9, "min_create_revision": 1, "max_create_revision": 9
///     }},
///     {"delete": {"key": "a", "range_end": "z", "prev_kv": true}}
///   ],
///   "failure": [
///     {"get": {"key": "a", "from_key": true}},
///     {"delete": {"key_base64": "/w==", "range_end_base64": "//8="}}
///   ]
/// }
/// ```
///
/// Binary data is given in base64, as `key_base64`, `value_base64` or `range_end_base64` instead of
/// `key`, `value` or `range_end`. Versions and revisions are numbers or decimal text; a lease ID is
/// hexadecimal text. A range has one of `prefix`, `from_key` and `range_end`.
#[derive(Debug, Default, serde::Deserialize, schemars::JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Transaction")]
pub struct TxnInput {
    /// Conditions.
    #[serde(deserialize_with = "each::<_, CompareInput, _>")]
    #[schemars(with = "Vec<CompareInput>")]
    compare: Vec<Compare>,
    /// Executed if all conditions hold.
    #[serde(deserialize_with = "each::<_, OperationInput, _>")]
    #[schemars(with = "Vec<OperationInput>")]
    success: Vec<Operation>,
    /// Executed if a condition does not hold.
    #[serde(deserialize_with = "each::<_, OperationInput, _>")]
    #[schemars(with = "Vec<OperationInput>")]
    failure: Vec<Operation>,
}

impl From<TxnInput> for TxnRequest {
    fn from(input: TxnInput) -> Self {
        Self { compares: input.compare, success: input.success, failure: input.failure }
    }
}

/// A `T` that is deserialized as an `I`. Converts while still inside the JSON object, so that
/// errors point to the object's end.
struct Converted<T, I>(T, PhantomData<I>);

struct ConvertedVisitor<T, I>(PhantomData<(T, I)>);

impl<'de, T, I> Deserialize<'de> for Converted<T, I>
where
    I: Deserialize<'de>,
    T: TryFrom<I, Error = String>,
{
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(ConvertedVisitor(PhantomData))
    }
}

impl<'de, T, I> Visitor<'de> for ConvertedVisitor<T, I>
where
    I: Deserialize<'de>,
    T: TryFrom<I, Error = String>,
{
    type Value = Converted<T, I>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
        let input = I::deserialize(MapAccessDeserializer::new(map))?;
        let value = input.try_into().map_err(A::Error::custom)?;
        Ok(Converted(value, PhantomData))
    }
}

struct ListVisitor<T, I>(PhantomData<(T, I)>);

impl<'de, T, I> Visitor<'de> for ListVisitor<T, I>
where
    I: Deserialize<'de>,
    T: TryFrom<I, Error = String>,
{
    type Value = Vec<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a sequence")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Self::Value, A::Error> {
        let mut items = Vec::new();
        while let Some(Converted(item, _)) = list.next_element::<Converted<T, I>>()? {
            if items.len() == MAX_ITEMS {
                return Err(A::Error::custom(format!("the list has more than {MAX_ITEMS} items")));
            }
            items.push(item);
        }
        Ok(items)
    }
}

/// Reads a list of `T`, each as an `I`.
fn each<'de, D, I, T>(deserializer: D) -> Result<Vec<T>, D::Error>
where
    D: Deserializer<'de>,
    I: Deserialize<'de>,
    T: TryFrom<I, Error = String>,
{
    deserializer.deserialize_seq(ListVisitor::<T, I>(PhantomData))
}

/// Reads a [`TxnInput`]. If the fields of an object contradict each other, the error is at its
/// closing brace.
pub fn parse(text: &str) -> Result<TxnRequest, SyntaxError> {
    serde_json::from_str::<TxnInput>(text)
        .map(TxnRequest::from)
        .map_err(|error| locate(text, &error))
}

fn locate(text: &str, error: &serde_json::Error) -> SyntaxError {
    let line = text.split('\n').nth(error.line().saturating_sub(1));
    let line = line.unwrap_or_default().trim_end_matches('\r');
    // Convert the column to characters: serde_json counts bytes, and may point before the first or
    // after the last one.
    let before = error.column().saturating_sub(1);
    let column = line.char_indices().take_while(|(at, _)| *at < before);
    let position = format!(" at line {} column {}", error.line(), error.column());
    let message = error.to_string();
    SyntaxError {
        line: Some(error.line().max(1)),
        column: column.count() + 1,
        message: without_text(message.trim_suffix(&position)),
    }
}

/// Removes the quoted input from a serde message, because it may be a key's value.
fn without_text(message: &str) -> String {
    let parts = message.split_once(" string \"");
    let parts = parts.and_then(|(what, rest)| Some((what, rest.rsplit_once("\", expected ")?.1)));
    match parts {
        Some((what, expected)) => format!("{what} string, expected {expected}"),
        None => message.to_owned(),
    }
}

#[cfg(test)]
mod tests;
