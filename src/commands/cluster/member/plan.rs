//! The output of `--dry-run` for a change of a member.

use std::io;

use etcdtool_cluster::plan::MembershipPlan;
use etcdtool_cluster::quorum::{PlannedChange, Quorum};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Cell, Id, Output, Table, Text, View, table};

/// The output of a `member` command with `--dry-run`.
#[derive(Serialize, JsonSchema)]
pub struct PlanDocument<'a> {
    /// The planned change.
    change: ChangeName,
    /// Member ID in hex; null for a new member.
    id: Option<String>,
    /// Member name; empty if the member has never started.
    name: &'a str,
    /// Peer URLs: the current ones, or those of the new member.
    peer_urls: &'a [String],
    /// New peer URLs of an update or a replacement; null for other changes.
    new_peer_urls: Option<&'a [String]>,
    /// The current members.
    members: Vec<PlannedMember<'a>>,
    /// Quorum before the change.
    before: QuorumView,
    /// Quorum right after the change, when a new member still counts as down.
    after: QuorumView,
    /// Why the change needs `--force`; null if it does not.
    refusal: Option<String>,
    /// Warnings.
    notes: Vec<String>,
}

/// The kind of a change.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum ChangeName {
    AddVoter,
    AddLearner,
    Remove,
    Replace,
    Update,
    Promote,
}

/// A member and its health.
#[derive(Serialize, JsonSchema)]
struct PlannedMember<'a> {
    /// Member ID in hex.
    id: String,
    /// Member name; empty if the member has never started.
    name: &'a str,
    /// `leader`, `voter` or `learner`.
    role: &'static str,
    /// Whether the member responds and has a leader, or another member shows that it is up.
    healthy: bool,
    /// The same as `healthy`.
    ok: bool,
    /// Why the member is not healthy; null if it is.
    error: Option<String>,
}

/// Numbers of members.
#[derive(Serialize, JsonSchema)]
struct QuorumView {
    /// Members.
    members: usize,
    /// Members with a vote.
    voters: usize,
    /// Members without a vote.
    learners: usize,
    /// Healthy voters.
    healthy_voters: usize,
    /// Voters needed for a quorum.
    quorum: usize,
    /// Whether the healthy voters are a quorum.
    has_quorum: bool,
    /// Healthy voters that may fail without losing the quorum.
    fault_tolerance: usize,
}

impl From<Quorum> for QuorumView {
    fn from(quorum: Quorum) -> Self {
        Self {
            members: quorum.members,
            voters: quorum.voters,
            learners: quorum.learners(),
            healthy_voters: quorum.healthy,
            quorum: quorum.needed(),
            has_quorum: quorum.holds(),
            fault_tolerance: quorum.fault_tolerance(),
        }
    }
}

pub(super) struct PlanOutput<'a>(pub(super) &'a MembershipPlan);

impl PlanOutput<'_> {
    fn refusal_line(&self) -> Option<String> {
        Some(format!("refused without --force: {}", self.0.refusal()?))
    }
}

impl View for PlanOutput<'_> {
    fn view(&self) -> PlanDocument<'_> {
        let Self(plan) = self;
        let members = plan.survey.members.iter().map(|member| PlannedMember {
            id: Id(member.member.id).to_string(),
            name: &member.member.name,
            role: plan.role(member.member.id),
            healthy: member.is_healthy(),
            ok: member.is_healthy(),
            error: member.problem(),
        });
        PlanDocument {
            change: match plan.change {
                PlannedChange::AddVoter => ChangeName::AddVoter,
                PlannedChange::AddLearner => ChangeName::AddLearner,
                PlannedChange::Remove(_) => ChangeName::Remove,
                PlannedChange::Replace(_) => ChangeName::Replace,
                PlannedChange::Update(_) => ChangeName::Update,
                PlannedChange::Promote(_) => ChangeName::Promote,
            },
            id: (plan.member.id != 0).then(|| Id(plan.member.id).to_string()),
            name: &plan.member.name,
            peer_urls: &plan.member.peer_ur_ls,
            new_peer_urls: plan.new_urls.as_deref(),
            members: members.collect(),
            before: plan.assessment.before.into(),
            after: plan.assessment.after.into(),
            refusal: plan.refusal(),
            notes: plan.warnings(),
        }
    }
}

impl Output for PlanOutput<'_> {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let Self(plan) = self;
        for line in plan.summary(out.audience().is_person()) {
            out.sentence(&line)?;
        }
        match self.refusal_line() {
            Some(line) => out.sentence(&line),
            None => Ok(()),
        }
    }

    fn reasons_beside_table(&self) -> Vec<String> {
        self.refusal_line().into_iter().collect()
    }

    fn table(&self) -> Table {
        let Self(plan) = self;
        let before = plan.assessment.before;
        let after = plan.assessment.after;
        let mut table = table!([
            ("members", before.members, after.members),
            ("voters", before.voters, after.voters),
            ("healthy voters", before.healthy, after.healthy),
            ("quorum", before.needed(), after.needed()),
            ("more may fail", before.fault_tolerance(), after.fault_tolerance()),
        ], |(name, before, after)| { "WHAT" => name, "BEFORE" => before, "AFTER" => after });
        let is_allowed = plan.assessment.refusal.is_none();
        let verdict = if is_allowed { "allowed" } else { "refused" };
        table.row([
            Cell::from(plan.headline()),
            Cell::from(""),
            Cell::verdict(verdict, is_allowed),
        ]);
        table
    }
}
