//! Collects errors and warnings that match no known event.

use std::collections::BTreeMap;

use super::entry::{Entry, Level, has_any};
use super::tally::Tally;

pub(super) const MAX_KINDS: usize = 200;
const MAX_TEXT: usize = 400;
/// How many characters of a message are used to group it with similar ones.
const KIND: usize = 60;
/// The group name for all crashes.
const CRASH: &str = "crash";
/// Words that indicate an error in a line without a level.
const COMPLAINTS: [&str; 5] = ["failed", "error", "cannot", "could not", "invalid"];

#[rustfmt::skip]
const HARMLESS: &[&str] = &[
    // Logged at startup.
    "single port", "schema version", "storage version", "failed to find local node", "recommended", "eprecated", "Type=notify",
    "ignored file", "ignoring ", "found invalid file", "skipped ", "configuration change failed", "detect default host",
    "was empty; using default", "no data-dir provided", "cannot monitor file descriptor", "failed to get file descriptor",
    // Logged when this member or a peer stops.
    "use of closed network connection", "erver closed", "server stopped", "server is stopping", "streaming connection",
    " on stream ", " on pipeline ", "failed to find member", "failed to find remote peer", "leadership transfer failed",
    "failed to get version", "cannot get the version",
    // Clients that leave, or that are refused.
    "gRPC stream", "context canceled", "transport is closing", "connection reset by peer", "failed to revoke", "required revision",
    "learner is not ready", "server is likely overloaded", "avoid queries with large", "grpc service status changed",
    // A client, such as a probe, connected and then closed the connection without sending anything.
    ": EOF", "\"EOF\"",
];
/// A secret or a value can follow these words.
const BEFORE_SECRETS: [&str; 4] = ["environment variable", "token", "password", "request content"];

/// Whether a line is a warning or an error.
pub(super) fn is_complaint(entry: &Entry<'_>) -> bool {
    match entry.level {
        Level::Fatal | Level::Error | Level::Warning => true,
        Level::Unknown => has_any(&entry.message, &COMPLAINTS),
        Level::Other => false,
    }
}

pub(super) fn is_harmless(message: &str) -> bool {
    has_any(message, HARMLESS) || has_any(message, &BEFORE_SECRETS)
}

/// Truncates a message where a secret or a value could follow.
pub(super) fn without_secrets(message: &str) -> String {
    let end = BEFORE_SECRETS.iter().filter_map(|word| Some(message.find(word)? + word.len())).min();
    let shown = end.and_then(|end| message.get(..end)).unwrap_or(message);
    shown.chars().take(MAX_TEXT).collect()
}

/// Returns the key that groups similar messages. Words with digits are left out, because IDs,
/// addresses and durations vary.
pub(super) fn kind_of(message: &str) -> String {
    let words = message.split(' ').filter(|word| !word.contains(|it: char| it.is_ascii_digit()));
    words.flat_map(str::chars).take(KIND).collect()
}

#[derive(Debug, Default)]
pub struct Unexplained {
    /// Keyed by whether the message is a warning, and by its `kind_of` key.
    all: BTreeMap<(bool, String), Tally>,
    pub(super) last_without_level: Option<Tally>,
}

impl Unexplained {
    pub(super) fn add(&mut self, entry: &Entry<'_>) {
        let message = entry.message.as_str();
        if !is_complaint(entry) || is_harmless(message) {
            return;
        }
        let is_warning = !matches!(entry.level, Level::Fatal | Level::Error);
        let kind = (is_warning, kind_of(message));
        // Give warnings a lower limit, so that they cannot crowd out errors.
        let limit = if is_warning { MAX_KINDS / 2 } else { MAX_KINDS };
        if self.all.len() >= limit && !self.all.contains_key(&kind) {
            return;
        }
        let tally = self.all.entry(kind).or_default();
        tally.count += 1;
        tally.time = entry.time;
        tally.text = message.chars().take(MAX_TEXT).collect();
        if entry.level == Level::Unknown {
            self.last_without_level = Some(tally.clone());
        }
    }

    /// Adds the first line of a crash as an error.
    pub(super) fn add_crash(&mut self, message: &str, time: Option<i64>) {
        let text: String = message.chars().take(MAX_TEXT).collect();
        let tally = self.all.entry((false, CRASH.to_owned())).or_default();
        tally.add(time, 0.0, &text);
    }

    /// Each kind of message, and whether it is an error.
    pub fn iter(&self) -> impl Iterator<Item = (&Tally, bool)> {
        self.all.iter().map(|((is_warning, _), tally)| (tally, !is_warning))
    }
}
