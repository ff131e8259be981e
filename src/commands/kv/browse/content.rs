//! The lines beside the tree: a value, the content of a directory, or the history of a key.

use etcd_client::proto::{PbKeyValue, PbRangeResponse};
use etcdtool_client::base::yaml;
use etcdtool_client::base::{grouped, printable, without_controls};
use etcdtool_keys::kubernetes::is_object;
use etcdtool_keys::records::syntax::Syntax;
use ratatui::style::{Color, Style};
use ratatui::text::{Line, Span};
use serde_json::Value;

use crate::output::json_text::{Token, indented, tokens};
use crate::output::readable_size;

/// Display limits for a text value and for a binary value, in bytes.
pub(super) const MAX_TEXT: usize = 1 << 20;
const MAX_BINARY: usize = 64 << 10;
/// A prefix with at least this many keys is not reloaded after each change.
pub(super) const MAX_COUNTED: i64 = 1_000;
const BYTES_PER_LINE: usize = 8;
/// The maximum length of a value beside its key, in characters.
const MAX_PREVIEW: usize = 300;
const TAB: &str = "    ";
/// The annotation in which kubectl stores a copy of the object.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

#[derive(Clone, Debug, Default)]
pub(super) struct Content {
    pub summary: String,
    /// The lines to display, with control characters escaped.
    pub lines: Vec<Line<'static>>,
    /// Whether `lines` show the whole stored value, unchanged.
    pub is_whole: bool,
    /// The stored bytes of the value, so that a search also finds text that `lines` do not show.
    pub stored: Vec<u8>,
    /// What `Y` copies; none for binary values.
    pub copied: Option<String>,
    /// The key's last modification revision, or the revision at which the directory was read.
    pub revision: i64,
    /// The lease of the key; 0 for none.
    pub lease: i64,
    /// The number of keys in the directory.
    pub keys: i64,
    /// The values in the history, the newest one first, each with the number of its first line.
    pub versions: Vec<(usize, PbKeyValue)>,
}

impl Content {
    pub(super) fn of_text(summary: String, text: &str) -> Self {
        Self::of_lines(summary, lines(text, |line| line.to_owned().into()))
    }

    pub(super) fn of_lines(summary: String, lines: Vec<Line<'static>>) -> Self {
        Self { summary, lines, ..Self::default() }
    }

    pub(super) fn of_value(kv: &PbKeyValue, shows_secrets: bool) -> Self {
        let (syntax, text) = text_of(kv, shows_secrets);
        let summary = format!(
            "{syntax}, {}, revision {}, version {}",
            readable_size(kv.value.len() as u64),
            kv.mod_revision,
            kv.version
        );
        let content = match &text {
            Some(text) if syntax == Syntax::Json.name() => {
                Self::of_lines(summary, lines(text, json_line))
            }
            Some(text) => Self::of_text(summary, text),
            None => Self::of_lines(summary, hex(&kv.value).into_iter().map(Line::from).collect()),
        };

        let original = std::str::from_utf8(&kv.value).ok();
        let is_whole = text.as_deref() == original
            && original.is_some_and(|stored| {
                stored.len() <= MAX_TEXT && !stored.contains(|c: char| c.is_control() && c != '\n')
            });

        // Copy the stored text, because the displayed text may be reformatted. Kubernetes objects
        // are copied as displayed.
        let copies_original = text.is_some() && !syntax.starts_with("Kubernetes");
        let copied = match original {
            Some(original) if copies_original => Some(original.to_owned()),
            _ => text,
        };

        Self {
            is_whole,
            stored: kv.value.clone(),
            copied,
            revision: kv.mod_revision,
            lease: kv.lease,
            ..content
        }
    }

    pub(super) fn of_directory(name: &[u8], keys: &PbRangeResponse) -> Self {
        let part = |key: &[u8]| printable(key.get(name.len()..).unwrap_or_default()).into_owned();
        let mut lines: Vec<_> = keys.kvs.iter().map(|kv| Line::from(part(&kv.key))).collect();
        if keys.more {
            lines.push("…".into());
        }
        let revision = keys.header.map_or(0, |header| header.revision);
        let count = u64::try_from(keys.count).unwrap_or_default();
        let mut summary = format!("{} with this prefix", number_of_keys(count));
        if keys.count >= MAX_COUNTED {
            summary += &format!(" at revision {revision}");
        }
        Self { keys: keys.count, revision, ..Self::of_lines(summary, lines) }
    }
}

/// "1 key", "1,200 keys".
pub(super) fn number_of_keys(count: u64) -> String {
    let noun = if count == 1 { "key" } else { "keys" };
    format!("{} {noun}", grouped(count))
}

/// The lines of a text, which is shortened to a size that a terminal can show.
pub(super) fn lines(text: &str, styled: fn(&str) -> Line<'static>) -> Vec<Line<'static>> {
    let (shown, rest) = text.split_at(text.floor_char_boundary(MAX_TEXT));
    let shown = without_controls(shown.as_bytes());
    let mut lines: Vec<_> = shown.lines().map(|line| styled(&line.replace('\t', TAB))).collect();
    if !rest.is_empty() {
        lines.push(format!("… and {} more", readable_size(rest.len() as u64)).into());
    }
    lines
}

fn json_line(line: &str) -> Line<'static> {
    let spans = tokens(line).map(|(token, text)| {
        let color = match token {
            Token::Name => Color::Blue,
            Token::String => Color::Green,
            Token::Literal => Color::Magenta,
            Token::Punctuation | Token::Space => Color::Reset,
        };
        Span::styled(text.to_owned(), Style::new().fg(color))
    });
    spans.collect()
}

/// A one-line preview of a value. A Kubernetes object shows only its kind and size, because it may
/// be a secret.
pub(super) fn preview(kv: &PbKeyValue) -> String {
    let size = readable_size(kv.value.len() as u64);
    if is_object(&kv.value) {
        let object = object_of(kv);
        let kind = object.as_ref().and_then(|it| it.get("kind")?.as_str());
        return format!("{}, {size}", printable(kind.unwrap_or("Kubernetes object").as_bytes()));
    }
    let Some(text) = as_text(&kv.value) else {
        return format!("binary, {size}");
    };
    let start: String = text.chars().take(MAX_PREVIEW).collect();
    let line = start.split_whitespace().collect::<Vec<_>>().join(" ");
    without_controls(line.as_bytes()).into_owned()
}

fn as_text(value: &[u8]) -> Option<&str> {
    std::str::from_utf8(value).ok().filter(|text| !text.contains('\0'))
}

/// The kind of the value, and its text unless it is binary.
fn text_of(kv: &PbKeyValue, shows_secrets: bool) -> (&'static str, Option<String>) {
    if let Some(mut object) = object_of(kv) {
        let is_hidden = !shows_secrets && hide_secret(&mut object);
        if let Some(Value::Object(metadata)) = object.get_mut("metadata") {
            // Hide managedFields, because it can be longer than the rest of the object.
            metadata.remove("managedFields");
        }
        let kind = if is_hidden { "Kubernetes secret (x to show)" } else { "Kubernetes object" };
        return (kind, yaml::of_json(&object).ok());
    }
    let Some(text) = as_text(&kv.value) else {
        return ("binary", None);
    };
    match Syntax::of(text) {
        Some(Syntax::Json) if !text.trim_end().contains('\n') => {
            ("JSON", indented(text).or(Some(text.to_owned())))
        }
        // Any line with a colon parses as YAML, so name the syntax only for text with several
        // lines.
        Some(syntax) if text.trim_end().contains('\n') => (syntax.name(), Some(text.to_owned())),
        _ => ("text", Some(text.to_owned())),
    }
}

/// Hides the values of a secret. Returns whether it is one.
fn hide_secret(object: &mut Value) -> bool {
    if object.get("kind").is_none_or(|kind| kind != "Secret") {
        return false;
    }
    if let Some(Value::Object(annotations)) = object.pointer_mut("/metadata/annotations") {
        annotations.remove(LAST_APPLIED);
    }
    for field in ["data", "stringData"] {
        if let Some(Value::Object(values)) = object.get_mut(field) {
            values.values_mut().for_each(|value| *value = "hidden".into());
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
    if !is_likely {
        return None;
    }
    let object = kube_objects::decode(&kv.value, kv.mod_revision).ok()?;
    Some(object.json)
}

/// A hex dump of 38 columns, which fits beside the matches of a filter on a terminal with 80
/// columns.
fn hex(bytes: &[u8]) -> Vec<String> {
    let shown = bytes.get(..MAX_BINARY).unwrap_or(bytes);
    let mut lines = Vec::new();
    for (number, chunk) in shown.chunks(BYTES_PER_LINE).enumerate() {
        let digits: String = chunk.iter().map(|byte| format!("{byte:02x} ")).collect();
        let text: String = chunk
            .iter()
            .map(|&byte| if matches!(byte, b' '..=b'~') { char::from(byte) } else { '.' })
            .collect();
        lines.push(format!("{:04x}  {digits:24}{text}", number * BYTES_PER_LINE));
    }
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
        let kv = PbKeyValue { value, ..PbKeyValue::default() };
        let lines = Content::of_value(&kv, false).lines;
        lines.iter().map(Line::to_string).collect()
    }

    #[test]
    fn values_are_shown_by_their_kind() {
        assert_eq!(lines(b"a\tb\x1b[2J\nc"), ["a    b\\x1b[2J", "c"]);
        let json = br#"{"b":1.10,"a":[]}"#;
        assert_eq!(lines(json), ["{", "  \"b\": 1.10,", "  \"a\": []", "}"]);
        assert_eq!(
            lines(b"\x00\xffkey \x1b[3"),
            ["0000  00 ff 6b 65 79 20 1b 5b ..key .[", "0008  33                      3"]
        );
        assert_eq!(lines(&vec![0; 70_000]).len(), MAX_BINARY / 8 + 1);
        assert_eq!(lines("é".repeat(MAX_TEXT).as_bytes()).len(), 2);
    }

    #[test]
    fn values_of_secrets_are_hidden() {
        let secret = br#"{"apiVersion":"v1","kind":"Secret","data":{"a":"cHc="}}"#;
        let shown = lines(secret).join("\n");
        assert!(shown.contains("a: hidden") && !shown.contains("cHc"), "{shown}");
        // The history asks for this.
        let kv = |value: &[u8]| PbKeyValue { value: value.to_vec(), ..PbKeyValue::default() };
        assert!(is_secret(&kv(secret)));
        assert!(!is_secret(&kv(br#"{"apiVersion":"v1","kind":"ConfigMap"}"#)));
    }
}
