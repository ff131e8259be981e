//! Signs that a valid file does not have the keys that the user expects.

use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::format::{COMPRESSIONS, extension};
use super::{FirstFew, ReadOptions, RecordFormat};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileWarning {
    /// The last response in the file reports that its range has more keys.
    Partial,
    /// All keys look like base64, which this format does not decode.
    Base64(RecordFormat),
    /// A file with a name such as `.env.production` was detected as Java properties.
    EnvAsProperties,
    /// A file with such a name was detected as TOML.
    EnvAsToml,
    /// The paths of nested maps and lists that are empty, and so give no key.
    EmptyContainers(FirstFew),
    /// The lines of a .env file whose value is empty because a word such as `#fff` is a comment.
    ValuesAsComments(FirstFew),
    /// The names of a CSV file's columns other than key, value and lease.
    IgnoredColumns(String),
}

impl FileWarning {
    /// The warning if the file's name suggests another format than the detected one.
    pub(super) fn of_name(options: &ReadOptions, format: RecordFormat) -> Option<Self> {
        if options.format.is_some() || !suggests_env(&options.name) {
            return None;
        }
        match format {
            RecordFormat::Properties => Some(Self::EnvAsProperties),
            RecordFormat::Toml => Some(Self::EnvAsToml),
            _ => None,
        }
    }

    /// The warning for the file with this name.
    pub fn text(&self, name: &str, prunes: bool) -> String {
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
            Self::EnvAsToml => format!(
                "{name} is read as TOML, so lists and names with dots become nested keys; for a .env file, use --format env"
            ),
            Self::EmptyContainers(paths) => {
                let problem = match paths.count() {
                    1 => "an empty map or list gives no key",
                    _ => "empty maps or lists give no keys",
                };
                format!("{problem} in {name}: {paths}; write \"\" for a key with an empty value")
            }
            Self::IgnoredColumns(names) => format!(
                "ignoring the other columns of {name}: {names}; a value with a comma needs quotes, or its rest is ignored, too"
            ),
            Self::ValuesAsComments(lines) => {
                let place = match lines.count() {
                    1 => "value on line",
                    _ => "values on lines",
                };
                format!(
                    "{name} has a comment instead of the {place} {lines}, which gives an empty value; put quotes around a value that begins with #"
                )
            }
        }
    }
}

/// Whether the name has `.env` as a whole word, as in `.env-local` or `app.env.local`, and no
/// extension that names the other format.
fn suggests_env(path: &Path) -> bool {
    if matches!(extension(path, COMPRESSIONS).as_deref(), Some("properties" | "toml")) {
        return false;
    }
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    name.split(".env").skip(1).any(|rest| !rest.starts_with(char::is_alphanumeric))
}

/// Whether the key is text in base64. Words such as `host` are valid base64, but not of text.
pub(super) fn is_base64_text(key: &[u8]) -> bool {
    let Ok(decoded) = STANDARD.decode(key) else {
        return false;
    };
    str::from_utf8(&decoded).is_ok_and(|text| !text.contains(char::is_control))
}
