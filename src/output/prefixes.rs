//! The prefix table that `du`, `space --keys` and `snapshot status` share.

use std::fmt::Display;
use std::io::{self, Write};

use etcdtool_keys::space::prefixes::{KeySizes, Prefix};

use super::{Cell, Table, Text, readable_size};

pub(crate) const TOTAL: &str = "total";
pub(crate) const OTHER_KEYS: &str = "other keys";

fn columns(cells: impl IntoIterator<Item = impl Display>) -> String {
    cells.into_iter().map(|it| format!("{it:>9} ")).collect()
}

/// The heading of the plain text of `du`.
pub(crate) fn heading() -> String {
    columns(["KEYS", "SIZE", "REVISIONS"]) + "PREFIX"
}

/// Writes a row without its line break. `note` labels a row that is not a directory, such as the
/// total.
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

/// The first cell of a row: the name, followed by the note if there is one.
pub(crate) fn label(out: &Text<'_>, name: &[u8], note: &str) -> Cell {
    Cell::unwrapped(match (out.key_text(name), note) {
        (name, "") => name,
        (name, note) if name.is_empty() => format!("({note})"),
        (name, note) => format!("{name} ({note})"),
    })
}

/// The cell for a row's note, in a column without a heading.
pub(crate) fn note_cell(note: &str) -> Cell {
    if note.is_empty() { Cell::blank() } else { note.into() }
}

/// Writes the table of the largest prefixes, with a row for the other keys and one for the total.
pub(crate) fn write_table(
    out: &mut Text<'_>,
    prefixes: &[Prefix],
    total: &KeySizes,
    with_written: bool,
) -> io::Result<()> {
    let mut headings = vec!["PREFIX", "KEYS", "SIZE"];
    if with_written {
        headings.push("WRITTEN");
    }

    let mut rows = Vec::new();
    for Prefix { name, sizes } in prefixes {
        let note = if name.is_empty() { "keys without /" } else { "" };
        rows.push((*sizes, note, name.as_slice()));
    }
    let rest = rest(prefixes, *total);
    if !prefixes.is_empty() && rest != KeySizes::default() {
        rows.push((rest, OTHER_KEYS, b""));
    }
    rows.push((*total, TOTAL, b""));

    let mut table = Table::new(&headings);
    for (sizes, note, name) in rows {
        let bytes = readable_size(sizes.bytes);
        let written = readable_size(sizes.written);
        let cells = [label(out, name, note), sizes.keys.into(), bytes.into(), written.into()];
        table.row(cells.into_iter().take(headings.len()));
    }
    out.table(table)
}

/// The sizes of the keys outside all of these prefixes.
fn rest(prefixes: &[Prefix], total: KeySizes) -> KeySizes {
    let is_outermost = |prefix: &&Prefix| {
        let mut shorter =
            prefixes.iter().filter(|other| (1..prefix.name.len()).contains(&other.name.len()));
        !shorter.any(|other| prefix.name.starts_with(&other.name))
    };
    let outermost = prefixes.iter().filter(is_outermost);
    outermost.fold(total, |rest, Prefix { sizes, .. }| KeySizes {
        keys: rest.keys.saturating_sub(sizes.keys),
        bytes: rest.bytes.saturating_sub(sizes.bytes),
        written: rest.written.saturating_sub(sizes.written),
    })
}
