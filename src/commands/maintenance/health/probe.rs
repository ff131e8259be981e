//! `health --live` and `--ready`: probes of one member, for Kubernetes and load balancers.

use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::maintenance;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Address, Connection, Endpoint, Error, Result};
use etcdtool_cluster::alarms::alarms;
use tokio::time::sleep;

use crate::commands::shared::checked;
use crate::output::Printer;
use crate::settings::context::Context;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Probe {
    /// Whether the member responds.
    Live,
    /// Whether it serves requests that need a majority.
    Ready,
}

const CORRUPT: &str = "the CORRUPT alarm is raised";
const DEFRAGMENTING: &str = "the member is defragmenting";

/// The evidence for a good result, or the reason for a bad one.
type Probed = std::result::Result<&'static str, String>;

pub(super) async fn run(
    probe: Probe,
    peer_url: Option<&str>,
    metrics_urls: &[Endpoint],
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.refuse_formats("the output of a probe")?;
    let endpoints = cx.settings().connection.endpoints.len();
    if endpoints != 1 {
        let message =
            format!("a probe checks a single member, but there are {endpoints} endpoints");
        return Err(Error::usage(message).hint("set --endpoints to the member"));
    }
    let peer = peer_port(peer_url, cx)?;
    let metrics = metrics_port(metrics_urls, cx)?;
    let connection = cx.silent_connection().expecting_denials();
    let (name, result) = match probe {
        Probe::Live => ("live", live(&connection, peer.as_ref(), metrics.as_ref()).await),
        Probe::Ready => ("ready", ready(&connection).await),
    };
    match result {
        Ok(evidence) => {
            printer.raw(format!("{name}\n").as_bytes())?;
            checked::report(&format!("one endpoint: {evidence}"), cx, printer);
            Ok(Outcome::DONE)
        }
        Err(reason) => {
            printer.sentence(&format!("not {name}: {reason}"))?;
            Err(Error::already_reported(Kind::Unhealthy))
        }
    }
}

/// Turns a refusal into `Ok(None)`. The probe does not log in, so a refusal counts as a response.
fn unless_refused<T>(answer: Result<T>) -> std::result::Result<Option<T>, String> {
    match answer {
        Ok(answer) => Ok(Some(answer)),
        Err(error) if error.kind() == Kind::Refused => Ok(None),
        Err(error) => Err(error.reason()),
    }
}

/// A connection to the member's peer port: `url` if given, or port 2380 if the endpoint uses etcd's
/// default port 2379.
fn peer_port(url: Option<&str>, cx: &Context) -> Result<Option<Connection>> {
    let default = match cx.settings().connection.endpoints.first().map(Endpoint::address) {
        Some(Address::Tcp(host, 2379)) if host.contains(':') => Some(format!("[{host}]:2380")),
        Some(Address::Tcp(host, 2379)) => Some(format!("{host}:2380")),
        _ => None,
    };
    let Some(url) = url.or(default.as_deref()) else {
        return Ok(None);
    };
    let peer = Endpoint::parse(url, false)?;
    Ok(Some(cx.connector().connection_to([peer], cx.connector().deadline())))
}

/// A connection to the address in `--metrics-url`. Refuses several, because another member's
/// defragmentation must not excuse this member.
fn metrics_port(urls: &[Endpoint], cx: &Context) -> Result<Option<Connection>> {
    match urls {
        [] => Ok(None),
        [_] => Ok(Some(cx.connector().connection_to(urls, cx.connector().deadline()))),
        _ => {
            let count = urls.len();
            let message =
                format!("a probe checks a single member, but there are {count} metrics URLs");
            Err(Error::usage(message).hint("set --metrics-url to the member's own URL"))
        }
    }
}

/// The liveness probe. It also passes for two kinds of unresponsive member, because a restart would
/// only make them start over: one that is defragmenting, and one that has just started and is
/// waiting for a quorum. The latter accepts client connections but sends nothing.
async fn live(
    connection: &Connection,
    peer: Option<&Connection>,
    metrics: Option<&Connection>,
) -> Probed {
    let busy_reason = async {
        sleep((connection.command_timeout() / 3).min(connection.dial_timeout() / 2)).await;
        match peer {
            Some(peer) if connection.endpoint().is_none() && peer.is_running().await => {
                "the member responds only on its peer port"
            }
            _ => {
                metrics.unwrap_or(connection).defragmentation().await;
                DEFRAGMENTING
            }
        }
    };
    tokio::select! {
        biased;
        status = maintenance::status(connection) => unless_refused(status).map(|_| "the server responds"),
        busy_reason = busy_reason => Ok(busy_reason),
    }
}

async fn ready(connection: &Connection) -> Probed {
    let status = maintenance::status(connection).await;
    let is_etcd = !connection.is_kine().await;
    let mut has_status = false;
    if is_etcd && let Some(status) = unless_refused(status)? {
        if status.leader == 0 {
            return Err("the member has no leader".to_owned());
        }
        // Like etcd's own /readyz, fail on any member's CORRUPT alarm, because the whole cluster
        // then refuses writes.
        if alarms(&status.errors).into_iter().any(|alarm| alarm.kind == AlarmKind::Corrupt) {
            return Err(CORRUPT.to_owned());
        }
        has_status = true;
    }

    let read = async {
        connection.kv().await?.get(etcdtool_client::kv::HEALTH_KEY, None).await?;
        Ok::<_, Error>(())
    };
    // A refused status hides the alarm and a defragmentation, so ask without a login. Do that
    // beside the read, so that a slow response cannot use up the read's time.
    let is_hidden = is_etcd && !has_status;
    let within = connection.command_timeout() / 2;
    let is_corrupt = async { is_hidden && connection.reports_corruption(within).await };
    let is_defragmenting = async { is_hidden && connection.reports_defragmentation(within).await };
    let (read, is_corrupt, is_defragmenting) = tokio::join!(read, is_corrupt, is_defragmenting);
    if is_corrupt {
        return Err(CORRUPT.to_owned());
    }
    if is_defragmenting {
        return Err(DEFRAGMENTING.to_owned());
    }
    let serves_reads = unless_refused(read)?.is_some();

    Ok(match (has_status, serves_reads) {
        (true, true) => "it has a leader and no CORRUPT alarm, and serves reads",
        (true, false) => {
            "it has a leader and no CORRUPT alarm; reads were not checked, because a probe does not log in"
        }
        (false, true) => "it serves reads",
        (false, false) => {
            "it responds; its status and reads were not checked, because a probe does not log in"
        }
    })
}
