//! Alarms, and the size of the database.

use etcdtool_client::base::{Suggestion, message, readable_size};
use etcdtool_client::maintenance::AlarmKind;

use super::check::Check;
use super::findings::{Finding, Level, notable, readable};
use super::observation::{Member, Observation, Status};
use crate::Id;
use crate::alarms::Alarm;
use crate::corruption::{Standing, compare_members};
use crate::thresholds::Threshold;

/// The largest acceptable unused fraction of a database file, if more than `SMALL` bytes are in
/// use.
const MAX_UNUSED: f64 = 0.5;
const SMALL: u64 = 100 << 20;
/// Unused pages are only a note in a file below this fraction of its quota, because each compaction
/// frees pages, and the following writes use them again.
const FAR_FROM_QUOTA: f64 = 0.5;

/// The largest write with etcd's default limit. One such write raises the alarm in a small database
/// that is far from full.
const LARGE_WRITE: f64 = 1.5 * 1024.0 * 1024.0;

/// The fraction of the quota above which a disarmed alarm would soon return.
const NEARLY_FULL: f64 = 0.9;

/// Forecast at most `HORIZON` seconds ahead, and at most `EXTRAPOLATION` times the sample's length,
/// because a short burst of writes is not a trend.
const HORIZON: f64 = 4.0 * 3600.0;
const EXTRAPOLATION: f64 = 50.0;

pub(super) fn check(seen: &Observation, limit: Threshold) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let statuses = members.iter().filter_map(|member| Some((member, member.status.as_ref().ok()?)));
    if statuses.clone().next().is_none() {
        return Vec::new();
    }
    let mut findings: Vec<_> = members.iter().flat_map(|it| alarms(it, seen)).collect();
    findings.extend(seen.stray_alarms.iter().map(|it| stray_alarm(it, seen)));
    if findings.is_empty() {
        findings.push(Finding::new(Level::Ok, Check::Alarms, "no alarm is raised"));
    }
    let sizes = statuses
        .clone()
        .filter_map(|(member, status)| size(member, status, seen.sample_seconds, limit));
    let mut usage = notable(sizes);
    usage.extend(notable(statuses.filter_map(fragmentation)));

    // The finding of the alarm NOSPACE has the remedy, and further commands would compete with it.
    let strays = seen.stray_alarms.iter().map(|alarm| &alarm.kind);
    if members.iter().flat_map(|it| &it.alarms).chain(strays).any(|it| *it == AlarmKind::NoSpace) {
        for finding in &mut usage {
            finding.command = None;
        }
    }
    findings.extend(usage);
    findings
}

fn alarms<'a>(member: &'a Member, seen: &'a Observation) -> impl Iterator<Item = Finding> {
    let all = seen.members.as_deref().unwrap_or_default();
    member.alarms.iter().map(move |alarm| {
        let (effect, command) = match alarm {
            // A member that does not respond may be full, but it raises its own alarm then.
            AlarmKind::NoSpace if has_room(member) && all.iter().all(|it| it.status.is_err() || has_room(it)) => (
                ": it is below its quota again, but the cluster rejects writes until the alarm is disarmed",
                "alarm disarm --type nospace",
            ),
            AlarmKind::NoSpace if member.reported_quota().is_none() => (
                ": the cluster is rejecting writes; its quota is unknown, but if it was raised, 'alarm disarm' is enough",
                "space reclaim",
            ),
            AlarmKind::NoSpace => (
                ": its quota is used up, and the cluster is rejecting writes",
                "space reclaim",
            ),
            AlarmKind::Corrupt => return member_corruption(member, seen),
            AlarmKind::Other(_) => ("", "alarm list"),
        };
        let message = format!("has raised the {alarm} alarm{effect}");
        Finding::of(member, Level::Critical, Check::Alarms, message)
            .command(Suggestion::on_cluster(command))
    })
}

/// Reports a CORRUPT alarm that names a member. The finding is about that member unless the hashes
/// clear it.
fn member_corruption(member: &Member, seen: &Observation) -> Finding {
    let corruption = seen.corruption();
    let name = member.shown_name();
    let raised = format!("the CORRUPT alarm is raised for {name}");
    let standing = corruption.standing(member.id);
    let has_hash = corruption.voters.iter().any(|it| it.id == member.id && it.hash.is_some());

    let (message, damaged) = match corruption.describe_majority() {
        Some(result) if standing == Standing::Cleared => {
            let outvoted = corruption.voters_with(Standing::Outvoted);
            let damaged = outvoted.first().map(|voter| voter.name.clone());
            (format!("{raised}, but {result}"), damaged)
        }
        Some(result) if has_hash => (format!("{raised}: {result}"), Some(name)),
        Some(result) => (
            format!("{raised}, which was not compared: {}; {result}", corruption.caveat()),
            Some(name),
        ),
        None => (format!("{raised}: {}", corruption.caveat()), Some(name)),
    };
    Finding { member: damaged, ..corruption_finding(message) }
}

fn corruption_finding(message: String) -> Finding {
    Finding::new(Level::Critical, Check::Alarms, message)
        .advice(message!("see `{}` for the steps", Suggestion::local("help troubleshooting")))
        .command(compare_members())
}

/// Whether the member's database is known to be well below its quota, for example because the quota
/// was raised or turned off.
fn has_room(member: &Member) -> bool {
    match (&member.status, member.reported_quota()) {
        (Ok(_), Some(..0.0)) => true,
        (Ok(status), Some(quota)) => status.db_size as f64 + LARGE_WRITE < quota * NEARLY_FULL,
        _ => false,
    }
}

/// Reports an alarm of an unlisted member. Behind the gRPC proxy, that member may just be hidden.
/// Otherwise the alarm still blocks writes, but its cause is gone, because a member that is really
/// full raises its own alarm.
fn stray_alarm(Alarm { member, kind }: &Alarm, seen: &Observation) -> Finding {
    if *kind == AlarmKind::Corrupt {
        return stray_corruption(*member, seen);
    }
    if seen.proxy.is_some() {
        let message =
            format!("{member} has raised the {kind} alarm: the cluster is rejecting writes");
        return Finding::new(Level::Critical, Check::Alarms, message)
            .command(Suggestion::on_cluster("alarm list"));
    }
    let message = format!(
        "a {kind} alarm is left over from {member}, which is not a member: the cluster is rejecting writes"
    );
    let command = Suggestion::on_cluster("alarm disarm --member").arg(member);
    let command = command.words("--type").arg(kind.name().to_lowercase());
    Finding::new(Level::Critical, Check::Alarms, message).command(command)
}

/// Reports a CORRUPT alarm that names no listed member. etcd uses the ID 0 if it cannot tell which
/// member is wrong. Disarming the alarm lets a damaged member serve wrong values, so the advice
/// always begins with a comparison.
fn stray_corruption(member: Id, seen: &Observation) -> Finding {
    let subject = match member {
        Id(0) => "the whole cluster".to_owned(),
        _ if seen.proxy.is_some() => member.to_string(),
        _ => format!("{member}, which is not a member"),
    };
    let mut message = format!(
        "the CORRUPT alarm is raised for {subject}: compare the members' data, and disarm the alarm only if all members agree"
    );
    if let Some(result) = seen.corruption().describe_majority() {
        message += &format!("; {result}");
    }
    corruption_finding(message)
}

fn size(
    member: &Member,
    status: &Status,
    sample_seconds: f64,
    limit: Threshold,
) -> Option<(f64, Finding)> {
    let metrics = member.metrics.as_ref().ok();
    let quota = member.quota()?;
    let used = status.db_size as f64 / quota * 100.0;
    let free = (quota - status.db_size_in_use as f64).max(0.0);
    let horizon = HORIZON.min(sample_seconds * EXTRAPOLATION);
    let full_in = metrics
        .and_then(|it| it.growth)
        .filter(|growth| *growth > 0.0)
        .map(|growth| free / growth)
        .filter(|seconds| *seconds <= horizon);
    let level = match limit.severity(used).into() {
        Level::Ok if full_in.is_some() => Level::Warn,
        level => level,
    };
    let mut message = format!(
        "has used {:.0}% of its quota: {} of {}",
        used,
        readable_size(status.db_size),
        readable_size(quota as u64)
    );
    if let Some(seconds) = full_in {
        let time = readable(seconds.round());
        message += &format!(", and will run out in {time} at the current write rate");
    }
    let finding = Finding::of(member, level, Check::Space, message);
    let command = if unused(status) > MAX_UNUSED { "defrag --cluster" } else { "space" };
    Some((used, finding.command(Suggestion::on_cluster(command))))
}

fn fragmentation((member, status): (&Member, &Status)) -> Option<(f64, Finding)> {
    let unused = unused(status);
    let is_far_from_quota =
        member.quota().is_some_and(|quota| (status.db_size as f64) < quota * FAR_FROM_QUOTA);
    let level = if unused <= MAX_UNUSED || status.db_size_in_use <= SMALL {
        Level::Ok
    } else if is_far_from_quota {
        Level::Note
    } else {
        Level::Warn
    };
    let message = format!(
        "could free {:.0}% of its {} database file",
        unused * 100.0,
        readable_size(status.db_size)
    );
    let finding = Finding::of(member, level, Check::Fragmentation, message).aside();
    (status.db_size > 0)
        .then(|| (unused, finding.command(Suggestion::on_cluster("defrag --cluster"))))
}

/// The part of the database file that a defragmentation would free.
fn unused(status: &Status) -> f64 {
    let size = status.db_size.max(1) as f64;
    (1.0 - status.db_size_in_use as f64 / size).max(0.0)
}
