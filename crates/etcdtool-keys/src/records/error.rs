//! Errors in a file of keys, with the line.

use std::{fmt, io};

use encoding_rs::UTF_8;
use etcdtool_client::Error;
use etcdtool_client::base::files::NotText;
use etcdtool_client::base::{Message, Suggestion, counted, message, shell_word};

/// The name of standard input in messages.
pub const STDIN: &str = "standard input";

#[derive(Debug)]
pub struct RecordError {
    /// The line, from 1.
    pub line: u64,
    pub problem: Problem,
}

#[derive(Debug)]
pub enum Problem {
    Unreadable(io::Error),
    /// One record is invalid. The records after it can still be read.
    InvalidRecord(String),
    InvalidFile(String),
    Empty,
    /// The file is incomplete. [`Records`](super::Records) fills in the number of keys before the
    /// end.
    Truncated {
        keys: u64,
        reason: &'static str,
    },
    /// A kind of file that cannot be imported.
    Unsupported {
        kind: &'static str,
        remedy: Remedy,
    },
    /// The file may be in another format than the one that was detected or given.
    OtherFormat {
        reason: &'static str,
        /// Names the `--format` of each reading.
        hint: String,
    },
    /// The file differs from what was exported.
    Modified(String),
}

/// What to do with a file that cannot be imported.
#[derive(Clone, Copy, Debug)]
pub enum Remedy {
    /// `FILE` in the text stands for the file's name.
    Text(&'static str),
    /// Pipe the output of this command, which takes the file as its last argument.
    Decompress(&'static str),
    NameFormat,
}

impl Remedy {
    fn hint(self, file: &str) -> Message {
        let with_file = |text: &str| match file {
            STDIN => text.replace(" FILE |", " |"),
            _ => text.replace("FILE", &shell_word(file)),
        };
        match self {
            Self::Text(text) => with_file(text).into(),
            Self::Decompress(command) => {
                let pipe = with_file(&format!("{command} FILE |"));
                message!("`{pipe} {}`", Suggestion::on_cluster("import -"))
            }
            Self::NameFormat => {
                let help = Suggestion::local("import --help");
                message!("specify the format with --format; `{}` lists them", help)
            }
        }
    }
}

impl RecordError {
    pub(super) fn new(line: u64, problem: Problem) -> Self {
        Self { line, problem }
    }

    pub(super) fn record(line: u64, reason: impl Into<String>) -> Self {
        Self::new(line, Problem::InvalidRecord(reason.into()))
    }

    pub(super) fn file(line: u64, reason: impl Into<String>) -> Self {
        Self::new(line, Problem::InvalidFile(reason.into()))
    }

    pub(super) fn other_format(line: u64, reason: &'static str, hint: impl Into<String>) -> Self {
        Self::new(line, Problem::OtherFormat { reason, hint: hint.into() })
    }

    pub(super) fn truncated(line: u64, reason: &'static str) -> Self {
        Self::new(line, Problem::Truncated { keys: 0, reason })
    }

    /// Whether the records after this one can still be read.
    pub(crate) fn affects_one_record(&self) -> bool {
        matches!(self.problem, Problem::InvalidRecord(_))
    }

    /// Whether the file is valid but ends early.
    pub fn is_truncated(&self) -> bool {
        matches!(self.problem, Problem::Empty | Problem::Truncated { .. })
    }

    /// Converts an I/O error on `line`. Decoding errors carry their own line number, which takes
    /// precedence.
    pub fn unreadable(line: u64, error: io::Error) -> Self {
        match NotText::of(&error) {
            Some(NotText { line, encoding }) if encoding == UTF_8 => {
                Self::file(line, not_utf_8("this"))
            }
            Some(not_text) => Self::file(not_text.line, not_text.to_string()),
            None if error.kind() == io::ErrorKind::UnexpectedEof => {
                Self::truncated(line, "the compressed data is incomplete")
            }
            None => Self::new(line, Problem::Unreadable(error)),
        }
    }

    /// The error for the user; `file` is the file's name, or [`STDIN`].
    pub fn explained(&self, file: &str) -> Error {
        if let Problem::Unsupported { kind, remedy } = self.problem {
            let hint = remedy.hint(file);
            return Error::failed(format!("cannot import {file}: it is {kind}")).hint(hint);
        }
        let error = Error::failed(format!("reading {file} failed"));
        let error = error.local_cause(self.to_string());
        match &self.problem {
            Problem::OtherFormat { hint, .. } => error.hint(hint.clone()),
            Problem::Modified(_) => {
                error.hint("to import a file that you have edited, remove its first and last lines")
            }
            Problem::Empty => error,
            _ if self.is_truncated() => {
                error.hint("the program that wrote the file did not finish: create the file again")
            }
            _ => error,
        }
    }
}

impl fmt::Display for RecordError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = self.line;
        match &self.problem {
            Problem::Unreadable(error) => write!(f, "line {line}: {error}"),
            Problem::InvalidRecord(reason) | Problem::InvalidFile(reason) => {
                write!(f, "line {line}: {reason}")
            }
            Problem::OtherFormat { reason, .. } => write!(f, "line {line}: {reason}"),
            Problem::Empty => f.write_str("the file is empty"),
            Problem::Truncated { keys, reason } => {
                let keys = counted(*keys, "key", "keys");
                write!(f, "the file is truncated after {keys}: {reason}")
            }
            Problem::Unsupported { kind, .. } => write!(f, "the file is {kind}"),
            Problem::Modified(reason) => {
                write!(f, "the file was modified after the export: {reason}")
            }
        }
    }
}

impl std::error::Error for RecordError {}

/// The reason for a NUL in a text format. Windows PowerShell appends UTF-16 to any file.
pub(super) const HAS_NUL: &str = "this line has a NUL byte, as UTF-16 text does: save the whole file as UTF-8, or specify its encoding, for example --encoding utf-16le";

pub(super) fn not_utf_8(subject: &str) -> String {
    format!(
        "{subject} is not UTF-8 text: specify its encoding, for example --encoding windows-1252 for Western languages, gbk for Chinese or shift_jis for Japanese"
    )
}

/// serde_json's message without the line, which is always 1, and without the value that it quotes.
pub(super) fn json_reason(error: &serde_json::Error) -> String {
    let message = error.to_string();
    let reason = message.rsplit_once(" at line ").map_or(&*message, |(reason, _)| reason);
    let reason = match reason.rsplit_once(", expected ") {
        Some((found, expected)) if found.starts_with("invalid ") => {
            let kind = found.split(['`', '"']).next().unwrap_or_default().trim_end();
            format!("{kind}, expected {expected}")
        }
        _ => reason.to_owned(),
    };
    match error.column() {
        0 => reason,
        column => format!("{reason} (column {column})"),
    }
}
