//! Reads user-supplied files in UTF-8 or UTF-16. Their size is limited, because a wrong path may
//! lead to an endless stream.

use std::fs::File;
use std::io::{self, BufRead, Read};
use std::path::Path;

use super::shown_name;
use super::text::{decode, decode_lossy};
use crate::base::error::{Error, Result, Stage, system_reason};

/// The limit for settings, certificates and the like.
pub const SMALL: u64 = 16 << 20;
/// The limit for all other input, such as the output of a program.
pub const MEDIUM: u64 = 64 << 20;
/// The limit for a value, a transaction or a list. It is far above the 1.5 MiB that etcd accepts by
/// default.
pub const LARGE: u64 = 256 << 20;

/// The whole content, which must not be larger than `limit`.
pub fn read_at_most(limit: u64, from: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    Limited::new(from, limit).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Replaces the content of `line` with the next line and its line break, which together must not be
/// larger than `limit`. At the end of the input, `line` is empty.
pub fn read_line_at_most(limit: u64, from: &mut dyn BufRead, line: &mut Vec<u8>) -> io::Result<()> {
    line.clear();
    if from.take(limit.saturating_add(1)).read_until(b'\n', line)? as u64 > limit {
        let reason = format!("a line is longer than {} MiB", limit >> 20);
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, reason));
    }
    Ok(())
}

/// A reader that fails with [`io::ErrorKind::FileTooLarge`] once it has read more than its limit.
pub struct Limited<R> {
    input: io::Take<R>,
    limit: u64,
}

impl<R: Read> Limited<R> {
    pub fn new(input: R, limit: u64) -> Self {
        let input = input.take(limit.saturating_add(1));
        Self { input, limit }
    }

    /// Resets the limit, so that the full amount can be read again.
    pub fn renew(&mut self) {
        self.input.set_limit(self.limit.saturating_add(1));
    }
}

impl<R: Read> Read for Limited<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.input.read(buffer)?;
        if self.input.limit() > 0 {
            return Ok(read);
        }
        let reason = format!("it is larger than {} MiB", self.limit >> 20);
        Err(io::Error::new(io::ErrorKind::FileTooLarge, reason))
    }
}

/// The content of a user-supplied file. It may contain secrets, so it does not implement `Debug`.
pub struct SavedFile {
    /// The file's name, for messages.
    name: String,
    bytes: Vec<u8>,
}

impl SavedFile {
    /// Reads a small file, such as settings. A large file is refused, because it must be the wrong
    /// one.
    pub fn open(path: &Path) -> Result<Self> {
        Self::read(&shown_name(path), File::open(path), SMALL)
    }

    /// Reads a file that the caller has tried to open.
    pub fn read(name: &str, file: io::Result<impl Read>, limit: u64) -> Result<Self> {
        let bytes = file.and_then(|file| read_at_most(limit, file)).map_err(|error| {
            let message = format!("cannot read {name}");
            Error::usage(message).cause(Stage::Settings, None, system_reason(&error))
        })?;
        Ok(Self::new(name, bytes))
    }

    pub fn new(name: &str, bytes: Vec<u8>) -> Self {
        let name = name.to_owned();
        Self { name, bytes }
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    /// The raw bytes, for formats that also have a binary form.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// The text without a byte-order mark. Fails for any other encoding than UTF-8 and UTF-16.
    pub fn text(&self) -> Result<String> {
        decode(&self.bytes).map_err(|not_text| {
            let message = format!("{}:{}: {not_text}", self.name, not_text.line);
            Error::usage(message).hint("save it as UTF-8")
        })
    }

    /// Like [`SavedFile::text`], but replaces invalid bytes. For formats that are ASCII except for
    /// comments.
    pub fn lossy_text(&self) -> String {
        decode_lossy(&self.bytes)
    }
}
