//! The parts of a transaction in JSON.

use schemars::JsonSchema;
use serde::Deserialize;

/// A condition.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CompareInput {
    /// The key.
    pub(super) key: Option<String>,
    /// The key in base64, if it is not text.
    pub(super) key_base64: Option<String>,
    /// The compared property.
    pub(super) target: TargetInput,
    /// The operator.
    pub(super) operator: OperatorInput,
    /// The expected value: text, or a number for a version or revision.
    pub(super) value: Option<Scalar>,
    /// The value in base64, if it is not text.
    pub(super) value_base64: Option<String>,
}

/// Text or a number.
#[derive(Deserialize, JsonSchema)]
#[serde(untagged, expecting = "expected text or a 64-bit integer")]
pub(super) enum Scalar {
    Integer(i64),
    Text(String),
}

#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum TargetInput {
    /// The number of writes since the key was created; 0 if it does not exist.
    Version,
    /// The revision that created the key; 0 if it does not exist.
    CreateRevision,
    /// The revision of the last write; 0 if it does not exist.
    ModRevision,
    /// The value.
    Value,
    /// The lease, in hexadecimal; "0" for none.
    Lease,
}

#[derive(Deserialize, JsonSchema)]
pub(super) enum OperatorInput {
    #[serde(rename = "=")]
    Equal,
    #[serde(rename = "!=")]
    NotEqual,
    #[serde(rename = "<")]
    Less,
    #[serde(rename = ">")]
    Greater,
}

/// A request: exactly one of put, get and delete.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("minProperties" = 1, "maxProperties" = 1))]
pub(super) struct OperationInput {
    /// Writes a key.
    pub(super) put: Option<PutInput>,
    /// Reads a key or a range of keys.
    pub(super) get: Option<GetInput>,
    /// Deletes a key or a range of keys.
    pub(super) delete: Option<DeleteInput>,
}

#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub(super) struct PutInput {
    /// The key.
    pub(super) key: Option<String>,
    /// The key in base64, if it is not text.
    pub(super) key_base64: Option<String>,
    /// The value.
    pub(super) value: Option<String>,
    /// The value in base64, if it is not text.
    pub(super) value_base64: Option<String>,
    /// The lease to attach, in hexadecimal.
    pub(super) lease: Option<String>,
    /// Return the previous value.
    pub(super) prev_kv: bool,
    /// Keep the current value.
    pub(super) ignore_value: bool,
    /// Keep the current lease.
    pub(super) ignore_lease: bool,
}

#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub(super) struct GetInput {
    /// The key, or the start of the range.
    pub(super) key: Option<String>,
    /// The key in base64, if it is not text.
    pub(super) key_base64: Option<String>,
    /// Use the key as a prefix.
    pub(super) prefix: bool,
    /// All keys from the key on.
    pub(super) from_key: bool,
    /// All keys from the key up to, not including, this one.
    pub(super) range_end: Option<String>,
    /// The range's end in base64, if it is not text.
    pub(super) range_end_base64: Option<String>,
    /// The maximum number of keys; 0 for all.
    pub(super) limit: i64,
    /// Read the keys as of this revision; 0 for the current one.
    pub(super) revision: i64,
    /// The sort key.
    pub(super) sort_by: SortByInput,
    /// The sort order.
    pub(super) order: Option<OrderInput>,
    /// Accept a response from a member that may lag behind.
    pub(super) serializable: bool,
    /// Return no values.
    pub(super) keys_only: bool,
    /// Return the number of keys only.
    pub(super) count_only: bool,
    /// Only keys last written at this revision or later; 0 for any.
    pub(super) min_mod_revision: i64,
    /// Only keys last written at this revision or before; 0 for any.
    pub(super) max_mod_revision: i64,
    /// Only keys created at this revision or later; 0 for any.
    pub(super) min_create_revision: i64,
    /// Only keys created at this revision or before; 0 for any.
    pub(super) max_create_revision: i64,
}

#[derive(Default, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum SortByInput {
    #[default]
    Key,
    Version,
    CreateRevision,
    ModRevision,
    Value,
}

#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum OrderInput {
    Ascend,
    Descend,
}

#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub(super) struct DeleteInput {
    /// The key, or the start of the range.
    pub(super) key: Option<String>,
    /// The key in base64, if it is not text.
    pub(super) key_base64: Option<String>,
    /// Use the key as a prefix.
    pub(super) prefix: bool,
    /// All keys from the key on.
    pub(super) from_key: bool,
    /// All keys from the key up to, not including, this one.
    pub(super) range_end: Option<String>,
    /// The range's end in base64, if it is not text.
    pub(super) range_end_base64: Option<String>,
    /// Return the deleted keys and values.
    pub(super) prev_kv: bool,
}
