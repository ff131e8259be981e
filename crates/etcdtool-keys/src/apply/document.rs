//! One document of a source, parsed into keys or into a JSON value.

use std::io::BufRead;

use etcdtool_client::base::files::peek;
use etcdtool_client::base::{Refusal, printable};
use etcdtool_client::{Error, Result};

use crate::import::RepeatedKeys;
use crate::records::{
    FileWarning, JsonValue, Part, ReadOptions, Record, RecordError, RecordFormat, Records, is_json,
    open_text,
};

/// Only a text that is shorter than this many bytes is checked for being blank.
const MAX_BLANK: usize = 64 << 10;

/// How each value begins that SOPS has encrypted.
const SOPS_VALUE: &str = "ENC[AES256_GCM,data:";

#[derive(Debug, Default)]
pub struct Document {
    /// The file's path, for messages.
    pub name: String,
    pub(super) records: Vec<Record>,
    /// Sorted by folder. Empty for a flat format, such as .env.
    pub(super) outline: Vec<Part>,
    /// With `--documents json` or `merge`, the key's name and its value, instead of records.
    pub(super) json: Option<(Vec<u8>, JsonValue)>,
    /// Whether it is an export, whose keys have their prefix already. It is not read then.
    pub is_export: bool,
    pub warnings: Vec<FileWarning>,
    pub repeated: RepeatedKeys,
}

impl Document {
    /// Reads the keys of a document, and puts `folder` before their names. Fails at the first
    /// error.
    pub(super) fn read(
        input: impl BufRead + Send,
        name: String,
        folder: &[u8],
        options: ReadOptions,
    ) -> Result<Self> {
        let text = open_unless_failed(input, &name, &options)?;
        let options = ReadOptions { is_overlay: true, ..options };
        let mut records = Records::open(text, &options).map_err(|error| error.explained(&name))?;
        let mut document = Self { name, is_export: records.header().is_some(), ..Self::default() };
        if document.is_export {
            return Ok(document);
        }

        for record in &mut records {
            let mut record = record.map_err(|error| error.explained(&document.name))?;
            if record.lease != 0 {
                let key = printable(&record.key);
                return Err(Error::failed(format!("'{key}' has a lease in {}", document.name))
                    .hint("apply writes only permanent keys: remove the key, or use import"));
            }
            document.repeated.add(&record);
            record.key = [folder, &record.key].concat();
            document.records.push(record);
        }
        document.outline = records.take_outline();
        for part in &mut document.outline {
            part.folder = [folder, &part.folder].concat();
        }
        document.outline.sort_by(|one, other| one.folder.cmp(&other.folder));
        // An empty list removes all items, and the merge judges an empty map.
        document.warnings = records.warnings();
        document.warnings.retain(|warning| !matches!(warning, FileWarning::EmptyContainers(_)));
        Ok(document)
    }

    /// Reads a document as the JSON value of one key.
    pub(super) fn read_json(
        input: &[u8],
        name: String,
        key: &[u8],
        options: &ReadOptions,
    ) -> Result<Self> {
        let text = open_unless_failed(input, &name, options)?;
        let value = JsonValue::read(text, options.format.unwrap_or(RecordFormat::Tree));
        let json =
            value.map_err(|error| error.explained(&name))?.map(|value| (key.to_vec(), value));
        Ok(Self { name, json, ..Self::default() })
    }

    /// Refuses a document that SOPS has not decrypted, whose ciphertext would replace the secrets.
    pub(super) fn encryption_refusal(&self) -> Option<Refusal> {
        // SOPS wraps a .properties file in JSON, whose quotes then become part of the values.
        let is_ciphertext =
            |record: &Record| record.value.trim_prefix(b"\"").starts_with(SOPS_VALUE.as_bytes());
        let is_encrypted = self.records.iter().any(is_ciphertext)
            || self.json.as_ref().is_some_and(|(_, json)| json.has_text(SOPS_VALUE));
        is_encrypted.then(|| {
            Refusal::new(
                format!("{} is still encrypted by SOPS", self.name),
                "decrypt it first, or list it in .etcdignore and pass its secrets with --set-env",
            )
        })
    }

    /// The names of its keys.
    pub(super) fn names(&self) -> impl Iterator<Item = &[u8]> {
        let json = self.json.iter().map(|(name, _)| name.as_slice());
        self.records.iter().map(|record| record.key.as_slice()).chain(json)
    }

    pub(super) fn is_tree(&self) -> bool {
        !self.outline.is_empty()
    }

    /// Whether it has a map or a list whose keys begin with `folder`.
    pub(super) fn has_container(&self, folder: &[u8]) -> bool {
        self.outline.binary_search_by(|part| part.folder.as_slice().cmp(folder)).is_ok()
    }
}

/// Decodes a document, and fails if it is what a failed template or download, or a wrong path in
/// jq, leaves behind. As an overlay, that would silently deploy the values of the base.
fn open_unless_failed<'a>(
    input: impl BufRead + Send + 'a,
    name: &str,
    options: &ReadOptions,
) -> Result<impl BufRead + Send + 'a> {
    let text = open_text(input, options.encoding).map_err(|error| error.explained(name))?;
    let (start, text) =
        peek(text, MAX_BLANK).map_err(|error| RecordError::unreadable(1, error).explained(name))?;
    if start.len() < MAX_BLANK
        && let Some(problem) = blankness(&String::from_utf8_lossy(&start))
    {
        return Err(Error::failed(format!("{name} {problem}")).hint(
            "check the program that wrote it; for a document without keys, write a comment, or {} in JSON",
        ));
    }

    // YAML would accept the text of a failed download, such as `404: Not Found`.
    let has_json_name = name.to_ascii_lowercase().ends_with(".json");
    if has_json_name && options.format.is_none_or(|it| it == RecordFormat::Tree) && !is_json(&start)
    {
        return Err(Error::failed(format!("{name} is not a JSON object or array"))
            .hint("check the program that wrote it; if it is YAML, give it the extension .yaml"));
    }
    Ok(text)
}

/// Describes a text with only white space, or with only a null. Comments and `---` alone are fine,
/// because people write them on purpose.
fn blankness(text: &str) -> Option<&'static str> {
    if text.trim().is_empty() {
        return Some("is empty");
    }
    let without_comments = text.lines().filter_map(|line| line.split('#').next());
    let mut words =
        without_comments.flat_map(str::split_whitespace).filter(|word| *word != "---").peekable();
    words.peek()?;
    words
        .all(|word| ["null", "Null", "NULL", "~", "..."].contains(&word))
        .then_some("contains only null")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn white_space_and_null_are_blank_but_comments_are_not() {
        for text in ["", " \r\n", "null\n...\n", "--- ~", "---\n...\n", "# generated\nnull"] {
            assert!(blankness(text).is_some(), "{text:?}");
        }
        for text in ["{}", "---\n", "# none\n", "---\n# null\n", "a: null", "null: 1", "a=1\n..."] {
            assert_eq!(blankness(text), None, "{text:?}");
        }
    }
}
