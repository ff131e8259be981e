//! The widths of columns.

use etcdtool_client::base::wrap::words;
use unicode_width::UnicodeWidthStr;

/// The minimum width of a column with long text, which wraps between words.
pub(super) const MIN_TEXT: usize = 24;

/// How tables look on standard output.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TableStyle {
    pub(super) color: bool,
    /// The width of the terminal, if there is one.
    pub(super) columns: Option<usize>,
    /// Whether nothing is hidden or cut, as with `-o wide`.
    pub(super) is_wide: bool,
    pub(super) has_borders: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Column {
    pub(super) index: usize,
    /// The width of the content, without padding.
    pub(super) width: usize,
    /// The width at which no cell wraps.
    pub(super) needed: usize,
}

impl Column {
    /// A column of minimum width. Words are never broken, since they may be URLs or IDs.
    pub(super) fn new<'a>(index: usize, cells: impl Iterator<Item = &'a str>) -> Self {
        let mut width = 0;
        let mut needed = 0;
        for line in cells.flat_map(str::lines) {
            let whole = line.width();
            let longest_word = unbreakable(line).iter().map(|it| it.trim_end().width()).max();
            needed = needed.max(whole);
            width = width.max(longest_word.unwrap_or(0).max(whole.min(MIN_TEXT)));
        }
        Self { index, width, needed }
    }

    /// Raises the column's width to `width`, and the width at which no cell wraps to `needed`.
    pub(super) fn at_least(self, width: usize, needed: usize) -> Self {
        Self {
            index: self.index,
            width: self.width.max(width),
            needed: self.needed.max(needed).max(width),
        }
    }

    /// The column at the width at which no cell wraps, up to `most`.
    pub(super) fn whole(self, most: usize) -> Self {
        let width = self.needed.min(most);
        Self { width, ..self }
    }
}

/// Splits a line into words and whole commands, each with its trailing space. Other quoted text may
/// be split, because it can be long.
pub(super) fn unbreakable(line: &str) -> Vec<&str> {
    words(line)
        .into_iter()
        .flat_map(|part| part.split_inclusive(move |c| c == ' ' && !part.starts_with('`')))
        .collect()
}

/// Distributes `room` among the columns that would wrap, each up to the width it needs.
pub(super) fn widen<'a>(columns: impl IntoIterator<Item = &'a mut Column>, mut room: usize) {
    let mut wrapped: Vec<_> =
        columns.into_iter().filter(|column| column.width < column.needed).collect();
    wrapped.sort_by_key(|column| column.needed - column.width);
    let mut left = wrapped.len();
    for column in wrapped {
        let share = (room / left).min(column.needed - column.width);
        column.width += share;
        room -= share;
        left -= 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn columns(cells: &[&str]) -> Vec<Column> {
        let cells = cells.iter().enumerate();
        cells.map(|(index, cell)| Column::new(index, [*cell].into_iter())).collect()
    }

    fn widths(columns: &[Column]) -> Vec<usize> {
        columns.iter().map(|column| column.width).collect()
    }

    #[test]
    fn only_long_text_wraps_and_only_between_words() {
        let text = "the member is up but has no leader at the moment";
        let url = "https://a-rather-long-host-name.example.com:2379";
        assert_eq!(widths(&columns(&[text, url, "10 MB of 2 GB"])), [24, 48, 13]);
    }

    #[test]
    fn room_is_distributed_among_columns_that_wrap() {
        let long = "word ".repeat(20);
        let mut columns = columns(&[&long, "a text of thirty characters...", &long]);
        widen(&mut columns, 38);
        assert_eq!(widths(&columns), [40, 30, 40]);
    }
}
