//! What the log of a member shows about its last start. It reads any amount in constant memory, and judges nothing.

mod crash;
mod entry;
mod flags;
mod incidents;
mod input;
mod order;
mod peer_requests;
mod prefix;
mod refusals;
mod requests;
mod resets;
mod restarts;
mod scan;
mod signs;
mod tally;
mod unexplained;
mod units;

use std::collections::BTreeMap;
use std::io::{self, Read};

use self::crash::Crash;
pub use self::flags::Flags;
pub(crate) use self::incidents::Incident;
use self::incidents::Incidents;
pub use self::order::Order;
use self::order::Parts;
use self::peer_requests::Transfers;
pub(crate) use self::prefix::Precision;
pub use self::refusals::Fault;
pub(crate) use self::refusals::{Refusal, Refusals, Side};
pub use self::requests::Requests;
pub(crate) use self::resets::Resets;
pub(crate) use self::restarts::Restarts;
pub use self::signs::Sign;
pub(crate) use self::tally::Tally;
pub(crate) use self::unexplained::Unexplained;

/// Slowness that ended longer before the end of the log, in seconds, is no longer of interest.
const RECENT: i64 = 3600;
/// etcd repeats a warning about a peer at least twice in this number of seconds, as long as it applies.
const CURRENT: i64 = 90;
/// A client or a supervisor tries again within this number of seconds.
const RETRY: i64 = 600;
/// The largest difference between a local time and UTC, in seconds.
const MAX_OFFSET: i64 = 14 * 3600;
/// A log without a start and with at most this number of lines is a selection.
const MAX_EXCERPT: u64 = 60;

/// The log of one member, from its last start on.
#[derive(Debug, Default)]
pub struct LogOutput {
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
    pub refusals: Refusals,
    pub unexplained: Unexplained,
    /// The last request to a peer that has failed before the member was ready.
    pub failed_request: Option<Tally>,
    /// By the ID of the receiver; none for the log's own member.
    pub transfers: BTreeMap<Option<String>, Transfers>,
    /// Covers the earlier starts, too.
    incidents: Incidents,
    pub restarts: Restarts,
    pub resets: Resets,
    /// Whether a pager has cut off messages.
    pub is_cut: bool,
    /// The service of the host that runs etcd, if the journal shows one.
    pub service: Option<String>,
    /// How much of the time the lines have.
    pub precision: Precision,
    /// Whether Kubernetes runs the member.
    pub is_of_pod: bool,
    /// The number of lines of all programs and starts.
    pub lines: u64,
    /// Whether this is the start before the last one.
    pub is_of_earlier_start: bool,
    pub order: Order,
    /// systemd's report that a unit has failed after the last line of etcd, if that unit may be the one of etcd.
    pub ended_unit: Option<String>,
    /// Whether the log is a journal of more than one service.
    has_other_programs: bool,
    /// The previous start, if it has failed.
    earlier_failure: Option<Box<Self>>,
    /// Whether the log has the level at which a start shows.
    has_info: bool,
    /// The name of etcd in the prefix of the lines.
    program: Option<String>,
    /// Whether etcd writes the time itself. That of the collector can be in another zone.
    has_own_time: bool,
    crash: Option<Crash>,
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
    /// The connections to it that have failed since then.
    pub last_dial: Option<Tally>,
}

pub type Signs = BTreeMap<Sign, Tally>;

impl LogOutput {
    /// Reads a log, which may be compressed. After an error it has what was read until then.
    pub fn read(source: &str, input: impl Read + Send) -> Self {
        let (mut log, mut parts) = (Self::default(), Parts::default());
        let read_error = input::read_blocks(input, &mut |lines| log.scan(lines, &mut parts)).err();
        log.end_scan();
        match parts.sorted() {
            None => {}
            Some(parts) if parts.is_empty() => log.order = Order::TooLong,
            Some(parts) => {
                let mut by_time = Self {
                    lines: log.lines,
                    has_other_programs: log.has_other_programs,
                    ..Self::default()
                };
                for part in parts {
                    by_time.scan(&part, &mut Parts::default());
                }
                by_time.end_scan();
                log = log.or_by_time(by_time);
            }
        }
        (log.source, log.read_error) = (source.to_owned(), read_error);
        if log.is_excerpt() {
            // The gaps between its lines show nothing.
            log.expire(log.end, RECENT, RECENT);
        } else {
            log.expire(log.end, CURRENT, RETRY);
        }
        log
    }

    fn end_scan(&mut self) {
        // Without its stack, the crash can be that of another program.
        if let Some(crash) = self.crash.take() {
            self.unexplained.add_crash(&crash.text, self.end);
        }
    }

    /// Drops what ended long before `now`, the Unix time at which the cluster was seen.
    pub fn age_to(&mut self, now: i64) {
        self.expire(Some(now - self.uncertainty()), RECENT, RECENT);
    }

    /// The number of seconds by which the times can differ from UTC.
    pub(crate) fn uncertainty(&self) -> i64 {
        match self.precision {
            Precision::Exact => 0,
            _ => MAX_OFFSET,
        }
    }

    /// Drops the warnings that have ended: those that etcd repeats after `current` seconds, those about retries after `retry`.
    fn expire(&mut self, end: Option<i64>, current: i64, retry: i64) {
        let is_recent = |tally: &Tally| !tally.is_older(RECENT, end);
        let is_current = |tally: &Tally| !tally.is_older(current, end);
        let is_retried = |tally: &Tally| !tally.is_older(retry, end);
        self.signs.retain(|sign, it| match sign {
            Sign::SlowSync | Sign::LateHeartbeat | Sign::WalRepaired => is_recent(it),
            Sign::Delay | Sign::Timeout | Sign::LowSpace | Sign::NoDescriptors => is_recent(it),
            Sign::Blocked => is_recent(it),
            Sign::ForeignRequest | Sign::Handshake | Sign::Campaign => is_current(it),
            // From 3.6 on, etcd does not log the end of an alarm.
            Sign::Quota | Sign::HashMismatch => is_recent(it),
            Sign::RemovedPeer | Sign::NotListed | Sign::QueueFull => is_current(it),
            Sign::Unresolved | Sign::Incompatible => is_retried(it),
            _ => true,
        });
        self.requests.retain(is_recent);
        self.refusals.retain(|_, it| is_retried(it));
        self.transfers.retain(|_, it| is_recent(&it.failed));
        if !is_retried(&self.restarts.tally) {
            self.restarts = Restarts::default();
        }
        for peer in self.peers.values_mut() {
            peer.signs.retain(|_, it| is_current(it));
        }
    }

    /// Returns to the previous start if that has just failed, and the log ends before the result of the last one.
    pub fn use_failed_start(&mut self) {
        let has_result = self.has_failed() || self.has(Sign::Ready) || self.has(Sign::Waits);
        let Some(mut earlier) = self.earlier_failure.take() else {
            return;
        };
        let times = self.end.zip(earlier.end);
        let is_recent = times.is_none_or(|(end, earlier)| end - earlier <= RETRY);
        // Without a start, the later lines are of another member, or show that another program has crashed.
        let is_crash = (earlier.get(Sign::Fatal)).is_some_and(|it| entry::is_crash(&it.text));
        let is_unsolved = self.has(Sign::Start) || (self.has_info && !is_crash);
        if is_recent && is_unsolved && !has_result {
            earlier.expire(earlier.end, CURRENT, RETRY);
            earlier.incidents = std::mem::take(&mut self.incidents);
            earlier.source = std::mem::take(&mut self.source);
            (earlier.read_error, earlier.order) = (self.read_error.take(), self.order);
            (earlier.lines, earlier.is_of_earlier_start) = (self.lines, true);
            *self = *earlier;
        }
    }

    /// Whether it is a few lines that a person has selected. A single warning in them is no accident.
    pub(crate) fn is_excerpt(&self) -> bool {
        self.lines <= MAX_EXCERPT && !self.has(Sign::Start)
    }

    /// Whether it is an excerpt that was selected for these messages. etcd logs up to three further lines for one event.
    pub(crate) fn is_mostly(&self, tally: &Tally) -> bool {
        self.is_excerpt() && tally.count * 4 >= self.lines
    }

    /// Whether the last of these messages is at the end of the log.
    pub fn ends_with(&self, tally: &Tally) -> bool {
        !tally.is_older(CURRENT, self.end)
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
        self.signs.keys().any(|it| {
            it.is_failure()
                || matches!(
                    it,
                    Sign::Fatal | Sign::Removed | Sign::BadFlags | Sign::Platform | Sign::Discovery
                )
        })
    }
}
