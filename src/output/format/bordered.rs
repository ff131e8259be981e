//! The borders of `-o table` in a pipe. A cell that is wider than its column widens only its own
//! row.

use comfy_table::presets::UTF8_FULL_CONDENSED;
use comfy_table::{ColumnConstraint, Width};
use unicode_width::UnicodeWidthStr;

use super::Cell;
use super::layout::Column;

/// The style of a row without the heading and the borders around the table.
const ROW: comfy_table::TableStyle =
    comfy_table::TableStyle::new().content_lines(UTF8_FULL_CONDENSED.content_lines);

pub(super) struct Borders {
    columns: Vec<Column>,
    color: bool,
    /// The lines above the first row, with the headings.
    pub(super) top: String,
    pub(super) bottom: String,
}

impl Borders {
    pub(super) fn new(header: &[&str], columns: &[Column], color: bool) -> Self {
        let mut table = comfy_table::Table::new();
        table.load_style(UTF8_FULL_CONDENSED);
        table.set_header(columns.iter().filter_map(|column| header.get(column.index)));
        let drawn = draw(table, columns.iter().map(|column| column.width));
        let (top, bottom) = drawn.rsplit_once('\n').unwrap_or_default();
        Self { columns: columns.to_vec(), color, top: top.to_owned(), bottom: bottom.to_owned() }
    }

    pub(super) fn row(&self, row: &[Cell]) -> String {
        self.line(row).unwrap_or_else(|| self.lines(row))
    }

    /// A much faster version of [`Borders::lines`] for single-line rows. Returns `None` for other
    /// rows.
    fn line(&self, row: &[Cell]) -> Option<String> {
        let mut line = String::with_capacity(self.bottom.len());
        for column in &self.columns {
            let cell = row.get(column.index)?;
            let width = cell.width_of_line()?;
            line += if line.is_empty() { "│ " } else { " ┆ " };
            line += &cell.render(self.color);
            line.extend(std::iter::repeat_n(' ', column.width.saturating_sub(width)));
        }
        Some(line + " │")
    }

    /// Draws a row as a table of its own.
    fn lines(&self, row: &[Cell]) -> String {
        let cells = self.columns.iter().filter_map(|column| Some((column, row.get(column.index)?)));
        let (cells, widths): (Vec<_>, Vec<_>) = cells
            .map(|(column, cell)| {
                let width = cell.text.lines().map(str::width).fold(column.width, usize::max);
                (cell.render(self.color), width)
            })
            .unzip();
        let mut table = comfy_table::Table::new();
        table.load_style(ROW).add_row(cells);
        draw(table, widths)
    }
}

/// Draws a table whose columns have these widths, without padding.
fn draw(mut table: comfy_table::Table, widths: impl IntoIterator<Item = usize>) -> String {
    for (column, width) in table.column_iter_mut().zip(widths) {
        let width = u16::try_from(width).unwrap_or(u16::MAX);
        let width = Width::Fixed(width.saturating_add(column.padding_width()));
        column.set_constraint(ColumnConstraint::Absolute(width));
    }
    // The widths are fixed, so keep comfy-table from querying the terminal for each row.
    table.force_no_tty().to_string()
}

#[cfg(test)]
mod tests {
    use super::super::Tone;
    use super::*;

    #[test]
    fn rows_of_one_line_look_like_other_rows() {
        let long = "a long text ".repeat(9);
        let columns = [0, 1].map(|index| Column::new(index, ["first row"].into_iter()));
        for color in [false, true] {
            let borders = Borders::new(&["KEY", "VALUE"], &columns, color);
            for text in ["", " a ", "a\tb", "Müller", "日本語", "👩‍💻", "e\u{301}", &long]
            {
                let row = [Tone::Plain, Tone::Bad].map(|tone| Cell::new(text, tone));
                assert_eq!(borders.line(&row), Some(borders.lines(&row)));
            }
        }
    }
}
