//! Draws a table within the terminal's width. Whatever is hidden or cut for that is announced on
//! stderr. A pipe gets the same table, complete and with borders.

mod columns;
mod losses;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::io;

use etcdtool_client::base::wrap::{fill, wrap_message};
use unicode_truncate::UnicodeTruncateStr;
use unicode_width::UnicodeWidthStr;

use self::columns::{Columns, GAP, PREFERRED_VALUE};
use self::losses::Losses;
use super::bordered::Borders;
use super::cell::Kind;
use super::layout::{self, MIN_TEXT, TableStyle};
use super::{Cell, Sink, Table, Tone};
use crate::output::{literal, name_order};

/// If less room than this is left for a value, its row becomes wider than the terminal instead.
const MIN_VALUE: usize = 12;

/// Whether rows may follow the ones from which the columns are chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MoreRows {
    None,
    Possible,
}

pub(super) struct TerminalTable {
    header: Vec<&'static str>,
    columns: Columns,
    /// The width of the terminal; `None` if nothing wraps or is cut.
    width: Option<usize>,
    wraps_after_key: bool,
    style: TableStyle,
    borders: Option<Borders>,
    /// The lines below the table.
    errors: Vec<String>,
    losses: Losses,
}

impl TerminalTable {
    /// Sorts the rows, chooses the columns for them, and writes the heading.
    pub(super) fn begin(
        table: &mut Table,
        more: MoreRows,
        style: TableStyle,
        out: &mut Sink,
    ) -> io::Result<Self> {
        sort_members(table);
        let mut drawn = Self::new(table, more, style);
        if table.len() > 0 && style.has_borders {
            let borders = Borders::new(&drawn.header, &drawn.columns.shown, style.color);
            out.drawn(&borders.top)?;
            drawn.borders = Some(borders);
        } else if table.len() > 0 {
            let headings: Vec<Cell> = drawn
                .header
                .iter()
                .map(|heading| match *heading {
                    "" => Cell::blank(),
                    heading => Cell::new(heading, Tone::Heading),
                })
                .collect();
            out.drawn(&drawn.lines(&headings).join("\n"))?;
        } else if !table.if_empty.is_empty() {
            out.drawn(table.if_empty)?;
        }
        Ok(drawn)
    }

    fn new(table: &Table, more: MoreRows, style: TableStyle) -> Self {
        let width = if style.is_wide { None } else { style.columns };
        Self {
            header: table.header.clone(),
            columns: Columns::choose(table, more, width),
            width,
            wraps_after_key: table.wraps_after_key && width.is_some(),
            style,
            borders: None,
            errors: Vec::new(),
            losses: Losses::default(),
        }
    }

    /// Whether each row is one line within the terminal, and nothing is hidden or cut.
    pub(super) fn fits_whole(table: &Table, style: TableStyle) -> bool {
        let style = TableStyle { color: false, ..style };
        let mut drawn = Self::new(table, MoreRows::None, style);
        let width = drawn.width.unwrap_or(usize::MAX);
        for row in &table.rows {
            match drawn.row(row).as_slice() {
                [line] if line.width() <= width => {}
                _ => return false,
            }
        }
        drawn.losses.sentence(&drawn.header, MoreRows::None).is_none()
    }

    pub(super) fn write_row(&mut self, row: &[Cell], out: &mut Sink) -> io::Result<()> {
        out.drawn(&self.row(row).join("\n"))
    }

    pub(super) fn end(&mut self, out: &mut Sink) -> io::Result<()> {
        if let Some(borders) = &self.borders {
            out.drawn(&borders.bottom)?;
        }
        for error in &self.errors {
            let error = wrap_message(error, self.style.columns.unwrap_or(usize::MAX));
            out.drawn(&Cell::new(error, Tone::Bad).render(self.style.color))?;
        }
        self.announce_losses(MoreRows::None, out)
    }

    pub(super) fn announce_losses(&mut self, more: MoreRows, out: &mut Sink) -> io::Result<()> {
        if !self.losses.is_announced
            && let Some(sentence) = self.losses.sentence(&self.header, more)
        {
            self.losses.is_announced = true;
            out.note(&sentence)?;
        }
        Ok(())
    }

    /// The lines of a row, followed by the essential cells of hidden columns. Keeps the row's
    /// errors for the end.
    fn row(&mut self, row: &[Cell]) -> Vec<String> {
        let mut lines = match &self.borders {
            Some(borders) => vec![borders.row(row)],
            None => self.wrapped_lines(row),
        };
        for &index in &self.columns.hidden {
            let Some(cell) = row.get(index).filter(|cell| !cell.text.is_empty()) else {
                continue;
            };
            if !cell.is_essential {
                self.losses.hidden_columns.insert(index);
                continue;
            }
            let heading = self.header.get(index).copied().unwrap_or_default();
            for line in cell.text.lines() {
                lines.push(match cell.kind {
                    Kind::Command => format!("  {line}"),
                    _ => format!("  {heading}: {line}"),
                });
            }
        }
        for error in row.iter().flat_map(|cell| cell.error.lines()) {
            self.errors.push(format!("{}: {error}", self.label(row)));
        }
        lines
    }

    /// The text that identifies a row in its errors: its first visible cell that is not empty.
    fn label<'a>(&self, row: &'a [Cell]) -> &'a str {
        self.columns
            .shown
            .iter()
            .filter_map(|it| row.get(it.index))
            .map(|cell| cell.text.as_str())
            .find(|text| !text.is_empty())
            .unwrap_or_default()
    }

    /// Like [`Self::lines`], but a key that is wider than its column gets its own line if the table
    /// allows that.
    fn wrapped_lines(&mut self, row: &[Cell]) -> Vec<String> {
        if self.wraps_after_key
            && let Some((key, others)) = row.split_first()
            && self.columns.shown.first().is_some_and(|column| key.text.width() > column.width)
        {
            let mut lines = self.lines(std::slice::from_ref(key));
            lines.extend(self.lines(&[&[Cell::blank()], others].concat()));
            return lines;
        }
        self.lines(row)
    }

    /// The lines of a row's visible cells. A cell that is wider than its column moves the rest of
    /// its line to the right.
    fn lines(&mut self, row: &[Cell]) -> Vec<String> {
        // Each line with its width, which differs from its length if it has colours.
        let mut lines: Vec<(String, usize)> = Vec::new();
        let mut start = 0_usize;
        for (position, column) in self.columns.shown.iter().enumerate() {
            let Some(cell) = row.get(column.index) else {
                continue;
            };

            let is_last = position + 1 == self.columns.shown.len();
            let pushed_to = lines.first().map_or(0, |(_, used)| used + GAP);
            let room = match self.width {
                None => usize::MAX,
                Some(width) if is_last => width.saturating_sub(start.max(pushed_to)),
                Some(_) => column.width,
            };
            let parts = match shortened(cell, room, self.style) {
                Some(short) => {
                    self.losses.cut_values += 1;
                    vec![short.into()]
                }
                None => parts(cell, room),
            };

            lines.resize(lines.len().max(parts.len()), (String::new(), 0));
            for ((line, used), part) in lines.iter_mut().zip(parts) {
                let width = part.width();
                let mut begin = start;
                if self.columns.numeric.contains(&column.index) {
                    begin += column.width.saturating_sub(width);
                }
                let gap = begin.saturating_sub(*used).max(GAP.min(start));
                line.extend(std::iter::repeat_n(' ', gap));
                *used += gap + width;
                if self.style.color && cell.tone != Tone::Plain && !cell.text.is_empty() {
                    *line += &cell.tone.paint(&part);
                } else {
                    *line += &part;
                }
            }
            start += column.width + GAP;
        }
        lines.into_iter().map(|(line, _)| line).collect()
    }
}

fn sort_members(table: &mut Table) {
    if table.lists_members
        && let Some(index) = table.header.iter().position(|heading| *heading == "NAME")
    {
        table.rows.sort_by(|one, other| {
            let [one, other] =
                [one, other].map(|row| row.get(index).map_or("", |it| it.text.as_str()));
            name_order(one).cmp(&name_order(other))
        });
    }
}

/// The short form of a value that is binary or wider than `room`; `None` if the cell is shown
/// whole.
fn shortened(cell: &Cell, room: usize, style: TableStyle) -> Option<String> {
    let room = if room < MIN_VALUE { PREFERRED_VALUE } else { room };
    match cell.kind {
        Kind::Binary { size } if !style.is_wide => Some(literal::binary_label(size)),
        Kind::Value if cell.text.width() > room => Some(cut(&cell.text, room)),
        _ => None,
    }
}

/// The start of the text with an ellipsis, at most `room` columns wide.
fn cut(text: &str, room: usize) -> String {
    let (start, _) = text.unicode_truncate(room.saturating_sub(1));
    format!("{start}…")
}

/// The lines of a cell that is shown whole.
fn parts(cell: &Cell, room: usize) -> Vec<Cow<'_, str>> {
    let text = &cell.text;
    match cell.kind {
        Kind::Blank => Vec::new(),
        _ if cell.has_dash() => vec!["-".into()],
        Kind::Text | Kind::Error => text
            .lines()
            .flat_map(|line| fill(layout::unbreakable(line), room.max(MIN_TEXT), 0))
            .map(Cow::Owned)
            .collect(),
        _ => text.lines().map(Cow::Borrowed).collect(),
    }
}
