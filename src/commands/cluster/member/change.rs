//! Changes of members: shows the plan, refuses it if it endangers the quorum or the data, asks for
//! confirmation, and moves the leadership away from a member that is to be removed.

use clap::Args;
use etcd_client::proto::{PbMember, PbMemberListResponse};
use etcdtool_client::base::Outcome;
use etcdtool_client::base::Refusal;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::{Connection, Deadline, Endpoint};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::Survey;
use etcdtool_cluster::corruption::{self, Corruption};
use etcdtool_cluster::plan::MembershipPlan;
use etcdtool_cluster::quorum::PlannedChange;

use super::output::{MemberChange, MemberChangeOutput};
use super::plan::PlanOutput;
use super::waiting::Waiting;
use crate::commands::cluster::shared::handover::{Handover, leads_other_voters};
use crate::commands::shared::lost_response;
use crate::output::{Id, Output, Printer};
use crate::settings::context::Context;
use crate::settings::options::GuardOptions;

/// Names a replacement in the prompt of a protected context.
pub(super) const REPLACING: &str = "replacing the member";

/// The guards of a change.
#[derive(Args, Clone, Copy, Debug)]
pub(super) struct ChangeOptions {
    #[command(flatten)]
    guard: GuardOptions,
    /// Make the change even if the cluster could lose its quorum
    #[arg(long)]
    force: bool,
}

/// A membership change that may go ahead: it has passed the checks or is forced, and any prompt was
/// confirmed.
pub(super) struct Confirmed {
    pub(super) id: u64,
    /// Empty if the member has never started.
    pub(super) name: String,
    /// A connection to the other members, because the changed member may stop before it responds.
    pub(super) connection: Connection,
    pub(super) waiting: Waiting,
}

impl ChangeOptions {
    /// Refuses an output format that can't show the result or the plan, before any request is sent.
    pub(super) fn check_format<A: Output>(self, printer: &mut Printer) -> Result<()> {
        if self.guard.dry_run { printer.check::<PlanOutput<'_>>() } else { printer.check::<A>() }
    }

    /// Returns these options with `--yes`, for a later step of a change that is already confirmed.
    pub(super) fn confirmed(mut self) -> Self {
        self.guard.yes = true;
        self
    }

    pub(super) fn guard(self) -> GuardOptions {
        self.guard
    }

    pub(super) fn is_forced(self) -> bool {
        self.force
    }

    pub(super) fn is_dry_run(self) -> bool {
        self.guard.dry_run
    }

    /// Finds the member that `name` stands for, checks and confirms the change, and moves the
    /// leadership away if the member is to be removed. `plan` gets the deadline of its survey.
    /// Returns nothing with --dry-run.
    pub(super) async fn prepare_change(
        self,
        name: &str,
        plan: impl AsyncFn(Survey, PbMember, Deadline) -> MembershipPlan,
        cx: &Context,
        printer: &mut Printer,
    ) -> Result<Option<Confirmed>> {
        self.check_format::<MemberChangeOutput>(printer)?;
        let survey = Survey::before_change(cx.connector(), cx.connector().deadline()).await?;
        let member = survey.member_to_change(name)?;
        let id = member.id;
        let name = member.name.clone();
        let plan_again = async |survey: Survey| {
            let member = find_again(id, &survey)?;
            Ok(plan(survey, member, cx.connector().fresh_deadline()).await)
        };
        let mut plan = plan(survey, member, cx.connector().deadline()).await;
        let confirmed = self.check_and_confirm(&mut plan, &plan_again, cx, printer).await?;
        let Some(mut deadline) = confirmed else {
            return Ok(None);
        };

        let is_removal = matches!(plan.change, PlannedChange::Remove(_));
        if is_removal && !self.force && leads_other_voters(id, &plan.survey).unwrap_or(false) {
            Box::pin(self.hand_over(&mut plan, &plan_again, cx)).await?;
            deadline = cx.connector().fresh_deadline();
        }

        let others = endpoints_without(id, &plan.survey, cx);
        Ok(Some(Confirmed {
            id,
            name,
            connection: cx.connector().connection_to(others, deadline),
            waiting: Waiting::for_change(&plan, cx),
        }))
    }

    /// Shows and checks the plan, asks for confirmation on a terminal, and then for the name of a
    /// protected context. Returns the time limit for the change, or nothing with --dry-run.
    ///
    /// The cluster can change while a prompt is open, so `plan_again` then replaces the plan with
    /// one for a new survey, which must pass as well.
    pub(super) async fn check_and_confirm(
        self,
        plan: &mut MembershipPlan,
        plan_again: impl AsyncFn(Survey) -> Result<MembershipPlan>,
        cx: &Context,
        printer: &mut Printer,
    ) -> Result<Option<Deadline>> {
        self.check_addition(plan, cx)?;
        let has_hashed = self.check_data(plan, cx).await?;
        let asks = !self.guard.dry_run && cx.must_ask(self.guard);
        self.show_and_check(plan, asks, cx, printer)?;
        if self.guard.dry_run {
            return Ok(None);
        }

        if asks {
            cx.agree(&plan.question())?;
        }
        let connection = cx.connection();
        let asks_for_name = connection.needs_confirmation().await;
        connection.confirm(describe(plan.change)).await?;

        let has_asked = asks || asks_for_name;
        if has_asked && !self.force {
            self.check_again(plan, &plan_again, "while the prompt was open", cx).await?;
        }

        // A prompt or the hashes can use up the command's deadline, so the change gets a new one.
        let connector = cx.connector();
        Ok(Some(if has_asked || has_hashed {
            connector.fresh_deadline()
        } else {
            connector.deadline()
        }))
    }

    fn check_addition(self, plan: &MembershipPlan, cx: &Context) -> Result<()> {
        match plan.addition_refusal() {
            Some(refusal) => {
                let reason =
                    if plan.has_name_in_use() { Reason::AlreadyExists } else { Reason::Blocked };
                refusal
                    .unless_forced(self.force, cx.reporter())
                    .map_err(|it| it.with_reason(reason))
            }
            None => Ok(()),
        }
    }

    /// Compares the voters' hashes during the alarm CORRUPT. Returns whether that was needed.
    async fn check_data(self, plan: &MembershipPlan, cx: &Context) -> Result<bool> {
        // New peer URLs copy no data.
        if matches!(plan.change, PlannedChange::Update(_)) {
            return Ok(false);
        }
        let corruption = Box::pin(corruption::examine(&plan.survey, cx.connector())).await;
        self.check_hashes(&corruption, Some(plan.member.id), cx)?;
        Ok(corruption.has_alarm())
    }

    /// Refuses the change if a voter other than `removed` differs, and warns if that is unknown.
    pub(super) fn check_hashes(
        self,
        corruption: &Corruption,
        removed: Option<u64>,
        cx: &Context,
    ) -> Result<()> {
        let removed = removed.map(Id);
        if let Some(refusal) = corruption.replacement_refusal(removed) {
            return refusal.unless_forced(self.force, cx.reporter());
        }
        if let Some(warning) = corruption.replacement_warning(removed) {
            cx.reporter().warn_always_once(&warning);
        }
        Ok(())
    }

    /// Moves the leadership away before the leader is removed. Otherwise the cluster would accept
    /// no write and no renewal of a lease until it has elected a new leader. The removal must also
    /// work without a handover, so this fails only if the plan is refused afterwards.
    async fn hand_over(
        self,
        plan: &mut MembershipPlan,
        plan_again: &impl AsyncFn(Survey) -> Result<MembershipPlan>,
        cx: &Context,
    ) -> Result<()> {
        let Some(handover) = Handover::to_fastest(&plan.survey, cx).await else {
            return Ok(());
        };
        // Do not survey after a handover that has worked: a slow follower briefly has no leader
        // then, so a sound cluster would be refused. A denial is reported by the removal itself.
        if let Err(error) = handover.run(cx).await
            && error.kind() != Kind::Refused
        {
            // The successor may just have died, and the removal could then lose the quorum.
            cx.reporter().warn(&format!("could not transfer leadership: {}", error.reason()));
            self.check_again(plan, plan_again, "during the handover", cx).await?;
        }
        Ok(())
    }

    /// Replaces the plan of a confirmed change with one for a new survey, and fails if that is
    /// refused. Prints the new plan only then, with `when` as the time at which the cluster has
    /// changed.
    async fn check_again(
        self,
        plan: &mut MembershipPlan,
        plan_again: &impl AsyncFn(Survey) -> Result<MembershipPlan>,
        when: &str,
        cx: &Context,
    ) -> Result<()> {
        let connector = cx.connector();
        let survey = Box::pin(Survey::before_change(connector, connector.fresh_deadline()));
        *plan = Box::pin(plan_again(survey.await?)).await?;
        self.check_addition(plan, cx)?;
        self.check_data(plan, cx).await?;
        if plan.refusal().is_some() {
            cx.reporter().line(&format!("the cluster changed {when}"));
            for line in plan.summary(cx.reporter().is_human_readable()) {
                cx.reporter().line(&line);
            }
        }
        check_refusal(plan)
    }

    /// Prints the plan with its warnings, and fails if the change is refused.
    fn show_and_check(
        self,
        plan: &MembershipPlan,
        asks: bool,
        cx: &Context,
        printer: &mut Printer,
    ) -> Result<()> {
        let refusal = plan.refusal();
        let warnings = [plan.client_url_conflict(), plan.loopback_conflict()];
        for warning in warnings.into_iter().flatten() {
            if asks {
                cx.reporter().warn_always(&warning);
            } else {
                cx.reporter().warn(&warning);
            }
        }

        // A run without a prompt needs no such warning, because etcd's refusal follows at once.
        if (self.guard.dry_run || asks)
            && let Some(warning) = plan.admission_warning()
        {
            cx.reporter().warn(&warning);
        }

        if self.guard.dry_run {
            plan.check_peer_urls()?;
            // A real run needs no such warning, because etcd then applies its own limit.
            if let Some(warning) = plan.learner_conflict() {
                cx.reporter().warn(&warning);
            }
            printer.print(&PlanOutput(plan))?;
            if refusal.is_some() && (!self.force || plan.is_impossible()) {
                return Err(Error::already_reported(Kind::ConditionNotMet));
            }
            return Ok(());
        }

        for line in plan.summary(cx.reporter().is_human_readable()) {
            if asks {
                // Print the plan even with --quiet, because the prompt refers to it.
                cx.reporter().line(&line)
            } else {
                cx.reporter().status(&line)
            }
        }

        match refusal {
            Some(danger) if self.force => {
                Refusal::new(danger, "").unless_forced(true, cx.reporter())
            }
            _ => check_refusal(plan),
        }
    }
}

/// Names a change in the prompt of a protected context.
fn describe(change: PlannedChange) -> &'static str {
    match change {
        PlannedChange::AddVoter | PlannedChange::AddLearner => "adding the member",
        PlannedChange::Remove(_) => "removing the member",
        PlannedChange::Replace(_) => REPLACING,
        PlannedChange::Update(_) => "updating the member",
        PlannedChange::Promote(_) => "promoting the learner",
    }
}

fn check_refusal(plan: &MembershipPlan) -> Result<()> {
    let Some(refusal) = plan.refusal() else {
        return Ok(());
    };
    let message = format!("refused to {}: {refusal}", plan.headline());
    Err(Error::blocked(message).hint(plan.advice()))
}

/// Finds the member of a confirmed change in a later survey. It uses the ID, because the name can
/// belong to a replacement by now.
pub(super) fn find_again(id: u64, survey: &Survey) -> Result<PbMember> {
    survey.member_to_change(&format!("{id:x}"))
}

/// The endpoints of all members except `id`, which may stop before it responds. Falls back to the
/// configured endpoints.
pub(super) fn endpoints_without(id: u64, survey: &Survey, cx: &Context) -> Vec<Endpoint> {
    let others = survey.others(id);
    if others.is_empty() { cx.settings().connection.endpoints.clone() } else { others }
}

/// Prints the result of a change. If the response was lost, `is_applied` looks for the change in
/// the member list.
pub(super) async fn finish(
    change: MemberChange,
    id: u64,
    answer: Result<PbMemberListResponse>,
    is_applied: impl Fn(&[PbMember]) -> bool,
    connection: &Connection,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let PbMemberListResponse { header, members } =
        applied(answer, is_applied, connection, cx).await?;
    printer.print(&MemberChangeOutput::new(change, id, header, members))?;
    Ok(Outcome::DONE)
}

/// Returns the members after a change. If the response was lost, `is_applied` looks for the change
/// in the member list.
pub(super) async fn applied(
    answer: Result<PbMemberListResponse>,
    is_applied: impl Fn(&[PbMember]) -> bool,
    connection: &Connection,
    cx: &Context,
) -> Result<PbMemberListResponse> {
    let read = async |reading: &Connection| {
        if let Ok(found) = lost_response::changed(reading, &is_applied).await {
            return Ok(found);
        }
        // Accept the list of any member, because a balancer still passes requests to a member that
        // was just removed, which ends the search for a particular one.
        let any_member = cx.connector().connection_within(Deadline::after(cx.command_timeout()));
        lost_response::changed(&any_member, &is_applied).await
    };
    lost_response::recover(cx, connection, answer, read).await
}
