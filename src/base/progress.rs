//! Progress of long work: a bar on stderr if that is a terminal.

use std::fmt;
use std::io::Read;

use indicatif::{
    HumanCount, HumanFloatCount, ProgressBar, ProgressDrawTarget, ProgressState, ProgressStyle,
    WeakProgressBar,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Bytes,
    Items,
}

/// A progress bar, hidden if stderr is not a terminal. Dropping it removes it from the screen.
#[derive(Debug)]
pub struct Progress(ProgressBar);

impl Progress {
    pub(super) fn new(visible: bool, what: &str, total: Option<u64>, unit: Unit) -> Self {
        let target = if visible {
            ProgressDrawTarget::stderr()
        } else {
            ProgressDrawTarget::hidden()
        };
        let bar = ProgressBar::with_draw_target(total, target).with_message(what.to_owned());
        // The templates are constants; an invalid one would keep the default style.
        if let Ok(style) = ProgressStyle::with_template(template(total, unit)) {
            bar.set_style(style.with_key("rate", write_rate));
        }
        Self(bar)
    }

    pub(super) fn line(visible: bool) -> Self {
        let progress = Self::new(visible, "", None, Unit::Items);
        if let Ok(style) = ProgressStyle::with_template("{msg}") {
            progress.0.set_style(style);
        }
        progress
    }

    pub fn say(&self, text: impl Into<String>) {
        self.0.set_message(text.into());
    }

    /// The handle that hides the bar while other lines are printed.
    pub(super) fn bar(&self) -> WeakProgressBar {
        self.0.downgrade()
    }

    /// Advances by the bytes that are read from `input`.
    pub fn reading<R: Read + Send>(&self, input: R) -> impl Read + Send + use<R> {
        self.0.wrap_read(input)
    }

    /// Advances by work from before the bar was shown, which does not count for the rate.
    pub fn skip(&self, done: u64) {
        self.0.inc(done);
        self.0.reset_eta();
    }

    pub fn advance(&self, by: u64) {
        self.0.inc(by);
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.0.finish_and_clear();
    }
}

/// The number with commas between the thousands.
pub fn grouped(count: u64) -> String {
    HumanCount(count).to_string()
}

fn template(total: Option<u64>, unit: Unit) -> &'static str {
    match (total, unit) {
        (Some(_), Unit::Bytes) => "{msg} {wide_bar} {bytes}/{total_bytes} {bytes_per_sec} {eta}",
        (None, Unit::Bytes) => "{msg} {bytes} {bytes_per_sec}",
        (Some(_), Unit::Items) => "{msg} {wide_bar} {human_pos}/{human_len} {rate} {eta}",
        (None, Unit::Items) => "{msg} {human_pos} {rate}",
    }
}

/// indicatif's `{per_sec}` has four decimals.
fn write_rate(state: &ProgressState, out: &mut dyn fmt::Write) {
    // An error would only leave the rate out.
    let _ = write!(out, "{:.0}/s", HumanFloatCount(state.per_sec()));
}
