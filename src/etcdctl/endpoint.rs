//! `endpoint` and `defrag`: a line on stderr for each endpoint that failed, and no names of
//! members.

use std::time::Instant;

use etcdtool_client::base::{Outcome, exit};
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Endpoint};
use etcdtool_cluster::comparison::{self, Hashes};
use etcdtool_cluster::naming::Names;

use super::{Failure, Result};
use crate::commands::maintenance::defrag::DefragArgs;
use crate::commands::maintenance::defrag::output::DefragOutput;
use crate::commands::maintenance::endpoint::EndpointArgs;
use crate::commands::maintenance::endpoint::hashkv::HashkvArgs;
use crate::commands::maintenance::endpoint::hashkv::output::HashkvOutput;
use crate::commands::maintenance::endpoint::health::output::{
    EndpointHealth, EndpointHealthOutput,
};
use crate::commands::maintenance::endpoint::health::{check, prints_only_healthy};
use crate::commands::maintenance::endpoint::status::output::EndpointStatusOutput;
use crate::output::{Printer, go_duration};
use crate::settings::context::Context;

pub async fn health(args: &EndpointArgs, cx: &Context, printer: &mut Printer) -> Result {
    printer.check::<EndpointHealthOutput>()?;
    let checked = cx.connector().ask_each(&endpoints(args.cluster, cx).await?, check).await;
    let health: EndpointHealthOutput = checked
        .into_iter()
        .map(|(endpoint, health)| EndpointHealth { endpoint, ..health })
        .collect();
    printer.print(&health)?;
    if health.ok {
        return Ok(Outcome::DONE);
    }
    if prints_only_healthy(printer) {
        for endpoint in &health.endpoints {
            if let Some(problem) = &endpoint.problem {
                let name = &endpoint.endpoint;
                let reason = problem.etcdctl_text();
                cx.reporter()
                    .line(&format!("{name} is unhealthy: failed to commit proposal: {reason}"));
            }
        }
    }
    Err(Failure::new("unhealthy cluster"))
}

pub async fn status(args: &EndpointArgs, cx: &Context, printer: &mut Printer) -> Result {
    printer.check::<EndpointStatusOutput>()?;
    let ask = async |connection: Connection| Ok(maintenance::status(&connection).await?);
    let asked = cx.connector().ask_each(&endpoints(args.cluster, cx).await?, ask).await;
    let last = report_failures(&asked, "status", cx)?;
    printer.print(&EndpointStatusOutput { endpoints: asked, names: Names::default() })?;
    match last {
        Some(_) => Err(Failure::already_reported()),
        None => Ok(Outcome::DONE),
    }
}

pub async fn hashkv(
    args: &HashkvArgs,
    all: &EndpointArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result {
    printer.check::<HashkvOutput<'_>>()?;
    let hash = async |connection: Connection| comparison::hash(&connection, args.rev).await;
    let asked = cx.connector().ask_each(&endpoints(all.cluster, cx).await?, hash).await;
    let last = report_failures(&asked, "hash", cx)?;
    printer.print(&HashkvOutput(&Hashes {
        endpoints: asked,
        rev: args.rev,
        names: Names::default(),
    }))?;
    last.map_or(Ok(Outcome::DONE), Err)
}

/// Defragments the endpoints one at a time, each with a full command timeout.
pub async fn defrag(args: &DefragArgs, cx: &Context, printer: &mut Printer) -> Result {
    let mut show = printer.stream::<DefragOutput>()?;
    let mut outcome = Ok(Outcome::DONE);
    for endpoint in endpoints(args.cluster, cx).await? {
        let start = Instant::now();
        let connection =
            cx.connector().connection_to([endpoint.clone()], cx.connector().fresh_deadline());
        let done = maintenance::defragment(&connection).await;
        let took = start.elapsed();
        let Err(error) = done else {
            show.next(&DefragOutput::unseen(&endpoint, took))?;
            continue;
        };
        let failure = Failure::from(error);
        if failure.has_no_client() {
            outcome = Err(failure);
            break;
        }
        let took = go_duration(took);
        let reason = failure.message();
        cx.reporter().line(&format!(
            "Failed to defragment etcd member[{endpoint}]. took {took}. ({reason})"
        ));
        outcome = Err(Failure::already_reported());
    }
    show.end()?;
    outcome
}

/// The client URLs of all members if `all` is set, otherwise --endpoints.
async fn endpoints(all: bool, cx: &Context) -> Result<Vec<Endpoint>> {
    if !all {
        return Ok(cx.settings().connection.endpoints.clone());
    }
    let listed = cluster::list_members(&cx.connection(), Listing::Linearizable).await;
    let listed = listed.map_err(|error| match Failure::from(error) {
        failure if failure.has_no_client() => failure.with_code(exit::etcdctl::ERROR),
        failure => failure.about("failed to fetch endpoints from etcd cluster member list"),
    })?;
    // As in etcdctl, do not check which member answers at an address.
    let map = &cx.settings().connection.endpoint_map;
    let urls = listed.members.iter().flat_map(|it| &it.client_ur_ls);
    Ok(urls.map(|url| map.reach(url)).collect::<std::result::Result<_, _>>()?)
}

/// Prints a line for each endpoint that failed, and returns the last failure. A failed login aborts
/// at once instead.
fn report_failures<T>(
    asked: &[(String, etcdtool_client::Result<T>)],
    subject: &str,
    cx: &Context,
) -> Result<Option<Failure>> {
    let mut last = None;
    for (endpoint, answer) in asked {
        let Err(error) = answer else { continue };
        let failure = Failure::from(error.clone());
        if failure.has_no_client() {
            return Err(failure);
        }
        let reason = failure.message();
        cx.reporter()
            .line(&format!("Failed to get the {subject} of endpoint {endpoint} ({reason})"));
        last = Some(failure);
    }
    Ok(last)
}
