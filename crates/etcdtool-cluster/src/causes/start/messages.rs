//! Causes that a single etcd log message identifies. No remedy here changes data.

use etcdtool_client::base::{Suggestion, message};

use super::case::Case;
use crate::causes::{Cause, RemedyAction};
use crate::logs::LogEvent;

/// The log event, cause ID, summary and remedy. `{}` stands for the member. [`remedy`] appends a
/// command to some remedies.
pub(super) type Row = (LogEvent, &'static str, &'static str, &'static str);

const UNRESOLVED: Row = (
    LogEvent::Unresolved,
    "name-not-resolved",
    "{} cannot resolve a host name in DNS",
    "correct the name or its DNS record; a Kubernetes headless service needs publishNotReadyAddresses",
);
pub(super) const NO_DESCRIPTORS: Row = (
    LogEvent::NoDescriptors,
    "too-many-files",
    "{} has too many open files or connections",
    "raise its open file limit (LimitNOFILE), and find the client with the most connections",
);
pub(super) const INCOMPATIBLE: Row = (
    LogEvent::Incompatible,
    "version-mismatch",
    "{}'s etcd version is incompatible with another member's",
    "run the cluster's minor version, or the next one; see",
);

const INCONSISTENT: Row = (
    LogEvent::Inconsistent,
    "data-inconsistent",
    "{}'s keys differ from a peer's: one of the databases is damaged, and the log does not show which",
    "keep the files of all members, and compare the others with",
);

const NOT_YAML: Row = (
    LogEvent::BadFlags,
    "wrong-flags",
    "{}'s --config-file is not in the format that etcd expects",
    "write it as YAML, with lines such as 'name: m1'; a file of ETCD_ variables belongs in EnvironmentFile= instead",
);
/// etcd's errors for a config file that is not YAML. They do not name a setting.
const NOT_YAML_ERRORS: [&str; 2] = ["into Go value of type embed.", "converting YAML to JSON"];

/// Reasons for etcd to exit that are unrelated to its data.
#[rustfmt::skip]
const FAILURES: &[Row] = &[
    (LogEvent::NotLaunched, "unit-failed", "systemd cannot launch etcd for {}",
        "fix its unit file: EXEC means a missing or unusable program in ExecStart, CHDIR a missing WorkingDirectory, USER or GROUP an unknown account"),
    (LogEvent::AddressMissing, "listen-address-missing", "{} is configured to listen on an address that its host does not have",
        "correct --listen-peer-urls and --listen-client-urls, or assign that address to the host again"),
    (LogEvent::FileMissing, "file-missing", "a file or directory that {} needs is missing",
        "put it at the path shown in the message, or correct the flag or the mount"),
    (LogEvent::KeyPairUnusable, "key-pair-unusable", "a certificate or key file of {} is unusable",
        "check that each --cert-file and its --key-file are a matching pair in PEM format, including the peer files"),
    (LogEvent::BadFlags, "wrong-flags", "{}'s flags are invalid or conflict with each other",
        "correct the setting mentioned in the message; it may be in the flags, the ETCD_ variables or the configuration file"),
    (LogEvent::Platform, "unsupported-platform", "{}'s etcd does not support this processor",
        "use a newer etcd, or set ETCD_UNSUPPORTED_ARCH as shown in the message"),
    (LogEvent::Discovery, "discovery-failed", "cluster discovery failed for {}",
        "check --data-dir if it has run before; otherwise check --name, and the discovery token or the SRV records"),
    (LogEvent::DiskError, "disk-error", "{}'s file system is failing or read-only",
        "keep its files; check the mount, and the kernel log for messages about the disk"),
    (LogEvent::NoMemory, "out-of-memory", "{} has run out of memory",
        "raise its memory limit, or free memory on its host, and start etcd again"),
    (LogEvent::Locked, "data-in-use", "another process has locked {}'s files",
        "check --data-dir and --wal-dir; if the other process is a working member, leave it running"),
    (LogEvent::OldStore, "v2-data", "{} has v2 API keys or logged v2 writes, which its etcd version rejects",
        "start the previous etcd version again, and migrate the v2 API keys and clients before you upgrade"),
];

/// Reasons for an unsuccessful start that are checked late, after most other rules.
#[rustfmt::skip]
const BLOCKERS: &[Row] = &[
    (LogEvent::NotListed, "peer-url-changed", "the address or name of {} in the member list no longer matches its host",
        "restore the host's previous address and name, or see"),
    (LogEvent::Killed, "killed", "{} was killed with SIGKILL",
        "check the kernel log for the OOM killer, and start etcd again"),
];

const JOIN: Row = (
    LogEvent::JoinUnanswered,
    "join-unanswered",
    "{} cannot join: it cannot reach any other member in its --initial-cluster",
    "start the other members, open their peer ports, or correct their URLs; a member can only join a running cluster",
);

pub(super) fn cause(case: &Case<'_>, &(event, id, summary, text): &Row) -> Option<Cause> {
    let cause = case.cause(id, summary.replace("{}", case.who()), [case.line(event)])?;
    Some(cause.now(remedy(event, text)))
}

/// Builds a row's remedy. For some events, appends the command that completes the sentence.
pub(super) fn remedy(event: LogEvent, text: &str) -> RemedyAction {
    let command = match event {
        LogEvent::Incompatible => Suggestion::local("help upgrades"),
        LogEvent::Inconsistent => Suggestion::on_cluster("endpoint hashkv --compare --cluster"),
        LogEvent::NotListed => Suggestion::on_cluster("member update"),
        LogEvent::Quota => Suggestion::on_cluster("space reclaim --dry-run"),
        _ => return RemedyAction::advice(text),
    };
    RemedyAction::Advice(message!("{text} `{}`", command))
}

pub(super) fn failure(case: &Case<'_>) -> Option<Cause> {
    let text = case.event(LogEvent::BadFlags).map_or("", |it| &it.text);
    let is_not_yaml = NOT_YAML_ERRORS.iter().any(|error| text.contains(error));
    if is_not_yaml && let Some(cause) = cause(case, &NOT_YAML) {
        return Some(cause);
    }
    FAILURES.iter().find_map(|row| cause(case, row))
}

/// Detects a DNS failure, which would otherwise look like wrong flags or like peers that are down.
pub(super) fn unresolved(case: &Case<'_>) -> Option<Cause> {
    let fatal = case.event(LogEvent::Fatal);
    let words = ["resolve", "lookup ", "peer urls", "PeerURLs"];
    let is_reason = fatal.is_none_or(|fatal| {
        words.iter().any(|it| fatal.text.contains(it)) && !fatal.text.contains("resolved urls")
    });
    // A member that has opened its data is only missing peers, so leave that case to `alone`.
    let is_early = fatal.is_some() || !(case.has(LogEvent::Waits) || case.has(LogEvent::Ready));
    let is_alone = case.log?.others().all(|(_, it)| it.events.is_empty());
    if is_reason && is_early && is_alone { cause(case, &UNRESOLVED) } else { None }
}

/// Detects fatal errors that a running member also logs as mere warnings.
pub(super) fn other_failure(case: &Case<'_>) -> Option<Cause> {
    if !case.has(LogEvent::Fatal) && !case.has(LogEvent::JoinUnanswered) {
        return None;
    }
    [INCOMPATIBLE, JOIN, NO_DESCRIPTORS].into_iter().find_map(|row| cause(case, &row))
}

pub(super) fn blocker(case: &Case<'_>) -> Option<Cause> {
    BLOCKERS.iter().find_map(|row| cause(case, row))
}

/// Detects a failed consistency check at startup. etcd exits even if its own data is the correct
/// copy.
pub(super) fn inconsistent(case: &Case<'_>) -> Option<Cause> {
    cause(case, &INCONSISTENT).map(|cause| {
        cause.then(RemedyAction::advice(message!(
            "only if the others agree and have the right keys, use `{}` and `{}`",
            Suggestion::on_cluster("member set-aside"),
            Suggestion::on_cluster("member replace")
        )))
    })
}
