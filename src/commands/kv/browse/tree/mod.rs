//! The tree that the user sees: the rows of open directories in one sorted list, and the selected
//! one.
//!
//! A gap is a row for keys that are not loaded. Loading replaces it by rows and smaller gaps. If
//! there are too many rows, distant ones become gaps again, so that the memory is bounded for any
//! number of keys.

mod chain;
mod changes;
mod fill;
mod row;

use std::collections::BTreeSet;
use std::ops::Range;

use etcdtool_client::kv::KeyRange;
use etcdtool_keys::keyspace::Levels;

use self::row::{DIRECTORY, KEY, range_before, range_from};

pub(super) use self::chain::common_directory;
pub(super) use self::changes::TreeChange;
pub(super) use self::fill::Page;
pub(super) use self::row::{Gap, Kind, Row, end_of};

/// The number of keys in the first page of a level.
const FIRST_PAGE: i64 = 200;

pub(super) struct Tree {
    levels: Levels,
    rows: Vec<Row>,
    selected: usize,
    /// Whether the last move of the selection was upward.
    is_upward: bool,
    /// The changes since the current page was requested; `None` if no request is running.
    recent: Option<Vec<TreeChange>>,
    /// Closed directories that have lost keys and may now be empty.
    doubtful: BTreeSet<Vec<u8>>,
}

/// A gap to load.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Wanted {
    pub gap: Gap,
    /// The length of the parent directory's name.
    pub known: usize,
    /// Whether the gap's last keys are needed, not its first ones.
    pub from_end: bool,
}

/// Where a key is in the tree.
enum KeyPosition {
    /// The key's row, or a closed directory that contains the key.
    Row(usize),
    Gap(usize),
    /// A chain that shares only its first directories with the key.
    Beside(usize),
    /// The key has no row yet. Holds the index and the row to insert.
    Missing(usize, Row),
}

impl Tree {
    /// A tree of the keys in this range, which all have the prefix of the levels.
    pub(super) fn new(levels: Levels, range: KeyRange) -> Self {
        Self {
            rows: vec![gap(range, levels.prefix.len(), 0)],
            levels,
            selected: 0,
            is_upward: false,
            recent: None,
            doubtful: BTreeSet::new(),
        }
    }

    pub(super) fn rows(&self) -> &[Row] {
        &self.rows
    }

    pub(super) fn selected(&self) -> usize {
        self.selected
    }

    pub(super) fn selected_row(&self) -> Option<&Row> {
        self.rows.get(self.selected)
    }

    pub(super) fn select(&mut self, row: usize) {
        let row = row.min(self.rows.len().saturating_sub(1));
        if row != self.selected {
            self.is_upward = row < self.selected;
        }
        self.selected = row;
    }

    /// Moves the selection by this number of rows, but stops at a gap. Returns the number of steps
    /// not taken.
    pub(super) fn step(&mut self, mut rows: isize) -> isize {
        let is_upward = rows < 0;
        let waits = self.selected_row().is_some_and(Row::is_gap) && self.is_upward == is_upward;
        while rows != 0 && !waits {
            let before = self.selected;
            self.select(before.saturating_add_signed(rows.signum()));
            if self.selected == before {
                return 0;
            }
            rows -= rows.signum();
            if self.selected_row().is_some_and(Row::is_gap) {
                break;
            }
        }
        rows
    }

    /// Selects the last row. If that is a gap, it will be loaded from its end.
    pub(super) fn select_last(&mut self) {
        self.select(usize::MAX);
        self.is_upward = true;
    }

    /// Opens the selected directory. Returns false if no closed directory is selected.
    pub(super) fn open(&mut self) -> bool {
        self.open_at(self.selected)
    }

    fn open_at(&mut self, index: usize) -> bool {
        let Some(row) = self.rows.get_mut(index) else {
            return false;
        };
        let Kind::Directory { is_open } = &mut row.kind else {
            return false;
        };
        if *is_open {
            return false;
        }
        *is_open = true;
        let content = gap(KeyRange::prefix(&*row.name), row.name.len(), row.depth + 1);
        self.insert(index + 1, [content]);
        true
    }

    /// Closes the selected directory, or else selects the row's parent directory.
    pub(super) fn close(&mut self) {
        let Some(row) = self.rows.get_mut(self.selected) else {
            return;
        };
        if let Kind::Directory { is_open } = &mut row.kind
            && *is_open
        {
            *is_open = false;
            // The directory may be empty without the tree having noticed, so have its keys counted
            // again.
            self.doubtful.insert(row.name.clone());
            let content = self.content(self.selected);
            self.rows.drain(content);
            return;
        }
        if let Some(parent) = self.parent(self.selected) {
            self.select(parent);
        }
    }

    /// The index of a row's parent directory.
    fn parent(&self, index: usize) -> Option<usize> {
        let depth = self.rows.get(index)?.depth;
        let before = self.rows.get(..index)?;
        before.iter().rposition(|row| row.depth < depth)
    }

    /// The rows in an open directory.
    fn content(&self, directory: usize) -> Range<usize> {
        let start = directory + 1;
        let depth = self.rows.get(directory).map_or(0, |row| row.depth);
        let rest = self.rows.get(start..).unwrap_or_default();
        let length = rest.iter().position(|row| row.depth <= depth);
        start..start + length.unwrap_or(rest.len())
    }

    /// The gap among `rows` that is nearest to the selection.
    pub(super) fn wanted(&self, rows: Range<usize>) -> Option<Wanted> {
        let indices = rows.start..rows.end.min(self.rows.len());
        let gaps = indices.filter_map(|index| {
            let row = self.rows.get(index)?;
            let Kind::Gap(gap) = &row.kind else {
                return None;
            };
            Some((index, row.known, gap))
        });
        let nearest = gaps.min_by_key(|(index, ..)| index.abs_diff(self.selected));
        nearest.map(|(index, known, gap)| Wanted {
            gap: gap.clone(),
            known,
            from_end: index < self.selected || (index == self.selected && self.is_upward),
        })
    }

    /// Selects this key or directory, which must exist, and opens its parent directories.
    pub(super) fn reveal(&mut self, name: &[u8], is_directory: bool) {
        loop {
            if let Some(index) = self.index_of(name, is_directory) {
                return self.select(index);
            }
            match self.locate(name) {
                KeyPosition::Row(directory) => {
                    if !self.open_at(directory) {
                        return;
                    }
                }
                KeyPosition::Gap(index) => self.split(index, name),
                KeyPosition::Beside(chain) => self.branch(chain, name),
                KeyPosition::Missing(index, row) => self.insert(index, [row]),
            }
        }
    }

    /// Opens and selects the directory with this name, or the chain that begins with it.
    pub(super) fn enter(&mut self, name: &[u8]) {
        let is_it = |row: &Row| row.is_directory() && row.name.starts_with(name);
        if let Some(index) = self.rows.iter().position(is_it) {
            self.select(index);
            self.open();
        }
    }

    /// Splits the gap at `index` around a new row for `key`.
    fn split(&mut self, index: usize, key: &[u8]) {
        let Some(row) = self.rows.get(index).cloned() else {
            return;
        };
        let Kind::Gap(Gap { range, .. }) = &row.kind else {
            return;
        };
        let new = self.row_of(key, row.known, row.depth);
        let part = |range| gap(range, row.known, row.depth);
        let before = range_before(range, &new.name).map(part);
        let after = range_from(range, &new.end()).map(part);
        let rows = before.into_iter().chain([new]).chain(after);
        self.rows.splice(index..=index, rows);
    }

    /// The row that represents `key` inside the directory whose name is the key's first `known`
    /// bytes.
    fn row_of(&self, key: &[u8], known: usize, depth: usize) -> Row {
        let directory = self.levels.below(key, known);
        Row {
            name: directory.unwrap_or(key).to_vec(),
            known,
            depth,
            kind: match directory {
                Some(_) => Kind::Directory { is_open: false },
                None => Kind::Key,
            },
        }
    }

    fn locate(&self, key: &[u8]) -> KeyPosition {
        let mut known = self.levels.prefix.len();
        let mut depth = 0;
        loop {
            let new = self.row_of(key, known, depth);
            let found = self.rows.binary_search_by(|row| row.order().cmp(&new.order()));
            let is_its_chain = |row: &Row| {
                new.is_directory() && row.is_directory() && row.name.starts_with(&new.name)
            };
            let index = match found {
                Ok(index) => index,
                Err(index) if self.rows.get(index).is_some_and(is_its_chain) => index,
                Err(index) => {
                    // Check both neighbours, because a gap can begin exactly at the new row's name.
                    let mut near = [index.checked_sub(1), Some(index)].into_iter().flatten();
                    let covers = |index: &usize| match self.rows.get(*index).map(|row| &row.kind) {
                        Some(Kind::Gap(gap)) => gap.range.contains(&new.name),
                        _ => false,
                    };
                    return match near.rfind(covers) {
                        Some(gap) => KeyPosition::Gap(gap),
                        None => KeyPosition::Missing(index, new),
                    };
                }
            };

            match self.rows.get(index) {
                Some(row) if !key.starts_with(&row.name) => return KeyPosition::Beside(index),
                Some(Row { name, kind, .. }) if *kind == (Kind::Directory { is_open: true }) => {
                    known = name.len();
                    depth += 1;
                }
                _ => return KeyPosition::Row(index),
            }
        }
    }

    /// Inserts rows; the selected row stays selected.
    fn insert(&mut self, index: usize, rows: impl IntoIterator<Item = Row>) {
        let before = self.rows.len();
        self.rows.splice(index..index, rows);
        if index <= self.selected && before > 0 {
            self.selected += self.rows.len() - before;
        }
    }

    /// Removes a row and any parent directories that become empty. If the row was selected, selects
    /// the next one.
    fn remove(&mut self, mut index: usize) {
        loop {
            let parent = self.parent(index);
            self.rows.remove(index);
            if index < self.selected || self.selected >= self.rows.len() {
                self.selected = self.selected.saturating_sub(1);
            }
            match parent {
                Some(directory) if self.content(directory).is_empty() => index = directory,
                Some(directory) => return self.join(directory),
                None => return,
            }
        }
    }

    /// The index of the row with this name.
    fn index_of(&self, name: &[u8], is_directory: bool) -> Option<usize> {
        let rank = if is_directory { DIRECTORY } else { KEY };
        let found = self.rows.binary_search_by(|row| row.order().cmp(&(name, rank)));
        found.ok()
    }
}

fn gap(range: KeyRange, known: usize, depth: usize) -> Row {
    Row {
        name: range.key().to_vec(),
        known,
        depth,
        kind: Kind::Gap(Gap { range, page: FIRST_PAGE }),
    }
}

#[cfg(test)]
mod tests;
