//! Messages on stderr other than errors: warnings, status, and details with `-v`.

use std::borrow::Cow;
use std::io::{self, LineWriter, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use indicatif::WeakProgressBar;
use terminal_size::{Width, terminal_size_of};

use super::error::{Error, Kind};
use super::message::Render;
use super::printable::without_controls;
use super::wrap::Rendered;
use super::{ConnectionFlags, Message, Progress, Unit, printable};
use crate::base::mode::Mode;

/// Maximum number of keys that a message lists.
pub const MAX_LISTED_KEYS: usize = 10;
/// Maximum number of warnings to keep for an output document. The limit is needed because some
/// commands run for months.
const MAX_WARNINGS: usize = 100;

/// Writes to stderr as `--quiet` and `-v` allow. Cheap to clone.
#[derive(Clone)]
pub struct Reporter {
    err: Arc<Mutex<Box<dyn Write + Send>>>,
    program: &'static str,
    quiet: bool,
    verbose: u8,
    terminal: bool,
    structured: bool,
    connection_flags: Arc<ConnectionFlags>,
    /// The progress bar on the terminal, which is hidden while a line is printed.
    bar: Arc<Mutex<WeakProgressBar>>,
    is_silent: Arc<AtomicBool>,
    warnings: Arc<Mutex<Vec<String>>>,
    /// The reporter that logs the calls of a silent one.
    call_logger: Option<Box<Self>>,
}

impl std::fmt::Debug for Reporter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Reporter").finish_non_exhaustive()
    }
}

impl Reporter {
    pub fn new(
        err: Box<dyn Write + Send>,
        program: &'static str,
        quiet: bool,
        verbose: u8,
    ) -> Self {
        Self {
            err: Arc::new(Mutex::new(err)),
            program,
            quiet,
            verbose,
            terminal: false,
            structured: false,
            connection_flags: Arc::default(),
            bar: Arc::default(),
            is_silent: Arc::default(),
            warnings: Arc::default(),
            call_logger: None,
        }
    }

    /// Prints nothing.
    pub fn silent() -> Self {
        Self::new(Box::new(std::io::sink()), "", true, 0)
    }

    /// A reporter that prints nothing but this one's log of calls.
    pub(crate) fn silent_except_calls(&self) -> Self {
        Self { call_logger: self.call_logger().map(Box::new), ..Self::silent() }
    }

    /// The reporter that logs each call, with `--debug` or `-vv`. The drop-ins log no calls.
    pub(crate) fn call_logger(&self) -> Option<Self> {
        if self.verbose > 1 && self.program == Mode::Native.program() {
            return Some(self.clone());
        }
        self.call_logger.as_deref().cloned()
    }

    #[must_use]
    pub fn with_verbosity(self, quiet: bool, verbose: u8) -> Self {
        Self { quiet, verbose, ..self }
    }

    #[must_use]
    pub fn on_terminal(mut self, terminal: bool) -> Self {
        self.terminal = terminal;
        self
    }

    pub fn is_terminal(&self) -> bool {
        self.terminal
    }

    /// Sets whether output is structured. If so, stderr gets only warnings and the error as JSON,
    /// and details from `-v`.
    #[must_use]
    pub fn structured(mut self, structured: bool) -> Self {
        self.structured = structured;
        self
    }

    /// Sets the flags that suggested commands get when they are printed.
    #[must_use]
    pub fn with_connection_flags(mut self, flags: ConnectionFlags) -> Self {
        self.connection_flags = Arc::new(flags);
        self
    }

    pub fn connection_flags(&self) -> &ConnectionFlags {
        &self.connection_flags
    }

    pub fn progress(&self, what: &str, total: Option<u64>, unit: Unit) -> Progress {
        self.watched(Progress::new(self.is_watched(), what, total, unit))
    }

    pub fn live(&self) -> Progress {
        self.watched(Progress::line(self.is_watched()))
    }

    fn is_watched(&self) -> bool {
        self.terminal && !self.quiet
    }

    fn watched(&self, progress: Progress) -> Progress {
        *self.bar.lock().unwrap_or_else(PoisonError::into_inner) = progress.bar();
        progress
    }

    /// Prints a status, unless `--quiet` or structured output forbids it.
    pub fn status(&self, message: &(impl Render + ?Sized)) {
        if self.shows_status() {
            self.line(message);
        }
    }

    /// Like [`Reporter::status`] for a shell step or quoted output, which is never wrapped.
    pub fn status_verbatim(&self, message: &(impl Render + ?Sized)) {
        if self.shows_status() {
            self.verbatim(&message.rendered(&self.connection_flags));
        }
    }

    /// Prints a status that a script needs, too. Structured output has no statuses, so it becomes a
    /// warning there.
    pub(crate) fn status_in_every_format(&self, message: &str) {
        if self.structured && self.program == Mode::Native.program() {
            self.warn(message);
        } else {
            self.status(message);
        }
    }

    pub fn shows_status(&self) -> bool {
        !self.quiet && !self.structured
    }

    /// Prints a warning in every format, unless `--quiet` forbids it.
    pub fn warn(&self, message: &(impl Render + ?Sized)) {
        if self.quiet {
            self.keep(&message.rendered(&self.connection_flags));
        } else {
            self.warn_always(message);
        }
    }

    /// Like [`Reporter::warn`], unless the same warning was given before.
    pub fn warn_once(&self, message: &str) {
        if self.keep_if_new(message) && !self.quiet {
            self.print_warning(message);
        }
    }

    /// Warns that a secret is visible in the process list.
    pub fn warn_of_visible(&self, secret: &str, flag: &str) {
        self.warn(&format!("a {secret} given as {flag} is visible in the process list"));
    }

    /// Prints a warning of lost data or lost access, even with `--quiet`.
    pub fn warn_always(&self, message: &(impl Render + ?Sized)) {
        self.keep(&message.rendered(&self.connection_flags));
        self.print_warning(message);
    }

    fn print_warning(&self, message: &(impl Render + ?Sized)) {
        if self.structured {
            self.write_labelled("warning", &message.rendered(&self.connection_flags));
        } else {
            self.line(&crate::message!("warning: {}", message.to_message()));
        }
    }

    /// Like [`Reporter::warn_always`], unless the same warning was given before.
    pub fn warn_always_once(&self, message: &(impl Render + ?Sized)) {
        if self.keep_if_new(&message.rendered(&self.connection_flags)) {
            self.print_warning(message);
        }
    }

    /// Warns once that a check could not run. A denial or "not found" is an answer, and gives no
    /// warning.
    pub fn warn_of_failed_check(&self, whether: &str, error: &Error) {
        if !matches!(error.kind(), Kind::Refused | Kind::NotFound) {
            let reason = error.reason();
            self.warn_always_once(&format!("could not check whether {whether}: {reason}"));
        }
    }

    /// Prints `LABEL: TEXT` in every format, unless `--quiet` forbids it. The text is a command or
    /// names, and is never wrapped.
    pub fn labelled(&self, label: &str, text: &str) {
        if !self.quiet {
            self.write_labelled(label, text);
        }
    }

    fn write_labelled(&self, label: &str, text: &str) {
        if self.structured {
            self.verbatim(&serde_json::json!({ label: text }).to_string());
        } else {
            self.verbatim(&format!("{label}: {text}"));
        }
    }

    fn keep(&self, warning: &str) {
        let mut warnings = self.warnings.lock().unwrap_or_else(PoisonError::into_inner);
        if warnings.len() < MAX_WARNINGS {
            warnings.push(warning.to_owned());
        }
    }

    /// Returns whether the warning is new. Holds one lock for both steps, because two threads could
    /// otherwise both find it new.
    fn keep_if_new(&self, warning: &str) -> bool {
        let mut warnings = self.warnings.lock().unwrap_or_else(PoisonError::into_inner);
        let is_new = !warnings.iter().any(|kept| kept == warning);
        if is_new && warnings.len() < MAX_WARNINGS {
            warnings.push(warning.to_owned());
        }
        is_new
    }

    /// The warnings so far, also those that `--quiet` has suppressed.
    pub fn warnings(&self) -> Vec<String> {
        let warnings = self.warnings.lock();
        warnings.unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Prints a partial failure, even with `--quiet`. With structured output the answer contains
    /// it.
    pub fn problem(&self, message: &(impl Render + ?Sized)) {
        if !self.structured {
            self.line(message);
        }
    }

    pub fn detail(&self, message: &str) {
        if self.verbose > 0 {
            self.verbatim(&format!("{}: {message}", self.program));
        }
    }

    /// Prints a line even with `--quiet`. On a terminal it is wrapped, and control characters are
    /// escaped, since keys and names may contain them; etcdctl does neither.
    pub fn line(&self, message: &(impl Render + ?Sized)) {
        let mut message = message.to_message();
        message.push("\n");
        self.print(&message);
    }

    /// Like [`Reporter::line`] for keys, JSON and shell steps, which are never wrapped.
    pub fn verbatim(&self, line: &str) {
        self.text(&self.escaped(&format!("{line}\n")));
    }

    /// Like [`Reporter::line`], but the cursor stays behind the text.
    pub fn prompt(&self, text: &str) {
        self.print(&Message::from(text));
    }

    fn print(&self, message: &Message) {
        let escape = |part: &str| self.escaped(part).into_owned();
        self.text(&self.wrapped(message.render_with(&self.connection_flags, escape)));
    }

    /// Whether to format messages for a person: stderr is a terminal, and this is not drop-in mode.
    pub fn is_human_readable(&self) -> bool {
        self.terminal && self.program == Mode::Native.program()
    }

    fn escaped<'a>(&self, text: &'a str) -> Cow<'a, str> {
        if self.is_human_readable() { without_controls(text.as_bytes()) } else { text.into() }
    }

    /// The message in lines that fit the terminal.
    pub fn wrapped(&self, message: impl Into<Rendered>) -> String {
        let message: Rendered = message.into();
        let size = self.is_human_readable().then(|| terminal_size_of(io::stderr()));
        match size.flatten() {
            Some((Width(width), _)) => message.wrap(width.into()),
            None => message.text,
        }
    }

    /// Lists the first few of `total` keys, before a prompt about all of them.
    pub fn some_keys<'a>(&self, keys: impl IntoIterator<Item = &'a [u8]>, total: usize) {
        for key in keys.into_iter().take(MAX_LISTED_KEYS) {
            self.verbatim(&format!("  {}", printable(key)));
        }
        if total > MAX_LISTED_KEYS {
            self.line(&format!("  … and {} more", total - MAX_LISTED_KEYS));
        }
    }

    /// Turns all messages off or on again, for example so that they do not overwrite a full-screen
    /// view.
    pub fn set_silent(&self, is_silent: bool) {
        self.is_silent.store(is_silent, Ordering::Relaxed);
    }

    /// Prints text without escaping control characters, so that colours work.
    pub fn text(&self, text: &str) {
        if self.is_silent.load(Ordering::Relaxed) {
            return;
        }
        let write = || {
            let mut err = self.err.lock().unwrap_or_else(PoisonError::into_inner);
            // Ignore errors, because there is nowhere else to report that stderr is closed.
            let _ = err.write_all(text.as_bytes()).and_then(|()| err.flush());
        };
        self.without_bar(write);
    }

    fn without_bar<T>(&self, write: impl FnOnce() -> T) -> T {
        let bar = self.bar.lock().unwrap_or_else(PoisonError::into_inner);
        match bar.upgrade() {
            Some(bar) => bar.suspend(write),
            None => write(),
        }
    }

    /// Wraps stdout for a terminal that also shows the progress bar, so that the bar is hidden
    /// while lines are written.
    pub fn beside_bar(&self, out: Box<dyn Write + Send>) -> Box<dyn Write + Send> {
        let reporter = self.clone();
        // Buffer whole lines, because the bar would erase a partly written one.
        Box::new(LineWriter::with_capacity(8 << 20, BesideBar { out, reporter }))
    }
}

struct BesideBar {
    out: Box<dyn Write + Send>,
    reporter: Reporter,
}

impl Write for BesideBar {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.reporter.without_bar(|| self.out.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}
