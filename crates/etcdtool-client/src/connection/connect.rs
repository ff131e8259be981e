//! Connects: dials, logs in, and checks that the member is the expected one, and of the expected
//! cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, MutexGuard, PoisonError};
use std::time::Duration;

use etcd_client::proto::PbStatusResponse;
use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use secrecy::{ExposeSecret, SecretString};
use tokio::time::{Instant, sleep};

use crate::base::error::{DialFailure, ServerError, Stage};
use crate::base::no_response_within;
use crate::connection::Connection;
use crate::connection::backoff::Backoff;
use crate::connection::call::attempts::Endpoints;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::call::retry::{self, Retry};
use crate::connection::dialer::Dialer;
use crate::connection::login::Token;
use crate::connection::login::login_calls::authenticate;
use crate::connection::open_session::OpenSession;
use crate::connection::session::Session;
use crate::dial::endpoint::Endpoint;
use crate::dial::error::{DialError, MAX_CLOSED};
use crate::dial::trace::Trace;
use crate::rpc::{self, Access, Rpc};
use crate::{Deadline, Error, Identity, Result};

/// The command timeout is divided by this to get the time after which a request is also sent to
/// another member.
const HEDGES: u32 = 4;
const FIRST_REDIAL_PAUSE: Duration = Duration::from_millis(50);
const RETRY_PAUSE: Duration = Duration::from_millis(500);
const MAX_HEAD_START: Duration = Duration::from_secs(5);
const DIAL_TOO_LONG: &str = "use a --command-timeout longer than --dial-timeout to see the reason";

impl Connection {
    /// Connects and logs in now rather than at the first call.
    pub async fn connect(&self) -> Result<()> {
        let live = self.live_with_retries(rpc::UNKNOWN).await;
        Ok(live.map(|_| ())?)
    }

    /// The open session at one of these endpoints, or a new one at the first that responds.
    pub(crate) async fn live(
        &self,
        rpc: Rpc,
        endpoints: &Endpoints,
    ) -> std::result::Result<OpenSession, CallError> {
        let is_checked =
            |live: &OpenSession| rpc.access == Access::Read || live.session.is_checked();
        if let Some(live) = self.open_session(endpoints).filter(is_checked) {
            return Ok(live);
        }
        let chosen = self.shared.endpoints.iter().filter(|one| endpoints.contains(one.as_str()));
        let avoided = self.shared.avoided.as_deref();
        let (last, first): (Vec<_>, Vec<_>) = chosen.partition(|one| Some(one.as_str()) == avoided);

        // The drop-in waits at least 20 seconds for a silent endpoint, which is longer than most
        // calls have. So the other endpoints get only a short head start over the avoided one.
        let head_start = if self.shared.settings.redials && !last.is_empty() {
            Deadline::after(self.dial_timeout().min(MAX_HEAD_START))
        } else {
            Deadline::never()
        };

        let remaining = match head_start.limit(self.open_any(rpc, &first)).await {
            Some(Err(error)) if error.is_unreachable() && !last.is_empty() => last,
            Some(opened) => return opened,
            None => [first, last].concat(),
        };
        self.open_any(rpc, &remaining).await
    }

    /// Boxes [`Self::open_fastest`], so that it is compiled only in this crate, and calls that find
    /// an open session keep a small future.
    fn open_any<'a>(
        &'a self,
        rpc: Rpc,
        endpoints: &'a [&'a Endpoint],
    ) -> BoxFuture<'a, std::result::Result<OpenSession, CallError>> {
        Box::pin(self.open_fastest(rpc, endpoints))
    }

    /// Connects to all of these endpoints at the same time, and returns the first that is ready.
    async fn open_fastest(
        &self,
        rpc: Rpc,
        endpoints: &[&Endpoint],
    ) -> std::result::Result<OpenSession, CallError> {
        let dialer = self.dialer();
        let dialer = dialer.map_err(|error| CallError::local(rpc, Failure::Local(error)))?;

        let attempt = async |index: usize, endpoint: &Endpoint, pause: Option<Duration>| {
            if let Some(pause) = pause {
                sleep(pause).await;
            }
            (index, self.open(rpc, &dialer, endpoint).await)
        };
        let mut opening: FuturesUnordered<_> =
            endpoints.iter().enumerate().map(|(index, it)| attempt(index, it, None)).collect();

        let mut tried = BTreeSet::new();
        let mut unreachable = BTreeMap::new();
        let mut failed = None;
        while tried.len() < endpoints.len()
            && let Some((index, opened)) = opening.next().await
        {
            match opened {
                Ok(live) => return Ok(live),
                Err(Failure::Dial(errors)) => {
                    unreachable.insert(index, errors);
                }
                Err(failure) => {
                    let error = CallError::local(rpc, failure);
                    if retry::after(rpc, &error) == Retry::Never {
                        return Err(error);
                    }
                    failed = Some(error);
                }
            }

            // The drop-in waits 20 seconds for a silent endpoint, so retry the others meanwhile.
            tried.insert(index);
            if self.shared.settings.redials
                && let Some(endpoint) = endpoints.get(index)
            {
                opening.push(attempt(index, endpoint, Some(RETRY_PAUSE)));
            }
        }

        let unreachable = Failure::Dial(unreachable.into_values().flatten().collect());
        Err(failed.unwrap_or_else(|| {
            let error = CallError::local(rpc, unreachable);
            if self.has_user() {
                CallError::local(rpc, Failure::LogIn(Box::new(error)))
            } else {
                error
            }
        }))
    }

    /// Opens a session that is ready for the call. Concurrent calls to the same endpoint wait, and
    /// then share the session.
    async fn open(
        &self,
        rpc: Rpc,
        dialer: &Dialer,
        endpoint: &Endpoint,
    ) -> std::result::Result<OpenSession, Failure> {
        let turn = self.shared.connect_locks.get(endpoint.as_str());
        let _turn = match turn {
            Some(turn) => self.deadline.limit(turn.lock()).await,
            None => None,
        };
        let live = match self.open_session(&[endpoint.as_str().to_owned()].into()) {
            Some(live) => live,
            None => {
                let live = Box::pin(self.find_member(dialer, endpoint)).await?;
                self.log(&format!("connected to {}", endpoint.as_str()));
                self.add_session(live.clone());
                live
            }
        };
        if rpc.access == Access::Write {
            self.check_cluster(&live).await.map_err(Failure::before_call)?;
        }
        Ok(live)
    }

    pub(crate) async fn dial(
        &self,
        dialer: &Dialer,
        endpoint: &Endpoint,
    ) -> std::result::Result<Session, DialError> {
        let waits = self.shared.settings.redials && !self.shared.cluster.is_known();
        let mut deadline =
            if self.deadline.is_soft() { self.deadline_of_step() } else { self.deadline };
        if waits && self.has_user() {
            deadline = deadline.capped(self.dial_timeout());
        }

        let mut trace = Trace::default();
        let dial = async {
            let mut closed = 0;
            let mut renewed = None;
            let mut backoff = Backoff::new(FIRST_REDIAL_PAUSE).up_to(self.longest_pause);
            loop {
                trace = Trace::default();
                trace.is_redial = closed > 0;
                let dialer = renewed.as_ref().unwrap_or(dialer);
                let dialled = dialer.dial(endpoint, &mut trace).await;
                if let Err(error) = &dialled {
                    let line = error.to_string();
                    if self.record_message(&line) {
                        self.log(&line);
                    }
                    closed += 1;
                    if error.is_closed() && closed < MAX_CLOSED {
                        continue;
                    }

                    if waits {
                        if self.deadline.end().is_none() {
                            let failure = Failure::Dial(vec![error.clone()]);
                            let error = CallError::local(rpc::UNKNOWN, failure);
                            self.report_refused_credentials(&error.into());
                        }
                        sleep(backoff.pause(deadline.left())).await;
                        renewed = self.dialer().ok();
                        continue;
                    }
                }
                return dialled;
            }
        };

        let dialled = deadline.limit(dial).await.unwrap_or_else(|| {
            let mut message = no_response_within(self.deadline.allowed());
            let mut failure = DialFailure::Silent;
            if let Some(party) = trace.awaited_party() {
                failure = DialFailure::Intermediary;
                message += &format!(" from {party}");
            } else if trace.is_in_handshake() {
                failure = DialFailure::UnfinishedHandshake;
            }
            let late = DialError::new(Stage::Timeout, failure, message).hint(DIAL_TOO_LONG);
            Err(late.at(endpoint))
        });
        dialled.map_err(|error| DialError {
            is_accepted: (trace.address.is_some() || trace.is_tunneled) && !error.is_closed(),
            ..error
        })
    }

    pub(crate) async fn log_in(
        &self,
        old: &Token,
        session: &Session,
    ) -> std::result::Result<Token, CallError> {
        let login = &self.shared.login;
        let deadline = self.deadline_of_step();
        let token = Box::pin(login.newer_than(old, session, deadline));
        let none = Token::default();
        let token = self.wait_for_call(rpc::AUTHENTICATE, session, &none, deadline, token);
        let token = token.await?;
        if self.is_native() && login.warns_about(&token) {
            let warning = match self.shared.settings.second_cluster() {
                None => "authentication is off in this cluster: --user has no effect".to_owned(),
                Some(_) => format!(
                    "authentication is off at {}: the user has no effect there",
                    self.endpoint_list()
                ),
            };
            self.shared.reporter.warn(&warning);
        }
        Ok(token)
    }

    /// Tests a user's password at the member of the last call, and discards the token. Returns
    /// false if authentication is off.
    pub async fn try_log_in(&self, name: &str, password: &SecretString) -> Result<bool> {
        // Reuse the current session. A new one would first log in as the command's user, and that
        // refusal would look the same.
        let live = self.current().ok_or_else(|| Error::failed("there is no connection"))?;
        let password = password.expose_secret();
        let deadline = self.deadline_of_step();
        let token = authenticate(&live.session, name, password, deadline).await?;
        Ok(token.is_some())
    }

    /// The sessions that calls share, newest last.
    fn sessions(&self) -> MutexGuard<'_, Vec<OpenSession>> {
        let sessions = self.shared.sessions.lock();
        sessions.unwrap_or_else(PoisonError::into_inner)
    }

    /// The latest open session at one of these endpoints.
    fn open_session(&self, endpoints: &Endpoints) -> Option<OpenSession> {
        let sessions = self.sessions();
        let mut latest = sessions.iter().rev().filter(|live| live.session.is_open());
        let live = latest.find(|live| endpoints.contains(live.session.endpoint()));
        live.cloned()
    }

    /// The newest session, which calls try first.
    pub(crate) fn current(&self) -> Option<OpenSession> {
        self.sessions().last().cloned()
    }

    pub(crate) fn add_session(&self, live: OpenSession) {
        let mut sessions = self.sessions();
        sessions.retain(|one| one.session.endpoint() != live.session.endpoint());
        sessions.push(live);
    }

    /// Drops the sessions that were opened before `before`, so that the next call reconnects
    /// instead of using them.
    pub(crate) fn drop_sessions(&self, before: Instant) {
        self.sessions().retain(|live| live.since >= before);
    }

    /// Whether a call that was refused for its token, or because users have changed, may succeed
    /// now.
    pub(crate) fn can_log_in_again(&self, error: &CallError, retries: u32) -> bool {
        error.is(ServerError::UsersChanged) && (retries == 0 || !self.has_fixed_token())
            || error.server_error().is_some_and(ServerError::is_about_token)
                && self.can_replace_token()
    }

    /// Marks a refusal for changed users as final if the settings have a JWT, which records their
    /// revision. With any other credentials, that refusal is temporary.
    pub(crate) fn blame_token(&self, error: CallError) -> CallError {
        if let Failure::Status(status) = &error.failure
            && error.is(ServerError::UsersChanged)
            && self.is_native()
            && let Some(Identity::Token(token)) = &self.shared.settings.identity
            // A simple token has only two parts.
            && token.read().expose_secret().split('.').count() == 3
        {
            let failure =
                Failure::OutdatedToken { status: status.clone(), has_file: token.file().is_some() };
            return CallError { failure, ..error };
        }
        error
    }

    /// Replaces the token of a refused call, unless another call has done so already.
    pub(crate) async fn renew_token(
        &self,
        rpc: Rpc,
        refused: &OpenSession,
    ) -> std::result::Result<Token, CallError> {
        if !self.can_replace_token() {
            return Ok(refused.token.clone());
        }
        let token = self.log_in(&refused.token, &refused.session).await;
        let token =
            token.map_err(|error| CallError::local(rpc, Failure::LogIn(Box::new(error))))?;
        let endpoint = refused.session.endpoint();
        let mut sessions = self.sessions();
        let mut same = sessions.iter_mut().filter(|live| live.session.endpoint() == endpoint);
        if let Some(live) = same.next() {
            live.token = token.clone();
        }
        drop(sessions);
        Ok(token)
    }

    /// Before a write, queries a member that has not responded yet for its cluster.
    async fn check_cluster(&self, live: &OpenSession) -> std::result::Result<(), CallError> {
        if live.session.is_checked() {
            return Ok(());
        }
        self.request_status(live).await
    }

    pub(crate) async fn request_status(
        &self,
        live: &OpenSession,
    ) -> std::result::Result<(), CallError> {
        let session = &live.session;
        let token = live.token.value.clone();
        let deadline = self.deadline_of_step();
        let status = session.ask::<_, PbStatusResponse>(rpc::STATUS, (), token, deadline);
        match Box::pin(status).await {
            Err(error) if !matches!(error.failure, Failure::Status(_)) => Err(*error),
            // A refusal carries no IDs to check, so trust the member.
            _ => {
                session.set_checked();
                Ok(())
            }
        }
    }

    /// Time without a response before a request is also sent to another member.
    pub(crate) fn interval(&self) -> Duration {
        let allowed = self.deadline_of_step().allowed();
        self.dial_timeout().min(allowed / HEDGES)
    }

    /// Warns of a member of another cluster.
    pub(crate) fn warn_of(&self, error: &CallError) {
        if let Some(wrong) = error.wrong_cluster()
            && self.is_native()
            && self.shared.cluster.warns_first_time()
        {
            let endpoint = error.endpoint().unwrap_or("an endpoint");
            let warning = format!("ignoring {endpoint}: {wrong}");
            self.shared.reporter.warn(&warning);
        }
    }

    pub(crate) fn dialer(&self) -> Result<Dialer> {
        let shared = &self.shared;
        let tls = &self.shared.settings.tls;
        // Load TLS files even if no endpoint needs them, so that an unusable file is always an
        // error.
        let is_needed =
            shared.endpoints.iter().any(Endpoint::is_tls) || tls.settings().names_files();
        Ok(Dialer {
            settings: Arc::clone(&shared.settings),
            cluster: Arc::clone(&shared.cluster),
            tls: is_needed.then(|| tls.config()).transpose()?,
            reporter: self.reporter().clone(),
        })
    }
}
