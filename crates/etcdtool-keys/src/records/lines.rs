//! Lines of limited length.

use std::io::{BufRead, Read};

use super::RecordError;
use super::error::{HAS_NUL, not_utf_8};

/// The maximum line length in bytes. etcd accepts 1.5 MiB requests by default, and JSON escapes can
/// make them six times as large.
pub const MAX_LINE: usize = 64 << 20;

/// The error for a line or a value that is longer than [`MAX_LINE`].
pub(super) fn too_long(subject: &str) -> String {
    format!("{subject} is longer than {} MiB", MAX_LINE >> 20)
}

pub(super) struct LineReader<R> {
    input: R,
    line: Vec<u8>,
    is_ended: bool,
    is_repeated: bool,
    number: u64,
}

/// A line without its line break.
pub(super) struct Line<'a> {
    pub(super) bytes: &'a [u8],
    /// Whether a newline followed. Only the last line can lack one, in which case it may be cut
    /// off.
    pub(super) is_ended: bool,
    pub(super) number: u64,
}

impl<R: BufRead> LineReader<R> {
    pub(super) fn new(input: R) -> Self {
        Self { input, line: Vec::new(), is_ended: false, is_repeated: false, number: 0 }
    }

    /// The number of the last line that was read.
    pub(super) fn number(&self) -> u64 {
        self.number
    }

    /// Makes [`Self::next`] return the last line again.
    pub(super) fn repeat(&mut self) {
        self.is_repeated = true;
    }

    pub(super) fn next(&mut self) -> Result<Option<Line<'_>>, RecordError> {
        if !std::mem::take(&mut self.is_repeated) {
            self.read()?;
        }
        let line = Line { bytes: &self.line, is_ended: self.is_ended, number: self.number };
        Ok((self.is_ended || !self.line.is_empty()).then_some(line))
    }

    fn read(&mut self) -> Result<(), RecordError> {
        self.line.clear();
        self.number += 1;
        let mut limited = (&mut self.input).take(MAX_LINE as u64 + 1);
        let read = limited.read_until(b'\n', &mut self.line);
        read.map_err(|error| RecordError::unreadable(self.number, error))?;
        self.is_ended = self.line.pop_if(|last| *last == b'\n').is_some();
        if self.line.len() > MAX_LINE {
            return Err(RecordError::file(self.number, too_long("the line")));
        }
        Ok(())
    }
}

impl Line<'_> {
    pub(super) fn text(&self) -> Result<&str, RecordError> {
        let bytes = self.bytes.trim_suffix(b"\r");
        match std::str::from_utf8(bytes) {
            _ if bytes.contains(&0) => Err(RecordError::file(self.number, HAS_NUL)),
            Err(_) => Err(RecordError::file(self.number, not_utf_8("this"))),
            Ok(text) if text.contains('\r') => {
                let reason =
                    "a line ends with CR alone: save the file with LF or CRLF line endings";
                Err(RecordError::file(self.number, reason))
            }
            Ok(text) => Ok(text),
        }
    }
}
