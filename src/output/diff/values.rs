//! The values of a key that differs: the changed lines of text, or the sizes of binary values.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::time::{Duration, Instant};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::printable::is_binary;
use etcdtool_client::lease::hex_id;
use etcdtool_keys::diff::KeyDifference;
use serde::Serialize;
use serde_json::value::RawValue;
use similar::udiff::UnifiedHunkHeader;
use similar::{Algorithm, ChangeTag, DiffableStr, capture_diff_slices_deadline, group_diff_ops};

use crate::output::key_value::object_as_yaml;
use crate::output::{Text, Tone, entry, literal, readable_size};

pub(super) const INDENT: &str = "    ";
/// The number of equal lines around a change.
const CONTEXT: usize = 3;
/// The time limit for the diff algorithm. After it, the diff is still correct but may not be
/// minimal.
const TIMEOUT: Duration = Duration::from_millis(200);

/// Writes the lines of a text, or a summary of a binary value.
pub(crate) fn write_value(value: &[u8], out: &mut Text<'_>) -> io::Result<()> {
    if is_binary(value) {
        return writeln!(out, "{INDENT}{}", literal::summary(value));
    }
    entry::write_text(out, INDENT, &String::from_utf8_lossy(value))
}

/// Writes how the values differ.
pub(crate) fn write_values(difference: &KeyDifference, out: &mut Text<'_>) -> io::Result<()> {
    let KeyDifference { old, new } = difference;
    if let (Some(old), Some(new)) = (old, new)
        && old.value == new.value
    {
        return write_metadata(old, new, out);
    }

    let old_value = old.as_ref().map(comparable).unwrap_or_default();
    let new_value = new.as_ref().map(comparable).unwrap_or_default();
    let texts = str::from_utf8(&old_value).ok().zip(str::from_utf8(&new_value).ok());
    if let Some((old, new)) = texts.and_then(|(old, new)| indented(old, new)) {
        return write_lines(&old, &new, out);
    }

    let is_short = fits_one_line(&old_value) && fits_one_line(&new_value);
    if out.audience().is_person() && (is_short || texts.is_none()) {
        if let Some(old) = old {
            write_line(ChangeTag::Delete, &literal::summary(&old.value), out)?;
        }
        if let Some(new) = new {
            write_line(ChangeTag::Insert, &literal::summary(&new.value), out)?;
        }
        return Ok(());
    }

    if let Some((old, new)) = texts {
        if out.audience().is_person() && (is_binary(&old_value) || is_binary(&new_value)) {
            write_sizes(difference, out)?;
        }
        return write_lines(old, new, out);
    }
    write_sizes(difference, out)
}

/// Whether [`literal::summary`] shows the whole value as well as separate lines would.
fn fits_one_line(value: &[u8]) -> bool {
    entry::is_one_line(value) || (is_binary(value) && value.len() <= literal::MAX_SHOWN_BINARY)
}

fn write_sizes(KeyDifference { old, new }: &KeyDifference, out: &mut Text<'_>) -> io::Result<()> {
    let size = |kv: &Option<PbKeyValue>| match kv {
        Some(kv) => readable_size(kv.value.len() as u64),
        None => "none".to_owned(),
    };
    writeln!(out, "{INDENT}binary value: {} -> {}", size(old), size(new))
}

/// The value, or the YAML of a Kubernetes object in protobuf. JSON stays, because it is indented.
fn comparable(kv: &PbKeyValue) -> Vec<u8> {
    if !kv.value.starts_with(b"{")
        && let Some(yaml) = object_as_yaml(&kv.value, kv.mod_revision)
    {
        return yaml.into_bytes();
    }
    kv.value.clone()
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
        writeln!(out, "{INDENT}{name}: {old} -> {new}")?;
    }
    Ok(())
}

fn write_lines(old: &str, new: &str, out: &mut Text<'_>) -> io::Result<()> {
    let is_for_person = out.audience().is_person();
    let has_other_end = old.ends_with('\n') != new.ends_with('\n');
    let is_change = !old.is_empty() && !new.is_empty();
    let marks_missing_end = if is_change { has_other_end } else { is_for_person };

    // Avoid `TextDiff`, which would compile all of the crate's algorithms seven more times.
    let [old, new] = [old, new].map(str::tokenize_lines);
    let deadline = Some(Instant::now() + TIMEOUT);
    let operations = capture_diff_slices_deadline(Algorithm::Myers, &old, &new, deadline);

    for hunk in group_diff_ops(operations, CONTEXT) {
        // The header is needed only if lines are left out before the hunk.
        if hunk.first().is_some_and(|op| op.old_range().start > 0) {
            writeln!(out, "{INDENT}{}", UnifiedHunkHeader::new(&hunk))?;
        }
        for change in hunk.iter().flat_map(|op| op.iter_changes(&old, &new)) {
            let line = change.value().trim_suffix('\n');
            let line = if is_for_person { literal::line(line) } else { line.into() };
            write_line(change.tag(), &line, out)?;
            if marks_missing_end && !change.value().ends_with('\n') {
                writeln!(out, "{INDENT}\\ No newline at end of value")?;
            }
        }
    }
    Ok(())
}

fn write_line(tag: ChangeTag, line: &str, out: &mut Text<'_>) -> io::Result<()> {
    let (sign, tone) = match tag {
        ChangeTag::Insert => ("+", Tone::Good),
        ChangeTag::Delete => ("-", Tone::Bad),
        ChangeTag::Equal => (" ", Tone::Plain),
    };

    write!(out, "{INDENT}")?;
    out.in_tone(tone, |out| write!(out, "{sign}{line}"))?;
    writeln!(out)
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
