//! The connection that commands use. It dials on the first call, and then uses any endpoint that
//! responds.
//!
//! 1. `call/` sends a call. Its `attempts.rs` decides where and when, and its `retry.rs` which
//!    failures are retried.
//! 2. `connect.rs` provides the session: `dialer.rs` opens it with the streams of `dial/`, and
//!    `login/` logs in.
//! 3. `session.rs` sends the call over HTTP/2, and checks that the response is from the expected
//!    cluster and member. `response_end.rs` recognises a response that breaks off, and
//!    `call_log.rs` logs the call for `--debug`.
//! 4. `call/classify.rs` turns a failure into the error for the user. `call/slow_call.rs` and
//!    `auth/permission.rs` add why a call is not answered or not allowed, and `call/headline.rs`
//!    says what it was about.
//!
//! `rpc.rs` lists the properties of each RPC that these steps need, `base/deadline.rs` the time
//! limits, and `backoff.rs` the pauses.

pub(crate) mod backoff;
pub(crate) mod call;
pub(crate) mod call_log;
pub(crate) mod cluster_id;
pub(crate) mod connect;
pub(crate) mod connector;
pub(crate) mod dialer;
pub(crate) mod find_member;
pub(crate) mod grpc;
pub(crate) mod http_status;
pub(crate) mod login;
pub(crate) mod member_id;
pub(crate) mod member_state;
pub(crate) mod metrics_history;
pub(crate) mod open_session;
mod probe;
pub(crate) mod protected;
pub(crate) mod refusals;
pub(crate) mod response_end;
pub(crate) mod round_trip;
pub mod rpc;
pub(crate) mod second_cluster;
pub(crate) mod session;
pub(crate) mod settings;
pub(crate) mod waiting;
pub(crate) mod wire;

use std::collections::HashMap;
use std::sync::{Arc, Mutex as Lock, PoisonError};
use std::time::Duration;

use tokio::sync::{Mutex, OnceCell};
use tokio::time::Instant;
use tower::util::BoxCloneSyncService;

use crate::base::deadline::Deadline;
use crate::base::error::ServerError;
use crate::base::printable;
use crate::base::{ConnectionFlags, Reporter};
use crate::connection::backoff::LONGEST_PAUSE;
use crate::connection::call::attempts::Endpoints;
use crate::connection::cluster_id::ExpectedCluster;
use crate::connection::login::Login;
use crate::connection::open_session::OpenSession;
use crate::dial::endpoint::Endpoint;
use crate::tls::expiry_warnings;
use crate::{Certificate, ConnectionSettings, Error, Identity, MemberId, Protection, Result, Via};

const REPEAT_AFTER: Duration = Duration::from_secs(30);

/// A connection to a cluster, with a deadline for its calls. Cheap to clone.
#[derive(Clone)]
pub struct Connection {
    pub(crate) shared: Arc<Shared>,
    pub(crate) deadline: Deadline,
    /// See [`Connection::expecting_denials`].
    pub(crate) expects_denials: bool,
    /// The longest pause between two attempts at the same member.
    pub(crate) longest_pause: Duration,
}

pub(crate) struct Shared {
    pub(crate) settings: Arc<ConnectionSettings>,
    pub(crate) endpoints: Vec<Endpoint>,
    /// The endpoint to dial only if all others fail.
    pub(crate) avoided: Option<String>,
    pub(crate) login: Arc<Login>,
    pub(crate) cluster: Arc<ExpectedCluster>,
    pub(crate) reporter: Reporter,
    pub(crate) sessions: Lock<Vec<OpenSession>>,
    /// One lock per endpoint, held while a call connects to it.
    pub(crate) connect_locks: HashMap<String, Mutex<()>>,
    /// Whether all members check permissions in nested transactions, once that is known.
    pub(crate) checks_nested: OnceCell<bool>,
    pub(crate) is_kine: Arc<OnceCell<bool>>,
    messages: Arc<Lock<HashMap<String, Instant>>>,
}

impl Connection {
    pub fn new(
        endpoints: Vec<Endpoint>,
        settings: Arc<ConnectionSettings>,
        deadline: Deadline,
        reporter: Reporter,
    ) -> Self {
        let login = Arc::new(Login::new(&settings));
        let cluster = Arc::default();
        Self::sharing(login, cluster, endpoints, settings, deadline, reporter)
    }

    /// A connection that shares its log-in and its cluster with others.
    pub fn sharing(
        login: Arc<Login>,
        cluster: Arc<ExpectedCluster>,
        endpoints: Vec<Endpoint>,
        settings: Arc<ConnectionSettings>,
        deadline: Deadline,
        reporter: Reporter,
    ) -> Self {
        let shared = Shared {
            settings,
            connect_locks: connect_locks(&endpoints),
            endpoints,
            avoided: None,
            login,
            cluster,
            reporter,
            sessions: Lock::default(),
            checks_nested: OnceCell::new(),
            is_kine: Arc::default(),
            messages: Arc::default(),
        };
        Self {
            shared: Arc::new(shared),
            deadline,
            expects_denials: false,
            longest_pause: LONGEST_PAUSE,
        }
    }

    /// A new connection to other endpoints with the same log-in. `avoided` is dialled last.
    pub(crate) fn with_endpoints(&self, endpoints: Vec<Endpoint>, avoided: Option<String>) -> Self {
        Self { shared: Arc::new(self.shared_for(endpoints, avoided)), ..*self }
    }

    /// A new connection like this one, which does not repeat the recent messages of `earlier`.
    pub(crate) fn with_messages_of(&self, earlier: &Self) -> Self {
        let mut shared =
            self.shared_for(self.shared.endpoints.clone(), self.shared.avoided.clone());
        shared.messages = Arc::clone(&earlier.shared.messages);
        Self { shared: Arc::new(shared), ..*self }
    }

    fn shared_for(&self, endpoints: Vec<Endpoint>, avoided: Option<String>) -> Shared {
        let shared = &self.shared;
        Shared {
            settings: Arc::clone(&shared.settings),
            connect_locks: connect_locks(&endpoints),
            endpoints,
            avoided,
            login: Arc::clone(&shared.login),
            cluster: Arc::clone(&shared.cluster),
            reporter: shared.reporter.clone(),
            sessions: Lock::default(),
            checks_nested: OnceCell::new(),
            is_kine: Arc::clone(&shared.is_kine),
            messages: Arc::clone(&shared.messages),
        }
    }

    /// A new connection that dials the failed endpoint last.
    pub fn elsewhere(&self, failed: Option<&str>) -> Self {
        self.with_endpoints(self.shared.endpoints.clone(), failed.map(str::to_owned))
    }

    /// A new connection to just this endpoint, to learn its cluster ID. `None` if the ID is known
    /// or there is only one endpoint.
    pub fn cluster_id_probe(&self, endpoint: &str) -> Option<Self> {
        let all = &self.shared.endpoints;
        let chosen = all.iter().find(|one| one.as_str() == endpoint)?;
        let is_needed = all.len() > 1 && !self.shared.cluster.is_known();
        is_needed.then(|| self.with_endpoints(vec![chosen.clone()], None))
    }

    /// An etcd-client that makes its calls through this connection. Each module has a method that
    /// returns its part of this client.
    pub(crate) async fn client(&self) -> Result<etcd_client::Client> {
        let this = self.clone();
        let service = tower::service_fn(move |request| {
            let this = this.clone();
            async move {
                let answer = this.send(request).await;
                answer.map_err(tower::BoxError::from)
            }
        });
        let channel = etcd_client::Channel::Custom(BoxCloneSyncService::new(service));
        // Boxed to keep the future small: it includes etcd-client's own login, which is never used.
        let client = Box::pin(etcd_client::Client::from_channel(channel, None));
        Ok(client.await?)
    }

    /// The protection that applies to the endpoints of the settings. The first call may look up
    /// host names.
    pub async fn protection(&self) -> Option<&Protection> {
        let settings = &self.shared.settings;
        let protected = settings.protected.as_ref()?;
        protected
            .find(&settings.endpoints, self.via(), self.command_timeout(), self.reporter())
            .await
    }

    /// Prompts now for a protected context, so that the prompt does not delay writes that are timed
    /// or have a short deadline. Fails if `--confirm-context` names another cluster.
    pub async fn confirm(&self, doing: &str) -> Result<()> {
        if let Some(protection) = self.protection().await {
            return protection.confirm(doing, &self.shared.reporter).await;
        }
        let Some(name) = &self.shared.settings.unmatched_confirmation else {
            return Ok(());
        };
        let name = printable(name.as_bytes());
        let endpoints: Vec<_> =
            self.shared.settings.endpoints.iter().map(Endpoint::as_str).collect();
        let message = format!(
            "--confirm-context is set to {name}, but the write would go to {}, outside of that context",
            endpoints.join(",")
        );
        let hint = format!(
            "if that is the same cluster, add the endpoint to the context {name}; otherwise remove the flag"
        );
        Err(Error::usage(message).hint(hint))
    }

    /// Whether [`Connection::confirm`] would prompt.
    pub async fn needs_confirmation(&self) -> bool {
        self.protection().await.is_some_and(|protection| protection.wanted_name().is_some())
    }

    /// This connection with a fresh command timeout. Long-running work uses it for each call.
    #[must_use]
    pub fn with_command_timeout(&self) -> Self {
        self.with_stall_timeout(self.command_timeout())
    }

    /// Like [`Connection::with_command_timeout`], with a custom timeout for reads that may take
    /// longer.
    #[must_use]
    pub fn with_stall_timeout(&self, time: Duration) -> Self {
        Self { deadline: self.shared.settings.deadline_after(time), ..self.clone() }
    }

    /// This connection with a new deadline that is never extended, for measurements.
    #[must_use]
    pub fn with_fixed_timeout(&self, time: Duration) -> Self {
        Self { deadline: Deadline::after(time), ..self.clone() }
    }

    /// Like [`Connection::with_fixed_timeout`] with a side timeout, but at most the command
    /// timeout: for a quick additional call.
    #[must_use]
    pub fn with_capped_timeout(&self, near: Duration) -> Self {
        self.with_fixed_timeout(self.side_timeout(near).min(self.command_timeout()))
    }

    /// This connection for a caller that does not show a denial. The error then lacks the user's
    /// roles, because reading them takes as long as a write, and adds an entry to the raft log.
    #[must_use]
    pub fn expecting_denials(&self) -> Self {
        Self { expects_denials: true, ..self.clone() }
    }

    /// This connection with shorter pauses between attempts, for calls that must not be late.
    #[must_use]
    pub(crate) fn pausing_at_most(&self, pause: Duration) -> Self {
        Self { longest_pause: pause.min(LONGEST_PAUSE), ..self.clone() }
    }

    /// See [`ConnectionSettings::side_timeout`].
    pub fn side_timeout(&self, near: Duration) -> Duration {
        self.shared.settings.side_timeout(near)
    }

    pub fn via(&self) -> Option<&Via> {
        Some(self.shared.settings.tunnel.as_ref()?.via())
    }

    pub fn endpoint_list(&self) -> String {
        self.shared.endpoints.iter().map(Endpoint::as_str).collect::<Vec<_>>().join(",")
    }

    /// The connection flags for this cluster if it is a command's destination; otherwise empty.
    pub fn destination_flags(&self) -> ConnectionFlags {
        let flags = self.shared.settings.own_flags.as_deref();
        flags.cloned().unwrap_or_default()
    }

    pub(crate) fn first_endpoint(&self) -> Result<&Endpoint> {
        let first = self.shared.endpoints.first();
        first.ok_or_else(|| Error::usage("there is no endpoint"))
    }

    pub(crate) fn endpoints(&self) -> Endpoints {
        self.shared.endpoints.iter().map(|one| one.as_str().to_owned()).collect()
    }

    /// The endpoint that calls go to, as the user wrote it; `None` before the first call.
    pub fn endpoint(&self) -> Option<String> {
        Some(self.current()?.session.endpoint().to_owned())
    }

    /// The member that must answer at the first endpoint.
    pub fn member(&self) -> Option<MemberId> {
        self.shared.endpoints.first()?.member()
    }

    /// The ID of the cluster; `None` before the first response with an ID.
    pub fn cluster_id(&self) -> Option<u64> {
        self.shared.cluster.id()
    }

    /// Whether the connection for the next call is open. A frozen server keeps it open for some
    /// seconds.
    pub fn is_open(&self) -> bool {
        self.current().is_some_and(|live| live.session.is_open())
    }

    /// Makes the next call connect again.
    pub fn leave_endpoint(&self) {
        self.drop_sessions(Instant::now());
    }

    /// Warnings about certificates that have expired or will soon: the client's and the connected
    /// server's.
    pub async fn expiry_warnings(&self) -> Vec<String> {
        let endpoint = self.endpoint().unwrap_or_default();
        match self.certificates().await {
            Some((server, own)) => expiry_warnings(&endpoint, Some(&server), own.as_ref()),
            None => Vec::new(),
        }
    }

    /// The certificate of the connected server, and the client's if there is one; `None` without
    /// TLS.
    pub async fn certificates(&self) -> Option<(Certificate, Option<Certificate>)> {
        let chain = self.current()?.session.certificates;
        let own = self.shared.settings.tls.own_certificate();
        Some((chain.first()?.into(), own))
    }

    /// The intermediate and root certificates of the connected server's chain.
    pub fn authorities(&self) -> Vec<Certificate> {
        let tls = &self.shared.settings.tls;
        let of = |live: OpenSession| tls.authorities_of(&live.session.certificates);
        self.current().map(of).unwrap_or_default()
    }

    /// Whether a new log-in may help after a stream was refused with this message.
    pub(crate) fn may_log_in_again(&self, message: &str) -> bool {
        refusals::identify(message).is_some_and(|error| {
            error == ServerError::UsersChanged || error.is_about_token() && self.can_replace_token()
        })
    }

    pub(crate) fn has_user(&self) -> bool {
        self.shared.login.has_user()
    }

    /// Whether the connection has credentials or a client certificate, so that the server may check
    /// permissions.
    pub(crate) fn has_identity(&self) -> bool {
        self.shared.settings.identity.is_some() || self.shared.settings.tls.has_certificate()
    }

    /// Whether a refused token can be replaced: by a log-in, or from a file that is being renewed.
    pub(crate) fn can_replace_token(&self) -> bool {
        self.has_user() || self.shared.login.has_renewed_token()
    }

    /// Whether the token was set by the user, and cannot be replaced.
    pub(crate) fn has_fixed_token(&self) -> bool {
        matches!(self.shared.settings.identity, Some(Identity::Token(_)))
            && !self.can_replace_token()
    }

    /// The command timeout, also for a connection without a deadline.
    pub fn command_timeout(&self) -> Duration {
        self.shared.settings.command_timeout
    }

    pub fn dial_timeout(&self) -> Duration {
        self.shared.settings.dial_timeout
    }

    /// Maximum number of retries; `None` for any number until the deadline.
    pub fn retries(&self) -> Option<u32> {
        self.shared.settings.retries
    }

    /// The deadline for a short step: the connection's fixed deadline, or else the command timeout
    /// from now.
    pub(crate) fn deadline_of_step(&self) -> Deadline {
        if self.deadline.is_soft() {
            Deadline::after(self.command_timeout())
        } else {
            self.deadline.or(self.command_timeout())
        }
    }

    /// A connection for one attempt, which neither logs in nor prints messages.
    pub fn silent(settings: &ConnectionSettings, reporter: &Reporter) -> Self {
        let settings = ConnectionSettings { identity: None, retries: Some(0), ..settings.clone() };
        let endpoints = settings.endpoints.clone();
        let deadline = Deadline::after(settings.command_timeout);
        Self::new(endpoints, Arc::new(settings), deadline, reporter.silent_except_calls())
    }

    pub(crate) fn max_recv_bytes(&self) -> usize {
        self.shared.settings.max_recv_bytes
    }

    /// False in drop-in mode, which makes no extra calls and prints no warnings.
    pub fn is_native(&self) -> bool {
        self.shared.settings.is_native
    }

    pub fn reporter(&self) -> &Reporter {
        &self.shared.reporter
    }

    pub fn log(&self, message: &str) {
        self.shared.reporter.detail(message);
    }

    /// Prints why the command is waiting, unless the same reason was printed recently.
    pub fn log_waiting(&self, reason: &str) {
        if self.record_message(reason) {
            self.shared.reporter.status(reason);
        }
    }

    /// Records a message so that repeats can be suppressed. Returns false if it was already
    /// recorded recently.
    pub(crate) fn record_message(&self, message: &str) -> bool {
        let messages = self.shared.messages.lock();
        let mut messages = messages.unwrap_or_else(PoisonError::into_inner);
        messages.retain(|_, last| last.elapsed() <= REPEAT_AFTER);
        messages.insert(message.to_owned(), Instant::now()).is_none()
    }

    /// Forgets the recorded messages that begin with `start`. Returns whether there were any.
    fn forget_messages(&self, start: &str) -> bool {
        let messages = self.shared.messages.lock();
        let mut messages = messages.unwrap_or_else(PoisonError::into_inner);
        messages.extract_if(|message, _| message.starts_with(start)).count() > 0
    }
}

fn connect_locks(endpoints: &[Endpoint]) -> HashMap<String, Mutex<()>> {
    endpoints
        .iter()
        .map(|one| one.as_str().to_owned())
        .map(|name| (name, Mutex::default()))
        .collect()
}
