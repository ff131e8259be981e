//! Lays out the tables of the manual for a terminal. Cells hold whole sentences, which are hard to
//! read in narrow columns.

use clap::builder::styling::Style;

use crate::output::wrap;

const GAP: usize = 2;
/// The minimum width to which the last column is wrapped.
const MIN_WRAPPED: usize = 36;

/// Lays out a table whose first row is the heading: in columns if they fit, and otherwise with the
/// cells stacked.
pub(super) fn lines(rows: &[Vec<String>], width: usize, style: &Style) -> Vec<String> {
    let Some(heading) = rows.first() else {
        return Vec::new();
    };
    let width_of = |column| {
        rows.iter()
            .filter_map(|row| row.get(column))
            .map(|it: &String| it.chars().count())
            .max()
            .unwrap_or(0)
    };
    let mut widths: Vec<_> = (0..heading.len()).map(width_of).collect();
    let last = widths.pop().unwrap_or(0);
    let indent = GAP + widths.iter().map(|it| it + GAP).sum::<usize>();
    let mut lines = if indent + last.min(MIN_WRAPPED) <= width {
        rows.iter().flat_map(|row| in_columns(row, &widths, width)).collect::<Vec<_>>()
    } else {
        let title = heading.first().map(|name| format!("  {name}"));
        let rows = rows.iter().skip(1).flat_map(|row| stacked(heading, row, width));
        title.into_iter().chain(rows).collect()
    };
    if let Some(first) = lines.first_mut() {
        *first = format!("{style}{first}{style:#}");
    }
    lines
}

/// Lays out one row in columns. `widths` has the width of every column except the last.
fn in_columns(row: &[String], widths: &[usize], width: usize) -> Vec<String> {
    let mut start = " ".repeat(GAP);
    for (cell, width) in row.iter().zip(widths) {
        start += &format!("{cell:0$}", width + GAP);
    }
    let last = row.get(widths.len()).map_or("", String::as_str);
    hanging(&start, start.chars().count(), last, width)
}

fn stacked(heading: &[String], row: &[String], width: usize) -> Vec<String> {
    let cells = heading.iter().zip(row).enumerate().filter(|(_, (_, cell))| !cell.is_empty());
    cells
        .flat_map(|(index, (name, cell))| match index {
            0 => hanging("  - ", 4, cell, width),
            _ => hanging("      ", 8, &format!("{name}: {cell}"), width),
        })
        .collect()
}

/// Wraps a text that follows `start`, and indents its further lines.
pub(super) fn hanging(start: &str, indent: usize, text: &str, width: usize) -> Vec<String> {
    let mut lines = wrap(text, width.saturating_sub(indent)).into_iter();
    let first = format!("{start}{}", lines.next().unwrap_or_default());
    let others = lines.map(|line| format!("{:indent$}{line}", ""));
    let first = first.trim_end().to_owned();
    std::iter::once(first).chain(others).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn heading_is_kept_at_each_width() {
        let rows = [["flag", "meaning"], ["--limit", "read at most N keys"]];
        let rows = rows.map(|row| Vec::from(row.map(str::to_owned)));
        let shown = |width| lines(&rows, width, &Style::new()).join("\n");
        assert_eq!(shown(40), "  flag     meaning\n  --limit  read at most N keys");
        let narrow = "  flag\n  - --limit\n      meaning: read at\n        most N keys";
        assert_eq!(shown(26), narrow);
    }
}
