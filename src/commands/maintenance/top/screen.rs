//! The live view on a terminal.

use std::pin::pin;
use std::time::Instant;

use etcdtool_client::Result;
use etcdtool_client::base::{ConnectionFlags, Outcome};
use ratatui::buffer::Buffer;
use unicode_width::UnicodeWidthStr;

use super::chart_points::ChartPoints;
use super::collect::{Collector, Options};
use super::draw::{Styles, draw};
use super::state::{Action, State};
use crate::commands::shared::screen::{Input, Screen};

/// How the live view has ended.
pub(super) enum End {
    Quit(Outcome),
    /// `--count` was reached. The text is the last measurement, which disappears with the view.
    Counted(String),
}

/// Shows the documents until `q`, a signal, or the end of `count` intervals.
pub(super) async fn run(
    mut collector: Collector<'_>,
    options: Options,
    mut count: Option<u32>,
    styles: Styles,
    cluster: &str,
    flags: &ConnectionFlags,
) -> Result<End> {
    let mut screen = Screen::open()?;
    let mut state = State::new(options);
    let mut load = None;
    let start = Instant::now();
    let mut chart_points = ChartPoints::default();
    // While paused, the charts show this frozen copy, and `chart_points` keeps recording.
    let mut paused: Option<ChartPoints> = None;
    let last = 'intervals: loop {
        let options = state.options;
        let mut next = pin!(collector.next(options));
        // A key that changes the options starts the interval again.
        while state.options == options {
            if let Some(load) = &load {
                if !state.is_paused {
                    paused = None;
                } else if paused.is_none() {
                    paused = Some(chart_points.clone());
                }
                let chart_points = paused.as_ref().unwrap_or(&chart_points);
                screen.draw(|frame| {
                    draw(frame, cluster, flags, load, chart_points, &state, styles)
                })?;
            }
            tokio::select! {
                input = screen.next() => match input? {
                    Input::Key(key) => if state.press(key) == Action::Quit {
                        return Ok(End::Quit(Outcome::DONE));
                    },
                    Input::Stop => screen.stop().await?,
                    Input::Draw | Input::Mouse(_) | Input::Paste(_) => {}
                    Input::End(outcome) => return Ok(End::Quit(outcome)),
                },
                new = &mut next => {
                    chart_points.add(&new.members, start.elapsed(), options.interval);
                    let is_first = load.is_none();
                    if !is_first && let Some(left) = &mut count {
                        *left -= 1;
                        if *left == 0 {
                            break 'intervals new;
                        }
                    }
                    if !state.is_paused || is_first {
                        load = Some(new);
                    }
                    break;
                }
            }
        }
    };

    state.shows_help = false;
    state.shows_charts = false;
    state.is_paused = false;
    let mut text = String::new();
    screen.draw(|frame| {
        draw(frame, cluster, flags, &last, &chart_points, &state, styles);
        text = text_of(frame.buffer_mut());
    })?;
    Ok(End::Counted(text))
}

/// The text of the view, without its last line, which lists the keys to press.
fn text_of(buffer: &Buffer) -> String {
    let mut lines = Vec::new();
    for row in buffer.area.rows() {
        let mut line = String::new();
        for position in row.positions() {
            // Skip the cell that a wide character covers.
            if line.width() <= position.x.into() {
                line.extend(buffer.cell(position).map(|cell| cell.symbol()));
            }
        }
        lines.push(line.trim_end().to_owned());
    }

    lines.pop();
    format!("{}\n", lines.join("\n").trim_end())
}
