//! The live view on a terminal.

use std::pin::pin;
use std::time::Instant;

use etcdtool_client::Result;
use etcdtool_client::base::{ConnectionFlags, Outcome};

use super::collect::{Collector, Options};
use super::draw::{Styles, draw};
use super::history::History;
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
    let mut history = History::default();
    // While paused, the charts show this frozen copy, and the history keeps recording.
    let mut paused: Option<History> = None;
    loop {
        let options = state.options;
        let mut next = pin!(collector.next(options));
        // A key that changes the options starts the interval again.
        while state.options == options {
            if let Some(load) = &load {
                let earlier = paused.take();
                paused = state.is_paused.then(|| earlier.unwrap_or_else(|| history.clone()));
                let history = paused.as_ref().unwrap_or(&history);
                screen.draw(|frame| draw(frame, cluster, flags, load, history, &state, styles))?;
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
                    history.add(&new.members, start.elapsed(), options.interval);
                    let is_first = load.is_none();
                    if !state.is_paused || is_first {
                        load = Some(new);
                    }
                    if let Some(left) = count.as_mut().filter(|_| !is_first) {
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
