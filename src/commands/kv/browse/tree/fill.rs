//! Replaces gaps by the rows of loaded pages, and distant rows by gaps.

use std::ops::Range;

use etcdtool_client::kv::KeyRange;
use etcdtool_keys::keyspace::Levels;

use super::chain::common_directory;
use super::row::{end_of, range_before, range_from};
use super::{Gap, Kind, Row, Tree, Wanted, gap};

/// The maximum number of keys in a page.
const MAX_PAGE: i64 = 5_000;
/// The maximum number of rows in memory. Many small open directories can exceed it.
const MAX_ROWS: usize = 20_000;
/// How many rows on each side of the selection are never replaced by a gap.
const KEPT: usize = 5_000;
/// The maximum number of rows that are replaced by one gap.
const REMOVED: usize = 1_000;

/// The loaded part of a gap.
#[derive(Clone, Debug)]
pub(in crate::commands::kv::browse) struct Page {
    pub wanted: Wanted,
    found: Vec<Found>,
    /// The parts of the gap before and after the found rows.
    pub before: Option<KeyRange>,
    pub after: Option<KeyRange>,
    /// The number of keys to load next.
    pub next: i64,
    /// Whether keys of the gap were not read.
    pub has_more: bool,
    pub revision: i64,
}

impl Page {
    /// Builds the page for the first or the last keys of a gap. `has_more` is whether more keys
    /// follow them in the gap.
    pub(in crate::commands::kv::browse) fn new<'k>(
        wanted: Wanted,
        levels: &Levels,
        keys: impl Iterator<Item = &'k [u8]>,
        has_more: bool,
        revision: i64,
    ) -> Self {
        let mut found: Vec<Found> = Vec::new();
        for key in keys {
            let directory = levels.below(key, wanted.known);
            let name = directory.unwrap_or(key);
            let is_directory = directory.is_some();
            match found.last_mut() {
                Some(last) if last.is_directory && last.name == name => {
                    let length = common_directory(levels, &last.chain, key, name.len());
                    last.chain.truncate(length);
                }
                _ => {
                    let mut chain = key.to_vec();
                    if is_directory {
                        chain.truncate(common_directory(levels, key, key, name.len()));
                    }
                    let name = name.to_vec();
                    found.push(Found { name, chain, is_directory });
                }
            }
        }

        let Gap { range, page } = &wanted.gap;
        let mut before = None;
        let mut after = None;
        // A directory at the edge of the page may have unread keys, so do not show it as a chain.
        if wanted.from_end
            && let Some(first) = found.first_mut()
        {
            first.chain.clone_from(&first.name);
            before = range_before(range, &first.name);
        }
        if has_more && let Some(last) = found.last_mut() {
            last.chain.clone_from(&last.name);
            after = range_from(range, &end_of(&last.name, last.is_directory));
        }

        // Grow the page if it held several rows. If one large directory filled it, a larger page
        // would not help.
        let next = if found.len() > 1 { page * 4 } else { *page };
        Self { before, after, next: next.min(MAX_PAGE), has_more, revision, found, wanted }
    }
}

/// A key or a directory on the level of the gap.
#[derive(Clone, Debug)]
struct Found {
    name: Vec<u8>,
    /// The name of its row, which is longer than `name` for a chain.
    chain: Vec<u8>,
    is_directory: bool,
}

impl Tree {
    /// Starts recording changes, which [`Tree::fill`] replays because the page may be older than
    /// they are.
    pub(in crate::commands::kv::browse) fn expect_page(&mut self) {
        self.recent = Some(Vec::new());
    }

    pub(in crate::commands::kv::browse) fn fill(&mut self, page: Page) {
        let Page { wanted, found, .. } = page;
        let recent = self.recent.take().unwrap_or_default();
        let Some(index) = self.index_of_gap(&wanted.gap) else {
            // The gap is gone because its directory was closed, so discard the page.
            return;
        };

        let depth = self.rows.get(index).map_or(0, |row| row.depth);
        let rest = |range: KeyRange| {
            let mut rest = gap(range, wanted.known, depth);
            if let Kind::Gap(gap) = &mut rest.kind {
                gap.page = page.next;
            }
            rest
        };
        let loaded = found.into_iter().map(|found| Row {
            name: found.chain,
            known: wanted.known,
            depth,
            kind: if found.is_directory { Kind::Directory { is_open: false } } else { Kind::Key },
        });
        let before = page.before.map(rest);
        let after = page.after.map(rest);
        let rows: Vec<_> = before.into_iter().chain(loaded).chain(after).collect();

        if rows.is_empty() {
            self.remove(index);
        } else {
            // Keep the selection on its row. If the gap itself was selected while moving up, select
            // its last row.
            if self.selected > index || (self.selected == index && self.is_upward) {
                self.selected += rows.len() - 1;
            }
            self.rows.splice(index..=index, rows);
            if let Some(directory) = self.parent(index) {
                self.join(directory);
            }
        }

        // Open a lone directory at once, because there is nothing else to choose.
        if self.rows.len() == 1 {
            self.open_at(0);
        }

        for change in recent {
            if change.revision > page.revision {
                self.change(&change);
            }
        }
        self.shrink();
    }

    fn index_of_gap(&self, gap: &Gap) -> Option<usize> {
        let is_it = |row: &Row| matches!(&row.kind, Kind::Gap(it) if it.range == gap.range);
        let start = gap.range.key();
        let first = self.rows.partition_point(|row| row.name.as_slice() < start);
        let rest = self.rows.get(first..)?;
        let offset = rest.iter().take_while(|row| row.name == start).position(is_it)?;
        Some(first + offset)
    }

    fn shrink(&mut self) {
        while self.rows.len() > MAX_ROWS {
            let Some(run) = self.distant_run() else {
                return;
            };
            let rows = self.rows.get(run.clone()).unwrap_or_default();
            let (Some(first), Some(last)) = (rows.first(), rows.last()) else {
                return;
            };
            // A row can merge nested directories, as in `a/b/c/`. Use only the outermost one
            // (`a/`), because a gap must cover whole directories.
            let first = self.row_of(&first.name, first.known, first.depth);
            let last = self.row_of(&last.name, last.known, last.depth);
            let range = KeyRange::between(&*first.name, last.end());
            let mut removed = gap(range, first.known, first.depth);
            if let Kind::Gap(gap) = &mut removed.kind {
                gap.page = REMOVED as i64;
            }
            if run.end <= self.selected {
                self.selected -= run.len() - 1;
            }
            self.rows.splice(run, [removed]);
        }
    }

    /// The rows to replace by a gap: the start of the longest run of sibling keys and closed
    /// directories far from the selection.
    fn distant_run(&self) -> Option<Range<usize>> {
        let near = self.selected.saturating_sub(KEPT)..=self.selected.saturating_add(KEPT);
        let can_go = |index: &usize, row: &Row| {
            let is_closed = matches!(row.kind, Kind::Key | Kind::Directory { is_open: false });
            is_closed && !near.contains(index)
        };
        let mut longest = 0..0;
        let mut current = 0..0;
        let mut known = 0;
        for (index, row) in self.rows.iter().enumerate() {
            if !can_go(&index, row) {
                current = index + 1..index + 1;
                continue;
            }
            if row.known != known || current.end != index {
                current = index..index;
                known = row.known;
            }
            current.end = index + 1;
            if current.len() > longest.len() {
                longest = current.clone();
            }
        }
        let end = longest.end.min(longest.start + REMOVED);
        (longest.len() > 1).then_some(longest.start..end)
    }
}
