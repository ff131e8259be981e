//! Progress of long work: a bar on stderr if that is a terminal.

use std::fmt;
use std::io::Read;
use std::thread;
use std::time::Duration;

use indicatif::{
    HumanCount, HumanFloatCount, ProgressBar, ProgressDrawTarget, ProgressState, ProgressStyle,
    WeakProgressBar,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Bytes,
    Items,
}

/// How long work must run before its progress bar appears.
pub const BAR_DELAY: Duration = Duration::from_millis(500);

/// A progress bar, which appears after [`BAR_DELAY`] if stderr is a terminal. Dropping it removes
/// it from the screen.
#[derive(Debug)]
pub struct Progress {
    bar: ProgressBar,
    is_visible: bool,
}

impl Progress {
    pub(super) fn new(is_visible: bool, what: &str, total: Option<u64>, unit: Unit) -> Self {
        let bar = ProgressBar::with_draw_target(total, ProgressDrawTarget::hidden());
        let bar = bar.with_message(what.to_owned());
        // The templates are constants; an invalid one would keep the default style.
        if let Ok(style) = ProgressStyle::with_template(template(total, unit)) {
            bar.set_style(style.with_key("rate", write_rate));
        }
        if is_visible {
            // Use a thread, so that the bar also appears for stuck work. If the thread cannot
            // start, the bar stays hidden.
            let bar = bar.downgrade();
            let _ = thread::Builder::new().spawn(move || {
                thread::sleep(BAR_DELAY);
                if let Some(bar) = bar.upgrade() {
                    show(&bar);
                }
            });
        }
        Self { bar, is_visible }
    }

    fn show_now(&self) {
        if self.is_visible {
            show(&self.bar);
        }
    }

    pub(super) fn line(visible: bool) -> Self {
        let progress = Self::new(visible, "", None, Unit::Items);
        if let Ok(style) = ProgressStyle::with_template("{msg}") {
            progress.bar.set_style(style);
        }
        progress.show_now();
        progress
    }

    pub fn say(&self, text: impl Into<String>) {
        self.bar.set_message(text.into());
    }

    /// The handle that hides the bar while other lines are printed.
    pub(super) fn bar(&self) -> WeakProgressBar {
        self.bar.downgrade()
    }

    /// Advances by the bytes that are read from `input`.
    pub fn reading<R: Read + Send>(&self, input: R) -> impl Read + Send + use<R> {
        self.bar.wrap_read(input)
    }

    /// Counts work from an earlier run as done, without affecting the rate, and shows the bar at
    /// once.
    pub fn skip(&self, done: u64) {
        self.bar.inc(done);
        self.bar.reset_eta();
        self.show_now();
    }

    pub fn advance(&self, by: u64) {
        // Even a hidden bar reads the clock, which is noticeable if it happens for each of a
        // million keys.
        if self.is_visible {
            self.bar.inc(by);
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}

fn show(bar: &ProgressBar) {
    if !bar.is_hidden() {
        return;
    }
    bar.set_draw_target(ProgressDrawTarget::stderr());
    // Do not draw before the first advance, because a password prompt may still appear.
    if bar.position() > 0 {
        bar.tick();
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

/// Writes the rate as a whole number, because indicatif's `{per_sec}` has four decimals.
fn write_rate(state: &ProgressState, out: &mut dyn fmt::Write) {
    // An error would only leave the rate out.
    let _ = write!(out, "{:.0}/s", HumanFloatCount(state.per_sec()));
}
