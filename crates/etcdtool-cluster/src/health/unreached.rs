//! What is known about members that have no address which this machine can use.

use super::observation::{Member, Observation};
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
        }
    }
}

/// Whether a voter could have failed without changing any finding but those of `members`.
pub fn can_miss_failed_voter(seen: &Observation) -> bool {
    let members = seen.members.as_deref().unwrap_or_default();
    let is_hidden = |member: &Member| {
        !member.is_learner
            && member.presence == Presence::Unknown
            && is_connected(member, members).is_none()
    };
    seen.proxy.is_some() || members.iter().any(is_hidden)
}

/// Whether any other member has a connection to `member`; `None` if none reports its connections.
fn is_connected(member: &Member, members: &[Member]) -> Option<bool> {
    let peers = members.iter().filter(|peer| peer.id != member.id);
    peers.filter_map(|peer| connects(peer, member)).max()
}
