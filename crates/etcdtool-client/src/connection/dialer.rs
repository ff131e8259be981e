//! Dials an endpoint: socket, TLS, HTTP/2, then the first byte of the server.

use std::sync::Arc;
use std::time::Duration;

use http::Uri;
use hyper::client::conn::http2;
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use tokio::time::Instant;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::ClientConfig;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_util::io::InspectReader;

use crate::base::Reporter;
use crate::base::deadline::Deadline;
use crate::base::error::{DialFailure, Stage};
use crate::connection::cluster_id::ExpectedCluster;
use crate::connection::session::Session;
use crate::dial::endpoint::Endpoint;
use crate::dial::error::{DialError, NOT_ETCD, root_cause};
use crate::dial::first_byte::FirstByte;
use crate::dial::packets::Packets;
use crate::dial::socket;
use crate::dial::stream::Stream;
use crate::dial::trace::{ConnectionStep, TlsSession, Trace};
use crate::dial::transfer::Transfer;
use crate::{Certificate, ConnectionSettings, tls};

/// HTTP/2 window of a stream: enough for a fast or distant server. It also limits unread data.
const WINDOW: u32 = 12 << 20;
/// Window of a connection, so large that unread streams do not block the others.
const ALL_WINDOWS: u32 = 512 << 20;

/// Minimum keepalive interval, as in Go's client. Servers close a connection that pings more often.
const MIN_PING_INTERVAL: Duration = Duration::from_secs(10);

/// How long gRPC's Go client gives each attempt to connect, whatever `--dial-timeout` is.
const ETCDCTL_ATTEMPT: Duration = Duration::from_secs(20);

const CLOSED_AT_ONCE: &str = "the server closed the connection at once";

pub(crate) struct Dialer {
    pub(crate) settings: Arc<ConnectionSettings>,
    pub(crate) cluster: Arc<ExpectedCluster>,
    pub(crate) tls: Option<Arc<ClientConfig>>,
    pub(crate) reporter: Reporter,
}

impl Dialer {
    pub(crate) async fn dial(
        &self,
        endpoint: &Endpoint,
        trace: &mut Trace,
    ) -> Result<Session, DialError> {
        let limit = self.attempt_limit();
        let tls = if endpoint.is_tls() { self.tls.as_ref() } else { None };
        let opened = self.open(endpoint, tls, limit, trace).await;
        trace.end();

        if opened.as_ref().is_err_and(DialError::is_closed)
            && let Some(reason) = trace.forwarding_error().await
        {
            trace.is_tunneled = false;
            let error = DialError::of_intermediary(reason).of_forwarding();
            return Err(error
                .hint("check that etcd is running in the pod and listening on 127.0.0.1")
                .at(endpoint));
        }

        // Reread the files on the SSH host, so that the next dial uses renewed certificates.
        if opened.as_ref().is_err_and(|error| error.stage == Stage::Tls) {
            let _ = Box::pin(self.settings.read_host_files()).await;
        }

        match opened.map_err(|error| self.with_renewal_problem(error)) {
            Err(error) if error.is_scheme_suspect => {
                let mismatch = Box::pin(self.scheme_mismatch(endpoint, limit)).await;
                Err(mismatch.unwrap_or(error).at(endpoint))
            }
            Err(error) if self.settings.is_destination => Err(error.of_destination().at(endpoint)),
            opened => opened.map_err(|error| error.at(endpoint)),
        }
    }

    fn attempt_limit(&self) -> Deadline {
        let timeout = self.settings.dial_limit();
        Deadline::after(if self.settings.redials { timeout.max(ETCDCTL_ATTEMPT) } else { timeout })
    }

    /// Adds why renewed files were not used, which can be the reason for a refusal.
    fn with_renewal_problem(&self, mut error: DialError) -> DialError {
        if error.stage == Stage::Tls
            && let Some(problem) = self.settings.tls.renewal_problem()
        {
            let object = problem.message();
            let reason = problem.reason();
            error.message = format!(
                "{}; the previous files are still in use: {object}: {reason}",
                error.message
            );
        }
        error
    }

    /// Opens a socket to the endpoint, with TLS if the endpoint uses it, for protocols other than
    /// HTTP/2.
    pub(crate) async fn connect(&self, endpoint: &Endpoint) -> Result<Box<dyn Stream>, DialError> {
        let limit = Deadline::after(self.settings.dial_limit());
        let tls = if endpoint.is_tls() { self.tls.as_ref() } else { None };
        let mut trace = Trace::default();
        let socket = self.secure_socket(endpoint, tls, limit, &mut trace);
        socket.await.map_err(|error| error.at(endpoint))
    }

    /// Tries the other scheme after a failure, and returns a better error if the scheme was the
    /// problem.
    async fn scheme_mismatch(&self, endpoint: &Endpoint, limit: Deadline) -> Option<DialError> {
        let trace = &mut Trace::default();
        if endpoint.is_tls() {
            self.open(endpoint, None, limit, trace).await.ok()?;
            let message = "the server does not use TLS on this port";
            let error = DialError::new(Stage::Tls, DialFailure::TlsMismatch, message);
            return Some(error.hint("prefix the endpoint with http://, or remove the TLS flags"));
        }
        let name = self.server_name(endpoint).ok()?;
        let socket = self.socket(endpoint, limit, trace).await.ok()?;
        tls::uses_tls(socket, name, limit).await?.then(|| {
            let error = DialError::new(Stage::Tls, DialFailure::TlsMismatch, "the server requires TLS");
            error.hint("prefix the endpoint with https://, and add --cacert FILE if the system does not trust the server's CA")
        })
    }

    async fn open(
        &self,
        endpoint: &Endpoint,
        tls: Option<&Arc<ClientConfig>>,
        limit: Deadline,
        trace: &mut Trace,
    ) -> Result<Session, DialError> {
        let origin = endpoint.origin();
        let origin = origin.map_err(|error| {
            DialError::new(Stage::Settings, DialFailure::Other, error.to_string())
        })?;
        let socket = self.secure_socket(endpoint, tls, limit, trace).await?;
        trace.begin(ConnectionStep::Http2);
        let http2 = Box::pin(self.http2(endpoint, origin, socket, tls.is_some()));
        let mut session = socket::wait(limit, Stage::Connect, http2).await?;
        session.certificates = trace.tls.iter().flat_map(|tls| tls.chain.clone()).collect();
        session.unanswered_writes = trace.unanswered_writes.clone();
        Ok(session)
    }

    async fn secure_socket(
        &self,
        endpoint: &Endpoint,
        tls: Option<&Arc<ClientConfig>>,
        limit: Deadline,
        trace: &mut Trace,
    ) -> Result<Box<dyn Stream>, DialError> {
        let socket = self.socket(endpoint, limit, trace).await?;
        let Some(config) = tls else {
            return Ok(socket);
        };
        trace.begin(ConnectionStep::Tls);
        // Boxed, because the future is large and every caller would copy it.
        let handshake = Box::pin(self.tls_handshake(endpoint, socket, config, trace));
        socket::wait(limit, Stage::Tls, handshake).await
    }

    async fn socket(
        &self,
        endpoint: &Endpoint,
        limit: Deadline,
        trace: &mut Trace,
    ) -> Result<Box<dyn Stream>, DialError> {
        if endpoint.is_plain_by_advertisement() && self.settings.requires_tls() {
            return Err(plain_address(endpoint));
        }
        let socket = socket::connect_to_member(endpoint, &self.settings, limit, trace).await;
        socket.map_err(|error| {
            if endpoint.is_advertised() && self.settings.tunnel.is_none() {
                error.hint(&advertised_hint(endpoint))
            } else {
                error
            }
        })
    }

    async fn tls_handshake(
        &self,
        endpoint: &Endpoint,
        socket: Box<dyn Stream>,
        config: &Arc<ClientConfig>,
        trace: &mut Trace,
    ) -> Result<Box<dyn Stream>, DialError> {
        let name = self.server_name(endpoint)?;
        let mut config = Arc::clone(config);
        if tls::is_substitute(&name) {
            Arc::make_mut(&mut config).enable_sni = false;
        }
        let connector = TlsConnector::from(config);
        let error = match connector.connect(name, socket).await {
            Ok(stream) => {
                trace.tls = Some(TlsSession::new(stream.get_ref().1));
                return Ok(Box::new(stream));
            }
            Err(error) => error,
        };
        let explained =
            tls::explain(&error, self.own_certificate().as_ref()).unwrap_or_else(|| {
                let message = format!("the server closed the connection ({})", root_cause(&error));
                DialError::closed(Stage::Tls, message)
            });
        Err(DialError { is_scheme_suspect: tls::is_no_tls(&error), ..explained })
    }

    fn own_certificate(&self) -> Option<Certificate> {
        self.settings.tls.own_certificate()
    }

    /// The name that the server's certificate must have.
    fn server_name(&self, endpoint: &Endpoint) -> Result<ServerName<'static>, DialError> {
        let wanted = self.settings.tls.settings().server_name.as_deref();
        let tunnel = self.settings.tunnel.as_ref();
        let of_pod = tunnel.and_then(|tunnel| tunnel.current_endpoint(endpoint));
        let name = wanted.unwrap_or_else(|| of_pod.as_ref().unwrap_or(endpoint).server_name());
        tls::server_name(name).ok_or_else(|| {
            let message = format!("'{name}' is not a valid name for a certificate");
            DialError::new(Stage::Tls, DialFailure::Certificate, message)
                .hint("set the expected name with --tls-server-name NAME")
        })
    }

    async fn http2(
        &self,
        endpoint: &Endpoint,
        origin: Uri,
        socket: Box<dyn Stream>,
        over_tls: bool,
    ) -> Result<Session, DialError> {
        let start = Instant::now();
        let transfer = Transfer::default();
        let (stream, first_byte) = FirstByte::new(InspectReader::new(socket, transfer.observer()));
        let (sender, connection) = http2::Builder::new(TokioExecutor::new())
            .timer(TokioTimer::new())
            .initial_stream_window_size(WINDOW)
            .initial_connection_window_size(ALL_WINDOWS)
            .keep_alive_interval(self.settings.keepalive_time.max(MIN_PING_INTERVAL))
            .keep_alive_timeout(self.settings.keepalive_timeout)
            .handshake(TokioIo::new(Packets::new(stream)))
            .await
            .map_err(|error| {
                DialError::new(Stage::Connect, DialFailure::Other, root_cause(&error))
            })?;
        tokio::spawn(connection);

        let first_byte = first_byte.await;
        if let Ok(Err(error)) = &first_byte
            && let Some(error) = tls::explain(error, self.own_certificate().as_ref())
        {
            return Err(error);
        }

        let error = match first_byte {
            Ok(Ok(true)) => {
                let round_trip = Arc::clone(&self.settings.round_trip);
                round_trip.record_preface(start.elapsed());
                let cluster = Arc::clone(&self.cluster);
                let session = Session::new(endpoint, origin, sender, cluster, round_trip, transfer);
                return Ok(session.logging_to(self.reporter.call_logger()));
            }
            Ok(Ok(false)) => {
                let message = "this is not etcd: it does not speak HTTP/2";
                DialError::new(Stage::Connect, DialFailure::Other, message).hint(NOT_ETCD)
            }
            Ok(Err(_)) if over_tls && self.settings.tls.has_certificate() => {
                self.closed_after_handshake()
            }
            _ => DialError::closed(Stage::Connect, CLOSED_AT_ONCE),
        };
        Err(DialError { is_scheme_suspect: !over_tls, ..error })
    }

    /// The error for a close directly after the handshake, if there is a client certificate. That
    /// is how etcd rejects a revoked certificate. But a load balancer that terminates TLS also
    /// closes when it has no member, and usually has not asked for the certificate.
    fn closed_after_handshake(&self) -> DialError {
        if !self.settings.tls.has_sent_certificate() {
            return DialError::closed(Stage::Tls, CLOSED_AT_ONCE);
        }

        let message = "the server closed the connection after receiving the client certificate";
        DialError::new(Stage::Tls, DialFailure::Certificate, message).hint(
            "the certificate is revoked or not valid for this machine; check the server's log for the reason",
        )
    }
}

/// The error for an address without TLS that a member advertised and the user did not choose.
/// Nothing is sent to it.
fn plain_address(endpoint: &Endpoint) -> DialError {
    let message =
        format!("{endpoint} was skipped: it does not use TLS, but all addresses in --endpoints do");
    let hint = if endpoint.is_advertised() {
        let address = endpoint.without_scheme();
        format!(
            "make the member advertise a TLS address, or allow this one with --endpoint-map {address}={endpoint}"
        )
    } else {
        "make the member advertise a TLS address, or prefix this one with http:// in --endpoint-map"
            .to_owned()
    };
    DialError::new(Stage::Settings, DialFailure::Other, message).hint(&hint)
}

fn advertised_hint(endpoint: &Endpoint) -> String {
    let address = endpoint.without_scheme();
    format!(
        "the member is down, or it advertises an address that cannot be reached from here; use --endpoint-map {address}=HOST:PORT to connect to a reachable one"
    )
}
