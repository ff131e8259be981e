//! Causes of slowness in a log, and log evidence for the causes found in the running cluster.

use std::time::Duration;

use etcdtool_client::base::golang::humanize;
use etcdtool_client::base::{counted, rounded};

use super::case::Case;
use super::notes::shown_time;
use crate::causes::{Cause, RemedyAction, THROTTLE};
use crate::logs::{LogEvent, Tally};
use crate::quorum::majority;

/// The minimum number of large reads for a cause. Fewer are usually a backup or a manual listing.
const MIN_LARGE_READS: u64 = 3;
/// The largest clock drift, in seconds, that a single delayed probe can fake. etcd logs that probe
/// twice.
const MAX_PROBE_DELAY: f64 = 5.0;

/// The methods of the requests behind each kind of load.
const METHODS: [(&str, &[&str]); 4] = [
    ("write-flood", &["Put", "Txn", "DeleteRange"]),
    ("lease-flood", &["LeaseGrant"]),
    ("login-storm", &["Authenticate"]),
    ("large-ranges", &["Range"]),
];

/// Appends new causes, and adds evidence to the causes that are already known.
pub(super) fn add(case: &Case<'_>, causes: &mut Vec<Cause>) {
    let found = [large_reads(case), stalled_disk(case)];
    for new in found.into_iter().flatten().chain(clock_drift(case)) {
        let is_same = |known: &&mut Cause| match new.id {
            "large-ranges" => known.id == new.id,
            "disk-stalled" => known.member == new.member && known.id.starts_with("disk-"),
            _ => known.member == new.member && known.id == new.id,
        };
        match causes.iter_mut().find(is_same) {
            Some(known) => known.evidence.extend(new.evidence),
            None => causes.push(new),
        }
    }
    for cause in causes {
        let is_starved = cause.id.starts_with("disk-") || cause.id.starts_with("cpu-");
        if is_starved && cause.member == case.name {
            cause.evidence.extend(late_heartbeats(case));
        }
        cause.evidence.extend(busiest_client(case, cause.id));
    }
}

fn large_reads(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    let applied = &log.requests.applied_reads;
    let answered = &log.requests.answered_reads;
    let groups = applied.iter().chain(answered).filter(|(_, it)| it.count >= MIN_LARGE_READS);
    let (prefix, reads) = groups.max_by_key(|(_, it)| it.count)?;

    let keys = match prefix.as_str() {
        "" => "all keys".to_owned(),
        prefix => format!("the prefix {prefix}"),
    };
    let count = reads.count;
    let size = humanize::bytes(reads.largest as i64);
    let evidence = [
        Some(format!(
            "{}: {count} slow reads of {keys}, returning up to {size}{}",
            log.source,
            until(reads)
        )),
        answered.get(prefix).map(|it| format!("the last one came from {}", it.text)),
    ];

    let cause = case.cause(
        "large-ranges",
        format!("a client keeps reading {keys} from {}", case.who()),
        evidence,
    )?;
    Some(
        cause
            .now(RemedyAction::advice(THROTTLE))
            .then(RemedyAction::advice("make it read once, in pages, and then watch")),
    )
}

fn stalled_disk(case: &Case<'_>) -> Option<Cause> {
    let syncs = case.event(LogEvent::SlowSync)?;
    let evidence = format!(
        "{}: {} of the write-ahead log took up to {}{}",
        case.log?.source,
        counted(syncs.count, "slow sync", "slow syncs"),
        duration(syncs.largest),
        until(syncs)
    );
    let cause = case.cause(
        "disk-stalled",
        format!("the disk of {} has stalled", case.who()),
        [Some(evidence)],
    )?;
    Some(
        cause
            .now(RemedyAction::advice("find out what else was using the disk at that time"))
            .then(RemedyAction::advice("give etcd a disk of its own")),
    )
}

/// Detects clock drift, which the member that is ahead logs. Blames that member if it is ahead of
/// at least two peers and they are a majority of its peers. Otherwise blames each peer that is
/// behind.
fn clock_drift(case: &Case<'_>) -> Vec<Cause> {
    let Some(log) = case.log else {
        return Vec::new();
    };

    let is_drift = |it: &Tally| it.count > 2 || it.largest > MAX_PROBE_DELAY || log.is_excerpt();
    let drifts: Vec<_> = log
        .others()
        .filter_map(|(id, peer)| Some((id, peer.events.get(&LogEvent::PeerClock)?)))
        .filter(|(_, drift)| is_drift(drift))
        .collect();
    let is_ahead = drifts.len() > 1 && drifts.len() >= majority(log.others().count());

    let causes = drifts.into_iter().map(|(id, drift)| {
        let who = case.who();
        let peer = case.sources.name_of(id);
        let (member, side) = if is_ahead {
            (case.name.as_deref(), "ahead")
        } else {
            (Some(peer.as_str()), "behind")
        };
        let name = member.unwrap_or(who);
        Cause::new("clock-drift", member, format!("the clock of {name} is {side}"))
            .evidence(format!(
                "{}: {who} is {} ahead of {peer}{}",
                log.source,
                duration(drift.largest),
                until(drift)
            ))
            .now(RemedyAction::advice(format!("synchronize the clock of {name} with NTP")))
    });
    causes.collect()
}

fn late_heartbeats(case: &Case<'_>) -> Option<String> {
    let late = case.event(LogEvent::LateHeartbeat)?;
    let count = counted(late.count, "late heartbeat", "late heartbeats");
    Some(format!("{}: {count}{}", case.log?.source, until(late)))
}

fn busiest_client(case: &Case<'_>, cause: &str) -> Option<String> {
    let log = case.log?;
    let (_, methods) = METHODS.iter().find(|(id, _)| *id == cause)?;
    // The evidence for large reads already names the client.
    if cause == "large-ranges" && large_reads(case).is_some() {
        return None;
    }
    let clients =
        log.requests.clients.iter().filter(|((method, _), _)| methods.contains(&method.as_str()));
    let ((method, host), requests) = clients.max_by_key(|(_, it)| it.count)?;
    let source = &log.source;
    let count = requests.count;
    let address = &requests.text;
    Some(format!(
        "{source}: most slow {method} requests came from {host} ({count} in total, the last from {address})"
    ))
}

fn duration(seconds: f64) -> String {
    format!("{:?}", rounded(Duration::try_from_secs_f64(seconds).unwrap_or_default()))
}

fn until(tally: &Tally) -> String {
    let time = tally.time.map(shown_time);
    time.map(|time| format!(", last at {time}")).unwrap_or_default()
}
