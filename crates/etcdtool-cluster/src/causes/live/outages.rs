//! Members that are down, a lost quorum, and alarms.

use etcdtool_client::base::{Suggestion, counted, message};

use super::subject::{Subject, receives};
use crate::causes::{Cause, NO_QUORUM, RemedyAction, separate};
use crate::health::{
    Check, Finding, Level, Member, Observation, ProblemKind, UNCOUNTED, ask_others, has_quorum,
};
use crate::quorum::majority;

fn is_down(member: &Member) -> bool {
    !member.is_up() && !member.is_unreached() && !member.is_untried() && member.metrics.is_err()
}

pub(super) fn member_down(subject: &Subject<'_>) -> Option<Cause> {
    let problem = subject.member.status.as_ref().err()?;
    if !is_down(subject.member) {
        return None;
    }
    // If the leader still gets its messages, the member is not down: it is too busy to respond, or
    // only clients cannot reach it.
    let reaches_leader = subject.leader.and_then(|leader| receives(leader, subject.member));
    if reaches_leader == Some(true) {
        return None;
    }
    if let Some(cause) = separate::of_member(subject.member) {
        return Some(cause);
    }

    let (state, step) = if subject.member.name.is_empty() {
        (
            "has never started in this cluster",
            message!(
                "start it with --initial-cluster-state existing, or use `{}`",
                Suggestion::on_cluster("member remove")
            ),
        )
    } else {
        (
            "is down",
            message!(
                "start {} with its existing data; if it is already running, check its log first, as it may still be starting",
                subject.name()
            ),
        )
    };
    let cause = subject.cause("", state).evidence(&problem.reason).now(RemedyAction::advice(step));
    // Without the leader's metrics, a member that is only out of reach looks the same.
    if reaches_leader.is_none() && !subject.member.name.is_empty() {
        let map = "if it is up, but its address cannot be reached from here, use --endpoint-map";
        return Some(cause.then(RemedyAction::advice(map)));
    }
    Some(cause)
}

pub(super) fn no_quorum(seen: &Observation) -> Option<Cause> {
    let start = RemedyAction::advice("start the members that are down, with their existing data");
    let members = match &seen.members {
        Ok(members) => members,
        Err(problem) if problem.kind == ProblemKind::NoQuorum => {
            let cause = Cause::new(NO_QUORUM, None, UNCOUNTED).evidence(&problem.reason);
            let cause = cause.now(RemedyAction::advice(ask_others()));
            return Some(cause.now(start).then(RemedyAction::lost_majority()));
        }
        Err(_) => return None,
    };

    let is_refused = members
        .iter()
        .filter_map(|it| it.read_seconds.as_ref().err())
        .any(|it| it.kind == ProblemKind::Refused);
    if has_quorum(members) || is_refused || seen.proxy.is_some() || seen.is_kine {
        return None;
    }

    let voters = members.iter().filter(|it| !it.is_learner);
    let down = voters.clone().filter(|it| is_down(it));
    let all = voters.count();
    let running = all - down.clone().count();
    let needed = majority(all);
    let statuses = || members.iter().filter_map(|it| it.status.as_ref().ok());
    let has_no_leader = statuses().next().is_some() && statuses().all(|it| it.leader.is_none());

    // The other cluster can be the restored one, and a recovery of this cluster would then create a
    // second one that accepts writes.
    let has_other_cluster = down.clone().any(|it| separate::of_member(it).is_some());
    let (start, last_resort) = if has_other_cluster {
        (
            RemedyAction::advice(
                "find out whether the separate cluster has replaced this one, for example after a restore; if so, stop the members of this cluster, and do not recover them",
            ),
            RemedyAction::advice(message!(
                "only if this is the cluster to keep: stop the separate one, start the members that are down, and see `{}` if too few remain",
                Suggestion::local("help lost-majority")
            )),
        )
    } else {
        (start, RemedyAction::lost_majority())
    };

    let verb = if running == 1 || all == 1 { "is" } else { "are" };
    let voters_running = format!("{running} of {} {verb} running", counted(all, "voter", "voters"));
    let cause = Cause::new(NO_QUORUM, None, "the cluster has no quorum");
    let mut cause = if running < needed {
        cause.evidence(format!("{voters_running}, but a quorum needs {needed}")).now(start)
    } else if has_no_leader {
        cause.evidence(format!("{voters_running}, but none has a leader")).now(
            RemedyAction::advice("check that the members can reach each other at their peer URLs"),
        )
    } else {
        return None;
    };

    for member in down {
        let state = if separate::of_member(member).is_some() { "is missing" } else { "is down" };
        if let Err(problem) = &member.status {
            cause.evidence.push(format!("{} {state}: {}", member.shown_name(), problem.reason));
        }
    }
    Some(cause.then(last_resort))
}

/// Turns alarm findings into causes. The findings already name each alarm's type and the command
/// that fixes it.
pub(super) fn alarms(findings: &[Finding]) -> impl Iterator<Item = Cause> {
    let raised =
        findings.iter().filter(|it| it.check == Check::Alarms && it.level == Level::Critical);
    raised.map(|finding| Cause {
        now: finding.command.iter().cloned().map(RemedyAction::Tool).collect(),
        then: finding.advice.iter().cloned().map(RemedyAction::Advice).collect(),
        ..Cause::new("alarm", finding.member.as_deref(), &finding.message)
            .evidence("the members report the alarm in their status")
    })
}
