//! Decides whether a line begins a new run of etcd, belongs to the current one, or follows its end.

use super::crash::Crash;
use super::entry::{Entry, Level, Origin, has_any};
use super::{LogEvent, LogOutput, Resets};

/// The words of a request that has timed out.
const TIMEOUTS: [&str; 3] =
    ["request timed out", "timed out waiting for read index", "ReadIndex response took too long"];
/// The words of a refused auth token, in etcd 3.4 and in later versions.
const REFUSED_TOKENS: [&str; 5] = [
    "invalid auth token",
    "failed to parse jwt token",
    "failed to parse a JWT token",
    "invalid jwt token",
    "invalid JWT token",
];
/// The words of a slow request, whatever its size and its result.
const SLOW_REQUESTS: [&str; 2] = ["took too long", "request stats"];

impl LogOutput {
    /// Adds a parsed line, which may begin a new start.
    pub(super) fn add(&mut self, entry: &Entry<'_>, event: Option<LogEvent>) {
        self.follow_crash(entry);
        self.is_of_pod |= entry.is_of_pod && entry.origin != Origin::Words;
        let is_about_etcd = match entry.origin {
            Origin::Words => self.is_about_etcd(event, entry),
            Origin::System => event.is_some(),
            _ => true,
        };
        if !is_about_etcd {
            return;
        }

        self.advance(entry);
        match event {
            Some(LogEvent::Start) => {
                self.restart();
                self.note(LogEvent::Start, entry);
                self.flags.read_arguments(entry);
            }
            Some(LogEvent::WrongFlags) => {
                self.restart();
                self.note(LogEvent::BadFlags, entry);
                self.note(LogEvent::Fatal, entry);
            }
            // While etcd runs, ignore this unless it is about the main process, because a helper
            // such as a reload command can fail too.
            Some(LogEvent::NotLaunched)
                if self.has(LogEvent::Ready)
                    && !self.has(LogEvent::Stop)
                    && !entry.message.contains("Main process") => {}
            Some(LogEvent::NotLaunched) if entry.origin == Origin::System => {
                self.restart();
                self.note(LogEvent::NotLaunched, entry);
                self.note(LogEvent::Fatal, entry);
            }
            // An unknown flag makes etcd exit before it logs anything. Unless the collector names
            // etcd, only the usage text shows that the line is etcd's.
            Some(LogEvent::UnknownFlag) if entry.origin == Origin::Name => {
                self.restart();
                self.note(LogEvent::UnknownFlag, entry);
                self.note(LogEvent::Usage, entry);
            }
            Some(LogEvent::UnknownFlag) => self.note(LogEvent::UnknownFlag, entry),
            Some(LogEvent::Usage) if self.has(LogEvent::UnknownFlag) => {
                let flag = self.events.remove_entry(&LogEvent::UnknownFlag);
                self.restart();
                self.events.extend(flag);
                self.note(LogEvent::Usage, entry);
            }
            Some(LogEvent::StartWarning) if self.has(LogEvent::Removed) => self.restart(),
            _ if self.has(LogEvent::Stop) && entry.is_crash() => {
                self.unexplained.add_crash(&entry.message, self.end);
            }
            _ if self.has(LogEvent::Stop) && entry.level == Level::Fatal => {
                self.unexplained.add(entry)
            }
            // Ignore other errors after a stop signal, because shutting down causes them.
            _ if self.has(LogEvent::Stop) => {}
            _ => self.add_during_run(entry, event),
        }
    }

    /// Adds a line that neither begins a start nor follows a stop signal.
    fn add_during_run(&mut self, entry: &Entry<'_>, event: Option<LogEvent>) {
        let is_damage = entry.is_crash() && event == Some(LogEvent::DatabaseCorrupt);
        if (entry.level == Level::Fatal || is_damage) && !self.has(LogEvent::Fatal) {
            self.note(LogEvent::Fatal, entry);
        }
        let is_request = matches!(event, Some(LogEvent::SlowRequest | LogEvent::RequestStats));
        let is_refusal = !is_request && self.refusals.add(entry, self.end).is_some();
        let is_warning = matches!(entry.level, Level::Warning | Level::Unknown);
        if is_warning && is_request && has_any(&entry.message, &SLOW_REQUESTS) {
            self.count_in_flood(LogEvent::SlowRequest);
        } else if is_warning && !is_request && has_any(&entry.message, &REFUSED_TOKENS) {
            self.count_in_flood(LogEvent::RefusedToken);
        }
        if event.is_none() && is_warning && has_any(&entry.message, &TIMEOUTS) {
            self.note(LogEvent::Timeout, entry);
        } else if is_refusal {
            self.incidents.add_event(LogEvent::Handshake, self.end, 0.0, &entry.message);
        } else if matches!(event, None | Some(LogEvent::Handshake)) {
            self.unexplained.add(entry);
            if entry.level != Level::Fatal {
                self.incidents.add_other(entry, self.end);
            }
        }
        if !is_request {
            self.add_peer_request(entry);
        }
        if let Some(event) = event {
            self.add_event(event, entry);
        }
    }

    /// Begins a new start, and keeps only the facts that outlast one.
    pub(super) fn restart(&mut self) {
        let resets = Resets::after(self);
        let mut restarts = std::mem::take(&mut self.restarts);
        restarts.add(self);
        let earlier_failure = self.earlier_failure.take();

        let next = Self {
            restarts,
            resets,
            incidents: std::mem::take(&mut self.incidents),
            is_cut: self.is_cut,
            service: self.service.clone(),
            has_info: self.has_info,
            precision: self.precision,
            is_of_pod: self.is_of_pod,
            lines: self.lines,
            program: self.program.take(),
            has_own_time: self.has_own_time,
            has_other_programs: self.has_other_programs,
            flags: self.flags.clone(),
            earlier_id: self.id.clone().or(self.earlier_id.clone()),
            is_mixed: self.is_mixed,
            has_entries: true,
            end: self.end,
            ..Self::default()
        };
        let last = std::mem::replace(self, next);

        self.earlier_failure = if last.has_failed() || last.has(LogEvent::Waits) {
            Some(Box::new(last))
        } else if last.has(LogEvent::Ready) {
            None
        } else {
            // Several lines can each mark the same start, so keep the failure from before it.
            earlier_failure
        };
    }

    /// Whether a line with no known format or program is about this member, judging by its text.
    fn is_about_etcd(&self, event: Option<LogEvent>, entry: &Entry<'_>) -> bool {
        let Some(event) = event else {
            return false;
        };
        let has = |words: &[&str]| has_any(&entry.message, words);
        match event {
            _ if entry.is_crash() || (self.crash.is_some() && has(&["[signal "])) => true,
            LogEvent::SlowRequest => has(&["took too long"]),
            LogEvent::Unresolved => {
                has(&["resolving host", "resolve URL Host", "Headless service"])
            }
            // Scripts around etcd also report missing files, so this proves nothing.
            LogEvent::FileMissing => false,
            LogEvent::BadFlags if self.has(LogEvent::Ready) => false,
            _ if event.is_distinct() => true,
            _ if event.is_failure() && !self.has(LogEvent::Ready) => {
                has(&["etcd", "wal: ", "walpb: ", ":2379", ":2380"])
            }
            _ => false,
        }
    }

    /// Follows a crash's stack trace, which shows which program crashed and which kind of file it
    /// was reading.
    fn follow_crash(&mut self, entry: &Entry<'_>) {
        let is_ready = self.has(LogEvent::Ready);
        let Some(mut crash) = self.crash.take() else {
            if !self.has(LogEvent::Stop) {
                self.crash = Crash::of(entry);
            }
            return;
        };
        let Some(event) = crash.read(entry, is_ready) else {
            if crash.is_open() {
                self.crash = Some(crash);
            }
            return;
        };
        let has_reason = self.events.keys().any(|it| it.is_failure());
        for event in [LogEvent::Fatal, event] {
            if !has_reason && !self.has(event) {
                self.count(event, self.end, 0.0, &crash.text);
            }
        }
    }
}
