//! `alarm list`

use clap::Args;
use etcd_client::proto::{PbAlarmResponse, PbMember};
use etcdtool_client::base::Outcome;
use etcdtool_client::{Connection, Result, maintenance};

use super::output::AlarmOutput;
use crate::commands::maintenance::shared::members;
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool alarm list
  etcdtool alarm list -o json | jq -r '.alarms[] | .name + \": \" + .alarm'

NOSPACE: a member has used up its quota, and the cluster accepts no more writes. CORRUPT: the
members have different data; the damaged one is either the member shown or the member that was the
leader at the time. While an alarm is raised, 'endpoint health' fails.";

/// List the raised alarms
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ListArgs {}

pub(super) async fn run(cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let connection = cx.connection();
    let response = maintenance::list_alarms(&connection).await?;
    let members = members_to_name(&response, &connection, printer).await;
    printer.print(&AlarmOutput::new(response, &members))?;
    Ok(Outcome::DONE)
}

/// Looks up the members, unless the output has no names: an empty list, or etcdctl's formats (-w).
pub(super) async fn members_to_name(
    response: &PbAlarmResponse,
    connection: &Connection,
    printer: &Printer,
) -> Vec<PbMember> {
    if response.alarms.is_empty() || matches!(printer.format(), Format::Etcdctl(_)) {
        return Vec::new();
    }
    members::known(connection).await
}
