//! The table of prefixes of `du`, `space --keys` and `snapshot status`.

use std::fmt::Display;
use std::io::{self, Write};

use super::{Text, readable_size};
use crate::keys::prefixes::{KeySizes, Prefix};

pub(crate) const TOTAL: &str = "total";

fn columns(cells: impl IntoIterator<Item = impl Display>) -> String {
    cells.into_iter().map(|it| format!("{it:>9} ")).collect()
}

/// The heading, with a third column that depends on the command.
pub(crate) fn heading(third: Option<&str>) -> String {
    columns(["KEYS", "SIZE"].into_iter().chain(third)) + "PREFIX"
}

/// Writes a row without its line break. A row that is no directory has a note.
pub(crate) fn write_row(
    out: &mut Text<'_>,
    cells: impl IntoIterator<Item = String>,
    note: &str,
    name: &[u8],
) -> io::Result<()> {
    out.write_all(columns(cells).as_bytes())?;
    if !note.is_empty() {
        write!(out, "({note}) ")?;
    }
    out.key(name)
}

/// Writes the whole table.
pub(crate) fn write_table(
    out: &mut Text<'_>,
    prefixes: &[Prefix],
    total: Option<&KeySizes>,
    with_written: bool,
) -> io::Result<()> {
    out.heading(&heading(with_written.then_some("WRITTEN")))?;
    let rows = prefixes.iter().map(|Prefix { name, sizes }| {
        let note = if name.is_empty() {
            "keys without /"
        } else {
            ""
        };
        (sizes, note, name.as_slice())
    });
    for (sizes, note, name) in rows.chain(total.map(|sizes| (sizes, TOTAL, b"".as_slice()))) {
        let written = with_written.then(|| readable_size(sizes.written));
        let cells = [sizes.keys.to_string(), readable_size(sizes.bytes)];
        write_row(out, cells.into_iter().chain(written), note, name)?;
        writeln!(out)?;
    }
    Ok(())
}
