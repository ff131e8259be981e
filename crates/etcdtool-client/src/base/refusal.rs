//! Refuses a change whose danger is known, unless `--force` is given.

use crate::base::error::{Error, Result};
use crate::base::{Message, Reporter};

/// A danger that a command has found in the data before its first change.
#[derive(Clone, Debug)]
pub struct Refusal {
    danger: String,
    remedy: Message,
}

impl Refusal {
    /// `danger` says what would go wrong, in words that fit both an error and a warning. `remedy`
    /// is the safe way to the user's goal, such as a corrected line.
    pub fn new(danger: impl Into<String>, remedy: impl Into<Message>) -> Self {
        Self { danger: danger.into(), remedy: remedy.into() }
    }

    /// Fails with exit code 5, or only warns if `--force` is given. `--yes` has no effect here,
    /// because scripts always pass it.
    pub fn unless_forced(self, is_forced: bool, reporter: &Reporter) -> Result<()> {
        if is_forced {
            reporter.warn_always_once(&self.danger);
            return Ok(());
        }
        let error = Error::blocked(self.danger).hint(self.remedy);
        Err(error.add_hint("to go ahead anyway, add --force"))
    }
}
