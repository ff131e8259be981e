//! The series of warnings and errors anywhere in a log, also those that ended long ago or before
//! the last start.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::unexplained::{self, MAX_KINDS};
use super::{LogEvent, LogOutput, Tally};

/// How many series to keep of each kind: the worst one, and the newest ones.
const MAX_SERIES: usize = 5;
/// The minimum number of repetitions for reporting a message that has no rule.
const REPEATED: u64 = 3;
/// Like `REPEATED`, but for a message that is usually harmless.
const OFTEN_REPEATED: u64 = 20;
/// A delay of at least this many seconds is reported even if it happens only once.
const LONG_DELAY: f64 = 1.0;

/// The events that can form an incident, each with its minimum number of lines and its name.
#[rustfmt::skip]
const INCIDENT_EVENTS: [(LogEvent, u64, &str); 13] = [
    (LogEvent::SlowSync, 1, "slow disk syncs"),
    (LogEvent::Delay, 20, "late requests or heartbeats"),
    (LogEvent::Timeout, 3, "timeouts"),
    (LogEvent::Campaign, 3, "elections"),
    (LogEvent::Waits, 3, "waiting for a majority at startup"),
    // 24 failed probes cover a minute, which is longer than a peer takes to restart.
    (LogEvent::PeerUnreachable, 24, "failed peer probes"),
    (LogEvent::Handshake, OFTEN_REPEATED, "refused connections"),
    (LogEvent::LowSpace, 1, "writes to a full disk"),
    (LogEvent::NoDescriptors, 1, "file descriptor shortages"),
    (LogEvent::Quota, 1, "writes beyond the quota"),
    (LogEvent::HashMismatch, 1, "reports of corrupt data"),
    (LogEvent::Killed, 1, "process kills"),
    (LogEvent::Fatal, 1, "fatal errors"),
];

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Known(LogEvent),
    /// A message without a rule, by its first words.
    Other(String),
}

#[derive(Debug, Default)]
pub(super) struct Incidents {
    /// For each kind, the minimum number of lines in a series, and the series themselves, oldest
    /// first.
    all: BTreeMap<Kind, (u64, Vec<Tally>)>,
}

/// One series of messages.
pub struct Incident<'a> {
    /// What the messages report; none for a message without a rule.
    pub name: Option<&'static str>,
    pub tally: &'a Tally,
}

impl Incidents {
    /// Records a line with a known event, if that event can form an incident.
    pub(super) fn add_event(
        &mut self,
        event: LogEvent,
        time: Option<i64>,
        amount: f64,
        text: &str,
    ) {
        if let Some((_, needed, _)) = INCIDENT_EVENTS.iter().find(|row| row.0 == event) {
            self.add(Kind::Known(event), *needed, time, amount, text);
        }
    }

    /// Records a line without a known event, if it is a warning or an error.
    pub(super) fn add_other(&mut self, entry: &Entry<'_>, time: Option<i64>) {
        if unexplained::is_complaint(entry) {
            let text = unexplained::without_secrets(&entry.message);
            let is_harmless = unexplained::is_harmless(&entry.message);
            let needed = if is_harmless { OFTEN_REPEATED } else { REPEATED };
            self.add(Kind::Other(unexplained::kind_of(&text)), needed, time, 0.0, &text);
        }
    }

    fn add(&mut self, kind: Kind, needed: u64, time: Option<i64>, amount: f64, text: &str) {
        if self.all.len() >= MAX_KINDS && !self.all.contains_key(&kind) {
            // Drop rare messages to make room for repeated ones.
            self.all.retain(|_, (needed, series)| series.iter().any(|it| counts(it, *needed)));
            if self.all.len() >= MAX_KINDS && matches!(kind, Kind::Other(_)) {
                return;
            }
        }
        // Never split a message without a rule into several series, so that an hourly error counts
        // as repeated.
        let has_series = matches!(kind, Kind::Known(_));
        let (_, series) = self.all.entry(kind).or_insert((needed, Vec::new()));
        if has_series && series.last().is_some_and(|last| last.has_ended(time)) {
            series.retain(|it| counts(it, needed));
            if series.len() >= MAX_SERIES {
                let severity = |it: &Tally| (it.largest, it.count);
                let is_first_worst = series.split_first().is_some_and(|(first, rest)| {
                    rest.iter().all(|it| severity(it) < severity(first))
                });
                series.remove(if is_first_worst { 1 } else { 0 });
            }
            series.push(Tally::default());
        } else if series.is_empty() {
            series.push(Tally::default());
        }
        if let Some(last) = series.last_mut() {
            last.extend(time, amount, text);
        }
    }
}

fn counts(series: &Tally, needed: u64) -> bool {
    series.count >= needed || series.largest >= LONG_DELAY
}

impl LogOutput {
    /// Returns the past series that the rules no longer see, and the repeated messages without a
    /// rule, oldest first.
    pub fn incidents(&self) -> Vec<Incident<'_>> {
        let mut found = Vec::new();
        for (kind, (needed, series)) in &self.incidents.all {
            let row = INCIDENT_EVENTS.iter().find(|row| *kind == Kind::Known(row.0));
            let is_past = |tally: &&Tally| row.is_none_or(|row| !self.still_has(row.0, tally));
            let past = series.iter().filter(|it| counts(it, *needed)).filter(is_past);
            found.extend(past.map(|tally| Incident { name: row.map(|row| row.2), tally }));
        }
        found.sort_by_key(|it| it.tally.time);
        found
    }

    /// Whether the series is still current at the end of the log, in which case the rules have
    /// already judged it.
    fn still_has(&self, event: LogEvent, series: &Tally) -> bool {
        let is_same = |tally: &Tally| tally.time == series.time && tally.largest >= series.largest;
        self.get(event).is_some_and(is_same)
            || self.peers.values().filter_map(|peer| peer.events.get(&event)).any(is_same)
            || (event == LogEvent::Handshake
                && self.refusals.iter().any(|(_, tally, _)| is_same(tally)))
    }
}
