//! The first few lines, paths or keys that a warning is about.

use std::fmt;

/// How many items a warning names.
const MAX_NAMED: usize = 3;

/// Counts items, and keeps the names of the first ones. Displayed as `a, b, c and 2 more`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FirstFew {
    names: Vec<String>,
    count: usize,
}

impl FirstFew {
    /// Counts an item. `name` is called only for the first ones.
    pub(super) fn add(&mut self, name: impl FnOnce() -> String) {
        self.count += 1;
        if self.names.len() < MAX_NAMED {
            self.names.push(name());
        }
    }

    pub(crate) fn count(&self) -> usize {
        self.count
    }
}

impl fmt::Display for FirstFew {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.names.join(", "))?;
        match self.count - self.names.len() {
            0 => Ok(()),
            more => write!(f, " and {more} more"),
        }
    }
}
