//! The outcome of a command that did not fail.

use crate::base::error::{Error, Kind, Result};
use crate::base::exit;

/// The exit code of a command that succeeded: 0, or the code of a program that it ran.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outcome(u8);

impl Outcome {
    pub const DONE: Self = Self(exit::OK);

    pub fn exit_code(code: u8) -> Self {
        Self(code)
    }

    pub fn code(self) -> u8 {
        self.0
    }

    /// Success, unless the command's output has shown a `failure`.
    pub fn unless(failure: Option<Kind>) -> Result<Self> {
        match failure {
            Some(kind) => Err(Error::already_reported(kind)),
            None => Ok(Self::DONE),
        }
    }
}
