//! The planned change of a member: its effect on the quorum, and whether it is refused.

mod wording;

use etcd_client::proto::PbMember;
pub use wording::name_in_use;

use etcdtool_client::Error;

use crate::quorum::{self, Assessment, Blocker, PlannedChange, Warning};
use crate::{MemberStatus, Presence, Survey, peer_urls};

#[derive(Debug)]
pub struct MembershipPlan {
    pub change: PlannedChange,
    /// The current member, or the one to add.
    pub member: PbMember,
    /// The new peer URLs of an update or a replacement.
    pub new_urls: Option<Vec<String>>,
    pub survey: Survey,
    pub assessment: Assessment,
}

/// The role with which a member is added.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewRole {
    Voter,
    Learner,
}

impl MembershipPlan {
    pub fn add(survey: Survey, name: &str, peer_urls: &[String], role: NewRole) -> Self {
        let change = match role {
            NewRole::Voter => PlannedChange::AddVoter,
            NewRole::Learner => PlannedChange::AddLearner,
        };
        let member = PbMember {
            name: name.to_owned(),
            peer_ur_ls: peer_urls.to_vec(),
            is_learner: role == NewRole::Learner,
            ..PbMember::default()
        };
        Self::new(survey, change, member, None)
    }

    /// Plans the learner for a replacement whose old member is gone or has another name. `waits`
    /// means that the user asked to wait until etcd accepts the learner.
    pub fn add_replacement(survey: Survey, name: &str, peer_urls: &[String], waits: bool) -> Self {
        let mut plan = Self::add(survey, name, peer_urls, NewRole::Learner);
        // Do not refuse because of members in an unknown state, since they may be unreachable only
        // from this machine.
        let is_blocked = !plan.is_acceptable() && !plan.has_unknown_members();
        if is_blocked && !waits {
            plan.assessment.refusal.get_or_insert(Blocker::TooFewVoters);
        }
        plan
    }

    /// Whether a new member has the name of another one. etcd accepts that.
    pub fn has_name_in_use(&self) -> bool {
        let name = &self.member.name;
        let has_name = |it: &MemberStatus| !name.is_empty() && it.member.name == *name;
        // If the URL is also taken, the command is just being repeated, and etcd rejects that
        // itself.
        self.survey.members.iter().any(has_name) && self.check_peer_urls().is_ok()
    }

    /// Fails if another member has one of the new peer URLs, which etcd refuses.
    pub fn check_peer_urls(&self) -> Result<(), Error> {
        // Skip this for a replacement, because a resumed run would find its own new member.
        if matches!(self.change, PlannedChange::Replace(_)) {
            return Ok(());
        }
        let urls = self.new_urls.as_ref().unwrap_or(&self.member.peer_ur_ls);
        let members = self.survey.members.iter().map(|it| &it.member);
        peer_urls::check_unused(urls, members.filter(|it| it.id != self.member.id))
    }

    pub fn remove(survey: Survey, member: PbMember) -> Self {
        Self::new(survey, PlannedChange::Remove(member.id), member, None)
    }

    pub fn replace(survey: Survey, member: PbMember, peer_urls: &[String]) -> Self {
        let refusal = match survey.members.iter().find(|seen| seen.member.id == member.id) {
            Some(seen) if seen.is_defragmenting() => Some(Blocker::Defragmenting),
            Some(seen) if seen.status().is_some() || seen.presence != Presence::Down => {
                Some(Blocker::Responds)
            }
            _ => None,
        };
        let urls = Some(peer_urls.to_vec());
        let mut plan = Self::new(survey, PlannedChange::Replace(member.id), member, urls);
        plan.assessment.refusal = plan.assessment.refusal.or(refusal);
        plan
    }

    /// Plans a change of peer URLs. `unreachable` are the healthy voters that cannot be reached at
    /// their peer URLs.
    pub fn update(
        survey: Survey,
        member: PbMember,
        peer_urls: &[String],
        unreachable: &[u64],
    ) -> Self {
        let urls = Some(peer_urls.to_vec());
        let is_forgotten = member.is_learner && survey.forgets_learners().is_some();
        let mut plan = Self::new(survey, PlannedChange::Update(member.id), member, urls);
        if peer_urls::is_at(&plan.member, peer_urls) {
            plan.assessment = Assessment::of_unchanged_urls(plan.assessment.before);
        }
        if is_forgotten {
            plan.assessment.refusal = Some(Blocker::ListedAsVoter);
        }
        if plan.assessment.refusal.is_none() && plan.needs_unreachable(peer_urls, unreachable) {
            plan.assessment.refusal = unreachable.first().copied().map(Blocker::PeerUnreachable);
        }
        plan
    }

    /// Whether the quorum after an update depends on one of the unreachable voters.
    fn needs_unreachable(&self, new_urls: &[String], unreachable: &[u64]) -> bool {
        let Assessment { before, after, .. } = self.assessment;
        let keeps_urls = self.member.peer_ur_ls.iter().all(|url| new_urls.contains(url));
        // Do not refuse the update if the member's own peer URLs are unreachable, because then
        // either the update corrects them, or this machine has no access to the peers.
        if keeps_urls || unreachable.contains(&self.member.id) {
            return false;
        }
        after.healthy < before.healthy && after.healthy < after.needed() + unreachable.len()
    }

    /// Plans a promotion. `is_awaited` means that the command will wait for a learner that has not
    /// started.
    pub fn promote(survey: Survey, member: PbMember, is_awaited: bool) -> Self {
        let mut plan = Self::new(survey, PlannedChange::Promote(member.id), member, None);
        let is_down = plan.assessment.warnings.contains(&Warning::LearnerDown);
        // A member gets its name at its first start, so an empty name means that it never started.
        if is_down && plan.member.name.is_empty() && !is_awaited {
            plan.assessment.refusal = Some(Blocker::NotStarted);
        }
        plan
    }

    fn new(
        survey: Survey,
        change: PlannedChange,
        member: PbMember,
        new_urls: Option<Vec<String>>,
    ) -> Self {
        let peers = survey.peers(member.id);
        let mut assessment = quorum::assess(&peers, change, survey.needs_all_to_add());
        if survey.behind_proxy.is_some() {
            assessment.refusal = Some(Blocker::Hidden);
            assessment.warnings.clear();
        }
        Self { change, member, new_urls, survey, assessment }
    }

    /// Whether the change could lose the quorum, but keeps it if the members in an unknown state
    /// are healthy.
    fn depends_on_unknown_members(&self) -> bool {
        if self.assessment.refusal != Some(Blocker::QuorumLost) {
            return false;
        }

        let mut peers = self.survey.peers(self.member.id);
        let unknown = self.survey.members.iter().map(MemberStatus::is_unknown);
        for (peer, is_unknown) in peers.iter_mut().zip(unknown) {
            peer.healthy |= is_unknown;
        }
        quorum::assess(&peers, self.change, self.survey.needs_all_to_add()).after.holds()
    }

    /// Whether etcd refuses the change itself, so that --force does not help.
    pub fn is_impossible(&self) -> bool {
        matches!(self.assessment.refusal, Some(Blocker::NotStarted | Blocker::LastVoter))
    }

    /// Whether etcd makes the change as soon as its members have been connected for 5 seconds.
    pub fn is_acceptable(&self) -> bool {
        match self.change {
            PlannedChange::AddVoter | PlannedChange::AddLearner => {
                let needs_all = self.survey.needs_all_to_add();
                self.assessment.before.admits_member(needs_all)
            }
            _ => self.assessment.refusal.is_none(),
        }
    }
}
