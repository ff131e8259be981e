//! Chooses the columns of a table: their order, their widths, and which of them are hidden.

use unicode_width::UnicodeWidthStr;

use super::MoreRows;
use crate::output::format::cell::Kind;
use crate::output::format::layout::{self, Column, MIN_TEXT};
use crate::output::format::{Cell, Table, Tone};
use crate::output::literal;

/// The space between two columns.
pub(super) const GAP: usize = 3;
/// Expendable columns are hidden before a value is cut to less than this width.
pub(super) const PREFERRED_VALUE: usize = 32;
/// A key that is this much longer than the median hides no column, and moves only its own row.
const KEY_TOLERANCE: usize = 16;
/// The maximum width of a column, so that one huge cell does not fill the other rows with spaces.
const MAX_WIDTH: usize = 200;
/// In a table that wraps after a key, no further column is hidden for keys above this width.
const MAX_KEY_BEFORE_WRAP: usize = 50;
/// The units that can follow a number.
const UNITS: &[&str] =
    &["", "%", "B", "kB", "MB", "GB", "TB", "MiB", "ns", "µs", "ms", "s", "m", "h", "d"];

/// The columns of a table.
pub(super) struct Columns {
    /// The visible columns, from left to right.
    pub(super) shown: Vec<Column>,
    /// The indexes of the columns that are left out.
    pub(super) hidden: Vec<usize>,
    /// The indexes of the columns that are aligned to the right.
    pub(super) numeric: Vec<usize>,
}

impl Columns {
    /// Fits the table into `width`. If even its essential columns are wider, its rows are wider
    /// than the terminal.
    pub(super) fn choose(table: &Table, more: MoreRows, width: Option<usize>) -> Self {
        let mut all = Vec::new();
        let mut hidden = Vec::new();
        for index in order(table) {
            if is_left_out(table, index, more) {
                hidden.push(index);
            } else {
                let heading = table.header.get(index).copied().unwrap_or_default();
                all.push(measure(table, index, heading, more));
            }
        }
        let shown = match width {
            Some(width) => fit(table, &all, more, width),
            None => all.iter().map(|it| it.whole(MAX_WIDTH)).collect(),
        };
        for column in &all {
            if !shown.iter().any(|it| it.index == column.index) {
                hidden.push(column.index);
            }
        }
        hidden.sort_unstable();
        let numeric =
            shown.iter().map(|column| column.index).filter(|it| is_numeric(table, *it)).collect();
        Self { shown, hidden, numeric }
    }
}

/// The indexes of all columns from left to right. A member's name comes first, and a value last,
/// where it can use the rest of the line.
fn order(table: &Table) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..table.header.len()).collect();
    indexes.sort_by_key(|index| {
        let is_name = table.lists_members && table.header.get(*index) == Some(&"NAME");
        (!is_name, has_values(table, *index))
    });
    indexes
}

fn has_values(table: &Table, index: usize) -> bool {
    table.column(index).any(|cell| cell.kind.is_value())
}

fn is_empty(table: &Table, index: usize) -> bool {
    table.column(index).all(|cell| cell.text.is_empty())
}

/// Whether a column is left out at any width, because it is empty, and is optional or only holds
/// errors.
fn is_left_out(table: &Table, index: usize, more: MoreRows) -> bool {
    let heading = table.header.get(index).copied().unwrap_or_default();
    let is_optional = table.optional.contains(&heading) && more == MoreRows::None;
    let is_for_errors = table.column(index).all(|cell| cell.kind == Kind::Error);
    (is_optional || is_for_errors) && is_empty(table, index)
}

/// The minimum width of a column, and the width at which all its cells are whole.
fn measure(table: &Table, index: usize, heading: &str, more: MoreRows) -> Column {
    let mut column = Column::new(index, [heading].into_iter());
    let mut key_widths = Vec::new();
    for cell in table.column(index) {
        let whole = cell.text.lines().map(str::width).max().unwrap_or(0);
        column = match cell.kind {
            Kind::Text | Kind::Error | Kind::Blank => {
                let text = Column::new(index, [cell.text.as_str()].into_iter());
                column.at_least(text.width, whole)
            }
            Kind::Command => column.at_least(whole, whole),
            Kind::Value | Kind::WholeValue => column.at_least(whole.min(PREFERRED_VALUE), whole),
            Kind::Binary { size } => column.at_least(literal::binary_label(size).width(), whole),
            Kind::Key => {
                key_widths.push(whole);
                column.at_least(0, whole)
            }
        };
    }

    key_widths.sort_unstable();
    if let Some(median) = key_widths.get(key_widths.len().saturating_sub(1) / 2) {
        let limit = (median + KEY_TOLERANCE).max(MIN_TEXT);
        let mut usual = key_widths.iter().copied().rfind(|it| *it <= limit);
        if more == MoreRows::Possible {
            // Leave room for longer keys in later rows.
            usual = usual.max(Some(MIN_TEXT));
        }
        let max = if table.wraps_after_key && index == 0 { MAX_KEY_BEFORE_WRAP } else { MAX_WIDTH };
        column = column.at_least(usual.unwrap_or(0).min(max), 0);
    }
    column
}

/// The columns that fit, each with its share of the remaining room.
fn fit(table: &Table, all: &[Column], more: MoreRows, width: usize) -> Vec<Column> {
    let all = without_details(table, all, more, width);
    let all = all.as_slice();
    let without = |hidden: &[usize]| -> Vec<Column> {
        all.iter().filter(|it| !hidden.contains(&it.index)).copied().collect()
    };

    let mut hidden = Vec::new();
    for index in hiding_order(table, all) {
        if total_width(&without(&hidden)) <= width {
            break;
        }
        hidden.push(index);
    }

    // Hiding a wide column can make room for a narrow one that was hidden before it.
    for index in hidden.clone().into_iter().rev() {
        let others: Vec<usize> = hidden.iter().copied().filter(|it| *it != index).collect();
        if total_width(&without(&others)) <= width {
            hidden = others;
        }
    }

    let mut shown = without(&hidden);
    let mut room = width.saturating_sub(total_width(&shown));
    // A wider key column helps only if its longest key then fits.
    let mut wrapping = Vec::new();
    for column in &mut shown {
        if table.column(column.index).any(|it| it.kind == Kind::Key) {
            let missing = column.needed - column.width;
            if missing <= room {
                column.width += missing;
                room -= missing;
            }
        } else {
            wrapping.push(column);
        }
    }
    layout::widen(wrapping, room);
    shown
}

/// Removes empty columns and then the details, until the others fit without wrapping or cutting
/// anything.
fn without_details(table: &Table, all: &[Column], more: MoreRows, width: usize) -> Vec<Column> {
    let indexes = all.iter().map(|column| column.index);
    // While more rows can follow, an empty column may still get content.
    let empty = indexes.filter(|index| more == MoreRows::None && is_empty(table, *index));
    let mut kept = all.to_vec();
    for index in empty.chain(table.indexes_of(&table.details)) {
        let whole: Vec<Column> = kept.iter().map(|it| it.whole(usize::MAX)).collect();
        if total_width(&whole) <= width {
            break;
        }
        kept.retain(|column| column.index != index);
    }
    kept
}

/// The columns that are hidden if the others do not fit otherwise: the expendable ones, and then
/// those with commands.
fn hiding_order(table: &Table, all: &[Column]) -> Vec<usize> {
    let mut order: Vec<usize> = table.indexes_of(&table.expendable).collect();
    for column in all {
        if table.column(column.index).any(|cell| cell.kind == Kind::Command) {
            order.push(column.index);
        }
    }
    order
}

fn total_width(columns: &[Column]) -> usize {
    let widths: usize = columns.iter().map(|column| column.width + GAP).sum();
    widths.saturating_sub(GAP)
}

/// Whether at least two thirds of the column are numbers. A failure, such as `unknown` for a dead
/// member, does not count.
fn is_numeric(table: &Table, index: usize) -> bool {
    let filled = table.column(index).filter(|cell| !cell.text.is_empty() && cell.tone != Tone::Bad);
    let is_number = |cell: &&Cell| cell.kind == Kind::Text && is_quantity(&cell.text);
    let numbers = filled.clone().filter(is_number).count();
    numbers > 0 && numbers * 3 >= filled.count() * 2
}

/// Whether the text consists of numbers with units, such as `7`, `+1.5 kB` or `2h 30m`.
fn is_quantity(text: &str) -> bool {
    // A lease ID has 16 hexadecimal digits, which can all be decimal.
    if text.len() == 16 && text.bytes().all(|it| it.is_ascii_digit()) {
        return false;
    }
    let text = text.trim_start_matches(['+', '-']);
    text.starts_with(|first: char| first.is_ascii_digit())
        && text.split(' ').all(|word| {
            let unit = word.trim_start_matches(|it: char| it.is_ascii_digit() || it == '.');
            UNITS.contains(&unit) && word.matches('.').count() <= 1
        })
}
