//! What the user sees and has chosen. Changing this state needs neither a terminal nor a cluster.

use etcdtool_client::base::{ConnectionFlags, Message, printable};
use ratatui::layout::{Constraint, Layout, Rect, Size};
use ratatui::style::{Modifier, Style};
use ratatui::text::{Line, Span};

use super::content::Content;
use super::counts::{ALL, Counts};
use super::filter::Filter;
use super::live::Change;
use super::marks::Marks;
use super::pane::{Pane, Subject};
use super::previews::Previews;
use super::prompt::{Confirmed, Prompt, Purpose};
use super::tree::{Kind, Page, Row, Tree, Wanted};
use crate::commands::shared::wrap::{without_middle, wrap, wrap_words};

/// The minimum width for showing both the tree and the pane.
const MIN_BOTH: u16 = 70;
/// The minimum width for showing a value preview beside each key.
const MIN_WIDE: u16 = 120;

const TREE_KEYS: &str =
    "q quit  ? help  / filter  e edit  a add  m rename  d delete  u undo  h history";
const FILTER_KEYS: &str =
    "Esc all keys  ? help  / filter  e edit  m rename  d delete  u undo  h history";
const VALUE_KEYS: &str = "Esc back  ? help  s search  f full screen  e edit  h history  y Y copy";
const SEARCH_KEYS: &str = "Esc back  ? help  n N next, previous match  s search  f full screen";
const HISTORY_KEYS: &str =
    "Esc back  ? help  j k select  Enter revert to it  Space scroll  f full screen";

pub(super) struct State {
    pub(super) tree: Tree,
    pub(super) pane: Pane,
    pub(super) previews: Previews,
    pub(super) counts: Counts,
    pub(super) marks: Marks,
    pub(super) focus: Focus,
    pub(super) shows_help: bool,
    /// Whether the pane must be loaded again, since the key has changed.
    pub(super) is_outdated: bool,
    pub(super) prompt: Option<Prompt>,
    /// The result of the last action. It stays until the next key press.
    pub(super) notice: Message,
    pub(super) outage: Option<Outage>,
    /// The connection flags to include in commands that a notice suggests.
    flags: ConnectionFlags,
    /// Why the view is incomplete. It is shown until the cause is gone.
    pub(super) problem: Option<String>,
    /// The filter of the shown keys.
    pub(super) filter: Option<Filter>,
    /// Whether the draft filter stopped before it had searched all keys.
    pub(super) has_unread_keys: bool,
    /// Whether only the keys that the user may read are shown.
    pub(super) is_limited: bool,
    pub(super) shows_secrets: bool,
    /// The key whose history is shown instead of its value.
    pub(super) history: Option<Vec<u8>>,
    pub(super) is_read_only: bool,
    pub(super) areas: Areas,
    /// The line of the selected row on the screen.
    line: usize,
    /// Selection moves that are pending until a gap is loaded.
    steps: isize,
}

/// A notice about an outage, and the text that replaces it when the cluster is back.
pub(super) struct Outage {
    pub(super) during: Message,
    pub(super) after: Message,
}

/// The part of the screen that receives key presses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Focus {
    Tree,
    Pane,
    /// The pane, without the tree beside it.
    FullPane,
}

/// The parts of the screen.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Areas {
    pub(super) top: Rect,
    pub(super) tree: Rect,
    pub(super) pane: Rect,
    pub(super) bottom: Rect,
}

impl State {
    pub(super) fn new(tree: Tree, is_read_only: bool, flags: ConnectionFlags) -> Self {
        Self {
            tree,
            pane: Pane::default(),
            previews: Previews::default(),
            counts: Counts::default(),
            marks: Marks::default(),
            focus: Focus::Tree,
            shows_help: false,
            is_outdated: false,
            prompt: None,
            notice: Message::default(),
            outage: None,
            flags,
            problem: None,
            filter: None,
            has_unread_keys: false,
            is_limited: false,
            shows_secrets: false,
            history: None,
            is_read_only,
            areas: Areas::default(),
            line: 0,
            steps: 0,
        }
    }

    /// Adapts to the size of the terminal.
    pub(super) fn fit(&mut self, size: Size) {
        let bottom = u16::try_from(self.bottom_lines(size).len()).unwrap_or(u16::MAX);
        let rows = [Constraint::Length(1), Constraint::Fill(1), Constraint::Length(bottom)];
        let [top, middle, bottom] =
            Layout::vertical(rows).areas(Rect::new(0, 0, size.width, size.height));
        let tree_width = match self.focus {
            _ if self.is_proposing() => 0,
            Focus::FullPane => 0,
            Focus::Pane if size.width < MIN_BOTH => 0,
            Focus::Tree if size.width < MIN_BOTH => size.width,
            _ if size.width >= MIN_WIDE || self.filter.is_some() => size.width / 2,
            _ => size.width * 2 / 5,
        };
        // Leave two columns between the tree and the pane, for a vertical line and a space.
        let between = if (1..size.width).contains(&tree_width) { 2 } else { 0 };
        let columns = Layout::horizontal([Constraint::Length(tree_width), Constraint::Fill(1)]);
        let [tree, pane] = columns.spacing(between).areas(middle);
        self.areas = Areas { top, tree, pane, bottom };
        self.line = self.line.min(self.height().saturating_sub(1));
        // Wrap a hidden pane at the full width, because it will be shown at that width.
        let width = if pane.is_empty() { size.width } else { pane.width };
        self.pane.fit(width.into(), self.height());
    }

    /// The full name of the selected row, and below it the prompt, the notice or the main key
    /// bindings.
    pub(super) fn bottom_lines(&self, size: Size) -> Vec<Line<'static>> {
        let width = usize::from(size.width);
        let subject = self.subject();
        let name = printable(subject.as_ref().map(Subject::name).unwrap_or_default());
        let name = without_middle(&name, width * usize::from(size.height / 3).max(1));
        let mut lines = wrap(&Span::styled(name, Modifier::BOLD).into(), width);
        let notice = Some(self.notice.render(&self.flags)).filter(|text| !text.is_empty());
        if let Some(prompt) = &self.prompt {
            lines.extend(prompt.lines(width));
        } else if let Some(text) = notice.as_ref().or(self.problem.as_ref()) {
            lines
                .extend(wrap_words(&printable(text.as_bytes()), width).into_iter().map(Line::from));
        } else {
            let keys = match self.focus {
                Focus::Tree if self.filter.is_some() => FILTER_KEYS,
                Focus::Tree => TREE_KEYS,
                _ if self.pane.has_search() => SEARCH_KEYS,
                _ if self.is_in_history() => HISTORY_KEYS,
                _ => VALUE_KEYS,
            };
            lines.push(Line::styled(keys, Style::new().add_modifier(Modifier::DIM)));
        }
        lines
    }

    pub(super) fn height(&self) -> usize {
        self.areas.tree.height.into()
    }

    pub(super) fn is_wide(&self) -> bool {
        self.areas.top.width >= MIN_WIDE
    }

    /// The first visible row of the tree, chosen so that no space stays empty while rows are hidden
    /// above.
    pub(super) fn first_row(&self) -> usize {
        let last_page = self.tree.rows().len().saturating_sub(self.height());
        self.tree.selected().saturating_sub(self.line).min(last_page)
    }

    pub(super) fn visible_rows(&self) -> impl Iterator<Item = &Row> + Clone {
        self.tree.rows().iter().skip(self.first_row()).take(self.height())
    }

    /// The gap to load next: the one nearest to the selection, on the screen or within one page of
    /// it.
    pub(super) fn wanted(&self) -> Option<Wanted> {
        let first = self.first_row();
        let height = self.height().max(1);
        self.tree.wanted(first.saturating_sub(height)..first + 2 * height)
    }

    /// The keys whose values must be loaded for their rows.
    pub(super) fn take_missing_previews(&mut self) -> Vec<Vec<u8>> {
        let count = if self.is_wide() { self.height() } else { 0 };
        let rows = self.tree.rows().iter().skip(self.first_row()).take(count);
        let keys: Vec<_> =
            rows.filter(|row| row.kind == Kind::Key).map(|row| row.name.as_slice()).collect();
        self.previews.take_missing(&keys)
    }

    /// The prefixes whose keys must be counted for the screen.
    pub(super) fn take_missing_counts(&mut self) -> Vec<Vec<u8>> {
        let mut prefixes = vec![ALL];
        for row in self.tree.rows().iter().skip(self.first_row()).take(self.height()) {
            if row.is_directory() {
                prefixes.push(&row.name);
            }
        }
        self.counts.take_missing(&prefixes)
    }

    /// Whether every key that passes the filter has been loaded.
    pub(super) fn has_all_matches(&self) -> bool {
        !self.has_unread_keys && !self.tree.rows().iter().any(Row::is_gap)
    }

    /// What the pane should show.
    pub(super) fn subject(&self) -> Option<Subject> {
        if self.is_proposing() {
            return self.pane.subject.clone();
        }
        let row = self.tree.selected_row()?;
        let key = row.name.clone();
        let shows_secrets = self.shows_secrets;
        match row.kind {
            Kind::Key if self.history.as_ref() == Some(&key) => {
                Some(Subject::History { key, shows_secrets })
            }
            Kind::Key => Some(Subject::Value { key, shows_secrets }),
            Kind::Directory { .. } => Some(Subject::Directory(key)),
            Kind::Gap(_) => None,
        }
    }

    /// Whether the pane still has the content of an earlier selection.
    pub(super) fn is_pane_loading(&self) -> bool {
        self.pane.subject != self.subject()
    }

    pub(super) fn is_in_history(&self) -> bool {
        self.focus != Focus::Tree && matches!(self.subject(), Some(Subject::History { .. }))
    }

    fn is_proposing(&self) -> bool {
        matches!(
            self.prompt.as_ref().map(|prompt| &prompt.purpose),
            Some(Purpose::Confirm(Confirmed::Proposal) | Purpose::Context(Confirmed::Proposal))
        )
    }

    /// Shows a change, and asks whether to write it.
    pub(super) fn propose(&mut self, key: &[u8], change: Content, question: &str) {
        self.pane.search("");
        self.pane.show(Some(Subject::Proposal(key.to_vec())), change);
        self.prompt = Some(Prompt::confirmation(Confirmed::Proposal, question));
    }

    /// Replaces the outage notice once the cluster is back, because its reason and advice no longer
    /// apply.
    pub(super) fn end_outage(&mut self) {
        if let Some(Outage { during, after }) = self.outage.take()
            && self.notice == during
        {
            self.notice = after;
        }
    }

    pub(super) fn apply(&mut self, change: Change) {
        let added_keys = change.added_keys;
        let change = change.shown;
        self.counts.add(&change.key, change.revision, added_keys);
        self.marks.add(&change.key);
        self.is_outdated |= self.pane.is_changed_by(&change.key);
        self.previews.outdate(&change.key);
        self.tree.apply(change);
    }

    /// Moves the selection down by this number of rows.
    pub(super) fn step(&mut self, rows: isize) {
        let waiting = std::mem::take(&mut self.steps);
        let waiting = if waiting.signum() == rows.signum() { waiting } else { 0 };
        self.steps = self.follow(|tree| tree.step(rows + waiting));
    }

    /// Adds loaded rows, and makes the selection moves that were waiting for them.
    pub(super) fn fill(&mut self, page: Page) {
        self.has_unread_keys = page.has_more && self.filter.as_ref().is_some_and(|it| it.is_draft);
        self.tree.fill(page);
        let steps = self.steps;
        if steps != 0 {
            self.steps = self.follow(|tree| tree.step(steps));
        }
    }

    /// Selects a key or a directory, and shows it in the middle of the screen.
    pub(super) fn reveal(&mut self, name: &[u8], is_directory: bool) {
        self.follow(|tree| tree.reveal(name, is_directory));
        self.line = self.height() / 2;
    }

    /// Changes the selection with `select`, and scrolls only if the new row is off screen.
    pub(super) fn follow<T>(&mut self, select: impl FnOnce(&mut Tree) -> T) -> T {
        let first = self.first_row();
        let result = select(&mut self.tree);
        let last = self.height().saturating_sub(1);
        self.line = self.tree.selected().saturating_sub(first).min(last);
        self.steps = 0;
        result
    }
}
