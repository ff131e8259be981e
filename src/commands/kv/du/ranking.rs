//! The table of `du` on a terminal: the largest directories first, down to the first level that has
//! several directories.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::{io, iter};

use etcdtool_client::base::{Reporter, counted};
use etcdtool_keys::keyspace::Levels;
use etcdtool_kubernetes::KeyNames;

use crate::commands::kv::shared::rows::{Row, name_cell, table_of_keys};
use crate::output::{Cell, Text, prefixes};

/// The deepest level that is shown without `--depth`.
pub(super) const MAX_DEPTH: usize = 4;
/// How many directories to keep per level.
const MAX_ROWS: usize = 100;

pub(super) trait Ranked: Row {
    fn name(&self) -> &[u8];
    /// The label of a special row, such as the total; empty for a directory.
    fn note(&self) -> &'static str;
    /// The keys, bytes and revisions, or their growth.
    fn numbers(&self) -> [i128; 3];
    fn cells(numbers: [i128; 3]) -> [String; 3];
}

/// Collects the largest directories.
pub(super) struct Ranking<R> {
    /// Used to choose the depth automatically; `None` if all levels are shown.
    levels: Option<Levels>,
    rows: BTreeMap<usize, Largest<R>>,
    /// The total, and the top keys.
    last: Vec<R>,
    omitted: usize,
}

struct Largest<R> {
    rows: Vec<R>,
    /// The number of directories on this level, including those dropped from `rows`.
    count: usize,
}

impl<R: Ranked> Ranking<R> {
    /// With `levels`, a level is shown only if the one above it has a single directory.
    pub(super) fn new(levels: Option<Levels>) -> Self {
        Self { levels, rows: BTreeMap::new(), last: Vec::new(), omitted: 0 }
    }

    pub(super) fn row(&mut self, row: R) {
        if !row.note().is_empty() {
            return self.last.push(row);
        }
        let level = self.levels.as_ref().map_or(1, |levels| level(row.name(), levels));
        let largest = self.rows.entry(level).or_insert(Largest { rows: Vec::new(), count: 0 });
        largest.count += 1;
        largest.rows.push(row);
        if largest.rows.len() >= 2 * MAX_ROWS {
            keep_largest(&mut largest.rows);
        }
    }

    pub(super) fn write(&mut self, names: Option<KeyNames>, out: &mut Text<'_>) -> io::Result<()> {
        let directories = self.take();
        let mut table = table_of_keys(&["PREFIX", "KEYS", "SIZE", "REVISIONS"], names)
            .expendable(names.map(|_| "KUBERNETES").into_iter().chain(["REVISIONS", "KEYS"]))
            .wrapping_after_key();
        let line = |row: &R| (row.name().to_vec(), row.note(), row.numbers());
        let rest = self.rest(&directories).map(|rest| (Vec::new(), prefixes::OTHER_KEYS, rest));
        let lines = directories.iter().map(line).chain(rest).chain(self.last.iter().map(line));
        for (name, note, numbers) in lines {
            let mut cells = vec![prefixes::label(out, &name, note)];
            cells.extend(R::cells(numbers).map(Cell::from));
            cells.extend(name_cell(&name, names));
            table.row(cells);
        }
        out.table(table)
    }

    /// The numbers for the "other keys" row: the total minus the shown directories. Among nested
    /// directories, the innermost ones count if the depth was chosen automatically, and otherwise
    /// the outermost.
    fn rest(&self, directories: &[R]) -> Option<[i128; 3]> {
        let mut rest = self.last.first()?.numbers();
        for row in directories {
            let covers = |other: &[u8]| match self.levels {
                Some(_) => other.starts_with(row.name()),
                None => row.name().starts_with(other),
            };
            if directories.iter().map(R::name).any(|other| other != row.name() && covers(other)) {
                continue;
            }
            for (left, number) in iter::zip(&mut rest, row.numbers()) {
                *left -= number;
            }
        }
        (!directories.is_empty() && rest != [0; 3]).then_some(rest)
    }

    /// Removes all rows, and returns those to show.
    fn take(&mut self) -> Vec<R> {
        let mut rows = Vec::new();
        let mut count = 0;
        for largest in std::mem::take(&mut self.rows).split_off(&1).into_values() {
            count += largest.count;
            rows.extend(largest.rows);
            if largest.count > 1 {
                break;
            }
        }
        keep_largest(&mut rows);
        self.omitted += count - rows.len();
        rows
    }

    pub(super) fn report_omitted(&self, reporter: &Reporter) {
        if self.omitted > 0 {
            let more = counted(self.omitted, "more prefix", "more prefixes");
            reporter.status(&format!("… and {more}; use -o plain to list them all"));
        }
    }
}

/// How many levels `directory` is below the prefix. `/` is level 0, because it has no name.
fn level(directory: &[u8], levels: &Levels) -> usize {
    let start = levels.prefix.len();
    let next = |known: &usize| levels.below(directory, *known).map(<[u8]>::len);
    let ends = iter::successors(next(&start), next);
    ends.filter(|end| *end > start + levels.separator.len()).count()
}

fn keep_largest<R: Ranked>(rows: &mut Vec<R>) {
    rows.sort_by_cached_key(|row| {
        let [_, bytes, _] = row.numbers();
        (Reverse(bytes), row.name().to_vec())
    });
    rows.truncate(MAX_ROWS);
}
