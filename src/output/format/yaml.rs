//! YAML: one document, or one per item of a stream.

use std::io::{self, Write};

use erased_serde::Serialize;
use etcdtool_client::base::yaml;

use super::Sink;

pub(super) fn document(out: &mut Sink, value: &dyn Serialize) -> io::Result<()> {
    out.write_all(yaml::to_string(&value)?.as_bytes())
}

/// Writes the next item of a stream.
pub(super) fn item(out: &mut Sink, value: &dyn Serialize) -> io::Result<()> {
    out.write_all(b"---\n")?;
    document(out, value)
}

/// The text of a document before and after its empty list `name`.
fn around_list(document: &dyn Serialize, name: &str) -> io::Result<(String, String)> {
    let text = yaml::to_string(&document)?;
    let parts = text.split_once(&format!("{name}: []\n"));
    let (before, after) = parts.ok_or_else(|| io::Error::other("the list is missing"))?;
    Ok((before.to_owned(), after.to_owned()))
}

/// Writes a document up to its long list.
pub(super) fn list_begin(out: &mut Sink, document: &dyn Serialize, name: &str) -> io::Result<()> {
    let (before, _) = around_list(document, name)?;
    write!(out, "{before}{name}:")
}

/// Writes the next item of a long list.
pub(super) fn list_item(out: &mut Sink, item: &dyn Serialize, is_first: bool) -> io::Result<()> {
    if is_first {
        out.write_all(b"\n")?;
    }
    document(out, &[item])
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
    let end = if is_empty { " []\n" } else { "" };
    write!(out, "{end}{after}")
}
