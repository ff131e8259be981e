//! The view settings that key presses change. Independent of the terminal, so that tests can
//! simulate key presses.

use std::time::Duration;

use ratatui::crossterm::event::{KeyCode, KeyEvent, KeyModifiers};

use super::collect::Options;
use super::columns::COLUMNS;

/// The intervals that `+` and `-` choose, in seconds.
const INTERVALS: [u64; 7] = [1, 2, 5, 10, 30, 60, 300];
const MAX_LEVELS: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct State {
    pub(super) options: Options,
    /// Index of the column that sorts the members.
    pub(super) sort: usize,
    pub(super) is_paused: bool,
    pub(super) shows_charts: bool,
    pub(super) shows_help: bool,
}

/// What the event loop has to do after a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    Draw,
    Quit,
}

impl State {
    pub(super) fn new(options: Options) -> Self {
        Self { options, sort: 0, is_paused: false, shows_charts: true, shows_help: false }
    }

    pub(super) fn press(&mut self, key: KeyEvent) -> Action {
        if key.modifiers.contains(KeyModifiers::CONTROL) {
            return Action::Draw;
        }
        let options = &mut self.options;
        match key.code {
            KeyCode::Char('q') => return Action::Quit,
            KeyCode::Esc if !self.shows_help => return Action::Quit,
            KeyCode::Char('?') => self.shows_help = !self.shows_help,
            KeyCode::Esc => self.shows_help = false,
            KeyCode::Char(' ' | 'p') => self.is_paused = !self.is_paused,
            KeyCode::Char('s' | '>') | KeyCode::Right => {
                self.sort = (self.sort + 1) % COLUMNS.len();
            }
            KeyCode::Char('S' | '<') | KeyCode::Left => {
                self.sort = (self.sort + COLUMNS.len() - 1) % COLUMNS.len();
            }
            KeyCode::Char('+' | '=') => options.interval = longer(options.interval),
            KeyCode::Char('-') => options.interval = shorter(options.interval),
            KeyCode::Char('c') => self.shows_charts = !self.shows_charts,
            KeyCode::Char('w') => options.counts_writes = !options.counts_writes,
            KeyCode::Char('l') => options.levels = options.levels % MAX_LEVELS + 1,
            _ => {}
        }
        Action::Draw
    }
}

fn longer(interval: Duration) -> Duration {
    INTERVALS
        .map(Duration::from_secs)
        .into_iter()
        .find(|other| *other > interval)
        .unwrap_or(interval)
}

fn shorter(interval: Duration) -> Duration {
    INTERVALS
        .map(Duration::from_secs)
        .into_iter()
        .rev()
        .find(|other| *other < interval)
        .unwrap_or(interval)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn state() -> State {
        State::new(Options { interval: Duration::from_secs(2), counts_writes: true, levels: 2 })
    }

    fn press(state: &mut State, keys: &str) -> Action {
        let mut action = Action::Draw;
        for key in keys.chars() {
            action = state.press(KeyCode::Char(key).into());
        }
        action
    }

    #[test]
    fn interval_changes_in_steps_and_keeps_an_own_value_at_the_ends() {
        let mut state = state();
        for (keys, seconds) in [("+", 5), ("--", 1), ("-", 1), ("+++++++++", 300)] {
            press(&mut state, keys);
            assert_eq!(state.options.interval.as_secs(), seconds, "{keys}");
        }
        state.options.interval = Duration::from_millis(1500);
        press(&mut state, "-");
        assert_eq!(state.options.interval.as_secs(), 1);
    }

    #[test]
    fn sort_column_changes_in_a_circle() {
        let mut state = state();
        press(&mut state, "S");
        assert_eq!(state.sort, COLUMNS.len() - 1);
        press(&mut state, "ss");
        assert_eq!(state.sort, 1);
    }

    #[test]
    fn levels_of_prefixes_change_in_a_circle() {
        let mut state = state();
        press(&mut state, "lll");
        assert_eq!(state.options.levels, 1);
    }

    #[test]
    fn escape_closes_the_help_before_it_quits() {
        let mut state = state();
        press(&mut state, "?");
        assert!(state.shows_help);
        assert_eq!(state.press(KeyCode::Esc.into()), Action::Draw);
        assert!(!state.shows_help);
        assert_eq!(state.press(KeyCode::Esc.into()), Action::Quit);
    }

    #[test]
    fn letters_with_control_change_nothing() {
        let mut state = state();
        let control = |key| KeyEvent::new(KeyCode::Char(key), KeyModifiers::CONTROL);
        assert_eq!(state.press(control('w')), Action::Draw);
        assert!(state.options.counts_writes);
    }
}
