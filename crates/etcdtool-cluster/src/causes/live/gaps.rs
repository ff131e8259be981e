//! Questions that the cluster's measurements cannot answer, each with the source that could.

use etcdtool_client::base::{Message, Suggestion, message};

use super::disk::stalls;
use super::subject::is_stalled;
use crate::causes::{Cause, Gap, MEMBER_DOWN, NO_QUORUM};
use crate::health::{
    Check, Finding, Level, Member, Observation, ProblemKind, login_advice, readable,
};

/// The duration in seconds at which etcd logs a request as slow.
const SLOW_REQUEST: f64 = 0.1;
/// The minimum number of log entries during the sample for judging the disks.
const MIN_ENTRIES: f64 = 5.0;

const LOGS: &str = "add the members' logs with --log FILE";

pub(in crate::causes) fn find(
    seen: &Observation,
    findings: &[Finding],
    causes: &[Cause],
) -> Vec<Gap> {
    let members = match &seen.members {
        Ok(_) if seen.is_kine => {
            let needs =
                message!("check its database; `{}` times a read", Suggestion::on_cluster("health"));
            return vec![essential("kine, which has no members or etcd metrics", needs)];
        }
        Ok(members) => members,
        Err(problem) => {
            let needs = match problem.kind {
                ProblemKind::Refused => login_advice(&problem.reason, seen),
                _ if seen.is_at_learner => "set --endpoints to a voter",
                _ => "set --endpoints to a running member, or use --log FILE and --data-dir DIR",
            };
            return vec![essential(format!("the cluster: {}", problem.reason), needs)];
        }
    };

    let mut gaps: Vec<_> = findings.iter().filter_map(|it| unknown(it, seen)).collect();
    let lacks_work = members.iter().any(|it| it.metrics.is_ok() && it.work().is_none());
    if seen.proxy.is_none() && lacks_work {
        let needs = "measure again with this version and a --sample of at least 2s";
        gaps.push(essential("the members' load and network links", needs));
    }

    gaps.extend(causes.iter().filter_map(details));
    if causes.is_empty() {
        let symptoms = symptoms(members, findings);
        if symptoms.is_empty() {
            gaps.extend(idle_disks(members));
        }
        gaps.extend(symptoms);
    }

    for member in members {
        if let Some((stalls, is_recent)) = stalls(member, seen.taken)
            && !is_recent
        {
            gaps.push(optional(format!("when {stalls}"), LOGS));
        }
    }
    gaps
}

fn essential(subject: impl Into<String>, needs: impl Into<Message>) -> Gap {
    Gap { subject: subject.into(), needs: needs.into(), is_essential: true }
}

fn optional(subject: impl Into<String>, needs: &str) -> Gap {
    Gap { is_essential: false, ..essential(subject, needs) }
}

/// Returns a gap if the finding is a `health` check that could not run.
fn unknown(finding: &Finding, seen: &Observation) -> Option<Gap> {
    if finding.level != Level::Unknown {
        return None;
    }
    let needs = match finding.check {
        Check::Metrics => "set --metrics-url to the members' --listen-metrics-urls",
        Check::Members => "run the command from a machine that can reach every member",
        Check::Quorum | Check::Status => login_advice(&finding.message, seen),
        Check::Leader => LOGS,
        _ => return None,
    };
    Some(essential(&finding.message, needs))
}

/// Returns the optional source, such as a log, that could add details to a cause.
pub(in crate::causes) fn details(cause: &Cause) -> Option<Gap> {
    let member = cause.member.as_deref().unwrap_or("a member");
    let subject = match cause.id {
        MEMBER_DOWN | NO_QUORUM => {
            let needs = "add its log with --log FILE, and its data with --data-dir DIR";
            return Some(optional(format!("why {member} is down"), needs));
        }
        "large-ranges" => "which keys are being read, and the client's address",
        "login-storm" | "write-flood" => "the client's address",
        _ => return None,
    };
    Some(optional(subject, &format!("add {member}'s log with --log FILE")))
}

/// Signs of a slow or broken cluster that no rule explains.
fn symptoms(members: &[Member], findings: &[Finding]) -> Vec<Gap> {
    let needs = format!("{LOGS}, or measure longer with --sample 30s");
    let is_symptom = |it: &&Finding| {
        it.level == Level::Critical || it.level == Level::Warn && it.check.is_symptom()
    };
    let mut found: Vec<_> =
        findings.iter().filter(is_symptom).map(|it| it.message.clone()).collect();
    if found.is_empty() {
        found.extend(members.iter().filter(|it| it.is_up()).filter_map(slow_requests));
    }
    found.iter().map(|it| essential(format!("the cause of this finding: {it}"), &needs)).collect()
}

fn slow_requests(member: &Member) -> Option<String> {
    let name = member.shown_name();
    let latency = member.latency;
    if is_stalled(member) {
        return Some(format!("{name} did not respond to a read"));
    }
    for (time, kind) in [(latency.write, "write"), (latency.read, "read")] {
        if let Some(time) = time
            && member.own_time(time) >= SLOW_REQUEST
        {
            return Some(format!("{name} takes {} to serve a {kind}", readable(time)));
        }
    }
    None
}

/// Returns a gap if there were too few writes to judge the disks, because the timed writes were
/// rejected or had no time to run.
fn idle_disks(members: &[Member]) -> Option<Gap> {
    let most_entries =
        members.iter().filter_map(Member::work).map(|it| it.committed_entries).reduce(f64::max)?;
    let needs = "log in as a user with the root role, or measure longer with --sample 30s";
    (most_entries < MIN_ENTRIES).then(|| essential("the disks: there were too few writes", needs))
}
