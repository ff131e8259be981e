//! A member's process: its CPU, its clock, and maintenance that locks its database.

use super::subject::Subject;
use crate::causes::{Cause, RemedyAction};
use crate::health::{MAX_CLOCK_DIFFERENCE, Member, readable};
use crate::quorum::majority;

/// The fraction of the sample that a compaction must take to be a cause. Routine compactions
/// usually take much less.
const COMPACTION_SHARE: f64 = 0.33;

pub(super) fn defragmentation(it: &Subject<'_>) -> Option<Cause> {
    it.member.work().filter(|it| it.is_defragmenting)?;
    let cause = it
        .cause("", "defragments its database")
        .evidence("its metrics show a defragmentation, during which it serves no requests")
        .now(RemedyAction::advice(
            "wait until it has finished, and send clients to the other members",
        ))
        .then(RemedyAction::advice("defragment when there is little load, one member at a time"));
    Some(cause)
}

pub(super) fn compaction(it: &Subject<'_>) -> Option<Cause> {
    let work = it.member.work().filter(|it| it.compaction_share >= COMPACTION_SHARE)?;
    // Cap the share at 100%, because a batch that began before the sample is counted in full.
    let percent = work.compaction_share.min(1.0) * 100.0;
    let evidence = format!("the compaction has locked its database for {percent:.0}% of the time");
    let cause = it
        .with_effect(it.cause("", "removes many old revisions").evidence(evidence))
        .now(RemedyAction::advice("wait until it has finished"))
        .then(RemedyAction::advice(
            "compact more often, so that each compaction removes fewer revisions",
        ));
    Some(cause)
}

pub(super) fn cpu(it: &Subject<'_>) -> Option<Cause> {
    let [own, others] = it.cpu_shortage()?.map(readable);
    let mut cause = it.cause("", "lacks CPU").evidence(format!(
        "it typically delays its responses by {own}, most others by {others} or less"
    ));
    let cores = it.member.work().map(|it| format!("it uses {:.2} cores", it.cpu));
    cause.evidence.extend(cores);
    let for_good =
        RemedyAction::advice("raise its CPU limit, or move other processes away from its machine");
    Some(it.with_bypass(it.with_effect(cause)).then(for_good))
}

/// Detects a wrong clock. A member is blamed only if its clock differs from the clocks of a
/// majority.
pub(super) fn clock(it: &Subject<'_>) -> Option<Cause> {
    let clock = |member: &Member| member.metrics.as_ref().ok()?.clock_difference;
    let [low, high] = clock(it.member)?;
    let others = it.others().filter_map(clock);
    let ahead = others.clone().map(|[_, other]| low - other);
    let behind = others.map(|[other, _]| other - high);
    let voters = it.members.iter().filter(|it| !it.is_learner).count();
    let directions: [(Vec<_>, _); 2] =
        [(ahead.collect(), "ahead of"), (behind.collect(), "behind")];
    let (seconds, direction) =
        directions.into_iter().find_map(|(mut differences, direction)| {
            differences.retain(|it| *it > MAX_CLOCK_DIFFERENCE);
            let least = differences.iter().copied().reduce(f64::min)?;
            (differences.len() >= majority(voters)).then_some((least, direction))
        })?;
    let cause = it
        .cause("the clock of", "is wrong")
        .evidence(format!("it is at least {seconds:.0}s {direction} the clocks of a majority"))
        .now(RemedyAction::advice("synchronise it with NTP"));
    Some(cause)
}
