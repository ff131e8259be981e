//! The prompt in the last line, and the typed answer.

use etcdtool_client::base::printable;
use ratatui::crossterm::event::{KeyCode, KeyEvent, KeyModifiers};
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use crate::commands::shared::wrap::{wrap, wrap_words};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Prompt {
    pub(super) purpose: Purpose,
    question: String,
    /// The answer before and after the cursor. Stored as bytes, because it may be prefilled with a
    /// key that is not UTF-8.
    before: Vec<u8>,
    after: Vec<u8>,
}

/// What the answer is for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    Filter {
        has_values: bool,
    },
    /// A text to find in the value.
    Search,
    NewKey,
    /// The value of this new key.
    NewValue(Vec<u8>),
    Rename {
        name: Vec<u8>,
        is_directory: bool,
    },
    Confirm(Confirmed),
    /// The name of a protected context, which the user must type before this write runs.
    Context(Confirmed),
}

/// A write that needs a confirmation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Confirmed {
    /// Delete a key, or a directory that holds `keys` keys, unless it has changed since `revision`.
    Delete { name: Vec<u8>, keys: Option<i64>, revision: i64 },
    /// The change that the pane shows.
    Proposal,
}

impl Prompt {
    pub(super) fn new(purpose: Purpose, question: impl Into<String>, answer: &[u8]) -> Self {
        Self { purpose, question: question.into(), before: answer.to_vec(), after: Vec::new() }
    }

    pub(super) fn confirmation(write: Confirmed, question: &str) -> Self {
        Self::new(Purpose::Confirm(write), format!("{question} [y/N] "), b"")
    }

    pub(super) fn filter(has_values: bool, text: &[u8]) -> Self {
        let question = if has_values {
            "Filter by key and value (Tab: only by key): "
        } else {
            "Filter by key (Tab: also by value): "
        };
        Self::new(Purpose::Filter { has_values }, question, text)
    }

    pub(super) fn answer(&self) -> Vec<u8> {
        [&*self.before, &self.after].concat()
    }

    pub(super) fn text(&self) -> String {
        String::from_utf8_lossy(&self.answer()).into_owned()
    }

    /// The word-wrapped prompt, followed by the answer with the cursor.
    pub(super) fn lines(&self, width: usize) -> Vec<Line<'static>> {
        let mut question = wrap_words(self.question.trim_end(), width);
        let last = question.pop().unwrap_or_default();
        let before = format!("{last} {}", printable(&self.before));
        let after = printable(&self.after);
        let mut after = after.chars();
        let cursor = Span::styled(after.next().unwrap_or(' ').to_string(), Modifier::REVERSED);
        let answer = Line::from(vec![before.into(), cursor, after.as_str().into()]);
        question.into_iter().map(Line::from).chain(wrap(&answer, width)).collect()
    }

    /// Inserts the text without the line breaks at its end. Terminals send a line break as a
    /// carriage return.
    pub(super) fn paste(&mut self, text: &str) {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        self.before.extend(text.trim_end_matches('\n').bytes());
    }

    pub(super) fn press(&mut self, key: KeyEvent) {
        // Require Ctrl alone, because AltGr arrives as Ctrl plus Alt on Windows.
        let has_control = key.modifiers == KeyModifiers::CONTROL;
        let starts_character = |byte: &u8| byte & 0xc0 != 0x80;
        let previous = self.before.iter().rposition(starts_character).unwrap_or(0);
        let next = self.after.iter().skip(1).position(starts_character);
        let next = next.map_or(self.after.len(), |index| index + 1);
        let code = match key.code {
            KeyCode::Char('a') if has_control => KeyCode::Home,
            KeyCode::Char('e') if has_control => KeyCode::End,
            code => code,
        };
        match code {
            KeyCode::Char('u') if has_control => self.before.clear(),
            KeyCode::Char('w') if has_control => self.delete_word(),
            KeyCode::Char(c) if !has_control => self.before.extend(c.to_string().bytes()),
            KeyCode::Backspace => self.before.truncate(previous),
            KeyCode::Delete => drop(self.after.drain(..next)),
            KeyCode::Left => drop(self.after.splice(..0, self.before.drain(previous..))),
            KeyCode::Right => self.before.extend(self.after.drain(..next)),
            KeyCode::Home => drop(self.after.splice(..0, self.before.drain(..))),
            KeyCode::End => self.before.append(&mut self.after),
            KeyCode::Tab => {
                if let Purpose::Filter { has_values } = self.purpose {
                    *self = Self::filter(!has_values, &self.answer());
                }
            }
            _ => {}
        }
    }

    /// Deletes the word before the cursor. A slash ends a word too, so a key loses its last level.
    fn delete_word(&mut self) {
        let is_separator = |byte: &u8| byte.is_ascii_whitespace() || *byte == b'/';
        while self.before.pop_if(|byte| is_separator(byte)).is_some() {}
        while self.before.pop_if(|byte| !is_separator(byte)).is_some() {}
    }
}
