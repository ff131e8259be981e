//! Signs that a valid file does not have the keys that the user expects.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::{FirstFew, RecordFormat};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileWarning {
    /// The last response in the file reports that its range has more keys.
    Partial,
    /// All keys look like base64, which this format does not decode.
    Base64(RecordFormat),
    /// The paths of nested maps and lists that are empty, and so give no key.
    EmptyContainers(FirstFew),
    /// The names of a CSV file's columns other than key, value and lease.
    IgnoredColumns(String),
}

impl FileWarning {
    /// The warning for the file with this name.
    pub fn text(&self, name: &str) -> String {
        match self {
            Self::Partial => format!(
                "{name} contains only part of the result (\"more\" is true); run `get` again without --limit"
            ),
            Self::Base64(format) => {
                let remedy = match format {
                    RecordFormat::Tree => "convert it with `jq to_entries`, and use",
                    _ => "use",
                };
                format!(
                    "all keys in {name} look like base64, and are imported as they are; to decode keys and values, {remedy} --format etcdctl-json"
                )
            }
            Self::EmptyContainers(paths) => {
                let problem = match paths.count() {
                    1 => "no key is created for an empty map or list",
                    _ => "no keys are created for empty maps or lists",
                };
                format!("{problem} in {name}: {paths}; write \"\" for a key with an empty value")
            }
            Self::IgnoredColumns(names) => format!(
                "ignoring the other columns of {name}: {names}; a value that contains a comma needs quotes, or everything after the comma is also ignored"
            ),
        }
    }
}

/// Whether the bytes are text in base64. Words such as `host` are valid base64, but not of text.
pub(super) fn is_base64_text(bytes: &[u8]) -> bool {
    let Ok(decoded) = STANDARD.decode(bytes) else {
        return false;
    };
    let is_binary = |c: char| c.is_control() && !matches!(c, '\t' | '\r' | '\n');
    str::from_utf8(&decoded).is_ok_and(|text| !text.contains(is_binary))
}
