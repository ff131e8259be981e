//! Draws a document and the state as a screen.

use etcdtool_client::base::{ConnectionFlags, printable};
use etcdtool_cluster::health::{Check, Level};
use ratatui::Frame;
use ratatui::layout::{Alignment, Constraint, Layout, Rect};
use ratatui::style::{Color, Modifier, Style};
use ratatui::text::{Line, Span, Text};
use ratatui::widgets::{Paragraph, Row, Table};

use super::chart_points::ChartPoints;
use super::charts::Charts;
use super::columns::{COLUMNS, Column, sorted};
use super::notes::notes;
use super::output::{MemberLoad, TopOutput, Writes, rate, size};
use super::state::State;
use crate::commands::shared::wrap::{without_middle, wrap_words};
use crate::output::go_duration;

/// The columns that a narrow terminal hides, in this order.
const EXPENDABLE: [&str; 9] =
    ["IN-USE", "MEM", "CPU", "VERSION", "WATCH", "DB", "READ", "PEERS", "ROLE"];
/// The charts leave a third of the free lines for the table of writes by prefix, within these
/// limits.
const MIN_WRITES: u16 = 2;
const MAX_WRITES: u16 = 9;
const MIN_NAME: usize = 8;
/// The indent of a wrapped finding's continuation lines.
const INDENT: &str = "  ";

const KEYS: &str =
    "q quit  ? help  space pause  s sort  +/- interval  c charts  w writes  l levels";

/// Styles that are readable on light and on dark backgrounds, and without colours.
#[derive(Clone, Copy, Debug)]
pub(super) struct Styles {
    pub(super) has_colors: bool,
}

impl Styles {
    fn of(self, level: Level) -> Style {
        let style = Style::new();
        match (level, self.has_colors) {
            (Level::Ok | Level::Note | Level::Unknown, _) => style,
            (Level::Warn, true) => style.fg(Color::Black).bg(Color::Yellow),
            (Level::Critical, true) => style.fg(Color::White).bg(Color::Red),
            (Level::Warn, false) => style.add_modifier(Modifier::UNDERLINED),
            (Level::Critical, false) => style.add_modifier(Modifier::REVERSED),
        }
    }
}

const HEADING: Style = Style::new().add_modifier(Modifier::BOLD);

pub(super) fn draw(
    frame: &mut Frame<'_>,
    cluster: &str,
    flags: &ConnectionFlags,
    load: &TopOutput,
    chart_points: &ChartPoints,
    state: &State,
    styles: Styles,
) {
    let area = frame.area();
    if state.shows_help {
        frame.render_widget(Paragraph::new(help(styles)), area);
        return;
    }

    let mut note_lines = Vec::new();
    for (level, text) in notes(load, flags) {
        let lines = wrap_words(&text, usize::from(area.width).saturating_sub(INDENT.len()));
        for (index, line) in lines.into_iter().enumerate() {
            let indent = if index == 0 { "" } else { INDENT };
            // Style a span rather than the line, because a line's highlight would extend to the
            // right edge.
            note_lines.push(Line::from(vec![indent.into(), Span::styled(line, styles.of(level))]));
        }
    }

    let height = |lines: usize| u16::try_from(lines).unwrap_or(u16::MAX);
    let [top, members, problems, rest, keys] = Layout::vertical([
        Constraint::Length(3),
        Constraint::Length(height(load.members.len() + 2)),
        Constraint::Length(height(note_lines.len() + usize::from(!note_lines.is_empty()))),
        Constraint::Fill(1),
        Constraint::Length(1),
    ])
    .areas(area);

    let id = load.cluster_id.map_or("-".to_owned(), |id| id.to_string());
    let name = without_middle(&format!("cluster {id}  {cluster}"), area.width.into());
    let name = Line::styled(name, HEADING);
    frame.render_widget(Paragraph::new(vec![name, summary(load, state, styles)]), top);

    let sort = COLUMNS.get(state.sort).unwrap_or(&COLUMNS[0]);
    let sorted = sorted(&load.members, sort);
    draw_members(frame, members, &sorted, sort, styles);
    frame.render_widget(Paragraph::new(note_lines), problems);

    let mut writes = rest;
    let kept = [(rest.height / 3).clamp(MIN_WRITES, MAX_WRITES), MIN_WRITES];
    let fitting = |kept| Charts::fitting(&sorted, rest.width, rest.height.saturating_sub(kept));
    if state.shows_charts
        && !chart_points.is_empty()
        && let Some(charts) = kept.into_iter().find_map(fitting)
    {
        let space = u16::from(rest.height - charts.lines() > 4);
        let layout = Layout::vertical([Constraint::Length(charts.lines()), Constraint::Fill(1)]);
        let [above, below] = layout.spacing(space).areas(rest);
        charts.draw(frame, above, chart_points, styles.has_colors);
        writes = below;
    }

    draw_writes(frame, writes, load.writes.as_ref());
    frame.render_widget(Paragraph::new(KEYS), keys);
}

fn summary(load: &TopOutput, state: &State, styles: Styles) -> Line<'static> {
    let healthy = load.healthy_voters;
    let voters = load.voters;
    let level = load
        .findings
        .iter()
        .filter(|it| it.check == Check::Quorum)
        .map(|it| it.level)
        .max()
        .unwrap_or(Level::Ok);
    // Without a quorum, leave out the number of voters, because a finding shows it.
    let quorum = if load.has_quorum {
        let rest = match load.unchecked_voters {
            0 => format!("{} more may fail", load.fault_tolerance),
            unchecked => format!("{unchecked} not checked"),
        };
        let text = format!("{healthy} of {voters} voters healthy, {rest}");
        Span::styled(text, styles.of(level))
    } else if level == Level::Unknown {
        Span::styled("quorum unknown", styles.of(level))
    } else {
        Span::styled("no quorum", styles.of(Level::Critical))
    };

    let absent = if level == Level::Unknown { "unknown" } else { "none" };
    let leader = load.leader.as_deref().unwrap_or(absent);
    let time = load.time.split_once('T').map_or("", |(_, time)| time);
    let pace = if state.is_paused {
        Span::styled("PAUSED", Style::new().add_modifier(Modifier::REVERSED))
    } else {
        Span::raw(format!("every {}", go_duration(state.options.interval)))
    };

    Line::from(vec![
        quorum,
        Span::raw(format!("  leader {leader}  ")),
        pace,
        Span::raw(format!("  {time}")),
    ])
}

fn draw_members(
    frame: &mut Frame<'_>,
    area: Rect,
    members: &[&MemberLoad],
    sort: &Column,
    styles: Styles,
) {
    let columns = fitting(members, sort, area.width.into());
    let headings = columns.iter().map(|(column, _)| {
        let heading = Line::styled(column.heading, HEADING).alignment(alignment(column));
        if column.heading == sort.heading {
            heading.patch_style(Modifier::REVERSED)
        } else {
            heading
        }
    });
    let rows = members.iter().map(|member| {
        let cells = columns.iter().map(|(column, _)| {
            let cell = (column.cell)(member);
            let text = Span::styled(cell.text, styles.of(cell.level));
            Line::from(text).alignment(alignment(column))
        });
        Row::new(cells)
    });
    let widths = columns.iter().map(|(_, width)| *width);
    let table = Table::new(rows, widths).header(Row::new(headings));
    frame.render_widget(table.column_spacing(1), area);
}

fn alignment(column: &Column) -> Alignment {
    match column.heading {
        "NAME" | "ROLE" | "VERSION" => Alignment::Left,
        _ => Alignment::Right,
    }
}

/// The columns that fit, and their widths. Names are truncated if hiding columns is not enough. The
/// sort column is never hidden.
fn fitting(members: &[&MemberLoad], sort: &Column, width: usize) -> Vec<(&'static Column, u16)> {
    let widest = |column: &Column| {
        members
            .iter()
            .map(|member| (column.cell)(member).text)
            .map(|text| Span::raw(text).width())
            .fold(column.heading.len(), usize::max)
    };
    let mut columns: Vec<_> = COLUMNS.iter().map(|it| (it, widest(it))).collect();
    let taken = |columns: &[(&Column, usize)]| {
        columns.iter().map(|(_, width)| width + 1).sum::<usize>() - 1
    };
    for expendable in EXPENDABLE {
        if taken(&columns) > width && expendable != sort.heading {
            columns.retain(|(column, _)| column.heading != expendable);
        }
    }
    let excess = taken(&columns).saturating_sub(width);
    let columns = columns.into_iter().map(|(column, width)| {
        let width = match column.heading {
            "NAME" => width.saturating_sub(excess).max(MIN_NAME.min(width)),
            _ => width,
        };
        (column, u16::try_from(width).unwrap_or(u16::MAX))
    });
    columns.collect()
}

fn draw_writes(frame: &mut Frame<'_>, area: Rect, writes: Option<&Writes>) {
    let Some(writes) = writes else {
        return draw_uncounted(frame, area, "press w to count them");
    };
    if let Some(problem) = &writes.error {
        return draw_uncounted(frame, area, problem);
    }
    let row = |writes: f64, bytes: f64, prefix: String| {
        let right = |text: String| Line::from(text).right_aligned();
        Row::new([right(rate(writes)), right(size(bytes)), Line::from(prefix)])
    };
    let total = row(writes.writes_per_second, writes.bytes_per_second, "all keys".to_owned());
    let prefixes = writes.prefixes.iter().map(|it| {
        let prefix = match it.prefix.as_slice() {
            [] => "keys without a /".to_owned(),
            prefix => printable(prefix).into_owned(),
        };
        row(it.writes_per_second, it.bytes_per_second, prefix)
    });
    let widths = [Constraint::Length(6), Constraint::Length(7), Constraint::Fill(1)];
    let rows = std::iter::once(total).chain(prefixes);
    let headings = Row::new(["KEYS/S", "BYTES/S", "PREFIX"]).style(HEADING);
    let table = Table::new(rows, widths).header(headings);
    frame.render_widget(table.column_spacing(1), area);
}

/// Draws the reason why there is no table of writes.
fn draw_uncounted(frame: &mut Frame<'_>, area: Rect, reason: &str) {
    let message = format!("Writes by prefix are not counted: {reason}");
    let text: Text<'_> = wrap_words(&message, area.width.into()).into_iter().collect();
    frame.render_widget(text, area);
}

fn help(styles: Styles) -> Text<'static> {
    let mut lines = vec![Line::from(vec![
        Span::styled("Columns    ", HEADING),
        Span::styled("warning", styles.of(Level::Warn)),
        "  ".into(),
        Span::styled("critical", styles.of(Level::Critical)),
    ])];
    lines.extend(COLUMNS.iter().map(|it| Line::from(format!("  {:8} {}", it.heading, it.about))));
    lines.extend([
        Line::from(vec![
            Span::styled("Charts     ", HEADING),
            "a bar is the peak in its time slot; a gap means no data".into(),
        ]),
        Line::from(
            "  WRITES/S applied puts and deletes; a delete counts once for any number of keys",
        ),
        Line::styled("Keys", HEADING),
        Line::from("  space, p pause                       + -     longer or shorter interval"),
        Line::from("  s S      sort by next, previous      c       show or hide the charts"),
        Line::from("  l        levels of prefixes: 1 to 4  q, Esc  quit    ?  close this help"),
        Line::from("  w        start or stop counting KEYS/S; this watches all keys and values"),
    ]);
    Text::from(lines)
}

#[cfg(test)]
mod tests;
