//! Running members that other members cannot connect to. Only the members' own reports count,
//! because a peer port is often closed to clients.

use etcdtool_client::base::Suggestion;

use super::check::Check;
use super::findings::{Finding, Level};
use super::observation::{Member, Observation, count_quorum};
use crate::links::{Links, are_linked};

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let mut findings = Vec::new();
    for [one, other] in unlinked_voters(members) {
        let level = if has_lasted(one) && has_lasted(other) { Level::Warn } else { Level::Note };
        let message = format!(
            "and {} cannot connect to each other, so the cluster may not survive the failure of another member",
            other.shown_name()
        );
        let finding = Finding::of(one, level, Check::Network, message).aside();
        findings.push(finding.command(Suggestion::on_cluster("diagnose")));
    }

    for member in members {
        if is_closed_to_peers(member, members) {
            let message = format!(
                "cannot be reached by the other members at its peer URL {}",
                member.peer_urls.join(",")
            );
            let finding = Finding::of(member, Level::Note, Check::Network, message).aside();
            findings.push(finding.command(Suggestion::on_cluster("diagnose")));
        }
    }
    findings
}

/// The links of a member that works. A member that is down or has no leader has its own finding.
fn links(member: &Member) -> Option<&Links> {
    if member.is_healthy() { member.metrics.as_ref().ok()?.links.as_ref() } else { None }
}

/// Whether the member's missing links have lasted throughout the sample.
pub(crate) fn has_lasted(member: &Member) -> bool {
    links(member).is_some_and(|it| it.has_two_samples)
}

/// Whether `from` has a connection to `to`; `None` if that is unknown.
pub(super) fn connects(from: &Member, to: &Member) -> Option<bool> {
    Some(links(from)?.reaches(to.id))
}

/// The pairs of voters that have no connection in either direction.
pub(crate) fn unlinked_voters(members: &[Member]) -> Vec<[&Member; 2]> {
    let mut voters: Vec<_> = members.iter().filter(|it| !it.is_learner).collect();
    voters.sort_by_key(|it| it.shown_name());

    let mut pairs = Vec::new();
    for (index, &one) in voters.iter().enumerate() {
        for &other in voters.iter().skip(index + 1) {
            if are_linked(connects(one, other), connects(other, one)) == Some(false) {
                pairs.push([one, other]);
            }
        }
    }
    pairs
}

/// Whether the member connects to a peer that cannot connect back, and no other peer can either.
pub(crate) fn is_closed_to_peers(member: &Member, members: &[Member]) -> bool {
    let mut has_one_way_link = false;
    for peer in members.iter().filter(|it| it.id != member.id) {
        match connects(peer, member) {
            Some(true) => return false,
            Some(false) => has_one_way_link |= connects(member, peer) == Some(true),
            None => {}
        }
    }
    has_one_way_link
}

/// How many more voters may fail. Each pair without a connection can cost the quorum one vote.
pub fn fault_tolerance(members: &[Member]) -> usize {
    count_quorum(members).fault_tolerance().saturating_sub(unlinked_voters(members).len())
}
