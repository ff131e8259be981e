//! Changes of keys by other clients.

use super::{KeyPosition, Kind, Tree};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::commands::kv::browse) struct TreeChange {
    pub key: Vec<u8>,
    pub is_deletion: bool,
    pub revision: i64,
}

impl Tree {
    pub(in crate::commands::kv::browse) fn apply(&mut self, change: TreeChange) {
        self.change(&change);
        if let Some(recent) = &mut self.recent {
            recent.push(change);
        }
    }

    pub(super) fn change(&mut self, change: &TreeChange) {
        match (self.locate(&change.key), change.is_deletion) {
            (KeyPosition::Missing(index, row), false) => self.insert(index, [row]),
            (KeyPosition::Beside(chain), false) => {
                self.branch(chain, &change.key);
                self.change(change);
            }
            (KeyPosition::Row(index), true) => match self.rows.get(index) {
                Some(row) if row.kind == Kind::Key => self.remove(index),
                Some(directory) => {
                    self.doubtful.insert(directory.name.clone());
                }
                None => {}
            },
            // Nothing to do: a key in a gap comes with a later page, and the other cases change no
            // row.
            (KeyPosition::Gap(_), _)
            | (KeyPosition::Missing(..) | KeyPosition::Beside(_), true)
            | (KeyPosition::Row(_), false) => {}
        }
    }

    /// Removes a key or a directory that does not exist any more.
    pub(in crate::commands::kv::browse) fn forget(&mut self, name: &[u8]) {
        let index = self.index_of(name, true).or_else(|| self.index_of(name, false));
        if let Some(index) = index {
            let content = self.content(index);
            self.rows.drain(content);
            self.remove(index);
        }
    }

    /// Takes the next closed directory that may have become empty.
    pub(in crate::commands::kv::browse) fn take_doubtful(&mut self) -> Option<Vec<u8>> {
        self.doubtful.pop_first()
    }
}
