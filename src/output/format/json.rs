//! JSON: an indented document, an array that grows with a stream, or one object per line.

use std::io::{self, Write};

use erased_serde::Serialize;
use serde_json::ser::{Formatter, PrettyFormatter, Serializer};

use super::Sink;

pub(super) fn document(out: &mut Sink, value: &dyn Serialize) -> io::Result<()> {
    serde_json::to_writer_pretty(&mut *out, value)?;
    out.write_all(b"\n")
}

/// Writes the next item of a stream.
pub(super) fn item(out: &mut Sink, value: &dyn Serialize, is_first: bool) -> io::Result<()> {
    out.write_all(if is_first { b"[\n" } else { b",\n" })?;
    Ok(serde_json::to_writer(out, value)?)
}

/// Ends a stream.
pub(super) fn end(out: &mut Sink, is_empty: bool) -> io::Result<()> {
    out.write_all(if is_empty { b"[]\n" } else { b"\n]\n" })
}

/// The text of a document before and after its empty list `name`.
fn around_list(document: &dyn Serialize, name: &str) -> io::Result<(String, String)> {
    let text = serde_json::to_string_pretty(document)?;
    let parts = text.split_once(&format!("\"{name}\": []"));
    let (before, after) = parts.ok_or_else(|| io::Error::other("the list is missing"))?;
    Ok((before.to_owned(), after.to_owned()))
}

/// Writes a document up to its long list.
pub(super) fn list_begin(out: &mut Sink, document: &dyn Serialize, name: &str) -> io::Result<()> {
    let (before, _) = around_list(document, name)?;
    write!(out, "{before}\"{name}\": [")
}

/// Writes the next item of a long list, indented by two levels.
pub(super) fn list_item(
    out: &mut Sink,
    item: &impl serde::Serialize,
    is_first: bool,
) -> io::Result<()> {
    let mut indented = PrettyFormatter::new();
    indented.begin_object(&mut io::sink())?;
    indented.begin_array(&mut io::sink())?;
    indented.begin_array_value(out, is_first)?;
    item.serialize(&mut Serializer::with_formatter(out, indented))?;
    Ok(())
}

/// Ends a long list, and writes the rest of the document. Its fields may have changed since the
/// beginning.
pub(super) fn list_end(
    out: &mut Sink,
    document: &dyn Serialize,
    name: &str,
    is_empty: bool,
) -> io::Result<()> {
    let (_, after) = around_list(document, name)?;
    let end = if is_empty { "]" } else { "\n  ]" };
    writeln!(out, "{end}{after}")
}

/// Writes one JSON object per line.
pub struct Lines<'a>(pub(super) &'a mut Sink);

impl Lines<'_> {
    pub fn line(&mut self, value: &dyn Serialize) -> io::Result<()> {
        self.list_item(&value)
    }

    /// Writes the next item of a long list or of a stream.
    pub fn list_item(&mut self, value: &impl serde::Serialize) -> io::Result<()> {
        serde_json::to_writer(&mut *self.0, value)?;
        self.0.write_all(b"\n")
    }

    pub fn all(&mut self, values: impl IntoIterator<Item = impl Serialize>) -> io::Result<()> {
        values.into_iter().try_for_each(|value| self.line(&value))
    }
}
