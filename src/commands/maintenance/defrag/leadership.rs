//! Moves the leadership away from a member before it is defragmented, because the leader renews all
//! leases.

use std::time::Duration;

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::golang::boolean;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::Survey;
use etcdtool_cluster::defragmentation::{DefragTarget, OtherRuns};

use super::with_cause_and_hint;
use crate::commands::cluster::shared::handover::{Handover, leads_other_voters};
use crate::settings::context::Context;

/// When the leader hands over.
#[derive(Args, Clone, Copy, Debug)]
pub(in crate::commands) struct HandoverOptions {
    /// Always move the leadership away first; with =false, never
    ///
    /// A handover can drop the writes in flight, and restarts the TTL of every lease. So by default
    /// the leadership moves only if the leader would be blocked for over a second, and some lease
    /// has a TTL of at most ten times that pause.
    ///
    /// Without this flag, the leadership never moves during a CORRUPT alarm, and a failed handover
    /// is only a warning.
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true,
        default_missing_value = "true", value_parser = boolean::switch)]
    move_leader: Option<bool>,
}

impl HandoverOptions {
    pub(super) const NEVER: Self = Self { move_leader: Some(false) };

    /// Moves the leadership away from the member, if it leads now and these options call for it.
    /// `slowest` is the longest request of the earlier members, if any was timed.
    pub(super) async fn step_down(
        self,
        member: &DefragTarget,
        slowest: Option<Duration>,
        other_runs: &OtherRuns<'_>,
        cx: &Context,
    ) -> Result<()> {
        match self.move_leader {
            Some(false) => Ok(()),
            Some(true) => always(member, false, other_runs, cx).await,
            None => {
                // A denial is reported by the defragmentation itself.
                if let Err(error) = if_long(member, slowest, other_runs, cx).await
                    && error.kind() != Kind::Refused
                {
                    let reason = error.reason();
                    cx.reporter().warn(&format!(
                        "could not move the leadership, so leases may expire: {reason}"
                    ));
                }
                Ok(())
            }
        }
    }

    /// Shows the handover that `--move-leader` would make. The default one cannot be predicted,
    /// because it depends on the followers' times.
    pub(in crate::commands) async fn preview(
        self,
        member: &DefragTarget,
        other_runs: &OtherRuns<'_>,
        cx: &Context,
    ) -> Result<()> {
        if self.move_leader == Some(true) {
            Box::pin(always(member, true, other_runs, cx)).await?;
        }
        Ok(())
    }
}

/// The handover of `--move-leader`, without which the member is not defragmented.
async fn always(
    member: &DefragTarget,
    is_dry_run: bool,
    other_runs: &OtherRuns<'_>,
    cx: &Context,
) -> Result<()> {
    let hand_over = async {
        let Some(survey) = survey_if_leader(member, other_runs, cx).await? else {
            return Ok(());
        };
        let handover = Handover::to_any(&survey, cx).await?;
        if is_dry_run {
            cx.reporter().status(&format!("the leadership would move: {}", handover.describe()));
            return Ok(());
        }
        handover.run(cx).await
    };
    hand_over.await.map_err(|error| {
        let name = member.label();
        let message = format!(
            "{name} was not defragmented, because the leadership could not be moved: {}",
            error.message()
        );
        with_cause_and_hint(Error::new(error.kind(), message), &error)
    })
}

/// The default handover, for a leader that would be away for long.
async fn if_long(
    member: &DefragTarget,
    slowest: Option<Duration>,
    other_runs: &OtherRuns<'_>,
    cx: &Context,
) -> Result<()> {
    // Ask again, because the leader and the size can have changed. If the member does not respond,
    // the health check before its defragmentation reports that.
    let status = other_runs.when_idle(async || member.current_status(cx.connector()).await).await;
    let Ok(status) = status else {
        return Ok(());
    };
    if !member.should_hand_over(&status, slowest, cx.connector()).await {
        return Ok(());
    }

    let Some(survey) = survey_if_leader(member, other_runs, cx).await? else {
        return Ok(());
    };
    let Some(handover) = Handover::to_fastest(&survey, cx).await else {
        let name = member.label();
        cx.reporter().status(&format!(
            "{name} stays the leader, because no follower responded within a second, or none is reachable: leases may expire; use --move-leader to hand over anyway"
        ));
        return Ok(());
    };
    handover.run(cx).await
}

/// Surveys the cluster anew, because the leader can change while the earlier members defragment.
/// Returns nothing if the member does not lead, or is the only voter.
async fn survey_if_leader(
    member: &DefragTarget,
    other_runs: &OtherRuns<'_>,
    cx: &Context,
) -> Result<Option<Survey>> {
    let survey =
        async || Survey::before_change(cx.connector(), cx.connector().fresh_deadline()).await;
    let survey = other_runs.when_idle(survey).await?;
    Ok(leads_other_voters(member.id(), &survey)?.then_some(survey))
}
