//! Signs that a valid file does not have the keys that the user expects.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::RecordFormat;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileWarning {
    /// The last response in the file reports that its range has more keys.
    Partial,
    /// All keys look like base64, which this format does not decode.
    Base64(RecordFormat),
}

impl FileWarning {
    /// The warning for the file with this name.
    pub fn text(self, name: &str, prunes: bool) -> String {
        match self {
            Self::Partial => {
                let effect = if prunes { ", and --prune deletes the other keys" } else { "" };
                format!(
                    "{name} has only a part of the result (\"more\" is true){effect}; run `get` again without --limit"
                )
            }
            Self::Base64(format) => {
                let remedy = match format {
                    RecordFormat::Tree => "convert it with `jq to_entries`, and use",
                    _ => "use",
                };
                format!(
                    "all keys in {name} look like base64, and are imported as they are; to decode keys and values, {remedy} --format etcdctl-json"
                )
            }
        }
    }
}

/// Whether the key is text in base64. Words such as `host` are valid base64, but not of text.
pub(super) fn is_base64_text(key: &[u8]) -> bool {
    let Ok(decoded) = STANDARD.decode(key) else {
        return false;
    };
    str::from_utf8(&decoded).is_ok_and(|text| !text.contains(char::is_control))
}
