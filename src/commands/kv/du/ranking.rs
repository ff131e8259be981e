//! The order of `du` on a terminal: the largest directories first, down to the level at which the keys divide.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::iter;

use crate::base::error::Result;
use crate::base::{Reporter, counted};
use crate::commands::kv::shared::rows::Row;
use crate::commands::kv::shared::show::ShowRows;
use crate::keys::keyspace::Levels;

/// The deepest level that is shown without `--depth`.
pub(super) const MAX_DEPTH: usize = 4;
/// The number of directories that are kept of each level.
const MAX_ROWS: usize = 100;

pub(super) trait Ranked: Row {
    /// None for the total and the rows after it.
    fn directory(&self) -> Option<&[u8]>;
    /// The size, or its growth.
    fn bytes(&self) -> i128;
}

/// Holds the largest directories back until the total arrives.
pub(super) struct Ranking<R> {
    /// None if all levels are shown.
    levels: Option<Levels>,
    rows: BTreeMap<usize, Largest<R>>,
    omitted: usize,
}

struct Largest<R> {
    rows: Vec<R>,
    /// Includes the rows that were dropped.
    count: usize,
}

impl<R: Ranked> Ranking<R> {
    /// With `levels`, a level is shown only if the one above it has a single directory.
    pub(super) fn new(levels: Option<Levels>) -> Self {
        Self {
            levels,
            rows: BTreeMap::new(),
            omitted: 0,
        }
    }

    pub(super) fn row(&mut self, row: R, show: &mut ShowRows<'_, R>) -> Result<()> {
        let Some(directory) = row.directory() else {
            let mut rows = self.take().into_iter().chain([row]);
            return rows.try_for_each(|row| show.row(row));
        };
        let levels = self.levels.as_ref();
        let level = levels.map_or(1, |levels| level(directory, levels));
        let largest = self.rows.entry(level).or_insert(Largest {
            rows: Vec::new(),
            count: 0,
        });
        largest.count += 1;
        largest.rows.push(row);
        if largest.rows.len() >= 2 * MAX_ROWS {
            keep_largest(&mut largest.rows);
        }
        Ok(())
    }

    /// Removes all rows, and returns those to show.
    fn take(&mut self) -> Vec<R> {
        let (mut rows, mut count) = (Vec::new(), 0);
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
            reporter.status(&format!("… and {more}: -o plain lists all"));
        }
    }
}

/// The number of names between the prefix and the end of the directory. It is 0 for `/`, which has no name.
fn level(directory: &[u8], levels: &Levels) -> usize {
    let start = levels.prefix.len();
    let next = |known: &usize| levels.below(directory, *known).map(<[u8]>::len);
    let ends = iter::successors(next(&start), next);
    ends.filter(|end| *end > start + levels.separator.len())
        .count()
}

fn keep_largest<R: Ranked>(rows: &mut Vec<R>) {
    rows.sort_by_cached_key(|row| (Reverse(row.bytes()), row.directory().map(<[u8]>::to_vec)));
    rows.truncate(MAX_ROWS);
}
