//! Draws a table whose rows may arrive one by one. The first rows determine the columns.

use std::io;

use comfy_table::presets::UTF8_FULL_CONDENSED;
use comfy_table::{ColumnConstraint, TableStyle, Width};
use etcdtool_client::base::wrap::fill;
use unicode_width::UnicodeWidthStr;

use super::layout::{self, Column};
use super::{Cell, Sink, Table, Tone};

/// The maximum column width without a terminal. A longer cell widens only its own row.
const MAX_WIDTH: usize = 1000;
/// The maximum width of a column in comfy-table, which breaks longer words.
const MAX_DRAWN: usize = u16::MAX as usize - 2;

/// The space between columns without borders.
const GAP: usize = 3;
/// The width of the two outer borders.
const OUTER_BORDERS: usize = 4;

/// The style of a row without the heading and the borders around the table.
const ROW: TableStyle = TableStyle::new().content_lines(UTF8_FULL_CONDENSED.content_lines);

pub(super) struct Drawing {
    header: Vec<&'static str>,
    color: bool,
    /// True in a pipe and in the drop-in.
    has_borders: bool,
    /// The terminal width, or `None` if cells do not wrap.
    terminal: Option<usize>,
    /// Empty if the columns do not fit the terminal.
    columns: Vec<Column>,
    bottom: String,
}

impl Drawing {
    /// Chooses the columns for these rows, and writes the heading.
    pub(super) fn begin(
        table: &mut Table,
        color: bool,
        terminal: Option<usize>,
        out: &mut Sink,
    ) -> io::Result<Self> {
        let has_borders = !out.escapes_controls();
        if !has_borders {
            table.adapt_to_terminal();
        }
        let table = &*table;
        let is_shown = |index: &usize| {
            !has_borders || table.header.get(*index).copied() != table.only_on_terminal
        };
        let columns = (0..table.header.len()).filter(is_shown).map(|index| {
            let heading = table.header.get(index).copied();
            let column = Column::new(index, heading.into_iter().chain(texts(table, index)));
            let commands = cells(table, index).filter(|cell| cell.is_command);
            column.fitting(commands.map(|cell| cell.text.as_str()))
        });
        let spare = if has_borders { 0 } else { OUTER_BORDERS };
        let columns = match terminal {
            Some(terminal) if table.lists_keys => Some(layout::fit_first(columns, terminal)),
            Some(terminal) => layout::fit(columns.collect(), expendable(table), terminal + spare),
            None => Some(columns.map(|column| column.whole(MAX_WIDTH)).collect()),
        };
        let mut drawing = Self {
            header: table.header.clone(),
            color,
            has_borders,
            terminal: terminal.filter(|_| !table.lists_keys),
            columns: columns.unwrap_or_default(),
            bottom: String::new(),
        };
        if !has_borders {
            let names = table.header.iter().map(|it| Cell::new(it, Tone::Heading));
            if !drawing.columns.is_empty() {
                out.drawn(&drawing.without_borders(&Vec::from_iter(names)))?;
            }
            return Ok(drawing);
        }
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

    /// Writes the rows, and removes them from the table.
    pub(super) fn rows(&self, table: &mut Table, out: &mut Sink) -> io::Result<()> {
        if !self.has_borders {
            table.adapt_to_terminal();
            let mut rows = table.rows.drain(..);
            return rows.try_for_each(|row| out.drawn(&self.without_borders(&row)));
        }
        let mut rows = table.rows.drain(..);
        rows.try_for_each(|row| out.drawn(&self.line(&row).unwrap_or_else(|| self.row(&row))))
    }

    pub(super) fn end(&self, out: &mut Sink) -> io::Result<()> {
        if self.bottom.is_empty() {
            Ok(())
        } else {
            out.drawn(&self.bottom)
        }
    }

    /// Renders a row for a terminal. A word that is wider than its column is not broken, and pushes the rest of its line to the
    /// right.
    fn without_borders(&self, row: &[Cell]) -> String {
        if self.columns.is_empty() {
            return self.flow(row);
        }
        // Each line with its width.
        let mut lines: Vec<(String, usize)> = Vec::new();
        let mut start = 0_usize;
        for column in &self.columns {
            let Some(cell) = row.get(column.index) else {
                continue;
            };
            let width = self.terminal.map_or(usize::MAX, |_| column.width);
            let wrap = |line| fill(layout::unbreakable(line), width, 0);
            let parts = Vec::from_iter(cell.text.lines().flat_map(wrap));
            lines.resize(lines.len().max(parts.len()), (String::new(), 0));
            for ((line, used), part) in lines.iter_mut().zip(parts) {
                let gap = start.saturating_sub(*used).max(GAP.min(start));
                line.extend(std::iter::repeat_n(' ', gap));
                *used += gap + part.width();
                *line += &Cell::new(part, cell.tone).render(self.color);
            }
            start += column.width + GAP;
        }
        let lines = lines.into_iter().map(|(line, _)| line);
        Vec::from_iter(lines.chain(self.hidden_commands(row))).join("\n")
    }

    /// Extra lines for the commands in hidden columns, because the user needs them for the next step.
    fn hidden_commands(&self, row: &[Cell]) -> impl Iterator<Item = String> {
        let is_hidden = |index| self.columns.iter().all(|it| it.index != index);
        let cells = row.iter().enumerate();
        cells
            .filter(move |(index, cell)| cell.is_command && is_hidden(*index))
            .flat_map(|(_, cell)| cell.text.lines())
            .map(|line| format!("  {line}"))
    }

    /// A much faster version of [`Drawing::row`] for single-line rows. Returns `None` for other rows.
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
        let columns = self.columns.iter();
        let cells = columns.filter_map(|column| Some((column, row.get(column.index)?)));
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

    /// `HEADING: text` for each cell, several to a line, for rows that don't fit even with hidden columns. A text is never
    /// broken: a terminal may wrap it, and it can still be copied as a whole.
    fn flow(&self, row: &[Cell]) -> String {
        let terminal = self.terminal.unwrap_or(usize::MAX);
        let (mut shown, mut taken) = (String::new(), 0);
        let cells = self.header.iter().zip(row);
        for (heading, cell) in cells.filter(|(_, cell)| !cell.text.is_empty()) {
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

fn cells(table: &Table, column: usize) -> impl Iterator<Item = &Cell> {
    table.rows.iter().filter_map(move |row| row.get(column))
}

fn texts(table: &Table, column: usize) -> impl Iterator<Item = &str> {
    cells(table, column).map(|cell| cell.text.as_str())
}

/// The columns to hide, in this order: first those without any content.
fn expendable(table: &Table) -> impl Iterator<Item = usize> {
    let is_empty = |column: &usize| texts(table, *column).all(str::is_empty);
    let empty = (0..table.header.len()).filter(is_empty);
    let named = table.expendable.iter().filter_map(|name| {
        let mut header = table.header.iter();
        header.position(|heading| heading == name)
    });
    empty.chain(named)
}

impl Table {
    /// Writes the table for a terminal of that width, or the whole table if there is no terminal.
    pub(super) fn write(
        mut self,
        out: &mut Sink,
        color: bool,
        terminal: Option<usize>,
    ) -> io::Result<()> {
        let drawing = Drawing::begin(&mut self, color, terminal, out)?;
        drawing.rows(&mut self, out)?;
        drawing.end(out)
    }
}

#[cfg(test)]
mod tests {
    use super::super::Tone;
    use super::*;

    #[test]
    fn rows_of_one_line_look_like_other_rows() {
        let long = "a long text ".repeat(9);
        let texts = [
            "",
            " a ",
            "a\tb",
            "Müller",
            "日本語",
            "👩‍💻",
            "e\u{301}",
            "a\nb",
            &long,
        ];
        let cells = |text| [Tone::Plain, Tone::Bad].map(|tone| Cell::new(text, tone));
        let mut first = Table::new(&["KEY", "VALUE"]);
        first.row(cells("first row"));
        for (color, terminal) in [
            (false, None),
            (true, None),
            (true, Some(40)),
            (true, Some(9)),
        ] {
            let mut out = Sink::new(Box::new(io::sink()), false);
            let drawing = Drawing::begin(&mut first, color, terminal, &mut out).unwrap();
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
