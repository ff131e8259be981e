//! `member list`

use std::time::Instant;

use clap::Args;
use etcd_client::proto::PbMemberListResponse;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::cluster::Listing;
use etcdtool_client::{Connection, Result};
use etcdtool_client::{Error, cluster};

use super::output::MemberListOutput;
use super::states;
use crate::commands::shared::detail;
use crate::output::{Printer, wants_structure};
use crate::settings::context::Context;
use crate::settings::options::{ConsistencyOptions, OutputChoice};

const EXAMPLES: &str = "\
Examples:
  etcdtool member list
  etcdtool member list -o json |
    jq -r '.members[] | select(.is_learner) | .name'
  etcdtool member list --consistency s   # works without a majority";

/// List the members
///
/// The table also shows the leader, and the members that do not respond within a moment. Without a
/// quorum, it shows a single member's view, and the exit code is 3.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ListArgs {
    #[command(flatten)]
    consistency: ConsistencyOptions,
    /// Check each member, and add its status to JSON and YAML
    #[arg(long)]
    detail: bool,
}

pub(super) async fn run(args: &ListArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<MemberListOutput>()?;
    let listing =
        if args.consistency.is_serializable() { Listing::Local } else { Listing::Linearizable };
    let with_states =
        detail::is_requested::<MemberListOutput>(args.detail, cx, printer) || shows_states(printer);
    let connection = cx.connection();
    let start = Instant::now();

    match cluster::list_members(&connection, listing).await {
        Ok(listed) => show(listed, &connection, start, with_states, cx, printer).await,
        Err(error)
            if listing == Listing::Linearizable
                && error.lacks_quorum()
                && !error.login_lacks_quorum() =>
        {
            fail_without_quorum(error, with_states, cx, printer).await
        }
        Err(error) => Err(error),
    }
}

/// Fails, because a single member's list can be outdated. `with_states` still shows it.
async fn fail_without_quorum(
    error: Error,
    with_states: bool,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if with_states {
        let connection = cx.connection_after_prompt();
        let start = Instant::now();
        if let Ok(listed) = cluster::list_members(&connection, Listing::Local).await {
            show(listed, &connection, start, true, cx, printer).await?;
            cx.reporter().status(
                "note: this list comes from a single member, and no quorum has confirmed it",
            );
        }
    }

    let list = Suggestion::on_cluster("member list --consistency s");
    Err(error.add_hint(message!("`{}` works without a quorum", list)))
}

fn shows_states(printer: &Printer) -> bool {
    printer.audience().is_person_with(&[OutputChoice::Auto, OutputChoice::Table])
}

/// Prints the list, which was requested at `start`.
async fn show(
    listed: PbMemberListResponse,
    connection: &Connection,
    start: Instant,
    with_states: bool,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let mut output = MemberListOutput::from(listed.clone());
    if wants_structure(printer.format()) && !cluster::is_of_proxy(&listed) {
        let status = connection.status_of_member(cx.command_timeout() / 2).await;
        output.set_leader(status.map_or(0, |status| status.leader));
    }

    let mut note = None;
    if with_states {
        let states = states::check(listed, connection, start, cx).await;
        output.set_states(&states.by_id);
        output.table = states.table;
        note = states.note;
    }

    printer.print(&output)?;
    if let Some(note) = note {
        cx.reporter().status(&message!("note: {}", note));
    }
    Ok(Outcome::DONE)
}
