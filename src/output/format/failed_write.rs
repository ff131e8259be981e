//! What a failed write to standard output does to a command, and to its exit code.
//!
//! The printer records the first failure and discards all later output. The command goes on, so
//! that it finishes its work and reaches its verdict, and [`Writes::conclude`] decides at the end.
//! Only the next part of a long read or of an endless stream stops its command.

use std::io;

use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::{Outcome, exit};
use etcdtool_client::{Error, Result};

const INCOMPLETE: &str = "writing the output failed: it is incomplete";

/// The kind of a command's work, which decides whether the command needs a reader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Work {
    /// Work that continues after its reader has left: a check, a dry run, a change, a short read,
    /// or a service such as `backup follow`.
    #[default]
    NeedsNoReader,
    /// A read that can be long, and stops without a reader.
    LongRead,
    /// A stream without an end, which stops without a reader.
    Endless,
}

/// The piece of the output that a write has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Written {
    Whole,
    /// A part after which more can follow.
    Part,
    LastPart,
}

struct FailedWrite {
    error: io::Error,
    written: Written,
    /// Whether the command has got this failure as an error.
    is_returned: bool,
}

impl FailedWrite {
    fn is_closed_pipe(&self) -> bool {
        self.error.kind() == io::ErrorKind::BrokenPipe
    }

    fn to_error(&self, message: &str) -> Error {
        if self.is_closed_pipe() {
            return Error::already_reported(Kind::ClosedPipe);
        }
        // etcdctl ignores write errors, so the drop-in still exits with code 0.
        Error::failed(message).local_cause(self.error.to_string()).etcdctl_code(exit::OK)
    }
}

/// The writes of one command.
#[derive(Default)]
pub(super) struct Writes {
    pub(super) work: Work,
    pub(super) stops_at_closed_pipe: bool,
    failed_write: Option<FailedWrite>,
}

impl Writes {
    /// Records the result of a write. Fails only if the command must stop.
    pub(super) fn record(&mut self, written: Written, result: io::Result<()>) -> Result<()> {
        if let Err(error) = result {
            self.failed_write.get_or_insert(FailedWrite { error, written, is_returned: false });
        }
        let Some(failed) = &self.failed_write else {
            return Ok(());
        };

        let needs_reader = written == Written::Part && self.work != Work::NeedsNoReader;
        if needs_reader || (self.stops_at_closed_pipe && failed.is_closed_pipe()) {
            return self.require_written();
        }
        Ok(())
    }

    pub(super) fn require_written(&mut self) -> Result<()> {
        let Some(failed) = &mut self.failed_write else {
            return Ok(());
        };
        failed.is_returned = true;
        Err(failed.to_error(INCOMPLETE))
    }

    /// Combines the command's own result with a failed write. A failure stays a failure.
    pub(super) fn conclude(&self, result: Result<Outcome>) -> Result<Outcome> {
        let Some(failed) = &self.failed_write else {
            return result;
        };

        let code_of_etcdctl = match result {
            Ok(Outcome::DONE) if failed.written == Written::Whole => {
                return Err(failed.to_error("the command succeeded, but writing its output failed"));
            }
            Ok(Outcome::DONE) => return Err(failed.to_error(INCOMPLETE)),
            _ if failed.is_closed_pipe() => return result,
            Err(error) if !error.is_silent() && failed.is_returned => return Err(error),
            Err(error) if !error.is_silent() || error.kind() == Kind::OutcomeUnknown => {
                return Err(
                    error.add_hint(format!("{INCOMPLETE} ({})", system_reason(&failed.error)))
                );
            }
            Err(error) => error.code_of_etcdctl(),
            Ok(outcome) => outcome.code(),
        };

        // Use the general exit code, because the code of a verdict, as from `diff`, would let a
        // script trust the output.
        let error = failed.to_error("the command failed, and writing its output failed too");
        Err(error.etcdctl_code(code_of_etcdctl))
    }
}
