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

    /// The outcome of a command whose exit code is a verdict: `failure`, or none for success. The
    /// verdict counts even if the reader of the output has closed the pipe.
    pub fn of_verdict(shown: Result<()>, failure: Option<Kind>) -> Result<Self> {
        match (shown, failure) {
            (Err(error), _) if error.kind() != Kind::ClosedPipe => Err(error),
            (_, Some(kind)) => Err(Error::already_reported(kind)),
            (shown, None) => shown.map(|()| Self::DONE),
        }
    }
}
