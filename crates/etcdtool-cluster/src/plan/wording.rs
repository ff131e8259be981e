//! The sentences for a planned change of a member: its refusal, its warnings, and the text before a
//! prompt.

use etcd_client::proto::PbMember;
use etcdtool_client::Error;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{
    self, Message, Suggestion, counted, joined_with_and, message, printable,
};
use etcdtool_client::majority_hint;

use super::MembershipPlan;
use crate::member_url::is_loopback;
use crate::quorum::{Blocker, PlannedChange, Quorum, Warning};
use crate::{MemberStatus, Presence, naming, peer_urls};

const USE_OWN_URL: &str = "--peer-urls needs the address of the new member, usually with port 2380";

/// Describes the problem of a new member with the name of another one.
pub fn name_in_use(name: &str) -> String {
    let name = printable(name.as_bytes());
    format!("another member is already named {name}, so the new member will not be able to start")
}

impl MembershipPlan {
    /// Refuses to add a member that could never start. etcd accepts it, and as a voter it would
    /// count as down for good.
    pub fn addition_refusal(&self) -> Option<base::Refusal> {
        if !matches!(self.change, PlannedChange::AddVoter | PlannedChange::AddLearner) {
            return None;
        }
        if self.has_name_in_use() {
            let remedy = message!(
                "choose another name, or replace a dead member with `{}`",
                Suggestion::on_cluster("member replace").operand(&self.member.name)
            );
            return Some(base::Refusal::new(name_in_use(&self.member.name), remedy));
        }
        Some(base::Refusal::new(self.find_client_url()?, USE_OWN_URL))
    }

    /// The warning for an update or a replacement with another member's client URL.
    pub fn client_url_conflict(&self) -> Option<String> {
        self.new_urls.as_ref()?;
        Some(format!("{}: {USE_OWN_URL}", self.find_client_url()?))
    }

    /// Describes a new peer URL at which another member serves clients.
    fn find_client_url(&self) -> Option<String> {
        let urls = self.new_urls.as_ref().unwrap_or(&self.member.peer_ur_ls);
        let others: Vec<_> = self
            .survey
            .members
            .iter()
            .map(|it| &it.member)
            .filter(|it| it.id != self.member.id)
            .collect();
        let (url, owner) = peer_urls::find_client_url(urls, &others)?;
        let url = printable(url.as_bytes());
        let owner = naming::name(owner);
        Some(format!("{url} is a client URL of member {owner}"))
    }

    /// The warning for a new member on another machine, which cannot reach a loopback peer URL.
    pub fn loopback_conflict(&self) -> Option<String> {
        let urls = match self.change {
            PlannedChange::AddVoter | PlannedChange::AddLearner => &self.member.peer_ur_ls,
            PlannedChange::Replace(_) => self.new_urls.as_ref()?,
            _ => return None,
        };
        if urls.iter().any(|url| is_loopback(url) || url.starts_with("unix")) {
            return None;
        }

        let mut others =
            self.survey.members.iter().map(|it| &it.member).filter(|it| it.id != self.member.id);
        let local = others.find(|it| it.peer_ur_ls.iter().all(|url| is_loopback(url)))?;
        let url = printable(local.peer_ur_ls.first()?.as_bytes());
        let name = naming::name(local);
        Some(format!(
            "member {name} has the loopback peer URL {url}, which another machine cannot reach: give it a reachable URL with 'member update' and --listen-peer-urls, and use that URL in the new member's --initial-cluster"
        ))
    }

    /// The warning for a second learner. Only the server can tell whether it has a higher limit.
    pub fn learner_conflict(&self) -> Option<String> {
        if self.change != PlannedChange::AddLearner {
            return None;
        }
        let learner = self.survey.members.iter().find(|it| it.member.is_learner)?;
        let name = naming::name(&learner.member);
        Some(format!(
            "member {name} is already a learner, and etcd allows only one by default: promote or remove it first, unless the servers have a higher --max-learners"
        ))
    }

    /// The warning for a new member that etcd would refuse, although the quorum allows it.
    pub fn admission_warning(&self) -> Option<String> {
        if self.is_acceptable() || self.assessment.refusal.is_some() {
            return None;
        }
        // A member in an unknown state may be unreachable only from this machine.
        let verb = if self.has_unknown_members() { "may fail" } else { "would fail" };
        Some(format!(
            "the change {verb}: {}, unless the servers have --strict-reconfig-check=false",
            self.too_few_voters()
        ))
    }

    fn too_few_voters(&self) -> String {
        let names: Vec<_> = self.voters_down().map(naming::short_name).collect();
        let verb = is_or_are(names.len());
        let names = printable(names.join(" and ").as_bytes()).into_owned();
        format!("etcd does not accept new members while {names} {verb} down")
    }

    /// Lists the `chosen` members, as in `m2, m3 and m4`.
    fn names(&self, chosen: impl Fn(&MemberStatus) -> bool) -> String {
        let members = self.survey.members.iter().filter(|it| chosen(it));
        let mut names: Vec<_> = members.map(|it| naming::short_name(&it.member)).collect();
        names.sort();
        printable(joined_with_and(&names).as_bytes()).into_owned()
    }

    /// Why the change needs `--force`.
    pub fn refusal(&self) -> Option<String> {
        let before = self.assessment.before;
        let after = self.assessment.after;
        Some(match self.assessment.refusal? {
            Blocker::NoQuorum => format!(
                "only {} {} known to be healthy, and {} needed",
                of_voters(before),
                is_or_are(before.healthy),
                counted(before.needed(), "is", "are")
            ),
            Blocker::LastVoter => "it is the last voter".to_owned(),
            Blocker::Responds if self.has_unknown_members() => {
                "it may still be running, and its data would be lost".to_owned()
            }
            Blocker::Responds => "it is still responding, and its data would be lost".to_owned(),
            Blocker::Defragmenting => {
                "it is only defragmenting, and its data would be lost".to_owned()
            }
            Blocker::OtherVoterDown => {
                "another voter is down, and etcd could then refuse to add the new member".to_owned()
            }
            Blocker::TooFewVoters => self.too_few_voters(),
            Blocker::OtherLearner => {
                "there is another learner, and etcd could then refuse to add the new member"
                    .to_owned()
            }
            Blocker::ListedAsVoter => format!(
                "etcd {} would list the learner as a voter from then on, though it would never vote and could not be promoted",
                self.survey.forgets_learners().unwrap_or_default()
            ),
            Blocker::PeerUnreachable(id) => {
                let name = self
                    .survey
                    .members
                    .iter()
                    .map(|it| &it.member)
                    .find(|it| it.id == id)
                    .map(naming::name);
                format!(
                    "the quorum would need {}, which cannot be reached at its peer URLs",
                    name.unwrap_or_default()
                )
            }
            Blocker::NotStarted => "it has not started yet".to_owned(),
            Blocker::Hidden => {
                "etcd's gRPC proxy hides the members, so the effect on the quorum is unknown"
                    .to_owned()
            }
            Blocker::QuorumLost if self.has_unknown_members() => format!(
                "the cluster could lose its quorum: only {} {} known to stay healthy, and {} needed",
                of_voters(after),
                is_or_are(after.healthy),
                counted(after.needed(), "is", "are")
            ),
            Blocker::QuorumLost => format!(
                "the cluster would lose its quorum: {} would be healthy, and {} needed",
                of_voters(after),
                counted(after.needed(), "is", "are")
            ),
        })
    }

    /// The hint for a refusal.
    pub fn advice(&self) -> Message {
        let mut problems = self
            .survey
            .members
            .iter()
            .filter(|it| !it.is_healthy())
            .filter_map(|it| it.answer.as_ref().err());
        // If the settings kept a member from being contacted, it may be healthy, so show that
        // error's hint instead.
        if let Some(hint) = problems.find(|it| it.is_untried()).and_then(Error::hint_message) {
            return hint.clone();
        }

        if self.depends_on_unknown_members() {
            return self.how_to_check_members().into();
        }

        let advice = match (self.change, self.assessment.refusal) {
            (_, Some(Blocker::NoQuorum)) => return self.how_to_find_quorum(),
            (_, Some(Blocker::Hidden)) => {
                "set --endpoints to the addresses of the members; --force does it anyway"
            }
            (_, Some(Blocker::Responds)) if self.has_unknown_members() => {
                "use an endpoint of the leader, which shows the state of all members, or reach them with --endpoint-map; --force does it anyway"
            }
            (PlannedChange::AddVoter, Some(Blocker::QuorumLost)) if !self.is_acceptable() => {
                "start the members that are down first, or remove those that are lost for good; even with --force, etcd refuses this unless it runs with --strict-reconfig-check=false"
            }
            (PlannedChange::AddVoter, Some(Blocker::QuorumLost)) => {
                "add it with --learner, start it, then promote it; or start the members that are down first; --force adds it anyway"
            }
            (PlannedChange::Update(_), Some(Blocker::QuorumLost)) => {
                "start the members that are down first; --force updates it anyway, which is safe if the new URLs are correct"
            }
            (_, Some(Blocker::ListedAsVoter)) => {
                "remove the learner and add it again with the new URLs; etcd 3.5.31, 3.6.12 and later do not have this bug; --force updates it anyway"
            }
            (PlannedChange::Replace(_), Some(Blocker::LastVoter)) => {
                return message!(
                    "the other members have no data: restore a backup with `{}`",
                    Suggestion::local("snapshot restore --in-place")
                );
            }
            (_, Some(Blocker::PeerUnreachable(_))) => {
                "first restart the unreachable member with the address and scheme of its peer URLs in --listen-peer-urls, or correct its URLs with 'member update'; --force skips this check"
            }
            (_, Some(Blocker::NotStarted)) => {
                "start the learner, then run this command with --wait"
            }
            (_, Some(Blocker::Responds)) => {
                "stop it first; 'member update' changes only its peer URLs; --force replaces it anyway"
            }
            (_, Some(Blocker::Defragmenting)) => {
                "wait for the defragmentation to finish; --force replaces it anyway"
            }
            (_, Some(Blocker::OtherVoterDown)) => {
                "first start the other voter, or remove it with 'member remove'; --force does it anyway"
            }
            (_, Some(Blocker::TooFewVoters)) => return self.how_to_make_room(),
            (_, Some(Blocker::OtherLearner)) => {
                "first promote the other learner, or remove it; --force does it anyway, for a cluster with a higher --max-learners"
            }
            (_, Some(Blocker::LastVoter)) => "to shut down the cluster, stop its members",
            _ => "start the members that are down first; --force does it anyway",
        };
        advice.into()
    }

    /// What the user can do if too few voters are known to be healthy.
    fn how_to_find_quorum(&self) -> Message {
        // A denial hides a member's state, and does not show that the member is down.
        let errors = self.survey.members.iter().filter_map(|it| it.answer.as_ref().err());
        let mut denials = errors.filter(|error| error.kind() == Kind::Refused);
        if let Some(hint) = denials.find_map(Error::hint_message) {
            return hint.clone();
        }

        match self.survey.leader() {
            Some(leader) if leader.is_healthy() => message!(
                "{} is still the leader, so the cluster may have a quorum: start the members that are down first; --force does it anyway",
                naming::name(&leader.member)
            ),
            _ => majority_hint(),
        }
    }

    /// What the user can do if the quorum depends on members in an unknown state.
    fn how_to_check_members(&self) -> String {
        // Without metrics, the leader's machine would show no more than this one.
        if self.survey.connections.is_some()
            && let Some(leader) = self.survey.leader()
        {
            let leader = naming::name(&leader.member);
            return format!(
                "run this command on the machine of the leader, {leader}, where it can see the state of all members, or add their addresses to --endpoints; --force does it anyway"
            );
        }

        let is_promoted = matches!(self.change, PlannedChange::Promote(_));
        let is_needed = |it: &MemberStatus| is_promoted || it.member.id != self.member.id;
        let names = self.names(|it| it.is_unknown() && is_needed(it));
        format!(
            "run 'endpoint health' locally on {names}, and use --force only if that succeeds; or add the addresses of all members to --endpoints"
        )
    }

    /// What the user can do while etcd refuses to add a member.
    fn how_to_make_room(&self) -> Message {
        let first = self.voters_down().next().map(naming::short_name);
        let name = first.unwrap_or_default();
        message!(
            "start {} or, if it is lost for good, remove it with `{}`; then run the same command again, or pass --wait to wait for that. Even with --force, etcd refuses the change unless it runs with --strict-reconfig-check=false",
            printable(name.as_bytes()),
            Suggestion::on_cluster("member remove").operand(&name)
        )
    }

    fn voters_down(&self) -> impl Iterator<Item = &PbMember> {
        self.survey
            .members
            .iter()
            .filter(|it| !it.is_healthy())
            .map(|it| &it.member)
            .filter(|it| !it.is_learner)
    }

    pub(super) fn has_unknown_members(&self) -> bool {
        self.survey.members.iter().any(MemberStatus::is_unknown)
    }

    /// The text of the confirmation prompt.
    pub fn question(&self) -> String {
        let headline = self.headline();
        let mut letters = headline.chars();
        let first = letters.next().map(|first| first.to_ascii_uppercase());
        first.into_iter().chain(letters).chain(['?']).collect()
    }

    /// The change in a few words.
    pub fn headline(&self) -> String {
        let name = naming::name(&self.member);
        let new = printable(self.member.name.as_bytes());
        let urls = |urls: &[String]| printable(urls.join(",").as_bytes()).into_owned();
        let old = urls(&self.member.peer_ur_ls);
        match self.change {
            PlannedChange::AddVoter => format!("add member {new} at {old}"),
            PlannedChange::AddLearner => format!("add member {new} at {old} as a learner"),
            PlannedChange::Remove(_) => format!("remove member {name}"),
            PlannedChange::Promote(_) => format!("promote learner {name}"),
            PlannedChange::Replace(_) => {
                let new = self.new_urls.as_deref().unwrap_or_default();
                format!("replace member {name} with a new one at {}", urls(new))
            }
            PlannedChange::Update(_) => {
                let new = self.new_urls.as_deref().unwrap_or_default();
                format!("update member {name} from {old} to {}", urls(new))
            }
        }
    }

    /// The change, the members, the quorum before and after, and warnings. The members are in
    /// etcd's order, unless `is_sorted`.
    pub fn summary(&self, is_sorted: bool) -> Vec<String> {
        let mut lines = vec![self.headline()];
        if self.survey.behind_proxy.is_some() {
            return lines;
        }
        let mut members: Vec<_> = self.survey.members.iter().collect();
        if is_sorted {
            members.sort_by_key(|it| naming::order(&it.member));
        }
        for member in members {
            let name = naming::name(&member.member);
            let role = self.role(member.member.id);
            let unreachable = Some(Blocker::PeerUnreachable(member.member.id));
            lines.push(match member.problem() {
                None if self.assessment.refusal == unreachable => {
                    format!("  {name}: {role}, unreachable at its peer URLs")
                }
                None if member.status().is_none() => {
                    format!("  {name}: {role}, up, but not reached from here")
                }
                None => format!("  {name}: {role}"),
                Some(problem) if member.presence == Presence::Unknown => {
                    format!("  {name}: {role}, unknown: {problem}")
                }
                Some(problem) => match self.closed_link(member) {
                    Some(link) => format!("  {name}: {role}, down: {problem}; {link}"),
                    None => format!("  {name}: {role}, down: {problem}"),
                },
            });
        }
        lines.push(format!("before: {}", counts(self.assessment.before)));
        lines.push(format!("after:  {}", counts(self.assessment.after)));
        lines.extend(self.warnings().iter().map(|warning| format!("note: {warning}")));
        lines
    }

    /// The evidence that a member is down, if running members are not reached from here either. Its
    /// own error would then look like a wrong address, and tempt the user to use --force.
    fn closed_link(&self, member: &MemberStatus) -> Option<String> {
        let connections = self.survey.connections.as_ref()?;
        let hides_members = self.survey.members.iter().any(|it| it.presence != Presence::Down);
        let is_unreached = member.answer.as_ref().is_err_and(Error::is_unconnected);
        if connections.peers.contains(&member.member.id) || !is_unreached || !hides_members {
            return None;
        }
        let witness = self.names(|it| it.member.id == connections.member);
        Some(format!("{witness} has no connection to it either"))
    }

    pub fn role(&self, id: u64) -> &'static str {
        match self.survey.peers(self.member.id).into_iter().find(|peer| peer.id == id) {
            Some(peer) if peer.leads => "leader",
            Some(peer) if !peer.votes => "learner",
            _ => "voter",
        }
    }

    pub fn warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        let is_defragmenting = self.assessment.refusal == Some(Blocker::Defragmenting);
        if matches!(self.change, PlannedChange::Replace(_)) && !is_defragmenting {
            warnings.push(
                "check on its machine that etcd has stopped: if it cannot be reached from here, the member is removed even if it is still running"
                    .to_owned(),
            );
        }
        let risks = self.assessment.warnings.iter().map(|warning| match warning {
            Warning::LessTolerance => match self.assessment.after.fault_tolerance() {
                0 => "one more failure would stop the cluster".to_owned(),
                left => format!("only {} may fail", counted(left, "more voter", "more voters")),
            },
            Warning::DownUntilStarted => "it counts as down until it has started".to_owned(),
            Warning::DownUntilReached => {
                "it counts as down until its peers reach it at the new URLs".to_owned()
            }
            Warning::LeaderGoes => "it is the leader: another member must take over".to_owned(),
            Warning::LearnerDown => "it is not responding".to_owned(),
            Warning::VotesLater => "the new member gets a vote once it has caught up".to_owned(),
        });
        warnings.extend(risks);
        warnings
    }
}

fn is_or_are(count: usize) -> &'static str {
    if count == 1 { "is" } else { "are" }
}

fn of_voters(quorum: Quorum) -> String {
    format!("{} of {} voters", quorum.healthy, quorum.voters)
}

fn counts(quorum: Quorum) -> String {
    let members = counted(quorum.members, "member", "members");
    let voters = counted(quorum.voters, "voter", "voters");
    let healthy = quorum.healthy;
    let state = if quorum.holds() {
        format!("{} more may fail", quorum.fault_tolerance())
    } else {
        format!("no quorum, which needs {}", quorum.needed())
    };
    format!("{members}, {voters} ({healthy} healthy), {state}")
}
