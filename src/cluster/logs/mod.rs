//! What the log of a member shows about its last start. It reads any amount in constant memory, and judges nothing.

mod entry;
mod flags;
mod input;
mod requests;
mod signs;
mod tally;

use std::collections::BTreeMap;
use std::io::{self, Read};

use memchr::{memchr, memrchr};

use self::entry::{Entry, Level};
pub use self::flags::Flags;
pub use self::requests::Requests;
pub use self::signs::Sign;
pub use self::tally::Tally;
use crate::base::golang::duration;

/// Slowness that ended longer before the end of the log, in seconds, is no longer of interest.
const RECENT: i64 = 3600;
/// etcd repeats a warning about a peer at least twice in this number of seconds, as long as it applies.
const CURRENT: i64 = 90;
/// The number of lines at the end of each block that are searched for the time.
const TAIL: usize = 32;
const MAX_PEERS: usize = 64;

/// The log of one member, from its last start on.
#[derive(Debug, Default)]
pub struct MemberLog {
    /// The name of the file, for messages.
    pub source: String,
    /// Whether any line is one of etcd.
    pub has_entries: bool,
    /// Why the end of the log is missing.
    pub read_error: Option<io::Error>,
    /// Unix time of the last line.
    pub end: Option<i64>,
    pub flags: Flags,
    /// In hex.
    pub id: Option<String>,
    /// In hex.
    pub cluster_id: Option<String>,
    /// The ID at the last earlier start that has logged one. A start that fails early logs none.
    pub earlier_id: Option<String>,
    /// Whether members with different names have written it.
    pub is_mixed: bool,
    /// The members that the log mentions, by ID. It can include this member.
    pub peers: BTreeMap<String, Peer>,
    pub requests: Requests,
    signs: Signs,
}

/// What the log shows about another member.
#[derive(Debug, Default)]
pub struct Peer {
    /// Empty if the log does not show that it is a member.
    pub urls: Vec<String>,
    /// Whether it is connected at the end of the log.
    pub is_active: bool,
    /// The signs since it has last connected.
    pub signs: Signs,
}

pub type Signs = BTreeMap<Sign, Tally>;

impl MemberLog {
    /// Reads a log, which may be compressed. After an error it has what was read until then.
    pub fn read(source: &str, input: impl Read + Send) -> Self {
        let mut log = Self::default();
        log.read_error = input::read_blocks(input, &mut |lines| log.scan(lines)).err();
        source.clone_into(&mut log.source);
        let end = log.end;
        let is_recent = |tally: &Tally| !tally.is_older(RECENT, end);
        let is_current = |tally: &Tally| !tally.is_older(CURRENT, end);
        log.signs.retain(|sign, it| match sign {
            Sign::SlowSync | Sign::LateHeartbeat | Sign::WalRepaired => is_recent(it),
            Sign::ForeignRequest | Sign::Handshake => is_current(it),
            _ => true,
        });
        log.requests.retain(is_recent);
        for peer in log.peers.values_mut() {
            peer.signs.retain(|_, it| is_current(it));
        }
        log
    }

    pub fn get(&self, sign: Sign) -> Option<&Tally> {
        self.signs.get(&sign)
    }

    pub fn has(&self, sign: Sign) -> bool {
        self.signs.contains_key(&sign)
    }

    /// The peers without this member.
    pub fn others(&self) -> impl Iterator<Item = (&String, &Peer)> {
        self.peers
            .iter()
            .filter(|(id, _)| Some(*id) != self.id.as_ref())
    }

    /// Whether the start has ended with an error.
    pub fn has_failed(&self) -> bool {
        self.signs
            .keys()
            .any(|it| it.is_failure() || matches!(it, Sign::Fatal | Sign::Removed))
    }

    fn scan(&mut self, lines: &[u8]) {
        let mut rest = lines;
        while let Some(place) = signs::find_candidate(rest) {
            let (before, after) = rest.split_at(place);
            let start = memrchr(b'\n', before).map_or(0, |end| end + 1);
            let end = place + memchr(b'\n', after).unwrap_or(after.len());
            if let Some(entry) = rest.get(start..end).and_then(Entry::parse) {
                self.add(&entry);
            }
            rest = rest.get(end..).unwrap_or_default();
        }
        let mut tail = lines.rsplit(|byte| *byte == b'\n').take(TAIL);
        if let Some(entry) = tail.find_map(Entry::parse) {
            self.advance(&entry);
        }
    }

    /// Takes from any line what it shows about the time and the member.
    fn advance(&mut self, entry: &Entry<'_>) {
        // With `--log-level warn`, only a later line shows that there was another start.
        if self
            .get(Sign::Fatal)
            .is_some_and(|it| it.is_older(1, entry.time))
        {
            self.restart();
        }
        self.has_entries = true;
        self.end = entry.time.or(self.end);
        // Both are 0 in the first lines of a start.
        let id = |name| entry.field(name).filter(|id: &String| id != "0");
        self.id = self.id.take().or_else(|| id("local-member-id"));
        let cluster_id = || id("cluster-id").or_else(|| id("local-member-cluster-id"));
        self.cluster_id = self.cluster_id.take().or_else(cluster_id);
    }

    fn restart(&mut self) {
        *self = Self {
            flags: self.flags.clone(),
            earlier_id: self.id.take().or(self.earlier_id.take()),
            is_mixed: self.is_mixed,
            has_entries: true,
            end: self.end,
            ..Self::default()
        };
    }

    fn add(&mut self, entry: &Entry<'_>) {
        self.advance(entry);
        let sign = Sign::of(&entry.message);
        match sign {
            Some(Sign::Start) => {
                self.restart();
                self.note(Sign::Start, entry);
                self.flags.read_arguments(entry);
            }
            Some(Sign::WrongFlags) => {
                self.restart();
                self.note(Sign::Fatal, entry);
            }
            // An unknown flag ends etcd before its first line. Only the help shows that it is not another program's.
            Some(Sign::UnknownFlag) => self.note(Sign::UnknownFlag, entry),
            Some(Sign::Usage) if self.has(Sign::UnknownFlag) => {
                let flag = self.signs.remove_entry(&Sign::UnknownFlag);
                self.restart();
                self.signs.extend(flag);
                self.note(Sign::Usage, entry);
            }
            // A member that stops logs errors of its own.
            _ if self.has(Sign::Stop) => {}
            _ => {
                if entry.level == Level::Fatal && !self.has(Sign::Fatal) {
                    self.note(Sign::Fatal, entry);
                }
                sign.and_then(|sign| self.add_sign(sign, entry));
            }
        }
    }

    fn add_sign(&mut self, sign: Sign, entry: &Entry<'_>) -> Option<()> {
        let is_ready = self.has(Sign::Ready);
        match sign {
            Sign::Flags => {
                let name = self.flags.name.clone();
                self.flags.update(entry);
                self.is_mixed |= name.is_some_and(|it| Some(it) != self.flags.name);
            }
            Sign::Identity => {
                let mut ids = entry.ids();
                (self.id, self.cluster_id) = (Some(ids.next()?), ids.next());
            }
            Sign::SlowRequest => self.requests.add_applied(entry)?,
            Sign::RequestStats => self.requests.add_answered(entry)?,
            Sign::Waits if is_ready => {}
            Sign::Ready => {
                self.signs.remove(&Sign::Waits);
                self.note(sign, entry);
            }
            // Once etcd runs, these are more likely the words of another program, or about a client.
            Sign::Fatal | Sign::Denied | Sign::PortInUse
                if is_ready && entry.level != Level::Fatal => {}
            // A panic repeats the fatal line without the reason.
            Sign::Fatal if self.has(Sign::Fatal) => {}
            // Clients are rejected, too, and port scanners.
            Sign::Handshake if !entry.message.contains("certificate") => {}
            _ if sign.is_failure() && entry.level == Level::Other => {}
            _ if (Sign::PeerListed..=Sign::PeerClock).contains(&sign) => {
                self.add_peer(sign, entry)?
            }
            _ => self.note(sign, entry),
        }
        Some(())
    }

    fn note(&mut self, sign: Sign, entry: &Entry<'_>) {
        let took = seconds(entry, "took", ("duration of ", ","));
        let tally = self.signs.entry(sign).or_default();
        tally.add(entry.time.or(self.end), took, &entry.message);
    }

    fn add_peer(&mut self, sign: Sign, entry: &Entry<'_>) -> Option<()> {
        let id = entry.peer()?;
        if sign == Sign::PeerUnlisted {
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
            Sign::PeerActive => (peer.is_active, peer.signs) = (true, Signs::new()),
            Sign::PeerInactive => peer.is_active = false,
            _ => {
                let drift = seconds(entry, "clock-drift", ("too high [", " "));
                let tally = peer.signs.entry(sign).or_default();
                tally.add(entry.time, drift, &entry.message);
            }
        }
        Some(())
    }
}

/// A duration in a field, or between two texts; 0 if there is none.
fn seconds(entry: &Entry<'_>, field: &str, (start, end): (&str, &str)) -> f64 {
    let value: Option<String> = entry.field(field);
    let text = value.as_deref().or_else(|| entry.between(start, end));
    let nanoseconds = text.and_then(|text| duration::parse(text).ok());
    nanoseconds.unwrap_or(0) as f64 / 1e9
}
