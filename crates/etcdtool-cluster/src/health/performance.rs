//! What the members' metrics show about disks, the network and failed requests.

use etcdtool_client::base::Suggestion;

use super::check::Check;
use super::findings::{Finding, Level, notable, readable};
use super::observation::{Member, Observation, has_quorum};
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
            purpose: "to sync its log to the disk",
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
            let message = format!("returns no metrics: {}", problem.reason);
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
            Some((value, percentile.judge(member, value)))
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

impl Percentile {
    fn judge(&self, member: &Member, value: f64) -> Finding {
        let time = readable(value);
        let purpose = self.purpose;
        let message = format!("needs {time} {purpose} (99th percentile)");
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
    let mut message = format!("has failed {failed:.0} of {all:.0} requests");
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
