//! A question in the last line, and the typed answer.

use ratatui::crossterm::event::{KeyCode, KeyEvent, KeyModifiers};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Prompt {
    pub(super) purpose: Purpose,
    pub(super) question: String,
    pub(super) typed: String,
}

/// What the answer is for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    Search,
    /// Delete all keys of a directory, or a key that has not changed since this revision.
    Delete {
        name: Vec<u8>,
        is_directory: bool,
        revision: i64,
    },
    /// Write the edited value.
    Write,
    /// Confirm the name of a protected context, before this is done.
    Context(Box<Purpose>),
}

impl Prompt {
    pub(super) fn new(purpose: Purpose, question: impl Into<String>) -> Self {
        Self {
            purpose,
            question: question.into(),
            typed: String::new(),
        }
    }

    pub(super) fn press(&mut self, key: KeyEvent) {
        let has_control = key.modifiers.contains(KeyModifiers::CONTROL);
        match key.code {
            KeyCode::Char('u') if has_control => self.typed.clear(),
            KeyCode::Char(c) if !has_control => self.typed.push(c),
            KeyCode::Backspace => {
                self.typed.pop();
            }
            _ => {}
        }
    }
}
