//! The series of warnings and errors anywhere in a log, also those that ended long ago or before the last start.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::unexplained::{self, MAX_KINDS};
use super::{LogOutput, Sign, Tally};

/// How many series to keep of each kind: the worst one, and the newest ones.
const MAX_SERIES: usize = 5;
/// A message without a rule counts from this number of repetitions on.
const REPEATED: u64 = 3;
/// The same for a message that is usually harmless.
const OFTEN_REPEATED: u64 = 20;
/// A delay of this number of seconds counts even if it is a single one.
const LONG_DELAY: f64 = 1.0;

/// The signs that make an incident, each with the number of lines that it needs and its name.
#[rustfmt::skip]
const SIGNS: [(Sign, u64, &str); 13] = [
    (Sign::SlowSync, 1, "slow disk syncs"),
    (Sign::Delay, 20, "late requests or heartbeats"),
    (Sign::Timeout, 3, "timeouts"),
    (Sign::Campaign, 3, "elections"),
    (Sign::Waits, 3, "waits for a majority at the start"),
    // A restart of a peer takes less than the minute that these probes cover.
    (Sign::PeerUnreachable, 24, "failed probes of a peer"),
    (Sign::Handshake, OFTEN_REPEATED, "refused connections"),
    (Sign::LowSpace, 1, "writes to a full disk"),
    (Sign::NoDescriptors, 1, "shortages of file descriptors"),
    (Sign::Quota, 1, "writes beyond the quota"),
    (Sign::HashMismatch, 1, "reports of corrupt data"),
    (Sign::Killed, 1, "kills of the process"),
    (Sign::Fatal, 1, "fatal errors"),
];

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Known(Sign),
    /// A message without a rule, by its first words.
    Other(String),
}

#[derive(Debug, Default)]
pub(super) struct Incidents {
    /// For each kind, the number of lines that a series needs, and the series, the oldest first.
    all: BTreeMap<Kind, (u64, Vec<Tally>)>,
}

/// One series of messages.
pub struct Incident<'a> {
    /// What the messages report; none for a message without a rule.
    pub name: Option<&'static str>,
    pub tally: &'a Tally,
}

impl Incidents {
    /// Adds a line with a sign, if that sign makes an incident.
    pub(super) fn add_sign(&mut self, sign: Sign, time: Option<i64>, amount: f64, text: &str) {
        if let Some((_, needed, _)) = SIGNS.iter().find(|row| row.0 == sign) {
            self.add(Kind::Known(sign), *needed, (time, amount, text));
        }
    }

    /// Adds a line without a sign, if it is a warning or an error.
    pub(super) fn add_other(&mut self, entry: &Entry<'_>, time: Option<i64>) {
        if unexplained::is_complaint(entry) {
            let text = unexplained::without_secrets(&entry.message);
            let is_harmless = unexplained::is_harmless(&entry.message);
            let needed = if is_harmless {
                OFTEN_REPEATED
            } else {
                REPEATED
            };
            self.add(
                Kind::Other(unexplained::kind_of(&text)),
                needed,
                (time, 0.0, &text),
            );
        }
    }

    fn add(&mut self, kind: Kind, needed: u64, (time, amount, text): (Option<i64>, f64, &str)) {
        if self.all.len() >= MAX_KINDS && !self.all.contains_key(&kind) {
            // Single messages must not take the room of those that repeat.
            self.all
                .retain(|_, (needed, series)| series.iter().any(|it| counts(it, *needed)));
            if self.all.len() >= MAX_KINDS && matches!(kind, Kind::Other(_)) {
                return;
            }
        }
        // A message without a rule is one series, so that an hourly error counts as repeated.
        let has_series = matches!(kind, Kind::Known(_));
        let (_, series) = self.all.entry(kind).or_insert((needed, Vec::new()));
        if has_series && series.last().is_some_and(|last| last.has_ended(time)) {
            series.retain(|it| counts(it, needed));
            if series.len() >= MAX_SERIES {
                let severity = |it: &Tally| (it.largest, it.count);
                let is_first_worst = series.split_first().is_some_and(|(first, rest)| {
                    rest.iter().all(|it| severity(it) < severity(first))
                });
                series.remove(is_first_worst.into());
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
    /// The series that the rules do not see any more, and the repeated messages without a rule. The oldest first.
    pub fn incidents(&self) -> Vec<Incident<'_>> {
        let mut found = Vec::new();
        for (kind, (needed, series)) in &self.incidents.all {
            let row = SIGNS.iter().find(|row| *kind == Kind::Known(row.0));
            let is_past = |tally: &&Tally| row.is_none_or(|row| !self.still_has(row.0, tally));
            let past = series
                .iter()
                .filter(|it| counts(it, *needed))
                .filter(is_past);
            found.extend(past.map(|tally| Incident {
                name: row.map(|row| row.2),
                tally,
            }));
        }
        found.sort_by_key(|it| it.tally.time);
        found
    }

    /// Whether the state at the end of the log includes the series, so that the rules have judged it.
    fn still_has(&self, sign: Sign, series: &Tally) -> bool {
        let of_peers = self.peers.values().filter_map(|peer| peer.signs.get(&sign));
        let refusals = self.refusals.iter().map(|(_, tally, _)| tally);
        let refusals = refusals.filter(|_| sign == Sign::Handshake);
        let mut current = self.get(sign).into_iter().chain(of_peers).chain(refusals);
        current.any(|it| it.time == series.time && it.largest >= series.largest)
    }
}
