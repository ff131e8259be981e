//! What the user sees and has chosen. It changes without a terminal and without a cluster, so that tests can press keys.

use ratatui::crossterm::event::{KeyCode, KeyEvent, KeyModifiers};
use ratatui::layout::Size;

use super::content::Content;
use super::pane::{Pane, Subject};
use super::prompt::{Prompt, Purpose};
use super::tree::{Change, Kind, Page, Tree, Wanted};
use crate::base::{counted, printable};
use crate::commands::kv::edit::QUESTION;

/// A narrower terminal shows either the tree or the pane.
const MIN_BOTH: u16 = 70;
const READ_ONLY: &str = "read-only: a backup or an earlier revision";
/// The lines above and below the tree and the pane.
const BARS: u16 = 2;

pub(super) struct State {
    pub(super) tree: Tree,
    pub(super) pane: Pane,
    /// Whether keys move in the pane instead of the tree.
    pub(super) is_in_pane: bool,
    pub(super) shows_help: bool,
    /// Whether the pane must be loaded again, since the key has changed.
    pub(super) is_outdated: bool,
    pub(super) prompt: Option<Prompt>,
    /// The result of the last action, or an error.
    pub(super) notice: String,
    shows_secrets: bool,
    /// The key whose history is shown instead of its value.
    history: Option<Vec<u8>>,
    pub(super) is_read_only: bool,
    /// The line of the selected row on the screen.
    line: usize,
    /// Steps that wait until a gap is loaded.
    steps: isize,
    size: Size,
}

/// What the event loop has to do after a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Action {
    Draw,
    Quit,
    /// Load everything again.
    Reload,
    /// The user has answered a prompt.
    Answer(Purpose, String),
    /// Stop the search.
    Cancel,
    FindNext,
    /// Copy this text to the clipboard.
    Copy(String),
    Edit(Vec<u8>),
}

impl State {
    pub(super) fn new(tree: Tree, is_read_only: bool) -> Self {
        Self {
            tree,
            pane: Pane::default(),
            is_in_pane: false,
            shows_help: false,
            is_outdated: false,
            prompt: None,
            notice: String::new(),
            shows_secrets: false,
            history: None,
            is_read_only,
            line: 0,
            steps: 0,
            size: Size::default(),
        }
    }

    /// Adapts to the size of the terminal.
    pub(super) fn fit(&mut self, size: Size) {
        self.size = size;
        self.line = self.line.min(self.height().saturating_sub(1));
        // The frame takes one line, and in a wide terminal a column and a space.
        let width = usize::from(size.width - self.tree_width());
        let frame = if self.shows_both() { 2 } else { 0 };
        let height = self.height().saturating_sub(2);
        self.pane.fit(width.saturating_sub(frame).max(1), height);
    }

    pub(super) fn shows_both(&self) -> bool {
        self.size.width >= MIN_BOTH
    }

    pub(super) fn tree_width(&self) -> u16 {
        match (self.shows_both(), self.is_in_pane) {
            (true, _) => self.size.width * 2 / 5,
            (false, true) => 0,
            (false, false) => self.size.width,
        }
    }

    fn height(&self) -> usize {
        self.size.height.saturating_sub(BARS).into()
    }

    /// The first visible row of the tree.
    pub(super) fn first_row(&self) -> usize {
        self.tree.selected().saturating_sub(self.line)
    }

    /// The gap to load next: the nearest one on the screen, or a page above or below.
    pub(super) fn wanted(&self) -> Option<Wanted> {
        let (first, height) = (self.first_row(), self.height().max(1));
        self.tree
            .wanted(first.saturating_sub(height)..first + 2 * height)
    }

    /// What the pane should show.
    pub(super) fn subject(&self) -> Option<Subject> {
        if self.is_confirming_edit() {
            return self.pane.subject.clone();
        }
        let row = self.tree.selected_row()?;
        match row.kind {
            Kind::Key if self.history.as_ref() == Some(&row.name) => Some(Subject::History {
                key: row.name.clone(),
                shows_secrets: self.shows_secrets,
            }),
            Kind::Key => Some(Subject::Value {
                key: row.name.clone(),
                shows_secrets: self.shows_secrets,
            }),
            Kind::Directory { .. } => Some(Subject::Directory(row.name.clone())),
            Kind::Gap(_) => None,
        }
    }

    fn is_confirming_edit(&self) -> bool {
        let purpose = self.prompt.as_ref().map(|prompt| &prompt.purpose);
        match purpose {
            Some(Purpose::Context(next)) => **next == Purpose::Write,
            purpose => purpose == Some(&Purpose::Write),
        }
    }

    pub(super) fn apply(&mut self, change: Change) {
        self.is_outdated |= self.pane.is_changed_by(&change.key);
        self.tree.apply(change);
    }

    pub(super) fn press(&mut self, key: KeyEvent) -> Action {
        if let Some(prompt) = &mut self.prompt {
            return match key.code {
                KeyCode::Enter => {
                    let answered = self.prompt.take();
                    answered.map_or(Action::Draw, |it| Action::Answer(it.purpose, it.typed))
                }
                KeyCode::Esc => {
                    let cancelled = self.prompt.take();
                    cancelled.map_or(Action::Draw, |it| Action::Answer(it.purpose, String::new()))
                }
                // For the difference between two values.
                KeyCode::Down | KeyCode::PageDown => self.scroll(1),
                KeyCode::Up | KeyCode::PageUp => self.scroll(-1),
                _ => {
                    prompt.press(key);
                    Action::Draw
                }
            };
        }
        self.notice.clear();
        if self.shows_help {
            self.shows_help = false;
            return if key.code == KeyCode::Char('q') {
                Action::Quit
            } else {
                Action::Draw
            };
        }
        let page = isize::try_from(self.height()).unwrap_or(isize::MAX);
        let has_control = key.modifiers.contains(KeyModifiers::CONTROL);
        match key.code {
            KeyCode::Char('d') if has_control => self.go(page / 2),
            KeyCode::Char('u') if has_control => self.go(-page / 2),
            KeyCode::Char('f') if has_control => self.go(page),
            KeyCode::Char('b') if has_control => self.go(-page),
            _ if has_control => {}
            KeyCode::Char('q') => return Action::Quit,
            KeyCode::Char('?') => self.shows_help = true,
            KeyCode::Down | KeyCode::Char('j') => self.go(1),
            KeyCode::Up | KeyCode::Char('k') => self.go(-1),
            KeyCode::PageDown | KeyCode::Char(' ') => self.go(page),
            KeyCode::PageUp => self.go(-page),
            KeyCode::Home | KeyCode::Char('g') => self.go(isize::MIN),
            KeyCode::End | KeyCode::Char('G') => self.go(isize::MAX),
            KeyCode::Tab => self.is_in_pane = !self.is_in_pane,
            KeyCode::Esc if self.is_in_pane => self.is_in_pane = false,
            KeyCode::Esc => return Action::Cancel,
            KeyCode::Left | KeyCode::Backspace if self.is_in_pane => self.is_in_pane = false,
            KeyCode::Left | KeyCode::Backspace => {
                let before = self.tree.selected();
                self.tree.close();
                self.follow(before);
            }
            KeyCode::Enter | KeyCode::Right | KeyCode::Char('l') => self.enter(key.code),
            KeyCode::Char('h') => self.toggle_history(),
            KeyCode::Char('e') => return self.edit(),
            KeyCode::Char('d') => self.ask_to_delete(),
            KeyCode::Char('x') => self.shows_secrets = !self.shows_secrets,
            KeyCode::Char('r') => return Action::Reload,
            KeyCode::Char('/') => self.prompt = Some(Prompt::new(Purpose::Search, "/")),
            KeyCode::Char('n') => return Action::FindNext,
            KeyCode::Char('y') => {
                if let Some(row) = self.tree.selected_row() {
                    return Action::Copy(String::from_utf8_lossy(&row.name).into_owned());
                }
            }
            KeyCode::Char('Y') => match &self.pane.content.copied {
                Some(text) => return Action::Copy(text.clone()),
                None => "only text can be copied: `etcdtool get --raw` writes other values"
                    .clone_into(&mut self.notice),
            },
            _ => {}
        }
        Action::Draw
    }

    fn toggle_history(&mut self) {
        let selected = self.tree.selected_row();
        let key = selected.filter(|row| row.kind == Kind::Key);
        let key = key.map(|row| row.name.clone());
        self.history = key.filter(|key| self.history.as_ref() != Some(key));
    }

    fn edit(&mut self) -> Action {
        match self.tree.selected_row() {
            _ if self.is_read_only => READ_ONLY.clone_into(&mut self.notice),
            Some(row) if row.kind == Kind::Key => return Action::Edit(row.name.clone()),
            _ => "select a key to edit its value".clone_into(&mut self.notice),
        }
        Action::Draw
    }

    /// Asks as `del` does, and for a single key, too: a key is pressed by accident sooner than a command is typed.
    fn ask_to_delete(&mut self) {
        let content = &self.pane.content;
        let is_loaded = self.pane.subject == self.subject();
        let Some(row) = self.tree.selected_row().filter(|_| is_loaded) else {
            "still loading".clone_into(&mut self.notice);
            return;
        };
        if self.is_read_only {
            READ_ONLY.clone_into(&mut self.notice);
            return;
        }
        let name = printable(&row.name);
        let question = if row.is_directory() {
            let keys = counted(content.keys, "key", "keys");
            format!("Delete {keys} with the prefix '{name}'? [y/N] ")
        } else {
            format!("Delete '{name}'? [y/N] ")
        };
        let purpose = Purpose::Delete {
            name: row.name.clone(),
            is_directory: row.is_directory(),
            revision: content.revision,
        };
        self.prompt = Some(Prompt::new(purpose, question));
    }

    /// Shows a new value, and asks whether to write it.
    pub(super) fn propose(&mut self, key: &[u8], difference: Content) {
        let subject = Subject::Edit(key.to_vec());
        self.is_in_pane = true;
        self.pane.show(Some(subject), difference);
        self.prompt = Some(Prompt::new(Purpose::Write, format!("{QUESTION} [y/N] ")));
    }

    fn scroll(&mut self, lines: isize) -> Action {
        self.pane.scroll(lines);
        Action::Draw
    }

    /// Opens a directory, or goes to the value. Enter closes an open directory.
    fn enter(&mut self, key: KeyCode) {
        match self.tree.selected_row().map(|row| &row.kind) {
            // A value that is visible as a whole has nothing to scroll.
            Some(Kind::Key) => {
                self.is_in_pane = !self.shows_both() || self.pane.position().is_some();
            }
            Some(Kind::Directory { is_open: true }) if key == KeyCode::Enter => self.tree.close(),
            Some(Kind::Directory { is_open: true }) => self.go(1),
            Some(Kind::Directory { .. }) => {
                self.tree.open();
            }
            _ => {}
        }
    }

    /// Moves down by this number of lines, in the pane or the tree.
    fn go(&mut self, lines: isize) {
        if self.is_in_pane {
            return self.pane.scroll(lines);
        }
        let before = self.tree.selected();
        self.steps = match lines {
            isize::MIN => {
                self.tree.select(0);
                0
            }
            isize::MAX => {
                self.tree.select_last();
                0
            }
            _ => {
                let waiting = if self.steps.signum() == lines.signum() {
                    self.steps
                } else {
                    0
                };
                self.tree.step(lines + waiting)
            }
        };
        self.follow(before);
    }

    /// Adds loaded rows, and takes the steps that have waited for them.
    pub(super) fn fill(&mut self, page: Page) {
        self.tree.fill(page);
        if self.steps != 0 {
            let before = self.tree.selected();
            self.steps = self.tree.step(self.steps);
            self.follow(before);
        }
    }

    /// Selects a key that was found.
    pub(super) fn reveal(&mut self, name: &[u8], is_directory: bool) {
        self.tree.reveal(name, is_directory);
        self.line = self.height() / 2;
    }

    /// Moves the selected line on the screen after another row was selected.
    fn follow(&mut self, before: usize) {
        let selected = self.tree.selected();
        let last = self.height().saturating_sub(1);
        self.line = if selected >= before {
            (self.line + (selected - before)).min(last)
        } else {
            self.line.saturating_sub(before - selected)
        };
    }
}
