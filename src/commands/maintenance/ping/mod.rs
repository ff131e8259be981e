//! `ping`: tests the connection to each endpoint step by step.

pub mod output;

use std::time::Duration;

use clap::Args;
use etcd_client::proto::PbMember;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::maintenance::{self, PingReport};
use etcdtool_client::{Connection, ConnectionStep, Endpoint, Error, Result};
use etcdtool_cluster::load::Measured;

use self::output::PingOutput;
use super::endpoint;
use super::shared::members;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{OutputChoice, positive};

const EXAMPLES: &str = "\
Examples:
  etcdtool ping
  etcdtool ping --cluster -o plain | grep ' failed '
  etcdtool ping --gateway
  etcdtool ping -c 10 -i 500ms -o plain | grep linearizable_read
  etcdtool ping -o json | jq '.endpoints[].tls.chain[0].days_left'

The steps are: the --via tunnel, name lookup, connect, TLS, HTTP/2, login,
member status, a serializable read (which the member serves on its own), and a
linearizable read (which needs a majority). Certificates are shown even if they
are rejected. Exits with 6 if a step failed or the endpoints belong to
different clusters, 3 if no endpoint could be reached, and 7 if authentication
failed on all of them.";

/// Test the connection to each endpoint step by step
///
/// On a terminal, steps are shown only for endpoints that fail, unless you pass -v or -o wide.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct PingArgs {
    /// Ping all members of the cluster instead of --endpoints
    #[arg(long)]
    cluster: bool,
    /// Also test the JSON gateway, which Patroni and APISIX use
    #[arg(long)]
    gateway: bool,
    /// Ping N times, then print each endpoint's timings on stderr
    #[arg(short, long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub count: Option<u32>,
    /// Pause between rounds
    #[arg(short, long, value_name = "DURATION", default_value = "1s", value_parser = positive,
        requires = "count")]
    interval: Duration,
}

pub async fn run(args: &PingArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let Some(count) = args.count else {
        printer.check::<PingOutput>()?;
        let endpoints = endpoint::endpoints(args.cluster, cx).await?;
        let mut pinged = ping(&endpoints, args, cx).await?;
        if printer.audience().is_person_with(&[OutputChoice::Auto, OutputChoice::Table]) {
            pinged.members = listed_members(&endpoints, &pinged, cx).await;
            pinged.is_brief = cx.settings().output.verbose == 0 && !printer.is_wide();
        }
        printer.print(&pinged)?;
        if pinged.is_brief && pinged.is_well() {
            cx.reporter().status("no steps failed; -v shows the steps and their details");
        }
        warn(&pinged, cx);
        return outcome(failure(&pinged));
    };

    let mut show = printer.stream::<PingOutput>()?;
    let endpoints = endpoint::endpoints(args.cluster, cx).await?;
    let mut times = endpoints.iter().map(|_| Times::new()).collect::<Result<Vec<_>>>()?;
    let mut failures = Vec::new();

    for round in 0..count {
        if round > 0 {
            tokio::time::sleep(args.interval).await;
        }
        let pinged = ping(&endpoints, args, cx).await?;
        let shown = show.next(&pinged);
        if round == 0 {
            warn(&pinged, cx);
        }
        for ((_, probed), times) in pinged.endpoints.iter().zip(&mut times) {
            times.add(probed);
        }
        failures.push(failure(&pinged));
        // Drop repeats, because the exit code depends only on whether all rounds had the same
        // result.
        failures.dedup();
        // Keep the verdict so far. The printer has recorded the failed write for the exit code.
        if shown.is_err() {
            break;
        }
    }
    show.end()?;

    for (endpoint, times) in endpoints.iter().zip(&times) {
        cx.reporter().status(&times.summary(endpoint));
    }
    match failures.as_slice() {
        [always] => outcome(*always),
        _ => outcome(Some(Kind::Unhealthy)),
    }
}

fn warn(pinged: &PingOutput, cx: &Context) {
    let warnings = pinged.endpoints.iter().flat_map(|(endpoint, probed)| probed.warnings(endpoint));
    endpoint::warn(warnings, cx);

    let mut failures = pinged.endpoints.iter().filter_map(|(_, probed)| probed.failure());
    let is_of_credentials =
        |step| matches!(step, ConnectionStep::Tls | ConnectionStep::Authentication);
    if failures.any(|(step, _)| is_of_credentials(step)) {
        cx.warn_of_foreign_variables();
    }
}

async fn ping(endpoints: &[Endpoint], args: &PingArgs, cx: &Context) -> Result<PingOutput> {
    let ping = async |connection: Connection| maintenance::ping(&connection, args.gateway).await;
    let pinged =
        cx.connector().ask_each_within(cx.connector().fresh_deadline(), endpoints, ping).await;
    let pinged = pinged.into_iter().map(|(endpoint, probed)| Ok((endpoint, probed?)));
    Ok(PingOutput {
        endpoints: pinged.collect::<Result<_>>()?,
        members: Vec::new(),
        is_brief: false,
        flags: cx.connection_flags().clone(),
    })
}

/// The member list from the first healthy endpoint; empty if there is none.
async fn listed_members(
    endpoints: &[Endpoint],
    pinged: &PingOutput,
    cx: &Context,
) -> Vec<PbMember> {
    let Some((good, _)) =
        endpoints.iter().zip(&pinged.endpoints).find(|(_, (_, probed))| probed.failure().is_none())
    else {
        return Vec::new();
    };
    let deadline = cx.connector().fresh_deadline();
    members::known(&cx.connector().connection_to([good.clone()], deadline)).await
}

/// The times of all rounds at one endpoint.
struct Times {
    /// The total time of the steps that involve only this member.
    member: Measured,
    /// The linearizable read, for which a follower queries the leader.
    read: Measured,
}

impl Times {
    fn new() -> Result<Self> {
        let member = Measured::new()?;
        let read = Measured::new()?;
        Ok(Self { member, read })
    }

    fn add(&mut self, probed: &PingReport) {
        let mut member_time = Duration::ZERO;
        let mut read_time = Duration::ZERO;
        for taken in &probed.steps {
            let took = taken.took.unwrap_or_default();
            if taken.step == ConnectionStep::LinearizableRead {
                read_time += took;
            } else {
                member_time += took;
            }
        }
        let result = || match probed.failure() {
            Some((_, error)) => Err(error.clone()),
            None => Ok(()),
        };
        self.member.note(member_time, result());
        self.read.note(read_time, result());
    }

    fn summary(&self, endpoint: &Endpoint) -> String {
        let successful = self.read.answered();
        let failed: u64 = self.read.failed().map(|failed| failed.count).sum();
        let counts = format!("{endpoint}: {successful} successful, {failed} failed");
        if successful == 0 {
            return counts;
        }
        let times = |measured: &Measured| {
            let min = measured.percentile(0.0) * 1e3;
            let median = measured.percentile(50.0) * 1e3;
            let max = measured.percentile(100.0) * 1e3;
            format!("{min:.1}/{median:.1}/{max:.1}")
        };
        let member = times(&self.member);
        let read = times(&self.read);
        format!(
            "{counts}; min/median/max: {member} ms for the member alone, {read} ms for a linearizable read"
        )
    }
}

fn outcome(failure: Option<Kind>) -> Result<Outcome> {
    match failure {
        None => Ok(Outcome::DONE),
        Some(kind) => Err(Error::already_reported(kind)),
    }
}

/// The kind of failure, if there is any.
fn failure(pinged: &PingOutput) -> Option<Kind> {
    if pinged.is_well() {
        return None;
    }
    let mut endpoints = pinged.endpoints.iter().map(|(_, probed)| probed);
    if endpoints.clone().all(|probed| !probed.is_reached()) {
        return Some(Kind::Unreachable);
    }
    let is_refused = |probed: &PingReport| {
        let failure = probed.failure();
        failure.is_some_and(|(step, error)| {
            step == ConnectionStep::Authentication && error.kind() == Kind::Refused
        })
    };
    Some(if endpoints.all(is_refused) { Kind::Refused } else { Kind::Unhealthy })
}
