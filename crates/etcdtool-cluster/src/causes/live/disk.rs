//! Disks that are slow or hang.

use etcdtool_client::base::counted;

use super::subject::{Subject, is_stalled, receives, sends};
use crate::causes::{Cause, RemedyAction, safety};
use crate::health::{Member, readable};

/// Blame the disk only if syncs take this many times as long as the response delay, because a CPU
/// shortage also slows syncs.
const MIN_CPU_RATIO: f64 = 1.5;
/// Replaces `MIN_CPU_RATIO` for a member that is short of CPU, because throttling can pause it in
/// the middle of a sync.
const MIN_LIMITED_CPU_RATIO: f64 = 4.0;
/// A sync time in seconds that load cannot explain.
const VERY_SLOW: f64 = 0.1;
/// Replaces `VERY_SLOW` for a member that is an outlier.
const VERY_SLOW_OUTLIER: f64 = 0.05;
/// Stalls count as recent or regular if there is at least one per this many seconds of uptime. The
/// metrics have no timestamps.
const STALL_INTERVAL: f64 = 3600.0;

const FASTER_DISK: &str = "move its data to a faster disk, or move other writers off its disk";

/// Detects a hung disk. The raft loop waits for each sync, so the member commits nothing and sends
/// nothing.
pub(super) fn hangs(subject: &Subject<'_>) -> Option<Cause> {
    let work = subject.member.work()?;
    if !is_stalled(subject.member) {
        return None;
    }
    let input = match subject.other_leader() {
        Some(leader) if receives(subject.member, leader)? => {
            "is receiving messages from the leader"
        }
        None if subject.leads() && work.pending_proposals > 0.0 => "has pending writes",
        _ => return None,
    };
    if work.committed_entries > 1.0 || sends(subject.member)? {
        return None;
    }
    let evidence = format!("it {input}, but is not saving log entries or sending anything");
    let mut cause = subject.cause("the disk of", "is hung").evidence(evidence);
    if safety::can_stop(subject.members, subject.member.id) {
        let stop = format!("stop {}, so that its clients fail over", subject.name());
        cause = cause.now(RemedyAction::advice(stop));
    }
    Some(cause.then(RemedyAction::advice(
        "repair the disk or its mount, and restart the member with its existing data",
    )))
}

/// Detects a very slow disk. Runs before the load rules, because requests that pile up behind a
/// slow disk look like overload.
pub(super) fn very_slow(subject: &Subject<'_>) -> Option<Cause> {
    let (sync, stands_out) = slow_syncs(subject)?;
    let limit = if stands_out { VERY_SLOW_OUTLIER } else { VERY_SLOW };
    if sync >= limit { slow(subject) } else { None }
}

pub(super) fn slow(subject: &Subject<'_>) -> Option<Cause> {
    let sync = readable(slow_syncs(subject)?.0);
    let others = match subject.slowest_sync_of_others() {
        Some(slowest) => format!("the others take at most {}, and ", readable(slowest)),
        None => String::new(),
    };
    let evidence = format!("syncing its log takes {sync}; {others}it should be under 10ms");
    let cause = subject.with_effect(subject.cause("the disk of", "is slow").evidence(evidence));
    Some(subject.with_bypass(cause).then(RemedyAction::advice(FASTER_DISK)))
}

/// Like `slow_syncs` in `health`, but ignores a high mean that a single sync or a CPU shortage
/// explains.
fn slow_syncs(subject: &Subject<'_>) -> Option<(f64, bool)> {
    let work = subject.member.work();
    // Reports of earlier releases have no sync time for fewer than five syncs, so fall back to the
    // mean of just a few very slow ones.
    let few = work.filter(|it| it.slow_syncs >= 2.0 && it.sync_seconds >= 0.25);
    let (sync, stands_out) = subject.slow_syncs().or(few.map(|it| (it.sync_seconds, false)))?;
    let share = if stands_out { 0.2 } else { 0.5 };
    let is_steady = work.is_none_or(|it| it.slow_syncs >= (it.syncs * share).max(2.0));
    let ratio =
        if subject.cpu_shortage().is_some() { MIN_LIMITED_CPU_RATIO } else { MIN_CPU_RATIO };
    let is_own = sync > subject.member.delay_seconds.unwrap_or(0.0) * ratio;
    (is_steady && is_own).then_some((sync, stands_out))
}

pub(super) fn stalled(subject: &Subject<'_>) -> Option<Cause> {
    let (evidence, _) =
        stalls(subject.member, subject.taken).filter(|(_, is_recent)| *is_recent)?;
    let cause = subject
        .cause("the disk of", "has stalled")
        .evidence(evidence)
        .now(RemedyAction::advice(
            "find out what was using the disk at the time: search the member's log for 'slow fdatasync'",
        ))
        .then(RemedyAction::advice(FASTER_DISK));
    Some(cause)
}

/// Describes the syncs that took over a second, and returns whether they are recent or regular.
pub(super) fn stalls(member: &Member, now: i64) -> Option<(String, bool)> {
    let count = Some(member.work()?.stalled_syncs).filter(|it| *it > 0.0)?;
    let uptime = (now as f64 - member.metrics.as_ref().ok()?.started?).max(1.0);
    let sentence = format!(
        "{} of {}'s log took more than a second since it started {} ago",
        counted(count as u64, "sync", "syncs"),
        member.shown_name(),
        readable(uptime.round()),
    );
    Some((sentence, uptime / count <= STALL_INTERVAL))
}
