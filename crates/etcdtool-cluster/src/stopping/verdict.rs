//! The rule for stopping members: the remaining voters that serve reads must be a majority of all
//! voters. If they have to elect a leader, that majority must also be connected to each other.

use crate::Id;
use crate::links::{Links, are_linked};
use crate::quorum::majority;

/// A voter that would keep running.
#[derive(Clone, Debug)]
pub struct Voter {
    pub id: u64,
    pub name: String,
    /// Why the voter has not served a linearizable read.
    pub(super) read_failure: Option<String>,
    /// `None` if the voter's metrics were not read.
    pub(super) links: Option<Links>,
}

#[derive(Clone, Debug)]
pub struct StopFacts {
    /// The number of all voters, including those that are down or would stop.
    pub voters: usize,
    pub remaining: Vec<Voter>,
    /// Whether the leader would stop, or is unknown.
    pub(super) needs_election: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopVerdict {
    Yes,
    /// The remaining voters are not a majority even if all of them work, so waiting cannot help.
    TooFewVoters,
    /// Too few of the remaining voters serve reads.
    TooFewServing,
    /// Enough voters serve reads, but they could not elect a leader.
    LinksMissing,
    /// Enough voters serve reads, but no metrics show that they could elect a leader.
    LinksUnknown,
}

impl StopFacts {
    pub fn verdict(&self) -> StopVerdict {
        let needed = self.needed();
        let serving = self.serving();
        if self.remaining.len() < needed {
            StopVerdict::TooFewVoters
        } else if serving.len() < needed {
            StopVerdict::TooFewServing
        } else if !self.needs_election || has_group(&serving, needed, |link| link == Some(true)) {
            StopVerdict::Yes
        } else if has_group(&serving, needed, |link| link != Some(false)) {
            StopVerdict::LinksUnknown
        } else {
            StopVerdict::LinksMissing
        }
    }

    /// The number of voters that the quorum needs.
    pub fn needed(&self) -> usize {
        majority(self.voters)
    }

    /// The remaining voters that have served a read.
    pub fn serving(&self) -> Vec<&Voter> {
        self.remaining.iter().filter(|it| it.read_failure.is_none()).collect()
    }

    /// Why a remaining voter does not count. A link is a problem only if it decides the verdict.
    pub fn problem(&self, voter: &Voter) -> Option<String> {
        if voter.read_failure.is_some() {
            return voter.read_failure.clone();
        }
        let (state, text) = match self.verdict() {
            StopVerdict::LinksMissing => (Some(false), "it has no connection to"),
            StopVerdict::LinksUnknown => (None, "no metrics show whether it is connected to"),
            StopVerdict::Yes | StopVerdict::TooFewVoters | StopVerdict::TooFewServing => {
                return None;
            }
        };
        let mut peers = Vec::new();
        for peer in self.serving() {
            if peer.id != voter.id && link(voter, peer) == state {
                peers.push(peer.name.as_str());
            }
        }
        if peers.is_empty() { None } else { Some(format!("{text} {}", peers.join(", "))) }
    }
}

/// Whether two voters are connected; `None` if that is unknown.
fn link(one: &Voter, other: &Voter) -> Option<bool> {
    let there = one.links.as_ref().map(|links| links.reaches(Id(other.id)));
    let back = other.links.as_ref().map(|links| links.reaches(Id(one.id)));
    are_linked(there, back)
}

/// Whether there are `size` voters among which every link is usable.
fn has_group(voters: &[&Voter], size: usize, is_usable: fn(Option<bool>) -> bool) -> bool {
    if size == 0 {
        return true;
    }
    let Some((first, others)) = voters.split_first() else {
        return false;
    };
    let mut peers = others.to_vec();
    peers.retain(|peer| is_usable(link(first, peer)));
    has_group(&peers, size - 1, is_usable) || has_group(others, size, is_usable)
}
