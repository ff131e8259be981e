//! The messages of etcd that matter for a diagnosis, in the words of etcd 3.2 to 3.7.

use std::sync::LazyLock;

use regex::bytes::Regex;

use super::entry::POD_MARKS;

/// The meaning of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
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
    /// A warning of each start, which also shows with `--log-level warn`.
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
    /// No member of the cluster has answered a new one.
    JoinUnanswered,
    OldStore,
    /// The database differs from those of the peers.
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

    // etcd ends after these at any level.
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
    /// The line names the kind of the alarm.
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
}

const PHRASES: &[(&str, Sign)] = &[
    ("Running: ", Sign::Start),
    ("etcd Version: ", Sign::Start),
    // The first line of an etcd that is embedded, as in k3s.
    ("configuring peer listeners", Sign::Start),
    ("starting an etcd server", Sign::Flags),
    ("closing etcd server", Sign::Flags),
    ("name = ", Sign::Flags),
    ("data dir = ", Sign::Flags),
    ("dedicated WAL dir = ", Sign::Flags),
    ("initial advertise peer URLs = ", Sign::Flags),
    ("starting local member", Sign::Identity),
    ("starting member ", Sign::Identity),
    ("forcing restart", Sign::Identity),
    ("force new cluster", Sign::Forced),
    ("setting up initial cluster version", Sign::Founded),
    ("setting up the initial cluster version", Sign::Founded),
    ("simple token is not crypto", Sign::StartWarning),
    ("ready to serve client requests", Sign::Ready),
    ("serving client traffic", Sign::Ready),
    ("signal; shutting down", Sign::Stop),
    ("signal, shutting down", Sign::Stop),
    ("failed to publish local member", Sign::Waits),
    ("publish error", Sign::Waits),
    ("etcd [flags]", Sign::Usage),
    ("panic: ", Sign::Fatal),
    ("fatal error: ", Sign::Fatal),
    ("failed to verify flags", Sign::WrongFlags),
    ("error verifying flags", Sign::WrongFlags),
    ("flag provided but not defined", Sign::UnknownFlag),
    ("address already in use", Sign::PortInUse),
    (": permission denied", Sign::Denied),
    ("no space left on device", Sign::NoSpace),
    (".0\" is not supported", Sign::NewerData),
    ("invalid downgrade", Sign::NewerData),
    ("cluster cannot be downgraded", Sign::NewerData),
    ("error validating peerURLs", Sign::WrongList),
    ("has already been bootstrapped", Sign::Bootstrapped),
    ("is out of range [lastIndex", Sign::LogTooShort),
    ("crc mismatch", Sign::WalCorrupt),
    ("wal: max entry size", Sign::WalCorrupt),
    ("wal: file not found", Sign::WalNotFound),
    ("find database snapshot file", Sign::DatabaseBehind),
    ("Page expected to be", Sign::DatabaseCorrupt),
    ("freepages: failed", Sign::DatabaseCorrupt),
    ("invalid database", Sign::DatabaseCorrupt),
    // etcd maps only its database into memory. A damaged page can lead beyond the end of that file.
    ("[signal SIGBUS", Sign::DatabaseCorrupt),
    ("invalid page type", Sign::DatabaseCorrupt),
    ("already freed", Sign::DatabaseCorrupt),
    ("above high water mark", Sign::DatabaseCorrupt),
    ("invalid freelist page", Sign::DatabaseCorrupt),
    ("invalid meta pages", Sign::DatabaseCorrupt),
    ("invalid page allocation", Sign::DatabaseCorrupt),
    ("cannot free page 0 or 1", Sign::DatabaseCorrupt),
    ("misplaced bucket header", Sign::DatabaseCorrupt),
    ("unexpected bucket header flag", Sign::DatabaseCorrupt),
    ("unexpected type/flags", Sign::DatabaseCorrupt),
    ("inline bucket non-zero page", Sign::DatabaseCorrupt),
    ("put: zero-length", Sign::DatabaseCorrupt),
    (": checksum error", Sign::DatabaseCorrupt),
    ("file size too small", Sign::DatabaseCorrupt),
    ("unmarshal mvccpb.KeyValue", Sign::DatabaseCorrupt),
    ("cannot unmarshal event", Sign::DatabaseCorrupt),
    ("unexpected smaller revision", Sign::DatabaseCorrupt),
    ("failed to unmarshal lease", Sign::DatabaseCorrupt),
    ("found data inconsistency", Sign::Inconsistent),
    ("does not match with snapshot", Sign::DatabaseBehind),
    ("of the backend is missing", Sign::DatabaseBehind),
    ("snapshot file doesn't exist", Sign::DatabaseBehind),
    ("wal: slice bounds out of range", Sign::WalCorrupt),
    ("wal: snapshot mismatch", Sign::WalCorrupt),
    ("wal: conflicting metadata", Sign::WalCorrupt),
    ("do not increase continuously", Sign::WalCorrupt),
    ("unexpected block type", Sign::WalCorrupt),
    (" state.commit ", Sign::WalCorrupt),
    ("wal: snapshot not found", Sign::WalNotFound),
    (": Permission denied", Sign::Denied),
    (": operation not permitted", Sign::Denied),
    ("without desired file permission", Sign::Denied),
    ("disk quota exceeded", Sign::NoSpace),
    (": no such file or directory", Sign::FileMissing),
    ("cannot find the path specified", Sign::FileMissing),
    ("cannot find the file specified", Sign::FileMissing),
    ("does not match public key", Sign::KeyPairUnusable),
    ("failed to find any PEM data", Sign::KeyPairUnusable),
    ("tls: failed to parse", Sign::KeyPairUnusable),
    ("tls: failed to find", Sign::KeyPairUnusable),
    ("tls: found a certificate rather", Sign::KeyPairUnusable),
    ("bind: cannot assign requested", Sign::AddressMissing),
    ("bind: can't assign requested", Sign::AddressMissing),
    ("address is not valid in its context", Sign::AddressMissing),
    ("Only one usage of each socket address", Sign::PortInUse),
    ("input/output error", Sign::DiskError),
    ("read-only file system", Sign::DiskError),
    ("structure needs cleaning", Sign::DiskError),
    (": no locks", Sign::DiskError),
    ("out of memory", Sign::NoMemory),
    ("Out of memory", Sign::NoMemory),
    ("cannot allocate memory", Sign::NoMemory),
    ("'oom-kill'", Sign::NoMemory),
    ("by the OOM killer", Sign::NoMemory),
    ("file already locked", Sign::Locked),
    ("disallowed custom content in v2store", Sign::OldStore),
    ("illegal v2store content", Sign::OldStore),
    ("disallowed v2 WAL", Sign::OldStore),
    ("couldn't find local name", Sign::BadFlags),
    ("--initial-cluster must include", Sign::BadFlags),
    ("but missing from --initial-", Sign::BadFlags),
    ("has duplicate url", Sign::BadFlags),
    ("is shadowed by corresponding", Sign::BadFlags),
    ("is required when --listen", Sign::BadFlags),
    ("expected IP in URL for binding", Sign::BadFlags),
    ("must be provided for", Sign::BadFlags),
    ("KeyFile and CertFile must both", Sign::BadFlags),
    ("cannot listen on TLS for", Sign::BadFlags),
    ("multiple discovery or bootstrap flags", Sign::BadFlags),
    ("is not a valid flag", Sign::BadFlags),
    ("\" for flag -", Sign::BadFlags),
    ("URL scheme must be", Sign::BadFlags),
    ("URL address does not have the form", Sign::BadFlags),
    ("URL must not contain a path", Sign::BadFlags),
    ("resolved urls: ", Sign::BadFlags),
    ("etcd on unsupported platform without", Sign::Platform),
    ("Refusing to run etcd on unsupported", Sign::Platform),
    ("etcd: exec format error", Sign::Platform),
    ("registered with discovery service", Sign::Discovery),
    ("discovery token was already used", Sign::Discovery),
    ("But etcd could not find valid cluster", Sign::Discovery),
    ("member with duplicated name has", Sign::Discovery),
    ("cannot find local etcd member", Sign::Discovery),
    ("cluster status check: ", Sign::Discovery),
    ("status=200/CHDIR", Sign::NotLaunched),
    ("status=203/EXEC", Sign::NotLaunched),
    ("status=216/GROUP", Sign::NotLaunched),
    ("status=217/USER", Sign::NotLaunched),
    ("code=exited, status=1/", Sign::Exited),
    ("code=exited, status=2/", Sign::Exited),
    ("code=killed, status=9/", Sign::Killed),
    // `docker run` reports the kill of its container so.
    ("code=exited, status=137/", Sign::Killed),
    ("not a member of the etcd cluster", Sign::NotListed),
    ("failed to resolve URL Host", Sign::Unresolved),
    ("failed resolving host", Sign::Unresolved),
    ("could not resolve host", Sign::Unresolved),
    (": no such host", Sign::Unresolved),
    (": server misbehaving", Sign::Unresolved),
    ("Temporary failure in name resolution", Sign::Unresolved),
    // The start script of Bitnami's image.
    ("domain does not have an IP per", Sign::Unresolved),
    ("not adding self to cluster", Sign::JoinUnanswered),
    ("==> Cluster not responding", Sign::JoinUnanswered),
    ("too many open files", Sign::NoDescriptors),
    ("limit of etcd process is too low", Sign::NoDescriptors),
    ("80% of file descriptors", Sign::NoDescriptors),
    ("80% of the file descriptor limit", Sign::NoDescriptors),
    (
        "incompatible with current running cluster",
        Sign::Incompatible,
    ),
    ("failed version compatibility check", Sign::Incompatible),
    ("request version incompatibility", Sign::Incompatible),
    (
        "request sent was ignored by remote peer due to server version",
        Sign::Incompatible,
    ),
    ("peer because it was removed", Sign::RemovedPeer),
    ("since it was removed", Sign::RemovedPeer),
    ("is starting a new election", Sign::Campaign),
    (" elected leader ", Sign::Elected),
    (" changed leader from ", Sign::Elected),
    (" became leader at ", Sign::Elected),
    ("exceeded backend quota", Sign::Quota),
    ("database space exceeded", Sign::Quota),
    ("etcdserver: no space", Sign::Quota),
    ("found different hash values", Sign::HashMismatch),
    ("found hash mismatch", Sign::HashMismatch),
    ("Detected compaction hash mismatch", Sign::HashMismatch),
    ("mismatched hashes", Sign::HashMismatch),
    ("etcdserver: corrupt cluster", Sign::HashMismatch),
    ("alarm raised", Sign::Alarm),
    ("alarm NOSPACE", Sign::Alarm),
    ("alarm CORRUPT", Sign::Alarm),
    ("due to an alarm", Sign::Alarm),
    ("ALARM NOSPACE", Sign::Alarm),
    ("ALARM CORRUPT", Sign::Alarm),
    ("alarm:NOSPACE", Sign::Alarm),
    ("alarm:CORRUPT", Sign::Alarm),
    ("alarm disarmed", Sign::Disarmed),
    (
        "data-dir used by this member must be removed",
        Sign::Removed,
    ),
    ("failed to reach the peer", Sign::PeerInactive),
    ("failed to dial ", Sign::PeerInactive),
    ("apply entries took too long", Sign::Delay),
    ("db file is flocked by another", Sign::OpensDatabase),
    ("another etcd process is using", Sign::OpensDatabase),
    ("repaired WAL", Sign::WalRepaired),
    ("has been permanently removed", Sign::Removed),
    ("request cluster ID mismatch", Sign::ForeignRequest),
    ("rejected connection", Sign::Handshake),
    ("added member", Sign::PeerListed),
    ("updated member", Sign::PeerListed),
    ("removed member", Sign::PeerUnlisted),
    ("became active", Sign::PeerActive),
    ("became inactive", Sign::PeerInactive),
    ("prober detected unhealthy", Sign::PeerUnreachable),
    ("health check for peer", Sign::PeerUnreachable),
    ("request sent was ignored", Sign::PeerForeign),
    ("high clock drift", Sign::PeerClock),
    ("clock difference against", Sign::PeerClock),
    ("starting defragment", Sign::Defragments),
    ("starting to defragment", Sign::Defragments),
    ("finished defragment", Sign::Defragmented),
    ("sending buffer is full", Sign::QueueFull),
    ("slow fdatasync", Sign::SlowSync),
    ("sync duration of", Sign::SlowSync),
    ("send out heartbeat on time", Sign::LateHeartbeat),
    ("request took too long", Sign::SlowRequest),
    // This precedes the keys of a request, which can contain any other phrase.
    ("request \"", Sign::SlowRequest),
    ("request stats", Sign::RequestStats),
];

const NO_SOCKET: &str = "socket: too many open files";

/// The step that has failed. It counts only if the message has no phrase with the reason.
const STEPS: &[(&str, Sign)] = &[
    (
        "failed to recover v3 backend from snapshot",
        Sign::DatabaseBehind,
    ),
    (
        "recovering backend from snapshot error",
        Sign::DatabaseBehind,
    ),
    ("cannot be repaired", Sign::WalCorrupt),
    ("read wal error", Sign::WalCorrupt),
    ("failed to repair WAL", Sign::WalCorrupt),
    (
        "cannot fetch cluster info from peer urls",
        Sign::JoinUnanswered,
    ),
    // etcd 3.4 leaves out the reason. A missing directory is no error there.
    ("error listing data dir", Sign::Denied),
    ("to match --initial-cluster", Sign::BadFlags),
    ("error setting up initial cluster", Sign::BadFlags),
];

/// What any warning, error or fatal line has, also without a level. Also a transfer of the database, and a slow request of
/// etcd 3.4 whose quotes Docker has escaped.
const OTHER_MARKS: [&str; 16] = [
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

fn any_of<'a>(texts: impl Iterator<Item = &'a str>) -> Option<Regex> {
    Regex::new(&Vec::from_iter(texts.map(regex::escape)).join("|")).ok()
}

fn phrases() -> impl Iterator<Item = &'static str> {
    PHRASES.iter().map(|(phrase, _)| *phrase)
}

/// The position in many lines at which the first one may have a sign. Only such lines are parsed.
pub(super) fn find_candidate(lines: &[u8]) -> Option<usize> {
    static MARKS: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let steps = STEPS.iter().map(|(phrase, _)| *phrase);
        any_of(
            phrases()
                .chain(steps)
                .chain(OTHER_MARKS)
                .chain(POD_MARKS.into_iter().take(2)),
        )
    });
    Some(MARKS.as_ref()?.find(lines)?.start())
}

impl Sign {
    /// The sign of the first phrase in a message. `Fatal` is taken only if no phrase follows it.
    pub(super) fn of(message: &str) -> Option<Self> {
        static ALL: LazyLock<Option<Regex>> = LazyLock::new(|| any_of(phrases()));
        let found = ALL.as_ref()?.find_iter(message.as_bytes());
        let mut signs = found.filter_map(|found| {
            let mut rows = PHRASES.iter();
            Some(rows.find(|row| row.0.as_bytes() == found.as_bytes())?.1)
        });
        let step = || Some(STEPS.iter().find(|it| message.contains(it.0))?.1);
        match signs.next() {
            Some(Self::Fatal) => signs.next().or_else(step).or(Some(Self::Fatal)),
            // The peer is not at fault if this member cannot open a socket.
            Some(Self::PeerInactive | Self::PeerUnreachable) if message.contains(NO_SOCKET) => {
                Some(Self::NoDescriptors)
            }
            sign => sign.or_else(step),
        }
    }

    /// Whether its phrases identify etcd in a line without a form or a program.
    pub(super) fn is_distinct(self) -> bool {
        use Sign::*;
        #[rustfmt::skip]
        const DISTINCT: &[Sign] = &[
            Waits, Usage, WrongFlags, UnknownFlag, JoinUnanswered, OldStore, Inconsistent, NewerData, WrongList, Bootstrapped,
            LogTooShort, WalNotFound, DatabaseBehind, BadFlags, Platform, Discovery, NotListed, Quota, Alarm, Removed,
            ForeignRequest, Handshake, PeerUnreachable, PeerForeign, PeerClock, SlowSync, LateHeartbeat, Delay, Campaign, Elected,
            QueueFull,
        ];
        DISTINCT.contains(&self)
    }

    /// Whether it names the reason of a fatal error. Warnings have the same words, and show nothing.
    pub(super) fn is_failure(self) -> bool {
        (Self::UnknownFlag..=Self::DatabaseCorrupt).contains(&self)
    }
}
