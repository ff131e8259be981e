//! The steps of connecting to an endpoint and their times, for `ping`.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use schemars::JsonSchema;
use serde::Serialize;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::{ClientConnection, ProtocolVersion};

use crate::base::deadline::Deadline;
use crate::base::printable;
use crate::base::process::Log;
use crate::dial::reset::UnansweredWrites;

/// Part of kubectl's message for a socket that has failed inside the pod.
const FORWARDING_ERROR: &str = "error occurred forwarding";
/// How long a redial waits for that message. Longer waits would add up to the command's timeout.
const WAIT_AFTER_REDIAL: Duration = Duration::from_millis(20);
/// How long kubectl may take to exit after a refusal. Before 1.23, kubectl keeps running instead.
const EXIT_TIME: Duration = Duration::from_secs(5);

/// A step on the way to an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "Step")]
pub enum ConnectionStep {
    /// The tunnel of --via. Only present with that setting.
    Tunnel,
    /// Host name lookup.
    Dns,
    /// Connecting to an address or to a socket.
    Connect,
    /// TLS handshake.
    Tls,
    /// The server's first bytes of HTTP/2.
    Http2,
    /// Authentication.
    Authentication,
    /// Status of the member.
    Status,
    /// A read that the member answers by itself.
    SerializableRead,
    /// A read that needs a majority.
    LinearizableRead,
    /// A read through the JSON gateway. Only present with --gateway.
    Gateway,
}

impl ConnectionStep {
    pub const ALL: [Self; 10] = [
        Self::Tunnel,
        Self::Dns,
        Self::Connect,
        Self::Tls,
        Self::Http2,
        Self::Authentication,
        Self::Status,
        Self::SerializableRead,
        Self::LinearizableRead,
        Self::Gateway,
    ];
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TlsSession {
    /// As in `TLS 1.3`.
    pub version: String,
    pub cipher: String,
    /// The protocol inside TLS, if the server chose one.
    pub alpn: Option<String>,
    pub(crate) chain: Vec<CertificateDer<'static>>,
}

impl TlsSession {
    pub(crate) fn new(connection: &ClientConnection) -> Self {
        let version = match connection.protocol_version() {
            Some(ProtocolVersion::TLSv1_2) => "TLS 1.2".to_owned(),
            Some(ProtocolVersion::TLSv1_3) => "TLS 1.3".to_owned(),
            other => format!("{other:?}"),
        };
        let cipher = connection.negotiated_cipher_suite();
        let alpn = connection.alpn_protocol();
        let chain = connection.peer_certificates();
        Self {
            version,
            cipher: cipher.map_or_else(String::new, |cipher| format!("{:?}", cipher.suite())),
            alpn: alpn.map(|alpn| String::from_utf8_lossy(alpn).into_owned()),
            chain: chain.unwrap_or_default().to_vec(),
        }
    }
}

#[derive(Debug, Default)]
pub(crate) struct Trace {
    steps: Vec<(ConnectionStep, Duration)>,
    current: Option<(ConnectionStep, Instant)>,
    pub(crate) addresses: Vec<SocketAddr>,
    pub(crate) address: Option<SocketAddr>,
    pub(crate) unanswered_writes: UnansweredWrites,
    pub(crate) tls: Option<TlsSession>,
    /// Whether a tunnel has opened the socket, which then has no `address`.
    pub(crate) is_tunneled: bool,
    /// The output of `kubectl port-forward`, and when the socket was opened.
    pub(crate) forwarder: Option<(Log, Instant)>,
    pub(crate) is_redial: bool,
    /// Whether the connection goes through a proxy.
    pub(crate) is_proxied: bool,
}

impl Trace {
    pub(crate) fn begin(&mut self, step: ConnectionStep) {
        self.end();
        self.current = Some((step, Instant::now()));
    }

    pub(crate) fn end(&mut self) {
        if let Some((step, start)) = self.current.take() {
            self.steps.push((step, start.elapsed()));
        }
    }

    /// Why kubectl closed the socket. kubectl accepts a connection before it connects inside the
    /// pod, so failures show up late. A recent refusal of another socket counts, too: kubectl then
    /// exits, and closes its other sockets without a message.
    pub(crate) async fn forwarding_error(&self) -> Option<String> {
        let (log, since) = self.forwarder.as_ref()?;
        let is_reason = |time, line: &str| {
            let is_refusal = line.to_ascii_lowercase().contains("connection refused");
            let max_age = if is_refusal { EXIT_TIME } else { Duration::ZERO };
            line.contains(FORWARDING_ERROR) && since.saturating_duration_since(time) <= max_age
        };
        let limit =
            if self.is_redial { Deadline::after(WAIT_AFTER_REDIAL) } else { Deadline::never() };
        let line = limit.limit(log.find(is_reason)).await??;
        let reason = printable(forwarding_reason(&line)?.as_bytes());
        Some(format!("kubectl: {reason}"))
    }

    /// The party that the current step waits for, unless that is the endpoint itself.
    pub(crate) fn awaited_party(&self) -> Option<&'static str> {
        match self.current?.0 {
            ConnectionStep::Tunnel => Some("the tunnel"),
            ConnectionStep::Dns => Some("the name server"),
            ConnectionStep::Connect if self.is_proxied => Some("the proxy"),
            _ => None,
        }
    }

    pub(crate) fn is_in_handshake(&self) -> bool {
        matches!(self.current, Some((ConnectionStep::Tls, _)))
    }

    pub(crate) fn steps(&self) -> &[(ConnectionStep, Duration)] {
        &self.steps
    }

    pub(crate) fn time_since(&self, first: ConnectionStep) -> Duration {
        self.steps.iter().filter(|(step, _)| *step >= first).map(|(_, time)| *time).sum()
    }
}

/// The reason in a line of kubectl. Newer versions print the ports after it, and older ones before
/// it.
fn forwarding_reason(line: &str) -> Option<&str> {
    if let Some((_, rest)) = line.split_once("forwarding\" err=\"") {
        return Some(rest.rsplit_once('"').map_or(rest, |(reason, _)| reason));
    }
    let (_, reason) = line.split_once(" -> ")?;
    let reason = reason.split_once(": ").map_or(reason, |(_, reason)| reason);
    Some(reason.trim_end_matches('"'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn reason_may_reach_the_log_late() {
        let log = Log::default();
        let trace = Trace { forwarder: Some((log.clone(), Instant::now())), ..Trace::default() };
        let read_late = async {
            tokio::time::sleep(Duration::from_millis(200)).await;
            log.add("an error occurred forwarding 1 -> 2379: no sandbox");
        };

        let (reason, ()) = tokio::join!(trace.forwarding_error(), read_late);
        assert_eq!(reason.as_deref(), Some("kubectl: no sandbox"));
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_recent_refusal_explains_a_later_socket() {
        for (line, age, expected) in [
            ("an error occurred forwarding 1 -> 2379: Connection refused", 1, true),
            ("an error occurred forwarding 1 -> 2379: Connection refused", 60, false),
            ("an error occurred forwarding 1 -> 2379: broken pipe", 1, false),
            ("cannot renew the token: connection refused", 1, false),
        ] {
            let log = Log::default();
            log.add(line);
            let opened = Instant::now() + Duration::from_secs(age);
            let trace = Trace { forwarder: Some((log, opened)), ..Trace::default() };
            assert_eq!(trace.forwarding_error().await.is_some(), expected, "{line}, {age} s old");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn redial_waits_only_briefly_for_a_reason() {
        let forwarder = Some((Log::default(), Instant::now()));
        let trace = Trace { forwarder, is_redial: true, ..Trace::default() };
        let reason = tokio::time::timeout(Duration::from_millis(50), trace.forwarding_error());
        assert_eq!(reason.await, Ok(None));
    }

    #[test]
    fn reason_is_found_in_each_format_of_kubectl() {
        for line in [
            "an error occurred forwarding 1 -> 2379: dial: refused",
            r#""Unhandled Error" err="an error occurred forwarding 1 -> 2379: dial: refused""#,
            r#""An error occurred forwarding" err="dial: refused" localPort=1 remotePort=2379"#,
        ] {
            assert_eq!(forwarding_reason(line), Some("dial: refused"), "{line}");
        }
    }
}
