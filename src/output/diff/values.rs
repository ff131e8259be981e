//! The values of a key that differs: the changed lines of text, or the sizes of binary values.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::time::Duration;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::lease::hex_id;
use etcdtool_keys::diff::KeyDifference;
use serde::Serialize;
use serde_json::value::RawValue;
use similar::{ChangeTag, TextDiff};

use crate::output::key_value::object_as_yaml;
use crate::output::{Text, Tone, readable_size};

const INDENT: &[u8] = b"    ";
/// The number of equal lines around a change.
const CONTEXT: usize = 3;
/// The time limit for the diff algorithm. After it, the diff is still correct but may not be
/// minimal.
const TIMEOUT: Duration = Duration::from_millis(200);

/// Writes the lines of a text, or the size of a binary value.
pub(crate) fn write_value(value: &[u8], out: &mut Text<'_>) -> io::Result<()> {
    let Ok(text) = std::str::from_utf8(value) else {
        out.write_all(INDENT)?;
        return writeln!(out, "binary value: {}", readable_size(value.len() as u64));
    };
    text.lines().try_for_each(|line| {
        out.write_all(INDENT)?;
        writeln!(out, "{line}")
    })
}

/// Writes how the values differ.
pub(crate) fn write_values(difference: &KeyDifference, out: &mut Text<'_>) -> io::Result<()> {
    let KeyDifference { old, new } = difference;
    if let (Some(old), Some(new)) = (old, new)
        && old.value == new.value
    {
        return write_metadata(old, new, out);
    }
    let value = |kv: &Option<PbKeyValue>| {
        let Some(kv) = kv else {
            return Vec::new();
        };
        // Do not convert JSON to YAML, because `write_lines` indents it.
        let is_json = kv.value.starts_with(b"{");
        if !is_json && let Some(yaml) = object_as_yaml(&kv.value, kv.mod_revision) {
            return yaml.into_bytes();
        }
        kv.value.clone()
    };
    match (String::from_utf8(value(old)), String::from_utf8(value(new))) {
        (Ok(old), Ok(new)) => write_lines(&old, &new, out),
        _ => {
            let size = |kv: &Option<PbKeyValue>| match kv {
                Some(kv) => readable_size(kv.value.len() as u64),
                None => "none".to_owned(),
            };
            out.write_all(INDENT)?;
            writeln!(out, "binary value: {} -> {}", size(old), size(new))
        }
    }
}

/// Writes the metadata that differs between equal values, as can happen between members of one
/// cluster.
fn write_metadata(old: &PbKeyValue, new: &PbKeyValue, out: &mut Text<'_>) -> io::Result<()> {
    let fields = |kv: &PbKeyValue| {
        [
            ("create revision", kv.create_revision.to_string()),
            ("mod revision", kv.mod_revision.to_string()),
            ("version", kv.version.to_string()),
            ("lease", hex_id(kv.lease)),
        ]
    };
    // A key that has not been written yet has no revisions or version, so compare only its lease.
    let unknown = if new.mod_revision == 0 { 3 } else { 0 };
    let fields = fields(old).into_iter().zip(fields(new)).skip(unknown);
    for ((name, old), (_, new)) in fields.filter(|(old, new)| old != new) {
        out.write_all(INDENT)?;
        writeln!(out, "{name}: {old} -> {new}")?;
    }
    Ok(())
}

fn write_lines(old: &str, new: &str, out: &mut Text<'_>) -> io::Result<()> {
    let indented = indented(old, new);
    let (old, new) = match &indented {
        Some((old, new)) => (old.as_str(), new.as_str()),
        None => (old, new),
    };
    let has_other_end = old.ends_with('\n') != new.ends_with('\n');
    let is_change = !old.is_empty() && !new.is_empty();
    let diff = TextDiff::configure().timeout(TIMEOUT).diff_lines(old, new);
    let mut unified = diff.unified_diff();
    for hunk in unified.context_radius(CONTEXT).iter_hunks() {
        // The header is needed only if lines are left out before the hunk.
        if hunk.ops().first().is_some_and(|op| op.old_range().start > 0) {
            out.write_all(INDENT)?;
            writeln!(out, "{}", hunk.header())?;
        }
        for change in hunk.iter_changes() {
            let (sign, tone) = match change.tag() {
                ChangeTag::Insert => ("+", Tone::Good),
                ChangeTag::Delete => ("-", Tone::Bad),
                ChangeTag::Equal => (" ", Tone::Plain),
            };
            let line = change.value();
            out.write_all(INDENT)?;
            out.in_tone(tone, |out| {
                write!(out, "{sign}{}", line.strip_suffix('\n').unwrap_or(line))
            })?;
            out.write_all(b"\n")?;
            if is_change && has_other_end && !line.ends_with('\n') {
                out.write_all(INDENT)?;
                out.write_all(b"\\ No newline at end of value\n")?;
            }
        }
    }
    Ok(())
}

/// Pretty-prints two JSON objects or arrays, so that the diff shows only changed fields. Returns
/// `None` for other text, and if only the formatting differs.
fn indented(old: &str, new: &str) -> Option<(String, String)> {
    let indent = |text: &str| {
        let json = Json::parse(serde_json::from_str(text).ok()?, 0)?;
        let has_fields = matches!(json, Json::Object(_) | Json::Array(_));
        has_fields.then(|| serde_json::to_string_pretty(&json).ok())?
    };
    let old = indent(old)?;
    let new = indent(new)?;
    (old != new).then_some((old, new))
}

/// JSON with sorted fields. Numbers stay as written: `serde_json::Value` would round long ones.
#[derive(Serialize)]
#[serde(untagged)]
enum Json<'a> {
    Object(BTreeMap<String, Json<'a>>),
    Array(Vec<Json<'a>>),
    Text(String),
    Literal(&'a RawValue),
}

impl<'a> Json<'a> {
    /// Parses raw JSON. Returns `None` if it is nested too deeply.
    fn parse(raw: &'a RawValue, depth: usize) -> Option<Self> {
        const MAX_DEPTH: usize = 128;
        let text = raw.get();
        let nested = |raw| Self::parse(raw, depth + 1);
        Some(match text.as_bytes().first()? {
            _ if depth > MAX_DEPTH => return None,
            b'{' => {
                let fields: BTreeMap<String, &RawValue> = serde_json::from_str(text).ok()?;
                let fields = fields.into_iter().map(|(name, raw)| Some((name, nested(raw)?)));
                Self::Object(fields.collect::<Option<_>>()?)
            }
            b'[' => {
                let items: Vec<&RawValue> = serde_json::from_str(text).ok()?;
                Self::Array(items.into_iter().map(nested).collect::<Option<_>>()?)
            }
            b'"' => Self::Text(serde_json::from_str(text).ok()?),
            _ => Self::Literal(raw),
        })
    }
}
