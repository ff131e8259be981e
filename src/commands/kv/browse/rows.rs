//! The lines of the tree.

use ratatui::style::{Modifier, Style};
use ratatui::text::{Line, Span};

use super::state::{Focus, State};
use super::tree::{Kind, Row};
use crate::base::printable;
use crate::commands::shared::wrap::without_middle;

/// The columns between a name and the start of its value.
const SPACE: usize = 2;

pub(super) fn lines(state: &State) -> Vec<Line<'static>> {
    let width = usize::from(state.areas.tree.width);
    let rows = state.visible_rows();
    let selected = state.tree.selected_row();
    let Some(selected) = selected else {
        let text = match &state.filter {
            Some(filter) if !filter.has_values => "no match: Tab searches the values, too",
            Some(_) => "no match",
            None => "no keys",
        };
        return vec![Line::styled(text, Modifier::DIM)];
    };
    let deepest = rows.clone().map(|row| row.depth).max().unwrap_or(0);
    let indent = Indent::new(width, deepest, selected.depth);
    let room = if state.is_wide() {
        width * 2 / 3
    } else {
        width
    };
    let mut lines = Vec::from_iter(rows.clone().map(|row| name_line(row, indent.of(row), room)));
    let keys = lines
        .iter()
        .zip(rows.clone())
        .filter(|(_, row)| row.kind == Kind::Key);
    let column = keys.map(|(line, _)| line.width()).max().unwrap_or(0) + SPACE;
    for (line, row) in lines.iter_mut().zip(rows) {
        if state.is_wide() && row.kind == Kind::Key {
            pad(line, column);
            line.push_span(Span::styled(
                state.previews.get(&row.name).to_owned(),
                Modifier::DIM,
            ));
        }
        if row == selected {
            // The mark has the width of the tree.
            pad(line, width);
            let mark = if state.focus == Focus::Tree {
                Modifier::REVERSED
            } else {
                Modifier::UNDERLINED
            };
            line.style = Style::new().add_modifier(mark);
        }
    }
    lines
}

fn pad(line: &mut Line<'static>, width: usize) {
    let rest = width.saturating_sub(line.width());
    line.push_span(" ".repeat(rest));
}

/// Shows the depth of rows in less than half of the width.
struct Indent {
    /// The text for one level.
    level: &'static str,
    /// The number of levels that are left out, so that those around the selection differ.
    hidden: usize,
    most: usize,
}

impl Indent {
    fn new(width: usize, deepest: usize, selected: usize) -> Self {
        let most = (width / 2).saturating_sub(2);
        Self {
            level: if deepest * 2 <= width / 3 {
                "│ "
            } else {
                "│"
            },
            hidden: deepest.min(selected + 1).saturating_sub(most),
            most,
        }
    }

    fn of(&self, row: &Row) -> String {
        self.level
            .repeat(row.depth.saturating_sub(self.hidden).min(self.most))
    }
}

/// Long names keep their ends, by which pods differ.
fn name_line(row: &Row, indent: String, width: usize) -> Line<'static> {
    let own = printable(row.name.get(row.known..).unwrap_or_default());
    let (sign, name, style) = match row.kind {
        Kind::Directory { is_open: true } => ("▾ ", &*own, Modifier::BOLD),
        Kind::Directory { is_open: false } => ("▸ ", &*own, Modifier::BOLD),
        // A key can have the name of its directory.
        Kind::Key if own.is_empty() => ("  ", "\"\"", Modifier::empty()),
        Kind::Key => ("  ", &*own, Modifier::empty()),
        Kind::Gap(_) => ("  ", "…", Modifier::DIM),
    };
    let indent = Span::styled(indent, Modifier::DIM);
    let name = without_middle(name, width.saturating_sub(indent.width() + 2));
    Line::from(vec![indent, Span::styled(format!("{sign}{name}"), style)])
}
