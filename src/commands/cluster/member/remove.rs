//! `member remove`

use clap::Args;
use etcd_client::proto::{PbMember, PbMemberListResponse};
use etcdtool_client::base::Outcome;
use etcdtool_client::{Connection, Error, Result};
use etcdtool_cluster::plan::MembershipPlan;

use super::change::{ChangeOptions, Confirmed, applied};
use super::output::{MemberChange, MemberChangeOutput};
use super::waiting::is_unsettled;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::Candidates;

const EXAMPLES: &str = "\
Examples:
  etcdtool member remove m3
  etcdtool member remove http://10.0.0.4:2380   # not started, so no name yet
  etcdtool member remove 8211f1d0f64f3269 --yes
  etcdtool member remove m3 --dry-run -o json | jq .after.fault_tolerance

Exit code 5 if the remaining healthy members would have no quorum.
If the member is the leader, leadership is first transferred to a follower, so that clients do not
have to wait for an election. This is skipped with --force, if the leader is unreachable, or if no
follower responds within a second.
A removed member stops, and can only join again as a new member with an empty data directory.";

/// Remove a member from the cluster
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RemoveArgs {
    /// Member (name, ID in hex, or peer URL)
    #[arg(value_name = "ID|NAME", add = Candidates::Members)]
    pub(crate) member: String,
    #[command(flatten)]
    change: ChangeOptions,
}

pub(super) async fn run(args: &RemoveArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let plan = async |survey, member, _| MembershipPlan::remove(survey, member);
    let confirmed = args.change.prepare_change(&args.member, plan, cx, printer);
    let Some(confirmed) = confirmed.await? else {
        return Ok(Outcome::DONE);
    };
    let Confirmed { id, name, connection, mut waiting } = confirmed;
    let remove = async |connection: &Connection| remove(id, connection, cx).await;
    let response = waiting.repeat(&connection, cx, is_unsettled, remove).await?;
    let mut removed =
        MemberChangeOutput::new(MemberChange::Removed, id, response.header, response.members);
    // Take the name from before the change, because the response no longer lists the member.
    removed.name = name;
    printer.print(&removed)?;
    Ok(Outcome::DONE)
}

/// Removes a member, and returns the others.
pub(super) async fn remove(
    id: u64,
    connection: &Connection,
    cx: &Context,
) -> Result<PbMemberListResponse> {
    let mut cluster = connection.cluster().await?;
    let answer = cluster
        .member_remove(id)
        .await
        .map_err(Error::from)
        .map(|answer| PbMemberListResponse { header: answer.0.header, members: answer.0.members });
    let is_removed = |members: &[PbMember]| members.iter().all(|member| member.id != id);
    applied(answer, is_removed, connection, cx).await
}
