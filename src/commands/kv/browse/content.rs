//! The lines beside the tree: a value, the content of a directory, or the history of a key.

use std::fmt::Write as _;

use etcd_client::proto::{PbKeyValue, PbRangeResponse};
use serde_json::Value;
use struson::reader::{JsonReader, JsonStreamReader};
use struson::writer::{JsonStreamWriter, JsonWriter, WriterSettings};

use crate::base::{counted, printable, without_controls};
use crate::client::lease::hex_id;
use crate::keys::syntax::Syntax;
use crate::output::readable_size;

/// The maximum size of a text, and that of a binary value, in bytes.
pub(super) const MAX_TEXT: usize = 1 << 20;
const MAX_BINARY: usize = 64 << 10;
const BYTES_PER_LINE: usize = 8;
const TAB: &str = "    ";
/// The copy of an object that kubectl stores in it.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Content {
    pub summary: String,
    /// Without control characters.
    pub lines: Vec<String>,
    /// Whether lines with `+` and `-` are changes.
    pub is_diff: bool,
    /// What `Y` copies; none for binary values.
    pub copied: Option<String>,
    /// The revision of the last write of the key.
    pub revision: i64,
    /// The number of keys in the directory.
    pub keys: i64,
}

impl Content {
    /// The text is shortened to a size that a terminal can show.
    pub(super) fn of_text(summary: String, text: &str) -> Self {
        let mut ends = (0..=text.len().min(MAX_TEXT)).rev();
        let end = ends.find(|end| text.is_char_boundary(*end));
        let (shown, rest) = text.split_at(end.unwrap_or_default());
        let shown = without_controls(shown.as_bytes());
        let mut lines: Vec<_> = shown.lines().map(|line| line.replace('\t', TAB)).collect();
        if !rest.is_empty() {
            lines.push(format!("… and {} more", readable_size(rest.len() as u64)));
        }
        Self {
            summary,
            lines,
            ..Self::default()
        }
    }

    pub(super) fn of_value(kv: &PbKeyValue, shows_secrets: bool) -> Self {
        let (syntax, text) = text_of(kv, shows_secrets);
        let mut summary = format!(
            "{syntax}, {}, revision {}, version {}",
            readable_size(kv.value.len() as u64),
            kv.mod_revision,
            kv.version
        );
        if kv.lease != 0 {
            let _ = write!(summary, ", lease {}", hex_id(kv.lease));
        }
        let content = match &text {
            Some(text) => Self::of_text(summary, text),
            None => Self {
                summary,
                lines: hex(&kv.value),
                ..Self::default()
            },
        };
        // The original of a text that is shown with other line breaks.
        let is_original = text.is_some() && !syntax.starts_with("Kubernetes");
        let original = std::str::from_utf8(&kv.value).ok();
        Self {
            copied: original.filter(|_| is_original).map(str::to_owned).or(text),
            revision: kv.mod_revision,
            ..content
        }
    }

    pub(super) fn of_directory(name: &[u8], keys: &PbRangeResponse) -> Self {
        let part = |key: &[u8]| printable(key.get(name.len()..).unwrap_or_default()).into_owned();
        let mut lines: Vec<_> = keys.kvs.iter().map(|kv| part(&kv.key)).collect();
        if keys.more {
            lines.push("…".to_owned());
        }
        Self {
            summary: counted(keys.count, "key", "keys"),
            lines,
            keys: keys.count,
            ..Self::default()
        }
    }
}

/// The kind of the value, and its text unless it is binary.
fn text_of(kv: &PbKeyValue, shows_secrets: bool) -> (&'static str, Option<String>) {
    if let Some(mut object) = object_of(kv) {
        let is_hidden = !shows_secrets && hide_secret(&mut object);
        if let Some(Value::Object(metadata)) = object.get_mut("metadata") {
            // It can be longer than the rest.
            metadata.remove("managedFields");
        }
        let kind = if is_hidden {
            "Kubernetes secret (x shows it)"
        } else {
            "Kubernetes object"
        };
        return (kind, Some(kube_objects::to_yaml(&object)));
    }
    let text = std::str::from_utf8(&kv.value).ok();
    let Some(text) = text.filter(|text| !text.contains('\0')) else {
        return ("binary", None);
    };
    match Syntax::of(text) {
        Some(Syntax::Json) if !text.trim_end().contains('\n') => ("JSON", Some(indented(text))),
        // Each line with a colon is YAML.
        Some(syntax) if text.trim_end().contains('\n') => (syntax.name(), Some(text.to_owned())),
        _ => ("text", Some(text.to_owned())),
    }
}

/// JSON with a line for each field; the order and the numbers stay.
fn indented(text: &str) -> String {
    let mut out = Vec::new();
    let settings = WriterSettings {
        pretty_print: true,
        ..WriterSettings::default()
    };
    let mut writer = JsonStreamWriter::new_custom(&mut out, settings);
    let copied = JsonStreamReader::new(text.as_bytes()).transfer_to(&mut writer);
    let is_written = copied.is_ok() && writer.finish_document().is_ok();
    let indented = String::from_utf8(out).ok().filter(|_| is_written);
    indented.unwrap_or_else(|| text.to_owned())
}

/// Hides the values of a secret. Returns whether it is one.
fn hide_secret(object: &mut Value) -> bool {
    if object.get("kind").is_none_or(|kind| kind != "Secret") {
        return false;
    }
    let annotations = "/metadata/annotations";
    if let Some(Value::Object(annotations)) = object.pointer_mut(annotations) {
        annotations.remove(LAST_APPLIED);
    }
    for field in ["data", "stringData"] {
        if let Some(Value::Object(values)) = object.get_mut(field) {
            values
                .values_mut()
                .for_each(|value| *value = "hidden".into());
        }
    }
    true
}

pub(super) fn is_secret(kv: &PbKeyValue) -> bool {
    object_of(kv).is_some_and(|object| object.get("kind").is_some_and(|kind| kind == "Secret"))
}

/// The value as a Kubernetes object, if it is one.
fn object_of(kv: &PbKeyValue) -> Option<Value> {
    let is_likely = kv.value.starts_with(b"{") || kube_objects::is_stored(&kv.value);
    let object = is_likely.then(|| kube_objects::decode(&kv.value, kv.mod_revision).ok())??;
    Some(object.json)
}

fn hex(bytes: &[u8]) -> Vec<String> {
    let shown = bytes.get(..MAX_BINARY).unwrap_or(bytes);
    let lines = shown.chunks(BYTES_PER_LINE).enumerate();
    let mut lines: Vec<_> = lines
        .map(|(number, bytes)| {
            let digits: String = bytes.iter().map(|byte| format!("{byte:02x} ")).collect();
            let is_shown = |byte: &u8| matches!(byte, b' '..=b'~');
            let text = bytes.iter().map(|byte| {
                if is_shown(byte) {
                    char::from(*byte)
                } else {
                    '.'
                }
            });
            let text: String = text.collect();
            format!("{:06x}  {digits:24} {text}", number * BYTES_PER_LINE)
        })
        .collect();
    let rest = bytes.len() - shown.len();
    if rest > 0 {
        lines.push(format!("… and {} more", readable_size(rest as u64)));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(value: &[u8]) -> Vec<String> {
        let value = value.to_vec();
        let kv = PbKeyValue {
            value,
            ..PbKeyValue::default()
        };
        Content::of_value(&kv, false).lines
    }

    #[test]
    fn values_are_shown_by_their_kind() {
        assert_eq!(lines(b"a\tb\x1b[2J\nc"), ["a    b\\x1b[2J", "c"]);
        let json = br#"{"b":1.10,"a":[]}"#;
        assert_eq!(lines(json), ["{", "  \"b\": 1.10,", "  \"a\": []", "}"]);
        assert_eq!(
            lines(b"\x00\xffkey \x1b[3"),
            [
                "000000  00 ff 6b 65 79 20 1b 5b  ..key .[",
                "000008  33                       3"
            ]
        );
        assert_eq!(lines(&vec![0; 70_000]).len(), MAX_BINARY / 8 + 1);
        assert_eq!(lines("é".repeat(MAX_TEXT).as_bytes()).len(), 2);
    }

    #[test]
    fn values_of_secrets_are_hidden() {
        let secret = br#"{"apiVersion":"v1","kind":"Secret","data":{"a":"cHc="}}"#;
        let shown = lines(secret).join("\n");
        assert!(
            shown.contains("a: hidden") && !shown.contains("cHc"),
            "{shown}"
        );
        // The history asks for this.
        let kv = |value: &[u8]| PbKeyValue {
            value: value.to_vec(),
            ..PbKeyValue::default()
        };
        assert!(is_secret(&kv(secret)));
        assert!(!is_secret(&kv(
            br#"{"apiVersion":"v1","kind":"ConfigMap"}"#
        )));
    }
}
