//! A cell of a table: its text in a pipe, its text on a terminal, and how a narrow terminal may
//! shorten it.

use std::borrow::Cow;

use etcdtool_client::Endpoint;
use etcdtool_client::base::printable::is_binary;
use etcdtool_client::base::{printable, printable_lines};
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
    /// A value that is not text. Only `-o wide` shows its bytes.
    Binary { size: usize },
    /// A value that is never cut.
    WholeValue,
    /// Moves below the table.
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
    /// Replaces the text on a terminal.
    terminal_text: Option<String>,
}

impl Cell {
    pub fn new(text: impl ToString, tone: Tone) -> Self {
        Self {
            text: printable_lines(text.to_string()),
            tone,
            kind: Kind::Text,
            is_essential: false,
            terminal_text: None,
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
        Self::unwrapped(printable(key)).on_terminal_if_changed(literal::key(key))
    }

    /// The value of a key, on one line.
    pub fn value(value: &[u8]) -> Self {
        let kind = if is_binary(value) { Kind::Binary { size: value.len() } } else { Kind::Value };
        Self::of_kind(printable(value), kind).on_terminal_if_changed(literal::value(value))
    }

    /// A value that is never cut. Use it for an overwritten value, which a second run with
    /// `-o wide` could not show.
    pub fn whole_value(value: &[u8]) -> Self {
        Self { kind: Kind::WholeValue, ..Self::value(value) }
    }

    /// An error, or an empty text if there is none. A terminal has the error below the table, and
    /// in the cell only the text of [`Cell::on_terminal`].
    pub fn error(text: impl ToString) -> Self {
        Self { tone: Tone::Bad, ..Self::of_kind(text, Kind::Error) }
    }

    /// An empty cell in which a dash would suggest that something is missing.
    pub fn blank() -> Self {
        Self::of_kind("", Kind::Blank)
    }

    /// An endpoint: as it was typed in a pipe, and always with its scheme on a terminal.
    pub fn endpoint(endpoint: &Endpoint) -> Self {
        Self::from(endpoint).on_terminal(endpoint.with_scheme())
    }

    /// Sets a different text for terminals.
    #[must_use]
    pub fn on_terminal(self, text: impl Into<String>) -> Self {
        let terminal_text = Some(printable_lines(text));
        Self { terminal_text, ..self }
    }

    fn on_terminal_if_changed(self, text: Cow<'_, str>) -> Self {
        match text {
            Cow::Borrowed(_) => self,
            Cow::Owned(text) => self.on_terminal(text),
        }
    }

    /// Sets whether the text is printed below the row if a narrow terminal hides its column.
    #[must_use]
    pub fn essential(self, is_essential: bool) -> Self {
        Self { is_essential, ..self }
    }

    /// `yes` or `no` on a terminal, `true` or `false` in a pipe.
    pub fn flag(is_set: bool) -> Self {
        Self::from(is_set).on_terminal(if is_set { "yes" } else { "no" })
    }

    /// `2h 30m` on a terminal, `8998s` in a pipe.
    pub fn seconds(seconds: i64) -> Self {
        Self::from(format!("{seconds}s")).on_terminal(human_duration(seconds))
    }

    /// Makes the durations in the cell's text human-readable on a terminal.
    #[must_use]
    pub fn with_durations(self) -> Self {
        let text = with_human_durations(&self.text);
        self.on_terminal(text)
    }

    /// A cell that is green if `is_good`, else red.
    pub fn verdict(text: impl ToString, is_good: bool) -> Self {
        Self::new(text, if is_good { Tone::Good } else { Tone::Bad })
    }

    /// The text that a terminal shows inside the table.
    pub(super) fn shown(&self) -> &str {
        match &self.terminal_text {
            Some(text) => text,
            None if self.kind == Kind::Error => "",
            None => &self.text,
        }
    }

    /// The number of terminal columns that the text takes; `None` if it has several lines.
    pub(super) fn width_of_line(&self) -> Option<usize> {
        match &self.text {
            text if text.contains('\n') => None,
            text if text.is_ascii() => Some(text.len()),
            text => Some(text.width()),
        }
    }

    /// The text, with each line coloured on its own, since borders separate them.
    pub(super) fn render(&self, color: bool) -> Cow<'_, str> {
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
