//! The messages of etcd that matter for a diagnosis, in the words of etcd 3.4 to 3.7.

use std::sync::LazyLock;

use regex::bytes::Regex;

/// The meaning of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
    Start,
    /// The line has flags of the member.
    Flags,
    /// The line has the IDs of the member and its cluster.
    Identity,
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
    ("ready to serve client requests", Sign::Ready),
    ("signal; shutting down", Sign::Stop),
    ("signal, shutting down", Sign::Stop),
    ("failed to publish local member", Sign::Waits),
    ("publish error", Sign::Waits),
    ("etcd [flags]", Sign::Usage),
    ("panic: ", Sign::Fatal),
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
    ("slow fdatasync", Sign::SlowSync),
    ("sync duration of", Sign::SlowSync),
    ("send out heartbeat on time", Sign::LateHeartbeat),
    ("request took too long", Sign::SlowRequest),
    // This precedes the keys of a request, which can contain any other phrase.
    ("request \"", Sign::SlowRequest),
    ("request stats", Sign::RequestStats),
];

/// What any fatal line has, and a slow request of etcd 3.4 whose quotes Docker has escaped.
const OTHER_MARKS: [&str; 4] = ["fatal", "panic", " C | ", ") to execute"];

fn any_of<'a>(texts: impl Iterator<Item = &'a str>) -> Option<Regex> {
    Regex::new(&Vec::from_iter(texts.map(regex::escape)).join("|")).ok()
}

fn phrases() -> impl Iterator<Item = &'static str> {
    PHRASES.iter().map(|(phrase, _)| *phrase)
}

/// The position in many lines at which the first one may have a sign. Only such lines are parsed.
pub(super) fn find_candidate(lines: &[u8]) -> Option<usize> {
    static MARKS: LazyLock<Option<Regex>> = LazyLock::new(|| any_of(phrases().chain(OTHER_MARKS)));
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
        match signs.next()? {
            Self::Fatal => signs.next().or(Some(Self::Fatal)),
            sign => Some(sign),
        }
    }

    /// Whether it names the reason of a fatal error. Warnings have the same words, and show nothing.
    pub(super) fn is_failure(self) -> bool {
        (Self::UnknownFlag..=Self::DatabaseCorrupt).contains(&self)
    }
}
