//! Voters that are not reached from here, and exchange no raft heartbeats with a member that is.
//!
//! A follower exchanges those only with the leader, but keeps a connection to every peer. For an
//! addition or a removal, such voters count as healthy if two surveys show that the follower's
//! connections have stayed active, and that none of its peers has gone silent.
//!
//! That misses a voter whose disk hangs, whose messages do not reach the leader, or that freezes
//! late in the wait. With an election timeout of several seconds, it can also miss a voter that is
//! cut off from the leader. The plan therefore warns that these voters were not checked.

use std::time::Duration;

use super::MembershipPlan;
use crate::quorum::{self, PlannedChange, Refusal};
use crate::{MemberStatus, Presence, Survey};

impl MembershipPlan {
    /// How long to wait for a second survey. `None` if that could not change the decision.
    pub fn time_to_second_survey(&self) -> Option<Duration> {
        let traffic = self.survey.traffic.as_ref()?;
        let can_help = matches!(self.change, PlannedChange::AddVoter | PlannedChange::Remove(_))
            && !traffic.has_older_peer
            && self.depends_on_unknown_members();
        can_help.then(|| traffic.time_to_compare())
    }

    /// Plans the change again on the second survey, and counts the voters that it shows to run.
    pub fn repeat_with(&mut self, later: Survey) {
        let earlier = self.survey.traffic.take();
        *self = Self::new(later, self.change, self.member.clone(), None);
        // This also keeps connections from making up for a quorum that was lost in the meantime.
        if !self.depends_on_unknown_members() {
            return;
        }

        let (Some(earlier), Some(traffic)) = (&earlier, &self.survey.traffic) else {
            return;
        };
        if !traffic.shows_all_peers_since(earlier) {
            self.may_have_frozen_peer = true;
            return;
        }

        let mut survey = self.survey.clone();
        let mut unchecked = Vec::new();
        for voter in survey.members.iter_mut().filter(|it| !it.member.is_learner) {
            if voter.is_unknown() && traffic.is_connected_to(voter.member.id) {
                voter.presence = Presence::Up;
                unchecked.push(voter.member.id);
            }
        }
        *self = Self { unchecked, ..Self::new(survey, self.change, self.member.clone(), None) };
    }

    /// Whether the change could lose the quorum, but keeps it if the members in an unknown state
    /// are healthy.
    pub(super) fn depends_on_unknown_members(&self) -> bool {
        if self.assessment.refusal != Some(Refusal::QuorumLost) {
            return false;
        }

        let mut peers = self.survey.peers(self.member.id);
        let unknown = self.survey.members.iter().map(MemberStatus::is_unknown);
        for (peer, is_unknown) in peers.iter_mut().zip(unknown) {
            peer.healthy |= is_unknown;
        }
        quorum::assess(&peers, self.change, self.survey.needs_all_to_add()).after.holds()
    }
}
