//! A key and its value, which most outputs contain.

use std::borrow::Cow;
use std::collections::HashMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::yaml;
use etcdtool_client::kv::Pair;
use etcdtool_client::lease::hex_id;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Serialize, Serializer};

use super::{Cell, Table, human_duration};

/// The YAML of a Kubernetes object; none for other values, and for encrypted objects.
pub fn object_as_yaml(value: &[u8], revision: i64) -> Option<String> {
    let is_likely = value.starts_with(b"{") || kube_objects::is_stored(value);
    let object = is_likely.then(|| kube_objects::decode(value, revision).ok())??;
    yaml::of_json(&object.json).ok()
}

/// A key, its value and its metadata. Key and value are text if they are UTF-8, else base64:
/// exactly one field of each pair is present. With `--keys-only` neither `value` nor `value_base64`
/// is.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KeyValue<'a> {
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "importable")]
    key: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    key_base64: Option<String>,
    /// Revision that created the key.
    create_revision: i64,
    /// Revision of the last write.
    mod_revision: i64,
    /// Number of writes since the key was created.
    version: i64,
    /// ID of the attached lease, in hex.
    lease: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "importable")]
    value: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value_base64: Option<String>,
}

/// Writes a text so that `import` also reads it back from YAML.
fn importable<S: Serializer>(text: &Option<&str>, serializer: S) -> Result<S::Ok, S::Error> {
    yaml::serialize_text(text.unwrap_or_default(), serializer)
}

impl<'a> KeyValue<'a> {
    pub fn new(kv: impl Into<Pair<'a>>, with_value: bool) -> Self {
        let kv = kv.into();
        let (key, key_base64) = text_or_base64(kv.key);
        let (value, value_base64) =
            if with_value { text_or_base64(kv.value) } else { (None, None) };
        Self {
            key,
            key_base64,
            create_revision: kv.create_revision,
            mod_revision: kv.mod_revision,
            version: kv.version,
            lease: lease_id(kv.lease),
            value,
            value_base64,
        }
    }
}

impl<'a> From<&'a PbKeyValue> for KeyValue<'a> {
    fn from(kv: &'a PbKeyValue) -> Self {
        Self::new(kv, true)
    }
}

/// A [`KeyValue`] that does not borrow from a response.
#[derive(Clone, Debug)]
pub struct OwnedKeyValue(pub PbKeyValue);

impl Serialize for OwnedKeyValue {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        KeyValue::from(&self.0).serialize(serializer)
    }
}

impl From<PbKeyValue> for OwnedKeyValue {
    fn from(kv: PbKeyValue) -> Self {
        Self(kv)
    }
}

impl JsonSchema for OwnedKeyValue {
    fn schema_name() -> Cow<'static, str> {
        KeyValue::schema_name()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        KeyValue::json_schema(generator)
    }
}

pub(crate) fn views(kvs: &[PbKeyValue]) -> Vec<KeyValue<'_>> {
    kvs.iter().map(KeyValue::from).collect()
}

/// A key.
#[derive(Clone, Debug)]
pub struct Key<'a>(Cow<'a, [u8]>);

/// A key: text if it is UTF-8, else base64. Exactly one field is present.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Key")]
struct KeyFields<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    key_base64: Option<String>,
}

impl Serialize for Key<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (key, key_base64) = text_or_base64(&self.0);
        KeyFields { key, key_base64 }.serialize(serializer)
    }
}

impl JsonSchema for Key<'_> {
    fn schema_name() -> Cow<'static, str> {
        KeyFields::schema_name()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        KeyFields::json_schema(generator)
    }
}

impl Key<'_> {
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }
}

impl<'a> From<&'a [u8]> for Key<'a> {
    fn from(bytes: &'a [u8]) -> Self {
        Self(bytes.into())
    }
}

impl From<Vec<u8>> for Key<'_> {
    fn from(bytes: Vec<u8>) -> Self {
        Self(bytes.into())
    }
}

impl<'a> From<&'a Vec<u8>> for Key<'a> {
    fn from(bytes: &'a Vec<u8>) -> Self {
        bytes.as_slice().into()
    }
}

pub(crate) fn text_or_base64(bytes: &[u8]) -> (Option<&str>, Option<String>) {
    match std::str::from_utf8(bytes) {
        Ok(text) => (Some(text), None),
        Err(_) => (None, Some(STANDARD.encode(bytes))),
    }
}

pub(crate) fn lease_id(lease: i64) -> Option<String> {
    (lease != 0).then(|| hex_id(lease))
}

/// The remaining time of leases in seconds, as far as it was looked up.
#[derive(Clone, Debug, Default)]
pub struct LeaseTimes(pub HashMap<i64, i64>);

impl LeaseTimes {
    /// The cell for a key's lease: its remaining time, or else its ID. Empty for a key without a
    /// lease.
    pub(crate) fn cell(&self, lease: i64) -> Cell {
        match self.0.get(&lease) {
            Some(seconds @ 0..) => human_duration(*seconds).into(),
            _ => self.remark(lease).unwrap_or_default().into(),
        }
    }

    /// The remark after a key that has a lease.
    pub(crate) fn remark(&self, lease: i64) -> Option<String> {
        let id = lease_id(lease)?;
        Some(match self.0.get(&lease) {
            Some(seconds @ 0..) => format!("expires in {}", human_duration(*seconds)),
            Some(_) => "expired".to_owned(),
            None => format!("lease {id}"),
        })
    }
}

/// How a table shows the values of keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Values {
    Absent,
    /// A terminal cuts long values.
    Cut,
    /// For a value that a command which writes has found, and may not find a second time.
    Whole,
    /// Like `Whole`, for values that the command has overwritten or deleted.
    Previous,
}

/// A table of keys. With `times`, it also shows when the keys expire.
pub(crate) fn table<'a>(
    kvs: impl IntoIterator<Item = impl Into<Pair<'a>>>,
    values: Values,
    times: Option<&LeaseTimes>,
) -> Table {
    let mut header = vec!["KEY"];
    match values {
        Values::Absent => {}
        Values::Cut | Values::Whole => header.push("VALUE"),
        Values::Previous => header.push("WAS"),
    }
    header.extend(["CREATED REV", "REV", "VERSION", "LEASE"]);
    if times.is_some() {
        header.push("TTL");
    }

    let mut table = Table::new(&header);
    for kv in kvs {
        let kv: Pair<'_> = kv.into();
        let mut cells = Vec::with_capacity(header.len());
        cells.push(Cell::key(kv.key));
        match values {
            Values::Absent => {}
            Values::Cut => cells.push(Cell::value(kv.value)),
            Values::Whole | Values::Previous => cells.push(Cell::whole_value(kv.value)),
        }
        cells.extend([kv.create_revision, kv.mod_revision, kv.version].map(Cell::from));
        cells.push(lease_id(kv.lease).unwrap_or_default().into());
        if let Some(times) = times {
            cells.push(times.cell(kv.lease));
        }
        table.row(cells);
    }

    let table = match times {
        Some(_) => table
            .details(["LEASE", "VERSION", "CREATED REV"])
            .expendable(["REV", "TTL"])
            .optional("TTL"),
        None => table.details(["VERSION", "CREATED REV"]).expendable([
            "VERSION",
            "CREATED REV",
            "REV",
            "LEASE",
        ]),
    };
    table
        .optional("LEASE")
        // The commands say on stderr that there are no keys.
        .if_empty("")
}
