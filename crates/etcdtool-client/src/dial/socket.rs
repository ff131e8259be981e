//! Connects to an address: host name lookup, proxy, TCP or Unix socket.

use std::net::{Ipv6Addr, SocketAddr};

use super::addresses::connect_to_any;
use super::proxy::{Proxy, Route};
use super::reset::ResettingStream;
use super::stream::Stream;
use super::trace::{ConnectionStep, Trace};
use crate::ConnectionSettings;
use crate::base::deadline::Deadline;
use crate::base::error::{DialFailure, Stage};
use crate::base::no_response_within;
use crate::dial::endpoint::{Address, Endpoint};
use crate::dial::error::DialError;
use crate::dial::read_ahead::ReadAhead;

const SILENT: &str = "a newly started member does not respond until a majority of the members is running, so start the others; otherwise it is frozen, overloaded or not etcd: check its machine and its log, or add other members to --endpoints; on a slow connection, increase --dial-timeout";
const UNREACHABLE: &str = "a firewall or a route is dropping the packets, or the machine is down: check the address, then the network path; on a slow connection, increase --dial-timeout";
const SLOW_PROXY: &str =
    "check that the proxy can reach the endpoint; if the proxy is slow, increase --dial-timeout";
const NO_ROUTE: &str = "check the address and this machine's network, such as its routes or VPN";
const NO_NAME: &str = "check the host name in --endpoints, then /etc/hosts and the name server";

/// Runs a dial step, such as the TLS handshake, until `limit`. A timeout is reported as an open
/// connection to a silent server.
pub(crate) async fn wait<T>(
    limit: Deadline,
    stage: Stage,
    step: impl Future<Output = Result<T, DialError>>,
) -> Result<T, DialError> {
    let detail = ": the connection opened, but the server sent nothing";
    let late = || Err(timeout(limit, stage, detail, SILENT));
    limit.limit(step).await.unwrap_or_else(late)
}

fn timeout(limit: Deadline, stage: Stage, detail: &str, hint: &str) -> DialError {
    let message = no_response_within(limit.allowed()) + detail;
    let failure = if stage == Stage::Dns { DialFailure::Intermediary } else { DialFailure::Silent };
    DialError::new(stage, failure, message).hint(hint)
}

/// Connects to a port of a member. With a tunnel, nothing is dialled or looked up from this
/// machine.
pub(crate) async fn connect_to_member(
    endpoint: &Endpoint,
    settings: &ConnectionSettings,
    limit: Deadline,
    trace: &mut Trace,
) -> Result<Box<dyn Stream>, DialError> {
    match &settings.tunnel {
        Some(tunnel) => Box::pin(tunnel.connect(endpoint, limit, trace)).await,
        None => connect(endpoint, settings.proxy.as_ref(), limit, trace).await,
    }
}

/// Connects to the endpoint, through the proxy if there is one for it.
pub(crate) async fn connect(
    endpoint: &Endpoint,
    proxy: Option<&Proxy>,
    limit: Deadline,
    trace: &mut Trace,
) -> Result<Box<dyn Stream>, DialError> {
    match endpoint.address() {
        Address::Tcp(host, port) => {
            let route = proxy.map(|proxy| proxy.route(host, *port)).transpose()?;
            match route.flatten() {
                None => {
                    Ok(buffered(tcp(host, endpoint.absolute_name(), *port, limit, trace).await?))
                }
                Some(route) => {
                    let stream = tunnel(route, (host, *port), limit, trace).await?;
                    Ok(buffered(stream))
                }
            }
        }
        Address::Unix(path) => {
            trace.begin(ConnectionStep::Connect);
            wait(limit, Stage::Connect, unix(path)).await
        }
    }
}

/// The deadline for the first of two attempts.
fn first_half(limit: Deadline) -> Deadline {
    Deadline::after(limit.left().unwrap_or(limit.allowed()) / 2)
}

fn buffered(stream: impl Stream + 'static) -> Box<dyn Stream> {
    Box::new(ReadAhead::new(stream))
}

/// A tunnel through the proxy, which looks up the host name itself.
async fn tunnel(
    route: &Route,
    (host, port): (&str, u16),
    limit: Deadline,
    trace: &mut Trace,
) -> Result<impl Stream + 'static, DialError> {
    trace.is_proxied = true;
    let (proxy, proxy_port) = route.address();
    let stream = tcp(proxy, None, proxy_port, limit, trace).await;
    let stream = stream.map_err(|error| route.unreachable(error))?;
    let tunnel = limit.limit(route.tunnel(stream, host, port)).await;
    tunnel.unwrap_or_else(|| {
        let error = timeout(limit, Stage::Connect, "", UNREACHABLE);
        Err(route.unreachable(error).hint(SLOW_PROXY))
    })
}

const REFUSED: &str = "connection refused, nothing is listening there";

async fn tcp(
    host: &str,
    absolute_name: Option<String>,
    port: u16,
    limit: Deadline,
    trace: &mut Trace,
) -> Result<ResettingStream, DialError> {
    trace.begin(ConnectionStep::Dns);
    let lookup = async {
        if let Some(name) = absolute_name
            && let Some(Ok(found)) =
                first_half(limit).limit(tokio::net::lookup_host((name, port))).await
        {
            return Ok(found.collect());
        }
        let found = tokio::net::lookup_host((without_needless_zone(host), port)).await;
        let found = found.map_err(|error| unknown_host(host, &error))?;
        Ok(found.collect::<Vec<SocketAddr>>())
    };
    let late = || Err(timeout(limit, Stage::Dns, " from the name server", NO_NAME));
    trace.addresses = limit.limit(lookup).await.unwrap_or_else(late)?;
    trace.begin(ConnectionStep::Connect);
    let connect = connect_to_any(&trace.addresses, limit.left().unwrap_or(limit.allowed()));
    let late = || timeout(limit, Stage::Connect, "", UNREACHABLE);
    let stream = limit.limit(connect).await.ok_or_else(late)?;
    let stream = stream.map_err(connect_error)?;
    trace.address = stream.peer_addr().ok();
    // Disable Nagle's algorithm, because requests are small and each waits for its response.
    let _ = stream.set_nodelay(true);

    let (stream, unanswered_writes) = ResettingStream::new(stream);
    trace.unanswered_writes = unanswered_writes;
    Ok(stream)
}

/// Strips the zone unless the address is link-local, because the system rejects an interface name
/// on other addresses.
fn without_needless_zone(host: &str) -> &str {
    let address = host.split('%').next().unwrap_or(host);
    match address.parse::<Ipv6Addr>() {
        Ok(parsed) if !parsed.is_unicast_link_local() => address,
        _ => host,
    }
}

#[cfg(unix)]
async fn unix(path: &std::path::Path) -> Result<Box<dyn Stream>, DialError> {
    let stream = tokio::net::UnixStream::connect(path).await;
    Ok(buffered(stream.map_err(connect_error)?))
}

#[cfg(not(unix))]
async fn unix(_: &std::path::Path) -> Result<Box<dyn Stream>, DialError> {
    let message = "this system does not support Unix sockets";
    Err(DialError::new(Stage::Connect, DialFailure::Other, message))
}

fn connect_error(error: std::io::Error) -> DialError {
    use std::io::ErrorKind as Kind;
    let failed = |failure, message: &str| DialError::new(Stage::Connect, failure, message);
    match error.kind() {
        Kind::ConnectionRefused => failed(DialFailure::NothingListens, REFUSED),
        Kind::NotFound => failed(DialFailure::NothingListens, "no such socket"),
        Kind::HostUnreachable | Kind::NetworkUnreachable => {
            failed(DialFailure::NoRoute, "no route to host").hint(NO_ROUTE)
        }
        Kind::TimedOut => failed(DialFailure::Silent, "connection timed out").hint(UNREACHABLE),
        _ => failed(DialFailure::Other, &error.to_string()),
    }
}

fn unknown_host(host: &str, error: &std::io::Error) -> DialError {
    let text = error.to_string();
    // Keep only the reason, without the operation's name that precedes it.
    let reason = text.rsplit(": ").next().unwrap_or_default();
    let message = format!("cannot resolve '{host}' ({reason})");
    DialError::new(Stage::Dns, DialFailure::Intermediary, message).hint(NO_NAME)
}
