//! A key and its value as text. On a terminal, the key is a headline, with the value beside
//! or below it.

use std::io::{self, Write};

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::printable::is_binary;
use etcdtool_client::kv::Pair;
use unicode_width::UnicodeWidthStr;

use super::json_text::{self, Token};
use super::key_value::object_as_yaml;
use super::{Text, Tone, literal};
use crate::settings::options::OutputChoice;

const INDENT: &str = "  ";
/// Begins each line of a value that has line breaks, so that no line looks like a key or an event.
const BAR: &str = "│";
/// A binary value with more bytes is large: its escapes would fill more than a screen.
const MAX_WHOLE_BINARY: usize = 2048;
/// How many bytes of a large binary value are shown.
const SHOWN_BEGINNING: usize = 64;

/// How much of a large binary value a terminal shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LargeBinary {
    Beginning,
    /// Like `Beginning`, for a value that a later write may have replaced.
    BeginningOfEvent,
    /// For values that the command may have overwritten or deleted, so that `get` cannot read them.
    Whole,
}

/// Whether a value is text of one line, which a table or a headline can show as well as a block.
pub(crate) fn is_one_line(value: &[u8]) -> bool {
    let text = value.trim_suffix(b"\n");
    !is_binary(value) && !text.contains(&b'\n')
}

/// Ends a headline that is `used` columns wide: with the value if it fits, and otherwise with the
/// value on the following lines.
pub(crate) fn write_value(
    out: &mut Text<'_>,
    used: usize,
    kv: Pair<'_>,
    large: LargeBinary,
) -> io::Result<()> {
    if is_one_line(kv.value) {
        let value = literal::value(kv.value);
        if used + INDENT.len() + value.width() <= out.columns() {
            return writeln!(out, "{INDENT}{value}");
        }
    }
    writeln!(out)?;
    write_block(out, INDENT, kv, large)
}

/// Writes a previous value below a headline.
pub(crate) fn write_previous(
    out: &mut Text<'_>,
    kv: Pair<'_>,
    large: LargeBinary,
) -> io::Result<()> {
    let label = format!("{INDENT}was:");
    if is_one_line(kv.value) {
        let line = format!("{label} {}", literal::value(kv.value));
        if line.width() <= out.columns() {
            return writeln!(out, "{line}");
        }
    }
    writeln!(out, "{label}")?;
    write_block(out, &INDENT.repeat(2), kv, large)
}

/// Writes a value on the lines below its key.
pub(crate) fn write_below(out: &mut Text<'_>, kv: Pair<'_>) -> io::Result<()> {
    write_block(out, INDENT, kv, LargeBinary::Beginning)
}

/// Writes a value with `indent` before each line, and a Kubernetes object as YAML.
fn write_block(
    out: &mut Text<'_>,
    indent: &str,
    kv: Pair<'_>,
    large: LargeBinary,
) -> io::Result<()> {
    if let Some(yaml) = object_as_yaml(kv.value, kv.mod_revision) {
        for line in yaml.lines() {
            writeln!(out, "{indent}{line}")?;
        }
        return Ok(());
    }

    if is_binary(kv.value) {
        return write_binary(out, indent, kv, large);
    }

    let text = String::from_utf8_lossy(kv.value);
    // Indenting JSON would hide its outer spaces.
    let has_outer_spaces = text.trim_matches(' ') != text;
    if !has_outer_spaces && let Some(json) = json_text::indented(&text) {
        for line in json.lines() {
            write!(out, "{indent}")?;
            write_json(out, line)?;
            writeln!(out)?;
        }
        return write_stored_spacing(out, indent, &text);
    }
    write_text(out, indent, &text)
}

fn write_binary(
    out: &mut Text<'_>,
    indent: &str,
    kv: Pair<'_>,
    large: LargeBinary,
) -> io::Result<()> {
    let value = kv.value;
    let label = literal::binary_label(value.len());
    if large == LargeBinary::Whole || value.len() <= MAX_WHOLE_BINARY {
        return writeln!(out, "{indent}{label} {}", literal::value(value));
    }

    let beginning = value.get(..SHOWN_BEGINNING).unwrap_or(value);
    writeln!(out, "{indent}{label} {}…", quote(beginning))?;
    let advice = if large == LargeBinary::BeginningOfEvent {
        format!("`get KEY --rev {} --raw > FILE` saves the whole value", kv.mod_revision)
    } else {
        "to save the whole value, `get` this key with `--raw > FILE`".to_owned()
    };
    let remark = format!("(the first {SHOWN_BEGINNING} bytes; {advice})");
    out.in_tone(Tone::Dim, |out| write!(out, "{indent}{remark}"))?;
    writeln!(out)
}

/// Mentions the stored size of JSON that is not compact, because indenting hides its white space.
fn write_stored_spacing(out: &mut Text<'_>, indent: &str, json: &str) -> io::Result<()> {
    if json_text::tokens(json).all(|(token, _)| token != Token::Space) {
        return Ok(());
    }

    let end = if json.ends_with('\n') { ", with a final line break" } else { "" };
    out.in_tone(Tone::Dim, |out| write!(out, "{indent}(stored as {} bytes{end})", json.len()))?;
    writeln!(out)
}

/// Writes text in the lines in which it is stored. Without an indent there is no bar, so that a
/// single value can be copied from the screen.
pub(super) fn write_text(out: &mut Text<'_>, indent: &str, text: &str) -> io::Result<()> {
    if is_one_line(text.as_bytes()) {
        return writeln!(out, "{indent}{}", literal::value(text.as_bytes()));
    }

    // A final line break gives a last, empty line, so that the value differs from one without that
    // break.
    for line in text.split('\n').map(literal::line) {
        if indent.is_empty() {
            writeln!(out, "{line}")?;
        } else if line.is_empty() {
            writeln!(out, "{indent}{BAR}")?;
        } else {
            writeln!(out, "{indent}{BAR} {line}")?;
        }
    }
    Ok(())
}

/// Writes a line with the key, unless only values are wanted, and then the value.
pub(crate) fn write_key_value<'a>(
    out: &mut Text<'_>,
    kv: impl Into<Pair<'a>>,
    value_only: bool,
) -> io::Result<()> {
    let kv = kv.into();
    if !value_only {
        out.key(kv.key)?;
        out.write_all(b"\n")?;
        if out.audience().is_person_with(&[OutputChoice::Auto]) && !out.hex {
            return write_block(out, "", kv, LargeBinary::Beginning);
        }
    }

    let object = out.decodes().then(|| object_as_yaml(kv.value, kv.mod_revision));
    if let Some(yaml) = object.flatten() {
        return out.write_all(yaml.as_bytes());
    }

    let is_read = out.audience().is_person() && !out.hex;
    let text = is_read.then(|| str::from_utf8(kv.value).ok()).flatten();
    match text.and_then(json_text::indented) {
        Some(json) => write_json(out, &json)?,
        None => out.bytes(kv.value)?,
    }
    out.write_all(b"\n")
}

fn write_json(out: &mut Text<'_>, json: &str) -> io::Result<()> {
    json_text::tokens(json).try_for_each(|(token, text)| {
        let tone = match token {
            Token::Name => Tone::Name,
            Token::String => Tone::Quoted,
            Token::Literal | Token::Punctuation | Token::Space => Tone::Plain,
        };
        out.in_tone(tone, |out| out.write_all(text.as_bytes()))
    })
}
