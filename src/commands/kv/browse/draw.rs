//! Draws the state as a screen.

use etcdtool_client::base::{grouped, printable};
use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::{Line, Span, Text};
use ratatui::widgets::{Block, Borders, Paragraph};

use super::content::number_of_keys;
use super::counts::ALL;
use super::rows;
use super::state::{Focus, State};
use crate::commands::shared::wrap::without_middle;

const HELP: &str = "\
Move
  arrows, j k       one line            Space, PageUp   one page
  Home End, g G     first, last row     Tab             tree or value
  Right, l          open a prefix       Left            close it, or go up
  Enter, f          full-screen value   Esc             back
  mouse             click and scroll; selects text in a full-screen value
Find
  /                 filter by key as you type; Tab: also by value
  Esc               show all keys again, keeping the selection
  s                 search in the value; also / in a full-screen value
  n  N              next, previous match of the search or the filter
Read
  h                 history of the key
  y  Y              copy the key, the value
  x                 show or hide the values of Kubernetes secrets
Change (asks for confirmation)
  e                 edit the value in $VISUAL or $EDITOR
  a                 add a key
  m  d              rename, delete the key or all keys with the prefix
  Enter             in the history: revert to the selected value
  u                 undo your last change
Other               r  reload    q  quit    ?  this help
Symbols             ●  changed within 5 seconds    200+  not all keys searched";

/// What the top line of the screen shows.
pub(super) struct Heading {
    /// The cluster or the file.
    pub(super) source: String,
    pub(super) status: Status,
    pub(super) has_colors: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Status {
    Loading,
    /// A confirmed change is pending.
    Writing,
    /// The watch is running, so other clients' changes appear.
    Live,
    Disconnected,
    /// The cluster does not allow the watch.
    Unwatched,
    ReadOnly,
}

pub(super) fn draw(frame: &mut Frame<'_>, state: &State, heading: &Heading) {
    let whole = frame.area();
    let areas = state.areas;
    // Clip the areas, because the terminal may have shrunk since they were computed.
    let top = areas.top.intersection(whole);
    let tree = areas.tree.intersection(whole);
    let pane = areas.pane.intersection(whole);
    let bottom = areas.bottom.intersection(whole);
    frame.render_widget(top_line(state, heading), top);
    if state.shows_help {
        let below = Rect { y: 1, ..whole }.intersection(whole);
        frame.render_widget(Text::from(HELP), below);
    } else {
        frame.render_widget(Paragraph::new(rows::lines(state)), tree);
        if !tree.is_empty() && !pane.is_empty() {
            let between = Rect { x: tree.right(), width: 1, ..tree };
            frame.render_widget(Block::new().borders(Borders::LEFT), between);
        }
        frame.render_widget(Paragraph::new(pane_lines(state)), pane);
        frame.render_widget(Paragraph::new(state.bottom_lines(whole.as_size())), bottom);
    }
    if !heading.has_colors {
        frame.buffer_mut().set_style(whole, Style::new().fg(Color::Reset));
    }
}

/// Builds the top line. The status comes first, because the endpoints can be longer than the line.
fn top_line(state: &State, heading: &Heading) -> Line<'static> {
    let alarm = Style::new().fg(Color::Red).add_modifier(Modifier::REVERSED);
    let status = match heading.status {
        Status::Loading => Span::raw("loading"),
        Status::Writing => Span::styled("writing", Modifier::REVERSED),
        // Padded to the length of `loading`, so that the rest of the line does not shift.
        Status::Live => Span::styled("live   ", Style::new().fg(Color::Green)),
        Status::Disconnected => Span::styled("no connection", alarm),
        Status::Unwatched => Span::styled("no updates", alarm),
        Status::ReadOnly => Span::raw("read-only"),
    };
    let mut line = Line::from(vec![status, Span::raw("  ")]);

    if let Some(filter) = &state.filter {
        let part = if filter.has_values { "key or value" } else { "key" };
        // Leaves room for the number of matches.
        let room = usize::from(state.areas.top.width) / 4;
        let text = without_middle(&printable(filter.text.as_bytes()), room);
        let text = format!("{part} has '{text}'");
        line.push_span(Span::styled(text, Modifier::REVERSED));
        line.push_span("  ");
    }

    let mut numbers = String::new();
    if let Some(counts) = counts(state) {
        numbers += &format!("  {counts}");
    }
    if !state.areas.pane.is_empty()
        && let Some(position) = state.pane.position()
    {
        numbers += &format!("  {position}%");
    }

    let mut room = usize::from(state.areas.top.width).saturating_sub(line.width());
    // Drop the numbers if they do not fit, because a truncated number would be misleading.
    if numbers.len() > room {
        numbers.clear();
    }
    room -= numbers.len();
    if room > 0 {
        let source = Span::styled(without_middle(&heading.source, room), Modifier::BOLD);
        let space = " ".repeat(room.saturating_sub(source.width()));
        line.extend([source, Span::raw(space)]);
    }
    line.push_span(numbers);
    line
}

/// The numbers of matches and of keys, as far as they are known.
fn counts(state: &State) -> Option<String> {
    let scope = if state.is_limited { " readable" } else { "" };
    let keys = state.counts.get(ALL).map(|it| number_of_keys(it) + scope);
    if state.filter.is_none() {
        return keys;
    }
    let found = state.tree.rows().iter().filter(|it| !it.is_gap()).count();
    let matches = match (found, state.has_all_matches()) {
        (0, false) if !state.has_unread_keys => return Some("searching".to_owned()),
        (1, true) => "1 match".to_owned(),
        (count, true) => format!("{} matches", grouped(count as u64)),
        (count, false) => format!("{}+ matches", grouped(count as u64)),
    };
    Some(match keys {
        Some(keys) => format!("{matches} in {keys}"),
        None => matches,
    })
}

fn pane_lines(state: &State) -> Vec<Line<'static>> {
    let pane = &state.pane;
    let style = if state.focus == Focus::Pane && !state.is_in_history() {
        Modifier::REVERSED
    } else {
        Modifier::DIM
    };
    let heading = pane.heading().into_iter().map(|line| Line::styled(line, style));
    // Dim the content while it still belongs to the previously selected row.
    let is_old = state.is_pane_loading();
    let lines = pane.visible().map(|(line, is_selected)| {
        let style = match (is_old, is_selected) {
            (true, _) => Modifier::DIM,
            (_, true) => Modifier::REVERSED,
            _ => Modifier::empty(),
        };
        line.style(style)
    });
    heading.chain(lines).collect()
}
