//! The description of a table. A command describes its table once, and `terminal/` draws it.

use super::Cell;

/// Makes a table from a row per item and a heading and value per column; without items, a table
/// with one row.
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

/// The content of a table. Its methods name a column by its heading.
#[derive(Clone, Debug)]
pub struct Table {
    pub(super) header: Vec<&'static str>,
    pub(super) rows: Vec<Vec<Cell>>,
    pub(super) details: Vec<&'static str>,
    pub(super) expendable: Vec<&'static str>,
    pub(super) optional: Vec<&'static str>,
    pub(super) lists_members: bool,
    pub(super) wraps_after_key: bool,
    pub(super) if_empty: &'static str,
}

impl Table {
    pub fn new(header: &[&'static str]) -> Self {
        Self {
            header: header.to_vec(),
            rows: Vec::new(),
            details: Vec::new(),
            expendable: Vec::new(),
            optional: Vec::new(),
            lists_members: false,
            wraps_after_key: false,
            if_empty: "no results",
        }
    }

    /// Returns the heading. A misspelled one would have no effect, so it panics in the tests.
    fn existing(&self, column: &'static str) -> &'static str {
        debug_assert!(self.header.contains(&column), "no column {column} in {:?}", self.header);
        column
    }

    /// Sets the columns that a narrow terminal hides, the least important first.
    #[must_use]
    pub fn expendable(mut self, columns: impl IntoIterator<Item = &'static str>) -> Self {
        self.expendable = columns.into_iter().map(|column| self.existing(column)).collect();
        self
    }

    /// Sets the columns that a terminal hides before it cuts any value, the least important first.
    #[must_use]
    pub fn details(mut self, columns: impl IntoIterator<Item = &'static str>) -> Self {
        self.details = columns.into_iter().map(|column| self.existing(column)).collect();
        self
    }

    /// Marks a column that is left out while it is empty in every row, even if it would fit.
    #[must_use]
    pub fn optional(mut self, column: &'static str) -> Self {
        self.optional.push(self.existing(column));
        self
    }

    /// Marks a table with a row for each member. NAME is its first column, and the rows are sorted
    /// by name.
    #[must_use]
    pub fn of_members(mut self) -> Self {
        self.lists_members = true;
        self
    }

    /// Lets a terminal continue a row on the next line if the key in its first column is too long.
    #[must_use]
    pub fn wrapping_after_key(mut self) -> Self {
        self.wraps_after_key = true;
        self
    }

    /// Sets the sentence that is shown instead of a table without rows. With an empty sentence,
    /// nothing is shown.
    #[must_use]
    pub fn if_empty(mut self, sentence: &'static str) -> Self {
        self.if_empty = sentence;
        self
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

    /// The cells of the column with this index.
    pub(super) fn column(&self, index: usize) -> impl Iterator<Item = &Cell> + Clone {
        self.rows.iter().filter_map(move |row| row.get(index))
    }

    /// The indexes of the columns with these headings.
    pub(super) fn indexes_of(&self, headings: &[&str]) -> impl Iterator<Item = usize> {
        headings.iter().filter_map(|name| self.header.iter().position(|heading| heading == name))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    #[should_panic(expected = "no column NMAE")]
    fn misspelled_column_fails() {
        let _ = table!("NAME" => "m1").expendable(["NMAE"]);
    }
}
