//! Changes of keys by other clients.

use super::{Kind, Place, Tree};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::commands::kv::browse) struct Change {
    pub key: Vec<u8>,
    pub is_deletion: bool,
    pub revision: i64,
}

impl Tree {
    pub(in crate::commands::kv::browse) fn apply(&mut self, change: Change) {
        self.change(&change);
        if let Some(recent) = &mut self.recent {
            recent.push(change);
        }
    }

    pub(super) fn change(&mut self, change: &Change) {
        match (self.locate(&change.key), change.is_deletion) {
            (Place::Missing(place, row), false) => self.insert(place, [row]),
            (Place::Beside(chain), false) => {
                self.branch(chain, &change.key);
                self.change(change);
            }
            (Place::Row(place), true) => match self.rows.get(place) {
                Some(row) if row.kind == Kind::Key => self.remove(place),
                Some(directory) => {
                    self.doubtful.insert(directory.name.clone());
                }
                None => {}
            },
            // A later page has it.
            (Place::Gap(_), _)
            | (Place::Missing(..) | Place::Beside(_), true)
            | (Place::Row(_), false) => {}
        }
    }

    /// Removes a key or a directory that does not exist any more.
    pub(in crate::commands::kv::browse) fn forget(&mut self, name: &[u8]) {
        let place = self.place(name, true).or_else(|| self.place(name, false));
        if let Some(place) = place {
            let content = self.content(place);
            self.rows.drain(content);
            self.remove(place);
        }
    }

    /// A closed directory that can be empty. It is returned once.
    pub(in crate::commands::kv::browse) fn take_doubtful(&mut self) -> Option<Vec<u8>> {
        self.doubtful.pop_first()
    }
}
