//! etcdctl's tables: centred headings in upper case, with spaces for underscores, and cells aligned
//! to the right.

use std::io::{self, Write};

use crate::output::Text;
use crate::settings::options::WriteOut;

/// Writes rows as a table, or as lines of cells separated by commas for the format `simple`.
pub(crate) fn write(
    format: WriteOut,
    out: &mut Text<'_>,
    header: &[&str],
    mut rows: Vec<Vec<String>>,
) -> io::Result<()> {
    if format == WriteOut::Simple {
        return rows.iter().try_for_each(|row| writeln!(out, "{}", row.join(", ")));
    }

    for cell in rows.iter_mut().flatten() {
        *cell = cell.trim().to_owned();
    }
    let title = |title: &&str| title.to_uppercase().replace('_', " ");
    let header: Vec<String> = header.iter().map(title).collect();
    let widths: Vec<usize> = header
        .iter()
        .enumerate()
        .map(|(column, title)| {
            rows.iter()
                .filter_map(|row| row.get(column))
                .map(|cell| width(cell))
                .fold(width(title), usize::max)
        })
        .collect();

    rule(out, &widths, ["┌", "┬", "┐"])?;
    line(out, &header, &widths, |spare| spare / 2)?;
    if !rows.is_empty() {
        rule(out, &widths, ["├", "┼", "┤"])?;
    }
    for row in &rows {
        line(out, row, &widths, |spare| spare)?;
    }
    rule(out, &widths, ["└", "┴", "┘"])
}

/// The width in characters, as etcdctl counts it.
fn width(text: &str) -> usize {
    text.chars().count()
}

fn rule(out: &mut Text<'_>, widths: &[usize], [left, middle, right]: [&str; 3]) -> io::Result<()> {
    let dashes: Vec<String> = widths.iter().map(|width| "─".repeat(width + 2)).collect();
    writeln!(out, "{left}{}{right}", dashes.join(middle))
}

fn line(
    out: &mut Text<'_>,
    cells: &[String],
    widths: &[usize],
    left_of: impl Fn(usize) -> usize,
) -> io::Result<()> {
    for (cell, columns) in cells.iter().zip(widths) {
        let spare = columns.saturating_sub(width(cell));
        let left = left_of(spare);
        write!(out, "│ {}{cell}{} ", " ".repeat(left), " ".repeat(spare - left))?;
    }
    writeln!(out, "│")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::output::Sink;

    #[test]
    fn blanks_around_a_cell_do_not_widen_its_column() {
        let mut out = Sink::new(Box::new(io::sink()), false);
        let rows = vec![vec![" NOSPACE ".to_owned()]];
        write(WriteOut::Table, &mut Text::new(&mut out, false), &["a"], rows).unwrap();
        let shown = String::from_utf8_lossy(out.buffer());
        assert!(shown.contains("│ NOSPACE │"), "{shown}");
    }
}
