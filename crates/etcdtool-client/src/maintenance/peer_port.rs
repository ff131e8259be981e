//! Probes the port at which a member serves the other members. Only the start of a TLS handshake is
//! sent: it needs no certificate, and a port without TLS answers it, too.

use tokio::time::Instant;
use tokio_rustls::rustls::pki_types::ServerName;

use crate::base::deadline::Deadline;
use crate::base::error::{DialFailure, Kind, Stage};
use crate::base::no_response_within;
use crate::dial::error::DialError;
use crate::dial::first_byte::FirstByte;
use crate::dial::socket;
use crate::dial::stream::Stream;
use crate::dial::trace::Trace;
use crate::{Certificate, Connection, Error, Result, tls};

/// What a peer port shows about its member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerPort {
    Responds,
    /// The machine is up, but nothing listens on the port.
    Closed,
    /// The tunnel's host was refused at the port; holds the tunnel's message. Nothing listens
    /// there, but the port's address may stand for another machine than it does here.
    ClosedBehindTunnel(String),
    /// No response, with the reason. The machine may be down, the process frozen, or a firewall in
    /// the way.
    Silent(String),
}

/// How a port reacts to the start of a TLS handshake.
enum Probe {
    /// Nothing listens on the port.
    Closed,
    /// The port accepts the connection, but does not respond in time.
    Silent,
    Responds {
        uses_tls: bool,
        /// False if the connection was closed without a byte, as a tunnel or a proxy can do.
        has_sent_data: bool,
    },
}

impl Connection {
    /// Probes the first endpoint as a peer port.
    pub async fn peer_port(&self) -> PeerPort {
        let this = self.with_open_tunnel().await;
        match this.socket(&mut Trace::default()).await {
            Err(error) if error.failure != DialFailure::NothingListens => {
                PeerPort::Silent(error.message)
            }
            Err(error) if self.shared.settings.tunnel.is_some() => {
                PeerPort::ClosedBehindTunnel(error.message)
            }
            Err(_) => PeerPort::Closed,
            Ok(_) => match this.probe().await {
                Probe::Responds { .. } => PeerPort::Responds,
                Probe::Silent => PeerPort::Silent(no_response_within(self.deadline.allowed())),
                Probe::Closed => PeerPort::Closed,
            },
        }
    }

    /// Whether anything accepts connections at the first endpoint, with its scheme.
    pub async fn is_listening(&self) -> bool {
        let Ok(endpoint) = self.first_endpoint() else {
            return false;
        };
        match self.with_open_tunnel().await.probe().await {
            Probe::Closed => false,
            Probe::Silent => true,
            Probe::Responds { uses_tls, .. } => uses_tls == endpoint.is_tls(),
        }
    }

    /// Whether a process responds at the first endpoint. Connecting is not enough: the kernel also
    /// accepts for a frozen process.
    pub async fn is_running(&self) -> bool {
        matches!(self.probe().await, Probe::Responds { .. })
    }

    /// Whether the first endpoint answers a TLS handshake with something other than TLS.
    pub async fn answers_without_tls(&self) -> bool {
        let probe = self.with_open_tunnel().await.probe().await;
        matches!(probe, Probe::Responds { uses_tls: false, has_sent_data: true })
    }

    /// Sends the start of a TLS handshake to the first endpoint.
    async fn probe(&self) -> Probe {
        let mut trace = Trace::default();
        let Ok((socket, name)) = self.socket(&mut trace).await else {
            return Probe::Closed;
        };
        probe_socket(socket, name, &trace, self.deadline).await
    }

    /// The certificate at the first endpoint, and its authorities as far as they are known. Nothing
    /// is verified.
    pub async fn presented_certificates(&self) -> Result<Vec<Certificate>> {
        let this = self.with_open_tunnel().await;
        let socket = this.socket(&mut Trace::default()).await;
        let (socket, name) =
            socket.map_err(|error| Error::new(Kind::Unreachable, error.message))?;
        let presented = self.shared.settings.tls.presented_by(socket, name, None);
        let chain = this.deadline.limit(presented).await;
        chain.ok_or_else(|| {
            Error::new(Kind::Unreachable, no_response_within(self.deadline.allowed()))
        })
    }

    /// Opens the tunnel to the first endpoint's port, and restarts the deadline, so that the start
    /// of kubectl does not count against the member.
    async fn with_open_tunnel(&self) -> Self {
        let mut this = self.clone();
        if let (Some(tunnel), Ok(endpoint)) = (&self.shared.settings.tunnel, self.first_endpoint())
            && Box::pin(tunnel.open_port(endpoint)).await
        {
            this.deadline = self.deadline.restarted_at(Instant::now());
        }
        this
    }

    async fn socket(
        &self,
        trace: &mut Trace,
    ) -> std::result::Result<(Box<dyn Stream>, ServerName<'static>), DialError> {
        let no_endpoint =
            |error: Error| DialError::new(Stage::Settings, DialFailure::Other, error.message());
        let endpoint = self.first_endpoint().map_err(no_endpoint)?;
        let socket =
            socket::connect_to_member(endpoint, &self.shared.settings, self.deadline, trace)
                .await?;
        // Fall back to an IP address, so that the handshake sends no server name.
        let none = ServerName::from(std::net::Ipv4Addr::UNSPECIFIED);
        let name = tls::server_name(endpoint.server_name());
        let name = name.filter(|name| !tls::is_substitute(name));
        Ok((socket, name.unwrap_or(none)))
    }
}

async fn probe_socket(
    socket: Box<dyn Stream>,
    name: ServerName<'static>,
    trace: &Trace,
    deadline: Deadline,
) -> Probe {
    let (socket, mut first_byte) = FirstByte::new(socket);
    let Some(uses_tls) = tls::uses_tls(Box::new(socket), name, deadline).await else {
        return Probe::Silent;
    };

    // kubectl also reports an error if a running member responds and then resets the connection.
    let has_responded = matches!(first_byte.try_recv(), Ok(Ok(_)));
    if !has_responded && trace.forwarding_error().await.is_some() {
        return Probe::Closed;
    }
    Probe::Responds { uses_tls, has_sent_data: has_responded }
}

#[cfg(test)]
mod tests {
    use std::time::Instant;

    use super::*;
    use crate::base::process::Log;

    /// Probes a port that sends `response`, and for which kubectl reports `error`.
    async fn probe_through_kubectl(response: &'static [u8], error: &str) -> Probe {
        let log = Log::default();
        let mut trace = Trace::default();
        trace.forwarder = Some((log.clone(), Instant::now()));
        log.add(&format!("an error occurred forwarding 1 -> 2380: {error}"));

        let socket = Box::new(tokio::io::join(response, tokio::io::sink()));
        probe_socket(socket, tls::server_name("member").unwrap(), &trace, Deadline::never()).await
    }

    #[tokio::test]
    async fn refused_port_is_closed() {
        assert!(matches!(probe_through_kubectl(b"", "connection refused").await, Probe::Closed));
    }

    #[tokio::test]
    async fn response_counts_although_kubectl_reports_an_error() {
        let probe = probe_through_kubectl(b"HTTP/1.1 400 Bad Request", "connection reset").await;
        assert!(matches!(probe, Probe::Responds { uses_tls: false, .. }));
    }
}
