//! The lines of the tree.

use etcdtool_client::base::{grouped, printable};
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::{Line, Span};

use super::content::number_of_keys;
use super::search::{MATCH, highlighted};
use super::state::{Focus, State};
use super::tree::{Kind, Row};
use crate::commands::shared::wrap::without_middle;

/// Columns between a name and its value preview, including room for `MARK`.
const SPACE: usize = 3;
/// Follows the name of a row that has just changed.
const MARK: &str = " ●";

pub(super) fn lines(state: &State) -> Vec<Line<'static>> {
    let width = usize::from(state.areas.tree.width);
    let rows = state.visible_rows();
    let Some(selected) = state.tree.selected_row() else {
        let text = match &state.filter {
            Some(_) if state.has_unread_keys => "no match so far: Enter searches all keys",
            Some(filter) if !filter.has_values => "no match: Tab also searches values",
            Some(_) => "no match",
            None => "no keys",
        };
        return vec![Line::styled(text, Modifier::DIM)];
    };

    let deepest = rows.clone().map(|row| row.depth).max().unwrap_or(0);
    let indent = Indent::new(width, deepest, selected.depth);
    let count = |row: &Row| if row.is_directory() { state.counts.get(&row.name) } else { None };
    let mut lines = Vec::new();
    for row in rows.clone() {
        let room = match count(row) {
            _ if state.is_wide() => width * 2 / 3,
            Some(keys) => width.saturating_sub(SPACE + grouped(keys).len() + 1),
            None => width.saturating_sub(SPACE - 1),
        };
        lines.push(name_line(state, row, indent.of(row), room));
    }

    let column = lines.iter().map(Line::width).max().unwrap_or(0) + SPACE;
    for (line, row) in lines.iter_mut().zip(rows) {
        if state.marks.is_marked(row) {
            line.push_span(Span::styled(MARK, Color::Yellow));
        }
        let (start, detail) = match count(row) {
            Some(keys) if state.is_wide() => (column, number_of_keys(keys)),
            Some(keys) => (width.saturating_sub(grouped(keys).len() + 1), grouped(keys)),
            None if state.is_wide() && row.kind == Kind::Key => {
                (column, state.previews.get(&row.name).to_owned())
            }
            None => (0, String::new()),
        };
        pad(line, start);
        line.push_span(Span::styled(detail, Modifier::DIM));

        if row == selected {
            // Pad the line, so that the selection highlight spans the whole tree.
            pad(line, width);
            let mark =
                if state.focus == Focus::Tree { Modifier::REVERSED } else { Modifier::UNDERLINED };
            line.style = Style::new().add_modifier(mark);
        }
    }
    lines
}

fn pad(line: &mut Line<'static>, width: usize) {
    let rest = width.saturating_sub(line.width());
    line.push_span(" ".repeat(rest));
}

/// Indents rows by their depth, using less than half of the width.
struct Indent {
    /// The text for one level.
    level: &'static str,
    /// How many outer levels are omitted, so that the levels near the selection can still be
    /// distinguished.
    hidden: usize,
    most: usize,
}

impl Indent {
    fn new(width: usize, deepest: usize, selected: usize) -> Self {
        let most = (width / 2).saturating_sub(2);
        Self {
            level: if deepest * 2 <= width / 3 { "│ " } else { "│" },
            hidden: deepest.min(selected + 1).saturating_sub(most),
            most,
        }
    }

    fn of(&self, row: &Row) -> String {
        self.level.repeat(row.depth.saturating_sub(self.hidden).min(self.most))
    }
}

/// Formats a row's name. Long names are shortened in the middle, because pod names differ at the
/// end.
fn name_line(state: &State, row: &Row, indent: String, width: usize) -> Line<'static> {
    let own = printable(row.name.get(row.known..).unwrap_or_default());
    let (sign, name, style) = match row.kind {
        Kind::Directory { is_open: true } => ("▾ ", &*own, Modifier::BOLD),
        Kind::Directory { is_open: false } => ("▸ ", &*own, Modifier::BOLD),
        // A key can equal its directory's prefix, which leaves no name, so show `""`.
        Kind::Key if own.is_empty() => ("  ", "\"\"", Modifier::empty()),
        Kind::Key => ("  ", &*own, Modifier::empty()),
        Kind::Gap(_) => ("  ", "…", Modifier::DIM),
    };
    let indent = Span::styled(indent, Modifier::DIM);
    let name = without_middle(name, width.saturating_sub(indent.width() + 2));
    let found =
        state.filter.iter().flat_map(|it| it.find_in(name.as_bytes())).map(|bytes| (bytes, MATCH));
    let mut line = Line::from(vec![indent, Span::styled(sign, style)]);
    line.extend(highlighted(&[Span::styled(&*name, style)], 0, found));
    line
}
