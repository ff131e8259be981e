//! What the members' metrics show about disks, the network and failed requests.

use etcdtool_client::base::Suggestion;

use super::check::Check;
use super::findings::{Finding, Level, notable, readable};
use super::observation::{Member, Observation, has_quorum};
use super::replication;
use crate::activity::Activity;
use crate::thresholds::{
    BACKEND_COMMIT, FAILED_PROPOSALS, FAILED_REQUESTS_PERCENT, Threshold, WAL_FSYNC,
};

/// A check on a 99th-percentile latency, measured in seconds.
struct Percentile {
    check: Check,
    purpose: &'static str,
    value: fn(&Activity) -> Option<f64>,
    threshold: Threshold,
}

fn percentiles(round_trip: Threshold) -> [Percentile; 3] {
    [
        Percentile {
            check: Check::Disk,
            purpose: "to sync its log to disk",
            value: |activity| activity.wal_fsync_p99,
            threshold: WAL_FSYNC,
        },
        Percentile {
            check: Check::Disk,
            purpose: "to commit to its database",
            value: |activity| activity.backend_commit_p99,
            threshold: BACKEND_COMMIT,
        },
        Percentile {
            check: Check::Network,
            purpose: "for a round trip to another member",
            value: |activity| activity.peer_round_trip_p99,
            threshold: round_trip,
        },
    ]
}

/// Ignore fewer failed requests than this, because a few failures are normal.
const MIN_FAILED: f64 = 10.0;

pub(super) fn check(seen: &Observation, round_trip: Threshold) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let mut findings = Vec::new();
    for member in members {
        if let Err(problem) = &member.metrics
            && member.is_up()
            && seen.proxy.is_none()
        {
            let message = format!("did not return metrics: {}", problem.reason);
            findings.push(Finding::of(member, Level::Unknown, Check::Metrics, message));
        }
    }

    let measured = members
        .iter()
        .filter(|it| it.is_up())
        .filter_map(|member| Some((member, &member.metrics.as_ref().ok()?.activity)));
    for percentile in percentiles(round_trip) {
        let all = measured.clone();
        findings.extend(notable(all.filter_map(|(member, activity)| {
            let value = (percentile.value)(activity)?;
            let mut finding = percentile.judge(member, value);
            // The cluster does not wait for such a member, which would also count for less if it
            // were so slow that it did not respond.
            if percentile.check == Check::Disk && is_dispensable(member, members, round_trip) {
                finding.level = finding.level.min(Level::Warn);
            }
            Some((value, finding))
        })));
    }

    findings.extend(notable(measured.clone().filter_map(proposals)));
    // Skip this without a quorum, because this command's own requests then fail too.
    if has_quorum(members) {
        findings.extend(notable(
            measured
                .filter_map(|(member, activity)| requests(member, activity, seen.sample_seconds)),
        ));
    }
    findings
}

/// Whether the other voters, among them the leader, are a majority that runs with sound disks.
fn is_dispensable(member: &Member, members: &[Member], round_trip: Threshold) -> bool {
    let is_sound = |other: &Member| {
        other.id != member.id
            && other.is_up()
            && other.metrics.as_ref().is_ok_and(|it| has_fast_disk(&it.activity, round_trip))
    };
    let voters = members.iter().filter(|it| !it.is_learner);
    replication::leader(members).is_some_and(|(leader, _)| is_sound(leader))
        && voters.clone().filter(|it| is_sound(it)).count() > voters.count() / 2
}

fn has_fast_disk(activity: &Activity, round_trip: Threshold) -> bool {
    let mut of_disk = percentiles(round_trip).into_iter().filter(|it| it.check == Check::Disk);
    of_disk.all(|it| {
        (it.value)(activity)
            .is_none_or(|value| Level::from(it.threshold.severity(value)) <= Level::Warn)
    })
}

impl Percentile {
    fn judge(&self, member: &Member, value: f64) -> Finding {
        let time = readable(value);
        let purpose = self.purpose;
        let message = format!("takes {time} {purpose} (99th percentile)");
        let level = self.threshold.severity(value).into();
        Finding::of(member, level, self.check, message).command(Suggestion::on_cluster("diagnose"))
    }
}

fn proposals((member, activity): (&Member, &Activity)) -> Option<(f64, Finding)> {
    let failed = activity.failed_proposals_per_second?;
    let message = format!("has {failed:.1} failed proposals per second");
    let level = FAILED_PROPOSALS.severity(failed).into();
    let finding = Finding::of(member, level, Check::Requests, message);
    Some((failed, finding.command(Suggestion::on_cluster("diagnose"))))
}

fn requests(member: &Member, activity: &Activity, seconds: f64) -> Option<(f64, Finding)> {
    let all = activity.requests_per_second? * seconds;
    let failed = activity.failed_requests_per_second? * seconds;
    let mut message = format!("failed {failed:.0} of {all:.0} requests");
    if let Some(call) = &member.metrics.as_ref().ok()?.most_failed {
        message += &format!(", most often {} with {}", call.method, call.code);
    }
    let level = failure_level(member, activity, seconds);
    let finding = Finding::of(member, level, Check::Requests, message);
    Some((failed / all.max(1.0), finding.command(Suggestion::on_cluster("diagnose"))))
}

/// Rates the failed requests over `seconds`. Learners are exempt, because they reject requests by
/// design and clients then try another member.
pub fn failure_level(member: &Member, activity: &Activity, seconds: f64) -> Level {
    let all = activity.requests_per_second.unwrap_or_default();
    let failed = activity.failed_requests_per_second.unwrap_or_default();
    if member.is_learner || failed * seconds < MIN_FAILED {
        Level::Ok
    } else {
        FAILED_REQUESTS_PERCENT.severity(failed / all * 100.0).into()
    }
}
