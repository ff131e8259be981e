//! Parses one log line, without the prefix that the log collector added.
//!
//! Fields are found by searching rather than by parsing the whole line, so the line may be
//! truncated and may have any prefix.

use std::borrow::Cow;
use std::sync::LazyLock;

use etcdtool_client::base::golang::duration;
use etcdtool_client::base::pattern::constant_regex;
use jiff::Timestamp;
use memchr::memmem;
use regex::Regex;
use serde::de::DeserializeOwned;

use super::prefix::{self, Precision};

/// The first line of a crash, which Go writes itself.
const CRASHES: [&str; 2] = ["panic: ", "fatal error: "];
/// Messages after which etcd exits, although it does not log them as fatal.
const LAST_WORDS: [&str; 3] =
    ["failed to start:", "failed to start etcd", "creating peer listener failed"];
/// The packages that show that a line is etcd's, whatever the name of the program.
#[rustfmt::skip]
const PACKAGES: &[&str] = &[
    "etcdmain", "embed", "etcdserver", "etcdhttp", "raft", "wal", "mvcc", "v3rpc", "txn", "membership", "netutil", "osutil",
    "pkg/netutil", "pkg/osutil",
];
/// The beginning of a line in JSON.
const JSON_START: &str = r#"{"level":"#;
/// Words that show that a k3s or RKE2 line is about etcd.
const OF_ETCD: [&str; 4] = ["etcd", "managed database", "wal: ", "walpb: "];
/// Text that identifies lines of etcd's client library, which logs in the same format as the
/// server.
const CLIENTS: [&str; 2] = [r#""logger":"etcd-client""#, "retry_interceptor.go"];
/// The processes in which etcd runs, as the kernel names them.
const PROCESSES: [&str; 3] = ["(etcd)", "(k3s)", "(k3s-server)"];
/// Paths and a line prefix that identify a pod's log.
pub(super) const POD_MARKERS: [&str; 3] =
    ["/etc/kubernetes/pki/etcd", "/bitnami/etcd", " stderr F "];

/// `DATE TIME W | package: text`, up to etcd 3.4.
static TEXT: LazyLock<Regex> =
    LazyLock::new(|| constant_regex(r"(?:^| )([CEWNID]) \| (?:([a-z0-9/]+): )?"));
/// `--log-format console`: the time, the level, the logger and the caller.
static CONSOLE: LazyLock<Regex> = LazyLock::new(|| {
    let level = "debug|info|warn|error|panic|fatal";
    constant_regex(&format!(
        r"([!-~]+)[\t ]+({level})[\t ]+(?:[a-z-]+[\t ]+)?([!-~]+\.go):[0-9]+[\t ]+"
    ))
});
/// `DATE TIME etcdmain: text`, before etcd had levels.
static NO_LEVEL: LazyLock<Regex> =
    LazyLock::new(|| constant_regex(r"^([0-9/]{10} [0-9:]{8} )?etcd(?:main)?: "));
/// The log formats of Kubernetes, containerd, k3s and RKE2.
static OTHER_FORMS: LazyLock<Regex> = LazyLock::new(|| {
    constant_regex(
        r"[IWEF][0-9]{4} [0-9:]{8}\.|level=([a-z]+) msg=|(FATA|ERRO|WARN|INFO)\[|^Error: ",
    )
});

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Level {
    /// The process ends after this line.
    Fatal,
    Error,
    Warning,
    Other,
    /// Go's own lines, and those that etcd 3.4 sends to the journal.
    #[default]
    Unknown,
}

/// The evidence that a line comes from etcd.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Origin {
    /// It names a package of etcd.
    Package,
    /// The line has one of etcd's log formats.
    Form,
    /// The collector names etcd as the program.
    Name,
    /// The line is a systemd report about any service, or a kernel report about etcd.
    System,
    /// Only the message text can show whether the line comes from etcd.
    #[default]
    Words,
}

#[derive(Debug, Default)]
pub(super) struct Entry<'a> {
    /// `msg` and `error` of JSON, or the text.
    pub message: String,
    pub level: Level,
    /// Unix time. etcd 3.4 writes local time without the zone, which is taken as UTC.
    pub time: Option<i64>,
    pub precision: Precision,
    /// The time in the prefix of the collector.
    pub collected: Option<(i64, Precision)>,
    pub origin: Origin,
    /// The program that the collector names.
    pub program: Option<String>,
    /// Whether the line has a journal prefix, which means that the program is a service on the
    /// host.
    pub is_of_service: bool,
    /// Whether a pager has truncated the message or the reason of a fatal error.
    pub is_cut: bool,
    /// Whether it has a path or a prefix of Kubernetes.
    pub is_of_pod: bool,
    /// The fields of the line, if it has any.
    json: Cow<'a, str>,
}

impl<'a> Entry<'a> {
    /// Parses a line. Returns `None` if it has another program's format.
    pub(super) fn parse(line: &'a [u8]) -> Option<Self> {
        let mut line = match str::from_utf8(line) {
            Ok(line) => Cow::Borrowed(line),
            Err(_) => String::from_utf8_lossy(line),
        };
        // Restore straight quotes, because forums turn them into curly ones.
        if line.contains('“') {
            line = Cow::Owned(line.replace(['“', '”'], "\""));
        }

        let mut named = None;
        // Docker and `journalctl -o json` store the line in a field.
        if let Some(inner) = string(&line, "{\"log\":").or_else(|| string(&line, "\"MESSAGE\":")) {
            named = string(&line, "\"SYSLOG_IDENTIFIER\":");
            line = Cow::Owned(inner);
        }
        // k0s quotes the line in one of its own.
        let is_of_k0s = line
            .rsplit_once("\" component=etcd")
            .is_some_and(|(_, rest)| !rest.starts_with(|c: char| c.is_ascii_graphic()));
        if is_of_k0s && let Some(inner) = string(&line, " msg=") {
            named = Some("etcd".to_owned());
            line = Cow::Owned(inner);
        }

        if has_any(&line, &CLIENTS) && !has_any(&line, &["\"request", " request \""]) {
            return None;
        }

        let (program, prefix, rest) = prefix::split(&line).unwrap_or(("", "", &line));
        let program = named.or_else(|| (!program.is_empty()).then(|| program.to_owned()));
        let is_of_pod = has_any(&line, &POD_MARKERS);
        let mut entry = match string(rest, "\"msg\":") {
            Some(message) => Self::of_json(line.clone(), message)?,
            None => Self::of_cut(rest, program.as_deref())
                .or_else(|| Self::of_text(rest))
                .or_else(|| Self::of_console(rest))
                .or_else(|| Self::of_plain(rest.trim(), program.as_deref()))?,
        };

        if !prefix.is_empty() {
            entry.collected = prefix::time_of(prefix);
        }
        if LAST_WORDS.iter().any(|it| entry.message.starts_with(it)) {
            entry.level = Level::Fatal;
        }

        let is_paged = rest.trim_end().ends_with('>') && rest.contains(JSON_START);
        Some(Self {
            program,
            is_of_service: prefix.trim_end().ends_with("]:"),
            is_cut: entry.is_cut || (is_paged && entry.level == Level::Fatal),
            is_of_pod,
            ..entry
        })
    }

    fn of_json(json: Cow<'a, str>, message: String) -> Option<Self> {
        let caller = string(&json, "\"caller\":")?;
        let level = string(&json, "\"level\":").unwrap_or_default();
        // Before it has read its flags, etcd logs the time as a number.
        let time = match string(&json, "\"ts\":") {
            Some(time) => exact_time(&time),
            None => after(&json, "\"ts\":").and_then(value).and_then(unix_time),
        };
        Some(Self::with_fields(json, message, &level, &caller, time))
    }

    /// Parses a JSON line that is truncated before its message. journalctl's pager marks the cut
    /// with `>`.
    fn of_cut(line: &str, program: Option<&str>) -> Option<Self> {
        let line = line.get(line.find(JSON_START)?..)?.trim_end();
        let level = Level::of(&string(line, JSON_START)?);
        let is_cut = line.ends_with('>') || (level == Level::Fatal && !line.ends_with('}'));
        is_cut.then(|| Self {
            message: line.to_owned(),
            level,
            is_cut,
            origin: if program.is_some() { Origin::Name } else { Origin::Form },
            ..Self::default()
        })
    }

    fn of_console(line: &str) -> Option<Self> {
        let found = CONSOLE.captures(line)?;
        let (_, [time, level, caller]) = found.extract();
        let rest = line.get(found.get(0)?.end()..)?;
        let (message, json) = rest.split_at_checked(rest.find("{\"").unwrap_or(rest.len()))?;
        // Do not trim spaces, because the phrase `Running: ` ends with one.
        let message = message.trim_end_matches(['\t', '\r', '\n']).to_owned();
        let json = Cow::Owned(json.to_owned());
        let time = exact_time(time);
        Some(Self::with_fields(json, message, level, caller, time))
    }

    fn with_fields(
        json: Cow<'a, str>,
        mut message: String,
        level: &str,
        caller: &str,
        time: Option<i64>,
    ) -> Self {
        if let Some(error) = string(&json, "\"error\":") {
            message = format!("{}: {error}", message.trim_end());
        }
        Self {
            message,
            level: Level::of(level),
            time,
            precision: Precision::Exact,
            origin: Origin::of(caller),
            json,
            ..Self::default()
        }
    }

    fn of_text(line: &str) -> Option<Self> {
        let found = TEXT.captures(line)?;
        let all = found.get(0)?;
        Some(Self {
            message: line.get(all.end()..)?.trim_end().to_owned(),
            level: Level::of(found.get(1)?.as_str()),
            time: prefix::local_time(line.get(..all.start())?),
            precision: Precision::NoZone,
            origin: Origin::of(found.get(2).map_or("", |it| it.as_str())),
            ..Self::default()
        })
    }

    /// Parses a line that has none of etcd's formats. Under systemd, etcd 3.4 omits the time, the
    /// level and the package.
    fn of_plain(line: &str, program: Option<&str>) -> Option<Self> {
        if let Some(found) = OTHER_FORMS.captures(line) {
            let level = found.iter().skip(1).flatten().next()?.as_str();
            return Self::of_host(line.get(found.get(0)?.end()..)?, level);
        }
        let package = NO_LEVEL.captures(line);
        let origin = match program {
            _ if package.as_ref().is_some_and(|it| it.get(1).is_some()) => Origin::Package,
            None if package.is_some() => Origin::Name,
            Some("systemd" | "kernel") if unit_of(line).is_some() || has_any(line, &PROCESSES) => {
                Origin::System
            }
            Some(name) if name.contains("etcd") && !has_any(name, &["etcdctl", "etcdutl"]) => {
                Origin::Name
            }
            _ => Origin::Words,
        };
        let crash = CRASHES.iter().find_map(|it| line.get(line.find(it)?..));
        let is_fatal = crash.is_some() && origin == Origin::Name && !line.contains("http: panic");
        Some(Self {
            message: crash.unwrap_or(line).to_owned(),
            level: if is_fatal { Level::Fatal } else { Level::Unknown },
            origin,
            ..Self::default()
        })
    }

    /// A line of k3s or RKE2 about the etcd that runs in it.
    fn of_host(rest: &str, level: &str) -> Option<Self> {
        let message = value(rest).unwrap_or_else(|| rest.to_owned());
        // Ignore lost leader elections, because losing a lock in etcd is only a symptom of a slow
        // cluster.
        if !has_any(&message, &OF_ETCD) || message.contains("leaderelection") {
            return None;
        }
        let (level, origin) = match Level::of(level) {
            Level::Fatal => (Level::Fatal, Origin::Form),
            _ => (Level::Other, Origin::Words),
        };
        Some(Self { message, level, origin, ..Self::default() })
    }

    /// Whether it is the first line of a crash.
    pub(super) fn is_crash(&self) -> bool {
        is_crash(&self.message)
    }

    /// Whether the message or any field has this word.
    pub(super) fn mentions(&self, word: &str) -> bool {
        self.message.contains(word) || self.json.contains(word)
    }

    /// The field of a JSON line with this name.
    pub(super) fn field<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        self.field_ending(&format!("\"{name}"))
    }

    /// Returns the first field whose name ends with `end`. etcd uses many different names for a
    /// peer's ID.
    pub(super) fn field_ending<T: DeserializeOwned>(&self, end: &str) -> Option<T> {
        value(after(&self.json, &format!("{end}\":"))?)
    }

    /// The part of the message between two texts, or up to its end.
    pub(super) fn between(&self, start: &str, end: &str) -> Option<&str> {
        after(&self.message, start)?.split(end).next()
    }

    /// Returns the words in the message that look like member or cluster IDs.
    pub(super) fn ids(&self) -> impl Iterator<Item = String> {
        self.message
            .split(|c: char| !c.is_ascii_alphanumeric())
            .filter(|word| word.len() >= 10 && u64::from_str_radix(word, 16).is_ok())
            .map(str::to_owned)
    }

    /// The ID of the other member that the line is about.
    pub(super) fn peer(&self) -> Option<String> {
        self.field_ending("peer-id")
            .or_else(|| self.field("remote-member-id"))
            .or_else(|| self.ids().next())
    }
}

impl Level {
    fn of(name: &str) -> Self {
        match name {
            "fatal" | "panic" | "C" | "FATA" => Self::Fatal,
            "error" | "E" => Self::Error,
            "warn" | "W" => Self::Warning,
            "" => Self::Unknown,
            _ => Self::Other,
        }
    }
}

impl Origin {
    fn of(package: &str) -> Self {
        if PACKAGES.iter().any(|it| package.starts_with(it)) { Self::Package } else { Self::Form }
    }
}

/// The name in systemd's `NAME.service: …`.
pub(super) fn unit_of(message: &str) -> Option<&str> {
    message.split([' ', ':']).next()?.strip_suffix(".service")
}

pub(super) fn is_crash(message: &str) -> bool {
    CRASHES.iter().any(|it| message.starts_with(it))
}

pub(super) fn has_any(text: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| text.contains(part))
}

/// A duration in a field, or between two texts; 0 if there is none.
pub(super) fn seconds(entry: &Entry<'_>, field: &str, (start, end): (&str, &str)) -> f64 {
    let value: Option<String> = entry.field(field);
    let text = value.as_deref().or_else(|| entry.between(start, end));
    let nanoseconds = text.and_then(|text| duration::parse(text.trim_end_matches(')')).ok());
    nanoseconds.unwrap_or(0) as f64 / 1e9
}

fn exact_time(text: &str) -> Option<i64> {
    let time = text.parse::<Timestamp>().ok().map(Timestamp::as_second);
    time.or_else(|| unix_time(text.parse().ok()?))
}

fn unix_time(seconds: f64) -> Option<i64> {
    Some(Timestamp::from_second(seconds as i64).ok()?.as_second())
}

fn after<'t>(text: &'t str, start: &str) -> Option<&'t str> {
    text.get(memmem::find(text.as_bytes(), start.as_bytes())? + start.len()..)
}

/// Returns the string value after `key`, which includes its quotes and colon. The key cannot match
/// inside a string, because quotes are escaped there.
fn string(json: &str, key: &str) -> Option<String> {
    let rest = after(json, key)?;
    let cut_off = || value(&format!("{}\"", rest.trim_end().trim_end_matches('\\')));
    value(rest).or_else(cut_off)
}

/// The JSON value at the beginning of the text.
fn value<T: DeserializeOwned>(text: &str) -> Option<T> {
    T::deserialize(&mut serde_json::Deserializer::from_str(text)).ok()
}
