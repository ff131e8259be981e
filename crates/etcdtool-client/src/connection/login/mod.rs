//! Logs in once for all connections of a command, and again when the token has expired.
//!
//! Checking a password costs a server as much as hundreds of reads. A token from one member is
//! valid at all of them, but a member that has not received it yet waits for it, possibly forever
//! if it belongs to another cluster or is cut off (etcd's server/auth/simple_token.go,
//! `isValidSimpleToken`). So a token from another connection is tried with a small read first.
//!
//! `turns.rs` allows one login at a time at each endpoint, and `resend.rs` repeats a lost one.

pub(crate) mod login_calls;
pub(crate) mod password_command;
mod resend;
pub(crate) mod secret;
pub mod token_cache;
mod turns;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex as Lock, MutexGuard, PoisonError};
use std::time::Duration;

use http::HeaderValue;
use secrecy::{ExposeSecret, SecretString};
use tokio::sync::Mutex;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};
use tonic::Code;

use self::login_calls::{accepts_token, authenticate, read_term};
use self::token_cache::{Purpose, TokenFile, Unusable};
use self::turns::{Turn, Turns};
use crate::base::Reporter;
use crate::base::deadline::Deadline;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::session::Session;
use crate::dial::endpoint::Endpoint;
use crate::{ConnectionSettings, Identity, Secret, rpc};

/// Maximum time to wait for a login at another member.
const TIMEOUT: Duration = Duration::from_secs(1);

/// A login stays in flight for this long, even if its caller gives up sooner.
const LONGEST_LOGIN: Duration = Duration::from_secs(30);

/// How long to wait before rereading a password file after a refusal, in case the file is still
/// being written.
const TIME_TO_WRITE: Duration = Duration::from_secs(1);

/// The log-in that the connections of a command share.
pub struct Login {
    identity: Option<Identity>,
    latest: Lock<Latest>,
    /// Held during a login, so that other endpoints can wait for its token.
    turn: Mutex<()>,
    endpoint_turns: Turns,
    has_warned: AtomicBool,
}

#[derive(Default)]
struct Latest {
    token: Token,
    /// The token cache; `None` if there is none, or after it has failed.
    cache: Option<(TokenFile, Reporter)>,
    is_cache_read: bool,
    /// Whether the next connection must log in again, because a member may not have the token.
    is_outdated: bool,
    refusal: Option<(Instant, CallError)>,
    /// The password of the last successful login.
    accepted: Option<SecretString>,
}

/// The result of a log-in: a token, or nothing if authentication is off.
type Answer = Result<Option<SecretString>, CallError>;

/// A token, or nothing if authentication is off in this cluster.
#[derive(Clone, Default)]
pub(crate) struct Token {
    pub(crate) value: Option<HeaderValue>,
    /// Counts the tokens of this process, from 1.
    number: u64,
}

impl Login {
    pub fn new(settings: &ConnectionSettings) -> Self {
        Self {
            identity: settings.identity.clone(),
            latest: Lock::default(),
            turn: Mutex::default(),
            endpoint_turns: Turns::default(),
            has_warned: AtomicBool::default(),
        }
    }

    /// Also uses the token of an earlier command, and stores new ones, if the settings have a
    /// cache.
    pub(crate) fn with_cache(settings: &ConnectionSettings, reporter: Reporter) -> Self {
        let latest = Latest {
            cache: token_file(settings).map(|file| (file, reporter)),
            ..Latest::default()
        };
        Self { latest: latest.into(), ..Self::new(settings) }
    }

    /// Makes the next connection log in. A member that has received its data as a snapshot does not
    /// have earlier tokens (etcd's server/auth/store.go, `Recover`).
    pub fn renew(&self) {
        self.lock().is_outdated = true;
    }

    /// Whether there is a user with a password, so that an expired token can be replaced.
    pub(crate) fn has_user(&self) -> bool {
        matches!(self.identity, Some(Identity::User { .. }))
    }

    /// Whether the token file has changed since the start, so that a refused token can be replaced.
    pub(crate) fn has_renewed_token(&self) -> bool {
        matches!(&self.identity, Some(Identity::Token(token)) if token.is_renewed())
    }

    /// Whether to warn that the user is ignored because authentication is off. Returns true only
    /// once.
    pub(crate) fn warns_about(&self, token: &Token) -> bool {
        let is_ignored = self.has_user() && token.value.is_none();
        is_ignored && !self.has_warned.swap(true, Ordering::Relaxed)
    }

    /// Returns a token newer than `old`. Reuses another connection's token if the member accepts
    /// it, and otherwise logs in.
    pub(crate) async fn newer_than(
        self: &Arc<Self>,
        old: &Token,
        session: &Session,
        deadline: Deadline,
    ) -> Result<Token, CallError> {
        let (name, password) = match &self.identity {
            None => return Ok(Token::default()),
            Some(Identity::Token(token)) => {
                let value = secret_header(&token.read());
                return Ok(Token { value, number: 1 });
            }
            Some(Identity::User { name, password }) => (name, password.known()),
        };

        self.read_cache();
        let start = Instant::now();
        let endpoint = session.endpoint();
        let timeout = |is_sent| session.timeout(rpc::AUTHENTICATE, deadline, is_sent);
        let wait_for_others = deadline.capped(TIMEOUT);
        let mut refused = None;
        let mut turns = None;
        let (own_turn, _shared_turn) = loop {
            if let Some(token) = self.latest_after(refused.as_ref().unwrap_or(old)) {
                // Release the turns, so that other connections need not wait while this member
                // checks the token.
                turns = None;
                if accepts_token(session, token.value.clone(), deadline).await {
                    return Ok(token);
                }
                refused = Some(token);
                continue;
            }
            if let Some(turns) = turns {
                break turns;
            }

            let own = deadline.limit(self.endpoint_turns.take(session)).await;
            let own = own.ok_or_else(|| timeout(false))?;
            let shared = match refused {
                None => wait_for_others.limit(self.turn.lock()).await,
                Some(_) => None,
            };
            turns = Some((own, shared));
        };

        // A member that has refused a token may be of another cluster, with other passwords.
        if let Some(refusal) = self.refusal_since(start)
            && (refused.is_none() || refusal.endpoint() == Some(endpoint))
        {
            return Err(refusal);
        }

        let password = password.cloned().unwrap_or_else(|| SecretString::default().into());
        let login = self.start(name.clone(), password, session.clone(), own_turn, deadline);
        match deadline.limit(login).await {
            Some(Ok(result)) => result,
            _ => Err(timeout(true)),
        }
    }

    /// Logs in as a task that keeps the turn, and stores the token. The member finishes its bcrypt
    /// even if the caller gives up (etcd's server/auth/store.go, `CheckPassword`), so the caller's
    /// next attempt must wait for this login.
    fn start(
        self: &Arc<Self>,
        name: String,
        password: Secret,
        session: Session,
        turn: Turn,
        deadline: Deadline,
    ) -> JoinHandle<Result<Token, CallError>> {
        let this = Arc::clone(self);
        let is_short = deadline.left().is_some_and(|left| left < LONGEST_LOGIN);
        let deadline = if is_short { Deadline::after(LONGEST_LOGIN) } else { deadline };
        tokio::spawn(async move {
            let answer = this.log_in(&name, &password, &session, deadline).await;
            if password.is_renewed() {
                // Stop using the cache, because it is encrypted with the original password.
                this.lock().cache = None;
            }
            let token = this.store(answer);
            drop(turn);
            token
        })
    }

    /// Logs in with the current password. A password file and the cluster are never updated at the
    /// same moment, so after a refusal this tries the last accepted password, and then rereads the
    /// file.
    async fn log_in(
        &self,
        name: &str,
        password: &Secret,
        session: &Session,
        deadline: Deadline,
    ) -> Answer {
        let current = password.read();
        let answer = self.try_password(name, &current, session, deadline).await;
        let accepted = self.lock().accepted.clone();
        let accepted = match accepted {
            Some(accepted) if password.file().is_some() && is_refused(&answer) => accepted,
            _ => return answer,
        };
        if accepted.expose_secret() != current.expose_secret() {
            let answer = self.try_password(name, &accepted, session, deadline).await;
            if !is_refused(&answer) {
                return answer;
            }
        }
        deadline.limit(sleep(TIME_TO_WRITE)).await;
        let later = password.read();
        if later.expose_secret() == current.expose_secret() {
            return answer;
        }
        self.try_password(name, &later, session, deadline).await
    }

    async fn try_password(
        &self,
        name: &str,
        password: &SecretString,
        session: &Session,
        deadline: Deadline,
    ) -> Answer {
        let log_in = |session: Session| async move {
            authenticate(&session, name, password.expose_secret(), deadline).await
        };
        let waiting = || self.endpoint_turns.newest_waiting(session.endpoint());
        let token = resend::first_answer(session.clone(), log_in, read_term, waiting).await?;
        self.lock().accepted = Some(password.clone());
        Ok(token)
    }

    fn read_cache(&self) {
        let mut latest = self.lock();
        if std::mem::replace(&mut latest.is_cache_read, true) {
            return;
        }
        let Some((file, reporter)) = &latest.cache else {
            return;
        };
        match file.read() {
            Ok(Some(token)) => {
                reporter.detail("found a token from an earlier login");
                let value = secret_header(&token);
                latest.token = Token { value, number: 1 };
            }
            Ok(None) => {}
            Err(unusable) => latest.disable_cache(&unusable),
        }
    }

    fn latest_after(&self, old: &Token) -> Option<Token> {
        let latest = self.lock();
        let is_newer = latest.token.number > old.number && !latest.is_outdated;
        is_newer.then(|| latest.token.clone())
    }

    /// The login refusal that occurred since `start`, so that connections waiting for that login do
    /// not repeat it.
    fn refusal_since(&self, start: Instant) -> Option<CallError> {
        let latest = self.lock();
        let (at, refusal) = latest.refusal.as_ref()?;
        (*at >= start).then(|| refusal.clone())
    }

    fn store(&self, answer: Answer) -> Result<Token, CallError> {
        let mut latest = self.lock();
        if is_refused(&answer) {
            latest.refusal = answer.clone().err().map(|error| (Instant::now(), error));
        }
        let token = answer?;
        if let (Some(token), Some((file, _))) = (&token, &latest.cache)
            && let Err(unusable) = file.write(token)
        {
            latest.disable_cache(&unusable);
        }
        latest.is_outdated = false;
        latest.token = Token {
            value: token.as_ref().and_then(secret_header),
            number: latest.token.number + 1,
        };
        Ok(latest.token.clone())
    }

    fn lock(&self) -> MutexGuard<'_, Latest> {
        self.latest.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Latest {
    fn disable_cache(&mut self, unusable: &Unusable) {
        if let Some((_, reporter)) = self.cache.take() {
            reporter.warn(&format!("the token cache is not used: {unusable}"));
        }
    }
}

/// Whether the user or the password is wrong (`ErrGRPCAuthFailed` in etcd's
/// api/v3rpc/rpctypes/error.go). Other errors are about the member.
fn is_refused(answer: &Answer) -> bool {
    matches!(answer, Err(CallError { failure: Failure::Status(status), .. }) if status.code() == Code::InvalidArgument)
}

fn token_file(settings: &ConnectionSettings) -> Option<TokenFile> {
    let Some(Identity::User { name, password }) = &settings.identity else {
        return None;
    };
    // Include the tunnel in the cache key, because the same address can be a different cluster
    // behind each tunnel.
    let via = settings.tunnel.as_ref().map(|tunnel| tunnel.cache_key());
    let endpoints = settings.endpoints.iter().map(Endpoint::as_str);
    let purpose = Purpose {
        user: name,
        endpoints: endpoints.chain(via.as_deref()).collect(),
        tls: settings.tls.settings().texts(),
    };
    let password = password.known()?.read();
    Some(settings.token_cache.as_ref()?.file(&purpose, password))
}

fn secret_header(token: &SecretString) -> Option<HeaderValue> {
    let mut value = HeaderValue::from_str(token.expose_secret()).ok()?;
    value.set_sensitive(true);
    Some(value)
}
