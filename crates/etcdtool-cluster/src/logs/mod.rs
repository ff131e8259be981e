//! Extracts facts about a member's last start from its log. Reads logs of any size in constant
//! memory, and draws no conclusions.

mod crash;
mod delays;
mod entry;
mod events;
mod flags;
mod incidents;
mod input;
mod order;
mod peer_requests;
mod peers;
mod prefix;
mod record;
mod refusals;
mod requests;
mod resets;
mod restarts;
mod runs;
mod scan;
mod script;
mod tally;
mod unexplained;
mod units;

use std::collections::BTreeMap;
use std::io::{self, Read};

use self::crash::Crash;
pub use self::events::LogEvent;
pub use self::flags::Flags;
pub(crate) use self::incidents::Incident;
use self::incidents::Incidents;
pub use self::order::Order;
use self::order::{Parts, Sorted};
use self::peer_requests::Transfers;
pub(crate) use self::prefix::Precision;
pub use self::refusals::Fault;
pub(crate) use self::refusals::{Refusals, RefusedHandshake, Side};
pub use self::requests::Requests;
pub(crate) use self::resets::Resets;
pub(crate) use self::restarts::Restarts;
pub(crate) use self::tally::Tally;
pub(crate) use self::unexplained::Unexplained;

/// Ignore slowness that ended more than this many seconds before the end of the log.
const RECENT: i64 = 3600;
/// While a peer problem lasts, etcd repeats its warning at least twice within this many seconds.
const CURRENT: i64 = 90;
/// A client or a supervisor tries again within this number of seconds.
const RETRY: i64 = 600;
/// The largest difference between a local time and UTC, in seconds.
const MAX_OFFSET: i64 = 14 * 3600;
/// A log with no start and at most this many lines is treated as a hand-picked excerpt.
const MAX_EXCERPT: u64 = 60;

/// The log of one member, from its last start on.
#[derive(Debug, Default)]
pub struct LogOutput {
    /// The name of the file, for messages.
    pub source: String,
    /// Whether any line comes from etcd.
    pub has_entries: bool,
    /// The last error of another program, such as a start script, if etcd itself has logged
    /// nothing.
    pub script_error: Option<Tally>,
    /// Why the end of the log is missing.
    pub read_error: Option<io::Error>,
    /// Unix time of the last line.
    pub end: Option<i64>,
    pub flags: Flags,
    /// Member ID in hex.
    pub id: Option<String>,
    /// Cluster ID in hex.
    pub cluster_id: Option<String>,
    /// The member ID from the most recent earlier start that logged one. A start that fails early
    /// logs none.
    pub earlier_id: Option<String>,
    /// Whether the log has lines from members with different names.
    pub is_mixed: bool,
    /// The members that the log mentions, by ID. It can include this member.
    pub peers: BTreeMap<String, LoggedPeer>,
    pub requests: Requests,
    events: LogEvents,
    /// The current window of each message that matters only if it is frequent.
    flood_windows: LogEvents,
    pub refusals: Refusals,
    pub unexplained: Unexplained,
    /// The last request to a peer that has failed before the member was ready.
    pub failed_request: Option<Tally>,
    /// Database transfers by receiver ID. The key is `None` for transfers to the log's own member.
    pub transfers: BTreeMap<Option<String>, Transfers>,
    /// The incidents in the whole log, including earlier starts.
    incidents: Incidents,
    pub restarts: Restarts,
    pub resets: Resets,
    /// Whether a pager has cut off messages.
    pub is_cut: bool,
    /// The service of the host that runs etcd, if the journal shows one.
    pub service: Option<String>,
    /// Whether the timestamps include a year and a zone.
    pub precision: Precision,
    /// Whether Kubernetes runs the member.
    pub is_of_pod: bool,
    /// The number of lines of all programs and starts.
    pub lines: u64,
    /// Whether this value describes the previous start, because the last one has no result yet.
    pub is_of_earlier_start: bool,
    pub order: Order,
    /// systemd's report that a unit has failed after the last line of etcd, if that unit may be the
    /// one of etcd.
    pub ended_unit: Option<String>,
    /// Whether the log is a journal of more than one service.
    has_other_programs: bool,
    /// The previous start, if it has failed.
    earlier_failure: Option<Box<Self>>,
    /// Whether the log includes the info level, at which starts are logged.
    has_info: bool,
    /// The name of etcd in the prefix of the lines.
    program: Option<String>,
    /// Whether etcd's lines have their own timestamps. The collector's timestamps may be in another
    /// zone.
    has_own_time: bool,
    crash: Option<Crash>,
}

/// What the log shows about another member.
#[derive(Debug, Default)]
pub struct LoggedPeer {
    /// The peer's URLs; empty if the log does not show that it is a member.
    pub urls: Vec<String>,
    /// Whether it is connected at the end of the log.
    pub is_active: bool,
    /// The events since the peer last connected.
    pub events: LogEvents,
    /// The failed dials since the peer last connected.
    pub last_dial: Option<Tally>,
}

pub type LogEvents = BTreeMap<LogEvent, Tally>;

impl LogOutput {
    /// Reads a log, which may be compressed. After a read error, the result covers the lines read
    /// so far.
    pub fn read(source: &str, input: impl Read + Send) -> Self {
        let mut log = Self::default();
        let mut parts = Parts::default();
        let read_error = input::read_blocks(input, &mut |lines| log.scan(lines, &mut parts)).err();
        log.end_scan();

        match parts.sorted() {
            Sorted::AlreadyInOrder => {}
            Sorted::TooLong => log.order = Order::TooLong,
            Sorted::ByTime(parts) => {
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

        log.source = source.to_owned();
        log.read_error = read_error;
        if log.is_excerpt() {
            // Time gaps in an excerpt do not mean that a warning has ended, so keep warnings for
            // longer.
            log.expire(log.end, RECENT, RECENT);
        } else {
            log.expire(log.end, CURRENT, RETRY);
        }
        log
    }

    fn end_scan(&mut self) {
        // Without its stack, the crash may come from another program, so record it as unexplained.
        if let Some(crash) = self.crash.take() {
            self.unexplained.add_crash(&crash.text, self.end);
        }
    }

    /// Drops warnings that ended long before `now`, the Unix time at which the cluster was
    /// observed.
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

    /// Drops stale warnings. Warnings that etcd repeats expire after `current` seconds, and
    /// warnings about retries after `retry` seconds.
    fn expire(&mut self, end: Option<i64>, current: i64, retry: i64) {
        let is_recent = |tally: &Tally| !tally.is_older(RECENT, end);
        let is_current = |tally: &Tally| !tally.is_older(current, end);
        let is_retried = |tally: &Tally| !tally.is_older(retry, end);
        self.events.retain(|event, it| match event {
            LogEvent::SlowSync | LogEvent::LateHeartbeat | LogEvent::WalRepaired => is_recent(it),
            LogEvent::Delay | LogEvent::Timeout | LogEvent::LowSpace | LogEvent::NoDescriptors => {
                is_recent(it)
            }
            LogEvent::Blocked | LogEvent::SlowRequest => is_recent(it),
            LogEvent::RefusedToken => is_retried(it),
            LogEvent::ForeignRequest | LogEvent::Handshake | LogEvent::Campaign => is_current(it),
            // From 3.6 on, etcd does not log the end of an alarm, so expire alarms by age.
            LogEvent::Quota | LogEvent::HashMismatch => is_recent(it),
            LogEvent::RemovedPeer | LogEvent::NotListed | LogEvent::QueueFull => is_current(it),
            LogEvent::Unresolved | LogEvent::Incompatible => is_retried(it),
            _ => true,
        });
        self.requests.retain(is_recent);
        self.refusals.retain(|_, it| is_retried(it));
        self.transfers.retain(|_, it| is_recent(&it.failed));
        if !is_retried(&self.restarts.tally) {
            self.restarts = Restarts::default();
        }
        for peer in self.peers.values_mut() {
            peer.events.retain(|_, it| is_current(it));
        }
    }

    /// Switches to the previous start if it failed recently and the log ends before the last start
    /// has a result.
    pub fn use_failed_start(&mut self) {
        let has_result =
            self.has_failed() || self.has(LogEvent::Ready) || self.has(LogEvent::Waits);
        let Some(mut earlier) = self.earlier_failure.take() else {
            return;
        };
        let times = self.end.zip(earlier.end);
        let is_recent = times.is_none_or(|(end, earlier_end)| end - earlier_end <= RETRY);
        // If an info-level log shows no restart, the later lines come from another member, so the
        // failure still applies. A crash is the exception: etcd kept logging, so it was another
        // program that crashed.
        let is_crash = earlier.get(LogEvent::Fatal).is_some_and(|it| entry::is_crash(&it.text));
        let is_rest_from_other_member = self.has_info && !is_crash;
        let has_restarted = self.has(LogEvent::Start);
        let failure_still_applies = has_restarted || is_rest_from_other_member;
        if is_recent && failure_still_applies && !has_result {
            earlier.expire(earlier.end, CURRENT, RETRY);
            earlier.incidents = std::mem::take(&mut self.incidents);
            earlier.source = std::mem::take(&mut self.source);
            earlier.read_error = self.read_error.take();
            earlier.order = self.order;
            earlier.lines = self.lines;
            earlier.is_of_earlier_start = true;
            *self = *earlier;
        }
    }

    /// Whether the log is a few hand-picked lines, in which even a single warning is significant.
    pub(crate) fn is_excerpt(&self) -> bool {
        self.lines <= MAX_EXCERPT && !self.has(LogEvent::Start)
    }

    /// Whether the log is an excerpt that was picked for these messages. Allows for the up to three
    /// extra lines that etcd logs per event.
    pub(crate) fn is_mostly(&self, tally: &Tally) -> bool {
        self.is_excerpt() && tally.count * 4 >= self.lines
    }

    /// Whether the last of these messages is at the end of the log.
    pub fn ends_with(&self, tally: &Tally) -> bool {
        !tally.is_older(CURRENT, self.end)
    }

    pub fn get(&self, event: LogEvent) -> Option<&Tally> {
        self.events.get(&event)
    }

    pub fn has(&self, event: LogEvent) -> bool {
        self.events.contains_key(&event)
    }

    /// The peers without this member.
    pub fn others(&self) -> impl Iterator<Item = (&String, &LoggedPeer)> {
        self.peers.iter().filter(|(id, _)| Some(*id) != self.id.as_ref())
    }

    /// Whether the start has ended with an error.
    pub fn has_failed(&self) -> bool {
        self.events.keys().any(|event| {
            event.is_failure()
                || matches!(
                    event,
                    LogEvent::Fatal
                        | LogEvent::Removed
                        | LogEvent::BadFlags
                        | LogEvent::Platform
                        | LogEvent::Discovery
                )
        })
    }
}
