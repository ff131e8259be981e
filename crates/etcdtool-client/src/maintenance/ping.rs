//! `ping`: connects to one member step by step, without retries, and reports each step.

use std::collections::HashMap;
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use etcd_client::proto::{PbRangeResponse, PbStatusResponse};
use tokio::time::Instant;

use crate::base::error::{DialFailure, Kind, ServerError, Stage};
use crate::base::member_id::MemberId;
use crate::base::{counted, no_response_within};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::call::denied::DeniedUser;
use crate::connection::dialer::Dialer;
use crate::connection::login::Token;
use crate::connection::member_id::search;
use crate::connection::open_session::OpenSession;
use crate::connection::session::Session;
use crate::dial::endpoint::{Address, Endpoint};
use crate::dial::error::DialError;
use crate::dial::trace::{ConnectionStep, TlsSession, Trace};
use crate::kv::HEALTH_KEY;
use crate::protocol::RangeRequest;
use crate::tls::{Handshake, Recorder, expiry_warnings};
use crate::{ConnectionSettings, Error, Identity, Result, Via, rpc};

/// Maximum number of authorities in a description.
const MAX_NAMES: usize = 4;

#[derive(Clone, Debug)]
pub enum StepOutcome {
    Ok,
    /// The step was unnecessary, or an earlier one failed.
    Skipped,
    /// The step failed, with the error that any other command would report.
    Failed(Error),
}

#[derive(Clone, Debug)]
pub struct StepReport {
    pub step: ConnectionStep,
    pub took: Option<Duration>,
    pub outcome: StepOutcome,
    pub detail: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trust {
    File(PathBuf),
    System,
    /// Certificates are not checked.
    Anybody,
}

#[derive(Clone, Debug)]
pub struct TlsReport {
    pub session: Option<TlsSession>,
    pub handshake: Handshake,
    /// The name that the server's certificate must have.
    pub expected_name: String,
    pub trust: Trust,
}

#[derive(Clone, Debug)]
pub struct PingReport {
    pub steps: Vec<StepReport>,
    pub addresses: Vec<SocketAddr>,
    pub address: Option<SocketAddr>,
    pub tls: Option<TlsReport>,
    pub status: Option<PbStatusResponse>,
}

impl PingReport {
    /// Warnings about certificates that have expired or will soon.
    pub fn warnings(&self, endpoint: &str) -> Vec<String> {
        let Some(TlsReport { handshake, .. }) = &self.tls else {
            return Vec::new();
        };
        expiry_warnings(endpoint, handshake.chain.first(), handshake.shown.as_ref())
    }

    pub fn failure(&self) -> Option<(ConnectionStep, &Error)> {
        self.steps.iter().find_map(|report| match &report.outcome {
            StepOutcome::Failed(error) => Some((report.step, error)),
            StepOutcome::Ok | StepOutcome::Skipped => None,
        })
    }

    /// Whether the endpoint is a server that speaks HTTP/2.
    pub fn is_reached(&self) -> bool {
        self.steps
            .iter()
            .any(|it| it.step == ConnectionStep::Http2 && matches!(it.outcome, StepOutcome::Ok))
    }
}

/// Pings the first endpoint of the connection. Fails only if the settings are wrong.
pub async fn ping(connection: &Connection, with_gateway: bool) -> Result<PingReport> {
    let endpoint = connection.first_endpoint()?;
    // A tunnel to pods already routes by member ID, so it needs no search.
    let is_routed = connection.via().is_some_and(Via::names_cluster);
    let wanted = match endpoint.member() {
        Some(wanted) if !is_routed => wanted,
        _ => return ping_at(endpoint, connection, with_gateway).await,
    };
    let any = endpoint.for_member(None);
    let attempt = async || {
        let report = ping_at(&any, connection, with_gateway).await;
        let status = report.as_ref().ok().and_then(|it| it.status.as_ref());
        match status.and_then(MemberId::of) {
            Some(other) if other != wanted => Err(other),
            _ => Ok(report),
        }
    };
    let balanced = |other: &MemberId| (other.cluster == wanted.cluster).then_some(other.member);
    match Box::pin(search(attempt, balanced)).await {
        Ok(report) => report,
        // The member was not found. Ping once more with its ID required, so that the report shows
        // why.
        Err(_) => Box::pin(ping_at(endpoint, connection, with_gateway)).await,
    }
}

async fn ping_at(
    endpoint: &Endpoint,
    connection: &Connection,
    with_gateway: bool,
) -> Result<PingReport> {
    let settings = ConnectionSettings {
        retries: Some(0),
        ..ConnectionSettings::clone(&connection.shared.settings)
    };
    // Use a separate, silent connection: a login at another member proves nothing about this one,
    // and the member's state belongs in the report rather than on stderr.
    let connection = Connection::new(
        vec![endpoint.clone()],
        Arc::new(settings),
        connection.deadline_of_step(),
        connection.reporter().silent_except_calls(),
    );

    let mut dialer = connection.dialer()?;
    let recorder = Recorder::default();
    if dialer.tls.is_some() {
        dialer.tls = Some(dialer.settings.tls.recorded(&recorder)?);
    }

    let mut ping = Ping {
        endpoint,
        connection,
        trace: Trace::default(),
        recorder,
        steps: HashMap::new(),
        status: None,
    };

    if let Some(session) = ping.dial(&dialer).await {
        ping.log_in(session).await;
        ping.call().await;
        if with_gateway && !ping.is_refused() {
            Box::pin(ping.call_gateway()).await;
        }
    } else if with_gateway && ping.steps.contains_key(&ConnectionStep::Http2) {
        // Still test the gateway, because an address from --listen-client-http-urls serves HTTP but
        // no gRPC.
        Box::pin(ping.call_gateway()).await;
    }
    Ok(ping.report(with_gateway))
}

struct Ping<'a> {
    endpoint: &'a Endpoint,
    connection: Connection,
    trace: Trace,
    recorder: Recorder,
    steps: HashMap<ConnectionStep, StepReport>,
    status: Option<PbStatusResponse>,
}

impl Ping<'_> {
    fn note(
        &mut self,
        step: ConnectionStep,
        took: Duration,
        outcome: StepOutcome,
        detail: impl Into<String>,
    ) {
        let report = StepReport {
            step,
            took: (!matches!(outcome, StepOutcome::Skipped)).then_some(took),
            outcome,
            detail: detail.into(),
        };
        self.steps.insert(step, report);
    }

    async fn dial(&mut self, dialer: &Dialer) -> Option<Session> {
        let deadline = self.connection.deadline;
        let dialled = deadline.limit(dialer.dial(self.endpoint, &mut self.trace)).await;
        self.trace.end();
        let dialled = dialled.unwrap_or_else(|| {
            let message = no_response_within(deadline.allowed());
            Err(DialError::new(Stage::Timeout, DialFailure::Silent, message).at(self.endpoint))
        });

        let steps = self.trace.steps().to_vec();
        let failed = dialled.as_ref().err().map(|error| {
            // Blame the TLS step even if it has finished, because a server may refuse the client
            // certificate after the handshake.
            let is_tls =
                error.stage == Stage::Tls && steps.iter().any(|(it, _)| *it == ConnectionStep::Tls);
            let last = steps.last().map_or(ConnectionStep::Dns, |(step, _)| *step);
            // Blame the connect step, because kubectl reports a refused connection only after the
            // first bytes.
            let is_unforwarded = self.trace.forwarder.is_some() && !self.trace.is_tunneled;
            if is_unforwarded {
                ConnectionStep::Connect
            } else if is_tls {
                ConnectionStep::Tls
            } else {
                last
            }
        });

        for (step, took) in steps {
            if failed.is_none_or(|failed| step < failed) {
                let (outcome, detail) = self.describe(step);
                self.note(step, took, outcome, detail);
            }
        }

        let error = match dialled {
            Ok(session) => return Some(session),
            Err(error) => CallError::local(rpc::UNKNOWN, Failure::Dial(vec![error])),
        };
        let step = failed.unwrap_or(ConnectionStep::Dns);
        let detail = match step {
            ConnectionStep::Connect if self.trace.addresses.len() > 1 => {
                format!("tried {}", list(&self.trace.addresses))
            }
            ConnectionStep::Tls => self.describe_tls(),
            _ => String::new(),
        };
        let took = self.trace.time_since(step);
        self.note(step, took, StepOutcome::Failed(error.into()), detail);
        None
    }

    async fn log_in(&mut self, session: Session) {
        let since = Instant::now();
        let token = self.connection.log_in(&Token::default(), &session).await;

        let settings = Arc::clone(&self.connection.shared.settings);
        let (outcome, detail) = match (&settings.identity, &token) {
            (Some(Identity::User { name, .. }), Err(error)) => {
                let error = Error::from(error.clone());
                (StepOutcome::Failed(error), format!("as {name}"))
            }
            (Some(Identity::User { name, .. }), Ok(token)) => {
                let detail = match token.value {
                    Some(_) => format!("{name} is logged in"),
                    None => "authentication is off in this cluster".to_owned(),
                };
                (StepOutcome::Ok, detail)
            }
            (Some(Identity::Token(_)), _) => {
                let detail = "a token is set, so no login is needed".to_owned();
                (StepOutcome::Skipped, detail)
            }
            (None, _) => {
                let detail = match settings.tls.common_name() {
                    Some(name) => {
                        format!("no user is set; the client certificate's common name is '{name}'")
                    }
                    None => "no user is set".to_owned(),
                };
                (StepOutcome::Skipped, detail)
            }
        };
        self.note(ConnectionStep::Authentication, since.elapsed(), outcome, detail);

        let live = OpenSession { session, since, token: token.unwrap_or_default() };
        self.connection.add_session(live);
    }

    /// Runs the status and read steps, and stops when authentication fails.
    async fn call(&mut self) {
        let start = Instant::now();
        let status = self.connection.try_call::<_, PbStatusResponse>(rpc::STATUS, ()).await;
        match status {
            Ok(status) => {
                self.status = Some(status);
                self.note(ConnectionStep::Status, start.elapsed(), StepOutcome::Ok, "");
            }
            // Since etcd 3.7 the status needs a valid user, so this only repeats the failed login.
            Err(_) if self.is_refused() => {}
            Err(error) => self.fail(ConnectionStep::Status, start, error),
        }

        // A denial is shown only if the user does not exist, which a login has already ruled out.
        let mut reader = match self.connection.shared.settings.identity {
            Some(_) => self.connection.expecting_denials(),
            None => self.connection.clone(),
        };
        for step in [ConnectionStep::SerializableRead, ConnectionStep::LinearizableRead] {
            if self.is_refused() {
                return;
            }
            let start = Instant::now();
            let request = RangeRequest::for_health_key(step == ConnectionStep::SerializableRead);
            let read = reader.try_call::<_, PbRangeResponse>(rpc::RANGE, request).await;
            let detail = match read {
                Ok(answer) => {
                    let revision = answer.header.map_or(0, |header| header.revision);
                    format!("at revision {revision}")
                }
                Err(error) if is_only_denied(&error) => {
                    reader = reader.expecting_denials();
                    format!(
                        "the user may not read the key '{HEALTH_KEY}', but the member responded"
                    )
                }
                Err(error) => {
                    self.fail(step, start, error);
                    continue;
                }
            };
            self.note(step, start.elapsed(), StepOutcome::Ok, detail);
        }
    }

    async fn call_gateway(&mut self) {
        // Use a new deadline, because without a quorum the linearizable read has used up the old
        // one.
        let connection = self.connection.with_fixed_timeout(self.connection.command_timeout());
        let start = Instant::now();
        let (outcome, detail) = match connection.test_gateway().await {
            Ok(detail) => (StepOutcome::Ok, detail),
            Err(error) => (StepOutcome::Failed(error), String::new()),
        };
        self.note(ConnectionStep::Gateway, start.elapsed(), outcome, detail);
    }

    /// Records a failed step. A call that is refused for the user counts as a failure of the
    /// authentication step.
    fn fail(&mut self, step: ConnectionStep, start: Instant, error: CallError) {
        let error = Error::from(error);
        let (step, detail) = match (error.kind(), self.steps.get(&ConnectionStep::Authentication)) {
            (Kind::Refused, Some(report)) => {
                (ConnectionStep::Authentication, report.detail.clone())
            }
            _ => (step, String::new()),
        };
        self.note(step, start.elapsed(), StepOutcome::Failed(error), detail);
    }

    fn is_refused(&self) -> bool {
        let report = self.steps.get(&ConnectionStep::Authentication);
        report.is_some_and(|report| matches!(report.outcome, StepOutcome::Failed(_)))
    }

    fn report(mut self, with_gateway: bool) -> PingReport {
        let settings = Arc::clone(&self.connection.shared.settings);
        let has_tunnel = settings.tunnel.is_some();
        let is_tls = self.endpoint.is_tls();
        let is_socket = self.is_socket();

        let mut steps = Vec::new();
        for step in ConnectionStep::ALL {
            let is_reported = match step {
                ConnectionStep::Tunnel => has_tunnel,
                ConnectionStep::Gateway => with_gateway,
                _ => true,
            };
            if !is_reported {
                continue;
            }
            let detail = match step {
                ConnectionStep::Dns if has_tunnel => "the tunnel resolves the address",
                ConnectionStep::Dns if is_socket => "it is a socket",
                ConnectionStep::Tls if !is_tls => "the endpoint does not use TLS",
                _ => "not reached",
            };
            let report = self.steps.remove(&step).unwrap_or_else(|| StepReport {
                step,
                took: None,
                outcome: StepOutcome::Skipped,
                detail: detail.to_owned(),
            });
            steps.push(report);
        }

        let name = settings.tls.settings().server_name.as_deref();
        let tls = is_tls.then(|| TlsReport {
            session: self.trace.tls.clone(),
            handshake: self.recorder.handshake(),
            expected_name: name.unwrap_or_else(|| self.endpoint.server_name()).to_owned(),
            trust: self.trust(),
        });

        PingReport {
            steps,
            tls,
            addresses: self.trace.addresses,
            address: self.trace.address,
            status: self.status,
        }
    }

    fn is_socket(&self) -> bool {
        matches!(self.endpoint.address(), Address::Unix(_))
    }

    fn trust(&self) -> Trust {
        let settings = self.connection.shared.settings.tls.settings();
        match &settings.cacert {
            _ if settings.skip_verify => Trust::Anybody,
            Some(file) => Trust::File(file.clone()),
            None => Trust::System,
        }
    }

    /// The result of a successful step of dialling.
    fn describe(&self, step: ConnectionStep) -> (StepOutcome, String) {
        let trace = &self.trace;
        let tunnel = self.connection.shared.settings.tunnel.as_ref();
        let detail = match (step, self.endpoint.address()) {
            (ConnectionStep::Tunnel, _) => list(tunnel.map(|tunnel| tunnel.describe())),
            (ConnectionStep::Connect, _) if tunnel.is_some() => "through the tunnel".to_owned(),
            (ConnectionStep::Dns, Address::Tcp(host, _)) if host.parse::<IpAddr>().is_ok() => {
                return (StepOutcome::Skipped, "it is an IP address".to_owned());
            }
            (ConnectionStep::Dns, _) => list(trace.addresses.iter().map(SocketAddr::ip)),
            (ConnectionStep::Connect, Address::Unix(path)) => path.display().to_string(),
            (ConnectionStep::Connect, Address::Tcp(..)) => list(trace.address),
            (ConnectionStep::Tls, _) => self.describe_tls(),
            _ => "the server speaks HTTP/2".to_owned(),
        };
        (StepOutcome::Ok, detail)
    }

    fn describe_tls(&self) -> String {
        let handshake = self.recorder.handshake();
        let mut parts = Vec::new();
        if let Some(session) = &self.trace.tls {
            parts.push(format!("{}, {}", session.version, session.cipher));
            parts.push(match &session.alpn {
                Some(alpn) => format!("ALPN {alpn}"),
                None => "no ALPN".to_owned(),
            });
        }

        if let Some(is_accepted) = handshake.accepted {
            let authorities = match self.trust() {
                Trust::File(file) => Some(file.display().to_string()),
                Trust::System => Some("the system's authorities".to_owned()),
                Trust::Anybody => None,
            };
            parts.push(match authorities {
                None => "the certificate was not checked".to_owned(),
                Some(authorities) if is_accepted => format!("trusted by {authorities}"),
                Some(authorities) => format!("not trusted by {authorities}"),
            });
        }

        if handshake.is_requested {
            parts.push(match &handshake.shown {
                Some(_) => "the server requested a client certificate and received it".to_owned(),
                None => "the server requested a client certificate, but none is set".to_owned(),
            });
            let names = &handshake.authorities;
            let more = match names.len().saturating_sub(MAX_NAMES) {
                0 => String::new(),
                more => format!(" or {}", counted(more, "other", "others")),
            };
            if !names.is_empty() {
                let first = list(names.iter().take(MAX_NAMES));
                parts.push(format!("it accepts certificates signed by {first}{more}"));
            }
        }

        parts.join("; ")
    }
}

fn is_only_denied(error: &CallError) -> bool {
    let is_missing = matches!(&error.failure, Failure::Denied(denied)
        if denied.user.as_ref().is_some_and(DeniedUser::is_missing));
    error.is(ServerError::PermissionDenied) && !is_missing
}

fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut all: Vec<_> = items.into_iter().map(|item| item.to_string()).collect();
    all.dedup();
    all.join(", ")
}
