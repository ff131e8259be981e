//! `member update`: changes the peer URLs of a member.

use clap::Args;
use etcd_client::proto::{PbMember, PbMemberListResponse};
use etcdtool_client::base::Outcome;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::plan::MembershipPlan;
use etcdtool_cluster::{Survey, peer_urls};

use super::change::{ChangeOptions, Confirmed, finish};
use super::output::MemberChange;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::Candidates;

const EXAMPLES: &str = "\
Examples:
  etcdtool member update m3 --peer-urls http://10.0.0.30:2380
  etcdtool member update m3 --peer-urls https://10.0.0.3:2380 --dry-run

The member counts as down until its peers reach it at the new URLs. Exit code 5 if the others
would have no quorum, or if the member is a learner on etcd before 3.5.31 or 3.6.12, which would
list it as a voter. Other members count as down if they do not listen at their peer URLs.";

/// Change the peer URLs of a member
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct UpdateArgs {
    /// Member (name, ID in hex, or peer URL)
    #[arg(value_name = "ID|NAME", add = Candidates::Members)]
    pub(crate) member: String,
    /// Peer URLs of the member, separated by commas
    #[arg(long, value_name = "URLS", default_value = "", hide_default_value = true)]
    pub(crate) peer_urls: String,
    #[command(flatten)]
    change: ChangeOptions,
}

pub(super) async fn run(args: &UpdateArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let urls = peer_urls::parse(&args.peer_urls)?;
    let plan = async |survey: Survey, member, deadline| {
        let unreachable = survey.unreachable_peers(cx.connector(), deadline).await;
        MembershipPlan::update(survey, member, &urls, &unreachable)
    };
    let confirmed = args.change.prepare_change(&args.member, plan, cx, printer);
    let Some(Confirmed { id, connection, .. }) = confirmed.await? else {
        return Ok(Outcome::DONE);
    };
    let mut cluster = connection.cluster().await?;
    let answer =
        cluster.member_update(id, urls.clone()).await.map_err(Error::from).map(|answer| {
            PbMemberListResponse { header: answer.0.header, members: answer.0.members }
        });
    let is_updated = |members: &[PbMember]| {
        members.iter().any(|member| member.id == id && peer_urls::is_at(member, &urls))
    };
    finish(MemberChange::Updated, id, answer, is_updated, &connection, cx, printer).await
}
