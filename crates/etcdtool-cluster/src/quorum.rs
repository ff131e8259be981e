//! The quorum before and after a change: how many members may fail, and whether the cluster would
//! lose it.

/// The smallest number that is more than half of `members`.
pub fn majority(members: usize) -> usize {
    members / 2 + 1
}

/// A member, as far as it matters for the quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Peer {
    pub id: u64,
    /// False for a learner.
    pub votes: bool,
    /// Whether the member responds and has a leader.
    pub healthy: bool,
    pub leads: bool,
}

/// A change of the members, with the ID of the member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlannedChange {
    AddVoter,
    AddLearner,
    Remove(u64),
    /// Remove the member and add a learner, which gets a vote later.
    Replace(u64),
    /// Change the member's peer URLs.
    Update(u64),
    Promote(u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    pub members: usize,
    pub voters: usize,
    /// Healthy voters.
    pub healthy: usize,
}

impl Quorum {
    pub fn of(peers: &[Peer]) -> Self {
        Self::count(peers.iter().map(|peer| (peer.votes, peer.healthy)))
    }

    /// Counts members, each given as whether it votes and whether it is healthy.
    pub(crate) fn count(members: impl Iterator<Item = (bool, bool)>) -> Self {
        let mut quorum = Self { members: 0, voters: 0, healthy: 0 };
        for (votes, is_healthy) in members {
            quorum.members += 1;
            quorum.voters += usize::from(votes);
            quorum.healthy += usize::from(votes && is_healthy);
        }
        quorum
    }

    pub fn learners(&self) -> usize {
        self.members - self.voters
    }

    /// The number of healthy voters that the cluster needs.
    pub fn needed(&self) -> usize {
        majority(self.voters)
    }

    pub fn holds(&self) -> bool {
        self.healthy >= self.needed()
    }

    /// Whether etcd would accept a new member. etcd counts it as a voter that is down, even if it
    /// is a learner. With `needs_all`, as in older versions, or with a single voter, all current
    /// voters must be up instead.
    pub(crate) fn admits_member(&self, needs_all: bool) -> bool {
        let needed =
            if needs_all || self.voters == 1 { self.voters } else { self.voters.div_ceil(2) + 1 };
        self.healthy >= needed
    }

    /// How many more voters may fail; also 0 without a quorum.
    pub fn fault_tolerance(&self) -> usize {
        self.healthy.saturating_sub(self.needed())
    }
}

/// The reason why a change is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Blocker {
    /// The cluster has already lost its quorum.
    NoQuorum,
    LastVoter,
    QuorumLost,
    /// The member to replace still responds.
    Responds,
    /// The member to replace does not respond only because it is defragmenting.
    Defragmenting,
    /// Another voter is down. Older versions of etcd then refuse to add a member.
    OtherVoterDown,
    /// Too many voters are down for etcd to accept a new member, so the command would wait forever.
    TooFewVoters,
    /// There is another learner. By default, etcd refuses a second one.
    OtherLearner,
    /// etcd would list the learner as a voter that never votes.
    ListedAsVoter,
    /// The quorum would need this other voter, whose peer URLs seem to be wrong.
    PeerUnreachable(u64),
    /// The learner has never started.
    NotStarted,
    /// The gRPC proxy hides the members.
    Hidden,
}

/// A risk of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Warning {
    LessTolerance,
    DownUntilStarted,
    DownUntilReached,
    LeaderGoes,
    LearnerDown,
    VotesLater,
}

/// The effect of a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assessment {
    pub before: Quorum,
    /// Immediately after the change: new members and URLs count as down.
    pub after: Quorum,
    pub refusal: Option<Blocker>,
    pub warnings: Vec<Warning>,
}

impl Assessment {
    /// The assessment of an update to the peer URLs that the member already has. Its peers stay
    /// connected, so the request only needs the present quorum.
    pub(crate) fn of_unchanged_urls(before: Quorum) -> Self {
        let refusal = (!before.holds()).then_some(Blocker::NoQuorum);
        Self { before, after: before, refusal, warnings: Vec::new() }
    }
}

/// Predicts how a change affects the quorum. `needs_all` means that etcd adds a member only while
/// all voters are connected.
pub(crate) fn assess(peers: &[Peer], change: PlannedChange, needs_all: bool) -> Assessment {
    let before = Quorum::of(peers);
    let after = Quorum::of(&applied(peers, change));
    // A change that affects only learners cannot cost the quorum.
    let same_voters = before.voters == after.voters && before.healthy == after.healthy;
    let refusal = if after.voters == 0 {
        Some(Blocker::LastVoter)
    } else if !before.holds() {
        Some(Blocker::NoQuorum)
    } else if !same_voters && !after.holds() {
        Some(Blocker::QuorumLost)
    } else if !matches!(change, PlannedChange::Replace(_)) {
        None
    } else if !after.admits_member(needs_all) {
        Some(Blocker::OtherVoterDown)
    } else if after.learners() > 1 {
        Some(Blocker::OtherLearner)
    } else {
        None
    };
    Assessment { before, after, refusal, warnings: warnings(peers, change, before, after) }
}

fn applied(peers: &[Peer], change: PlannedChange) -> Vec<Peer> {
    let mut after = peers.to_vec();
    // A single voter is a quorum at any peer URL, so an update leaves it healthy.
    let alone = Quorum::of(peers).voters == 1;
    if let PlannedChange::Remove(id) | PlannedChange::Replace(id) = change {
        after.retain(|peer| peer.id != id);
    }
    match change {
        PlannedChange::AddVoter | PlannedChange::AddLearner | PlannedChange::Replace(_) => {
            let votes = change == PlannedChange::AddVoter;
            after.push(Peer { id: 0, votes, healthy: false, leads: false });
        }
        PlannedChange::Remove(_) => {}
        PlannedChange::Update(id) => {
            for peer in &mut after {
                if peer.id == id && !alone {
                    peer.healthy = false;
                }
            }
        }
        PlannedChange::Promote(id) => {
            for peer in &mut after {
                if peer.id == id {
                    peer.votes = true;
                }
            }
        }
    }
    after
}

fn warnings(peers: &[Peer], change: PlannedChange, before: Quorum, after: Quorum) -> Vec<Warning> {
    let of = |id| peers.iter().find(|peer| peer.id == id);
    let mut warnings = Vec::new();
    if matches!(change, PlannedChange::Replace(_)) {
        warnings.push(Warning::VotesLater);
    }
    match change {
        PlannedChange::AddVoter => warnings.push(Warning::DownUntilStarted),
        PlannedChange::Remove(id) | PlannedChange::Replace(id)
            if after.voters > 0 && of(id).is_some_and(|peer| peer.leads) =>
        {
            warnings.push(Warning::LeaderGoes);
        }
        PlannedChange::Update(id) if before.voters > 1 && of(id).is_some_and(|peer| peer.votes) => {
            warnings.push(Warning::DownUntilReached);
        }
        PlannedChange::Promote(id) if of(id).is_some_and(|peer| !peer.healthy) => {
            warnings.push(Warning::LearnerDown);
        }
        _ => {}
    }
    if after.holds() && after.fault_tolerance() < before.fault_tolerance() {
        warnings.push(Warning::LessTolerance);
    }
    warnings
}

#[cfg(test)]
mod tests;
