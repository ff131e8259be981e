//! Chains: a directory that holds nothing but another directory shares a row with it, as in `a/b/c/`.

use etcdtool_keys::keyspace::Levels;

use super::{Kind, Row, Tree};

/// The length of the longest directory that has both names. They share their first `known` bytes, which are a directory.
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
    /// Makes a chain of an open directory and its content, if that is one directory. The chain is open.
    pub(super) fn join(&mut self, place: usize) {
        let content = self.content(place);
        let is_single = !content.is_empty() && self.content(content.start).end == content.end;
        if !is_single || !self.rows.get(content.start).is_some_and(Row::is_directory) {
            return;
        }
        for row in self.rows.get_mut(content).unwrap_or_default() {
            row.depth -= 1;
        }
        let outer = self.rows.remove(place);
        if let Some(chain) = self.rows.get_mut(place) {
            chain.known = outer.known;
        }
        self.selected -= usize::from(self.selected > place);
        self.open_at(place);
    }

    /// Divides a chain where the key leaves it.
    pub(super) fn branch(&mut self, place: usize, key: &[u8]) {
        let end = self.content(place).end;
        let Some(chain) = self.rows.get_mut(place) else {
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
        for row in self.rows.get_mut(place..end).unwrap_or_default() {
            row.depth += 1;
        }
        self.insert(place, [outer]);
    }
}
