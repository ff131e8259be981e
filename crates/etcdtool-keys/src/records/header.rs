//! The first line of an export.

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::kv::KeyRange;
use serde::ser::SerializeMap as _;
use serde::{Deserialize, Serialize, Serializer};

use super::bytes::{bytes_of_fields, hex, serialize_bytes};
use super::error::json_reason;

const FORMAT: &str = "etcdtool-records";
/// The format in the header of an undo file.
pub(crate) const UNDO_FORMAT: &str = "etcdtool-undo";
/// Increased when an older version would misread a file.
const FORMAT_VERSION: u64 = 1;

/// Where the keys of an export come from.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Header {
    #[serde(with = "hex")]
    pub cluster_id: u64,
    pub revision: i64,
    /// The version of etcd, if known.
    pub server_version: Option<String>,
    pub tool_version: String,
    pub range: Range,
    /// Whether lease IDs are included.
    pub leases: bool,
    /// Whether `--match` or `--grep` has left out keys of the range.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub filtered: bool,
    /// Set if the export has several files.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub part: Option<FilePart>,
}

/// The position of a file in a multi-file export. Each file's keys follow the previous file's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct FilePart {
    /// From 1.
    pub number: u64,
    pub of: u64,
}

/// The exported range: a single key, or all keys up to `end`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "RangeFields")]
pub struct Range {
    pub key: Vec<u8>,
    pub end: Option<Vec<u8>>,
}

impl From<&KeyRange> for Range {
    fn from(range: &KeyRange) -> Self {
        let end = if range.is_single() { None } else { range.end() };
        Self { key: range.key().to_vec(), end: end.map(<[u8]>::to_vec) }
    }
}

impl Serialize for Range {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        serialize_bytes(&mut map, "key", &self.key)?;
        if let Some(end) = &self.end {
            serialize_bytes(&mut map, "range_end", end)?;
        }
        map.end()
    }
}

#[derive(Deserialize)]
struct RangeFields {
    key: Option<String>,
    key_base64: Option<String>,
    range_end: Option<String>,
    range_end_base64: Option<String>,
}

impl TryFrom<RangeFields> for Range {
    type Error = String;

    fn try_from(fields: RangeFields) -> Result<Self, String> {
        let end = match (fields.range_end, fields.range_end_base64) {
            (None, None) => None,
            (text, base64) => Some(bytes_of_fields("range_end", text, base64.as_deref())?),
        };
        let key = bytes_of_fields("key", fields.key, fields.key_base64.as_deref())?;
        Ok(Self { key, end })
    }
}

#[derive(Serialize)]
struct FirstLine<'a> {
    format: &'a str,
    format_version: u64,
    #[serde(flatten)]
    header: &'a Header,
}

#[derive(Deserialize)]
struct Format {
    format: Option<String>,
    format_version: Option<u64>,
}

impl Header {
    pub(super) fn to_line(&self) -> serde_json::Result<Vec<u8>> {
        serde_json::to_vec(&FirstLine {
            format: FORMAT,
            format_version: FORMAT_VERSION,
            header: self,
        })
    }

    /// Parses a header line. Returns `None` if the line is not a header, and an error if its format
    /// is unknown.
    pub(super) fn parse(line: &[u8]) -> Result<Option<Self>, String> {
        let Ok(Format { format: Some(format), format_version: version }) =
            serde_json::from_slice(line)
        else {
            return Ok(None);
        };
        if format == UNDO_FORMAT {
            return Err(
                "this is an undo file, which cannot be compressed or read from a pipe".to_owned()
            );
        }
        if format != FORMAT || version != Some(FORMAT_VERSION) {
            let version = match version {
                Some(version) => version.to_string(),
                None => "none".to_owned(),
            };
            return Err(format!(
                "unsupported format {}, version {version}: expected \"{FORMAT}\", version {FORMAT_VERSION}",
                quote(format.as_bytes())
            ));
        }
        let header = serde_json::from_slice(line);
        header.map(Some).map_err(|error| json_reason(&error))
    }
}
