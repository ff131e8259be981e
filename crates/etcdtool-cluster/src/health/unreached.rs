//! Judges members that this machine cannot reach, by the other members' connections to them.

use super::observation::{Member, Observation, Problem};
use super::peers::connects;
use crate::Presence;

/// Marks an unreached member as down if the responding members report that none of them has a
/// connection to it. The survey reads such reports only at the client URLs, and so misses those
/// from `--metrics-url`.
pub(super) fn mark_disconnected(members: &mut [Member]) {
    let are_connected: Vec<_> = members.iter().map(|it| is_connected(it, members)).collect();
    for (member, is_connected) in members.iter_mut().zip(are_connected) {
        if member.presence == Presence::Unknown && is_connected == Some(false) {
            member.presence = Presence::Down;
            member.status = Err(Problem::failed("no responding member is connected to it"));
        }
    }
}

/// Why a voter's failure can go unnoticed if the check `members` is excluded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlindSpot {
    /// The gRPC proxy hides the members.
    Proxy,
    /// No responding member reports its connections.
    NoMetrics,
    /// Only the members' connections are known, which show a dead peer, but not a frozen one.
    OnlyConnections,
}

/// `None` if the state of each voter is known.
pub fn blind_spot(seen: &Observation) -> Option<BlindSpot> {
    if seen.proxy.is_some() {
        return Some(BlindSpot::Proxy);
    }

    let members = seen.members.as_deref().unwrap_or_default();
    let voter = members.iter().find(|it| !it.is_learner && it.presence == Presence::Unknown)?;
    match is_connected(voter, members) {
        None => Some(BlindSpot::NoMetrics),
        Some(_) => Some(BlindSpot::OnlyConnections),
    }
}

/// Whether any other member has a connection to `member`; `None` if none reports its connections.
fn is_connected(member: &Member, members: &[Member]) -> Option<bool> {
    let peers = members.iter().filter(|peer| peer.id != member.id);
    peers.filter_map(|peer| connects(peer, member)).max()
}
