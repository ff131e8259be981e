//! The causes in the log of a member that does start. No remedy here changes data.

use std::time::Duration;

use etcdtool_client::base::{counted, rounded};
use etcdtool_client::maintenance::AlarmKind;

use super::case::{Case, quote};
use super::data::OTHER_CLUSTER;
use super::messages::{self, INCOMPATIBLE, NO_DESCRIPTORS, Row};
use super::{handshakes, peers};
use crate::causes::{Cause, NO_QUORUM, RemedyAction};
use crate::logs::{LogEvent, Tally};

/// The minimum number of restarts for a restart loop. Fewer may be maintenance: replacing a
/// certificate authority takes three.
const MIN_RESTARTS: u64 = 4;
/// A signal after more than this number of seconds is an ordinary stop.
const SHORT_RUN: i64 = 600;
/// How many delays in a row count as a cause.
const MANY_DELAYS: u64 = 20;
/// This many delays are also a cause, if one of them lasts at least `LONG_DELAY` seconds.
const FEW_DELAYS: u64 = 5;
const LONG_DELAY: f64 = 0.5;
/// The types of the rows of `ALARMS`.
const ALARM_KINDS: [AlarmKind; 2] = [AlarmKind::NoSpace, AlarmKind::Corrupt];

#[rustfmt::skip]
const ALARMS: [Row; 2] = [
    (LogEvent::Quota, "alarm", "the database of {} has exceeded its quota: the NOSPACE alarm is blocking writes",
        "start the member if it is down, with a higher --quota-backend-bytes if necessary, and see"),
    (LogEvent::HashMismatch, "alarm", "{}'s log shows that the members have different data: a database is corrupt",
        "keep all files, and run this command with all members in --endpoints"),
];

#[rustfmt::skip]
const WARNINGS: [Row; 2] = [
    (LogEvent::LowSpace, "disk-full", "the disk of {} is full", "move other files off that disk (but nothing from member/ or --wal-dir)"),
    NO_DESCRIPTORS,
];

/// Events that are usually symptoms, so they count only if nothing else was found. Each comes with
/// its minimum number of lines.
#[rustfmt::skip]
const SYMPTOMS: [(Row, u64); 7] = [
    (INCOMPATIBLE, 1),
    ((LogEvent::ForeignRequest, OTHER_CLUSTER, "{} is receiving requests from a member of another cluster",
        "keep all files, and run this command with the other members' logs"), 1),
    ((LogEvent::RemovedPeer, "member-removed", "a removed member is still connecting to {}",
        "stop the removed member, and run this command with its log"), 3),
    ((LogEvent::Unresolved, "name-not-resolved", "{} cannot resolve a peer's host name in DNS",
        "start that peer, or correct its DNS record"), 1),
    ((LogEvent::Campaign, NO_QUORUM, "{} is not getting votes from a majority, and has no leader",
        "keep all files; start the other members, or open their peer ports"), 3),
    ((LogEvent::Waits, NO_QUORUM, "{} cannot finish starting, because it gets no confirmation from a majority",
        "keep all files; start the other members, or open their peer ports"), 2),
    ((LogEvent::QueueFull, "peer-delay", "{} is dropping messages to a peer: the network or that peer cannot keep up",
        "run this command with --endpoints while the problem is happening"), 3),
];

/// Adds the causes that can be reported together with other causes.
pub(super) fn add(case: &Case<'_>, causes: &mut Vec<Cause>) {
    let warnings = WARNINGS.iter().filter_map(|row| messages::cause(case, row));
    for cause in alarms(case).into_iter().chain(warnings) {
        if causes.iter().all(|it| it.id != cause.id) {
            causes.push(cause);
        }
    }
    handshakes::add(case, causes);
    // List unreachable peers last, because they may be a symptom of the other causes.
    causes.sort_by_key(|it| it.id == peers::UNREACHABLE);
}

/// Returns causes for alarms in the log or the database. Skipped if the cluster responds, because
/// its status has the current alarms.
fn alarms(case: &Case<'_>) -> Vec<Cause> {
    if !case.members.is_empty() || case.has(LogEvent::Inconsistent) {
        return Vec::new();
    }
    let mut causes = Vec::new();
    for ((event, id, summary, remedy), kind) in ALARMS.into_iter().zip(ALARM_KINDS) {
        let files = case.files.filter(|it| it.alarms.contains(&kind));
        let stored = files.map(|it| format!("the alarm is stored in {}", it.data_dir.display()));
        let summary = summary.replace("{}", case.who());
        if let Some(cause) = case.cause(id, summary, [case.line(event), stored]) {
            causes.push(cause.now(messages::remedy(event, remedy)));
        }
    }
    causes
}

/// Looks for a cause when no other rule found one for this member. `known` holds the causes found
/// so far for all members.
pub(super) fn last_resort(case: &Case<'_>, known: &[Cause]) -> Option<Cause> {
    let log = case.log?;
    // Load or an unreachable peer can also explain slow requests. A peer cannot explain late
    // heartbeats, which do not wait for peers.
    let are_delays_explained = known.iter().any(|cause| match cause.id {
        peers::UNREACHABLE => !log.has(LogEvent::LateHeartbeat),
        "clock-drift" | "disk-slow" | "tls-mismatch" => false,
        id => !id.contains("-cert-"),
    });
    let has_slow_disk = known.iter().any(|it| it.id == "disk-slow" && it.member == case.name);
    let has_own_cause = known.iter().any(|it| it.member == case.name && it.id != "member-down");
    if !are_delays_explained
        && !has_slow_disk
        && let Some(cause) = slow_disk(case)
    {
        return Some(cause);
    }
    if !has_own_cause && let Some(cause) = restart_loop(case) {
        return Some(cause);
    }
    if !are_delays_explained && let Some(cause) = defragmentation(case) {
        return Some(cause);
    }
    if !known.is_empty() {
        return None;
    }
    symptom(case).or_else(|| stopped(case))
}

/// Returns the first of `SYMPTOMS` that has enough lines. Skipped if the cluster responds.
fn symptom(case: &Case<'_>) -> Option<Cause> {
    if !case.members.is_empty() {
        return None;
    }
    SYMPTOMS
        .iter()
        .filter(|((event, ..), lines)| case.event(*event).is_some_and(|it| it.count >= *lines))
        .find_map(|(row, _)| messages::cause(case, row))
}

/// The evidence of delays that are many or long enough for a cause.
fn delays(case: &Case<'_>, delays: &Tally) -> Option<String> {
    let log = case.log?;
    let is_repeated = delays.count >= FEW_DELAYS || (log.is_mostly(delays) && !case.works());
    if delays.count < MANY_DELAYS && !(is_repeated && delays.largest >= LONG_DELAY) {
        return None;
    }
    let longest = rounded(Duration::try_from_secs_f64(delays.largest).unwrap_or_default());
    let count = counted(
        delays.count,
        "small request or heartbeat was",
        "small requests or heartbeats were",
    );
    Some(format!("{}: {count} late, by up to {longest:?}", log.source))
}

fn defragmentation(case: &Case<'_>) -> Option<Cause> {
    let evidence = delays(case, case.event(LogEvent::Blocked)?)? + ", during a defragmentation";
    let summary =
        format!("{} did not serve requests while it was defragmenting its database", case.who());
    let cause = case.cause("defragmentation", summary, [Some(evidence)])?;
    Some(cause.now(RemedyAction::advice("defragment when the load is low, one member at a time")))
}

fn slow_disk(case: &Case<'_>) -> Option<Cause> {
    let evidence = [
        delays(case, case.event(LogEvent::Delay)?)?,
        "the log does not show which of the two; a slow leader can also cause these lines"
            .to_owned(),
    ];
    let summary = format!("{} is slow: its disk or its CPU cannot keep up", case.who());
    let cause = case.cause("disk-slow", summary, evidence.map(Some))?;
    Some(
        cause
            .now(RemedyAction::advice(
                "run this command with --endpoints while it is slow, to measure the disks and CPUs",
            ))
            .then(RemedyAction::advice(
                "if its syncs are slow, give etcd a faster disk, or one of its own",
            )),
    )
}

fn restart_loop(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    let count = log.restarts.tally.count;
    let signals = log.restarts.signals;
    // Count the last run too, if it was stopped.
    if count + u64::from(log.has(LogEvent::Stop) && !case.works()) < MIN_RESTARTS {
        return None;
    }
    let no_memory = log.restarts.no_memory.as_ref();
    let (how, remedy) = if no_memory.is_some() {
        ("killed for running out of memory", "raise its memory limit")
    } else if signals * 2 > count {
        ("stopped by a signal", find_sender(case))
    } else {
        (
            "killed",
            "check the kernel log for the OOM killer, and raise the member's memory limit if that is the reason",
        )
    };
    let starts = format!(
        "{}: {count} runs ended within minutes of each other, {signals} of them with a logged signal",
        log.source
    );
    let summary = format!("{} keeps restarting after being {how}", case.who());
    let evidence = [Some(starts), no_memory.map(|it| quote(log, it))];
    let cause = case.cause("restart-loop", summary, evidence)?;
    Some(cause.now(RemedyAction::advice(remedy)))
}

/// Detects a single run that a signal stopped early. A pod's log covers only one run, so it cannot
/// show a whole restart loop.
fn stopped(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    let start = case.event(LogEvent::Ready).or(case.event(LogEvent::Start))?.time?;
    let is_short = case.event(LogEvent::Stop)?.time? - start <= SHORT_RUN;
    if case.listed.is_some() || !is_short || !(log.is_of_pod || log.is_excerpt()) {
        return None;
    }
    let summary = format!(
        "{} was stopped by a signal soon after it started, not by an error of its own",
        case.who()
    );
    let cause = case.cause("stopped-by-signal", summary, [case.line(LogEvent::Stop)])?;
    Some(cause.now(RemedyAction::advice(find_sender(case))))
}

fn find_sender(case: &Case<'_>) -> &'static str {
    if case.log.is_some_and(|it| it.is_of_pod) {
        "check the pod's events: the kubelet restarts it if a probe fails, or if containerd uses a different cgroup driver (SystemdCgroup)"
    } else {
        "check its supervisor's log to see what sent the signal: systemd after a timeout, or the kubelet after a failed probe or with the wrong cgroup driver"
    }
}
