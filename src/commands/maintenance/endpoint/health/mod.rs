//! `endpoint health`

pub mod output;

use std::time::{Duration, Instant};

use clap::Args;
use etcd_client::proto::{PbAlarmResponse, PbMember};
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::maintenance;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Connection, Error, Result};
use etcdtool_cluster::naming::Names;
use futures_util::future::try_join;

use self::output::{EndpointHealth, EndpointHealthOutput, Problem};
use super::EndpointArgs;
use crate::commands::maintenance::endpoint;
use crate::commands::maintenance::shared::members;
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::WriteOut;

const EXAMPLES: &str = "\
Examples:
  etcdtool endpoint health --cluster
  etcdtool endpoint health -o json | jq '.endpoints[] | select(.healthy | not)'

An endpoint is healthy if it serves a linearizable read and no alarm is raised. Exit code 6 if
one is unhealthy, 7 if the login is refused. Certificates that expire soon cause a warning only.
With plain output, unhealthy endpoints are reported only on stderr.";

/// Check the health of endpoints
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct HealthArgs {}

pub(super) async fn run(
    args: &EndpointArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<EndpointHealthOutput>()?;
    let (endpoints, unstarted) = endpoint::endpoints_and_unstarted(args.cluster, cx).await?;
    // A voter counts for the quorum even before its first start, but a learner does not.
    let (learners, voters): (Vec<_>, Vec<_>) = unstarted.iter().partition(|it| it.is_learner);
    endpoint::warn(learners.into_iter().map(endpoint::left_out), cx);
    let (answers, names) = if printer.is_plain::<EndpointHealthOutput>() {
        // These formats show no member names, so skip the lookup.
        (cx.connector().ask_each(&endpoints, check).await, Names::default())
    } else {
        members::ask_each(&endpoints, cx, check).await
    };

    let answers = answers.into_iter().enumerate().map(|(index, (endpoint, health))| {
        EndpointHealth { name: names.get(index).map(str::to_owned), endpoint, ..health }
    });
    let health: EndpointHealthOutput = answers.chain(voters.into_iter().map(not_started)).collect();
    endpoint::warn(health.endpoints.iter().flat_map(|one| one.warnings.clone()), cx);
    printer.print(&health)?;

    if health.ok {
        return Ok(Outcome::DONE);
    }
    if prints_only_healthy(printer) {
        for line in health.endpoints.iter().filter_map(EndpointHealth::complaint) {
            cx.reporter().warn_always(&line);
        }
    }
    let errors = health.endpoints.iter().map(|one| one.problem.as_ref().and_then(Problem::error));
    endpoint::warn_of_variables(errors.clone().flatten(), cx);
    let is_refused = errors.clone().flatten().any(|error| error.kind() == Kind::Refused)
        && !health.endpoints.iter().any(|one| one.healthy);
    Err(endpoint::verdict(if is_refused { Kind::Refused } else { Kind::Unhealthy }, errors))
}

/// Whether the format leaves out the unhealthy endpoints, which must then be reported on stderr.
/// On stdout, `grep healthy` would match them.
pub(crate) fn prints_only_healthy(printer: &Printer) -> bool {
    match printer.format() {
        Format::Etcdctl(format) => format == WriteOut::Simple,
        Format::Ours(_) => printer.is_plain::<EndpointHealthOutput>(),
    }
}

/// The row of a voter that has never started. It has no client URL yet, so its peer URLs name it.
fn not_started(voter: &PbMember) -> EndpointHealth {
    let problem = Problem::Call(Error::failed("the voter with this peer URL has not started"));
    EndpointHealth {
        endpoint: voter.peer_ur_ls.join(","),
        name: (!voter.name.is_empty()).then(|| voter.name.clone()),
        ok: false,
        error: Some(problem.reason()),
        healthy: false,
        took: Duration::ZERO,
        problem: Some(problem),
        warnings: Vec::new(),
    }
}

pub(crate) async fn check(connection: Connection) -> EndpointHealth {
    let start = Instant::now();
    let mut took = Duration::ZERO;
    let read = async {
        let read = read(&connection.expecting_denials()).await;
        took = start.elapsed();
        match read {
            // "Permission denied" counts as healthy, because that answer needs a quorum too.
            Err(error) if !error.is(ServerError::PermissionDenied) => Err(Problem::Call(error)),
            _ => Ok(()),
        }
    };
    // List the alarms concurrently with the read, because each takes a round trip between the
    // members.
    let alarms = async { Ok(maintenance::list_alarms(&connection).await) };
    let problem = match try_join(read, alarms).await {
        Ok(((), alarms)) => problem_with(alarms),
        Err(problem) => Some(problem),
    };
    EndpointHealth {
        endpoint: String::new(),
        name: None,
        ok: problem.is_none(),
        error: problem.as_ref().map(Problem::reason),
        healthy: problem.is_none(),
        took,
        problem,
        warnings: connection.expiry_warnings().await,
    }
}

async fn read(connection: &Connection) -> Result<()> {
    connection.kv().await?.get(etcdtool_client::kv::HEALTH_KEY, None).await?;
    Ok(())
}

fn problem_with(alarms: Result<PbAlarmResponse>) -> Option<Problem> {
    let raised = match alarms {
        Ok(response) => response.alarms,
        // kine has no alarms.
        Err(error) if error.is(ServerError::Kine) => return None,
        Err(error) => return Some(Problem::AlarmsUnknown(error)),
    };
    if raised.is_empty() {
        return None;
    }
    Some(Problem::Alarms(raised.iter().map(|alarm| alarm_name(alarm.alarm)).collect()))
}

/// The name of an alarm's type. Like etcdctl, it calls every unknown type `UNKNOWN`.
fn alarm_name(number: i32) -> String {
    match AlarmKind::of_number(number) {
        AlarmKind::Other(_) => "UNKNOWN".to_owned(),
        known => known.into(),
    }
}
