//! `endpoint status`: the status of the member behind each endpoint.

pub mod output;

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Deadline, Endpoint, Result};
use etcdtool_cluster::quota::{Quota, Quotas};

use self::output::EndpointStatusOutput;
use super::EndpointArgs;
use crate::commands::maintenance::endpoint;
use crate::commands::maintenance::shared::members;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::OutputChoice;

const EXAMPLES: &str = "\
Examples:
  etcdtool endpoint status --cluster
  etcdtool endpoint status --cluster -o jsonl |
    jq -r 'select(.status.is_leader) | .endpoint'

A narrow terminal shows the most important columns only; -o json has everything.
Exit code 6 if some endpoints did not respond, 3 if none did, 7 if the login was refused.";

/// Show version, database size, role and raft progress of endpoints
///
/// Tables and JSON also show the endpoints that are down. With plain output and -w, they are
/// reported only on stderr.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct StatusArgs {}

pub(super) async fn run(
    args: &EndpointArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<EndpointStatusOutput>()?;
    let endpoints = args.endpoints(cx).await?;
    let ask = async |connection: Connection| maintenance::status(&connection).await;
    let (answers, names) = members::ask_each(&endpoints, cx, ask).await;
    let mut statuses = EndpointStatusOutput { endpoints: answers, names };
    if printer.audience().is_person_with(&[OutputChoice::Auto, OutputChoice::Table]) {
        let deadline = Deadline::after(cx.connector().side_timeout(cx.command_timeout() / 5));
        Box::pin(deadline.limit(add_quotas(&mut statuses, &endpoints, cx))).await;
    }
    printer.print(&statuses)?;
    endpoint::warn_of_missing_rows::<EndpointStatusOutput>(
        &statuses.endpoints,
        "status",
        cx,
        printer,
    );
    endpoint::warn_of_variables(statuses.endpoints.iter().filter_map(|it| it.1.as_ref().err()), cx);
    endpoint::outcome(&statuses.endpoints)
}

/// Fills in the quotas from the metrics, because the status does not include them before etcd 3.6.
async fn add_quotas(statuses: &mut EndpointStatusOutput, endpoints: &[Endpoint], cx: &Context) {
    let answered = endpoints
        .iter()
        .zip(&statuses.endpoints)
        .filter_map(|(endpoint, (_, status))| Some((endpoint, status.as_ref().ok()?)));
    let quotas = Quotas::read(answered, &[], cx.connector()).await;
    for (_, status) in &mut statuses.endpoints {
        if let Ok(status) = status
            && let Quota::Bytes(bytes) = quotas.of(status)
        {
            status.db_size_quota = i64::try_from(bytes).unwrap_or(i64::MAX);
        }
    }
}
