//! Links between members that are cut, slow or lossy.

use etcdtool_client::base::{Suggestion, message};

use super::subject::{Subject, is_stalled, move_leader, receives, sends};
use crate::causes::{Cause, RemedyAction};
use crate::health::peers::{has_lasted, is_closed_to_peers, unlinked_voters};
use crate::health::{Member, has_backlog, readable};

/// In seconds: etcd's default heartbeat interval.
const GOOD_ROUND_TRIP: f64 = 0.1;
/// Blame the network only if a delay is this many times longer than a member's CPU or disk can
/// explain.
const MIN_RATIO: f64 = 2.0;
const MIN_LATE_READS: usize = 3;
/// Late reads needed at every follower to blame the leader's link. One is too few, because a single
/// pause of the leader delays a read at every member.
const MIN_LATE_READS_OF_EACH: usize = 2;

const REPAIR: &str = "repair the network between the members";

pub(super) fn link_cut(subject: &Subject<'_>) -> Option<Cause> {
    let leader = subject.other_leader().filter(|leader| !is_stalled(leader))?;
    if !is_stalled(subject.member) || receives(subject.member, leader)? {
        return None;
    }
    let cause = subject
        .cause("", &format!("is cut off from the leader {}", leader.shown_name()))
        .evidence("it is running, but receives nothing from the leader and is not serving reads");
    // Accept any traffic at all, because a member without a leader sends only occasional vote
    // requests.
    let is_bridge = |other: &&Member| {
        let rate =
            other.work().and_then(|it| it.received_rates.get(&subject.member.id.to_string()));
        other.id != leader.id && !is_stalled(other) && rate.is_some_and(|rate| *rate > 0.0)
    };
    let cause = match subject.others().find(is_bridge) {
        Some(bridge) => cause
            .evidence(format!("{} receives messages from both", bridge.shown_name()))
            .now(move_leader(bridge)),
        None => subject.with_bypass(cause),
    };
    Some(cause.then(RemedyAction::advice(REPAIR)))
}

/// Detects a blocked peer port. A member receives over connections that it opens itself, so the
/// member still gets the leader's messages, but the leader gets nothing back.
pub(super) fn port_blocked(subject: &Subject<'_>) -> Option<Cause> {
    let leader = subject.other_leader()?;
    if !is_stalled(subject.member)
        || !receives(subject.member, leader)?
        || !sends(subject.member)?
        || receives(leader, subject.member)?
    {
        return None;
    }
    let urls = subject.member.peer_urls.join(", ");
    let cause = subject
        .cause("the leader cannot reach the peer port of", "")
        .evidence(
            "it receives messages from the leader and responds, but the leader receives nothing",
        )
        .evidence("it is not serving reads")
        .now(RemedyAction::advice(format!("allow connections from the other members to {urls}")));
    Some(cause)
}

/// Detects a member that still serves clients, although peers cannot connect to it.
pub(super) fn link_missing(subject: &Subject<'_>) -> Option<Cause> {
    let member = subject.member;
    if is_stalled(member) || !has_lasted(member) {
        return None;
    }

    let urls = member.peer_urls.join(",");
    if is_closed_to_peers(member, subject.members) {
        let advice = message!(
            "make {} listen on {urls} with --listen-peer-urls, and check its firewall and its peer certificate; if the member has moved, correct its URL with `{}`",
            subject.name(),
            Suggestion::on_cluster("member update")
        );
        let cause = subject
            .cause("the other members cannot connect to", &format!("at its peer URL {urls}"))
            .evidence("their metrics show no connection to it; it works only over connections that it opens itself");
        return Some(cause.now(RemedyAction::advice(advice)));
    }

    let [_, other] = unlinked_voters(subject.members).into_iter().find(|[one, other]| {
        one.id == member.id && !is_stalled(other) && !is_closed_to_peers(other, subject.members)
    })?;
    let advice = format!("allow connections between {urls} and {}", other.peer_urls.join(","));
    let cause = subject
        .cause("", &format!("and {} cannot connect to each other", other.shown_name()))
        .evidence("their metrics show no connection in either direction");
    Some(cause.now(RemedyAction::advice(advice)))
}

/// The members whose CPU or disk can delay a read through this member.
fn involved<'a>(subject: &'a Subject<'_>) -> impl Iterator<Item = &'a Member> {
    let is_leader = |member: &Member| subject.leader.is_some_and(|it| it.id == member.id);
    subject.members.iter().filter(move |member| {
        subject.leads() || member.id == subject.member.id || is_leader(member)
    })
}

/// How long reads typically wait for the majority: the leader's mean read time minus its fastest
/// read time. 0 for the leader itself. A follower's reads include this wait, so a slow member in
/// the majority delays them even over a good link.
fn majority_pause(subject: &Subject<'_>) -> f64 {
    let pause = |leader: &Member| Some(leader.latency.read? - leader.latency.fastest_read?);
    subject.other_leader().and_then(pause).unwrap_or(0.0)
}

pub(super) fn delay(subject: &Subject<'_>) -> Option<Cause> {
    let (time, partner) = subject.round_trip().filter(|it| it.0 >= GOOD_ROUND_TRIP)?;
    let mut pauses = involved(subject).map(typical_pause).chain([majority_pause(subject)]);
    if subject.members.len() == 1 || pauses.any(|pause| time < pause * MIN_RATIO) {
        return None;
    }
    let evidence = format!(
        "a round trip to {partner} takes about {}, which disk and CPU delays do not explain; it should be under 100ms",
        readable(time)
    );
    let cause =
        subject.with_effect(subject.cause("the network link of", "is slow").evidence(evidence));
    Some(subject.with_bypass(cause).then(RemedyAction::advice(REPAIR)))
}

pub(super) fn loss(subject: &Subject<'_>) -> Option<Cause> {
    let late = |member: &Member| member.latency.late_reads;
    let followers = subject.others().filter(|it| it.latency.reads > 0);
    // The leader waits only for the fastest followers, so its packet loss hardly shows in its own
    // reads. Look for late reads at all followers instead.
    let is_common = subject.leads()
        && followers.clone().count() > 1
        && followers.clone().all(|it| late(it) >= MIN_LATE_READS_OF_EACH);
    let mut affected: Vec<&Member> = Vec::new();
    if is_common {
        affected.extend(followers);
    }
    affected.push(subject.member);

    let late_reads: usize = affected.iter().copied().map(late).sum();
    let is_blamed =
        is_common || (!subject.leads() && subject.leader.is_some_and(|it| late(it) == 0));
    let late_by = affected.iter().filter_map(|it| it.latency.late_by).reduce(f64::min)?;
    // Count the leader's pause twice, because a late read may have missed one confirmation and
    // waited for the next.
    let is_explained = involved(subject)
        .map(longest_pause)
        .chain([2.0 * majority_pause(subject)])
        .any(|pause| late_by < pause * MIN_RATIO);
    if !is_blamed || late_reads < MIN_LATE_READS || is_explained {
        return None;
    }

    let reads: usize = affected.iter().map(|it| it.latency.reads).sum();
    let through = if is_common { "all members" } else { &subject.name() };
    let cause = subject.cause("the network link of", "is dropping or delaying packets").evidence(format!(
        "{late_reads} of {reads} reads through {through} were about {} late, which disk and CPU delays do not explain", readable(late_by)
    ));
    Some(subject.with_bypass(subject.with_effect(cause)).then(RemedyAction::advice(REPAIR)))
}

/// The typical time that a read waits for the member itself: twice its CPU delay plus its disk
/// delay. Infinite if unknown.
fn typical_pause(member: &Member) -> f64 {
    if has_backlog(member) {
        return f64::INFINITY;
    }
    let delay = 2.0 * member.delay_seconds.unwrap_or(0.0);
    match &member.metrics {
        Ok(metrics) => {
            let syncs = metrics.work.as_ref().map(|it| it.sync_seconds);
            let activity = metrics.activity;
            let disk = [syncs, activity.wal_fsync_mean, activity.backend_commit_p99];
            delay + disk.into_iter().flatten().fold(0.0, f64::max)
        }
        Err(_) if member.is_up() => f64::INFINITY,
        Err(_) => 0.0,
    }
}

/// The longest time that a read waits for the member itself: the maximum of its slowest CPU-only
/// request, its p99 WAL sync time and `typical_pause`.
fn longest_pause(member: &Member) -> f64 {
    let sync = member.metrics.as_ref().ok().and_then(|it| it.activity.wal_fsync_p99);
    [member.latency.slowest_check, sync].into_iter().flatten().fold(typical_pause(member), f64::max)
}
