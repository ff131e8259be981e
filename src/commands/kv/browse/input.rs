//! Handles keyboard and mouse input.

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::{Message, Suggestion, message, printable};
use ratatui::crossterm::event::{
    KeyCode, KeyEvent, KeyModifiers, MouseButton, MouseEvent, MouseEventKind,
};
use ratatui::layout::Position;

use super::content::{MAX_COUNTED, number_of_keys};
use super::prompt::{Confirmed, Prompt, Purpose};
use super::state::{Focus, State};
use super::tree::{Kind, Tree};

const READ_ONLY: &str = "read-only: a snapshot or an earlier revision";
/// How many lines one step of the mouse wheel scrolls.
const WHEEL: isize = 3;

/// What the event loop has to do after a key press.
#[derive(Clone, Debug)]
pub(super) enum Action {
    Draw,
    Quit,
    /// Load everything again.
    Reload,
    /// The user has answered a prompt.
    Answer(Purpose, Vec<u8>),
    /// The text in the filter prompt may have changed.
    DraftFilter,
    /// The user has left the filter prompt with Esc.
    DiscardFilter,
    /// Stop the search, and show all keys.
    Unfilter,
    Find {
        is_backward: bool,
    },
    /// Copy this text to the clipboard.
    Copy(String),
    Edit(Vec<u8>),
    Add,
    Revert(PbKeyValue),
    Undo,
}

impl State {
    pub(super) fn press(&mut self, key: KeyEvent) -> Action {
        if let Some(prompt) = self.prompt.take() {
            return self.type_answer(prompt, key);
        }
        self.notice = Message::default();
        if std::mem::take(&mut self.shows_help) && key.code != KeyCode::Char('q') {
            return Action::Draw;
        }

        if self.is_pane_loading() && self.acts_on_content(key) {
            self.notice = "still loading: press the key again".into();
            return Action::Draw;
        }

        let page = isize::try_from(self.height()).unwrap_or(isize::MAX);
        let has_control = key.modifiers.contains(KeyModifiers::CONTROL);
        let is_in_tree = self.focus == Focus::Tree;
        let is_tree_hidden = !is_in_tree && self.areas.tree.is_empty();
        match key.code {
            KeyCode::Char('d') if has_control => self.scroll(page / 2),
            KeyCode::Char('u') if has_control => self.scroll(-page / 2),
            KeyCode::Char('f') if has_control => self.scroll(page),
            KeyCode::Char('b') if has_control => self.scroll(-page),
            _ if has_control => {}
            KeyCode::Char('q') => return Action::Quit,
            KeyCode::Char('?') => self.shows_help = true,
            KeyCode::Down | KeyCode::Char('j') => self.go(1),
            KeyCode::Up | KeyCode::Char('k') => self.go(-1),
            KeyCode::PageDown | KeyCode::Char(' ') => self.scroll(page),
            KeyCode::PageUp => self.scroll(-page),
            KeyCode::Home | KeyCode::Char('g') if is_in_tree => self.follow(|tree| tree.select(0)),
            KeyCode::End | KeyCode::Char('G') if is_in_tree => self.follow(Tree::select_last),
            KeyCode::Home | KeyCode::Char('g') => self.go(isize::MIN),
            KeyCode::End | KeyCode::Char('G') => self.go(isize::MAX),
            KeyCode::Tab if is_in_tree => return self.leave_tree(),
            KeyCode::Esc if is_in_tree => return Action::Unfilter,
            KeyCode::Left | KeyCode::Backspace if is_in_tree => self.follow(Tree::close),
            KeyCode::Tab | KeyCode::Esc | KeyCode::Left | KeyCode::Backspace => self.go_to_tree(),
            KeyCode::Enter if self.is_in_history() => return self.change(key.code),
            KeyCode::Enter | KeyCode::Right | KeyCode::Char('l') if is_in_tree => {
                self.enter(key.code)
            }
            KeyCode::Char('f') if self.focus == Focus::FullPane => self.go_to_tree(),
            KeyCode::Char('f') => self.focus = Focus::FullPane,
            KeyCode::Char('h') => self.toggle_history(),
            KeyCode::Char('a' | 'd' | 'e' | 'm' | 'u') => return self.change(key.code),
            KeyCode::Char('x') => self.shows_secrets = !self.shows_secrets,
            KeyCode::Char('r') => return Action::Reload,
            KeyCode::Char('/') if !is_tree_hidden => self.prompt = Some(Prompt::filter(false, b"")),
            KeyCode::Char('s' | '/') => {
                self.prompt = Some(Prompt::new(Purpose::Search, "Search in the value: ", b""));
                self.pane.search("");
                if is_in_tree {
                    self.focus = Focus::Pane;
                }
            }
            KeyCode::Char(c @ ('n' | 'N')) if self.pane.has_search() => {
                self.pane.next_match(c == 'N')
            }
            KeyCode::Char(c @ ('n' | 'N')) => {
                return Action::Find { is_backward: c == 'N' };
            }
            KeyCode::Char('y') => {
                if let Some(row) = self.tree.selected_row() {
                    return Action::Copy(String::from_utf8_lossy(&row.name).into_owned());
                }
            }
            KeyCode::Char('Y') => match &self.pane.content.copied {
                Some(text) => return Action::Copy(text.clone()),
                None => {
                    self.notice = message!(
                        "only text can be copied: use `{}` for other values",
                        Suggestion::on_cluster("get --raw")
                    )
                }
            },
            _ => {}
        }
        Action::Draw
    }

    /// Whether the key uses what the pane shows. A search is left out, because it also applies to
    /// content that arrives later.
    fn acts_on_content(&self, key: KeyEvent) -> bool {
        let is_in_pane = self.focus != Focus::Tree;
        if key.modifiers.contains(KeyModifiers::CONTROL) {
            return is_in_pane && matches!(key.code, KeyCode::Char('d' | 'u' | 'f' | 'b'));
        }
        match key.code {
            KeyCode::Char('Y') => true,
            KeyCode::Char('d') => !self.is_read_only,
            KeyCode::Enter => self.is_in_history(),
            KeyCode::Char('n' | 'N') => self.pane.has_search(),
            KeyCode::Up
            | KeyCode::Down
            | KeyCode::PageUp
            | KeyCode::PageDown
            | KeyCode::Home
            | KeyCode::End
            | KeyCode::Char('j' | 'k' | 'g' | 'G' | ' ') => is_in_pane,
            _ => false,
        }
    }

    /// Inserts pasted text into the open prompt. Without a prompt, the text is ignored.
    pub(super) fn paste(&mut self, text: &str) -> Action {
        let Some(mut prompt) = self.prompt.take() else {
            self.notice = "pasted text is ignored: / opens the filter".into();
            return Action::Draw;
        };
        prompt.paste(text);
        self.apply_typed(prompt)
    }

    /// Keeps the prompt open. A search and a filter apply while their text is typed.
    fn apply_typed(&mut self, prompt: Prompt) -> Action {
        let prompt = self.prompt.insert(prompt);
        match prompt.purpose {
            Purpose::Filter { .. } => return Action::DraftFilter,
            Purpose::Search => self.pane.search(&prompt.text()),
            _ => {}
        }
        Action::Draw
    }

    fn type_answer(&mut self, mut prompt: Prompt, key: KeyEvent) -> Action {
        let page = isize::try_from(self.height() / 2).unwrap_or(isize::MAX);
        match key.code {
            KeyCode::Enter => {
                let answer = prompt.answer();
                return Action::Answer(prompt.purpose, answer);
            }
            KeyCode::Esc => {
                return match prompt.purpose {
                    // Treat Esc as the answer "no", so that an edited text is still saved to a
                    // file.
                    Purpose::Confirm(write) | Purpose::Context(write) => {
                        Action::Answer(Purpose::Confirm(write), Vec::new())
                    }
                    Purpose::Filter { .. } => Action::DiscardFilter,
                    Purpose::Search => {
                        self.pane.search("");
                        Action::Draw
                    }
                    _ => Action::Draw,
                };
            }
            // Allow scrolling during a prompt, because the change to confirm can be longer than the
            // screen.
            KeyCode::Down => self.pane.scroll(1),
            KeyCode::Up => self.pane.scroll(-1),
            KeyCode::PageDown => self.pane.scroll(page),
            KeyCode::PageUp => self.pane.scroll(-page),
            _ => {
                prompt.press(key);
                return self.apply_typed(prompt);
            }
        }

        self.prompt = Some(prompt);
        Action::Draw
    }

    /// Handles the mouse. The wheel scrolls the area under the pointer. A click selects a row, and
    /// opens or closes a directory.
    pub(super) fn point(&mut self, mouse: MouseEvent) {
        let position = Position::new(mouse.column, mouse.row);
        let is_on_pane = self.areas.pane.contains(position);
        // Keep the selection while a prompt is open, because the prompt refers to the selected row.
        let is_free = self.prompt.is_none() && !self.shows_help;
        let is_on_tree = is_free && self.areas.tree.contains(position);
        match mouse.kind {
            MouseEventKind::ScrollDown if is_on_pane => self.pane.scroll(WHEEL),
            MouseEventKind::ScrollUp if is_on_pane => self.pane.scroll(-WHEEL),
            MouseEventKind::ScrollDown if is_on_tree => self.step(WHEEL),
            MouseEventKind::ScrollUp if is_on_tree => self.step(-WHEEL),
            MouseEventKind::Down(MouseButton::Left) if is_on_pane && is_free => {
                self.focus = Focus::Pane
            }
            MouseEventKind::Down(MouseButton::Left) if is_on_tree => {
                let index = self.first_row() + usize::from(mouse.row - self.areas.tree.y);
                let Some(is_directory) = self.tree.rows().get(index).map(|row| row.is_directory())
                else {
                    return;
                };
                self.notice = Message::default();
                self.go_to_tree();
                self.follow(|tree| tree.select(index));
                if is_directory {
                    self.enter(KeyCode::Enter);
                }
            }
            _ => {}
        }
    }

    /// Moves the focus to the pane. If the filter matches no key, extends the filter to the values
    /// instead.
    fn leave_tree(&mut self) -> Action {
        match &self.filter {
            Some(filter) if self.tree.rows().is_empty() => {
                return Action::Answer(
                    Purpose::Filter { has_values: true },
                    filter.text.clone().into(),
                );
            }
            _ => self.focus = Focus::Pane,
        }
        Action::Draw
    }

    pub(super) fn go_to_tree(&mut self) {
        self.focus = Focus::Tree;
        self.history = None;
        self.pane.search("");
    }

    fn toggle_history(&mut self) {
        match self.tree.selected_row() {
            _ if self.is_in_history() => self.go_to_tree(),
            Some(row) if row.kind == Kind::Key => {
                self.history = Some(row.name.clone());
                if self.focus == Focus::Tree {
                    self.focus = Focus::Pane;
                }
            }
            _ => self.notice = "select a key to see its history".into(),
        }
    }

    /// Starts the change (add, edit, rename, delete, revert or undo) that the pressed key is bound
    /// to.
    fn change(&mut self, key: KeyCode) -> Action {
        let row = self.tree.selected_row().filter(|row| !row.is_gap());
        let notice = match (key, row) {
            _ if self.is_read_only => READ_ONLY,
            (KeyCode::Char('a'), _) => return Action::Add,
            (KeyCode::Char('u'), _) => return Action::Undo,
            (KeyCode::Char('e'), Some(row)) if row.kind == Kind::Key => {
                return Action::Edit(row.name.clone());
            }
            (KeyCode::Char('e'), _) | (_, None) => "select a key first",
            (KeyCode::Char('m'), Some(row)) => {
                let name = row.name.clone();
                let is_directory = row.is_directory();
                let purpose = Purpose::Rename { name, is_directory };
                self.prompt = Some(Prompt::new(purpose, "New name: ", &row.name));
                ""
            }
            (KeyCode::Char('d'), Some(row)) if self.has_outdated_list(&row.name) => {
                self.notice = message!(
                    "the keys have changed: press d again; if this repeats, use `{}`",
                    Suggestion::on_cluster("del")
                );
                return Action::Reload;
            }
            // Confirm even a single deletion, because pressing `d` by accident is easier than
            // typing a command.
            (KeyCode::Char('d'), Some(row)) => {
                let content = &self.pane.content;
                let name = printable(&row.name);
                let keys = row.is_directory().then_some(content.keys);
                let question = match keys {
                    Some(keys) => format!(
                        "Delete {} with the prefix '{name}'?",
                        number_of_keys(keys.unsigned_abs())
                    ),
                    None => format!("Delete '{name}'?"),
                };
                let name = row.name.clone();
                let revision = content.revision;
                let delete = Confirmed::Delete { name, keys, revision };
                self.prompt = Some(Prompt::confirmation(delete, &question));
                ""
            }
            _ => {
                return self.pane.version().cloned().map_or(Action::Draw, Action::Revert);
            }
        };

        self.notice = notice.into();
        Action::Draw
    }

    /// Whether the pane lists a large prefix whose key count has changed since the list was loaded.
    fn has_outdated_list(&self, prefix: &[u8]) -> bool {
        let listed = self.pane.content.keys;
        listed >= MAX_COUNTED
            && self.counts.get(prefix).is_some_and(|now| now != listed.unsigned_abs())
    }

    /// Opens a directory, or goes to the value. Enter closes an open directory, and shows a value
    /// in the whole screen.
    fn enter(&mut self, key: KeyCode) {
        let is_enter = key == KeyCode::Enter;
        match self.tree.selected_row().map(|row| &row.kind) {
            Some(Kind::Key) if is_enter => self.focus = Focus::FullPane,
            // Focus the pane only if it is hidden or has something to scroll.
            Some(Kind::Key) if self.areas.pane.is_empty() || self.pane.position().is_some() => {
                self.focus = Focus::Pane
            }
            Some(Kind::Directory { is_open: true }) if is_enter => self.tree.close(),
            Some(Kind::Directory { is_open: true }) => self.step(1),
            Some(Kind::Directory { .. }) => {
                self.tree.open();
            }
            _ => {}
        }
    }

    /// Moves down by this number of lines, or of versions in a history.
    fn go(&mut self, lines: isize) {
        if self.is_in_history() {
            self.pane.step(lines);
        } else {
            self.scroll(lines);
        }
    }

    fn scroll(&mut self, lines: isize) {
        match self.focus {
            Focus::Tree => self.step(lines),
            Focus::Pane | Focus::FullPane => self.pane.scroll(lines),
        }
    }
}
