//! The causes that a single message of etcd names. No remedy here changes data.

use etcdtool_client::base::{Suggestion, message};

use super::case::Case;
use crate::causes::{Cause, Step};
use crate::logs::Sign;

/// The sign, the ID, the summary and the remedy. `{}` stands for the member. [`remedy`] completes the remedy.
pub(super) type Row = (Sign, &'static str, &'static str, &'static str);

const UNRESOLVED: Row = (
    Sign::Unresolved,
    "name-not-resolved",
    "{} cannot resolve a host name in DNS",
    "correct the name or its DNS record; a headless service of Kubernetes needs publishNotReadyAddresses",
);
pub(super) const NO_DESCRIPTORS: Row = (
    Sign::NoDescriptors,
    "too-many-files",
    "{} has too many open files or connections",
    "raise its limit of open files (LimitNOFILE), and find the client with the most connections",
);
pub(super) const INCOMPATIBLE: Row = (
    Sign::Incompatible,
    "version-mismatch",
    "the version of {} does not fit that of another member",
    "run the minor version of the cluster, or the next one; see",
);

const INCONSISTENT: Row = (
    Sign::Inconsistent,
    "data-inconsistent",
    "the keys of {} differ from those of a peer: one of the databases is damaged, and the log does not show which",
    "keep the files of all members, and compare the others with",
);

const NOT_YAML: Row = (
    Sign::BadFlags,
    "wrong-flags",
    "the --config-file of {} is not in the format that etcd needs",
    "write it as YAML, with lines such as 'name: m1'; a file of ETCD_ variables belongs in EnvironmentFile= instead",
);
/// etcd's errors for such a file, which name no setting.
const NOT_YAML_ERRORS: [&str; 2] = ["into Go value of type embed.", "converting YAML to JSON"];

/// The reasons outside of the data for which etcd ends.
#[rustfmt::skip]
const FAILURES: &[Row] = &[
    (Sign::NotLaunched, "unit-failed", "systemd cannot run the etcd of {}",
        "correct its unit: EXEC is a missing or unusable program in ExecStart, CHDIR a missing WorkingDirectory, USER or GROUP an unknown account"),
    (Sign::AddressMissing, "listen-address-missing", "{} is set to listen at an address that its host does not have",
        "correct --listen-peer-urls and --listen-client-urls, or give the host that address again"),
    (Sign::FileMissing, "file-missing", "a file or directory that {} needs is missing",
        "put it at the path that the message names, or correct the flag or the mount"),
    (Sign::KeyPairUnusable, "key-pair-unusable", "a certificate or key file of {} is unusable",
        "check that each --cert-file and its --key-file are a pair in PEM format, also those for peers"),
    (Sign::BadFlags, "wrong-flags", "the flags of {} are invalid, or contradict each other",
        "correct the setting that the message names, in the flags, the ETCD_ variables or the configuration file"),
    (Sign::Platform, "unsupported-platform", "the etcd of {} does not support this processor",
        "use a newer etcd, or set ETCD_UNSUPPORTED_ARCH as the message shows"),
    (Sign::Discovery, "discovery-failed", "the discovery of the cluster has failed for {}",
        "check --data-dir if it has run before; else check --name, and the discovery token or the SRV records"),
    (Sign::DiskError, "disk-error", "the file system of {} fails, or is read-only",
        "keep its files; check the mount, and the messages of the kernel about the disk"),
    (Sign::NoMemory, "out-of-memory", "{} has run out of memory",
        "raise its memory limit, or free memory on its host, and start etcd again"),
    (Sign::Locked, "data-in-use", "another process has locked the files of {}",
        "check --data-dir and --wal-dir; if the other process is a member that works, leave it running"),
    (Sign::OldStore, "v2-data", "{} has keys or logged writes of API v2, which its version of etcd refuses",
        "start the previous etcd again, and migrate the keys and the clients of API v2 before the upgrade"),
];

/// The reasons for which a start does not succeed, if no other rule applies.
#[rustfmt::skip]
const OBSTACLES: &[Row] = &[
    (Sign::NotListed, "peer-url-changed", "the list of members has another address or name for {} than its host has now",
        "give the host its previous address and name again, or see"),
    (Sign::Killed, "killed", "{} was killed with SIGKILL",
        "look for the OOM killer in the messages of the kernel, and start etcd again"),
];

const JOIN: Row = (
    Sign::JoinUnanswered,
    "join-unanswered",
    "{} cannot join: it does not reach any other member of its --initial-cluster",
    "start the other members, open their peer ports, or correct their URLs; only a running cluster can be joined",
);

pub(super) fn cause(case: &Case<'_>, &(sign, id, summary, text): &Row) -> Option<Cause> {
    let cause = case.cause(id, summary.replace("{}", case.who()), [case.line(sign)])?;
    Some(cause.now(remedy(sign, text)))
}

/// The remedy of a row, with the command that ends its sentence.
pub(super) fn remedy(sign: Sign, text: &str) -> Step {
    let command = match sign {
        Sign::Incompatible => Suggestion::local("help upgrades"),
        Sign::Inconsistent => Suggestion::on_cluster("endpoint hashkv --compare --cluster"),
        Sign::NotListed => Suggestion::on_cluster("member update"),
        Sign::Quota => Suggestion::on_cluster("space reclaim --dry-run"),
        _ => return Step::advice(text),
    };
    Step::Advice(message!("{text} `{}`", command))
}

pub(super) fn failure(case: &Case<'_>) -> Option<Cause> {
    let text = case.sign(Sign::BadFlags).map_or("", |it| &it.text);
    let is_not_yaml = NOT_YAML_ERRORS.iter().any(|error| text.contains(error));
    let first = Some(&NOT_YAML).filter(|_| is_not_yaml);
    first
        .into_iter()
        .chain(FAILURES)
        .find_map(|row| cause(case, row))
}

/// A name that does not resolve also looks like wrong flags, and like peers that are down.
pub(super) fn unresolved(case: &Case<'_>) -> Option<Cause> {
    let fatal = case.sign(Sign::Fatal);
    let words = ["resolve", "lookup ", "peer urls", "PeerURLs"];
    let is_reason = fatal.is_none_or(|fatal| {
        words.iter().any(|it| fatal.text.contains(it)) && !fatal.text.contains("resolved urls")
    });
    // A member that has opened its data only misses peers, and `alone` names those.
    let is_early = fatal.is_some() || !(case.has(Sign::Waits) || case.has(Sign::Ready));
    let is_alone = case.log?.others().all(|(_, it)| it.signs.is_empty());
    cause(case, &UNRESOLVED).filter(|_| is_reason && is_early && is_alone)
}

/// The reasons for an end that a running member also logs as warnings.
pub(super) fn other_failure(case: &Case<'_>) -> Option<Cause> {
    case.sign(Sign::Fatal).or(case.sign(Sign::JoinUnanswered))?;
    let mut rows = [INCOMPATIBLE, JOIN, NO_DESCRIPTORS].into_iter();
    rows.find_map(|row| cause(case, &row))
}

pub(super) fn obstacle(case: &Case<'_>) -> Option<Cause> {
    OBSTACLES.iter().find_map(|row| cause(case, row))
}

/// etcd has compared its keys with those of its peers at its start. It also ends if its own keys are the right ones.
pub(super) fn inconsistent(case: &Case<'_>) -> Option<Cause> {
    cause(case, &INCONSISTENT).map(|cause| {
        cause.then(Step::advice(message!(
            "only if the others agree and have the right keys, use `{}` and `{}`",
            Suggestion::on_cluster("member set-aside"),
            Suggestion::on_cluster("member replace")
        )))
    })
}
