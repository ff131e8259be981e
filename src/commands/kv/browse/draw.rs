//! Draws the state as a screen.

use ratatui::Frame;
use ratatui::layout::{Constraint, Layout, Rect};
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::{Line, Span, Text};
use ratatui::widgets::{Block, Borders, Clear, Paragraph};

use super::pane::wrap;
use super::state::State;
use super::tree::{Kind, Row};
use crate::base::printable;

const BOLD: Style = Style::new().add_modifier(Modifier::BOLD);
const FAINT: Style = Style::new().add_modifier(Modifier::DIM);
const MARKED: Style = Style::new().add_modifier(Modifier::REVERSED);

const KEYS: &str = "q quit  ? help  / search  e edit  d delete  h history  y copy";

const HELP: &str = "\
Move
  arrows, j k       one line            Space, PageUp   one page
  Home End, g G     first, last row     Tab             tree or value
  Enter, Right, l   open a directory or a value
  Left, Backspace   close it, or go to the directory around
Find
  /  n              search all keys, next one           Esc   stop
Key
  e                 edit the value in $VISUAL or $EDITOR
  d                 delete the key, or all keys of the directory
  h                 history of the key, or its value again
  y  Y              copy the key, the value
  x                 show or hide the values of Kubernetes secrets
Other
  r  reload    q  quit    ?  this help";

/// The first line.
pub(super) struct Heading {
    /// The cluster or the file.
    pub(super) source: String,
    pub(super) is_read_only: bool,
    /// Whether changes arrive, or the watch waits for a server; `None` without a watch.
    pub(super) is_live: Option<bool>,
    pub(super) is_loading: bool,
    pub(super) has_colors: bool,
}

pub(super) fn draw(frame: &mut Frame<'_>, state: &State, heading: &Heading) {
    let rows = [
        Constraint::Length(1),
        Constraint::Fill(1),
        Constraint::Length(1),
    ];
    let [top, middle, bottom] = Layout::vertical(rows).areas(frame.area());
    let columns = [Constraint::Length(state.tree_width()), Constraint::Fill(1)];
    let [tree, pane] = Layout::horizontal(columns).areas(middle);
    let status = match (heading.is_live, heading.is_loading) {
        (Some(false), _) => "no connection",
        (_, true) => "loading",
        (Some(true), false) => "live",
        (None, false) if heading.is_read_only => "read-only",
        (None, false) => "",
    };
    let first = Line::from(vec![
        Span::styled(&*heading.source, BOLD),
        Span::raw("  "),
        Span::raw(status),
    ]);
    frame.render_widget(first, top);
    if state.shows_help {
        frame.render_widget(Text::from(HELP), middle);
    } else {
        draw_tree(frame, tree, state);
        draw_pane(frame, pane, state, heading.has_colors);
    }
    let last = match &state.prompt {
        Some(prompt) => format!("{}{}_", prompt.question, prompt.typed),
        None if state.notice.is_empty() => KEYS.to_owned(),
        None => state.notice.clone(),
    };
    draw_last(frame, bottom, &printable(last.as_bytes()));
}

/// Draws the last line. Questions and errors that are longer cover the lines above.
fn draw_last(frame: &mut Frame<'_>, line: Rect, text: &str) {
    let is_long = text != KEYS && Span::raw(text).width() > line.width.into();
    if !is_long {
        return frame.render_widget(text, line);
    }
    let lines = wrap(text, line.width.into());
    let height = u16::try_from(lines.len())
        .unwrap_or(u16::MAX)
        .min(line.bottom());
    let area = Rect {
        y: line.bottom() - height,
        height,
        ..line
    };
    frame.render_widget(Clear, area);
    let lines = lines.into_iter().map(Line::from);
    frame.render_widget(Paragraph::new(Vec::from_iter(lines)), area);
}

fn draw_tree(frame: &mut Frame<'_>, area: Rect, state: &State) {
    let rows = state.tree.rows().iter().enumerate();
    let visible = rows.skip(state.first_row()).take(area.height.into());
    let lines = visible.map(|(place, row)| {
        let line = row_line(row, area.width.into());
        if place != state.tree.selected() {
            return line;
        }
        // The mark has the width of the tree.
        let style = if state.is_in_pane { BOLD } else { MARKED };
        let rest = usize::from(area.width).saturating_sub(line.width());
        let mut line = line;
        line.push_span(Span::raw(" ".repeat(rest)));
        line.patch_style(style)
    });
    let mut lines = Vec::from_iter(lines);
    if lines.is_empty() {
        lines.push(Line::styled("no keys", FAINT));
    }
    frame.render_widget(Paragraph::new(lines), area);
}

/// Long names keep their ends, by which pods differ.
fn row_line(row: &Row, width: usize) -> Line<'static> {
    let own = row.name.get(row.known..).unwrap_or_default();
    // A key can have the name of its directory.
    let name = if own.is_empty() {
        "\"\"".to_owned()
    } else {
        printable(own).into_owned()
    };
    let indent = (row.depth * 2).min(width / 2);
    let name = without_middle(&name, width.saturating_sub(indent + 2));
    let indent = " ".repeat(indent);
    match row.kind {
        Kind::Directory { is_open } => {
            let sign = if is_open { "▾ " } else { "▸ " };
            Line::styled(format!("{indent}{sign}{name}"), BOLD)
        }
        Kind::Key => Line::from(format!("{indent}  {name}")),
        Kind::Gap(_) => Line::styled(format!("{indent}  …"), FAINT),
    }
}

/// Shortens a text to `most` characters by leaving out its middle.
fn without_middle(text: &str, most: usize) -> String {
    let length = text.chars().count();
    if length <= most {
        return text.to_owned();
    }
    let end = most / 2;
    let start = most.saturating_sub(end + 1);
    let start = text.chars().take(start);
    start
        .chain(['…'])
        .chain(text.chars().skip(length - end))
        .collect()
}

fn draw_pane(frame: &mut Frame<'_>, area: Rect, state: &State, has_colors: bool) {
    if area.width == 0 {
        return;
    }
    let block = if state.shows_both() {
        Block::new().borders(Borders::LEFT)
    } else {
        Block::new()
    };
    let inner = block.inner(area);
    frame.render_widget(block, area);
    let pane = &state.pane;
    let Some(subject) = &pane.subject else {
        return;
    };
    let name = printable(subject.name()).into_owned();
    let style = if state.is_in_pane { MARKED } else { BOLD };
    let mut summary = pane.content.summary.clone();
    if let Some(position) = pane.position() {
        summary = format!("{position}%  {summary}");
    }
    let mut lines = vec![Line::styled(name, style), Line::styled(summary, FAINT)];
    // It belongs to the row that was selected before.
    let is_old = state.subject().as_ref() != Some(subject);
    let is_diff = has_colors && pane.content.is_diff;
    lines.extend(pane.visible().map(|line| {
        let style = match line.trim_start().chars().next() {
            Some('+') if is_diff => Style::new().fg(Color::Green),
            Some('-') if is_diff => Style::new().fg(Color::Red),
            _ if is_old => FAINT,
            _ => Style::new(),
        };
        Line::styled(line, style)
    }));
    frame.render_widget(Paragraph::new(lines), inner);
}
