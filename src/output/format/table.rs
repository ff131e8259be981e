//! Human-readable tables. On a terminal they have no borders and fit its width; in a pipe they are complete.

use std::borrow::Cow;

use etcdtool_client::base::printable_lines;
use unicode_width::UnicodeWidthStr;

use super::Tone;
use crate::output::{human_duration, with_human_durations};

/// One cell. Control characters in its text are escaped, except line breaks.
#[derive(Clone, Debug)]
pub struct Cell {
    pub(super) text: String,
    pub(super) tone: Tone,
    pub(super) is_command: bool,
    /// Replaces the text on a terminal.
    terminal_text: Option<String>,
}

impl Cell {
    pub fn new(text: impl ToString, tone: Tone) -> Self {
        Self {
            text: printable_lines(text.to_string()),
            tone,
            is_command: false,
            terminal_text: None,
        }
    }

    /// A cell that is never hidden, and never wraps: the first half of a command could be another valid command.
    pub fn command(text: impl ToString) -> Self {
        Self {
            is_command: true,
            ..Self::from(text)
        }
    }

    /// Sets a different text for terminals.
    #[must_use]
    pub fn on_terminal(self, text: impl Into<String>) -> Self {
        let terminal_text = Some(printable_lines(text));
        Self {
            terminal_text,
            ..self
        }
    }

    /// `yes` or `no` on a terminal, `true` or `false` in a pipe.
    pub fn flag(is_set: bool) -> Self {
        Self::from(is_set).on_terminal(if is_set { "yes" } else { "no" })
    }

    /// `2h 30m` on a terminal, `8998s` in a pipe.
    pub fn seconds(seconds: i64) -> Self {
        Self::from(format!("{seconds}s")).on_terminal(human_duration(seconds))
    }

    /// Makes the durations in the cell's text human-readable on a terminal.
    #[must_use]
    pub fn with_durations(self) -> Self {
        let text = with_human_durations(&self.text);
        self.on_terminal(text)
    }

    /// A cell that is green if `is_good`, else red.
    pub fn verdict(text: impl ToString, is_good: bool) -> Self {
        Self::new(text, if is_good { Tone::Good } else { Tone::Bad })
    }

    /// The number of terminal columns that the text takes; `None` if it has several lines.
    pub(super) fn width_of_line(&self) -> Option<usize> {
        match &self.text {
            text if text.contains('\n') => None,
            text if text.is_ascii() => Some(text.len()),
            text => Some(text.width()),
        }
    }

    /// The text, with each line coloured on its own, since borders separate them.
    pub(super) fn render(&self, color: bool) -> Cow<'_, str> {
        if !color || self.tone == Tone::Plain {
            return self.text.as_str().into();
        }
        let lines = self.text.split('\n').map(|line| match line {
            "" => String::new(),
            _ => self.tone.paint(line),
        });
        lines.collect::<Vec<_>>().join("\n").into()
    }
}

impl<T: ToString> From<T> for Cell {
    fn from(text: T) -> Self {
        Self::new(text, Tone::Plain)
    }
}

/// Makes a table from a row per item and a heading and value per column; without items, a table with one row.
macro_rules! table {
    ($items:expr, |$item:pat_param| { $($heading:literal => $value:expr),+ $(,)? }) => {{
        let mut table = $crate::output::Table::new(&[$($heading),+]);
        for $item in $items {
            table.row([$($crate::output::Cell::from($value)),+]);
        }
        table
    }};
    ($($heading:literal => $value:expr),+ $(,)?) => {{
        let mut table = $crate::output::Table::new(&[$($heading),+]);
        table.row([$($crate::output::Cell::from($value)),+]);
        table
    }};
}
pub(crate) use table;

/// The content of a table.
#[derive(Clone, Debug)]
pub struct Table {
    pub(super) header: Vec<&'static str>,
    pub(super) rows: Vec<Vec<Cell>>,
    pub(super) expendable: Vec<&'static str>,
    pub(super) only_on_terminal: Option<&'static str>,
    pub(super) lists_keys: bool,
}

impl Table {
    pub fn new(header: &[&'static str]) -> Self {
        Self {
            header: header.to_vec(),
            rows: Vec::new(),
            expendable: Vec::new(),
            only_on_terminal: None,
            lists_keys: false,
        }
    }

    /// Sets the columns that a narrow terminal hides, the least important first.
    #[must_use]
    pub fn expendable(mut self, columns: impl IntoIterator<Item = &'static str>) -> Self {
        self.expendable = columns.into_iter().collect();
        self
    }

    /// Marks a column that is left out in a pipe.
    #[must_use]
    pub fn only_on_terminal(mut self, column: &'static str) -> Self {
        self.only_on_terminal = Some(column);
        self
    }

    /// Marks a table with keys in its first column. On a terminal nothing wraps or is hidden: a long key moves the rest of its row.
    #[must_use]
    pub fn of_keys(mut self) -> Self {
        self.lists_keys = true;
        self
    }

    /// Gives each cell its text for a terminal.
    pub(super) fn adapt_to_terminal(&mut self) {
        for cell in self.rows.iter_mut().flatten() {
            if let Some(text) = cell.terminal_text.take() {
                cell.text = text;
            }
        }
    }

    /// Adds a row with a cell for each column.
    pub fn row(&mut self, cells: impl IntoIterator<Item = Cell>) {
        self.rows.push(cells.into_iter().collect());
    }

    /// Adds the rows of a table with the same columns.
    pub(super) fn append(&mut self, other: &mut Self) {
        self.rows.append(&mut other.rows);
    }

    pub(super) fn len(&self) -> usize {
        self.rows.len()
    }

    /// The number of bytes in all cells.
    pub(super) fn bytes(&self) -> usize {
        self.rows.iter().flatten().map(|cell| cell.text.len()).sum()
    }
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::super::Sink;
    use super::*;

    fn shown(table: &Table, terminal: usize) -> String {
        let mut out = Sink::new(Box::new(io::sink()), false);
        let table = table.clone();
        table.write(&mut out, false, Some(terminal)).unwrap();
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
        assert_eq!(
            shown(&table, 45),
            format!("NAME: m1\n  URL: {url}\n  TERM: 7\n")
        );
    }
}
