//! Finds the lines of etcd in a block of a log, and follows their time.

use memchr::{memchr, memchr_iter, memrchr};

use super::entry::{Entry, Level, Origin, has_any};
use super::order::Parts;
use super::{CURRENT, LogEvent, LogOutput, Tally, events, script};

/// The number of lines at the end of each block that are searched for the time.
const TAIL: usize = 32;
/// The programs in which etcd runs.
const HOSTS: [&str; 3] = ["etcd", "k3s", "rke2"];

impl LogOutput {
    /// Scans a block of whole lines, and keeps the relevant ones in `parts` for sorting.
    pub(super) fn scan(&mut self, lines: &[u8], parts: &mut Parts) {
        self.lines += memchr_iter(b'\n', lines).count() as u64;

        let mut rest = lines;
        // `untimed` holds the lines after the last one that supplied a timestamp.
        let mut untimed = lines;
        while let Some(offset) = self.next_relevant(rest) {
            let (before, after) = rest.split_at(offset);
            let start = memrchr(b'\n', before).map_or(0, |end| end + 1);
            let end = offset + memchr(b'\n', after).unwrap_or(after.len());
            let line = rest.get(start..end).unwrap_or_default();
            let from_line = rest.len() - start;
            rest = rest.get(end + 1..).unwrap_or_default();

            let Some(entry) = self.own_entry(line) else {
                continue;
            };

            // These lines have no timestamp, so take it from the skipped lines. With a stale time,
            // those lines would count as another start.
            if entry.is_crash() || entry.origin == Origin::System {
                let skipped = untimed.len() - from_line;
                self.advance_past(untimed.get(..skipped).unwrap_or_default(), parts);
            }
            if entry.is_crash() || entry.origin != Origin::Words {
                untimed = rest;
            }

            let event = LogEvent::of(&entry.message);
            parts.add(line, &entry, event);
            if entry.origin != Origin::System || self.is_about_own_unit(&entry, event) {
                self.add(&entry, event);
            }
        }

        self.advance_past(untimed, parts);
        if self.has_sign_of_etcd() {
            self.script_error = None;
        } else if let Some(error) = script::last_error(lines) {
            self.script_error = Some(error);
        }
    }

    /// Returns an offset within the next line to parse. During a crash every line is parsed;
    /// otherwise only the candidates.
    fn next_relevant(&self, lines: &[u8]) -> Option<usize> {
        if self.crash.is_some() {
            (!lines.is_empty()).then_some(0)
        } else {
            events::find_candidate(lines)
        }
    }

    /// Whether etcd itself has logged anything. The prefix of a collector is no proof, because a
    /// start script gets the same one.
    fn has_sign_of_etcd(&self) -> bool {
        self.has_own_time || !self.events.is_empty()
    }

    /// Advances the time to the last of these lines that certainly comes from etcd.
    fn advance_past(&mut self, lines: &[u8], parts: &mut Parts) {
        for line in lines.rsplit(|byte| *byte == b'\n').take(TAIL) {
            if let Some(entry) = self.own_entry(line)
                && !matches!(entry.origin, Origin::Words | Origin::System)
            {
                parts.add(line, &entry, None);
                self.advance(&entry);
                return;
            }
        }
    }

    /// Parses a line, unless it comes from another program.
    fn own_entry<'a>(&mut self, line: &'a [u8]) -> Option<Entry<'a>> {
        let mut entry = Entry::parse(line)?;
        if entry.origin == Origin::Package {
            self.program.clone_from(&entry.program);
            self.service = if entry.is_of_service { entry.program.clone() } else { None };
        }
        let is_own = entry.origin == Origin::System
            || entry.program == self.program
            || entry.program.as_ref().is_none_or(|it| has_any(it, &HOSTS));
        if !is_own {
            self.has_other_programs |= entry.program.as_deref() != Some("systemd");
            return None;
        }
        self.has_own_time |= entry.time.is_some();
        if entry.origin == Origin::Name
            && !self.has_own_time
            && let Some((time, precision)) = entry.collected
        {
            entry.time = Some(time);
            entry.precision = precision;
        }
        Some(entry)
    }

    /// Updates the current time and the member's IDs from any line.
    pub(super) fn advance(&mut self, entry: &Entry<'_>) {
        // `--log-level warn` hides starts, so infer a restart from a line that comes after the
        // process ended.
        let is_after = |event, seconds| {
            let tally: Option<&Tally> = self.get(event);
            tally.is_some_and(|it| it.is_older(seconds, entry.time))
        };
        let has_ended = |event| is_after(event, CURRENT);
        if is_after(LogEvent::Fatal, 1) || has_ended(LogEvent::Stop) || has_ended(LogEvent::Removed)
        {
            self.restart();
        }
        self.has_entries = true;
        self.is_cut |= entry.is_cut;
        self.has_info |= entry.level == Level::Other;
        self.is_of_pod |= entry.is_of_pod;
        if entry.time.is_some() {
            self.ended_unit = None;
            self.end = entry.time;
            self.precision = entry.precision;
        }
        // Skip "0", which both IDs have in the first lines of a start.
        let id = |name| entry.field(name).filter(|id: &String| id != "0");
        if self.id.is_none() {
            self.id = id("local-member-id");
        }
        if self.cluster_id.is_none() {
            self.cluster_id = id("cluster-id").or_else(|| id("local-member-cluster-id"));
        }
    }
}
