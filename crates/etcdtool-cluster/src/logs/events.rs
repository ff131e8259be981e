//! The messages of etcd that matter for a diagnosis, in the words of etcd 3.2 to 3.7.

use std::sync::LazyLock;

use etcdtool_client::base::pattern::constant_regex;
use regex::bytes::Regex;

use super::entry::POD_MARKERS;

/// The event that a log message reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogEvent {
    Start,
    /// The line has flags of the member.
    Flags,
    /// The line has the IDs of the member and its cluster.
    Identity,
    /// The start has found no data.
    NoData,
    /// The cluster had no version yet, so it is new.
    Founded,
    /// The member has `--force-new-cluster`.
    Forced,
    /// A warning that every start logs, even with `--log-level warn`.
    StartWarning,
    Ready,
    /// A signal ends the member.
    Stop,
    /// The member can't complete its start, because no majority answers.
    Waits,
    /// etcd has printed its help, as after a wrong flag.
    Usage,
    /// The flags contradict each other. etcd logs it before the first line of a start, and ends.
    WrongFlags,

    /// Any error that ends the process.
    Fatal,
    UnknownFlag,
    /// systemd has failed before it could run the program.
    NotLaunched,
    FileMissing,
    KeyPairUnusable,
    AddressMissing,
    DiskError,
    NoMemory,
    Locked,
    /// A joining member got no answer from any member of the cluster.
    JoinUnanswered,
    OldStore,
    /// The database differs from the peers' databases.
    Inconsistent,
    PortInUse,
    Denied,
    NoSpace,
    NewerData,
    WrongList,
    Bootstrapped,
    LogTooShort,
    WalCorrupt,
    WalNotFound,
    DatabaseBehind,
    DatabaseCorrupt,

    // etcd exits after the next three events, whatever their log level.
    BadFlags,
    Platform,
    Discovery,

    /// systemd reports that etcd has ended with an error.
    Exited,
    Killed,

    /// k3s or RKE2 does not find its address in the list of members.
    NotListed,
    Unresolved,
    /// A write has failed for lack of space, and etcd goes on.
    LowSpace,
    NoDescriptors,
    Incompatible,
    RemovedPeer,
    Campaign,
    Elected,
    Quota,
    HashMismatch,
    /// An alarm was raised. The line names its type.
    Alarm,
    Disarmed,

    /// The database has not opened within 10 seconds.
    OpensDatabase,
    WalRepaired,
    Removed,
    /// A member of another cluster has sent a request.
    ForeignRequest,
    /// The member has refused a connection, or its certificate was refused.
    Handshake,

    PeerListed,
    PeerUnlisted,
    PeerActive,
    PeerInactive,
    PeerUnreachable,
    PeerForeign,
    PeerClock,

    SlowSync,
    LateHeartbeat,
    SlowRequest,
    RequestStats,
    /// A small request or a heartbeat was late.
    Delay,
    /// A request has waited for a defragmentation.
    Blocked,
    Defragments,
    Defragmented,
    /// The queue of messages to a peer is full.
    QueueFull,
    /// A request has timed out. The message has no reason.
    Timeout,
    /// The member has refused the auth token of a client.
    RefusedToken,
}

const PHRASES: &[(&str, LogEvent)] = &[
    ("Running: ", LogEvent::Start),
    ("etcd Version: ", LogEvent::Start),
    // The first line of an etcd that is embedded, as in k3s.
    ("configuring peer listeners", LogEvent::Start),
    ("starting an etcd server", LogEvent::Flags),
    ("closing etcd server", LogEvent::Flags),
    ("name = ", LogEvent::Flags),
    ("data dir = ", LogEvent::Flags),
    ("dedicated WAL dir = ", LogEvent::Flags),
    ("initial advertise peer URLs = ", LogEvent::Flags),
    ("starting local member", LogEvent::Identity),
    ("starting member ", LogEvent::Identity),
    ("forcing restart", LogEvent::Identity),
    ("force new cluster", LogEvent::Forced),
    ("setting up initial cluster version", LogEvent::Founded),
    ("setting up the initial cluster version", LogEvent::Founded),
    ("simple token is not crypto", LogEvent::StartWarning),
    ("ready to serve client requests", LogEvent::Ready),
    ("serving client traffic", LogEvent::Ready),
    ("signal; shutting down", LogEvent::Stop),
    ("signal, shutting down", LogEvent::Stop),
    ("failed to publish local member", LogEvent::Waits),
    ("publish error", LogEvent::Waits),
    ("etcd [flags]", LogEvent::Usage),
    ("panic: ", LogEvent::Fatal),
    ("fatal error: ", LogEvent::Fatal),
    ("failed to verify flags", LogEvent::WrongFlags),
    ("error verifying flags", LogEvent::WrongFlags),
    ("flag provided but not defined", LogEvent::UnknownFlag),
    ("address already in use", LogEvent::PortInUse),
    (": permission denied", LogEvent::Denied),
    ("no space left on device", LogEvent::NoSpace),
    (".0\" is not supported", LogEvent::NewerData),
    ("invalid downgrade", LogEvent::NewerData),
    ("cluster cannot be downgraded", LogEvent::NewerData),
    ("error validating peerURLs", LogEvent::WrongList),
    ("has already been bootstrapped", LogEvent::Bootstrapped),
    ("is out of range [lastIndex", LogEvent::LogTooShort),
    ("crc mismatch", LogEvent::WalCorrupt),
    ("wal: max entry size", LogEvent::WalCorrupt),
    ("wal: file not found", LogEvent::WalNotFound),
    ("find database snapshot file", LogEvent::DatabaseBehind),
    ("Page expected to be", LogEvent::DatabaseCorrupt),
    ("freepages: failed", LogEvent::DatabaseCorrupt),
    ("invalid database", LogEvent::DatabaseCorrupt),
    // etcd maps only its database into memory. A damaged page can lead beyond the end of that file.
    ("[signal SIGBUS", LogEvent::DatabaseCorrupt),
    ("invalid page type", LogEvent::DatabaseCorrupt),
    ("already freed", LogEvent::DatabaseCorrupt),
    ("above high water mark", LogEvent::DatabaseCorrupt),
    ("invalid freelist page", LogEvent::DatabaseCorrupt),
    ("invalid meta pages", LogEvent::DatabaseCorrupt),
    ("invalid page allocation", LogEvent::DatabaseCorrupt),
    ("cannot free page 0 or 1", LogEvent::DatabaseCorrupt),
    ("misplaced bucket header", LogEvent::DatabaseCorrupt),
    ("unexpected bucket header flag", LogEvent::DatabaseCorrupt),
    ("unexpected type/flags", LogEvent::DatabaseCorrupt),
    ("inline bucket non-zero page", LogEvent::DatabaseCorrupt),
    ("put: zero-length", LogEvent::DatabaseCorrupt),
    (": checksum error", LogEvent::DatabaseCorrupt),
    ("file size too small", LogEvent::DatabaseCorrupt),
    ("unmarshal mvccpb.KeyValue", LogEvent::DatabaseCorrupt),
    ("cannot unmarshal event", LogEvent::DatabaseCorrupt),
    ("unexpected smaller revision", LogEvent::DatabaseCorrupt),
    ("failed to unmarshal lease", LogEvent::DatabaseCorrupt),
    ("found data inconsistency", LogEvent::Inconsistent),
    ("does not match with snapshot", LogEvent::DatabaseBehind),
    ("of the backend is missing", LogEvent::DatabaseBehind),
    ("snapshot file doesn't exist", LogEvent::DatabaseBehind),
    ("wal: slice bounds out of range", LogEvent::WalCorrupt),
    ("wal: snapshot mismatch", LogEvent::WalCorrupt),
    ("wal: conflicting metadata", LogEvent::WalCorrupt),
    ("do not increase continuously", LogEvent::WalCorrupt),
    ("unexpected block type", LogEvent::WalCorrupt),
    (" state.commit ", LogEvent::WalCorrupt),
    (WAL_BEHIND, LogEvent::WalCorrupt),
    ("wal: snapshot not found", LogEvent::WalNotFound),
    (": Permission denied", LogEvent::Denied),
    (": operation not permitted", LogEvent::Denied),
    ("without desired file permission", LogEvent::Denied),
    ("disk quota exceeded", LogEvent::NoSpace),
    (": no such file or directory", LogEvent::FileMissing),
    ("cannot find the path specified", LogEvent::FileMissing),
    ("cannot find the file specified", LogEvent::FileMissing),
    ("does not match public key", LogEvent::KeyPairUnusable),
    ("failed to find any PEM data", LogEvent::KeyPairUnusable),
    ("tls: failed to parse", LogEvent::KeyPairUnusable),
    ("tls: failed to find", LogEvent::KeyPairUnusable),
    ("tls: found a certificate rather", LogEvent::KeyPairUnusable),
    ("bind: cannot assign requested", LogEvent::AddressMissing),
    ("bind: can't assign requested", LogEvent::AddressMissing),
    ("address is not valid in its context", LogEvent::AddressMissing),
    ("Only one usage of each socket address", LogEvent::PortInUse),
    ("input/output error", LogEvent::DiskError),
    ("read-only file system", LogEvent::DiskError),
    ("structure needs cleaning", LogEvent::DiskError),
    (": no locks", LogEvent::DiskError),
    ("out of memory", LogEvent::NoMemory),
    ("Out of memory", LogEvent::NoMemory),
    ("cannot allocate memory", LogEvent::NoMemory),
    ("'oom-kill'", LogEvent::NoMemory),
    ("by the OOM killer", LogEvent::NoMemory),
    ("file already locked", LogEvent::Locked),
    ("disallowed custom content in v2store", LogEvent::OldStore),
    ("illegal v2store content", LogEvent::OldStore),
    ("disallowed v2 WAL", LogEvent::OldStore),
    ("couldn't find local name", LogEvent::BadFlags),
    ("--initial-cluster must include", LogEvent::BadFlags),
    ("but missing from --initial-", LogEvent::BadFlags),
    ("has duplicate url", LogEvent::BadFlags),
    ("is shadowed by corresponding", LogEvent::BadFlags),
    ("is required when --listen", LogEvent::BadFlags),
    ("expected IP in URL for binding", LogEvent::BadFlags),
    ("must be provided for", LogEvent::BadFlags),
    ("KeyFile and CertFile must both", LogEvent::BadFlags),
    ("cannot listen on TLS for", LogEvent::BadFlags),
    ("multiple discovery or bootstrap flags", LogEvent::BadFlags),
    ("is not a valid flag", LogEvent::BadFlags),
    ("\" for flag -", LogEvent::BadFlags),
    ("URL scheme must be", LogEvent::BadFlags),
    ("URL address does not have the form", LogEvent::BadFlags),
    ("URL must not contain a path", LogEvent::BadFlags),
    ("resolved urls: ", LogEvent::BadFlags),
    ("etcd on unsupported platform without", LogEvent::Platform),
    ("Refusing to run etcd on unsupported", LogEvent::Platform),
    ("etcd: exec format error", LogEvent::Platform),
    ("registered with discovery service", LogEvent::Discovery),
    ("discovery token was already used", LogEvent::Discovery),
    ("But etcd could not find valid cluster", LogEvent::Discovery),
    ("member with duplicated name has", LogEvent::Discovery),
    ("cannot find local etcd member", LogEvent::Discovery),
    ("cluster status check: ", LogEvent::Discovery),
    ("status=200/CHDIR", LogEvent::NotLaunched),
    ("status=203/EXEC", LogEvent::NotLaunched),
    ("status=216/GROUP", LogEvent::NotLaunched),
    ("status=217/USER", LogEvent::NotLaunched),
    ("code=exited, status=1/", LogEvent::Exited),
    ("code=exited, status=2/", LogEvent::Exited),
    ("code=killed, status=9/", LogEvent::Killed),
    // `docker run` exits with this status when its container is killed.
    ("code=exited, status=137/", LogEvent::Killed),
    ("not a member of the etcd cluster", LogEvent::NotListed),
    ("failed to resolve URL Host", LogEvent::Unresolved),
    ("failed resolving host", LogEvent::Unresolved),
    ("could not resolve host", LogEvent::Unresolved),
    (": no such host", LogEvent::Unresolved),
    (": server misbehaving", LogEvent::Unresolved),
    ("Temporary failure in name resolution", LogEvent::Unresolved),
    // The start script of Bitnami's image.
    ("domain does not have an IP per", LogEvent::Unresolved),
    ("not adding self to cluster", LogEvent::JoinUnanswered),
    ("==> Cluster not responding", LogEvent::JoinUnanswered),
    ("too many open files", LogEvent::NoDescriptors),
    ("of etcd process is too low", LogEvent::NoDescriptors),
    ("80% of file descriptors", LogEvent::NoDescriptors),
    ("80% of the file descriptor limit", LogEvent::NoDescriptors),
    ("incompatible with current running cluster", LogEvent::Incompatible),
    ("failed version compatibility check", LogEvent::Incompatible),
    ("request version incompatibility", LogEvent::Incompatible),
    ("request sent was ignored by remote peer due to server version", LogEvent::Incompatible),
    ("peer because it was removed", LogEvent::RemovedPeer),
    ("since it was removed", LogEvent::RemovedPeer),
    ("is starting a new election", LogEvent::Campaign),
    (" elected leader ", LogEvent::Elected),
    (" changed leader from ", LogEvent::Elected),
    (" became leader at ", LogEvent::Elected),
    ("exceeded backend quota", LogEvent::Quota),
    ("database space exceeded", LogEvent::Quota),
    ("etcdserver: no space", LogEvent::Quota),
    ("found different hash values", LogEvent::HashMismatch),
    ("found hash mismatch", LogEvent::HashMismatch),
    ("Detected compaction hash mismatch", LogEvent::HashMismatch),
    ("mismatched hashes", LogEvent::HashMismatch),
    ("etcdserver: corrupt cluster", LogEvent::HashMismatch),
    ("alarm raised", LogEvent::Alarm),
    ("alarm NOSPACE", LogEvent::Alarm),
    ("alarm CORRUPT", LogEvent::Alarm),
    ("due to an alarm", LogEvent::Alarm),
    ("ALARM NOSPACE", LogEvent::Alarm),
    ("ALARM CORRUPT", LogEvent::Alarm),
    ("alarm:NOSPACE", LogEvent::Alarm),
    ("alarm:CORRUPT", LogEvent::Alarm),
    ("alarm disarmed", LogEvent::Disarmed),
    ("data-dir used by this member must be removed", LogEvent::Removed),
    ("failed to reach the peer", LogEvent::PeerInactive),
    ("failed to dial ", LogEvent::PeerInactive),
    ("apply entries took too long", LogEvent::Delay),
    ("db file is flocked by another", LogEvent::OpensDatabase),
    ("another etcd process is using", LogEvent::OpensDatabase),
    ("repaired WAL", LogEvent::WalRepaired),
    ("has been permanently removed", LogEvent::Removed),
    ("request cluster ID mismatch", LogEvent::ForeignRequest),
    ("rejected connection", LogEvent::Handshake),
    ("added member", LogEvent::PeerListed),
    ("updated member", LogEvent::PeerListed),
    ("removed member", LogEvent::PeerUnlisted),
    ("became active", LogEvent::PeerActive),
    ("became inactive", LogEvent::PeerInactive),
    ("prober detected unhealthy", LogEvent::PeerUnreachable),
    ("health check for peer", LogEvent::PeerUnreachable),
    ("request sent was ignored", LogEvent::PeerForeign),
    ("high clock drift", LogEvent::PeerClock),
    ("clock difference against", LogEvent::PeerClock),
    ("starting defragment", LogEvent::Defragments),
    ("starting to defragment", LogEvent::Defragments),
    ("finished defragment", LogEvent::Defragmented),
    ("sending buffer is full", LogEvent::QueueFull),
    ("slow fdatasync", LogEvent::SlowSync),
    ("sync duration of", LogEvent::SlowSync),
    ("send out heartbeat on time", LogEvent::LateHeartbeat),
    ("request took too long", LogEvent::SlowRequest),
    // This text precedes a request's keys, so matching it first keeps a key from matching another
    // phrase.
    ("request \"", LogEvent::SlowRequest),
    ("request stats", LogEvent::RequestStats),
];

/// etcd refuses `--force-new-cluster` with these words if the write-ahead log lacks entries that
/// the database has applied.
pub(super) const WAL_BEHIND: &str = "ahead of the last WAL entry";
const NO_SOCKET: &str = "socket: too many open files";

/// Phrases that name the failed step. They are used only if no phrase in the message gives the
/// reason.
const STEPS: &[(&str, LogEvent)] = &[
    ("failed to recover v3 backend from snapshot", LogEvent::DatabaseBehind),
    ("recovering backend from snapshot error", LogEvent::DatabaseBehind),
    ("cannot be repaired", LogEvent::WalCorrupt),
    ("read wal error", LogEvent::WalCorrupt),
    ("failed to repair WAL", LogEvent::WalCorrupt),
    ("cannot fetch cluster info from peer urls", LogEvent::JoinUnanswered),
    // etcd 3.4 leaves out the reason. A missing directory is no error there.
    ("error listing data dir", LogEvent::Denied),
    ("to match --initial-cluster", LogEvent::BadFlags),
    ("error setting up initial cluster", LogEvent::BadFlags),
];

/// More text that makes a line worth parsing: words in warnings and errors, with or without a
/// level; database transfers; and slow requests of etcd 3.4 whose quotes Docker has escaped.
const OTHER_MARKERS: [&str; 16] = [
    "database snapshot",
    "Failed with result",
    "fatal",
    "FATA",
    "panic",
    "error",
    "warn",
    "C | ",
    "E | ",
    "W | ",
    "failed",
    "cannot",
    "could not",
    "invalid",
    "timed out",
    ") to execute",
];

fn any_of(texts: impl Iterator<Item = &'static str>) -> Regex {
    constant_regex(&texts.map(regex::escape).collect::<Vec<_>>().join("|"))
}

fn phrases() -> impl Iterator<Item = &'static str> {
    PHRASES.iter().map(|(phrase, _)| *phrase)
}

/// Returns the byte offset of the first text in `lines` that may belong to an event. Only matching
/// lines are parsed.
pub(super) fn find_candidate(lines: &[u8]) -> Option<usize> {
    static MARKERS: LazyLock<Regex> = LazyLock::new(|| {
        let steps = STEPS.iter().map(|(phrase, _)| *phrase);
        any_of(phrases().chain(steps).chain(OTHER_MARKERS).chain(POD_MARKERS.into_iter().take(2)))
    });
    Some(MARKERS.find(lines)?.start())
}

impl LogEvent {
    /// Returns the event for the first known phrase in a message. `Fatal` is returned only if no
    /// other phrase follows.
    pub(super) fn of(message: &str) -> Option<Self> {
        static ALL: LazyLock<Regex> = LazyLock::new(|| any_of(phrases()));
        let found = ALL.find_iter(message.as_bytes());
        let mut events = found.filter_map(|found| {
            Some(PHRASES.iter().find(|row| row.0.as_bytes() == found.as_bytes())?.1)
        });
        let step = || Some(STEPS.iter().find(|it| message.contains(it.0))?.1);
        match events.next() {
            Some(Self::Fatal) => events.next().or_else(step).or(Some(Self::Fatal)),
            // The peer is not at fault if this member cannot open a socket.
            Some(Self::PeerInactive | Self::PeerUnreachable) if message.contains(NO_SOCKET) => {
                Some(Self::NoDescriptors)
            }
            event => event.or_else(step),
        }
    }

    /// Whether the event's phrases are specific enough to identify etcd in a line with no known
    /// format or program.
    pub(super) fn is_distinct(self) -> bool {
        use LogEvent::*;
        #[rustfmt::skip]
        const DISTINCT: &[LogEvent] = &[
            Waits, Usage, WrongFlags, UnknownFlag, JoinUnanswered, OldStore, Inconsistent, NewerData, WrongList, Bootstrapped,
            LogTooShort, WalNotFound, DatabaseBehind, BadFlags, Platform, Discovery, NotListed, Quota, Alarm, Removed,
            ForeignRequest, Handshake, PeerUnreachable, PeerForeign, PeerClock, SlowSync, LateHeartbeat, Delay, Campaign, Elected,
            QueueFull,
        ];
        DISTINCT.contains(&self)
    }

    /// Whether the event gives the reason for a fatal error. The same words in a warning prove
    /// nothing.
    pub(super) fn is_failure(self) -> bool {
        (Self::UnknownFlag..=Self::DatabaseCorrupt).contains(&self)
    }
}
