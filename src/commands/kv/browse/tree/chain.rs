//! Chains: a directory that holds nothing but another directory shares a row with it, as in
//! `a/b/c/`.

use etcdtool_keys::keyspace::Levels;

use super::{Kind, Row, Tree};

/// The length of the longest directory that contains both names. Their first `known` bytes are a
/// directory that they share.
pub(in crate::commands::kv::browse) fn common_directory(
    levels: &Levels,
    one: &[u8],
    other: &[u8],
    mut known: usize,
) -> usize {
    while let Some(directory) = levels.below(one, known).filter(|it| other.starts_with(it)) {
        known = directory.len();
    }
    known
}

impl Tree {
    /// If the open directory at `index` contains only another directory, merges both into one open
    /// chain.
    pub(super) fn join(&mut self, index: usize) {
        let content = self.content(index);
        let is_single = !content.is_empty() && self.content(content.start).end == content.end;
        if !is_single || !self.rows.get(content.start).is_some_and(Row::is_directory) {
            return;
        }
        for row in self.rows.get_mut(content).unwrap_or_default() {
            row.depth -= 1;
        }
        let outer = self.rows.remove(index);
        if let Some(chain) = self.rows.get_mut(index) {
            chain.known = outer.known;
        }
        if self.selected > index {
            self.selected -= 1;
        }
        self.open_at(index);
    }

    /// Splits the chain at `index` where `key` diverges from it.
    pub(super) fn branch(&mut self, index: usize, key: &[u8]) {
        let end = self.content(index).end;
        let Some(chain) = self.rows.get_mut(index) else {
            return;
        };
        let length = common_directory(&self.levels, &chain.name, key, chain.known);
        let mut outer = chain.clone();
        outer.name.truncate(length);
        if chain.kind == (Kind::Directory { is_open: false }) {
            *chain = outer;
            return;
        }
        chain.known = length;
        for row in self.rows.get_mut(index..end).unwrap_or_default() {
            row.depth += 1;
        }
        self.insert(index, [outer]);
    }
}
