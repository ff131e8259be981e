//! The widths of columns, and which columns of a table with borders fit a terminal.

use etcdtool_client::base::wrap::words;
use unicode_width::UnicodeWidthStr;

/// The minimum width of a column with long text, which wraps between words.
pub(super) const MIN_TEXT: usize = 24;
/// The width of a column's border and of the spaces around its content.
const PADDING: usize = 3;

/// How tables look on standard output.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TableStyle {
    pub(super) color: bool,
    /// The width of the terminal, if there is one.
    pub(super) columns: Option<usize>,
    /// `-o wide`: nothing is hidden or cut.
    pub(super) is_wide: bool,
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

    /// Widens the column so that no line of these texts wraps.
    pub(super) fn fitting<'a>(self, texts: impl Iterator<Item = &'a str>) -> Self {
        let width = texts.flat_map(str::lines).map(str::width).fold(self.width, usize::max);
        Self { width, ..self }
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

/// Removes columns in the order of `expendable` until the others fit, and distributes the remaining
/// width. Returns `None` if the other columns don't fit.
pub(super) fn fit(
    mut columns: Vec<Column>,
    expendable: impl IntoIterator<Item = usize>,
    terminal: usize,
) -> Option<Vec<Column>> {
    let mut expendable = expendable.into_iter();
    loop {
        let taken: usize = columns.iter().map(|column| column.width + PADDING).sum();
        if let Some(room) = terminal.checked_sub(taken + 1) {
            widen(&mut columns, room);
            return Some(columns);
        }
        let next = expendable.next()?;
        columns.retain(|column| column.index != next);
    }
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

    fn widths(columns: Option<Vec<Column>>) -> Option<Vec<(usize, usize)>> {
        let columns = columns?.into_iter();
        Some(columns.map(|column| (column.index, column.width)).collect())
    }

    #[test]
    fn expendable_columns_are_removed_until_the_others_fit() {
        let columns = columns(&["aaaaaaaaaa", "bbbbbbbbbb", "cccccccccc"]);
        let fit = |terminal| widths(fit(columns.clone(), [2, 0], terminal));
        assert_eq!(fit(40), Some(vec![(0, 10), (1, 10), (2, 10)]));
        assert_eq!(fit(39), Some(vec![(0, 10), (1, 10)]));
        assert_eq!(fit(26), Some(vec![(1, 10)]));
        assert_eq!(fit(13), None);
    }

    #[test]
    fn only_long_text_wraps_and_only_between_words() {
        let text = "the member is up but has no leader at the moment";
        let url = "https://a-rather-long-host-name.example.com:2379";
        let columns = columns(&[text, url, "10 MB of 2 GB"]);
        assert_eq!(columns.iter().map(|c| c.width).collect::<Vec<_>>(), [24, 48, 13]);
        assert_eq!(widths(fit(columns, [], 100)), Some(vec![(0, 29), (1, 48), (2, 13)]));
    }

    #[test]
    fn room_is_distributed_among_columns_that_wrap() {
        let long = "word ".repeat(20);
        let columns = columns(&[&long, "a text of thirty characters...", &long]);
        assert_eq!(widths(fit(columns, [], 120)), Some(vec![(0, 40), (1, 30), (2, 40)]));
    }
}
