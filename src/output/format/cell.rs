//! A cell of a table: its text, and how a narrow terminal may shorten it.

use std::borrow::Cow;

use etcdtool_client::Endpoint;
use etcdtool_client::base::printable::is_binary;
use etcdtool_client::base::printable_lines;
use unicode_width::UnicodeWidthStr;

use super::Tone;
use crate::output::{human_duration, literal, with_human_durations};

/// What a cell holds, which decides how a terminal shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// Wraps between words.
    Text,
    /// Stays in one piece, because people paste it.
    Key,
    /// Stays in one piece, and moves below its row if it does not fit.
    Command,
    /// Is cut at the edge of the terminal.
    Value,
    /// A value that is not text. Only `-o wide` and a pipe show its bytes.
    Binary { size: usize },
    /// A value that is never cut.
    WholeValue,
    /// Only holds an error, so a column of such cells is left out.
    Error,
    /// Is empty only for the sake of the layout, and so gets no dash.
    Blank,
}

impl Kind {
    pub(super) fn is_value(self) -> bool {
        matches!(self, Self::Value | Self::Binary { .. } | Self::WholeValue)
    }
}

/// One cell. Control characters in its text are escaped, except line breaks.
#[derive(Clone, Debug)]
pub struct Cell {
    pub(super) text: String,
    pub(super) tone: Tone,
    pub(super) kind: Kind,
    /// Whether the text is printed below the row if its column is hidden.
    pub(super) is_essential: bool,
    /// The error that is printed below the table; empty if there is none.
    pub(super) error: String,
}

impl Cell {
    pub fn new(text: impl ToString, tone: Tone) -> Self {
        Self {
            text: printable_lines(text.to_string()),
            tone,
            kind: Kind::Text,
            is_essential: false,
            error: String::new(),
        }
    }

    fn of_kind(text: impl ToString, kind: Kind) -> Self {
        Self { kind, ..Self::from(text) }
    }

    /// A cell that is never hidden, and never wraps: the first half of a command could be another
    /// valid command.
    pub fn command(text: impl ToString) -> Self {
        Self::of_kind(text, Kind::Command).essential(true)
    }

    /// Text with keys or names, whose lines never wrap.
    pub fn unwrapped(text: impl ToString) -> Self {
        Self::of_kind(text, Kind::Key)
    }

    /// A key. A long one moves the rest of its row to the right.
    pub fn key(key: &[u8]) -> Self {
        Self::unwrapped(literal::key(key))
    }

    /// The value of a key, on one line.
    pub fn value(value: &[u8]) -> Self {
        let kind = if is_binary(value) { Kind::Binary { size: value.len() } } else { Kind::Value };
        Self::of_kind(literal::value(value), kind)
    }

    /// A value that is never cut. Use it for an overwritten value, which a second run with
    /// `-o wide` could not show.
    pub fn whole_value(value: &[u8]) -> Self {
        Self { kind: Kind::WholeValue, ..Self::value(value) }
    }

    /// An empty cell with an error below the table, unless `error` is empty.
    pub fn error(error: impl Into<String>) -> Self {
        Self { kind: Kind::Error, ..Self::failed("", error) }
    }

    /// A word for a failure, with the error below the table.
    pub fn failed(word: &str, error: impl Into<String>) -> Self {
        Self { error: printable_lines(error), ..Self::new(word, Tone::Bad) }
    }

    /// An empty cell in which a dash would suggest that something is missing.
    pub fn blank() -> Self {
        Self::of_kind("", Kind::Blank)
    }

    /// An endpoint, always with its scheme.
    pub fn endpoint(endpoint: &Endpoint) -> Self {
        endpoint.with_scheme().into()
    }

    /// Sets whether the text is printed below the row if a narrow terminal hides its column.
    #[must_use]
    pub fn essential(self, is_essential: bool) -> Self {
        Self { is_essential, ..self }
    }

    /// `yes` or `no`.
    pub fn flag(is_set: bool) -> Self {
        Self::from(if is_set { "yes" } else { "no" })
    }

    /// A rounded duration, such as `2h 30m`.
    pub fn seconds(seconds: i64) -> Self {
        human_duration(seconds).into()
    }

    /// Makes the durations in the cell's text human-readable.
    #[must_use]
    pub fn with_durations(self) -> Self {
        Self { text: with_human_durations(&self.text), ..self }
    }

    /// A cell that is green if `is_good`, else red.
    pub fn verdict(text: impl ToString, is_good: bool) -> Self {
        Self::new(text, if is_good { Tone::Good } else { Tone::Bad })
    }

    /// Whether a dash is drawn in place of the text.
    pub(super) fn has_dash(&self) -> bool {
        self.text.is_empty() && self.kind != Kind::Blank
    }

    /// The number of terminal columns that the text takes; `None` if it has several lines.
    pub(super) fn width_of_line(&self) -> Option<usize> {
        match &self.text {
            _ if self.has_dash() => Some(1),
            text if text.contains('\n') => None,
            text if text.is_ascii() => Some(text.len()),
            text => Some(text.width()),
        }
    }

    /// The text, with each line coloured on its own, since borders separate them.
    pub(super) fn render(&self, color: bool) -> Cow<'_, str> {
        if self.has_dash() {
            return "-".into();
        }
        if !color || self.tone == Tone::Plain {
            return self.text.as_str().into();
        }
        self.text
            .split('\n')
            .map(|line| match line {
                "" => String::new(),
                _ => self.tone.paint(line),
            })
            .collect::<Vec<_>>()
            .join("\n")
            .into()
    }
}

impl<T: ToString> From<T> for Cell {
    fn from(text: T) -> Self {
        Self::new(text, Tone::Plain)
    }
}
