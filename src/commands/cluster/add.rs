//! `member add`: adds a member, and prints the variables to start it with.

use clap::Args;
use etcd_client::MemberAddOptions;
use etcd_client::proto::PbMemberAddResponse;

use super::change::ChangeOptions;
use super::waiting::{Waiting, is_unsettled};
use crate::base::Outcome;
use crate::base::error::{Error, Result};
use crate::client::Connection;
use crate::cluster::plan::Plan;
use crate::cluster::{Survey, peer_urls};
use crate::commands::lost_response;
use crate::output::Printer;
use crate::output::cluster::MemberAddOutput;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool member add m4 --peer-urls http://10.0.0.4:2380 --learner
  etcdtool member add m4 --peer-urls http://10.0.0.4:2380 --dry-run
  etcdtool member add m4 --peer-urls http://10.0.0.4:2380 > m4.env
  set -a; . ./m4.env             # on the new member's machine
  etcd --listen-peer-urls http://10.0.0.4:2380 ...

Prints the environment variables for starting the new member; everything else goes to stderr.
A learner has no vote, so adding it is safe; 'member promote --wait' makes it a voter. A voter
counts as down until it has started: exit code 5 if the cluster would lose its quorum until then.";

/// Add a member to the cluster, before it is started
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct AddArgs {
    /// Name of the new member
    pub(crate) name: String,
    /// Peer URLs of the member, separated by commas
    #[arg(
        long,
        value_name = "URLS",
        default_value = "",
        hide_default_value = true
    )]
    pub(crate) peer_urls: String,
    /// Add it as a learner, which has no vote until it is promoted
    #[arg(long)]
    pub(crate) learner: bool,
    #[command(flatten)]
    change: ChangeOptions,
}

pub(super) async fn run(args: &AddArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let urls = peer_urls::parse(&args.peer_urls)?;
    args.change.check_format::<MemberAddOutput>(printer)?;
    let survey = Survey::before_change(cx.connector(), cx.connector().deadline()).await?;
    let before = Vec::from_iter(survey.members.iter().map(|it| it.member.id));
    let plan = Plan::add(survey, &args.name, &urls, args.learner);
    let Some(deadline) = args.change.confirm(&plan, cx, printer)? else {
        return Ok(Outcome::DONE);
    };
    let connection = cx.connector().connection_within(deadline);
    let add =
        async |connection: &Connection| add(&urls, args.learner, &before, connection, cx).await;
    let response = Waiting::for_change(&plan, cx)
        .repeat(&connection, cx, is_unsettled, add)
        .await?;
    let added = MemberAddOutput::new(&args.name, &args.peer_urls, response);
    cx.reporter().status(&added.sentence());
    printer.print(&added)?;
    Ok(Outcome::DONE)
}

/// Adds a member. `before` are the IDs of the members before.
pub(super) async fn add(
    urls: &[String],
    is_learner: bool,
    before: &[u64],
    connection: &Connection,
    cx: &Context,
) -> Result<PbMemberAddResponse> {
    let mut options = MemberAddOptions::new();
    if is_learner {
        options = options.with_is_learner();
    }
    let mut cluster = connection.client().await?.cluster_client();
    let answer = cluster.member_add(urls.to_vec(), Some(options)).await;
    let answer = answer.map(|answer| answer.0).map_err(Error::from);
    let look =
        async |reading: &Connection| lost_response::added(reading, urls, is_learner, before).await;
    lost_response::recover(cx, connection, answer, look).await
}
