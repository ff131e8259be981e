//! Links between members that are cut, slow or lossy.

use super::subject::{Subject, is_stalled, move_leader, receives, sends};
use crate::cluster::causes::{Cause, Step};
use crate::cluster::health::{Member, is_slow_by_itself, readable};

/// In seconds: etcd's default heartbeat interval.
const GOOD_ROUND_TRIP: f64 = 0.1;
/// In seconds: a pause of a process or a disk from which on it can explain late reads.
const PAUSE: f64 = 0.1;
const MIN_LATE_READS: usize = 3;

const REPAIR: &str = "repair the network between the members";

pub(super) fn link_cut(it: &Subject<'_>) -> Option<Cause> {
    let leader = it.other_leader().filter(|leader| !is_stalled(leader))?;
    if !is_stalled(it.member) || receives(it.member, leader)? {
        return None;
    }
    let cause = it
        .cause(
            "",
            &format!("is cut off from the leader {}", leader.shown_name()),
        )
        .evidence("it runs, but receives nothing from the leader and serves no reads");
    // A member without a leader sends only a request for votes now and then.
    let is_bridge = |other: &&Member| {
        let rate = other
            .work()
            .and_then(|work| work.received_rates.get(&it.member.id));
        other.id != leader.id && !is_stalled(other) && rate.is_some_and(|rate| *rate > 0.0)
    };
    let cause = match it.others().find(is_bridge) {
        Some(bridge) => cause
            .evidence(format!(
                "{} receives messages from both",
                bridge.shown_name()
            ))
            .now(move_leader(bridge)),
        None => it.with_bypass(cause),
    };
    Some(cause.then(Step::advice(REPAIR)))
}

/// A member receives on the connections that it has opened itself. So the leader gets nothing through a blocked port.
pub(super) fn port_blocked(it: &Subject<'_>) -> Option<Cause> {
    let leader = it.other_leader().filter(|_| is_stalled(it.member))?;
    if !receives(it.member, leader)? || !sends(it.member)? || receives(leader, it.member)? {
        return None;
    }
    let urls = it.member.peer_urls.join(", ");
    let cause = it
        .cause("the leader does not reach the peer port of", "")
        .evidence(
            "it receives messages from the leader and responds, but the leader receives nothing",
        )
        .evidence("it serves no reads")
        .now(Step::Advice(format!(
            "allow connections from the other members to {urls}"
        )));
    Some(cause)
}

/// The members whose CPU or disk a read through this one waits for.
fn involved<'a>(it: &'a Subject<'_>) -> impl Iterator<Item = &'a Member> {
    let is_leader = |member: &Member| it.leader.is_some_and(|it| it.id == member.id);
    let members = it.members.iter();
    members.filter(move |member| it.leads() || member.id == it.member.id || is_leader(member))
}

pub(super) fn delay(it: &Subject<'_>) -> Option<Cause> {
    let (time, partner) = it.round_trip().filter(|it| it.0 >= GOOD_ROUND_TRIP)?;
    if involved(it).any(is_slow_by_itself) || it.members.len() == 1 {
        return None;
    }
    let evidence = format!(
        "a round trip to {partner} takes about {}, while disks and CPUs are fast; good is below 100ms",
        readable(time)
    );
    let cause = it.with_effect(
        it.cause("the network link of", "is slow")
            .evidence(evidence),
    );
    Some(it.with_bypass(cause).then(Step::advice(REPAIR)))
}

pub(super) fn loss(it: &Subject<'_>) -> Option<Cause> {
    let late = |member: &Member| member.latency.late_reads;
    let followers = it.others().filter(|it| it.latency.reads > 0);
    // The leader waits only for the fastest followers, so that its own reads hardly show its losses. Those of all followers do.
    let is_common =
        it.leads() && followers.clone().count() > 1 && followers.clone().all(|it| late(it) > 0);
    let affected = followers.filter(|_| is_common).chain([it.member]);
    let late_reads: usize = affected.clone().map(late).sum();
    let is_blamed = is_common || !it.leads() && it.leader.is_some_and(|it| late(it) == 0);
    if !is_blamed || late_reads < MIN_LATE_READS || involved(it).any(has_paused) {
        return None;
    }
    let reads: usize = affected.map(|it| it.latency.reads).sum();
    let through = if is_common { "all members" } else { it.name() };
    let cause = it.cause("the network link of", "loses or delays packets").evidence(format!(
        "{late_reads} of {reads} reads through {through} were at least 200ms late, while disks and CPUs were fast"
    ));
    Some(
        it.with_bypass(it.with_effect(cause))
            .then(Step::advice(REPAIR)),
    )
}

/// Whether the member itself was slow at any time of the sample.
fn has_paused(member: &Member) -> bool {
    let activity = member
        .metrics
        .as_ref()
        .map(|it| it.activity)
        .unwrap_or_default();
    let pauses = [
        member.latency.slowest_check,
        activity.wal_fsync_p99,
        activity.backend_commit_p99,
    ];
    is_slow_by_itself(member) || pauses.into_iter().flatten().any(|it| it >= PAUSE)
}
