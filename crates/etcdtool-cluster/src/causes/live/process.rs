//! A member's process: its CPU, its clock, and maintenance that locks its database.

use super::subject::Subject;
use crate::causes::{Cause, RemedyAction};
use crate::health::{MAX_CLOCK_DIFFERENCE, Member, Observation, readable};
use crate::quorum::majority;

pub(super) const DEFRAGMENTATION: &str = "defragmentation";

/// The fraction of the sample that a compaction must take to be a cause. Routine compactions
/// usually take much less.
const COMPACTION_SHARE: f64 = 0.33;

pub(super) fn defragmentation(subject: &Subject<'_>) -> Option<Cause> {
    if !subject.member.work()?.is_defragmenting {
        return None;
    }
    Some(with_defragmentation_steps(subject.cause("", "is defragmenting its database")))
}

/// The defragmentation that has blocked the login, so that no member could be measured.
pub(super) fn defragmenting_endpoint(seen: &Observation) -> Option<Cause> {
    let summary = "the member at the endpoint is defragmenting its database";
    let cause = Cause::new(DEFRAGMENTATION, None, summary);
    seen.is_blocked_by_defragmentation.then(|| with_defragmentation_steps(cause))
}

fn with_defragmentation_steps(cause: Cause) -> Cause {
    cause
        .evidence("its metrics show a defragmentation, during which it cannot serve requests")
        .now(RemedyAction::advice(
            "wait until it has finished, and send clients to the other members",
        ))
        .then(RemedyAction::advice("defragment when the load is low, one member at a time"))
}

pub(super) fn compaction(subject: &Subject<'_>) -> Option<Cause> {
    let work = subject.member.work().filter(|it| it.compaction_share >= COMPACTION_SHARE)?;
    // Cap the share at 100%, because a batch that began before the sample is counted in full.
    let percent = work.compaction_share.min(1.0) * 100.0;
    let evidence = format!("compaction kept its database locked {percent:.0}% of the time");
    let cause = subject
        .with_effect(subject.cause("", "is compacting many old revisions").evidence(evidence))
        .now(RemedyAction::advice("wait until it has finished"))
        .then(RemedyAction::advice(
            "compact more often, so that each compaction removes fewer revisions",
        ));
    Some(cause)
}

pub(super) fn cpu(subject: &Subject<'_>) -> Option<Cause> {
    let [own, others] = subject.cpu_shortage()?.map(readable);
    let mut cause = subject.cause("", "is short of CPU").evidence(format!(
        "its responses are typically delayed by {own}, compared with {others} or less for most other members"
    ));
    if let Some(work) = subject.member.work() {
        cause.evidence.push(format!("it is using {:.2} cores", work.cpu));
    }
    let for_good =
        RemedyAction::advice("raise its CPU limit, or move other processes off its machine");
    Some(subject.with_bypass(subject.with_effect(cause)).then(for_good))
}

/// Detects a wrong clock. A member is blamed only if its clock differs from the clocks of a
/// majority.
pub(super) fn clock(subject: &Subject<'_>) -> Option<Cause> {
    let clock = |member: &Member| member.metrics.as_ref().ok()?.clock_difference;
    let [low, high] = clock(subject.member)?;
    let others = subject.others().filter_map(clock);
    let ahead = others.clone().map(|[_, other_high]| low - other_high).collect();
    let behind = others.map(|[other_low, _]| other_low - high).collect();
    let voters = subject.members.iter().filter(|it| !it.is_learner).count();
    let distance_from_majority = |mut differences: Vec<f64>| {
        differences.retain(|difference| *difference > MAX_CLOCK_DIFFERENCE);
        if differences.len() < majority(voters) {
            return None;
        }
        differences.into_iter().reduce(f64::min)
    };
    let (seconds, direction) = match distance_from_majority(ahead) {
        Some(seconds) => (seconds, "ahead of"),
        None => (distance_from_majority(behind)?, "behind"),
    };
    let cause = subject
        .cause("the clock of", "is wrong")
        .evidence(format!("it is at least {seconds:.0}s {direction} a majority of the members"))
        .now(RemedyAction::advice("synchronise it with NTP"));
    Some(cause)
}
