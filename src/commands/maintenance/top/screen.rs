//! The live view on a terminal.

use std::pin::pin;
use std::time::Instant;

use etcdtool_client::Result;
use etcdtool_client::base::{ConnectionFlags, Outcome};

use super::chart_points::ChartPoints;
use super::collect::{Collector, Options};
use super::draw::{Styles, draw};
use super::state::{Action, State};
use crate::commands::shared::screen::{Input, Screen};

/// Shows the documents until `q`, a signal, or the end of `count` intervals.
pub(super) async fn run(
    mut collector: Collector<'_>,
    options: Options,
    mut count: Option<u32>,
    styles: Styles,
    cluster: &str,
    flags: &ConnectionFlags,
) -> Result<Outcome> {
    let mut screen = Screen::open()?;
    let mut state = State::new(options);
    let mut load = None;
    let start = Instant::now();
    let mut chart_points = ChartPoints::default();
    // While paused, the charts show this frozen copy, and `chart_points` keeps recording.
    let mut paused: Option<ChartPoints> = None;
    loop {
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
                        return Ok(Outcome::DONE);
                    },
                    Input::Stop => screen.stop().await?,
                    Input::Draw | Input::Mouse(_) | Input::Paste(_) => {}
                    Input::End(outcome) => return Ok(outcome),
                },
                new = &mut next => {
                    chart_points.add(&new.members, start.elapsed(), options.interval);
                    let is_first = load.is_none();
                    if !state.is_paused || is_first {
                        load = Some(new);
                    }
                    if !is_first && let Some(left) = &mut count {
                        *left -= 1;
                        if *left == 0 {
                            return Ok(Outcome::DONE);
                        }
                    }
                    break;
                }
            }
        }
    }
}
