//! Draws a table with borders: complete in a pipe, and within the terminal's width in the drop-in.

use std::io;

use comfy_table::presets::UTF8_FULL_CONDENSED;
use comfy_table::{ColumnConstraint, Width};
use unicode_width::UnicodeWidthStr;

use super::cell::Kind;
use super::layout::{self, Column, TableStyle};
use super::{Cell, Sink, Table};

/// The maximum column width without a terminal. A longer cell widens only its own row.
const MAX_WIDTH: usize = 1000;
/// The maximum width of a column in comfy-table, which breaks longer words.
const MAX_DRAWN: usize = u16::MAX as usize - 2;

/// The style of a row without the heading and the borders around the table.
const ROW: comfy_table::TableStyle =
    comfy_table::TableStyle::new().content_lines(UTF8_FULL_CONDENSED.content_lines);

pub(super) struct Bordered {
    /// The headings, and `None` for the columns that only a terminal has.
    header: Vec<Option<&'static str>>,
    color: bool,
    /// The terminal width, or `None` if cells do not wrap.
    terminal: Option<usize>,
    /// Empty if the columns do not fit the terminal.
    columns: Vec<Column>,
    bottom: String,
}

impl Bordered {
    /// Chooses the columns for these rows, and writes the heading.
    pub(super) fn begin(table: &mut Table, style: TableStyle, out: &mut Sink) -> io::Result<Self> {
        table.rows.retain(|row| !row.is_only_on_terminal);
        let table = &*table;
        let mut header = Vec::new();
        let mut columns = Vec::new();
        for (index, heading) in table.header.iter().copied().enumerate() {
            if table.only_on_terminal.contains(&heading) {
                header.push(None);
                continue;
            }
            header.push(Some(heading));
            let column = Column::new(index, [heading].into_iter().chain(texts(table, index)));
            let commands = table.column(index).filter(|it| it.kind == Kind::Command);
            columns.push(column.fitting(commands.map(|cell| cell.text.as_str())));
        }

        let columns = match style.columns {
            Some(terminal) => layout::fit(columns, expendable(table), terminal).unwrap_or_default(),
            None => columns.iter().map(|it| it.whole(MAX_WIDTH)).collect(),
        };
        let mut drawing = Self {
            header,
            color: style.color,
            terminal: style.columns,
            columns,
            bottom: String::new(),
        };

        let columns = drawing.columns.iter();
        let mut heading = comfy_table::Table::new();
        heading.load_style(UTF8_FULL_CONDENSED);
        heading.set_header(columns.clone().filter_map(|c| table.header.get(c.index)));
        let heading = draw(heading, columns.map(|column| column.width));
        if let Some((top, bottom)) = heading.rsplit_once('\n')
            && !drawing.columns.is_empty()
        {
            out.drawn(top)?;
            drawing.bottom = bottom.to_owned();
        }
        Ok(drawing)
    }

    pub(super) fn write_row(&self, row: &[Cell], out: &mut Sink) -> io::Result<()> {
        out.drawn(&self.line(row).unwrap_or_else(|| self.row(row)))
    }

    pub(super) fn end(&self, out: &mut Sink) -> io::Result<()> {
        if self.bottom.is_empty() { Ok(()) } else { out.drawn(&self.bottom) }
    }

    /// A much faster version of [`Bordered::row`] for single-line rows. Returns `None` for other
    /// rows.
    fn line(&self, row: &[Cell]) -> Option<String> {
        let mut line = String::with_capacity(self.bottom.len());
        for column in &self.columns {
            let cell = row.get(column.index)?;
            let width = cell.width_of_line()?;
            if width > self.terminal.map_or(MAX_DRAWN, |_| column.width) {
                return None;
            }
            line += if line.is_empty() { "│ " } else { " ┆ " };
            line += &cell.render(self.color);
            line.extend(std::iter::repeat_n(' ', column.width.saturating_sub(width)));
        }
        (!line.is_empty()).then(|| line + " │")
    }

    /// Draws a row as a table of its own: a wider cell stays whole, and does not widen other rows.
    fn row(&self, row: &[Cell]) -> String {
        let cells = self.columns.iter().filter_map(|column| Some((column, row.get(column.index)?)));
        let (cells, widths): (Vec<_>, Vec<_>) = cells
            .map(|(column, cell)| {
                let own = Column::new(column.index, [cell.text.as_str()].into_iter());
                let is_whole = self.terminal.is_none();
                let own = if is_whole { own.whole(usize::MAX) } else { own };
                (cell.render(self.color), column.width.max(own.width))
            })
            .unzip();
        if widths.iter().max().is_none_or(|width| *width > MAX_DRAWN) {
            return self.flow(row);
        }
        let mut table = comfy_table::Table::new();
        table.load_style(ROW).add_row(cells);
        draw(table, widths)
    }

    /// `HEADING: text` for each cell, several to a line, for rows that don't fit even with hidden
    /// columns. A text is never broken: a terminal may wrap it, and it can still be copied as a
    /// whole.
    fn flow(&self, row: &[Cell]) -> String {
        let terminal = self.terminal.unwrap_or(usize::MAX);
        let mut shown = String::new();
        let mut taken = 0;
        for (heading, cell) in self.header.iter().zip(row) {
            let Some(heading) = heading else {
                continue;
            };
            let mut label = format!("{heading}: ");
            for (plain, line) in cell.text.lines().zip(cell.render(self.color).lines()) {
                let width = label.width() + plain.width();
                match taken {
                    0 => {}
                    _ if taken + 2 + width <= terminal => {
                        shown += "  ";
                        taken += 2;
                    }
                    _ => {
                        shown += "\n  ";
                        taken = 2;
                    }
                }
                shown += &label;
                shown += line;
                taken += width;
                label.clear();
            }
        }
        shown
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

fn texts(table: &Table, column: usize) -> impl Iterator<Item = &str> {
    table.column(column).map(|cell| cell.text.as_str())
}

/// The columns to hide, in this order: first those without any content.
fn expendable(table: &Table) -> impl Iterator<Item = usize> {
    let is_empty = |column: &usize| texts(table, *column).all(str::is_empty);
    let empty = (0..table.header.len()).filter(is_empty);
    empty.chain(table.indexes_of(&table.expendable))
}

#[cfg(test)]
mod tests {
    use super::super::{Tone, table};
    use super::*;

    fn shown(table: &Table, terminal: usize) -> String {
        let mut out = Sink::new(Box::new(io::sink()), false);
        let style = TableStyle { columns: Some(terminal), ..TableStyle::default() };
        table.clone().write(&mut out, style).unwrap();
        String::from_utf8(out.buffer().to_vec()).unwrap()
    }

    #[test]
    fn a_narrow_terminal_hides_columns_and_finally_the_table() {
        let url = "https://etcd-0.example.internal:2379";
        let table = table!("NAME" => "m1", "URL" => url, "TERM" => 7, "NOTES" => "");
        let table = table.expendable(["TERM"]);
        for (terminal, hidden) in [(80, &[][..]), (55, &["NOTES"]), (50, &["NOTES", "TERM"])] {
            let shown = shown(&table, terminal);
            for heading in ["NAME", "URL", "TERM", "NOTES"] {
                let is_shown = shown.contains(heading);
                assert_eq!(is_shown, !hidden.contains(&heading), "{terminal}: {shown}");
            }
        }
        assert_eq!(shown(&table, 45), format!("NAME: m1\n  URL: {url}\n  TERM: 7\n"));
    }

    #[test]
    fn rows_of_one_line_look_like_other_rows() {
        let long = "a long text ".repeat(9);
        let texts = ["", " a ", "a\tb", "Müller", "日本語", "👩‍💻", "e\u{301}", "a\nb", &long];
        let cells = |text| [Tone::Plain, Tone::Bad].map(|tone| Cell::new(text, tone));
        let mut first = Table::new(&["KEY", "VALUE"]);
        first.row(cells("first row"));
        for (color, terminal) in [(false, None), (true, None), (true, Some(40)), (true, Some(9))] {
            let mut out = Sink::new(Box::new(io::sink()), false);
            let style = TableStyle { color, columns: terminal, is_wide: false };
            let drawing = Bordered::begin(&mut first, style, &mut out).unwrap();
            for text in texts {
                let row = cells(text);
                match drawing.line(&row) {
                    Some(line) => assert_eq!(line, drawing.row(&row), "{terminal:?}"),
                    None => assert!(terminal.is_some() || text.contains('\n'), "{text}"),
                }
            }
        }
    }
}
