//! Signs that a valid file does not have the keys that the user expects.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::{ReadOptions, RecordFormat};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileWarning {
    /// The last response in the file reports that its range has more keys.
    Partial,
    /// All keys look like base64, which this format does not decode.
    Base64(RecordFormat),
    /// A file with a name such as `.env.production` was detected as Java properties.
    EnvAsProperties,
}

impl FileWarning {
    /// The warning if the file's name suggests another format than the detected one.
    pub(crate) fn of_name(options: &ReadOptions, format: RecordFormat) -> Option<Self> {
        let name = options.name.file_name()?.to_string_lossy().to_lowercase();
        let is_detected_as_properties =
            options.format.is_none() && format == RecordFormat::Properties;
        (is_detected_as_properties && name.starts_with(".env.")).then_some(Self::EnvAsProperties)
    }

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
            Self::EnvAsProperties => format!(
                "{name} is read as Java properties, so quotes and comments stay in the values; for a .env file, use --format env"
            ),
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
