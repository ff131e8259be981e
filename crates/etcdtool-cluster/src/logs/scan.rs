//! Adds the lines of a log to a [`LogOutput`].

use etcdtool_client::base::golang::duration;
use memchr::{memchr, memchr_iter, memrchr};

use super::crash::Crash;
use super::entry::{Entry, Level, Origin, has_any};
use super::order::Parts;
use super::{
    CURRENT, LogEvent, LogOutput, MAX_EXCERPT, RETRY, Resets, Side, Tally, events, script,
};

/// The number of lines at the end of each block that are searched for the time.
const TAIL: usize = 32;
pub(super) const MAX_PEERS: usize = 64;
/// The response size in bytes at which a request can be slow on any disk.
const LARGE_RESPONSE: f64 = 1e6;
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
/// Refused tokens and slow requests are counted in windows of this many seconds, so that rare ones
/// never add up.
const FLOOD_WINDOW: i64 = 600;
/// The programs in which etcd runs.
const HOSTS: [&str; 3] = ["etcd", "k3s", "rke2"];

impl LogOutput {
    /// Scans a block of whole lines, and keeps the relevant ones in `parts` for sorting.
    pub(super) fn scan(&mut self, lines: &[u8], parts: &mut Parts) {
        self.lines += memchr_iter(b'\n', lines).count() as u64;
        // `untimed` holds the lines after the last one that supplied a timestamp.
        let mut rest = lines;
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
    fn advance(&mut self, entry: &Entry<'_>) {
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

    /// Begins a new start, and keeps only the facts that outlast one.
    fn restart(&mut self) {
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

    /// Adds a parsed line, which may begin a new start.
    fn add(&mut self, entry: &Entry<'_>, event: Option<LogEvent>) {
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

    /// Records a slow-request line as a quota rejection, a timeout, or a delay of a small request.
    fn add_request(&mut self, entry: &Entry<'_>) {
        const NO_SPACE: &str = "etcdserver: no space";
        let field: Option<String> = entry.field("response");
        let response =
            field.as_deref().or_else(|| entry.between("with result \"", "\"")).unwrap_or_default();
        let size = response.rsplit_once("size:").and_then(|it| it.1.parse().ok());
        let has_failed = response.starts_with("error:") || entry.field::<String>("error").is_some();
        if entry.message.ends_with(NO_SPACE) || response.ends_with(NO_SPACE) {
            // Store a fixed text, because the message may contain the request.
            self.count(LogEvent::Quota, self.end, 0.0, NO_SPACE);
        } else if has_failed && entry.mentions("etcdserver: request timed out") {
            self.count(LogEvent::Timeout, self.end, 0.0, "etcdserver: request timed out");
        } else if !has_failed && size.unwrap_or(0.0) < LARGE_RESPONSE {
            self.add_delay(seconds(entry, "took", ("took too long (", ")")));
        }
    }

    /// Counts a line that matters only if it is frequent, and keeps the fullest recent window as
    /// the event. The line's text is not kept, because it can contain a token or a value.
    fn count_in_flood(&mut self, event: LogEvent) {
        let window = self.flood_windows.entry(event).or_default();
        if let (Some(first), Some(now)) = (window.first, self.end)
            && now - first > FLOOD_WINDOW
        {
            *window = Tally::default();
        }
        window.add(self.end, 0.0, "");
        let fullest = self.events.entry(event).or_default();
        if window.count >= fullest.count || fullest.is_older(FLOOD_WINDOW, self.end) {
            fullest.clone_from(window);
        }
    }

    fn add_delay(&mut self, seconds: f64) {
        if seconds > 0.0 {
            let is_blocked = self.was_defragmenting(seconds);
            let event = if is_blocked { LogEvent::Blocked } else { LogEvent::Delay };
            let tally = self.events.entry(event).or_default();
            // Discard a few old delays, because isolated delays also happen in a healthy cluster
            // and must not add up.
            if tally.is_older(CURRENT, self.end) && tally.count < 10 && self.lines > MAX_EXCERPT {
                *tally = Tally::default();
            }
            self.count(event, self.end, seconds, "");
        }
    }

    /// Whether a defragmentation ran within the last `seconds`. A failed one logs no end, so its
    /// start counts only for `RETRY` seconds.
    fn was_defragmenting(&self, seconds: f64) -> bool {
        let is_within = |event, seconds| {
            let tally: Option<&Tally> = self.get(event);
            tally.is_some_and(|it| it.time.is_some() && !it.is_older(seconds, self.end))
        };
        is_within(LogEvent::Defragments, RETRY)
            || is_within(LogEvent::Defragmented, seconds.ceil() as i64)
    }

    /// Drops the warnings that a working connection to a peer disproves.
    fn forget_peer_faults(&mut self) {
        self.refusals.retain(|it, _| it.side == Side::Client);
        self.events.remove(&LogEvent::Unresolved);
    }

    /// Records a known event, and drops the earlier events that it disproves.
    fn add_event(&mut self, event: LogEvent, entry: &Entry<'_>) -> Option<()> {
        let is_ready = self.has(LogEvent::Ready);
        match event {
            LogEvent::SlowRequest => self.add_request(entry),
            LogEvent::LateHeartbeat => {
                self.add_delay(seconds(entry, "exceeded-duration", (" for ", ",")).max(1e-3));
            }
            LogEvent::Ready => {
                self.forget_peer_faults();
                let solved = [
                    LogEvent::BadFlags,
                    LogEvent::Discovery,
                    LogEvent::Campaign,
                    LogEvent::Timeout,
                ];
                self.events.retain(|it, _| !it.is_failure() && !solved.contains(it));
            }
            LogEvent::PeerActive => self.forget_peer_faults(),
            _ => {}
        }
        match event {
            LogEvent::Flags => {
                let name = self.flags.name.clone();
                self.flags.update(entry);
                self.is_mixed |= name.is_some_and(|it| Some(it) != self.flags.name);
                if entry.field("force-new-cluster") == Some(true) {
                    let tally = self.events.entry(LogEvent::Forced).or_default();
                    tally.add(self.end, 0.0, "\"force-new-cluster\":true");
                }
            }
            LogEvent::Identity => {
                if entry.message.contains("forcing restart") {
                    self.note(LogEvent::Forced, entry);
                } else if !entry.message.contains("restarting") {
                    self.note(LogEvent::NoData, entry);
                }
                let mut ids = entry.ids();
                self.id = Some(ids.next()?);
                self.cluster_id = ids.next();
            }
            LogEvent::Alarm | LogEvent::Disarmed => {
                let alarm = if entry.mentions("NOSPACE") {
                    LogEvent::Quota
                } else if entry.mentions("CORRUPT") {
                    LogEvent::HashMismatch
                } else {
                    return None;
                };
                if event == LogEvent::Alarm {
                    self.note(alarm, entry);
                } else {
                    self.events.remove(&alarm);
                }
            }
            LogEvent::Delay => self.add_delay(seconds(entry, "took", ("too long [", " "))),
            LogEvent::Defragmented => {
                self.events.remove(&LogEvent::Defragments);
                self.note(event, entry);
            }
            LogEvent::Elected => {
                // Forget outgoing transfers after an election, because only the leader sends its
                // database, so the log will not show their outcome.
                self.transfers.retain(|to, _| to.is_none());
                self.events.retain(|it, _| !matches!(it, LogEvent::Campaign | LogEvent::Timeout));
            }
            // In a log without levels, take the last error-like line as the reason for the exit.
            LogEvent::Exited if !self.has_failed() && !self.has(LogEvent::Waits) => {
                if let Some(last) = self.unexplained.last_without_level.take()
                    && !last.is_older(1, self.end)
                {
                    self.events.insert(LogEvent::Fatal, last);
                } else {
                    self.note(LogEvent::Fatal, entry);
                }
            }
            LogEvent::NoSpace if matches!(entry.level, Level::Error | Level::Warning) => {
                self.note(LogEvent::LowSpace, entry);
            }
            LogEvent::PeerForeign if entry.message.contains("version incompatib") => {
                self.note(LogEvent::Incompatible, entry);
            }
            LogEvent::SlowRequest => self.requests.add_applied(entry)?,
            LogEvent::RequestStats => self.requests.add_answered(entry)?,
            LogEvent::Waits if is_ready => {}
            LogEvent::Ready => {
                self.events.remove(&LogEvent::Waits);
                if let Some(own) = self.transfers.get_mut(&None) {
                    own.failed = Tally::default();
                    own.succeeded = self.end;
                }
                self.note(event, entry);
            }
            // Once etcd is running, ignore these unless the line is fatal. They probably come from
            // another program or concern a client.
            LogEvent::Fatal
            | LogEvent::Denied
            | LogEvent::PortInUse
            | LogEvent::FileMissing
            | LogEvent::KeyPairUnusable
            | LogEvent::Locked
                if is_ready && entry.level != Level::Fatal => {}
            // Keep the first fatal line, because a panic repeats it without the reason.
            LogEvent::Fatal if self.has(LogEvent::Fatal) => {}
            // Ignore rejections that do not mention a certificate, because clients and port
            // scanners also cause them.
            LogEvent::Handshake if !entry.message.contains("certificate") => {}
            _ if event.is_failure() && !matches!(entry.level, Level::Fatal | Level::Unknown) => {
                self.unexplained.add(entry);
            }
            _ if event.is_failure() && self.has(event) && entry.is_crash() => {}
            _ if (LogEvent::PeerListed..=LogEvent::PeerClock).contains(&event) => {
                self.add_peer(event, entry)?
            }
            _ => self.note(event, entry),
        }
        Some(())
    }

    fn note(&mut self, event: LogEvent, entry: &Entry<'_>) {
        let took = seconds(entry, "took", ("duration of ", ","));
        self.count(event, entry.time.or(self.end), took, &entry.message);
    }

    fn count(&mut self, event: LogEvent, time: Option<i64>, amount: f64, text: &str) {
        self.events.entry(event).or_default().add(time, amount, text);
        // Elections during startup are no incident, because a member that starts before its peers
        // campaigns until they are up.
        let is_usual = event == LogEvent::Campaign && !self.has(LogEvent::Ready);
        // `add_during_run` has counted the refused connections already.
        if event != LogEvent::Handshake && !is_usual {
            self.incidents.add_event(event, time, amount, text);
        }
    }

    fn add_peer(&mut self, event: LogEvent, entry: &Entry<'_>) -> Option<()> {
        let id = entry.peer()?;
        if event == LogEvent::PeerUnlisted {
            self.transfers.remove(&Some(id.clone()));
            self.peers.remove(&id);
            return Some(());
        }
        if self.peers.len() >= MAX_PEERS && !self.peers.contains_key(&id) {
            return None;
        }
        let peer = self.peers.entry(id).or_default();
        match event {
            LogEvent::PeerListed => {
                let in_text =
                    || Some(entry.between("[", "]")?.split(' ').map(str::to_owned).collect());
                peer.urls = entry.field_ending("peer-urls").or_else(in_text)?;
            }
            LogEvent::PeerActive => {
                peer.is_active = true;
                peer.events.clear();
                peer.last_dial = None;
            }
            LogEvent::PeerInactive => {
                peer.is_active &= !entry.message.contains("became inactive");
                if entry.message.contains("dial tcp") {
                    peer.last_dial.get_or_insert_default().add(entry.time, 0.0, &entry.message);
                }
            }
            _ => {
                let drift = seconds(entry, "clock-drift", ("too high [", " "));
                let tally = peer.events.entry(event).or_default();
                tally.add(entry.time, drift, &entry.message);
                self.incidents.add_event(event, entry.time, 0.0, &entry.message);
            }
        }
        Some(())
    }
}

/// A duration in a field, or between two texts; 0 if there is none.
fn seconds(entry: &Entry<'_>, field: &str, (start, end): (&str, &str)) -> f64 {
    let value: Option<String> = entry.field(field);
    let text = value.as_deref().or_else(|| entry.between(start, end));
    let nanoseconds = text.and_then(|text| duration::parse(text.trim_end_matches(')')).ok());
    nanoseconds.unwrap_or(0) as f64 / 1e9
}
