//! Adds the lines of a log to a [`LogOutput`].

use etcdtool_client::base::golang::duration;
use memchr::{memchr, memchr_iter, memrchr};

use super::crash::Crash;
use super::entry::{Entry, Level, Origin, has_any};
use super::order::Parts;
use super::{CURRENT, LogOutput, MAX_EXCERPT, RETRY, Resets, Side, Sign, Signs, Tally, signs};

/// The number of lines at the end of each block that are searched for the time.
const TAIL: usize = 32;
pub(super) const MAX_PEERS: usize = 64;
/// A response of this size can be slow on any disk.
const LARGE_RESPONSE: f64 = 1e6;
/// The words of a request that has timed out.
const TIMEOUTS: [&str; 3] = [
    "request timed out",
    "timed out waiting for read index",
    "ReadIndex response took too long",
];
/// The programs in which etcd runs.
const HOSTS: [&str; 3] = ["etcd", "k3s", "rke2"];

impl LogOutput {
    /// Reads whole lines, and adds those that count to `parts`.
    pub(super) fn scan(&mut self, lines: &[u8], parts: &mut Parts) {
        self.lines += memchr_iter(b'\n', lines).count() as u64;
        // `untimed` begins after the last line that has given the time.
        let (mut rest, mut untimed) = (lines, lines);
        // Each line of a crash is read.
        while let Some(place) = match self.crash {
            Some(_) => (!rest.is_empty()).then_some(0),
            None => signs::find_candidate(rest),
        } {
            let (before, after) = rest.split_at(place);
            let start = memrchr(b'\n', before).map_or(0, |end| end + 1);
            let end = place + memchr(b'\n', after).unwrap_or(after.len());
            let line = rest.get(start..end).unwrap_or_default();
            let from_line = rest.len() - start;
            rest = rest.get(end + 1..).unwrap_or_default();
            let Some(entry) = self.own_entry(line) else {
                continue;
            };
            // These lines have no time. With too early a time, the lines before them would count as another start.
            if entry.is_crash() || entry.origin == Origin::System {
                let skipped = untimed.len() - from_line;
                self.advance_past(untimed.get(..skipped).unwrap_or_default(), parts);
            }
            if entry.is_crash() || entry.origin != Origin::Words {
                untimed = rest;
            }
            let sign = Sign::of(&entry.message);
            parts.add(line, &entry, sign == Some(Sign::Start));
            if entry.origin != Origin::System || self.is_about_own_unit(&entry, sign) {
                self.add(&entry, sign);
            }
        }
        self.advance_past(untimed, parts);
    }

    /// Takes the time from the last of these lines that is one of etcd.
    fn advance_past(&mut self, lines: &[u8], parts: &mut Parts) {
        let mut tail = lines.rsplit(|byte| *byte == b'\n').take(TAIL);
        let is_certain = |it: &Entry<'_>| !matches!(it.origin, Origin::Words | Origin::System);
        let found = tail.find_map(|line| Some((line, self.own_entry(line).filter(is_certain)?)));
        if let Some((line, entry)) = found {
            parts.add(line, &entry, false);
            self.advance(&entry);
        }
    }

    /// The entry of a line, unless it is one of another program.
    fn own_entry<'a>(&mut self, line: &'a [u8]) -> Option<Entry<'a>> {
        let mut entry = Entry::parse(line)?;
        if entry.origin == Origin::Package {
            self.program.clone_from(&entry.program);
            self.service = entry.program.clone().filter(|_| entry.is_of_service);
        }
        let is_own = entry.origin == Origin::System
            || entry.program == self.program
            || (entry.program.as_ref()).is_none_or(|it| has_any(it, &HOSTS));
        if !is_own {
            self.has_other_programs |= entry.program.as_deref() != Some("systemd");
            return None;
        }
        self.has_own_time |= entry.time.is_some();
        if let Some((time, precision)) = entry
            .collected
            .filter(|_| entry.origin == Origin::Name && !self.has_own_time)
        {
            (entry.time, entry.precision) = (Some(time), precision);
        }
        Some(entry)
    }

    /// Takes from any line what it shows about the time and the member.
    fn advance(&mut self, entry: &Entry<'_>) {
        // With `--log-level warn`, only a later line shows that there was another start.
        let is_after = |sign, seconds| {
            let tally: Option<&Tally> = self.get(sign);
            tally.is_some_and(|it| it.is_older(seconds, entry.time))
        };
        let has_ended = |sign| is_after(sign, CURRENT);
        if is_after(Sign::Fatal, 1) || has_ended(Sign::Stop) || has_ended(Sign::Removed) {
            self.restart();
        }
        self.has_entries = true;
        self.is_cut |= entry.is_cut;
        self.has_info |= entry.level == Level::Other;
        self.is_of_pod |= entry.is_of_pod;
        if entry.time.is_some() {
            self.ended_unit = None;
            (self.end, self.precision) = (entry.time, entry.precision);
        }
        // Both are 0 in the first lines of a start.
        let id = |name| entry.field(name).filter(|id: &String| id != "0");
        self.id = self.id.take().or_else(|| id("local-member-id"));
        let cluster_id = || id("cluster-id").or_else(|| id("local-member-cluster-id"));
        self.cluster_id = self.cluster_id.take().or_else(cluster_id);
    }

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
        self.earlier_failure = match () {
            () if last.has_failed() || last.has(Sign::Waits) => Some(Box::new(last)),
            () if last.has(Sign::Ready) => None,
            // A start has several first lines.
            () => earlier_failure,
        };
    }

    fn add(&mut self, entry: &Entry<'_>, sign: Option<Sign>) {
        self.follow_crash(entry);
        self.is_of_pod |= entry.is_of_pod && entry.origin != Origin::Words;
        let is_about_etcd = match entry.origin {
            Origin::Words => self.is_about_etcd(sign, entry),
            Origin::System => sign.is_some(),
            _ => true,
        };
        if !is_about_etcd {
            return;
        }
        self.advance(entry);
        match sign {
            Some(Sign::Start) => {
                self.restart();
                self.note(Sign::Start, entry);
                self.flags.read_arguments(entry);
            }
            Some(Sign::WrongFlags) => {
                self.restart();
                self.note(Sign::BadFlags, entry);
                self.note(Sign::Fatal, entry);
            }
            // A helper, such as that of a reload, can fail while etcd runs.
            Some(Sign::NotLaunched)
                if self.has(Sign::Ready)
                    && !self.has(Sign::Stop)
                    && !entry.message.contains("Main process") => {}
            Some(Sign::NotLaunched) if entry.origin == Origin::System => {
                self.restart();
                self.note(Sign::NotLaunched, entry);
                self.note(Sign::Fatal, entry);
            }
            // An unknown flag ends etcd before its first line. Only the help shows that it is not another program's.
            Some(Sign::UnknownFlag) if entry.origin == Origin::Name => {
                self.restart();
                self.note(Sign::UnknownFlag, entry);
                self.note(Sign::Usage, entry);
            }
            Some(Sign::UnknownFlag) => self.note(Sign::UnknownFlag, entry),
            Some(Sign::Usage) if self.has(Sign::UnknownFlag) => {
                let flag = self.signs.remove_entry(&Sign::UnknownFlag);
                self.restart();
                self.signs.extend(flag);
                self.note(Sign::Usage, entry);
            }
            Some(Sign::StartWarning) if self.has(Sign::Removed) => self.restart(),
            _ if self.has(Sign::Stop) && entry.is_crash() => {
                self.unexplained.add_crash(&entry.message, self.end);
            }
            _ if self.has(Sign::Stop) && entry.level == Level::Fatal => self.unexplained.add(entry),
            // A member that stops logs errors of its own.
            _ if self.has(Sign::Stop) => {}
            _ => {
                let is_damage = entry.is_crash() && sign == Some(Sign::DatabaseCorrupt);
                if (entry.level == Level::Fatal || is_damage) && !self.has(Sign::Fatal) {
                    self.note(Sign::Fatal, entry);
                }
                let is_request = matches!(sign, Some(Sign::SlowRequest | Sign::RequestStats));
                let is_refusal = !is_request && self.refusals.add(entry, self.end).is_some();
                let is_warning = matches!(entry.level, Level::Warning | Level::Unknown);
                if sign.is_none() && is_warning && has_any(&entry.message, &TIMEOUTS) {
                    self.note(Sign::Timeout, entry);
                } else if matches!(sign, None | Some(Sign::Handshake)) && !is_refusal {
                    self.unexplained.add(entry);
                    if entry.level != Level::Fatal {
                        self.incidents.add_other(entry, self.end);
                    }
                } else if is_refusal {
                    (self.incidents).add_sign(Sign::Handshake, self.end, 0.0, &entry.message);
                }
                if !is_request {
                    self.add_peer_request(entry);
                }
                sign.and_then(|sign| self.add_sign(sign, entry));
            }
        }
    }

    /// Whether the words of a line without a form or a program show that it is about this member.
    fn is_about_etcd(&self, sign: Option<Sign>, entry: &Entry<'_>) -> bool {
        let Some(sign) = sign else {
            return false;
        };
        let has = |words: &[&str]| has_any(&entry.message, words);
        match sign {
            _ if entry.is_crash() || (self.crash.is_some() && has(&["[signal "])) => true,
            Sign::SlowRequest => has(&["took too long"]),
            Sign::Unresolved => has(&["resolving host", "resolve URL Host", "Headless service"]),
            // Scripts around etcd also miss files.
            Sign::FileMissing => false,
            Sign::BadFlags if self.has(Sign::Ready) => false,
            _ if sign.is_distinct() => true,
            _ if sign.is_failure() && !self.has(Sign::Ready) => {
                has(&["etcd", "wal: ", "walpb: ", ":2379", ":2380"])
            }
            _ => false,
        }
    }

    /// Reads the stack of a crash, which shows the program and the kind of the file.
    fn follow_crash(&mut self, entry: &Entry<'_>) {
        let is_ready = self.has(Sign::Ready);
        let Some(mut crash) = self.crash.take() else {
            self.crash = Crash::of(entry).filter(|_| !self.has(Sign::Stop));
            return;
        };
        let Some(sign) = crash.read(entry, is_ready) else {
            self.crash = Some(crash).filter(Crash::is_open);
            return;
        };
        let has_reason = self.signs.keys().any(|it| it.is_failure());
        for sign in [Sign::Fatal, sign] {
            if !has_reason && !self.has(sign) {
                self.count(sign, self.end, 0.0, &crash.text);
            }
        }
    }

    /// Counts a request that was slow although it is small, and notes one that the quota has refused.
    fn add_request(&mut self, entry: &Entry<'_>) {
        const NO_SPACE: &str = "etcdserver: no space";
        let response: Option<String> = entry.field("response");
        let response = (response.as_deref()).or_else(|| entry.between("with result \"", "\""));
        let response = response.unwrap_or_default();
        let size = response
            .rsplit_once("size:")
            .and_then(|it| it.1.parse().ok());
        let has_failed = response.starts_with("error:") || entry.field::<String>("error").is_some();
        if entry.message.ends_with(NO_SPACE) || response.ends_with(NO_SPACE) {
            // The message can have the request.
            self.count(Sign::Quota, self.end, 0.0, NO_SPACE);
        } else if has_failed && entry.mentions("etcdserver: request timed out") {
            self.count(
                Sign::Timeout,
                self.end,
                0.0,
                "etcdserver: request timed out",
            );
        } else if !has_failed && size.unwrap_or(0.0) < LARGE_RESPONSE {
            self.add_delay(seconds(entry, "took", ("took too long (", ")")));
        }
    }

    fn add_delay(&mut self, seconds: f64) {
        if seconds > 0.0 {
            let is_blocked = self.was_defragmenting(seconds);
            let sign = if is_blocked {
                Sign::Blocked
            } else {
                Sign::Delay
            };
            let tally = self.signs.entry(sign).or_default();
            // Single delays also happen in a healthy cluster, and must not add up.
            if tally.is_older(CURRENT, self.end) && tally.count < 10 && self.lines > MAX_EXCERPT {
                *tally = Tally::default();
            }
            self.count(sign, self.end, seconds, "");
        }
    }

    /// Whether a defragmentation has run within this number of seconds. One that has failed logs no end.
    fn was_defragmenting(&self, seconds: f64) -> bool {
        let is_within = |sign, seconds| {
            let tally: Option<&Tally> = self.get(sign);
            tally.is_some_and(|it| it.time.is_some() && !it.is_older(seconds, self.end))
        };
        is_within(Sign::Defragments, RETRY) || is_within(Sign::Defragmented, seconds.ceil() as i64)
    }

    /// Drops the warnings that a working connection to a peer disproves.
    fn forget_peer_faults(&mut self) {
        self.refusals.retain(|it, _| it.side == Side::Client);
        self.signs.remove(&Sign::Unresolved);
    }

    fn add_sign(&mut self, sign: Sign, entry: &Entry<'_>) -> Option<()> {
        let is_ready = self.has(Sign::Ready);
        match sign {
            Sign::SlowRequest => self.add_request(entry),
            Sign::LateHeartbeat => {
                self.add_delay(seconds(entry, "exceeded-duration", (" for ", ",")).max(1e-3));
            }
            Sign::Ready => {
                self.forget_peer_faults();
                let solved = [
                    Sign::BadFlags,
                    Sign::Discovery,
                    Sign::Campaign,
                    Sign::Timeout,
                ];
                (self.signs).retain(|it, _| !it.is_failure() && !solved.contains(it));
            }
            Sign::PeerActive => self.forget_peer_faults(),
            _ => {}
        }
        match sign {
            Sign::Flags => {
                let name = self.flags.name.clone();
                self.flags.update(entry);
                self.is_mixed |= name.is_some_and(|it| Some(it) != self.flags.name);
                if entry.field("force-new-cluster") == Some(true) {
                    let tally = self.signs.entry(Sign::Forced).or_default();
                    tally.add(self.end, 0.0, "\"force-new-cluster\":true");
                }
            }
            Sign::Identity => {
                if entry.message.contains("forcing restart") {
                    self.note(Sign::Forced, entry);
                } else if !entry.message.contains("restarting") {
                    self.note(Sign::NoData, entry);
                }
                let mut ids = entry.ids();
                (self.id, self.cluster_id) = (Some(ids.next()?), ids.next());
            }
            Sign::Alarm | Sign::Disarmed => {
                let kinds = [("NOSPACE", Sign::Quota), ("CORRUPT", Sign::HashMismatch)];
                let (_, kind) = kinds.into_iter().find(|it| entry.mentions(it.0))?;
                match sign {
                    Sign::Alarm => self.note(kind, entry),
                    _ => drop(self.signs.remove(&kind)),
                }
            }
            Sign::Delay => self.add_delay(seconds(entry, "took", ("too long [", " "))),
            Sign::Defragmented => {
                self.signs.remove(&Sign::Defragments);
                self.note(sign, entry);
            }
            Sign::Elected => {
                // Only the leader sends its database, so the log says no more about those transfers.
                self.transfers.retain(|to, _| to.is_none());
                (self.signs).retain(|it, _| !matches!(it, Sign::Campaign | Sign::Timeout))
            }
            // Without levels, the last complaint is the reason.
            Sign::Exited if !self.has_failed() && !self.has(Sign::Waits) => {
                let last = self.unexplained.last_without_level.take();
                match last.filter(|it| !it.is_older(1, self.end)) {
                    Some(last) => drop(self.signs.insert(Sign::Fatal, last)),
                    None => self.note(Sign::Fatal, entry),
                }
            }
            Sign::NoSpace if matches!(entry.level, Level::Error | Level::Warning) => {
                self.note(Sign::LowSpace, entry);
            }
            Sign::PeerForeign if entry.message.contains("version incompatib") => {
                self.note(Sign::Incompatible, entry);
            }
            Sign::SlowRequest => self.requests.add_applied(entry)?,
            Sign::RequestStats => self.requests.add_answered(entry)?,
            Sign::Waits if is_ready => {}
            Sign::Ready => {
                self.signs.remove(&Sign::Waits);
                if let Some(own) = self.transfers.get_mut(&None) {
                    (own.failed, own.succeeded) = (Tally::default(), self.end);
                }
                self.note(sign, entry);
            }
            // Once etcd runs, these are more likely the words of another program, or about a client.
            Sign::Fatal
            | Sign::Denied
            | Sign::PortInUse
            | Sign::FileMissing
            | Sign::KeyPairUnusable
            | Sign::Locked
                if is_ready && entry.level != Level::Fatal => {}
            // A panic repeats the fatal line without the reason.
            Sign::Fatal if self.has(Sign::Fatal) => {}
            // Clients are rejected, too, and port scanners.
            Sign::Handshake if !entry.message.contains("certificate") => {}
            _ if sign.is_failure() && !matches!(entry.level, Level::Fatal | Level::Unknown) => {
                self.unexplained.add(entry);
            }
            _ if sign.is_failure() && self.has(sign) && entry.is_crash() => {}
            _ if (Sign::PeerListed..=Sign::PeerClock).contains(&sign) => {
                self.add_peer(sign, entry)?
            }
            _ => self.note(sign, entry),
        }
        Some(())
    }

    fn note(&mut self, sign: Sign, entry: &Entry<'_>) {
        let took = seconds(entry, "took", ("duration of ", ","));
        self.count(sign, entry.time.or(self.end), took, &entry.message);
    }

    fn count(&mut self, sign: Sign, time: Option<i64>, amount: f64, text: &str) {
        self.signs.entry(sign).or_default().add(time, amount, text);
        // A member that starts before its peers begins elections until they are up.
        let is_usual = sign == Sign::Campaign && !self.has(Sign::Ready);
        // `add` has counted the refused connections already.
        if sign != Sign::Handshake && !is_usual {
            self.incidents.add_sign(sign, time, amount, text);
        }
    }

    fn add_peer(&mut self, sign: Sign, entry: &Entry<'_>) -> Option<()> {
        let id = entry.peer()?;
        if sign == Sign::PeerUnlisted {
            self.transfers.remove(&Some(id.clone()));
            return self.peers.remove(&id).map(drop);
        }
        if self.peers.len() >= MAX_PEERS && !self.peers.contains_key(&id) {
            return None;
        }
        let peer = self.peers.entry(id).or_default();
        match sign {
            Sign::PeerListed => {
                let in_text = || {
                    Some(
                        entry
                            .between("[", "]")?
                            .split(' ')
                            .map(str::to_owned)
                            .collect(),
                    )
                };
                peer.urls = entry.field_ending("peer-urls").or_else(in_text)?;
            }
            Sign::PeerActive => {
                (peer.is_active, peer.signs, peer.last_dial) = (true, Signs::new(), None)
            }
            Sign::PeerInactive => {
                peer.is_active &= !entry.message.contains("became inactive");
                if entry.message.contains("dial tcp") {
                    peer.last_dial
                        .get_or_insert_default()
                        .add(entry.time, 0.0, &entry.message);
                }
            }
            _ => {
                let drift = seconds(entry, "clock-drift", ("too high [", " "));
                let tally = peer.signs.entry(sign).or_default();
                tally.add(entry.time, drift, &entry.message);
                (self.incidents).add_sign(sign, entry.time, 0.0, &entry.message);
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
