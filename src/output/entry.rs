//! A key on a terminal as a headline, with its whole value beside or below it. `get`, `watch` and
//! `txn` share this form.

use std::io::{self, Write};

use etcdtool_client::kv::Pair;
use unicode_width::UnicodeWidthStr;

use super::key_value::{object_as_yaml, write_json};
use super::{Text, json_text, literal};

const INDENT: &str = "  ";
/// Begins each line of a value that has line breaks, so that no line looks like a key or an event.
const BAR: &str = "│";

/// Whether a value is text of one line, which a table or a headline can show as well as a block.
pub(crate) fn is_one_line(kv: Pair<'_>) -> bool {
    let text = kv.value.strip_suffix(b"\n").unwrap_or(kv.value);
    !literal::is_binary(kv.value) && !text.contains(&b'\n')
}

/// Ends a headline that is `used` columns wide: with the value if it fits, and otherwise with the
/// value on the following lines.
pub(crate) fn write_value(out: &mut Text<'_>, used: usize, kv: Pair<'_>) -> io::Result<()> {
    if is_one_line(kv) {
        let value = literal::value(kv.value);
        if used + INDENT.len() + value.width() <= out.columns() {
            return writeln!(out, "{INDENT}{value}");
        }
    }
    writeln!(out)?;
    write_block(out, INDENT, kv)
}

/// Writes a previous value below a headline.
pub(crate) fn write_previous(out: &mut Text<'_>, kv: Pair<'_>) -> io::Result<()> {
    let label = format!("{INDENT}was:");
    if is_one_line(kv) {
        let line = format!("{label} {}", literal::value(kv.value));
        if line.width() <= out.columns() {
            return writeln!(out, "{line}");
        }
    }
    writeln!(out, "{label}")?;
    write_block(out, &INDENT.repeat(2), kv)
}

/// Writes a value on the lines below its key.
pub(crate) fn write_below(out: &mut Text<'_>, kv: Pair<'_>) -> io::Result<()> {
    write_block(out, INDENT, kv)
}

/// Writes a whole value with `indent` before each line: a Kubernetes object as YAML, and JSON with
/// one field on each line.
fn write_block(out: &mut Text<'_>, indent: &str, kv: Pair<'_>) -> io::Result<()> {
    if let Some(yaml) = object_as_yaml(kv.value, kv.mod_revision) {
        for line in yaml.lines() {
            writeln!(out, "{indent}{line}")?;
        }
        return Ok(());
    }
    if literal::is_binary(kv.value) {
        let label = literal::binary_label(kv.value.len());
        return writeln!(out, "{indent}{label} {}", literal::value(kv.value));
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
        return Ok(());
    }
    if is_one_line(kv) {
        return writeln!(out, "{indent}{}", literal::value(kv.value));
    }
    // A final line break gives a last, empty line, so that the value differs from one without that
    // break.
    for line in text.split('\n') {
        match line {
            "" => writeln!(out, "{indent}{BAR}")?,
            line => writeln!(out, "{indent}{BAR} {line}")?,
        }
    }
    Ok(())
}
